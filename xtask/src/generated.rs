//! Writes generated files, and compares them with those of the checkout.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::tree;

/// What a generator makes.
#[derive(Clone, Debug, Default)]
pub struct Generated {
    /// The path and the text of each file.
    pub files: Vec<(PathBuf, String)>,
    /// The folders in which all files with an ending are generated.
    pub folders: Vec<(PathBuf, &'static str)>,
}

impl Generated {
    /// One file.
    #[must_use]
    pub fn file(path: PathBuf, text: String) -> Generated {
        Generated {
            files: vec![(path, text)],
            folders: Vec::new(),
        }
    }

    /// Writes the files that differ. The others keep their time, so that the programs that include
    /// them are not compiled again.
    ///
    /// # Errors
    /// When a file cannot be written.
    pub fn write(&self) -> Result<()> {
        self.outdated().try_for_each(|(path, text)| {
            fs::write(path, text).with_context(|| format!("write {}", path.display()))
        })
    }

    /// A sentence for each file that differs, is missing, or has no source.
    ///
    /// # Errors
    /// When a folder cannot be read.
    pub fn findings(&self) -> Result<Vec<String>> {
        let outdated = |(path, _): &(PathBuf, _)| {
            format!(
                "{} is out of date: run `cargo xtask generate`",
                path.display()
            )
        };
        let mut findings: Vec<String> = self.outdated().map(outdated).collect();
        for (folder, ending) in &self.folders {
            let stored = tree::files(folder, ending)?
                .into_iter()
                .map(|file| folder.join(file));
            let extra = stored.filter(|stored| self.files.iter().all(|(path, _)| path != stored));
            findings
                .extend(extra.map(|path| format!("{} has no source: delete it", path.display())));
        }
        Ok(findings)
    }

    fn outdated(&self) -> impl Iterator<Item = &(PathBuf, String)> {
        self.files
            .iter()
            .filter(|(path, text)| !tree::read(path).is_ok_and(|stored| stored == *text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_or_changed_file_is_found_until_it_is_written() {
        let folder = tempfile::tempdir().unwrap();
        for text in ["", "changed"] {
            let generated = Generated::file(folder.path().join("a.json"), text.to_owned());
            assert!(
                generated.findings().unwrap()[0]
                    .ends_with("a.json is out of date: run `cargo xtask generate`")
            );
            generated.write().unwrap();
            assert_eq!(generated.findings().unwrap(), [""; 0]);
        }
    }

    #[test]
    fn a_file_without_a_source_is_found_and_kept() {
        let folder = tempfile::tempdir().unwrap();
        ["old.json", "README.md"]
            .iter()
            .for_each(|name| fs::write(folder.path().join(name), "").unwrap());
        let generated = Generated {
            files: Vec::new(),
            folders: vec![(folder.path().to_owned(), ".json")],
        };
        generated.write().unwrap();
        let expected = format!(
            "{} has no source: delete it",
            folder.path().join("old.json").display()
        );
        assert_eq!(generated.findings().unwrap(), [expected]);
    }
}
