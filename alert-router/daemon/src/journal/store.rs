//! The SQLite file: opens and checks it, creates its tables, renames a corrupt one, and commits
//! rows.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use gjallarhorn_engine::CHECKPOINT_VERSION;
use gjallarhorn_service::whole_file::{Access, Draft};
use rusqlite::config::DbConfig;
use rusqlite::{Connection, ErrorCode, OpenFlags, Transaction};
use tracing::warn;
use url::Url;

use super::FILE;
use super::entry::{Entry, sign};
use super::episode;
use super::error::JournalError;
use crate::old_journals::episodes;

/// How long SQLite waits for a reader (`explain`) that holds a lock.
const BUSY: Duration = Duration::from_secs(2);
/// Bytes of a page.
const PAGE: i64 = 512;
/// The log is moved into the journal when it has so many pages: 4 MiB.
const LOG_PAGES: i64 = 8192;
/// Tables whose damage would lose alerts; checked at each start. They are short, so this takes
/// milliseconds however large the ledger is. Damage in the ledger shows at the first write that
/// meets it.
const VITAL: [&str; 3] = ["event", "checkpoint", "bucket"];

/// The one connection that writes.
#[derive(Debug)]
pub struct Store {
    connection: Connection,
    path: PathBuf,
    /// Whether the last commit has waited for the disk.
    waits: Option<bool>,
}

impl Store {
    /// Opens the journal in `directory`, makes it if there is none, brings it up to date and checks
    /// what is vital.
    ///
    /// # Errors
    /// Any [`JournalError`]; the file is left as it was.
    pub fn open(directory: &Path) -> Result<Self, JournalError> {
        let path = directory.join(FILE);
        let mut connection = Connection::open(&path)?;
        prepare(&connection)?;
        refuse_newer(&connection, &path)?;
        migrate(&mut connection)?;
        for table in VITAL {
            let found: String =
                connection.query_row(&format!("PRAGMA quick_check('{table}')"), [], |row| {
                    row.get(0)
                })?;
            if found != "ok" {
                return Err(JournalError::Corrupt);
            }
        }
        Ok(Store {
            connection,
            path,
            waits: None,
        })
    }

    /// Opens the journal; a corrupt one is renamed and a new one begun, because a router must
    /// start. The second value is where the corrupt file went.
    ///
    /// # Errors
    /// Why a new file cannot be created.
    pub(crate) fn open_or_replace(
        directory: &Path,
    ) -> Result<(Self, Option<PathBuf>), JournalError> {
        match Store::open(directory) {
            Ok(store) => Ok((store, None)),
            Err(JournalError::Corrupt) => Store::replace(directory),
            Err(other) => Err(other),
        }
    }

    /// Opens a journal that can be read and not written: a full disk, a read-only one.
    ///
    /// # Errors
    /// There is none, it is of a newer version, or SQLite cannot read it without writing.
    pub fn open_read_only(directory: &Path) -> Result<Self, JournalError> {
        let path = directory.join(FILE);
        let connection = open_without_writing(&path)?;
        refuse_newer(&connection, &path)?;
        if applied(&connection)? == 1 {
            connection.execute_batch(FEWER_PAGES_AS_VIEWS)?;
        }
        Ok(Store {
            connection,
            path,
            waits: None,
        })
    }

    /// Renames the journal, whatever is in it, and begins a new one.
    ///
    /// # Errors
    /// Why a new file cannot be created.
    pub fn replace(directory: &Path) -> Result<(Self, Option<PathBuf>), JournalError> {
        let aside = set_aside(directory)?;
        Ok((Store::open(directory)?, Some(aside)))
    }

    /// Closes the journal so that all of it stands in one file. Without this the log stays, as
    /// after a kill, and the next start reads it.
    ///
    /// # Errors
    /// An error of SQLite; the log stays then.
    pub fn close(self) -> Result<(), JournalError> {
        self.connection
            .set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, false)?;
        self.connection.close().map_err(|(_, error)| error.into())
    }

    /// Writes all of `entries` or none; on return they are on the disk. Rows that a replay would
    /// write again are not waited for: a power cut may undo them, and the next commit takes them
    /// along.
    ///
    /// # Errors
    /// An error of SQLite; nothing was written then.
    pub fn commit(&mut self, entries: &[Entry]) -> Result<(), JournalError> {
        let wait = !entries.iter().all(Entry::follows_from_the_log);
        if self.waits != Some(wait) {
            self.connection.pragma_update(
                None,
                "synchronous",
                if wait { "FULL" } else { "NORMAL" },
            )?;
            self.waits = Some(wait);
        }
        let transaction = self.connection.transaction()?;
        for entry in entries {
            entry.write(&transaction)?;
        }
        Ok(transaction.commit()?)
    }

    /// Copies the journal to `journal.db.unreadable`. An older copy is replaced once the new one is
    /// complete.
    pub(super) fn keep_copy(&self) -> Result<(), JournalError> {
        // SQLite fills the empty draft, and syncs it.
        let draft = Draft::new(
            &self.path.with_extension("db.unreadable"),
            "",
            Access::Private,
        )
        .map_err(JournalError::of_file)?;
        self.connection
            .execute("VACUUM INTO ?", [draft.path().to_string_lossy()])?;
        draft.commit().map(drop).map_err(JournalError::of_file)
    }

    pub(super) fn transaction(&mut self) -> Result<Transaction<'_>, JournalError> {
        Ok(self.connection.transaction()?)
    }

    /// For the modules beside this one that read or prune.
    pub(super) fn connection(&self) -> &Connection {
        &self.connection
    }
}

