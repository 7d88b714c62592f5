//! Roles that nobody scrapes. No alert reports them, because the rules see only what is scraped.

use std::collections::BTreeSet;

use gjallarhorn_daemon::api::prometheus_pages::Target;
use gjallarhorn_daemon::api::{plain_page, within};
use gjallarhorn_daemon::names::{bare, is_host, is_ip, short, without_port};
use gjallarhorn_daemon::text::shown;
use tokio::task::JoinSet;

use super::finding::{Finding, Kind, names};
use super::prometheus::Prometheus;
use super::scrapes::JOB;
use super::server::address;
use crate::stack::pods::{DEADLINE_SECONDS, PODS, Pod, QUORUM};

/// The most ports that are asked. They are asked at the same time.
const MAX_PORTS: usize = 256;

/// The port of a pod on a scraped host.
#[derive(Clone, Debug)]
struct Place {
    host: String,
    /// `HOST:PORT` of the host's exporter.
    exporter: String,
    pod: Pod,
}

/// Asks the scraped hosts for further exporters.
pub(super) async fn look(prometheus: &Prometheus) -> Vec<Finding> {
    let mut asked = JoinSet::new();
    for place in places(prometheus).into_iter().take(MAX_PORTS) {
        asked.spawn(async move { (place.answers().await, place) });
    }
    let mut answers = asked.join_all().await;
    answers.retain(|(has_answered, _)| *has_answered);
    let mut found: Vec<Place> = answers.into_iter().map(|(_, place)| place).collect();
    found.sort_by_key(|place| (place.host.clone(), place.pod.role));
    let mut findings = Vec::new();
    if !found.is_empty() {
        findings.push(answering(&found));
    }
    findings.extend(members(prometheus, &found));
    findings
}

fn is_same_host(one: &str, other: &str) -> bool {
    short(without_port(one)).eq_ignore_ascii_case(short(without_port(other)))
}

/// The ports at which a role could answer that its host lacks in Prometheus.
fn places(prometheus: &Prometheus) -> Vec<Place> {
    let targets = prometheus.targets.iter();
    let mut taken: BTreeSet<String> = targets.map(|one| address(&one.scrape_url)).collect();
    let mut places = Vec::new();
    // A host that is down has a finding already, and would only make this wait.
    for target in prometheus
        .targets_of(JOB)
        .filter(|target| target.health == "up")
    {
        let host = without_port(&target.labels.origin.instance);
        let exporter = address(&target.scrape_url);
        for pod in PODS {
            let has_role = prometheus.roles.iter().any(|series| {
                series.metric.role == pod.role && is_same_host(&series.metric.origin.instance, host)
            });
            if !has_role && taken.insert(pod.beside(&exporter)) {
                places.push(Place {
                    host: host.to_owned(),
                    exporter: exporter.clone(),
                    pod,
                });
            }
        }
    }
    places
}

impl Place {
    async fn answers(&self) -> bool {
        let address = self.pod.beside(&self.exporter);
        let Ok(page) = plain_page(&address, "/metrics", within(DEADLINE_SECONDS)).await else {
            return false;
        };
        self.pod.is_active_on(&page).is_some()
    }

    /// Its host as `setup` takes it, so that neither the name nor the address changes.
    fn argument(&self) -> String {
        let place = self.exporter.trim_end_matches(":19134");
        if !is_host(&self.host) || !is_host(bare(place)) {
            // The line is for a shell, and these texts come from a server.
            "HOST".to_owned()
        } else if place == self.host {
            place.to_owned()
        } else {
            format!("{}={place}", self.host)
        }
    }

    fn job(&self) -> String {
        let host = shown(&self.host);
        format!(
            "- {{job_name: {}-{host}, static_configs: [{{targets: ['{}'], labels: {{instance: {host}}}}}]}}",
            self.pod.job,
            shown(&self.pod.beside(&self.exporter)),
        )
    }
}

/// One mistake for all exporters that answer and are not scraped.
fn answering(found: &[Place]) -> Finding {
    let mut roles = Vec::new();
    for pod in PODS {
        let own = found.iter().filter(|place| place.pod == pod);
        let hosts = names(own.map(|place| &place.host));
        if !hosts.is_empty() {
            roles.push(format!("the role {} on {hosts}", pod.role));
        }
    }
    let what = format!(
        "nobody scrapes {}, so these alerts cannot fire",
        roles.join(" and ")
    );
    let mut hosts: Vec<String> = found.iter().map(Place::argument).collect();
    hosts.dedup();
    let jobs: Vec<String> = found.iter().map(Place::job).collect();
    let advice = "Add this to `scrape_configs` in prometheus.yml, and reload it:";
    Finding::of_setup(&what, &hosts.join(" "), advice, jobs.join("\n")).unselected(&what)
}

