use gjallarhorn_engine::{AlertKey, GroupId, ReportedAlert, ReportedGroup, Suppression};
use serde_json::{Value, json};

use super::comparison::{silenced, suppressed, suppressions};
use super::*;

/// What Alertmanager answers if it has these alerts. `-` stands before a silenced one, `!` before
/// an inhibited one, `?` before a new one.
fn answer(text: &str) -> Answer {
    let alert = |name: &str, state: &str, silences: &[&str]| {
        json!({"fingerprint": name, "status": {"state": state, "silencedBy": silences, "inhibitedBy": []},
               "labels": {"alertname": name}, "startsAt": "2026-01-05T02:10:00.000Z"})
    };
    let alerts = text.split_whitespace().map(|word| match word.split_at(1) {
        ("-", silenced) => alert(silenced, "suppressed", &["short", "long"]),
        ("!", inhibited) => alert(inhibited, "suppressed", &[]),
        ("?", new) => alert(new, "unprocessed", &[]),
        _ => alert(word, "active", &[]),
    });
    let alerts: Vec<Value> = alerts.collect();
    let groups = json!([{"labels": {"a": "b"}, "receiver": {"name": "router"}, "alerts": alerts}]);
    let silences = json!([{"id": "short", "endsAt": "2026-01-05T04:00:00.000Z"}, {"id": "long", "endsAt": "2026-01-05T06:00:00.000Z"}]);
    let (groups, silences) = (
        serde_json::from_value(groups).unwrap(),
        serde_json::from_value(silences).unwrap(),
    );
    Answer {
        groups,
        silences,
        configurations: Vec::new(),
        is_regrouped: false,
    }
}

/// A group that fires here, with these alerts.
fn firing(names: &[&str], suppression: Option<Suppression>) -> [ReportedGroup; 1] {
    [ReportedGroup {
        id: GroupId("odin".into()),
        alerts: names.iter().map(|name| key(name)).collect(),
        suppression,
        silenced: BTreeMap::new(),
    }]
}

fn key(name: &str) -> AlertKey {
    AlertKey {
        fingerprint: name.to_owned(),
        starts_at: gjallarhorn_engine::Timestamp::default(),
    }
}

impl Comparison {
    /// Compares the groups that fire here with the answers of all Alertmanagers, if all are known
    /// to come from them. `receivers` are those that send to this router.
    fn of_one_sender(
        &mut self,
        now: Instant,
        firing: &[ReportedGroup],
        receivers: &[String],
        answer: &Answer,
    ) -> Differences {
        let listed = |key: &AlertKey| ReportedAlert {
            key: key.clone(),
            starts_at: Timestamp(i64::MAX),
            fired_at: Timestamp::default(),
            origin: String::new(),
            was_listed: true,
            is_lost: false,
            has_evidence: false,
            nodes: None,
            summary: None,
            is_held: false,
        };
        let alerts = firing
            .iter()
            .flat_map(|group| &group.alerts)
            .map(listed)
            .collect();
        let sender = Sender {
            groups: firing.to_vec(),
            alerts,
            receivers: receivers.to_vec(),
            ..Sender::default()
        };
        self.compare(now, &[sender], answer)
            .pop()
            .unwrap_or_default()
    }
}

#[test]
fn an_alert_is_gone_when_two_comparisons_agree() {
    let (mut comparison, start) = (Comparison::default(), Instant::now());
    let mut gone = |minutes: u64, listed: &str| {
        let now = start + Duration::from_secs(60 * minutes);
        comparison
            .of_one_sender(now, &firing(&["Pool", "Disk"], None), &[], &answer(listed))
            .gone
    };
    assert_eq!(gone(0, "Watchdog Pool"), []);
    // Alertmanager was restarted and has got no alerts yet.
    assert_eq!(gone(1, ""), []);
    assert_eq!(gone(2, "Watchdog -Pool"), []);
    assert_eq!(gone(3, "Watchdog -Pool"), [key("Disk")]);
}

