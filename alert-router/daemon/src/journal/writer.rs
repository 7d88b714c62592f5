//! The thread that writes the journal. Each request gets an answer within a timeout, or
//! [`JournalError::Blocked`].
//!
//! A disk can stop answering for ever: a suspended pool blocks `fsync` until it is cleared. So only
//! this thread accesses the file, and the event loop stops waiting and continues from memory. While
//! a request is not answered, the next ones fail at once, because the thread is blocked.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::timeout;

use super::entry::Entry;
use super::error::JournalError;
use super::load::StoredState;
use super::loss::{Loss, LossDetector};
use super::retention::Keep;
use super::store::{Store, set_aside};

/// How long a commit may take before the disk is treated as failed.
pub(crate) const DEADLINE: Duration = Duration::from_secs(5);

/// The result of a commit.
pub(crate) type Committed = Result<Note, JournalError>;

/// What was noticed during a successful request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Note {
    /// The journal, or a part of it, was lost.
    pub lost: Option<Loss>,
    /// Bytes in use, after a prune.
    pub bytes: Option<u64>,
}

type Reply<T> = oneshot::Sender<Result<T, JournalError>>;
type Awaited<T> = oneshot::Receiver<Result<T, JournalError>>;

enum Job {
    Recall(Reply<(StoredState, Note)>),
    Commit(Arc<Vec<Entry>>, Reply<Note>),
    Tidy(i64, Keep, Reply<Note>),
    KeepCopy,
    Close(Reply<()>),
}

/// The handle of the writing thread. Dropping it ends the thread after its last write.
#[derive(Debug)]
pub(crate) struct Writer {
    jobs: mpsc::Sender<Job>,
    /// The thread has a request; if nobody waits for it any more, the thread is blocked.
    busy: Arc<AtomicBool>,
}

impl Writer {
    /// Starts the thread. Nothing is opened yet.
    ///
    /// # Errors
    /// The system's, if no thread can be made.
    pub(crate) fn start(directory: &Path) -> std::io::Result<Self> {
        let (jobs, queue) = mpsc::channel();
        let mut file = File {
            directory: directory.to_owned(),
            store: None,
            corrupt: false,
            needs_copy: false,
            loss_detector: None,
            lost: None,
        };
        let busy = Arc::new(AtomicBool::new(false));
        let working = busy.clone();
        std::thread::Builder::new()
            .name("journal".into())
            .spawn(move || {
                while let Ok(job) = queue.recv() {
                    file.work(job, &working);
                }
            })?;
        Ok(Writer { jobs, busy })
    }

    /// Opens the file and reads back what an earlier process left. This may take long on a slow SD
    /// card.
    ///
    /// # Errors
    /// Any [`JournalError`]. The router starts all the same.
    pub(crate) async fn load(
        &mut self,
        timeout: Duration,
    ) -> Result<(StoredState, Note), JournalError> {
        self.ask(timeout, Job::Recall).await
    }

    /// Writes `entries`; on success they are on the disk.
    ///
    /// # Errors
    /// Any [`JournalError`]. After [`JournalError::Blocked`] the rows may still reach the disk,
    /// later.
    pub(crate) async fn commit(&mut self, entries: Arc<Vec<Entry>>) -> Committed {
        self.begin_commit(entries).await
    }

    /// The same, but the thread begins at once, and the caller can do other work before it waits.
    pub(crate) fn begin_commit(
        &mut self,
        entries: Arc<Vec<Entry>>,
    ) -> impl Future<Output = Committed> + use<> {
        answer_within(DEADLINE, self.send(|reply| Job::Commit(entries, reply)))
    }

    /// Has the journal copied before it is changed again. Requests fail for as long as the copy
    /// does.
    pub(crate) fn keep_copy(&mut self) {
        let _ = self.jobs.send(Job::KeepCopy);
    }

    /// Takes a step of retention.
    ///
    /// # Errors
    /// Any [`JournalError`].
    pub(crate) async fn prune(&mut self, now_ms: i64, keep: Keep) -> Committed {
        self.ask(DEADLINE, |reply| Job::Tidy(now_ms, keep, reply))
            .await
    }

    /// Closes the file after the last commit: a clean end, which the next start can tell from a
    /// kill.
    ///
    /// # Errors
    /// Any [`JournalError`]; nothing is lost then, the next start only has more to read.
    pub(crate) async fn close(&mut self) -> Result<(), JournalError> {
        self.ask(DEADLINE, Job::Close).await
    }

    async fn ask<T>(
        &mut self,
        limit: Duration,
        job: impl FnOnce(Reply<T>) -> Job,
    ) -> Result<T, JournalError> {
        answer_within(limit, self.send(job)).await
    }

    /// `None` if the thread is blocked.
    fn send<T>(&mut self, job: impl FnOnce(Reply<T>) -> Job) -> Option<Awaited<T>> {
        if self.busy.swap(true, Ordering::AcqRel) {
            return None;
        }
        let (reply, answer) = oneshot::channel();
        let _ = self.jobs.send(job(reply));
        Some(answer)
    }
}

