//! The changes that `setup` makes to a host.

use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::Command;

use super::SetupError;
use crate::whole_file::{self, Access};

/// One change of the host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Writes a file whole, and creates its folder.
    Write(PathBuf, String),
    /// Deletes a file, if it exists.
    Delete(PathBuf),
    /// Deletes a folder, if it is empty.
    DeleteEmptyFolder(PathBuf),
    /// Runs a program.
    Run {
        /// The program and its arguments, with spaces between them. No shell reads it.
        command: String,
        /// What the user is told besides the error if it fails.
        advice: Option<String>,
    },
}

impl Step {
    /// Runs a command whose errors need no advice.
    pub fn run(command: impl Into<String>) -> Step {
        Step::Run {
            command: command.into(),
            advice: None,
        }
    }

    /// The command, if this step is one.
    #[must_use]
    pub fn command(&self) -> Option<&str> {
        if let Step::Run { command, .. } = self {
            Some(command)
        } else {
            None
        }
    }

    /// Makes the change. Blocks.
    ///
    /// # Errors
    /// The file cannot be changed, or the command fails.
    pub fn apply(&self) -> Result<(), SetupError> {
        let failed =
            |path: &Path, error: io::Error| format!("cannot change {}: {error}", path.display());
        let done = match self {
            Step::Write(path, text) => {
                let folder = path.parent().unwrap_or(Path::new("/"));
                whole_file::create_public_folders(folder)
                    .and_then(|()| whole_file::replace(path, text, Access::Public))
                    .map_err(|error| failed(path, error))
            }
            Step::Delete(path) => match fs::remove_file(path) {
                Err(error) if error.kind() != ErrorKind::NotFound => Err(failed(path, error)),
                _ => Ok(()),
            },
            Step::DeleteEmptyFolder(path) => fs::remove_dir(path).or(Ok(())),
            Step::Run {
                command,
                advice: None,
            } => run(command),
            Step::Run {
                command,
                advice: Some(advice),
            } => run(command).map_err(|error| format!("{advice}: {error}")),
        };
        done.map_err(SetupError::Failed)
    }
}

fn run(command: &str) -> Result<(), String> {
    let mut words = command.split(' ');
    let program = words.next().unwrap_or_default();
    let output = Command::new(program)
        .args(words)
        .output()
        .map_err(|error| format!("cannot start {program}: {error}"))?;
    let error = String::from_utf8_lossy(&output.stderr);
    if output.status.success() {
        Ok(())
    } else {
        Err(format!("`{command}` failed: {}", error.trim()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_deleted_only_after_its_last_file() {
        let host = tempfile::tempdir().unwrap();
        let folder = host.path().join("a/b");
        ["ours", "theirs"]
            .iter()
            .for_each(|name| Step::Write(folder.join(name), "x".into()).apply().unwrap());
        let is_left = ["ours", "ours", "theirs"].map(|name| {
            Step::Delete(folder.join(name)).apply().unwrap();
            Step::DeleteEmptyFolder(folder.clone()).apply().unwrap();
            folder.exists()
        });
        assert_eq!(is_left, [true, true, false]);
    }

    #[test]
    fn a_command_that_fails_is_named_with_its_advice() {
        assert!(Step::run("test 1 = 1").apply().is_ok());
        let step = Step::Run {
            command: "test 1 = 2".into(),
            advice: Some("Its log: x".into()),
        };
        assert_eq!(
            step.apply().unwrap_err().to_string(),
            "Its log: x: `test 1 = 2` failed: "
        );
    }
}
