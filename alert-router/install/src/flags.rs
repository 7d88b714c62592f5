//! The flags of all commands, and those of `alerts`, `check` and `setup`. The comments are their
//! help.

use std::path::{self, Path, PathBuf};

use clap::builder::{PathBufValueParser, TypedValueParser as _};
use clap::{Args, Subcommand};
use gjallarhorn_daemon::config::TargetFlags;
use gjallarhorn_daemon::config::source::{DEFAULT_FILE, Overrides, Source};
use gjallarhorn_service::log;

/// Flags that every verb accepts. Its help shows those that it uses.
#[derive(Clone, Debug, Default, Args)]
#[command(next_help_heading = "Common options")]
pub struct Options {
    /// Configuration file [default: /etc/gjallarhorn/router.yaml, if it exists]
    #[arg(long, value_name = "FILE", global = true)]
    #[arg(value_parser = PathBufValueParser::new().map(|typed| spelt_as(typed, DEFAULT_FILE.as_ref())))]
    pub config: Option<PathBuf>,
    /// `HOST:PORT` at which the router listens, instead of the file's `listen`; may be repeated
    #[arg(long = "web.listen-address", value_name = "ADDRESS", global = true)]
    pub listen: Vec<String>,
    /// File with TLS certificate and users, as other exporters have it [default:
    /// /etc/gjallarhorn/web.yaml, if it exists]
    #[arg(long = "web.config.file", value_name = "FILE", global = true)]
    pub web_config: Option<PathBuf>,
    /// Directory of the journal, instead of the file's `state_dir`
    #[arg(long, value_name = "FOLDER", global = true)]
    pub state_dir: Option<PathBuf>,
    /// Listen beyond this machine without a token or password: anyone who reaches the address can
    /// ring your phone
    #[arg(long, global = true)]
    pub allow_unauthenticated: bool,
    /// Log this level and above: error, warn, info, debug or trace [default: info]
    #[arg(long = "log.level", value_name = "LEVEL", global = true)]
    pub log_level: Option<log::Level>,
    /// Format of the log: logfmt or json
    #[arg(
        long = "log.format",
        value_name = "FORMAT",
        default_value = "logfmt",
        global = true
    )]
    pub log_format: log::Format,
}

impl Options {
    /// Where the configuration stands, with the flags above it.
    #[must_use]
    pub fn source(&self) -> Source {
        Source {
            path: self.config.clone(),
            overrides: Overrides {
                listen: self.listen.clone(),
                state_dir: self.state_dir.clone(),
            },
            allow_unauthenticated: self.allow_unauthenticated,
        }
    }
}

/// `usual` if the typed path leads there, because commands know the service's file by its path.
fn spelt_as(typed: PathBuf, usual: &Path) -> PathBuf {
    let folder = |file: &Path| path::absolute(file).ok()?.parent()?.canonicalize().ok();
    let is_usual = typed.file_name() == usual.file_name()
        && folder(&typed).is_some_and(|typed| Some(typed) == folder(usual));
    if is_usual { usual.to_owned() } else { typed }
}

/// Flags of `alerts`.
#[derive(Clone, Debug, Default, Args)]
pub struct AlertsOptions {
    /// What to do instead of listing them.
    #[command(subcommand)]
    pub verb: Option<AlertsVerb>,
    /// File with the alert settings [default: alerts.yaml beside the configuration file, if it
    /// exists]
    #[arg(long, value_name = "FILE", global = true)]
    pub settings: Option<PathBuf>,
    /// Prometheus, such as http://127.0.0.1:9090: does it have these rules, and know the hosts,
    /// pools and backups that the settings name? [default: the configuration's `prometheus`]
    #[arg(long, value_name = "URL", global = true)]
    pub prometheus: Option<String>,
}