#[test]
fn an_alert_that_was_never_sent_becomes_a_webhook() {
    let (mut comparison, start) = (Comparison::default(), Instant::now());
    let mut unsent = |minutes: u64, receiver: &str, listed: &str| {
        let now = start + Duration::from_secs(60 * minutes);
        comparison
            .of_one_sender(
                now,
                &firing(&["Pool"], None),
                &[receiver.to_owned()],
                &answer(listed),
            )
            .unsent
    };
    assert_eq!(
        unsent(0, "router", "Watchdog Pool Disk -Scrub"),
        Vec::<String>::new()
    );
    assert_eq!(
        unsent(5, "router", "Watchdog Pool Disk -Scrub"),
        Vec::<String>::new()
    );
    let webhooks = unsent(7, "router", "Watchdog Pool Disk -Scrub");
    let webhook = gjallarhorn_engine::parse(
        webhooks[0].as_bytes(),
        &gjallarhorn_engine::Limits::default(),
    )
    .unwrap();
    let names: Vec<&str> = webhook
        .alerts
        .iter()
        .map(|alert| alert.labels["alertname"].as_str())
        .collect();
    assert_eq!((webhooks.len(), names), (1, vec!["Pool", "Disk"]));
    assert_eq!(unsent(8, "mail", "Watchdog Disk"), Vec::<String>::new());
}

#[test]
fn each_alert_is_silenced_by_itself_until_its_last_silence_ends() {
    let until = Timestamp::from_secs(1_767_592_800);
    let event = |until| Event::Silenced {
        group: GroupId("odin".into()),
        alerts: vec![(key("Pool"), until)],
    };
    let mut groups = firing(&["Pool", "Disk"], None);
    let events = |groups: &[_], listed| silenced(groups, &suppressions(&answer(listed)));
    assert_eq!(events(&groups, "-Pool !Disk"), [event(Some(until))]);

    groups[0].silenced.insert(key("Pool"), until);
    assert_eq!(events(&groups, "-Pool Disk"), []);
    assert_eq!(events(&groups, "Disk"), []);
    assert_eq!(events(&groups, "Pool Disk"), [event(None)]);
}

#[test]
fn a_group_is_suppressed_if_all_its_alerts_are() {
    let silenced = Some(Suppression::Silenced(Timestamp(1_767_592_800_000)));
    let inhibited = Some(Suppression::Inhibited);
    for (listed, before, after) in [
        ("Pool Disk", None, None),
        ("-Pool Disk", None, None),
        ("-Pool -Disk", None, Some(silenced)),
        ("-Pool -Disk", silenced, None),
        ("-Pool !Disk", inhibited, Some(silenced)),
        ("!Pool !Disk", None, Some(inhibited)),
        ("-Pool Disk", silenced, Some(None)),
        // Another Alertmanager does not know the silence yet.
        ("-Pool -Disk Pool", None, None),
        // Alertmanager was restarted.
        ("-Pool", silenced, None),
        ("?Pool ?Disk", silenced, None),
    ] {
        let changed = suppressed(
            &firing(&["Pool", "Disk"], before),
            &suppressions(&answer(listed)),
        );
        let wanted = after.map(|suppression| (GroupId("odin".into()), suppression));
        assert_eq!(
            changed,
            Vec::from_iter(wanted),
            "{listed}, before {before:?}"
        );
    }
}

/// The start of every alert of [`answer`].
const START: Timestamp = Timestamp(1_767_579_000_000);

/// A sender whose alerts fire here, each with its origin.
fn sender(name: &str, receiver: &str, alerts: &[(&str, &str)]) -> Sender {
    let alert = |(name, origin): &(&str, &str)| ReportedAlert {
        key: key(name),
        starts_at: START,
        fired_at: Timestamp::default(),
        origin: (*origin).to_owned(),
        was_listed: false,
        is_lost: false,
        has_evidence: false,
        nodes: None,
        summary: None,
        is_held: false,
    };
    let (name, receivers) = (name.to_owned(), vec![receiver.to_owned()]);
    Sender {
        name,
        receivers,
        alerts: alerts.iter().map(alert).collect(),
        ..Sender::default()
    }
}

/// The differences of each sender when they have lasted for some minutes.
fn after(minutes: u64, senders: &[Sender], answer: &Answer) -> Vec<Differences> {
    let (mut comparison, start) = (Comparison::default(), Instant::now());
    comparison.compare(start, senders, answer);
    comparison.compare(start + Duration::from_secs(60 * minutes), senders, answer)
}

/// The names of the alerts in the webhooks of each sender.
fn unsent(senders: &[Sender], answer: &Answer) -> Vec<String> {
    let names = |differences: Differences| {
        let webhooks = differences.unsent.iter();
        let webhooks: Vec<Value> = webhooks
            .map(|text| serde_json::from_str(text).unwrap())
            .collect();
        let alerts = webhooks
            .iter()
            .flat_map(|webhook| webhook["alerts"].as_array().unwrap());
        alerts
            .map(|alert| alert["fingerprint"].as_str().unwrap())
            .collect::<Vec<_>>()
            .join(" ")
    };
    after(7, senders, answer).into_iter().map(names).collect()
}

