//! An engine, its comparisons, and an Alertmanager whose texts change without a webhook.

use std::collections::BTreeMap;

use gjallarhorn_engine::{
    DeliveryId, InhibitRule, Kind, Limits, Matcher, Next, Outcome, Policy, Target, TargetName,
    parse,
};
use serde_json::{Value, json};

use super::*;

const START: Timestamp = Timestamp::from_secs(1_767_579_000);

struct House {
    engine: Engine,
    comparison: Comparison,
    began: Instant,
    now: Timestamp,
    /// The severity and the summary of each alert in Alertmanager, and when its data ended.
    alerts: BTreeMap<&'static str, (&'static str, String, Option<Timestamp>)>,
    is_discord_away: bool,
    /// The alerts are those of another project, which have no evidence.
    is_foreign: bool,
    /// The lines of the messages that have rung.
    rang: Vec<String>,
    /// The webhooks that the comparisons have made.
    fetches: usize,
}

fn phone() -> TargetName {
    TargetName("phone".to_owned())
}

impl House {
    /// In it the alert `Cause` explains all others.
    fn new() -> House {
        let matchers = |text: &str| vec![Matcher::parse(text).unwrap()];
        let rule = InhibitRule {
            source_matchers: matchers("alertname=Cause"),
            target_matchers: matchers("alertname!=Cause"),
            equal: vec!["__start__".to_owned()],
        };
        let mut engine = Engine::new(Policy {
            targets: BTreeMap::from([(phone(), Target::default())]),
            inhibit_rules: vec![rule],
            ..Policy::default()
        });
        let yesterday = Timestamp(START.0 - 86_400_000);
        engine.apply_event(yesterday, &engine.event_for_policy());
        House {
            engine,
            comparison: Comparison::default(),
            began: Instant::now(),
            now: START,
            alerts: BTreeMap::new(),
            is_discord_away: false,
            is_foreign: false,
            rang: Vec::new(),
            fetches: 0,
        }
    }

    fn group(&self, name: &str) -> Value {
        let (severity, summary, last_seen) = &self.alerts[name];
        let (now, state) = (self.now, last_seen.map_or("fault", |_| "no_data"));
        let seen = last_seen.unwrap_or(now).secs();
        let mut alert = json!({
            "fingerprint": name, "startsAt": "2026-01-05T02:10:00Z", "status": {"state": "active", "mutedBy": []},
            "labels": {"alertname": name, "severity": severity, "instance": "odin"},
            "annotations": {"summary": summary, "evidence": format!("{state} {} {seen} {name}", now.secs())},
        });
        if self.is_foreign {
            alert["annotations"] = json!({"summary": summary});
        }
        json!({"labels": {"alertname": name}, "receiver": {"name": "router"}, "alerts": [alert]})
    }

    fn webhook(&self, name: &str) -> Value {
        let group: crate::api::alertmanager::Group =
            serde_json::from_value(self.group(name)).unwrap();
        let mut webhook: Value = serde_json::from_str(&group.webhook()).unwrap();
        webhook["groupKey"] = json!(name);
        webhook
    }

    fn receive(&mut self, body: &str) {
        let event = Event::Received {
            source: DEFAULT_SENDER.to_owned(),
            delivery: DeliveryId::default(),
            webhook: Box::new(parse(body.as_bytes(), &Limits::default()).unwrap()),
        };
        self.engine.apply_event(self.now, &event);
    }

    fn fire(&mut self, name: &'static str, severity: &'static str, summary: &str) {
        let summary = summary.to_owned();
        self.alerts.insert(name, (severity, summary, None));
        self.receive(&self.webhook(name).to_string());
    }

    fn end(&mut self, name: &str) {
        let mut webhook = self.webhook(name);
        let now = jiff::Timestamp::from_millisecond(self.now.0).unwrap();
        webhook["alerts"][0]["status"] = json!("resolved");
        webhook["alerts"][0]["endsAt"] = json!(now.to_string());
        self.alerts.remove(name);
        self.receive(&webhook.to_string());
    }

    fn reword(&mut self, name: &str, summary: String) {
        self.alerts.get_mut(name).unwrap().1 = summary;
    }

    fn lose_data(&mut self, name: &str) {
        self.alerts.get_mut(name).unwrap().2 = Some(self.now);
    }

    fn pass(&mut self, minutes: u64) {
        for _ in 0..minutes {
            for _ in 0..6 {
                self.now = self.now.after(INTERVAL / 6);
                if self.engine.wake_at().is_some_and(|at| at <= self.now) {
                    self.engine.apply_event(self.now, &Event::Clock);
                }
                self.deliver();
            }
            self.compare();
        }
    }

    fn answer(&self) -> Answer {
        let groups = self.alerts.keys().map(|name| self.group(name)).collect();
        Answer {
            groups: serde_json::from_value(groups).unwrap(),
            ..Answer::default()
        }
    }

    fn compare(&mut self) {
        self.compare_with(&self.answer(), self.now);
    }

    fn compare_with(&mut self, answer: &Answer, asked_at: Timestamp) {
        let senders = senders(&self.engine, answer, asked_at);
        let now = self.began + self.now.since(START);
        let differences = self.comparison.compare(now, &senders, answer);
        for Differences {
            gone,
            listed,
            unsent,
            ..
        } in differences
        {
            let source = || DEFAULT_SENDER.to_owned();
            for event in [
                Event::Listed {
                    source: source(),
                    alerts: listed,
                },
                Event::Gone {
                    source: source(),
                    alerts: gone,
                },
            ] {
                self.engine.apply_event(self.now, &event);
            }
            for webhook in unsent {
                self.fetches += 1;
                self.receive(&webhook);
            }
        }
    }

