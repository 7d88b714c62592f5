//! Whether a backup is on other disks than its original.

use super::*;

fn place(keys: &str, original: Volume, storage: &Storage, minio: &[(&str, &str)]) -> (State, Location) {
    let mut claims = vec![claim("home/db", "odin", original)];
    claims.extend(
        minio
            .iter()
            .map(|(node, pool)| claim(&format!("minio/{pool}"), node, Volume::Dataset(format!("{pool}/pvc-2")))),
    );
    let house = House::new(&format!("targets: {{t: {{velero: {{}}, {keys}}}}}"), Some(claims), Vec::new());
    std::fs::create_dir_all(house.folder.path().join("tank/restic")).unwrap();
    std::os::unix::fs::symlink("/tank/restic", house.folder.path().join("link")).unwrap();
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
    let (folder, server) =
        (|path: &str| Storage::Folder(path.to_owned()), |host: &str| Storage::Server(host.to_owned()));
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
        ("", server("minio.velero"), &[], UNKNOWN),
        ("", server("10.152.183.7"), &[], UNKNOWN),
        ("", server("minio.minio"), &[("odin", "tank")], SAME),
        ("", minio.clone(), &[], UNKNOWN),
        ("", minio.clone(), &[("odin", "tank")], SAME),
        ("", minio.clone(), &[("pi-2", "tank")], OTHER),
        ("", minio.clone(), &[("odin", "tank"), ("odin", "usb")], UNKNOWN),
    ] {
        assert_eq!(
            place(keys, Volume::Dataset("tank/pvc-1".to_owned()), &storage, claims),
            expected,
            "{keys} {storage:?} {claims:?}"
        );
    }
}

#[test]
fn another_partition_of_a_disk_is_no_other_disk() {
    let to = |folder: &str| {
        place("", Volume::Local("/var/openebs/pvc-1".to_owned()), &Storage::Folder(folder.to_owned()), &[])
    };
    assert_eq!(["/srv/restic", "/spare/restic", "/usb/restic", "/tank/restic"].map(to), [SAME, SAME, OTHER, OTHER]);
}

#[test]
fn what_may_be_copied_without_being_seen_is_unknown() {
    let datasets = vec![
        Dataset { is_sent: true, ..dataset("tank/sent", 1) },
        dataset("tank/pvc-1", 1),
        dataset("tank/pulled/a", 1),
    ];
    let house = House::new("coverage: {elsewhere: [tank/pulled]}", None, datasets);
    assert!(house.rows(NOW).iter().all(|row| (row.state, row.reason) == (State::Unknown, Reason::Elsewhere)));
    let claims = ["home/db", "lab/db"].map(|name| claim(name, "odin", Volume::Other));
    let house = House::new("targets: {t: {velero: {}}}", Some(claims.into()), Vec::new());
    house.read("t", [item(&Storage::Unknown, [Held::SomeClaims(vec!["home".to_owned()])])]);
    assert_eq!(
        [house.verdict("home/db"), house.verdict("lab/db")],
        [(State::Unknown, Reason::Unnamed), (State::None, Reason::NotIncluded)]
    );
}
