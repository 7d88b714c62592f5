//! Another project's alert ends with ✅ only if its scrape target is up, and a replica that never
//! knew an alert says nothing about it.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Alert, Engine, Scrape, Timestamp};

use crate::support::*;
use crate::unknown::{House, ago, seen, suspended};

const NOTHING: [&str; 0] = [];

fn volume() -> Alert {
    let mut alert =
        crate::unknown::named("VolumeFull", "critical", "media/films: volume has 1% left");
    alert.annotations.remove("over");
    alert.labels.insert("job".to_owned(), "kubelet".to_owned());
    alert
}

impl House {
    /// The event takes the way through the journal.
    pub(crate) fn store(&mut self, event: Option<Event>) -> &mut Self {
        if let Some(event) = event {
            self.world
                .apply(&serde_json::from_str(&serde_json::to_string(&event).unwrap()).unwrap());
        }
        self.pass(10)
    }

    pub(crate) fn ask_prometheus(&mut self, is_asked: bool) -> &mut Self {
        self.store(self.world.engine.event_for_prometheus(is_asked))
    }

    pub(crate) fn scrape(&mut self, answer: Scrape) -> &mut Self {
        let answers: Vec<_> = self
            .world
            .engine
            .scrape_questions()
            .into_iter()
            .map(|asked| (asked, answer))
            .collect();
        assert_eq!(answers.len(), 1);
        self.store(Engine::event_for_scrapes(&answers))
    }
}

/// A house in which Alertmanager has just reported the end of the alert.
fn ended() -> House {
    let mut house = House::new(policy());
    house
        .ask_prometheus(true)
        .send(&volume())
        .run(10, &[])
        .take();
    house.send(&over(&volume()));
    house
}

#[test]
fn an_end_is_a_recovery_only_if_prometheus_has_the_target_and_it_is_up() {
    for (answer, marks) in [(Scrape::Healthy, "✅ ✅"), (Scrape::NoTarget, "⚪ ⚪")] {
        let mut house = ended();
        assert_eq!(
            house.run(3, &[]).take(),
            NOTHING,
            "Prometheus was not asked yet"
        );
        assert_eq!(house.scrape(answer).marks(), marks);
    }
}

#[test]
fn an_alert_whose_target_is_down_is_unknown_until_the_target_shows_health() {
    let mut house = ended();
    let lines = house.scrape(Scrape::Down).run(120, &[]).take();
    assert_eq!(
        lines,
        ["❔ media/films: no data since 02:20, last seen: volume has 1% left"]
    );
    assert!(house.details.contains("cannot scrape"), "{}", house.details);
    house.world.engine = Engine::restore(policy(), &house.world.engine.checkpoint()).unwrap();
    assert_eq!(
        house
            .scrape(Scrape::NoAnswer)
            .run(5, &[])
            .scrape(Scrape::Unsettled)
            .run(3, &[])
            .take(),
        NOTHING
    );
    assert_eq!(house.scrape(Scrape::Healthy).marks(), "✅ ✅");
}

#[test]
fn an_alert_that_fires_again_when_its_target_is_back_does_not_ring() {
    let mut house = ended();
    house
        .scrape(Scrape::Down)
        .run(30, &[])
        .scrape(Scrape::Pending)
        .run(90, &[]);
    let again = Alert {
        starts_at: house.world.now,
        ..volume()
    };
    assert_eq!(house.send(&again).run(1, &[]).marks(), "❔ 🔴");
    assert_eq!(
        house.send(&over(&again)).run(3, &[]).take(),
        NOTHING,
        "earlier answers do not count"
    );
    assert_eq!(
        house.scrape(Scrape::Pending).run(30, &[]).take(),
        NOTHING,
        "there is data, and it shows the fault"
    );
}

