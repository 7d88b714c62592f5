//! Whether a backup is on other disks than its original.

use gjallarhorn_host::testing::put;

use super::*;
use crate::model::volumes::VolumeCopy;

const HOSTS: &str =
    "127.0.1.1 minio.lan minio.home.arpa s3.example.org files.lan\n192.0.2.9 nas.lan nas-2.lan\n";
/// File systems below `/mnt`, and their devices.
const DEVICES: [(&str, &str); 8] = [
    ("lv", "mapper/ubuntu--vg-ubuntu--lv"),
    ("lv-2", "mapper/ubuntu--vg-backup"),
    ("luks-a", "mapper/luks-a1"),
    ("luks-b", "mapper/luks-b2"),
    ("raid", "md0"),
    ("on-zvol", "mapper/vm-data"),
    ("crypt-a", "mapper/crypt-a"),
    ("crypt-b", "mapper/crypt-b"),
];
/// The devices of the device mapper that sysfs shows, each with its kind and the device below it.
const MAPPED: [(&str, &str, &str); 5] = [
    ("luks-a1", "CRYPT", "sda4"),
    ("luks-b2", "CRYPT", "sdc1"),
    ("vm-data", "LVM", "zd0p1"),
    ("crypt-a", "CRYPT", "sdd"),
    ("crypt-b", "CRYPT", "sde"),
];

fn add_names_and_devices(root: &Path) {
    let put = |path: &str, text: &str| put(root, path, text).unwrap();
    let mounts = DEVICES
        .map(|(name, device)| format!("9 1 9:9 / /mnt/{name} rw - ext4 /dev/{device} rw\n"))
        .concat();
    put(
        "proc/1/mountinfo",
        &format!("{MOUNTS}{mounts}9 1 0:9 / /mnt/own rw - nfs4 files.lan:/tank rw\n"),
    );
    put("etc/hosts", HOSTS);
    put("sys/class/block/md0/slaves/sdb2", "");
    for (number, (name, kind, below)) in MAPPED.iter().enumerate() {
        put(&format!("dev/mapper/{name}"), &format!("-> ../dm-{number}"));
        put(
            &format!("sys/class/block/dm-{number}/dm/uuid"),
            &format!("{kind}-1"),
        );
        put(&format!("sys/class/block/dm-{number}/slaves/{below}"), "");
    }
}

fn place(
    keys: &str,
    original: Volume,
    storage: &Storage,
    minio: &[(&str, &str)],
) -> (State, Location) {
    place_on("odin", keys, original, storage, minio)
}

fn place_on(
    node: &str,
    keys: &str,
    original: Volume,
    storage: &Storage,
    minio: &[(&str, &str)],
) -> (State, Location) {
    let mut claims = vec![claim("home/db", node, original)];
    claims.extend(minio.iter().map(|(node, pool)| {
        claim(
            &format!("minio/{pool}"),
            node,
            Volume::Dataset(format!("{pool}/pvc-2")),
        )
    }));
    let house = House::new(
        &format!("targets: {{t: {{velero: {{}}, {keys}}}}}"),
        Some(claims),
        Vec::new(),
    );
    std::fs::create_dir_all(house.folder.path().join("tank/restic")).unwrap();
    std::os::unix::fs::symlink("/tank/restic", house.folder.path().join("link")).unwrap();
    add_names_and_devices(house.folder.path());
    house.read("t", [item(storage, [of_claim("home/db")])]);
    let row = house.row("home/db", NOW);
    (row.state, row.copy.unwrap().place)
}

const SAME: (State, Location) = (State::None, Location::SamePool);
const OTHER: (State, Location) = (State::Covered, Location::OtherPool);
const UNKNOWN: (State, Location) = (State::Unknown, Location::Unknown);
const OFFSITE: (State, Location) = (State::Covered, Location::Offsite);

