//! The filters, and the limit of series.

use super::*;

const USED: &str = "zfs_dataset_used_bytes";

fn tree() -> Host {
    let host = Host::new();
    let names = [
        "tank/house",
        "tank/house/eva",
        "tank/house/eva/cache",
        "tank/housework",
        "tank/vm",
        "tank/vm/cache",
    ];
    names.iter().for_each(|name| host.create(name, |_| ()));
    host
}

#[test]
fn a_pattern_means_a_dataset_and_all_below_it() {
    for (config, expected) in [
        (
            "{exclude: [tank/house]}",
            &["tank", "tank/housework", "tank/vm", "tank/vm/cache"][..],
        ),
        (
            "{exclude: ['*/cache', 'tank/*work']}",
            &["tank", "tank/house", "tank/house/eva", "tank/vm"],
        ),
        (
            "{include: [tank/house/eva]}",
            &["tank/house/eva", "tank/house/eva/cache"],
        ),
        (
            "{include: ['tank/house/*'], exclude: ['*e*e*e']}",
            &["tank/house/eva"],
        ),
        (
            "{include: ['t*/cache']}",
            &["tank/house/eva/cache", "tank/vm/cache"],
        ),
        ("{include: [usb]}", &[]),
    ] {
        assert_eq!(
            named(&listed(&tree().start(config), 0), USED),
            expected,
            "{config}"
        );
    }
}

#[test]
fn what_is_filtered_out_is_not_read() {
    for (config, expected) in [
        ("{exclude: ['tank/house*']}", 3),
        ("{include: [tank/vm/cache]}", 3),
    ] {
        let host = tree();
        listed(&host.start(config), 0);
        assert_eq!(lock(&host.kernel.0).asked.len(), expected, "{config}");
    }
}

#[test]
fn what_cannot_name_a_dataset_is_refused_with_the_reason() {
    for (config, reason) in [
        ("exclude: [/tank/data]", "as `zfs list` shows it"),
        ("include: [tank/]", "as `zfs list` shows it"),
        ("ignore-quota: ['']", "as `zfs list` shows it"),
        ("exclude: ['^tank/.*']", "the only wildcard is `*`"),
        ("exclude: [tank@daily]", "'@'"),
        ("limit: 0", "nonzero"),
        ("exlude: [tank]", "exclude"),
    ] {
        let error = parse::<crate::config::datasets::Config>("zfs", config)
            .unwrap_err()
            .to_string();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn container_layers_count_for_their_parent_unless_they_are_asked_for() {
    let (host, layer) = (Host::new(), format!("tank/docker/{}", "0f".repeat(32)));
    host.create("tank/docker", |one| {
        (one.space.used, one.used_by_children) = (Some(900), Some(800))
    });
    host.create(&layer, |one| {
        (one.space.used, one.mount_point) = (Some(700), Some(("legacy".into(), layer.clone())))
    });
    let page = listed(&host.start("{}"), 0);
    assert_eq!(
        samples(&page, "zfs_dataset_own_bytes"),
        ["dataset=\"tank\"} 100", "dataset=\"tank/docker\"} 800"]
    );
    assert!(samples(&page, "zfs_pool_datasets").contains(&"state=\"layer\"} 1"));
    let page = listed(&host.start("{container-layers: true}"), 0);
    assert_eq!(named(&page, USED), ["tank", "tank/docker", &layer]);
    assert!(samples(&page, "zfs_dataset_own_bytes").contains(&"dataset=\"tank/docker\"} 100"));
}

#[test]
fn over_the_limit_the_largest_are_shown_and_no_fault_is_hidden() {
    let host = tree();
    host.change("tank/vm", |one| one.space.used = Some(5000));
    host.change("tank/housework", |one| one.space.quota = Some(110));
    host.change("tank/house/eva", |one| one.space.quota = Some(1000));
    listed(&host.start("{limit: 3}"), 0);
    host.boot("second");
    host.mount("tank/vm/cache", false);
    let stage = host.start("{limit: 3}");
    let page = listed(&stage, 0);
    assert_eq!(named(&page, USED), ["tank", "tank/housework", "tank/vm"]);
    assert_eq!(named(&page, "zfs_dataset_unusable"), ["tank/vm/cache"]);
    assert_eq!(
        samples(&page, "zfs_pool_datasets")[..2],
        ["state=\"shown\"} 3", "state=\"over_limit\"} 4"]
    );
    let expected = "  datasets    7 watched, read 0 s ago
    Only 3 have metrics (`zfs: datasets: limit:`). The alerts cover all.
  unusable    tank/vm/cache: not mounted since the boot
  near quota  tank/housework: 91 % of its quota
  largest     tank/vm: 4.8 KiB
";
    assert!(
        explained(&stage, 0).starts_with(expected),
        "{}",
        explained(&stage, 0)
    );
}

proptest::proptest! {
    /// Otherwise a dataset that is asked for would never be reached.
    #[test]
    fn every_parent_of_an_included_dataset_is_read(pattern in "[ab*]{1,3}(/[ab*]{1,2}){0,2}", name in "[ab]{1,2}(/[ab]{1,2}){0,3}") {
        let config: crate::config::datasets::Config = parse("zfs", &format!("include: ['{pattern}']")).unwrap();
        let mut parents = name.match_indices('/').map(|(at, _)| &name[..at]);
        proptest::prop_assert!(!config.includes(&name) || parents.all(|parent| config.reads(parent)));
    }
}
