//! Reads the setting of one alert, with its exceptions for hosts, pools, backups and things.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use gjallarhorn_rules::catalogue::{Alert, KEYS_OF_THINGS, Thing};
use gjallarhorn_rules::settings::{MAX_CASES, Setting, names_host};
use gjallarhorn_rules::shown::Share;
use serde::de::{Error, MapAccess, Visitor};

use super::names::{listed, shown, suggestion};
use super::value::{self, Any, Text, once};

pub(super) fn too_many(alert: &str) -> String {
    format!("{alert} has more than {MAX_CASES} combinations of hosts, pools, backups and things.")
}

/// The setting of an alert, or of one of its hosts, pools, backups or things.
#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    name: &'a str,
    alert: &'a Alert,
    takes_hosts: bool,
    takes_subjects: bool,
    /// What it is the setting of, below `units` and the like.
    thing: Option<&'a Thing>,
}

impl<'a> Place<'a> {
    pub(super) fn of_alert(name: &'a str, alert: &'a Alert) -> Place<'a> {
        Place {
            name,
            alert,
            takes_hosts: true,
            takes_subjects: true,
            thing: None,
        }
    }

    /// The place of the names below `hosts`, `pools`, `backups` or the key of its things.
    pub(super) fn below(self, key: &str) -> Place<'a> {
        Place {
            takes_hosts: false,
            takes_subjects: key == "hosts",
            thing: self.alert.thing.as_ref().filter(|thing| thing.key == key),
            ..self
        }
    }

    /// The keys that may stand here.
    pub(super) fn keys(&self) -> Vec<String> {
        let has_threshold = self.alert.threshold.is_some() || self.share().is_some();
        let threshold = has_threshold.then(|| "threshold".to_owned()).into_iter();
        let hosts = self
            .alert
            .host_label
            .iter()
            .filter(|_| self.takes_hosts)
            .map(|_| "hosts".to_owned());
        let subjects = self
            .alert
            .subject
            .iter()
            .filter(|_| self.takes_subjects)
            .map(|subject| format!("{}s", subject.kind));
        let things = self.alert.thing.iter().filter(|_| self.takes_subjects);
        let count = self.takes_count().then_some("count");
        let of_rule = ["for", "severity"].into_iter().filter(|_| self.has_rule());
        let others = count.into_iter().chain(of_rule).chain(["enabled"]);
        threshold
            .chain(self.alert.numbers.keys().cloned())
            .chain(others.map(str::to_owned))
            .chain(hosts)
            .chain(subjects)
            .chain(things.map(|thing| thing.key.clone()))
            .collect()
    }

    /// Whether a number alone is a count of errors that are accepted.
    pub(super) fn takes_count(&self) -> bool {
        self.thing.is_some_and(|thing| thing.count.is_some())
    }

    /// The numbers that its threshold sets, if the alert has no single one.
    pub(super) fn share(&self) -> Option<&'a Share> {
        self.thing?.threshold.as_ref()
    }

    /// Whether it can have an alerting rule of its own.
    fn has_rule(&self) -> bool {
        self.thing.is_none_or(|thing| thing.labelled)
    }

    /// The key as the catalogue writes it. `threshold` becomes the name of its number.
    fn key(&self, written: &str) -> Result<String, String> {
        let (key, keys, name) = (
            written.to_ascii_lowercase().replace('-', "_"),
            self.keys(),
            self.name,
        );
        let keys = || keys.iter().map(String::as_str);
        match (key.as_str(), &self.alert.threshold) {
            ("threshold", Some(number)) => Ok(number.clone()),
            ("threshold", None) if self.share().is_some() => Ok(key),
            ("threshold", None) if self.takes_count() => Ok("count".to_owned()),
            ("threshold", None) => Err(self.no_threshold()),
            _ if keys().any(|known| known == key) => Ok(key),
            ("for" | "severity", _) => Err(format!(
                "`{key}` of {name} cannot be set for one thing, because no label of the alert names it. Set it for its host."
            )),
            _ if self.takes_hosts && has_names(&key) => Err(format!(
                "{name} cannot be set for single {key}. Known here: {}.",
                listed(keys())
            )),
            _ => Err(format!(
                "unknown key `{}` for {name}. Known here: {}.{}",
                shown(written),
                listed(keys()),
                suggestion(written, keys())
            )),
        }
    }

    fn no_threshold(&self) -> String {
        let numbers = self
            .alert
            .numbers
            .iter()
            .map(|(name, number)| format!("`{name}: {}` ({})", number.default, number.unit));
        let hint = self
            .alert
            .hint
            .as_ref()
            .map(|hint| format!(" {hint}."))
            .unwrap_or_default();
        match numbers.collect::<Vec<_>>().join(", ") {
            numbers if numbers.is_empty() => format!("{} has no threshold.{hint}", self.name),
            numbers => format!(
                "{} has no single threshold, but {numbers}.{hint}",
                self.name
            ),
        }
    }

    fn switch(&self, text: &str) -> Result<bool, String> {
        match (value::switch(text), &self.alert.needed) {
            (None, _) => Err(format!(
                "`enabled` of {} cannot be `{}`: it is true or false.",
                self.name,
                shown(text)
            )),
            (Some(false), Some(why)) => Err(format!(
                "{} cannot be off: {why}. Give it `severity: info`.",
                self.name
            )),
            (Some(true), _) if !self.has_rule() => Err(format!(
                "{} cannot be on for one thing, because no label of the alert names it. Switch the others off.",
                self.name
            )),
            (Some(is_on), _) => Ok(is_on),
        }
    }

    /// Reads the value of a key that has no names below it.
    fn set(&self, setting: &mut Setting, key: &str, text: &str) -> Result<(), String> {
        if let Some(Share { used, free }) = self.share().filter(|_| key == "threshold") {
            self.set(setting, used, text)?;
            let numbers = &mut setting.values.numbers;
            numbers.insert(free.clone(), 100.0 - numbers[used]);
            return Ok(());
        }

        let (values, name) = (&mut setting.values, self.name);
        match (key, self.alert.numbers.get(key)) {
            _ if text.is_empty() => return Err(format!("`{key}` of {name} has no value.")),
            (_, Some(number)) => {
                let what = if self.alert.threshold.as_deref() == Some(key) {
                    "the threshold".into()
                } else {
                    format!("`{key}`")
                };
                values.numbers.insert(
                    key.to_owned(),
                    value::number(&format!("{what} of {name}"), number, text)?,
                );
            }
            ("count", _) => values.count = Some(value::count(name, text)?),
            ("for", _) => values.wait = Some(value::wait(name, text)?),
            ("severity", _) => values.severity = Some(value::severity(name, text)?),
            _ => values.enabled = Some(self.switch(text)?),
        }
        Ok(())
    }

    fn advice(&self) -> String {
        format!(
            "Write `on`, `off`, or some of these keys below it: {}.",
            listed(self.keys().iter().map(String::as_str))
        )
    }
}

