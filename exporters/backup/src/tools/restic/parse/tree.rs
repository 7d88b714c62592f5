//! A tree: the entries of one folder in a snapshot (restic's `doc/design.rst`, "Trees and Data").

use std::io::Read;

use serde::{Deserialize, Deserializer, de};

use super::file::{Id, Unreadable};
use super::json::{self, Each, Progress};

/// Bytes in a name as restic writes it. Linux allows 255, and each may take four.
const LONGEST_NAME: usize = 4096;

/// An entry of a folder.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Node {
    /// Its name, which need not be UTF-8.
    #[serde(deserialize_with = "name")]
    pub name: Vec<u8>,
    /// What it is.
    #[serde(rename = "type")]
    pub kind: Kind,
    /// The bytes of a file.
    #[serde(default)]
    pub size: u64,
    /// The chunks of a file.
    pub content: Option<Vec<Id>>,
    /// The tree of a folder.
    pub(crate) subtree: Option<Id>,
}

/// What an entry of a folder is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// A regular file.
    File,
    /// A folder.
    Dir,
    /// A symbolic link. Restic does not follow it.
    Symlink,
    /// A device, a pipe or a socket.
    #[serde(other)]
    Other,
}

/// The tree at the top of a snapshot, from the JSON of the snapshot.
pub(crate) fn root(snapshot: &[u8]) -> Option<Id> {
    #[derive(Deserialize)]
    struct Snapshot {
        tree: Id,
    }
    serde_json::from_slice::<Snapshot>(snapshot)
        .ok()
        .map(|snapshot| snapshot.tree)
}

pub(super) fn read(json: &mut dyn Read, each: &mut dyn FnMut(Node)) -> Result<(), Unreadable> {
    let progress = Progress::default();
    json::read(json, "nodes", &progress, &mut Each(each, &progress))
}

/// A name leads to no other folder: it is looked up on this machine too.
fn name<'de, D: Deserializer<'de>>(input: D) -> Result<Vec<u8>, D::Error> {
    let text = String::deserialize(input)?;
    let name = (text.len() <= LONGEST_NAME)
        .then(|| unquote(&text))
        .flatten();
    name.filter(|name| !matches!(name.as_slice(), b"" | b"." | b"..") && !name.contains(&b'/'))
        .ok_or_else(|| de::Error::custom("expected the name of a file"))
}

/// Undoes Go's `strconv.Quote`, which restic applies to a name before it becomes JSON.
fn unquote(mut text: &str) -> Option<Vec<u8>> {
    let mut name = Vec::with_capacity(text.len());
    while let Some((plain, escape)) = text.split_once('\\') {
        name.extend_from_slice(plain.as_bytes());
        let (letter, rest) = escape.split_at_checked(1)?;
        let (digits, rest) = rest.split_at_checked(match letter {
            "x" => 2,
            "u" => 4,
            "U" => 8,
            _ => 0,
        })?;
        match letter {
            "x" => name.push(u8::from_str_radix(digits, 16).ok()?),
            "u" | "U" => name.extend(
                char::from_u32(u32::from_str_radix(digits, 16).ok()?)?
                    .to_string()
                    .bytes(),
            ),
            _ => name.push(b"\x07\x08\x0c\n\r\t\x0b\\\""["abfnrtv\\\"".find(letter)?]),
        }
        text = rest;
    }
    name.extend_from_slice(text.as_bytes());
    Some(name)
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    fn names(json: &mut dyn Read) -> Result<Vec<Vec<u8>>, Unreadable> {
        let mut names = Vec::new();
        read(json, &mut |node| names.push(node.name)).map(|()| names)
    }

    #[test]
    fn a_name_is_unquoted_and_leads_to_no_other_folder() {
        let of = |name: &str| {
            names(
                &mut serde_json::json!({"nodes": [{"name": name, "type": "file"}]})
                    .to_string()
                    .as_bytes(),
            )
        };
        assert_eq!(
            of(r#"a\"\\\n\xff\u00a0b"#).unwrap(),
            [b"a\"\\\n\xff\xc2\xa0b"]
        );
        for name in [
            "",
            "..",
            "/etc",
            r"a\x2fb",
            r"\x2e\x2e",
            "a\\",
            r"\u12",
            r"\ä",
            &"a".repeat(5000),
        ] {
            assert!(matches!(of(name), Err(Unreadable::Malformed(_))), "{name}");
        }
        assert_eq!(names(&mut &b"{\"nodes\":null}\n"[..]), Ok(Vec::new()));
    }

    #[test]
    fn endless_nesting_ends_at_the_limit() {
        let mut endless = br#"{"nodes":[{"more":"#.chain(io::repeat(b'['));
        assert_eq!(names(&mut endless), Err(Unreadable::Oversized(16 << 20)));
    }
}
