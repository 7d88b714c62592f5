//! What the Helm chart tells the router about the way it was installed.

use std::sync::LazyLock;

use gjallarhorn_engine::Commands;
use gjallarhorn_service::secret::environment;
use tracing::warn;

use crate::names::{hostname, is_host, short};

/// Not a key of the configuration, which the image of an earlier release would refuse.
const VARIABLE: &str = "GJALLARHORN_COMMANDS";

/// The commands for runbooks and for the router's own alerts. A mistake in them is no reason to
/// deliver no alert.
#[expect(
    clippy::disallowed_methods,
    reason = "read once, and the same for the whole process"
)]
pub static COMMANDS: LazyLock<Commands> = LazyLock::new(|| {
    let Ok(json) = std::env::var(VARIABLE) else {
        return Commands::default();
    };
    serde_json::from_str(&json).unwrap_or_else(|error| {
        warn!(%error, "{VARIABLE} is ignored: expected JSON such as [[\"old command\", \"new command\"]]");
        Commands::default()
    })
});

/// The name of the router's machine. In a pod, the hostname is the name of the pod.
pub(crate) fn machine() -> String {
    match environment("NODE_NAME") {
        Some(node) if is_host(&node) => short(&node).to_owned(),
        _ => hostname(),
    }
}
