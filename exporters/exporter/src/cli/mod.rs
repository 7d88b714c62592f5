//! The command line: verbs, flags and the text of `--help`.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, CommandFactory as _, Parser, Subcommand};
use gjallarhorn_release::{Destination, VERSION, hide_unused_flags};
use gjallarhorn_service::config::{self, Span, config_file};
use gjallarhorn_service::log;

use crate::catalog;
use crate::registry;

pub(crate) mod job;

/// The configuration file that is read when none is named.
pub(crate) const DEFAULT_FILE: &str = "/etc/gjallarhorn/exporter.yaml";

const EXAMPLES: &str = "\
Examples:
  sudo gjallarhorn-exporter setup               set up the service on this host
  gjallarhorn-exporter                          serve all roles that this machine needs, on port 19134
  gjallarhorn-exporter --role zfs once          print the metrics of one role
  gjallarhorn-exporter check                    check the configuration file and what the roles find here
  gjallarhorn-exporter explain zfs              explain the state of the pools, where it is read, and which alerts use it
  gjallarhorn-exporter safe-to-stop --wait pi-2 wait until the cluster can do without this node
  sudo gjallarhorn-exporter discover backup     look for backups, and print the configuration that watches them
  gjallarhorn-exporter run --help               show how a backup job, such as rsync, reports its runs
  ln -s gjallarhorn-exporter zfs-exporter       a link with this name serves only the role zfs, on port 9134

Files:
  /etc/gjallarhorn/exporter.yaml
                           the configuration file (YAML), unless --config names another one. Every key is optional; without
                           a file the defaults apply
  STATE/roles.yaml         the roles that were seen on this machine; a missing one is reported. STATE is --state-dir, else
                           StateDirectory= of systemd, else /var/lib/gjallarhorn
  STATE/runs/TARGET        the last runs of a backup job, written by `run`

Exit codes: 0 success, 1 failure, 2 wrong flags or invalid configuration file; safe-to-stop: 0 yes, 1 no, 3 unknown;
run: that of the job.";

/// Prometheus exporter for ZFS pools, Raspberry Pis, hosts, backups and the quorum of MicroK8s.
#[derive(Debug, Parser)]
#[command(name = "gjallarhorn-exporter", version = VERSION, after_help = EXAMPLES)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) verb: Option<Verb>,
    #[command(flatten)]
    pub(crate) options: Options,
}

/// The definition of the command line.
#[must_use]
pub fn command() -> clap::Command {
    hide_unused_flags(Cli::command(), |verb| match verb {
        "serve" | "check" | "explain" | "setup" => {
            "config role web.listen-address web.config.file root state-dir log.level log.format"
        }
        "safe-to-stop" => {
            "config web.listen-address web.config.file root state-dir log.level log.format"
        }
        "once" | "discover" => "config role root state-dir log.level log.format",
        "record" => "config role root log.level log.format",
        "read-smart" => "config root log.level log.format",
        "run" => "config state-dir log.level log.format",
        "families" => "role",
        "own-state" => "state-dir",
        _ => "",
    })
}

/// Flags that every verb accepts. [`command`] says which verbs use them.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Common options")]
pub(crate) struct Options {
    /// Configuration file [default: /etc/gjallarhorn/exporter.yaml, if it exists]
    #[arg(long, value_name = "FILE", global = true)]
    pub(crate) config: Option<PathBuf>,
    /// Role to run; may be repeated [default: all that this machine needs]
    #[arg(long = "role", value_name = "ROLE", global = true, value_delimiter = ',', value_parser = registry::names())]
    pub(crate) roles: Vec<String>,
    /// `HOST:PORT` or `:PORT` to listen on; may be repeated [default: :19134, or the role's own
    /// port if it is alone]
    #[arg(long = "web.listen-address", value_name = "ADDRESS", global = true)]
    pub(crate) listen: Vec<String>,
    /// File with TLS certificate and users, as other exporters have it [default:
    /// /etc/gjallarhorn/web.yaml, if it exists]
    #[arg(long = "web.config.file", value_name = "FILE", global = true)]
    pub(crate) web_config: Option<PathBuf>,
    /// Directory with the /proc, /sys and /dev to read, such as those of the host in a container,
    /// or an archive of `record`
    #[arg(long, value_name = "FOLDER", default_value = "/", global = true)]
    pub(crate) root: PathBuf,
    /// Whether the root was an archive.
    #[arg(skip)]
    pub(crate) is_replay: bool,
    /// Directory for data that is kept over a restart [default: StateDirectory= of systemd, else
    /// /var/lib/gjallarhorn]
    #[arg(long, value_name = "FOLDER", global = true)]
    pub(crate) state_dir: Option<PathBuf>,
    /// Log this level and above: error, warn, info, debug or trace [default: info for serve,
    /// otherwise error]
    #[arg(long = "log.level", value_name = "LEVEL", global = true)]
    pub(crate) log_level: Option<log::Level>,
    /// Format of the log: logfmt or json
    #[arg(
        long = "log.format",
        value_name = "FORMAT",
        default_value = "logfmt",
        global = true
    )]
    pub(crate) log_format: log::Format,
}

