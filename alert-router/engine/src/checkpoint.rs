//! Writes the state as a checkpoint, and reads the checkpoints of all releases.

use serde::{Deserialize, Serialize};

use crate::engine::Engine;
use crate::old_journals::{format_1, format_4};
use crate::policy::Policy;
use crate::state::State;

/// The version of a checkpoint. Increase it if the state changes its shape, and convert the
/// checkpoints of all releases when they are read. A new field with a default does not need it.
pub const CHECKPOINT_VERSION: u32 = 5;

/// Why a checkpoint cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    /// The bytes are a checkpoint of another version.
    #[error("checkpoint of version {found}, this engine reads {expected}")]
    Version {
        /// The version of the bytes.
        found: u32,
        /// The version this engine reads.
        expected: u32,
    },
    /// The bytes are not a checkpoint, or damaged.
    #[error("damaged checkpoint")]
    Damaged(#[from] serde_json::Error),
}

#[derive(Serialize)]
struct Checkpoint<'a> {
    version: u32,
    state: &'a State,
}

#[derive(Deserialize)]
struct VersionOnly {
    version: u32,
}

#[derive(Deserialize)]
struct StateOnly {
    state: State,
}

/// The state of an engine at one time.
#[derive(Debug)]
pub struct Snapshot(State);

impl Snapshot {
    /// Writes the bytes that [`Engine::checkpoint`] would have returned at that time.
    ///
    /// # Errors
    /// Those of the writer.
    pub fn write(&self, to: impl std::io::Write) -> std::io::Result<()> {
        self.0.write(to)
    }
}

impl Engine {
    /// The whole state as bytes, for [`Engine::restore`]. The policy is not part of it.
    pub fn checkpoint(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        let _ = self.state.write(&mut bytes);
        bytes
    }

    /// The state as it is now, to make its checkpoint on another thread. The time that this takes
    /// does not depend on the alerts in the groups.
    pub fn snapshot(&self) -> Snapshot {
        Snapshot(self.state.snapshot())
    }

    /// Restores an engine from a checkpoint. Then replay the events after it, and apply
    /// [`Event::Interrupted`] for each attempt that is [`Engine::in_flight`].
    ///
    /// # Errors
    /// If the bytes are not a checkpoint of this or an earlier release.
    pub fn restore(policy: Policy, checkpoint: &[u8]) -> Result<Self, RestoreError> {
        let mut state = State::from_bytes(checkpoint, &policy)?;
        state.date_old_returns();
        state.rebuild_index(&policy);
        state.rebuild_inhibitions(&policy);
        let mut engine = Self::new(policy);
        engine.state = state;
        Ok(engine)
    }
}

impl State {
    /// Writes the whole state as JSON, which a person can read. Only the writer can fail: all maps
    /// of the state have text keys.
    fn write(&self, to: impl std::io::Write) -> std::io::Result<()> {
        Ok(serde_json::to_writer(
            to,
            &Checkpoint {
                version: CHECKPOINT_VERSION,
                state: self,
            },
        )?)
    }

    /// Reads the state of a checkpoint.
    ///
    /// # Errors
    /// When the bytes are not a checkpoint of this or an earlier release.
    fn from_bytes(bytes: &[u8], policy: &Policy) -> Result<Self, RestoreError> {
        if format_1::is_checkpoint(bytes) {
            return Ok(format_1::state(bytes)?);
        }
        let VersionOnly { version } = serde_json::from_slice(bytes)?;
        if version != CHECKPOINT_VERSION && version != format_4::VERSION {
            return Err(RestoreError::Version {
                found: version,
                expected: CHECKPOINT_VERSION,
            });
        }
        let StateOnly { mut state } = serde_json::from_slice(bytes)?;
        if version == format_4::VERSION {
            format_4::complete(&mut state, bytes, policy)?;
        }
        Ok(state)
    }
}
