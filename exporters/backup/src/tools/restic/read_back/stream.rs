//! A blob that is fetched and decrypted while it is read. The tree of a folder with large files has
//! more bytes than the exporter may keep.

use std::io::{self, Cursor, Read};
use std::ops::Range;

use super::meter::{Meter, PIECE, Stop};
use crate::tools::restic::parse::{Decryption, Key};

/// The last piece must have all of the authentication code.
const SHORTEST_PIECE: u64 = 64;

pub(super) struct Stream<'a, 's> {
    meter: &'a mut Meter<'s>,
    pack: String,
    /// What was not fetched yet.
    rest: Range<u64>,
    decryption: Decryption<'a>,
    piece: Cursor<Vec<u8>>,
    /// Whether it is what was written; `None` until its end.
    outcome: Option<Result<bool, Stop>>,
}

impl<'a, 's> Stream<'a, 's> {
    pub(super) fn new(
        meter: &'a mut Meter<'s>,
        key: &'a Key,
        pack: String,
        bytes: Range<u64>,
    ) -> Self {
        Stream {
            meter,
            pack,
            rest: bytes,
            decryption: Decryption::new(key),
            piece: Cursor::default(),
            outcome: None,
        }
    }

    /// Fetches what was not read, and compares the authentication code.
    pub(super) fn verify(mut self) -> Result<bool, Stop> {
        loop {
            match self.outcome.take() {
                Some(outcome) => return outcome,
                None => self.fetch(),
            }
        }
    }

    fn fetch(&mut self) {
        let left = self.rest.end - self.rest.start;
        let is_last = left < PIECE + SHORTEST_PIECE;
        let length = if is_last { left } else { PIECE };
        self.piece = Cursor::default();
        match self.meter.get(&self.pack, self.rest.start, length) {
            Ok(Some(mut piece)) => {
                self.rest.start += length;
                let is_good = self.decryption.next(&mut piece, is_last).is_some();
                if is_good {
                    self.piece = Cursor::new(piece);
                }
                if is_last || !is_good {
                    self.outcome = Some(Ok(is_good));
                }
            }
            Ok(None) => self.outcome = Some(Ok(false)),
            Err(stop) => self.outcome = Some(Err(stop)),
        }
    }
}

impl Read for Stream<'_, '_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let length = self.piece.read(buffer)?;
            if length > 0 || buffer.is_empty() || self.outcome.is_some() {
                return Ok(length);
            }
            self.fetch();
        }
    }
}
