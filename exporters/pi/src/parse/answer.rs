//! The answers of the child process: the device and the firmware's message or an error. The child
//! does not parse messages.

use super::message::{self, MAX_BYTES};

/// A device of the firmware.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Device {
    /// `/dev/vcio_gencmd`: text commands only. The group video may open it.
    Gencmd,
    /// `/dev/vcio`: all tags, including those that write. On newer systems only root may open it.
    Vcio,
}

impl Device {
    /// The device's name below `/dev`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Device::Gencmd => "vcio_gencmd",
            Device::Vcio => "vcio",
        }
    }
}

/// The result of a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The message with the firmware's answer.
    Message(Vec<u8>),
    /// The device could not be opened; the system's error number.
    OpenFailed(i32),
    /// The system call failed; the system's error number.
    CallFailed(i32),
    /// The question is invalid, or a recording cannot be read; the reason.
    NotAsked(String),
}

/// An answer of the child.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The device that was asked.
    pub device: Device,
    /// The result.
    pub outcome: Outcome,
}

/// The bytes are not a valid answer of the child process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid answer from the child process")]
pub struct InvalidAnswer;

impl Answer {
    /// Appends the encoded answer: the device, the kind of outcome, and its bytes. A message is
    /// encoded as its length (u32, little endian) and its bytes without the zeros at the end, which
    /// are most of the 4 KiB of a text answer.
    pub fn encode(&self, encoded: &mut Vec<u8>) {
        let device = u8::from(self.device == Device::Vcio);
        match &self.outcome {
            Outcome::Message(message) => {
                encoded.extend([device, 0]);
                encoded.extend(
                    u32::try_from(message.len())
                        .unwrap_or(u32::MAX)
                        .to_le_bytes(),
                );
                encoded.extend_from_slice(message::without_trailing_zeros(message));
            }
            Outcome::OpenFailed(errno) => {
                encoded.extend([device, 1]);
                encoded.extend(errno.to_le_bytes());
            }
            Outcome::CallFailed(errno) => {
                encoded.extend([device, 2]);
                encoded.extend(errno.to_le_bytes());
            }
            Outcome::NotAsked(reason) => {
                encoded.extend([device, 3]);
                encoded.extend_from_slice(reason.as_bytes());
            }
        }
    }

    /// Decodes an answer.
    ///
    /// # Errors
    /// The bytes are not a valid answer.
    pub fn decode(bytes: &[u8]) -> Result<Answer, InvalidAnswer> {
        let [device, kind, rest @ ..] = bytes else {
            return Err(InvalidAnswer);
        };
        let device = match device {
            0 => Device::Gencmd,
            1 => Device::Vcio,
            _ => return Err(InvalidAnswer),
        };
        let errno = || {
            <[u8; 4]>::try_from(rest)
                .map(i32::from_le_bytes)
                .map_err(|_| InvalidAnswer)
        };
        let outcome = match kind {
            0 => Outcome::Message(message(rest)?),
            1 => Outcome::OpenFailed(errno()?),
            2 => Outcome::CallFailed(errno()?),
            3 => Outcome::NotAsked(String::from_utf8_lossy(rest).into_owned()),
            _ => return Err(InvalidAnswer),
        };
        Ok(Answer { device, outcome })
    }
}

/// Decodes a message, and appends the zeros that were left out.
fn message(bytes: &[u8]) -> Result<Vec<u8>, InvalidAnswer> {
    let (length, shortened) = bytes.split_first_chunk().ok_or(InvalidAnswer)?;
    let length = usize::try_from(u32::from_le_bytes(*length)).map_err(|_| InvalidAnswer)?;
    if !(shortened.len()..=MAX_BYTES).contains(&length) {
        return Err(InvalidAnswer);
    }
    // `resize` would fill it byte by byte, because this crate is optimized for size.
    let mut message = vec![0; length];
    message[..shortened.len()].copy_from_slice(shortened);
    Ok(message)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::parse::message::response;
    use crate::parse::question::ALL;

    fn encoded(answer: &Answer) -> Vec<u8> {
        let mut encoded = Vec::new();
        answer.encode(&mut encoded);
        encoded
    }

    #[test]
    fn an_answer_is_decoded_as_it_was_encoded() {
        for outcome in [
            Outcome::Message(vec![1, 2, 3]),
            Outcome::Message(vec![]),
            Outcome::Message(vec![0; MAX_BYTES]),
            Outcome::Message(response::text(Vec::new(), ALL[0], b"throttled=0x0")),
            Outcome::OpenFailed(13),
            Outcome::CallFailed(-1),
            Outcome::NotAsked("no such file".into()),
        ] {
            for device in [Device::Gencmd, Device::Vcio] {
                let answer = Answer {
                    device,
                    outcome: outcome.clone(),
                };
                assert_eq!(Answer::decode(&encoded(&answer)), Ok(answer));
            }
        }
        for bytes in [
            &[][..],
            &[0],
            &[2, 0],
            &[0, 4],
            &[0, 1, 1],
            &[0, 0, 0, 0, 0],
            &[0, 0, 1, 0, 0, 0, 7, 7],
        ] {
            assert_eq!(Answer::decode(bytes), Err(InvalidAnswer), "{bytes:?}");
        }
    }

    #[test]
    fn zeros_after_a_text_are_not_encoded() {
        let outcome = Outcome::Message(response::text(Vec::new(), ALL[0], b"throttled=0x0"));
        assert_eq!(
            encoded(&Answer {
                device: Device::Gencmd,
                outcome
            })
            .len(),
            2 + 4 + 8 + 12 + 4 + 13
        );
        let huge = [&[0, 0][..], &u32::MAX.to_le_bytes()].concat();
        assert_eq!(
            Answer::decode(&huge),
            Err(InvalidAnswer),
            "longer than any message"
        );
    }

    proptest! {
        #[test]
        fn any_bytes_are_parsed_or_rejected(bytes: Vec<u8>) {
            let _ = Answer::decode(&bytes);
        }
    }
}
