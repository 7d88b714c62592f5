//! Mistakes in what Prometheus scrapes.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::api::prometheus_pages::{Origin, Target, TargetLabels};
use gjallarhorn_daemon::names::{is_host, is_ip, short, without_port};
use gjallarhorn_daemon::text::shown;
use gjallarhorn_text::duration::exact;

use super::finding::{Finding, Kind, SETUP, names};
use super::prometheus::{Prometheus, Series};
use super::rules::LONGEST_INTERVAL;
use super::server::{address, seconds};
use crate::stack::pods::{BACKUP, Pod};

/// The rules need these in the names of the jobs.
pub(super) const JOB: &str = "gjallarhorn-exporter";
const ROUTER_JOB: &str = "gjallarhorn-router";

/// Prometheus only knows the result of its last scrape, which may have met a restart.
const JUST_STARTED: &str = "If it was just started or upgraded, check again in a minute.";

/// Everything wrong with the targets.
pub(super) fn judge(prometheus: &Prometheus) -> Vec<Finding> {
    let mut findings = scraped(prometheus);
    findings.extend(router(prometheus));
    findings.extend(twice(prometheus));
    findings.extend(instances(prometheus));
    findings.extend(node_instances(prometheus));
    findings.extend(intervals(prometheus));
    let new = ours(prometheus)
        .filter(|target| target.health == "unknown")
        .map(|target| &target.labels.origin.instance);
    let new: BTreeSet<&String> = new.collect();
    findings.extend(
        (!new.is_empty()).then(|| Finding::not_checked(format!("not scraped yet: {}", names(new)))),
    );
    findings
}

/// The exporters and the router.
fn ours(prometheus: &Prometheus) -> impl Iterator<Item = &Target> {
    prometheus.targets.iter().filter(|target| {
        [JOB, ROUTER_JOB]
            .iter()
            .any(|job| target.labels.origin.job.contains(job))
    })
}

/// Nobody is told when a router is down that is not scraped.
fn router(prometheus: &Prometheus) -> Option<Finding> {
    let routers: Vec<&Target> = prometheus.targets_of(ROUTER_JOB).collect();
    if routers.is_empty() {
        let what = "no gjallarhorn-router is scraped, so no alert reports when it is down";
        let advice = "Add this job to prometheus.yml, and reload it:";
        let lines = format!("scrape_configs:\n{}", scrape_job(ROUTER_JOB, 19193));
        return Some(Finding::of_setup(what, "", advice, lines).unselected(what));
    }
    let down = routers.iter().find(|target| target.health == "down")?;
    let (url, error) = (shown(&address(&down.scrape_url)), shown(&down.last_error));
    let what = format!(
        "it cannot scrape the router at {url}: {error}. {JUST_STARTED} Otherwise compare that address with `listen`"
    );
    Some(Finding::new(what, ""))
}

fn intervals(prometheus: &Prometheus) -> Vec<Finding> {
    let jobs = ours(prometheus)
        .filter_map(|target| Some((&target.labels.origin.job, seconds(&target.scrape_interval)?)));
    let slow: BTreeMap<&String, u64> = jobs
        .filter(|(_, interval)| *interval > LONGEST_INTERVAL)
        .collect();
    let finding = |(job, interval): (&String, u64)| {
        let (job, interval) = (shown(job), exact(interval));
        let what = format!(
            "the job `{job}` is scraped only every {interval}, and the rules need it at least every 2 min:"
        );
        Finding::new(what, format!("- job_name: {job}\n  scrape_interval: 1m"))
    };
    slow.into_iter().map(finding).collect()
}

/// Exporters that are not scraped, do not answer, or are in a job that the rules do not know.
fn scraped(prometheus: &Prometheus) -> Vec<Finding> {
    let mut findings = Vec::new();
    let wrong: BTreeSet<&str> = prometheus
        .roles
        .iter()
        .map(|series| series.metric.origin.job.as_str())
        .collect();
    for job in wrong.into_iter().filter(|job| !job.contains(JOB)) {
        let job = shown(job);
        let what = format!(
            "the job `{job}` scrapes an exporter, but no alert reports when that exporter is down. Rename the job:"
        );
        findings.push(Finding::new(what, format!("- job_name: {JOB}-{job}")));
    }
    let ours: Vec<&Target> = prometheus.targets_of(JOB).collect();
    if ours.is_empty() && prometheus.roles.is_empty() {
        let what = "no gjallarhorn-exporter is scraped, so nothing is monitored";
        let advice = "Run `setup HOST...`, or add this job to prometheus.yml, and reload it:";
        let lines = format!("scrape_configs:\n{}", scrape_job(JOB, 19134));
        findings.push(Finding::of_setup(what, "HOST...", advice, lines).unselected(what));
    }
    findings.extend(down(&ours));
    findings
}

