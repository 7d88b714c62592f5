//! The router asks Alertmanager before it tells what has waited.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use serde_json::{Value, json};

use crate::lost_end::send;

const RECEIVER: &str = "{route: {receiver: router}, receivers: [{name: router}]}";

/// The webhook that Alertmanager would send about the one alert with this name.
fn webhook(alertmanager: &Alertmanager, name: &str) -> Result<Vec<u8>> {
    let url = format!(
        "http://127.0.0.1:{}/api/v2/alerts?filter=alertname={name}",
        alertmanager.port
    );
    let mut alerts: Value = serde_json::from_str(&http::get(&url)?.text())?;
    alerts[0]["status"] = json!("firing");
    let body = json!({"version": "4", "groupKey": name, "status": "firing", "receiver": "router", "alerts": alerts});
    Ok(body.to_string().into_bytes())
}

/// The webhooks are posted by hand, as those are that have waited for a frozen router.
#[test]
#[ignore = "needs Alertmanager"]
fn an_old_webhook_does_not_ring_for_an_alert_that_is_silenced_by_now() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let alertmanager = Alertmanager::configured(RECEIVER)?;
    let wiring = Wiring {
        settle: "0s",
        further: format!(
            "alertmanagers: ['http://127.0.0.1:{}']\n",
            alertmanager.port
        ),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    router.start()?;

    for name in ["Silenced", "Heard"] {
        send(&alertmanager, name)?;
    }
    let silence = json!({
        "matchers": [{"name": "alertname", "value": "Silenced", "isRegex": false}],
        "startsAt": "2026-01-01T00:00:00Z", "endsAt": "2099-01-01T00:00:00Z", "createdBy": "test", "comment": "test",
    });
    let url = format!("http://127.0.0.1:{}/api/v2/silences", alertmanager.port);
    let headers = [("Content-Type", "application/json")];
    ensure!(http::post(&url, &headers, silence.to_string().as_bytes())?.status == 200);

    // Critical alerts are sent in the order of their arrival.
    for name in ["Silenced", "Heard"] {
        router.post(&webhook(&alertmanager, name)?)?;
    }
    let names = |name| move |message: &Message| message.content().contains(name);
    phone
        .wait_for_message("the other alert", DEFAULT_TIMEOUT, names("Heard"))
        .with_context(|| router.log())?;
    ensure!(
        !phone.messages().iter().any(names("Silenced")),
        "{}",
        router.log()
    );
    Ok(())
}
