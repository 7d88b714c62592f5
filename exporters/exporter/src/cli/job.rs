//! The command line of `run`.

use std::ffi::OsString;

use clap::Args;
use clap::builder::PossibleValuesParser;
use gjallarhorn_role_backup::runs::{Event, KNOWN_PROGRAMS};

const AFTER_HELP: &str = "\
Put `run` in front of the backup command, in cron or in a systemd unit. The command keeps its output, its signals and its exit
code, and it runs even if nothing can be recorded.

Examples, for a shell or for cron. The first command is run once, while the photos are mounted:
  sudo touch /srv/photos/.mounted
  gjallarhorn-exporter run --target photos -- sh -c 'ls /srv/photos/.mounted >/dev/null && rsync -a --backup --backup-dir=../photos-replaced/$(date -uIseconds | tr -d :) /srv/photos/ nas:photos/'
  gjallarhorn-exporter run --target shop -- bash -o pipefail -c 'cd /srv/dumps && pg_dump shop | gzip >shop.tmp && mv shop.tmp shop-$(date -uIseconds | tr -d :).gz'
  gjallarhorn-exporter run --target photos --event verify -- restic check

The exporter must know the target. In /etc/gjallarhorn/exporter.yaml:
  backup:
    targets:
      photos: {runs: {}, every: 24h}

Exit code: that of the command; 127 if there is no such command, 126 if it cannot be started, 128 and the number of the
signal if it was killed.";

/// A backup job.
#[derive(Clone, Debug, Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Job {
    /// The backup's name in the configuration of the exporter
    #[arg(long, value_name = "NAME")]
    pub(crate) target: String,
    /// What the job does: make a backup, or only verify one
    #[arg(long, value_name = "EVENT", default_value = "backup", value_parser = PossibleValuesParser::new(Event::WORDS))]
    pub(crate) event: String,
    /// Program whose exit codes the command uses, if it is a script around that program
    #[arg(long, value_name = "PROGRAM", value_parser = PossibleValuesParser::new(KNOWN_PROGRAMS))]
    pub(crate) exit_code_of: Option<String>,
    /// The command and its arguments
    #[arg(required = true, trailing_var_arg = true, allow_hyphen_values = true)]
    pub(crate) command: Vec<OsString>,
}
