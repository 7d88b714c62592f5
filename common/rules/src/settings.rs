//! The alert settings of a user, and which of them applies to which host, pool, backup and
//! thing. A thing is the unit, mount point, disk or the like that a message names.
//!
//! `_alerts.tpl` of the Helm chart does the same. A test compares the rules of both.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalogue::Alert;
pub use crate::source::SEVERITIES;
use crate::span::Span;

/// The most cases of one alert. Each has a copy of its condition.
pub const MAX_CASES: usize = 100;

/// All settings.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Settings {
    /// The rule files that are named, by set. Only those of `optional` are off without that.
    pub files: BTreeMap<String, BTreeSet<String>>,
    /// By the name of the alert.
    pub alerts: BTreeMap<String, Setting>,
}

/// The settings of an alert, or of one of its hosts, pools, backups or things.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Setting {
    /// What is set here.
    pub values: Values,
    /// Exceptions for hosts. No name may include another.
    pub hosts: BTreeMap<String, Setting>,
    /// Exceptions for pools or backups.
    pub subjects: BTreeMap<String, Setting>,
    /// Exceptions for things. A name may have wildcards.
    pub things: BTreeMap<String, Values>,
}

/// What a user has set.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Values {
    /// Whether the alert is on.
    pub enabled: Option<bool>,
    /// By their names in the catalogue.
    pub numbers: BTreeMap<String, f64>,
    /// The waiting time, in seconds.
    pub wait: Option<u64>,
    /// One of [`SEVERITIES`].
    pub severity: Option<String>,
    /// Of a thing: up to so many errors are accepted.
    pub count: Option<u64>,
}

/// Some hosts, pools, backups or things.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The one with this name.
    Named(String),
    /// All but these.
    Others(Vec<String>),
}

/// Alerts that have the same settings. The cases of an alert do not overlap, and leave nothing out.
#[derive(Clone, Debug, PartialEq)]
pub struct Case {
    /// Their hosts.
    pub host: Scope,
    /// Their pools or backups.
    pub subject: Scope,
    /// Their things, apart from those that are accepted.
    pub thing: Scope,
    /// The things with a case of their own that the wildcards of `thing` would name too.
    pub except: Vec<String>,
    /// Whether they can fire.
    pub is_on: bool,
    /// For each key, the most specific setting.
    pub values: Values,
}

impl Settings {
    /// Whether an alert is on without a setting of its own.
    #[must_use]
    pub fn includes(&self, alert: &Alert) -> bool {
        alert.set != "optional"
            || self
                .files
                .get(&alert.set)
                .is_some_and(|files| files.contains(&alert.file))
    }

    /// The cases of an alert. The last one is for all that no setting names.
    #[must_use]
    pub fn cases(&self, name: &str, alert: &Alert) -> Vec<Case> {
        let nothing = Setting::default();
        let all = self.alerts.get(name).unwrap_or(&nothing);
        let mut cases = Vec::new();
        let hosts = all.hosts.iter().filter(|(_, host)| host.needs_case());
        for host in scopes(hosts.map(|(name, _)| name)) {
            let of_host = host
                .name()
                .and_then(|name| all.hosts.get(name))
                .unwrap_or(&nothing);
            let things = Vec::from_iter(all.things_with_case().chain(of_host.things_with_case()));

            for subject in scopes(all.subjects.keys().chain(of_host.subjects.keys())) {
                let of_subject = [all, of_host].map(|parent| parent.subjects.get(subject.name()?));
                for thing in scopes(things.iter().copied()) {
                    let of_thing = [all, of_host].map(|parent| parent.things.get(thing.name()?));
                    let settings = [all, of_host]
                        .into_iter()
                        .chain(of_subject.into_iter().flatten());
                    let mut values = Values::default();
                    settings
                        .map(|one| &one.values)
                        .chain(of_thing.into_iter().flatten())
                        .for_each(|one| values.add(one));

                    let is_on = values
                        .enabled
                        .unwrap_or(self.includes(alert) || values.changes_something());
                    cases.push(Case {
                        host: host.clone(),
                        subject: subject.clone(),
                        except: thing.narrower(&things),
                        thing,
                        is_on,
                        values,
                    });
                }
            }
        }
        cases
    }
}

impl Setting {
    /// A thing with a case that can never apply, and the name that switches it off.
    #[must_use]
    pub fn overruled(&self) -> Option<(&String, &String)> {
        self.hosts.values().chain([self]).find_map(|place| {
            let all = place.things.iter().chain(&self.things);
            let off = all.filter(|(_, values)| values.enabled == Some(false));
            place.things_with_case().find_map(|thing| {
                let mut names = off.clone().map(|(name, _)| name);
                Some((thing, names.find(|name| names_thing(name, thing))?))
            })
        })
    }

    /// A thing that is only accepted needs no copy of the alert's rules.
    fn things_with_case(&self) -> impl Iterator<Item = &String> {
        let things = self
            .things
            .iter()
            .filter(|(_, values)| values.enabled.unwrap_or(values.changes_something()));
        things.map(|(name, _)| name)
    }

    /// Nor does a host that has only such things.
    fn needs_case(&self) -> bool {
        self.values != Values::default()
            || !self.subjects.is_empty()
            || self.things_with_case().next().is_some()
    }
}

fn scopes<'a>(names: impl Iterator<Item = &'a String>) -> Vec<Scope> {
    let names: Vec<String> = names
        .cloned()
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect();
    names
        .clone()
        .into_iter()
        .map(Scope::Named)
        .chain([Scope::Others(names)])
        .collect()
}

