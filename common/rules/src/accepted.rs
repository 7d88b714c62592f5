//! The faults that a user has accepted: those of things that are off, and errors up to a count.
//! `_accepted.tpl` of the Helm chart does the same.
//!
//! They make no case. One matcher takes them out of the alert's check, however many they are, and
//! one recorded series shows those that are seen now.

use std::collections::BTreeMap;

use crate::catalogue::{Alert, Thing};
use crate::filter::{Filter, any_of, quoted};
use crate::memory::{CHECK, CURRENT, OPEN};
use crate::rule::Rule;
use crate::settings::{Setting, Settings};

/// The recorded series of each accepted fault that is seen. Its labels are `alertname`, `kind`,
/// `thing`, and those that name the host and the thing. Its value is the accepted count, or 0.
pub const ACCEPTED: &str = "gjallarhorn:alert:accepted";
/// For a moment, this label has a series' state, host and thing.
const KEY: &str = "alert_thing";

/// A thing whose fault is accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The host below which it is set.
    pub host: Option<String>,
    /// Its name, which may have wildcards.
    pub name: String,
    /// The errors that are accepted; `None` if it is off.
    pub count: Option<u64>,
}

/// What the settings accept of one alert.
pub struct Accepted<'a> {
    name: &'a str,
    host_label: &'a str,
    /// What the alert's message names.
    pub thing: &'a Thing,
    /// Those of single hosts come first.
    pub entries: Vec<Entry>,
}

impl Entry {
    /// `off`, or `up to 8 errors`.
    #[must_use]
    pub fn words(&self) -> String {
        Entry::words_for(self.count)
    }

    /// The same for a count that was recorded.
    #[must_use]
    pub fn words_for(count: Option<u64>) -> String {
        count.map_or_else(|| "off".to_owned(), |count| format!("up to {count} errors"))
    }
}

impl<'a> Accepted<'a> {
    /// `None` if they accept nothing.
    #[must_use]
    pub fn of(settings: &Settings, name: &'a str, alert: &'a Alert) -> Option<Accepted<'a>> {
        let all = settings.alerts.get(name)?;
        let hosts = all.hosts.iter().map(|(name, host)| (Some(name), host));
        let places = hosts.chain([(None, all)]);
        let entries = Vec::from_iter(places.flat_map(|(host, setting)| entries(host, setting)));