#[test]
fn an_alert_whose_target_stays_gone_or_whose_prometheus_does_not_answer_is_no_longer_reported() {
    for answers in [
        [Scrape::Down, Scrape::Gone],
        [Scrape::Down, Scrape::NoTarget],
        [Scrape::NoAnswer; 2],
    ] {
        let mut house = ended();
        assert_eq!(
            house
                .scrape(answers[0])
                .scrape(answers[1])
                .run(58, &[])
                .marks(),
            "❔"
        );
        assert_eq!(house.run(3, &[]).marks(), "⚪ ⚪");
    }
}

#[test]
fn an_alert_that_waits_when_prometheus_is_taken_out_of_the_configuration_ends() {
    assert_eq!(ended().ask_prometheus(false).run(2, &[]).marks(), "⚪ ⚪");
    assert_eq!(
        ended()
            .scrape(Scrape::Down)
            .run(2, &[])
            .ask_prometheus(false)
            .marks(),
        "⚪ ⚪"
    );
}

#[test]
fn the_target_counts_without_a_watchdog_and_for_an_end_that_only_the_api_shows() {
    for by_api in [false, true] {
        let mut house = House::without_watchdog(policy());
        house.ask_prometheus(true).send(&volume()).pass(600).take();
        let alerts = house.world.engine.reported_groups("am").remove(0).alerts;
        match by_api {
            true => house.store(Some(Event::Gone {
                source: "am".to_owned(),
                alerts,
            })),
            false => house.send(&over(&volume())),
        };
        assert_eq!(house.scrape(Scrape::Down).pass(600).marks(), "❔");
        assert_eq!(house.scrape(Scrape::Healthy).marks(), "✅ ✅");
    }
}

#[test]
fn prometheus_is_not_asked_about_an_alert_without_a_target_or_with_evidence() {
    let mut summed = volume();
    summed
        .labels
        .retain(|name, _| !["job", "instance"].contains(&name.as_str()));
    let with_evidence = seen(&volume(), "fault", START, START);
    for (alert, marks) in [(summed, "⚪ ⚪"), (with_evidence, "✅ ✅")] {
        let mut house = House::new(policy());
        house.ask_prometheus(true).send(&alert).take();
        assert_eq!(house.send(&over(&alert)).run(2, &[]).marks(), marks);
    }
}

#[test]
fn a_replica_that_never_knew_an_alert_does_not_say_that_its_data_is_back() {
    let (mut house, alert) = (House::new(policy()), suspended());
    house.fault(&alert).run(6, &[("no_data", &alert)]).take();
    let (knows, empty): (Timestamp, Timestamp) = (house.started, ago(house.world.now, -1));
    for minutes in [4, 1, 1, 20] {
        house.started = empty;
        house.run(minutes, &[]).started = knows;
        house.run(1, &[("no_data", &alert)]);
    }
    assert_eq!(house.take(), NOTHING);
    assert_eq!(house.run(1, &[]).marks(), "🔴");
}

#[test]
fn a_prometheus_that_was_restarted_says_that_data_is_back() {
    let (mut house, alert) = (House::new(policy()), suspended());
    house
        .fault(&alert)
        .run(6, &[("no_data", &alert)])
        .pass(30)
        .take();
    house.started = house.world.now;
    assert_eq!(house.run(7, &[]).marks(), "🔴");
}

#[test]
fn one_id_is_one_alert_unless_it_is_of_another_site() {
    for (label, value, rings) in [("rack", "2", false), ("site", "cabin", true)] {
        let mut first = seen(&suspended(), "fault", START, START);
        first.labels.insert("site".to_owned(), "home".to_owned());
        let mut second = Alert {
            fingerprint: "second".to_owned(),
            ..first.clone()
        };
        second.labels.insert(label.to_owned(), value.to_owned());
        let mut house = House::new(policy());
        house.send(&first).run(5, &[]).take();
        house
            .world
            .receive(hook("ZfsPoolSuspended", &[first, second]));
        assert_eq!(house.run(5, &[]).marks().contains("RING"), rings, "{label}");
    }
}
