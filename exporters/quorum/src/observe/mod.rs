//! From what is known to samples, through the family table. Pure; an unknown value is no sample.

mod etcd;
mod kubernetes;

use std::time::Duration;

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};

use crate::families as f;
use crate::labels::{Authority, DQLITE, SegmentState};
use crate::model::cluster_view::Comparison;
use crate::model::input::has_space_for_segment;
use crate::model::{ClusterStatus, NodeKind, Peer, PeerAnswer};
use crate::parse::files::Lock;
use crate::parse::wire::Role;
use crate::readings::{Assessment, Readings};
use crate::source::dqlite::{PeerFailure, ProbeResult};
use crate::source::node_files::{NodeFiles, ServiceUsage};
use crate::source::raft::Store;
pub(crate) use etcd::etcd;
pub(crate) use kubernetes::kubernetes;

/// The most series that one group of samples may have: enough for a hundred peers.
const SERIES_LIMIT: usize = 20_000;

/// The samples of the whole cluster: voters, quorum, members, leader, and which node may be
/// stopped.
pub(crate) fn cluster(assessment: &Assessment, cluster: &str) -> Snapshot {
    let backend = assessment.input.local.kind().backend();
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let status = &assessment.status;
    out.push_states(
        &f::HA_REASON,
        [cluster, backend, ""],
        status.ha_reason.word(),
    );
    out.push_states(
        &f::VIEW_AUTHORITY,
        [cluster, backend, ""],
        status.view.authority.word(),
    );
    status
        .workers
        .iter()
        .for_each(|node| out.push(&f::WORKER_INFO, [cluster, backend, node], 1_u64));
    let kind = assessment.input.local.kind();
    if kind == NodeKind::Worker {
        safe_to_stop(status, [cluster, backend], &mut out);
        return out.finish();
    }
    if status.view.authority != Authority::None {
        member_counts(status, kind, [cluster, backend], &mut out);
        members(assessment, [cluster, backend], &mut out);
    }
    redundancy(status, [cluster, backend], &mut out);
    failure_domains(status, [cluster, backend], &mut out);
    leader(assessment, [cluster, backend], &mut out);
    safe_to_stop(status, [cluster, backend], &mut out);
    out.finish()
}

/// What the member list alone says.
fn member_counts(
    status: &ClusterStatus,
    kind: NodeKind,
    [cluster, backend]: [&str; 2],
    out: &mut SnapshotBuilder,
) {
    let labels = [cluster, backend];
    let is_dqlite = kind == NodeKind::Dqlite;
    out.push_some(
        &f::HA_REPORTED,
        labels,
        is_dqlite.then(|| status.ha_reported()),
    );
    out.push(&f::VOTERS, labels, status.voters.len());
    out.push(&f::SIZE, labels, status.quorum_size());
    for role in Role::ALL
        .iter()
        .filter(|role| is_dqlite || **role != Role::Spare)
    {
        out.push(
            &f::MEMBERS,
            [cluster, backend, kind.role_word(*role)],
            status.view.with_role(*role).count(),
        );
        let online = status.members_online.map(|online| online[*role as usize]);
        out.push_some(
            &f::MEMBERS_ONLINE,
            [cluster, backend, kind.role_word(*role)],
            online,
        );
    }
    // Only dqlite has standbys.
    if is_dqlite {
        out.push_some(&f::STANDBY_SHORTAGE, labels, status.standby_shortage());
    }
}

fn members(assessment: &Assessment, [cluster, backend]: [&str; 2], out: &mut SnapshotBuilder) {
    for member in &assessment.status.view.members {
        let node = assessment.input.names.name_of(&member.address);
        let role = assessment.input.local.kind().role_word(member.role);
        let labels = [
            cluster,
            backend,
            &member.id.to_string(),
            &member.address,
            node,
            role,
        ];
        out.push(&f::MEMBER_INFO, labels, 1_u64);
        if let Some(cause) = assessment.down_causes.get(&member.address) {
            out.push(
                &f::MEMBER_DOWN_CAUSE,
                [cluster, backend, node, cause.word()],
                1_u64,
            );
        }
        if assessment.input.local.address.as_ref() == Some(&member.address) {
            out.push(&f::OWN_MEMBER_INFO, [cluster, backend, node, role], 1_u64);
        }
    }
}

