//! What the buttons of an alert do, on its page and in Discord.

use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{GroupId, ReactionChange, Suppression};

use super::find::Found;
use crate::Controls;
use crate::mute::silences;

/// The silences to choose from: the value of the button, its label, and the hours.
pub(crate) const SILENCES: [(&str, &str, u64); 3] = [
    ("4h", "4 hours", 4),
    ("1d", "1 day", 24),
    ("1w", "1 week", 7 * 24),
];

/// The value and the label of each other button.
const OTHERS: [(&str, &str); 5] = [ACKNOWLEDGE, UNACKNOWLEDGE, MUTE, UNMUTE, UNSILENCE];
pub(super) const ACKNOWLEDGE: (&str, &str) = ("ack", "I'm on it");
pub(super) const UNACKNOWLEDGE: (&str, &str) = ("unack", "Undo \"I'm on it\"");
pub(super) const MUTE: (&str, &str) = ("mute", "🔕 Until it is fixed");
pub(super) const UNMUTE: (&str, &str) = ("unmute", "Undo the 🔕");
pub(super) const UNSILENCE: (&str, &str) = ("unsilence", "Undo the silence");

/// What the button with this value says, where it stands alone.
pub(crate) fn label(button: &str) -> String {
    let silence = SILENCES.iter().find(|(value, ..)| *value == button);
    match silence {
        Some((_, time, _)) => format!("Silence {time}"),
        None => OTHERS
            .iter()
            .find(|(value, _)| *value == button)
            .map_or("an unknown button", |(_, label)| label)
            .to_owned(),
    }
}

/// Does what the button with this value says. `seen` is the digest of the alerts that fired when
/// its page was made. The error is a sentence for the person.
pub(crate) async fn press(
    controls: &Controls,
    alertmanagers: Option<&Alertmanagers>,
    found: &Found,
    group: GroupId,
    button: &str,
    seen: &str,
) -> Result<()> {
    ensure!(
        !found.is_own() || ["ack", "unack", "mute", "unmute"].contains(&button),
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
                    "The alerts have changed since they were shown to you. Look at them, and press again"
                );
                engine.firing_labels(&group)
            };
            if button == "ack" {
                Event::Acknowledged { group }
            } else if button == "mute" {
                Event::Reacted {
                    change: ReactionChange::Muted(group, seen.to_owned()),
                }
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
