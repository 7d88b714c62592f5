//! Which objects of a bucket are backups.

use std::collections::BTreeMap;

use gjallarhorn_service::config::Size;
use jiff::tz::TimeZone;

use super::Config;
use crate::dumps::parse::dated_name::DatedName;
use crate::dumps::parse::file_name::{holds_nothing, is_dump, is_no_backup};
use crate::dumps::parse::name_pattern::NamePattern;
use crate::dumps::parse::series_name::dated_folder;
use crate::dumps::{Dump, base_name};
use crate::stores::Entry;

/// A dated folder with more dumps is judged as a whole.
const MOST_DUMPS: usize = 50;

/// The keys of a configuration that choose objects.
pub(super) struct Filter<'c> {
    config: &'c Config,
    suffix: NamePattern,
    /// Whether logs and the like are meant.
    is_explicit: bool,
}

/// An object with its key below the address of the bucket.
type Object<'o> = (&'o str, &'o Entry);

impl Filter<'_> {
    pub(super) fn new(config: &Config) -> Filter<'_> {
        let suffix = format!("*{}", config.suffix);
        let is_explicit = is_no_backup(base_name(&suffix))
            || config.name.as_ref().is_some_and(DatedName::is_explicit);
        Filter {
            config,
            suffix: NamePattern::new(&suffix, false),
            is_explicit,
        }
    }

    /// The backups among those objects whose keys have the prefix.
    pub(super) fn dumps(&self, objects: &[Entry], has_prefix: impl Fn(&str) -> bool) -> Vec<Dump> {
        let mut folders: BTreeMap<Option<&str>, Vec<Object>> = BTreeMap::new();
        for object in objects {
            let key = object
                .name
                .strip_prefix(&self.config.bucket.prefix)
                .unwrap_or(&object.name);
            if has_prefix(key) && self.is_chosen(key) {
                folders
                    .entry(dated_folder(key))
                    .or_default()
                    .push((key, object));
            }
        }
        let dumps = folders
            .into_iter()
            .flat_map(|(folder, objects)| self.of_folder(folder, &objects));
        let min_size = self.config.min_size.map_or(0, Size::get);
        dumps
            .filter(|(size, _)| *size >= min_size)
            .map(|(_, dump)| dump)
            .collect()
    }

    fn is_chosen(&self, key: &str) -> bool {
        let has_name = |name: &DatedName| {
            [key, base_name(key)]
                .iter()
                .any(|key| name.read(key, &TimeZone::UTC).is_some())
        };
        let has_suffix = key.ends_with(&self.config.suffix) || self.suffix.read(key).is_some();
        has_suffix && self.config.name.as_ref().is_none_or(has_name)
    }

    /// Each object, if they are dumps or in no dated folder. Otherwise the folder as one. With
    /// their sizes.
    fn of_folder(&self, folder: Option<&str>, objects: &[Object]) -> Vec<(u64, Dump)> {
        let is_data = |(key, _): &&Object| {
            let is_deep = folder.is_some_and(|folder| key[folder.len()..].matches('/').count() > 1);
            !key.ends_with('/') && (self.is_explicit || is_deep || !is_no_backup(base_name(key)))
        };
        let data: Vec<&Object> = objects.iter().filter(is_data).collect();
        let are_dumps = (1..=MOST_DUMPS).contains(&data.len())
            && data.iter().all(|(key, _)| is_dump(base_name(key)));
        let Some(folder) = folder.filter(|_| !are_dumps) else {
            let dump = |(key, object): &&Object| {
                Some((
                    object.size,
                    Dump::new((*key).to_owned(), object.modified?, Some(object.size)),
                ))
            };
            return data.iter().filter_map(dump).collect();
        };
        let sizes = data
            .iter()
            .filter(|(key, object)| !holds_nothing(base_name(key), object.size));
        let size = sizes.fold(0_u64, |sum, (_, object)| sum.saturating_add(object.size));
        let newest = data.iter().filter_map(|(_, object)| object.modified).max();
        let Some(time) = newest.or_else(|| {
            objects
                .iter()
                .filter_map(|(_, object)| object.modified)
                .max()
        }) else {
            return Vec::new();
        };
        let mut dump = Dump::new(folder.to_owned(), time, Some(size));
        (dump.files, dump.written) = (
            if size == 0 {
                Some(0)
            } else {
                data.len().try_into().ok()
            },
            Some(time),
        );
        vec![(size, dump)]
    }
}
