//! A wall clock that only one program sees, set by a test while the program runs. Its monotonic
//! clock stays real.
//!
//! The program is started with Debian's libfaketime, which reads the time from a file at each call.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::peer::Package;
use crate::process::Program;

/// The clock, and where it is read from.
#[derive(Debug)]
pub(super) struct Clock {
    library: PathBuf,
    file: PathBuf,
}

impl Clock {
    /// A clock in `folder` that shows `time`: an offset such as `-30d` or `+0`, or
    /// `@1970-01-02 00:00:00`.
    pub(super) fn new(folder: &Path, time: &str) -> Result<Self> {
        let root = Package::unpack("libfaketime")?.file("lib");
        let library = std::fs::read_dir(&root)?
            .filter_map(|entry| Some(entry.ok()?.path().join("faketime/libfaketime.so.1")))
            .find(|path| path.is_file())
            .with_context(|| format!("no libfaketime.so.1 below {}", root.display()))?;
        let clock = Self {
            library,
            file: folder.join("clock"),
        };
        clock.set(time)?;
        Ok(clock)
    }

    /// Sets the clock; the program sees it at its next look.
    pub(super) fn set(&self, time: &str) -> Result<()> {
        std::fs::write(&self.file, format!("{time}\n")).context("set the clock")
    }

    /// The program, seeing this clock.
    pub(super) fn shown_to(&self, program: Program) -> Program {
        let program = program
            .env("LD_PRELOAD", &self.library)
            .env("FAKETIME_TIMESTAMP_FILE", &self.file);
        program
            .env("FAKETIME_NO_CACHE", "1")
            .env("FAKETIME_DONT_FAKE_MONOTONIC", "1")
    }
}
