//! The master key of a repository, and whether restic would still find it.

use std::path::Path;
use std::sync::Mutex;

use gjallarhorn_host::root::absent_is;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_service::{Failure, FailureKind, lock};

use super::parse::{Id, Key, KeyFile};
use super::{FILE_LIMIT, memory};
use crate::stores::Store;
use crate::stores::access::not_absent;

const MOST_KEYS: usize = 100;

/// Testing a password takes 32 MiB: one at a time in the whole process.
static PASSWORD_TEST: Mutex<()> = Mutex::new(());

/// A password, and the key files that it was tried on, each with its hash.
#[derive(PartialEq, Eq)]
struct Attempt {
    password: Secret,
    files: Vec<(String, Id)>,
}

/// The master key, and the key file that gave it.
#[derive(Clone)]
struct Found {
    key: Key,
    name: String,
    hash: Id,
    /// The names of all key files at that time.
    listed: Vec<String>,
}

pub(super) struct Keys {
    password_file: SecretFile,
    location: String,
    /// `None` until a password gave it.
    found: Option<Found>,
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
        self.found.as_ref().map(|found| &found.key)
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

    /// Why restic cannot open the repository, although the master key is known here. After a new
    /// password it fails as `denied`, and so does each reading until the exporter has that
    /// password.
    pub(super) fn fault(&mut self, store: &mut dyn Store) -> Result<Option<String>, Failure> {
        let Some(found) = self.found.clone() else {
            return Ok(None);
        };
        if found.key.decrypt(&read(store, "config")?).is_none() {
            return Ok(Some("config is damaged or gone".to_owned()));
        }
        let file = format!("keys/{}", found.name);
        if Id::of(&read(store, &file)?) == found.hash {
            return Ok(None);
        }
        // `restic key passwd` replaces the file, and the new password may be here too.
        let Err(failure) = self.find(store) else {
            return Ok(None);
        };
        if failure.kind != FailureKind::Denied {
            return Err(failure);
        }
        // A restart would forget the key too, so the same alert asks for the password.
        if is_replaced(store, &found)? {
            self.forget();
            return Err(failure);
        }
        Ok(Some(format!(
            "{file} is damaged or gone, and no other key has the password that was read from {}",
            self.password_file
        )))
    }

    /// The master key, from the key file that has the password.
    fn find(&mut self, store: &mut dyn Store) -> Result<Key, Failure> {
        // `restic init --insecure-no-password` makes a key with the empty password.
        let is_empty = self.password_file.is_empty(&environment);
        let password = if is_empty {
            Secret::new("")
        } else {
            let read = self.password_file.read_private(&environment);
            // Or else it would count as a disk that is away.
            read.map_err(not_absent)?
        };
        let mut attempt = Attempt {
            password,
            files: Vec::new(),
        };
        let mut parsed = Vec::new();
        for entry in store.list("keys", MOST_KEYS)? {
            let stored = read(store, &format!("keys/{}", entry.name))?;
            parsed.push(parse(&entry.name, &stored).and_then(within_memory));
            attempt.files.push((entry.name, Id::of(&stored)));
        }
        let denied =
            |why: &str| Failure::new(FailureKind::Denied, "open", &self.location).because(why);
        if let Some((before, why)) = &self.refused
            && *before == attempt
        {
            return Err(denied(why));
        }
        let mut reasons = Vec::new();
        for ((name, hash), file) in attempt.files.iter().zip(parsed) {
            match file.map(|file| open(&file, &attempt.password)) {
                Ok(Some(key)) => {
                    self.found = Some(Found {
                        key: key.clone(),
                        name: name.clone(),
                        hash: *hash,
                        listed: attempt.files.iter().map(|(name, _)| name.clone()).collect(),
                    });
                    return Ok(key);
                }
                Ok(None) => {}
                Err(error) => reasons.push(format!("the key {name} was not tried: {error}")),
            }
        }
        // If no key was tried, nothing is known about the password.
        if reasons.is_empty() || reasons.len() < attempt.files.len() {
            // The file may be newer than the copy that systemd has made of it.
            reasons.push(format!(
                "no key of the repository has the password that was read from {}{}; put a new password into that file, \
                 and with systemd run `sudo gjallarhorn-exporter setup`",
                self.password_file,
                if is_empty { ", which is empty" } else { "" }
            ));
        }
        let why = reasons.join("; ");
        let failure = denied(&why);
        self.refused = Some((attempt, why));
        Err(failure)
    }
}

/// Whether its file is gone, and an intact one has come. A key that was there before, such as that
/// of another machine, does not make up for a lost one.
fn is_replaced(store: &mut dyn Store, found: &Found) -> Result<bool, Failure> {
    let mut has_new = false;
    for entry in store.list("keys", MOST_KEYS)? {
        if entry.name == found.name {
            return Ok(false);
        }
        if !found.listed.contains(&entry.name) {
            let stored = read(store, &format!("keys/{}", entry.name))?;
            has_new |= parse(&entry.name, &stored).is_ok();
        }
    }
    Ok(has_new)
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
    Ok(file)
}

fn within_memory(file: KeyFile) -> Result<KeyFile, String> {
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
