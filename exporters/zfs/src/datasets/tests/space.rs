//! Space, quotas and claims.

use gjallarhorn_zfs::parse::properties::properties;

use super::*;

const RATIO: &str = "zfs_dataset_quota_used_ratio";

#[test]
fn a_recorded_dataset_has_the_samples_of_what_is_set() {
    let file = "../../common/zfs/fixtures/2.3.9/snapshots/dev/zfs/tank/data.objset_stats";
    let bytes = bounded::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(file), 1 << 24).unwrap();
    let host = Host::new();
    host.create("tank/data", |one| *one = properties(&Reply::from_recording(&bytes).unwrap().packed).unwrap());
    let page = listed(&host.start("{include: [tank/data]}"), 0);
    let lines: Vec<&str> = page.lines().filter(|line| line.starts_with("zfs_dataset_")).collect();
    insta::assert_snapshot!(lines.join("\n"));
}

#[test]
fn a_dataset_with_everything_set_is_in_every_family() {
    let host = Host::new();
    let name = "tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9";
    let set = Some(1000);
    host.create(name, |one| {
        (one.available, one.referenced, one.key) = (set, set, Some(Key { is_loaded: true, root: None }));
        one.space = Space {
            used: set,
            logical_used: set,
            used_by_dataset: set,
            used_by_snapshots: set,
            used_by_refreservation: set,
            quota: set,
            refquota: set,
            reservation: set,
            refreservation: set,
            volume_size: set,
        };
    });
    listed(&host.start("{}"), 0);
    host.boot("second");
    host.change(name, |one| one.key = Some(Key { is_loaded: false, root: None }));
    let page = listed(&host.start("{limit: 1}"), 0);
    assert_eq!(Vec::from_iter(FAMILIES.iter().copied().filter(|family| samples(&page, family).is_empty())), [""; 0]);
}

#[test]
fn a_quota_counts_snapshots_and_a_refquota_does_not() {
    let host = Host::new();
    let limited = |one: &mut Properties| {
        one.referenced = Some(100);
        one.space = Space { used: Some(950), quota: Some(1000), refquota: Some(400), ..Space::default() };
    };
    host.create("tank/both", limited);
    host.create("tank/time-machine", limited);
    host.create("tank/thick", |one| {
        one.space =
            Space { used: Some(1000), used_by_refreservation: Some(900), quota: Some(1000), ..Space::default() };
    });
    host.create("tank/unknown", |one| one.space = Space { quota: Some(1000), ..Space::default() });
    let page = listed(&host.start("{ignore-quota: [tank/time-machine]}"), 0);
    let expected = [
        r#"dataset="tank/both",kind="quota"} 0.95"#,
        r#"dataset="tank/both",kind="refquota"} 0.25"#,
        r#"dataset="tank/thick",kind="quota"} 0.1"#,
    ];
    assert_eq!(samples(&page, RATIO), expected);
    assert_eq!(named(&page, "zfs_dataset_refquota_bytes"), ["tank/both", "tank/time-machine"]);
}

#[test]
fn a_volume_of_kubernetes_is_named_and_a_destroyed_one_is_gone() {
    let (host, volume) = (Host::new(), "pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9");
    host.create(&format!("tank/{volume}"), |one| one.is_volume = true);
    let stage = host.start("{}");
    let page = listed(&stage, 0);
    let expected = format!(r#"dataset="tank/{volume}",volume="{volume}",claim_namespace="",claim=""}} 1"#);
    assert_eq!(samples(&page, "zfs_dataset_claim_info"), [expected]);
    assert_eq!(named(&page, "zfs_dataset_mounted"), ["tank"], "a zvol is not mounted or unmounted");
    lock(&host.kernel.0).datasets.pop_last();
    assert!(!listed(&stage, 120).contains(volume));
}
