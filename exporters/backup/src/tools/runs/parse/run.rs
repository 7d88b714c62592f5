//! The record of one run of a job: lines of `key: value`. The first lines are written when the run
//! starts, the others are appended when it ends. A line without its end, as a power cut leaves it,
//! does not count.

use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_metrics::label_values;
use jiff::Timestamp;

use super::exit_code;
use crate::model::Outcome;

label_values! {
    /// What a run did.
    pub enum Event {
        /// It made a backup.
        Backup = "backup",
        /// It verified the stored data, or restored some of it as a test.
        Verify = "verify",
    }
}

/// One run of a job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// What it did.
    pub event: Event,
    /// When it started, if that was reported.
    pub started: Option<Timestamp>,
    /// The program whose exit code it ended with; empty if it is not known.
    pub program: String,
    /// Who reports its end.
    pub(crate) reporter: Reporter,
    /// How it ended, if it did.
    pub end: Option<End>,
}

/// Who reports the end of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reporter {
    /// The process that started the job, and holds a lock on the record until the job has ended.
    Wrapper,
    /// Pings, with the id that the job chose for the run; empty if it chose none.
    Pings(String),
}

/// The end of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct End {
    /// When it ended.
    pub(crate) at: Timestamp,
    /// How long it took, by a clock that nobody sets.
    pub(crate) took: Option<Duration>,
    /// The exit code of its program, if there was one.
    pub exit_code: Option<i32>,
    /// What that means.
    pub(crate) outcome: Outcome,
}

impl Run {
    /// Reads a record. `None` if it is none.
    #[must_use]
    pub fn parse(text: &str) -> Option<Run> {
        let complete = text.rfind('\n').map_or("", |end| &text[..end]);
        let pairs = complete.lines().filter_map(|line| line.split_once(": "));
        let value = |wanted: &str| {
            pairs
                .clone()
                .find(|(key, _)| *key == wanted)
                .map(|(_, value)| value)
        };
        let (event, program) = (
            Event::of_word(value("event")?)?,
            value("program").unwrap_or_default(),
        );
        Some(Run {
            event,
            started: value("started").and_then(time),
            program: program.to_owned(),
            reporter: match value("reported-by")?.split_once(' ') {
                None => Reporter::Wrapper,
                Some((_, id)) => Reporter::Pings(id.to_owned()),
            },
            end: End::parse(value).map(|end| end.judged(event, program)),
        })
    }

    /// The first lines of the record.
    #[must_use]
    pub fn first_lines(&self) -> String {
        let mut text = String::new();
        if let Some(started) = self.started {
            let _ = writeln!(text, "started: {started:.0}");
        }
        if !self.program.is_empty() {
            // A line of its own must not come out of a name.
            let _ = writeln!(
                text,
                "program: {}",
                self.program
                    .replace(gjallarhorn_text::controls_display, "?")
            );
        }
        let reporter = match &self.reporter {
            Reporter::Wrapper => "run".to_owned(),
            Reporter::Pings(id) => format!("ping {id}"),
        };
        let _ = writeln!(
            text,
            "event: {}\nreported-by: {reporter}",
            self.event.word()
        );
        text
    }

    /// When it ended, or else when it started.
    #[must_use]
    pub(crate) fn last_sign(&self) -> Option<Timestamp> {
        self.end.map(|end| end.at).or(self.started)
    }

    /// What went wrong, in words; `None` if it ended well.
    #[must_use]
    pub fn problem(&self) -> Option<String> {
        let Some(end) = self.end else {
            return Some("it was killed, or the machine went down while it ran".to_owned());
        };
        let program = if self.program.is_empty() {
            "the job"
        } else {
            &self.program
        };
        match end.exit_code {
            _ if end.outcome == Outcome::Ok => None,
            Some(1) if program == "tar" && end.outcome == Outcome::Failed => Some(match self.event {
                Event::Backup => {
                    "exit code 1 came from tar, or from a program in front of it that could not start it".to_owned()
                }
                Event::Verify => "tar ended with exit code 1: some files differ".to_owned(),
            }),
            Some(code) => {
                let meaning = exit_code::meaning(program, code).filter(|_| self.event == Event::Backup);
                let meaning = meaning.map(|meaning| format!(": {meaning}")).unwrap_or_default();
                Some(format!("{program} ended with exit code {code}{meaning}"))
            }
            None => Some("the job reported a failure".to_owned()),
        }
    }
}

impl End {
    /// Whether what the run made can be relied on.
    #[must_use]
    pub(crate) fn is_good(&self) -> bool {
        matches!(self.outcome, Outcome::Ok | Outcome::Warning)
    }

    /// A warning is checked again: earlier releases stored all those of borg as such, and
    /// `tar --compare` has 1 for files that differ.
    fn judged(self, event: Event, program: &str) -> End {
        let outcome = match (self.outcome, self.exit_code, program) {
            (Outcome::Warning, _, "tar") if event == Event::Verify => Outcome::Failed,
            (Outcome::Warning, Some(code), "borg") => exit_code::outcome(program, code),
            (outcome, ..) => outcome,
        };
        End { outcome, ..self }
    }