/// The exporters that do not answer.
fn down(ours: &[&Target]) -> Vec<Finding> {
    let down = || ours.iter().filter(|target| target.health == "down");
    let mut findings = Vec::new();
    for target in down() {
        let origin = &target.labels.origin;
        let instance = shown(&origin.instance);
        let error = shown(&target.last_error);
        if error.contains("status 403") {
            let what = format!(
                "the exporter of {instance} refuses Prometheus with status 403. There, add the address of Prometheus to `allow-from` in \
                 exporter.yaml, and restart the exporter"
            );
            findings.push(Finding::new(what, ""));
            continue;
        }
        let Some(Pod { role, .. }) = Pod::of_job(&origin.job) else {
            let what = format!(
                "the exporter of {instance} does not answer: {error}. {JUST_STARTED} Otherwise see whether it runs, on its host:"
            );
            findings.push(Finding::new(what, "systemctl status gjallarhorn-exporter"));
            continue;
        };
        // A host that is off is one mistake.
        let is_host_down = down()
            .map(|other| &other.labels.origin)
            .any(|other| other.instance == origin.instance && Pod::of_job(&other.job).is_none());
        if !is_host_down {
            let what = format!(
                "the {role} exporter of {instance} does not answer: {error}. {JUST_STARTED} Otherwise see whether it runs. With the chart:"
            );
            let command =
                format!("kubectl get pods -A -o wide -l app.kubernetes.io/component={role}");
            findings.push(Finding::new(what, command));
        }
    }
    findings
}

fn scrape_job(job: &str, port: u16) -> String {
    format!("  - job_name: {job}\n    static_configs:\n      - targets: ['HOST:{port}']\n{RELABEL}")
}

/// Makes the host's name the `instance`.
const RELABEL: &str = "    relabel_configs:
      - source_labels: [__address__]
        regex: '([^:]+):\\d+'
        target_label: instance
";

/// The URL of each page that is scraped.
fn urls(prometheus: &Prometheus) -> BTreeMap<&Origin, &str> {
    prometheus
        .targets
        .iter()
        .map(|target| (&target.labels.origin, target.scrape_url.as_str()))
        .collect()
}

/// A role that is scraped twice: by two jobs at one URL, or for one host.
fn twice(prometheus: &Prometheus) -> Vec<Finding> {
    let urls = urls(prometheus);
    let mut seen: BTreeMap<(&str, &str), &Origin> = BTreeMap::new();
    let mut pairs = BTreeSet::new();
    for Series {
        metric: TargetLabels { origin, role, .. },
    } in &prometheus.roles
    {
        // The pod for backups watches other targets than the exporter of its node.
        let host = if origin.job == BACKUP.job {
            None
        } else {
            Some(without_port(&origin.instance))
        };
        for place in [host, urls.get(origin).copied()].into_iter().flatten() {
            let first = *seen.entry((role, place)).or_insert(origin);
            if first != origin {
                pairs.insert((first, origin));
            }
        }
    }
    let finding = |(one, other): (&Origin, &Origin)| {
        let what = format!(
            "the exporter of {} is scraped twice, so every alert comes twice. Remove one of these:",
            shown(without_port(&one.instance))
        );
        let line = |origin: &Origin| {
            format!(
                "job `{}`, instance `{}`",
                shown(&origin.job),
                shown(&origin.instance)
            )
        };
        Finding::new(what, format!("{}\n{}", line(one), line(other)))
    };
    pairs.into_iter().map(finding).collect()
}