impl Options {
    /// The configuration file: the one that `--config` names, otherwise [`DEFAULT_FILE`] if it
    /// exists.
    pub(crate) fn config_file(&self) -> Option<PathBuf> {
        config_file(self.config.as_deref(), Path::new(DEFAULT_FILE))
    }

    /// Whether `--role` selects this role. Without the flag, it selects all.
    pub(crate) fn selects(&self, role: &str) -> bool {
        self.roles.is_empty() || self.roles.iter().any(|named| named == role)
    }
}

/// Flags of `setup`.
#[derive(Clone, Debug, Args)]
pub(crate) struct SetupFlags {
    /// Ask nothing, for scripts. Backups are then only proposed
    #[arg(long)]
    pub(crate) yes: bool,
    /// Print the files and commands, and change nothing
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Remove everything that `setup` made
    #[arg(long)]
    pub(crate) undo: bool,
    /// Also enable gjallarhorn-smart.timer, as the package does
    #[arg(long, conflicts_with = "undo")]
    pub(crate) smart: bool,
    /// Also probe the gateway, DNS and the internet from this host
    #[arg(long, conflicts_with = "undo")]
    pub(crate) network: bool,
    /// Answer only these monitoring hosts, this host and the members of its cluster: names,
    /// addresses or networks; may be repeated
    #[arg(
        long,
        value_name = "HOST",
        value_delimiter = ',',
        conflicts_with = "undo"
    )]
    pub(crate) allow_from: Vec<String>,
}

/// Flags of `read-smart`.
#[derive(Clone, Copy, Debug, Args)]
pub(crate) struct SmartFlags {
    /// For a privileged container: change into --root, run the smartctl that is there, and repeat
    /// every 10 minutes
    #[arg(long)]
    pub(crate) container: bool,
}