fn redundancy(status: &ClusterStatus, labels: [&str; 2], out: &mut SnapshotBuilder) {
    let Some(redundancy) = status.redundancy else {
        return;
    };
    out.push_some(&f::HA, labels, status.ha());
    out.push(&f::VOTERS_ONLINE, labels, redundancy.voters_online);
    out.push(&f::VOTERS_EFFECTIVE, labels, redundancy.voters_effective);
    out.push(&f::MARGIN, labels, redundancy.margin);
    out.push(
        &f::FAILURES_TOLERABLE,
        labels,
        redundancy.failures_tolerable,
    );
    out.push(
        &f::FAILURES_TOLERABLE_SEQUENTIAL,
        labels,
        redundancy.failures_tolerable_sequential,
    );
}

fn failure_domains(status: &ClusterStatus, labels: [&str; 2], out: &mut SnapshotBuilder) {
    if let Some(domains) = status.failure_domains {
        out.push(&f::FAILURE_DOMAINS, labels, domains.count);
        out.push_some(&f::DOMAIN_LOSS_TOLERABLE, labels, domains.loss_tolerable);
    }
}

/// The leader. If nobody was probed there are no samples: 0 would mean that there is no leader.
fn leader(assessment: &Assessment, [cluster, backend]: [&str; 2], out: &mut SnapshotBuilder) {
    let labels = [cluster, backend];
    let view = &assessment.status.view;
    out.push(&f::LEADER_CHANGES, labels, assessment.leader_changes);
    out.push(
        &f::LEADERLESS_SECONDS,
        labels,
        assessment.leaderless.as_secs_f64(),
    );
    out.push_some(
        &f::LEADER_SINCE,
        labels,
        assessment.leader_since.map(|since| since.unix_seconds()),
    );
    if assessment.input.peers.is_empty() {
        return;
    }
    out.push(&f::LEADER_CONFIRMED, labels, view.leader.is_some());
    out.push(&f::LEADERS_CLAIMED, labels, view.leaders_claimed.len());
    out.push(&f::LEADERS_NAMED, labels, view.leaders_named.len());
    if let Some(leader) = &view.leader {
        let node = assessment.input.names.name_of(&leader.address);
        out.push(
            &f::LEADER_INFO,
            [
                cluster,
                backend,
                &leader.id.to_string(),
                &leader.address,
                node,
            ],
            1_u64,
        );
    }
}

fn safe_to_stop(status: &ClusterStatus, [cluster, backend]: [&str; 2], out: &mut SnapshotBuilder) {
    for advice in &status.advice {
        let member = advice.member.id.to_string();
        out.push_some(
            &f::SAFE_TO_STOP,
            [cluster, backend, &advice.node, &member],
            advice.safe_to_stop.sample(),
        );
    }
    out.push_some(
        &f::SAFE_TO_CHANGE,
        [cluster, backend],
        status.safe_to_change,
    );
}

/// The samples of the last round of probes.
pub(crate) fn peers(readings: &Readings, assessment: &Assessment, cluster: &str) -> Snapshot {
    let backend = assessment.input.local.kind().backend();
    let mut out = Snapshot::builder(SERIES_LIMIT);
    for peer in &assessment.input.peers {
        let labels = [
            cluster,
            backend,
            &peer.address,
            assessment.input.names.name_of(&peer.address),
        ];
        out.push(&f::PEER_UP, labels, peer.is_up());
        membership(peer, assessment, labels, &mut out);
        if let Ok(answer) = &peer.answer {
            leader_and_domain(answer, labels, &mut out);
        }
        out.push_some(&f::RAFT_LAG, labels, assessment.input.lag(&peer.address));
        let voter = assessment
            .status
            .voters
            .iter()
            .find(|(voter, _)| voter.address == peer.address);
        let voter = voter.filter(|_| assessment.input.disks.contains_key(&peer.address));
        out.push_some(
            &f::PEER_STAYS_BEHIND,
            labels,
            voter.map(|(_, status)| status.stays_behind()),
        );
    }
    for result in readings.probe_results() {
        let node = assessment.input.names.name_of(&result.address);
        times_and_failures(
            result,
            readings,
            [cluster, backend, &result.address, node],
            &mut out,
        );
    }
    out.finish()
}