        Some(Accepted {
            name,
            host_label: alert.host_label.as_deref().unwrap_or("instance"),
            thing: alert.thing.as_ref().filter(|_| !entries.is_empty())?,
            entries,
        })
    }

    /// The regular expression for [`KEY`] of the things that are off. Its group is the state.
    fn pattern(&self) -> Option<String> {
        let off = self.entries.iter().filter(|entry| entry.count.is_none());
        let off = Vec::from_iter(off);
        let hosts = off.chunk_by(|one, next| one.host == next.host).map(|same| {
            let host = match &same[0].host {
                Some(host) => format!(r"(?i:{})(?:[.:][^\t]*)?", any_of([host])),
                None => r"[^\t]*".to_owned(),
            };
            let names = any_of(same.iter().map(|entry| &entry.name));
            format!(r"{host}\t(?:{names})")
        });
        let hosts = Vec::from_iter(hosts).join("|");
        (!off.is_empty()).then(|| format!(r"([a-z]*)\t(?:{hosts})"))
    }

    fn with_key(&self, expr: &str) -> String {
        let (host, thing) = (self.host_label, &self.thing.label);
        format!(
            "label_join(\n{expr},\n\"{KEY}\", \"\\t\", \"alert_state\", \"{host}\", \"{thing}\")"
        )
    }

    /// The things that have errors, and no more than are accepted, with the accepted count.
    fn counted(&self) -> Option<String> {
        let (label, count) = (&self.thing.label, self.thing.count.as_ref()?);
        let limits = self.entries.iter().filter_map(|entry| {
            let (limit, name) = (entry.count?, quoted(&entry.name.replace('$', "$$")));
            Some(format!(
                "label_replace(vector({limit}), \"{label}\", {name}, \"\", \"\")"
            ))
        });
        let limits = Vec::from_iter(limits).join(" or ");
        (!limits.is_empty()).then(|| {
            format!("(0 * ({count} > 0) + on ({label}) group_left () ({limits}) >= {count})")
        })
    }

    fn without_counted(&self, expr: String) -> String {
        let (host, thing) = (self.host_label, &self.thing.label);
        match self.counted() {
            Some(counted) => format!("(\n{expr}\n)\nunless on ({host}, {thing}) {counted}"),
            None => expr,
        }
    }

    /// The alert's check, in which the fault of a thing that is off has the state `off`. No rule of
    /// the memory reads a state that begins so.
    pub(crate) fn check(&self, expr: String) -> String {
        let expr = self.without_counted(expr);
        let Some(pattern) = self.pattern() else {
            return expr;
        };
        format!(
            "label_replace(label_replace({},\n\"alert_state\", \"off$1\", \"{KEY}\", {}), \"{KEY}\", \"\", \"\", \"\")",
            self.with_key(&expr),
            quoted(&pattern)
        )
    }

    /// The expression of a plain rule without the accepted faults.
    pub(crate) fn plain(&self, expr: String) -> String {
        let expr = self.without_counted(expr);
        let Some(pattern) = self.pattern() else {
            return expr;
        };
        let off = Filter::matching(KEY, &pattern).negated();
        let others = off.apply(&self.with_key(&expr));
        format!("label_replace({others}, \"{KEY}\", \"\", \"\", \"\")")
    }

    /// The rule for [`ACCEPTED`], which follows the check.
    pub(crate) fn record(&self) -> Rule {
        let (name, label) = (self.name, &self.thing.label);
        let off = format!(
            "0 * group by (job, instance, {label}) (last_over_time({CHECK}{{alertname=\"{name}\",alert_state=\"off\"}}[1ms]))"
        );
        let all = Vec::from_iter([off].into_iter().chain(self.counted())).join(" or ");

        let labels = [("alertname", name), ("kind", &self.thing.kind)];
        Rule {
            record: Some(ACCEPTED.to_owned()),
            expr: format!("label_join({all}, \"thing\", \"\", \"{label}\")"),
            labels: BTreeMap::from(labels.map(|(name, value)| (name.into(), value.into()))),
            ..Rule::default()
        }
    }

    /// Selects the open alerts that end now, also if they have no data.
    pub(crate) fn open(&self) -> String {
        let (own, host) = (format!("{{alertname=\"{}\"}}", self.name), self.host_label);
        let current = format!("{CURRENT}{own}");
        let off = self
            .pattern()
            .map(|pattern| Filter::matching(KEY, &pattern).apply(&self.with_key(&current)));
        let seen = format!(
            "{current} and on ({host}, {}) {ACCEPTED}{own}",
            self.thing.label
        );
        let all = Vec::from_iter([seen].into_iter().chain(off)).join(" or ");
        format!("{OPEN}{own} and on (alert_id) ({all})")
    }

    /// All its entries as one text, by which the loaded rules are compared with the settings.
    pub(crate) fn words(&self) -> String {
        let entries = self.entries.iter().map(|entry| {
            let on = entry.host.as_ref().map(|host| format!(" on {host}"));
            format!(
                "{}{}: {}",
                entry.name,
                on.unwrap_or_default(),
                entry.words()
            )
        });
        Vec::from_iter(entries).join(", ")
    }
}

fn entries(host: Option<&String>, setting: &Setting) -> impl Iterator<Item = Entry> {
    setting.things.iter().filter_map(move |(name, values)| {
        let is_off = values.enabled == Some(false);
        (is_off || values.count.is_some()).then(|| Entry {
            host: host.cloned(),
            name: name.clone(),
            count: values.count.filter(|_| !is_off),
        })
    })
}
