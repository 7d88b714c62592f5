//! The role's part of `setup`: proposes to watch the UPS and the internet connection from this
//! host.

use gjallarhorn_service::setup::{ConfigFile, Edit, Setup, SetupError, indented};
use gjallarhorn_setup::yaml;

use crate::config::Config;
use crate::discover;

/// Asks whether to watch what this host finds, and returns the new configuration file; `None` if it
/// stays as it is. If it may not ask, the proposal is only printed: one host of the house is
/// enough.
pub(crate) fn configure(
    file: &ConfigFile<'_, Config>,
    setup: &mut Setup<'_>,
) -> Result<Option<Edit>, SetupError> {
    let (section, place) = (
        discover::section(file.section, setup.root),
        file.path.display(),
    );
    // Whoever wrote the section has chosen already.
    if section.is_empty() || yaml::section(file.text, "house").is_some() {
        return Ok(None);
    }
    let Some(text) = yaml::with_marked_keys(file.text, &[], &section).filter(|_| setup.may_ask)
    else {
        setup.print(&format!(
            "\nOne host of the house can also have this in {place}:\n\n{}",
            indented(&section)
        ))?;
        return Ok(None);
    };
    setup.print(&format!(
        "\nOne host of the house should also watch this:\n\n{}",
        indented(&section)
    ))?;
    let about = format!("{place} will also have these lines.\n");
    Ok(setup
        .confirm("\nIs it this one?", false)?
        .then_some(Edit { text, about }))
}
