//! The state and the answers of the fake firmware, in files that a test can change at any time:
//!
//! | file                    | content                                                                               |
//! |-------------------------|---------------------------------------------------------------------------------------|
//! | `throttled`             | the active bits 0-3, in hex (`0x5`)                                                   |
//! | `latched/tag`           | the since-boot bits 16-19 of tag 0x00030046; its mask clears them                     |
//! | `latched/text`          | the since-boot bits of `get_throttled`; they stay until the board is restarted        |
//! | `tag/NUMBER`            | the answer to a tag with one word, decimal; NUMBER has eight hex digits               |
//! | `tag/NUMBER.ID`         | the answer to a tag with an id (clock 3: `tag/00030047.3`)                            |
//! | `text/COMMAND`          | the answer to a text command; a space in its name is `_`                              |
//! | `fault`                 | `hang`: no call returns until this changes; `timeout`: ETIMEDOUT after a second, like |
//! |                         | the kernel; `errno N`: this error immediately                                         |
//! | `quiet`                 | if it exists, an unknown tag is not answered; on a board the whole message fails      |
//! | `asked`                 | the log: a line for each tag with device, tag, result, and arguments or command       |
//!
//! That there are two sets of since-boot bits is concluded from logs of real boards, but was not
//! tested on one.

#![expect(
    clippy::disallowed_methods,
    reason = "a test changes these files, and a fault can hang forever"
)]

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::time::Duration;

use crate::device::Kind;
use crate::message::{self, FORBIDDEN, Outcome, TEXT, put, word};

/// The tag of the throttle bits.
const THROTTLED: u32 = 0x0003_0046;
/// How long the kernel waits for the firmware.
const KERNEL_PAUSE: Duration = Duration::from_secs(1);
/// The interval in which the end of a hang is checked.
const PAUSE: Duration = Duration::from_millis(20);
/// `ETIMEDOUT`.
const TIMED_OUT: i32 = 110;
const SINCE_BOOT: u32 = 0xf_0000;
const ACTIVE: u32 = 0xf;
/// The answer to an unknown command, which has the status of a success.
const NOT_REGISTERED: &str = "error=1 error_msg=\"Command not registered\"";

/// The folder with the files.
pub(crate) struct State {
    folder: PathBuf,
}

