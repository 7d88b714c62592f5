//! Two engines that get the same webhooks, and ask each other every two seconds.

use std::collections::BTreeSet;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, Engine, Kind, Next, Outcome, Partner, PartnerRole, PartnerView, Policy, Reaction,
    TargetName, Timestamp,
};
use proptest::prelude::*;

use crate::reactions;
use crate::subjects::lost;
use crate::support::*;

const PRIMARY: usize = 0;
const STANDBY: usize = 1;

struct Router {
    world: World,
    view: PartnerView,
    runs: bool,
    /// How its attempts end; `None` if they are delivered.
    failure: Option<Outcome>,
    missed: u64,
    /// Whether an attempt has ever failed.
    has_failed: bool,
    /// The targets that it called late after its last question.
    late: BTreeSet<TargetName>,
    /// The webhooks that Alertmanager repeats until it runs.
    backlog: Vec<(String, Vec<Alert>)>,
}

#[derive(Debug)]
struct Sent {
    by: usize,
    target: TargetName,
    kind: Kind,
    line: String,
    rings: bool,
    is_marked: bool,
    is_silent: bool,
    /// The message that it made or edited.
    id: String,
    at: Timestamp,
}

struct Pair {
    routers: [Router; 2],
    is_split: bool,
    sent: Vec<Sent>,
}

fn paired(role: PartnerRole, name: &str) -> Policy {
    let partner = Partner {
        name: name.to_owned(),
        role,
    };
    Policy {
        inhibit_rules: vec![partner.inhibit_rule()],
        partner: Some(partner),
        ..policy()
    }
}

impl Pair {
    fn new() -> Pair {
        let router = |role, name| {
            let (world, view) = (World::new(paired(role, name)), PartnerView::default());
            let (late, backlog) = (BTreeSet::new(), Vec::new());
            Router {
                world,
                view,
                runs: true,
                failure: None,
                missed: 0,
                has_failed: false,
                late,
                backlog,
            }
        };
        let routers = [
            router(PartnerRole::Primary, "pi-2"),
            router(PartnerRole::Standby, "pi-1"),
        ];
        Pair {
            routers,
            is_split: false,
            sent: Vec::new(),
        }
    }

    fn now(&self) -> Timestamp {
        self.routers[PRIMARY].world.now
    }

    fn receive(&mut self, key: &str, alerts: &[Alert]) -> &mut Pair {
        self.routers
            .iter_mut()
            .for_each(|router| router.backlog.push((key.to_owned(), alerts.to_vec())));
        self
    }

    fn run(&mut self, seconds: u64) -> &mut Pair {
        for _ in 0..seconds / 2 {
            for index in [PRIMARY, STANDBY] {
                self.routers[index].world.wait(2);
            }
            for index in [PRIMARY, STANDBY] {
                if self.routers[index].runs {
                    self.ask(index);
                    [discord(), mail()]
                        .iter()
                        .for_each(|target| self.send(index, target));
                }
            }
        }
        self
    }

    /// Time in which nothing happens.
    fn skip(&mut self, seconds: u64) -> &mut Pair {
        for router in &mut self.routers {
            router.world.wait(seconds);
        }
        self
    }

    fn ask(&mut self, index: usize) {
        let other = &self.routers[1 - index];
        let report = (other.runs && !self.is_split)
            .then(|| other.world.engine.report(other.world.now, true));
        let Router {
            world,
            view,
            missed,
            backlog,
            ..
        } = &mut self.routers[index];
        for (key, alerts) in backlog.drain(..) {
            world.receive(hook(&key, &alerts));
        }
        *missed = if report.is_some() { 0 } else { *missed + 2 };
        match report {
            Some(report) => view.answered(
                serde_json::from_str(&serde_json::to_string(&report).unwrap()).unwrap(),
                world.now,
            ),
            None => view.missed(),
        }
        if *missed >= 30 {
            view.take_over();
        }
        let name = ["pi-2", "pi-1"][index].to_owned();
        let verdict = match (*missed, world.engine.is_partner_down()) {
            (0, true) => Some(Event::PartnerSeen { name }),
            (240.., false) => Some(Event::PartnerDown {
                name,
                reason: "no answer".to_owned(),
            }),
            _ => None,
        };
        let clock = world
            .engine
            .wake_at()
            .filter(|at| *at <= world.now)
            .map(|_| Event::Clock);
        for event in world
            .engine
            .event_for_partner(view)
            .into_iter()
            .chain(verdict)
            .chain(clock)
        {
            world.apply(&serde_json::from_str(&serde_json::to_string(&event).unwrap()).unwrap());
        }
    }

