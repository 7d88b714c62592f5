//! What the service may not do by itself and needs on this host: groups, devices and certificates. The unit has what every host needs.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_role_pi::access;
use gjallarhorn_role_pi::parse::answer::Device;
use gjallarhorn_role_quorum::exporter::{Distribution, NO_CREDENTIAL};
use gjallarhorn_service::bounded;

use crate::registry::Settings;

const HEAD: &str = "\
# Written by `gjallarhorn-exporter setup`, and deleted by `setup --undo`. For settings of your own:
# systemctl edit gjallarhorn-exporter
[Service]
";
/// The largest list of groups.
const LIMIT_BYTES: usize = 1024 * 1024;

/// A setting of the unit, and what it is for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Right {
    setting: String,
    why: String,
}

/// What the service needs on the host below `root`.
pub(super) fn needed(root: &Path, settings: &Settings) -> BTreeSet<Right> {
    let groups = Groups::read(root);
    let mut rights = BTreeSet::new();
    let mut add = |setting: String, why: String| _ = rights.insert(Right { setting, why });
    // The second is that of the strict snap.
    for group in ["microk8s", "snap_microk8s"] {
        if root.join("var/snap/microk8s").is_dir() && groups.id(group).is_some() {
            add(format!("SupplementaryGroups={group}"), "MicroK8s shows its datastore only to this group".into());
        }
    }
    for (name, file) in Distribution::installed(root).into_iter().flat_map(Distribution::credentials) {
        add(
            format!("LoadCredential={name}:{file}"),
            "only root may read it, and etcd answers only with its certificates".into(),
        );
        add(format!("SetCredential={name}:{NO_CREDENTIAL}"), "the service also starts without that file".into());
    }
    if access::device(&root.join("dev")) == Some(Device::Vcio) {
        add("DeviceAllow=/dev/vcio r".into(), "this kernel has no other device to ask the Pi's firmware".into());
    }
    for (target, folder) in folders(settings) {
        if ["/home", "/root"].iter().any(|home| Path::new(&folder).starts_with(home)) {
            add("ProtectHome=read-only".into(), format!("the backup {target} is in {folder}"));
        }
        for group in closed_to_others(root, &folder).into_iter().filter_map(|id| groups.name(id)) {
            add(format!("SupplementaryGroups={group}"), format!("this group may read {folder}, the backup {target}"));
        }
    }
    rights
}

/// The drop-in with these rights; `None` if there are none.
pub(super) fn text(rights: &BTreeSet<Right>) -> Option<String> {
    let lines = rights.iter().map(|right| format!("# {}\n{}\n", right.why, right.setting));
    (!rights.is_empty()).then(|| std::iter::once(HEAD.to_owned()).chain(lines).collect())
}

/// The backups in folders of this host, each with the name of its target.
fn folders(settings: &Settings) -> Vec<(String, String)> {
    let targets = settings.backup.targets.iter().map(|(name, target)| (name.clone(), target.source.location()));
    targets.filter(|(_, location)| location.starts_with('/') && !location.contains('\n')).collect()
}

/// The groups that may enter the folders on the way to `path` and read it, where not everybody may.
fn closed_to_others(root: &Path, path: &str) -> BTreeSet<u32> {
    let path = root.join(path.trim_start_matches('/'));
    let on_the_way = path.ancestors().take_while(|part| part.starts_with(root));
    let group = |part: &Path| {
        let metadata = fs::metadata(part).ok()?;
        let wanted = match (part == path, metadata.is_dir()) {
            (true, true) => 0o5,
            (true, false) => 0o4,
            _ => 0o1,
        };
        group_needed(metadata.mode(), metadata.gid(), wanted)
    };
    on_the_way.filter_map(group).collect()
}

/// The group that has the `wanted` rights which others do not have. That of root would open far more than a backup.
fn group_needed(mode: u32, group: u32, wanted: u32) -> Option<u32> {
    let has = |bits: u32| bits & wanted == wanted;
    (!has(mode) && has(mode >> 3) && group != 0).then_some(group)
}

