//! The values that labels may have.

use gjallarhorn_metrics::label_values;

/// The datastores that are supported.
pub(crate) const BACKENDS: &[&str] = &[DQLITE, ETCD];
/// The datastore of MicroK8s with the addon ha-cluster.
pub(crate) const DQLITE: &str = "dqlite";
/// That of MicroK8s without it, of k3s and of kubeadm.
pub(crate) const ETCD: &str = "etcd";
/// The roles of members. Only dqlite has standbys and spares, and only etcd has learners.
pub(crate) const ROLES: &[&str] = &["voter", "standby", "spare", LEARNER];
/// A member of etcd that stores the log and does not vote.
pub(crate) const LEARNER: &str = "learner";
/// Phases of a connection.
pub(crate) const PHASES: &[&str] = &["resolve", "connect", "tls"];
/// Certificates whose expiry is reported.
pub(crate) const CERTIFICATES: &[&str] = &[
    "cluster.crt",
    "server.crt",
    "ca.crt",
    "front-proxy-client.crt",
    "front-proxy-ca.crt",
    "apiserver-kubelet-client.crt",
    "client.crt",
    "controller.crt",
    "scheduler.crt",
    "kubelet.crt",
    "proxy.crt",
    "remote-etcd.crt",
    "remote-etcd-ca.crt",
    "ca.remote.crt",
    "server.remote.crt",
    "etcd-ca.crt",
    "etcd-client.crt",
];
/// Those of a worker. The last exists only in a cluster with etcd.
pub(crate) const WORKER_CERTIFICATES: &[&str] = &[
    "kubelet.crt",
    "proxy.crt",
    "ca.remote.crt",
    "server.remote.crt",
];
/// Checks of this node's identity: its address is one of this machine's, its address can be
/// resolved, it is in the member list, and `cluster.yaml` is up to date.
pub(crate) const IDENTITY_CHECKS: &[&str] = &[
    "address_local",
    "address_resolvable",
    "in_table",
    "cluster_yaml_fresh",
];

/// The services of MicroK8s' snap, as `snapcraft.yaml` names them after `daemon-` (1.19 to 1.34).
pub(crate) const SERVICES: &[&str] = &[
    "apiserver-kicker",
    "apiserver-proxy",
    "cluster-agent",
    "containerd",
    "etcd",
    "flanneld",
    "k8s-dqlite",
    "kubelite",
];
/// Resources that a service may wait for.
pub(crate) const RESOURCES: &[&str] = &["cpu", "memory", "io"];

label_values! {
    /// Whose member list is used, best first.
    pub(crate) enum Authority {
        /// That of the confirmed leader.
        Leader = "leader",
        /// That of another voter.
        Voter = "voter",
        /// That of a standby.
        Standby = "standby",
        /// The file `cluster.yaml`, which was written from the leader's list some time ago. With
        /// etcd, the last list that was seen.
        File = "file",
        /// None: the members are unknown.
        None = "none",
    }
}

label_values! {
    /// Why one more failure is not survived; the first that applies.
    pub(crate) enum HaReason {
        /// It is survived.
        Ok = "ok",
        /// This node is a worker and has no datastore.
        Worker = "worker",
        /// MicroK8s is stopped on this node.
        Stopped = "stopped",
        /// MicroK8s does not start dqlite because this node has little memory.
        LowMemoryGuard = "low_memory_guard",
        /// The ha-cluster addon is off.
        AddonDisabled = "addon_disabled",
        /// No member can be reached, so the state is unknown.
        Unreachable = "unreachable",
        /// Fewer effective voters than the quorum.
        NoQuorum = "no_quorum",
        /// Enough voters, but no leader.
        NoLeader = "no_leader",
        /// Fewer than three members.
        TooFewMembers = "too_few_members",
        /// Three members or more, but fewer than three voters.
        VotersNotPromoted = "voters_not_promoted",
        /// A voter does not answer.
        VoterOffline = "voter_offline",
        /// A voter answers but cannot write: its disk is full, or its log is behind.
        VoterLagging = "voter_lagging",
        /// etcd has raised an alarm, and accepts no writes.
        Alarm = "alarm",
    }
}

label_values! {
    /// Why a member does not answer; the first that applies. What a start does not repair comes
    /// first.
    pub(crate) enum DownCause {
        /// Its address in the cluster is not one of its host's.
        AddressChanged = "address_changed",
        /// Entries are missing in its log.
        LogGap = "log_gap",
        /// Its disk is full.
        DiskFull = "disk_full",
        /// `cluster.crt` has expired.
        CertificateExpired = "certificate_expired",
        /// MicroK8s does not start dqlite because the node has little memory.
        LowMemory = "low_memory",
        /// MicroK8s was stopped with `microk8s stop`.
        Stopped = "stopped",
    }
}

