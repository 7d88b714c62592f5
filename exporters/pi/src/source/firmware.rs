//! Asks the firmware through the child process. Remembers which device answers and which questions
//! the firmware refuses.
//!
//! Several questions are sent to the child in one exchange, because most of the cost of an exchange
//! is waking the child and the thread that waits for it.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::Mutex;
use std::time::Duration;

use gjallarhorn_service::child::{Bounds, Child, ChildState};
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};
use nix::errno::Errno;

use crate::parse::answer::{Answer, Device, Outcome};
use crate::parse::question::{Command, Question, Tag};
use crate::parse::{ParseError, exchange, message, text};

/// The size limits of an exchange.
const BOUNDS: Bounds = Bounds {
    question: exchange::MAX_QUESTIONS,
    answer: exchange::MAX_ANSWER_BYTES,
};

/// Asks the firmware. Tests replace the child process with a fake.
pub(crate) trait AskFirmware: Send {
    /// Sends the questions and waits at most `deadline`. Returns the answers in the order of the
    /// questions. If the firmware is slow, only the first questions have an answer, but at least
    /// one.
    ///
    /// # Errors
    /// As [`Child::ask`]; `malformed` if the answers cannot be decoded.
    fn exchange(
        &mut self,
        questions: &[Question],
        deadline: Duration,
    ) -> Result<Vec<Answer>, Failure>;

    /// The time of an earlier question that has no answer yet.
    fn busy_since(&mut self) -> Option<Timestamp>;
}

/// The child process that asks the firmware.
#[derive(Debug)]
pub(crate) struct Mailbox {
    child: Child,
}

impl Mailbox {
    /// Starts the child process: the same program with `arguments`, which must make it run
    /// [`super::devices::serve`].
    ///
    /// # Errors
    /// As [`Child::start`].
    pub(crate) fn start(arguments: &[String]) -> Result<Mailbox, Failure> {
        Ok(Mailbox {
            child: Child::start(arguments, BOUNDS)?,
        })
    }
}

impl AskFirmware for Mailbox {
    fn exchange(
        &mut self,
        questions: &[Question],
        deadline: Duration,
    ) -> Result<Vec<Answer>, Failure> {
        let failed = |kind| Failure::new(kind, "ask", "the firmware");
        let packed = exchange::encode_questions(questions)
            .ok_or_else(|| failed(FailureKind::Unsupported))?;
        let bytes = self.child.ask(&packed, deadline)?;
        exchange::decode_answers(&bytes, questions.len())
            .map_err(|error| failed(FailureKind::Malformed).because(error))
    }

    fn busy_since(&mut self) -> Option<Timestamp> {
        match self.child.state() {
            ChildState::Busy(since) => Some(since),
            ChildState::Ready | ChildState::Lost(_) => None,
        }
    }
}

/// The firmware, shared by all polls.
pub(crate) struct Firmware {
    /// Locked during an exchange, at most for its deadline. The firmware answers one question at a
    /// time anyway, and while it hangs the next exchange fails immediately.
    mailbox: Mutex<Box<dyn AskFirmware>>,
    /// The refused questions and the reasons. They are not asked again, because each refusal writes
    /// a line to the kernel's log.
    refused: Mutex<BTreeMap<Question, (FailureKind, String)>>,
    /// The device that answered the last command.
    device: Mutex<Option<Device>>,
    deadline: Duration,
}

impl Firmware {
    /// The firmware that `mailbox` asks. `deadline` is the limit for each exchange.
    #[must_use]
    pub(crate) fn new(mailbox: Box<dyn AskFirmware>, deadline: Duration) -> Firmware {
        Firmware {
            mailbox: Mutex::new(mailbox),
            refused: Mutex::default(),
            device: Mutex::default(),
            deadline,
        }
    }

    /// The firmware's text answer to a command.
    ///
    /// # Errors
    /// `absent` or `denied` if no device can be opened; `refused` or `unsupported` if the firmware
    /// refuses the command, which is then not asked again; `timeout`, `blocked` or `lost` if there
    /// is no answer.
    pub(crate) fn text(&self, command: Command) -> Result<Vec<u8>, Failure> {
        self.ask(&[Question::Text(command)]).text(command)
    }

