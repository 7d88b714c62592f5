//! Verbs and flags, and what `--help` says. Nothing is done here.

use std::path::PathBuf;

use clap::{CommandFactory as _, Parser, Subcommand, ValueEnum};
use gjallarhorn_install::flags::{AlertsOptions, CheckOptions, Options, SetupOptions};
use gjallarhorn_release::{Destination, VERSION, hide_unused_flags};

pub(crate) const EXAMPLES: &str = "\
Examples:
  gjallarhorn-router                                  receive alerts on 127.0.0.1:19193 and send them to the targets
  sudo gjallarhorn-router setup odin pi-2 pi-3        monitor these hosts from this machine: sets up Prometheus,
                                                      Alertmanager and the router, and sends a test alert to your phone
  sudo gjallarhorn-router setup                       only the router: asks for each kind of target, and rings your phone
  gjallarhorn-router check                            is the configuration good, does Discord know the webhook, does the
                                                      mail server accept the login? Sends nothing
  gjallarhorn-router check --prometheus http://127.0.0.1:9090 --alertmanager http://127.0.0.1:9093
                                                      and will every alert get from the exporters to this router?
  sudo gjallarhorn-router status                      what is wrong, which data has no copy, and what has changed
  gjallarhorn-router alerts                           all alerts with their thresholds, waiting times and severities
  sudo gjallarhorn-router alerts apply                use what you have changed in /etc/gjallarhorn/alerts.yaml
  gjallarhorn-router send-test                        one message of each severity, by the routes: did it ring?
  sudo gjallarhorn-router explain odin tank           why it rang or did not, and what is pending
  gjallarhorn-router explain                          what is held, what went wrong
  gjallarhorn-router history                          which alerts fired in the last seven days, and which most often
  sudo gjallarhorn-router maintenance odin 30m        no messages about odin while you work on it
  sudo gjallarhorn-router close odin usb              the pool usb was removed on purpose: close its unknown alert
  sudo gjallarhorn-router login                       a code that lets a phone or the display on the wall mute alerts
  gjallarhorn-router render alert.json --target line  what a phone would show of a webhook

Files:
  /etc/gjallarhorn/router.yaml
                         the configuration, or the file named by --config: YAML, every key is optional, an unknown key is
                         refused; without a file the defaults apply, and alerts appear on http://127.0.0.1:19193/preview
  /etc/gjallarhorn/alerts.yaml
                         your thresholds, and the alerts that are off or on; its rules are in /var/lib/gjallarhorn-rules
  STATE/journal.db       webhooks, decisions and attempts (STATE is --state-dir, else the file's state_dir, else
                         /var/lib/gjallarhorn-router)

Exit codes: 0 done, 1 something failed, 2 wrong flags or a bad configuration file.";

/// Receives alerts from Alertmanager and sends them to Discord, mail, ntfy, Slack and Telegram,
/// without losing one.
#[derive(Debug, Parser)]
#[command(name = "gjallarhorn-router", version = VERSION, after_help = EXAMPLES, max_term_width = 100)]
pub(crate) struct CommandLine {
    /// What to do.
    #[command(subcommand)]
    pub(crate) verb: Option<Command>,
    /// Flags of every verb.
    #[command(flatten)]
    pub(crate) options: Options,
}

