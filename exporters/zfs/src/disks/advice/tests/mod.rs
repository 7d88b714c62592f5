use gjallarhorn_host::testing::put;
use gjallarhorn_service::Timestamp;
use gjallarhorn_zfs::parse::model::{Class, Pool, Vdev, VdevKind, VdevState};
use gjallarhorn_zfs::parse::redundancy;

use crate::disks::tests::vdev;
use crate::disks::{Bays, Finder, advise, correct};
use crate::history::{History, Present};

mod sides;

const COPY: &str = "first copy the partitions to the empty new disk NEW: \
                    `sudo sgdisk /dev/disk/by-id/ata-sda -R /dev/disk/by-id/NEW && sudo sgdisk -G /dev/disk/by-id/NEW`";

/// A host with these disks. The label of partition 2 has the number of its disk plus 2, and so on.
fn host(disks: &[(&str, u64)], boots: bool) -> tempfile::TempDir {
    let root = tempfile::tempdir().unwrap();
    let put = |path: String, content: String| put(root.path(), &path, &content).unwrap();
    for (name, number) in disks {
        put(
            format!("sys/class/block/{name}/device/serial"),
            format!("SERIAL{number}"),
        );
        put(format!("sys/class/block/{name}/dev"), format!("8:{number}"));
        put(
            format!("run/udev/data/b8:{number}"),
            format!("S:disk/by-id/a;b\nS:disk/by-id/ata-{name}\nE:ID_PART_TABLE_TYPE=gpt\n"),
        );
        for part in 1..=3 {
            let (guid, kind) = (
                number + part,
                if boots && part == 1 { "0xef" } else { "0x83" },
            );
            put(
                format!("sys/class/block/{name}/{name}{part}/partition"),
                part.to_string(),
            );
            put(
                format!("sys/class/block/{name}/{name}{part}/dev"),
                format!("8:{guid}"),
            );
            put(
                format!("sys/class/block/{name}{part}"),
                format!("-> {name}/{name}{part}"),
            );
            put(
                format!("dev/disk/by-partuuid/{guid}"),
                format!("-> ../../{name}{part}"),
            );
            let label = format!(
                "E:ID_FS_TYPE=zfs_member\nE:ID_FS_UUID_SUB={guid}\nE:ID_PART_ENTRY_TYPE={kind}\n"
            );
            put(
                format!("run/udev/data/b8:{guid}"),
                format!("S:disk/by-id/ata-{name}-part{part}\n{label}"),
            );
        }
    }
    root
}

fn device(guid: u64, state: VdevState) -> Vdev {
    let mut device = vdev(&format!("/dev/disk/by-partuuid/{guid}"));
    device.stats.as_mut().unwrap().state = Some(state);
    Vdev {
        guid: Some(guid),
        name: format!("mirror-0/{guid}"),
        ..device
    }
}

/// A mirror of this partition of the disk 10 and of `other`.
fn mirror(name: &str, partition: u64, other: Vdev) -> Pool {
    let group = |kind, children| Vdev {
        kind,
        children,
        name: "mirror-0".into(),
        ..device(0, VdevState::Online)
    };
    let top = group(
        VdevKind::Mirror,
        vec![device(10 + partition, VdevState::Online), other],
    );
    Pool {
        name: Some(name.into()),
        guid: Some(partition),
        root: Some(group(VdevKind::Root, vec![top])),
        ..Pool::default()
    }
}

/// Corrects the pools, and returns the actions.
fn actions(root: &tempfile::TempDir, pools: &mut [Pool], history: &mut History) -> Vec<String> {
    let mut finder = Finder::new(root.path());
    finder.begin_round(Timestamp::now());
    let name = |pool: &Pool| pool.name.clone().unwrap();
    let names = pools.iter().map(name).collect();
    let mut members = Vec::new();
    for pool in &mut *pools {
        history.update(
            &name(pool),
            pool,
            Present {
                pools: &names,
                boot: None,
                now: 0,
            },
        );
        members.push(
            finder
                .find(pool)
                .members(&name(pool), pool, history, &Bays::default()),
        );
    }
    let all = members.concat();
    pools
        .iter_mut()
        .zip(&mut members)
        .for_each(|(pool, members)| correct(&name(pool), pool, members, &all, history));
    let all = members.concat();
    all.iter()
        .filter_map(|member| Some(advise(member, &all).next?.1))
        .collect()
}

fn ubuntu(boot: VdevState, root: VdevState) -> [Pool; 2] {
    [
        mirror("bpool", 2, device(22, boot)),
        mirror("rpool", 3, device(23, root)),
    ]
}

#[test]
fn the_advice_for_a_boot_disk_has_all_its_pools_whether_it_was_seen_or_not() {
    let steps = format!(
        "{COPY}. Then run `sudo zpool replace bpool 22 /dev/disk/by-id/NEW-part2` and `sudo zpool replace rpool 23 /dev/disk/by-id/NEW-part3`. \
         Then restore the boot loader"
    );
    let (both, one) = (
        host(&[("sda", 10), ("sdb", 20)], true),
        host(&[("sda", 10)], true),
    );
    let mut seen = History::default();
    assert_eq!(
        actions(
            &both,
            &mut ubuntu(VdevState::Online, VdevState::Online),
            &mut seen
        ),
        [""; 0]
    );
    for (root, mut pools, mut history) in [
        (
            &one,
            ubuntu(VdevState::CantOpen, VdevState::CantOpen),
            History::default(),
        ),
        (
            &one,
            ubuntu(VdevState::Online, VdevState::Removed),
            seen.clone(),
        ),
        (&both, ubuntu(VdevState::Online, VdevState::Faulted), seen),
    ] {
        let actions = actions(root, &mut pools, &mut history);
        assert_eq!(
            actions
                .iter()
                .filter(|action| action.contains(&steps))
                .count(),
            2,
            "{actions:#?}"
        );
        assert_eq!(
            pools.map(|pool| redundancy::of_pool(&pool).unwrap().remaining),
            [0, 0]
        );
    }
}

