//! Checks that every file and folder named in a table of ARCHITECTURE.md exists.

use std::path::{Path, PathBuf};

/// A name with one of these endings is a file.
const ENDINGS: &[&str] = &[".rs", ".md", ".yaml", ".sh", ".py", ".toml"];

/// The paths in the tables of `document` that do not exist. `files` are the paths of all files
/// below the root.
#[must_use]
pub fn missing_paths(document: &str, files: &[PathBuf]) -> Vec<String> {
    let rows = document.lines().filter(|line| line.starts_with('|'));
    let names = rows
        .flat_map(|line| line.split('`').skip(1).step_by(2))
        .filter(|name| is_path(name));
    let missing = names.filter(|name| !exists(name.trim_end_matches('/'), files));
    missing
        .map(|name| format!("ARCHITECTURE.md names `{name}`, which does not exist"))
        .collect()
}

fn is_path(name: &str) -> bool {
    let is_file = ENDINGS.iter().any(|ending| name.ends_with(ending));
    (is_file || name.contains('/')) && !name.starts_with('/')
}

/// Whether there is such a file or folder. A path that does not begin with a folder of the root may
/// be anywhere below it.
fn exists(name: &str, files: &[PathBuf]) -> bool {
    let first = name.split('/').next().unwrap_or_default();
    let is_complete = files.iter().any(|file| file.starts_with(first));
    let is_within = |file: &Path| format!("/{}/", file.display()).contains(&format!("/{name}/"));
    files
        .iter()
        .any(|file| file.starts_with(name) || (!is_complete && is_within(file)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn missing(row: &str) -> usize {
        let files = [
            "common/zfs/src/lib.rs",
            "alert-router/daemon/src/targets/mail/mod.rs",
            "README.md",
        ];
        missing_paths(
            &format!("| question | answer |\n{row}\n"),
            &files.map(PathBuf::from),
        )
        .len()
    }

    #[test]
    fn existing_files_and_folders_are_found() {
        assert_eq!(
            missing("| `common/zfs` | `common/zfs/src/lib.rs`, `README.md` |"),
            0
        );
        assert_eq!(
            missing("| mail | `targets/mail/mod.rs`, `targets/` and `Retry-After` of `/metrics` |"),
            0
        );
    }

    #[test]
    fn a_missing_path_is_reported() {
        assert_eq!(
            missing("| `common/zfs/src/gone.rs` | `common/src/lib.rs` |"),
            2
        );
        assert_eq!(
            missing("| mail | `targets/discord/mod.rs`, `mod.r`, `main.rs` |"),
            2
        );
        assert_eq!(missing("No table: `gone.rs`"), 0);
    }
}
