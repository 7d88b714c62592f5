//! The expected samples of each state, as lists that scenarios share.

use super::expectation::On::{Affected, All, Leader, Unaffected};
use super::expectation::{Expectation, On};

/// Three healthy voters.
pub(super) const HEALTHY_THREE: &[Expectation] = &[
    All.sample("quorum_safe_to_change", &[], 1.0),
    All.sample("quorum_ha", &[], 1.0),
    All.sample("quorum_ha_reported", &[], 1.0),
    All.sample("quorum_ha_reason", &["reason=\"ok\""], 1.0),
    All.sample("quorum_voters", &[], 3.0),
    All.sample("quorum_voters_effective", &[], 3.0),
    All.sample("quorum_failures_tolerable", &[], 1.0),
    All.sample("quorum_view_authority", &["source=\"leader\""], 1.0),
];

pub(super) const HEALTHY_FIVE: &[Expectation] = &[
    All.sample("quorum_safe_to_change", &[], 1.0),
    All.sample("quorum_ha", &[], 1.0),
    All.sample("quorum_members", &["role=\"voter\""], 3.0),
    All.sample("quorum_members", &["role=\"standby\""], 2.0),
    All.sample("quorum_members_online", &["role=\"standby\""], 2.0),
    All.sample("quorum_failures_tolerable", &[], 1.0),
    All.sample("quorum_failures_tolerable_sequential", &[], 3.0),
    All.sample("quorum_standby_shortage", &[], 0.0),
    All.sample("quorum_view_authority", &["source=\"leader\""], 1.0),
];

pub(super) const TWO_NODES: &[Expectation] = &[
    All.sample("quorum_safe_to_change", &[], 1.0),
    All.sample("quorum_ha", &[], 0.0),
    All.sample("quorum_ha_reported", &[], 0.0),
    All.sample("quorum_ha_reason", &["reason=\"too_few_members\""], 1.0),
    All.sample("quorum_members", &["role=\"voter\""], 1.0),
    All.sample("quorum_members", &["role=\"spare\""], 1.0),
    All.sample("quorum_leader_confirmed", &[], 1.0),
    All.sample("quorum_view_authority", &["source=\"leader\""], 1.0),
];

/// A voter is down, and `microk8s status` does not notice it.
pub(super) const fn voter_down(on: On) -> [Expectation; 8] {
    [
        on.sample("quorum_ha", &[], 0.0),
        on.sample("quorum_ha_reported", &[], 1.0),
        on.sample("quorum_ha_reason", &["reason=\"voter_offline\""], 1.0),
        on.sample("quorum_voters_effective", &[], 2.0),
        on.sample("quorum_margin", &[], 0.0),
        on.sample("quorum_failures_tolerable", &[], 0.0),
        on.sample("quorum_leader_confirmed", &[], 1.0),
        on.sample("quorum_safe_to_change", &[], 0.0),
    ]
}

pub(super) const VOTER_DOWN: &[Expectation] = &voter_down(All);
pub(super) const VOTER_DOWN_ON_UNAFFECTED: &[Expectation] = &voter_down(Unaffected);
pub(super) const PEER_DOWN: &[Expectation] =
    &[All.sample("quorum_peer_up", &["peer=\"{affected}\""], 0.0)];

pub(super) const VOTER_REPLACED: &[Expectation] = &[
    Unaffected.sample("quorum_ha", &[], 1.0),
    Unaffected.sample("quorum_ha_reason", &["reason=\"ok\""], 1.0),
    Unaffected.sample("quorum_voters", &[], 3.0),
    Unaffected.sample("quorum_voters_effective", &[], 3.0),
    Unaffected.sample("quorum_failures_tolerable", &[], 1.0),
    Unaffected.sample("quorum_peer_up", &["peer=\"{affected}\""], 0.0),
];

pub(super) const DISK_FULL: &[Expectation] = &[
    All.sample("quorum_ha", &[], 0.0),
    All.sample("quorum_ha_reported", &[], 1.0),
    All.sample("quorum_ha_reason", &["reason=\"voter_lagging\""], 1.0),
    All.sample("quorum_peer_up", &["peer=\"{affected}\""], 1.0),
    All.sample("quorum_voters_online", &[], 3.0),
    All.sample("quorum_voters_effective", &[], 2.0),
    All.sample("quorum_failures_tolerable", &[], 0.0),
    Affected.sample("quorum_store_writable", &[], 0.0),
];

/// The voter answers like a healthy one, but may stay behind. If it does, "cannot tell" becomes
/// "no" after half a minute.
pub(super) const MAY_STAY_BEHIND: &[Expectation] = &[
    All.not("quorum_safe_to_change", 1.0),
    All.sample("quorum_voters_online", &[], 3.0),
    All.sample("quorum_leader_confirmed", &[], 1.0),
    Affected.sample("quorum_store_writable", &[], 1.0),
];

pub(super) const QUORUM_LOST: &[Expectation] = &[
    All.sample("quorum_ha", &[], 0.0),
    All.sample("quorum_ha_reported", &[], 1.0),
    All.sample("quorum_ha_reason", &["reason=\"no_quorum\""], 1.0),
    All.sample("quorum_margin", &[], -1.0),
    All.sample("quorum_failures_tolerable", &[], 0.0),
    no_leader(All),
];

pub(super) const MINORITY: &[Expectation] = &[
    Affected.sample("quorum_ha", &[], 0.0),
    Affected.sample("quorum_failures_tolerable", &[], 0.0),
    no_leader(Affected),
];

pub(super) const ONE_DIRECTION_BLOCKED: &[Expectation] = &[
    Leader.sample("quorum_ha", &[], 0.0),
    Leader.sample("quorum_ha_reason", &["reason=\"voter_offline\""], 1.0),
    Leader.sample("quorum_peer_up", &["peer=\"{affected}\""], 0.0),
    Affected.sample("quorum_peer_up", &["peer=\"{leader}\""], 0.0),
];

pub(super) const MEMBER_REMOVED: &[Expectation] = &[
    Unaffected.sample("quorum_peer_member", &["peer=\"{affected}\""], 0.0),
    Unaffected.sample("quorum_members", &["role=\"standby\""], 1.0),
    Unaffected.sample("quorum_ha", &[], 1.0),
    Affected.sample("quorum_identity_ok", &["check=\"in_table\""], 0.0),
];

/// dqlite has set the corrupt file aside and copied the entries from the others.
pub(super) const CORRUPT_SEGMENT: &[Expectation] =
    &[Affected.sample("quorum_store_corrupt_files", &[], 1.0)];

pub(super) const MISSING_MEMBER: &[Expectation] = &[
    All.sample("quorum_members", &["role=\"spare\""], 1.0),
    All.sample("quorum_members_online", &["role=\"spare\""], 0.0),
    All.sample("quorum_peer_up", &["peer=\"10.77.0.9:19001\""], 0.0),
];

pub(super) const fn peer_failure(on: On, reason: &'static str) -> Expectation {
    on.counted("quorum_peer_failures_total", reason)
}

pub(super) const fn no_leader(on: On) -> Expectation {
    on.sample("quorum_leader_confirmed", &[], 0.0)
}
