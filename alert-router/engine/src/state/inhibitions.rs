//! Which firing alerts inhibit which others. It is derived from the groups, like the index, and not
//! saved.
//!
//! An alert is compared only with those that have the same values in the labels that a rule wants
//! to be equal, so the cost does not depend on the number of all alerts.

use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use super::rules_by_name::RulesByName;
use super::waiting::Cause;
use super::{Group, Groups, TrackedAlert, nodes};
use crate::names::{AlertKey, AlertRef, GroupId};
use crate::policy::{InhibitRule, Severity};
use crate::time::Timestamp;
use crate::webhook::Labels;

/// With `__start__`, how long before and after its cause an alert may begin. Kubernetes moves pods
/// after five minutes, and the rules about them wait for up to 25 more.
const BEFORE_CAUSE: Duration = Duration::from_secs(10 * 60);
const AFTER_CAUSE: Duration = Duration::from_secs(30 * 60);
/// A critical alert that begins so much later than its cause is news: nobody reads the old message
/// again.
const CRITICAL_AFTER_CAUSE: Duration = Duration::from_secs(15 * 60);

/// The most alerts that are tried as the one that inhibits another.
pub(crate) const MAX_TRIED: usize = 16;

/// What the entry of an alert counts for in the budget, and each of its places in a bucket.
const ENTRY_BYTES: usize = 768;
const PLACE_BYTES: usize = 128;

/// An alert in a bucket. Most buckets have one, so a set for each would take ten times the memory.
type Place<Key> = (Key, Arc<AlertRef>);

/// The firing alerts that a rule concerns.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Inhibitions {
    alerts: BTreeMap<AlertRef, Entry>,
    /// The alerts that can inhibit others, the most severe first.
    sources: BTreeSet<Place<(Bucket, Reverse<Severity>)>>,
    /// The alerts that others can inhibit, but do not.
    free_targets: BTreeSet<Place<Bucket>>,
    rules_by_name: RulesByName,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Entry {
    severity: Severity,
    /// When its fault began, or that of its newest subject.
    began: Timestamp,
    /// Its start by the sender's clock, and then its wait for an alert about its node.
    due: Timestamp,
    received_at: Timestamp,
    /// The short names of its nodes, if there are several.
    several_nodes: BTreeSet<String>,
    /// The disks or nodes that its rule lists.
    subjects: BTreeSet<String>,
    has_new_subject: bool,
    is_host_down: bool,
    /// It has fired with this subject before, within a day.
    is_return: bool,
    /// It is back without a message: it is muted, keeps returning or flaps.
    is_quiet_return: bool,
    source_in: Vec<Bucket>,
    target_in: Vec<Bucket>,
    inhibited_by: Option<AlertRef>,
    inhibits: BTreeSet<AlertRef>,
    /// The sender's last webhook did not contain it. It may have ended while it was silenced, which
    /// no webhook says.
    absent: bool,
    /// Its annotation `nodes` when its buckets were found. Unlike a label, that can change.
    nodes: Option<Box<str>>,
    /// What inhibits it, or did so until this event, is a fault of a node or a cluster.
    follows_cluster: bool,
    /// Another alert has inhibited it, so it may have had no message of its own.
    was_inhibited: bool,
    /// It has no fresh data.
    in_doubt: bool,
    /// It has had none for minutes. It must not hide the alert that says why, nor any other that
    /// has data.
    unknown: bool,
}

/// Alerts on the same side of a rule that have the same values in its `equal` labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Bucket {
    rule: usize,
    equal_values: u64,
    /// They match the other side, too, and are not inhibited by one another.
    on_both_sides: bool,
    /// The rule has `__start__`.
    compares_starts: bool,
    /// The rule has `__node__` in `equal`.
    compares_nodes: bool,
    /// The rule has `__start__`, or `__node__` in its source.
    is_about_cluster: bool,
}