    fn deliver(&mut self) {
        while let Next::Notification(notification) = self.engine.next(&phone(), self.now) {
            let outcome = if self.is_discord_away {
                let reason = "Discord unreachable".to_owned();
                Outcome::Retry {
                    after: None,
                    reason,
                }
            } else {
                if notification.announces() || notification.kind == Kind::ResolvedLate {
                    let draft = self.engine.draft(&notification);
                    self.rang.push(draft.line().to_owned());
                }
                Outcome::Delivered {
                    remote_id: Some("1".to_owned()),
                    link: None,
                }
            };
            let attempt = notification.attempt.clone();
            let started = Event::Started { notification };
            for event in [started, Event::Answered { attempt, outcome }] {
                self.engine.apply_event(self.now, &event);
            }
        }
    }
}

#[test]
fn a_pi_that_has_cooled_rings_with_its_present_temperature() {
    let mut house = House::new();
    house.fire("Cause", "warning", "odin: CPU at 86 °C");
    house.fire("Capped", "warning", "odin: CPU at 1.0 of 2.4 GHz, 86 °C");
    house.pass(3);
    house.end("Cause");
    house.pass(4);
    house.reword("Capped", "odin: CPU at 2.0 of 2.4 GHz, 78 °C".to_owned());
    house.pass(15);
    assert_eq!(
        house.rang,
        [
            "🟠 odin: CPU at 86 °C",
            "🟠 odin: CPU at 2.0 of 2.4 GHz, 78 °C"
        ]
    );
}

#[test]
fn a_power_cut_without_data_is_not_told_as_if_it_were_new() {
    let mut house = House::new();
    house.is_discord_away = true;
    house.fire("Cause", "critical", "odin: battery nearly empty");
    house.fire("Mains", "critical", "odin: power cut, it lasts 24 min");
    house.pass(20);
    house.lose_data("Cause");
    house.lose_data("Mains");
    house.pass(19);
    house.is_discord_away = false;
    house.pass(20);
    let [line] = &house.rang[..] else {
        panic!("{:?}", house.rang);
    };
    assert!(line.starts_with("❔ odin: no data since"), "{line}");
}

#[test]
fn a_text_that_changes_for_hours_is_fetched_only_before_it_rings() {
    let mut house = House::new();
    let until = START.after(Duration::from_secs(180 * 60 + 30));
    let host = "odin".to_owned();
    let maintenance = Event::Maintenance { host, until };
    house.engine.apply_event(START, &maintenance);
    house.fire("Full", "critical", "odin: 0 GB are used");
    house.fire("Swap", "warning", "odin: swap is on");
    for minute in 1..=180 {
        house.reword("Full", format!("odin: {minute} GB are used"));
        house.pass(1);
    }
    // In the last three minutes: the one that changes each time, and the other twice.
    assert_eq!(house.fetches, 5);

    house.rang.clear();
    house.pass(2);
    assert!(
        house.rang[0].contains("180 GB are used"),
        "{:?}",
        house.rang
    );
}

#[test]
fn under_a_cause_only_a_changed_text_is_fetched_and_seldom() {
    let mut house = House::new();
    house.fire("Cause", "critical", "odin: pool tank SUSPENDED");
    house.fire("Slow", "warning", "odin: a write takes 0 s");
    house.pass(60);
    assert_eq!(house.fetches, 0);

    for minute in 1..=60 {
        house.reword("Slow", format!("odin: a write takes {minute} s"));
        house.pass(1);
    }
    assert_eq!(house.fetches, 12);
}

/// The answer takes ten seconds if the other Alertmanager of a pair is dead.
#[test]
fn an_alert_that_arrives_while_alertmanager_is_asked_rings_at_once() {
    let mut house = House::new();
    house.fire("Watchdog", "none", "");
    house.fire("Swap", "critical", "odin: swap is on");
    house.pass(2);
    house.rang.clear();

    let (answer, asked_at) = (house.answer(), house.now);
    house.now = house.now.after(Duration::from_secs(2));
    house.fire("Pool", "critical", "odin: pool tank SUSPENDED");
    house.now = house.now.after(Duration::from_secs(8));
    house.compare_with(&answer, asked_at);

    house.deliver();
    assert_eq!(house.rang.len(), 1);
}

#[test]
fn an_alert_of_another_project_that_ends_just_before_its_maintenance_ends_does_not_ring() {
    let house = end_in_the_last_minute_of_a_maintenance(true);
    assert_eq!(house.rang, [""; 0]);
}

#[test]
fn an_alert_that_ends_just_before_its_maintenance_ends_has_no_message() {
    let house = end_in_the_last_minute_of_a_maintenance(false);
    assert_eq!(house.rang, [""; 0]);
    assert_eq!(house.engine.next(&phone(), house.now), Next::Idle);
    assert_eq!(house.engine.firing_groups(), []);
}

fn end_in_the_last_minute_of_a_maintenance(is_foreign: bool) -> House {
    let mut house = House::new();
    house.is_foreign = is_foreign;
    let until = START.after(Duration::from_secs(150));
    let host = "odin".to_owned();
    house
        .engine
        .apply_event(START, &Event::Maintenance { host, until });
    house.fire("Watchdog", "none", "");
    house.fire(
        "Mains",
        "critical",
        "odin: power cut, the battery lasts 24 min",
    );
    house.pass(2);
    house.rang.clear();

    // The power is back, and Alertmanager waits for its `group_interval`.
    let ended = house.alerts.remove("Mains").unwrap();
    house.now = house.now.after(pause(&house.engine, house.now));
    assert_eq!(until.since(house.now), BEFORE_RELEASE);
    house.compare();
    house.pass(1);

    house.alerts.insert("Mains", ended);
    house.end("Mains");
    house.pass(10);
    house
}
