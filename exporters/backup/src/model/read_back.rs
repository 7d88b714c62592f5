//! What a source is asked to find in its backups, and what it found by reading them back.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_metrics::label_values;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::content::Folders;

/// The folders of the claims and datasets that need a backup.
#[derive(Clone, Debug, Default)]
pub struct Wanted {
    /// The name of this machine.
    pub(crate) host: String,
    pub(crate) folders: Vec<WantedFolder>,
    /// Folders of this machine that are no part of the folder above them: mount points, and data
    /// that needs no backup.
    pub(crate) boundaries: BTreeSet<String>,
}

/// The folder of a claim or dataset.
#[derive(Clone, Debug, Default)]
pub(crate) struct WantedFolder {
    /// `None` if it may be on any host.
    pub(crate) host: Option<String>,
    /// Where it is now.
    pub(crate) path: String,
    /// The path by which results name it. A job may have mounted it there.
    pub(crate) key: String,
    pub(crate) created: Timestamp,
    /// The bytes of a dataset with data, before compression.
    pub(crate) size: Option<u64>,
    /// Whether `covers` of the target names it.
    pub(crate) is_declared: bool,
}

/// What a snapshot has of a folder. The best comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Presence {
    /// Every file that the original had.
    Whole,
    /// Files with data. None is known to be missing, but not all were compared with the original.
    Stored,
    /// Some files are missing, or may be.
    Part,
    /// It was not read.
    Unread,
    /// Something that a restore of it needs is damaged or gone.
    Damaged,
    /// Nothing, or next to nothing.
    Missing,
}

/// What reading back has shown of a folder. Times are seconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Checked {
    pub(crate) presence: Presence,
    /// The time of the oldest snapshot that this comes from.
    pub(crate) copy: Option<i64>,
    /// The bytes of its files.
    pub(crate) bytes: Option<u64>,
    /// When some of them were last read, and were intact.
    pub(crate) sampled: Option<i64>,
}

impl Checked {
    pub(crate) const UNREAD: Checked = Checked {
        presence: Presence::Unread,
        copy: None,
        bytes: None,
        sampled: None,
    };

    /// Whether it has every file of the original.
    pub(crate) fn is_compared(&self) -> bool {
        self.presence == Presence::Whole
    }
}

label_values! {
    /// Whether the newest backups of a target were read back, or why not.
    #[derive(Default)]
    pub(crate) enum Progress {
        /// They were.
        #[default]
        Done = "done",
        /// It is not their turn yet, or the repository was changing.
        Waiting = "waiting",
        /// The bytes for today are used up, or are too few to read everything at once.
        Limit = "limit",
        /// The exporter may not read the data.
        Denied = "denied",
        /// The store did not answer, the repository is too large, or the job that reads it fails.
        Failed = "failed",
        /// The configuration allows no bytes.
        Off = "off",
    }
}

/// What a source found by reading its backups back.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadBack {
    pub(crate) progress: Progress,
    /// Why it is not done, and what helps.
    pub(crate) obstacle: Option<String>,
    /// What is damaged, in words; `None` until that is known.
    pub(crate) damage: Option<Vec<String>>,
    /// The claims in damaged repositories, if the source knows their names.
    pub(crate) damaged_claims: BTreeSet<String>,
    /// Whether any data may be damaged or unread, unless `contents` says otherwise.
    pub(crate) is_doubtful: bool,
    /// What counts against the limit of today, if there is one.
    pub(crate) bytes_today: Option<u64>,
    /// When a sample of each item was last intact, in seconds since 1970.
    pub(crate) sampled: BTreeMap<String, i64>,
    /// The items in which no claim has data that could be read back.
    pub(crate) without_data: BTreeSet<String>,
    /// What the contents of the reading have of the wanted folders, by their keys.
    pub(crate) contents: Vec<(Folders, BTreeMap<String, Checked>)>,
}

impl ReadBack {
    pub(crate) fn is_damaged(&self) -> Option<bool> {
        self.damage.as_ref().map(|damage| !damage.is_empty())
    }
}
