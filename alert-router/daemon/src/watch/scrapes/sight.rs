//! The scrape targets and alerts that Prometheus has, and what they say about an alert that has
//! ended.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_engine::{Identity, Labels, Scrape};

use crate::api::prometheus::Series;
use crate::names::{bare, short};

/// The targets of the last hours, those of now, those that are steady, and the alerts of now and of
/// the last hours. Within three minutes a target is scraped twice, which a rate needs, and the
/// rules are evaluated after that.
pub(super) const QUERIES: [&str; 5] = [
    "max_over_time(up[6h])",
    "up",
    "up == 1 and up offset 3m == 1 unless min_over_time(up[3m]) == 0",
    "ALERTS",
    r#"max_over_time(ALERTS{alertstate="firing"}[6h])"#,
];

/// The responses to [`QUERIES`], and the rules.
pub(super) struct Sight {
    targets: BTreeMap<Labels, Target>,
    /// Each with whether it is pending.
    alerts: Vec<(Labels, bool)>,
    /// The same without the labels of the exporter's pod, for those that have some.
    movable: Vec<(Identity, bool)>,
    /// The alerts that fired within the last hours.
    fired: Vec<Labels>,
    /// The names of the alerting rules that are loaded.
    rules: BTreeSet<String>,
}

#[derive(Clone, Copy, Default)]
struct Target {
    /// It was up within the last hours.
    was_up: bool,
    /// `None` if it is no longer scraped.
    is_up: Option<bool>,
    is_steady: bool,
}

impl Sight {
    pub(super) fn new(
        [lately, now, steady, alerts, fired]: [Vec<Series>; 5],
        rules: BTreeSet<String>,
    ) -> Self {
        let mut targets: BTreeMap<Labels, Target> = BTreeMap::new();
        for (labels, is_up) in lately.into_iter().map(read) {
            targets.entry(labels).or_default().was_up = is_up;
        }
        for (labels, is_up) in now.into_iter().map(read) {
            targets.entry(labels).or_default().is_up = Some(is_up);
        }
        for (labels, _) in steady.into_iter().map(read) {
            targets.entry(labels).or_default().is_steady = true;
        }
        let with_state = |(mut labels, _): (Labels, bool)| {
            let is_pending = labels
                .remove("alertstate")
                .is_some_and(|state| state == "pending");
            (labels, is_pending)
        };
        let alerts: Vec<(Labels, bool)> = alerts.into_iter().map(read).map(with_state).collect();
        let movable = alerts
            .iter()
            .filter_map(|(labels, is_pending)| Some((if_movable(labels)?, *is_pending)))
            .collect();
        let fired = fired.into_iter().map(read).map(with_state);
        Self {
            targets,
            alerts,
            movable,
            fired: fired.map(|(labels, _)| labels).collect(),
            rules,
        }
    }

    /// The answer about an alert. `was_away` says that its target was down or gone at an earlier
    /// question.
    pub(super) fn of(&self, alert: &Labels, was_away: bool) -> Scrape {
        let found = self.targets_of(alert);
        let is_own = |labels: &Labels| labels.get("instance") == alert.get("instance");
        // A similar target says nothing about the alert of another Prometheus.
        let names_target = alert.contains_key("job")
            && alert.contains_key("instance")
            && found.iter().any(|(labels, _)| is_own(labels));
        let is_from_here =
            was_away || names_target || self.fired.iter().any(|one| is_same_alert(one, alert));
        let has_stayed = found
            .iter()
            .all(|(labels, target)| is_own(labels) && target.is_steady);
        let mut targets: Vec<Target> = found
            .into_iter()
            .map(|(labels, target)| self.successor(labels, target, alert).unwrap_or(target))
            .collect();
        targets.extend(self.state_metrics_of(alert));
        let mut scraped: Vec<Target> = targets
            .iter()
            .copied()
            .filter(|target| target.is_up.is_some())
            .collect();
        // A target that has been down for hours cannot have had the alert.
        if !was_away && scraped.iter().any(|target| target.was_up) {
            scraped.retain(|target| target.was_up);
        }
        let is_pending = self
            .alerts
            .iter()
            .find(|(series, _)| is_same_alert(series, alert))
            .map(|(_, state)| *state);
        // The alerts of a deleted rule end whether their fault has or not.
        let is_deleted = (alert.get("alertname")).is_some_and(|name| !self.rules.contains(name));
        match is_pending.or_else(|| self.is_pending_elsewhere(alert, has_stayed)) {
            Some(true) => Scrape::Pending,
            _ if targets.is_empty() || !is_from_here || is_deleted => Scrape::NoTarget,
            _ if scraped.is_empty() => Scrape::Gone,
            _ if scraped.iter().any(|target| target.is_up == Some(false)) => Scrape::Down,
            None if scraped.iter().all(|target| target.is_steady) => Scrape::Healthy,
            _ => Scrape::Unsettled,
        }
    }

