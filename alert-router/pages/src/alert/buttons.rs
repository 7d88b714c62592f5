//! What the buttons on the page of an alert do.

use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{GroupId, ReactionChange, Suppression};

use super::find::Found;
use crate::Controls;
use crate::mute::silences;

/// The silences to choose from: the value of the button, its label, and the hours.
pub(super) const SILENCES: [(&str, &str, u64); 3] = [
    ("4h", "4 hours", 4),
    ("1d", "1 day", 24),
    ("1w", "1 week", 7 * 24),
];

/// Does what the button with this value says. `seen` is the digest of the alerts that fired when
/// its page was made. The error is a sentence for the person.
pub(super) async fn press(
    controls: &Controls,
    alertmanagers: Option<&Alertmanagers>,
    found: &Found,
    group: GroupId,
    button: &str,
    seen: &str,
) -> Result<()> {
    ensure!(
        !found.is_own() || ["ack", "unack", "unmute"].contains(&button),
        "The router's own alerts cannot be silenced"
    );
    let event = match button {
        "unack" if found.firing.is_some() => Event::Unacknowledged { group },
        "unmute" => Event::Reacted {
            change: ReactionChange::Unmuted(group),
        },
        "unsilence" => {
            ensure!(
                !found.alerts.is_empty(),
                "The alerts of this episode are no longer known. End the silence in Alertmanager"
            );
            let is_free = silences::end(alertmanagers, &found.labels()).await?;
            // The comparison ends the silences of single alerts.
            controls.shared.compare_with_alertmanager().await;
            if !is_free || found.live.is_none() {
                return Ok(());
            }
            Event::Suppressed {
                group,
                suppression: None,
            }
        }
        _ if found.firing.is_none() => bail!("This alert has ended"),
        _ => {
            // Nobody has seen an alert that joined after the page was made, so nobody has muted it.
            let alerts = {
                let engine = controls.shared.engine();
                let is_same = engine
                    .details(&group)
                    .is_some_and(|now| now.firing_digest == seen);
                ensure!(
                    is_same,
                    "The alerts have changed since you opened the page. Look at them, and press again"
                );
                engine.firing_labels(&group)
            };
            if button == "ack" {
                Event::Acknowledged { group }
            } else {
                let (.., hours) = SILENCES
                    .iter()
                    .find(|(value, ..)| *value == button)
                    .context("There is no such button")?;
                let until = controls
                    .shared
                    .clock
                    .now()
                    .after(Duration::from_secs(hours * 3600));
                silences::make(alertmanagers, alerts, until).await?;
                Event::Suppressed {
                    group,
                    suppression: Some(Suppression::Silenced(until)),
                }
            }
        }
    };
    Ok(controls.events.apply(event).await?)
}