    fn send(&mut self, by: usize, target: &TargetName) {
        let Router {
            world,
            view,
            failure,
            has_failed,
            ..
        } = &mut self.routers[by];
        while let Next::Notification(notification) =
            world
                .engine
                .next_beside(target, world.now, false, Some(view))
        {
            world.apply(&Event::Started {
                notification: notification.clone(),
            });
            let id = notification
                .edits
                .clone()
                .unwrap_or_else(|| format!("m{}", self.sent.len()));
            let (line, rings, is_marked) = (
                world.line(&notification),
                notification.announces(),
                notification.possibly_repeated,
            );
            let is_silent = world.discord(&notification).silent;
            let delivered = Outcome::Delivered {
                remote_id: notification.can.edit.then(|| id.clone()),
                link: None,
            };
            world.answer(&notification, failure.clone().unwrap_or(delivered));
            *has_failed |= failure.is_some();
            if failure.is_none() {
                let (target, kind, at) = (target.clone(), notification.kind, world.now);
                self.sent.push(Sent {
                    by,
                    target,
                    kind,
                    line,
                    rings,
                    is_marked,
                    is_silent,
                    id,
                    at,
                });
            }
        }
        if !*has_failed {
            self.check_lateness(by, target);
        }
    }

    /// The age of the oldest notification fires `RouterOldestUndelivered` and stops the heartbeat.
    /// What the partner has sent may count until the next question. Its age then includes the time
    /// in which this router did not run.
    fn check_lateness(&mut self, index: usize, target: &TargetName) {
        let seconds = self.late_seconds(index, target);
        let late = &mut self.routers[index].late;
        if seconds > Some(2) {
            assert!(
                late.insert(target.clone()),
                "router {index} still calls a working {target} late by {seconds:?} s"
            );
        } else {
            late.remove(target);
        }
    }

    fn late_seconds(&self, index: usize, target: &TargetName) -> Option<u64> {
        let Router { world, view, .. } = &self.routers[index];
        let oldest = world
            .engine
            .status_beside(target, world.now, view)
            .unwrap()
            .oldest;
        oldest.map(|oldest| world.now.since(oldest).as_secs())
    }

    /// Who has sent what about a pool or host.
    fn told(&self, target: &TargetName, part: &str) -> Vec<(usize, Kind)> {
        let about = self
            .sent
            .iter()
            .filter(|sent| sent.target == *target && sent.line.contains(part));
        about.map(|sent| (sent.by, sent.kind)).collect()
    }
}

#[test]
fn a_warning_that_joins_is_named_once_by_whichever_router_can() {
    let apps = ["wiki", "assistant"].map(crate::named::app);
    // It waits if it follows the first message within seconds, and the primary's edit is no
    // announcement.
    for (after, primary_stops, by) in [
        (600, false, PRIMARY),
        (20, false, PRIMARY),
        (20, true, STANDBY),
    ] {
        let mut pair = Pair::new();
        pair.receive("g", &apps[..1])
            .run(after)
            .receive("g", &apps)
            .run(20);
        pair.routers[PRIMARY].runs = !primary_stops;
        pair.run(600);
        for target in [discord(), mail()] {
            let mut told = pair.told(&target, "home/assistant");
            told.retain(|(_, kind)| *kind != Kind::Edit);
            assert_eq!(told, [(by, Kind::Joined)], "{target} after {after} s");
        }
    }
}

/// Each router finds it in its own comparison with Alertmanager.
#[test]
fn another_disk_of_one_alert_rings_once_whichever_router_finds_it_first() {
    let about = |disks| [lost(disks)];
    for order in [[PRIMARY, STANDBY], [STANDBY, PRIMARY]] {
        let mut pair = Pair::new();
        pair.receive("g", &about("sda")).run(600);
        for router in order {
            let world = &mut pair.routers[router].world;
            world.receive(hook("g", &about("sda sdb")));
            pair.run(50);
        }
        let mut told = pair.run(600).told(&discord(), "sdb");
        told.retain(|(_, kind)| *kind != Kind::Edit);
        assert_eq!(told.len(), 1, "{order:?}: {:#?}", pair.sent);
    }
}

/// The router that returns learns the reaction first, and the disk afterwards.
#[test]
fn a_reaction_to_another_disk_holds_for_a_router_that_was_away_but_not_for_a_third_disk() {
    for (away, reaction, disks, rings) in [
        (PRIMARY, Reaction::Silence, "sda sdb", false),
        (STANDBY, Reaction::Silence, "sda sdb", false),
        (PRIMARY, Reaction::Acknowledge, "sda sdb", false),
        (STANDBY, Reaction::Acknowledge, "sda sdb", false),
        (PRIMARY, Reaction::Silence, "sda sdb sdc", true),
        (PRIMARY, Reaction::Acknowledge, "sda sdb sdc", true),
    ] {
        let mut pair = Pair::new();
        for router in &mut pair.routers {
            reactions::turn_on(&mut router.world);
        }
        pair.receive("g", &[lost("sda")]).run(600).routers[away].runs = false;
        let other = &mut pair.run(60).routers[1 - away].world;
        other.receive(hook("g", &[lost("sda sdb")]));
        let mut sent = pair.run(60).sent.iter();
        let ring = sent.rfind(|sent| sent.rings && sent.target == discord());
        let id = ring.unwrap().id.clone();
        reactions::react(&mut pair.routers[1 - away].world, &id, reaction, None);
        pair.run(60).routers[away].runs = true;
        pair.sent.clear();
        pair.run(60).receive("g", &[lost(disks)]).run(120);
        if !rings {
            pair.skip(5 * HOUR).receive("g", &[lost(disks)]).run(120);
        }
        let has_rung = pair.sent.iter().any(|sent| sent.rings);
        assert_eq!(has_rung, rings, "{away} {reaction:?}: {:#?}", pair.sent);
    }
}

