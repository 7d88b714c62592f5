//! `own-state`: gives the state directory to the user of a pod. The kubelet creates a directory of
//! the node for root, and the image has no `chown`.

use std::fs;
use std::io;
use std::os::unix::fs::{MetadataExt as _, lchown};
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result};

/// Gives `state` to the user and the group with this id.
pub(super) fn run(state: &Path, id: u32) -> Result<ExitCode> {
    let failed = || format!("give {} to the user {id}", state.display());
    let owner = fs::metadata(state).with_context(failed)?.uid();
    if owner != id {
        give(state, owner, id).with_context(failed)?;
    }
    Ok(ExitCode::SUCCESS)
}

/// The service of a Debian package may have left files. Links are not followed.
fn give(path: &Path, from: u32, to: u32) -> io::Result<()> {
    let metadata = fs::symlink_metadata(path)?;
    // A backup job records its runs as its own user.
    if metadata.uid() != from {
        return Ok(());
    }
    if metadata.is_dir() {
        for entry in fs::read_dir(path)? {
            give(&entry?.path(), from, to)?;
        }
    }
    // The directory comes last, so that the next start completes an interrupted run.
    lchown(path, Some(to), Some(to))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    #[ignore = "needs root"]
    fn only_the_files_of_the_last_owner_change_hands() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let path = |name: &str| folder.path().join(name);
        fs::create_dir_all(path("state/runs/shop"))?;
        fs::write(path("state/zfs.yaml"), "")?;
        fs::create_dir(path("outside"))?;
        symlink(path("outside"), path("state/link"))?;
        lchown(path("state/runs/shop"), Some(105), None)?;

        run(&path("state"), 65534)?;
        let owners = [
            "state",
            "state/zfs.yaml",
            "state/runs",
            "state/runs/shop",
            "outside",
        ]
        .map(|name| fs::metadata(path(name)).unwrap().uid());
        assert_eq!(owners, [65534, 65534, 65534, 105, 0]);
        Ok(())
    }
}
