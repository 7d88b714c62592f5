//! Follows the way of an alert: Prometheus, Alertmanager, and the running router.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_daemon::api::alertmanager::Receivers;
use gjallarhorn_daemon::api::prometheus::connect;
use gjallarhorn_daemon::api::{Api, command_limits};
use gjallarhorn_daemon::blind_spots::blind_spots;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::endpoint::arrivals::{Report, SenderReport};
use gjallarhorn_daemon::installation::CHART;
use gjallarhorn_daemon::names::DEFAULT_SENDER;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_daemon::text::shown;
use gjallarhorn_text::duration::{exact, rounded};
use tokio::time::{Instant, sleep};

use super::alertmanager::{self, Alertmanager};
use super::finding::{Finding, Kind, Tally, are_clean};
use super::missing::{self, Sight};
use super::server::address;
use super::{fetched, prometheus, proof, rules, scrapes, unscraped};
use crate::flags::{CheckOptions, Options};
use crate::stack::system::Unit;
use crate::{local, running};

/// Between two questions while waiting.
const PAUSE: Duration = Duration::from_secs(2);
/// For how many seconds a webhook or a refusal is news.
const LATELY: u64 = 600;

const RETRIED: &str = "The router keeps trying. After a repair, `send-test` ends a long wait";

const NO_CLUSTER: &str = "\
does not see the other one, so they do not share their silences. Both need the same --cluster.tls-config. Run `setup` on both machines";

/// The programs, as far as their URLs are known.
#[derive(Clone, Copy, Debug)]
pub(super) struct Chain<'a> {
    pub(super) config: &'a Config,
    pub(super) credentials: &'a Credentials,
    pub(super) options: &'a Options,
    pub(super) flags: &'a CheckOptions,
}

