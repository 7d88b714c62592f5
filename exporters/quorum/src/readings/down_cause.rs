//! Why a member does not answer. Only the exporter on its host can know, from its files.

use std::collections::BTreeMap;

use gjallarhorn_service::Timestamp;

use super::{Readings, current};
use crate::config::Config;
use crate::labels::{DownCause, FILES_DAMAGED, PeerFailure};
use crate::model::NodeKind;
use crate::model::input::has_space_for_segment;
use crate::parse::files::Lock;

/// Why a member does not answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// dqlite refuses to load a file. Only the exporter on that host knows its name.
    Damaged(Option<String>),
    Other(DownCause),
}

impl Cause {
    fn of_word(word: &str) -> Option<Self> {
        if word == FILES_DAMAGED {
            Some(Self::Damaged(None))
        } else {
            DownCause::of_word(word).map(Self::Other)
        }
    }

    pub(crate) fn word(&self) -> &'static str {
        match self {
            Self::Damaged(_) => FILES_DAMAGED,
            Self::Other(cause) => cause.word(),
        }
    }

    /// The cause and what to do, as part of a sentence.
    pub(crate) fn describe(&self, node: &str) -> String {
        match self {
            Self::Damaged(file) => format!(
                "the files of {node} are damaged{}; let it leave and join again, but only while the others have a quorum",
                file.as_ref()
                    .map(|file| format!(" ({file})"))
                    .unwrap_or_default()
            ),
            Self::Other(cause) => cause.describe(node),
        }
    }
}

impl Readings {
    /// Whether this node's dqlite answered the last probe; `None` if it was not probed.
    pub(crate) fn own_answer(&self) -> Option<Result<(), PeerFailure>> {
        let result = self.probe_of(&self.own_address()?)?;
        Some(super::model_input::peer(result).answer.map(drop))
    }

    /// What keeps this node's dqlite from answering; `None` if it answers, or if nothing is known
    /// that would.
    pub(super) fn own_down_cause(&self, now: Timestamp, config: &Config) -> Option<Cause> {
        let files = &current(self.files.as_ref(), now, config.files_interval.get())?.value;
        let probes = &current(self.probes.as_ref(), now, config.interval.get())?.value;
        let own = self.own_address()?;
        let is_down = probes
            .iter()
            .any(|result| result.address == own && result.outcome.is_err());
        if !is_down {
            return None;
        }
        // The other causes can be named even if the data directory cannot be read.
        let store = current(self.store.as_ref(), now, config.disk_interval.get());
        let free = store.and_then(|store| Some(store.value.space.as_ref().ok()?.free_for_root));
        let has_lock = |lock| matches!(&files.locks, Ok(locks) if locks.contains(&lock));
        let has_expired = match files
            .certificates
            .iter()
            .find(|(file, _)| *file == "cluster.crt")
        {
            Some((_, Ok(certificate))) => certificate.not_after < now.unix.as_secs(),
            _ => false,
        };
        let cause = DownCause::ALL.iter().copied().find(|cause| match cause {
            DownCause::AddressChanged => files.address_local == Some(false),
            DownCause::LogGap => store.is_some_and(|store| store.value.gaps > 0),
            DownCause::DiskFull => !has_space_for_segment(free),
            DownCause::CertificateExpired => has_expired,
            DownCause::LowMemory => has_lock(Lock::LowMemory) && files.kind == NodeKind::Dqlite,
            DownCause::Stopped => has_lock(Lock::Stopped),
        });
        match (cause, store.and(self.damaged_file.clone())) {
            // A start would not help. Every other cause has to be removed before the node can join
            // again.
            (None | Some(DownCause::Stopped), Some(file)) => Some(Cause::Damaged(Some(file))),
            (cause, _) => cause.map(Cause::Other),
        }
    }

    /// The causes that this and the other exporters know, by address.
    pub(super) fn down_causes(&self, now: Timestamp, config: &Config) -> BTreeMap<String, Cause> {
        let reported = self.current_reports(now, config).filter_map(|(report, _)| {
            Some((
                report.address.clone()?,
                Cause::of_word(report.down_cause.as_deref()?)?,
            ))
        });
        reported
            .chain(self.own_address().zip(self.own_down_cause(now, config)))
            .collect()
    }
}