/// What to do.
#[derive(Clone, Debug, Subcommand)]
pub(crate) enum Verb {
    /// Serve metrics to Prometheus; this is the default command
    Serve,
    /// Print the metrics once
    ///
    /// Every source is read once. With --output the file is replaced atomically, for the textfile
    /// collector of node_exporter.
    Once {
        /// Write to this file instead of standard output
        #[arg(long, value_name = "FILE")]
        output: Option<PathBuf>,
    },
    /// Check the configuration file, and whether the roles find what they expect
    ///
    /// Exit code 0 if everything is in order, 2 if the configuration file is invalid. It is 1 if an
    /// expected role finds nothing or may not read it, or if the installed service does not run
    /// with this file.
    Check,
    /// Show what each role finds on this machine
    ///
    /// `discover backup` looks for backups that are not watched yet: restic repositories, jobs of
    /// systemd and cron, ZFS snapshots, and those of a Kubernetes cluster. It prints the
    /// configuration that watches them. Run it as root: other users may not read every crontab.
    /// `discover house` does the same for the UPS and the internet connection.
    Discover {
        /// The role [default: every role]
        #[arg(value_name = "ROLE", value_parser = registry::names())]
        role: Option<String>,
    },
    /// List all metrics
    Families {
        /// Format of the list
        #[arg(long, value_enum, default_value_t)]
        format: catalog::Format,
    },
    /// Explain the state of a role: its values, their sources and age, and the alerts that use them
    Explain {
        /// The role [default: every role that runs here]
        #[arg(value_name = "ROLE", value_parser = registry::names())]
        role: Option<String>,
    },
    /// Report whether a node can be stopped without stopping the cluster
    ///
    /// Prints one sentence with the reason. Exit code 0 for yes, 1 for no, 3 if it is unknown. Asks
    /// the service on this machine; without a service, checks the members once. After one node is
    /// approved, other nodes are refused until that node has been down, or for five minutes at
    /// most.
    SafeToStop {
        /// The node: its host name, address or member id
        #[arg(value_name = "NODE")]
        node: String,
        /// Ask again every 5 s until the answer is yes
        #[arg(long)]
        wait: bool,
        /// How long to wait, such as 90s or 15m
        #[arg(long, value_name = "TIME", default_value = "30m", requires = "wait", value_parser = timeout)]
        timeout: Duration,
    },
    /// Set up the service on this host: the permissions that its roles need, and the backups to
    /// watch
    ///
    /// Shows what this host has and which permissions the service needs. After you confirm, writes
    /// a drop-in for the unit, adds backups to the configuration file, and restarts the service.
    /// Prints the scrape job for Prometheus. Can be run again at any time.
    Setup(SetupFlags),
    /// Read the health of the disks with smartctl, for the role smart; gjallarhorn-smart.timer runs
    /// this
    ///
    /// Needs root. Without smartctl it only lists the disks. Wakes no disk that is asleep. Writes
    /// /var/lib/gjallarhorn-smart/disks.json.
    ReadSmart(SmartFlags),
    /// Give the state directory to another user; the Helm chart runs this before the exporter
    #[command(hide = true)]
    OwnState {
        /// The id of the user and of the group
        #[arg(value_name = "ID")]
        id: u32,
    },
    /// Record what the roles zfs, pi and node read, for a bug report
    ///
    /// Writes an archive that --root replays on any machine, and says what is in it. Passwords,
    /// keys, arguments of programs and the machine-id are left out.
    Record {
        /// The archive to create
        #[arg(value_name = "FILE", default_value = "gjallarhorn-recording.tar.gz")]
        file: PathBuf,
    },
    /// Run a backup job and record how it ended, for a backup that leaves no trace of its own
    Run(job::Job),
    /// Write the alert rules for Prometheus to a directory
    #[command(mut_arg("plain", |flag| flag.hide(false)))]
    Rules(Destination),
    /// Write the dashboards for Grafana to a directory
    Dashboards(Destination),
    /// Print the JSON Schema of the configuration file, for an editor
    Schema,
    /// Print the completion script of a shell
    Completions {
        /// The shell
        #[arg(value_enum)]
        shell: clap_complete::Shell,
    },
    /// Print the manual page
    Man,
}

/// Reads a time as in the configuration file.
fn timeout(text: &str) -> Result<Duration, String> {
    let span = config::parse::<Span<1, 86_400>>("--timeout", text);
    span.map(Span::get)
        .map_err(|_| "expected a time from 1s to 24h, such as 90s or 15m".to_owned())
}

#[cfg(test)]
mod tests {
    use clap::FromArgMatches as _;

    use super::*;

    fn flags_in_help(verb: &str) -> String {
        let words = ["exporter"]
            .into_iter()
            .chain(verb.split(' '))
            .chain(["-h"]);
        let help = command()
            .try_get_matches_from(words)
            .unwrap_err()
            .to_string();
        let firsts = help
            .lines()
            .filter_map(|line| line.split_whitespace().next());
        let mut flags: Vec<_> = firsts.filter_map(|word| word.strip_prefix("--")).collect();
        flags.sort_unstable();
        flags.join(" ")
    }

    #[test]
    fn the_help_of_a_verb_has_only_the_flags_that_it_uses() {
        for (verb, flags) in [
            ("rules", "force plain router-url"),
            ("schema", ""),
            ("families", "format role"),
            ("read-smart", "config container log.format log.level root"),
        ] {
            assert_eq!(flags_in_help(verb), flags, "{verb}");
        }
    }

    #[test]
    fn serve_shows_all_common_flags() {
        let program = command();
        let mut all: Vec<_> = program
            .get_arguments()
            .filter_map(clap::Arg::get_long)
            .collect();
        all.sort_unstable();
        assert_eq!(flags_in_help("serve"), all.join(" "));
    }

    #[test]
    fn a_common_flag_is_accepted_on_either_side_of_any_verb() {
        for verb in ["serve", "check", "families", "rules out", "man"] {
            for line in [
                format!("exporter --state-dir /a --log.format json {verb}"),
                format!("exporter {verb} --state-dir /a --log.format json"),
            ] {
                let matches = command().try_get_matches_from(line.split(' ')).unwrap();
                let options = Cli::from_arg_matches(&matches).unwrap().options;
                assert_eq!(
                    (options.state_dir, options.log_format),
                    (Some("/a".into()), "json".parse().unwrap()),
                    "{line}"
                );
            }
        }
    }
}
