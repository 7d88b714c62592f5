//! The drop-in of the unit, with the rights that the roles need on this host. The unit has what
//! every host needs.

use std::collections::BTreeSet;
use std::path::Path;

use gjallarhorn_service::setup::Right;
use gjallarhorn_setup::plan::File;

use crate::registry::{ROLES, Settings};

/// The folder of the drop-in, below the root of the host. It may have those of others too.
pub(super) const FOLDER: &str = "etc/systemd/system/gjallarhorn-exporter.service.d";
const HEAD: &str = "\
# Written by `gjallarhorn-exporter setup`, and deleted by `setup --undo`. For settings of your own:
# systemctl edit gjallarhorn-exporter
[Service]
";

/// What the service needs on the host below `root`.
pub(super) fn needed(root: &Path, settings: &Settings) -> BTreeSet<Right> {
    ROLES
        .iter()
        .flat_map(|kind| (kind.rights)(settings, root))
        .collect()
}

/// The drop-in that gives the service exactly these rights.
pub(super) fn file(root: &Path, rights: &BTreeSet<Right>) -> anyhow::Result<File<()>> {
    super::file(&root.join(FOLDER).join("setup.conf"), text(rights))
}

/// The drop-in with these rights; `None` if there are none.
fn text(rights: &BTreeSet<Right>) -> Option<String> {
    let lines = rights
        .iter()
        .map(|right| format!("# {}\n{}\n", right.why, right.setting));
    (!rights.is_empty()).then(|| std::iter::once(HEAD.to_owned()).chain(lines).collect())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// The settings that a host with these files needs.
    fn settings(files: &[&str], config: &str) -> Vec<String> {
        let host = tempfile::tempdir().unwrap();
        for file in files {
            let path = host.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, "root:x:0:\nmicrok8s:x:998:anna\n").unwrap();
        }
        let config = gjallarhorn_service::config::parse("config", config).unwrap();
        needed(host.path(), &config)
            .into_iter()
            .map(|right| right.setting)
            .collect()
    }

    #[test]
    fn a_host_without_anything_special_needs_no_drop_in() {
        assert_eq!(
            settings(&["etc/group", "dev/zfs", "dev/vcio", "dev/vcio_gencmd"], ""),
            [""; 0]
        );
        assert_eq!(text(&BTreeSet::new()), None);
    }

    #[test]
    fn microk8s_and_an_old_pi_need_a_group_and_a_device() {
        let files = ["etc/group", "var/snap/microk8s/common/x", "dev/vcio"];
        assert_eq!(
            settings(&files, ""),
            ["DeviceAllow=/dev/vcio r", "SupplementaryGroups=microk8s"]
        );
        // A unit with a group that does not exist would not start.
        assert_eq!(settings(&files[1..2], ""), [""; 0]);
    }

    #[test]
    fn the_strict_snap_has_a_group_of_its_own() {
        let host = tempfile::tempdir().unwrap();
        ["etc", "var/snap/microk8s"]
            .iter()
            .for_each(|folder| fs::create_dir_all(host.path().join(folder)).unwrap());
        fs::write(host.path().join("etc/group"), "snap_microk8s:x:584789:\n").unwrap();
        let settings: Vec<_> = needed(host.path(), &Settings::default())
            .into_iter()
            .map(|right| right.setting)
            .collect();
        assert_eq!(settings, ["SupplementaryGroups=snap_microk8s"]);
    }

    #[test]
    fn k3s_with_etcd_hands_over_its_client_certificate_and_no_key_of_an_authority() {
        let tls = "var/lib/rancher/k3s/server/tls/etcd";
        assert_eq!(settings(&[&format!("{tls}/client.key")], ""), [""; 0]);
        let files = ["client.crt", "client.key", "server-ca.crt"];
        let loaded = files.map(|file| format!("LoadCredential=k3s-{file}:/{tls}/{file}"));
        let defaults = files.map(|file| format!("SetCredential=k3s-{file}:none"));
        assert_eq!(
            settings(&["var/lib/rancher/k3s/server/db/etcd/member/wal"], ""),
            [loaded, defaults].concat()
        );
    }
}
