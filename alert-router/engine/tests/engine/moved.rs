//! The pod of an exporter is replaced while other projects' alerts fire. Alertmanager groups them
//! as the shipped route does.

use std::collections::BTreeMap;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, Engine, Identity, Labels, Matcher, Scrape, Suppression, Timestamp, Webhook,
};

use crate::public::all_groups;
use crate::support::*;
use crate::unknown::House;

const NOTHING: [&str; 0] = [];

/// The alert as the next pod reports it. The node exporter keeps its address, and the pod of a
/// StatefulSet its name.
fn moved(alert: &Alert, turn: usize, starts_at: Timestamp) -> Alert {
    let mut labels = alert.labels.clone();
    let job = labels.get("job").cloned().unwrap_or_default();
    if let Some(instance) = labels.get_mut("instance") {
        *instance = instance.replace("10.1.2.", &format!("10.1.{}.", turn + 3));
        let is_replaced = |pod: &&mut String| match job.as_str() {
            "kube-state-metrics" => pod.contains(&job),
            _ => pod.rsplit('-').next().is_some_and(|last| last.len() == 5),
        };
        if let Some(pod) = labels.get_mut("pod").filter(is_replaced) {
            pod.replace_range(pod.len() - 5.., ["bbbbb", "ccccc"][turn]);
        }
    }
    if job == "kubelet" && labels.contains_key("persistentvolumeclaim") {
        labels.extend([
            ("node".into(), format!("pi-{turn}")),
            ("instance".into(), format!("192.168.1.2{turn}:10250")),
        ]);
    }
    Alert {
        fingerprint: format!("{labels:?}"),
        labels,
        starts_at,
        ..alert.clone()
    }
}

/// The public alerts whose labels change in a move.
fn movable() -> Vec<Vec<Alert>> {
    let mut all = all_groups();
    all.retain(|alerts| {
        alerts
            .iter()
            .all(|alert| moved(alert, 0, START).labels != alert.labels)
    });
    assert!(all.len() >= 50, "{}", all.len());
    all
}

fn case(name: &str) -> Vec<Alert> {
    all_groups()
        .into_iter()
        .find(|alerts| alerts[0].labels["alertname"] == name)
        .unwrap()
}

fn ended(alerts: &[Alert]) -> Vec<Alert> {
    alerts.iter().map(over).collect()
}

impl House {
    fn knowing(alerts: &[Alert]) -> Self {
        let mut house = Self::new(policy());
        house.ask_prometheus(true).route(alerts).run(3, &[]).take();
        house
    }

    fn route(&mut self, alerts: &[Alert]) -> &mut Self {
        let mut groups: BTreeMap<Labels, Vec<Alert>> = BTreeMap::new();
        for alert in alerts {
            let mut by = alert.labels.clone();
            by.retain(|name, _| ["alertname", "instance", "cluster"].contains(&name.as_str()));
            groups.entry(by).or_default().push(alert.clone());
        }
        for (group_labels, alerts) in groups {
            let webhook = hook(&format!("{group_labels:?}"), &alerts);
            self.world.receive(Webhook {
                group_labels,
                ..webhook
            });
        }
        self.pass(10)
    }

    fn all_are(&mut self, answer: Scrape) -> &mut Self {
        let answers: Vec<_> = self
            .world
            .engine
            .scrape_questions()
            .into_iter()
            .map(|asked| (asked, answer))
            .collect();
        self.store(Engine::event_for_scrapes(&answers))
    }

    fn next_pod(&self, alerts: &[Alert], turn: usize) -> Vec<Alert> {
        alerts
            .iter()
            .map(|alert| moved(alert, turn, self.world.now))
            .collect()
    }

    #[track_caller]
    fn has_only_edited(&mut self, alerts: &[Alert]) {
        let lines = self.take();
        assert!(
            lines
                .iter()
                .all(|line| line.starts_with(['🔴', '🟠', '🔵'])),
            "{lines:?}"
        );
        assert!(!self.details.contains("silenced?"), "{}", self.details);
        let open = self.world.engine.reported_alerts("am");
        assert!(
            open.len() == alerts.len() && open.iter().all(|alert| !alert.is_lost),
            "{open:?}"
        );
    }

    #[track_caller]
    fn ends_after_repair(&mut self, alerts: &[Alert]) {
        let lines = self
            .route(&ended(alerts))
            .all_are(Scrape::Healthy)
            .run(3, &[])
            .take();
        assert!(lines.iter().all(|line| line.starts_with('✅')), "{lines:?}");
        assert_eq!(self.world.engine.reported_alerts("am"), []);
        assert_eq!(
            self.route(&ended(alerts)).run(2, &[]).take(),
            NOTHING,
            "a second Alertmanager repeats the end"
        );
    }
}

#[test]
fn every_alert_goes_on_when_its_for_has_to_pass_anew() {
    for first in movable() {
        let (mut house, mut last) = (House::knowing(&first), first.clone());
        for turn in 0..2 {
            house
                .route(&ended(&last))
                .all_are(Scrape::Gone)
                .all_are(Scrape::Pending)
                .run(15, &[])
                .all_are(Scrape::Unsettled);
            house.world.engine =
                Engine::restore(policy(), &house.world.engine.checkpoint()).unwrap();
            last = house.next_pod(&first, turn);
            house.route(&last).run(3, &[]).has_only_edited(&last);
        }
        house.ends_after_repair(&last);
    }
}

