//! Reads the journal when the router starts.

use std::io::Read as _;
use std::time::Duration;

use flate2::Compression;
use flate2::read::{ZlibDecoder, ZlibEncoder};
use gjallarhorn_engine::Timestamp;
use rusqlite::Row;

use super::Entry;
use super::error::JournalError;
use super::store::Store;

/// No state is larger; more would be damage.
const LARGEST_STATE: u64 = 1 << 30;
/// Larger webhooks wait for their replay compressed. The log of a storm may have hundreds.
const LARGE_BODY: usize = 16 << 10;

/// Everything the router needs to continue where the last process stopped.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct StoredState {
    /// The newest checkpoint: the number of the last event in it, and the engine's bytes.
    pub checkpoint: Option<(u64, Vec<u8>)>,
    /// Every event after it, in order.
    pub events: Vec<StoredEvent>,
    /// Rate limits that had been announced.
    pub rate_limits: Vec<StoredRateLimit>,
    /// The newest time in the file, in milliseconds since 1970: a clock that says less is wrong.
    pub newest_ms: i64,
    /// The newest event whose rows the ledger has; those after it were not written any more.
    pub ledger: u64,
}

/// One event of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredEvent {
    /// Its number.
    pub seq: u64,
    /// When it happened.
    pub at_ms: i64,
    /// One word.
    pub kind: String,
    /// How the shell wrote it.
    pub body: Vec<u8>,
    /// The webhook it came from, if it came from one.
    pub webhook: Option<StoredWebhook>,
}

/// A webhook as it came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredWebhook {
    /// The id the sender was given.
    pub delivery: String,
    /// Which sender.
    pub source: String,
    /// The body, compressed if it is large.
    pub body: Vec<u8>,
}

/// A rate limit as it was announced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredRateLimit {
    /// The webhook's id.
    pub webhook: String,
    /// The name of the route's bucket.
    pub route: String,
    /// Requests left.
    pub remaining: u32,
    /// How long the limit lasts from when it was announced.
    pub wait_ms: i64,
    /// When it ends, by the clock of that time.
    pub until_ms: i64,
}

impl StoredRateLimit {
    /// The limit that a row stores.
    pub(crate) fn of(row: &Entry) -> Option<StoredRateLimit> {
        let Entry::Bucket {
            webhook,
            route,
            remaining,
            wait_ms,
            until_ms,
        } = row
        else {
            return None;
        };
        Some(StoredRateLimit {
            webhook: webhook.clone(),
            route: (*route).to_owned(),
            remaining: *remaining,
            wait_ms: *wait_ms,
            until_ms: *until_ms,
        })
    }

    /// How much of the wait is left at `now`; never more than all, even if the clock was set back.
    pub(crate) fn left(&self, now: Timestamp) -> Duration {
        let left = self.until_ms.saturating_sub(now.0).min(self.wait_ms);
        Duration::from_millis(left.try_into().unwrap_or(0))
    }
}

impl StoredState {
    /// The number of the newest event, in the log or in the checkpoint.
    #[must_use]
    pub(crate) fn last_seq(&self) -> u64 {
        let checkpoint = self.checkpoint.as_ref().map_or(0, |(seq, _)| *seq);
        self.events
            .last()
            .map_or(checkpoint, |event| event.seq.max(checkpoint))
    }
}

impl Store {
    /// Reads back what an earlier process left.
    ///
    /// # Errors
    /// An error of SQLite.
    pub fn load(&self) -> Result<StoredState, JournalError> {
        let connection = self.connection();
        let checkpoint = self.checkpoint()?;
        let after = checkpoint.as_ref().map_or(0, |(seq, _)| *seq);
        let events = connection
            .prepare(
                "SELECT e.seq, e.at_ms, e.kind, e.body, w.delivery, w.source, w.body
                 FROM event e LEFT JOIN webhook w ON w.seq = e.seq WHERE e.seq > ? ORDER BY e.seq",
            )?
            .query_map([i64::try_from(after).unwrap_or(i64::MAX)], event)?
            .collect::<Result<_, _>>()?;
        let rate_limits = connection
            .prepare("SELECT webhook, route, remaining, until_ms, wait_ms FROM bucket")?
            .query_map([], bucket)?
            .collect::<Result<_, _>>()?;
        Ok(StoredState {
            checkpoint,
            events,
            rate_limits,
            newest_ms: self.newest_ms()?,
            ledger: self.newest_of_ledger()?,
        })
    }

