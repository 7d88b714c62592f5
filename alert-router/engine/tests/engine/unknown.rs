//! The third state: an alert without fresh data is neither over nor news.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, DecisionKind, Engine, Importance, InhibitRule, Kind, Matcher, Next, Outcome, Policy,
    Scrape, Status, TargetName, Timestamp,
};

use crate::support::*;

/// An engine, a Prometheus that sends it alerts, and everything that was sent.
pub(crate) struct House {
    pub(crate) world: World,
    /// When Prometheus started.
    pub(crate) started: Timestamp,
    /// The target, kind and line of each message, and whether it makes a sound.
    sent: Vec<(TargetName, Kind, String, bool)>,
    /// The text below the line of the last message on Discord.
    pub(crate) details: String,
}

pub(crate) fn named(name: &str, severity: &str, summary: &str) -> Alert {
    let annotations = labels(&[
        ("summary", summary),
        ("over", "odin: pool tank ONLINE again"),
    ]);
    Alert {
        annotations,
        ..alert(name, severity, "tank", -60)
    }
}

pub(crate) fn suspended() -> Alert {
    named(
        "ZfsPoolSuspended",
        "critical",
        "odin: pool tank SUSPENDED, 2 disks gone. Look at the cables",
    )
}

const NO_DATA: &str = "❔ odin: no data since 02:10, last seen: pool tank SUSPENDED, 2 disks gone";
const NOTHING: [&str; 0] = [];

/// The alert as its rule made it at `evaluated`.
pub(crate) fn seen(
    alert: &Alert,
    state: &str,
    evaluated: Timestamp,
    last_seen: Timestamp,
) -> Alert {
    let mut seen = alert.clone();
    let evidence = format!(
        "{state} {} {} {}",
        evaluated.secs(),
        last_seen.secs(),
        alert.fingerprint
    );
    seen.annotations.insert("evidence".to_owned(), evidence);
    seen
}

pub(crate) fn ago(now: Timestamp, seconds: i64) -> Timestamp {
    Timestamp(now.0 - seconds * 1000)
}

impl House {
    pub(crate) fn new(policy: Policy) -> Self {
        let mut house = Self::without_watchdog(policy);
        house.world.now = ago(START, 300);
        house.run(5, &[]);
        house
    }

    pub(crate) fn without_watchdog(policy: Policy) -> Self {
        Self {
            world: World::new(policy),
            started: ago(START, 86_400),
            sent: Vec::new(),
            details: String::new(),
        }
    }

    /// One in which the pool is suspended, and everybody knows.
    fn in_trouble() -> Self {
        let mut house = Self::new(policy());
        house.fault(&suspended()).pass(20).take();
        house
    }

    pub(crate) fn send(&mut self, alert: &Alert) -> &mut Self {
        self.world.receive(hook(
            &alert.labels["alertname"],
            std::slice::from_ref(alert),
        ));
        self.pass(0)
    }

    pub(crate) fn fault(&mut self, alert: &Alert) -> &mut Self {
        self.send(&seen(alert, "fault", self.world.now, self.world.now))
    }

    /// The rule ends an alert whose last state was this.
    fn end(&mut self, alert: &Alert, state: &str) -> &mut Self {
        self.send(&over(&seen(alert, state, ago(self.world.now, 30), START)))
            .pass(10)
    }

    /// Prometheus stops at `START`, and Alertmanager lets its alerts expire.
    fn kill_prometheus(&mut self, alerts: &[Alert]) -> &mut Self {
        self.pass(240 - self.world.now.since(START).as_secs());
        for alert in alerts {
            self.send(&over(alert));
        }
        let watchdog = self.watchdog(START, &[]);
        self.pass(70).send(&over(&watchdog))
    }

    fn start_prometheus(&mut self) -> &mut Self {
        self.started = self.world.now;
        self
    }

    /// A Watchdog alert with lines about these alerts, whose faults were last seen at `START`.
    pub(crate) fn watchdog(&self, evaluated: Timestamp, lines: &[(&str, &Alert)]) -> Alert {
        let now = evaluated.secs();
        let line = |(state, alert): &(&str, &Alert)| {
            format!("\n{state} {now} {} {}", START.secs(), alert.fingerprint)
        };
        let lines: String = lines.iter().map(line).collect();
        let annotations = labels(&[(
            "evidence",
            &format!("running {now} {} Watchdog{lines}", self.started.secs()),
        )]);
        let labels = labels(&[
            ("alertname", "Watchdog"),
            ("severity", "none"),
            ("site", "home"),
        ]);
        Alert {
            labels,
            annotations,
            fingerprint: "w".to_owned(),
            starts_at: self.started,
            ..Alert::default()
        }
    }

