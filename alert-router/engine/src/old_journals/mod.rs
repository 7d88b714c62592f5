//! Reads what earlier releases have stored in their journals. No other module knows those forms.
//!
//! `format_1` reads the checkpoints of the first release, and `format_1_events` applies its events.
//! `format_4` reads what has changed in the checkpoints up to 0.6.0.
//! `events` reads the events that 0.3.0 wrote in another form. [`Engine::replay_with`] makes the
//! engine decide as an earlier release did, while the events of that release are replayed.

mod events;
pub(crate) mod format_1;
mod format_1_events;
pub(crate) mod format_4;
mod returns;

pub use events::read_old_event;
pub use format_1_events::Format1Event;

use crate::engine::Engine;
use crate::state::Behaviour;

impl Engine {
    /// Makes the engine decide as an earlier release did, until the next `Configured` event. This
    /// is for the replay of that release's events.
    pub fn replay_with(&mut self, behaviour: Behaviour) {
        self.state.behaviour = behaviour;
    }
}