/// The rule looks back for ten minutes, so it fires when the router is back.
#[test]
fn failed_webhooks_after_the_return_of_the_partner_are_told_only_if_they_go_on() {
    for (away, minutes, is_told) in [
        (PRIMARY, 3, false),
        (STANDBY, 3, false),
        (STANDBY, 20, true),
    ] {
        let mut pair = Pair::new();
        pair.routers[away].runs = false;
        pair.run(480).routers[away].runs = true;
        pair.routers[away].world.configure();
        let failed = [alert("AlertmanagerNotSending", "warning", "webhook", 960)];
        pair.run(480).receive("f", &failed).run(minutes * MINUTE);
        pair.receive("f", &[over(&failed[0])]).run(600);
        assert_eq!(!pair.told(&discord(), "webhook").is_empty(), is_told);
        let end = "router answers again, alert cleared after 4 min";
        assert!(!pair.told(&discord(), end).is_empty(), "{:#?}", pair.sent);
    }
}

/// It evaluates its rules before its first scrape. Alertmanager may pass on only the Watchdog alert
/// of the other Prometheus afterwards.
#[test]
fn a_prometheus_that_has_just_started_makes_no_alert_unknown() {
    for (ran, is_unknown) in [(30, false), (150, true)] {
        let mut pair = Pair::new();
        pair.receive("g", &[tank(0, "fault", 0, 0)]).run(600);
        let now = pair.now().secs();
        let mut report = watchdog(pair.now());
        let line = format!("no_data {now} {} Degraded/odin/tank", START.secs() + 60);
        let evidence = format!("running {now} {} Watchdog\n{line}", now - ran);
        report[0].annotations.insert("evidence".into(), evidence);
        pair.receive("w", &report).run(60);
        assert_eq!(!pair.told(&discord(), "❔").is_empty(), is_unknown);
    }
}

#[test]
fn a_healthy_pair_sends_what_one_router_would() {
    let (mut pair, tank, usb) = (Pair::new(), critical("tank"), critical("usb"));
    pair.receive("g", std::slice::from_ref(&tank))
        .run(120)
        .receive("g", &[tank.clone(), usb.clone()])
        .run(60)
        .skip(4 * HOUR);
    pair.receive("g", &[tank.clone(), usb.clone()])
        .run(120)
        .receive("g", &[over(&tank), over(&usb)]);
    pair.receive("i", &[info("old")])
        .receive("late", &[over(&alert("Brief", "warning", "brief", 60))])
        .run(120)
        .skip(HOUR)
        .run(120);
    assert!(
        pair.sent
            .iter()
            .all(|sent| sent.by == PRIMARY && !sent.is_marked),
        "{:#?}",
        pair.sent
    );
    let rings: Vec<Kind> = pair
        .sent
        .iter()
        .filter(|sent| sent.rings && sent.target == mail())
        .map(|sent| sent.kind)
        .collect();
    assert_eq!(rings, [Kind::Firing, Kind::Joined, Kind::Reminder]);
    let standby = &pair.routers[STANDBY];
    assert_eq!(
        standby.world.engine.next(&discord(), standby.world.now),
        Next::Idle
    );
    assert_eq!(standby.world.engine.event_for_partner(&standby.view), None);
}

#[test]
fn the_standby_sends_what_a_living_primary_cannot_or_was_refused() {
    let reason = "Discord".to_owned();
    for failure in [
        Outcome::Retry {
            after: None,
            reason: reason.clone(),
        },
        Outcome::Refused {
            reason: reason.clone(),
        },
        Outcome::Gone { reason },
    ] {
        let mut pair = Pair::new();
        pair.routers[PRIMARY].failure = Some(failure.clone());
        assert_eq!(
            pair.receive("g", &[critical("tank")])
                .run(18)
                .told(&discord(), "tank"),
            []
        );
        pair.run(6).routers[PRIMARY].failure = None;
        let rings: Vec<_> = pair
            .run(120)
            .skip(HOUR)
            .run(120)
            .sent
            .iter()
            .filter(|sent| sent.rings && sent.line.contains("tank"))
            .collect();
        assert!(
            rings.len() == 2
                && rings
                    .iter()
                    .all(|sent| sent.by == STANDBY && sent.is_marked),
            "{failure:?}: {rings:#?}"
        );
    }
}

