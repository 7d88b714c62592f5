//! The configuration with the keys of 0.2.0, and the functions that look only at it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use gjallarhorn_engine::{MatcherError, Policy, Zone};
use gjallarhorn_service::config::parse;
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use crate::config::edit::{Edited, change, without_sections_of_setup};
use crate::config::file::Config as Current;
use crate::config::{
    self, Access, Complaint, Endpoint, Heartbeat, InhibitRule, Partner, Retention, RouteNode,
    Sender, Timing,
};
use crate::targets::Section;
use crate::targets::discord::Discord;
use crate::targets::mail::Mail;
use crate::targets::ntfy::Ntfy;
use crate::targets::preview::Preview;
use crate::targets::slack::Slack;
use crate::targets::telegram::Telegram;

/// Declares [`Config`], and converts between it and the current type.
macro_rules! keys {
    ($($key:ident: $type:ty,)*) => {
        /// The configuration, without the keys that are newer than 0.2.0.
        #[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
        #[serde(from = "Current")]
        pub struct Config {
            $(
                /// The key of this name.
                pub $key: $type,
            )*
        }

        impl From<Current> for Config {
            fn from(config: Current) -> Self {
                Config { $($key: config.$key,)* }
            }
        }

        impl Config {
            /// The current type, with the other keys of `rest`.
            pub(super) fn with(&self, rest: Current) -> Current {
                let config = self.clone();
                Current { $($key: config.$key,)* ..rest }
            }
        }
    };
}

keys! {
    listen: Vec<String>,
    external_url: Option<String>,
    login: Option<bool>,
    prometheus: Option<String>,
    prometheus_access: Access,
    alertmanagers: Vec<String>,
    alertmanager_access: Access,
    state_dir: PathBuf,
    endpoint: Endpoint,
    senders: BTreeMap<String, Sender>,
    discord: BTreeMap<String, Discord>,
    mail: Option<Mail>,
    ntfy: BTreeMap<String, Ntfy>,
    slack: BTreeMap<String, Slack>,
    telegram: BTreeMap<String, Telegram>,
    preview: Preview,
    routes: RouteNode,
    inhibit_rules: Option<Vec<InhibitRule>>,
    timing: Timing,
    retention: Retention,
    heartbeat: Option<Heartbeat>,
    partner: Option<Partner>,
    old_metric_labels: bool,
}

impl Default for Config {
    fn default() -> Self {
        Current::default().into()
    }
}

impl Config {
    pub(super) fn current(&self) -> Current {
        self.with(Current::default())
    }

    /// The sections that name targets, one for each kind.
    #[must_use]
    pub fn sections(&self) -> [&dyn Section; 6] {
        [
            &self.discord,
            &self.mail,
            &self.ntfy,
            &self.slack,
            &self.telegram,
            &self.preview,
        ]
    }

    // The next methods return references into this value, so they cannot use a converted copy.

    /// The names of the targets outside the router, with their sections.
    pub fn remote_targets(&self) -> impl Iterator<Item = (&str, &dyn Section)> {
        crate::targets::remote(self.sections())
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
        let targets = self.sections().into_iter().flat_map(Section::secret_files);
        let heartbeat = self.heartbeat.iter().map(|heartbeat| &heartbeat.url_file);
        let servers = self.servers().flat_map(Access::secret_files);
        self.endpoint
            .secret_files()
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

    /// `None`: a reload applies every key.
    #[must_use]
    pub fn needs_restart(&self, _other: &Config) -> Option<&'static str> {
        None
    }
}

/// Everything wrong with `config`, in the order of the file; empty if it can be used.
#[must_use]
pub fn check(config: &Config, allow_unauthenticated: bool) -> Vec<Complaint> {
    config::complaints(&config.current(), allow_unauthenticated)
}

/// The engine's policy. It fails for a condition that cannot be read.
pub fn policy(config: &Config, zone: Zone) -> Result<Policy, MatcherError> {
    config::for_engine(&config.current(), zone)
}

/// Changes `text`, which contains the configuration `old`, so that it contains `new`.
#[must_use]
pub fn edit(text: &str, old: &Config, new: &Config) -> Edited {
    // The text may have newer keys, which must stay.
    let written: Current = parse("", text).unwrap_or_default();
    change(text, &old.with(written.clone()), &new.with(written))
}

/// `old` without the sections whose text in `text` is still the one that `setup` writes.
#[must_use]
pub fn without_own_sections(text: &str, old: &Config) -> Config {
    without_sections_of_setup(text, &old.current()).into()
}
