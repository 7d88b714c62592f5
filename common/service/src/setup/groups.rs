//! The groups of a host, from `/etc/group`.

use std::path::Path;

use crate::bounded;

/// The largest list of groups.
const LIMIT_BYTES: usize = 1024 * 1024;

/// The groups of a host, each with its id.
#[derive(Debug)]
pub struct Groups(Vec<(String, u32)>);

impl Groups {
    /// Those of the host below `root`; none if the file cannot be read.
    #[must_use]
    pub fn read(root: &Path) -> Groups {
        let text = bounded::read_text(&root.join("etc/group"), LIMIT_BYTES).unwrap_or_default();
        let group = |line: &str| {
            let mut parts = line.split(':');
            Some((parts.next()?.to_owned(), parts.nth(1)?.parse().ok()?))
        };
        Groups(text.lines().filter_map(group).collect())
    }

    /// The id of the group with this name.
    #[must_use]
    pub fn id(&self, name: &str) -> Option<u32> {
        self.0
            .iter()
            .find(|(known, _)| known == name)
            .map(|(_, id)| *id)
    }

    /// The name of the group with this id.
    #[must_use]
    pub fn name(&self, id: u32) -> Option<&str> {
        self.0
            .iter()
            .find(|(_, known)| *known == id)
            .map(|(name, _)| name.as_str())
    }
}
