//! The list of roles. To add a role, add its crate to the dependencies and one line to `roles!`
//! below.
//!
//! A role is a type that implements [`Exporter`]. The key is its name on the command line, in the
//! configuration file and in the label `role`.

use std::path::Path;
use std::sync::Arc;

use clap::builder::PossibleValuesParser;
use gjallarhorn_metrics::Definition;
use gjallarhorn_service::config;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::{ChildMain, Role};
use gjallarhorn_service::setup::{ConfigFile, Edit, Right, Setup, SetupError, Step};
use gjallarhorn_service::{Failure, families};
use schemars::JsonSchema;
use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::catalog::Chapter;
use crate::clients::Network;
use crate::paths::Paths;

/// Makes the section of the configuration file and the row in [`ROLES`] for each role. It is a
/// macro because the sections have different types, and serde names the line of a mistake only in
/// the fields of a struct.
macro_rules! roles {
    ($($name:ident: $role:ty,)+) => {
        /// The configuration file: one section for each role.
        #[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
        #[serde(deny_unknown_fields, default)]
        pub(crate) struct Settings {
            $(pub(crate) $name: <$role as Exporter>::Config,)+
            /// The addresses and networks that may ask the exporter, besides this host and the
            /// members of its cluster. Empty: all.
            #[serde(rename = "allow-from")]
            #[schemars(with = "Vec<String>")]
            pub(crate) allow_from: Vec<Network>,
        }

        /// The last good copy of the file. Any release may have written it, so it may have the keys
        /// that [`Settings`] has lost.
        #[derive(Default, Deserialize)]
        #[serde(deny_unknown_fields, default)]
        pub(crate) struct StoredSettings {
            $($name: <$role as Exporter>::Config,)+
            #[serde(rename = "allow-from")]
            allow_from: Vec<Network>,
            #[serde(rename = "old-metric-labels")]
            _old_metric_labels: IgnoredAny,
        }

        impl From<StoredSettings> for Settings {
            fn from(stored: StoredSettings) -> Settings {
                Settings {
                    $($name: stored.$name,)+
                    allow_from: stored.allow_from,
                }
            }
        }

        $(impl Registered for $role {
            const NAME: &str = stringify!($name);

            fn section(settings: &Settings) -> &Self::Config {
                &settings.$name
            }

            fn section_mut(settings: &mut Settings) -> &mut Self::Config {
                &mut settings.$name
            }
        })+

        /// Every role, in the order of the page.
        pub const ROLES: &[Kind] = &[$(Kind::of::<$role>()),+];
    };
}

roles! {
    zfs: gjallarhorn_role_zfs::ZfsExporter,
    node: gjallarhorn_role_node::NodeExporter,
    pi: gjallarhorn_role_pi::PiExporter,
    quorum: gjallarhorn_role_quorum::QuorumExporter,
    backup: gjallarhorn_role_backup::BackupExporter,
    house: gjallarhorn_role_house::HouseExporter,
    smart: gjallarhorn_role_zfs::smart::SmartExporter,
    host: gjallarhorn_role_node::host::HostExporter,
}

/// A role with its place in the configuration file.
trait Registered: Exporter {
    const NAME: &str;

    fn section(settings: &Settings) -> &Self::Config;

    fn section_mut(settings: &mut Settings) -> &mut Self::Config;
}

/// The port when several roles are served.
pub(crate) const COMBINED_PORT: u16 = 19134;

/// Creates a role from its section of the configuration file.
type Build = fn(&Settings, &Paths, &Health) -> Result<Arc<dyn Role>, Failure>;

