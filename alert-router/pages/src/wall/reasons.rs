//! Why a tile is yellow or red: the alerts about it. Each has a few words in its `tile`.

use std::cmp::Reverse;

use gjallarhorn_daemon::catalogue;
use gjallarhorn_daemon::text::{first_names, printable, spaced};
use gjallarhorn_engine::{FiringGroup, GroupId, Labels, Severity};

use super::disks::{Disk, Disks};
use super::tile::{Alert, label};
use super::words::name;
use crate::facts::problems::{page_path, without_mark};

/// The most reasons on a tile.
const SHOWN: usize = 2;
/// The most characters of one.
const LONGEST: usize = 64;

/// One reason, and the path of its alert's page if the router has that.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Reason {
    pub(super) words: String,
    pub(super) path: Option<String>,
}

/// What the reasons are made of.
pub(super) struct Reasons<'a> {
    pub(super) groups: &'a [FiringGroup],
    /// The group in the band.
    pub(super) band: Option<&'a GroupId>,
    pub(super) disks: &'a Disks,
}

impl Reasons<'_> {
    /// For a tile: the worst first, without the one that is in the band.
    pub(super) fn short(&self, alerts: &[Alert]) -> Vec<Reason> {
        let mut alerts = worst_first(alerts);
        // A pending alert beside another one is mostly about the same fault.
        let firing = alerts.iter().filter(|alert| !alert.is_pending).count();
        alerts.truncate(firing.max(1));
        let own = alerts.iter().filter_map(|alert| self.group_of(alert));
        let own: Vec<&GroupId> = own.map(|group| &group.id).collect();
        // The band, or the reason that causes it, has said the same fault.
        let is_said = |group: &FiringGroup| {
            let cause = group.cause.as_ref();
            Some(&group.id) == self.band || cause.is_some_and(|cause| own.contains(&cause))
        };
        alerts.retain(|alert| !self.group_of(alert).is_some_and(is_said));
        let mut reasons = distinct(alerts.into_iter().map(|alert| self.reason(alert)));
        if reasons.len() > SHOWN {
            let words = format!("+{} more", reasons.drain(SHOWN..).count());
            reasons.push(Reason { words, path: None });
        }
        reasons
    }

    /// For an opened tile: all of them, with the line of the phone where there is one.
    pub(super) fn whole(&self, alerts: &[Alert]) -> Vec<Reason> {
        distinct(worst_first(alerts).into_iter().map(|alert| {
            let mut reason = self.reason(alert);
            if let Some(group) = self.group_of(alert) {
                without_mark(group).clone_into(&mut reason.words);
            }
            reason
        }))
    }

    fn group_of(&self, alert: &Alert) -> Option<&FiringGroup> {
        let has_it = |group: &&FiringGroup| !alert.is_pending && contains(group, &alert.labels);
        self.groups.iter().find(has_it)
    }

    fn reason(&self, alert: &Alert) -> Reason {
        let mut words = printable(&self.words(&alert.labels), LONGEST);
        if alert.is_pending {
            words.push_str(", no alert yet");
        }
        let path = self.group_of(alert).map(page_path);
        Reason { words, path }
    }

    fn words(&self, alert: &Labels) -> String {
        let name = label(alert, "alertname");
        // The alert of another project has only its name.
        let Some(template) = catalogue::entry(name).and_then(|entry| entry.tile.as_ref()) else {
            return spaced(name);
        };
        // Each second part is a placeholder.
        let parts = template.split(['{', '}']).enumerate();
        let fill = |(at, part): (usize, &str)| match at % 2 {
            0 => part.to_owned(),
            _ => self.value(part, alert),
        };
        parts.map(fill).collect()
    }

    fn value(&self, placeholder: &str, alert: &Labels) -> String {
        let first = |labels: &[&str]| {
            let mut values = labels.iter().map(|one| label(alert, one));
            name(values.find(|value| !value.is_empty()).unwrap_or("?"))
        };
        match placeholder {
            "disk" => match self.disks.named_by(alert) {
                Some(disk) => disk.short_name(),
                None => format!("disk ({})", first(&["name", "disk", "device", "vdev"])),
            },
            "lost" => match self.disks.lost(alert).next() {
                Some(_) => first_names(self.disks.lost(alert).map(Disk::short_name), 2),
                None => "a disk".to_owned(),
            },
            "filesystem" if label(alert, "mountpoint") == "/" => "system disk".to_owned(),
            "filesystem" => first(&["mountpoint", "device"]),
            _ => first(&[placeholder]),
        }
    }
}

fn worst_first(alerts: &[Alert]) -> Vec<&Alert> {
    let mut alerts: Vec<_> = alerts.iter().collect();
    alerts.sort_by_key(|alert| (alert.is_pending, Reverse(Severity::of(&alert.labels))));
    alerts
}

fn distinct(all: impl Iterator<Item = Reason>) -> Vec<Reason> {
    let mut reasons = Vec::new();
    for reason in all {
        if !reason.words.is_empty() && !reasons.contains(&reason) {
            reasons.push(reason);
        }
    }
    reasons
}

/// Whether a group is about just this kind of alert, in the same place. Its alerts may have further
/// labels from Prometheus.
fn contains(group: &FiringGroup, alert: &Labels) -> bool {
    let agrees = |(name, value): (&String, &String)| {
        name == "severity" || group.shared_labels.get(name).is_none_or(|own| own == value)
    };
    group.shared_labels.contains_key("alertname") && alert.iter().all(agrees)
}
