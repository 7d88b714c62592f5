//! The child process: opens the firmware's devices and asks the questions.
//!
//! Text commands are sent to `/dev/vcio_gencmd`, which accepts nothing else and belongs to the
//! group video. If it does not exist or cannot be opened, they are sent to `/dev/vcio`. Property
//! tags are sent to `/dev/vcio` only. A device is opened for reading when it is first needed, and
//! stays open.

use std::fs::{self, File, OpenOptions};
use std::io;
use std::os::unix::fs::FileTypeExt as _;
use std::path::{Path, PathBuf};

use gjallarhorn_service::{Failure, Timestamp, child};
use nix::errno::Errno;

use super::mailbox;
use super::recorded::Recording;
use crate::parse::answer::{Answer, Device, Outcome};
use crate::parse::exchange::{self, MAX_EXCHANGE_TIME};
use crate::parse::message;
use crate::parse::question::Question;

/// Runs the child process: answers questions with the devices in `folder` until the exporter ends.
/// `lock` prevents a second child from asking while this one hangs in the kernel.
///
/// # Errors
/// As [`child::serve`].
pub(crate) fn serve(folder: &Path, lock: Option<&Path>) -> Result<(), Failure> {
    let mut devices = Devices::new(folder);
    child::serve(lock, |questions, memory| {
        // A single question has no time limit.
        let begun = (questions.len() > 1).then(Timestamp::now);
        devices.answers(questions, memory, || {
            begun.is_some_and(|begun| begun.elapsed() >= MAX_EXCHANGE_TIME)
        })
    })
}

/// The devices in a folder.
#[derive(Debug)]
pub(crate) struct Devices {
    folder: PathBuf,
    gencmd: State,
    vcio: State,
    /// The memory of the last message.
    memory: Vec<u8>,
}

/// The state of a device.
#[derive(Debug, Default)]
enum State {
    #[default]
    Untried,
    Opened(Opened),
    /// It could not be opened; the system's error number. It is not tried again in the same
    /// exchange.
    OpenFailed(i32),
}

#[derive(Debug)]
enum Opened {
    Device(File),
    Recording(Recording),
}

impl Devices {
    /// The devices in `folder` (`/dev`), not yet opened.
    #[must_use]
    pub(crate) fn new(folder: &Path) -> Devices {
        let (gencmd, vcio) = (State::default(), State::default());
        Devices {
            folder: folder.to_owned(),
            gencmd,
            vcio,
            memory: Vec::new(),
        }
    }

    /// Answers the questions of one exchange ([`exchange`]) in order, the first always and the
    /// others until `out_of_time` returns true. Reuses the memory of `packed`. Blocks as long as
    /// the firmware does.
    pub(crate) fn answers(
        &mut self,
        questions: &[u8],
        mut packed: Vec<u8>,
        out_of_time: impl Fn() -> bool,
    ) -> Vec<u8> {
        packed.clear();
        for state in [&mut self.gencmd, &mut self.vcio] {
            if let State::OpenFailed(_) = state {
                *state = State::Untried;
            }
        }
        for (index, question) in questions.iter().enumerate() {
            if index > 0 && out_of_time() {
                break;
            }
            let answer = self.answer(*question);
            exchange::push_answer(&answer, &mut packed);
            if let Outcome::Message(message) = answer.outcome {
                self.memory = message;
            }
        }
        packed
    }

    fn answer(&mut self, question: u8) -> Answer {
        match Question::from_byte(question) {
            Some(question) => self.ask(question),
            None => Answer {
                device: Device::Gencmd,
                outcome: Outcome::NotAsked("unknown question".into()),
            },
        }
    }

    fn ask(&mut self, question: Question) -> Answer {
        if matches!(question, Question::Tag(_)) {
            return self.ask_device(Device::Vcio, question);
        }
        let first = self.ask_device(Device::Gencmd, question);
        match first.outcome {
            Outcome::OpenFailed(one) => {
                let second = self.ask_device(Device::Vcio, question);
                match second.outcome {
                    // If neither can be opened, the error of an existing device is more useful.
                    Outcome::OpenFailed(other) if is_there(one) || !is_there(other) => first,
                    _ => second,
                }
            }
            _ => first,
        }
    }