#[test]
fn a_target_that_fails_is_late_from_the_end_of_each_routers_wait() {
    // This alert waits three seconds for an alert that explains it, and five minutes because both
    // routers answer.
    let router_down = alert("RouterDown", "critical", "router", 0);
    for (alert, late) in [(critical("tank"), [400, 380]), (router_down, [97, 77])] {
        let mut pair = Pair::new();
        for router in &mut pair.routers {
            router.failure = Some(Outcome::Retry {
                after: None,
                reason: "503".into(),
            });
        }
        pair.receive("g", &[alert]).run(402);
        assert_eq!(
            [PRIMARY, STANDBY].map(|index| pair.late_seconds(index, &discord())),
            late.map(Some)
        );
    }
}

#[test]
fn a_new_firing_rings_although_the_partner_still_has_the_old_one() {
    for start in [-60, 3000] {
        let (mut pair, tank) = (Pair::new(), critical("tank"));
        pair.receive("g", std::slice::from_ref(&tank)).run(60);
        for alerts in [
            [over(&tank)],
            [alert("ZfsPoolDegraded", "critical", "tank", start)],
        ] {
            pair.routers[PRIMARY].world.receive(hook("g", &alerts));
            pair.run(120).skip(HOUR).run(10);
        }
        let expected = [Kind::Firing, Kind::Resolved, Kind::Firing].map(|kind| (PRIMARY, kind));
        assert_eq!(pair.told(&mail(), "tank"), expected, "{start}");
    }
}

#[test]
fn the_end_of_one_group_does_not_hide_another_with_the_same_labels() {
    let mut pair = Pair::new();
    let mut other_route = hook("g", &[critical("usb")]);
    other_route.group_key = "other".to_owned();
    pair.routers[PRIMARY].runs = false;
    pair.routers[PRIMARY].world.receive(other_route);
    pair.receive("g", &[warning("tank")])
        .run(120)
        .receive("g", &[over(&warning("tank"))])
        .run(60);
    pair.routers[PRIMARY].runs = true;
    assert_eq!(pair.run(60).told(&mail(), "usb"), [(PRIMARY, Kind::Firing)]);
}

#[test]
fn a_router_that_was_away_learns_how_an_episode_has_ended() {
    let mut pair = Pair::new();
    pair.routers[PRIMARY].runs = false;
    pair.routers[PRIMARY]
        .world
        .receive(hook("g", &[critical("tank")]));
    pair.receive("g", &[critical("tank")])
        .run(120)
        .receive("g", &[over(&critical("tank"))])
        .run(60);
    pair.routers[PRIMARY].backlog.clear();
    pair.routers[PRIMARY].world.configure();
    pair.routers[PRIMARY].runs = true;
    assert_eq!(
        pair.run(120).told(&mail(), "tank"),
        [(STANDBY, Kind::Firing), (STANDBY, Kind::Resolved)]
    );
    assert_eq!(pair.routers[PRIMARY].world.engine.firing_groups(), []);
}

#[test]
fn both_messages_of_a_partition_are_marked_and_end() {
    let mut pair = Pair::new();
    pair.is_split = true;
    pair.receive("g", &[critical("tank")]).run(120).is_split = false;
    pair.run(60)
        .receive("g", &[over(&critical("tank"))])
        .run(120);
    let about: Vec<&Sent> = pair
        .sent
        .iter()
        .filter(|sent| sent.target == discord() && sent.line.contains("tank"))
        .collect();
    let ids = |kind| {
        about
            .iter()
            .filter(|sent| sent.kind == kind)
            .map(|sent| &sent.id)
            .collect::<BTreeSet<_>>()
    };
    assert_eq!((ids(Kind::Firing).len(), ids(Kind::Resolved).len()), (2, 1));
    assert_eq!(ids(Kind::Edit), ids(Kind::Firing));
    assert!(about.iter().all(|sent| sent.is_marked || !sent.rings));
}

