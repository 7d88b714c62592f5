//! Which snapshots belong together: those with the same host, paths or tags, as `restic --group-by`
//! has it.

use std::fmt;
use std::str::FromStr;

use schemars::JsonSchema;
use serde::Deserialize;
use sha2::{Digest as _, Sha256};

/// Longer names are cut: they are labels, and are read on a phone.
const LONGEST_NAME: usize = 60;

/// What the snapshots of a group have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct GroupBy {
    /// The host.
    pub host: bool,
    /// All paths.
    pub paths: bool,
    /// All tags.
    pub(crate) tags: bool,
}

/// Snapshots that belong together, by what they have in common.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Group {
    /// `None` if any host belongs to it.
    host: Option<String>,
    /// Sorted. Empty if any paths belong to it.
    paths: Vec<String>,
    /// Sorted. `None` if any tags belong to it.
    tags: Option<Vec<String>>,
}

impl GroupBy {
    /// What restic does without the option.
    pub const USUAL: GroupBy = GroupBy {
        host: true,
        paths: true,
        tags: false,
    };

    /// Every value.
    pub fn all() -> impl Iterator<Item = GroupBy> {
        (0..8).map(|bits| GroupBy {
            host: bits & 1 != 0,
            paths: bits & 2 != 0,
            tags: bits & 4 != 0,
        })
    }

    /// The group of a snapshot. Paths and tags must be sorted.
    #[must_use]
    pub fn group(self, host: &str, paths: &[String], tags: &[String]) -> Group {
        Group {
            host: self.host.then(|| host.to_owned()),
            paths: if self.paths {
                paths.to_vec()
            } else {
                Vec::new()
            },
            tags: self.tags.then(|| tags.to_vec()),
        }
    }
}

/// The words are those of restic's `splitSnapshotGroupBy`.
impl FromStr for GroupBy {
    type Err = String;

    fn from_str(text: &str) -> Result<GroupBy, String> {
        let mut by = GroupBy {
            host: false,
            paths: false,
            tags: false,
        };
        for word in text.split(',').map(str::trim) {
            match word {
                "host" | "hosts" => by.host = true,
                "path" | "paths" => by.paths = true,
                "tag" | "tags" => by.tags = true,
                "" => {}
                _ => {
                    return Err(format!(
                        "cannot group by `{word}` (known here: `host`, `paths`, `tags`, several as in `host,paths`, or \"\" for one item)"
                    ));
                }
            }
        }
        Ok(by)
    }
}

impl TryFrom<String> for GroupBy {
    type Error = String;

    fn try_from(text: String) -> Result<GroupBy, String> {
        text.parse()
    }
}

impl fmt::Display for GroupBy {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = [
            (self.host, "host"),
            (self.paths, "paths"),
            (self.tags, "tags"),
        ];
        let words: Vec<&str> = words
            .into_iter()
            .filter_map(|(is_used, word)| is_used.then_some(word))
            .collect();
        out.write_str(&words.join(","))
    }
}

impl Group {
    /// The host; empty if any belongs to it.
    #[must_use]
    pub fn host(&self) -> &str {
        self.host.as_deref().unwrap_or_default()
    }

    /// The paths, sorted; none if any belong to it.
    #[must_use]
    pub fn paths(&self) -> &[String] {
        &self.paths
    }

    /// Whether the groups differ only in their paths, and each path of `other` is one of this group
    /// or below one.
    #[must_use]
    pub fn covers(&self, other: &Group) -> bool {
        let is_covered = |path: &String| root_of(path, &self.paths).is_some();
        self.host == other.host
            && self.tags == other.tags
            && !other.paths.is_empty()
            && other.paths.iter().all(is_covered)
    }
}

/// The longest of the sorted `roots` that is `path` or above it. Snapshots of Windows have
/// backslashes.
pub(crate) fn root_of<'a>(path: &str, roots: &'a [String]) -> Option<&'a str> {
    let above = path
        .rmatch_indices(['/', '\\'])
        .flat_map(|(at, _)| [&path[..=at], &path[..at]]);
    let find = |wanted: &str| {
        roots
            .binary_search_by(|root| root.as_str().cmp(wanted))
            .ok()
    };
    std::iter::once(path)
        .chain(above)
        .find_map(find)
        .map(|found| roots[found].as_str())
}

/// `odin:/home,/srv (nightly)`. If that is too long, or could also mean another group, a short hash
/// of the group stands at its end.
impl fmt::Display for Group {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (host, paths) = (self.host(), &self.paths);
        let colon = if self.host.is_some() && !paths.is_empty() {
            ":"
        } else {
            ""
        };
        let mut name = format!("{host}{colon}{}", paths.join(","));
        // Names are stored and are labels, so this text must stay as it is.
        let mut whole = format!("Group {{ host: {host:?}, paths: {paths:?} }}");
        if let Some(tags) = &self.tags {
            let list = if tags.is_empty() {
                "no tags".to_owned()
            } else {
                tags.join(",")
            };
            name = format!("{name}{}({list})", if name.is_empty() { "" } else { " " });
            whole = format!("{whole} {tags:?}");
        }
        let is_unclear = host.contains([':', '…'])
            || paths.iter().any(|path| path.contains([',', '…']))
            || self.tags.iter().flatten().any(|tag| {
                tag.contains([',', '…', '(']) || ["", "no tags"].contains(&tag.as_str())
            });
        if name.len() <= LONGEST_NAME && !is_unclear {
            return out.write_str(&name);
        }
        let [a, b, c, d, ..] = <[u8; 32]>::from(Sha256::digest(whole));
        let cut = &name[..name.floor_char_boundary(LONGEST_NAME)];
        write!(out, "{cut}… {a:02x}{b:02x}{c:02x}{d:02x}")
    }
}