    /// Minutes pass, with a Watchdog alert at the end of each.
    pub(crate) fn run(&mut self, minutes: u64, lines: &[(&str, &Alert)]) -> &mut Self {
        for _ in 0..minutes {
            self.pass(MINUTE);
            self.send(&self.watchdog(self.world.now, lines));
        }
        self
    }

    /// Time passes, with timers and messages, and without webhooks.
    pub(crate) fn pass(&mut self, seconds: u64) -> &mut Self {
        let end = self
            .world
            .now
            .after(std::time::Duration::from_secs(seconds));
        loop {
            if self
                .world
                .engine
                .wake_at()
                .is_some_and(|at| at <= self.world.now)
            {
                self.world.apply(&Event::Clock);
            }
            let later = [discord(), mail()]
                .into_iter()
                .filter_map(|target| self.deliver(&target));
            let later: Vec<Timestamp> = later.collect();
            let Some(next) = later
                .into_iter()
                .chain(self.world.engine.wake_at())
                .min()
                .filter(|at| *at <= end)
            else {
                self.world.now = end;
                return self;
            };
            assert!(next > self.world.now, "a timer that has expired stays");
            self.world.now = next;
        }
    }

    /// Delivers what is due, and returns when more is.
    fn deliver(&mut self, target: &TargetName) -> Option<Timestamp> {
        while let Some(notification) = self.world.start(target) {
            let draft = self.world.engine.draft(&notification);
            let (message, push) = (draft.discord(), draft.push());
            assert!(
                !format!("{message:?}{:?}{push:?}", draft.mail()).contains("no_data"),
                "evidence is shown"
            );
            let rings = notification.edits.is_none() && push.importance != Importance::Low;
            if let Some(embed) = message.embed.filter(|_| *target == discord()) {
                self.details = format!("{:06x} {}", embed.color, embed.description);
            }
            self.sent
                .push((target.clone(), notification.kind, push.title, rings));
            self.world.deliver(&notification);
        }
        let Next::WaitUntil(at) = self.world.engine.next(target, self.world.now) else {
            return None;
        };
        Some(at)
    }

    /// The lines that Discord got since the last call. `RING` stands before one that makes a sound.
    pub(crate) fn take(&mut self) -> Vec<String> {
        self.take_of(&discord())
    }

    fn take_of(&mut self, target: &TargetName) -> Vec<String> {
        let sent = std::mem::take(&mut self.sent)
            .into_iter()
            .filter(|(to, ..)| to == target);
        sent.map(|(_, _, line, rings)| if rings { format!("RING {line}") } else { line })
            .collect()
    }

    /// The same, but only the marks.
    pub(crate) fn marks(&mut self) -> String {
        let mark = |line: &String| {
            line.replacen("RING ", "RING", 1)
                .split(' ')
                .next()
                .unwrap()
                .to_owned()
        };
        self.take().iter().map(mark).collect::<Vec<_>>().join(" ")
    }

    fn close(&mut self) -> &mut Self {
        let group = self.world.engine.firing_groups().remove(0).id;
        self.world.apply(&Event::Removed { group });
        self.pass(10)
    }
}

#[test]
fn a_rule_that_ends_an_alert_says_how() {
    for (state, wanted) in [
        ("fault", "✅ odin: pool tank ONLINE again after 1 min"),
        ("no_data", "✅ odin: pool tank ONLINE again after 1 min"),
        (
            "removed",
            "⚪ odin: removed, last seen: pool tank SUSPENDED, 2 disks gone",
        ),
        (
            "expired",
            "⚪ odin: no longer reported, last seen: pool tank SUSPENDED, 2 disks gone",
        ),
    ] {
        let mut house = House::in_trouble();
        house.end(&suspended(), state);
        assert_eq!(house.take(), [wanted; 2], "an edit, and a short message");
        assert_eq!(
            house.details.starts_with("2e7d32"),
            wanted.starts_with('✅'),
            "{}",
            house.details
        );
        let decided = [DecisionKind::Removed, DecisionKind::NoLongerReported]
            .map(|kind| house.world.decided(kind));
        assert_eq!(
            decided,
            [state == "removed", state == "expired"].map(usize::from)
        );
    }
}

