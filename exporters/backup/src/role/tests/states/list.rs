//! The states that a backup can be in.

use super::Page;

/// What a backup that was made is like.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Made {
    Good,
    /// Good, of data that has not changed since the one before.
    Unchanged,
    /// Good, without the second of its two parts.
    Lacking,
    Small,
    /// Only the header of a dump.
    Tiny,
    /// It has a file, of 0 bytes.
    NoBytes,
    Empty,
    Partial,
    Failed,
}
use Made::{Empty, Failed, Good, Lacking, NoBytes, Partial, Small, Tiny, Unchanged};

impl Made {
    pub(super) fn files(self) -> u64 {
        match self {
            Good | Unchanged | Lacking | Partial | Tiny | NoBytes => 1000,
            Small => 100,
            Empty | Failed => 0,
        }
    }

    pub(super) fn bytes(self) -> u64 {
        match self {
            Tiny => 200,
            NoBytes => 0,
            _ => self.files() * 100,
        }
    }
}

/// How the place of the backups is.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Store {
    Readable,
    Refusing,
    Unmounted,
}

/// What a source is prepared with. A backup is expected every 24 hours.
#[derive(Clone, Copy)]
pub(super) struct State {
    pub(super) name: &'static str,
    /// Hours before noon, oldest first.
    pub(super) backups: &'static [(u64, Made)],
    /// The name of the host, dump, dataset, claim or schedule. Until noon it was `shop`.
    pub(super) item: &'static str,
    /// Whether another one beside it is in time, and the exporter has only just started.
    pub(super) has_neighbour: bool,
    pub(super) has_two_parts: bool,
    pub(super) is_paused: bool,
    pub(super) store: Store,
    /// What the page must show.
    pub(super) sign: fn(&Page) -> bool,
}

pub(super) const OK: State = State {
    name: "in time",
    backups: &[(50, Good), (26, Good), (2, Good)],
    item: "shop",
    has_neighbour: false,
    has_two_parts: false,
    is_paused: false,
    store: Store::Readable,
    sign: |page| !page.is_late() && is_healthy(&page.explained),
};

const LATE: &[(u64, Made)] = &[(98, Good), (74, Good), (50, Good)];

pub(super) const STATES: [State; 16] = [
    OK,
    State {
        name: "of data that has not changed",
        backups: &[(50, Good), (26, Unchanged), (2, Unchanged)],
        ..OK
    },
    State {
        name: "late",
        backups: LATE,
        sign: Page::is_late,
        ..OK
    },
    State {
        name: "dead for 60 days, beside a good one",
        backups: &[(62 * 24, Good), (61 * 24, Good), (60 * 24, Good)],
        has_neighbour: true,
        sign: |page| page.explained.contains("shop") && !is_healthy(&page.explained),
        ..OK
    },
    State {
        name: "never made",
        backups: &[],
        sign: |page| page.is("backup_last_success_timestamp_seconds", 0.0),
        ..OK
    },
    State {
        name: "failed",
        backups: &[(50, Good), (26, Good), (2, Failed)],
        sign: |page| page.has_result("failed"),
        ..OK
    },
    State {
        name: "incomplete",
        backups: &[(50, Good), (26, Good), (2, Partial)],
        sign: |page| page.has_result("partial"),
        ..OK
    },
    State {
        name: "without a part that it had",
        backups: &[
            (122, Good),
            (98, Good),
            (74, Good),
            (50, Lacking),
            (26, Lacking),
            (2, Lacking),
        ],
        has_two_parts: true,
        sign: |page| page.explained.contains("wiki") && !is_healthy(&page.explained),
        ..OK
    },
    State {
        name: "empty",
        backups: &[(50, Good), (26, Good), (2, Empty)],
        sign: |page| page.explained.contains("EMPTY"),
        ..OK
    },
    State {
        name: "a file of 0 bytes",
        backups: &[(50, Good), (26, Good), (2, NoBytes)],
        sign: |page| page.explained.contains("EMPTY"),
        ..OK
    },
    State {
        name: "under 1 % of its size for five nights",
        backups: &[
            (170, Good),
            (146, Good),
            (122, Good),
            (98, Tiny),
            (74, Tiny),
            (50, Tiny),
            (26, Tiny),
            (2, Tiny),
        ],
        sign: |page| page.explained.contains("EMPTY"),
        ..OK
    },
    State {
        name: "much smaller than usual",
        backups: &[(50, Good), (26, Good), (2, Small)],
        sign: |page| page.explained.starts_with("much smaller "),
        ..OK
    },
    State {
        name: "renamed",
        backups: &[(74, Good), (50, Good), (2, Good)],
        item: "store",
        sign: |page| page.text.contains("backup_lost_total") && !page.explained.contains("LOST"),
        ..OK
    },
    State {
        name: "paused, and late",
        backups: LATE,
        is_paused: true,
        sign: |page| page.is("backup_paused", 1.0),
        ..OK
    },
    State {
        name: "on a store that is not mounted",
        store: Store::Unmounted,
        sign: |page| {
            page.explained.starts_with("not there now ") && page.is("backup_lost_total", 0.0)
        },
        ..OK
    },
    State {
        name: "not readable",
        store: Store::Refusing,
        sign: |page| page.explained.starts_with("not known "),
        ..OK
    },
];

fn is_healthy(explained: &str) -> bool {
    explained.starts_with("made ") || explained.starts_with("read back ")
}