#[test]
fn what_a_person_says_to_one_router_holds_for_the_other_whatever_its_clock() {
    let mut pair = Pair::new();
    let ahead = Timestamp(START.0 + 86_400_000);
    pair.routers[STANDBY].world.set_clock(ahead);
    let maintenance = |seconds: i64, now: Timestamp| Event::Maintenance {
        host: "loki".into(),
        until: Timestamp(now.0 + seconds * 1000),
    };
    pair.routers[PRIMARY].world.apply(&maintenance(600, START));
    let group = pair.receive("g", &[critical("tank")]).run(10).routers[PRIMARY]
        .world
        .engine
        .firing_groups()[0]
        .id
        .clone();
    pair.routers[PRIMARY]
        .world
        .apply(&Event::Acknowledged { group });
    let standby = &mut pair.run(10).routers[STANDBY].world;
    assert_eq!(
        standby.engine.maintenance(standby.now).collect::<Vec<_>>(),
        [("loki", Timestamp(ahead.0 + 600_000))]
    );
    assert!(standby.engine.firing_groups()[0].acknowledged);
    standby.apply(&maintenance(0, standby.now));
    for router in &pair.run(120).routers {
        assert_eq!(router.world.engine.maintenance(router.world.now).count(), 0);
    }
    assert_eq!(pair.told(&mail(), "loki: maintenance until").len(), 1);
}

#[test]
fn the_death_of_the_partner_is_one_message_and_its_removal_no_recovery() {
    let (mut pair, down) = (Pair::new(), alert("RouterDown", "critical", "router", 300));
    pair.routers[PRIMARY].runs = false;
    for _ in 0..3 {
        pair.run(300)
            .receive("r", std::slice::from_ref(&down))
            .run(60)
            .skip(4 * HOUR);
    }
    assert_eq!(
        pair.told(&mail(), ""),
        [Kind::Firing, Kind::Reminder, Kind::Reminder].map(|kind| (STANDBY, kind))
    );
    let world = &mut pair.routers[STANDBY].world;
    world.engine = Engine::restore(policy(), &world.engine.checkpoint()).unwrap();
    let end = world.configure().deliver_next(&mail());
    assert!(
        end.kind == Kind::Resolved && !world.line(&end).starts_with('✅'),
        "{}",
        world.line(&end)
    );
}

#[test]
fn an_end_without_evidence_waits_for_the_other_prometheus() {
    let (mut pair, tank) = (Pair::new(), critical("tank"));
    let expired = Alert {
        ends_at: Some(START),
        ..over(&tank)
    };
    for (alert, minutes) in [(&tank, 2), (&expired, 2), (&tank, 2), (&expired, 4)] {
        assert_eq!(pair.told(&mail(), "⚪"), []);
        pair.receive("g", std::slice::from_ref(alert));
        for _ in 0..minutes {
            pair.receive("w", &watchdog(pair.now())).run(60);
        }
    }
    assert_eq!(
        pair.told(&mail(), "tank"),
        [(PRIMARY, Kind::Firing), (PRIMARY, Kind::Resolved)]
    );
}

#[test]
fn the_other_prometheus_is_no_restart_and_no_new_firing() {
    let (mut pair, tank) = (Pair::new(), critical("tank"));
    let watchdog = |now: Timestamp, started: i64| {
        let annotations = labels(&[(
            "evidence",
            &format!("running {} {} Watchdog", now.secs(), START.secs() - started),
        )]);
        [Alert {
            labels: labels(&[("alertname", "Watchdog")]),
            annotations,
            ..Alert::default()
        }]
    };
    let later = alert("ZfsPoolDegraded", "critical", "tank", -50);
    for (alert, started, minutes) in [(&tank, 600, 2), (&later, 600, 1), (&over(&later), 590, 4)] {
        pair.receive("g", std::slice::from_ref(alert));
        for _ in 0..minutes {
            pair.receive("w", &watchdog(pair.now(), started)).run(60);
        }
    }
    assert_eq!(
        pair.told(&mail(), "tank"),
        [(PRIMARY, Kind::Firing), (PRIMARY, Kind::Resolved)]
    );
}

fn watchdog(now: Timestamp) -> [Alert; 1] {
    let annotations = labels(&[("evidence", &format!("running {} 1 Watchdog", now.secs()))]);
    [Alert {
        labels: labels(&[("alertname", "Watchdog")]),
        annotations,
        ..Alert::default()
    }]
}

/// Only the standby is told of the end, and hears that it was none when it is back.
#[test]
fn a_router_that_was_frozen_or_cut_off_tells_no_end_that_is_none() {
    for is_frozen in [true, false] {
        let (mut pair, tank) = (Pair::new(), critical("tank"));
        pair.receive("w", &watchdog(START))
            .receive("g", std::slice::from_ref(&tank))
            .run(60);
        pair.routers[STANDBY]
            .world
            .receive(hook("g", &[over(&tank)]));
        (pair.is_split, pair.routers[STANDBY].runs) = (true, !is_frozen);
        pair.routers[STANDBY].failure = Some(Outcome::Retry {
            after: None,
            reason: "no route".to_owned(),
        });
        for _ in 0..4 {
            pair.receive("w", &watchdog(pair.now())).run(60);
        }
        (
            pair.is_split,
            pair.routers[STANDBY].runs,
            pair.routers[STANDBY].failure,
        ) = (false, true, None);
        assert_eq!(
            pair.run(2).routers[STANDBY]
                .world
                .engine
                .reported_alerts("am")
                .len(),
            usize::from(is_frozen)
        );
        assert_eq!(
            pair.run(90).routers[PRIMARY]
                .world
                .engine
                .reported_alerts("am")
                .len(),
            1
        );
        pair.routers[STANDBY].world.receive(hook("g", &[tank]));
        assert!(
            !pair
                .run(600)
                .sent
                .iter()
                .any(|sent| sent.line.starts_with(['✅', '⚪']) && sent.line.contains("tank")),
            "{:#?}",
            pair.sent
        );
    }
}

