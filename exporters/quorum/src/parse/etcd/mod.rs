//! etcd's gRPC API: the three requests that only read, and their responses (etcd
//! `api/etcdserverpb/rpc.proto`, 3.4 to 3.7).
//!
//! The API can also return and write values, change members and clear alarms. None of that can be
//! sent by mistake: [`Request`] has three variants, each with a fixed message.

mod endpoint;
mod protobuf;
#[cfg(test)]
pub(crate) mod tests;

use gjallarhorn_metrics::label_values;

pub use endpoint::Endpoint;
use protobuf::{Value, fields};

/// The largest response that is accepted: hundreds of members.
pub const BODY_LIMIT: usize = 64 * 1024;
/// The longest name, URL or version.
const TEXT_LIMIT: usize = 300;

/// The requests. A member answers the first two from memory, also without a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// The leader, the log and the alarms.
    Status,
    /// The members. A learner refuses it.
    MemberList,
    /// Counts the key `health`, as a linearizable read. A member answers only after the leader has
    /// just heard from a quorum, and it has all that was committed.
    Read,
}

impl Request {
    /// The path of the method.
    #[must_use]
    pub(crate) fn path(self) -> &'static str {
        match self {
            Request::Status => "/etcdserverpb.Maintenance/Status",
            Request::MemberList => "/etcdserverpb.Cluster/MemberList",
            Request::Read => "/etcdserverpb.KV/Range",
        }
    }

    /// The body: no compression, the length of the message, and the message.
    #[must_use]
    pub(crate) fn body(self) -> &'static [u8] {
        match self {
            Request::Status | Request::MemberList => &[0; 5],
            // The fields `key` and `count_only`.
            Request::Read => b"\0\0\0\0\x0a\x0a\x06health\x48\x01",
        }
    }
}

label_values! {
    /// An alarm of etcd. While one is raised, the whole cluster refuses writes.
    pub enum Alarm {
        /// The database of a member has reached its quota.
        NoSpace = "NOSPACE",
        /// The data of a member differs from that of the others.
        Corrupt = "CORRUPT",
    }
}

/// Why a response cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Malformed {
    /// It is not one whole message without compression.
    #[error("the response is not one gRPC message")]
    Frame,
    /// The message is not valid.
    #[error("the response is not a valid protocol buffer")]
    Protobuf,
    /// A text is too long, is not UTF-8, or has control characters.
    #[error("the response contains an invalid text")]
    Text,
    /// An id is missing. kine, which imitates etcd on top of SQL, answers so.
    #[error("the response has no member id, so this is not etcd")]
    NoId,
}

/// What a member says about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The id of its cluster.
    pub cluster: u64,
    /// Its own id.
    pub id: u64,
    /// The version of etcd.
    pub version: String,
    /// The size of its database file.
    pub database_bytes: u64,
    /// The id of the leader that it knows.
    pub leader: Option<u64>,
    /// The index of the last entry of its log that it knows to be committed.
    pub index: u64,
    /// Its Raft term.
    pub term: u64,
    /// Whether it is a learner, which stores the log and does not vote.
    pub is_learner: bool,
    /// The alarms of the cluster, each with the id of its member; 0 if etcd names none.
    pub alarms: Vec<(Alarm, u64)>,
}

/// An entry of the member list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListedMember {
    /// Its id.
    pub id: u64,
    /// Its name; empty until it has started once.
    pub name: String,
    /// Where the other members reach it.
    pub peer_urls: Vec<String>,
    /// Where clients reach it; empty until it has started once.
    pub client_urls: Vec<String>,
    /// Whether it is a learner.
    pub is_learner: bool,
}

/// Decodes the response to [`Request::Status`].
///
/// # Errors
/// [`Malformed`].
pub fn status(body: &[u8]) -> Result<Status, Malformed> {
    let mut status = Status::default();
    for field in fields(message(body)?)? {
        match field {
            (1, Value::Bytes(header)) => (status.cluster, status.id) = ids(header)?,
            (2, Value::Bytes(version)) => status.version = text(version)?,
            (3, Value::Number(bytes)) => status.database_bytes = bytes,
            (4, Value::Number(id)) => status.leader = Some(id).filter(|id| *id != 0),
            (5, Value::Number(index)) => status.index = index,
            (6, Value::Number(term)) => status.term = term,
            (8, Value::Bytes(error)) => {
                status.alarms.extend(alarm(&String::from_utf8_lossy(error)))
            }
            (10, Value::Number(flag)) => status.is_learner = flag != 0,
            _ => {}
        }
    }
    if status.id == 0 {
        Err(Malformed::NoId)
    } else {
        Ok(status)
    }
}

/// Decodes the response to [`Request::MemberList`].
///
/// # Errors
/// [`Malformed`].
pub fn members(body: &[u8]) -> Result<Vec<ListedMember>, Malformed> {
    let entries = fields(message(body)?)?
        .into_iter()
        .filter_map(|field| match field {
            (2, Value::Bytes(entry)) => Some(member(entry)),
            _ => None,
        });
    entries.collect()
}

fn member(entry: &[u8]) -> Result<ListedMember, Malformed> {
    let mut member = ListedMember::default();
    for field in fields(entry)? {
        match field {
            (1, Value::Number(id)) => member.id = id,
            (2, Value::Bytes(name)) => member.name = text(name)?,
            (3, Value::Bytes(url)) => member.peer_urls.push(text(url)?),
            (4, Value::Bytes(url)) => member.client_urls.push(text(url)?),
            (5, Value::Number(flag)) => member.is_learner = flag != 0,
            _ => {}
        }
    }
    if member.id == 0 {
        Err(Malformed::NoId)
    } else {
        Ok(member)
    }
}

/// The message of a body: it follows a byte for the compression, and its length.
fn message(body: &[u8]) -> Result<&[u8], Malformed> {
    match body.split_first_chunk::<5>() {
        Some((&[0, a, b, c, d], message))
            if u32::try_from(message.len()) == Ok(u32::from_be_bytes([a, b, c, d])) =>
        {
            Ok(message)
        }
        _ => Err(Malformed::Frame),
    }
}

/// The ids of the cluster and of the member that answers.
fn ids(header: &[u8]) -> Result<(u64, u64), Malformed> {
    let mut ids = (0, 0);
    for field in fields(header)? {
        match field {
            (1, Value::Number(id)) => ids.0 = id,
            (2, Value::Number(id)) => ids.1 = id,
            _ => {}
        }
    }
    Ok(ids)
}

fn text(bytes: &[u8]) -> Result<String, Malformed> {
    let text = std::str::from_utf8(bytes)
        .ok()
        .filter(|text| text.len() <= TEXT_LIMIT && !text.contains(char::is_control));
    text.map(str::to_owned).ok_or(Malformed::Text)
}

/// The alarm in an error such as `memberID:123 alarm:NOSPACE`. The request for the list of alarms
/// is not used: it goes through the log, and hangs without a quorum.
fn alarm(error: &str) -> Option<(Alarm, u64)> {
    let after = |key: &str| error.split_once(key)?.1.split_whitespace().next();
    let member = after("memberID:").and_then(|id| id.parse().ok());
    Some((Alarm::of_word(after("alarm:")?)?, member.unwrap_or(0)))
}
