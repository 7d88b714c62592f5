//! The text of `gjallarhorn-exporter explain quorum`: whether the cluster survives one more
//! failure, why not, and which node may be stopped; then its members, and the sources with their
//! state.

mod etcd;
mod kubernetes;

use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::text::{ago, bytes};

use crate::labels::{Authority, HaReason};
use crate::model::cluster_view::Comparison;
use crate::model::{ClusterStatus, NodeKind, Peer};
use crate::parse::wire::Role;
use crate::readings::Assessment;
use crate::role::{
    DQLITE_POLL, ETCD_POLL, EXPORTERS_POLL, KUBERNETES_POLL, MICROK8S_POLL, RAFT_POLL, SNAPD_POLL,
    Shared, lock,
};

pub(crate) fn text(shared: &Shared, now: Timestamp) -> String {
    let mut out = String::new();
    match shared.assessment() {
        Some(assessment) if assessment.input.local.kind() == NodeKind::Worker => {
            worker(&assessment, &shared.config.cluster, &mut out);
        }
        Some(assessment) => {
            summary(&assessment, &shared.config.cluster, now, &mut out);
            members(shared, &assessment, now, &mut out);
            kubernetes::section(&assessment, &mut out);
            safe_to_stop(&assessment.status, &mut out);
        }
        None => out.push_str("Nothing has been checked yet.\n"),
    }
    sources(shared, now, &mut out);
    out
}

/// A worker says nothing about dqlite, whatever is left in its data folder.
fn worker(assessment: &Assessment, cluster: &str, out: &mut String) {
    let _ = writeln!(out, "Cluster {cluster}.");
    out.push_str("This node is a worker and has no datastore. For that, run this on a node of the control plane.\n");
    for advice in &assessment.status.advice {
        let _ = writeln!(out, "{}", advice.sentence);
    }
}

fn summary(assessment: &Assessment, cluster: &str, now: Timestamp, out: &mut String) {
    let status = &assessment.status;
    let own = assessment.input.local.address.as_deref();
    let own = own.map_or_else(String::new, |address| {
        format!(", seen from {}", assessment.input.names.name_of(address))
    });
    let is_etcd = assessment.input.is_etcd();
    let _ = writeln!(
        out,
        "Cluster {cluster}{}{own}.",
        if is_etcd { " with etcd" } else { "" }
    );
    let (survives, why) = (yes_no(status.ha()), why(assessment));
    let _ = writeln!(out, "Survives one more failure: {survives}. {why}.");
    for (address, cause) in &assessment.down_causes {
        let _ = writeln!(
            out,
            "Not responding: {}.",
            cause.describe(assessment.input.names.name_of(address))
        );
    }
    if !status.workers.is_empty() {
        let _ = writeln!(
            out,
            "Joined as workers, without a datastore: {}.",
            status.workers.join(", ")
        );
    }
    voters(status, is_etcd, out);
    leader(assessment, now, out);
    let _ = writeln!(
        out,
        "Member list: {}.",
        member_list_source(status.view.authority, is_etcd)
    );
}

/// Why the cluster survives one more failure or not, as a sentence without its full stop.
fn why(assessment: &Assessment) -> String {
    if assessment.input.is_etcd()
        && let Some(why) = etcd::ha_reason(assessment)
    {
        return why;
    }
    let status = &assessment.status;
    let why = match status.ha_reason {
        HaReason::NoQuorum if !assessment.down_causes.is_empty() => {
            "Not enough voters for a quorum, nothing can be written"
        }
        HaReason::VoterOffline if !assessment.down_causes.is_empty() => {
            "A voter is not responding. Do not restart any other node"
        }
        HaReason::TooFewMembers if !status.workers.is_empty() => {
            "Fewer than three members: let workers join again without `--worker`"
        }
        reason => ha_reason(reason),
    };
    why.to_owned()
}