/// The Prometheus of a machine that is cut off ends the alert. At its return it sends that end to
/// the other machine too, and only then finds the fault again.
#[test]
fn the_return_of_a_machine_that_was_cut_off_tells_only_a_true_end() {
    let cases = [PRIMARY, STANDBY]
        .into_iter()
        .flat_map(|away| [(away, 2, true), (away, 5, true), (away, 2, false)]);
    for (away, minutes, lasts) in cases {
        let (mut pair, tank) = (Pair::new(), critical("tank"));
        let pass = |pair: &mut Pair, minutes: u64| {
            for _ in 0..minutes {
                pair.receive("w", &watchdog(pair.now())).run(60);
            }
        };
        pass(pair.receive("g", std::slice::from_ref(&tank)), 10);
        let ended = [Alert {
            ends_at: Some(pair.now()),
            ..over(&tank)
        }];
        pair.routers[away].world.receive(hook("g", &ended));
        pair.is_split = true;
        pair.routers[away].failure = Some(Outcome::Retry {
            after: None,
            reason: "no route".to_owned(),
        });
        pass(&mut pair, minutes);
        (pair.is_split, pair.routers[away].failure) = (false, None);
        pass(pair.receive("g", &ended), 2);
        if lasts {
            pair.receive(
                "g",
                &[alert(
                    "ZfsPoolDegraded",
                    "critical",
                    "tank",
                    pair.now().secs() - START.secs() - 90,
                )],
            );
        }
        pass(&mut pair, 2);
        let shows_end = pair
            .sent
            .iter()
            .any(|sent| sent.line.starts_with(['✅', '⚪']) && sent.line.contains("tank"));
        assert_eq!(
            shows_end, !lasts,
            "{away} away for {minutes} min: {:#?}",
            pair.sent
        );
    }
}

#[test]
fn the_standby_knows_the_messages_of_the_primary_and_their_reactions() {
    let mut pair = Pair::new();
    pair.routers
        .iter_mut()
        .for_each(|router| reactions::turn_on(&mut router.world));
    pair.routers[PRIMARY].world.receive(hook(
        "g",
        &[alert("ZfsPoolDegraded", "critical", "tank", -50)],
    ));
    pair.routers[STANDBY]
        .world
        .receive(hook("g", &[critical("tank")]));
    reactions::react(
        &mut pair.run(60).routers[PRIMARY].world,
        "m0",
        Reaction::Silence,
        None,
    );
    let standby = &pair.run(10).routers[STANDBY];
    assert_eq!(
        reactions::open(&standby.world)[0].reactions,
        [Reaction::Silence].into()
    );
    assert_eq!(reactions::muted(&standby.world).len(), 1);
    assert_eq!(standby.world.engine.event_for_partner(&standby.view), None);
    pair.routers[PRIMARY].runs = false;
    let standby = &mut pair.run(60).routers[STANDBY].world;
    standby
        .wait(5 * HOUR)
        .receive(hook("g", &[critical("tank")]));
    assert!(!standby.deliver_all(&discord()).contains(&Kind::Reminder));
}

#[test]
fn the_standby_takes_over_during_a_reboot_and_the_return_makes_no_sound() {
    let mut pair = Pair::new();
    pair.routers[PRIMARY].runs = false;
    assert_eq!(
        pair.run(40)
            .receive("g", &[critical("tank")])
            .run(4)
            .told(&mail(), ""),
        [(STANDBY, Kind::Firing)]
    );
    pair.routers[PRIMARY].runs = true;
    pair.routers[PRIMARY].world.receive(hook(
        "r",
        &[over(&alert("RouterDown", "critical", "router", 10))],
    ));
    let late = pair
        .run(60)
        .sent
        .iter()
        .find(|sent| sent.kind == Kind::ResolvedLate)
        .unwrap();
    assert!(late.is_silent);
}

