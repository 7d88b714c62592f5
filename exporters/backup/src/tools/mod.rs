//! One folder for each kind of backup, named as its key in a target. Each has its configuration,
//! its [`Source`], its parsers in `parse`, and its tests. [`target`] has the keys that all kinds
//! share.
//!
//! To add a kind:
//!
//! 1. Copy `volumesnapshots`, which is the smallest, or `kopia` for a server. Its `Config`
//!    implements [`Open`], and its [`Source`] returns a [`Reading`].
//! 2. Add its `mod` and a line in `kinds!` below. The compiler then asks what it means for
//!    `coverage`.
//! 3. Add it to `role/tests/states/sources.rs`, which reads every kind in every state. Give its
//!    parser to a fuzzer through `for_tests.rs`.
//! 4. Describe it in `docs/backup/targets.md`, and run `cargo xtask generate`.
//!
//! Nothing here can change a backup: a [`Source`] only reads.

use std::path::PathBuf;
use std::time::Duration;

use gjallarhorn_metrics::label_values;
use gjallarhorn_service::Failure;
use gjallarhorn_service::secret::SecretFile;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::target::{Grace, Interval, Names, Runtime, ScheduleKeys, Target};
use crate::model::read_back::Wanted;
use crate::model::{Place, Reading};

pub(crate) mod cronjobs;
pub(crate) mod files;
pub(crate) mod kopia;
pub(crate) mod restic;
pub(crate) mod runs;
mod s3;
pub(crate) mod target;
pub(crate) mod velero;
pub(crate) mod volumesnapshots;
pub(crate) mod zfs;

/// A limit for work that ends with a part of its result. Unit tests get a day, so that what they
/// find does not depend on the speed of their machine.
pub(crate) const fn time_limit(seconds: u64) -> Duration {
    Duration::from_secs(if cfg!(test) { 86_400 } else { seconds })
}

label_values! {
    /// How it is known when a backup was made.
    pub enum Method {
        /// The tool that made it noted it.
        Recorded = "recorded",
        /// By the time of its file. A copy of an old backup looks like a new one.
        FileTime = "file-time",
    }
}

/// Something that knows of backups.
pub trait Source: Send {
    /// What it knows of them at `now`. Blocks: called again and again, never twice at once, so that
    /// it can keep what cannot change from one reading to the next.
    ///
    /// A source that can look into its backups asks `wanted` for the folders to look for. That may
    /// block, so the others do not call it.
    ///
    /// # Errors
    /// The source as a whole cannot be read. A part that cannot be read is no error, and no number
    /// either.
    fn read(&mut self, now: Timestamp, wanted: &dyn Fn() -> Wanted) -> Result<Reading, Failure>;

    /// The time until the next reading, if that must be sooner than usual: asked after each
    /// reading, also after one that failed.
    fn next_in(&self) -> Option<Duration> {
        None
    }
}

/// The section of a target that says where its backups are.
pub(crate) trait Open {
    /// Makes the source; reads nothing yet.
    fn open(&self, paths: &Paths) -> Box<dyn Source>;

    /// The same for a target whose schedule stands in the configuration.
    fn open_scheduled(&self, paths: &Paths) -> Box<dyn Source> {
        self.open(paths)
    }

    /// Where the backups are, for people: a folder, an address without secrets.
    fn location(&self) -> String;

    /// How it is known when a backup was made.
    fn method(&self) -> Method {
        Method::Recorded
    }

    /// What people should know about such backups.
    fn note(&self) -> Option<String> {
        None
    }

    /// The dataset that it receives replicas in.
    fn replica(&self) -> Option<&str> {
        None
    }

    /// The kubeconfig with which it reads a cluster.
    fn kubeconfig(&self) -> Option<&SecretFile> {
        None
    }

    /// The secrets that it reads.
    fn secrets(&self) -> Vec<&SecretFile> {
        Vec::from_iter(self.kubeconfig())
    }

    /// Whether its requests may cost money, as those to a bucket do.
    fn is_billed(&self) -> bool {
        false
    }

    /// How often it is read. `configured` is the key `interval`; a source that costs next to
    /// nothing may be read more often.
    fn interval(&self, configured: Duration) -> Duration {
        configured
    }
}

/// The folders that a source is given, and the name of its target.
#[derive(Clone, Debug)]
pub struct Paths {
    /// The machine that is read: `/`, or where the host is mounted.
    pub root: PathBuf,
    /// The folder for what must survive a restart.
    pub state: PathBuf,
    /// The target's name in the configuration.
    pub target: String,
}

