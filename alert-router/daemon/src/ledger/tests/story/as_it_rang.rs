//! A row of the history has the fault as it rang, or a true reason why it did not.

use gjallarhorn_engine::{Absence, QuietHours};
use proptest::prelude::*;

use super::*;

/// A disk that is so full at a minute.
fn disk(start: i64, minute: i64, percent: u8) -> Value {
    let mut alert = fires(start, minute);
    alert["labels"]["severity"] = json!("warning");
    alert["annotations"]["summary"] = json!(format!("odin: the system disk is {percent} % full"));
    alert
}

/// The webhook about the end has the value of the recovery.
fn emptied(start: i64, minute: i64) -> Value {
    let mut alert = disk(start, minute, 8);
    alert["status"] = json!("resolved");
    alert["endsAt"] = json!(rfc3339(at(minute)));
    alert
}

impl Story {
    /// A webhook of one group with several alerts.
    fn hear_all(&mut self, minute: i64, key: &str, alerts: &[Value]) {
        self.now = at(minute);
        let body = json!({"groupKey": key, "groupLabels": {"a": "b"}, "alerts": alerts});
        let webhook = parse(body.to_string().as_bytes(), &Limits::default()).expect("parses");
        self.apply(&Event::Received {
            source: "am".into(),
            delivery: DeliveryId(self.seq.to_string()),
            webhook: Box::new(webhook),
        });
    }

    fn additions(&self, episode: &Episode) -> Vec<(i64, String)> {
        let steps = self.ledger().additions(episode).expect("reads").into_iter();
        Vec::from_iter(steps.map(|step| ((step.at_ms - at(0)) / MINUTE, step.text)))
    }
}

#[derive(Clone, Copy, Debug)]
enum Step {
    /// The disk is so full from now on.
    Fill(u8),
    Empty,
    /// A maintenance of so many minutes.
    Maintenance(i64),
    /// So many minutes pass, in which the phone takes messages or does not.
    Wait(i64, bool),
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        3 => (80_u8..100).prop_map(Step::Fill),
        2 => Just(Step::Empty),
        1 => (0_i64..200).prop_map(Step::Maintenance),
        4 => (1_i64..150, prop::bool::weighted(0.8)).prop_map(|(time, works)| Step::Wait(time, works)),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_row_has_the_text_that_rang_or_a_hold_that_was_in_force(steps in prop::collection::vec(step(), 1..25)) {
        // The story begins at 02:10, so the night lasts from its minute 110 to 290.
        let mut story = Story::with(Policy {
            targets: BTreeMap::from([(phone(), Target::default())]),
            quiet_hours: QuietHours { from: 4 * 3600, until: 7 * 3600 },
            ..Policy::default()
        });
        let (mut minute, mut since) = (0, None);
        let (mut maintenances, mut outages) = (Vec::new(), Vec::new());
        for step in steps {
            minute += 1;
            let mut wait = (0, true);
            match step {
                Step::Fill(percent) => story.hear(minute, &disk(*since.get_or_insert(minute), minute, percent)),
                Step::Empty => since.take().into_iter().for_each(|start| story.hear(minute, &emptied(start, minute))),
                Step::Maintenance(time) => {
                    story.maintain(minute, minute + time);
                    maintenances.push((at(minute), at(minute + time)));
                }
                Step::Wait(time, works) => wait = (time, works),
            }
            if wait.1 {
                story.deliver_until(minute + wait.0);
            } else {
                story.send_until(minute + wait.0, &outage());
                outages.push((at(minute - 1), at(minute + wait.0)));
            }
            minute += wait.0;
        }

        let ledger = story.ledger();
        for episode in story.episodes().iter().filter(|one| !one.is_maintenance) {
            prop_assert!(!episode.text.contains(" 8 %"), "{episode:?}");
            if let Some(rang_ms) = episode.first_rang_ms {
                let mut rings = story.rings.iter().filter(|(at_ms, _)| *at_ms == rang_ms);
                prop_assert!(rings.any(|(_, line)| line.contains(&episode.text)), "{episode:?} {:?}", story.rings);
                continue;
            }

            let why = ledger.silence(episode).expect("reads").unwrap_or_default();
            let end_ms = episode.ended_ms.unwrap_or(story.now);
            let nights = Vec::from_iter((0..4).map(|day| (at(110 + day * DAY), at(290 + day * DAY))));
            for (words, times) in [("maintenance", &maintenances), ("quiet hours", &nights), ("did not take", &outages)] {
                // A hold is recorded when it is foreseen, as the night is for a maintenance that
                // ends in it.
                let slack = if words == "maintenance" { 0 } else { 200 * MINUTE };
                let was_in_force = times.iter().any(|(from, until)| *from <= end_ms + slack && *until >= episode.started_ms);
                prop_assert!(was_in_force || !why.contains(words), "{why}: {episode:?}");
            }
        }
    }
}

