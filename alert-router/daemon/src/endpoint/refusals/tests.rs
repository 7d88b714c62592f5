use std::net::Ipv4Addr;

use gjallarhorn_engine::Webhook;
use tokio::time::Instant;

use super::*;
use crate::endpoint::arrivals::Arrivals;

/// A day in steps of 10 s. `requests` gives the senders of each second, and whether their token is
/// right.
fn day(requests: impl Fn(u64) -> Vec<(String, bool)>) -> Vec<(u64, Step)> {
    let (start, mut watch) = (Instant::now(), Watch::default());
    let (arrivals, mut open, mut taken) = (Arrivals::new(start), Vec::new(), Vec::new());
    let is_known = |name: &str| name == DEFAULT_SENDER;
    for second in (0..86_400).step_by(10) {
        let now = start + Duration::from_secs(second);
        for (name, is_right) in requests(second) {
            if is_right {
                arrivals.accepted(&name, &Webhook::default(), now);
            } else {
                arrivals.refused(&name, is_known(&name), Ipv4Addr::LOCALHOST.into(), now);
            }
        }
        let report = arrivals.report(now);
        assert!(report.senders.len() < 70);
        for step in watch.look(&report, &open, is_known, Timestamp::default()) {
            match &step {
                Step::Fire(alert, _) if !open.contains(alert) => open.push(alert.clone()),
                Step::End(alert, _) => open.retain(|other| other != alert),
                _ => {}
            }
            taken.push((second, step));
        }
    }
    taken
}

/// The alerts and their ends, as words.
fn told(steps: &[(u64, Step)]) -> Vec<String> {
    let words = |(second, step): &(u64, Step)| match step {
        Step::Log(..) => None,
        Step::Fire(alert, _) => Some(format!(
            "{second} {} {}",
            alert.sender,
            alert.severity.as_str()
        )),
        Step::End(_, over) => Some(format!("{second} {over}")),
    };
    steps.iter().filter_map(words).collect()
}

fn every_minute(second: u64, name: &str, is_right: bool) -> Vec<(String, bool)> {
    second
        .is_multiple_of(60)
        .then(|| (name.to_owned(), is_right))
        .into_iter()
        .collect()
}

#[test]
fn a_wrong_token_is_told_until_the_sender_is_accepted() {
    let from_the_start = day(|second| every_minute(second, "alertmanager", second >= 600));
    assert_eq!(
        told(&from_the_start),
        [
            "60 alertmanager critical",
            "600 alertmanager: its token is accepted, alerts arrive"
        ]
    );
    let later = day(|second| every_minute(second, "alertmanager", second < 72_000));
    assert_eq!(told(&later), ["72180 alertmanager critical"]);
}

#[test]
fn silence_does_not_end_the_alert_but_a_new_name_does() {
    let wrong = |second| {
        if second < 600 {
            every_minute(second, "alertmanager", false)
        } else {
            Vec::new()
        }
    };
    assert_eq!(told(&day(wrong)), ["60 alertmanager critical"]);
    let renamed = day(|second| {
        if second < 600 {
            wrong(second)
        } else {
            every_minute(second, "home", true)
        }
    });
    assert_eq!(
        told(&renamed)[1..],
        ["4140 alertmanager: no longer sends a wrong token, and other webhooks arrive"]
    );
}

#[test]
fn strangers_beside_a_working_sender_cause_a_few_warnings_and_lines() {
    let steps = day(|second| {
        let names = [
            "alertmanager".to_owned(),
            format!("a{second}"),
            format!("b{}", second / 300),
        ];
        every_minute(second, "alertmanager", true)
            .into_iter()
            .chain(names.map(|name| (name, false)))
            .collect()
    });
    let alerts: Vec<String> = told(&steps)
        .into_iter()
        .filter(|words| !words.contains(':'))
        .collect();
    assert!(
        alerts.len() == 4 && alerts.iter().all(|words| words.ends_with("warning")),
        "{alerts:?}"
    );
    assert_eq!(
        steps
            .iter()
            .filter(|(_, step)| matches!(step, Step::Log(..)))
            .count(),
        2 * 144
    );
}

#[test]
fn invented_names_do_not_hide_the_real_sender() {
    let steps = day(|second| {
        let invented = (0..100)
            .filter(|_| second < 600)
            .map(|number| (format!("a{second}-{number}"), false));
        every_minute(second, "alertmanager", false)
            .into_iter()
            .chain(invented)
            .collect()
    });
    assert_eq!(told(&steps)[0], "60 alertmanager critical");
}