    fn ask_device(&mut self, device: Device, question: Question) -> Answer {
        let state = match device {
            Device::Gencmd => &mut self.gencmd,
            Device::Vcio => &mut self.vcio,
        };
        let opened = match std::mem::take(state) {
            State::Untried => open(&self.folder.join(device.name())),
            State::Opened(opened) => Ok(opened),
            State::OpenFailed(errno) => Err(errno),
        };
        let opened = match opened {
            Ok(opened) => opened,
            Err(errno) => {
                *state = State::OpenFailed(errno);
                return Answer {
                    device,
                    outcome: Outcome::OpenFailed(errno),
                };
            }
        };
        let outcome = opened.ask(question, std::mem::take(&mut self.memory));
        // After its driver was reloaded, the device must be opened again.
        if !matches!(outcome, Outcome::CallFailed(errno) if is_gone(errno)) {
            *state = State::Opened(opened);
        }
        Answer { device, outcome }
    }
}

impl Opened {
    /// Asks a question. `memory` is an earlier message whose memory is reused.
    fn ask(&self, question: Question, memory: Vec<u8>) -> Outcome {
        match self {
            Opened::Recording(recording) => recording.answer(question, memory),
            Opened::Device(device) => {
                let mut message = message::request_reusing(memory, question);
                match mailbox::exchange(device, &mut message) {
                    Ok(()) => Outcome::Message(message),
                    Err(errno) => Outcome::CallFailed(errno),
                }
            }
        }
    }
}

/// Opens a device for reading, or a recording if the path is a folder.
///
/// # Errors
/// The system's error number.
fn open(path: &Path) -> Result<Opened, i32> {
    let number = |error: io::Error| error.raw_os_error().unwrap_or(Errno::EIO as i32);
    let kind = fs::metadata(path).map_err(number)?.file_type();
    if kind.is_dir() {
        return Recording::open(path).map(Opened::Recording);
    }
    if !kind.is_char_device() {
        return Err(Errno::ENOTTY as i32);
    }
    OpenOptions::new()
        .read(true)
        .open(path)
        .map(Opened::Device)
        .map_err(number)
}

fn is_there(errno: i32) -> bool {
    !is_gone(errno)
}

