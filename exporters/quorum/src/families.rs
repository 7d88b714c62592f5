//! All metrics of the quorum role: name, type, unit, labels and help text.
//!
//! Every exporter reports what *its* node sees. Two nodes may see a cluster differently, which is
//! useful to know. "No sample" means that the value is unknown; it is never written as 0. If no
//! member can be reached, `quorum_view_authority` and `quorum_peer_up` say so.
//!
//! - `member`: a member id as decimal text, because 64 bits do not fit into a float. `peer`: the
//!   `address:port` that is probed. `node`: the host name if it is known (own host, `nodes:` in the
//!   configuration, other exporters), else the host part of the address.

use gjallarhorn_metrics::families;

use crate::labels::{
    API_FAULTS, Authority, BACKENDS, CERTIFICATES, DOWN_CAUSES, Duty, HaReason, IDENTITY_CHECKS,
    Mismatch, PHASES, RESOURCES, ROLES, SERVICES, SegmentState,
};
use crate::parse::etcd::Alarm;
use crate::parse::files::Lock;
use crate::source::dqlite::PeerFailure;

families! {
    /// 1 if one more voter may fail now and the cluster still commits, whatever `microk8s status`
    /// says.
    pub HA = gauge "quorum_ha" None [cluster, backend: BACKENDS];
    /// 1 if `microk8s status` says "high-availability: yes": more than two members have the role
    /// voter, alive or not.
    pub HA_REPORTED = gauge "quorum_ha_reported" None [cluster, backend: BACKENDS];
    /// Why one more failure is not survived. Exactly one reason is 1: the first that applies.
    pub HA_REASON = gauge "quorum_ha_reason" None [cluster, backend: BACKENDS, reason: HaReason::WORDS];

    /// 1 while etcd has raised this alarm. Then the whole cluster accepts no writes.
    pub ALARM = gauge "quorum_alarm" None [cluster, backend: BACKENDS, alarm: Alarm::WORDS];
    /// The members for which etcd has raised an alarm.
    pub MEMBER_ALARM = gauge "quorum_member_alarm" None [cluster, backend: BACKENDS, peer, node, alarm: Alarm::WORDS];

    /// Members with the role voter.
    pub VOTERS = gauge "quorum_voters" None [cluster, backend: BACKENDS];
    /// Voters that answer this node.
    pub VOTERS_ONLINE = gauge "quorum_voters_online" None [cluster, backend: BACKENDS];
    /// Voters that answer and are not known to be unable to write: their disk is not full, and
    /// their log is not behind.
    pub VOTERS_EFFECTIVE = gauge "quorum_voters_effective" None [cluster, backend: BACKENDS];
    /// Voters that must agree before anything is committed.
    pub SIZE = gauge "quorum_size" None [cluster, backend: BACKENDS];
    /// Effective voters beyond the quorum. Below 0 the quorum is lost.
    pub MARGIN = gauge "quorum_margin" None [cluster, backend: BACKENDS];
    /// Voters that may fail at the same time now; 0 without a confirmed leader.
    pub FAILURES_TOLERABLE = gauge "quorum_failures_tolerable" None [cluster, backend: BACKENDS];
    /// Members that may fail one after another, with enough time in between for a standby to be
    /// promoted.
    pub FAILURES_TOLERABLE_SEQUENTIAL = gauge "quorum_failures_tolerable_sequential" None [cluster, backend: BACKENDS];

    /// Members by role.
    pub MEMBERS = gauge "quorum_members" None [cluster, backend: BACKENDS, role: ROLES];
    /// Members that answer this node, by role.
    pub MEMBERS_ONLINE = gauge "quorum_members_online" None [cluster, backend: BACKENDS, role: ROLES];
    /// Standbys that should be ready to replace a failed voter and are not.
    pub STANDBY_SHORTAGE = gauge "quorum_standby_shortage" None [cluster, backend: BACKENDS];
    /// The members, with their address and role.
    pub MEMBER_INFO = gauge "quorum_member_info" None
        [cluster, backend: BACKENDS, member, address, node, role: ROLES];
    /// The member that this exporter runs on. No sample if the node is not in the member list.
    pub OWN_MEMBER_INFO = gauge "quorum_own_member_info" None [cluster, backend: BACKENDS, node, role: ROLES];
    /// Why a member does not answer, if the exporter on its host finds a cause.
    pub MEMBER_DOWN_CAUSE = gauge "quorum_member_down_cause" None [cluster, backend: BACKENDS, node, cause: &DOWN_CAUSES];
    /// The nodes that joined as workers, as far as this exporter knows them. They have no
    /// datastore.
    pub WORKER_INFO = gauge "quorum_worker_info" None [cluster, backend: BACKENDS, node];
    /// Whose member list these metrics are based on.
    pub VIEW_AUTHORITY = gauge "quorum_view_authority" None [cluster, backend: BACKENDS, source: Authority::WORDS];

    /// 1 if a voter confirms that it is the leader. A leader that only others name does not count.
    pub LEADER_CONFIRMED = gauge "quorum_leader_confirmed" None [cluster, backend: BACKENDS];
    /// The confirmed leader; no sample without one.
    pub LEADER_INFO = gauge "quorum_leader_info" None [cluster, backend: BACKENDS, member, address, node];
    /// Members that name themselves as the leader.
    pub LEADERS_CLAIMED = gauge "quorum_leaders_claimed" None [cluster, backend: BACKENDS];
    /// Different members that are named as the leader.
    pub LEADERS_NAMED = gauge "quorum_leaders_named" None [cluster, backend: BACKENDS];
    /// Elections since this exporter started: the confirmed leader changed, or the Raft term on
    /// this node's disk rose.
    pub LEADER_CHANGES = counter "quorum_leader_changes_total" None [cluster, backend: BACKENDS];
    /// Time without a confirmed leader since this exporter started. It also counts elections
    /// between two scrapes.
    pub LEADERLESS_SECONDS = counter "quorum_leaderless_seconds_total" Seconds [cluster, backend: BACKENDS];
    /// When this exporter first saw the confirmed leader as the leader.
    pub LEADER_SINCE = gauge "quorum_leader_since_timestamp_seconds" Seconds [cluster, backend: BACKENDS];

    /// 1 if the peer answered the last probe.
    pub PEER_UP = gauge "quorum_peer_up" None [cluster, backend: BACKENDS, peer, node];
    /// 1 if the peer is a member, 0 if it is running without being one: it was removed, or never
    /// joined.
    pub PEER_MEMBER = gauge "quorum_peer_member" None [cluster, backend: BACKENDS, peer, node];
    /// 1 if this voter or standby has another member list than the one that `quorum_view_authority`
    /// names.
    pub PEER_TABLE_DIFFERS = gauge "quorum_peer_table_differs" None [cluster, backend: BACKENDS, peer, node];
    /// 1 if the member list of this spare is old. That is normal, because spares do not receive
    /// changes.
    pub PEER_TABLE_STALE = gauge "quorum_peer_table_stale" None [cluster, backend: BACKENDS, peer, node];
    /// The leader (a member id) that the peer names. After a crash it may be dead.
    pub PEER_NAMES_LEADER = gauge "quorum_peer_names_leader" None [cluster, backend: BACKENDS, peer, node, leader];
    /// Round-trip time of the fastest request in the last probe, on the open connection.
    pub PEER_RTT = gauge "quorum_peer_rtt_seconds" Seconds [cluster, backend: BACKENDS, peer, node];
    /// Longest round-trip time of the last minute.
    pub PEER_RTT_MAX = gauge "quorum_peer_rtt_max_seconds" Seconds [cluster, backend: BACKENDS, peer, node];
    /// Time that each phase of the last connection took.
    pub PEER_CONNECT = gauge "quorum_peer_connect_seconds" Seconds [cluster, backend: BACKENDS, peer, node, phase: PHASES];
    /// Failed probes since this exporter started, by reason.
    pub PEER_FAILURES = counter "quorum_peer_failures_total" None
        [cluster, backend: BACKENDS, peer, node, reason: PeerFailure::WORDS];
    /// Failure domain of the peer. MicroK8s gives every node 1 by default.
    pub PEER_FAILURE_DOMAIN = gauge "quorum_peer_failure_domain" None [cluster, backend: BACKENDS, peer, node];
    /// Different failure domains of the effective voters; 1 means that domains are not configured.
    pub FAILURE_DOMAINS = gauge "quorum_failure_domains" None [cluster, backend: BACKENDS];
    /// 1 if the quorum survives the loss of the failure domain with the most voters; no sample
    /// while domains are not configured.
    pub DOMAIN_LOSS_TOLERABLE = gauge "quorum_domain_loss_tolerable" None [cluster, backend: BACKENDS];

    /// 1 if the cluster still commits without the node and Kubernetes runs on the others, 0 if not,
    /// no sample if that cannot be told.
    pub SAFE_TO_STOP = gauge "quorum_safe_to_stop" None [cluster, backend: BACKENDS, node, member];
    /// 1 if a node may join, leave or be upgraded: every voter works and a leader is confirmed; no
    /// sample if that cannot be told.
    pub SAFE_TO_CHANGE = gauge "quorum_safe_to_change" None [cluster, backend: BACKENDS];

    /// Raft term on this node's disk. It grows with every election.
    pub RAFT_TERM = gauge "quorum_raft_term" None [cluster, backend: BACKENDS];
    /// Index of the last log entry on this node's disk. With dqlite the entry is written, but not
    /// necessarily committed.
    pub RAFT_LAST_INDEX = gauge "quorum_raft_last_index" None [cluster, backend: BACKENDS];
    /// Raft term of the last log entry on this node's disk.
    pub RAFT_LOG_TERM = gauge "quorum_raft_log_term" None [cluster, backend: BACKENDS];
    /// Index of the last log entry in the newest snapshot.
    pub RAFT_SNAPSHOT_INDEX = gauge "quorum_raft_snapshot_index" None [cluster, backend: BACKENDS];
    /// When the newest snapshot was taken.
    pub RAFT_SNAPSHOT_TIMESTAMP = gauge "quorum_raft_snapshot_timestamp_seconds" Seconds [cluster, backend: BACKENDS];
    /// Log entries that the peer is behind the longest known log. The exporter on its host reports
    /// it.
    pub RAFT_LAG = gauge "quorum_raft_lag_entries" None [cluster, backend: BACKENDS, peer, node];

    /// 1 if the voter follows the leader but never has its last log entry. Then it does not help
    /// the quorum until its dqlite is restarted. The exporter on its host reports it.
    pub PEER_STAYS_BEHIND = gauge "quorum_peer_stays_behind" None [cluster, backend: BACKENDS, peer, node];

    /// Log segments by state. Without an open segment dqlite cannot write.
    pub STORE_SEGMENTS = gauge "quorum_store_segments" None [cluster, backend: BACKENDS, state: SegmentState::WORDS];
    /// Places in the log where entries are missing.
    pub STORE_GAPS = gauge "quorum_store_gaps" None [cluster, backend: BACKENDS];
    /// Files that dqlite found corrupt and set aside.
    pub STORE_CORRUPT_FILES = gauge "quorum_store_corrupt_files" None [cluster, backend: BACKENDS];
    /// Size of all files of the datastore.
    pub STORE_BYTES = gauge "quorum_store_bytes" Bytes [cluster, backend: BACKENDS];
    /// Uncompressed size of the database in the newest snapshot. Before dqlite 1.17 this includes
    /// its write-ahead log. With etcd, the size of this member's database file.
    pub STORE_DB_BYTES = gauge "quorum_store_db_bytes" Bytes [cluster, backend: BACKENDS];
    /// Free space on the datastore's file system, without the blocks that are reserved for root.
    pub STORE_FREE_BYTES = gauge "quorum_store_free_bytes" Bytes [cluster, backend: BACKENDS];
    /// Size of the datastore's file system.
    pub STORE_SIZE_BYTES = gauge "quorum_store_size_bytes" Bytes [cluster, backend: BACKENDS];
    /// 1 if this node can write its log, 0 if its disk is full or it has no open segment although
    /// it should.
    pub STORE_WRITABLE = gauge "quorum_store_writable" None [cluster, backend: BACKENDS];

    /// 1 if this check of the node's address and files passes.
    pub IDENTITY_OK = gauge "quorum_identity_ok" None [cluster, backend: BACKENDS, check: IDENTITY_CHECKS];
    /// When the certificate expires. Only those that this node uses are reported.
    pub CERTIFICATE_NOT_AFTER = gauge "quorum_certificate_not_after_timestamp_seconds" Seconds
        [cluster, backend: BACKENDS, file: CERTIFICATES];
    /// SHA-256 fingerprint of the certificate that all nodes of the cluster share: dqlite's, or
    /// etcd's authority.
    pub CERTIFICATE_INFO = gauge "quorum_certificate_info" None [cluster, backend: BACKENDS, fingerprint];

    /// 1 if the API server of Kubernetes on the node is ready; no sample if it cannot be asked.
    pub API_SERVER_READY = gauge "quorum_api_server_ready" None [cluster, backend: BACKENDS, node];
    /// Why the API server on the node is not ready.
    pub API_SERVER_FAULT = gauge "quorum_api_server_fault" None [cluster, backend: BACKENDS, node, reason: &API_FAULTS];
    /// The members and the Nodes of Kubernetes: what each does, and the version of its MicroK8s or
    /// else of its kubelet.
    pub KUBERNETES_INFO = gauge "quorum_kubernetes_info" None [cluster, backend: BACKENDS, node, duty: Duty::WORDS, version];
    /// The minor version of Kubernetes on the node: 32 for v1.32.3.
    pub KUBERNETES_MINOR_VERSION = gauge "quorum_kubernetes_minor_version" None [cluster, backend: BACKENDS, node];
    /// 1 if Kubernetes supports the version on the node beside those of the control plane.
    pub KUBERNETES_VERSION_SUPPORTED = gauge "quorum_kubernetes_version_supported" None [cluster, backend: BACKENDS, node];
    /// 1 if its Node is ready; no sample if it has none, or no API server is ready.
    pub KUBERNETES_NODE_READY = gauge "quorum_kubernetes_node_ready" None [cluster, backend: BACKENDS, node];
    /// 1 if the member list and the Nodes agree about the node; no sample if that cannot be told.
    pub KUBERNETES_NODE_MATCHES = gauge "quorum_kubernetes_node_matches" None [cluster, backend: BACKENDS, node];
    /// How the member list and the Nodes disagree about the node.
    pub KUBERNETES_NODE_MISMATCH = gauge "quorum_kubernetes_node_mismatch" None
        [cluster, backend: BACKENDS, node, reason: Mismatch::WORDS];
    /// 1 if no role label of its Node contradicts what the node does.
    pub KUBERNETES_LABELS_OK = gauge "quorum_kubernetes_labels_ok" None [cluster, backend: BACKENDS, node];
    /// A role label that contradicts what the node does. `object` is the name of its Node.
    pub KUBERNETES_WRONG_LABEL = gauge "quorum_kubernetes_wrong_label" None
        [cluster, backend: BACKENDS, node, duty: Duty::WORDS, object, label];

    /// 1 if this lock file of MicroK8s exists.
    pub LOCK = gauge "microk8s_lock" None [cluster, backend: BACKENDS, lock: Lock::WORDS];
    /// The installed snap of MicroK8s.
    pub MICROK8S_INFO = gauge "microk8s_info" None [cluster, backend: BACKENDS, revision, version];
    /// The channel that the snap of MicroK8s follows.
    pub MICROK8S_CHANNEL = gauge "microk8s_channel_info" None [cluster, backend: BACKENDS, channel];
    /// CPU time of a service of MicroK8s since it started, with all its processes.
    pub SERVICE_CPU = counter "microk8s_service_cpu_seconds_total" Seconds [cluster, backend: BACKENDS, service: SERVICES];
    /// Memory of a service of MicroK8s, including the page cache of its files.
    pub SERVICE_MEMORY = gauge "microk8s_service_memory_bytes" Bytes [cluster, backend: BACKENDS, service: SERVICES];
    /// Time in which some process of the service waited for the resource, since the service
    /// started; no sample if the kernel does not count it.
    pub SERVICE_PRESSURE = counter "microk8s_service_pressure_seconds_total" Seconds
        [cluster, backend: BACKENDS, service: SERVICES, resource: RESOURCES];
    /// Asynchronous disk requests that are reserved on this host. dqlite cannot start if none are
    /// left.
    pub AIO_REQUESTS = gauge "host_aio_requests" None [cluster, backend: BACKENDS];
    /// The most asynchronous disk requests that can be reserved.
    pub AIO_REQUESTS_MAX = gauge "host_aio_requests_max" None [cluster, backend: BACKENDS];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_passes_the_lints() {
        let findings = gjallarhorn_metrics::lint::table(TABLE);
        assert!(findings.is_empty(), "{findings:?}");
    }

    /// Rules rely on it.
    #[test]
    fn every_family_has_the_labels_cluster_and_backend() {
        for family in TABLE {
            let first: Vec<_> = family
                .labels
                .iter()
                .take(2)
                .map(|label| label.name)
                .collect();
            assert_eq!(first, ["cluster", "backend"], "{}", family.name);
        }
    }
}