    fn parse<'a>(value: impl Fn(&str) -> Option<&'a str>) -> Option<End> {
        Some(End {
            // The last line that is written: with it, all others are there.
            outcome: Outcome::of_word(value("result")?)?,
            at: time(value("ended")?)?,
            took: value("seconds")
                .and_then(|seconds| seconds.parse().ok())
                .map(Duration::from_secs),
            exit_code: value("exit-code").and_then(|code| code.parse().ok()),
        })
    }

    /// The last lines of the record.
    #[must_use]
    pub(crate) fn last_lines(&self) -> String {
        let mut text = format!("ended: {:.0}\n", self.at);
        if let Some(took) = self.took {
            let _ = writeln!(text, "seconds: {}", took.as_secs());
        }
        if let Some(code) = self.exit_code {
            let _ = writeln!(text, "exit-code: {code}");
        }
        let _ = writeln!(text, "result: {}", self.outcome.word());
        text
    }
}

fn time(text: &str) -> Option<Timestamp> {
    text.parse().ok()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn at(text: &str) -> Timestamp {
        text.parse().unwrap()
    }

    fn run() -> Run {
        Run {
            event: Event::Backup,
            started: Some(at("2026-12-18T02:30:00Z")),
            program: "rsync".to_owned(),
            reporter: Reporter::Wrapper,
            end: None,
        }
    }

    const END: End = End {
        at: Timestamp::UNIX_EPOCH,
        took: Some(Duration::from_secs(672)),
        exit_code: Some(24),
        outcome: Outcome::Warning,
    };

    #[test]
    fn a_record_can_be_read_by_people_and_reads_back() {
        let text = run().first_lines() + &END.last_lines();
        let expected = "started: 2026-12-18T02:30:00Z\nprogram: rsync\nevent: backup\nreported-by: run\n\
                        ended: 1970-01-01T00:00:00Z\nseconds: 672\nexit-code: 24\nresult: warning\n";
        assert_eq!(text, expected);
        assert_eq!(
            Run::parse(&text),
            Some(Run {
                end: Some(END),
                ..run()
            })
        );
        let pinged = Run {
            started: None,
            program: String::new(),
            reporter: Reporter::Pings(String::new()),
            ..run()
        };
        assert_eq!(Run::parse(&pinged.first_lines()), Some(pinged));
    }

    #[test]
    fn a_stored_warning_that_means_missing_data_is_not_good() {
        for (program, event, code, expected) in [
            ("borg", "backup", 1, Outcome::Partial),
            ("borg", "backup", 107, Outcome::Partial),
            ("borg", "backup", 100, Outcome::Warning),
            ("borg", "verify", 1, Outcome::Partial),
            ("tar", "backup", 1, Outcome::Warning),
            ("tar", "verify", 1, Outcome::Failed),
        ] {
            let text = format!(
                "started: 2026-12-18T02:30:00Z\nprogram: {program}\nevent: {event}\nreported-by: run\n\
                 ended: 2026-12-18T02:31:00Z\nseconds: 60\nexit-code: {code}\nresult: warning\n"
            );
            assert_eq!(
                Run::parse(&text).unwrap().end.unwrap().outcome,
                expected,
                "{text}"
            );
        }
    }

    /// As a power cut leaves it.
    #[test]
    fn an_end_that_is_not_whole_is_none() {
        let text = run().first_lines() + &END.last_lines();
        let begun = run().first_lines().len();
        for length in 0..text.len() {
            let expected = (length >= begun).then(run);
            assert_eq!(
                Run::parse(&text[..length]),
                expected,
                "{:?}",
                &text[..length]
            );
        }
    }

    #[test]
    fn a_problem_names_the_program_and_its_exit_code() {
        let ended = |end: End| {
            Run {
                end: Some(end),
                ..run()
            }
            .problem()
        };
        assert_eq!(
            ended(END).as_deref(),
            Some("rsync ended with exit code 24: files vanished while they were read")
        );
        assert_eq!(
            ended(End {
                exit_code: None,
                outcome: Outcome::Failed,
                ..END
            })
            .as_deref(),
            Some("the job reported a failure")
        );
        assert_eq!(
            ended(End {
                exit_code: Some(0),
                outcome: Outcome::Ok,
                ..END
            }),
            None
        );
        assert!(run().problem().unwrap().contains("killed"));
    }

    proptest! {
        #[test]
        fn any_program_name_reads_back_as_one_line(program in "\\PC{1,20}|.{1,20}") {
            let run = Run { program, ..run() };
            let read = Run::parse(&run.first_lines()).unwrap();
            prop_assert_eq!((read.event, read.reporter, read.end), (run.event, run.reporter, None));
        }

        #[test]
        fn any_text_is_read_without_a_panic(text in ".*") {
            let _ = Run::parse(&text);
        }
    }
}
