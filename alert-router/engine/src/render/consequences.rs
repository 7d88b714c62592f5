//! Lists the alerts that the alerts of a message explain, which have no message of their own, and
//! the cause of unknown ones.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::age;
use super::content::Content;
use crate::describe;
use crate::describe::causes::{Causes, may_be_cause};
use crate::names::{AlertKey, GroupId};
use crate::notification::Notification;
use crate::policy::Severity;
use crate::state::{Group, State, TrackedAlert, nodes};
use crate::text::cut;

/// How many of them are named. If there are more, the attached file contains all.
const MAX_NAMED: usize = 5;

/// An explained alert, with its group.
type Listed<'a> = (&'a Group, &'a TrackedAlert);

/// Adds them as a sentence: `Also: pool tank lost a disk, swap is on`.
pub(super) fn add(content: &mut Content, state: &State, notification: &Notification) {
    let mut alerts = find(state, notification);
    // The alerts about hosts that went away together all have the text of this message.
    if let [notified] = notification.groups.as_slice()
        && let Some(group) = state.groups.get(&notified.group)
        && let Some(own) = group.firing().next()
        && nodes::of(own).len() > 1
    {
        alerts.retain(|(_, alert)| {
            alert.labels.get("alertname") != own.labels.get("alertname")
                || nodes::of(alert) != nodes::of(own)
        });
    }
    if alerts.is_empty() {
        return;
    }
    alerts.sort_by_key(|&(_, alert)| describe::place_in_line(alert));
    let mut texts = named(&alerts, state, notification);
    if alerts.len() > MAX_NAMED {
        texts.push(format!(
            "and {} more, all in the file",
            alerts.len() - MAX_NAMED
        ));
        let alerts = Vec::from_iter(alerts.iter().map(|(_, alert)| *alert));
        content.alerts.add_to_file(&alerts);
        content.attach_list = true;
    }
    content
        .omissions
        .push(format!("Also: {}", texts.join(", ")));
}

/// The texts of those that are named, each once. Many alerts of one rule do not crowd out the other
/// rules.
fn named(alerts: &[Listed<'_>], state: &State, notification: &Notification) -> Vec<String> {
    let is_about_several = match notification.groups.as_slice() {
        [one] => (state.groups.get(&one.group))
            .is_some_and(|group| describe::have_several_places(group.firing())),
        _ => true,
    };
    let name = match is_about_several {
        true => describe::placed_text,
        false => describe::short_text,
    };

    let mut rules = BTreeSet::new();
    let (first, further): (Vec<Listed<'_>>, Vec<_>) = alerts.iter().partition(|(_, alert)| {
        rules.insert(alert.labels.get("alertname")) || alert.severity == Severity::Critical
    });
    let mut texts = BTreeSet::new();
    let named = first.into_iter().chain(further).take(MAX_NAMED);
    named
        .filter(|(_, alert)| texts.insert(name(alert)))
        .map(|(group, alert)| name(alert) + &age::ending_of_listed(group, alert, notification.at))
        .collect()
}

fn find<'a>(state: &'a State, notification: &Notification) -> Vec<Listed<'a>> {
    let own: BTreeSet<&GroupId> = notification
        .groups
        .iter()
        .map(|notified| &notified.group)
        .collect();
    let listed = own
        .iter()
        .flat_map(|id| state.inhibitions.listed(id))
        .filter(|alert| !own.contains(&alert.group));
    let listed: BTreeSet<(&GroupId, &AlertKey)> =
        listed.map(|alert| (&alert.group, &alert.key)).collect();
    let groups: BTreeSet<&GroupId> = listed.iter().map(|(id, _)| *id).collect();
    let groups = groups
        .into_iter()
        .filter_map(|id| state.groups.get_key_value(id));
    groups
        .flat_map(|(id, group)| group.firing().map(move |alert| (id, group, alert)))
        .filter(|(id, _, alert)| listed.contains(&(*id, &alert.key)))
        .map(|(_, group, alert)| (group, alert))
        .collect()
}

/// Names the cause of a group that is unknown, and the unknown alerts of which a group is the
/// cause.
pub(super) fn add_causes(content: &mut Content, state: &State, notification: &Notification) {
    let [notified] = notification.groups.as_slice() else {
        return;
    };
    let Some((id, group)) = state.groups.get_key_value(&notified.group) else {
        return;
    };
    if group.unknown().next().is_none() && !may_be_cause(group) {
        return;
    }
    let causes = Causes::new(state);
    if let Some(cause) = causes
        .of(id, group)
        .and_then(|cause| state.groups.get(cause))
    {
        content
            .omissions
            .push(format!("Probable cause: {}", describe::subject(cause)));
    }
    let explained = state
        .groups
        .iter()
        .filter(|(other, group)| causes.of(other, group) == Some(id));
    let mut alerts: Vec<&TrackedAlert> = explained.flat_map(|(_, group)| group.unknown()).collect();
    alerts.sort_by_key(|alert| {
        (
            Reverse(alert.severity),
            alert.is_inhibited(),
            alert.started_at(),
        )
    });
    let name = |alert: &&TrackedAlert| cut(&describe::short_text(alert), 60);
    let mut names: Vec<String> = alerts.iter().take(MAX_NAMED).map(name).collect();
    if alerts.len() > MAX_NAMED {
        names.push(format!("and {} more", alerts.len() - MAX_NAMED));
    }
    if !names.is_empty() {
        content
            .omissions
            .push(format!("No data about: {}", names.join(", ")));
    }
}
