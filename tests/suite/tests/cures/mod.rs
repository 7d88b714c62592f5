//! Whoever follows the advice ends the alert, and gets no new one.
//!
//! Each test changes the files of a machine as a fault and its cure do. The real exporter makes a
//! page of each state, with one state directory. promtool evaluates all default rules over those
//! pages, and the router's engine makes the messages.

mod backup;
mod hosts;
mod pi;
mod smart;
mod ups;
mod zfs;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::place::{checkout, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::phone::Message;
use gjallarhorn_suite::tree;
use tempfile::TempDir;

use crate::recording::Recording;

/// How long a cure stands, in minutes. Most alerts that it could start wait less.
const AFTERWARDS: u64 = 32;
/// The marks of an alert that was seen healthy, and of one whose subject was removed.
const HEALTHY: char = '✅';
const REMOVED: char = '⚪';

/// A machine, and the pages that its exporter has served.
struct Host {
    folder: TempDir,
    /// Its label `instance`.
    instance: &'static str,
    /// An empty list stands for all that the exporter finds.
    roles: &'static [&'static str],
    recording: Recording,
}

impl Host {
    /// A machine with the files of these directories of the project.
    fn new(roles: &'static [&'static str], recordings: &[&str]) -> Result<Host> {
        let mut host = Host {
            folder: temporary()?,
            instance: "odin",
            roles,
            recording: Recording::default(),
        };
        fs::create_dir(host.path("state"))?;
        fs::create_dir(host.path("root"))?;
        for recording in recordings {
            host.copy(recording)?;
        }
        host.configure("")?;
        host.boot("first")?;
        host.recording.begin_step();
        Ok(host)
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn copy(&self, recording: &str) -> Result<()> {
        let from = checkout().join(recording);
        self.shell(&format!("cp -a '{}/.' .", from.display()))
    }

    /// Runs commands in the machine's root directory.
    fn shell(&self, commands: &str) -> Result<()> {
        let shell = Program::new("sh", "sh").args(["-ec", commands]);
        shell.within(&self.path("root")).run(DEFAULT_TIMEOUT)?;
        Ok(())
    }

    fn write(&self, file: &str, text: &str) -> Result<()> {
        let path = self.path("root").join(file);
        fs::create_dir_all(path.parent().context("a directory")?)?;
        Ok(fs::write(path, text)?)
    }

    fn boot(&self, id: &str) -> Result<()> {
        self.write("proc/sys/kernel/random/boot_id", id)
    }

    fn configure(&self, text: &str) -> Result<()> {
        let text = format!("# Settings\n{text}\n");
        Ok(fs::write(self.path("exporter.yaml"), text)?)
    }

    fn exporter(&self, verb: &str) -> Result<Program> {
        let roles = self.roles.iter().flat_map(|role| ["--role", role]);
        let mut exporter = Program::new("exporter", program("gjallarhorn-exporter")?).args(roles);
        for (flag, name) in [
            ("--root", "root"),
            ("--state-dir", "state"),
            ("--config", "exporter.yaml"),
        ] {
            exporter = exporter.arg(flag).arg(self.path(name));
        }
        Ok(exporter.arg(verb))
    }

    fn page(&self) -> Result<String> {
        let file = self.path("page");
        let once = self.exporter("once")?.arg("--output").arg(&file);
        once.run(DEFAULT_TIMEOUT)?;
        tree::read(&file)
    }

    /// The machine stays as it is now for some minutes.
    fn stays(&mut self, minutes: u64) -> Result<()> {
        self.serves(self.page()?, minutes);
        Ok(())
    }

    fn serves(&mut self, page: String, minutes: u64) {
        let pages = BTreeMap::from([(self.instance.to_owned(), page)]);
        self.recording.add(minutes, pages, false);
    }

    /// The machine is cured now. One message for each of `faults` has rung before, and has the mark
    /// `end` afterwards. Nothing else has rung, and nothing has ended earlier.
    fn ends_with(mut self, faults: &[&str], end: char) -> Result<()> {
        self.recording.begin_step();
        self.stays(AFTERWARDS)?;
        self.judge(faults, end)
    }

    fn judge(self, faults: &[&str], end: char) -> Result<()> {
        let steps = self.recording.messages()?;
        let [before, after] = &steps[..] else {
            anyhow::bail!("{} steps", steps.len());
        };
        let shown = format!("{}-- the cure --\n{}", show(before), show(after));
        let has_ended = |one: &Message| one.line.starts_with([HEALTHY, REMOVED]);
        let rang: Vec<&Message> = before.iter().filter(|one| one.rings).collect();
        ensure!(rang.len() == faults.len(), "{shown}");
        for fault in faults {
            ensure!(rang.iter().any(|one| one.line.contains(fault)), "{shown}");
        }
        ensure!(!before.iter().any(has_ended), "{shown}");
        ensure!(
            after.iter().all(|one| has_ended(one) || !one.rings),
            "{shown}"
        );
        let ends = after.iter().filter(|one| one.line.starts_with(end));
        ensure!(ends.count() >= faults.len(), "{shown}");
        ensure!(after.last().is_none_or(has_ended), "{shown}");
        Ok(())
    }
}

fn show(messages: &[Message]) -> String {
    let mut text = String::new();
    for one in messages {
        let sound = if one.rings { "rings" } else { "     " };
        let _ = writeln!(text, "{:>4} min {sound} {}", one.second / 60, one.line);
    }
    text
}