#[test]
fn only_alerts_of_this_alertmanager_are_gone_whatever_the_sender_is_called() {
    let mut other_site = sender("cabin", "router", &[("Pool", "am"), ("Roof", "am")]);
    other_site.alerts[0].starts_at = Timestamp(1);
    let senders = [
        sender("alertmanager", "router", &[("Leak", "grafana")]),
        sender(
            "home",
            "router",
            &[("Pool", "am"), ("Disk", "am"), ("Door", "grafana")],
        ),
        other_site,
    ];
    let differences = after(1, &senders, &answer("Watchdog Pool"));
    let found: Vec<_> = differences
        .into_iter()
        .map(|found| (found.gone, found.listed))
        .collect();
    assert_eq!(
        found,
        [
            (vec![], vec![]),
            (vec![key("Disk")], vec![key("Pool")]),
            (vec![], vec![])
        ]
    );
    assert_eq!(
        unsent(&senders, &answer("Watchdog Pool Scrub")),
        ["", "Pool Scrub", ""]
    );
}

#[test]
fn after_a_restart_of_prometheus_an_alert_may_be_pending() {
    let mut senders = [sender("alertmanager", "router", &[("Pool", "am")])];
    (
        senders[0].alerts[0].was_listed,
        senders[0].alerts[0].starts_at,
    ) = (true, Timestamp(1));
    assert_eq!(
        [14, 15].map(|minutes| after(minutes, &senders, &answer("Watchdog"))[0].gone.len()),
        [0, 1]
    );
}

#[test]
fn a_lost_alert_is_gone_once_and_found_when_two_comparisons_agree() {
    let mut senders = [sender("alertmanager", "router", &[("Pool", "am")])];
    (
        senders[0].alerts[0].was_listed,
        senders[0].alerts[0].is_lost,
    ) = (true, true);
    assert_eq!(after(1, &senders, &answer("Watchdog"))[0].gone, []);
    assert_eq!(
        [0, 1].map(|minutes| after(minutes, &senders, &answer("-Pool"))[0].listed.len()),
        [0, 1]
    );
}

#[test]
fn the_watchdog_is_read_from_the_api_only_if_it_is_needed() {
    for (lacks_watchdog, has_evidence, count) in
        [(true, true, 1), (false, true, 0), (true, false, 0)]
    {
        let mut senders = [Sender {
            lacks_watchdog,
            ..sender("alertmanager", "router", &[("Pool", "am")])
        }];
        senders[0].alerts[0].has_evidence = has_evidence;
        assert_eq!(
            after(0, &senders, &answer("Watchdog Pool"))[0]
                .watchdogs
                .len(),
            count
        );
    }
}

#[test]
fn what_alertmanager_keeps_back_on_purpose_was_not_lost() {
    let mut senders = [sender("alertmanager", "router", &[])];
    senders[0].ended.insert("Closed".to_owned());
    assert_eq!(
        unsent(&senders, &answer("Watchdog InfoInhibitor Closed")),
        [""]
    );

    let muted = json!([{"receiver": {"name": "router"}, "alerts": [
        {"fingerprint": "Muted", "status": {"state": "active", "mutedBy": ["nights"]}},
        {"fingerprint": "Disk", "status": {"state": "active", "mutedBy": []}},
    ]}]);
    let muted = Answer {
        groups: serde_json::from_value(muted).unwrap(),
        ..Answer::default()
    };
    assert_eq!(
        (muted.hides_muting(), unsent(&senders, &muted)),
        (false, vec!["Disk".to_owned()])
    );
    for (configuration, wanted) in [
        (
            "route:\n  routes:\n  - mute_time_intervals:\n    - nights\n",
            "",
        ),
        (
            "route:\n  routes:\n  - continue: false\n    active_time_intervals:\n    - days\n",
            "",
        ),
        (
            "route:\n  receiver: router\nmute_time_intervals:\n- name: unused\n",
            "Disk",
        ),
    ] {
        let old = Answer {
            configurations: vec![configuration.to_owned()],
            ..answer("Disk")
        };
        assert_eq!(
            (old.hides_muting(), unsent(&senders, &old)),
            (true, vec![wanted.to_owned()])
        );
    }
}

