//! The words for alerts that are unknown, and for those that ended without data that shows health.

use crate::describe;
use crate::scrape::Scrape;
use crate::state::Group;
use crate::state::certainty::{Ending, Reason};
use crate::text::day_and_time;
use crate::time::{Timestamp, Zone};

/// `odin: no data since 02:10, last seen: pool tank SUSPENDED`, for the text
/// `odin: pool tank SUSPENDED`.
pub(super) fn no_data(
    text: &str,
    since: Timestamp,
    now: Timestamp,
    zone: &Zone,
    is_reminder: bool,
) -> String {
    let still = if is_reminder { "still " } else { "" };
    describe::last_seen(
        text,
        &format!("{still}no data since {}", day_and_time(since, now, zone)),
    )
}

/// What it means that a group is unknown, or has ended without a recovery.
pub(super) fn description(group: &Group) -> Option<&'static str> {
    if !group.episode.open {
        return match group.ending() {
            Ending::Recovered => None,
            Ending::Removed => {
                Some("The subject of this alert was removed. No data has shown that it is healthy.")
            }
            Ending::SwitchedOff => Some(
                "Your settings have switched this alert off, or have changed its severity. The fault may still be there.",
            ),
            Ending::Unproven => Some(
                "The fault is no longer visible, but nothing has shown that it is repaired. Check it yourself.",
            ),
            Ending::NoLongerReported => Some(
                "This alert is no longer reported, and no data has shown that the fault is gone. Check it yourself.",
            ),
        };
    }
    group.unknown_since()?;
    let alert = group.unknown().next()?;
    Some(match alert.doubt()?.reason {
        Reason::NoData => "Prometheus has no data about this, so the fault may still be there.",
        Reason::Lost => match alert.scraped().map(|scraped| scraped.answer) {
            Some(Scrape::Down) => {
                "Prometheus cannot scrape the source of this alert, so the fault may still be there."
            }
            Some(Scrape::Gone) => {
                "Prometheus no longer scrapes the source of this alert, so the fault may still be there."
            }
            Some(Scrape::NoAnswer) => {
                "Prometheus does not report whether it has data about this, so the fault may still be there."
            }
            _ => "Prometheus has stopped sending this alert, so the fault may still be there.",
        },
        Reason::SenderSilent => {
            "No alerts arrive from this sender, so the fault may still be there."
        }
    })
}
