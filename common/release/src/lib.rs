//! What both programs know about their release: its version, where it is published, and its alert
//! rules and dashboards. Also what their command lines share.

mod files;
mod help;
mod packed;
mod table;

pub use files::{Destination, dashboards};
pub use help::hide_unused_flags;
pub use packed::{rule_files, rule_sources};
pub use table::{AlertRule, essential_rules};

/// The version and the commit: `0.2.0 (79700ba5)`.
pub const VERSION: &str = env!("GJALLARHORN_VERSION");

/// The URL of a file of the sources; `None` unless `GJALLARHORN_HOME` named the published
/// repository when this was built.
#[must_use]
pub fn published(path: &str) -> Option<String> {
    let home = option_env!("GJALLARHORN_HOME").filter(|home| !home.is_empty())?;
    Some(format!("{}/blob/main/{path}", home.trim_end_matches('/')))
}