#[test]
fn a_short_gap_and_a_new_evaluation_change_nothing() {
    let (mut house, alert) = (House::in_trouble(), suspended());
    house
        .run(1, &[])
        .fault(&alert)
        .run(3, &[("no_data", &alert)]);
    let without_details = Alert {
        annotations: labels(&[("summary", "odin: pool tank")]),
        ..alert.clone()
    };
    house
        .send(&seen(&without_details, "no_data", house.world.now, START))
        .run(30, &[]);
    assert_eq!(house.sent, []);
}

#[test]
fn a_long_gap_is_said_and_the_episode_goes_on() {
    let (mut house, alert) = (House::in_trouble(), suspended());
    house.run(4, &[("no_data", &alert)]);
    assert_eq!(house.take(), NOTHING);
    house.run(180, &[("no_data", &alert)]);
    assert_eq!(house.take(), [NO_DATA]);
    assert!(
        house
            .details
            .starts_with("757575 Prometheus has no data about this"),
        "{}",
        house.details
    );
    let group = house.world.engine.firing_groups().remove(0);
    assert_eq!(
        (
            group.line.as_str(),
            group.unknown_since,
            group.unknown_alerts
        ),
        (NO_DATA, Some(START), 1)
    );
    assert_eq!(house.run(2, &[]).marks(), "🔴");
    assert_eq!(house.end(&alert, "fault").marks(), "✅ ✅");
    let decided = [
        DecisionKind::Opened,
        DecisionKind::Unknown,
        DecisionKind::KnownAgain,
    ];
    assert_eq!(decided.map(|kind| house.world.decided(kind)), [1; 3]);
}

#[test]
fn a_new_critical_that_comes_with_the_data_waits_for_no_earlier_retry() {
    let (mut house, alert) = (House::in_trouble(), suspended());
    house.run(10, &[("no_data", &alert)]);
    let world = &mut house.world;
    let of_pool = |alerts: &[Alert]| hook("ZfsPoolSuspended", alerts);

    // The mail about another alert of the group is put off until it waits for half an hour.
    world.receive(of_pool(&[warning("media")]));
    world.now = world.now.after(std::time::Duration::from_secs(600));
    while let Some(notification) = world.start(&mail()) {
        let reason = "greylisted".to_owned();
        let later = Outcome::Retry {
            after: None,
            reason,
        };
        world.answer(&notification, later);
        if let Next::WaitUntil(at) = world.engine.next(&mail(), world.now)
            && at.since(world.now).as_secs() < 1800
        {
            world.now = at;
        }
    }

    let now = world.wait(60).now;
    let back = seen(&alert, "fault", now, now);
    world.receive(of_pool(&[back, warning("media"), critical("backup")]));

    assert!(world.deliver_next(&mail()).announces());
}

#[test]
fn a_target_that_cannot_edit_is_told_without_a_sound() {
    let (mut house, alert) = (House::in_trouble(), suspended());
    house.run(6, &[("no_data", &alert)]).run(20, &[]);
    let back = "🔴 data is back: odin: pool tank SUSPENDED, 2 disks gone. Look at the cables";
    assert_eq!(house.take_of(&mail()), [NO_DATA, back]);
    for _ in 0..15 {
        house.run(1, &[("no_data", &alert)]).run(1, &[]);
    }
    assert_eq!(
        house.take_of(&mail()).len(),
        2,
        "data that comes and goes for half an hour"
    );
}

