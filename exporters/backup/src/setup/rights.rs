//! What the service needs to read the backups in folders of this host, and their secrets.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::setup::{Groups, Right};

use crate::config::Config;
use crate::stores::permissions::GROUP;

/// What the service needs on the host below `root`.
pub(crate) fn needed(config: &Config, root: &Path) -> Vec<Right> {
    let groups = Groups::read(root);
    let mut rights = Vec::new();
    let locations = config
        .targets
        .iter()
        .map(|(name, target)| (name, target.source.location()));
    for (target, folder) in
        locations.filter(|(_, location)| location.starts_with('/') && !location.contains('\n'))
    {
        // The advice for a closed folder then works without another restart.
        if groups.id(GROUP).is_some() {
            let why = "backups on this host can be opened to this group";
            rights.push(Right::new(format!("SupplementaryGroups={GROUP}"), why));
        }
        for group in closed_to_others(root, &folder)
            .into_iter()
            .filter_map(|id| groups.name(id))
            .filter(|group| *group != GROUP)
        {
            let why = format!("this group may read {folder}, the backup {target}");
            rights.push(Right::new(format!("SupplementaryGroups={group}"), why));
        }
    }
    for secret in secrets(config) {
        rights.extend(secret.rights(root));
    }
    rights
}

fn secrets(config: &Config) -> Vec<&SecretFile> {
    let targets = config.targets.values();
    let mut secrets = Vec::from_iter(targets.flat_map(|target| target.source.secrets()));
    secrets.extend(config.pings.iter().map(|pings| &pings.key_file));
    secrets.extend(config.coverage.iter().flat_map(|keys| &keys.kubeconfig));
    secrets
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

/// The group that has the `wanted` rights which others do not have. That of root would open far
/// more than a backup.
fn group_needed(mode: u32, group: u32, wanted: u32) -> Option<u32> {
    let has = |bits: u32| bits & wanted == wanted;
    (!has(mode) && has(mode >> 3) && group != 0).then_some(group)
}

#[cfg(test)]
mod tests {
    use super::*;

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
            assert_eq!(
                group_needed(mode, group, wanted),
                needed,
                "{mode:o} {group} {wanted:o}"
            );
        }
    }
}