    /// Whether the alert is pending, or else firing, with the labels of another pod. If its own pod
    /// has stayed, one that fires is that of another replica.
    fn is_pending_elsewhere(&self, alert: &Labels, has_stayed: bool) -> Option<bool> {
        let own = if_movable(alert)?;
        let same = self.movable.iter().filter(|(other, _)| {
            other.pods == own.pods && is_same_alert(&other.labels, &own.labels)
        });
        // A volume moves to another kubelet, and both stay.
        let is_replica = has_stayed && alert.contains_key("pod");
        same.map(|(_, is_pending)| *is_pending)
            .filter(|is_pending| *is_pending || !is_replica)
            .max()
    }

    /// The target that has taken the place of one that is away.
    fn successor(&self, labels: &Labels, target: Target, alert: &Labels) -> Option<Target> {
        let is_replaceable = match target.is_up {
            Some(true) => false,
            // The pod on a dead node stays a target.
            Some(false) => !Identity::is_about_reporter(alert),
            None => true,
        };
        let own = is_replaceable.then(|| reporter(labels))?;
        self.best(|other| other.get("job") == labels.get("job") && reporter(other) == own)
    }

    /// A rule about Kubernetes that sums up has lost `job` and `instance`. Most such rules read
    /// kube-state-metrics.
    fn state_metrics_of(&self, alert: &Labels) -> Option<Target> {
        let is_of_kubernetes = alert.contains_key("namespace")
            || alert
                .get("alertname")
                .is_some_and(|name| name.starts_with("Kube"));
        let is_summed = !alert.contains_key("job") && !alert.contains_key("instance");
        (is_of_kubernetes && is_summed).then(|| self.best(Identity::is_of_state_metrics))?
    }

    /// The healthiest of some targets.
    fn best(&self, is_wanted: impl Fn(&Labels) -> bool) -> Option<Target> {
        let wanted = self.targets.iter().filter(|(labels, _)| is_wanted(labels));
        wanted
            .map(|(_, target)| *target)
            .max_by_key(|target| (target.is_up, target.is_steady))
    }

    /// The targets that an alert may have its data from. `alert_relabel_configs` may have changed
    /// its instance: then its host is looked for, and else any target of its job may be the one. Of
    /// several, those count that share the most labels with it.
    fn targets_of(&self, alert: &Labels) -> Vec<(&Labels, Target)> {
        let (job, instance) = (alert.get("job"), alert.get("instance"));
        let place = instance.or_else(|| alert.get("node"));
        let closeness = |target: &Labels| match place {
            _ if job.is_some() && target.get("job") != job => None,
            _ if instance.is_some() && target.get("instance") == instance => Some(2),
            Some(place) if is_at(target, place) => Some(1),
            _ => job.map(|_| 0),
        };
        let shared = |target: &Labels| {
            target
                .iter()
                .filter(|(name, value)| alert.get(*name) == Some(value))
                .count()
        };
        let ranked = self.targets.iter().filter_map(|(labels, target)| {
            Some(((closeness(labels)?, shared(labels)), (labels, *target)))
        });
        let ranked: Vec<((u8, usize), _)> = ranked.collect();
        let best = ranked.iter().map(|(rank, _)| *rank).max();
        ranked
            .into_iter()
            .filter(|(rank, _)| Some(*rank) == best)
            .map(|(_, target)| target)
            .collect()
    }
}

/// The identity of an alert that has labels of its exporter's pod.
fn if_movable(labels: &Labels) -> Option<Identity> {
    Some(Identity::of(labels)).filter(|identity| identity.labels.len() < labels.len())
}

/// What a scrape target shares with the pod that replaces it.
fn reporter(target: &Labels) -> Identity {
    let mut identity = Identity::of(target);
    if Identity::is_of_state_metrics(target) {
        identity.labels.remove("node");
    }
    identity
}

/// The labels of a series without its name, and whether its value is 1.
fn read(mut series: Series) -> (Labels, bool) {
    series.metric.remove("__name__");
    (series.metric, series.value.1 == "1")
}

/// Whether a series of `ALERTS` is this alert, to which labels may have been added, or from which
/// some were dropped.
fn is_same_alert(series: &Labels, alert: &Labels) -> bool {
    series.iter().all(|(name, value)| match alert.get(name) {
        Some(place) if name == "instance" && place != value => {
            !place.contains(':') && is_at(series, place)
        }
        own => own.is_none_or(|own| own == value),
    })
}