impl Bucket {
    /// Whether the rule lets one alert inhibit the other, by their nodes and the times at which
    /// they began.
    fn allows(self, source: &Entry, target: &Entry) -> bool {
        // Of hosts that went away together, each alert drops one that returns at its own time.
        let stays_listed = target.was_inhibited && target.is_host_down && source.is_host_down;
        // An alert about several nodes is explained only by one that names them all.
        let names_all = || target.several_nodes.is_subset(&source.several_nodes);
        if self.compares_nodes && !stays_listed && !names_all() {
            return false;
        }
        let cause = source.began;
        let effect = target.began;
        // If one node after the other is sick, a StatefulSet lacks a pod for all that time.
        let is_late = cause.since(effect) > BEFORE_CAUSE && !target.was_inhibited;
        !self.compares_starts || (!is_late && effect.since(cause) <= AFTER_CAUSE)
    }

    /// The buckets on the other side of the rule whose alerts inhibit, or are inhibited by, the
    /// alerts of this one.
    fn opposite(self) -> impl Iterator<Item = Self> {
        let is_paired = move |other: &bool| !(self.on_both_sides && *other);
        [false, true]
            .into_iter()
            .filter(is_paired)
            .map(move |on_both_sides| Self {
                on_both_sides,
                ..self
            })
    }
}

impl Inhibitions {
    /// Finds the alerts of all groups that `rules` concern.
    pub(crate) fn new(groups: &Groups, rules: &[InhibitRule]) -> Self {
        let mut inhibitions = Self::default();
        for (id, group) in groups.iter() {
            inhibitions.add(id, group, rules, 0, &BTreeSet::new());
        }
        for (id, group) in groups.iter() {
            for alert in group.firing() {
                if let Cause::Fires { source, .. } = &alert.cause {
                    inhibitions.link_again(&alert.reference(id), source);
                }
            }
        }
        inhibitions
    }

    /// Adds the alerts of a group that began to fire after a revision, and those of `removed` that
    /// still fire: they are about other nodes now. Returns them.
    pub(crate) fn add(
        &mut self,
        id: &GroupId,
        group: &Group,
        rules: &[InhibitRule],
        revision: u64,
        removed: &BTreeSet<AlertKey>,
    ) -> Vec<AlertRef> {
        let mut added = Vec::new();
        if !group.episode.open || rules.is_empty() {
            return added;
        }
        // Two of the router's own alerts take part, and only in rules that name them.
        let is_own = group.is_own();
        let is_own_source = group.is_about_partner();
        let is_own_target = group.silent_sender().is_some();
        let history = LazyCell::new(|| group.history_by_alert());
        for alert in group.firing() {
            if alert.fired_revision <= revision && !removed.contains(&alert.key) {
                continue;
            }
            let name = alert.labels.get("alertname").unwrap_or_default();
            let mut concerned = self.rules_by_name.find(name, rules);
            if is_own {
                concerned.retain(|(_, rule)| {
                    (is_own_source && rule.names_source(name))
                        || (is_own_target && rule.names_target(name))
                });
            }
            let mut entry = Entry::new(alert, &concerned);
            if is_own_source {
                entry.target_in.clear();
            } else if is_own {
                entry.source_in.clear();
            }
            if !entry.source_in.is_empty() || !entry.target_in.is_empty() {
                entry.is_return = history.repeats(&alert.key).count > 1;
                let alert = alert.reference(id);
                // A webhook may contain its end and its beginning.
                self.remove(&alert);
                self.insert(&alert, entry);
                added.push(alert);
            }
        }
        added
    }

    /// What it counts for in the budget.
    pub(crate) fn bytes(&self) -> usize {
        ENTRY_BYTES * self.alerts.len()
            + PLACE_BYTES * (self.sources.len() + self.free_targets.len())
    }

    fn insert(&mut self, alert: &AlertRef, entry: Entry) {
        let shared = Arc::new(alert.clone());
        for bucket in &entry.source_in {
            let key = (*bucket, Reverse(entry.severity));
            self.sources.insert((key, shared.clone()));
        }
        for bucket in &entry.target_in {
            self.free_targets.insert((*bucket, shared.clone()));
        }
        self.alerts.insert(alert.clone(), entry);
    }

