//! The command line with the verbs of 0.2.0, and the parts of verbs that take the released
//! [`Config`].

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Result;
use clap::error::ErrorKind;
use clap::{ArgMatches, FromArgMatches, Parser, Subcommand};
use gjallarhorn_client::{Client, Method};
use gjallarhorn_release::{Destination, VERSION};

use super::config::Config;
use crate::alerts::remark::Remark;
use crate::alerts::{self, prometheus, review};
use crate::api::Api;
use crate::arrivals::Report;
use crate::serve::reload::Source;
use crate::verbs::cli::{
    AlertsOptions, CheckOptions, Command, EXAMPLES, Medium, Options, SetupOptions,
};
use crate::verbs::{self, local, send_test};

/// Receives alerts from Alertmanager and sends them to Discord, mail, ntfy, Slack and Telegram,
/// without losing one.
#[derive(Debug, Parser)]
#[command(name = "gjallarhorn-router", version = VERSION, after_help = EXAMPLES, max_term_width = 100)]
pub struct Cli {
    /// What to do.
    #[command(subcommand)]
    pub verb: Option<Verb>,
    /// Flags of every verb.
    #[command(flatten)]
    pub options: Options,
}

/// Declares [`Verb`], and converts between it and the current type.
macro_rules! verbs {
    ($($verb:ident $(($flags:ident: $flags_type:ty))? $({ $($field:ident: $type:ty),* })?,)*) => {
        /// What to do. `--help` describes the verbs.
        #[derive(Clone, Debug)]
        #[expect(missing_docs, reason = "the current type has them")]
        #[expect(clippy::large_enum_variant, reason = "a process has one")]
        pub enum Verb {
            $($verb $(($flags_type))? $({ $($field: $type),* })?,)*
        }

        impl From<Verb> for Command {
            fn from(verb: Verb) -> Self {
                match verb {
                    $(Verb::$verb $(($flags))? $({ $($field),* })? => Self::$verb $(($flags))? $({ $($field),* })?,)*
                }
            }
        }

        impl TryFrom<Command> for Verb {
            type Error = clap::Error;

            fn try_from(command: Command) -> Result<Self, clap::Error> {
                match command {
                    $(Command::$verb $(($flags))? $({ $($field),* })? => Ok(Self::$verb $(($flags))? $({ $($field),* })?),)*
                    _ => Err(clap::Error::new(ErrorKind::InvalidSubcommand)),
                }
            }
        }
    };
}

verbs! {
    Serve,
    Setup(flags: SetupOptions),
    Check(flags: CheckOptions),
    Explain { what: Option<String> },
    History { days: u16 },
    Maintenance { host: String, time: String },
    Close { what: Vec<String>, all: bool },
    Login,
    Render { fixture: PathBuf, target: Medium, source: String },
    SendTest { targets: Vec<String> },
    Alerts(flags: AlertsOptions),
    Rules(to: Destination),
    Dashboards(to: Destination),
    Schema,
    Completions { shell: clap_complete::Shell },
    Man,
}

impl FromArgMatches for Verb {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        Command::from_arg_matches(matches)?.try_into()
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        let mut command = Command::from(self.clone());
        command.update_from_arg_matches(matches)?;
        *self = command.try_into()?;
        Ok(())
    }
}

impl Subcommand for Verb {
    fn augment_subcommands(command: clap::Command) -> clap::Command {
        Command::augment_subcommands(command)
    }

    fn augment_subcommands_for_update(command: clap::Command) -> clap::Command {
        Command::augment_subcommands_for_update(command)
    }

    fn has_subcommand(name: &str) -> bool {
        Command::has_subcommand(name)
    }
}

/// Does what was asked. [`verbs::run_matches`] knows all verbs.
#[must_use]
pub fn run(cli: Cli) -> ExitCode {
    verbs::run_command(cli.verb.map(Command::from), cli.options)
}

/// Reads the configuration. `None` if it is invalid, after printing why.
#[must_use]
pub fn read(source: &Source) -> Option<Config> {
    verbs::read_config(source).map(Config::from)
}

/// The URL of the router on this machine, and a client for it.
pub fn connect(web_config: Option<&Path>, config: &Config) -> Result<(Client, String)> {
    local::client(web_config, &config.current())
}

/// Sends a request to the running router, and returns the answer.
pub async fn ask(
    web_config: Option<&Path>,
    config: &Config,
    method: Method,
    path: &str,
) -> Result<String> {
    local::answer(web_config, &config.current(), method, path).await
}

/// Asks the running router which webhooks have arrived.
pub async fn senders(web_config: Option<&Path>, config: &Config) -> Result<Report> {
    local::arrivals(web_config, &config.current()).await
}

/// The address and port at which the router can be reached on this machine.
#[must_use]
pub fn address(config: &Config) -> String {
    config.current().local_address()
}

/// Route and receiver for this router, as Alertmanager needs them.
#[must_use]
pub fn receiver(config: &Config) -> String {
    verbs::receiver::route_and_receiver(&config.current())
}

/// Sends a message of each severity to the `wanted` targets, or to all. Returns how many were not
/// delivered.
pub async fn send(config: &Config, wanted: &[String]) -> Result<usize> {
    send_test::send_tests(&config.current(), wanted).await
}

/// A client for the Prometheus at `url`.
pub fn connect_prometheus(url: &str, config: &Config) -> Result<Api> {
    prometheus::api_at(url, &config.current())
}

/// All remarks about the alert settings.
pub async fn all(
    source: &alerts::Source,
    url: Option<&String>,
    config: &Config,
) -> Result<Vec<Remark>> {
    review::remarks(source, url, &config.current()).await
}