/// What to do.
#[derive(Clone, Debug, Subcommand)]
#[expect(clippy::large_enum_variant, reason = "a process has one")]
pub(crate) enum Command {
    /// Receive alerts and send them to the targets; this is also what runs without a command
    Serve,
    /// Set up this machine to monitor the hosts that you name, and send a test alert. Without
    /// hosts, set up only the router
    ///
    /// With hosts, it checks their exporters, offers to install Prometheus and Alertmanager, and
    /// configures them, the router and Grafana. It shows each change before it makes it. Then a
    /// test alert goes from Prometheus to your phone.
    ///
    /// Without hosts, it asks for each kind of target, writes /etc/gjallarhorn/router.yaml and the
    /// files with the secrets beside it, restarts the service, and prints what Alertmanager needs.
    ///
    /// Run it again to change something: what you wrote yourself is kept. A flag answers a question
    /// beforehand. Secrets are read from files, because other users can see the flags of a program.
    Setup(SetupOptions),
    /// Check the configuration, the state directory and every secret, and connect to every target
    ///
    /// Nothing is sent. With the URLs of Prometheus and Alertmanager it also finds the usual
    /// mistakes there, prints the lines that correct them, and asks the running router whether
    /// their Watchdog alert arrives. It may wait two minutes for that. A step that it cannot verify
    /// is reported as "not checked". Exit code 0 if nothing failed, 1 if something did, 2 if the
    /// file is bad.
    Check(CheckOptions),
    /// Show what is wrong, which data has no copy, when each pool is full, what changed this week,
    /// and the hosts with their versions
    ///
    /// Asks the router on this machine, so run it with sudo. Exit code 0 if the router answers and
    /// runs with the file, even while alerts are open.
    Status {
        /// Print JSON
        #[arg(long)]
        json: bool,
        /// Print the JSON Schema of that, and ask no router
        #[arg(long, conflicts_with = "json")]
        schema: bool,
    },
    /// Say why an alert rang or did not: when it fired, what held it, and what was sent
    ///
    /// Tells the story of each open alert that has all the words, or else of the last one. It also
    /// lists what is pending in Prometheus, and what Alertmanager has not sent. Only the running
    /// router knows what holds an alert now, so run it with sudo. The rest is read from the
    /// journal, which may be 10 seconds behind. Exit code 1 if no alert has the words.
    Explain {
        /// Words of a message, such as a host, a pool or a website; or an alertname, a fingerprint,
        /// an id from `status --json`, or the delivery id at the end of a message [default: what
        /// went wrong lately]
        what: Vec<String>,
    },
    /// List the alerts of the last days: how long each fired, what held it, and what was sent when
    ///
    /// Ends with the ten alerts that fired most often. Reads the journal, like explain. The page
    /// /history shows the same.
    History {
        /// How many days
        #[arg(long, default_value_t = 7, value_parser = clap::value_parser!(u16).range(1..))]
        days: u16,
    },
    /// Hold the messages about a host, website or backup while you work on it
    ///
    /// Alerts that end during the maintenance are not sent. The others follow in one message. Asks
    /// the router on this machine, with the token of its configuration, so run it with sudo.
    Maintenance {
        /// The name with which its messages begin
        host: String,
        /// How long: 30m, 2h; 0s ends it now
        time: String,
    },
    /// Close an unknown alert about a pool, backup or host that you removed on purpose
    ///
    /// An alert is unknown while there is no data about its fault. The message of a closed alert
    /// says "removed", not "healthy". If the fault is seen again, the alert fires again. Asks the
    /// router on this machine, so run it with sudo.
    Close {
        /// The id of the alert, or words that all match it: host, alertname, the value of a label
        /// [default: list the unknown alerts]
        what: Vec<String>,
        /// Close all alerts that match the words, if there are several
        #[arg(long, requires = "what")]
        all: bool,
    },
    /// Print a code with which a browser logs in to the router's pages
    ///
    /// The pages that mute alerts ask for it, once in each browser. Asks the router on this
    /// machine, so run it with sudo.
    Login,
    /// Print what a phone, Discord or a mail reader would show of a webhook
    Render {
        /// File with the JSON that Alertmanager posts; `-` for standard input
        #[arg(value_name = "FILE")]
        fixture: PathBuf,
        /// What to print
        #[arg(long, value_enum, default_value_t)]
        target: Medium,
        /// Name of the sender, as in /v1/alertmanager/NAME
        #[arg(long, default_value = "alertmanager")]
        source: String,
    },
    /// Send one message of each severity, marked as a test: does your phone ring?
    ///
    /// The messages go where the routes send them. Exit code 0 if every target accepted its
    /// messages, 1 if one did not or if the critical one goes to nobody.
    SendTest {
        /// Send all three to these targets, whatever the routes say
        #[arg(value_name = "TARGET")]
        targets: Vec<String>,
    },
    /// List all alerts with their thresholds, waiting times and severities, or apply your alert
    /// settings
    ///
    /// The settings are in /etc/gjallarhorn/alerts.yaml. Exit code 1 if they are not in force, 2 if
    /// the file is bad.
    Alerts(AlertsOptions),
    /// Write the alert rules for Prometheus to a directory
    ///
    /// With --plain, the rules have the alert settings of /etc/gjallarhorn/alerts.yaml.
    #[command(mut_arg("plain", |flag| flag.hide(false)))]
    Rules(Destination),
    /// Write the dashboards for Grafana to a directory
    Dashboards(Destination),
    /// Print the JSON Schema of the configuration file, for an editor
    Schema,
    /// Make the running router apply its file; exit code 1 if it refuses
    ///
    /// `systemctl reload gjallarhorn-router` runs this.
    Reload,
    /// Keep deleting the pod of a router if it is neither ready nor up to date; the Helm chart runs
    /// this
    #[command(hide = true)]
    ReplaceStuckPods {
        /// The names of the routers' stateful sets
        #[arg(value_name = "NAME", required = true)]
        sets: Vec<String>,
    },
    /// Print the completions for a shell
    #[command(hide = true)]
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
    /// Print the man page
    #[command(hide = true)]
    Man,
}

/// The whole command line.
#[must_use]
pub fn command() -> clap::Command {
    hide_unused_flags(CommandLine::command(), |verb| match verb {
        "serve" => {
            "config web.listen-address web.config.file state-dir allow-unauthenticated \
             log.level log.format"
        }
        "check" => "config web.listen-address web.config.file state-dir allow-unauthenticated",
        "setup" | "status" | "explain" | "maintenance" | "close" | "login" | "send-test"
        | "reload" => "config web.listen-address web.config.file state-dir",
        "history" => "config state-dir",
        "alerts" | "rules" => "config",
        "alerts apply" => "config settings prometheus",
        "replace-stuck-pods" => "log.level log.format",
        _ => "",
    })
}

/// What `render` prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Medium {
    /// The line of the lock screen
    #[default]
    Line,
    /// The JSON that Discord would get
    Discord,
    /// The mail's subject and plain text
    Mail,
    /// The mail's HTML
    Html,
}

#[cfg(test)]
mod tests {
    use clap::FromArgMatches as _;

    use super::*;

    fn flags_in_help(verb: &str) -> String {
        let words = ["router"].into_iter().chain(verb.split(' ')).chain(["-h"]);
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
            ("render", "source target"),
            ("history", "config days state-dir"),
            ("alerts", "config prometheus settings"),
            ("alerts apply", "config force prometheus settings"),
            ("alerts schema", ""),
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
        for verb in [
            "serve",
            "check",
            "dashboards out",
            "alerts apply",
            "alerts schema",
        ] {
            for line in [
                format!("router --state-dir /a --log.format json {verb}"),
                format!("router {verb} --state-dir /a --log.format json"),
            ] {
                let matches = command().try_get_matches_from(line.split(' ')).unwrap();
                let options = CommandLine::from_arg_matches(&matches).unwrap().options;
                assert_eq!(
                    (options.state_dir, options.log_format),
                    (Some("/a".into()), "json".parse().unwrap()),
                    "{line}"
                );
            }
        }
    }
}
