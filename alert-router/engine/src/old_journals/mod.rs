//! Reads what earlier releases have stored in their journals. No other module knows those forms.
//!
//! `format_1` reads the checkpoints of the first release, and `format_1_events` applies its events.
//! `format_4` reads what has changed in the checkpoints up to 0.6.0.
//! `events` reads the events that 0.3.0 wrote in another form. The switches here make the engine
//! decide as an earlier release did, while the events of that release are replayed.

mod events;
pub(crate) mod format_1;
mod format_1_events;
pub(crate) mod format_4;
mod returns;

pub use events::read_old_event;
pub use format_1_events::Format1Event;

use crate::Engine;

impl Engine {
    /// Makes the engine believe every end, as earlier releases did, until the next
    /// `Configured` event. This is for the replay of their events.
    pub fn believe_every_end(&mut self) {
        self.state.knows_unknown = false;
    }

    /// Makes the next `Configured` event take the warnings that fire as named. This is for the
    /// replay of the events of releases that sent no message about a warning that joined a group.
    pub fn take_warnings_as_named(&mut self) {
        self.state.names_warnings = false;
    }

    /// Makes the engine announce each return of an alert, as earlier releases did, until the next
    /// `Configured` event. This is for the replay of their events.
    pub fn announce_every_return(&mut self) {
        self.state.holds_returns = false;
    }
}
