//! Volumes that come and go from one night to the next.

use proptest::prelude::*;
use serde_json::{Value, json};

use super::*;
use crate::model::part::PartRecords;
use crate::model::{Content, Held, PartState, Storage};

const GB: u64 = 1_000_000_000;

/// A Schedule, and one Backup for each night.
#[derive(Default)]
struct Nights {
    backups: Vec<Value>,
    volumes: Vec<Value>,
    claims: Vec<Value>,
    location: Value,
    is_by_hand: bool,
}

fn time(night: usize) -> Timestamp {
    at("2026-12-01T02:00:00Z")
        + jiff::SignedDuration::from_hours(24 * i64::try_from(night).unwrap())
}

fn metadata(name: &str) -> Value {
    json!({"name": name, "uid": name, "namespace": "home", "creationTimestamp": time(0).to_string()})
}

/// A PodVolumeBackup that names no claim.
fn in_pod(pod: &str, volume: &str, bytes: u64) -> Value {
    json!({
        "metadata": metadata(pod), "spec": {"pod": {"namespace": "home", "name": pod}, "volume": volume},
        "status": {"phase": "Completed", "progress": {"totalBytes": bytes, "bytesDone": bytes}},
    })
}

fn of_claim(claim: &str, bytes: u64) -> Value {
    let mut volume = in_pod("app-0", "data", bytes);
    volume["metadata"]["annotations"] = json!({"velero.io/pvc-name": claim});
    volume["metadata"]["labels"] = json!({"velero.io/pvc-uid": claim});
    volume
}

fn upload(claim: &str, bytes: u64) -> Value {
    let mut volume = in_pod("", "", bytes);
    volume["spec"] = json!({"sourceNamespace": "home", "sourcePVC": claim});
    volume
}

fn all<T: DeserializeOwned>(objects: &[Value]) -> Vec<T> {
    serde_json::from_value(json!(objects)).unwrap()
}

impl Nights {
    fn then(self, volumes: &[Value]) -> Nights {
        self.then_with(&json!({}), &json!({}), volumes)
    }

    fn then_with(mut self, spec: &Value, status: &Value, volumes: &[Value]) -> Nights {
        let (name, time) = (
            format!("night-{}", self.backups.len()),
            time(self.backups.len()).to_string(),
        );
        let mut backup = json!({"metadata": metadata(&name), "spec": spec, "status": status});
        backup["metadata"]["labels"] = json!({"velero.io/schedule-name": "nightly"});
        for (key, value) in [
            ("phase", "Completed"),
            ("startTimestamp", &time),
            ("completionTimestamp", &time),
        ] {
            backup["status"][key] = json!(value);
        }
        self.backups.push(backup);
        for mut volume in volumes.iter().cloned() {
            volume["metadata"]["labels"]["velero.io/backup-uid"] = json!(name);
            self.volumes.push(volume);
        }
        self
    }

    fn reading(&self) -> Reading {
        let schedule = json!({"metadata": metadata("nightly"), "spec": {"schedule": "@daily"}});
        let location = json!({"metadata": metadata("default"), "spec": self.location});
        let installation = Installation {
            schedules: if self.is_by_hand {
                Vec::new()
            } else {
                all(&[schedule])
            },
            backups: all(&self.backups),
            volumes: all(&self.volumes),
            locations: if self.location.is_null() {
                Vec::new()
            } else {
                all(&[location])
            },
        };
        installation.reading(&all(&self.claims))
    }

    fn item(&self) -> Item {
        self.reading().items.into_values().next().unwrap()
    }

    /// The parts that are not in the newest backup.
    fn faults(&self) -> Vec<String> {
        let mut records = PartRecords::default();
        records.update(self.item().backups.iter().filter(|backup| backup.is_good()));
        let faults = records
            .states()
            .filter(|(_, _, state)| *state != PartState::Present);
        faults
            .map(|(name, _, state)| format!("{name} {state:?}"))
            .collect()
    }
}

#[test]
fn a_volume_that_was_there_is_named_when_it_is_missing_or_empty() {
    for (last, expected) in [
        (
            vec![of_claim("photos", 21 * GB), upload("mail", GB)],
            &[][..],
        ),
        (vec![], &["home/mail Missing", "home/photos Missing"]),
        (
            vec![of_claim("photos", 0), upload("mail", 0)],
            &["home/mail Empty", "home/photos Empty"],
        ),
        (vec![of_claim("photos", 20 * GB)], &["home/mail Missing"]),
        // The same claims, copied the other way.
        (
            vec![
                upload("photos", 20 * GB),
                of_claim("mail", GB),
                of_claim("mail", 0),
            ],
            &[],
        ),
    ] {
        let usual = [
            of_claim("photos", 20 * GB),
            upload("mail", GB),
            of_claim("never-used", 0),
        ];
        assert_eq!(
            Nights::default()
                .then(&usual)
                .then(&usual)
                .then(&last)
                .faults(),
            expected
        );
    }
}

