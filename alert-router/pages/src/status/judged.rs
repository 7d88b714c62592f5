//! Looks at the alerts, the house and the router once, for the page `/`, `status` and the weekly
//! report.

use gjallarhorn_daemon::control::house::House;

use crate::Controls;
use crate::facts::muted::{Listing, Mutes};
use crate::facts::problems::{Problem, problems};
use crate::facts::{delivery, order};
use crate::verdicts::house::house;
use crate::verdicts::overall::{Overall, Seen};
use crate::wall::prometheus::numbers;

/// The verdict, and what it rests on.
pub(crate) struct Judged {
    pub overall: Overall,
    /// The open alerts, the worst first.
    pub problems: Vec<Problem>,
    pub muted: Listing,
    /// Why alerts may not reach a person, as sentences.
    pub delivery: Vec<String>,
    /// Without its last week.
    pub house: House,
}

impl Judged {
    pub(crate) async fn now(controls: &Controls, mutes: &Mutes) -> Judged {
        let numbers = numbers(controls.prometheus.as_ref().as_ref());
        let ((numbers, details), muted) = tokio::join!(numbers, mutes.list());

        let shared = &controls.shared;
        let mut problems = problems(shared.engine().firing_groups());
        order::worst_first(&mut problems, shared.clock.now());
        let delivery = delivery::problems(shared, &muted);
        let house = house(&numbers.tiles, &details, numbers.problem);

        let overall = Overall::of(Seen {
            problems: &problems,
            muted: &muted,
            delivery: &delivery,
            house: &house,
            tiles: &numbers.tiles,
        });
        Judged {
            overall,
            problems,
            muted,
            delivery,
            house,
        }
    }
}