#[test]
fn alerts_are_announced_although_no_webhook_was_ever_accepted() {
    let answer = |receivers: [&str; 2]| {
        let alert = |name, severity| json!({"fingerprint": name, "status": {"state": "active"}, "labels": {"severity": severity}});
        let group = |name| json!({"receiver": {"name": name}, "alerts": [alert("Pool", "critical"), alert("Swap", "warning")]});
        Answer {
            groups: serde_json::from_value(json!(receivers.map(group))).unwrap(),
            ..Answer::default()
        }
    };
    let only_tested = [sender("alertmanager", "test", &[])];
    assert_eq!(
        unsent(
            &only_tested,
            &answer(["mail", "monitoring/gjallarhorn/router"])
        ),
        ["Pool Swap"]
    );
    assert_eq!(unsent(&only_tested, &answer(["mail", "phone"])), ["Pool"]);
    assert_eq!(
        unsent(
            &[sender("alertmanager", "router", &[])],
            &answer(["mail", "phone"])
        ),
        [""]
    );
}

#[test]
fn another_missing_voter_is_passed_on_at_once() {
    let mut senders = [sender("alertmanager", "router", &[("Quorum", "am")])];
    senders[0].alerts[0].nodes = Some("pi-2".to_owned());
    for (nodes, state, count) in [
        ("pi-2", "fault", 0),
        ("pi-3", "fault", 1),
        ("", "no_data", 0),
    ] {
        let mut answer = answer("Quorum");
        answer.groups[0].alerts[0].annotations =
            json!({"nodes": nodes, "evidence": format!("{state} 9 9 Quorum")});
        assert_eq!(
            after(0, &senders, &answer)[0].unsent.len(),
            count,
            "{nodes}"
        );
    }
}

#[test]
fn a_new_subject_is_passed_on_at_once() {
    let mut senders = [sender("alertmanager", "router", &[("Pool", "am")])];
    assert!(after(0, &senders, &answer("Pool"))[0].unsent.is_empty());
    let fingerprint = senders[0].alerts[0].key.fingerprint.clone();
    senders[0].with_new_subjects = vec![fingerprint];
    assert_eq!(after(0, &senders, &answer("Pool"))[0].unsent.len(), 1);
}

#[test]
fn other_words_in_the_line_of_our_own_rule_are_passed_on_and_other_numbers_are_not() {
    let mut senders = [sender("alertmanager", "router", &[("Pool", "am")])];
    senders[0].alerts[0].summary =
        Some("odin: pool tank DEGRADED. Resilvering, 12 min left".to_owned());
    for (has_evidence, summary, state, count) in [
        (
            true,
            "odin: pool tank DEGRADED. Resilvering, 9 min left",
            "fault",
            0,
        ),
        (
            true,
            "odin: pool tank lost a disk (bay 3). Replace it",
            "fault",
            1,
        ),
        (
            true,
            "odin: pool tank DEGRADED. See zpool status tank",
            "no_data",
            0,
        ),
        (
            false,
            "odin: pool tank lost a disk (bay 3). Replace it",
            "fault",
            0,
        ),
    ] {
        senders[0].alerts[0].has_evidence = has_evidence;
        let mut answer = answer("Pool");
        answer.groups[0].alerts[0].annotations =
            json!({"summary": summary, "evidence": format!("{state} 9 9 Pool")});
        assert_eq!(
            after(0, &senders, &answer)[0].unsent.len(),
            count,
            "{summary}, {state}"
        );
    }
}

#[test]
fn a_name_that_differs_only_in_digits_is_passed_on() {
    for (before, after_it, count) in [
        (
            "lost a disk (bay 3, serial …K7PZ)",
            "lost a disk (bay 4, serial …K8PZ)",
            1,
        ),
        ("lost a disk (WWN …0003)", "lost a disk (WWN …0004)", 1),
        (
            "Replace guid 9184716305528843071 (serial unknown)",
            "Replace guid 305528843071918471 (serial unknown)",
            1,
        ),
        (
            "Read the log of kubelite on pi-1",
            "Read the log of kubelite on pi-2",
            1,
        ),
        (
            "voter 192.168.1.12 is down",
            "voter 192.168.1.13 is down",
            1,
        ),
        (
            "cannot write (190.7MiB free) since 00:01 UTC",
            "cannot write (4kiB free) since 00:02 UTC",
            0,
        ),
    ] {
        let mut senders = [sender("alertmanager", "router", &[("Pool", "am")])];
        senders[0].alerts[0].summary = Some(before.to_owned());
        senders[0].alerts[0].has_evidence = true;
        let mut answer = answer("Pool");
        answer.groups[0].alerts[0].annotations =
            json!({"summary": after_it, "evidence": "fault 9 9 Pool"});
        assert_eq!(
            after(0, &senders, &answer)[0].unsent.len(),
            count,
            "{after_it}"
        );
    }
}