/// What `alerts` does instead of listing them.
#[derive(Clone, Debug, Subcommand)]
pub enum AlertsVerb {
    /// Write the rules for the settings, check them with promtool, and reload Prometheus
    ///
    /// An invalid file changes nothing.
    Apply {
        /// Directory from which Prometheus loads *.yaml; created if it does not exist
        #[arg(value_name = "FOLDER", default_value = crate::alerts::FOLDER)]
        folder: PathBuf,
        /// Replace files of the same names that this command has not written
        #[arg(long)]
        force: bool,
    },
    /// Print the JSON Schema of the settings, for an editor
    Schema,
}

/// Flags of `check`.
#[derive(Clone, Debug, Default, Args)]
pub struct CheckOptions {
    /// Check only the file, the state directory and the secrets; open no connection
    #[arg(long, conflicts_with_all = ["prometheus", "alertmanager"])]
    pub offline: bool,
    /// Prometheus, such as http://127.0.0.1:9090: does it scrape every exporter once, and are the
    /// rules loaded? [default: the configuration's `prometheus`]
    #[arg(long, value_name = "URL")]
    pub prometheus: Option<String>,
    /// Alertmanager, such as http://127.0.0.1:9093: does it send every alert to this router, and
    /// only once?
    #[arg(long, value_name = "URL")]
    pub alertmanager: Option<String>,
}

/// Flags of `setup`.
#[derive(Clone, Debug, Default, Args)]
pub struct SetupOptions {
    /// Hosts to add, each with a running exporter: NAME, NAME:PORT, or NAME=ADDRESS if the name
    /// does not resolve
    #[arg(value_name = "HOST", value_delimiter = ',')]
    pub hosts: Vec<String>,
    /// Have Prometheus scrape an application, such as loki=odin:3100; may be repeated
    #[arg(long, value_name = "NAME=HOST:PORT")]
    pub scrape: Vec<String>,
    /// Stop monitoring this host or application, or with HOST:19137 or HOST:19138 only that
    /// exporter; may be repeated
    #[arg(long, value_name = "HOST", value_delimiter = ',')]
    pub remove: Vec<String>,
    /// Add the hosts and applications although they do not answer now, or only with TLS or a
    /// password
    #[arg(long)]
    pub skip_check: bool,
    /// URL at which your phone reaches this router, for the buttons in a message [default: by this
    /// machine's address]
    #[arg(long, value_name = "URL")]
    pub external_url: Option<String>,
    /// A second machine that monitors the same hosts, and sends the alerts that this machine does
    /// not. Set up this machine first
    #[arg(long, value_name = "HOST")]
    pub partner: Option<String>,
    /// This is the second machine, and --partner names the first
    #[arg(long, requires = "partner")]
    pub standby: bool,
    /// File with the token of the partner
    #[arg(long, value_name = "FILE", requires = "partner")]
    pub token_file: Option<PathBuf>,
    /// Only report when the router on HOST stops answering; needs no Prometheus here
    #[arg(long, value_name = "HOST", conflicts_with_all = ["hosts", "scrape", "remove", "partner"])]
    pub witness: Option<String>,
    /// The flags of each kind of target.
    #[command(flatten)]
    pub targets: TargetFlags,
    /// File with the bot token of an application in Discord, for /house, /alert, /maintenance and
    /// /explain
    #[arg(long, value_name = "FILE")]
    pub discord_token_file: Option<PathBuf>,
    /// File with the URL of a heartbeat service. The router requests it every minute, and the
    /// service alerts you when the requests stop
    #[arg(long, value_name = "FILE")]
    pub heartbeat_url_file: Option<PathBuf>,
    /// Ask nothing: set up what the flags say
    #[arg(long)]
    pub yes: bool,
    /// Print the files and commands, with secrets left out, and change nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Remove what `setup` has written; what you changed yourself stays
    #[arg(long)]
    pub undo: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_file_of_the_service_is_known_by_any_path() {
        let usual = path::absolute("router.yaml").unwrap();
        for typed in ["router.yaml", "./router.yaml", "src/../router.yaml"] {
            assert_eq!(spelt_as(typed.into(), &usual), usual);
        }
        for other in ["other.yaml", "src/router.yaml", "gone/router.yaml"] {
            assert_eq!(spelt_as(other.into(), &usual), Path::new(other));
        }
    }
}
