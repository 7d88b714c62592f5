//! No mistake in a file ends the watching in silence.
//!
//! This is a table. Its rows are the [`Mistake`]s. Its columns are both programs, each [`When`],
//! with the package and with the chart. In each cell the watching goes on and one message names the
//! file, or the router is down and Alertmanager rings. No ✅ comes before the repair, and `check`
//! fails.

mod exporter;
mod router;

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// A row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mistake {
    /// The first key has one letter more.
    Typo,
    Empty,
    OnlyComments,
    /// Only the first half of the bytes is left.
    CutInTheMiddle,
    Gone,
    /// Only root can read the file, so the program must run as another user.
    Unreadable,
    SecretGone,
}

const MISTAKES: [Mistake; 7] = [
    Mistake::Typo,
    Mistake::Empty,
    Mistake::OnlyComments,
    Mistake::CutInTheMiddle,
    Mistake::Gone,
    Mistake::Unreadable,
    Mistake::SecretGone,
];

/// When the program meets the mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum When {
    Running,
    Restarted,
}

const WHENS: [When; 2] = [When::Running, When::Restarted];

/// A file with its good content.
struct Good {
    path: PathBuf,
    text: String,
}

impl Good {
    fn read(path: &Path) -> Result<Good> {
        let text = gjallarhorn_suite::tree::read(path)?;
        let path = path.to_owned();
        Ok(Good { path, text })
    }

    fn restore(&self) -> Result<()> {
        fs::write(&self.path, &self.text)?;
        let for_all = Permissions::from_mode(0o644);
        Ok(fs::set_permissions(&self.path, for_all)?)
    }
}

/// The configuration of a program, and a secret that it names.
struct Files {
    configuration: Good,
    secret: Good,
}

impl Files {
    /// Remembers both files while they are good.
    fn read(configuration: &Path, secret: &Path) -> Result<Files> {
        Ok(Files {
            configuration: Good::read(configuration)?,
            secret: Good::read(secret)?,
        })
    }

    fn make(&self, mistake: Mistake) -> Result<()> {
        let Good { path, text } = &self.configuration;
        match mistake {
            Mistake::Typo => fs::write(path, with_typo(text)?)?,
            Mistake::Empty => fs::write(path, "")?,
            Mistake::OnlyComments => fs::write(path, commented_out(text))?,
            Mistake::CutInTheMiddle => fs::write(path, &text.as_bytes()[..text.len() / 2])?,
            Mistake::Gone => fs::remove_file(path)?,
            Mistake::Unreadable => fs::set_permissions(path, Permissions::from_mode(0o000))?,
            Mistake::SecretGone => fs::remove_file(&self.secret.path)?,
        }
        Ok(())
    }

    fn repair(&self) -> Result<()> {
        self.secret.restore()?;
        self.configuration.restore()
    }
}

fn with_typo(text: &str) -> Result<String> {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let first_key = lines
        .iter_mut()
        .find(|line| line.starts_with(|letter: char| letter.is_ascii_lowercase()));
    first_key.context("the file has no key")?.insert(1, 'x');
    Ok(lines.join("\n") + "\n")
}

fn commented_out(text: &str) -> String {
    String::from("# ") + &text.trim_end().replace('\n', "\n# ") + "\n"
}