impl DownCause {
    /// The cause and what to do, as part of a sentence.
    #[must_use]
    pub(crate) fn describe(self, node: &str) -> String {
        match self {
            DownCause::AddressChanged => {
                format!("{node} no longer has the IP address that it joined with, give it back")
            }
            DownCause::LogGap => {
                format!(
                    "the log of {node} has a gap, it has to join again or be restored from a backup"
                )
            }
            DownCause::DiskFull => format!("the disk of {node} is full, free up space"),
            DownCause::CertificateExpired => {
                format!("cluster.crt has expired on {node}, renew it on all members")
            }
            DownCause::LowMemory => {
                format!("{node} has too little memory, so MicroK8s does not start dqlite")
            }
            DownCause::Stopped => {
                format!("MicroK8s was stopped on {node}, run `microk8s start` there")
            }
        }
    }
}

/// The cause of a member whose files dqlite refuses to load.
pub(crate) const FILES_DAMAGED: &str = "files_damaged";
/// The values of the label `cause`. [`DownCause`] is exported and exhaustive, so it cannot get
/// another variant.
pub(crate) const DOWN_CAUSES: [&str; DownCause::WORDS.len() + 1] =
    followed_by(DownCause::WORDS, FILES_DAMAGED);
/// The reason of an API server that presents an expired certificate.
pub(crate) const CERTIFICATE_EXPIRED: &str = "certificate_expired";
/// The values of the label `reason` of an API server. [`ApiFault`] cannot get another variant
/// either.
pub(crate) const API_FAULTS: [&str; ApiFault::WORDS.len() + 1] =
    followed_by(ApiFault::WORDS, CERTIFICATE_EXPIRED);

const fn followed_by<const N: usize>(
    words: &[&'static str],
    last: &'static str,
) -> [&'static str; N] {
    let mut all = [last; N];
    all.split_at_mut(words.len()).0.copy_from_slice(words);
    all
}

label_values! {
    /// The state of a log segment.
    pub(crate) enum SegmentState {
        /// It is being written, or ready for it.
        Open = "open",
        /// It is full; its name has its first and last index.
        Closed = "closed",
    }
}

label_values! {
    /// Why an API server of Kubernetes is not ready.
    pub enum ApiFault {
        /// No connection can be made to it.
        Down = "down",
        /// It does not respond in time.
        Timeout = "timeout",
        /// It says that it cannot use its datastore.
        NoDatastore = "no_datastore",
        /// It says that another of its checks fails.
        NotReady = "not_ready",
    }
}

impl ApiFault {
    /// The fault as the predicate of a sentence.
    #[must_use]
    pub(crate) fn describe(self) -> &'static str {
        match self {
            ApiFault::Down => "does not run",
            ApiFault::Timeout => "does not respond",
            ApiFault::NoDatastore => "cannot use the datastore",
            ApiFault::NotReady => "is not ready",
        }
    }
}

label_values! {
    /// What a node does in the cluster, whatever its labels say.
    pub(crate) enum Duty {
        /// It has an API server.
        ControlPlane = "control_plane",
        /// It only runs pods.
        Worker = "worker",
        /// It is a Node with MicroK8s' label of the control plane, but no member of dqlite.
        NoMember = "no_member",
        /// It is a Node that is not ready, and whose address another Node has.
        LeftOver = "left_over",
    }
}

label_values! {
    /// How members and Nodes disagree.
    pub(crate) enum Mismatch {
        /// A member has no Node.
        NoNode = "no_node",
        /// A Node of the control plane is no member.
        NoMember = "no_member",
        /// A Node is left from an earlier name of a host.
        LeftOver = "left_over",
    }
}

label_values! {
    /// The kind of a failed probe: the label `reason` of `quorum_peer_failures_total`.
    pub(crate) enum PeerFailure {
        /// No response in time: the host is off, its network is down, or dqlite is frozen.
        Timeout = "timeout",
        /// The host is up, but nothing listens on the port.
        Refused = "refused",
        /// There is no route to the host.
        Unreachable = "unreachable",
        /// The peer closed the connection.
        Reset = "reset",
        /// The host name cannot be resolved.
        Dns = "dns",
        /// The peer has another certificate, or does not accept ours: it is in another cluster, or
        /// a rotation is not finished.
        TlsUntrusted = "tls_untrusted",
        /// The certificate has expired, or is not valid yet.
        TlsExpired = "tls_expired",
        /// The certificate has our key, but another name.
        TlsName = "tls_name",
        /// The response is not TLS, or not dqlite's protocol.
        Protocol = "protocol",
    }
}