    /// The firmware's numeric answer to a tag.
    ///
    /// # Errors
    /// As [`Firmware::text`].
    pub(crate) fn number(&self, tag: Tag) -> Result<u32, Failure> {
        self.ask(&[Question::Tag(tag)]).number(tag)
    }

    /// Asks several questions, in one exchange if the firmware answers quickly.
    pub(crate) fn ask(&self, questions: &[Question]) -> Answers<'_> {
        let mut answers = Answers {
            firmware: self,
            answers: Vec::with_capacity(questions.len()),
        };
        answers.ask(questions);
        answers
    }

    /// Whether a question was refused and is not asked again.
    pub(crate) fn has_refused(&self, question: Question) -> bool {
        lock(&self.refused).contains_key(&question)
    }

    /// The time of a question that has exceeded its deadline and has no answer yet.
    pub(crate) fn busy_since(&self) -> Option<Timestamp> {
        lock(&self.mailbox).busy_since()
    }

    /// The device that answered the last command.
    pub(crate) fn device(&self) -> Option<Device> {
        *lock(&self.device)
    }

    /// The names of the refused questions, and the reasons.
    pub(crate) fn refusals(&self) -> Vec<(String, String)> {
        lock(&self.refused)
            .iter()
            .map(|(question, (_, reason))| (question.name(), reason.clone()))
            .collect()
    }

    /// The error of a question that was refused earlier.
    fn refusal(&self, question: Question) -> Option<Failure> {
        let refused = lock(&self.refused);
        let (kind, reason) = refused.get(&question)?;
        Some(Failure::new(*kind, "ask for", question.name()).because(reason.clone()))
    }

    /// Parses an answer, and remembers the question if the firmware refused it.
    fn parse<T>(
        &self,
        question: Question,
        answer: Answer,
        parse: impl FnOnce(&[u8]) -> Result<T, ParseError>,
    ) -> Result<T, Failure> {
        let failed = |kind| Failure::new(kind, "ask for", question.name());
        let (failure, permanent) = match answer.outcome {
            Outcome::Message(message) => match parse(&message) {
                Ok(value) => return Ok(value),
                Err(error) => {
                    let permanent = !matches!(error, ParseError::Malformed(_));
                    (failed(error.kind()).because(error), permanent)
                }
            },
            Outcome::CallFailed(errno) => (
                failed(kind_of_errno(errno)).because(Errno::from_raw(errno)),
                is_permanent(errno),
            ),
            Outcome::OpenFailed(errno) => (open_failure(answer.device, errno), false),
            Outcome::NotAsked(reason) => (failed(FailureKind::Malformed).because(reason), false),
        };
        if permanent {
            lock(&self.refused).insert(question, (failure.kind, chain(&failure)));
        }
        Err(failure)
    }
}

/// The answers to several questions. Each can be taken once.
pub(crate) struct Answers<'f> {
    firmware: &'f Firmware,
    answers: Vec<(Question, Result<Answer, Failure>)>,
}