#[test]
fn a_volume_that_has_been_missing_for_weeks_is_still_named() {
    let first = Nights::default().then(&[of_claim("photos", GB), of_claim("mail", GB)]);
    let nights = (0..25).fold(first, |nights, _| nights.then(&[of_claim("photos", GB)]));
    assert_eq!(nights.faults(), ["home/mail Missing"]);
    assert_eq!(
        nights
            .item()
            .backups
            .iter()
            .filter(|backup| backup.parts.is_some())
            .count(),
        11
    );
}

#[test]
fn a_volume_without_a_claim_keeps_its_name_when_pods_change() {
    let first = || {
        let replicas =
            ["web-7d9f8b6c5d-x7k2p", "web-7d9f8b6c5d-4cb7x"].map(|pod| in_pod(pod, "pages", GB));
        Nights::default().then(
            &[
                &replicas[..],
                &[in_pod("wiki-1", "data", 9), in_pod("mail-1", "data", 5)],
            ]
            .concat(),
        )
    };
    let (web, wiki) = (
        in_pod("web-5c8d-p2lqd", "pages", GB),
        in_pod("other-name", "data", 9),
    );
    assert_eq!(
        first()
            .then(&[web.clone(), wiki.clone(), in_pod("mail-2", "data", 5)])
            .faults(),
        [""; 0]
    );
    assert_eq!(
        first().then(&[web, wiki.clone()]).faults(),
        ["home:data (2) Missing"]
    );
    assert_eq!(
        first().then(&[wiki]).faults(),
        ["home:data (2) Missing", "home:pages Missing"]
    );
}

#[test]
fn temporary_files_of_pods_are_parts_only_if_they_were_asked_for_or_are_large() {
    let volumes = [("tmp", 5000), ("films", 900 * GB)].map(|(name, bytes)| {
        let mut volume = in_pod("player-0", name, bytes);
        volume["spec"]["tags"] = json!({"pod-uid": "7", "volume": name});
        volume
    });
    for (takes_all, expected) in [
        (true, &["home:films Missing"][..]),
        (false, &["home:films Missing", "home:tmp Missing"]),
    ] {
        let spec = json!({"defaultVolumesToFsBackup": takes_all});
        assert_eq!(
            Nights::default()
                .then_with(&spec, &json!({}), &volumes)
                .then(&[])
                .faults(),
            expected
        );
    }
}

#[test]
fn data_uploads_that_left_the_cluster_are_not_missing_from_the_backup() {
    let moved = json!({"snapshotMoveData": true, "includedNamespaces": ["home"]});
    let first = || {
        Nights::default().then_with(
            &moved,
            &json!({}),
            &[upload("photos", GB), of_claim("mail", 9)],
        )
    };
    let synced = first().then_with(
        &moved,
        &json!({"backupItemOperationsCompleted": 1}),
        &[of_claim("mail", 9)],
    );
    let item = synced.item();
    assert_eq!((synced.faults().len(), item.backups[1].size), (0, None));
    assert!(
        item.contents.iter().all(|content| content.is_current),
        "{:?}",
        item.contents
    );
    assert_eq!(
        item.contents[2].held,
        Held::SomeClaims(vec!["home".to_owned()])
    );
    // It never had any.
    assert_eq!(
        first()
            .then_with(&moved, &json!({}), &[of_claim("mail", 9)])
            .faults(),
        ["home/photos Missing"]
    );
}

#[test]
fn nothing_is_said_of_the_parts_if_the_objects_of_all_backups_are_gone() {
    let knows = |nights: Nights| nights.item().backups.last().unwrap().parts.is_some();
    assert!(!knows(Nights::default().then(&[]).then(&[])));
    assert!(knows(Nights::default().then(&[])));
    assert!(knows(Nights::default().then(&[]).then_with(
        &json!({}),
        &json!({"warnings": 2}),
        &[]
    )));
}

#[test]
fn the_volumes_of_a_backup_with_a_new_uid_are_found_by_its_name() {
    for (copied, expected) in [(1, &[][..]), (0, &["home/photos Missing"])] {
        let mut nights = Nights::default()
            .then(&[of_claim("photos", GB)])
            .then(&[of_claim("photos", GB)]);
        nights.backups[1]["metadata"]["uid"] = json!("new");
        nights.volumes[1]["metadata"]["labels"]["velero.io/backup-name"] = json!("night-1");
        nights.volumes[1]["status"]["completionTimestamp"] = json!(time(copied).to_string());
        assert_eq!(nights.faults(), expected);
    }
}

#[test]
fn backups_by_hand_are_compared_only_if_they_are_of_the_same_things() {
    for (second, expected) in [("home", &["home/photos Missing"][..]), ("shop", &[])] {
        let of = |namespace: &str| json!({"includedNamespaces": [namespace]});
        let nights = Nights {
            is_by_hand: true,
            ..Nights::default()
        };
        let nights = nights.then_with(&of("home"), &json!({}), &[of_claim("photos", GB)]);
        let nights = nights.then_with(&of(second), &json!({}), &[]);
        assert_eq!(nights.faults(), expected);
        assert_eq!(nights.item().contents[0].is_current, expected.is_empty());
    }
}

