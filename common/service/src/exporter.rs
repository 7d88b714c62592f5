//! What the program `gjallarhorn-exporter` needs to know of a role: how it is found, created and
//! set up.

use std::fmt::Debug;
use std::path::Path;
use std::sync::Arc;

use gjallarhorn_metrics::Definition;
use serde::de::DeserializeOwned;

use crate::failure::Failure;
use crate::health::Health;
use crate::role::{ChildMain, Propose, Role};
use crate::setup::{ConfigFile, Edit, Right, Setup, SetupError, Step};

/// A role before it runs. `exporters/exporter/src/registry.rs` lists the types that implement this.
///
/// `root` is the root folder of the machine to read, and `state` the state folder. All functions
/// may block.
pub trait Exporter {
    /// The role's section of the configuration file.
    type Config: Clone + Debug + Default + PartialEq + DeserializeOwned;

    /// What the role monitors, in one sentence.
    const ABOUT: &'static str;
    /// The port when only this role is served.
    const PORT: u16;
    /// Its metrics.
    const TABLE: &'static [&'static Definition];
    /// Whether the role runs only because of its section in the configuration. If not, a role that
    /// was found once is expected from then on.
    const IS_CONFIGURED: bool = false;
    /// The main function of its child process, if it has one. Gets the arguments after the hidden
    /// verb `NAME-child`.
    const CHILD: Option<ChildMain> = None;
    /// What `discover NAME` prints, if the role needs a configuration.
    const PROPOSE: Propose<Self::Config> = None;

    /// Describes what the role finds on the machine, or in its configuration.
    ///
    /// # Errors
    /// `absent` if there is nothing, and the role is not started. After any other failure it is.
    fn look(config: &Self::Config, root: &Path) -> Result<String, Failure>;

    /// Creates the role and starts its child processes.
    ///
    /// # Errors
    /// Any failure stops the program.
    fn build(
        config: &Self::Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure>;

    /// First in `setup`: proposes lines for the role's section, and returns the new file if the
    /// user wants them.
    ///
    /// # Errors
    /// The terminal cannot be used.
    fn configure(
        file: &ConfigFile<'_, Self::Config>,
        setup: &mut Setup<'_>,
    ) -> Result<Option<Edit>, SetupError> {
        let _ = (file, setup);
        Ok(None)
    }

    /// Then: what the service needs on this host besides the rights in its unit.
    fn rights(config: &Self::Config, root: &Path) -> Vec<Right> {
        let _ = (config, root);
        Vec::new()
    }

    /// Last in `setup`, and also in `setup --undo`: tells the user what else has to change on the
    /// host, and returns it.
    ///
    /// # Errors
    /// A file cannot be read, or the host lacks something that the user asked for.
    fn steps(setup: &mut Setup<'_>) -> Result<Vec<Step>, SetupError> {
        let _ = setup;
        Ok(Vec::new())
    }
}