impl State {
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self { folder }
    }

    /// Answers a message in place; an errno if the call fails.
    pub(crate) fn answer(&self, kind: Kind, bytes: &mut [u8]) -> Result<(), i32> {
        if kind == Kind::Text
            && let Some((number, value)) = message::tags(bytes)
                .into_iter()
                .find(|(number, _)| *number != TEXT)
        {
            self.log(kind, number, &arguments(value), "forbidden");
            return Err(FORBIDDEN);
        }
        self.apply_fault(kind)?;
        message::answer(bytes, |number, value| {
            let question = if number == TEXT {
                command(value)
            } else {
                arguments(value)
            };
            let outcome = self.answer_tag(number, value);
            self.log(kind, number, &question, name(outcome));
            outcome
        })
    }

    /// Applies the fault in the file `fault`.
    fn apply_fault(&self, kind: Kind) -> Result<(), i32> {
        let fault = self.text("fault").unwrap_or_default();
        match fault.split_once(' ') {
            None if fault == "hang" => {
                self.log(kind, 0, "-", "hung");
                while self.text("fault").as_deref() == Some("hang") {
                    std::thread::sleep(PAUSE);
                }
                Ok(())
            }
            None if fault == "timeout" => {
                self.log(kind, 0, "-", "timeout");
                std::thread::sleep(KERNEL_PAUSE);
                Err(TIMED_OUT)
            }
            Some(("errno", number)) => {
                self.log(kind, 0, "-", &fault.replace(' ', "="));
                Err(number.parse().unwrap_or(message::INVALID))
            }
            _ => Ok(()),
        }
    }

    fn answer_tag(&self, number: u32, value: &mut [u8]) -> Outcome {
        let answered = match number {
            TEXT => self.answer_command(value),
            THROTTLED => self.answer_throttled(value),
            _ => self.answer_number(number, value),
        };
        match answered {
            Some(bytes) => Outcome::Answered(bytes),
            None if self.folder.join("quiet").exists() => Outcome::Unanswered,
            None => Outcome::Refused,
        }
    }

    /// Answers a tag with one word, or with an id and a word.
    fn answer_number(&self, number: u32, value: &mut [u8]) -> Option<u32> {
        let id = word(value, 0)?;
        let (file, at) = match value.len() {
            4 => (format!("tag/{number:08x}"), 0),
            _ => (format!("tag/{number:08x}.{id}"), 4),
        };
        let answer = self.text(&file)?.parse().ok()?;
        put(value, at, answer);
        u32::try_from(at + 4).ok()
    }

    /// Answers the tag of the throttle bits. Its value is a mask of since-boot bits, which are
    /// cleared after the answer.
    fn answer_throttled(&self, value: &mut [u8]) -> Option<u32> {
        let mask = word(value, 0)? << 16;
        let since_boot = self.since_boot("tag");
        self.write("latched/tag", since_boot & !mask);
        put(value, 0, since_boot | self.bits("throttled") & ACTIVE);
        Some(4)
    }

    /// Answers a text command: an error code, the text and a zero byte.
    fn answer_command(&self, value: &mut [u8]) -> Option<u32> {
        let asked = command(value);
        let mut answer = self.command_answer(&asked);
        let room = value.len().checked_sub(5)?;
        answer.truncate(room);
        put(value, 0, 0);
        let text = value.get_mut(4..)?;
        text.fill(0);
        text.get_mut(..answer.len())?.copy_from_slice(&answer);
        u32::try_from(answer.len() + 5).ok()
    }

    fn command_answer(&self, asked: &str) -> Vec<u8> {
        let file = self
            .folder
            .join("text")
            .join(asked.replace([' ', '/'], "_"));
        match fs::read(file) {
            Ok(mut bytes) => {
                while bytes.last() == Some(&b'\n') {
                    bytes.pop();
                }
                bytes
            }
            Err(_) if asked == "get_throttled" => format!(
                "throttled={:#x}",
                self.since_boot("text") | self.bits("throttled") & ACTIVE
            )
            .into_bytes(),
            Err(_) => NOT_REGISTERED.into(),
        }
    }

    /// Adds the active bits to a set of since-boot bits, and returns that.
    fn since_boot(&self, set: &str) -> u32 {
        let file = format!("latched/{set}");
        let since_boot = (self.bits(&file) | self.bits("throttled") << 16) & SINCE_BOOT;
        self.write(&file, since_boot);
        since_boot
    }

    fn bits(&self, file: &str) -> u32 {
        let text = self.text(file).unwrap_or_default();
        u32::from_str_radix(text.trim_start_matches("0x"), 16).unwrap_or(0)
    }

    fn text(&self, file: &str) -> Option<String> {
        fs::read_to_string(self.folder.join(file))
            .ok()
            .map(|text| text.trim().to_owned())
    }

    /// Writes bits to a file. A failure is visible in the next answer.
    fn write(&self, file: &str, bits: u32) {
        drop(fs::create_dir_all(self.folder.join("latched")));
        drop(fs::write(self.folder.join(file), format!("{bits:#x}\n")));
    }

    fn log(&self, kind: Kind, number: u32, question: &str, outcome: &str) {
        let line = format!("{} {number:08x} {outcome} {question}\n", kind.name());
        let asked = fs::File::options()
            .create(true)
            .append(true)
            .open(self.folder.join("asked"));
        drop(asked.and_then(|mut file| file.write_all(line.as_bytes())));
    }
}

/// The command in the value of a text tag.
fn command(value: &[u8]) -> String {
    let bytes: Vec<u8> = value
        .iter()
        .skip(4)
        .copied()
        .take_while(|byte| *byte != 0)
        .collect();
    String::from_utf8_lossy(&bytes).trim().to_owned()
}

/// The words in the value of another tag, in hex.
fn arguments(value: &[u8]) -> String {
    let words = (0..value.len() / 4).filter_map(|index| word(value, index * 4));
    words
        .map(|word| format!("{word:x}"))
        .collect::<Vec<_>>()
        .join(",")
}

fn name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Answered(_) => "answered",
        Outcome::Unanswered => "unanswered",
        Outcome::Refused => "refused",
    }
}

#[cfg(test)]
mod tests;
