use proptest::prelude::*;

use super::*;

const LIST: &str = r#"{"kind":"NodeList","items":[
  {"metadata":{"name":"pi-2"},"spec":{}},
  {"metadata":{"name":"pi-1","labels":{"node.kubernetes.io/microk8s-controlplane":"microk8s-controlplane","kubernetes.io/role":"worker"}},
   "status":{"addresses":[{"type":"InternalIP","address":"10.0.0.1"},{"type":"ExternalIP","address":"192.0.2.1"}],
     "conditions":[{"type":"DiskPressure","status":"False","lastTransitionTime":null},
                   {"type":"Ready","status":"True","lastTransitionTime":"2024-01-01T00:00:00Z"}],
     "nodeInfo":{"kubeletVersion":"v1.31.5","bootID":"b1"}}}]}"#;

#[test]
fn a_node_is_read_and_one_without_a_status_is_not_ready() {
    let first = Node {
        name: "pi-1".into(),
        addresses: vec!["10.0.0.1".parse().unwrap()],
        is_ready: true,
        since: Some(1_704_067_200),
        version: Some(Version {
            minor: 31,
            patch: 5,
        }),
        boot_id: "b1".into(),
        control_plane_labels: vec![MICROK8S_CONTROL_PLANE],
        worker_labels: vec![ROLE],
    };
    assert_eq!(
        nodes(LIST.as_bytes()).unwrap(),
        [
            first,
            Node {
                name: "pi-2".into(),
                ..Node::default()
            }
        ]
    );
    assert!(!nodes(LIST.replace("True", "Unknown").as_bytes()).unwrap()[0].is_ready);
}

#[test]
fn another_object_or_an_invalid_name_is_no_list_of_nodes() {
    assert!(nodes(br#"{"kind":"Status","code":500}"#).is_err());
    assert!(nodes(LIST.replace("pi-2", "pi 2`").as_bytes()).is_err());
}

#[test]
fn versions_have_suffixes_and_are_ordered_as_numbers() {
    let read = [
        "v1.32.3",
        "v1.32.0-rc.1",
        "v1.9.11+k3s1",
        "v2.0.0",
        "v1.32",
        "",
    ];
    let read = read.map(|text| {
        Version::parse(text)
            .map(|version| version.to_string())
            .unwrap_or_default()
    });
    assert_eq!(read, ["v1.32.3", "v1.32.0", "v1.9.11", "", "", ""]);
    assert!(Version::parse("v1.9.11") < Version::parse("v1.32.3"));
}

#[test]
fn the_api_server_is_on_loopback_unless_it_is_bound_elsewhere() {
    for (arguments, address) in [
        (
            "--secure-port=16443\n# --bind-address=10.0.0.1\n",
            "127.0.0.1:16443",
        ),
        (
            "--secure-port 443\n--bind-address=\"10.0.0.1\"\n",
            "10.0.0.1:443",
        ),
        ("--bind-address=::\n", "127.0.0.1:6443"),
    ] {
        assert_eq!(api_address(arguments).to_string(), address);
    }
}

#[test]
fn a_failed_check_of_the_datastore_is_told_from_others() {
    assert_eq!(
        unready(b"[+]ping ok\n[-]etcd failed: reason withheld\n"),
        ApiFault::NoDatastore
    );
    assert_eq!(
        unready(b"[+]etcd ok\n[-]informer-sync failed: reason withheld\n"),
        ApiFault::NotReady
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_changed_byte_gives_an_error_or_no_more_nodes(at in 0..LIST.len(), byte in any::<u8>()) {
        let mut bytes = LIST.as_bytes().to_vec();
        bytes[at] = byte;
        prop_assert!(nodes(&bytes).map_or(0, |nodes| nodes.len()) <= 2);
    }

    #[test]
    fn a_version_is_read_as_it_is_written(minor in any::<u16>(), patch in any::<u16>()) {
        prop_assert_eq!(Version::parse(&Version { minor, patch }.to_string()), Some(Version { minor, patch }));
    }
}