/// Whether the peer is a member, and whether its member list is up to date.
fn membership(peer: &Peer, assessment: &Assessment, labels: [&str; 4], out: &mut SnapshotBuilder) {
    let view = &assessment.status.view;
    let is_member = view.member(&peer.address).is_some();
    // A former member that was switched off needs no attention.
    if view.is_authoritative() && (is_member || peer.is_up()) {
        out.push(&f::PEER_MEMBER, labels, is_member);
    }
    match view.compare_members(peer) {
        Some(Comparison::Differs) => out.push(&f::PEER_TABLE_DIFFERS, labels, true),
        Some(Comparison::Stale) => out.push(&f::PEER_TABLE_STALE, labels, true),
        Some(Comparison::Same) => out.push(&f::PEER_TABLE_DIFFERS, labels, false),
        Some(Comparison::NotMember) | None => {}
    }
}

fn leader_and_domain(
    answer: &PeerAnswer,
    [cluster, backend, peer, node]: [&str; 4],
    out: &mut SnapshotBuilder,
) {
    if let Some(leader) = &answer.leader {
        out.push(
            &f::PEER_NAMES_LEADER,
            [cluster, backend, peer, node, &leader.id.to_string()],
            1_u64,
        );
    }
    out.push_some(
        &f::PEER_FAILURE_DOMAIN,
        [cluster, backend, peer, node],
        answer.failure_domain,
    );
}

fn times_and_failures(
    result: &ProbeResult,
    readings: &Readings,
    labels: [&str; 4],
    out: &mut SnapshotBuilder,
) {
    let [cluster, backend, peer, node] = labels;
    for reason in PeerFailure::ALL {
        let failures = result.counters.failures[*reason as usize];
        out.push(
            &f::PEER_FAILURES,
            [cluster, backend, peer, node, reason.word()],
            failures,
        );
    }
    let rtt = result
        .outcome
        .as_ref()
        .ok()
        .map(|peer| peer.min_rtt.as_secs_f64());
    out.push_some(&f::PEER_RTT, labels, rtt);
    out.push_some(
        &f::PEER_RTT_MAX,
        labels,
        readings.max_rtt.of_peer(peer).map(|rtt| rtt.as_secs_f64()),
    );
    if let Some(times) = readings.connect_times.get(peer) {
        for (phase, time) in [
            ("resolve", times.resolve),
            ("connect", times.connect),
            ("tls", times.tls),
        ] {
            out.push(
                &f::PEER_CONNECT,
                [cluster, backend, peer, node, phase],
                time.as_secs_f64(),
            );
        }
    }
}

/// The samples of the files. The identity checks compare them with the members' answers.
pub(crate) fn files(files: &NodeFiles, assessment: &Assessment, cluster: &str) -> Snapshot {
    let backend = assessment.input.local.kind().backend();
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let labels = [cluster, backend];
    if let Ok(locks) = &files.locks {
        for lock in Lock::ALL {
            out.push(
                &f::LOCK,
                [cluster, backend, lock.word()],
                locks.contains(lock),
            );
        }
    }
    if let Ok(snap) = &files.snap {
        let revision = snap.revision.as_deref().unwrap_or("");
        out.push(
            &f::MICROK8S_INFO,
            [cluster, backend, revision, &snap.version],
            1_u64,
        );
    }
    let aio = files
        .aio
        .as_ref()
        .ok()
        .filter(|_| files.kind != NodeKind::Etcd);
    out.push_some(&f::AIO_REQUESTS, labels, aio.map(|aio| aio.reserved));
    out.push_some(&f::AIO_REQUESTS_MAX, labels, aio.map(|aio| aio.limit));
    certificates(files, [cluster, backend], &mut out);
    for usage in files.services.iter().flatten() {
        service(usage, [cluster, backend], &mut out);
    }
    for (check, ok) in identity_checks(files, assessment) {
        out.push_some(&f::IDENTITY_OK, [cluster, backend, check], ok);
    }
    out.finish()
}

/// The sample of the channel that the snap follows; none if it follows none.
pub(crate) fn channel(channel: &str, [cluster, backend]: [&str; 2]) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    if !channel.is_empty() {
        out.push(&f::MICROK8S_CHANNEL, [cluster, backend, channel], 1_u64);
    }
    out.finish()
}

fn certificates(files: &NodeFiles, [cluster, backend]: [&str; 2], out: &mut SnapshotBuilder) {
    for (file, certificate) in &files.certificates {
        let Ok(certificate) = certificate else {
            continue;
        };
        out.push(
            &f::CERTIFICATE_NOT_AFTER,
            [cluster, backend, file],
            certificate.not_after,
        );
        if *file == "cluster.crt" {
            out.push(
                &f::CERTIFICATE_INFO,
                [cluster, backend, &certificate.fingerprint],
                1_u64,
            );
        }
    }
}