fn is_gone(errno: i32) -> bool {
    matches!(
        Errno::from_raw(errno),
        Errno::ENOENT | Errno::ENODEV | Errno::ENXIO | Errno::EBADF | Errno::ENOTDIR
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::question::{Command, Tag};

    const THROTTLED: Question = Question::Text(Command::GetThrottled);
    const BUILD: Question = Question::Tag(Tag::FirmwareBuild);

    fn machine(files: &[(&str, &str)]) -> tempfile::TempDir {
        let root = tempfile::tempdir().unwrap();
        for (path, content) in files {
            let path = root.path().join("dev").join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, content).unwrap();
        }
        root
    }

    fn ask(files: &[(&str, &str)], question: Question) -> (Device, Outcome) {
        let root = machine(files);
        let answer = Devices::new(&root.path().join("dev")).ask(question);
        (answer.device, answer.outcome)
    }

    #[test]
    fn text_commands_use_vcio_gencmd_if_it_can_be_opened() {
        let vcio = ("vcio/get_throttled", "throttled=0x1");
        let gencmd = ("vcio_gencmd/get_throttled", "throttled=0x2");
        assert_eq!(ask(&[vcio, gencmd], THROTTLED).0, Device::Gencmd);
        assert_eq!(ask(&[vcio], THROTTLED).0, Device::Vcio);
        let (device, outcome) = ask(&[vcio, ("vcio_gencmd/open", "errno 13")], THROTTLED);
        assert!(device == Device::Vcio && matches!(outcome, Outcome::Message(_)));
    }

    #[test]
    fn the_error_of_an_existing_device_is_reported() {
        let denied = Outcome::OpenFailed(13);
        assert_eq!(
            ask(&[("vcio_gencmd/open", "errno 13")], THROTTLED),
            (Device::Gencmd, denied.clone())
        );
        assert_eq!(
            ask(&[("vcio/open", "errno 13")], THROTTLED),
            (Device::Vcio, denied.clone())
        );
        let both = [("vcio/open", "errno 13"), ("vcio_gencmd/open", "errno 13")];
        assert_eq!(ask(&both, THROTTLED), (Device::Gencmd, denied));
        assert_eq!(
            ask(&[], THROTTLED),
            (Device::Gencmd, Outcome::OpenFailed(2))
        );
    }

    #[test]
    fn tags_use_vcio_only() {
        assert_eq!(
            ask(&[("vcio_gencmd/00000001", "5")], BUILD),
            (Device::Vcio, Outcome::OpenFailed(2))
        );
        assert_eq!(
            ask(&[("vcio/other", "")], BUILD),
            (Device::Vcio, Outcome::CallFailed(22))
        );
    }

    #[test]
    fn a_file_that_is_not_a_device_is_not_opened() {
        assert_eq!(
            ask(&[("vcio", "a file")], BUILD).1,
            Outcome::OpenFailed(Errno::ENOTTY as i32)
        );
        let other = Devices::new(Path::new("/nowhere")).answer(200);
        assert!(matches!(other.outcome, Outcome::NotAsked(_)));
    }

    /// The answers of one exchange.
    fn ask_all(devices: &mut Devices, questions: &[Question], out_of_time: bool) -> Vec<Answer> {
        let asked = exchange::encode_questions(questions).unwrap();
        exchange::decode_answers(
            &devices.answers(&asked, Vec::new(), || out_of_time),
            questions.len(),
        )
        .unwrap()
    }

    #[test]
    fn an_exchange_has_the_same_answers_as_single_questions() {
        let root = machine(&[
            ("vcio/get_throttled", "throttled=0x1"),
            ("vcio/00000001", "5"),
        ]);
        let mut devices = Devices::new(&root.path().join("dev"));
        let all = [THROTTLED, BUILD, Question::Tag(Tag::Temperature), THROTTLED];
        let alone: Vec<Answer> = all.iter().map(|one| devices.ask(*one)).collect();
        assert_eq!(ask_all(&mut devices, &all, false), alone);
        assert_eq!(
            ask_all(&mut devices, &all, true),
            alone[..1],
            "the first question is answered even when the time is over"
        );
    }

    #[test]
    fn a_closed_device_is_tried_once_in_an_exchange() {
        let root = machine(&[("vcio/open", "errno 13")]);
        let mut devices = Devices::new(&root.path().join("dev"));
        let closed = |answer: &Answer| answer.outcome == Outcome::OpenFailed(13);
        assert!(ask_all(&mut devices, &[BUILD], false).iter().all(closed));
        fs::remove_file(root.path().join("dev/vcio/open")).unwrap();
        assert_eq!(
            devices.ask(BUILD).outcome,
            Outcome::OpenFailed(13),
            "still the same exchange"
        );
        assert!(
            !ask_all(&mut devices, &[BUILD], false).iter().any(closed),
            "the next one tries again"
        );
    }

    #[test]
    fn another_device_gives_an_error() {
        let root = tempfile::tempdir().unwrap();
        fs::create_dir(root.path().join("dev")).unwrap();
        std::os::unix::fs::symlink("/dev/null", root.path().join("dev/vcio_gencmd")).unwrap();
        let answer = Devices::new(&root.path().join("dev")).ask(THROTTLED);
        assert_eq!(answer.outcome, Outcome::CallFailed(Errno::ENOTTY as i32));
    }
}