    /// The alerts of a group that no longer fire, or are about other nodes now.
    pub(crate) fn ended(&self, id: &GroupId, group: &Group) -> Vec<AlertRef> {
        let known: Vec<(&AlertRef, &Entry)> = self.of_group(id).collect();
        if known.is_empty() {
            return Vec::new();
        }
        let mut firing = BTreeSet::new();
        // The alerts of a stale group count as firing, but explain nothing any more.
        if group.episode.open {
            firing.extend(
                group
                    .firing()
                    .map(|alert| (&alert.key, alert.annotations.get("nodes"))),
            );
        }
        let ended = known
            .into_iter()
            .filter(|(alert, entry)| !firing.contains(&(&alert.key, entry.nodes.as_deref())));
        ended.map(|(alert, _)| alert.clone()).collect()
    }

    /// Removes an alert. Returns those that it inhibited.
    pub(crate) fn remove(&mut self, alert: &AlertRef) -> BTreeSet<AlertRef> {
        self.link(alert, None);
        let Some(entry) = self.alerts.remove(alert) else {
            return BTreeSet::new();
        };
        let shared = Arc::new(alert.clone());
        for bucket in &entry.source_in {
            let key = (*bucket, Reverse(entry.severity));
            self.sources.remove(&(key, shared.clone()));
        }
        for bucket in &entry.target_in {
            self.free_targets.remove(&(*bucket, shared.clone()));
        }
        for target in &entry.inhibits {
            self.link(target, None);
        }
        entry.inhibits
    }

    /// Sets by which alert another one is inhibited. Returns whether that has changed.
    pub(crate) fn link(&mut self, alert: &AlertRef, source: Option<&AlertRef>) -> bool {
        let source = source.filter(|source| self.alerts.contains_key(source));
        let follows_cluster =
            source.map(|source| self.rules(source, alert).any(|rule| rule.is_about_cluster));
        let Some(entry) = self.alerts.get_mut(alert) else {
            return false;
        };
        entry.follows_cluster = follows_cluster.unwrap_or(entry.follows_cluster);
        entry.was_inhibited |= source.is_some();
        if entry.inhibited_by.as_ref() == source {
            return false;
        }
        let before = std::mem::replace(&mut entry.inhibited_by, source.cloned());
        let shared = Arc::new(alert.clone());
        for bucket in &entry.target_in {
            let place = (*bucket, shared.clone());
            if source.is_some() {
                self.free_targets.remove(&place);
            } else {
                self.free_targets.insert(place);
            }
        }
        if let Some(before) = before.and_then(|before| self.alerts.get_mut(&before)) {
            before.inhibits.remove(alert);
        }
        if let Some(source) = source.and_then(|source| self.alerts.get_mut(source)) {
            source.inhibits.insert(alert.clone());
        }
        true
    }

    /// The links of an alert, as targets and their sources.
    pub(crate) fn links(&self, alert: &AlertRef) -> Vec<(AlertRef, AlertRef)> {
        let entry = self.entry(alert);
        let up = entry.inhibited_by.iter().map(|source| (alert, source));
        let down = entry.inhibits.iter().map(|target| (target, alert));
        up.chain(down)
            .map(|(target, source)| (target.clone(), source.clone()))
            .collect()
    }

    /// Restores a link, if a rule still allows it. An alert that has fired anew, as with another
    /// subject, no longer counts as inhibited before.
    pub(crate) fn link_again(&mut self, target: &AlertRef, source: &AlertRef) {
        if self.entry(target).was_inhibited && self.may_inhibit(source, target) {
            self.link(target, Some(source));
        }
    }

    /// The entry of an alert; an empty one if no rule concerns it.
    fn entry(&self, alert: &AlertRef) -> &Entry {
        static EMPTY: LazyLock<Entry> = LazyLock::new(Entry::default);
        self.alerts.get(alert).unwrap_or(&EMPTY)
    }

    /// Whether an alert is critical, and not inhibited by `source` so far.
    pub(crate) fn is_critical_and_new_to(&self, alert: &AlertRef, source: &AlertRef) -> bool {
        let entry = self.entry(alert);
        entry.severity == Severity::Critical && entry.inhibited_by.as_ref() != Some(source)
    }

