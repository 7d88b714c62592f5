//! The patterns with which a backup program leaves out files.

/// What a backup is known to leave out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excludes {
    /// As they were given to the program.
    pub patterns: Vec<String>,
}

impl Excludes {
    /// Whether the folder `path` is left out of a backup of the folder `root`, which is `path` or above it. Also if all that is in
    /// it is left out. `None` if that cannot be told.
    #[must_use]
    pub fn leave_out(&self, _root: &str, _path: &str) -> Option<bool> {
        self.patterns.is_empty().then_some(false)
    }
}
