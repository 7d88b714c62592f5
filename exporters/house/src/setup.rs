//! The role's part of `setup`: watches the UPS of this host, and proposes to watch the internet
//! connection from it.

use gjallarhorn_service::setup::{ConfigFile, Edit, Setup, SetupError, indented};
use gjallarhorn_setup::{show, yaml};

use crate::config::Config;
use crate::discover;

/// Returns the new configuration file; `None` if it stays as it is.
pub(crate) fn configure(
    file: &ConfigFile<'_, Config>,
    setup: &mut Setup<'_>,
) -> Result<Option<Edit>, SetupError> {
    // Whoever wrote the section has chosen already.
    if yaml::section(file.text, "house").is_some() {
        return Ok(None);
    }

    // Only this host knows its UPS, so that needs no question. For the network, one host is enough.
    let mut lines = discover::ups_lines(file.section);
    let network = discover::network_lines(file.section, setup.root);
    if setup.requested.contains(&"house") {
        lines.push_str(&network);
    } else if !network.is_empty() {
        setup.print(&format!(
            "\n{}:\n\n{}",
            show::NETWORK_PROPOSAL,
            indented(&discover::section(&network))
        ))?;
        if setup.may_ask && setup.confirm("\nIs it this one?", false)? {
            lines.push_str(&network);
        }
    }
    if lines.is_empty() {
        return Ok(None);
    }

    let (section, place) = (discover::section(&lines), file.path.display());
    let Some(text) = yaml::with_marked_keys(file.text, &[], &section) else {
        setup.print(&format!("\nAdd this to {place}:\n\n{}", indented(&section)))?;
        return Ok(None);
    };
    let about = format!("{place} will also have:\n\n{}", indented(&section));
    Ok(Some(Edit { text, about }))
}
