//! Reads the secrets again when their files change, and reports a target's file that is spoilt.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Engine, Fault, Part};
use gjallarhorn_service::secret::{SecretFile, environment};
use tokio::task::{JoinSet, spawn_blocking};
use tracing::{info, warn};

use crate::config::Config;
use crate::event_loop::EventSender;
use crate::installation::machine;
use crate::secrets::Secrets;
use crate::shared::Shared;

/// How often secret files are looked at.
const LOOK: Duration = Duration::from_secs(30);

/// Looks at the secret files now and then; a target that was stopped for its secret is tried again
/// with the new one.
pub(crate) fn start(
    config: &Config,
    secrets: Arc<Secrets>,
    shared: Arc<Shared>,
    events: EventSender,
    tasks: &mut JoinSet<()>,
) {
    let config = config.clone();
    tasks.spawn(async move {
        let (mut unusable_before, mut reported) = (Vec::new(), None);
        loop {
            tokio::time::sleep(LOOK).await;
            let (looking, shapes) = (secrets.clone(), config.shapes());
            let token = config.commands().map(|section| section.token_file());
            let look = move || {
                if let Some(token) = &token {
                    looking.read_optional(token, &environment);
                }
                looking.refresh(&shapes, &environment)
            };
            let (changed, unusable) = spawn_blocking(look).await.unwrap_or_default();

            // A file that is being rewritten may be empty at one look.
            let is_spoilt =
                |file: &SecretFile| unusable.contains(file) && unusable_before.contains(file);
            let event = report(&shared.engine(), fault(&config, is_spoilt), &mut reported);
            if let Some(event) = event {
                let _ = events.apply(event).await;
            }
            unusable_before = unusable;

            if changed == 0 {
                continue;
            }
            info!(changed, "secrets were read again");
            let mut targets = shared.targets().into_iter();
            // The secret may be another one's, so only the target's answer ends the alert about it.
            if targets.any(|(_, status)| status.stopped) {
                let reloaded = shared.engine().event_for_reload();
                let _ = events.apply(reloaded).await;
            }
        }
    });
}

/// The alert about the targets with a spoilt file. It is sent with their last secret too, which
/// shows whether that still works.
fn fault(config: &Config, is_spoilt: impl Fn(&SecretFile) -> bool) -> Option<Fault> {
    let names = config.remote_targets().map(|(name, _)| name);
    let names = names.filter(|name| config.secret_files_of(name).into_iter().any(&is_spoilt));
    let names = Vec::from_iter(names).join(", ");
    if names.is_empty() {
        return None;
    }
    warn!(
        targets = names,
        "a secret cannot be used, the last good one stays"
    );
    Some(Fault::new(
        &machine(),
        &format!(
            "alert router cannot use the secret of {names}, the last good one stays until a restart"
        ),
        "`sudo gjallarhorn-router check` names the file. Correct it",
        "The file is gone, or has a wrong content. After a restart no alert would go there.",
        "alert router runs with its configuration",
    ))
}

/// The event that begins or ends that alert. One about a refused file stays as it is.
fn report(engine: &Engine, fault: Option<Fault>, reported: &mut Option<Fault>) -> Option<Event> {
    let event_for = |fault| engine.event_for_fault(Part::Configuration, fault);
    // There is no event for what the engine knows already.
    if event_for(reported.clone()).is_some() {
        return None;
    }
    reported.clone_from(&fault);
    event_for(fault)
}
