//! What Alertmanager says about itself.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result};
use gjallarhorn_daemon::api::{Api, alertmanager as api};
use gjallarhorn_engine::{Labels, is_our_alert};
use jiff::Timestamp;
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::routes::{Route, Written};
use super::server::{configuration, date};
use super::shipped::WATCHDOG;

/// Its configuration and state.
#[derive(Clone, Debug, Default)]
pub(super) struct Alertmanager {
    pub(super) route: Route,
    pub(super) receivers: Vec<Receiver>,
    /// Those of them that notify a person without the router.
    pub(super) notifying: api::Receivers,
    /// The Watchdog alerts that it has now, of all projects.
    pub(super) watchdogs: Vec<Alert>,
    /// `None` if its page `/metrics` cannot be read.
    pub(super) figures: Option<Figures>,
    /// `None` if they cannot be read.
    pub(super) silences: Option<Vec<api::Listed>>,
    /// It has a cluster, and is its only member.
    pub(super) is_alone: bool,
}

/// From its metrics.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Figures {
    /// The time by its clock.
    pub(super) now: Timestamp,
    pub(super) has_reloaded: bool,
    /// Seconds since it last loaded a configuration.
    pub(super) config_age: u64,
    /// Webhooks since its start, to anybody.
    pub(super) accepted: u64,
    pub(super) failed: u64,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct Config {
    route: Written,
    receivers: Vec<Receiver>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Receiver {
    pub(crate) name: String,
    pub(super) webhook_configs: Vec<Webhook>,
    pub(super) discord_configs: Vec<IgnoredAny>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Webhook {
    url: Option<String>,
    pub(super) send_resolved: Option<bool>,
    pub(super) max_alerts: u64,
    http_config: Option<HttpConfig>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct HttpConfig {
    authorization: Option<Authorization>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct Authorization {
    credentials_file: Option<String>,
}

impl Webhook {
    /// Its URL, unless it is in a file or hidden, as newer versions do. It may contain a secret.
    pub(super) fn url(&self) -> Option<&str> {
        self.url
            .as_deref()
            .filter(|url| !matches!(*url, "" | "<secret>"))
    }

    pub(super) fn token_file(&self) -> Option<&str> {
        self.http_config
            .as_ref()?
            .authorization
            .as_ref()?
            .credentials_file
            .as_deref()
    }
}

/// An alert with the receivers that get it.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Alert {
    pub(super) fingerprint: String,
    pub(super) labels: Labels,
    pub(crate) annotations: Labels,
    pub(super) starts_at: Timestamp,
    receivers: Vec<api::Receiver>,
    status: api::Status,
}

impl Alert {
    pub(super) fn receivers(&self) -> BTreeSet<&str> {
        self.receivers
            .iter()
            .map(|receiver| receiver.name.as_str())
            .collect()
    }

    pub(super) fn is_silenced(&self) -> bool {
        !self.status.silenced_by.is_empty()
    }

    pub(super) fn is_suppressed(&self) -> bool {
        self.status.state == "suppressed"
    }
}

impl Alertmanager {
    /// The Watchdog alerts of our rules.
    pub(super) fn own_watchdogs(&self) -> impl Iterator<Item = &Alert> {
        self.watchdogs
            .iter()
            .filter(|alert| is_our_alert(WATCHDOG, &alert.annotations))
    }

    /// The webhooks of these receivers.
    pub(super) fn webhooks<'a>(&'a self, names: &BTreeSet<&str>) -> Vec<(&'a str, &'a Webhook)> {
        let receivers = self
            .receivers
            .iter()
            .filter(|receiver| names.contains(receiver.name.as_str()));
        receivers
            .flat_map(|one| {
                one.webhook_configs
                    .iter()
                    .map(|webhook| (one.name.as_str(), webhook))
            })
            .collect()
    }
}

/// Asks Alertmanager.
///
/// # Errors
/// It does not answer, or not as Alertmanager does.
pub(super) async fn ask(server: &Api) -> Result<Alertmanager> {
    let about: api::About = server.json(api::STATUS).await?;
    let Config { route, receivers } = configuration(&about.config.original)?;
    Ok(Alertmanager {
        route: Route::new(&route, &Route::default()),
        receivers,
        notifying: api::Receivers::of(&about.config.original),
        watchdogs: server.json(&api::named(WATCHDOG)).await?,
        figures: figures(server).await.ok(),
        silences: server.json(api::SILENCES).await.ok(),
        is_alone: about.cluster.peers.is_some_and(|peers| peers.len() == 1),
    })
}

async fn figures(server: &Api) -> Result<Figures> {
    let response = server.page("/metrics").await?;
    let now = date(&response).context("no date")?;
    let page = String::from_utf8_lossy(&response.body);
    let sum = |name: &str, label: &str| {
        let samples = page
            .lines()
            .filter_map(|line| line.strip_prefix(name)?.rsplit_once(' '));
        let samples = samples.filter(|(labels, _)| labels.contains(label));
        // Whole numbers and seconds, none negative.
        let sum = samples
            .filter_map(|(_, value)| value.parse::<f64>().ok())
            .reduce(|sum, value| sum + value);
        sum.map(|sum| sum as u64)
    };
    let webhooks = |name| sum(name, "integration=\"webhook\"").unwrap_or(0);
    let failed = webhooks("alertmanager_notification_requests_failed_total");
    let loaded = sum(
        "alertmanager_config_last_reload_success_timestamp_seconds",
        "",
    )
    .context("no time of a reload")?;
    Ok(Figures {
        now,
        has_reloaded: sum("alertmanager_config_last_reload_successful", "")
            .context("no result of a reload")?
            == 1,
        config_age: now.as_second().unsigned_abs().saturating_sub(loaded),
        accepted: webhooks("alertmanager_notification_requests_total").saturating_sub(failed),
        failed,
    })
}
