//! The recorded datasets and snapshots: `tank/data`, and its copy `usb/data`, on which a snapshot
//! was made as well.

use gjallarhorn_service::bounded;
use gjallarhorn_zfs::parse::listing::{self, Entry};
use gjallarhorn_zfs::parse::properties::{self, Properties};
use gjallarhorn_zfs::parse::reply::Reply;

use super::{fixtures, names};

/// The end of a list, as the kernel reports it.
const ESRCH: i32 = 3;

/// The versions of which there is such a recording.
fn versions() -> Vec<String> {
    let found: Vec<String> = names(&fixtures())
        .into_iter()
        .filter(|version| fixtures().join(version).join("snapshots").is_dir())
        .collect();
    assert!(!found.is_empty());
    found
}

fn reply(version: &str, file: &str) -> Reply {
    let path = fixtures()
        .join(version)
        .join("snapshots/dev/zfs")
        .join(file);
    Reply::from_recording(&bounded::read(&path, 1 << 20).unwrap()).unwrap()
}

fn properties_of(version: &str, name: &str) -> Properties {
    properties::properties(&reply(version, &format!("{name}.objset_stats")).packed).unwrap()
}

#[test]
fn a_copy_has_the_identity_and_the_time_of_the_original() {
    for version in versions() {
        let (original, copy) = (
            reply(&version, "tank/data.snapshots"),
            reply(&version, "usb/data.snapshots"),
        );
        assert_eq!((original.errno, copy.errno), (ESRCH, ESRCH));
        let (originals, copies) = (
            listing::entries(&original.packed).unwrap(),
            listing::entries(&copy.packed).unwrap(),
        );
        assert_eq!((originals.len(), copies.len()), (8, 7), "{version}");
        let is_common =
            |copy: &&Entry<'_>| originals.iter().any(|original| original.guid == copy.guid);
        let common: Vec<_> = copies.iter().filter(is_common).collect();
        assert_eq!(
            common.len(),
            6,
            "{version}: all but the one that was made on the copy"
        );
        for snapshot in common {
            let creation = |dataset: &str| {
                properties_of(&version, &format!("{dataset}@{}", snapshot.name)).creation
            };
            assert!(
                creation("usb/data").is_some() && creation("usb/data") == creation("tank/data"),
                "{snapshot:?}"
            );
        }
    }
}

#[test]
fn the_order_of_transaction_groups_is_that_of_the_creation() {
    for version in versions() {
        let reply = reply(&version, "tank/data.snapshots");
        let mut snapshots = listing::entries(&reply.packed).unwrap();
        snapshots.sort_by_key(|snapshot| snapshot.createtxg);
        let created: Vec<_> = snapshots
            .iter()
            .map(|one| properties_of(&version, &format!("tank/data@{}", one.name)).creation)
            .collect();
        assert!(created.is_sorted(), "{version}: {snapshots:?}");
    }
}

#[test]
fn what_a_dataset_says_is_read() {
    for version in versions() {
        let data = properties_of(&version, "tank/data");
        assert!(
            data.available > Some(0) && data.referenced > Some(0) && data.resume_token.is_none(),
            "{data:?}"
        );
        let is_told = !version.starts_with("2.1");
        assert_eq!(data.snapshots_changed.is_some(), is_told, "{version}");
        assert!(
            properties_of(&version, "usb/partial")
                .resume_token
                .is_some(),
            "the receive was interrupted"
        );
        let children = reply(&version, "usb.datasets");
        let mut names: Vec<_> = listing::entries(&children.packed)
            .unwrap()
            .iter()
            .map(|entry| entry.name)
            .collect();
        names.sort_unstable();
        assert_eq!(names, ["data", "partial"], "{version}");
    }
}