/// The standby learns of the edit with its first question, and of the message about the end with
/// its second.
#[test]
fn an_end_that_the_primary_sent_is_not_late_after_the_second_question_of_a_standby_that_returns() {
    let (mut pair, tank) = (Pair::new(), critical("tank"));
    pair.routers[PRIMARY].failure = Some(Outcome::Retry {
        after: None,
        reason: "503".into(),
    });
    pair.receive("g", std::slice::from_ref(&tank)).run(102);
    let ended = Alert {
        ends_at: Some(pair.now()),
        ..over(&tank)
    };
    pair.receive("g", &[ended]).run(2);
    (pair.routers[PRIMARY].failure, pair.routers[STANDBY].runs) = (None, false);
    pair.run(300).routers[STANDBY].runs = true;
    assert_eq!(pair.run(4).late_seconds(STANDBY, &discord()), None);
    let told = pair.run(600).told(&discord(), "tank");
    assert_eq!(
        told,
        [
            (STANDBY, Kind::Firing),
            (PRIMARY, Kind::Edit),
            (PRIMARY, Kind::Resolved)
        ]
    );
}

fn tank(start: i64, finding: &str, evaluated: i64, seen: i64) -> Alert {
    let mut alert = alert("ZfsPoolDegraded", "critical", "tank", start);
    let [evaluated, seen] = [evaluated, seen].map(|offset| START.secs() + offset);
    alert.annotations.insert(
        "evidence".into(),
        format!("{finding} {evaluated} {seen} Degraded/odin/tank"),
    );
    alert
}

/// The webhook about the end waits in the socket of the frozen primary. Alertmanager takes it for
/// failed, and so it never sends that router the return.
#[test]
fn a_router_that_thaws_tells_no_end_of_an_alert_that_fires_again() {
    let mut pair = Pair::new();
    pair.receive("g", &[tank(0, "fault", 0, 0)]).run(60).routers[PRIMARY].runs = false;
    let ended = Alert {
        ends_at: Some(pair.run(60).now()),
        ..over(&tank(0, "fault", 120, 120))
    };
    pair.receive("g", &[ended]).run(600);
    let again = [tank(720, "fault", 720, 720)];
    pair.routers[STANDBY].world.receive(hook("g", &again));
    let before = pair.run(120).told(&discord(), "tank");

    pair.routers[PRIMARY].runs = true;
    assert_eq!(pair.run(120).told(&discord(), "tank"), before);

    // The comparison with Alertmanager brings the return at once.
    let primary = &mut pair.routers[PRIMARY].world;
    assert!(primary.engine.ended_unsent("am", &again[0]));
    primary.receive(hook("g", &again));
    let since = pair
        .run(1800)
        .told(&discord(), "tank")
        .split_off(before.len());
    assert!(
        since.iter().all(|(_, kind)| *kind == Kind::Edit),
        "{since:?}"
    );
}

/// The primary is away from second 60 to 200, and the pool is repaired meanwhile.
fn repaired_during_a_reboot() -> Pair {
    let mut pair = Pair::new();
    pair.receive("g", &[tank(0, "fault", 0, 0)]).run(60).routers[PRIMARY].runs = false;
    pair.run(60).routers[STANDBY]
        .world
        .receive(hook("g", &[over(&tank(0, "fault", 105, 105))]));
    pair.run(80).routers[PRIMARY].runs = true;
    pair.routers[PRIMARY].world.configure();
    pair.routers[PRIMARY].view = PartnerView::default();
    pair.sent.clear();
    pair
}

#[test]
fn a_prometheus_that_returns_reopens_only_what_it_has_seen_since_the_end() {
    for (after, last_seen, open) in [(0, 60, 0), (20, 60, 0), (20, 190, 1)] {
        let mut pair = repaired_during_a_reboot();
        for router in &pair
            .run(after)
            .receive("g", &[tank(200, "no_data", 200, last_seen)])
            .run(60)
            .routers
        {
            let episodes = router
                .world
                .decided(gjallarhorn_engine::DecisionKind::Opened);
            assert_eq!(
                (router.world.engine.reported_alerts("am").len(), episodes),
                (open, 1 + open),
                "{after} {last_seen}"
            );
        }
    }
}

#[test]
fn a_fault_from_the_samples_before_a_reboot_rings_only_if_it_lasts() {
    for lasts in [false, true] {
        let (mut pair, again) = (repaired_during_a_reboot(), tank(210, "fault", 210, 210));
        pair.run(20)
            .receive("g", std::slice::from_ref(&again))
            .run(90);
        pair.receive("g", &[if lasts { again } else { over(&again) }])
            .run(120);
        assert_eq!(
            sounds(&pair).count(),
            usize::from(lasts),
            "{:#?}",
            pair.sent
        );
    }
}

/// A fault from old samples follows the reboot. Alertmanager drops it without reporting its end,
/// and the primary goes away again.
fn with_a_lost_echo() -> Pair {
    let mut pair = repaired_during_a_reboot();
    pair.run(20)
        .receive("g", &[tank(210, "fault", 210, 210)])
        .run(80);
    for Router { world, .. } in &mut pair.routers {
        let alerts = world
            .engine
            .reported_groups("am")
            .into_iter()
            .flat_map(|group| group.alerts)
            .collect();
        world.apply(&Event::Gone {
            source: "am".into(),
            alerts,
        });
    }
    pair.run(30).routers[PRIMARY].runs = false;
    pair
}

