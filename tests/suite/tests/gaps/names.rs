//! The names that the series of a case have before and after their thing or its reporter is
//! renamed.

use gjallarhorn_engine::Labels;

/// What changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// A label of the target that means nothing to the rules.
    Label,
    /// `instance` was the address of the host, and becomes its name.
    Instance,
    /// The reporter is a pod that the operator scrapes. It gets another name and address.
    Pod,
    /// The thing and a healthy one swap the names that the kernel or Kubernetes gave them.
    Swap,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Age {
    Old,
    New,
}

/// Names in the cases, and those with which they are swapped.
const SWAPS: [(&str, &str); 6] = [
    ("sda", "sdb"),
    ("sde", "sdf"),
    ("mmcblk0", "mmcblk1"),
    ("nvme0", "nvme1"),
    ("eth0", "eth1"),
    ("6c586bf4c8-x7k2p", "7d9f8b6c5d-m4q8z"),
];
/// The labels that stay with a thing.
const LASTING: [&str; 5] = ["mountpoint", "serial_number", "serial", "guid", "address"];

pub(super) fn can_be_swapped(labels: &Labels) -> bool {
    labels
        .values()
        .any(|value| SWAPS.iter().any(|(name, _)| value.contains(name)))
}

/// The series of the healthy thing in a swap. A pod is replaced instead.
pub(super) fn neighbour(labels: &Labels, age: Age) -> Option<Labels> {
    if !can_be_swapped(labels) || labels.contains_key("pod") {
        return None;
    }
    let mut labels = renamed(
        labels,
        Change::Swap,
        if age == Age::Old { Age::New } else { Age::Old },
    );
    for name in LASTING {
        labels
            .entry(name.to_owned())
            .and_modify(|value| value.push_str("var"));
    }
    Some(labels)
}

pub(super) fn renamed(labels: &Labels, change: Change, age: Age) -> Labels {
    let (mut labels, host) = (labels.clone(), labels["instance"].clone());
    match (change, age) {
        (Change::Label, _) => labels.extend([("generation".to_owned(), format!("{age:?}"))]),
        (Change::Instance, Age::Old) => {
            labels.extend([("instance".to_owned(), format!("{host}:19134"))])
        }
        (Change::Instance, Age::New) | (Change::Swap, Age::Old) => {}
        (Change::Pod, _) => {
            labels.insert(
                "instance".to_owned(),
                format!("10.1.{}.{}:8080", age as u8, host.as_bytes()[0]),
            );
            let pod = format!(
                "reporter-{host}-{}",
                ["5b7c9d8f6b-2xkqv", "84f6d5c7b9-wz9hn"][age as usize]
            );
            let added = [
                ("pod", &*pod),
                ("namespace", "observability"),
                ("container", "main"),
                ("endpoint", "http"),
            ];
            for (name, value) in added {
                labels
                    .entry(name.to_owned())
                    .or_insert_with(|| value.to_owned());
            }
        }
        (Change::Swap, Age::New) => {
            for value in labels.values_mut() {
                *value = SWAPS
                    .iter()
                    .fold(value.clone(), |value, (old, new)| value.replace(old, new));
            }
        }
    }
    labels
}