/// Exporters whose `instance` is not the host's name.
fn instances(prometheus: &Prometheus) -> Vec<Finding> {
    let known: BTreeMap<&Origin, &str> = prometheus
        .hosts
        .iter()
        .map(|series| (&series.metric.origin, series.metric.hostname.as_str()))
        .collect();
    let ours: BTreeSet<&Origin> = prometheus
        .roles
        .iter()
        .map(|series| &series.metric.origin)
        .collect();
    let (urls, mut findings) = (urls(prometheus), Vec::new());
    for origin in ours {
        let hostname = known.get(origin).copied().filter(|name| !name.is_empty());
        let is_address = origin.instance.contains(':') || is_ip(&origin.instance);
        let is_other = hostname.is_some_and(|name| {
            !short(name).eq_ignore_ascii_case(short(without_port(&origin.instance)))
        });
        if is_address || is_other {
            let (job, instance) = (shown(&origin.job), shown(&origin.instance));
            let name = hostname.map_or_else(|| "HOST".to_owned(), shown);
            let what = format!(
                "`instance` is `{instance}` and not the name of the host, which is the first word on your phone. In the job `{job}`:"
            );
            let target = shown(
                &urls
                    .get(origin)
                    .map_or("HOST:19134".into(), |url| address(url)),
            );
            let lines = format!(
                "static_configs:\n  - targets: ['{target}']\n    labels: {{ instance: {name} }}"
            );
            let mut finding = Finding::new(what, lines);
            // `setup` gives no host an address as its name.
            if !is_address && is_host(&instance) {
                let what = format!(
                    "{name} answers at {target}, which was the address of {instance}. If you have renamed that host, the first \
                     command offers to replace its name. If {instance} has another address now, run the second:"
                );
                finding.with_setup = Some((what, format!("{SETUP}\n{SETUP} {instance}=ADDRESS")));
            }
            findings.push(finding);
        }
    }
    findings
}

/// node_exporters whose `instance` does not name their host. It is only a warning, because their
/// jobs are the user's own.
fn node_instances(prometheus: &Prometheus) -> Vec<Finding> {
    let (urls, mut findings) = (urls(prometheus), Vec::new());
    for Series {
        metric: TargetLabels { origin, others, .. },
    } in &prometheus.nodes
    {
        let (Some(name), Some(url)) = (others.get("nodename"), urls.get(origin)) else {
            continue;
        };
        let called = without_port(&origin.instance);
        // Any other name was chosen by a person. In a container, `nodename` is not the host's.
        if called != "localhost" && !is_ip(called) {
            continue;
        }
        let (job, called, name) = (shown(&origin.job), shown(called), shown(short(name)));
        let what = format!(
            "alerts from the node_exporter of {name} call their host `{called}`. In the job `{job}`:"
        );
        let lines = if others.contains_key("pod") {
            "relabelings: [{sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}]".to_owned()
        } else {
            format!(
                "static_configs:\n  - targets: ['{}']\n    labels: {{ instance: {name} }}",
                shown(&address(url))
            )
        };
        findings.push(Finding {
            kind: Kind::Warning,
            ..Finding::new(what, lines)
        });
    }
    findings
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;
    use crate::stack::pods::QUORUM;

    #[test]
    fn an_exporter_that_refuses_prometheus_is_not_called_stopped() {
        let labels = json!({"job": JOB, "instance": "odin"});
        let error = "server returned HTTP status 403 Forbidden";
        let target =
            from_value(json!({"labels": labels, "health": "down", "lastError": error})).unwrap();
        let text = down(&[&target])[0].text("");
        assert!(
            text.contains("`allow-from`") && !text.contains("systemctl status"),
            "{text}"
        );
    }

    #[test]
    fn the_exporters_of_one_host_are_told_apart() {
        let mut prometheus = Prometheus::default();
        for (job, instance, health) in [
            (JOB, "pi-1", "down"),
            (QUORUM.job, "pi-1", "down"),
            (JOB, "pi-2", "up"),
            (QUORUM.job, "pi-2", "down"),
            (BACKUP.job, "pi-2", "up"),
            (ROUTER_JOB, "pi-0", "up"),
        ] {
            let labels = json!({"job": job, "instance": instance, "role": "backup"});
            let url = format!("http://{instance}/{job}");
            let target = json!({"labels": labels, "scrapeUrl": url, "health": health});
            prometheus.targets.push(from_value(target).unwrap());
            if health == "up" && job != ROUTER_JOB {
                let role = from_value(json!({"metric": labels})).unwrap();
                prometheus.roles.push(role);
            }
        }
        let findings = judge(&prometheus);
        let starts = findings.iter().filter_map(|one| one.what.split(':').next());
        assert_eq!(
            Vec::from_iter(starts),
            [
                "the exporter of pi-1 does not answer",
                "the quorum exporter of pi-2 does not answer"
            ]
        );
    }
}
