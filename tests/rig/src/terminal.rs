//! A program on a terminal of its own: a test reads its questions and types the answers.

use std::io::{Read, Write};
use std::process::{Child, ChildStdin, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;

use anyhow::{Context, Result};

use crate::wait::{DEFAULT_TIMEOUT, until};

/// The running program, killed when dropped.
#[derive(Debug)]
pub struct Terminal {
    child: Child,
    keyboard: ChildStdin,
    screen: Arc<Mutex<String>>,
    reader: Option<JoinHandle<()>>,
    read: usize,
}

impl Terminal {
    /// Starts a line of shell on a new terminal, which `script` of util-linux provides.
    ///
    /// # Errors
    /// When it cannot be started.
    pub fn start(line: &str) -> Result<Self> {
        let mut command = Command::new("script");
        command.args([
            "--quiet",
            "--return",
            "--flush",
            "--command",
            line,
            "/dev/null",
        ]);
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .context("start script")?;
        let keyboard = child.stdin.take().context("script has an input")?;
        let mut output = child.stdout.take().context("script has an output")?;
        let screen = Arc::new(Mutex::new(String::new()));
        let shown = Arc::clone(&screen);
        let reader = std::thread::spawn(move || {
            let mut bytes = [0; 4096];
            while let Ok(length @ 1..) = output.read(&mut bytes) {
                let text = String::from_utf8_lossy(&bytes[..length]).replace('\r', "");
                shown
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .push_str(&text);
            }
        });
        Ok(Self {
            child,
            keyboard,
            screen,
            reader: Some(reader),
            read: 0,
        })
    }

    /// Waits for a question after the last one, and types the answer and Enter.
    ///
    /// # Errors
    /// When the question does not come; what the terminal shows is in the error.
    pub fn answer(&mut self, question: &str, answer: &str) -> Result<()> {
        let found = until(question, DEFAULT_TIMEOUT, || {
            let screen = self.screen();
            screen[self.read..]
                .find(question)
                .map(|at| self.read + at + question.len())
        });
        self.read = found.with_context(|| self.screen())?;
        writeln!(self.keyboard, "{answer}").context("type the answer")
    }

    /// Waits for the end of the program; what the terminal showed, and the exit status.
    ///
    /// # Errors
    /// When the program does not end.
    pub fn end(mut self) -> Result<(ExitStatus, String)> {
        let child = &mut self.child;
        let status = until("the end of the program", DEFAULT_TIMEOUT, || {
            child.try_wait().ok().flatten()
        });
        let status = status.with_context(|| self.screen())?;
        drop(self.reader.take().map(JoinHandle::join));
        Ok((status, self.screen()))
    }

    /// What the terminal shows.
    #[must_use]
    pub fn screen(&self) -> String {
        self.screen
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_is_answered_and_the_terminal_shows_what_is_typed() {
        let mut terminal =
            Terminal::start("printf 'name: '; read -r name; test -t 0 && echo \"hello $name\"")
                .unwrap();
        terminal.answer("name: ", "odin").unwrap();
        let (status, screen) = terminal.end().unwrap();
        assert!(
            status.success() && screen.contains("name: odin\nhello odin"),
            "{screen}"
        );
    }
}
