//! Reads the settings. Which keys are valid depends on the alert, so they are read with the
//! catalogue at hand.
//!
//! `_alerts.tpl` of the Helm chart accepts and refuses the same.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use anyhow::{bail, ensure};
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_rules::catalogue::{Alert, Catalogue};
use gjallarhorn_rules::settings::{MAX_CASES, Setting, Settings};
use serde::de::{Deserialize, Deserializer, Error, MapAccess, SeqAccess, Visitor};

use super::names::{listed, shown, suggestion};
use super::setting::{Place, too_many};
use super::value::{Any, Text, once};

/// The set of the rules for other exporters, and the older name of its key.
const HOUSE: &str = "house";

/// The key that switches on the files of a set.
pub(super) fn key_of(set: &str) -> &str {
    if set == HOUSE { "other_exporters" } else { set }
}

/// The names of the files of a set, also of one whose alerts have all become essential.
pub(super) fn files_of(set: &str) -> BTreeSet<&'static str> {
    let files = gjallarhorn_release::rule_files().filter(|(its_set, ..)| *its_set == set);
    files.map(|(_, name, _)| name).collect()
}

/// The whole file.
pub(super) struct File(pub(super) Settings);

impl<'de> Deserialize<'de> for File {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<File, D::Error> {
        let catalogue = catalogue().map_err(D::Error::custom)?;
        input.deserialize_map(Top(catalogue)).map(File)
    }
}

impl File {
    /// The settings, unless they have a mistake that no single line shows.
    pub(super) fn checked(self) -> anyhow::Result<Settings> {
        let File(settings) = self;
        for (name, alert) in catalogue()?
            .alerts
            .iter()
            .filter(|(name, _)| settings.alerts.contains_key(*name))
        {
            if let Some((thing, off)) = settings.alerts[name].overruled() {
                bail!(
                    "`{thing}` of {name} has a setting, but `{off}` switches it off. Remove one of the two."
                );
            }
            let cases = settings.cases(name, alert);
            ensure!(cases.len() <= MAX_CASES, too_many(name));
            ensure!(
                cases.iter().any(|case| case.is_on)
                    || cases.iter().all(|case| case.values.enabled.is_some()),
                "{name} is not on anywhere, so its exceptions change nothing. Add `enabled: true` to it."
            );
        }
        Ok(settings)
    }
}

struct Top(&'static Catalogue);

impl<'de> Visitor<'de> for Top {
    type Value = Settings;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("the keys `alerts`, `other_exporters` and `optional`")
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Settings, M::Error> {
        const KEYS: [&str; 3] = ["alerts", "other_exporters", "optional"];
        let mut settings = Settings::default();
        let mut seen = BTreeSet::new();
        let mut key = |key: &str| match key.to_ascii_lowercase().replace('-', "_").as_str() {
            known if KEYS.contains(&known) || known == HOUSE => once(&mut seen, known),
            _ if self.0.alerts.contains_key(key) => {
                Err(format!("{key} belongs below a line `alerts:`, indented."))
            }
            _ => Err(format!(
                "unknown key `{}`. Known here: {}.{}",
                shown(key),
                listed(KEYS),
                suggestion(key, KEYS)
            )),
        };
        while let Some(key) = map.next_key_seed(Text(&mut key))? {
            if key == "alerts" {
                settings.alerts = map.next_value_seed(Any(Alerts(self.0)))?;
            } else {
                let set = if key == "optional" { "optional" } else { HOUSE };
                let files = map.next_value_seed(Any(Files {
                    catalogue: self.0,
                    key: &key,
                    set,
                }))?;
                // A file with both names of a key gets the files of both.
                for file in files {
                    settings
                        .files
                        .entry(set.to_owned())
                        .or_default()
                        .insert(file);
                }
            }
        }
        Ok(settings)
    }
}

/// The files of a set: a list, one name, or `all`.
struct Files<'a> {
    catalogue: &'a Catalogue,
    key: &'a str,
    set: &'a str,
}

impl Files<'_> {
    fn named(&self, name: &str) -> Result<BTreeSet<String>, String> {
        let known = files_of(self.set);
        let lower = name.to_ascii_lowercase();
        match lower.strip_suffix(".yaml").unwrap_or(&lower) {
            "all" => Ok(known.into_iter().map(str::to_owned).collect()),
            file if known.contains(file) => Ok([file.to_owned()].into()),
            _ if self.catalogue.alerts.contains_key(name) => Err(format!(
                "`{}` lists rule files. For one alert, write `{name}: on` below `alerts`.",
                self.key
            )),
            _ => Err(format!(
                "`{}` has no file `{}`. It has: {}, all.{}",
                self.key,
                shown(name),
                listed(known.clone()),
                suggestion(name, known)
            )),
        }
    }
}

impl<'de> Visitor<'de> for Files<'_> {
    type Value = BTreeSet<String>;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a list of rule files, or `all`")
    }

    fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
        Ok(BTreeSet::new())
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
        self.named(text).map_err(E::custom)
    }

    fn visit_seq<S: SeqAccess<'de>>(self, mut list: S) -> Result<Self::Value, S::Error> {
        let mut files = BTreeSet::new();
        while let Some(named) = list.next_element_seed(Text(|name: &str| self.named(name)))? {
            files.extend(named);
        }
        Ok(files)
    }
}

/// The settings by the names of alerts.
struct Alerts(&'static Catalogue);

impl<'de> Visitor<'de> for Alerts {
    type Value = BTreeMap<String, Setting>;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("names of alerts with their settings, without dashes, such as `PiHot: on`")
    }

    fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
        Ok(BTreeMap::new())
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Self::Value, M::Error> {
        let (mut alerts, mut seen) = (BTreeMap::new(), BTreeSet::new());
        let mut key = |name: &str| match self.0.alerts.get(name) {
            Some(Alert {
                fixed: Some(why), ..
            }) => Err(format!("{name} has no settings: {why}.")),
            Some(alert) => Ok((once(&mut seen, name)?, alert)),
            None => Err(format!(
                "there is no alert `{}`.{} `gjallarhorn-router alerts` lists them.",
                shown(name),
                suggestion(name, self.0.alerts.keys().map(String::as_str))
            )),
        };
        while let Some((name, alert)) = map.next_key_seed(Text(&mut key))? {
            let place = Place::of_alert(&name, alert);
            let setting = map.next_value_seed(Any(place))?;
            alerts.insert(name, setting);
        }
        Ok(alerts)
    }
}
