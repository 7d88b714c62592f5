//! Parses the kernel files `state` and `txgs` of a pool below `/proc/spl/kstat/zfs/<pool>/`.
//!
//! The kernel makes them without the locks of the pool, so they can be read while everything else
//! hangs (OpenZFS `module/zfs/spa_stats.c`).

use std::time::Duration;

use super::model::PoolState;
use super::text;

#[cfg(test)]
mod tests;

/// A kernel file that does not have the expected format.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Malformed {
    /// Not exactly one word.
    #[error("expected one word, found `{0}`")]
    NotOneWord(String),
    /// A table without the columns needed.
    #[error("no column `{0}` in the table")]
    NoColumn(&'static str),
    /// A line of the table that does not fit its header.
    #[error("a line that does not fit its header: `{0}`")]
    BadLine(String),
}

/// The content of the file `state`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateWord {
    /// The state.
    pub state: PoolState,
    /// The word itself, if this version does not know it.
    pub unknown: Option<String>,
}

/// Parses `state` (0.8 and later): one word in capitals. A word that this version does not know
/// becomes [`PoolState::Unknown`], and is kept for messages.
///
/// # Errors
/// [`Malformed::NotOneWord`] if the file does not contain exactly one word.
pub fn state(bytes: &[u8]) -> Result<StateWord, Malformed> {
    let word = one_word(bytes)?;
    let lower = word.to_ascii_lowercase();
    // The kernel itself writes `UNKNOWN` for a state without a name.
    Ok(match PoolState::of_word(&lower) {
        Some(state) => StateWord {
            state,
            unknown: None,
        },
        None => StateWord {
            state: PoolState::Unknown,
            unknown: Some(word),
        },
    })
}

/// Parses `txgs`: how long the oldest transaction group that is being written to disk has been in
/// its current step. Zero if none is being written; `None` if the table is empty because the
/// history is switched off (`zfs_txg_history=0`).
///
/// `boot_clock` is the current time of `CLOCK_MONOTONIC_RAW`, the clock of the table (`gethrtime()`
/// in OpenZFS `include/os/linux/spl/sys/time.h`). The clock of `/proc/uptime` differs: it is
/// adjusted by NTP and can be seconds away after a day.
///
/// # Errors
/// [`Malformed`] if a needed column is missing or a line does not match the header.
pub fn syncing(bytes: &[u8], boot_clock: Duration) -> Result<Option<Duration>, Malformed> {
    let text = text(bytes);
    let mut lines = text.lines();
    // Before 0.8 there was a line of the kstat framework above the header.
    let Some(header) = lines.find(|line| line.split_whitespace().any(|word| word == "birth"))
    else {
        return if text.trim().is_empty() {
            Ok(None)
        } else {
            Err(Malformed::NoColumn("birth"))
        };
    };
    let columns = Columns::find(header)?;
    let mut longest = None;
    for line in lines.rev().filter(|line| !line.trim().is_empty()) {
        let row = columns
            .row(line)
            .ok_or_else(|| Malformed::BadLine(excerpt(line)))?;
        longest = longest.max(Some(row.time_in_step(boot_clock)));
        // Groups are written in order, so the older ones (about a hundred) are complete as well.
        if row.state == COMMITTED {
            break;
        }
    }
    Ok(longest)
}

/// The state of a group that is completely written.
const COMMITTED: &str = "C";

/// More columns than the table has ever had (12).
const WIDTH: usize = 24;

/// The indexes of the needed columns. They are found by name, because their order has changed
/// before.
struct Columns {
    birth: usize,
    state: usize,
    open: usize,
    quiesce: usize,
    wait: usize,
}

/// One transaction group: when it was created and how long each finished step took, in nanoseconds.
struct Row<'a> {
    state: &'a str,
    birth: u64,
    open: u64,
    quiesce: u64,
    wait: u64,
}

impl Columns {
    fn find(header: &str) -> Result<Self, Malformed> {
        let place = |name: &'static str| {
            header
                .split_whitespace()
                .position(|word| word == name)
                .ok_or(Malformed::NoColumn(name))
        };
        Ok(Columns {
            birth: place("birth")?,
            state: place("state")?,
            open: place("otime")?,
            quiesce: place("qtime")?,
            wait: place("wtime")?,
        })
    }

    fn row<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let mut words = [""; WIDTH];
        for (place, word) in words.iter_mut().zip(line.split_ascii_whitespace()) {
            *place = word;
        }
        let number = |at: usize| words.get(at)?.parse().ok();
        Some(Row {
            state: words.get(self.state).filter(|word| !word.is_empty())?,
            birth: number(self.birth)?,
            open: number(self.open)?,
            quiesce: number(self.quiesce)?,
            wait: number(self.wait)?,
        })
    }
}

impl Row<'_> {
    /// How long the group has been in its current step towards the disk; zero if it is still open
    /// or completely written.
    ///
    /// The letter is the current step (`spa_txg_history_set`): Q being closed, W waiting, S being
    /// written.
    fn time_in_step(&self, now: Duration) -> Duration {
        let done = match self.state {
            "Q" => self.open,
            "W" => self.open.saturating_add(self.quiesce),
            "S" => self
                .open
                .saturating_add(self.quiesce)
                .saturating_add(self.wait),
            _ => return Duration::ZERO,
        };
        now.saturating_sub(Duration::from_nanos(self.birth.saturating_add(done)))
    }
}

fn one_word(bytes: &[u8]) -> Result<String, Malformed> {
    let text = text(bytes);
    let mut words = text.split_whitespace();
    match (words.next(), words.next()) {
        (Some(word), None) => Ok(word.to_owned()),
        _ => Err(Malformed::NotOneWord(excerpt(&text))),
    }
}

/// The beginning of an invalid text, for error messages.
pub(super) fn excerpt(text: &str) -> String {
    text.trim().chars().take(60).collect()
}