/// Lets a role add to the configuration file, of which it gets the meaning, the path and the text.
type Configure = fn(&Settings, &Path, &str, &mut Setup<'_>) -> Result<Option<Edit>, SetupError>;

/// An [`Exporter`] without its type, for the list. Its functions take the whole configuration
/// instead of one section.
pub struct Kind {
    /// The role's name.
    pub name: &'static str,
    /// What it monitors, in one sentence.
    pub about: &'static str,
    /// Whether the role runs only because of its section in the configuration. Then it is not
    /// expected once that section is gone.
    pub(crate) is_configured: bool,
    /// The port when only this role is served.
    pub port: u16,
    /// Its metrics.
    pub table: &'static [&'static Definition],
    /// Describes what the role finds on the machine below a root folder, or in its configuration;
    /// `absent` if nothing. Blocks.
    pub(crate) look: fn(&Settings, &Path) -> Result<String, Failure>,
    /// Creates the role and starts its child processes. Blocks.
    pub(crate) build: Build,
    /// Whether the section of the role is the same in two configuration files.
    pub(crate) same: fn(&Settings, &Settings) -> bool,
    /// The main function of its child process, if it has one. Gets the arguments after the hidden
    /// verb `NAME-child`.
    pub(crate) child: Option<ChildMain>,
    /// The section of the configuration file that suits this machine; `None` if the role needs no
    /// configuration. Blocks.
    pub(crate) propose: fn(&Settings, &Paths) -> Option<String>,
    pub(crate) configure: Configure,
    pub(crate) rights: fn(&Settings, &Path) -> Vec<Right>,
    pub(crate) steps: fn(&mut Setup<'_>) -> Result<Vec<Step>, SetupError>,
}

impl Kind {
    const fn of<R: Registered>() -> Kind {
        Kind {
            name: R::NAME,
            about: R::ABOUT,
            is_configured: R::IS_CONFIGURED,
            port: R::PORT,
            table: R::TABLE,
            look: |settings, root| R::look(R::section(settings), root),
            build: |settings, paths, health| {
                R::build(R::section(settings), &paths.root, &paths.state, health)
            },
            same: |one, other| R::section(one) == R::section(other),
            child: R::CHILD,
            propose: |settings, paths| {
                R::PROPOSE.map(|text| text(R::section(settings), &paths.root, &paths.state))
            },
            configure: |settings, path, text, setup| {
                let section_in = &|edited: &str| only_change::<R>(settings, edited);
                R::configure(
                    &ConfigFile {
                        path,
                        text,
                        section: R::section(settings),
                        section_in,
                    },
                    setup,
                )
            },
            rights: |settings, root| R::rights(R::section(settings), root),
            steps: R::steps,
        }
    }
}

/// The section of a role in the text `edited`, if that is valid and differs from `settings` nowhere
/// else.
fn only_change<R: Registered>(settings: &Settings, edited: &str) -> Option<R::Config> {
    let mut edited: Settings = config::parse("", edited).ok()?;
    let section = std::mem::replace(R::section_mut(&mut edited), R::section(settings).clone());
    (edited == *settings).then_some(section)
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
    let roles = ROLES.iter().map(|kind| Chapter {
        name: kind.name,
        about: kind.about,
        table: kind.table,
    });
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

    #[test]
    fn a_role_may_change_only_its_own_section() {
        let settings: Settings = config::parse("", "zfs: {interval: 1m}").unwrap();
        let section = |text| only_change::<gjallarhorn_role_house::HouseExporter>(&settings, text);
        assert!(
            section("{zfs: {interval: 1m}, house: {network: {}}}")
                .unwrap()
                .network
                .is_some()
        );
        assert_eq!(section("{zfs: {interval: 2m}, house: {network: {}}}"), None);
        assert_eq!(section("{zfs: {interval: 1m}, house: {zzz: 1}}"), None);
    }

    /// All tables are checked together, so that two roles cannot have a metric of the same name.
    #[test]
    fn the_tables_of_all_roles_are_good_together() {
        let tables: Vec<_> = chapters().iter().map(|chapter| chapter.table).collect();
        let findings = gjallarhorn_metrics::lint::tables(&tables);
        assert!(
            findings.is_empty(),
            "{}",
            findings
                .iter()
                .map(|finding| format!("{finding}\n"))
                .collect::<String>()
        );
    }
}
