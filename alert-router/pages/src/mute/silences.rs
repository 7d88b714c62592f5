//! Makes and ends the silences of a group in Alertmanager.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, ensure};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_engine::{Identity, Labels, Suppression, Timestamp};

/// The most silences that one button makes.
const MAX_SILENCES: usize = 100;
/// How long a person waits for an answer. It includes five seconds for a second Alertmanager.
const DEADLINE: Duration = Duration::from_secs(6);
const NOT_SILENCED: &str = "Nothing was silenced";

/// Makes one silence for each alert, in place of our earlier ones. The labels that they share would
/// also match alerts that nobody has seen.
pub(crate) async fn make(
    alertmanagers: Option<&Alertmanagers>,
    mut alerts: Vec<Labels>,
    until: Timestamp,
) -> Result<()> {
    let alertmanagers =
        alertmanagers.context("`alertmanagers` is missing in the router's configuration")?;
    let answering = in_time(alertmanagers.answering()).await;
    let (alertmanagers, known) = answering.context(NOT_SILENCED)?;
    let watchdogs = known.alerts().filter(|alert| alert.is_watchdog());
    let watchdogs: Vec<Labels> = watchdogs.map(|alert| alert.labels.clone()).collect();
    let mut known: BTreeSet<Identity> = known
        .alerts()
        .map(|alert| Identity::of(&alert.labels))
        .collect();
    // While its exporter moves, an alert is pending, and Alertmanager does not have it.
    let of_operator = alerts
        .iter()
        .filter(|labels| is_of_its_operator(labels, &watchdogs));
    known.extend(
        of_operator
            .filter_map(|labels| Some(Identity::of(labels)).filter(|own| own.labels != *labels)),
    );
    alerts.retain(|labels| known.remove(&Identity::of(labels)));
    let count = alerts.len();
    ensure!(
        count > 0,
        "Alertmanager does not have this alert. If Grafana or another program sent it, silence it there"
    );
    ensure!(
        count <= MAX_SILENCES,
        "These are {count} alerts. Make one silence for them in Alertmanager"
    );
    let earlier = in_time(alertmanagers.own_silences(&alerts)).await;
    let earlier = earlier.context(NOT_SILENCED)?;
    for (done, labels) in alerts.iter().enumerate() {
        let id = alertmanagers
            .silence(labels, until)
            .await
            .with_context(|| format!("{done} of {count} alerts are silenced"))?;
        tracing::info!(id, "silenced in Alertmanager");
    }
    for id in earlier.keys() {
        alertmanagers
            .expire(id)
            .await
            .context("The new silence is made, but an earlier one still holds")?;
    }
    Ok(())
}

pub(super) async fn in_time<T>(asking: impl Future<Output = Result<T>>) -> Result<T> {
    let answer = tokio::time::timeout(DEADLINE, asking).await;
    let answer = answer.map_err(|_| anyhow!("Alertmanager does not answer"))?;
    answer.context("Alertmanager has failed")
}

/// Whether an alert comes from a Prometheus of the operator that sends to the Alertmanager with
/// these Watchdog alerts. The operator's Prometheus labels its alerts. The Alertmanager of a
/// monitoring host gets none of them, so a silence there would hold nothing back.
fn is_of_its_operator(alert: &Labels, watchdogs: &[Labels]) -> bool {
    let is_of_operator = |labels: &Labels| {
        labels
            .get("prometheus")
            .is_some_and(|name| name.contains('/'))
    };
    is_of_operator(alert) && (watchdogs.is_empty() || watchdogs.iter().any(is_of_operator))
}

/// Ends our silences of these alerts. Returns whether no other silence holds one of them.
pub(crate) async fn end(alertmanagers: Option<&Alertmanagers>, alerts: &[Labels]) -> Result<bool> {
    let alertmanagers =
        alertmanagers.context("`alertmanagers` is missing in the router's configuration")?;
    let answering = in_time(alertmanagers.answering()).await;
    let (alertmanagers, _) = answering.context("The silence still holds")?;
    let ours = alertmanagers.own_silences(alerts).await?;
    for id in ours.keys() {
        alertmanagers.expire(id).await?;
        tracing::info!(id, "silence ended in Alertmanager");
    }
    // If one of them does not answer, the next comparison finds such a silence.
    let known = alertmanagers.ask().await.unwrap_or_default();
    let alerts: BTreeSet<Identity> = alerts.iter().map(Identity::of).collect();
    let mut own = known
        .alerts()
        .filter(|alert| alerts.contains(&Identity::of(&alert.labels)));
    let is_free = !own.any(|alert| {
        matches!(
            alert.suppression(&known.silences),
            Some(Suppression::Silenced(_))
        )
    });
    ensure!(
        is_free || !ours.is_empty(),
        "A silence that somebody made in Alertmanager still holds. It may be about other alerts too, so end it there"
    );
    Ok(is_free)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_hanging_alertmanager_is_named_without_its_address() {
        let hanging = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let text = format!(
            "alertmanagers: ['http://{}']",
            hanging.local_addr().unwrap()
        );
        let config = yaml_serde::from_str(&text).unwrap();
        let alertmanagers = Alertmanagers::from_config(&config, &Default::default()).unwrap();

        let made = make(alertmanagers.as_ref(), vec![Labels::new()], Timestamp(0)).await;
        assert_eq!(
            format!("{:#}", made.unwrap_err()),
            "Nothing was silenced: Alertmanager does not answer"
        );
    }

    #[test]
    fn an_alert_of_a_cluster_is_not_silenced_on_the_monitoring_host() {
        let of_cluster = Labels::from([("prometheus".into(), "monitoring/stack".into())]);
        let both = [Labels::new(), of_cluster.clone()];
        assert!(is_of_its_operator(&of_cluster, &both) && is_of_its_operator(&of_cluster, &[]));
        assert!(!is_of_its_operator(&of_cluster, &both[..1]));
    }
}
