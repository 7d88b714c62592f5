//! The two folders of the program: the root of the machine that it reads, and the state folder.

use std::path::{Path, PathBuf};

/// The state folder, unless a flag or systemd names another one.
const DEFAULT_STATE: &str = "/var/lib/gjallarhorn";

/// The folders that the roles get.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Paths {
    /// The root of the machine to read: `/`, or a recording.
    pub(crate) root: PathBuf,
    /// The folder for data that is kept over a restart. It may not exist, and may not be writable.
    pub(crate) state: PathBuf,
}

impl Paths {
    /// The state folder is that of the flag, otherwise the first one in systemd's `STATE_DIRECTORY`
    /// (a list with colons), otherwise the default.
    pub(crate) fn new(root: &Path, flag: Option<&Path>, systemd: Option<&str>) -> Paths {
        let given = systemd
            .and_then(|list| list.split(':').next())
            .filter(|folder| !folder.is_empty());
        let state = flag
            .map(Path::to_owned)
            .or_else(|| given.map(PathBuf::from));
        Paths {
            root: root.to_owned(),
            state: state.unwrap_or_else(|| PathBuf::from(DEFAULT_STATE)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_state_folder_is_that_of_the_flag_then_of_systemd_then_the_default() {
        let state = |flag: Option<&str>, systemd| {
            Paths::new(Path::new("/"), flag.map(Path::new), systemd).state
        };
        assert_eq!(state(Some("/a"), Some("/b")), Path::new("/a"));
        assert_eq!(state(None, Some("/b:/c")), Path::new("/b"));
        assert_eq!(state(None, Some("")), Path::new(DEFAULT_STATE));
        assert_eq!(state(None, None), Path::new(DEFAULT_STATE));
    }
}