/// Whether a series is about a host: a label names it, or its instance is an address of it.
fn is_at(series: &Labels, place: &str) -> bool {
    let instance = series
        .get("instance")
        .filter(|instance| !instance.contains("://"));
    let is_named = series
        .iter()
        .any(|(name, value)| name != "job" && value == place);
    is_named || instance.is_some_and(|instance| short(bare(instance)) == short(bare(place)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const RULES: [&str; 5] = ["Full", "Hot", "KubePodNotReady", "Other", "Own"];

    fn labels(text: &str) -> Labels {
        let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
        pairs
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect()
    }

    /// Each target has the state `steady`, `new`, `down`, `dead` (down for hours) or `gone`.
    fn sight(targets: &[(&str, &str)], alerts: &[&str]) -> Sight {
        let series = |text: &str, is_one: bool| Series {
            metric: labels(text),
            value: (0.0, u8::from(is_one).to_string()),
        };
        let select = |name: &str, left_out: &[&str], zero: &[&str]| {
            let targets = targets
                .iter()
                .filter(|(_, state)| !left_out.contains(state));
            targets
                .map(|(text, state)| series(&format!("{name} {text}"), !zero.contains(state)))
                .collect()
        };
        Sight::new(
            [
                select("", &[], &["dead"]),
                select("__name__=up", &["gone"], &["down", "dead"]),
                select("__name__=up", &["new", "down", "dead", "gone"], &[]),
                alerts
                    .iter()
                    .map(|text| series(&format!("__name__=ALERTS {text}"), true))
                    .collect(),
                // It matches every alert.
                vec![series("alertstate=firing", true)],
            ],
            RULES.map(str::to_owned).into(),
        )
    }

    #[test]
    fn the_alert_of_a_deleted_rule_has_not_recovered() {
        let sight = sight(&[("job=node instance=pi-1", "steady")], &[]);
        let of = |name| {
            sight.of(
                &labels(&format!("alertname={name} job=node instance=pi-1")),
                false,
            )
        };
        assert_eq!(
            (of("Own"), of("Deleted")),
            (Scrape::Healthy, Scrape::NoTarget)
        );
    }

    #[test]
    fn a_similar_target_does_not_answer_for_the_alert_of_another_prometheus() {
        let mut sight = sight(&[("job=node instance=pi-1:9100", "steady")], &[]);
        sight.fired = vec![labels("alertname=Own node=pi-1")];
        for (alert, answer) in [
            ("alertname=Own node=pi-1 site=home", Scrape::Healthy),
            ("alertname=Other node=pi-1", Scrape::NoTarget),
            ("alertname=Other job=node instance=cellar", Scrape::NoTarget),
            (
                "alertname=Other job=node instance=pi-1:9100",
                Scrape::Healthy,
            ),
        ] {
            assert_eq!(sight.of(&labels(alert), false), answer, "{alert}");
        }
    }

    #[test]
    fn the_target_of_an_alert_is_found_by_the_labels_that_it_has() {
        let targets = [
            ("job=node instance=odin.lan:9100", "down"),
            ("job=node instance=thor.lan:9100", "steady"),
            ("job=node instance=loki.lan:9100", "new"),
            (
                "job=kubelet instance=10.0.0.1:10250 node=pi-1 metrics_path=/metrics",
                "steady",
            ),
            (
                "job=kubelet instance=10.0.0.1:10250 node=pi-1 metrics_path=/cadvisor",
                "down",
            ),
            (
                "job=kubelet instance=10.0.0.2:10250 node=pi-2 metrics_path=/metrics",
                "steady",
            ),
            ("job=wiki instance=10.1.0.7:80 pod=wiki-a", "gone"),
            ("job=wiki instance=10.1.0.8:80 pod=wiki-b", "steady"),
            ("job=ups instance=10.0.0.8:80", "dead"),
            ("job=ups instance=10.0.0.9:80", "steady"),
        ];
        for (alert, answer) in [
            ("job=node instance=odin.lan:9100 site=home", Scrape::Down),
            ("job=node instance=thor.lan:9100", Scrape::Healthy),
            ("job=node instance=loki.lan:9100", Scrape::Unsettled),
            ("job=node instance=thor", Scrape::Healthy),
            ("job=node instance=cellar", Scrape::Down),
            ("job=node", Scrape::Down),
            ("instance=odin", Scrape::Down),
            ("node=pi-2", Scrape::Healthy),
            ("job=kubelet instance=pi-2", Scrape::Healthy),
            (
                "job=kubelet instance=10.0.0.1:10250 metrics_path=/metrics",
                Scrape::Healthy,
            ),
            (
                "job=kubelet instance=10.0.0.1:10250 metrics_path=/cadvisor",
                Scrape::Down,
            ),
            ("job=wiki instance=10.1.0.7:80", Scrape::Gone),
            ("job=wiki pod=wiki-a", Scrape::Gone),
            ("job=wiki", Scrape::Healthy),
            ("job=ups", Scrape::Healthy),
            ("job=ups instance=10.0.0.8:80", Scrape::Down),
            ("job=pushed instance=odin.lan:9100", Scrape::NoTarget),
            ("job=.* instance=\"}", Scrape::NoTarget),
        ] {
            assert_eq!(
                sight(&targets, &[]).of(&labels(alert), false),
                answer,
                "{alert}"
            );
        }
        assert_eq!(
            sight(&targets, &[]).of(&labels("job=ups"), true),
            Scrape::Down,
            "it may be the one that went down"
        );
    }

    #[test]
    fn the_pod_that_replaces_an_exporter_answers_for_it() {
        for (job, old, new) in [
            (
                "kube-state-metrics",
                "10.1.0.7:80 pod=kube-state-metrics-a",
                "10.1.0.8:80 pod=kube-state-metrics-b",
            ),
            (
                "node-exporter",
                "10.0.0.1:9100 pod=node-exporter-x2x4k",
                "10.0.0.1:9100 pod=node-exporter-q7wzn",
            ),
            (
                "pg-exporter",
                "10.1.0.7:80 pod=pg-6d9f7c5b8-x2x4k",
                "10.1.0.8:80 pod=pg-7f8b6c4d9-q7wzn",
            ),
        ] {
            let [old, new] = [old, new].map(|pod| format!("job={job} instance={pod}"));
            for (states, series, answer) in [
                (
                    ["gone", "steady"],
                    "thing=a alertstate=pending",
                    Scrape::Pending,
                ),
                (
                    ["gone", "steady"],
                    "thing=a alertstate=firing",
                    Scrape::Unsettled,
                ),
                (
                    ["gone", "steady"],
                    "thing=b alertstate=pending",
                    Scrape::Healthy,
                ),
                (["down", "steady"], "thing=b", Scrape::Healthy),
                (["gone", "new"], "thing=b", Scrape::Unsettled),
                (["gone", "down"], "thing=b", Scrape::Down),
            ] {
                let sight = sight(
                    &[(&old, states[0]), (&new, states[1])],
                    &[&format!("{new} {series}")],
                );
                assert_eq!(
                    sight.of(&labels(&format!("{old} thing=a site=home")), true),
                    answer,
                    "{job} {states:?} {series}"
                );
            }
        }
    }

    #[test]
    fn another_host_or_replica_does_not_answer_for_one_that_is_down() {
        for [own, other] in [
            ["node-exporter-x2x4k", "node-exporter-q7wzn"],
            ["dns-6d9f7c5b8-x2x4k", "dns-6d9f7c5b8-q7wzn"],
        ] {
            let (own, other) = (
                format!("job=a instance=10.0.0.1:1 pod={own}"),
                format!("job=a instance=10.0.0.2:1 pod={other}"),
            );
            assert_eq!(
                sight(&[(&own, "down"), (&other, "steady")], &[]).of(&labels(&own), false),
                Scrape::Down
            );
        }
    }

    #[test]
    fn a_summed_alert_about_kubernetes_waits_for_kube_state_metrics() {
        for (state, answer) in [
            ("gone", Scrape::Gone),
            ("new", Scrape::Unsettled),
            ("steady", Scrape::Healthy),
        ] {
            let sight = sight(
                &[
                    ("job=kube-state-metrics instance=a", "gone"),
                    ("job=kube-state-metrics instance=b", state),
                ],
                &[],
            );
            assert_eq!(
                sight.of(
                    &labels("alertname=KubePodNotReady namespace=a pod=b"),
                    false
                ),
                answer
            );
        }
    }

    #[test]
    fn an_alert_that_prometheus_still_has_is_not_over() {
        let targets = [
            ("job=node instance=odin:9100", "steady"),
            ("job=node instance=thor:9100", "steady"),
        ];
        for (series, answer) in [
            (
                "alertname=Full instance=odin:9100 mount=/ alertstate=pending",
                Scrape::Pending,
            ),
            (
                "alertname=Full instance=odin:9100 mount=/ alertstate=firing",
                Scrape::Unsettled,
            ),
            (
                "alertname=Full instance=odin:9100 mount=/var alertstate=pending",
                Scrape::Healthy,
            ),
            (
                "alertname=Full instance=thor:9100 mount=/ alertstate=pending",
                Scrape::Healthy,
            ),
            (
                "alertname=Hot instance=odin:9100 alertstate=pending",
                Scrape::Healthy,
            ),
        ] {
            for instance in ["odin:9100", "odin"] {
                let alert = labels(&format!(
                    "alertname=Full job=node instance={instance} mount=/ site=home"
                ));
                assert_eq!(
                    sight(&targets, &[series]).of(&alert, false),
                    answer,
                    "{series}, {instance}"
                );
            }
        }
    }
}
