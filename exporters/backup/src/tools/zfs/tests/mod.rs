//! Targets on a fake kernel, which counts what it is asked.

pub(crate) mod fake;
mod gaps;
mod pace;
mod removable;
mod replication;
mod scrubs;
mod series;

use gjallarhorn_service::FailureKind;
use gjallarhorn_service::config::parse;
use jiff::Timestamp;

use self::fake::{Fake, HOUR, NOON};
use super::*;
use crate::model::read_back::Wanted;
use crate::model::{Item, Reading};

/// A target, and the kernel that it reads.
struct Stage {
    kernel: Fake,
    reader: Box<dyn Source>,
}

impl Stage {
    fn new(kernel: &Fake, config: &str) -> Stage {
        let config: Config = parse("zfs", config).unwrap();
        Stage {
            kernel: kernel.clone(),
            reader: Box::new(Reader::new(
                config,
                Ok(kernel.datasets()),
                crate::memory::read_back_file(kernel.root(), "t"),
            )),
        }
    }

    fn read(&mut self, now: i64) -> Reading {
        self.reader
            .read(Timestamp::from_second(now).unwrap(), &Wanted::default)
            .unwrap()
    }

    /// What the kernel is asked for a reading at `now`.
    fn questions(&mut self, now: i64) -> Vec<String> {
        self.kernel.forget_questions();
        self.read(now);
        self.kernel.questions()
    }
}

/// A target that reads a fake kernel.
pub(crate) fn source(kernel: &Fake, config: &str) -> Box<dyn Source> {
    Stage::new(kernel, config).reader
}

/// Each item: its name, the number of its snapshots, the age of the newest one in hours, and the
/// hours between two.
fn summary(reading: &Reading) -> Vec<(&str, usize, Option<i64>, Option<u64>)> {
    let newest = |item: &Item| {
        item.backups
            .iter()
            .map(|backup| backup.finished.as_second())
            .max()
    };
    let hours = |item: &Item| {
        item.schedule
            .as_ref()?
            .interval(Timestamp::UNIX_EPOCH)
            .map(|time| time.as_secs() / 3600)
    };
    reading
        .items
        .iter()
        .map(|(name, item)| {
            let age = newest(item).map(|time| (NOON - time) / HOUR);
            (name.as_str(), item.count.unwrap_or(0), age, hours(item))
        })
        .collect()
}

#[test]
fn a_mistake_in_the_configuration_says_what_is_expected() {
    let error = |text: &str| parse::<Config>("zfs", text).unwrap_err().to_string();
    assert!(error("dataset: /tank/data").contains("expected a name such as `tank/data`"));
    assert!(error("dataset: tank@daily").contains("is not a dataset name"));
    assert!(error("{dataset: tank, replica: usb}").contains("replica-of"));
    assert!(error("{}").contains("dataset"));
}

#[test]
fn people_are_told_where_snapshots_are_no_backup() {
    let note = |text: &str| parse::<Config>("zfs", text).unwrap().note();
    assert!(
        note("dataset: tank/data")
            .unwrap()
            .contains("lost if pool tank is lost")
    );
    assert!(
        note("{dataset: tank/copy, replica-of: tank/data}").is_some(),
        "a copy on the same pool"
    );
    assert_eq!(note("{dataset: usb/data, replica-of: tank/data}"), None);
}
