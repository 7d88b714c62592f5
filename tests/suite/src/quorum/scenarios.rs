//! All scenarios: the fault, and what the exporters must report. Read this as the specification of
//! the tests.

use gjallarhorn_rig::dqlite::Cluster;

use super::expectation::{Expectation, On};
use super::expected::{
    CORRUPT_SEGMENT, DISK_FULL, HEALTHY_FIVE, HEALTHY_THREE, MAY_STAY_BEHIND, MEMBER_REMOVED,
    MINORITY, MISSING_MEMBER, ONE_DIRECTION_BLOCKED, PEER_DOWN, QUORUM_LOST, TWO_NODES, VOTER_DOWN,
    VOTER_DOWN_ON_UNAFFECTED, VOTER_REPLACED, no_leader, peer_failure,
};
use super::faults::{self, Affected};

/// A fault and its expected consequences.
#[derive(Clone, Copy)]
pub struct Scenario {
    /// The name in the results.
    pub name: &'static str,
    /// The number of nodes.
    pub size: u8,
    /// Whether `make test-system` runs it. `make prove` runs all.
    pub short: bool,
    /// The fault that is caused on the healthy cluster.
    pub fault: fn(&mut Cluster) -> anyhow::Result<Affected>,
    /// What the exporters must report then.
    pub expected: &'static [&'static [Expectation]],
    /// What follows after that.
    pub next: Option<NextStep>,
    /// Alerts of the essential rules that must be pending or firing then.
    pub alerts: &'static [&'static str],
    /// Whether the cluster still commits in this state.
    pub commits: bool,
    /// Why `safe-to-stop` may answer "cannot tell"; empty if it may not.
    pub uncertain: &'static str,
    /// Whether a voter may stay behind. Then no exporter may answer "yes" for another node, and
    /// after a restart of the voter all must answer "yes" for every node.
    pub may_stay_behind: bool,
    /// Whether the fault may end an affected node. Then the exporters must report that it is down.
    pub may_die: bool,
}

/// The second step of a scenario.
#[derive(Clone, Copy)]
pub struct NextStep {
    /// What is done to the affected nodes.
    pub action: fn(&mut Cluster, &[u8]) -> anyhow::Result<()>,
    /// What the exporters must report then.
    pub expected: &'static [&'static [Expectation]],
}

