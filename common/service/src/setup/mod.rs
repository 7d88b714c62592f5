//! What the roles share for their parts of `gjallarhorn-exporter setup`. A role only asks and
//! plans: the program makes the changes, after the user has agreed to all of them.

mod config_file;
mod groups;
mod step;

use std::io::{self, BufRead, Write};
use std::path::Path;

pub use config_file::{BEGIN, ConfigFile, END, Edit, without_additions};
pub use groups::Groups;
pub use step::Step;

use crate::bounded;
use crate::failure::Failure;

/// The largest file that is changed.
const LIMIT_BYTES: usize = 1024 * 1024;

/// One run of `setup`.
pub struct Setup<'a> {
    /// The root of the host.
    pub root: &'a Path,
    /// The state folder.
    pub state: &'a Path,
    /// Whether it may ask questions. If not, what needs a decision is only printed.
    pub may_ask: bool,
    /// Whether it removes what an earlier run has made.
    pub is_undo: bool,
    /// The roles whose optional part a flag asks for, as `--smart` does.
    pub requested: &'a [&'a str],
    /// The user's answers.
    pub input: &'a mut dyn BufRead,
    /// What the user reads.
    pub output: &'a mut dyn Write,
}

/// Why `setup` cannot go on.
#[derive(Debug, thiserror::Error)]
pub enum SetupError {
    /// A file of the host cannot be read.
    #[error(transparent)]
    Read(#[from] Failure),
    /// The terminal cannot be read or written.
    #[error("cannot use the terminal")]
    Terminal(#[source] io::Error),
    /// Something could not be done. The text is for the user.
    #[error("{0}")]
    Failed(String),
}

/// A setting of the service's unit, and what it is for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Right {
    /// One line of the section `[Service]`.
    pub setting: String,
    /// One line, which becomes the comment above it.
    pub why: String,
}

impl Right {
    /// The setting with its reason.
    pub fn new(setting: impl Into<String>, why: impl Into<String>) -> Right {
        Right {
            setting: setting.into(),
            why: why.into(),
        }
    }
}

impl Setup<'_> {
    /// Prints a text. A reader that has gone, such as `head`, is no error.
    ///
    /// # Errors
    /// The output cannot be written.
    pub fn print(&mut self, text: &str) -> Result<(), SetupError> {
        match self
            .output
            .write_all(text.as_bytes())
            .and_then(|()| self.output.flush())
        {
            Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
                Err(SetupError::Terminal(error))
            }
            _ => Ok(()),
        }
    }

    /// Asks a question; `None` if nobody answers, as in a script.
    ///
    /// # Errors
    /// The terminal cannot be used.
    pub fn ask(&mut self, question: &str) -> Result<Option<String>, SetupError> {
        self.print(question)?;
        let mut answer = String::new();
        let count = self
            .input
            .read_line(&mut answer)
            .map_err(SetupError::Terminal)?;
        if count == 0 {
            self.print("\nThere is no answer on standard input. In a script, use --yes.\n")?;
        }
        Ok((count > 0).then(|| answer.trim().to_owned()))
    }

    /// Asks for yes or no. Enter means `default`, and no answer means no.
    ///
    /// # Errors
    /// The terminal cannot be used.
    pub fn confirm(&mut self, question: &str, default: bool) -> Result<bool, SetupError> {
        let answer = self.ask(&format!(
            "{question} {} ",
            if default { "[Y/n]" } else { "[y/N]" }
        ))?;
        Ok(
            answer.is_some_and(|answer| match answer.to_lowercase().as_str() {
                "" => default,
                answer => matches!(answer, "y" | "yes"),
            }),
        )
    }
}

/// The text of a file; `None` if it does not exist.
///
/// # Errors
/// It cannot be read, or is larger than 1 MiB.
pub fn current(path: &Path) -> Result<Option<String>, Failure> {
    match bounded::read_text_to_edit(path, LIMIT_BYTES) {
        Ok(text) => Ok(Some(text)),
        Err(failure) if failure.is_absent() => Ok(None),
        Err(failure) => Err(failure),
    }
}

/// The lines of a file, as they are shown to the user.
#[must_use]
pub fn indented(text: &str) -> String {
    text.lines()
        .map(|line| format!("    {line}").trim_end().to_owned() + "\n")
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::with_setup;

    #[test]
    fn enter_is_the_default_and_no_answer_is_no() {
        let answers = ["\n", "Y\n", "yes\n", "n\n", "maybe\n", ""];
        let confirmed = |default| {
            answers.map(|answer| {
                with_setup(Path::new("/"), answer, |setup| {
                    setup.confirm("Go?", default).unwrap()
                })
                .0
            })
        };
        assert_eq!(confirmed(true), [true, true, true, false, false, false]);
        assert_eq!(confirmed(false), [false, true, true, false, false, false]);
    }
}
