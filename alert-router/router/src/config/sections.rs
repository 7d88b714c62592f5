//! The keys of the configuration file and their defaults. A test compares `router.example.yaml`
//! with them.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use gjallarhorn_engine::QuietHours;
use gjallarhorn_service::config::{BaseUrl, Size, Span};
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{self, Deserializer, MapAccess, Visitor};

use super::{Access, BasicAuth, Heartbeat, Hours, InhibitRule, Partner, RouteNode};
use crate::targets::setup::{Kind, Setup};
use crate::targets::{self, Section};

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// Declares [`File`] with all keys, and its two parts. [`Config`] was released with public fields,
/// so it cannot get more. A new key goes below `@newer`, and has the default of its type.
macro_rules! keys {
    (
        $($(#[doc = $doc:expr])* $(#[serde $serde:tt])? $field:ident: $type:ty = $default:expr,)*
        @newer
        $($(#[doc = $about:expr])* $newer:ident: $newer_type:ty,)*
    ) => {
        /// The configuration, without the keys that are newer than 0.2.0.
        #[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
        #[serde(from = "File")]
        pub struct Config {
            $($(#[doc = $doc])* pub $field: $type,)*
        }

        /// The keys of [`File`] that [`Config`] lacks.
        #[derive(Clone, Debug, Default)]
        pub(crate) struct NewerKeys {
            $(pub(crate) $newer: $newer_type,)*
        }

        /// The whole file. With an empty one the router listens on the loopback address and shows
        /// all messages on its preview page.
        #[derive(Deserialize, JsonSchema)]
        #[serde(deny_unknown_fields, default)]
        pub(crate) struct File {
            $($(#[doc = $doc])* $(#[serde $serde])? $field: $type,)*
            $($(#[doc = $about])* $newer: $newer_type,)*
        }

        impl Default for File {
            fn default() -> Self {
                File { $($field: $default,)* $($newer: Default::default(),)* }
            }
        }

        impl File {
            pub(crate) fn split(self) -> (Config, NewerKeys) {
                (Config { $($field: self.$field),* }, NewerKeys { $($newer: self.$newer),* })
            }
        }
    };
}

impl Default for Config {
    fn default() -> Self {
        File::default().into()
    }
}

impl From<File> for Config {
    fn from(file: File) -> Config {
        file.split().0
    }
}

/// Declares what has a part for each kind of target.
macro_rules! declare {
    ($($key:ident: $section:ty,)*) => {
        keys! {
            /// Addresses to listen on.
            listen: Vec<String> = vec!["127.0.0.1:19193".into()],
            /// The URL at which phones reach the router, for links in messages.
            #[serde(deserialize_with = "BaseUrl::optional")]
            external_url: Option<String> = None,
            /// Whether muting alerts from a page needs a login, and a reload the token. Without
            /// this key they do not, and the router warns if other machines can reach it.
            login: Option<bool> = None,
            /// The URL of Prometheus, for the numbers on the page `/wall`.
            #[serde(deserialize_with = "BaseUrl::optional")]
            prometheus: Option<String> = None,
            /// Its password or token, and its certificate.
            prometheus_access: Access = Access::default(),
            /// The URLs of all Alertmanagers that send here, to find alerts whose start or end they
            /// did not report.
            #[serde(deserialize_with = "BaseUrl::list")]
            alertmanagers: Vec<String> = Vec::new(),
            /// Their password or token, and their certificate.
            alertmanager_access: Access = Access::default(),
            /// The directory of the journal. Keep it on another disk than the pool that is
            /// monitored.
            state_dir: PathBuf = "/var/lib/gjallarhorn-router".into(),
            /// The webhook endpoint: authentication and size limit.
            #[serde(alias = "intake")]
            endpoint: Endpoint = Endpoint::default(),
            /// Senders by name (`/v1/alertmanager/NAME`) that must send webhooks regularly.
            senders: BTreeMap<String, Sender> = BTreeMap::new(),
            $(
                #[doc = concat!("The targets of the kind `", stringify!($key), "`.")]
                $key: $section = Default::default(),
            )*
            /// Which alerts go to which targets; without it, all go to all.
            routes: RouteNode = RouteNode::default(),
            /// Which alerts explain which others, as in Alertmanager; without it the rules that are
            /// shipped with the alerts.
            inhibit_rules: Option<Vec<InhibitRule>> = None,
            /// When notifications are sent.
            timing: Timing = Timing::default(),
            /// How long the journal keeps its rows.
            #[serde(alias = "keep")]
            retention: Retention = Retention::default(),
            /// A request to an external monitoring service while everything works.
            heartbeat: Option<Heartbeat> = None,
            /// A second router on another machine.
            partner: Option<Partner> = None,
            /// Whether metrics whose labels have changed are served with those of the first release
            /// instead.
            old_metric_labels: bool = false,

            @newer
            /// Whether 👀 on a Discord message acknowledges its alerts, and 🔕 mutes them. Whoever
            /// can react can then mute.
            reactions: bool,
            /// The Discord and mail targets that get a silent report every Sunday.
            weekly_report: Vec<String>,
        }

        /// The flags of `setup` that the kinds of targets declare.
        #[derive(Clone, Debug, Default, clap::Args)]
        #[group(skip)]
        pub struct TargetFlags {
            $(
                /// Those of one kind.
                #[command(flatten)]
                pub $key: <$section as Kind>::Flags,
            )*
        }

        impl Config {
            /// The keys of the sections that name targets.
            pub(super) const KINDS: &[&str] = &[$(stringify!($key)),*];

            /// The sections that name targets, one for each kind.
            #[must_use]
            pub fn sections(&self) -> [&dyn Section; Config::KINDS.len()] {
                [$(&self.$key),*]
            }

            /// Lets each kind ask its questions.
            pub(crate) fn set_up_targets(&mut self, flags: &TargetFlags, setup: &mut Setup) -> anyhow::Result<()> {
                $(self.$key.set_up(&flags.$key, setup)?;)*
                Ok(())
            }

            /// What `setup` writes below the key of a kind, if anything.
            pub(super) fn kind_text(&self, key: &str) -> Option<String> {
                let text = match key { $(stringify!($key) => self.$key.text(),)* _ => return None };
                Some(text).filter(|text| !text.is_empty())
            }

            pub(super) fn copy_kind(&mut self, from: &Config, key: &str) {
                $(if key == stringify!($key) { self.$key.clone_from(&from.$key); })*
            }
        }
    };
}
targets::with_kinds!(declare);

impl Config {
    /// The names of the targets outside the router, with their sections.
    pub fn remote_targets(&self) -> impl Iterator<Item = (&str, &dyn Section)> {
        let remote = self
            .sections()
            .into_iter()
            .filter(|section| section.is_remote());
        remote.flat_map(|section| {
            section
                .targets()
                .into_iter()
                .map(move |(name, _)| (name, section))
        })
    }

    fn servers(&self) -> impl Iterator<Item = &Access> {
        let partner = self.partner.iter().map(|partner| &partner.access);
        [&self.prometheus_access, &self.alertmanager_access]
            .into_iter()
            .chain(partner)
    }

    /// Every file with a secret.
    #[must_use]
    pub fn secret_files(&self) -> Vec<&SecretFile> {
        let basic = self
            .endpoint
            .basic_auth
            .iter()
            .map(|basic| &basic.password_file);
        let targets = self.sections().into_iter().flat_map(Section::secret_files);
        let heartbeat = self.heartbeat.iter().map(|heartbeat| &heartbeat.url_file);
        let servers = self.servers().flat_map(Access::secret_files);
        self.endpoint
            .bearer_token_files
            .iter()
            .chain(basic)
            .chain(targets)
            .chain(heartbeat)
            .chain(servers)
            .collect()
    }

    /// Every file with an additional root certificate.
    #[must_use]
    pub fn certificate_files(&self) -> Vec<&Path> {
        let servers = self.servers().map(|access| &access.extra_root_file);
        let others = servers.chain(
            self.heartbeat
                .iter()
                .map(|heartbeat| &heartbeat.extra_root_file),
        );
        let targets = self
            .sections()
            .into_iter()
            .flat_map(Section::certificate_files);
        targets.chain(others.filter_map(Option::as_deref)).collect()
    }

    /// The files with the secrets of one target.
    pub(crate) fn secret_files_of(&self, target: &str) -> Vec<&SecretFile> {
        let section = self.remote_targets().find(|(name, _)| *name == target);
        section.map_or_else(Vec::new, |(_, section)| section.secret_files_of(target))
    }

    /// `None`: a reload applies every key.
    #[must_use]
    #[deprecated(since = "0.4.0", note = "a reload applies every key")]
    pub fn needs_restart(&self, _other: &Config) -> Option<&'static str> {
        None
    }
}

/// The webhook endpoint: authentication and size limit.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Endpoint {
    /// Files with a bearer token each; several, so that one can be rotated.
    pub bearer_token_files: Vec<SecretFile>,
    /// A user and a password.
    #[serde(alias = "basic")]
    pub basic_auth: Option<BasicAuth>,
    /// The largest webhook that is read.
    pub max_body: Size<1024, { 64 << 20 }>,
}

impl Default for Endpoint {
    fn default() -> Self {
        Endpoint {
            bearer_token_files: Vec::new(),
            basic_auth: None,
            max_body: Size::bytes(16 << 20),
        }
    }
}

/// What is expected of one sender.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Sender {
    /// Alert when no webhook arrived for this time. It must be longer than the sender's
    /// `repeat_interval`, unless a Watchdog alert is sent more often.
    pub silent_after: Option<Span<60, { 7 * DAY }>>,
    /// Alert when this project's Watchdog alert is missing, also if that of another project
    /// arrives. With `timing.watchdog_after` or `alertmanagers`, it is expected from the start.
    pub expect_rules: bool,
}

/// When notifications are sent.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Timing {
    /// The hours in which only critical alerts are sent. The rest follows when they end, in one
    /// message.
    pub quiet_hours: Hours,
    /// How often a firing alert is announced again.
    #[serde(deserialize_with = "reminder_or_time")]
    pub reminder: Reminder,
    /// After what time the first message about an alert is called late.
    pub late_after: Span<10, HOUR>,
    /// How long a new target collects the alerts that already fire, for one message.
    pub settle: Span<0, HOUR>,
    /// How long info alerts are collected for one message.
    pub info_every: Span<60, DAY>,
    /// If more new groups than this are waiting, they are sent in one message.
    pub storm: usize,
    /// When a message about the end of an alert is given up. A firing alert is kept until it is
    /// delivered.
    pub give_up_after: Span<HOUR, { 14 * DAY }>,
    /// After what time without a webhook about it an alert is unknown.
    pub forget_after: Span<HOUR, { 60 * DAY }>,
    /// How long the Watchdog alert may be missing once a sender has sent one. Without this key
    /// three times its usual interval, and at least ten minutes.
    pub watchdog_after: Option<Span<60, DAY>>,
}

impl Default for Timing {
    fn default() -> Self {
        Timing {
            quiet_hours: Hours(QuietHours {
                from: 22 * 3600,
                until: 7 * 3600,
            }),
            reminder: Reminder::default(),
            late_after: Span::seconds(2 * MINUTE),
            settle: Span::seconds(90),
            info_every: Span::seconds(HOUR),
            storm: 10,
            give_up_after: Span::seconds(DAY),
            forget_after: Span::seconds(5 * DAY),
            watchdog_after: None,
        }
    }
}

/// How often a firing alert is announced again, when the sender repeats it.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Reminder {
    /// Critical alerts.
    pub critical: Span<300, { 7 * DAY }>,
    /// Warnings.
    pub warning: Span<300, { 7 * DAY }>,
}

impl Default for Reminder {
    fn default() -> Self {
        Reminder {
            critical: Span::seconds(4 * HOUR),
            warning: Span::seconds(DAY),
        }
    }
}

/// Also reads the deprecated form, one time for both severities. An untagged enum would lose the
/// error messages.
fn reminder_or_time<'de, D: Deserializer<'de>>(input: D) -> Result<Reminder, D::Error> {
    struct Either;

    impl<'de> Visitor<'de> for Either {
        type Value = Reminder;

        fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
            out.write_str("times for `critical` and `warning`")
        }

        fn visit_unit<E: de::Error>(self) -> Result<Reminder, E> {
            Ok(Reminder::default())
        }

        fn visit_str<E: de::Error>(self, text: &str) -> Result<Reminder, E> {
            Span::deserialize(StrDeserializer::new(text)).map(|time| Reminder {
                critical: time,
                warning: time,
            })
        }

        fn visit_map<A: MapAccess<'de>>(self, keys: A) -> Result<Reminder, A::Error> {
            Reminder::deserialize(MapAccessDeserializer::new(keys))
        }
    }

    input.deserialize_any(Either)
}

/// How long the journal keeps its rows.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Retention {
    /// What happened to each alert.
    pub ledger: Span<DAY, { 3650 * DAY }>,
    /// The webhooks themselves.
    #[serde(alias = "raw")]
    pub webhooks: Span<HOUR, { 365 * DAY }>,
    /// The most the journal may hold; beyond it the oldest rows are deleted early.
    pub size: Size<{ 8 << 20 }, { 64 << 30 }>,
}

impl Default for Retention {
    fn default() -> Self {
        Retention {
            ledger: Span::seconds(90 * DAY),
            webhooks: Span::seconds(14 * DAY),
            size: Size::bytes(512 << 20),
        }
    }
}
