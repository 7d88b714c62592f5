//! One line for several alerts of a group: `odin: 2 pools DEGRADED (tank, backup)`, or
//! `media/jellyfin-0 is crash looping, and 2 more pods (media/sonarr-0, home/mqtt-0)`.

use std::collections::{BTreeMap, BTreeSet};

use super::summary::{first_clause, full_text, place_and_clause, split_clause, summary_has_place};
use super::third_party::ThirdParty;
use crate::labels::affected_object::{AffectedObject, host, is_specific};
use crate::state::TrackedAlert;
use crate::text::{clean, cut, units};

/// How many alerts are named after the first, if there is room.
const MAX_OTHERS: usize = 3;
/// The text of the first alert is not cut to less than this for the names of others, in UTF-16
/// units.
const MIN_FIRST: usize = 32;
/// The longest name in brackets, in UTF-16 units.
const MAX_NAME: usize = 24;
/// Labels of our own rules that name an object, the most specific first.
const OBJECT_LABELS: [&str; 5] = ["pool", "disk", "vdev", "target", "source"];
/// Labels that name a host.
const HOST_LABELS: [&str; 5] = ["node", "instance", "host", "hostname", "nodename"];

/// Describes several alerts in `room` UTF-16 units. The first one is the most severe.
pub(super) fn text(alerts: &[&TrackedAlert], room: usize) -> String {
    if alerts.iter().all(|alert| summary_has_place(alert)) {
        return same_clause(alerts, room).unwrap_or_else(|| first_and_others(alerts, room));
    }
    first_and_names(alerts, room)
}

/// One line of `room` UTF-16 units for each alert, made of its full text. Lines that would be equal
/// get a label that differs.
pub(crate) fn distinct_lines(
    alerts: &[&TrackedAlert],
    full_texts: &[String],
    room: usize,
) -> Vec<String> {
    let mut lines: Vec<String> = full_texts.iter().map(|text| cut(text, room)).collect();
    let mut equal: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, line) in lines.iter().enumerate() {
        equal.entry(line.clone()).or_default().push(index);
    }
    for indexes in equal.into_values().filter(|indexes| indexes.len() > 1) {
        let same_line: Vec<_> = indexes.iter().map(|index| alerts[*index]).collect();
        let Some(label) = distinguishing_label(&same_line) else {
            continue;
        };
        for index in indexes {
            let value = cut(
                &clean(alerts[index].labels.get(&label).unwrap_or("none")),
                MAX_NAME,
            );
            let suffix = format!(" ({} {value})", cut(&clean(&label), MAX_NAME));
            lines[index] = cut(&lines[index], room.saturating_sub(units(&suffix))) + &suffix;
        }
    }
    lines
}

/// The label with the most different values; of several, one that is specific to the alert.
fn distinguishing_label(alerts: &[&TrackedAlert]) -> Option<String> {
    let names: BTreeSet<&str> = alerts
        .iter()
        .flat_map(|alert| alert.labels.iter().map(|(name, _)| name))
        .collect();
    let values = |name: &str| {
        alerts
            .iter()
            .map(|alert| alert.labels.get(name))
            .collect::<BTreeSet<_>>()
            .len()
    };
    let ranked = names
        .into_iter()
        .map(|name| (values(name), is_specific(name), name));
    ranked
        .filter(|(values, ..)| *values > 1)
        .max()
        .map(|(_, _, name)| name.to_owned())
}

/// The first alert as a sentence, and the names of the others as far as there is room.
fn first_and_names(alerts: &[&TrackedAlert], room: usize) -> String {
    let first = ThirdParty::new(alerts[0]);
    let others = alerts.len() - 1;
    let headline = first.headline();
    let clause = first_clause(&headline).to_owned();
    let sentences = if summary_has_place(alerts[0]) {
        vec![full_text(alerts[0])]
    } else {
        vec![first.sentence(), headline, clause]
    };
    let (noun, names) = name_others(alerts);
    let more = format!(", and {others} more{noun}");
    for shown in (1..=names.len()).rev() {
        let rest = if shown < others { ", …" } else { "" };
        let ending = format!("{more} ({}{rest})", names[..shown].join(", "));
        if let Some(sentence) = sentences
            .iter()
            .find(|sentence| units(sentence) + units(&ending) <= room)
        {
            return format!("{sentence}{ending}");
        }
    }
    let shortest = sentences.last().map(String::as_str).unwrap_or_default();
    format!("{}{more}", cut(shortest, room.saturating_sub(units(&more))))
}