impl Chain<'_> {
    /// Says what is right, wrong and unknown in each program.
    pub(super) async fn follow(self, tally: &mut Tally) {
        let urls = self
            .flags
            .alertmanager
            .as_ref()
            .map_or(&self.config.alertmanagers[..], std::slice::from_ref);
        let prometheus = match self
            .flags
            .prometheus
            .as_ref()
            .or(self.config.prometheus.as_ref())
        {
            Some(url) => Some(self.ask_prometheus(url).await),
            None => None,
        };
        let is_expected = prometheus.is_some() || !urls.is_empty();
        let answers = prometheus
            .as_ref()
            .and_then(|answers| answers.as_ref().ok());
        let target_labels = answers
            .map(prometheus::Prometheus::target_labels)
            .unwrap_or_default();
        let foreign = answers
            .map(|answers| rules::foreign_alerts(&answers.groups))
            .unwrap_or_default();
        let (mut lacking, mut receivers) = (Vec::new(), None);
        for url in urls {
            let topic = if urls.len() > 1 {
                format!("alertmanager {}", shown(&address(url)))
            } else {
                "alertmanager".into()
            };
            match self.prove(url, &target_labels, &foreign).await {
                Ok((alertmanager, findings)) => {
                    lacking.extend(
                        alertmanager
                            .own_watchdogs()
                            .next()
                            .is_none()
                            .then_some(url.as_str()),
                    );
                    tally.say(&topic, findings);
                    tally.say(&topic, fetched::router_down(&alertmanager));
                    let is_split =
                        alertmanager.is_alone && urls.len() > 1 && self.config.partner.is_some();
                    tally.say(
                        &topic,
                        is_split.then(|| Finding::warning(format!("{topic} {NO_CLUSTER}"))),
                    );
                    receivers = Some(alertmanager.notifying);
                }
                Err(error) => tally.say(&topic, [error.into()]),
            }
        }
        if urls.is_empty() {
            tally.say(
                "alertmanager",
                [Finding::not_checked(
                    "its URL is unknown. Set `alertmanagers`, or use --alertmanager",
                )],
            );
        }
        tally.say(
            "prometheus",
            match prometheus {
                Some(Ok(answers)) => judge_prometheus(&answers, &lacking).await,
                Some(Err(error)) => vec![error.into()],
                None => vec![Finding::not_checked(
                    "its URL is unknown. Set `prometheus`, or use --prometheus",
                )],
            },
        );
        tally.say("chart", self.blind_spots(receivers.as_ref()).await);
        self.say_deliveries(tally).await;
        tally.say(
            "router",
            match self.report().await {
                Ok(report) => self.judge_router(&report, !urls.is_empty()),
                Err(error) if is_expected || self.is_of_service() => vec![error.into()],
                // Before the first start.
                Err(error) => vec![Finding {
                    kind: Kind::NotChecked,
                    ..error.into()
                }],
            },
        );
    }

    /// What an installation by the chart does not watch.
    async fn blind_spots(self, receivers: Option<&Receivers>) -> Vec<Finding> {
        let Some(chart) = CHART.as_ref().filter(|chart| chart.fetches) else {
            return Vec::new();
        };
        let prometheus = connect(self.config, self.credentials).ok().flatten();
        let spots = blind_spots(chart, self.config, prometheus.as_ref(), receivers).await;
        spots.into_iter().map(Finding::warning).collect()
    }

    /// A server may accept a login and no message, or a connection and no heartbeat. Only the
    /// running router knows that.
    async fn say_deliveries(self, tally: &mut Tally) {
        let Some(overview) = running::overview(self.options, self.config).await else {
            return;
        };

        let retried = |what: &String| Finding::new(format!("{} {RETRIED}", shown(what)), "");
        tally.say("targets", overview.target_problems.iter().map(retried));
        let failed = |what: &String| Finding::new(shown(what), "");
        tally.say("heartbeat", overview.heartbeat_problem.iter().map(failed));
    }

    /// What is wrong in the Prometheus at this URL.
    pub(super) async fn prometheus(self, url: &str) -> Vec<Finding> {
        match self.ask_prometheus(url).await {
            Ok(answers) => judge_prometheus(&answers, &[]).await,
            Err(error) => vec![error.into()],
        }
    }

    async fn ask_prometheus(self, url: &str) -> Result<prometheus::Prometheus> {
        let access = &self.config.prometheus_access;
        let server = Api::new(url, access, self.credentials, command_limits())?;
        prometheus::ask(&server.with_advice("prometheus_access")).await
    }

    async fn report(self) -> Result<Report> {
        local::arrivals(self.options.web_config.as_deref(), self.config).await
    }

    /// Whether the file is that of an installed service, which should run with it.
    fn is_of_service(self) -> bool {
        let named = self.options.config.as_ref();
        named.is_none_or(|file| file == DEFAULT_FILE)
            && Unit::find(&["gjallarhorn-router.service"]).is_some()
    }

    /// Judges one Alertmanager. If its Watchdog is missing but not yet late, waits for it.
    async fn prove(
        self,
        url: &str,
        target_labels: &BTreeSet<String>,
        foreign: &BTreeSet<String>,
    ) -> Result<(Alertmanager, Vec<Finding>)> {
        let access = &self.config.alertmanager_access;
        let server = Api::new(url, access, self.credentials, command_limits())?;
        let server = server.with_advice("alertmanager_access");
        let mut ends = None;
        loop {
            let report = self.report().await.ok();
            let alertmanager = alertmanager::ask(&server).await?;
            let sight = Sight {
                config: self.config,
                alertmanager: &alertmanager,
                report: report.as_ref(),
                target_labels,
            };
            let proof::Verdict { findings, due_in } = if fetched::applies(sight) {
                fetched::judge(sight, foreign)?
            } else {
                proof::judge(sight)
            };
            if due_in == 0 || ends.is_some_and(|ends| Instant::now() >= ends) {
                return Ok((alertmanager, findings));
            }
            ends.get_or_insert_with(|| {
                print(&format!(
                    "waiting up to {} for Alertmanager's next Watchdog\n",
                    exact(due_in)
                ));
                Instant::now() + Duration::from_secs(due_in)
            });
            sleep(PAUSE).await;
        }
    }

    /// What the router alone can tell. With an Alertmanager, its verdict says which refusals
    /// matter.
    fn judge_router(self, report: &Report, has_alertmanager: bool) -> Vec<Finding> {
        let usual = self.config.senders.get(DEFAULT_SENDER);
        let watchdog = report.watchdog_age_seconds(usual.is_some_and(|sender| sender.expect_rules));
        let mut findings = vec![Finding::good(match watchdog {
            Some(age) => format!("runs; the last Watchdog arrived {} ago", rounded(age)),
            None => format!(
                "runs; no Watchdog has arrived since its start {} ago",
                rounded(report.running_seconds)
            ),
        })];
        let is_working = |sender: &SenderReport| {
            sender.refused.is_none() && sender.webhook_age_seconds.is_some_and(|age| age <= LATELY)
        };
        let is_fetched =
            |sender: &SenderReport| sender.fetched_age_seconds.is_some_and(|age| age <= LATELY);
        let refusals = missing::refusals(self.config, report, LATELY).into_iter();
        if report.senders.iter().any(is_working) {
            // Anybody can send a wrong token.
            findings.extend(refusals.map(|finding| Finding {
                kind: Kind::Warning,
                ..finding
            }));
        } else if !has_alertmanager || report.senders.iter().any(is_fetched) {
            findings.extend(refusals);
        }
        findings
    }
}

/// `lacking` are the URLs of the Alertmanagers that do not have our Watchdog.
async fn judge_prometheus(answers: &prometheus::Prometheus, lacking: &[&str]) -> Vec<Finding> {
    if answers.has_reloaded == Some(false) {
        let what = "its last reload failed, so it still uses an older configuration. A key such as `rule_files` or `scrape_configs` \
                    may be in the file only once. Correct what this reports, and reload it:";
        return vec![Finding::new(
            what,
            "promtool check config /etc/prometheus/prometheus.yml",
        )];
    }
    let mut findings = scrapes::judge(answers);
    findings.extend(unscraped::look(answers).await);
    findings.extend(rules::judge(&answers.groups));
    findings.extend(prometheus::sending(answers, lacking));
    if answers.has_reloaded.is_none() {
        findings.push(Finding::not_checked("whether its last reload worked"));
    }
    if are_clean(&findings) {
        findings.insert(
            0,
            Finding::good(
                "scrapes the exporters, has the essential rules and knows an Alertmanager",
            ),
        );
    }
    findings
}