    /// Whether an alert is news beside a cause that does not inhibit it so far. `is_muted` says
    /// whether the message that would list it causes no reminders.
    pub(crate) fn is_news_beside(
        &self,
        alert: &AlertRef,
        source: &AlertRef,
        is_muted: impl Fn() -> bool,
    ) -> bool {
        let effect = self.entry(alert);
        let cause = self.entry(source);
        // The message lists it already.
        if effect.inhibited_by.as_ref() == Some(source) {
            return false;
        }
        let later = effect.began.since(cause.began);
        // Another disk or node needs a cause that names it, or that names none and began with it.
        if effect.has_new_subject {
            let is_explained = if cause.subjects.is_empty() {
                later <= CRITICAL_AFTER_CAUSE
            } else {
                self.do_sources_name_subjects(alert)
            };
            if !is_explained {
                return true;
            }
        }
        // A quiet return has a new start, but nobody was rung for it.
        if cause.is_quiet_return && !effect.is_return && effect.severity > Severity::Info {
            return true;
        }
        match effect.severity {
            Severity::Critical => later > CRITICAL_AFTER_CAUSE || is_muted(),
            // The person has been told of a return before.
            Severity::Warning => !effect.is_return && later > AFTER_CAUSE && is_muted(),
            Severity::Info => false,
        }
    }

    /// Whether each subject of an alert is also one of an alert that can inhibit it. Two mirrors
    /// that have each lost a disk have an alert each, and one together.
    fn do_sources_name_subjects(&self, alert: &AlertRef) -> bool {
        let is_named = |subject| {
            let mut sources = self.sources(alert).take(MAX_TRIED);
            sources.any(|source| self.entry(source).subjects.contains(subject))
        };
        self.entry(alert).subjects.iter().all(is_named)
    }

    /// Whether a group has an alert that says that its host does not answer.
    pub(crate) fn has_host_down(&self, id: &GroupId) -> bool {
        self.of_group(id).any(|(_, entry)| entry.is_host_down)
    }

    /// Whether other alerts can inhibit this one.
    pub(crate) fn is_target(&self, alert: &AlertRef) -> bool {
        !self.entry(alert).target_in.is_empty()
    }

    /// Whether a rule lets `source` inhibit `target`.
    fn may_inhibit(&self, source: &AlertRef, target: &AlertRef) -> bool {
        self.rules(source, target).next().is_some()
    }

    /// The buckets of the rules that do.
    fn rules(&self, source: &AlertRef, target: &AlertRef) -> impl Iterator<Item = Bucket> {
        let of_source = self.entry(source);
        let of_target = self.entry(target);
        let buckets = of_target.target_in.iter();
        buckets
            .flat_map(|bucket| bucket.opposite())
            .filter(move |bucket| {
                of_source.source_in.contains(bucket) && bucket.allows(of_source, of_target)
            })
    }

    /// Whether an alert was due before another one and can inhibit it. Of two that explain each
    /// other, the first keeps its message.
    pub(crate) fn comes_before(&self, alert: &AlertRef, other: &AlertRef) -> bool {
        let first = self.entry(alert);
        let second = self.entry(other);
        (first.due, first.received_at) < (second.due, second.received_at)
            && first.severity >= second.severity
            && self.may_inhibit(alert, other)
    }

    /// Whether the fault of a node or a cluster can inhibit this alert.
    pub(crate) fn may_follow_cluster(&self, alert: &AlertRef) -> bool {
        self.entry(alert)
            .target_in
            .iter()
            .any(|bucket| bucket.is_about_cluster)
    }

    /// Whether it did until now. That is told once.
    pub(crate) fn take_followed_cluster(&mut self, alert: &AlertRef) -> bool {
        self.alerts
            .get_mut(alert)
            .is_some_and(|entry| std::mem::take(&mut entry.follows_cluster))
    }