#[test]
fn every_alert_goes_on_when_the_new_pod_reports_before_the_old_one_has_ended() {
    let has_other_pod =
        |alert: &Alert| moved(alert, 0, START).labels.get("pod") != alert.labels.get("pod");
    for old in movable()
        .into_iter()
        .filter(|old| has_other_pod(&old[0]) && !Identity::is_about_reporter(&old[0].labels))
    {
        let mut house = House::knowing(&old);
        let new = house.next_pod(&old, 0);
        house
            .route(&[&new[..], &old].concat())
            .run(1, &[])
            .route(&[ended(&old), new.clone()].concat());
        house.run(6, &[]).has_only_edited(&new);
        house.ends_after_repair(&new);
    }
}

#[test]
fn every_silence_holds_for_its_own_alert_and_for_no_other() {
    for old in movable() {
        let mut house = House::knowing(&old);
        let new = house.next_pod(&old, 0);
        for (old, own) in old.iter().zip(&new) {
            let identity = Identity::of(&old.labels);
            let matcher = |(name, operator, value)| {
                Matcher::parse(&format!("{name}{operator}{value:?}")).unwrap()
            };
            let is_silenced = |alert: &&Alert| {
                identity
                    .matchers()
                    .map(matcher)
                    .all(|one| one.matches(&alert.labels))
            };
            assert_eq!(new.iter().filter(is_silenced).collect::<Vec<_>>(), [own]);
            assert_eq!(
                house
                    .world
                    .engine
                    .first_fingerprints(&[(own.clone(), true)])[&own.fingerprint],
                old.fingerprint
            );
        }
        // The end of the old alerts is never sent. The new ones are, when the silence has ended.
        for group in house.world.engine.reported_groups("am") {
            house
                .store(Some(Event::Suppressed {
                    group: group.id,
                    suppression: Some(Suppression::Inhibited),
                }))
                .take();
        }
        house.route(&new).run(3, &[]).has_only_edited(&new);
        house.ends_after_repair(&new);
    }
}

#[test]
fn an_alert_that_sums_up_waits_while_it_is_pending_again() {
    for old in ["KubePodNotReady", "KubeMemoryOvercommit"].map(case) {
        let mut house = House::knowing(&old);
        house
            .route(&ended(&old))
            .all_are(Scrape::Pending)
            .run(15, &[]);
        let new = house.next_pod(&old, 0);
        house.route(&new).run(3, &[]).has_only_edited(&new);
        house.ends_after_repair(&new);
    }
}

#[test]
fn a_new_fault_beside_one_that_has_moved_rings() {
    let nodes = case("KubeNodeNotReady");
    let mut house = House::knowing(&nodes[..1]);
    let new = house.route(&ended(&nodes[..1])).next_pod(&nodes, 0);
    let lines = house.route(&new).run(3, &[]).take();
    assert!(
        matches!(&lines[..], [line] if line.starts_with("RING") && line.contains("pi-3")),
        "{lines:?}"
    );
}

#[test]
fn a_second_sick_replica_rings() {
    let mut first = case("ConfigReloaderSidecarErrors");
    first[0]
        .labels
        .insert("pod".into(), "dns-6d9f7c5b8-x2x4k".into());
    let mut house = House::knowing(&first);
    let second = house.next_pod(&first, 0);
    assert!(house.route(&second).run(3, &[]).marks().contains("RING"));
}

#[test]
fn the_events_of_an_earlier_release_are_replayed_into_the_groups_that_it_made() {
    let old = case("KubeNodeUnreachable");
    let mut house = House::knowing(&old);
    house
        .world
        .engine
        .replay_with(gjallarhorn_engine::Behaviour::EditsForWarnings);
    let new = house.next_pod(&old, 0);
    house.route(&new).run(3, &[]).take();
    assert_eq!(
        house.world.configure().engine.reported_groups("am").len(),
        2
    );
    assert_eq!(house.route(&new).run(3, &[]).take(), NOTHING);
}

#[test]
fn links_name_neither_a_service_of_the_cluster_nor_the_exporters_pod() {
    let links = |url: &str| {
        let mut alert = Alert {
            generator_url: url.into(),
            ..case("KubeNodeUnreachable").remove(0)
        };
        alert
            .annotations
            .extend(labels(&[("runbook_url", url), ("dashboard_url", url)]));
        let group_labels = labels(&[("instance", &alert.labels["instance"])]);
        let webhook = Webhook {
            external_url: url.into(),
            group_labels,
            ..hook("g", &[alert])
        };
        gjallarhorn_engine::preview(&webhook, "am", START)
            .unwrap()
            .mail
            .text
    };
    assert!(!links("http://kps-prometheus.observability:9090").contains("http"));
    let text = links("http://odin.lan:9090");
    assert_eq!(text.matches("http://odin.lan").count(), 4, "{text}");
    assert!(
        text.contains("node%3D%22pi-2") && !text.contains("10.1.2.3"),
        "{text}"
    );
}
