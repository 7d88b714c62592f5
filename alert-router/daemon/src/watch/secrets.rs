//! Reads the secrets again when their files change.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_service::secret::environment;
use tokio::task::JoinSet;
use tracing::info;

use crate::event_loop::EventSender;
use crate::secrets::Secrets;
use crate::shared::Shared;

/// How often secret files are looked at.
const LOOK: Duration = Duration::from_secs(30);

/// Looks at the secret files now and then; a target that was stopped for its secret is tried again
/// with the new one.
pub(crate) fn start(
    secrets: Arc<Secrets>,
    shared: Arc<Shared>,
    events: EventSender,
    tasks: &mut JoinSet<()>,
) {
    tasks.spawn(async move {
        loop {
            tokio::time::sleep(LOOK).await;
            let looking = secrets.clone();
            let changed = tokio::task::spawn_blocking(move || looking.refresh(&environment))
                .await
                .unwrap_or(0);
            if changed == 0 {
                continue;
            }
            info!(changed, "secrets were read again");
            let mut targets = shared.targets().into_iter();
            // The secret may be another one's, so only the target's answer ends the alert about it.
            if targets.any(|(_, status)| status.stopped) {
                let configured = shared.engine().event_for_policy();
                let _ = events.apply(configured).await;
            }
        }
    });
}
