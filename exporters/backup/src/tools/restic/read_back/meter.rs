//! The requests of one read-back, within its limits of bytes and time.

use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use crate::stores::{Entry, Store};
use crate::tools::restic::parse::Id;
use crate::tools::time_limit;

/// Providers charge for requests too, so a request to a server counts as at least so many bytes.
const REQUEST: u64 = 128 << 10;
/// 16 MB.
const MOST_PACKS: usize = 1_000_000;
/// About so many bytes of a server's list are for one file.
const LISTED: u64 = 300;
/// More bytes are not asked for at once, so that a slow line brings them before the timeout.
pub(super) const PIECE: u64 = 2 << 20;
/// With the wait for its turn and a last request, a read-back ends before the deadline of its poll.
const DEADLINE: Duration = time_limit(200);
/// The most time for the walks, and for the sample.
const LONGEST_PHASE: Duration = time_limit(60);

/// Why a read-back has no result.
#[derive(Debug)]
pub(super) enum Stop {
    /// It needs so many bytes, and fewer are left for today.
    Limit(u64),
    /// Another repository has the turn, or this one has changed meanwhile.
    Later,
    Failed(Failure),
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Stop {
        Stop::Failed(failure)
    }
}

/// A store whose requests are counted.
pub(super) struct Meter<'a> {
    store: &'a mut dyn Store,
    is_server: bool,
    began: Timestamp,
    allowed: u64,
    pub(super) used: u64,
}

impl<'a> Meter<'a> {
    pub(super) fn new(store: &'a mut dyn Store, is_server: bool, allowed: u64) -> Meter<'a> {
        Meter {
            store,
            is_server,
            began: Timestamp::now(),
            allowed,
            used: 0,
        }
    }

    /// What a request for so many bytes counts as.
    pub(super) fn cost(&self, bytes: u64) -> u64 {
        if self.is_server {
            bytes.max(REQUEST)
        } else {
            bytes
        }
    }

    /// Fails unless so many bytes are left.
    pub(super) fn require(&self, bytes: u64) -> Result<(), Stop> {
        let needed = self.used.saturating_add(bytes);
        if needed > self.allowed {
            Err(Stop::Limit(needed))
        } else {
            Ok(())
        }
    }

    pub(super) fn time_left(&self) -> Duration {
        DEADLINE.saturating_sub(self.began.elapsed())
    }

    fn charge(&mut self, bytes: u64) -> Result<(), Stop> {
        if self.time_left().is_zero() {
            return Err(Failure::new(FailureKind::Timeout, "read back", "the repository").into());
        }
        self.require(self.cost(bytes))?;
        self.used += self.cost(bytes);
        Ok(())
    }

    pub(super) fn list(&mut self, folder: &str, limit: usize) -> Result<Vec<Entry>, Stop> {
        self.charge(0)?;
        let files = self.store.list(folder, limit)?;
        self.charge_list(files.len());
        Ok(files)
    }

    /// The size of each pack by [`Id::short`], sorted.
    pub(super) fn packs(&mut self) -> Result<Vec<(u64, u64)>, Stop> {
        self.charge(0)?;
        let mut packs = Vec::new();
        self.store.each_pack(&mut |pack| {
            if packs.len() <= MOST_PACKS {
                packs.extend(Id::parse(&pack.name).map(|id| (id.short(), pack.size)));
            }
        })?;
        self.charge_list(packs.len());
        if packs.len() > MOST_PACKS {
            let failure = Failure::new(FailureKind::Oversized, "list", "the packs");
            let why = format!("there are more than {MOST_PACKS}");
            return Err(failure.because(why).into());
        }
        packs.sort_unstable();
        Ok(packs)
    }

    fn charge_list(&mut self, files: usize) {
        if self.is_server {
            self.used += (LISTED * u64::try_from(files).unwrap_or(0)).saturating_sub(REQUEST);
        }
    }

    /// A part of a file; `None` if the file is gone, is too short, or has a bad sector. The caller
    /// limits `length`.
    pub(super) fn get(
        &mut self,
        name: &str,
        offset: u64,
        length: u64,
    ) -> Result<Option<Vec<u8>>, Stop> {
        self.charge(length)?;
        let [whole, most] = [length, PIECE].map(|bytes| usize::try_from(bytes).unwrap_or(0));
        let mut bytes = Vec::with_capacity(whole);
        for at in (offset..offset + length).step_by(most) {
            let asked = most.min(whole - bytes.len());
            match self.store.get_range(name, at, asked) {
                Ok(piece) if piece.len() == asked => bytes.extend_from_slice(&piece),
                Ok(_) => return Ok(None),
                Err(failure) if failure.is_absent() => return Ok(None),
                Err(failure) if failure.kind == FailureKind::Refused && !self.is_server => {
                    return Ok(None);
                }
                Err(failure) => return Err(failure.into()),
            }
        }
        Ok(Some(bytes))
    }
}

/// A part of a read-back that ends with what it has when its bytes or its time are used.
pub(super) struct Phase {
    last_byte: u64,
    time_left: Duration,
}

impl Phase {
    pub(super) fn new(meter: &Meter<'_>, bytes: u64) -> Phase {
        let left = meter.time_left();
        Phase {
            last_byte: meter.used.saturating_add(bytes),
            time_left: left.saturating_sub(LONGEST_PHASE).max(left / 2),
        }
    }

    pub(super) fn allows(&self, meter: &Meter<'_>, bytes: u64) -> bool {
        let cost = meter.cost(bytes);
        meter.used + cost <= self.last_byte
            && meter.require(cost).is_ok()
            && meter.time_left() > self.time_left
    }
}
