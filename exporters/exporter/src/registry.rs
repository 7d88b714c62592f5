//! The list of roles. To add a role, add its crate to the dependencies and one line to `roles!` below.
//!
//! The crate of a role has a module `exporter` with `ABOUT`, `IS_CONFIGURED`, `PORT`, `TABLE`, `RULES`, `Config`, `look`, `build`,
//! `CHILD` and `PROPOSE`. The key is the name of the role on the command line, in the configuration file and in the label `role`.

use std::path::Path;
use std::sync::Arc;

use clap::builder::PossibleValuesParser;
use gjallarhorn_metrics::Definition;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::{ChildMain, Role};
use gjallarhorn_service::{Failure, families};
use serde::Deserialize;

use crate::catalog::Chapter;
use crate::paths::Paths;

/// Makes the section of the configuration file and the row in [`ROLES`] for each role.
macro_rules! roles {
    ($($name:ident = $($part:ident)::+;)+) => {
        /// The configuration file: one section for each role.
        #[derive(Clone, Debug, Default, PartialEq, Deserialize)]
        #[serde(deny_unknown_fields, default)]
        pub(crate) struct Settings {
            $(pub(crate) $name: $($part)::+::Config,)+
            /// Whether metrics whose labels have changed are served with those of the first release instead.
            #[serde(rename = "old-metric-labels")]
            pub(crate) old_metric_labels: bool,
        }

        /// Every role, in the order of the page.
        pub const ROLES: &[Kind] = &[$(Kind {
            name: stringify!($name),
            about: $($part)::+::ABOUT,
            is_configured: $($part)::+::IS_CONFIGURED,
            port: $($part)::+::PORT,
            table: $($part)::+::TABLE,
            rules: $($part)::+::RULES,
            look: |settings, root| $($part)::+::look(&settings.$name, root),
            build: |settings, paths, health| $($part)::+::build(&settings.$name, &paths.root, &paths.state, health),
            same: |one, other| one.$name == other.$name,
            child: $($part)::+::CHILD,
            propose: |settings, paths| $($part)::+::PROPOSE.map(|text| text(&settings.$name, &paths.root, &paths.state)),
        }),+];
    };
}

roles! {
    zfs = gjallarhorn_role_zfs::exporter;
    node = gjallarhorn_role_node::exporter;
    pi = gjallarhorn_role_pi::exporter;
    quorum = gjallarhorn_role_quorum::exporter;
    backup = gjallarhorn_role_backup::exporter;
    house = gjallarhorn_role_house::exporter;
    smart = gjallarhorn_role_zfs::smart::exporter;
}

/// The port when several roles are served.
pub(crate) const COMBINED_PORT: u16 = 19134;

/// Creates a role from its section of the configuration file.
type Build = fn(&Settings, &Paths, &Health) -> Result<Arc<dyn Role>, Failure>;

/// The interface of a role for this program.
pub struct Kind {
    /// The role's name.
    pub name: &'static str,
    /// What it monitors, in one sentence.
    pub about: &'static str,
    /// Whether the role runs only because of its section in the configuration. Then it is not expected once that section is gone.
    pub(crate) is_configured: bool,
    /// The port when only this role is served.
    pub port: u16,
    /// Its metrics.
    pub table: &'static [&'static Definition],
    /// The text of the file with its alert rules.
    pub(crate) rules: &'static str,
    /// Describes what the role finds on the machine below a root folder, or in its configuration; `absent` if nothing. Blocks.
    pub(crate) look: fn(&Settings, &Path) -> Result<String, Failure>,
    /// Creates the role and starts its child processes. Blocks.
    pub(crate) build: Build,
    /// Whether the section of the role is the same in two configuration files.
    pub(crate) same: fn(&Settings, &Settings) -> bool,
    /// The main function of its child process, if it has one. Gets the arguments after the hidden verb `NAME-child`.
    pub(crate) child: Option<ChildMain>,
    /// The section of the configuration file that suits this machine; `None` if the role needs no configuration. Blocks.
    pub(crate) propose: fn(&Settings, &Paths) -> Option<String>,
}

/// The names, for the command line.
pub(crate) fn names() -> PossibleValuesParser {
    PossibleValuesParser::new(ROLES.iter().map(|kind| kind.name))
}

/// The role with this name.
pub(crate) fn by_name(name: &str) -> Option<&'static Kind> {
    ROLES.iter().find(|kind| kind.name == name)
}

/// The role for the name of the program file: `zfs-exporter` is the role zfs.
pub(crate) fn by_program(program: &str) -> Option<&'static Kind> {
    let file = Path::new(program).file_name()?.to_str()?;
    by_name(file.strip_suffix("-exporter")?)
}

/// The metrics of every role, then those about the program itself.
pub(crate) fn chapters() -> Vec<Chapter> {
    let shared = Chapter {
        name: "gjallarhorn",
        about: "Health of the exporter, its roles and their sources.",
        table: families::TABLE,
    };
    let roles = ROLES.iter().map(|kind| Chapter { name: kind.name, about: kind.about, table: kind.table });
    roles.chain([shared]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_selects_a_role_by_its_name() {
        for (program, role) in [
            ("zfs-exporter", Some("zfs")),
            ("/usr/bin/zfs-exporter", Some("zfs")),
            ("gjallarhorn-exporter", None),
            ("zfs", None),
            ("", None),
        ] {
            assert_eq!(by_program(program).map(|kind| kind.name), role, "{program}");
        }
    }

    /// All tables are checked together, so that two roles cannot have a metric of the same name.
    #[test]
    fn the_tables_of_all_roles_are_good_together() {
        let tables: Vec<_> = chapters().iter().map(|chapter| chapter.table).collect();
        let findings = gjallarhorn_metrics::lint::tables(&tables);
        assert!(findings.is_empty(), "{}", findings.iter().map(|finding| format!("{finding}\n")).collect::<String>());
    }
}
