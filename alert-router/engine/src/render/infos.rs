//! The digest of info alerts. They have no message of their own, and each is told once.

use std::collections::BTreeSet;

use super::content::{self, AlertList, Content};
use super::line;
use crate::describe;
use crate::names::{AlertKey, GroupId};
use crate::notification::{Notification, NotifiedGroup};
use crate::policy::{Policy, Severity};
use crate::state::{Group, State, TrackedAlert};
use crate::text::shared;

/// Whether the message about a single group says the same as a digest would.
pub(super) fn are_one_whole_group(state: &State, groups: &[NotifiedGroup]) -> bool {
    let [one] = groups else {
        return groups.is_empty();
    };
    state
        .groups
        .get(&one.group)
        .is_none_or(|group| one.alerts.is_empty() || one.alerts.len() == group.alerts.len())
}

/// Takes out of the digest `all` what an earlier one has told, and adds the texts that all new
/// alerts share.
pub(super) fn only_new(
    all: Content,
    groups: &[(&GroupId, &Group)],
    policy: &Policy,
    notification: &Notification,
) -> Content {
    let by_group: Vec<_> = groups
        .iter()
        .map(|(id, group)| new_alerts(id, group, notification))
        .collect();
    let mut alerts = AlertList::default();
    by_group.iter().for_each(|new| alerts.add(new));
    let new = by_group.concat();
    let Some(first) = by_group
        .into_iter()
        .find(|new| new.iter().any(|alert| alert.firing))
    else {
        return if new.is_empty() {
            all
        } else {
            Content { alerts, ..all }
        };
    };
    let title = if new.len() == 1 {
        "1 info alert".to_owned()
    } else {
        format!("{} info alerts", new.len())
    };
    let firing: Vec<_> = first.into_iter().filter(|alert| alert.firing).collect();
    let is_all = firing.len() == new.len();
    let text = describe::alerts_text(firing);
    let delay = super::delay::delay(policy, notification);
    // A line that names all alerts needs no count before it.
    let text = if is_all {
        delay + &text
    } else {
        line::first_of_many(&delay, &title, &text, notification.can.attach)
    };
    Content {
        line: line::with_mark(
            if all.is_grey {
                line::UNKNOWN
            } else {
                line::mark(Severity::Info)
            },
            &text,
        ),
        subject: title.clone(),
        title,
        description: shared(new.iter().copied().map(content::meaning)),
        action: shared(new.iter().copied().map(content::action)),
        alerts,
        attach_list: !is_all,
        footer: if groups.len() == 1 {
            "1 group".to_owned()
        } else {
            all.footer
        },
        since: new.iter().map(|alert| alert.started_at()).min(),
        ..all
    }
}

/// The alerts of a group that this notification is the first to tell, those that fire first.
fn new_alerts<'a>(
    id: &GroupId,
    group: &'a Group,
    notification: &Notification,
) -> Vec<&'a TrackedAlert> {
    let notified = notification
        .groups
        .iter()
        .filter(|notified| notified.group == *id);
    let keys: BTreeSet<&AlertKey> = notified.flat_map(|notified| &notified.alerts).collect();
    let mut new: Vec<_> = group
        .alerts
        .iter()
        .filter(|alert| keys.contains(&alert.key))
        .collect();
    new.sort_by_cached_key(|alert| (!alert.firing, describe::full_text(alert)));
    new
}
