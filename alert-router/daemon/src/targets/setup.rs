//! What `setup` needs of a kind of target, and what it offers to one. Each target is checked live
//! before it is accepted.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use gjallarhorn_service::runtime;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};

use super::section::Section;
use crate::secrets::Credentials;
use crate::terminal::{ask_secret, print};

/// The part of `setup` for one kind of target. The kind's section of the configuration implements
/// it.
pub trait Kind: Section {
    /// The flags that answer its questions beforehand. Their names begin with the kind's key.
    type Flags: clap::Args + Clone + Debug + Default;

    /// Changes the section as the flags say, or as a person answers.
    ///
    /// # Errors
    /// What a flag says cannot be used, or standard input has ended.
    fn set_up(&mut self, flags: &Self::Flags, setup: &mut Setup) -> Result<()>;

    /// The YAML below the section's key, indented, with the keys that `setup` knows. Empty if there
    /// is nothing to write.
    fn text(&self) -> String;
}

/// A secret from a flag or an answer.
#[derive(Clone, Debug)]
pub struct Given {
    /// The file that a flag names, or [`Given::ANSWER`]: errors name it.
    pub(crate) place: SecretFile,
    /// What the file has, or what was typed.
    pub secret: Secret,
}

impl Given {
    /// How errors call a secret that was typed.
    const ANSWER: &'static str = "your answer";

    /// A secret that was typed.
    #[must_use]
    pub fn typed(secret: Secret) -> Given {
        Given {
            place: SecretFile::new(Self::ANSWER),
            secret,
        }
    }

    /// The secret in the file that a flag names.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn in_file(path: &Path) -> Result<Given> {
        let place = SecretFile::new(path.display().to_string());
        let secret = place.read(&environment)?;
        Ok(Given { place, secret })
    }

    pub(crate) fn is_plain_http(&self) -> bool {
        self.secret.reveal().starts_with("http://")
    }
}

/// One run of `setup`.
#[derive(Clone, Debug)]
pub struct Setup {
    /// Whether a person may be asked.
    pub asks: bool,
    /// New secrets with the files that will contain them.
    pub secrets: Vec<(PathBuf, Secret)>,
    /// The folder for these files.
    pub folder: PathBuf,
    /// A secret that was typed before its kind of target was known. The next question for a secret
    /// takes it.
    pub typed: Option<Secret>,
}

impl Setup {
    /// A run that stores new secrets beside `config_file`.
    pub fn new(config_file: &Path, asks: bool) -> Setup {
        Setup {
            asks,
            secrets: Vec::new(),
            folder: config_file.parent().unwrap_or(Path::new("/")).to_owned(),
            typed: None,
        }
    }

    /// Gives `take` the secret in the file of a flag, or asks for one until `take` accepts it.
    /// `is_set`: there is one already.
    pub fn secret(
        &mut self,
        flag: Option<&Path>,
        question: &str,
        is_set: bool,
        mut take: impl FnMut(&mut Setup, &Given) -> Result<()>,
    ) -> Result<()> {
        if let Some(file) = flag {
            return take(self, &Given::in_file(file)?);
        }
        if let Some(answer) = self.typed.take() {
            return take(self, &Given::typed(answer));
        }
        while self.asks
            && let Some(answer) = ask_secret(question, if is_set { "keep" } else { "none" })?
        {
            match take(self, &Given::typed(answer)) {
                Ok(()) => break,
                Err(error) => print(&format!("{error:#}\n")),
            }
        }
        Ok(())
    }

    /// Plans to write a secret into `file`, or into a file of our own if that is not a plain path.
    pub fn store(&mut self, file: SecretFile, name: &str, given: &Given) -> SecretFile {
        let file = if file.to_string().starts_with('/') {
            file
        } else {
            self.new_file(name)
        };
        self.secrets
            .push((PathBuf::from(file.to_string()), given.secret.clone()));
        file
    }

    /// The secret that a file has, or will have after this run.
    pub fn stored(&self, file: &SecretFile) -> Option<Secret> {
        let mut planned = self.secrets.iter().rev();
        let planned = planned.find(|(path, _)| *path == Path::new(&file.to_string()));
        let planned = planned.map(|(_, secret)| secret.clone());
        planned.or_else(|| file.read(&environment).ok())
    }

    /// A file in our folder.
    pub fn new_file(&self, name: &str) -> SecretFile {
        SecretFile::new(self.folder.join(name).display().to_string())
    }
}

/// The first of the names that exist, otherwise `usual`.
pub(super) fn existing_or<T>(named: &BTreeMap<String, T>, usual: &str) -> String {
    named.keys().next().map_or(usual, String::as_str).to_owned()
}

/// Connects to the servers of a section, as the verb `check` does. `given` is a secret that is not
/// in its file yet.
pub(super) fn check(section: &dyn Section, given: Option<&Given>) -> Result<()> {
    if let Some(error) = section.errors().into_iter().next() {
        bail!("{error}");
    }
    let is_given = |file: &SecretFile| given.is_some_and(|given| given.place == *file);
    let stored: Vec<&SecretFile> = section
        .secret_files()
        .into_iter()
        .filter(|file| !is_given(file))
        .collect();
    let credentials = Credentials::read(&stored, &section.certificate_files())?;
    if let Some(given) = given {
        credentials.secrets.hold(&given.place, given.secret.clone());
    }
    for (what, found) in runtime::block_on(async { anyhow::Ok(section.check(&credentials).await) })?
    {
        match found {
            Ok(words) => print(&format!("{what}: {words}\n")),
            Err(error) => bail!("{what}: {error:#}"),
        }
    }
    Ok(())
}

/// A text as YAML: plain if it is a path, a host or an address, otherwise in quotes as in JSON,
/// which YAML contains.
pub(crate) fn scalar(text: &str) -> String {
    let is_safe = |letter: char| letter.is_ascii_alphanumeric() || "/._@-".contains(letter);
    let first = text.starts_with(|letter: char| letter.is_ascii_alphabetic() || letter == '/');
    if first && text.contains(['/', '.', '@']) && text.chars().all(is_safe) {
        return text.to_owned();
    }
    serde_json::Value::from(text).to_string()
}