fn service(usage: &ServiceUsage, [cluster, backend]: [&str; 2], out: &mut SnapshotBuilder) {
    let labels = [cluster, backend, usage.service];
    out.push_some(
        &f::SERVICE_CPU,
        labels,
        usage.cpu.as_ref().ok().map(Duration::as_secs_f64),
    );
    out.push_some(
        &f::SERVICE_MEMORY,
        labels,
        usage.memory.as_ref().ok().copied(),
    );
    for (resource, time) in &usage.pressure {
        let time = time.as_ref().ok().map(Duration::as_secs_f64);
        out.push_some(
            &f::SERVICE_PRESSURE,
            [cluster, backend, usage.service, resource],
            time,
        );
    }
}

/// Whether this node is what its files say, check by check; `None` where it cannot be told.
fn identity_checks(
    files: &NodeFiles,
    assessment: &Assessment,
) -> [(&'static str, Option<bool>); 4] {
    let view = &assessment.status.view;
    let info = files.info.as_ref().ok();
    let cluster_yaml = files
        .cluster_yaml
        .as_ref()
        .ok()
        .filter(|_| view.authority == Authority::Leader);
    [
        ("address_local", files.address_local),
        ("address_resolvable", address_resolvable(files, assessment)),
        (
            "in_table",
            info.filter(|_| view.is_authoritative())
                .map(|info| view.member(&info.address).is_some()),
        ),
        (
            "cluster_yaml_fresh",
            cluster_yaml.map(|file| view.has_same_members(&file.members)),
        ),
    ]
}

/// Whether this node's own address could be resolved in the last probe; `None` if it was not
/// probed.
fn address_resolvable(files: &NodeFiles, assessment: &Assessment) -> Option<bool> {
    let own = assessment.input.peer(&files.info.as_ref().ok()?.address)?;
    Some(own.answer.as_ref().err() != Some(&PeerFailure::Dns))
}

/// The samples of the folder. `expects_open_segment` says whether dqlite runs and receives the log.
pub(crate) fn store(store: &Store, expects_open_segment: bool, cluster: &str) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let labels = [cluster, DQLITE];
    let metadata = store.metadata.as_ref().ok().copied().flatten();
    out.push_some(
        &f::RAFT_TERM,
        labels,
        metadata.map(|metadata| metadata.term),
    );
    if let Ok(log) = &store.log {
        out.push(&f::RAFT_LAST_INDEX, labels, log.last_index);
        out.push_some(&f::RAFT_LOG_TERM, labels, log.term);
    }
    out.push_some(
        &f::RAFT_SNAPSHOT_INDEX,
        labels,
        store.snapshot.map(|snapshot| snapshot.index),
    );
    out.push_some(
        &f::RAFT_SNAPSHOT_TIMESTAMP,
        labels,
        store.snapshot_written.map(|time| time.as_secs_f64()),
    );
    for (state, count) in [
        (SegmentState::Open, store.open_segments),
        (SegmentState::Closed, store.closed_segments),
    ] {
        out.push(&f::STORE_SEGMENTS, [cluster, DQLITE, state.word()], count);
    }
    out.push(&f::STORE_GAPS, labels, store.gaps);
    out.push(&f::STORE_CORRUPT_FILES, labels, store.corrupt_files);
    out.push(&f::STORE_BYTES, labels, store.bytes);
    let database_bytes = store
        .database_bytes
        .as_ref()
        .and_then(|bytes| bytes.as_ref().ok());
    out.push_some(&f::STORE_DB_BYTES, labels, database_bytes.copied());
    space(store, expects_open_segment, labels, &mut out);
    out.finish()
}

/// A dqlite that was stopped cleanly has no open segment, nor has a spare. Then only the free space
/// says whether it could write.
fn space(store: &Store, expects_open_segment: bool, labels: [&str; 2], out: &mut SnapshotBuilder) {
    let space = store.space.as_ref().ok();
    out.push_some(&f::STORE_FREE_BYTES, labels, space.map(|space| space.free));
    out.push_some(&f::STORE_SIZE_BYTES, labels, space.map(|space| space.size));
    let segments_ok = !expects_open_segment || store.open_segments > 0;
    let is_writable = segments_ok && has_space_for_segment(space.map(|space| space.free_for_root));
    out.push(&f::STORE_WRITABLE, labels, is_writable);
}
