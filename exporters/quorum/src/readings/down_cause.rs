//! Why a member does not answer. Only the exporter on its host can know, from its files.

use std::collections::BTreeMap;

use gjallarhorn_service::Timestamp;

use super::Readings;
use crate::config::Config;
use crate::labels::DownCause;
use crate::model::NodeKind;
use crate::model::input::has_space_for_segment;
use crate::parse::files::Lock;

impl Readings {
    /// What keeps this node's dqlite from answering; `None` if it answers, or if nothing is known that would.
    pub(super) fn own_down_cause(&self, now: Timestamp, config: &Config) -> Option<DownCause> {
        let files = self.files.as_ref().filter(|reading| reading.is_current(now, config.files_interval.get()));
        let (files, own) = (&files?.value, self.own_address()?);
        let probes = self.probes.as_ref().filter(|reading| reading.is_current(now, config.interval.get()))?;
        probes.value.iter().find(|result| result.address == own && result.outcome.is_err())?;
        let store = self.store.as_ref().filter(|reading| reading.is_current(now, config.disk_interval.get()));
        let store = store.map(|reading| &reading.value);
        let has_lock = |lock| files.locks.as_ref().is_ok_and(|locks| locks.contains(&lock));
        let free = store.and_then(|store| store.space.as_ref().ok()).map(|space| space.free_for_root);
        let certificate = files.certificates.iter().find(|(file, _)| *file == "cluster.crt");
        let not_after = certificate.and_then(|(_, read)| read.as_ref().ok()).map(|certificate| certificate.not_after);
        DownCause::ALL.iter().copied().find(|cause| match cause {
            DownCause::AddressChanged => files.address_local == Some(false),
            DownCause::LogGap => store.is_some_and(|store| store.gaps > 0),
            DownCause::DiskFull => !has_space_for_segment(free),
            DownCause::CertificateExpired => not_after.is_some_and(|end| end < now.unix.as_secs()),
            DownCause::LowMemory => has_lock(Lock::LowMemory) && files.kind == NodeKind::Dqlite,
            DownCause::Stopped => has_lock(Lock::Stopped),
        })
    }

    /// The causes that this and the other exporters know, by address.
    pub(super) fn down_causes(&self, now: Timestamp, config: &Config) -> BTreeMap<String, DownCause> {
        let reported = self.current_reports(now, config).filter_map(|(report, _)| {
            Some((report.address.clone()?, DownCause::of_word(report.down_cause.as_deref()?)?))
        });
        reported.chain(self.own_address().zip(self.own_down_cause(now, config))).collect()
    }
}