#[test]
fn the_step_depends_on_where_the_disk_is() {
    for (path, state, boots, words) in [
        (
            "/dev/sdh3",
            VdevState::CantOpen,
            false,
            "`sudo zpool set path=/dev/disk/by-id/ata-sdb-part3 tank 23 && sudo zpool online tank 23`.",
        ),
        (
            "/dev/sda3",
            VdevState::CantOpen,
            true,
            "`sudo zpool set path=/dev/disk/by-id/ata-sdb-part3 tank 23 && sudo zpool online tank 23`.",
        ),
        (
            "/dev/sdb3",
            VdevState::Removed,
            false,
            "Run `sudo zpool online tank 23`. If the disk (serial …AL20) is broken: first copy",
        ),
        (
            "/dev/sdh3",
            VdevState::Faulted,
            false,
            "NEW-part3`. If only a cable was loose: `sudo zpool clear tank 23`.",
        ),
        (
            "/dev/mapper/luks",
            VdevState::Faulted,
            false,
            "as /dev/mapper/NEW. Then run `sudo zpool replace tank 23 /dev/mapper/NEW`",
        ),
    ] {
        let mut pools = [mirror(
            "tank",
            3,
            Vdev {
                path: Some(path.into()),
                ..device(23, state)
            },
        )];
        let actions = actions(
            &host(&[("sda", 10), ("sdb", 20)], boots),
            &mut pools,
            &mut History::default(),
        );
        assert!(actions.concat().contains(words), "{path}: {actions:?}");
    }
}

#[test]
fn a_spare_is_available_only_if_it_is_connected_and_has_not_failed() {
    let state = |disks: &[(&str, u64)], history: &mut History| {
        let spares = vec![Vdev {
            class: Class::Spare,
            name: "33".into(),
            ..device(33, VdevState::Online)
        }];
        let mut pools = [Pool {
            spares,
            ..mirror("tank", 3, device(23, VdevState::Online))
        }];
        actions(&host(disks, false), &mut pools, history);
        pools[0].spares[0].state().unwrap()
    };
    let (disks, mut history) = ([("sda", 10), ("sdb", 20), ("sdc", 30)], History::default());
    let states = [2, 3, 2, 0].map(|connected| state(&disks[..connected], &mut history));
    assert_eq!(
        states,
        [
            VdevState::Removed,
            VdevState::Online,
            VdevState::Removed,
            VdevState::Online
        ]
    );
    actions(
        &host(&disks, false),
        &mut [mirror("tank", 3, device(33, VdevState::Faulted))],
        &mut history,
    );
    assert_eq!(state(&disks, &mut history), VdevState::Faulted);
    assert!(history.failed("tank").is_empty());
}

#[test]
fn the_record_of_a_disk_ends_with_its_replacement() {
    let (root, mut history) = (
        host(&[("sda", 10), ("sdb", 20), ("sdc", 30)], false),
        History::default(),
    );
    for (other, failed) in [
        (device(23, VdevState::Faulted), 1),
        (device(33, VdevState::Online), 0),
    ] {
        actions(&root, &mut [mirror("tank", 3, other)], &mut history);
        assert_eq!(history.failed("tank").len(), failed);
    }
}

/// The actions for a mirror whose disks have these numbers of errors, and are DEGRADED if they have
/// any.
fn with_errors(counts: &[u64]) -> Vec<String> {
    let marked = |(guid, count): (u64, &u64)| {
        let state = match count {
            0 => VdevState::Online,
            _ => VdevState::Degraded,
        };
        let mut device = device(guid, state);
        device.stats.as_mut().unwrap().checksum_errors = Some(*count);
        device
    };
    let mut pool = mirror("tank", 1, device(21, VdevState::Online));
    pool.root.as_mut().unwrap().children[0].children = (1..).zip(counts).map(marked).collect();
    actions(&host(&[], false), &mut [pool], &mut History::default())
}

#[test]
fn no_disk_is_replaced_while_most_have_errors() {
    for counts in [&[30, 30, 30][..], &[30, 30, 30, 0, 0]] {
        let actions = with_errors(counts);
        assert_eq!(actions.len(), 3);
        for action in actions {
            assert!(action.contains("replace none yet"), "{action}");
        }
    }
    for counts in [&[30, 30][..], &[30, 30, 0], &[30, 30, 30, 0, 0, 0]] {
        assert!(with_errors(counts)[0].starts_with("Replace the disk"));
    }
}

#[test]
fn names_stay_one_argument_and_begin_no_command() {
    let root = host(&[("sda", 10), ("sdb", 20)], false);
    put(root.path(), "sys/class/block/sdb/device/serial", "A`B").unwrap();
    let mut pools = [mirror("my pool", 2, device(22, VdevState::Offline))];
    let actions = actions(&root, &mut pools, &mut History::default());
    let beginning = "Run `sudo zpool online 'my pool' 22`. If the disk (serial A'B) is broken";
    assert!(actions[0].starts_with(beginning), "{actions:?}");
}
