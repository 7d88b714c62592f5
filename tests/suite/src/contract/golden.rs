//! Files in which a test records what real programs did, such as `docs/kubernetes.md`.
//! They need root, so `cargo xtask generate` does not write them.

use std::path::Path;

use anyhow::Result;

use crate::tree;

/// Compares `fresh` with the file in `folder`. With `write`, writes it there first.
///
/// # Errors
/// When a file cannot be written.
pub fn compare(folder: &Path, name: &str, fresh: &str, write: bool) -> Result<Option<String>> {
    let path = folder.join(name);
    if write {
        std::fs::create_dir_all(folder)?;
        std::fs::write(&path, fresh)?;
    }
    let stored = tree::read(&path).unwrap_or_default();
    Ok((stored != fresh).then(|| {
        format!("{name} differs; to see it, run with GJALLARHORN_GOLDEN=write, then git diff")
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_is_found_until_the_file_is_written() {
        let folder = gjallarhorn_rig::place::temporary().unwrap();
        assert!(
            compare(folder.path(), "a.txt", "x", false)
                .unwrap()
                .is_some()
        );
        assert!(
            compare(folder.path(), "a.txt", "x", true)
                .unwrap()
                .is_none()
        );
        assert!(
            compare(folder.path(), "a.txt", "x", false)
                .unwrap()
                .is_none()
        );
        assert!(
            compare(folder.path(), "a.txt", "y", false)
                .unwrap()
                .is_some()
        );
    }
}