#[test]
fn a_restart_of_prometheus_is_no_message() {
    for with_evidence in [true, false] {
        let at = |alert: &Alert, now| {
            if with_evidence {
                seen(alert, "fault", now, now)
            } else {
                alert.clone()
            }
        };
        let mut house = House::new(policy());
        house.send(&at(&suspended(), START)).take();
        house
            .start_prometheus()
            .run(4, &[])
            .send(&over(&at(&suspended(), START)))
            .run(3, &[]);
        let again = Alert {
            starts_at: house.world.now,
            ..suspended()
        };
        house.send(&at(&again, house.world.now)).run(30, &[]);
        assert_eq!(house.take(), NOTHING);
        let end = over(&at(&again, house.world.now));
        let line = match with_evidence {
            true => "✅ odin: pool tank ONLINE again after 38 min",
            false => "⚪ odin: no longer reported, last seen: pool tank SUSPENDED, 2 disks gone",
        };
        assert_eq!(house.send(&end).run(1, &[]).take(), [line; 2]);
        assert_eq!(
            house.send(&end).run(5, &[]).take(),
            NOTHING,
            "the copy of a second Alertmanager"
        );
    }
}

#[test]
fn a_new_start_without_an_end_after_a_reboot_does_not_ring() {
    let mut house = House::in_trouble();
    house.pass(200);
    house
        .fault(&Alert {
            starts_at: house.world.now,
            ..suspended()
        })
        .start_prometheus()
        .run(5, &[]);
    assert_eq!(house.take(), NOTHING);
}

#[test]
fn a_dead_prometheus_makes_alerts_unknown_under_its_silence() {
    for alert in [seen(&suspended(), "fault", START, START), suspended()] {
        let mut house = House::new(policy());
        house.send(&alert).take();
        house.kill_prometheus(&[alert]).pass(HOUR);
        let lines = house.take();
        assert_eq!((lines.len(), lines[0].as_str()), (2, NO_DATA), "{lines:?}");
        assert!(
            lines[1].starts_with("RING 🔴 am: silent for 10 min"),
            "{lines:?}"
        );
        assert!(
            house.details.contains("No data about: pool tank SUSPENDED"),
            "{}",
            house.details
        );
        let groups = house.world.engine.firing_groups();
        assert_eq!(
            (groups[0].cause.as_ref(), groups[1].cause.as_ref()),
            (Some(&groups[1].id), None)
        );
        house.pass(4 * HOUR);
        let reminders = house.take();
        let about_pool = format!("RING {}", NO_DATA.replace("no data", "still no data"));
        assert_eq!(
            (reminders.len(), &reminders[0]),
            (2, &about_pool),
            "reminders, without a webhook"
        );
    }
}

#[test]
fn a_dead_alertmanager_makes_alerts_unknown_until_it_is_back() {
    let mut house = House::in_trouble();
    assert_eq!(house.pass(HOUR).marks(), "RING🔴 ❔");
    assert_eq!(house.run(20, &[]).marks(), "✅ ✅ 🔴");
    assert_eq!(house.world.engine.unknown_alerts(), 0);
}

#[test]
fn what_prometheus_does_not_bring_back_is_no_longer_reported() {
    for (with_evidence, outage, mark) in
        [(true, 0, "⚪"), (false, 0, "✅"), (false, 2 * HOUR, "⚪")]
    {
        let alert = if with_evidence {
            seen(&suspended(), "fault", START, START)
        } else {
            suspended()
        };
        let mut house = House::new(policy());
        house
            .ask_prometheus(true)
            .send(&alert)
            .kill_prometheus(&[alert])
            .pass(outage)
            .start_prometheus()
            .run(15, &[])
            .take();
        assert_eq!(house.world.engine.unknown_alerts(), 1);
        if !with_evidence {
            house.scrape(Scrape::Healthy);
        }
        assert_eq!(house.run(2, &[]).marks(), format!("{mark} {mark}"));
    }
}

#[test]
fn the_watchdog_ends_an_alert_about_which_no_webhook_comes() {
    for (state, mark) in [("healthy", "✅"), ("removed", "⚪"), ("expired", "⚪")] {
        let (mut house, alert) = (House::in_trouble(), suspended());
        assert_eq!(
            house.run(1, &[(state, &alert)]).marks(),
            format!("{mark} {mark}")
        );
        let late = seen(&alert, "fault", ago(house.world.now, 20), START);
        house
            .send(&late)
            .send(&over(&late))
            .run(20, &[(state, &alert)]);
        assert_eq!(house.take(), NOTHING, "older evidence");
        let again = Alert {
            starts_at: house.world.now,
            ..alert
        };
        assert_eq!(house.fault(&again).marks(), "RING🔴");
    }
}

