//! Programs of other projects. They are not installed, but unpacked into the cache by the scripts
//! in `tests/rig/peers`.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::place::checkout;
use crate::process::Program;

/// The first run of a script downloads a program.
const DOWNLOAD: Duration = Duration::from_secs(3600);

/// Runs a script of `tests/rig/peers`, and returns the path that it prints.
///
/// # Errors
/// When the program cannot be downloaded.
pub fn provide(script: &str, args: &[&str]) -> Result<String> {
    let output = Program::new(script, checkout().join("tests/rig/peers").join(script))
        .args(args)
        .run(DOWNLOAD)?;
    Ok(output
        .lines()
        .last()
        .with_context(|| format!("{script} printed no path"))?
        .to_owned())
}

/// The path in an environment variable, for a program that is in no package.
///
/// # Errors
/// When the variable is not set.
pub fn given(variable: &str) -> Result<String> {
    let path = std::env::var_os(variable).and_then(|path| path.into_string().ok());
    path.with_context(|| {
        format!("{variable} is not set; tests/rig/peers/README.md says what it names")
    })
}

/// An unpacked package.
#[derive(Clone, Debug)]
pub struct Package(PathBuf);

impl Package {
    /// Unpacks a package, if it is not there yet.
    ///
    /// # Errors
    /// When it cannot be downloaded.
    pub fn unpack(name: &str) -> Result<Package> {
        Ok(Package(provide("debian.sh", &[name])?.into()))
    }

    /// A file of the package by its path below `/usr` or, before Debian 13, below `/`.
    #[must_use]
    pub fn file(&self, path: &str) -> PathBuf {
        let usr = self.0.join("usr").join(path);
        if usr.exists() { usr } else { self.0.join(path) }
    }

    /// The value of `LD_LIBRARY_PATH` for its programs.
    #[must_use]
    pub fn libraries(&self) -> String {
        let arch = format!("{}-linux-gnu", std::env::consts::ARCH);
        ["usr/lib", "lib"]
            .map(|folder| self.0.join(folder).join(&arch).display().to_string())
            .join(":")
    }
}