/// The noun for the other alerts (` pods`, or ` alerts` if their kinds differ) and the names of
/// some of them.
fn name_others(alerts: &[&TrackedAlert]) -> (String, Vec<String>) {
    let objects: Vec<_> = alerts
        .iter()
        .map(|alert| AffectedObject::from_labels(&alert.labels))
        .collect();
    let [Some(first), others @ ..] = &objects[..] else {
        return (noun_for("alert", alerts.len() - 1), Vec::new());
    };
    let mut noun = first.kind.noun;
    let mut names: Vec<String> = Vec::new();
    for other in others {
        let name = other.as_ref().and_then(|other| other.name_beside(first));
        if name.is_none() || other.as_ref().is_none_or(|other| other.kind != first.kind) {
            noun = "alert";
        }
        names.extend(name.filter(|name| names.len() < MAX_OTHERS && !names.contains(name)));
    }
    (noun_for(noun, others.len()), names)
}

/// The noun after a space, in the plural if `count` is not 1.
fn noun_for(noun: &str, count: usize) -> String {
    match (noun, count) {
        ("", _) => String::new(),
        (_, 1) => format!(" {noun}"),
        _ => format!(" {}", plural(noun)),
    }
}

/// One clause for alerts whose first clauses differ only in the value of one label:
/// `{n} {label}s … (values)`.
fn same_clause(alerts: &[&TrackedAlert], room: usize) -> Option<String> {
    let texts: Vec<String> = alerts.iter().map(|alert| full_text(alert)).collect();
    let clauses: Vec<(&str, &str)> = texts.iter().map(|text| split_clause(text)).collect();
    let (first_place, first) = *clauses.first()?;
    let label = naming_label(alerts)?;
    let values: Vec<String> = alerts
        .iter()
        .map(|alert| label_value(alert, &label))
        .collect();
    if host(&alerts[0].labels).is_some_and(|host| host == values[0]) {
        // The hosts can only be counted if all have the same fault.
        if clauses.iter().any(|(_, clause)| *clause != first) {
            return None;
        }
        let clause = format!("{first} on {} hosts", alerts.len());
        return Some(with_names(&clause, &values, room));
    }
    const PLACEHOLDER: &str = "\u{1}";
    let without_value =
        |clause: &str, value: &str| clause.replacen(&format!("{label} {value}"), PLACEHOLDER, 1);
    let template = without_value(first, &values[0]);
    let same = clauses.iter().zip(&values).all(|((place, clause), value)| {
        *place == first_place && without_value(clause, value) == template
    });
    // The count takes the place of the label and its value, so the clause must have them.
    if !same || !template.contains(PLACEHOLDER) {
        return None;
    }
    let clause = template.replacen(
        PLACEHOLDER,
        &format!("{} {}", alerts.len(), plural(&label)),
        1,
    );
    Some(with_names(
        &format!("{first_place}: {clause}"),
        &values,
        room,
    ))
}

/// For other alerts of our convention: `home/wiki: has been down for 15 min, also home/photos`.
/// Those without room are counted.
fn first_and_others(alerts: &[&TrackedAlert], room: usize) -> String {
    let first = place_and_clause(&full_text(alerts[0]));
    let others = alerts.len() - 1;
    let names = alerts[1..]
        .iter()
        .take(MAX_OTHERS)
        .map(|other| names_beside(other, alerts[0]));
    let (long, short): (Vec<String>, Vec<String>) = names.unzip();
    let [long, short] = [long, short].map(without_repeats);
    let ending = |names: &[String]| match others - names.len() {
        0 => format!(", also {}", names.join(", ")),
        more => format!(", also {} and {more} more", names.join(", ")),
    };
    if units(&first) + units(&ending(&long)) <= room {
        return first + &ending(&long);
    }
    // The first text is cut only if that makes room for all names.
    let least = |shown: usize| {
        if shown == others {
            units(&first).min(MIN_FIRST)
        } else {
            units(&first)
        }
    };
    let shown = (1..=short.len())
        .rev()
        .find(|shown| least(*shown) + units(&ending(&short[..*shown])) <= room);
    let ending = shown.map_or_else(
        || format!(" and {others} more"),
        |shown| ending(&short[..shown]),
    );
    shortened(&first, room.saturating_sub(units(&ending))) + &ending
}

