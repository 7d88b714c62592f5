use proptest::prelude::*;

use super::*;

/// As go-dqlite 1.11 writes it; 2.0 has the keys in another order.
const INFO: &str = "Address: 10.77.0.1:19001\nID: 3297041220608546238\nRole: 0\n";

#[test]
fn the_keys_of_info_yaml_may_be_in_any_order() {
    let expected = Info {
        address: "10.77.0.1:19001".into(),
        id: 3_297_041_220_608_546_238,
    };
    assert_eq!(info(INFO).unwrap(), expected);
    assert_eq!(
        info("ID: 3297041220608546238\nAddress: 10.77.0.1:19001\nRole: 2\nNew: x\n").unwrap(),
        expected
    );
    assert!(
        info("Address: 10.77.0.1:19001\n")
            .unwrap_err()
            .to_string()
            .contains("ID")
    );
    assert!(info("- a\n").is_err());
}

#[test]
fn the_member_list_is_read_and_an_unknown_role_is_an_error() {
    let text = "- Address: 10.77.0.1:19001\n  ID: 0\n  Role: 0\n- ID: 18446744073709551615\n  Address: h:1\n  Role: 2\n";
    let rows = cluster(text).unwrap();
    let found: Vec<_> = rows
        .iter()
        .map(|row| (row.id, row.address.as_str(), row.role))
        .collect();
    assert_eq!(
        found,
        [
            (0, "10.77.0.1:19001", Role::Voter),
            (u64::MAX, "h:1", Role::Spare)
        ]
    );
    assert_eq!(cluster("").unwrap(), []);
    assert_eq!(
        cluster("- Address: a\n  Role: 3\n")
            .unwrap_err()
            .to_string(),
        "unknown role 3"
    );
    assert_eq!(
        cluster(&"- Address: a\n".repeat(1001))
            .unwrap_err()
            .to_string(),
        "1001 members"
    );
}

#[test]
fn a_file_with_one_number_is_read() {
    assert_eq!(number("1\n").unwrap(), 1);
    assert_eq!(
        number("rack 7").unwrap_err().to_string(),
        "expected a number, found `rack 7`"
    );
}

#[test]
fn deeply_nested_yaml_is_refused() {
    for nest in ["[", "{a: ", "- ", "? ", "*a ", "&a [", "!!seq ["] {
        let text = nest.repeat(2000);
        assert!(
            info(&text).is_err() && cluster(&text).is_err() && snap_version(&text).is_err(),
            "{nest}"
        );
    }
}

#[test]
fn lock_files_are_recognised_by_name() {
    assert_eq!(
        Lock::of_word("low-memory-guard.lock"),
        Some(Lock::LowMemory)
    );
    assert_eq!(Lock::of_word("cni-loaded"), None);
}

#[test]
fn the_snap_has_a_version() {
    assert_eq!(
        snap_version("name: microk8s\nversion: v1.32.3\nsummary: x\n").unwrap(),
        "v1.32.3"
    );
    assert!(snap_version("name: microk8s\n").is_err());
}

#[test]
fn the_data_folder_may_be_configured() {
    let folder = |text| storage_dir(text, "/data");
    let default =
        "--storage-dir=${SNAP_DATA}/var/kubernetes/backend/\n--listen=unix://${SNAP_DATA}/x\n";
    assert_eq!(folder(default).unwrap(), "/data/var/kubernetes/backend/");
    assert_eq!(
        folder("# --storage-dir=/old\n--storage-dir \"/mnt/ssd/dqlite\"\n").unwrap(),
        "/mnt/ssd/dqlite"
    );
    assert_eq!(folder("--listen=x\n--storage-dir"), None);
}

proptest! {
    #[test]
    fn no_text_makes_them_panic(text in "\\PC{0,200}") {
        let _ = (info(&text).is_ok(), cluster(&text).is_ok(), number(&text).is_ok());
        let _ = (snap_version(&text).is_ok(), storage_dir(&text, "/data"), Lock::of_word(&text));
    }

    #[test]
    fn no_yaml_makes_them_panic(text in "([-&*!|>{}\\[\\]:,#?%@`\"' \n]|ID|Address|Role|a|0){0,60}") {
        let _ = (info(&text).is_ok(), cluster(&text).is_ok(), snap_version(&text).is_ok());
    }
}

#[test]
fn a_worker_knows_the_api_servers() {
    let text = "tcp:\n  services:\n    kube-apiserver:\n      loadBalancer:\n        servers:\n        - address: 10.0.0.1:16443\n";
    assert_eq!(api_servers(text).unwrap(), ["10.0.0.1:16443"]);
    for end in 0..text.len() - 16 {
        assert_eq!(
            api_servers(&text[..end]).unwrap_or_default(),
            [""; 0],
            "{end}"
        );
    }
}