async fn answer_within<T>(limit: Duration, answer: Option<Awaited<T>>) -> Result<T, JournalError> {
    let done = timeout(limit, answer.ok_or(JournalError::Blocked)?).await;
    done.ok()
        .and_then(Result::ok)
        .unwrap_or(Err(JournalError::Blocked))
}

/// The file as the thread sees it: closed after any error, opened again by the next request.
struct File {
    directory: PathBuf,
    store: Option<Store>,
    /// The last error was damage that the check at opening does not find.
    corrupt: bool,
    /// Nothing may be changed until a copy of the file was made.
    needs_copy: bool,
    /// The lock on the state directory; two routers with one journal would send everything twice.
    loss_detector: Option<LossDetector>,
    /// A loss that was noticed when the file was opened, and not reported yet.
    lost: Option<Loss>,
}

impl File {
    fn work(&mut self, job: Job, busy: &AtomicBool) {
        match job {
            Job::Recall(reply) => {
                let done = self.with(|store| store.load());
                answer(
                    reply,
                    busy,
                    done.or_else(|failure| self.load_read_only(failure)),
                );
            }
            Job::Commit(entries, reply) => {
                let done = self
                    .still_there()
                    .and_then(|()| self.with(|store| store.commit(&entries)));
                let done = done.map(|((), note)| note);
                drop(entries);
                answer(reply, busy, done);
            }
            Job::Tidy(now_ms, keep, reply) => {
                let done = self.with(|store| {
                    store.prune(now_ms, &keep)?;
                    store.bytes_in_use()
                });
                answer(
                    reply,
                    busy,
                    done.map(|(bytes, note)| Note {
                        bytes: Some(bytes),
                        ..note
                    }),
                );
            }
            Job::KeepCopy => self.needs_copy = true,
            Job::Close(reply) => {
                let done = self.close();
                answer(reply, busy, done);
            }
        }
    }

    /// Acknowledged alerts must be sent even if the disk is full, so a journal that cannot be
    /// written is still read.
    fn load_read_only(&self, failure: JournalError) -> Result<(StoredState, Note), JournalError> {
        match failure {
            JournalError::Full | JournalError::ReadOnly | JournalError::Other(_) => {
                let stored = Store::open_read_only(&self.directory).and_then(|store| store.load());
                stored
                    .map(|stored| (stored, Note::default()))
                    .map_err(|_| failure)
            }
            other => Err(other),
        }
    }

    fn with<T>(
        &mut self,
        work: impl FnOnce(&mut Store) -> Result<T, JournalError>,
    ) -> Result<(T, Note), JournalError> {
        let mut store = match self.store.take() {
            Some(store) => store,
            None => self.open()?,
        };
        self.corrupt = false;
        let copied = if self.needs_copy {
            store.keep_copy()
        } else {
            Ok(())
        };
        // A corrupt file is kept as a whole.
        self.needs_copy = !matches!(copied, Ok(()) | Err(JournalError::Corrupt));
        let done = copied
            .and_then(|()| work(&mut store))
            .inspect_err(|failure| self.corrupt = matches!(failure, JournalError::Corrupt))?;
        self.store = Some(store);
        self.loss_detector
            .iter_mut()
            .for_each(LossDetector::written);
        Ok((
            done,
            Note {
                lost: self.lost.take(),
                bytes: None,
            },
        ))
    }

    fn open(&mut self) -> Result<Store, JournalError> {
        let loss_detector = match self.loss_detector.take() {
            Some(loss_detector) => loss_detector,
            None => LossDetector::lock(&self.directory)?,
        };
        let lost = self.loss_detector.insert(loss_detector).lost_while_closed();
        let begin_anew = self.corrupt || lost == Some(Loss::Deleted);
        let (store, aside) = if begin_anew {
            Store::replace(&self.directory)?
        } else {
            Store::open_or_replace(&self.directory)?
        };
        let corrupt = aside
            .filter(|_| lost != Some(Loss::Deleted))
            .map(Loss::Corrupt);
        self.lost = corrupt.or(lost).or(self.lost.take());
        Ok(store)
    }

    /// Checks that the open file was not deleted. If it was, it is closed and the rest is renamed.
    fn still_there(&mut self) -> Result<(), JournalError> {
        let Some((loss_detector, _)) = self.loss_detector.as_mut().zip(self.store.as_ref()) else {
            return Ok(());
        };
        let Some(lost) = loss_detector.lost_while_open() else {
            return Ok(());
        };
        self.store = None;
        if lost == Loss::Deleted {
            set_aside(&self.directory)?;
        }
        loss_detector.forget();
        Err(JournalError::Deleted)
    }

    fn close(&mut self) -> Result<(), JournalError> {
        // In this order, so that a kill in between cannot look like a lost log.
        self.loss_detector
            .iter_mut()
            .for_each(LossDetector::closing);
        self.store.take().map_or(Ok(()), Store::close)
    }
}

/// Marks the thread as free before the answer is sent, or the next request could fail.
fn answer<T>(reply: Reply<T>, busy: &AtomicBool, done: Result<T, JournalError>) {
    busy.store(false, Ordering::Release);
    let _ = reply.send(done);
}
