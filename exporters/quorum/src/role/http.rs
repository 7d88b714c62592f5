//! The role's own HTTP responses: whether a node may be stopped, and JSON in general.

use std::time::Duration;

use gjallarhorn_service::Timestamp;
use gjallarhorn_service::http::Answer;
use serde::Serialize;

use crate::model::{NodeKind, SafeToStop, StopAdvice};
use crate::readings::Assessment;

/// The path that says whether a node may be stopped: `?node=` with a member's id, address, host or
/// host name.
pub const SAFE_TO_STOP_PATH: &str = "/v1/safe-to-stop";

/// The response to that request; `gjallarhorn-exporter safe-to-stop` reads it too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct StopResponse {
    /// The node as it was named in the request.
    node: String,
    /// `yes`, `no` or `cannot-tell`.
    answer: &'static str,
    /// The exit code of the command: 0, 1 or 3.
    exit_code: u8,
    /// The answer and its reason in one sentence.
    sentence: String,
    /// If the answer is yes: the address of the member that may be stopped, or the name of the
    /// worker.
    #[serde(skip)]
    pub(super) approved: Option<String>,
}

impl StopResponse {
    fn new(node: &str, answer: SafeToStop, sentence: String) -> StopResponse {
        let (node, exit_code) = (node.to_owned(), answer.exit_code());
        StopResponse {
            node,
            answer: answer.as_str(),
            exit_code,
            sentence,
            approved: None,
        }
    }

    /// The answer of `advice`. A yes approves the stop of `stopping`.
    fn of_advice(node: &str, advice: &StopAdvice, stopping: &str) -> StopResponse {
        let mut response = StopResponse::new(node, advice.safe_to_stop, advice.sentence.clone());
        if advice.safe_to_stop == SafeToStop::Yes {
            response.approved = Some(stopping.to_owned());
        }
        response
    }

    fn cannot_tell(node: &str, why: &str) -> StopResponse {
        let sentence = SafeToStop::CannotTell.sentence(node, why);
        StopResponse::new(node, SafeToStop::CannotTell, sentence)
    }

    /// The HTTP status, so that `curl -f` succeeds only for "yes".
    fn status(&self) -> u16 {
        match self.exit_code {
            0 => 200,
            1 => 409,
            _ => 503,
        }
    }

    /// The response if a poll did not end in time: a "yes" becomes "cannot tell".
    pub(super) fn not_fresh(self) -> StopResponse {
        if self.exit_code != SafeToStop::Yes.exit_code() {
            return self;
        }
        StopResponse::cannot_tell(
            &self.node,
            "a node or a disk takes too long to respond; ask again in half a minute",
        )
    }

    pub(super) fn to_http(&self) -> Answer {
        json(self.status(), self)
    }
}

/// Whether the member that `node` names may be stopped. The last probes may be `limit` old.
pub(super) fn safe_to_stop(
    node: &str,
    assessment: &Assessment,
    now: Timestamp,
    limit: Duration,
) -> StopResponse {
    let cannot_tell = |why: String| StopResponse::cannot_tell(node, &why);
    let (advice, input) = (&assessment.status.advice, &assessment.input);
    let is_worker = |one: &&StopAdvice| {
        let address = input.workers.get(&one.node).copied().flatten();
        let is_meant = one.node.eq_ignore_ascii_case(node)
            || address.is_some_and(|address| node.parse() == Ok(address));
        is_meant && assessment.status.workers.contains(&one.node)
    };
    if let Some(worker) = advice.iter().find(is_worker) {
        return StopResponse::of_advice(node, worker, &worker.node);
    }
    match input.local.kind() {
        NodeKind::Dqlite | NodeKind::Etcd => {}
        NodeKind::Worker => {
            return cannot_tell(
                "this node is a worker; run this on a node of the control plane".to_owned(),
            );
        }
    }
    let Some(probed) = assessment.probed else {
        return cannot_tell(match &assessment.probe_error {
            Some(why) => format!("the members cannot be asked: {why}"),
            None => "the members have not been asked yet; ask again in half a minute".to_owned(),
        });
    };
    let age = now.since(probed);
    if age > limit {
        return cannot_tell(format!(
            "the members were last asked {} s ago; ask again in half a minute",
            age.as_secs()
        ));
    }
    let names = &input.names;
    let matching: Vec<&StopAdvice> = advice
        .iter()
        .filter(|one| names.matches(node, &one.member))
        .collect();
    match &matching[..] {
        [one] => StopResponse::of_advice(node, one, &one.member.address),
        [] if advice.is_empty() => {
            cannot_tell("no member responds, so the members are unknown".to_owned())
        }
        [] => cannot_tell(not_found(node, assessment)),
        several => cannot_tell(format!(
            "the name fits several members: {}",
            list(several.iter().copied())
        )),
    }
}

/// Why no member has this name. One that the configuration knows was removed, or has not joined
/// yet.
fn not_found(node: &str, assessment: &Assessment) -> String {
    let (status, names) = (&assessment.status, &assessment.input.names);
    let members = list(
        status
            .advice
            .iter()
            .filter(|one| !status.workers.contains(&one.node)),
    );
    let unnamed = status
        .view
        .members
        .iter()
        .any(|member| !names.has_name(&member.address));
    match names.address_of(node) {
        Some(address) if status.view.is_authoritative() => {
            format!(
                "{address} is not a member: it was removed, or never joined; the members are {members}"
            )
        }
        _ if unnamed => format!(
            "no member is known by that name; the members are {members}; a name is learned from the exporter on its host"
        ),
        _ => format!("there is no member of that name; the members are {members}"),
    }
}

fn list<'a>(advice: impl Iterator<Item = &'a StopAdvice>) -> String {
    let names = advice.map(|one| match one.member.address.as_str() {
        address if address == one.node => address.to_owned(),
        address => format!("{} ({address})", one.node),
    });
    names.collect::<Vec<_>>().join(", ")
}

/// A response with a JSON body.
pub(super) fn json(status: u16, value: &impl Serialize) -> Answer {
    match serde_json::to_vec(value) {
        Ok(body) => Answer::json(status, body),
        Err(_) => Answer::text(500, "the response cannot be encoded as JSON\n"),
    }
}