impl Scope {
    /// The name, if it is one.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        if let Scope::Named(name) = self {
            Some(name)
        } else {
            None
        }
    }

    /// Those other `names` that its name stands for too.
    fn narrower(&self, names: &[&String]) -> Vec<String> {
        let is_narrower = |other: &&String| {
            self.name()
                .is_some_and(|name| name != *other && names_thing(name, other))
        };
        let narrower = names.iter().copied().filter(is_narrower);
        Vec::from_iter(BTreeSet::from_iter(narrower.cloned()))
    }
}

impl Values {
    fn add(&mut self, specific: &Values) {
        self.enabled = specific.enabled.or(self.enabled);
        self.numbers.extend(specific.numbers.clone());
        self.wait = specific.wait.or(self.wait);
        self.severity = specific.severity.clone().or(self.severity.take());
    }

    /// Whether a number, the waiting time or the severity is set.
    #[must_use]
    pub(crate) fn changes_something(&self) -> bool {
        !self.numbers.is_empty() || self.wait.is_some() || self.severity.is_some()
    }
}

impl Case {
    /// What is set, as a message says it: `95 % full, for 30 min`, `off` or `default`.
    #[must_use]
    pub fn words(&self, alert: &Alert) -> String {
        let numbers = alert.numbers.iter();
        let numbers = numbers.filter_map(|(name, number)| {
            Some(format!(
                "{} {}",
                self.values.numbers.get(name)?,
                number.unit
            ))
        });
        let wait = self.values.wait.map(|wait| match wait {
            0 => "no waiting time".to_owned(),
            wait => format!("for {}", Span(wait).words()),
        });
        match numbers
            .chain(wait)
            .chain(self.values.severity.clone())
            .collect::<Vec<_>>()
            .join(", ")
        {
            _ if !self.is_on => "off".to_owned(),
            words if words.is_empty() => "default".to_owned(),
            words => words,
        }
    }
}

/// Whether a host's name in the settings means this value of `instance`: `odin` is also `Odin.lan`
/// and `odin:19134`.
#[must_use]
pub fn names_host(name: &str, instance: &str) -> bool {
    let (name, instance) = (name.to_ascii_lowercase(), instance.to_ascii_lowercase());
    instance
        .strip_prefix(&name)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', ':']))
}

/// Whether a thing's name in the settings means this one. `*` stands for any text.
#[must_use]
pub fn names_thing(name: &str, thing: &str) -> bool {
    let Some((start, rest)) = name.split_once('*') else {
        return name == thing;
    };
    let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    let left = thing
        .strip_prefix(start)
        .and_then(|left| left.strip_suffix(end));
    left.and_then(|left| {
        let mut parts = middle.split('*');
        parts.try_fold(left, |left, part| Some(left.split_once(part)?.1))
    })
    .is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn setting(enabled: Option<bool>, wait: Option<u64>) -> Setting {
        Setting {
            values: Values {
                enabled,
                wait,
                ..Values::default()
            },
            ..Setting::default()
        }
    }

    fn cases(set: &str, setting: Setting) -> Vec<String> {
        let alert = Alert {
            set: set.to_owned(),
            ..Alert::default()
        };
        let settings = Settings {
            alerts: [("A".to_owned(), setting)].into(),
            ..Settings::default()
        };
        let line = |case: Case| {
            format!(
                "{} {} {}",
                case.host.name().unwrap_or("*"),
                case.subject.name().unwrap_or("*"),
                case.words(&alert)
            )
        };
        settings.cases("A", &alert).into_iter().map(line).collect()
    }

    #[test]
    fn the_most_specific_setting_wins_for_each_key() {
        let odin = Setting {
            subjects: [("usb".to_owned(), setting(None, Some(4)))].into(),
            ..setting(None, Some(2))
        };
        let hosts = [
            ("odin".to_owned(), odin),
            ("pi".to_owned(), setting(Some(false), None)),
        ]
        .into();
        let subjects = [("tank".to_owned(), setting(None, Some(3)))].into();
        assert_eq!(
            cases(
                "essential",
                Setting {
                    hosts,
                    subjects,
                    ..setting(None, Some(1))
                }
            )
            .join("; "),
            "odin tank for 3 s; odin usb for 4 s; odin * for 2 s; pi tank off; pi * off; * tank for 3 s; * * for 1 s"
        );
    }

    #[test]
    fn a_value_switches_an_optional_alert_on_where_it_is_set() {
        let hosts = [("pi".to_owned(), setting(None, Some(2)))].into();
        assert_eq!(
            cases(
                "optional",
                Setting {
                    hosts,
                    ..Setting::default()
                }
            ),
            ["pi * for 2 s", "* * off"]
        );
    }

    #[test]
    fn things_that_are_off_make_no_case() {
        let off = setting(Some(false), None).values;
        let odin = Setting {
            things: [("a".to_owned(), off.clone())].into(),
            ..Setting::default()
        };
        let all = Setting {
            hosts: [("odin".to_owned(), odin)].into(),
            things: [("b".to_owned(), off)].into(),
            ..Setting::default()
        };
        assert_eq!(cases("essential", all), ["* * default"]);
    }

    #[test]
    fn a_wildcard_stands_for_any_text() {
        for name in ["*", "ab*", "*ba", "a*a", "a*b*a", "abba*", "**", "abba"] {
            assert!(names_thing(name, "abba"), "{name}");
        }
        for name in ["ab", "b*", "*b", "abb*bba", "a*c*a", "a*b*b*b*", ""] {
            assert!(!names_thing(name, "abba"), "{name}");
        }
    }

    #[test]
    fn a_host_is_named_without_its_domain_and_port() {
        assert!(
            ["odin", "Odin.lan", "odin:9100", "odin.lan:9100"]
                .iter()
                .all(|instance| names_host("odin", instance))
        );
        assert!(!names_host("pi-1", "pi-10") && !names_host("10.0.0.1", "10.0.0.14:9100"));
    }
}