/// What MicroK8s says about the voters, and what they do.
fn voters(status: &ClusterStatus, is_etcd: bool, out: &mut String) {
    let reported = (status.view.authority != Authority::None).then_some(status.ha_reported());
    if !is_etcd {
        let _ = writeln!(
            out,
            "`microk8s status` says high-availability: {}.",
            yes_no(reported)
        );
    }
    let (needed, all) = (status.quorum_size(), status.voters.len());
    match status.redundancy {
        Some(redundancy) => {
            let _ = writeln!(
                out,
                "Voters: {all}; responding: {}, working: {}, needed: {needed}, margin: {}.\n\
                 Can fail now: {}; one after another: {}.",
                redundancy.voters_online,
                redundancy.voters_effective,
                redundancy.margin,
                redundancy.failures_tolerable,
                redundancy.failures_tolerable_sequential
            );
        }
        None if reported.is_none() => out.push_str("Voters: unknown.\n"),
        None => drop(writeln!(
            out,
            "Voters: {all} in the member list; how many of them respond is unknown."
        )),
    }
}

fn leader(assessment: &Assessment, now: Timestamp, out: &mut String) {
    let view = &assessment.status.view;
    let names = &assessment.input.names;
    match &view.leader {
        Some(leader) => {
            let since = assessment
                .leader_since
                .map(|since| format!(", first seen {}", ago(now.since(since))));
            let (node, since) = (names.name_of(&leader.address), since.unwrap_or_default());
            let _ = writeln!(
                out,
                "Leader: {node} ({}), confirmed by itself{since}.",
                id(leader.id, assessment)
            );
        }
        None if assessment.input.peers.is_empty() => {
            out.push_str("Leader: unknown, no member could be reached.\n")
        }
        None => {
            out.push_str("Leader: none. A node counts as leader only if it confirms that itself.\n")
        }
    }
    if view.leaders_claimed.len() > 1 {
        let claimed: Vec<&str> = view
            .leaders_claimed
            .iter()
            .map(|address| names.name_of(address))
            .collect();
        let _ = writeln!(
            out,
            "Several nodes claim to be leader: {}.",
            claimed.join(", ")
        );
    }
    let _ = writeln!(
        out,
        "Since this exporter started: {} election{}, {:.0} s without a leader.",
        assessment.leader_changes,
        if assessment.leader_changes == 1 {
            ""
        } else {
            "s"
        },
        assessment.leaderless.as_secs_f64()
    );
}

fn member_list_source(authority: Authority, is_etcd: bool) -> &'static str {
    match authority {
        Authority::Leader => "from the leader",
        Authority::Voter => "from a voter, since no leader is confirmed",
        Authority::Standby => "from a standby, since no voter responds",
        Authority::File if is_etcd => "the last one that was seen, since no voter responds",
        Authority::File => {
            "from cluster.yaml, which may be out of date: no voter or standby responds"
        }
        Authority::None => "unknown",
    }
}

/// The reason as a sentence without its full stop.
fn ha_reason(reason: HaReason) -> &'static str {
    match reason {
        HaReason::Ok => "Enough voters work and a leader is confirmed",
        HaReason::Worker => "This node is a worker and has no datastore",
        HaReason::Stopped => "MicroK8s is stopped on this node",
        HaReason::LowMemoryGuard => {
            "MicroK8s turned dqlite off on this node because it has too little memory"
        }
        HaReason::AddonDisabled => {
            "The ha-cluster addon is off: the runbook HaNotEnabled says how to enable it"
        }
        HaReason::Unreachable => "No member could be reached",
        HaReason::NoQuorum => {
            "Not enough voters for a quorum, nothing can be written. Start the nodes that are down"
        }
        HaReason::NoLeader => "Enough voters, but none of them is leader",
        HaReason::TooFewMembers => "Fewer than three members: add one",
        HaReason::VotersNotPromoted => {
            "Three or more members but fewer than three voters: a promotion fails"
        }
        HaReason::VoterOffline => {
            "A voter is not responding. Start it, and do not restart any other node"
        }
        HaReason::VoterLagging => {
            "A voter responds but does not store everything. See the note on it below"
        }
        HaReason::Alarm => "etcd has raised an alarm and accepts no writes",
    }
}