/// From one line per kind: its key in the configuration, and its value of the label `kind`.
macro_rules! kinds {
    ($($(#[$about:meta])* $key:ident = $variant:ident($config:path);)+) => {
        /// Where the backups of a target are read from.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum SourceConfig { $($(#[$about])* $variant($config),)+ }

        /// Every kind of source.
        pub(crate) const KINDS: &[&str] = &[$(stringify!($key)),+];

        /// A kind of source. It is stored as its key.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "lowercase")]
        pub(crate) enum Tool { $($variant,)+ }

        impl Tool {
            pub(crate) fn word(self) -> &'static str {
                match self { $(Tool::$variant => stringify!($key),)+ }
            }
        }

        impl SourceConfig {
            /// The key of the configuration that makes this kind of source.
            #[must_use]
            pub fn kind(&self) -> &'static str {
                self.tool().word()
            }

            pub(crate) fn tool(&self) -> Tool {
                match self { $(SourceConfig::$variant(_) => Tool::$variant,)+ }
            }

            fn config(&self) -> &dyn Open {
                match self { $(SourceConfig::$variant(config) => config,)+ }
            }
        }

        /// A target as it is written in the configuration file.
        #[derive(Deserialize, JsonSchema)]
        #[serde(deny_unknown_fields, rename_all = "kebab-case")]
        pub(crate) struct TargetKeys {
            $($(#[$about])* $key: Option<$config>,)+
            // Not flattened from `Options`: then an error could not list the known keys.
            /// The time from one backup to the next.
            every: Option<Interval>,
            /// Or its schedule, as a cron expression.
            cron: Option<String>,
            /// The time zone of `cron`.
            timezone: Option<String>,
            /// How much later than usual it may be complete.
            grace: Option<Grace>,
            /// How long it may run.
            max_runtime: Option<Runtime>,
            /// What it is a copy of.
            asset: Option<String>,
            /// Whether it is in another house.
            offsite: Option<bool>,
            /// Items that are gone for good.
            #[serde(default)]
            retired: Names,
            /// The day on which much data was removed on purpose.
            usual_since: Option<String>,
            /// The claims and datasets that it holds.
            #[serde(default)]
            covers: Names,
            /// The ZFS pool in which it is stored.
            pool: Option<String>,
        }

        impl TryFrom<TargetKeys> for Target {
            type Error = String;

            fn try_from(keys: TargetKeys) -> Result<Target, String> {
                let schedule = ScheduleKeys { every: keys.every, cron: keys.cron, timezone: keys.timezone };
                schedule.parse(&TimeZone::UTC).map_err(|error| error.to_string())?;
                let place = if keys.offsite == Some(true) { Place::Offsite } else { Place::Home };
                let no_day = |text| format!("`{text}` is not a date; expected one such as 2026-12-25");
                let usual_since = keys.usual_since.map(|text| text.parse().map_err(|_| no_day(text))).transpose()?;
                let asset = keys.asset.map(|name| (name, place));
                let mut sources = Vec::new();
                $(sources.extend(keys.$key.map(SourceConfig::$variant));)+
                match (sources.pop(), sources.pop()) {
                    (Some(source), None) => Ok(Target {
                        source,
                        schedule,
                        grace: keys.grace,
                        asset,
                        max_runtime: keys.max_runtime,
                        retired: keys.retired.0,
                        usual_since,
                        covers: keys.covers.0,
                        pool: keys.pool,
                        is_offsite: place == Place::Offsite,
                    }),
                    (None, _) => Err(format!("nothing says where the backups are; add one of {}, as in `velero: {{}}`", KINDS.join(", "))),
                    (Some(one), Some(other)) => {
                        Err(format!("a target has one source, found both {} and {}", other.kind(), one.kind()))
                    }
                }
            }
        }
    };
}

kinds! {
    /// Files that a job writes or copies.
    files = Files(files::Config);
    /// A restic repository.
    restic = Restic(restic::Config);
    /// Snapshots of kopia, from its server.
    kopia = Kopia(kopia::Config);
    /// Objects that a job uploads to a bucket.
    s3 = S3(s3::Config);
    /// Snapshots of ZFS datasets, and their copies on another pool.
    zfs = Zfs(zfs::Config);
    /// CronJobs of a cluster that make backups.
    cronjobs = CronJobs(cronjobs::Config);
    /// Velero: its Schedules and their backups.
    velero = Velero(velero::Config);
    /// VolumeSnapshots of a cluster.
    volumesnapshots = VolumeSnapshots(volumesnapshots::Config);
    /// What a job reports of itself.
    runs = Runs(runs::Config);
}

impl SourceConfig {
    /// Makes the source; reads nothing yet. `is_scheduled`: the configuration of the target has a
    /// schedule.
    #[must_use]
    pub fn open(&self, paths: &Paths, is_scheduled: bool) -> Box<dyn Source> {
        if is_scheduled {
            self.config().open_scheduled(paths)
        } else {
            self.config().open(paths)
        }
    }

    /// What people should know about such backups.
    #[must_use]
    pub(crate) fn note(&self) -> Option<String> {
        self.config().note()
    }

    pub(crate) fn replica(&self) -> Option<&str> {
        self.config().replica()
    }

    pub(crate) fn kubeconfig(&self) -> Option<&SecretFile> {
        self.config().kubeconfig()
    }

    pub(crate) fn secrets(&self) -> Vec<&SecretFile> {
        self.config().secrets()
    }

    pub(crate) fn is_of_cluster(&self) -> bool {
        matches!(
            self,
            SourceConfig::Velero(_) | SourceConfig::CronJobs(_) | SourceConfig::VolumeSnapshots(_)
        )
    }

    pub(crate) fn is_billed(&self) -> bool {
        self.config().is_billed()
    }

    /// How often it is read.
    #[must_use]
    pub(crate) fn interval(&self, configured: Duration) -> Duration {
        self.config().interval(configured)
    }

    /// Where the backups are, for people.
    #[must_use]
    pub(crate) fn location(&self) -> String {
        self.config().location()
    }

    /// How it is known when a backup was made.
    #[must_use]
    pub(crate) fn method(&self) -> Method {
        self.config().method()
    }
}
