//! What the router finds by asking Alertmanager and Prometheus, together with the webhooks that
//! stay away.

use gjallarhorn_engine::ChainBreak::{
    self, AlertmanagerDown, NoRules, NotForwarded, PrometheusDown,
};
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Alert, DeliveryId, Policy};

use crate::silence::{after_setup, other_watchdog, our_watchdog, pass, restart};
use crate::support::*;

/// The world, and the lines of its new messages.
struct House {
    world: World,
    lines: Vec<String>,
    has_other_watchdog: bool,
}

impl House {
    fn new(policy: Policy) -> Self {
        let mut world = World::fresh(policy);
        world.configure();
        Self {
            world,
            lines: Vec::new(),
            has_other_watchdog: false,
        }
    }

    /// The router asks twice a minute, and always finds the same.
    fn finds(&mut self, minutes: u64, found: Option<ChainBreak>) -> &mut Self {
        for _ in 0..2 * minutes {
            self.lines.extend(pass(&mut self.world, 30));
            if let Some(event) =
                self.world
                    .engine
                    .event_for_probe("am", found, self.has_other_watchdog)
            {
                self.world.apply(&event);
            }
            self.lines.extend(pass(&mut self.world, 0));
        }
        self
    }

    fn receives(&mut self, watchdog: Alert) -> &mut Self {
        self.world.receive(hook("w", &[watchdog]));
        self
    }

    /// So many Watchdog alerts arrive, one every two minutes.
    fn works(&mut self, watchdogs: u32) -> &mut Self {
        for _ in 0..watchdogs {
            let now = self.finds(2, None).world.now;
            self.receives(our_watchdog(now));
        }
        self
    }

    fn restarts_after(&mut self, seconds: u64) -> &mut Self {
        restart(self.world.wait(seconds));
        self
    }

    #[track_caller]
    fn has_rung_once(&self, words: &str) {
        assert!(
            matches!(&self.lines[..], [line] if line.starts_with('🔴') && line.contains(words)),
            "{:?}",
            self.lines
        );
    }
}

const BREAKS: [(ChainBreak, &str); 4] = [
    (AlertmanagerDown, "Alertmanager does not answer"),
    (PrometheusDown, "Prometheus does not answer"),
    (NoRules, "rules are not loaded or cannot fire"),
    (NotForwarded, "do not get to Alertmanager"),
];

#[test]
fn each_break_rings_once_within_ten_minutes_with_its_name_and_its_end_too() {
    let installations = [
        (after_setup(), 0),
        (after_setup(), 1),
        (after_setup(), 9),
        (policy(), 1),
        (policy(), 9),
    ];
    for (policy, watchdogs) in installations {
        for ((cause, words), restarts) in BREAKS
            .into_iter()
            .flat_map(|one| [(one, false), (one, true)])
        {
            let mut house = House::new(policy.clone());
            house.works(watchdogs);
            // Alertmanager keeps the Watchdog alert for four minutes, and goes on sending it.
            let kept = if cause == AlertmanagerDown || watchdogs == 0 {
                0
            } else {
                4
            };
            house.works(kept / 2);
            for _ in kept..9 {
                house.finds(1, Some(cause));
                if restarts {
                    house.restarts_after(5);
                }
            }
            house.has_rung_once(words);
            house.finds(60, Some(cause)).has_rung_once(words);
            assert_eq!(
                house.world.engine.event_for_probe("am", Some(cause), false),
                None,
                "the journal grows"
            );
            house.works(2).finds(1, None);
            assert!(
                house.lines.len() == 2
                    && house.lines[1].starts_with("✅ monitoring: ")
                    && house.lines[1].contains(" again after "),
                "{:?}",
                house.lines
            );
        }
    }
}

#[test]
fn a_reboot_and_a_restart_of_prometheus_ring_nobody() {
    for policy in [after_setup(), policy()] {
        for away in [20, 3 * MINUTE, 9 * HOUR] {
            let mut house = House::new(policy.clone());
            // The router stops last, and starts first.
            house
                .works(5)
                .finds(1, None)
                .finds(1, Some(AlertmanagerDown))
                .restarts_after(away);
            house
                .finds(1, Some(AlertmanagerDown))
                .finds(1, Some(PrometheusDown))
                .finds(1, Some(NoRules));
            let now = house.world.now;
            house
                .receives(our_watchdog(now))
                .works(5)
                .finds(2, Some(PrometheusDown))
                .works(5);
            assert_eq!(house.lines, [""; 0]);
        }
    }
}

#[test]
fn without_any_watchdog_only_a_dead_alertmanager_rings() {
    let mut house = House::new(policy());
    assert_eq!(house.finds(60, Some(NoRules)).lines, [""; 0]);
    house
        .finds(8, Some(AlertmanagerDown))
        .has_rung_once("Alertmanager does not answer");
    house.finds(1, Some(NoRules));
    assert!(
        house.lines[1].starts_with("✅ monitoring: Alertmanager answers again"),
        "{:?}",
        house.lines
    );
}

#[test]
fn a_wrong_address_of_alertmanager_rings_nobody_while_its_watchdog_arrives() {
    let mut house = House::new(after_setup());
    for _ in 0..30 {
        let now = house.finds(2, Some(AlertmanagerDown)).world.now;
        house.receives(our_watchdog(now));
    }
    assert_eq!(house.lines, [""; 0]);
}

#[test]
fn the_watchdog_of_another_project_hides_nothing_and_causes_no_second_ring() {
    for (has_worked, every) in [(0, 2), (5, 2), (0, 60), (5, 60)] {
        let mut house = House {
            has_other_watchdog: true,
            ..House::new(after_setup())
        };
        house.works(has_worked);
        for minute in 0..180 {
            if minute % every == 0 {
                house.receives(other_watchdog());
            }
            house.finds(1, Some(NoRules));
            if minute >= 5 {
                house.has_rung_once("rules are not loaded or cannot fire");
            }
        }
    }
}

#[test]
fn the_watchdog_of_a_cluster_does_not_hide_a_break_of_the_monitoring_host() {
    let mut house = House::new(after_setup());
    let webhook = Box::new(hook("w", &[our_watchdog(house.world.now)]));
    house.world.apply(&Event::Received {
        source: "cluster".to_owned(),
        delivery: DeliveryId::default(),
        webhook,
    });
    let event = house
        .world
        .engine
        .event_for_probe("am", Some(NoRules), false);
    let event = format!("{event:?}");
    assert!(
        event.contains("\"am\"") && !event.contains("cluster"),
        "{event}"
    );
}
