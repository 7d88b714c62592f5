//! Asks Alertmanager whether it has our Watchdog alert, and Prometheus why not.
//!
//! Webhooks that stay away do not say what is dead, and may be hours apart. The engine decides when
//! a finding has lasted long enough.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{ChainBreak, is_our_watchdog};
use serde_json::Value;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval_at};

use crate::api::alertmanager::Alertmanagers;
use crate::api::prometheus::query_path;
use crate::api::{Api, Asked};
use crate::endpoint::DEFAULT_SENDER;
use crate::event_loop::EventSender;
use crate::shared::Shared;

/// Between two questions, and before the first.
const INTERVAL: Duration = Duration::from_secs(30);
/// The query for our Watchdog alert within 150 seconds. A Prometheus that was restarted without the
/// rules shows it for five minutes.
const FIRING: &str = r#"last_over_time(ALERTS{alertname="Watchdog",severity="info"}[150s])"#;
/// For so many questions after another break, the Watchdog alert may still be on its way.
/// Prometheus repeats it about every 75 seconds.
const ON_ITS_WAY: u8 = 3;

/// Starts the questions. Without Alertmanagers it only ends what an earlier configuration has
/// found.
pub(crate) fn start(
    alertmanagers: Option<Alertmanagers>,
    prometheus: Option<Api>,
    shared: Arc<Shared>,
    events: EventSender,
    tasks: &mut JoinSet<()>,
) {
    tasks.spawn(async move {
        let mut ticks = interval_at(Instant::now() + INTERVAL, INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut recovery = Recovery::default();
        loop {
            ticks.tick().await;
            let finding = match &alertmanagers {
                Some(alertmanagers) => find(alertmanagers, prometheus.as_ref()).await,
                None => Some((None, false)),
            };
            let finding = finding.filter(|(found, _)| !recovery.explains(*found));
            let event = finding.and_then(|(found, has_other)| {
                shared
                    .engine()
                    .event_for_probe(DEFAULT_SENDER, found, has_other)
            });
            if let Some(event) = event {
                let _ = events.apply(event).await;
            }
            if alertmanagers.is_none() {
                return;
            }
        }
    });
}

/// Tells a new break from the return of the servers, during which a finding would advise to change
/// a configuration that is right.
#[derive(Default)]
struct Recovery {
    /// The last finding that counted, or the restart that followed it.
    cause: Option<ChainBreak>,
    /// How many findings were left out since.
    left_out: u8,
}

impl Recovery {
    /// Whether a finding may only show that a server restarts, or has just come back.
    fn explains(&mut self, found: Option<ChainBreak>) -> bool {
        let is_expected = match (self.cause, found) {
            (Some(cause), Some(ChainBreak::NotForwarded)) => cause != ChainBreak::NotForwarded,
            // Prometheus answers before it has evaluated its rules. It may have been down together
            // with Alertmanager.
            (
                Some(ChainBreak::PrometheusDown | ChainBreak::AlertmanagerDown),
                Some(ChainBreak::NoRules),
            ) => true,
            _ => false,
        };
        if is_expected && self.left_out < ON_ITS_WAY {
            self.left_out += 1;
            return true;
        }
        // A person who repairs a break restarts a server. Only a second question without an answer
        // shows that it is down.
        let may_be_restart = self
            .cause
            .zip(found)
            .is_some_and(|(cause, found)| hides(found, cause));
        *self = Self {
            cause: found,
            left_out: 0,
        };
        may_be_restart
    }
}

/// Whether a finding is a server that does not answer, and without which an earlier cause cannot be
/// found.
fn hides(found: ChainBreak, cause: ChainBreak) -> bool {
    match found {
        ChainBreak::AlertmanagerDown => cause != found,
        ChainBreak::PrometheusDown => cause != found && cause != ChainBreak::AlertmanagerDown,
        ChainBreak::NotForwarded | ChainBreak::NoRules | ChainBreak::NoWatchdog => false,
    }
}

/// What is broken, and whether Alertmanager has the Watchdog alert of another project; `None` if it
/// does not say.
async fn find(
    alertmanagers: &Alertmanagers,
    prometheus: Option<&Api>,
) -> Option<(Option<ChainBreak>, bool)> {
    Some(match alertmanagers.watchdogs().await {
        Asked::Dead => (Some(ChainBreak::AlertmanagerDown), false),
        Asked::Refused => return None,
        Asked::Answered(watchdogs) if watchdogs.iter().any(is_our_watchdog) => (None, false),
        Asked::Answered(others) => (Some(why_missing(prometheus).await), !others.is_empty()),
    })
}

async fn why_missing(prometheus: Option<&Api>) -> ChainBreak {
    let Some(prometheus) = prometheus else {
        return ChainBreak::NoWatchdog;
    };
    match Asked::<Value>::of(prometheus.get(&query_path(FIRING)).await) {
        Asked::Dead => ChainBreak::PrometheusDown,
        Asked::Refused => ChainBreak::NoWatchdog,
        Asked::Answered(answer) if answer["data"]["result"][0].is_null() => ChainBreak::NoRules,
        Asked::Answered(_) => ChainBreak::NotForwarded,
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;

    use super::*;
    use crate::api::prometheus::connect;
    use crate::config::Config;
    use crate::secrets::Credentials;

    const OURS: &str = r#"[{"labels": {"alertname": "Watchdog"}, "annotations": {"runbook_url": "/runbooks/Watchdog"}}]"#;
    const OTHER: &str = r#"[{"labels": {"alertname": "Watchdog"}, "annotations": {}}]"#;
    /// The status of a server that closes the connection.
    const DEAD: u16 = 0;

    /// The URL of a server that answers one request.
    async fn server((status, body): (u16, &'static str)) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(async move {
            let (mut stream, _) = listener.accept().await.unwrap();
            if stream.read(&mut [0; 4096]).await.unwrap() > 0 && status != DEAD {
                let answer = format!(
                    "HTTP/1.1 {status} X\r\ncontent-length: {}\r\n\r\n{body}",
                    body.len()
                );
                stream.write_all(answer.as_bytes()).await.unwrap();
            }
        });
        url
    }

    fn left_out<const N: usize>(findings: [Option<ChainBreak>; N]) -> [bool; N] {
        let mut recovery = Recovery::default();
        findings.map(|found| recovery.explains(found))
    }

    #[test]
    fn a_watchdog_on_its_way_is_no_finding_but_one_that_stays_away_is() {
        let (dead, missing) = (
            Some(ChainBreak::AlertmanagerDown),
            Some(ChainBreak::NotForwarded),
        );
        let findings = [
            dead, missing, missing, missing, missing, missing, None, missing,
        ];
        assert_eq!(
            left_out(findings),
            [false, true, true, true, false, false, false, false]
        );
    }

    #[test]
    fn a_prometheus_that_has_just_started_does_not_lack_its_rules() {
        let idle = Some(ChainBreak::NoRules);
        for dead in [
            Some(ChainBreak::PrometheusDown),
            Some(ChainBreak::AlertmanagerDown),
        ] {
            let findings = [idle, None, dead, idle, idle, idle, idle, idle];
            assert_eq!(
                left_out(findings),
                [false, false, false, true, true, true, false, false]
            );
        }
    }

    #[test]
    fn a_restart_during_a_repair_is_no_new_cause_but_a_server_that_stays_away_is() {
        use ChainBreak::{AlertmanagerDown, NoRules, NoWatchdog, NotForwarded, PrometheusDown};
        for (cause, dead) in [
            (NoRules, PrometheusDown),
            (NotForwarded, PrometheusDown),
            (NoWatchdog, PrometheusDown),
            (NoRules, AlertmanagerDown),
            (NotForwarded, AlertmanagerDown),
            (NoWatchdog, AlertmanagerDown),
            (PrometheusDown, AlertmanagerDown),
        ] {
            assert_eq!(
                left_out([cause, dead, dead, dead].map(Some)),
                [false, true, false, false],
                "{cause:?}, {dead:?}"
            );
        }
        // Alertmanager answers again, so the earlier cause is disproved.
        assert_eq!(
            left_out([AlertmanagerDown, PrometheusDown].map(Some)),
            [false, false]
        );

        let repair = [
            NoRules,
            NotForwarded,
            PrometheusDown,
            NotForwarded,
            NotForwarded,
            NotForwarded,
            NotForwarded,
        ];
        assert_eq!(
            left_out(repair.map(Some)),
            [false, true, true, true, true, true, false]
        );
    }

    #[tokio::test]
    async fn the_answers_name_what_is_broken() {
        let (dead, empty) = ((DEAD, ""), (200, "[]"));
        let (idle, firing) = (
            (200, r#"{"data": {"result": []}}"#),
            (200, r#"{"data": {"result": [{}]}}"#),
        );
        let broken = |cause| Some((Some(cause), false));
        for (answers, of_prometheus, wanted) in [
            ([dead, (200, OURS)], dead, Some((None, false))),
            (
                [dead, (503, "")],
                firing,
                broken(ChainBreak::AlertmanagerDown),
            ),
            ([dead, (401, "")], firing, None),
            ([empty, dead], dead, broken(ChainBreak::PrometheusDown)),
            ([empty, empty], firing, broken(ChainBreak::NotForwarded)),
            ([empty, empty], (401, ""), broken(ChainBreak::NoWatchdog)),
            (
                [empty, (200, OTHER)],
                idle,
                Some((Some(ChainBreak::NoRules), true)),
            ),
        ] {
            let alertmanagers = Alertmanagers::from_config(
                &Config {
                    alertmanagers: vec![server(answers[0]).await, server(answers[1]).await],
                    ..Config::default()
                },
                &Credentials::default(),
            )
            .unwrap();
            let prometheus = connect(
                &Config {
                    prometheus: Some(server(of_prometheus).await),
                    ..Config::default()
                },
                &Credentials::default(),
            )
            .unwrap()
            .unwrap();
            assert_eq!(
                find(&alertmanagers.unwrap(), Some(&prometheus)).await,
                wanted,
                "{answers:?}"
            );
        }
    }
}
