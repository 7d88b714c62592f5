//! What the running service says about the configuration file, for `check`, `explain` and `setup`.

use std::path::Path;

use super::running;
use crate::cli::Options;
use crate::config_file::ConfigFile;
use crate::paths::Paths;
use crate::status::{PATH, Status};

/// The status of the service that reads the file of these options; `None` if there is none, or it
/// is of an earlier release. Blocks.
pub(super) fn ask(options: &Options, paths: &Paths) -> Option<Status> {
    // Another root is not the machine of the service.
    if paths.root != Path::new("/") {
        return None;
    }
    let file = ConfigFile::new(options, &paths.state).path();
    let addresses = running::addresses(options);
    let mut all = addresses.iter().filter_map(|address| at(options, address));
    all.find(|status| status.configuration.file == file)
}

pub(super) fn at(options: &Options, address: &str) -> Option<Status> {
    serde_json::from_str(&running::ask(options, address, PATH)?.body).ok()
}

/// One line, unless the service runs with the file as it is now. Blocks.
pub(super) fn difference(status: &Status, options: &Options, paths: &Paths) -> Option<String> {
    let in_force = &status.configuration;
    if let Some(refusal) = &in_force.refusal {
        return Some(format!(
            "The service runs with its last good configuration. When it last read the file: {refusal}"
        ));
    }
    let file = ConfigFile::new(options, &paths.state);
    let other = "The service runs with another configuration than the file";
    match file.for_start() {
        Ok((_, Some(refusal))) => Some(format!("{other}: {refusal}")),
        Ok((content, None)) if content.hash() == in_force.hash => None,
        Ok(_) => Some(format!("{other}. It reads the file within a minute.")),
        Err(error) => Some(format!("{other}: {error}")),
    }
}