    /// The parts of the checkpoint, put together.
    fn checkpoint(&self) -> Result<Option<(u64, Vec<u8>)>, JournalError> {
        let mut parts = self
            .connection()
            .prepare("SELECT seq, body FROM checkpoint ORDER BY part")?;
        let (mut rows, mut whole) = (parts.query([])?, None);
        while let Some(row) = rows.next()? {
            let (_, bytes) = whole.get_or_insert((number(row, 0)?, Vec::new()));
            bytes.extend_from_slice(row.get_ref(1)?.as_blob().unwrap_or_default());
        }
        Ok(whole.map(|(seq, bytes)| (seq, unpacked(bytes))))
    }

    fn newest_ms(&self) -> Result<i64, JournalError> {
        let newest = "SELECT MAX(COALESCE((SELECT at_ms FROM event ORDER BY seq DESC LIMIT 1), 0),
                                 COALESCE((SELECT at_ms FROM checkpoint LIMIT 1), 0))";
        Ok(self.connection().query_row(newest, [], |row| row.get(0))?)
    }

    /// Decisions are the last rows that every release writes about an event.
    fn newest_of_ledger(&self) -> Result<u64, JournalError> {
        let newest = "SELECT COALESCE(MAX(seq), 0) FROM decision";
        Ok(self
            .connection()
            .query_row(newest, [], |row| number(row, 0))?)
    }
}

/// Bytes that cannot be unpacked are given as they are: whoever restores them says that they are
/// damaged.
pub(super) fn unpacked(packed: Vec<u8>) -> Vec<u8> {
    let mut bytes = Vec::new();
    match ZlibDecoder::new(packed.as_slice())
        .take(LARGEST_STATE)
        .read_to_end(&mut bytes)
    {
        Ok(_) => bytes,
        Err(_) => packed,
    }
}

fn packed_if_large(body: Vec<u8>) -> Vec<u8> {
    if body.len() <= LARGE_BODY {
        return body;
    }
    let mut packed = Vec::new();
    let read = ZlibEncoder::new(body.as_slice(), Compression::fast()).read_to_end(&mut packed);
    packed.shrink_to_fit();
    read.map_or(body, |_| packed)
}

fn event(row: &Row<'_>) -> rusqlite::Result<StoredEvent> {
    let webhook = match (
        row.get::<_, Option<String>>(4)?,
        row.get::<_, Option<Vec<u8>>>(6)?,
    ) {
        (Some(delivery), Some(body)) => Some(StoredWebhook {
            delivery,
            source: row.get(5)?,
            body: packed_if_large(body),
        }),
        _ => None,
    };
    Ok(StoredEvent {
        seq: number(row, 0)?,
        at_ms: row.get(1)?,
        kind: row.get(2)?,
        body: row.get(3)?,
        webhook,
    })
}

fn bucket(row: &Row<'_>) -> rusqlite::Result<StoredRateLimit> {
    let remaining = u32::try_from(row.get::<_, i64>(2)?).unwrap_or(0);
    Ok(StoredRateLimit {
        webhook: row.get(0)?,
        route: row.get(1)?,
        remaining,
        until_ms: row.get(3)?,
        wait_ms: row.get(4)?,
    })
}

pub(super) fn number(row: &Row<'_>, column: usize) -> rusqlite::Result<u64> {
    Ok(u64::try_from(row.get::<_, i64>(column)?).unwrap_or(0))
}
