//! What survives a restart of the exporter: that this node's disk was full and its dqlite has not
//! been restarted since, which stops were approved, and the host names of the members.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Mutex;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, bounded};
use serde::{Deserialize, Serialize};

use super::lock;
use crate::source::etcd::members::EtcdMember;

/// The layout of the file.
const VERSION: u32 = 1;
/// A random id that the kernel makes at each boot. The state is worthless after a reboot, since
/// dqlite was restarted too.
const BOOT_ID: &str = "proc/sys/kernel/random/boot_id";
/// The id has 36 characters.
const BOOT_ID_LIMIT: usize = 64;

/// The state that is saved.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SavedState {
    /// This node's disk was full once, and its dqlite has not been restarted since.
    pub(super) was_full: bool,
    /// When the stop of each member was approved, in milliseconds since boot.
    pub(super) approved: BTreeMap<String, u64>,
    /// The host names of the other members, by address. They outlast a reboot.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) names: BTreeMap<String, String>,
    /// The members of etcd. So do they.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) etcd: Vec<EtcdMember>,
}

/// The content of the file.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Content {
    boot: String,
    kept: SavedState,
}

/// The state file of the role.
#[derive(Debug)]
pub(super) struct StateStore {
    file: StateFile,
    boot: String,
    last_written: Mutex<SavedState>,
}

impl StateStore {
    /// Opens the file in the folder `state`, and reads what was saved since the machine below
    /// `root` was booted.
    ///
    /// # Errors
    /// A newer version of the exporter wrote the file.
    pub(super) fn load(state: &Path, root: &Path) -> Result<(StateStore, SavedState), Failure> {
        let file = StateFile::new(state, "quorum.yaml", VERSION);
        // Without a boot id the saved state is used: a disk that wrongly counts as full only makes
        // the answers more careful.
        let boot = bounded::read_text(&root.join(BOOT_ID), BOOT_ID_LIMIT)
            .unwrap_or_default()
            .trim()
            .to_owned();
        let content = file.load_or_default::<Option<Content>>("the datastore")?;
        let saved = match content {
            Some(content) if content.boot == boot => content.kept,
            Some(content) => SavedState {
                names: content.kept.names,
                etcd: content.kept.etcd,
                ..SavedState::default()
            },
            None => SavedState::default(),
        };
        Ok((
            StateStore {
                file,
                boot,
                last_written: Mutex::new(saved.clone()),
            },
            saved,
        ))
    }

    /// Writes the state if it changed. Blocks.
    pub(super) fn store(&self, state: SavedState) {
        let mut last_written = lock(&self.last_written);
        if *last_written == state {
            return;
        }
        if let Err(failure) = self.file.store(&Content {
            boot: self.boot.clone(),
            kept: state.clone(),
        }) {
            tracing::warn!(
                error = chain(&failure),
                "cannot save the state of the quorum role, a restart forgets approved stops and full disks"
            );
        }
        *last_written = state;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_state_lasts_until_the_next_boot() {
        let folder = tempfile::tempdir().unwrap();
        let boot = folder.path().join(BOOT_ID);
        std::fs::create_dir_all(boot.parent().unwrap()).unwrap();
        std::fs::write(&boot, "one\n").unwrap();
        let load = || StateStore::load(&folder.path().join("state"), folder.path()).unwrap();
        let (store, saved) = load();
        assert!(!saved.was_full);
        let names = BTreeMap::from([("10.0.0.2:19001".to_owned(), "pi-2".to_owned())]);
        store.store(SavedState {
            was_full: true,
            names: names.clone(),
            ..SavedState::default()
        });
        assert!(load().1.was_full);
        std::fs::write(&boot, "two\n").unwrap();
        assert_eq!(
            load().1,
            SavedState {
                names,
                ..SavedState::default()
            }
        );
    }
}