/// Whether this is `hosts`, `units` or another key with names below it.
pub(super) fn has_names(key: &str) -> bool {
    ["hosts", "pools", "backups"].contains(&key) || KEYS_OF_THINGS.contains(&key)
}

impl<'de> Visitor<'de> for Place<'_> {
    type Value = Setting;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("`on`, `off`, or keys with values")
    }

    fn visit_unit<E: Error>(self) -> Result<Setting, E> {
        Err(E::custom(format!(
            "a setting of {} is empty. {}",
            self.name,
            self.advice()
        )))
    }

    fn visit_bool<E: Error>(self, is_on: bool) -> Result<Setting, E> {
        self.visit_str(&is_on.to_string())
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<Setting, E> {
        self.visit_str(&number.to_string())
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<Setting, E> {
        self.visit_str(&number.to_string())
    }

    /// `on`, `off`, or the threshold.
    fn visit_str<E: Error>(self, text: &str) -> Result<Setting, E> {
        let (mut setting, text) = (Setting::default(), text.trim());
        let key = match value::switch(text) {
            Some(_) => Ok("enabled".to_owned()),
            None if text.starts_with(|first: char| first.is_ascii_digit()) => self.key("threshold"),
            None => Err(format!(
                "`{}` is no setting of {}. {}",
                shown(text),
                self.name,
                self.advice()
            )),
        };
        key.and_then(|key| self.set(&mut setting, &key, text))
            .map_err(E::custom)?;
        Ok(setting)
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Setting, M::Error> {
        let (mut setting, mut seen) = (Setting::default(), BTreeSet::new());
        while let Some(key) =
            map.next_key_seed(Text(|key: &str| once(&mut seen, &self.key(key)?)))?
        {
            let place = self.below(&key);
            if let Some(thing) = place.thing {
                let kind = &thing.kind;
                let things = map.next_value_seed(Any(Exceptions { kind, place }))?;
                let things = things.into_iter();
                setting.things = things.map(|(name, one)| (name, one.values)).collect();
                continue;
            }
            match key.as_str() {
                "hosts" => {
                    setting.hosts = map.next_value_seed(Any(Exceptions {
                        kind: "host",
                        place,
                    }))?
                }
                "pools" | "backups" => {
                    setting.subjects = map.next_value_seed(Any(Exceptions {
                        kind: key.trim_end_matches('s'),
                        place,
                    }))?;
                }
                _ => map.next_value_seed(Text(|text: &str| self.set(&mut setting, &key, text)))?,
            }
        }
        if setting == Setting::default() {
            self.visit_unit()
        } else {
            Ok(setting)
        }
    }
}

/// The settings by the names of hosts, pools, backups or things.
struct Exceptions<'a> {
    kind: &'a str,
    place: Place<'a>,
}

impl Exceptions<'_> {
    fn name(&self, before: &BTreeMap<String, Setting>, text: &str) -> Result<String, String> {
        let name = match self.place.thing {
            Some(thing) => value::thing(thing, text)?,
            None => value::name(self.kind, text)?,
        };
        let is_same = |other: &&String| match self.kind {
            "host" => names_host(other, &name) || names_host(&name, other),
            _ => **other == name,
        };
        match before.keys().find(is_same) {
            Some(other) => Err(format!(
                "`{other}` and `{name}` are the same {}. Put its settings in one place.",
                self.kind
            )),
            None if before.len() >= MAX_CASES => Err(too_many(self.place.name)),
            None if ["threshold", "for", "severity", "enabled", "count"].contains(&text) => Err(
                format!("`{text}` belongs below the name of a {}.", self.kind),
            ),
            None => Ok(name),
        }
    }
}

impl<'de> Visitor<'de> for Exceptions<'_> {
    type Value = BTreeMap<String, Setting>;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = self.place.thing.map(|thing| thing.key.clone());
        let key = key.unwrap_or_else(|| format!("{}s", self.kind));
        write!(
            out,
            "names with their settings, such as `{key}: {{NAME: off}}`"
        )
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Self::Value, M::Error> {
        let mut settings = BTreeMap::new();
        while let Some(name) = map.next_key_seed(Text(|text: &str| self.name(&settings, text)))? {
            settings.insert(name, map.next_value_seed(Any(self.place))?);
        }
        Ok(settings)
    }
}