fn safe_to_stop(status: &ClusterStatus, out: &mut String) {
    out.push_str("\nCan a node be stopped?\n");
    for advice in &status.advice {
        let _ = writeln!(out, "  {}", advice.sentence);
    }
    if status.advice.is_empty() {
        out.push_str("  Cannot tell: no member is known.\n");
    }
    let _ = writeln!(
        out,
        "Can nodes join, leave or be upgraded? {}.",
        yes_no(status.safe_to_change)
    );
}

/// A few lines for each member.
fn members(shared: &Shared, assessment: &Assessment, now: Timestamp, out: &mut String) {
    let view = &assessment.status.view;
    let names = &assessment.input.names;
    if view.members.is_empty() {
        return;
    }
    out.push_str("\nMembers\n");
    for member in &view.members {
        let node = names.name_of(&member.address);
        let role = assessment.input.local.kind().role_word(member.role);
        let _ = writeln!(
            out,
            "  {node}  {}  {role}, id {}",
            member.address,
            id(member.id, assessment)
        );
        probe(shared, assessment, &member.address, now, out);
        match assessment.input.is_etcd() {
            true => etcd::status(shared, assessment, &member.address, out),
            false => disk(assessment, &member.address, out),
        }
        silent_spare(member.role, assessment, &member.address, out);
    }
    for peer in view.non_members(&assessment.input) {
        let node = names.name_of(&peer.address);
        let _ = writeln!(
            out,
            "  {node}  {}  is running but not a member: removed, or never joined",
            peer.address
        );
    }
    for (voter, status) in &assessment.status.voters {
        if let Some(text) = status.describe(names.name_of(&voter.address), names) {
            let _ = writeln!(out, "  Note: {text}.");
        }
    }
}

fn probe(
    shared: &Shared,
    assessment: &Assessment,
    address: &str,
    now: Timestamp,
    out: &mut String,
) {
    let readings = lock(&shared.readings);
    let Some(result) = readings.probe_of(address) else {
        out.push_str("      not asked\n");
        return;
    };
    let age = now.since(result.probed).as_secs();
    match &result.outcome {
        Ok(peer) => {
            let leader = peer.leader.as_ref().map_or_else(
                || "sees no leader".to_owned(),
                |leader| {
                    format!(
                        "sees {} as leader",
                        assessment.input.names.name_of(&leader.address)
                    )
                },
            );
            let _ = writeln!(
                out,
                "      responds in {}, {leader}, asked {age} s ago",
                milliseconds(peer.min_rtt)
            );
        }
        Err(error) => drop(writeln!(out, "      failed to {error}, tried {age} s ago")),
    }
    if let Some(peer) = assessment.input.peer(address) {
        member_list(assessment, peer, out);
    }
}

fn member_list(assessment: &Assessment, peer: &Peer, out: &mut String) {
    match assessment.status.view.compare_members(peer) {
        Some(Comparison::Differs) => {
            out.push_str("      has a different member list than the one above\n")
        }
        Some(Comparison::Stale) => out.push_str("      has an old member list, as spares do\n"),
        Some(Comparison::Same | Comparison::NotMember) | None => {}
    }
}

fn disk(assessment: &Assessment, address: &str, out: &mut String) {
    let Some(disk) = assessment.input.disks.get(address) else {
        out.push_str("      its disk cannot be seen from here\n");
        return;
    };
    let lag = lag_note(assessment.input.lag(address));
    let is_silent = assessment.input.is_silent(address);
    let writes = match disk.cannot_write() {
        _ if is_silent => "does not write because dqlite is not responding",
        true => "CANNOT write",
        false if disk.open_segments == 0 => "has written nothing since it started",
        false => "can write",
    };
    let free = disk.free_bytes.map_or_else(|| "unknown".to_owned(), bytes);
    let _ = writeln!(
        out,
        "      {writes}: {} open segments, {free} free; log at {}{lag}",
        disk.open_segments, disk.last_index
    );
}