#[test]
fn a_backup_on_the_pool_of_its_original_is_no_copy() {
    let (folder, server) = (
        |path: &str| Storage::Folder(path.to_owned()),
        |host: &str| Storage::Server(host.to_owned()),
    );
    let minio = server("minio.minio.svc.cluster.local");
    for (keys, storage, claims, expected) in [
        ("", Storage::WithOriginal, &[][..], SAME),
        ("offsite: true", Storage::WithOriginal, &[], SAME),
        ("", Storage::Pool("tank".to_owned()), &[], SAME),
        ("", Storage::Pool("usb".to_owned()), &[], OTHER),
        ("", folder("/tank/restic"), &[], SAME),
        ("", folder("/link"), &[], SAME),
        ("", folder("/usb/restic"), &[], OTHER),
        ("", folder("/mnt/nas/restic"), &[], OTHER),
        ("", server("nas.lan"), &[], UNKNOWN),
        ("offsite: true", server("s3.example.net"), &[], OFFSITE),
        ("", Storage::Cloud, &[], OFFSITE),
        ("", Storage::Unknown, &[], UNKNOWN),
        ("", server("odin.home.lan"), &[], UNKNOWN),
        ("", server("127.0.0.1"), &[], UNKNOWN),
        ("pool: tank", server("nas.lan"), &[], SAME),
        ("pool: usb", server("localhost"), &[], OTHER),
        ("", server("minio"), &[], UNKNOWN),
        ("", server("minio.lan"), &[("odin", "tank")], UNKNOWN),
        ("", server("minio.home.arpa"), &[], UNKNOWN),
        ("", server("s3.example.org"), &[], UNKNOWN),
        ("", server("192.0.2.240"), &[], UNKNOWN),
        ("", server("pi-2.lan"), &[("odin", "tank")], UNKNOWN),
        (
            "",
            server("s3.eu-central-003.backblazeb2.com"),
            &[],
            OFFSITE,
        ),
        ("", folder("/mnt/own/restic"), &[], UNKNOWN),
        ("pool: tank/minio", server("minio.lan"), &[], SAME),
        ("pool: /Tank", server("minio.lan"), &[], SAME),
        ("pool: 'odin.lan:tank'", server("minio.lan"), &[], SAME),
        ("pool: 'nas:tank'", server("nas.lan"), &[], OTHER),
        ("pool: usb", folder("/tank/restic"), &[], SAME),
        ("offsite: true", folder("/tank/restic"), &[], SAME),
        ("offsite: true", folder("/usb/restic"), &[], OFFSITE),
        ("", server("minio.velero"), &[], UNKNOWN),
        ("", server("10.152.183.7"), &[], UNKNOWN),
        ("", server("minio.minio"), &[("odin", "tank")], SAME),
        ("", minio.clone(), &[], UNKNOWN),
        ("", minio.clone(), &[("odin", "tank")], SAME),
        ("", minio.clone(), &[("pi-2", "tank")], OTHER),
        (
            "",
            minio.clone(),
            &[("odin", "tank"), ("odin", "usb")],
            UNKNOWN,
        ),
    ] {
        assert_eq!(
            place(
                keys,
                Volume::Dataset("tank/pvc-1".to_owned()),
                &storage,
                claims
            ),
            expected,
            "{keys} {storage:?} {claims:?}"
        );
    }
}

#[test]
fn another_partition_of_a_disk_is_no_other_disk() {
    let to = |folder: &str| {
        place(
            "",
            Volume::Local("/var/openebs/pvc-1".to_owned()),
            &Storage::Folder(folder.to_owned()),
            &[],
        )
    };
    assert_eq!(
        [
            "/srv/restic",
            "/spare/restic",
            "/usb/restic",
            "/tank/restic"
        ]
        .map(to),
        [SAME, SAME, OTHER, OTHER]
    );
}

#[test]
fn what_may_be_copied_without_being_seen_is_unknown() {
    let datasets = vec![
        Dataset {
            is_sent: true,
            ..dataset("tank/sent", 1)
        },
        dataset("tank/pvc-1", 1),
        dataset("tank/pulled/a", 1),
    ];
    let house = House::new("coverage: {elsewhere: [tank/pulled]}", None, datasets);
    assert!(
        house
            .rows(NOW)
            .iter()
            .all(|row| (row.state, row.reason) == (State::Unknown, Reason::Elsewhere))
    );
    let claims = ["home/db", "lab/db"].map(|name| claim(name, "odin", Volume::Other));
    let house = House::new(
        "targets: {t: {velero: {}}}",
        Some(claims.into()),
        Vec::new(),
    );
    house.read(
        "t",
        [item(
            &Storage::Unknown,
            [Held::SomeClaims(vec!["home".to_owned()])],
        )],
    );
    assert_eq!(
        [house.verdict("home/db"), house.verdict("lab/db")],
        [
            (State::Unknown, Reason::Unnamed),
            (State::None, Reason::NotIncluded)
        ]
    );
}

#[test]
fn devices_are_compared_by_the_drives_and_volume_groups_below_them() {
    for (original, copy, expected) in [
        ("/mnt/lv", "/mnt/lv-2", SAME),
        ("/mnt/lv", "/usb", UNKNOWN),
        ("/mnt/luks-a", "/mnt/luks-b", OTHER),
        ("/mnt/crypt-a", "/mnt/crypt-b", OTHER),
        ("/mnt/luks-a", "/spare", SAME),
        ("/mnt/raid", "/usb", SAME),
        ("/mnt/raid", "/spare", OTHER),
        ("/mnt/on-zvol", "/tank", UNKNOWN),
        ("/link", "/tank", SAME),
        ("/link", "/spare", OTHER),
    ] {
        let found = place(
            "",
            Volume::HostPath(format!("{original}/db")),
            &Storage::Folder(format!("{copy}/restic")),
            &[],
        );
        assert_eq!(found, expected, "{original} {copy}");
    }
}

