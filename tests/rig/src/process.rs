//! Runs a program in a test: keeps its output, has a timeout for each wait, and always ends the
//! process.
//!
//! Signals are sent only to processes that were started here, by their id.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::http;
use crate::wait::until;

/// A program with its arguments, not yet started.
#[derive(Debug)]
pub struct Program {
    name: String,
    command: Command,
}

impl Program {
    /// A program by its path. `name` is its name in errors.
    #[must_use]
    pub fn new(name: &str, path: impl AsRef<OsStr>) -> Self {
        let mut command = Command::new(path);
        command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        Self {
            name: name.to_owned(),
            command,
        }
    }

    /// Adds one argument.
    #[must_use]
    pub fn arg(mut self, arg: impl AsRef<OsStr>) -> Self {
        self.command.arg(arg);
        self
    }

    /// Adds several arguments.
    #[must_use]
    pub fn args<S: AsRef<OsStr>>(mut self, args: impl IntoIterator<Item = S>) -> Self {
        self.command.args(args);
        self
    }

    /// Sets an environment variable.
    #[must_use]
    pub fn env(mut self, key: &str, value: impl AsRef<OsStr>) -> Self {
        self.command.env(key, value);
        self
    }

    /// Sets the working directory.
    #[must_use]
    pub fn within(mut self, folder: &Path) -> Self {
        self.command.current_dir(folder);
        self
    }

    /// Starts the program.
    ///
    /// # Errors
    /// When it cannot be started.
    pub fn start(mut self) -> Result<Running> {
        let mut child = self
            .command
            .spawn()
            .with_context(|| format!("start {}", self.name))?;
        let log = Log::default();
        let readers = [
            child.stdout.take().map(|pipe| log.follow(pipe)),
            child.stderr.take().map(|pipe| log.follow(pipe)),
        ];
        Ok(Running {
            name: self.name,
            child,
            log,
            readers: readers.into_iter().flatten().collect(),
        })
    }

    /// Runs the program to its end and returns its output.
    ///
    /// # Errors
    /// When it does not end within `timeout`, or fails; the error has its output.
    pub fn run(self, timeout: Duration) -> Result<String> {
        let mut running = self.start()?;
        let status = running.ended(timeout)?;
        let log = running.log();
        if !status.success() {
            bail!("{} ended with {status}:\n{log}", running.name);
        }
        Ok(log)
    }
}

/// The lines of stdout and stderr, in the order of their arrival.
#[derive(Clone, Debug, Default)]
struct Log(Arc<Mutex<String>>);

impl Log {
    fn follow(&self, pipe: impl Read + Send + 'static) -> JoinHandle<()> {
        let log = self.clone();
        std::thread::spawn(move || {
            let mut reader = BufReader::new(pipe);
            let mut line = Vec::new();
            while reader
                .read_until(b'\n', &mut line)
                .is_ok_and(|read| read > 0)
            {
                log.0
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .push_str(&String::from_utf8_lossy(&line));
                line.clear();
            }
        })
    }

