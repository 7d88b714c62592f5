//! The property message: a request to the firmware, which writes its response into the same bytes.
//!
//! Little-endian words of 32 bits (the kernel's `raspberrypi-firmware.h`, the mailbox property
//! interface): total size, status (0 in a request, 0x80000000 success, 0x80000001 error), then
//! tags, then 0. A tag: number, size of its value, 0 (in a response 0x80000000 and the size of the
//! response), value. If a tag is unknown, some versions of the firmware leave it unanswered (bit 31
//! stays 0) and others fail the message; both are handled.

use super::ParseError;
use super::question::{Question, Tag};

/// The tag that carries a text command.
const TEXT: u32 = 0x0003_0080;
/// The size of its value. The readings of the power chip have 910 bytes, and other tools found
/// 1 KiB too small.
const TEXT_BYTES: usize = 4096;
/// The bytes before the first tag, and the bytes of a tag before its value.
const HEADER: usize = 8;
const TAG_HEADER: usize = 12;
const SUCCESS: u32 = 0x8000_0000;
const FAILED: u32 = 0x8000_0001;
const IS_RESPONSE: u32 = 0x8000_0000;

/// An empty value to copy. Optimized for size, the compiler would fill a vector byte by byte, which
/// was most of the child's CPU time.
const ZEROS: [u8; TEXT_BYTES] = [0; TEXT_BYTES];

/// The size of the largest message.
pub(crate) const MAX_BYTES: usize = HEADER + TAG_HEADER + TEXT_BYTES + 4;

/// The message that asks a question.
#[must_use]
pub(crate) fn request(question: Question) -> Vec<u8> {
    request_reusing(Vec::new(), question)
}

/// The same in the memory of an earlier message, to save an allocation.
#[must_use]
pub(crate) fn request_reusing(mut message: Vec<u8>, question: Question) -> Vec<u8> {
    message.clear();
    match question {
        Question::Text(command) => {
            // An error code, the command, and space for the response.
            header(&mut message, TEXT, TEXT_BYTES);
            message.extend([0; 4]);
            let line = command.line();
            message.extend_from_slice(line.as_bytes());
            message.extend_from_slice(ZEROS.get(4 + line.len()..).unwrap_or_default());
        }
        Question::Tag(tag) => {
            let (id, words) = tag.request();
            header(&mut message, id, words.len() * 4);
            words
                .iter()
                .for_each(|word| message.extend(word.to_le_bytes()));
        }
    }
    message.extend([0; 4]);
    message
}

/// Writes everything before the value of the only tag.
fn header(message: &mut Vec<u8>, id: u32, bytes: usize) {
    let total = HEADER + TAG_HEADER + bytes + 4;
    message.reserve_exact(total);
    for word in [length(total), 0, id, length(bytes), 0] {
        message.extend(word.to_le_bytes());
    }
}

/// A message without the zeros at its end.
#[must_use]
pub(crate) fn without_trailing_zeros(message: &[u8]) -> &[u8] {
    // In steps of sixteen bytes, because every text message has 4 KiB.
    let (_, chunks) = message.as_rchunks::<16>();
    let zeros = 16
        * chunks
            .iter()
            .rev()
            .take_while(|chunk| **chunk == [0; 16])
            .count();
    let rest = &message[..message.len() - zeros];
    let end = rest
        .iter()
        .rposition(|byte| *byte != 0)
        .map_or(0, |last| last + 1);
    &rest[..end]
}

/// The text of the response to a command, up to its first NUL. As in `vcgencmd`, the answered size
/// is ignored: the firmware is known to answer wrong ones.
///
/// # Errors
/// `unsupported` if the tag was not answered; `refused` if the status or the text is an error;
/// `malformed`.
pub fn text(message: &[u8]) -> Result<&[u8], ParseError> {
    let (value, _) = value(message, TEXT)?;
    let code = word(value, 0).ok_or_else(|| ParseError::malformed(value))?;
    if code != 0 {
        return Err(ParseError::Refused(format!("error {code:#x}")));
    }
    let text = value.get(4..).unwrap_or_default();
    let end = text
        .iter()
        .position(|byte| *byte == 0)
        .unwrap_or(text.len());
    Ok(text[..end].trim_ascii())
}

