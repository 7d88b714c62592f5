//! The top-level keys of the configuration file and their defaults. A test compares
//! `router.example.yaml` with them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use gjallarhorn_service::Failure;
use gjallarhorn_service::config::BaseUrl;
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use super::discord_commands::token_of_chart;
use super::{
    Access, DiscordCommands, Endpoint, Heartbeat, InhibitRule, Partner, PartnerRole, Retention,
    RouteNode, Sender, Timing,
};
use crate::names::{is_this_machine, local_address};
use crate::secrets::{Credentials, Shape};
use crate::targets::discord::Discord;
use crate::targets::mail::Mail;
use crate::targets::ntfy::Ntfy;
use crate::targets::preview::Preview;
use crate::targets::setup::{Kind, Setup};
use crate::targets::slack::Slack;
use crate::targets::telegram::Telegram;
use crate::targets::{self, Section};

/// The whole file. With an empty one the router listens on the loopback address and shows
/// all messages on its preview page.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Config {
    /// Addresses to listen on.
    pub listen: Vec<String>,
    /// The URL at which phones reach the router, for links in messages.
    #[serde(deserialize_with = "BaseUrl::optional")]
    pub external_url: Option<String>,
    /// `false` lets everybody who reaches the router mute alerts and reload it. Otherwise a
    /// page needs a login for that, and a script the token.
    pub login: Option<bool>,
    /// The URL of Prometheus, for the numbers on the page `/wall`.
    #[serde(deserialize_with = "BaseUrl::optional")]
    pub prometheus: Option<String>,
    /// Its password or token, and its certificate.
    pub prometheus_access: Access,
    /// The URLs of all Alertmanagers that send here, to find alerts whose start or end they
    /// did not report.
    #[serde(deserialize_with = "BaseUrl::list")]
    pub alertmanagers: Vec<String>,
    /// Their password or token, and their certificate.
    pub alertmanager_access: Access,
    /// The directory of the journal. Keep it on another disk than the pool that is
    /// monitored.
    pub state_dir: PathBuf,
    /// The webhook endpoint: authentication and size limit.
    pub endpoint: Endpoint,
    /// Senders by name (`/v1/alertmanager/NAME`) that must send webhooks regularly.
    pub senders: BTreeMap<String, Sender>,
    /// The targets of the kind `discord`.
    pub discord: BTreeMap<String, Discord>,
    /// The targets of the kind `mail`.
    pub mail: Option<Mail>,
    /// The targets of the kind `ntfy`.
    pub ntfy: BTreeMap<String, Ntfy>,
    /// The targets of the kind `slack`.
    pub slack: BTreeMap<String, Slack>,
    /// The targets of the kind `telegram`.
    pub telegram: BTreeMap<String, Telegram>,
    /// The targets of the kind `preview`.
    pub preview: Preview,
    /// Which alerts go to which targets; without it, all go to all.
    pub routes: RouteNode,
    /// Which alerts explain which others, as in Alertmanager; without it the rules that are
    /// shipped with the alerts.
    pub inhibit_rules: Option<Vec<InhibitRule>>,
    /// When notifications are sent.
    pub timing: Timing,
    /// How long the journal keeps its rows.
    pub retention: Retention,
    /// A request to an external monitoring service while everything works.
    pub heartbeat: Option<Heartbeat>,
    /// A second router on another machine.
    pub partner: Option<Partner>,
    /// Whether 👀 on a Discord message acknowledges its alerts, and 🔕 mutes them. Whoever
    /// can react can then mute.
    pub reactions: bool,
    /// The commands `/house`, `/alert`, `/maintenance` and `/explain` in Discord.
    pub discord_commands: Option<DiscordCommands>,
    /// The Discord and mail targets that get a silent report every Sunday.
    pub weekly_report: Vec<String>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            listen: vec!["127.0.0.1:19193".into()],
            external_url: None,
            login: None,
            prometheus: None,
            prometheus_access: Access::default(),
            alertmanagers: Vec::new(),
            alertmanager_access: Access::default(),
            state_dir: "/var/lib/gjallarhorn-router".into(),
            endpoint: Endpoint::default(),
            senders: BTreeMap::new(),
            discord: BTreeMap::new(),
            mail: None,
            ntfy: BTreeMap::new(),
            slack: BTreeMap::new(),
            telegram: BTreeMap::new(),
            preview: Preview::default(),
            routes: RouteNode::default(),
            inhibit_rules: None,
            timing: Timing::default(),
            retention: Retention::default(),
            heartbeat: None,
            partner: None,
            reactions: false,
            discord_commands: None,
            weekly_report: Vec::new(),
        }
    }
}