    /// Whether the last webhook of its group lacked an alert.
    pub(crate) fn is_absent(&self, alert: &AlertRef) -> bool {
        self.entry(alert).absent
    }

    /// The alerts that this one can inhibit and that no other does.
    pub(crate) fn free_targets(&self, source: &AlertRef) -> impl Iterator<Item = &AlertRef> {
        let buckets = self.entry(source).source_in.iter();
        buckets
            .flat_map(|bucket| bucket.opposite())
            .flat_map(|bucket| between(&self.free_targets, bucket, bucket))
    }

    /// The alerts that can inhibit this one: first the one that does, then the most severe of each
    /// rule.
    pub(crate) fn sources(&self, target: &AlertRef) -> impl Iterator<Item = &AlertRef> {
        let entry = self.entry(target);
        // An iterator, so that a storm does not make a list of all sources for each alert.
        let buckets = entry.target_in.iter().flat_map(|bucket| bucket.opposite());
        let by_rules = buckets.flat_map(move |bucket| self.sources_in(bucket, entry));
        entry
            .inhibited_by
            .iter()
            .chain(by_rules)
            .filter(move |source| self.can_explain(source, target, entry))
    }

    /// The sources that one rule has for an alert. One that is less severe than the alert cannot
    /// inhibit it.
    fn sources_in<'a>(
        &'a self,
        bucket: Bucket,
        target: &'a Entry,
    ) -> impl Iterator<Item = &'a AlertRef> {
        let [most, least] = [Severity::Critical, target.severity].map(Reverse);
        between(&self.sources, (bucket, most), (bucket, least))
            .filter(move |source| bucket.allows(self.entry(source), target))
    }

    fn can_explain(&self, source: &AlertRef, target: &AlertRef, of_target: &Entry) -> bool {
        let Some(of_source) = self.alerts.get(source) else {
            return false;
        };
        // An alert without data never inhibits an alert with data.
        if of_source.unknown && !of_target.in_doubt {
            return false;
        }
        // If two alerts inhibited each other, nobody would be notified.
        !self.chain(source).any(|one| one == target)
    }

    /// An alert, the one that inhibits it, the one that inhibits that one, and so on.
    fn chain<'a>(&'a self, alert: &'a AlertRef) -> impl Iterator<Item = &'a AlertRef> {
        #[cfg(test)]
        tests::CHAINS.with(|chains| chains.set(chains.get() + 1));
        std::iter::successors(Some(alert), |alert| {
            self.alerts.get(alert)?.inhibited_by.as_ref()
        })
    }

    /// The group whose message lists an inhibited alert. Without one the alert is not inhibited.
    pub(crate) fn listed_in(&self, alert: &AlertRef) -> Option<&GroupId> {
        let source = self.alerts.get(alert)?.inhibited_by.as_ref()?;
        self.chain(source).last().map(|root| &root.group)
    }

    /// Records which alerts of a group the sender's last webhook contained. Returns the alerts that
    /// the changed ones inhibited.
    pub(crate) fn update_absent(&mut self, id: &GroupId, group: &Group) -> Vec<AlertRef> {
        let absent: BTreeSet<&AlertKey> = group
            .firing()
            .filter(|alert| alert.absent)
            .map(|alert| &alert.key)
            .collect();
        let has_changed =
            |(alert, entry): &(&AlertRef, &Entry)| entry.absent != absent.contains(&alert.key);
        let changed: Vec<AlertRef> = self
            .of_group(id)
            .filter(has_changed)
            .map(|(alert, _)| alert.clone())
            .collect();
        let mut inhibited = Vec::new();
        for alert in changed {
            if let Some(entry) = self.alerts.get_mut(&alert) {
                entry.absent = !entry.absent;
                inhibited.extend(entry.inhibits.iter().cloned());
            }
        }
        inhibited
    }

    /// Records which alerts of a group have no fresh data. Returns the alerts for which that may
    /// change what inhibits them.
    pub(crate) fn update_doubts(&mut self, id: &GroupId, group: &Group) -> Vec<AlertRef> {
        let mut affected = Vec::new();
        for firing in group.firing().filter(|alert| alert.certainty.is_some()) {
            let alert = firing.reference(id);
            let Some(entry) = self.alerts.get_mut(&alert) else {
                continue;
            };
            entry.in_doubt = firing.doubt().is_some();
            match (
                std::mem::replace(&mut entry.unknown, firing.is_unknown()),
                firing.is_unknown(),
            ) {
                (false, true) => affected.extend(entry.inhibits.iter().cloned()),
                (true, false) => affected.extend(self.free_targets(&alert).cloned()),
                _ => {}
            }
        }
        affected
    }

    /// Whether an alert has no fresh data, and `source` inhibits it. Nothing new is known about it
    /// then, so that stays.
    pub(crate) fn is_in_doubt_under(&self, alert: &AlertRef, source: &AlertRef) -> bool {
        let entry = self.entry(alert);
        entry.in_doubt && entry.inhibited_by.as_ref() == Some(source)
    }

    /// The alerts that those of a group inhibit.
    pub(crate) fn inhibited_by(&self, id: &GroupId) -> impl Iterator<Item = &AlertRef> {
        self.of_group(id).flat_map(|(_, entry)| &entry.inhibits)
    }

    /// Whether an alert is critical.
    pub(crate) fn is_critical(&self, alert: &AlertRef) -> bool {
        self.entry(alert).severity == Severity::Critical
    }

    /// The alerts of a group that others inhibit.
    pub(crate) fn inhibited(&self, id: &GroupId) -> impl Iterator<Item = &AlertRef> {
        self.of_group(id)
            .filter(|(_, entry)| entry.inhibited_by.is_some())
            .map(|(alert, _)| alert)
    }

    /// Whether this alert inhibits others.
    pub(crate) fn is_source(&self, alert: &AlertRef) -> bool {
        !self.entry(alert).inhibits.is_empty()
    }

    /// The alerts of other groups that the message of a group lists.
    pub(crate) fn listed(&self, id: &GroupId) -> BTreeSet<&AlertRef> {
        let roots = self
            .of_group(id)
            .filter(|(_, entry)| entry.inhibited_by.is_none());
        let mut pending: Vec<&AlertRef> = roots.flat_map(|(_, entry)| &entry.inhibits).collect();
        let mut listed = BTreeSet::new();
        while let Some(alert) = pending.pop() {
            pending.extend(&self.entry(alert).inhibits);
            listed.insert(alert);
        }
        listed.retain(|alert| alert.group != *id);
        listed
    }

    fn of_group(&self, id: &GroupId) -> impl Iterator<Item = (&AlertRef, &Entry)> {
        let first = AlertRef {
            group: id.clone(),
            key: AlertKey::first(),
        };
        self.alerts
            .range(first..)
            .take_while(move |(alert, _)| alert.group == *id)
    }
}