/// Opens a journal where SQLite can create no file beside it. It takes no locks.
pub(crate) fn open_without_writing(path: &Path) -> rusqlite::Result<Connection> {
    let log = fs::metadata(path.with_extension("db-wal"));
    let mut url = std::path::absolute(path)
        .ok()
        .and_then(|path| Url::from_file_path(path).ok())
        .ok_or_else(|| rusqlite::Error::InvalidPath(path.to_owned()))?;
    // Without a log all is in the file, and SQLite must not try to make one.
    if log.is_err_and(|error| error.kind() == io::ErrorKind::NotFound) {
        url.set_query(Some("immutable=1"));
    }

    // Without locks SQLite keeps the index of the log in memory, and needs no room for
    // `journal.db-shm`.
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_URI;
    let connection = Connection::open_with_flags_and_vfs(url.as_str(), flags, "unix-none")?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    connection.execute_batch("PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = MEMORY")?;
    Ok(connection)
}

/// The cache has room for the pages of one commit of the ledger, or they would be written twice.
/// Pages are small, because most commits change one row in each, and SD cards wear out with the
/// bytes written.
fn prepare(connection: &Connection) -> Result<(), JournalError> {
    connection.busy_timeout(BUSY)?;
    connection.pragma_update(None, "page_size", PAGE)?;
    connection.pragma_update(None, "journal_mode", "WAL")?;
    connection.pragma_update(None, "wal_autocheckpoint", LOG_PAGES)?;
    // A log that cannot be trusted any more must not be moved into the journal when it is closed
    // after a failure.
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    connection.pragma_update(None, "cache_size", -2048)?;
    connection.pragma_update(None, "journal_size_limit", 16 << 20)?;
    connection.set_prepared_statement_cache_capacity(32);
    Ok(())
}

/// Renames the file and its companions; an older one that was set aside is replaced, so they cannot
/// fill the disk.
pub(super) fn set_aside(directory: &Path) -> Result<PathBuf, JournalError> {
    for companion in ["-wal", "-shm", ""] {
        let from = directory.join(format!("{FILE}{companion}"));
        let to = directory.join(format!("{FILE}.corrupt{companion}"));
        match fs::rename(from, to) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                return Err(JournalError::ReadOnly);
            }
            _ => {}
        }
    }
    Ok(directory.join(format!("{FILE}.corrupt")))
}

/// Each migration runs once, in one transaction with its version number. Never edit one that was
/// released: append.
pub(crate) const MIGRATIONS: &[&str] = &[FIRST, FEWER_PAGES, WRITER, episode::TABLES];

/// `event` and `checkpoint` rebuild the engine; `bucket` carries announced rate limits over a
/// restart; the others are the ledger, numbered by the event they follow from, so that a replay
/// writes the same rows over themselves. Texts that repeat in every row (targets, groups) are kept
/// as they are: a person may read the file with any tool.
const FIRST: &str = "
CREATE TABLE event(
    seq INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL, kind TEXT NOT NULL, body BLOB NOT NULL);
CREATE TABLE checkpoint(
    part INTEGER PRIMARY KEY, seq INTEGER NOT NULL, at_ms INTEGER NOT NULL, body BLOB NOT NULL);
CREATE TABLE bucket(
    webhook TEXT NOT NULL, route TEXT NOT NULL, remaining INTEGER NOT NULL, until_ms INTEGER NOT NULL,
    PRIMARY KEY(webhook, route)) WITHOUT ROWID;
CREATE TABLE inbox(
    seq INTEGER PRIMARY KEY, delivery TEXT NOT NULL, at_ms INTEGER NOT NULL, source TEXT NOT NULL,
    readable INTEGER NOT NULL, raw BLOB);
CREATE INDEX inbox_delivery ON inbox(delivery);
CREATE INDEX inbox_raw ON inbox(seq) WHERE raw IS NOT NULL;
CREATE TABLE alert(
    seq INTEGER NOT NULL, n INTEGER NOT NULL, at_ms INTEGER NOT NULL, fingerprint TEXT NOT NULL, name TEXT NOT NULL,
    grp TEXT NOT NULL, firing INTEGER NOT NULL, starts_ms INTEGER NOT NULL, PRIMARY KEY(seq, n)) WITHOUT ROWID;
CREATE INDEX alert_fingerprint ON alert(fingerprint);
CREATE INDEX alert_name ON alert(name);
CREATE TABLE decision(
    seq INTEGER NOT NULL, n INTEGER NOT NULL, at_ms INTEGER NOT NULL, what TEXT NOT NULL, grp TEXT NOT NULL,
    target TEXT NOT NULL, reason TEXT NOT NULL, PRIMARY KEY(seq, n)) WITHOUT ROWID;
