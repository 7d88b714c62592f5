//! Restores the engine from a checkpoint and the events after it, whichever release wrote them.

use gjallarhorn_engine::{Engine, Policy, Timestamp};
use gjallarhorn_service::failure::chain;
use tracing::error;

use crate::installation::COMMANDS;
use crate::journal::load::StoredEvent;
use crate::journal::writer::Note;
use crate::journal::{Entry, Loss, StoredState, rows};
use crate::old_journals;

/// The result of a replay.
#[derive(Debug)]
pub(crate) struct Replay {
    /// The engine as it was.
    pub engine: Engine,
    /// The ledger rows that the last process did not write any more.
    pub rows: Vec<Entry>,
    /// Whether the checkpoint and every event could be read.
    pub is_complete: bool,
}

impl Replay {
    /// Replays everything that can be read.
    #[must_use]
    pub(crate) fn of(policy: Policy, stored: &StoredState) -> Replay {
        let checkpoint = stored
            .checkpoint
            .as_ref()
            .map(|(_, bytes)| bytes.as_slice());
        let mut replay = Replay {
            engine: Engine::new(policy.clone()).with_commands(COMMANDS.clone()),
            rows: Vec::new(),
            is_complete: true,
        };
        match checkpoint.map(|bytes| Engine::restore(policy.clone(), bytes)) {
            Some(Ok(engine)) => replay.engine = engine.with_commands(COMMANDS.clone()),
            Some(Err(failure)) => {
                error!(reason = %chain(&failure), "cannot read the checkpoint, only the events after it are known");
                replay.is_complete = false;
            }
            None => {}
        }

        let (old, current) = old_journals::split_after_format_1(checkpoint, &stored.events);
        if !old.is_empty() {
            replay.engine.set_policy(Policy {
                inhibit_rules: Vec::new(),
                ..policy.clone()
            });
            replay.events(old, stored.ledger, apply_format_1);
            replay.engine.set_policy(policy);
        }
        replay.events(current, stored.ledger, apply);
        replay
    }

    /// Adds to what was noticed when the journal was opened that a part of it could not be read.
    #[must_use]
    pub(crate) fn noted(&self, note: Note) -> Note {
        if self.is_complete {
            note
        } else {
            Note {
                lost: Some(Loss::Unreadable),
                ..note
            }
        }
    }

    fn events(
        &mut self,
        events: &[StoredEvent],
        in_ledger: u64,
        apply: fn(&mut Engine, &StoredEvent) -> Option<Vec<Entry>>,
    ) {
        for row in events {
            match apply(&mut self.engine, row) {
                Some(rows) => self
                    .rows
                    .extend(rows.into_iter().filter(|_| row.seq > in_ledger)),
                None => {
                    error!(seq = row.seq, kind = %row.kind, "cannot read an event of the journal");
                    self.is_complete = false;
                }
            }
        }
    }
}

fn apply(engine: &mut Engine, row: &StoredEvent) -> Option<Vec<Entry>> {
    let rows = rows::apply_event(
        engine,
        row.seq,
        Timestamp(row.at_ms),
        &rows::read_event(row)?,
    );
    old_journals::decide_as_its_release(engine, row);
    Some(rows)
}

fn apply_format_1(engine: &mut Engine, row: &StoredEvent) -> Option<Vec<Entry>> {
    let at = Timestamp(row.at_ms);
    let (event, decisions) =
        old_journals::apply_format_1(engine, at, rows::read_event(row), &row.body)?;
    Some(rows::ledger_rows(row.seq, at, &event, &decisions))
}
