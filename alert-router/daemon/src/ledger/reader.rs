//! Routes that read the ledger. Threads read it, because the event loop touches no file.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::{Answer, Head, Route};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use super::LedgerError;
use crate::secrets::Secrets;
use crate::shared::Shared;

/// Readers of the ledger at a time.
const READERS: usize = 2;
/// How long a request waits for its turn.
const DEADLINE: Duration = Duration::from_secs(5);

/// Makes a text from the ledger in a directory, for a request and the present time.
pub type Read = fn(&Path, &Head, Timestamp) -> Result<String, LedgerError>;

/// The ledger, for several routes.
#[derive(Debug)]
pub struct LedgerReader {
    directory: PathBuf,
    shared: Arc<Shared>,
    secrets: Arc<Secrets>,
    places: Arc<Semaphore>,
}

impl LedgerReader {
    /// Reads the journal in `directory`.
    #[must_use]
    pub fn new(
        directory: PathBuf,
        shared: Arc<Shared>,
        secrets: Arc<Secrets>,
    ) -> Arc<LedgerReader> {
        Arc::new(LedgerReader {
            directory,
            shared,
            secrets,
            places: Arc::new(Semaphore::new(READERS)),
        })
    }

    /// A route at `path`.
    #[must_use]
    pub fn route(self: &Arc<Self>, path: &str, read: Read, answer: fn(String) -> Answer) -> Route {
        let ledger = self.clone();
        Route::get(path, move |request| {
            let ledger = ledger.clone();
            async move {
                let now = ledger.shared.clock.now();
                ledger
                    .text(move |directory| read(directory, &request.head, now))
                    .await
                    .map_or_else(|failure| failure, answer)
            }
        })
    }

    /// A text that is made from the ledger, without secrets; or the answer that says why there is
    /// none.
    pub async fn text(
        &self,
        read: impl FnOnce(&Path) -> Result<String, LedgerError> + Send + 'static,
    ) -> Result<String, Answer> {
        // A read may block for ever if the disk does not answer, so the number of readers is
        // limited.
        let Ok(Ok(place)) = timeout(DEADLINE, self.places.clone().acquire_owned()).await else {
            return Err(Answer::text(503, "the ledger is being read by others\n"));
        };
        Ok(self.secrets.scrub(&self.read(place, read).await?))
    }

    /// What `read` finds, if the ledger can be read soon. For pages that can do without it.
    pub async fn if_quick<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Path) -> Result<T, LedgerError> + Send + 'static,
    ) -> Option<T> {
        let read = async {
            self.read(self.places.clone().acquire_owned().await.ok()?, read)
                .await
                .ok()
        };
        timeout(DEADLINE, read).await.ok()?
    }

    async fn read<T: Send + 'static>(
        &self,
        place: OwnedSemaphorePermit,
        read: impl FnOnce(&Path) -> Result<T, LedgerError> + Send + 'static,
    ) -> Result<T, Answer> {
        let directory = self.directory.clone();
        let read = tokio::task::spawn_blocking(move || {
            let _place = place;
            read(&directory)
        });
        match read.await {
            Ok(found) => found.map_err(|failure| Answer::text(503, format!("{failure}\n"))),
            Err(_) => Err(Answer::text(503, "the ledger cannot be read\n")),
        }
    }
}