CREATE INDEX decision_grp ON decision(grp);
CREATE TABLE attempt(
    seq INTEGER PRIMARY KEY, target TEXT NOT NULL, number INTEGER NOT NULL, what TEXT NOT NULL,
    at_ms INTEGER NOT NULL, ended_ms INTEGER, outcome TEXT, detail TEXT, remote TEXT);
CREATE INDEX attempt_number ON attempt(target, number);
CREATE TABLE told(grp TEXT NOT NULL, seq INTEGER NOT NULL, PRIMARY KEY(grp, seq)) WITHOUT ROWID;
CREATE INDEX told_seq ON told(seq);
";

/// What must be on the disk before a webhook is answered is one row in each of two tables without
/// an index: `event` and `webhook`. Everything else follows from them and is written later, many
/// rows at a time. Which groups an attempt spoke of stands in `decision`. A rate limit also says
/// for how long it was announced, whatever the clock says later.
const FEWER_PAGES: &str = "
CREATE TABLE webhook(
    seq INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL, delivery TEXT NOT NULL, source TEXT NOT NULL, body BLOB NOT NULL);
INSERT INTO webhook SELECT seq, at_ms, delivery, source, raw FROM inbox WHERE raw IS NOT NULL;
DROP INDEX inbox_raw;
ALTER TABLE inbox DROP COLUMN raw;
DROP INDEX attempt_number;
DROP TABLE told;
ALTER TABLE bucket ADD COLUMN wait_ms INTEGER NOT NULL DEFAULT 0;
";

/// What [`FEWER_PAGES`] would make of a journal that cannot be written.
const FEWER_PAGES_AS_VIEWS: &str = "
CREATE TEMP VIEW webhook AS SELECT seq, at_ms, delivery, source, raw AS body FROM main.inbox;
CREATE TEMP VIEW bucket AS SELECT *, 0 AS wait_ms FROM main.bucket;
";

/// The program that wrote the newest checkpoint. Every later version keeps this table, so that an
/// older program can name it.
const WRITER: &str = "CREATE TABLE writer(version TEXT NOT NULL, checkpoint INTEGER NOT NULL);";

/// Gives a reader the episodes of a journal that no router has migrated yet, in memory.
pub(crate) fn add_missing_episodes(connection: &mut Connection) -> rusqlite::Result<()> {
    connection.pragma_update(None, "temp_store", "MEMORY")?;
    // In one transaction, because a router may migrate the file at any moment.
    let transaction = connection.transaction()?;
    if transaction.table_exists(Some("main"), "episode")? {
        return Ok(());
    }

    if !transaction.table_exists(Some("main"), "webhook")? {
        transaction.execute_batch(FEWER_PAGES_AS_VIEWS)?;
    }
    transaction.execute_batch(&episode::TABLES.replace("CREATE TABLE", "CREATE TEMP TABLE"))?;
    episodes::fill(&transaction)?;
    transaction.commit()
}

/// Fails with [`JournalError::Newer`] if a newer program has written tables or a checkpoint that
/// this one does not know.
fn refuse_newer(connection: &Connection, path: &Path) -> Result<(), JournalError> {
    // An old file has no such table.
    let writer: Result<(String, u32), _> =
        connection.query_row("SELECT version, checkpoint FROM writer", [], |row| {
            Ok((row.get(0)?, row.get(1)?))
        });
    let has_newer_checkpoint = writer
        .as_ref()
        .is_ok_and(|(_, checkpoint)| *checkpoint > CHECKPOINT_VERSION);
    if has_newer_checkpoint || applied(connection)? > MIGRATIONS.len() {
        return Err(JournalError::Newer {
            file: path.display().to_string(),
            version: writer?.0,
        });
    }
    Ok(())
}

/// How many migrations the file has had.
fn applied(connection: &Connection) -> Result<usize, JournalError> {
    let version: i64 = connection.query_row("PRAGMA user_version", [], |row| row.get(0))?;
    Ok(usize::try_from(version).unwrap_or(usize::MAX))
}

/// Brings the file up to this program's version.
fn migrate(connection: &mut Connection) -> Result<(), JournalError> {
    let done = applied(connection)?;
    for (index, sql) in MIGRATIONS.iter().enumerate().skip(done) {
        let version = i64::try_from(index + 1).unwrap_or(i64::MAX);
        let mut transaction = connection.transaction()?;
        transaction.execute_batch(sql)?;

        if *sql == episode::TABLES
            && let Err(failure) = episodes::fill(&transaction)
        {
            // Damage in the ledger must not cost the alerts that wait.
            let is_damage = |code| code == ErrorCode::DatabaseCorrupt;
            if !failure.sqlite_error_code().is_none_or(is_damage) {
                return Err(failure.into());
            }
            warn!(reason = %failure, "the old history is damaged, and is left out");
            transaction.rollback()?;
            transaction = connection.transaction()?;
            transaction.execute_batch(sql)?;
        }

        transaction.pragma_update(None, "user_version", version)?;
        transaction.commit()?;
    }
    if done < MIGRATIONS.len() {
        sign(connection)
    } else {
        Ok(())
    }
}
