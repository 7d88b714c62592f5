//! A recorded firmware: a folder in place of a device, with a file for the answer to each question.
//!
//! The file has the name of the question ([`Question::name`]). It contains the text of the answer,
//! or the words of a tag's value (`3 600117184`, decimal or 0x). It can also contain `errno N` (the
//! system call fails) or `unanswered`. A question without a file is unknown to the firmware, which
//! answers a command with an error and fails the message of a tag. With `errno N` in the file
//! `open`, the device cannot be opened. A FIFO in place of a file is a firmware that hangs.

use std::path::{Path, PathBuf};

use gjallarhorn_service::bounded;
use gjallarhorn_service::failure::chain;
use nix::errno::Errno;

use crate::parse::answer::Outcome;
use crate::parse::message::{MAX_BYTES, response};
use crate::parse::question::Question;

/// The firmware's answer to an unknown command.
const NOT_REGISTERED: &str = "error=1 error_msg=\"Command not registered\"";

/// A recording.
#[derive(Debug)]
pub(super) struct Recording {
    folder: PathBuf,
}

impl Recording {
    /// The recording in `folder`.
    ///
    /// # Errors
    /// The recorded error number if the device cannot be opened.
    pub(super) fn open(folder: &Path) -> Result<Recording, i32> {
        let text = bounded::read_text(&folder.join("open"), MAX_BYTES).ok();
        text.as_deref().and_then(errno).map_or_else(
            || {
                Ok(Recording {
                    folder: folder.to_owned(),
                })
            },
            Err,
        )
    }

    /// The recorded answer. `memory` is an earlier message whose memory is reused.
    pub(super) fn answer(&self, question: Question, memory: Vec<u8>) -> Outcome {
        match bounded::read(&self.folder.join(question.name()), MAX_BYTES) {
            Ok(bytes) => outcome(question, &bytes, memory),
            Err(failure) if failure.is_absent() => unknown(question, memory),
            Err(failure) => Outcome::NotAsked(chain(&failure)),
        }
    }
}

fn outcome(question: Question, bytes: &[u8], memory: Vec<u8>) -> Outcome {
    let text = String::from_utf8_lossy(bytes);
    if let Some(errno) = errno(&text) {
        return Outcome::CallFailed(errno);
    }
    if text.trim() == "unanswered" {
        return Outcome::Message(response::unanswered(question));
    }
    match question {
        Question::Text(_) => Outcome::Message(response::text(memory, question, bytes)),
        Question::Tag(_) => words(&text).map_or_else(
            || {
                Outcome::NotAsked(format!(
                    "the recording of {} has no numbers",
                    question.name()
                ))
            },
            |words| Outcome::Message(response::words(question, &words)),
        ),
    }
}

fn unknown(question: Question, memory: Vec<u8>) -> Outcome {
    match question {
        Question::Text(_) => {
            Outcome::Message(response::text(memory, question, NOT_REGISTERED.as_bytes()))
        }
        Question::Tag(_) => Outcome::CallFailed(Errno::EINVAL as i32),
    }
}

fn errno(text: &str) -> Option<i32> {
    text.trim().strip_prefix("errno ")?.parse().ok()
}

fn words(text: &str) -> Option<Vec<u32>> {
    let word = |word: &str| match word.strip_prefix("0x") {
        Some(digits) => u32::from_str_radix(digits, 16).ok(),
        None => word.parse().ok(),
    };
    let words: Option<Vec<u32>> = text.split_whitespace().map(word).collect();
    words.filter(|words| (1..=2).contains(&words.len()))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::parse::message;
    use crate::parse::question::{Clock, Command, Tag};

    const TEMP: Question = Question::Text(Command::MeasureTemp);
    const MEASURED: Tag = Tag::ClockMeasured(Clock::Arm);

    fn content(question: Question, bytes: &[u8]) -> Outcome {
        outcome(question, bytes, Vec::new())
    }

    fn answer(recording: &Recording) -> String {
        match recording.answer(TEMP, Vec::new()) {
            Outcome::Message(answer) => {
                String::from_utf8(message::text(&answer).unwrap().to_vec()).unwrap()
            }
            other => format!("{other:?}"),
        }
    }

    /// The file can be rewritten, replaced by a rename, or removed.
    #[test]
    fn a_changed_recording_is_read_again() {
        let folder = tempfile::tempdir().unwrap();
        let (path, other) = (folder.path().join(TEMP.name()), folder.path().join("other"));
        let recording = Recording::open(folder.path()).unwrap();
        assert!(answer(&recording).contains("not registered"));
        fs::write(&path, "temp=1.0'C").unwrap();
        assert_eq!(answer(&recording), "temp=1.0'C");
        fs::write(&path, "temp=22.0'C").unwrap();
        assert_eq!(answer(&recording), "temp=22.0'C");
        fs::write(&other, "temp=3.0'C").unwrap();
        fs::rename(&other, &path).unwrap();
        assert_eq!(answer(&recording), "temp=3.0'C");
        fs::remove_file(&path).unwrap();
        assert!(answer(&recording).contains("not registered"));
        fs::create_dir(&path).unwrap();
        assert!(answer(&recording).starts_with("NotAsked"));
    }

    #[test]
    fn a_file_larger_than_a_message_is_no_answer() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join(TEMP.name()), vec![b'x'; MAX_BYTES + 1]).unwrap();
        let recording = Recording::open(folder.path()).unwrap();
        assert!(answer(&recording).starts_with("NotAsked"));
    }

    #[test]
    fn a_recording_answers_like_the_firmware() {
        let Outcome::Message(answer) = content(TEMP, b"temp=48.2'C\n") else {
            panic!("a text has an answer")
        };
        assert_eq!(message::text(&answer), Ok(&b"temp=48.2'C"[..]));
        let Outcome::Message(answer) = content(Question::Tag(MEASURED), b"3 0x10\n") else {
            panic!("words have an answer")
        };
        assert_eq!(message::number(&answer, MEASURED), Ok(16));
        assert_eq!(content(TEMP, b"errno 110\n"), Outcome::CallFailed(110));
        assert_eq!(
            content(Question::Tag(MEASURED), b"unanswered"),
            Outcome::Message(response::unanswered(Question::Tag(MEASURED)))
        );
        assert!(matches!(
            content(Question::Tag(MEASURED), b"three"),
            Outcome::NotAsked(_)
        ));
        assert_eq!(
            unknown(Question::Tag(MEASURED), Vec::new()),
            Outcome::CallFailed(22)
        );
    }
}