fn sounds(pair: &Pair) -> impl Iterator<Item = &Sent> {
    pair.sent
        .iter()
        .filter(|sent| sent.target == discord() && sent.kind != Kind::Edit && !sent.is_silent)
}

fn sounds_about_tank(pair: &Pair) -> usize {
    sounds(pair)
        .filter(|sent| sent.line.contains("tank"))
        .count()
}

#[test]
fn a_fault_from_old_samples_that_alertmanager_has_dropped_ends_without_a_sound() {
    for is_end_reported in [true, false] {
        let mut pair = with_a_lost_echo();
        pair.run(340).routers[PRIMARY].runs = true;
        if is_end_reported {
            pair.run(90).receive(
                "g",
                &[Alert {
                    ends_at: Some(START.after(Duration::from_secs(225))),
                    ..over(&tank(210, "fault", 210, 210))
                }],
            );
        }
        for _ in 0..40 {
            pair.receive("w", &watchdog(pair.now())).run(60);
        }
        assert!(
            pair.routers
                .iter()
                .all(|router| router.world.engine.reported_alerts("am").is_empty())
        );
        assert_eq!(sounds_about_tank(&pair), 0, "{:#?}", pair.sent);
    }
}

#[test]
fn a_dropped_fault_after_a_reboot_rings_as_soon_as_it_is_seen_again() {
    let mut pair = with_a_lost_echo();
    assert_eq!(sounds_about_tank(pair.run(120)), 0, "{:#?}", pair.sent);
    assert_eq!(
        sounds_about_tank(pair.receive("g", &[tank(210, "fault", 440, 440)]).run(4)),
        1,
        "{:#?}",
        pair.sent
    );
}

#[test]
fn a_dropped_fault_after_a_reboot_rings_after_half_an_hour_if_no_prometheus_runs() {
    let mut pair = with_a_lost_echo();
    assert_eq!(sounds_about_tank(pair.run(29 * 60)), 0, "{:#?}", pair.sent);
    assert_eq!(sounds_about_tank(pair.run(60)), 1, "{:#?}", pair.sent);
}

proptest! {
    #![proptest_config(cases(12))]

    /// Each step has one fault, a new alert in one of three groups, and perhaps the end of a group.
    #[test]
    fn no_single_fault_hides_an_alert_or_its_end(steps in prop::collection::vec((0..8_usize, 0..3_usize, 0..6_usize, 2..100_u64), 1..12)) {
        let (mut pair, mut groups, mut began) = (Pair::new(), [const { Vec::<Alert>::new() }; 3], Vec::new());
        for (number, (fault, group, ends, seconds)) in steps.into_iter().chain((0..3).map(|ends| (7, 3, ends, 2))).enumerate() {
            for (index, router) in pair.routers.iter_mut().enumerate() {
                router.runs = fault != index;
                router.failure = (fault == 2 + index).then(|| Outcome::Retry { after: None, reason: "503".into() });
            }
            pair.is_split = fault == 4;
            if let Some(alerts) = groups.get_mut(group) {
                let pool = format!("tank{number:02}");
                alerts.push(alert("Broken", "critical", &pool, pair.now().secs() - START.secs()));
                began.push((pool, pair.now()));
                pair.receive(&group.to_string(), alerts);
            }
            pair.run(100 + seconds);
            if let Some(alerts) = groups.get_mut(ends).filter(|alerts| !alerts.is_empty()) {
                let ended = |alert| Alert { ends_at: Some(pair.now()), ..over(&alert) };
                let ended: Vec<Alert> = alerts.drain(..).map(ended).collect();
                pair.receive(&ends.to_string(), &ended).run(seconds);
            }
        }
        pair.run(120).skip(HOUR).run(120);
        let on_discord = || pair.sent.iter().filter(|sent| sent.target == discord());
        for (pool, at) in began {
            let rings: Vec<&Sent> = on_discord().filter(|sent| sent.rings && sent.line.contains(&pool)).collect();
            prop_assert!(rings.first().is_some_and(|first| first.at.since(at).as_secs() <= 70), "{pool}: {:#?}", pair.sent);
            prop_assert!(rings.iter().filter(|sent| !sent.is_marked).count() <= 1, "{rings:#?}");
        }
        for first in on_discord().filter(|sent| sent.kind == Kind::Firing) {
            let last = on_discord().rfind(|sent| sent.id == first.id).unwrap();
            prop_assert!(last.line.starts_with(['✅', '⚪']), "{last:?} in {:#?}", pair.sent);
        }
        for Router { world, view, .. } in &pair.routers {
            prop_assert_eq!(world.engine.event_for_partner(view), None);
            prop_assert_eq!(world.engine.next(&mail(), world.now), Next::Idle);
        }
    }
}