impl Entry {
    fn new(alert: &TrackedAlert, rules: &[(usize, &InhibitRule)]) -> Self {
        let mut entry = Self {
            severity: alert.severity,
            absent: alert.absent,
            was_inhibited: matches!(alert.cause, Cause::Fires { .. })
                || alert.inhibited_until().is_some(),
            in_doubt: alert.doubt().is_some(),
            unknown: alert.is_unknown(),
            ..Self::default()
        };
        if rules.is_empty() {
            return entry;
        }
        entry.began = alert.fault_began_at();
        entry.received_at = alert.received_at;
        entry.subjects = alert.subjects().into_iter().map(str::to_owned).collect();
        entry.is_host_down = nodes::is_host_down(alert);
        entry.has_new_subject = alert.has_new_subject;
        entry.is_quiet_return = alert.returned.is_some();
        entry.due = alert.fired_at().after(nodes::head_start(alert));
        entry.nodes = alert.annotations.get("nodes").map(Box::from);
        let mut labels = alert.labels.to_labels();
        let mut nodes = nodes::short_names(alert);
        // The rules that do not compare nodes apply to an alert without a node too.
        if nodes.is_empty() {
            nodes.push(String::new());
        }
        if nodes.len() > 1 {
            entry.several_nodes = nodes.iter().cloned().collect();
        }
        for node in &nodes {
            InhibitRule::name_node(&mut labels, node);
            entry.add_buckets(&labels, rules);
        }
        entry
    }