#[test]
fn a_watchdog_decides_nothing_if_it_is_older_or_of_another_prometheus() {
    let mut alert = suspended();
    alert.labels.insert("site".to_owned(), "cabin".to_owned());
    let mut house = House::new(policy());
    house.fault(&alert).take();
    assert_eq!(house.run(10, &[("healthy", &alert)]).take(), NOTHING);

    let (mut house, alert) = (House::in_trouble(), suspended());
    house.run(1, &[]);
    let older = house.watchdog(house.world.now, &[("healthy", &alert)]);
    assert_eq!(
        house.pass(20).fault(&alert).send(&older).pass(60).take(),
        NOTHING
    );
}

#[test]
fn a_person_closes_an_unknown_alert_until_the_fault_is_seen_again() {
    let (mut house, alert) = (House::in_trouble(), suspended());
    assert_eq!(house.close().take(), NOTHING, "it is not unknown");
    house.run(6, &[("no_data", &alert)]).take();
    assert_eq!(
        house.close().take(),
        ["⚪ odin: removed, last seen: pool tank SUSPENDED, 2 disks gone"; 2]
    );
    for _ in 0..8 {
        house.run(240, &[("no_data", &alert)]);
        house.send(&seen(&alert, "no_data", house.world.now, START));
    }
    house.world.engine = Engine::restore(policy(), &house.world.engine.checkpoint()).unwrap();
    assert_eq!(
        house
            .send(&seen(&alert, "no_data", house.world.now, START))
            .take(),
        NOTHING
    );
    assert_eq!(house.fault(&alert).marks(), "RING🔴");
}

#[test]
fn an_unknown_alert_does_not_hide_its_cause_and_releases_nothing_unknown() {
    let matchers = |text| vec![Matcher::parse(text).unwrap()];
    let rule = InhibitRule {
        source_matchers: matchers("alertname=ZfsPoolSuspended"),
        target_matchers: matchers("alertname=~SourceStale|ZfsDataErrors"),
        equal: vec![],
    };
    let mut house = House::new(Policy {
        inhibit_rules: vec![rule],
        ..policy()
    });
    let (pool, files) = (
        suspended(),
        named(
            "ZfsDataErrors",
            "critical",
            "odin: pool tank has damaged files",
        ),
    );
    let stale = named("SourceStale", "warning", "odin: ZFS cannot be read");
    house.fault(&pool).fault(&files).fault(&stale).pass(20);
    assert_eq!(house.marks(), "RING🔴 🔴");
    house.run(8, &[("no_data", &pool), ("no_data", &files)]);
    let rings: Vec<String> = house
        .take()
        .into_iter()
        .filter(|line| line.starts_with("RING"))
        .collect();
    assert_eq!(rings, ["RING 🟠 odin: ZFS cannot be read"]);
    assert!(
        house
            .details
            .contains("No data about: pool tank SUSPENDED, pool tank has damaged"),
        "{}",
        house.details
    );
    assert!(!house.run(10, &[]).marks().contains("RING"));
}

#[test]
fn an_alert_that_expired_before_it_was_received_is_not_called_over() {
    let mut house = House::new(policy());
    house
        .pass(240)
        .send(&over(&seen(&suspended(), "fault", START, START)))
        .run(6, &[]);
    assert_eq!(house.marks(), "RING🔴 ❔");
}

/// With `--rules.alert.resend-delay=5s`, an alert expires 20 seconds after its evaluation.
#[test]
fn a_late_evaluation_is_no_recovery() {
    let evaluated = |at: Timestamp, interval: u32| {
        let mut alert = seen(&suspended(), "fault", at, at);
        let evidence = alert.annotations.get_mut("evidence").unwrap();
        *evidence = format!("{evidence}\ninterval {interval}");
        alert
    };
    for (ends_after, marks) in [(5, "✅ ✅"), (20, "")] {
        let mut house = House::new(policy());
        house.send(&evaluated(START, 5)).pass(60).take();
        let late = evaluated(house.world.now, 15);
        house.send(&late).pass(ends_after).send(&over(&late));
        assert_eq!(house.pass(30).marks(), marks);
    }
}

#[test]
fn an_end_with_another_start_is_no_recovery_either() {
    for offset in [-600, 5] {
        let mut house = House::without_watchdog(policy());
        house.send(&suspended()).pass(60).take();
        let end = Alert {
            starts_at: ago(START, -offset),
            ..over(&suspended())
        };
        assert_eq!(house.send(&end).pass(30).marks(), "⚪ ⚪", "{offset}");
    }
}

