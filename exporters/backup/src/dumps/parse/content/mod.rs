//! Whether the content of a dump is whole: if its beginning names a format that has a closing mark,
//! that mark must be at its end.

mod packed;
mod sql;
pub(crate) mod tar;

use tar::Tar;

/// So many bytes of each end are looked at. The comment of a zip archive may have 64 KiB.
pub(crate) const EDGE: usize = 68 << 10;
/// The error message of a program is shorter.
const MESSAGE: usize = 4096;

/// What the two ends of a content show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ends {
    /// It has the closing mark of its format.
    Closed,
    /// It lacks that mark.
    Cut,
    /// It has no byte, or is a tar archive in which no file has one.
    Empty,
    /// It begins with zeros, as a file does after a power cut.
    Zeros,
    /// It is a few lines of text that are neither armoured nor SQL.
    Message,
    /// Its format has no closing mark that is known.
    Unknown,
}

/// The ends of a stream of any length.
#[derive(Default)]
pub struct Content {
    head: Vec<u8>,
    /// At least the last [`EDGE`] bytes.
    tail: Vec<u8>,
    tar: Tar,
}

impl Content {
    /// Takes the next bytes.
    pub fn add(&mut self, bytes: &[u8]) {
        let room = EDGE - self.head.len();
        self.head.extend_from_slice(&bytes[..room.min(bytes.len())]);

        if self.tail.len() >= 2 * EDGE {
            self.tail.drain(..self.tail.len() - EDGE);
        }
        self.tail.extend_from_slice(bytes);
        self.tar.add(bytes);
    }

    /// Some blocks of 512 bytes are left out.
    pub fn skip(&mut self) {
        self.tail.clear();
        self.tar.lose_place();
    }

    /// Judges what it was given.
    #[must_use]
    pub fn ends(&self) -> Ends {
        let Content { head, tail, tar } = self;
        let is_closed = if tar::begins(head) {
            Some(tar.is_closed(tail))
        } else {
            packed::is_closed(head, tail).or_else(|| sql::is_closed(head, tail))
        };

        match is_closed {
            Some(false) => Ends::Cut,
            _ if tar.is_nothing() => Ends::Empty,
            Some(true) => Ends::Closed,
            None if head.starts_with(&[0; 16]) => Ends::Zeros,
            None if is_message(head) => Ends::Message,
            None => Ends::Unknown,
        }
    }
}

/// Base64 has no spaces, and the armour of OpenPGP and age has them only in its frame.
fn is_message(head: &[u8]) -> bool {
    let is_text = head.len() < MESSAGE && !head.contains(&0) && str::from_utf8(head).is_ok();
    let is_armoured = head.starts_with(b"-----BEGIN ") || !head.contains(&b' ');
    is_text && !is_armoured && !sql::has_sql(head)
}