/// The number in the response to a tag: the last word of its value.
///
/// # Errors
/// As [`text`]; `malformed` also if the response is for another clock or rail.
pub fn number(message: &[u8], tag: Tag) -> Result<u32, ParseError> {
    let (id, asked) = tag.request();
    let (value, answered) = value(message, id)?;
    let value = value.get(..answered).unwrap_or(value);
    let about = asked.len() - 1;
    if value.len() < asked.len() * 4 || (about == 1 && word(value, 0) != asked.first().copied()) {
        return Err(ParseError::malformed(value));
    }
    word(value, about * 4).ok_or_else(|| ParseError::malformed(value))
}

/// The whole value of the message's only tag, and how many bytes the firmware says it has answered.
fn value(message: &[u8], id: u32) -> Result<(&[u8], usize), ParseError> {
    let malformed = || ParseError::malformed(message);
    match word(message, 4).ok_or_else(malformed)? {
        SUCCESS => {}
        // The firmware did not handle the request.
        0 => return Err(ParseError::Unknown),
        FAILED => return Err(ParseError::Refused(format!("status {FAILED:#x}"))),
        _ => return Err(malformed()),
    }
    let answered = word(message, HEADER + 8).ok_or_else(malformed)?;
    if word(message, HEADER) != Some(id) {
        return Err(malformed());
    }
    if answered & IS_RESPONSE == 0 {
        return Err(ParseError::Unknown);
    }

    let size = |word: u32| usize::try_from(word).map_err(|_| malformed());
    let room = size(word(message, HEADER + 4).ok_or_else(malformed)?)?;
    let value = message.get(HEADER + TAG_HEADER..);
    let value = value.and_then(|rest| rest.get(..room));
    Ok((value.ok_or_else(malformed)?, size(answered & !IS_RESPONSE)?))
}

fn word(bytes: &[u8], at: usize) -> Option<u32> {
    bytes
        .get(at..)?
        .first_chunk()
        .map(|word| u32::from_le_bytes(*word))
}

/// The size of a message as a word, which is always large enough.
fn length(bytes: usize) -> u32 {
    u32::try_from(bytes).unwrap_or(u32::MAX)
}

/// Builds responses of the firmware for recordings and tests.
pub(crate) mod response {
    use super::{
        HEADER, IS_RESPONSE, SUCCESS, TAG_HEADER, TEXT_BYTES, length, request, request_reusing,
    };
    use crate::parse::question::Question;

    /// The response with a text, which is cut if it is too long. It takes the memory of `message`.
    #[must_use]
    pub(crate) fn text(message: Vec<u8>, question: Question, text: &[u8]) -> Vec<u8> {
        let text = &text[..text.len().min(TEXT_BYTES - 5)];
        let mut message = request_reusing(message, question);
        put(&mut message, 4, SUCCESS);
        put(
            &mut message,
            HEADER + 8,
            IS_RESPONSE | length(4 + text.len() + 1),
        );
        put(&mut message, HEADER + TAG_HEADER, 0);
        let value = &mut message[HEADER + TAG_HEADER + 4..HEADER + TAG_HEADER + TEXT_BYTES];
        // Remove the command, which is in the same place.
        let asked = value
            .iter()
            .position(|byte| *byte == 0)
            .unwrap_or(value.len());
        value[..asked].fill(0);
        value[..text.len()].copy_from_slice(text);
        message
    }

    /// The response with words.
    #[must_use]
    pub(crate) fn words(question: Question, words: &[u32]) -> Vec<u8> {
        let mut message = request(question);
        put(&mut message, 4, SUCCESS);
        put(
            &mut message,
            HEADER + 8,
            IS_RESPONSE | length(words.len() * 4),
        );
        for (place, word) in words.iter().enumerate() {
            put(&mut message, HEADER + TAG_HEADER + place * 4, *word);
        }
        message
    }

    /// The response of a firmware that does not know the tag.
    #[must_use]
    pub(crate) fn unanswered(question: Question) -> Vec<u8> {
        let mut message = request(question);
        put(&mut message, 4, SUCCESS);
        message
    }

    fn put(message: &mut [u8], at: usize, word: u32) {
        if let Some(place) = message.get_mut(at..at + 4) {
            place.copy_from_slice(&word.to_le_bytes());
        }
    }
}

#[cfg(test)]
mod tests;