impl Config {
    /// The names of the targets outside the router, with their sections.
    pub fn remote_targets(&self) -> impl Iterator<Item = (&str, &dyn Section)> {
        targets::remote(self.sections())
    }

    fn servers(&self) -> impl Iterator<Item = &Access> {
        let partner = self.partner.iter().map(|partner| &partner.access);
        [&self.prometheus_access, &self.alertmanager_access]
            .into_iter()
            .chain(partner)
    }

    /// The section `discord_commands`. With the chart, a token in its Secret needs no section.
    pub fn commands(&self) -> Option<DiscordCommands> {
        let of_chart = || token_of_chart().map(|_| DiscordCommands::default());
        self.discord_commands.clone().or_else(of_chart)
    }

    /// Every file with a secret, also the token of the commands, without which the router runs.
    pub fn all_secret_files(&self) -> Vec<SecretFile> {
        let needed = self.secret_files().into_iter().cloned();
        let token = self
            .discord_commands
            .iter()
            .map(DiscordCommands::token_file);
        needed.chain(token).collect()
    }

    /// Every file with a secret that the router needs.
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
    pub fn certificate_files(&self) -> Vec<&Path> {
        let servers = self.servers().map(|access| &access.extra_root_file);
        let others = servers.chain(
            self.heartbeat
                .iter()
                .map(|heartbeat| &heartbeat.extra_root_file),
        );
        let others = others.chain(self.discord_commands.iter().map(|one| &one.extra_root_file));
        let targets = self
            .sections()
            .into_iter()
            .flat_map(Section::certificate_files);
        targets.chain(others.filter_map(Option::as_deref)).collect()
    }

    /// Reads all those secrets and certificates. Blocks.
    pub fn credentials(&self) -> Result<Credentials, Failure> {
        Credentials::read(&self.secret_files(), &self.certificate_files())
    }

    /// What the secrets of the targets must look like.
    pub(crate) fn shapes(&self) -> Vec<(SecretFile, Shape)> {
        let shapes = self.sections().into_iter().flat_map(Section::shapes);
        shapes.map(|(file, shape)| (file.clone(), shape)).collect()
    }

    /// The files with the secrets of one target.
    pub(crate) fn secret_files_of(&self, target: &str) -> Vec<&SecretFile> {
        let section = self.remote_targets().find(|(name, _)| *name == target);
        section.map_or_else(Vec::new, |(_, section)| section.secret_files_of(target))
    }

    /// The other router of a pair. A witness has none.
    pub fn pair(&self) -> Option<&Partner> {
        self.partner
            .as_ref()
            .filter(|partner| partner.role != PartnerRole::Witness)
    }

    /// Whether muting and reloading need a proof.
    pub fn needs_login(&self) -> bool {
        self.login != Some(false)
    }

    /// Whether the router listens for other machines.
    pub fn is_open(&self) -> bool {
        let is_local = |address: &String| {
            address
                .rsplit_once(':')
                .is_some_and(|(host, _)| is_this_machine(host))
        };
        !self.listen.iter().all(is_local)
    }

    /// Whether other machines reach the router, directly or through a proxy.
    pub fn is_reachable(&self) -> bool {
        self.is_open() || self.external_url.is_some()
    }

    /// The address and port at which the router can be reached on this machine.
    pub fn local_address(&self) -> String {
        let address = self
            .listen
            .first()
            .map_or("127.0.0.1:19193", String::as_str);
        let (host, port) = address.rsplit_once(':').unwrap_or((address, "19193"));
        local_address(host, port)
    }
}

/// Declares what has a part for each kind of target.
macro_rules! for_each_kind {
    ($($key:ident: $section:ty,)*) => {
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
            pub fn sections(&self) -> [&dyn Section; Config::KINDS.len()] {
                [$(&self.$key),*]
            }

            /// Lets each kind ask its questions.
            pub fn set_up_targets(&mut self, flags: &TargetFlags, setup: &mut Setup) -> anyhow::Result<()> {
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
targets::with_kinds!(for_each_kind);
