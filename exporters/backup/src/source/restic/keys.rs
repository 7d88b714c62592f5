//! The master key of a repository, and whether restic would still find it.

use std::path::Path;
use std::sync::Mutex;

use gjallarhorn_host::root::absent_is;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_service::{Failure, FailureKind, lock};

use super::{FILE_LIMIT, memory};
use crate::parse::restic::{Id, Key, KeyFile};
use crate::source::store::Store;

const MOST_KEYS: usize = 100;

/// Testing a password takes 32 MiB: one at a time in the whole process.
static PASSWORD_TEST: Mutex<()> = Mutex::new(());

/// A password, and the key files that it was tried on, each with its hash.
#[derive(PartialEq, Eq)]
struct Attempt {
    password: Secret,
    files: Vec<(String, Id)>,
}

pub(super) struct Keys {
    password_file: SecretFile,
    location: String,
    /// The master key, once a password gave it, and the name and the hash of its key file.
    found: Option<(Key, String, Id)>,
    /// The last attempt to find the key, if it failed, and why: the same would fail again.
    refused: Option<(Attempt, String)>,
}

impl Keys {
    pub(super) fn new(password_file: SecretFile, location: String) -> Keys {
        Keys {
            password_file,
            location,
            found: None,
            refused: None,
        }
    }

    pub(super) fn known(&self) -> Option<&Key> {
        self.found.as_ref().map(|(key, ..)| key)
    }

    pub(super) fn forget(&mut self) {
        self.found = None;
    }

    pub(super) fn get(&mut self, store: &mut dyn Store) -> Result<Key, Failure> {
        match self.known() {
            Some(key) => Ok(key.clone()),
            None => self.find(store),
        }
    }

    /// Why restic cannot open the repository, although the master key is known here.
    pub(super) fn fault(&mut self, store: &mut dyn Store) -> Result<Option<String>, Failure> {
        let Some((key, name, hash)) = self.found.clone() else {
            return Ok(None);
        };
        if key.decrypt(&read(store, "config")?).is_none() {
            return Ok(Some("config is damaged or gone".to_owned()));
        }
        if Id::of(&read(store, &format!("keys/{name}"))?) == hash {
            return Ok(None);
        }
        // `restic key passwd` replaces the file, and the new password may be here too.
        match self.find(store) {
            Ok(_) => Ok(None),
            Err(failure) if failure.kind == FailureKind::Denied => Ok(Some(format!(
                "keys/{name} is damaged or gone, and no other key has the password in {}",
                self.password_file
            ))),
            Err(failure) => Err(failure),
        }
    }

    /// The master key, from the key file that has the password.
    fn find(&mut self, store: &mut dyn Store) -> Result<Key, Failure> {
        // `restic init --insecure-no-password` makes a key with the empty password.
        let is_empty = self.password_file.is_empty(&environment);
        let password = if is_empty {
            Secret::new("")
        } else {
            self.password_file.read_private(&environment)?
        };
        let mut attempt = Attempt {
            password,
            files: Vec::new(),
        };
        let mut parsed = Vec::new();
        for entry in store.list("keys", MOST_KEYS)? {
            let stored = read(store, &format!("keys/{}", entry.name))?;
            parsed.push(parse(&entry.name, &stored));
            attempt.files.push((entry.name, Id::of(&stored)));
        }
        let denied =
            |why: &str| Failure::new(FailureKind::Denied, "open", &self.location).because(why);
        if let Some((before, why)) = &self.refused
            && *before == attempt
        {
            return Err(denied(why));
        }
        let mut why = format!(
            "no key of the repository has the password in {}",
            self.password_file
        );
        if is_empty {
            why.push_str(", which is empty");
        }
        for ((name, hash), file) in attempt.files.iter().zip(parsed) {
            match file.map(|file| open(&file, &attempt.password)) {
                Ok(Some(key)) => {
                    self.found = Some((key.clone(), name.clone(), *hash));
                    return Ok(key);
                }
                Ok(None) => {}
                Err(error) => why = format!("{why}; the key {name} was not tried: {error}"),
            }
        }
        let failure = denied(&why);
        self.refused = Some((attempt, why));
        Err(failure)
    }
}

/// A file that is gone is empty.
fn read(store: &mut dyn Store, name: &str) -> Result<Vec<u8>, Failure> {
    absent_is(Vec::new(), store.get(name, FILE_LIMIT))
}

fn parse(name: &str, stored: &[u8]) -> Result<KeyFile, String> {
    let file = KeyFile::parse(stored).map_err(|error| error.to_string())?;
    // Restic refuses it, even if the change is in a field that nobody needs.
    if Id::parse(name).is_some_and(|id| id != Id::of(stored)) {
        return Err("it is damaged".to_owned());
    }
    memory::check(file.memory(), Path::new("/"))?;
    Ok(file)
}

fn open(file: &KeyFile, password: &Secret) -> Option<Key> {
    let _one_at_a_time = lock(&PASSWORD_TEST);
    // restic itself takes quotes in the file for a part of the password.
    let key = file.open(password.as_written());
    if key.is_some() || password.reveal() == password.as_written() {
        return key;
    }
    file.open(password.reveal())
}