/// The members of a cluster whose own view is missing. It is only a warning, because the other
/// members still see whether they answer.
fn members(prometheus: &Prometheus, found: &[Place]) -> Option<Finding> {
    let has_finding = |node: &str| {
        let is_found = |place: &Place| place.pod == QUORUM && is_same_host(&place.host, node);
        let is_silent = |target: &Target| {
            target.health != "up" && is_same_host(&target.labels.origin.instance, node)
        };
        found.iter().any(is_found) || prometheus.targets_of(JOB).any(is_silent)
    };
    let members = prometheus.unscraped_members.iter();
    let nodes = members.filter_map(|series| series.metric.others.get("node"));
    // Without its name, a member cannot be told from a host that is down.
    let nodes: BTreeSet<&str> = nodes
        .map(String::as_str)
        .filter(|node| is_host(node) && !is_ip(bare(node)) && !has_finding(node))
        .collect();
    if nodes.is_empty() {
        return None;
    }
    let what = format!(
        "nobody scrapes the role quorum on {}, of the cluster's control plane. Start an exporter with that role there",
        names(&nodes)
    );
    let hosts = Vec::from_iter(nodes).join(" ");
    let finding = Finding::of_setup(&what, &hosts, "Add it to prometheus.yml", "").in_chart(
        &what,
        "See `quorum.nodeSelector` in the chart's values",
        "",
    );
    Some(Finding {
        kind: Kind::Warning,
        ..finding
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;
    use crate::check::finding::SETUP;
    use crate::stack::pods::BACKUP;

    /// Each target has a job, an instance, an address and its health.
    fn scraping(targets: &[[&str; 4]]) -> Prometheus {
        let mut prometheus = Prometheus::default();
        for [job, instance, address, health] in targets {
            let labels = json!({"job": job, "instance": instance});
            let url = format!("http://{address}/metrics");
            let target = json!({"labels": labels, "scrapeUrl": url, "health": health});
            prometheus.targets.push(from_value(target).unwrap());
        }
        prometheus
    }

    async fn text(prometheus: &Prometheus, is_set_up: bool) -> String {
        let mut findings = look(prometheus).await;
        if is_set_up {
            findings = findings.into_iter().map(Finding::for_setup).collect();
        }
        findings.iter().map(|one| one.text("prometheus")).collect()
    }

    #[tokio::test]
    async fn a_role_that_answers_and_is_not_scraped_is_named() {
        QUORUM.answer_at("127.83.1.1", "quorum", true);
        BACKUP.answer_at("127.83.1.1", "backup", false);
        QUORUM.answer_at("127.83.1.2", "quorum", true);
        BACKUP.answer_at("127.83.1.2", "pi", true);
        let prometheus = scraping(&[
            [JOB, "pi-1", "127.83.1.1:19134", "up"],
            [JOB, "pi-2", "127.83.1.2:19134", "up"],
            [QUORUM.job, "pi-2", "127.83.1.2:19137", "down"],
        ]);
        assert_eq!(
            text(&prometheus, true).await,
            "prometheus: failed: nobody scrapes the role quorum on pi-1 and the role backup on pi-1, so these alerts cannot fire. Run:\n    \
             sudo gjallarhorn-router setup pi-1=127.83.1.1\n"
        );
        let by_hand = text(&prometheus, false).await;
        assert!(
            by_hand.contains("[{targets: ['127.83.1.1:19138'], labels: {instance: pi-1}}]")
                && !by_hand.contains(SETUP),
            "{by_hand}"
        );
    }

    #[tokio::test]
    async fn a_member_without_a_scraped_exporter_is_named_unless_it_is_down() {
        let mut prometheus = scraping(&[[JOB, "pi-3", "127.83.2.3:19134", "down"]]);
        for node in ["pi-3", "pi-4", "", "10.0.0.5", "$(reboot)"] {
            let member = from_value(json!({"metric": {"node": node}})).unwrap();
            prometheus.unscraped_members.push(member);
        }
        let text = text(&prometheus, true).await;
        assert!(
            text.starts_with("warning: nobody scrapes the role quorum on pi-4, of")
                && text.ends_with(" setup pi-4\n"),
            "{text}"
        );
    }
}