impl Answers<'_> {
    /// Asks more questions, except those that have an answer or were refused earlier.
    pub(crate) fn ask(&mut self, questions: &[Question]) {
        let mut open = Vec::with_capacity(questions.len());
        for question in questions {
            if self.position(*question).is_some() {
                continue;
            }
            match self.firmware.refusal(*question) {
                Some(refusal) => self.answers.push((*question, Err(refusal))),
                None => open.push(*question),
            }
        }
        let mut left = &open[..];
        while !left.is_empty() {
            let answered = lock(&self.firmware.mailbox).exchange(left, self.firmware.deadline);
            left = self.add(left, answered);
        }
    }

    /// Adds the answers of an exchange. Returns the questions without an answer.
    fn add<'q>(
        &mut self,
        asked: &'q [Question],
        answered: Result<Vec<Answer>, Failure>,
    ) -> &'q [Question] {
        let nothing = || {
            Failure::new(FailureKind::Malformed, "ask", "the firmware")
                .because("there are no answers")
        };
        match answered.and_then(|answers| {
            if answers.is_empty() {
                Err(nothing())
            } else {
                Ok(answers)
            }
        }) {
            Ok(answers) => {
                let count = answers.len().min(asked.len());
                self.answers
                    .extend(asked.iter().copied().zip(answers.into_iter().map(Ok)));
                &asked[count..]
            }
            Err(failure) => {
                // None of the questions has an answer.
                self.answers.extend(
                    asked
                        .iter()
                        .map(|question| (*question, Err(failure.again()))),
                );
                &[]
            }
        }
    }

    /// The text answer to a command.
    ///
    /// # Errors
    /// As [`Firmware::text`].
    pub(crate) fn text(&mut self, command: Command) -> Result<Vec<u8>, Failure> {
        let question = Question::Text(command);
        let answer = self.take(question);
        match &answer {
            Ok(answer) => *lock(&self.firmware.device) = Some(answer.device),
            Err(failure) if matches!(failure.kind, FailureKind::Absent | FailureKind::Denied) => {
                *lock(&self.firmware.device) = None
            }
            // Other errors do not depend on the device.
            Err(_) => {}
        }
        self.firmware.parse(question, answer?, |message| {
            let answer = message::text(message)?;
            text::without_error(answer).map(|_| answer.to_vec())
        })
    }

    /// The numeric answer to a tag.
    ///
    /// # Errors
    /// As [`Firmware::text`].
    pub(crate) fn number(&mut self, tag: Tag) -> Result<u32, Failure> {
        let question = Question::Tag(tag);
        let answer = self.take(question)?;
        self.firmware
            .parse(question, answer, |message| message::number(message, tag))
    }

    fn take(&mut self, question: Question) -> Result<Answer, Failure> {
        let not_asked = || {
            Failure::new(FailureKind::Unsupported, "ask for", question.name())
                .because("it was not asked")
        };
        let index = self.position(question).ok_or_else(not_asked)?;
        let answer = self.answers.swap_remove(index).1?;
        match answer.outcome {
            Outcome::OpenFailed(errno) => Err(open_failure(answer.device, errno)),
            _ => Ok(answer),
        }
    }

    fn position(&self, question: Question) -> Option<usize> {
        self.answers.iter().position(|(one, _)| *one == question)
    }
}

/// The failure for a device that could not be opened.
fn open_failure(device: Device, errno: i32) -> Failure {
    let kind = match Errno::from_raw(errno) {
        Errno::ENOENT | Errno::ENODEV | Errno::ENXIO | Errno::ENOTDIR => FailureKind::Absent,
        Errno::EACCES | Errno::EPERM => FailureKind::Denied,
        Errno::ENOTTY => FailureKind::Unsupported,
        _ => FailureKind::Refused,
    };
    let path = Path::new("/dev").join(device.name());
    Failure {
        kind,
        ..Failure::device(&path, io::Error::from_raw_os_error(errno))
    }
}

/// The kind of failure for a failed system call.
fn kind_of_errno(errno: i32) -> FailureKind {
    match Errno::from_raw(errno) {
        Errno::ENOENT | Errno::ENODEV | Errno::ENXIO => FailureKind::Absent,
        // `/dev/vcio_gencmd` accepts only text commands.
        Errno::EACCES | Errno::EPERM => FailureKind::Denied,
        // The device does not have this call.
        Errno::ENOTTY | Errno::ENOSYS => FailureKind::Unsupported,
        Errno::ETIMEDOUT => FailureKind::Timeout,
        _ => FailureKind::Refused,
    }
}

