//! Two routers that get the same webhooks, and send each notification once.
//!
//! Each router keeps its own state, and asks the other what it has sent: `report` makes the answer,
//! and `view` keeps the last one. `told` finds the notifications that the partner has sent, and
//! `learn` all that follows from its answer. `turn` decides when the others are sent. There is no
//! agreement between the two. Whatever one does not learn in time, it sends, marked as possibly
//! repeated.

mod learn;
mod report;
mod told;
mod turn;
mod view;

pub(crate) use learn::learn;
pub(crate) use report::report;
pub use report::{PartnerReport, PartnerTarget};
pub(crate) use turn::{next, oldest_due};
pub use view::PartnerView;
