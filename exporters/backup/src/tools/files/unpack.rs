//! Reads a compressed stream to its end, as `gzip -t` and `zstd -t` do.
//!
//! The formats are those of RFC 1952 and RFC 8878. Both allow several streams in a row.

use std::io::{self, BufRead, BufReader, Read};
use std::time::Duration;

use flate2::bufread::GzDecoder;
use gjallarhorn_service::Timestamp as Clock;
use ruzstd::decoding::StreamingDecoder;
use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};

use crate::dumps::parse::content::Content;

const BUFFER: usize = 64 << 10;
/// zstd keeps so many bytes of content to refer to. Only `--long` and `--ultra` need more.
const WINDOW: u64 = 8 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Gzip,
    Zstd,
}

/// How the reading of a stream has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// At its end, and its checksums are right.
    Whole,
    /// It is cut off or damaged.
    Broken,
    /// It needs too much memory, or a dictionary.
    Unsupported,
    OutOfTime,
}

impl Format {
    /// That of a stream which begins with these bytes.
    pub(super) fn of(start: &[u8]) -> Option<Format> {
        match start {
            [0x1f, 0x8b, ..] => Some(Format::Gzip),
            // pzstd begins with a frame that is skipped.
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => {
                Some(Format::Zstd)
            }
            _ => None,
        }
    }
}

/// Unpacks `file` into `content`, for at most `time`.
///
/// # Errors
/// The file itself cannot be read, which says nothing of its content.
pub(super) fn to_end(
    file: impl Read,
    format: Format,
    time: Duration,
    content: &mut Content,
) -> io::Result<End> {
    let source = Source {
        file,
        error: None,
        limit: Limit {
            began: Clock::now(),
            time,
        },
    };
    let limit = source.limit;
    let mut input = BufReader::with_capacity(BUFFER, source);
    let mut output = Output {
        buffer: vec![0; BUFFER],
        content,
        limit,
    };

    let end = match format {
        Format::Gzip => gzip(&mut input, &mut output),
        Format::Zstd => zstd(&mut input, &mut output),
    };

    match (input.into_inner().error, end) {
        (Some(error), _) => Err(error),
        (None, Ok(end)) => Ok(end),
        (None, Err(_)) if limit.check().is_err() => Ok(End::OutOfTime),
        (None, Err(_)) => Ok(End::Broken),
    }
}

fn gzip(input: &mut impl BufRead, output: &mut Output) -> io::Result<End> {
    while input.fill_buf()?.first() == Some(&0x1f) {
        output.drain(&mut GzDecoder::new(&mut *input))?;
    }
    after_last_stream(input)
}

fn zstd(input: &mut impl BufRead, output: &mut Output) -> io::Result<End> {
    while input.fill_buf()?.first().is_some_and(|byte| *byte != 0) {
        match StreamingDecoder::new_with_max_window_size(&mut *input, WINDOW) {
            Ok(mut frame) => {
                output.drain(&mut frame)?;
                let stored = frame.decoder.get_checksum_from_data();
                if stored.is_some() && stored != frame.decoder.get_calculated_checksum() {
                    return Ok(End::Broken);
                }
            }
            Err(FrameDecoderError::ReadFrameHeaderError(ReadFrameHeaderError::SkipFrame {
                length,
                ..
            })) => {
                let mut skipped = input.take(length.into());
                io::copy(&mut skipped, &mut io::sink())?;
                if skipped.limit() > 0 {
                    return Ok(End::Broken);
                }
            }
            Err(
                FrameDecoderError::WindowSizeTooBig { .. }
                | FrameDecoderError::DictNotProvided { .. },
            ) => return Ok(End::Unsupported),
            Err(error) => return Err(io::Error::other(error)),
        }
    }
    after_last_stream(input)
}

/// bsdtar fills its last block with zeros. Anything else is a stream that has lost its beginning.
fn after_last_stream(input: &mut impl BufRead) -> io::Result<End> {
    for byte in input.bytes() {
        if byte? != 0 {
            return Ok(End::Broken);
        }
    }
    Ok(End::Whole)
}

/// Takes what is unpacked.
struct Output<'c> {
    buffer: Vec<u8>,
    content: &'c mut Content,
    limit: Limit,
}

impl Output<'_> {
    fn drain(&mut self, stream: &mut impl Read) -> io::Result<()> {
        loop {
            match stream.read(&mut self.buffer)? {
                0 => return Ok(()),
                count => self.content.add(&self.buffer[..count]),
            }
            self.limit.check()?;
        }
    }
}

/// It is checked for input and for output: a little of one can be very much of the other.
#[derive(Clone, Copy)]
struct Limit {
    began: Clock,
    time: Duration,
}

impl Limit {
    fn check(self) -> io::Result<()> {
        if self.began.elapsed() >= self.time {
            return Err(io::ErrorKind::TimedOut.into());
        }
        Ok(())
    }
}

/// Keeps the error of a file, which the decoders would report like a fault of its content.
struct Source<R> {
    file: R,
    error: Option<io::Error>,
    limit: Limit,
}

impl<R: Read> Read for Source<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.limit.check()?;
        self.file.read(buffer).map_err(|error| {
            let kind = error.kind();
            self.error = Some(error);
            kind.into()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The head of a stream, and then a bad sector.
    struct BadDisk(&'static [u8]);

    impl Read for BadDisk {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            match self.0.read(buffer)? {
                0 => Err(nix::errno::Errno::EIO.into()),
                count => Ok(count),
            }
        }
    }

    #[test]
    fn neither_a_bad_disk_nor_a_lack_of_time_is_a_broken_stream() {
        for start in [&b"\x1f\x8b\x08"[..], b"\x28\xb5\x2f\xfd"] {
            let format = Format::of(start).unwrap();
            let content = &mut Content::default();
            for (time, end) in [
                (Duration::MAX, End::Broken),
                (Duration::ZERO, End::OutOfTime),
            ] {
                assert_eq!(to_end(start, format, time, content).unwrap(), end);
            }
            let error = to_end(BadDisk(start), format, Duration::MAX, content).unwrap_err();
            assert_eq!(error.raw_os_error(), Some(5));
        }
    }
}