/// The id of a group of the host.
pub(super) fn group_id(root: &Path, name: &str) -> Option<u32> {
    Groups::read(root).id(name)
}

/// The groups of the host, each with its id.
struct Groups(Vec<(String, u32)>);

impl Groups {
    fn read(root: &Path) -> Groups {
        let text = bounded::read_text(&root.join("etc/group"), LIMIT_BYTES).unwrap_or_default();
        let group = |line: &str| {
            let mut parts = line.split(':');
            Some((parts.next()?.to_owned(), parts.nth(1)?.parse().ok()?))
        };
        Groups(text.lines().filter_map(group).collect())
    }

    fn id(&self, name: &str) -> Option<u32> {
        self.0.iter().find(|(known, _)| known == name).map(|(_, id)| *id)
    }

    fn name(&self, id: u32) -> Option<&str> {
        self.0.iter().find(|(_, known)| *known == id).map(|(name, _)| name.as_str())
    }
}

#[cfg(test)]
mod tests {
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
        needed(host.path(), &config).into_iter().map(|right| right.setting).collect()
    }

    #[test]
    fn a_host_without_anything_special_needs_no_drop_in() {
        assert_eq!(settings(&["etc/group", "dev/zfs", "dev/vcio", "dev/vcio_gencmd"], ""), [""; 0]);
        assert_eq!(text(&BTreeSet::new()), None);
    }

    #[test]
    fn microk8s_and_an_old_pi_need_a_group_and_a_device() {
        let files = ["etc/group", "var/snap/microk8s/common/x", "dev/vcio"];
        assert_eq!(settings(&files, ""), ["DeviceAllow=/dev/vcio r", "SupplementaryGroups=microk8s"]);
        // A unit with a group that does not exist would not start.
        assert_eq!(settings(&files[1..2], ""), [""; 0]);
    }

    #[test]
    fn the_strict_snap_has_a_group_of_its_own() {
        let host = tempfile::tempdir().unwrap();
        ["etc", "var/snap/microk8s"].iter().for_each(|folder| fs::create_dir_all(host.path().join(folder)).unwrap());
        fs::write(host.path().join("etc/group"), "snap_microk8s:x:584789:\n").unwrap();
        let settings: Vec<_> =
            needed(host.path(), &Settings::default()).into_iter().map(|right| right.setting).collect();
        assert_eq!(settings, ["SupplementaryGroups=snap_microk8s"]);
    }

    #[test]
    fn k3s_with_etcd_hands_over_its_client_certificate_and_no_key_of_an_authority() {
        let tls = "var/lib/rancher/k3s/server/tls/etcd";
        assert_eq!(settings(&[&format!("{tls}/client.key")], ""), [""; 0]);
        let files = ["client.crt", "client.key", "server-ca.crt"];
        let loaded = files.map(|file| format!("LoadCredential=k3s-{file}:/{tls}/{file}"));
        let defaults = files.map(|file| format!("SetCredential=k3s-{file}:none"));
        assert_eq!(settings(&["var/lib/rancher/k3s/server/db/etcd/member/wal"], ""), [loaded, defaults].concat());
    }

    #[test]
    fn a_backup_in_a_home_needs_the_home() {
        let config = "backup: {targets: {photos: {restic: {repository: /root/restic}}}}";
        assert_eq!(settings(&["etc/group", "root/restic/config"], config), ["ProtectHome=read-only"]);
    }

    #[test]
    fn a_group_is_needed_where_it_may_read_and_others_may_not() {
        for (mode, group, wanted, needed) in [
            (0o40755, 34, 0o5, None),
            (0o40750, 34, 0o5, Some(34)),
            (0o40710, 34, 0o1, Some(34)),
            (0o40710, 34, 0o5, None),
            (0o40700, 34, 0o5, None),
            (0o40750, 0, 0o5, None),
        ] {
            assert_eq!(group_needed(mode, group, wanted), needed, "{mode:o} {group} {wanted:o}");
        }
    }
}
