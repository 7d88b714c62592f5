//! The samples that only etcd has, and those that dqlite has from its disk.

use gjallarhorn_metrics::Snapshot;

use super::SERIES_LIMIT;
use crate::families as f;
use crate::labels::ETCD;
use crate::parse::etcd::Alarm;
use crate::readings::{Assessment, Readings};
use crate::source::etcd::access::AUTHORITY;

/// Alarms, the log of this node's member, and certificates.
pub(crate) fn etcd(readings: &Readings, assessment: &Assessment, cluster: &str) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let (labels, input) = ([cluster, ETCD], &assessment.input);
    for alarm in Alarm::ALL.iter().filter(|_| !input.etcd.logs.is_empty()) {
        out.push(
            &f::ALARM,
            [cluster, ETCD, alarm.word()],
            input.etcd.alarms.iter().any(|(one, _)| one == alarm),
        );
    }
    for (alarm, address) in &input.etcd.alarms {
        let Some(address) = address else { continue };
        out.push(
            &f::MEMBER_ALARM,
            [
                cluster,
                ETCD,
                address,
                input.names.name_of(address),
                alarm.word(),
            ],
            1_u64,
        );
    }
    if let Some(own) = readings
        .etcd
        .own_status()
        .filter(|_| !input.etcd.logs.is_empty())
    {
        out.push(&f::RAFT_TERM, labels, own.term);
        out.push(&f::RAFT_LAST_INDEX, labels, own.index);
        out.push(&f::STORE_DB_BYTES, labels, own.database_bytes);
    }
    for (file, certificate) in readings
        .etcd
        .certificates
        .iter()
        .flat_map(|reading| &reading.value)
    {
        // Those of MicroK8s are reported under their own names.
        if readings.etcd.is_without_microk8s {
            out.push(
                &f::CERTIFICATE_NOT_AFTER,
                [cluster, ETCD, file],
                certificate.not_after,
            );
        }
        if *file == AUTHORITY {
            out.push(
                &f::CERTIFICATE_INFO,
                [cluster, ETCD, &certificate.fingerprint],
                1_u64,
            );
        }
    }
    out.finish()
}