#[test]
fn a_subject_that_joins_has_its_line_and_is_found() {
    let site = |name: &str, start: i64, severity: &str| {
        let mut alert = alert(name, start, "fault", start);
        alert["labels"]["severity"] = json!(severity);
        alert["annotations"]["summary"] = json!(format!("{name}: website is down"));
        alert
    };
    let mut story = Story::new();
    story.hear_all(0, "sites", &[site("cloud", 0, "warning")]);
    story.deliver_until(5);
    let both = [site("cloud", 0, "warning"), site("ollama", 5, "critical")];
    story.hear_all(5, "sites", &both);
    story.deliver_until(9);
    story.hear_all(9, "sites", &both);

    let [episode] = &story.episodes()[..] else {
        panic!("one episode")
    };
    assert_eq!(episode.text, "cloud: website is down");
    let joined = (5, "also ollama: website is down (critical)".to_owned());
    assert_eq!(story.additions(episode), [joined]);
    assert!(story.explain("ollama").text.contains("also ollama"));
}

#[test]
fn a_closed_alert_that_returns_by_the_api_begins_at_its_return() {
    let mut story = Story::new();
    story.hear_all(2, "by webhook", &[fires(0, 2)]);
    story.deliver_until(3);
    let mut without_data = alert("Odin.lan:9100", 0, "no_data", 10);
    let [now, seen] = [10, 2].map(|minute| at(minute) / 1000);
    without_data["annotations"]["evidence"] = json!(format!("no_data {now} {seen} Odin.lan:9100"));
    story.hear_all(10, "by webhook", &[without_data]);
    let group = story.group();
    story.now = at(11);
    story.apply(&Event::Removed { group });
    story.deliver_until(20);

    story.hear_all(20, "api:{a: b}", &[fires(0, 20)]);
    story.deliver_until(30);
    assert_eq!(story.times(), [(0, Some(11)), (20, None)]);
    assert!(!story.silence().contains("reached the router"));
}

#[test]
fn what_only_the_page_has_shown_names_no_hold() {
    let page = TargetName(PREVIEW.into());
    let silent = Target {
        silent: true,
        ..Target::default()
    };
    let mut story = Story::with(Policy {
        targets: BTreeMap::from([(page.clone(), silent)]),
        ..Policy::default()
    });
    story.maintain(0, 2);
    story.hear(1, &fires(1, 1));
    story.tick(5);
    while let Next::Notification(notification) = story.engine.next(&page, Timestamp(story.now)) {
        let attempt = notification.attempt.clone();
        let (remote_id, link) = (Some(attempt.to_string()), None);
        let outcome = Outcome::Delivered { remote_id, link };
        story.apply(&Event::Started { notification });
        story.apply(&Event::Answered { attempt, outcome });
    }
    assert_eq!(
        story.silence(),
        "has not rung: shown only on the page /preview"
    );
}

#[test]
fn an_absence_of_the_router_is_one_row_with_what_prometheus_saw() {
    let mut story = Story::new();
    let mut absence = Box::new(Absence {
        from: Timestamp(at(0)),
        until: Timestamp(at(3)),
        was_stopped: true,
        meanwhile: Vec::new(),
        severity: None,
    });
    story.restart(3);
    story.apply(&Event::WasAway {
        absence: absence.clone(),
    });
    absence.meanwhile = vec!["MainsLost, ups rack".to_owned()];
    story.now = at(4);
    story.apply(&Event::WasAway { absence });

    assert_eq!(story.times(), [(0, Some(3))]);
    let lines = story.additions(&story.episodes()[0]);
    assert_eq!(lines, [(3, "MainsLost, ups rack".to_owned())]);
    assert!(story.explain("rack").text.contains("did not run"));
}