/// All scenarios.
pub const SCENARIOS: &[Scenario] = &[
    Scenario {
        name: "healthy, three",
        size: 3,
        short: true,
        fault: faults::nothing,
        expected: &[HEALTHY_THREE],
        ..DEFAULT
    },
    Scenario {
        name: "leader crashed",
        size: 3,
        short: true,
        fault: faults::leader_crashes,
        expected: &[VOTER_DOWN, PEER_DOWN, &[peer_failure(On::All, "refused")]],
        alerts: &["QuorumNoTolerance", "HaStatusLies", "VoterDown"],
        ..DEFAULT
    },
    Scenario {
        name: "voter with a full disk, healthy on the wire",
        size: 3,
        short: true,
        fault: faults::disk_fills,
        expected: &[DISK_FULL],
        alerts: &["QuorumNoTolerance", "HaStatusLies", "VoterLagging"],
        may_die: true,
        ..DEFAULT
    },
    Scenario {
        name: "quorum lost",
        size: 3,
        short: true,
        fault: faults::two_of_three_crash,
        expected: &[QUORUM_LOST],
        alerts: &["QuorumLost"],
        commits: false,
        ..DEFAULT
    },
    Scenario {
        name: "two nodes, and the spare's view",
        size: 2,
        fault: faults::nothing,
        expected: &[TWO_NODES],
        alerts: &["HaNotEnabled"],
        ..DEFAULT
    },
    Scenario {
        name: "healthy, five, and the standbys' view",
        size: 5,
        fault: faults::nothing,
        expected: &[HEALTHY_FIVE],
        ..DEFAULT
    },
    Scenario {
        name: "leader frozen",
        size: 3,
        fault: faults::leader_freezes,
        expected: &[VOTER_DOWN, PEER_DOWN, &[peer_failure(On::All, "timeout")]],
        alerts: &["QuorumNoTolerance", "HaStatusLies", "VoterDown"],
        ..DEFAULT
    },
    Scenario {
        name: "leader cut off",
        size: 3,
        fault: faults::leader_is_cut_off,
        expected: &[VOTER_DOWN_ON_UNAFFECTED, MINORITY],
        alerts: &["QuorumNoTolerance", "HaStatusLies", "VoterDown"],
        uncertain: CUT_OFF,
        ..DEFAULT
    },
    Scenario {
        name: "voter down, nobody to promote",
        size: 3,
        short: true,
        fault: faults::voter_crashes,
        expected: &[VOTER_DOWN, PEER_DOWN],
        alerts: &["QuorumNoTolerance", "HaStatusLies", "VoterDown"],
        ..DEFAULT
    },
    Scenario {
        name: "voter down, a standby promoted",
        size: 5,
        fault: faults::voter_is_replaced,
        expected: &[VOTER_REPLACED, PEER_DOWN],
        ..DEFAULT
    },
    Scenario {
        name: "minority side of five",
        size: 5,
        fault: faults::network_is_partitioned,
        expected: &[VOTER_REPLACED, MINORITY],
        uncertain: CUT_OFF,
        ..DEFAULT
    },
    Scenario {
        name: "one way blocked, follower to leader",
        size: 3,
        fault: faults::one_direction_is_blocked,
        expected: &[ONE_DIRECTION_BLOCKED],
        uncertain: "only the two ends notice the blocked direction, and the third node depends on their reports",
        ..DEFAULT
    },
    Scenario {
        name: "removed member still running",
        size: 5,
        fault: faults::member_is_removed,
        expected: &[MEMBER_REMOVED],
        uncertain: "the command does not know former members, only the running exporter does",
        ..DEFAULT
    },
    Scenario {
        name: "ghost in the table",
        size: 3,
        fault: faults::missing_member_is_added,
        expected: &[HEALTHY_THREE, MISSING_MEMBER],
        ..DEFAULT
    },
    Scenario {
        name: "corrupt segment",
        size: 3,
        fault: faults::segment_is_corrupted,
        expected: &[HEALTHY_THREE, CORRUPT_SEGMENT],
        ..DEFAULT
    },
    Scenario {
        name: "foreign certificate",
        size: 3,
        fault: faults::certificate_is_replaced,
        expected: &[
            VOTER_DOWN_ON_UNAFFECTED,
            &[
                peer_failure(On::Unaffected, "tls_untrusted"),
                no_leader(On::Affected),
            ],
        ],
        alerts: &["QuorumNoTolerance", "HaStatusLies", "VoterDown"],
        uncertain: CUT_OFF,
        ..DEFAULT
    },
    Scenario {
        name: "full disk gets room, and a start",
        size: 3,
        fault: faults::disk_is_freed_and_node_restarted,
        expected: &[HEALTHY_THREE],
        ..DEFAULT
    },
    Scenario {
        name: "full disk gets room, and no start",
        fault: faults::disk_fills,
        expected: &[DISK_FULL],
        next: Some(NextStep {
            action: faults::disk_is_freed,
            expected: &[MAY_STAY_BEHIND],
        }),
        uncertain: "with an older dqlite a voter whose disk was full may stay behind until it is restarted",
        may_stay_behind: true,
        ..DEFAULT
    },
    Scenario {
        name: "rejoin after absence",
        size: 3,
        fault: faults::voter_returns,
        expected: &[HEALTHY_THREE],
        ..DEFAULT
    },
];

const DEFAULT: Scenario = Scenario {
    name: "",
    size: 3,
    short: false,
    fault: faults::nothing,
    expected: &[],
    next: None,
    alerts: &[],
    commits: true,
    uncertain: "",
    may_stay_behind: false,
    may_die: false,
};

const CUT_OFF: &str = "a node that is cut off does not know the state of the others";