/// A clause in `room` UTF-16 units. That about a disk ends with the fault, so the second name of
/// the disk and its pool are left out before it is cut.
pub(super) fn shortened(clause: &str, room: usize) -> String {
    let parts = clause.split_once("disk (");
    let parts = parts.and_then(|(before, rest)| Some((before, rest.split_once(") ")?)));
    let Some((before, (names, after))) = parts.filter(|_| units(clause) > room) else {
        return cut(clause, room);
    };

    let name = names.split_once(',').map_or(names, |(first, _)| first);
    let with_pool = format!("{before}disk ({name}) {after}");
    let pool = after.strip_prefix("in pool ");
    match pool.and_then(|rest| rest.split_once(' ')) {
        Some((_, fault)) if units(&with_pool) > room => {
            cut(&format!("{before}disk ({name}) {fault}"), room)
        }
        _ => cut(&with_pool, room),
    }
}

/// Each name once. The alerts whose names are left out are counted.
fn without_repeats(mut names: Vec<String>) -> Vec<String> {
    let mut known = BTreeSet::new();
    names.retain(|name| known.insert(name.clone()));
    names
}

/// What the clause of an alert about one disk calls it: `bay 3` for `disk (bay 3, serial …K7PZ)`,
/// or `…0003` for `disk …0003`. Its labels have only names that nobody can find on the disk.
fn disk_name<'a>(alert: &TrackedAlert, clause: &'a str) -> Option<&'a str> {
    // An alert about a whole pool may name a disk too.
    alert.labels.get("vdev").or(alert.labels.get("serial"))?;
    match clause.split_once("disk (") {
        Some((_, rest)) => rest.split([',', ')']).next(),
        None => clause.strip_prefix("disk ")?.split(' ').next(),
    }
}

/// A long and a short name for an alert in a line that begins with `first`. Both leave out what the
/// two have in common.
fn names_beside(alert: &TrackedAlert, first: &TrackedAlert) -> (String, String) {
    let [text, first_text] = [alert, first].map(full_text);
    let (place, clause) = split_clause(&text);
    let (first_place, clause_of_first) = split_clause(&first_text);
    let short = match (disk_name(alert, clause), naming_label(&[alert, first])) {
        _ if place != first_place => place.to_owned(),
        // Two partitions of one disk differ in their pool.
        (Some(disk), _) if Some(disk) != disk_name(first, clause_of_first) => cut(disk, MAX_NAME),
        (_, Some(label)) => label_value(alert, &label),
        (_, None) => cut(clause, MAX_NAME),
    };
    let long = match (place == first_place, clause == clause_of_first) {
        (_, true) => short.clone(),
        (true, false) => clause.to_owned(),
        (false, false) => format!("{place}: {clause}"),
    };
    (long, short)
}

/// A label that has another value in each alert, so that it can name them. Labels of objects are
/// preferred to those of hosts.
fn naming_label(alerts: &[&TrackedAlert]) -> Option<String> {
    let all_differ = |name: &&str| {
        let values: BTreeSet<_> = alerts.iter().map(|alert| alert.labels.get(name)).collect();
        values.len() == alerts.len() && !values.contains(&None)
    };
    let rank = |name: &str| {
        OBJECT_LABELS
            .iter()
            .position(|known| *known == name)
            .unwrap_or(OBJECT_LABELS.len())
    };
    let names = alerts[0]
        .labels
        .iter()
        .map(|(name, _)| name)
        .filter(all_differ);
    names
        .filter(|name| is_specific(name) || HOST_LABELS.contains(name))
        .min_by_key(|name| (HOST_LABELS.contains(name), rank(name)))
        .map(str::to_owned)
}

fn label_value(alert: &TrackedAlert, label: &str) -> String {
    let value = clean(alert.labels.get(label).unwrap_or_default());
    match host(&alert.labels) {
        Some(host) if HOST_LABELS.contains(&label) && value.starts_with(&host) => host,
        _ => cut(&value, MAX_NAME),
    }
}

/// A clause and, in brackets, as many names as there is room for. The clause is cut for the first
/// two.
fn with_names(clause: &str, names: &[String], room: usize) -> String {
    let in_brackets = |shown: usize| match names.len() - shown {
        0 => format!(" ({})", names.join(", ")),
        more => format!(" ({} +{more})", names[..shown].join(", ")),
    };
    let mut endings = (2..=names.len().min(MAX_OTHERS + 1)).rev().map(in_brackets);
    let ending = endings.find(|ending| units(clause) + units(ending) <= room);
    let ending = ending.unwrap_or_else(|| in_brackets(names.len().min(2)));
    cut(clause, room.saturating_sub(units(&ending)).max(MIN_FIRST)) + &ending
}

fn plural(noun: &str) -> String {
    let noun = clean(noun);
    if noun.ends_with(['s', 'x']) {
        format!("{noun}es")
    } else {
        format!("{noun}s")
    }
}