#[test]
fn each_claim_has_the_newest_good_backup_with_its_data() {
    let mut failed = of_claim("photos", GB);
    failed["status"]["phase"] = json!("Failed");
    let mut unnamed = of_claim("wiki", GB);
    unnamed["metadata"]["annotations"] = json!({});
    let nights = Nights {
        claims: vec![json!({"metadata": metadata("wiki")})],
        ..Nights::default()
    }
    .then(&[
        of_claim("photos", GB),
        of_claim("mail", GB),
        of_claim("shop", GB),
    ])
    .then(&[
        of_claim("photos", GB),
        of_claim("shop", 0),
        of_claim("new", 0),
        unnamed,
    ])
    .then(&[failed]);
    let content = |(claim, night): (&str, usize)| Content {
        held: Held::Claim {
            name: format!("home/{claim}"),
            uid: Some(claim.to_owned()),
        },
        time: time(night),
        is_current: night == 1,
        storage: Storage::Unknown,
    };
    assert_eq!(
        nights.item().contents,
        [
            ("mail", 0),
            ("new", 1),
            ("photos", 1),
            ("shop", 0),
            ("wiki", 1)
        ]
        .map(content)
    );
}

#[test]
fn the_storage_is_that_of_the_location() {
    let server = |host: &str| Storage::Server(host.to_owned());
    let at_url = |url: &str| json!({"provider": "aws", "config": {"s3Url": url}});
    for (location, expected) in [
        (at_url("http://minio.velero:9000"), server("minio.velero")),
        (
            at_url("https://user:pass/word@NAS.example/s3"),
            server("nas.example"),
        ),
        (at_url("http://[fd00::7]:9000/"), server("fd00::7")),
        (at_url("nas"), Storage::Unknown),
        (
            json!({"provider": "velero.io/aws", "config": {"region": "eu-north-1"}}),
            Storage::Cloud,
        ),
        (json!({"provider": "replicated.com/nfs"}), Storage::Unknown),
    ] {
        let nights = Nights {
            location,
            ..Nights::default()
        };
        let nights = nights.then_with(
            &json!({"storageLocation": "default"}),
            &json!({}),
            &[upload("photos", GB)],
        );
        assert_eq!(nights.item().contents[0].storage, expected);
    }
}

#[test]
fn snapshots_hold_some_claims_and_are_one_part() {
    let mut in_velero = json!({"metadata": metadata("minio")});
    in_velero["metadata"]["namespace"] = json!("velero");
    for (counter, storage) in [
        ("csiVolumeSnapshotsAttempted", Storage::WithOriginal),
        ("volumeSnapshotsCompleted", Storage::Unknown),
    ] {
        let first = || {
            let nights = Nights {
                claims: vec![json!({"metadata": metadata("photos")}), in_velero.clone()],
                ..Nights::default()
            };
            nights.then_with(
                &json!({"excludedNamespaces": ["velero"]}),
                &json!({counter: 2}),
                &[],
            )
        };
        let held = Held::SomeClaims(vec!["home".to_owned()]);
        assert_eq!(
            first().item().contents,
            [Content {
                held,
                time: time(0),
                is_current: true,
                storage
            }]
        );
        let is_expected = |nights: &Nights| nights.reading().originals.unwrap().contains(SNAPSHOTS);
        let without = first().then(&[]);
        assert_eq!(
            (without.faults(), is_expected(&without)),
            (vec!["volume snapshots Missing".to_owned()], true)
        );
        assert!(!is_expected(&first().then(&[upload("photos", GB)])));
    }
    let failed = json!({"volumeSnapshotsAttempted": 2, "volumeSnapshotsCompleted": 1});
    assert_eq!(
        Nights::default()
            .then_with(&json!({}), &failed, &[])
            .item()
            .backups[0]
            .outcome,
        Outcome::Partial
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// Each night says of three claims whether they are missing, empty or whole.
    #[test]
    fn exactly_the_claims_that_had_data_and_have_none_now_are_named(sizes in prop::collection::vec([0_u64..3, 0..3, 0..3], 1..16)) {
        let nights = sizes.iter().fold(Nights::default(), |nights, night| {
            let copied = night.iter().enumerate().filter(|(_, size)| **size > 0);
            nights.then(&copied.map(|(claim, size)| of_claim(&claim.to_string(), size - 1)).collect::<Vec<_>>())
        });
        let fault = |claim: usize| {
            let state = ["Missing", "Empty"].get(usize::try_from(sizes[sizes.len() - 1][claim]).unwrap())?;
            sizes.iter().any(|night| night[claim] == 2).then(|| format!("home/{claim} {state}"))
        };
        prop_assert_eq!(nights.faults(), (0..3).filter_map(fault).collect::<Vec<_>>());
    }
}