/// Whether the question would fail again. Each failure writes a line to the kernel's log.
fn is_permanent(errno: i32) -> bool {
    matches!(
        Errno::from_raw(errno),
        Errno::EINVAL | Errno::ENOTTY | Errno::ENOSYS
    )
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;
    use crate::parse::message::response;
    use crate::parse::question::Clock;

    const MEASURED: Tag = Tag::ClockMeasured(Clock::Arm);

    /// Always gives the same answer, and counts the questions.
    struct FixedAnswer(Outcome, Arc<AtomicUsize>);

    impl AskFirmware for FixedAnswer {
        fn exchange(
            &mut self,
            questions: &[Question],
            _deadline: Duration,
        ) -> Result<Vec<Answer>, Failure> {
            self.1.fetch_add(questions.len(), Ordering::Relaxed);
            let answer = Answer {
                device: Device::Vcio,
                outcome: self.0.clone(),
            };
            Ok(questions.iter().map(|_| answer.clone()).collect())
        }

        fn busy_since(&mut self) -> Option<Timestamp> {
            None
        }
    }

    fn firmware(outcome: Outcome) -> (Firmware, Arc<AtomicUsize>) {
        let asked = Arc::new(AtomicUsize::new(0));
        (
            Firmware::new(
                Box::new(FixedAnswer(outcome, Arc::clone(&asked))),
                Duration::from_secs(1),
            ),
            asked,
        )
    }

    /// Asks the same question twice. Returns the failure, and how often the firmware was asked.
    fn twice(outcome: Outcome) -> (FailureKind, usize) {
        let (firmware, asked) = firmware(outcome);
        let kind = firmware.number(MEASURED).unwrap_err().kind;
        assert_eq!(firmware.number(MEASURED).unwrap_err().kind, kind);
        (kind, asked.load(Ordering::Relaxed))
    }

    #[test]
    fn system_errors_become_states_and_refused_questions_are_not_repeated() {
        use FailureKind::{Absent, Denied, Refused, Timeout, Unsupported};
        for (errno, kind, asked) in [
            (Errno::EINVAL, Refused, 1),
            (Errno::ENOTTY, Unsupported, 1),
            (Errno::ENOSYS, Unsupported, 1),
            (Errno::EPERM, Denied, 2),
            (Errno::EACCES, Denied, 2),
            (Errno::ENOENT, Absent, 2),
            (Errno::ETIMEDOUT, Timeout, 2),
            (Errno::EIO, Refused, 2),
        ] {
            assert_eq!(
                twice(Outcome::CallFailed(errno as i32)),
                (kind, asked),
                "{errno}"
            );
        }
        assert_eq!(
            twice(Outcome::OpenFailed(Errno::EACCES as i32)),
            (Denied, 2)
        );
        assert_eq!(twice(Outcome::OpenFailed(Errno::EPERM as i32)), (Denied, 2));
        assert_eq!(
            twice(Outcome::OpenFailed(Errno::ENOENT as i32)),
            (Absent, 2)
        );
        assert_eq!(
            twice(Outcome::Message(response::unanswered(Question::Tag(
                MEASURED
            )))),
            (Unsupported, 1)
        );
        assert_eq!(
            twice(Outcome::Message(vec![1, 2, 3])),
            (FailureKind::Malformed, 2)
        );
    }

    #[test]
    fn a_refused_command_does_not_affect_other_commands() {
        let refusal = response::text(
            Vec::new(),
            Question::Text(Command::PmicReadAdc),
            b"error=1 error_msg=\"Command not registered\"",
        );
        let (firmware, asked) = firmware(Outcome::Message(refusal));
        for _ in 0..3 {
            assert_eq!(
                firmware.text(Command::PmicReadAdc).unwrap_err().kind,
                FailureKind::Unsupported
            );
        }
        assert_eq!(asked.load(Ordering::Relaxed), 1);
        let _ = firmware.text(Command::MeasureTemp);
        assert_eq!(asked.load(Ordering::Relaxed), 2);
        let names: Vec<_> = firmware
            .refusals()
            .into_iter()
            .map(|(name, _)| name)
            .collect();
        assert_eq!(names, ["measure_temp", "pmic_read_adc"]);
    }

    #[test]
    fn the_device_that_answered_is_known() {
        let (firmware, _) = firmware(Outcome::Message(response::text(
            Vec::new(),
            Question::Text(Command::MeasureTemp),
            b"temp=1.0'C",
        )));
        assert_eq!(firmware.device(), None);
        assert_eq!(firmware.text(Command::MeasureTemp).unwrap(), b"temp=1.0'C");
        assert_eq!(firmware.device(), Some(Device::Vcio));
        lock(&firmware.refused).insert(
            Question::Text(Command::ArmFreq),
            (FailureKind::Refused, "as before".into()),
        );
        assert_eq!(
            firmware.text(Command::ArmFreq).unwrap_err().kind,
            FailureKind::Refused
        );
        assert_eq!(
            firmware.device(),
            Some(Device::Vcio),
            "the command was not asked"
        );
    }
}
