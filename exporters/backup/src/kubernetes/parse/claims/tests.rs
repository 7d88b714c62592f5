//! Volumes in the form that each provisioner gives them.

use proptest::prelude::*;
use serde_json::{Value, json};

use super::*;

const CREATED: &str = "2026-11-24T06:57:02Z";

fn claim() -> Value {
    json!({
        "metadata": {"name": "photos", "namespace": "home", "uid": "7", "creationTimestamp": CREATED},
        "spec": {"volumeName": "pvc-7"}, "status": {"phase": "Bound"},
    })
}

fn volume(spec: &Value) -> Value {
    json!({"metadata": {"name": "pvc-7", "creationTimestamp": CREATED}, "spec": spec})
}

fn join(claim: Value, volume: Value) -> Option<Claim> {
    bound(
        &[serde_json::from_value(claim).unwrap()],
        &[serde_json::from_value(volume).unwrap()],
    )
    .pop()
}

fn on(key: &str, nodes: &[&str]) -> Value {
    json!({"matchExpressions": [{"key": key, "operator": "In", "values": nodes}]})
}

#[test]
fn each_provisioner_says_where_the_data_is() {
    let csi = |driver: &str, attributes: Value| json!({"csi": {"driver": driver, "volumeHandle": "pvc-7", "volumeAttributes": attributes}});
    let nfs = |path: &str| Volume::Nfs {
        server: "nas".to_owned(),
        path: path.to_owned(),
    };
    for (spec, expected) in [
        (
            json!({"hostPath": {"path": "/srv/a", "type": "DirectoryOrCreate"}}),
            Volume::HostPath("/srv/a".to_owned()),
        ),
        (
            json!({"local": {"path": "/var/openebs/local/a", "fsType": ""}}),
            Volume::Local("/var/openebs/local/a".to_owned()),
        ),
        (
            json!({"nfs": {"server": "nas", "path": "/tank/films"}}),
            nfs("/tank/films"),
        ),
        (
            csi(
                "zfs.csi.openebs.io",
                json!({"openebs.io/poolname": "tank/k8s", "openebs.io/cas-type": "localpv-zfs"}),
            ),
            Volume::Dataset("tank/k8s/pvc-7".to_owned()),
        ),
        (csi("zfs.csi.openebs.io", json!({})), Volume::Other),
        (
            csi(
                "nfs.csi.k8s.io",
                json!({"server": "nas", "share": "/tank/", "subdir": "pvc-7"}),
            ),
            nfs("/tank/pvc-7"),
        ),
        (
            csi(
                "nfs.csi.k8s.io",
                json!({"server": "nas", "share": "/", "subDir": "media/a"}),
            ),
            nfs("/media/a"),
        ),
        (
            csi("nfs.csi.k8s.io", json!({"server": "nas", "share": "/tank"})),
            nfs("/tank"),
        ),
        (
            csi("driver.longhorn.io", json!({"share": "true"})),
            Volume::Other,
        ),
    ] {
        let (name, uid, created) = (
            "home/photos".to_owned(),
            "7".to_owned(),
            CREATED.parse().unwrap(),
        );
        assert_eq!(
            join(claim(), volume(&spec)),
            Some(Claim {
                name,
                uid,
                created,
                volume: expected,
                ..Claim::default()
            })
        );
    }
}

#[test]
fn a_node_is_named_only_if_no_other_can_have_the_data() {
    let host = |nodes: &[&str]| on("kubernetes.io/hostname", nodes);
    for (terms, expected) in [
        (json!([host(&["odin"])]), Some("odin")),
        (json!([on("openebs.io/nodeid", &["odin"])]), Some("odin")),
        (
            json!([{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["odin"]}]}]),
            Some("odin"),
        ),
        (json!([on("example.org/disk", &["a"])]), Some("chosen")),
        (json!([host(&["odin", "thor"])]), None),
        (json!([host(&["odin"]), host(&["thor"])]), None),
        (
            json!([host(&["odin"]), on("example.org/disk", &["a"])]),
            None,
        ),
    ] {
        let mut claim = claim();
        claim["metadata"]["annotations"] = json!({"volume.kubernetes.io/selected-node": "chosen"});
        let spec = json!({"local": {"path": "/a"}, "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}});
        assert_eq!(
            join(claim, volume(&spec)).unwrap().node.as_deref(),
            expected,
            "{terms}"
        );
    }
}

#[test]
fn scratch_data_is_marked_on_the_claim_or_on_its_volume() {
    for (of_claim, of_volume, expected) in [
        (None, None, false),
        (Some("none"), None, true),
        (None, Some("False"), true),
        (Some("yes"), Some("none"), false),
        (Some(""), None, false),
    ] {
        let (mut claim, mut volume) = (claim(), volume(&json!({})));
        claim["metadata"]["annotations"] = json!({"gjallarhorn/backup": of_claim});
        volume["metadata"]["annotations"] = json!({"gjallarhorn/backup": of_volume});
        assert_eq!(
            join(claim, volume).unwrap().is_scratch,
            expected,
            "{of_claim:?} {of_volume:?}"
        );
    }
    for (owner, expected) in [("Pod", true), ("StatefulSet", false)] {
        let mut claim = claim();
        claim["metadata"]["ownerReferences"] = json!([{"kind": owner, "uid": "1"}]);
        assert_eq!(
            join(claim, volume(&json!({}))).unwrap().is_scratch,
            expected,
            "{owner}"
        );
    }
}

#[test]
fn a_claim_without_a_volume_has_no_data() {
    let of_another = volume(
        &json!({"hostPath": {"path": "/a"}, "claimRef": {"namespace": "home", "name": "films"}}),
    );
    let mut waiting = claim();
    waiting["status"]["phase"] = json!("Pending");
    assert_eq!(join(waiting.clone(), of_another), None);
    waiting["spec"] = json!({});
    assert_eq!(join(waiting, volume(&json!({}))), None);
    // Its volume is not in the list.
    let found = bound(&[serde_json::from_value(claim()).unwrap()], &[]);
    assert_eq!(
        found.iter().map(|claim| &claim.volume).collect::<Vec<_>>(),
        [&Volume::Other]
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn the_path_on_an_nfs_server_is_absolute_and_has_no_empty_name(share in "[a-c/]{0,8}", subdir in "[a-c/]{0,8}") {
        let attributes = json!({"server": "nas", "share": share, "subdir": subdir});
        let spec = json!({"csi": {"driver": "nfs.csi.k8s.io", "volumeAttributes": attributes}});
        let Volume::Nfs { path, .. } = join(claim(), volume(&spec)).unwrap().volume else { panic!("no NFS volume") };
        prop_assert!(path.starts_with('/') && !path.contains("//"), "{}", path);
        prop_assert_eq!(path.replace('/', ""), (share + &subdir).replace('/', ""));
    }
}