    fn add_buckets(&mut self, labels: &Labels, rules: &[(usize, &InhibitRule)]) {
        for (index, rule) in rules {
            let sides = rule.sides(labels);
            // An alert that names several nodes explains its like about each of them.
            let names_others = rule.compares_nodes() && !self.several_nodes.is_empty();
            let bucket = Bucket {
                rule: *index,
                equal_values: rule.equal_values(labels),
                on_both_sides: sides.source && sides.target && !names_others,
                compares_starts: rule.compares_starts(),
                compares_nodes: rule.compares_nodes(),
                is_about_cluster: rule.compares_starts() || rule.source_node().is_some(),
            };
            if sides.source && !self.source_in.contains(&bucket) {
                self.source_in.push(bucket);
            }
            if sides.target && !self.target_in.contains(&bucket) {
                self.target_in.push(bucket);
            }
        }
    }
}

/// The alerts with the keys from `first` to `last`.
fn between<Key: Ord>(
    places: &BTreeSet<Place<Key>>,
    first: Key,
    last: Key,
) -> impl Iterator<Item = &AlertRef> {
    let before_all = Arc::new(AlertRef {
        group: GroupId(String::new()),
        key: AlertKey::first(),
    });
    places
        .range((first, before_all)..)
        .take_while(move |(key, _)| *key <= last)
        .map(|(_, alert)| &**alert)
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;
    use crate::event::Event;
    use crate::policy::Matcher;
    use crate::{Alert, DeliveryId, Engine, Policy, Webhook};

    thread_local! {
        /// How often an alert was tried as the one that inhibits another, or looked up.
        pub(super) static CHAINS: Cell<usize> = const { Cell::new(0) };
    }

    fn alert(number: usize, severity: &str) -> Alert {
        let labels = [
            ("alertname", "Down"),
            ("severity", severity),
            ("host", &format!("h{}", number % 100)),
        ];
        let labels = labels
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .into();
        Alert {
            labels,
            fingerprint: format!("{severity}{number}"),
            ..Alert::default()
        }
    }

    /// Applies a storm of critical alerts and as many warnings, in groups of 100, and its end.
    /// Returns how many alerts were tried.
    fn tried(groups: usize, equal: &[&str]) -> usize {
        let matchers = |text| vec![Matcher::parse(text).unwrap()];
        let rule = InhibitRule {
            source_matchers: matchers("severity=critical"),
            target_matchers: matchers("severity=~warning|critical"),
            equal: equal.iter().map(|name| (*name).to_owned()).collect(),
        };
        let mut engine = Engine::new(Policy {
            inhibit_rules: vec![rule],
            ..Policy::default()
        });
        CHAINS.with(|chains| chains.set(0));
        for status in [crate::Status::Firing, crate::Status::Resolved] {
            for (severity, group) in
                (0..groups).flat_map(|group| [("warning", group), ("critical", group)])
            {
                let alerts = (0..100)
                    .map(|number| Alert {
                        status,
                        ..alert(group * 100 + number, severity)
                    })
                    .collect();
                let webhook = Box::new(Webhook {
                    group_key: format!("{severity}{group}"),
                    alerts,
                    ..Webhook::default()
                });
                let event = Event::Received {
                    source: "am".to_owned(),
                    delivery: DeliveryId::default(),
                    webhook,
                };
                engine.apply_event(Timestamp::from_secs(60), &event);
            }
        }
        CHAINS.with(Cell::get)
    }

    /// If each alert were compared with each other, four times as many would cost 16 times as much.
    #[test]
    fn the_cost_does_not_grow_with_the_square_of_the_number_of_alerts() {
        for equal in [&["host"][..], &[]] {
            let (few, many) = (tried(5, equal), tried(20, equal));
            assert!(
                few > 1000 && many < 7 * few,
                "{few} and {many} with {equal:?}"
            );
        }
    }
}
