//! The router still knows which disks the alerts in the journal of a release were about.

use gjallarhorn_rig::discord::Message;
use gjallarhorn_suite::webhook::Alert;

use super::incident::{Incident, alert};
use super::*;

/// How the old router ends. A checkpoint has the hashes of the subjects, and events have the lists.
pub(super) const ENDINGS: [&str; 2] = ["stopped", "killed"];

/// Where the journal is in a recording.
pub(super) fn folder(ending: &str) -> String {
    format!("subjects/{ending}")
}

/// The alert about a pool that has lost these disks at this hour. Only `subjects` names them.
fn lost(pool: &str, disks: &str, hour: u8) -> Alert {
    let mut alert = alert(pool);
    alert.starts_at = format!("2026-01-05T{hour:02}:10:00Z");
    alert
        .annotations
        .insert("subjects".to_owned(), disks.to_owned());
    alert
}

fn repaired(pool: &str, disks: &str, hour: u8) -> Alert {
    lost(pool, disks, hour).healed(&format!("2026-01-05T{hour:02}:40:00Z"))
}

/// The part before the upgrade. `growing` loses a second disk, `healed` has its disk back, and
/// `loose` loses the same disk again, which a person mutes.
pub(super) fn begin(incident: &mut Incident, program: PathBuf, ending: &str) -> Result<()> {
    incident.router.release = Some(program);
    incident.router.start()?;
    for alert in [
        lost("growing", "sda", 1),
        lost("growing", "sda sdb", 1),
        lost("healed", "sdc", 1),
        repaired("healed", "sdc", 1),
        lost("loose", "sdd", 1),
        repaired("loose", "sdd", 1),
    ] {
        incident.deliver(alert)?;
    }
    // An edit waits some seconds, in which the queue is empty.
    for pool in ["healed", "loose"] {
        incident.wait_for_edit(&last_ring(incident, pool)?, "✅")?;
    }
    incident.deliver(lost("loose", "sdd", 2))?;
    let again = last_ring(incident, "loose")?;
    incident.discord.set_reactions(&again, &["🔕"]);
    incident.wait_for_edit(&again, "muted")?;
    incident.wait_until_sent(&["phone", "inbox"])?;
    // A webhook waits for the disk, so a kill loses nothing that was sent before it.
    incident.deliver(lost("loose", "sdd", 2))?;
    if ending == "stopped" {
        incident.router.terminate(DEFAULT_TIMEOUT)?;
    } else {
        incident.router.kill()?;
    }
    incident.router.release = None;
    Ok(())
}

/// The part after the upgrade.
pub(super) fn finish(incident: &mut Incident) -> Result<()> {
    incident.router.start()?;
    for (alert, wanted) in [
        // This comes first, because any webhook would replace a list that the upgrade has lost.
        (lost("growing", "sda sdb sde", 1), Some(Ring::First)),
        (lost("healed", "sdc", 2), Some(Ring::Again)),
        (lost("loose", "sdd", 2), None),
        (repaired("loose", "sdd", 2), None),
        (lost("loose", "sdd", 3), None),
        (repaired("loose", "sdd", 3), None),
        (lost("loose", "sdf", 4), Some(Ring::First)),
    ] {
        let pool = alert.labels["alertname"].clone();
        let before = rings(incident, &pool).len();
        incident.deliver(alert.clone())?;
        let new = rings(incident, &pool).split_off(before);
        ensure!(
            new.iter().map(Ring::of).eq(wanted),
            "{alert:?} has caused {new:#?}"
        );
    }
    Ok(())
}

/// What a message that rings says about the past of its alert.
#[derive(Clone, Copy, PartialEq)]
enum Ring {
    First,
    Again,
}

impl Ring {
    fn of(message: &Message) -> Self {
        if message.first_content().contains("again") {
            Self::Again
        } else {
            Self::First
        }
    }
}

/// The messages about a pool that have rung, the oldest first.
fn rings(incident: &Incident, pool: &str) -> Vec<Message> {
    let name = format!("pool {pool}");
    let mut messages = incident.discord.messages();
    messages.retain(|message| message.rang() && message.first_content().contains(&name));
    messages
}

/// The id of the last of them.
fn last_ring(incident: &Incident, pool: &str) -> Result<String> {
    let last = rings(incident, pool).pop();
    Ok(last.with_context(|| format!("{pool} has not rung"))?.id)
}

#[test]
fn only_another_disk_is_news_and_ends_a_mute() -> Result<()> {
    for release in since_0_5() {
        for ending in ENDINGS {
            let (mut incident, _) = journal::restored(release, &folder(ending))?;
            finish(&mut incident).with_context(|| format!("{release}, {ending}"))?;
        }
    }
    Ok(())
}