#[test]
fn two_names_are_not_taken_for_two_machines() {
    let nfs = |server: &str, path: &str| Volume::Nfs {
        server: server.to_owned(),
        path: path.to_owned(),
    };
    let (local, server) = (
        |path: &str| Volume::Local(path.to_owned()),
        |host: &str| Storage::Server(host.to_owned()),
    );
    let tank = || Storage::Folder("/tank/restic".to_owned());
    for (original, keys, storage, minio, expected) in [
        (
            nfs("127.0.1.1", "/tank/k8s"),
            "",
            server("127.0.1.1"),
            "odin",
            UNKNOWN,
        ),
        (
            nfs("127.0.1.1", "/link"),
            "pool: tank",
            server("127.0.1.1"),
            "odin",
            SAME,
        ),
        (nfs("files.lan", "/tank/k8s"), "", tank(), "odin", SAME),
        (nfs("nas.lan", "/k8s"), "", tank(), "odin", OTHER),
        (nfs("no-answer.lan", "/k8s"), "", tank(), "odin", UNKNOWN),
        (nfs("10.152.183.9", "/k8s"), "", tank(), "odin", UNKNOWN),
        (
            nfs("nas-2.lan", "/k8s"),
            "",
            Storage::Folder("/mnt/nas".to_owned()),
            "odin",
            UNKNOWN,
        ),
        // As in a pod: the pool is on another machine, whose mounts are not seen.
        (
            nfs("192.0.2.9", "/k8s"),
            "",
            server("minio.minio"),
            "thor",
            UNKNOWN,
        ),
        (
            nfs("thor", "/tank/k8s"),
            "pool: tank",
            server("minio.minio"),
            "thor",
            SAME,
        ),
        (
            nfs("thor", "/srv/k8s"),
            "pool: tank",
            server("minio.minio"),
            "thor",
            UNKNOWN,
        ),
        (
            nfs("thor", "/srv/k8s"),
            "pool: 'nas:tank'",
            server("nas.lan"),
            "thor",
            OTHER,
        ),
        (
            local("/srv/k8s"),
            "pool: tank",
            server("minio.minio"),
            "pi-2",
            UNKNOWN,
        ),
        (
            local("/var/openebs/local/pvc-1"),
            "pool: tank",
            server("minio.minio"),
            "pi-2",
            OTHER,
        ),
        // A NodePort of this machine.
        (local("/srv/k8s"), "", server("minio.lan"), "odin", OTHER),
        (local("/srv/k8s"), "", server("minio.lan"), "pi-2", UNKNOWN),
    ] {
        assert_eq!(
            place_on("pi-2", keys, original.clone(), &storage, &[(minio, "tank")]),
            expected,
            "{original:?} {keys} {storage:?}"
        );
    }
}

#[test]
fn a_job_does_not_say_where_its_copy_is() {
    for (keys, state) in [
        ("", State::Unknown),
        ("pool: tank", State::None),
        ("pool: usb", State::Covered),
    ] {
        let config = format!("targets: {{job: {{runs: {{}}, covers: tank/db, {keys}}}}}");
        let mut house = House::new(&config, None, vec![dataset("tank/db", 1)]);
        house.read("job", [item(&Storage::Unknown, [])]);
        let verdict = house.verdict("tank/db");
        house.restart(&config);
        assert_eq!([verdict.0, house.verdict("tank/db").0], [state; 2]);
        assert_eq!(
            house.verdict("tank/db").1 == Reason::Storage,
            state == State::Unknown
        );
    }
}

#[test]
fn the_copy_of_a_volume_is_compared_with_its_dataset() {
    for (gibibytes, bytes, state) in [
        (0, 0, State::Covered),
        (1, 0, State::None),
        (1, 4096, State::Unknown),
        (1, GIB / 2, State::Covered),
    ] {
        let claims = vec![claim(
            "home/db",
            "odin",
            Volume::Dataset("tank/pvc-1".to_owned()),
        )];
        let house = House::new(
            "targets: {t: {velero: {}}}",
            Some(claims),
            vec![dataset("tank/pvc-1", gibibytes)],
        );
        house.read("t", [item(&Storage::Cloud, [of_claim("home/db")])]);
        // As an earlier release has remembered it.
        assert_eq!(house.verdict("home/db").0, State::Covered);
        let (item, backup, backup_name) = (
            String::new(),
            Backup::new(at(NIGHT), Outcome::Ok),
            String::new(),
        );
        let copy = VolumeCopy {
            location: String::new(),
            first: at(NIGHT),
            read_back: None,
            is_damaged: false,
            item,
            uid: None,
            bytes,
            backup,
            backup_name,
            expires: None,
            next: None,
            deadline: None,
        };
        lock(&house.coverage.known)
            .holders
            .get_mut("t")
            .unwrap()
            .read
            .as_mut()
            .unwrap()
            .contents[0]
            .1
            .volume = Some(Box::new(copy));
        assert_eq!(house.verdict("home/db").0, state, "{gibibytes} {bytes}");
    }
}