#[test]
fn the_end_of_another_projects_alert_takes_at_most_two_minutes() {
    let foreign = alert("Watchdog", "none", "tank", -9000);
    let mut house = House::without_watchdog(policy());
    house.send(&suspended()).pass(10).take();
    assert_eq!(
        house.send(&over(&suspended())).marks(),
        "⚪ ⚪",
        "without a Watchdog there is nothing to wait for"
    );
    for (watchdog_ends, marks) in [(false, "⚪ ⚪"), (true, "")] {
        let mut house = House::without_watchdog(policy());
        house.send(&foreign).send(&suspended()).pass(600).take();
        let status = if watchdog_ends {
            Status::Resolved
        } else {
            Status::Firing
        };
        house.send(&over(&suspended())).pass(75).send(&Alert {
            status,
            ..foreign.clone()
        });
        assert_eq!(house.pass(45).marks(), marks);
    }
}

#[test]
fn an_alert_that_the_api_misses_is_unknown_until_it_is_listed_again() {
    let mut house = House::in_trouble();
    let (source, alerts) = (
        "am".to_owned(),
        house.world.engine.reported_groups("am").remove(0).alerts,
    );
    house.world.apply(&Event::Gone {
        source: source.clone(),
        alerts: alerts.clone(),
    });
    assert_eq!(house.run(6, &[]).marks(), "❔");
    house.world.apply(&Event::Listed { source, alerts });
    assert_eq!(house.run(30, &[]).marks(), "🔴");
}

#[test]
fn replicas_of_prometheus_give_one_alert() {
    let replica = |name: &str| {
        let mut alert = suspended();
        alert.labels.insert("replica".to_owned(), name.to_owned());
        Alert {
            fingerprint: name.to_owned(),
            ..seen(&alert, "fault", START, START)
        }
    };
    let line = "🔴 odin: pool tank SUSPENDED, 2 disks gone. Look at the cables";
    let mut house = House::new(policy());
    house
        .send(&replica("a"))
        .pass(60)
        .world
        .receive(hook("ZfsPoolSuspended", &[replica("a"), replica("b")]));
    assert_eq!(
        house.run(3, &[]).take(),
        [format!("RING {line}"), line.to_owned()]
    );
    house.world.receive(hook(
        "ZfsPoolSuspended",
        &[over(&replica("a")), replica("b")],
    ));
    assert!(
        !house.run(30, &[]).marks().contains(['❔', '⚪', '✅']),
        "one replica has stopped"
    );
    let end = house.run(1, &[("healthy", &suspended())]).marks();
    assert_eq!(end, "✅ ✅ ✅", "{:?}", house.take());
}

#[test]
fn an_alert_that_fires_once_more_to_say_that_it_is_healthy_is_over() {
    let mut house = House::in_trouble();
    let again = seen(
        &Alert {
            starts_at: house.world.now,
            ..suspended()
        },
        "healthy",
        house.world.now,
        START,
    );
    assert_eq!(
        house
            .send(&again)
            .pass(30)
            .send(&over(&again))
            .pass(10)
            .marks(),
        "✅ ✅"
    );
    assert_eq!(
        House::new(policy())
            .send(&again)
            .pass(30)
            .send(&over(&again))
            .take(),
        NOTHING
    );
}

#[test]
fn a_watchdog_that_only_the_api_has_ends_an_alert_and_is_no_heartbeat() {
    let mut house = House::without_watchdog(policy());
    house.fault(&suspended()).pass(60).take();
    let watchdog = Box::new(house.watchdog(house.world.now, &[("healthy", &suspended())]));
    house.world.apply(&Event::Reported {
        source: "am".to_owned(),
        watchdog,
    });
    assert_eq!(house.pass(100 * HOUR).marks(), "✅ ✅");
}

#[test]
fn the_events_of_an_earlier_release_are_replayed_as_it_applied_them() {
    let mut house = House::new(policy());
    house
        .world
        .engine
        .replay_with(gjallarhorn_engine::Behaviour::BelievesEveryEnd);
    house.send(&suspended()).pass(10).take();
    assert_eq!(house.send(&over(&suspended())).marks(), "✅ ✅");
}