/// A spare that never answers may have been added without ever running.
fn silent_spare(role: Role, assessment: &Assessment, address: &str, out: &mut String) {
    let is_silent = assessment.input.is_silent(address);
    if role == Role::Spare && is_silent && !assessment.down_causes.contains_key(address) {
        out.push_str(
            "      a spare that is not responding: start it, or remove it if it no longer exists\n",
        );
    }
}

/// A line for each source, and one more if it fails.
fn sources(shared: &Shared, now: Timestamp, out: &mut String) {
    out.push_str("\nSources\n");
    let backend = shared.microk8s.backend();
    let backend = backend.display();
    let kind = lock(&shared.readings).kind();
    let asks_kubernetes = lock(&shared.readings).asks_kubernetes(&shared.config);
    for row in shared.results.health(now) {
        let about = match row.source {
            DQLITE_POLL | RAFT_POLL if kind != NodeKind::Dqlite => continue,
            ETCD_POLL if kind != NodeKind::Etcd => continue,
            EXPORTERS_POLL if kind == NodeKind::Worker => continue,
            DQLITE_POLL | ETCD_POLL => "the members, one open connection each".to_owned(),
            RAFT_POLL => format!("this node's datastore, {backend}"),
            MICROK8S_POLL => "MicroK8s' files".to_owned(),
            SNAPD_POLL => "snapd, for the channel of MicroK8s".to_owned(),
            EXPORTERS_POLL => "the other nodes' exporters".to_owned(),
            KUBERNETES_POLL if asks_kubernetes => "the API servers, as kube-proxy".to_owned(),
            _ => continue,
        };
        if !row.item.is_empty() && row.state == "ok" {
            continue;
        }
        let item = if row.item.is_empty() {
            about
        } else {
            row.item.clone()
        };
        let _ = write!(out, "  {}  {}", row.source, row.describe(&item, now));
    }
    failed_exporters(shared, out);
}

/// Each other exporter without a valid report.
fn failed_exporters(shared: &Shared, out: &mut String) {
    if !shared.config.exporters.is_on() {
        out.push_str(
            "  The other nodes' exporters are not asked, so their disks cannot be seen: `enabled: false` is set.\n",
        );
        return;
    }
    let readings = lock(&shared.readings);
    for (url, report) in readings.reports.iter().flat_map(|reading| &reading.value) {
        match report {
            Err(failure) => drop(writeln!(
                out,
                "    {}",
                gjallarhorn_service::failure::chain(failure)
            )),
            Ok(report) if report.cluster != shared.config.cluster => {
                let _ = writeln!(
                    out,
                    "    the exporter at {url} belongs to another cluster: {}",
                    report.cluster
                );
            }
            Ok(_) => {}
        }
    }
}

/// A member id as the tools of its datastore write it.
fn id(id: u64, assessment: &Assessment) -> String {
    if assessment.input.is_etcd() {
        format!("{id:x}")
    } else {
        id.to_string()
    }
}

/// `0.3 ms`.
fn milliseconds(time: Duration) -> String {
    format!("{:.1} ms", time.as_secs_f64() * 1000.0)
}

/// What follows the index of a log that is `lag` entries behind.
fn lag_note(lag: Option<u64>) -> String {
    match lag {
        Some(0) => ", up to date".to_owned(),
        Some(lag) => format!(", {lag} entries behind"),
        None => String::new(),
    }
}

/// `yes`, `no`, or `cannot tell` if the answer is unknown.
fn yes_no(answer: Option<bool>) -> &'static str {
    match answer {
        Some(true) => "yes",
        Some(false) => "no",
        None => "cannot tell",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_and_answers_are_short() {
        assert_eq!(milliseconds(Duration::from_micros(340)), "0.3 ms");
        assert_eq!(
            [Some(true), Some(false), None].map(yes_no),
            ["yes", "no", "cannot tell"]
        );
    }
}