    fn text(&self) -> String {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

/// A running program, killed when dropped.
#[derive(Debug)]
pub struct Running {
    name: String,
    child: Child,
    log: Log,
    readers: Vec<JoinHandle<()>>,
}

impl Running {
    /// The process id.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Its output so far.
    #[must_use]
    pub fn log(&self) -> String {
        self.log.text()
    }

    /// Waits for a line that contains `part` and returns it.
    ///
    /// # Errors
    /// When the program ends or `timeout` is over; the error has its output.
    pub fn wait_for_line(&mut self, part: &str, timeout: Duration) -> Result<String> {
        self.wait_for(&format!("a line with `{part}`"), timeout, |running| {
            running
                .log()
                .lines()
                .find(|line| line.contains(part))
                .map(str::to_owned)
        })
    }

    /// Waits until `url` responds with `status`.
    ///
    /// # Errors
    /// When the program ends or `timeout` is over; the error has its output.
    pub fn wait_for_http(&mut self, url: &str, status: u16, timeout: Duration) -> Result<()> {
        self.wait_for(&format!("{status} from {url}"), timeout, |_| {
            http::get(url)
                .ok()
                .filter(|reply| reply.status == status)
                .map(drop)
        })
    }

    fn wait_for<T>(
        &mut self,
        what: &str,
        timeout: Duration,
        mut check: impl FnMut(&Self) -> Option<T>,
    ) -> Result<T> {
        let found = until(what, timeout, || {
            let found = check(self);
            if found.is_some() {
                return Some(found);
            }
            self.has_ended().then(|| check(self))
        });
        match found {
            Ok(Some(found)) => Ok(found),
            Ok(None) => bail!("{} ended before {what}:\n{}", self.name, self.log()),
            Err(error) => Err(error.context(format!("output of {}:\n{}", self.name, self.log()))),
        }
    }

    /// Sends SIGTERM and waits for its end.
    ///
    /// # Errors
    /// When it has not ended within `timeout`.
    pub fn terminate(&mut self, timeout: Duration) -> Result<ExitStatus> {
        self.signal(Signal::SIGTERM)?;
        self.ended(timeout)
    }

    /// Sends a signal.
    ///
    /// # Errors
    /// When the process has already ended.
    pub fn signal(&self, signal: Signal) -> Result<()> {
        let pid = i32::try_from(self.child.id()).context("process id out of range")?;
        kill(Pid::from_raw(pid), signal).with_context(|| format!("send {signal} to {}", self.name))
    }

    /// Sends SIGKILL and waits for its end.
    ///
    /// # Errors
    /// When the process cannot be waited for.
    pub fn kill(&mut self) -> Result<()> {
        self.child
            .kill()
            .with_context(|| format!("kill {}", self.name))?;
        self.child
            .wait()
            .with_context(|| format!("reap {}", self.name))?;
        Ok(())
    }

    /// Waits for its end.
    ///
    /// # Errors
    /// When it still runs after `timeout`.
    pub fn ended(&mut self, timeout: Duration) -> Result<ExitStatus> {
        let child = &mut self.child;
        let status = until(&format!("the end of {}", self.name), timeout, || {
            child.try_wait().ok().flatten()
        })?;
        self.read_remaining_output();
        Ok(status)
    }

    /// Whether it has ended. If so, the log has all of its output.
    pub fn has_ended(&mut self) -> bool {
        let has_ended = matches!(self.child.try_wait(), Ok(Some(_)));
        if has_ended {
            self.read_remaining_output();
        }
        has_ended
    }

    /// Waits until all output of an ended program was read.
    fn read_remaining_output(&mut self) {
        self.readers
            .drain(..)
            .for_each(|reader| drop(reader.join()));
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wait::DEFAULT_TIMEOUT;

    fn shell(script: &str) -> Running {
        Program::new("sh", "/bin/sh")
            .args(["-c", script])
            .start()
            .unwrap()
    }

    #[test]
    fn stdout_and_stderr_are_in_the_log() {
        let mut running = shell("echo one; echo two >&2");
        assert!(running.ended(DEFAULT_TIMEOUT).unwrap().success());
        assert!(running.log().contains("one\n") && running.log().contains("two\n"));
    }

    #[test]
    fn the_log_of_an_ended_program_is_complete() {
        // The last line arrives late, as it does on a busy machine.
        let mut running = shell("(sleep 0.5; echo last) &");
        until("its end", DEFAULT_TIMEOUT, || {
            running.has_ended().then_some(())
        })
        .unwrap();
        assert_eq!(running.log(), "last\n");
    }

    #[test]
    fn an_early_end_is_an_error_with_the_output() {
        let error = shell("echo broken; exit 3")
            .wait_for_line("ready", DEFAULT_TIMEOUT)
            .unwrap_err();
        assert!(error.to_string().contains("broken"), "{error}");
    }

    #[test]
    fn a_dropped_program_is_killed() {
        let running = shell("exec sleep 1000");
        let pid = i32::try_from(running.pid()).unwrap();
        drop(running);
        assert!(kill(Pid::from_raw(pid), None).is_err());
    }

    #[test]
    fn a_program_can_be_terminated() {
        let mut running =
            shell("trap 'echo bye; exit 0' TERM; echo up; while :; do sleep 0.05; done");
        running.wait_for_line("up", DEFAULT_TIMEOUT).unwrap();
        assert!(running.terminate(DEFAULT_TIMEOUT).unwrap().success());
        assert!(running.log().contains("bye"));
    }

    #[test]
    fn a_failed_run_is_an_error_with_the_output() {
        let run = Program::new("sh", "/bin/sh")
            .args(["-c", "echo why >&2; exit 1"])
            .run(DEFAULT_TIMEOUT);
        assert!(run.unwrap_err().to_string().contains("why"));
    }
}
