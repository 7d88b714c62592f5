//! What the fuzzers and the tests in `tests/` call. No program uses it.

pub use crate::model::read_back::Wanted;
pub use crate::model::schedule::time_zone;
pub use crate::model::{
    Backup, Excludes, Expectation, Item, Outcome, Reading, Schedule, Status, Storage,
};
pub use crate::tools::Paths;

/// The parsers of crontabs, timers and scripts.
pub mod discover {
    pub use crate::discover::parse::backup_program::{find, recorded_as, repository};
    pub use crate::discover::parse::calendar::cron as cron_of_calendar;
    pub use crate::discover::parse::crontab::lines as crontab_lines;
    pub use crate::discover::parse::shell::{Variables, commands};
}

/// The parsers of names, dumps and canaries.
pub mod files {
    pub use crate::dumps::parse::content::{Content, Ends};
    pub use crate::dumps::parse::dated_name::DatedName;
    pub use crate::dumps::parse::file_name::is_no_backup;
    pub use crate::dumps::parse::series_name::{SeriesName, dated_folder};
    pub use crate::tools::files::parse::canary_time;
}

/// The parsers of the answers of a kopia server.
pub mod kopia {
    pub use crate::tools::kopia::parse::{Sources, Status};
}

/// The parsers of the objects of a cluster.
pub mod kubernetes {
    pub use crate::kubernetes::parse::claims::bound as bound_claims;
    pub use crate::kubernetes::parse::kubeconfig::parse as parse_kubeconfig;
    pub use crate::kubernetes::parse::{page, refusal};
    pub use crate::tools::cronjobs::parse::reading as reading_of_cronjobs;
    pub use crate::tools::velero::parse::Installation;
    pub use crate::tools::volumesnapshots::parse::reading as reading_of_snapshots;
}

/// The parsers of the files of a repository.
pub mod restic {
    pub use crate::tools::restic::parse::blob::Blob;
    pub use crate::tools::restic::parse::file::decompress;
    pub use crate::tools::restic::parse::index::read as read_index;
    pub use crate::tools::restic::parse::{GroupBy, Id, KeyFile, Lock, Snapshot};
}

/// The parsers of records and pings.
pub mod runs {
    pub use crate::tools::runs::parse::ping::{Ping, Signal};
    pub use crate::tools::runs::parse::run::Run;
}

/// The stores, and the parsers of the responses of S3.
pub mod stores {
    pub use crate::stores::s3::parse::{Page, error_response, page};
    pub use crate::stores::{Access, Address, Entry, Store};
}

/// The parsers of mount tables.
pub mod zfs {
    pub use crate::tools::zfs::parse::zfs_mounts::{in_fstab, mounted};
}
