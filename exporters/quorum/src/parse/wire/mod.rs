//! dqlite's wire protocol: the three requests that only read, and their responses.
//!
//! The protocol can also add, remove and promote members, transfer leadership, and dump whole
//! databases. None of those requests can be sent by mistake, because they do not exist here:
//! [`Request`] has three variants, and nothing else encodes a request.
//!
//! A message (dqlite `src/protocol.h`, `src/request.h`, `src/response.h`) has a head of 8 bytes:
//! the size of the body in words of 8 bytes (u32), the type (u8), the schema (u8), 2 unused bytes.
//! Then follows the body. Numbers are u64, all are little endian; a text ends with a zero and is
//! padded to a whole word. This is the same from version 1.11 to 1.18.

#[cfg(test)]
mod tests;

use gjallarhorn_metrics::label_values;

/// The protocol version, sent once after connecting. It has no response.
pub(crate) const HELLO: [u8; 8] = 1_u64.to_le_bytes();

/// The size of a message's head.
pub const HEAD_BYTES: usize = 8;

/// The largest response body that is accepted: a thousand members with long names.
pub const BODY_LIMIT: usize = 64 * 1024;

/// The longest address: a host name, a colon and a port.
const ADDRESS_LIMIT: usize = 253 + 6;

/// At most this many bytes of an error message are kept.
const MESSAGE_LIMIT: usize = 200;

/// The requests. A node answers each from memory, and none changes anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// The leader (type 0).
    Leader,
    /// The members with their roles (type 16, format 1).
    Cluster,
    /// The failure domain and weight of the node itself (type 18, format 0).
    Describe,
}

impl Request {
    /// All requests, in the order in which they are sent.
    pub(crate) const ALL: [Request; 3] = [Request::Leader, Request::Cluster, Request::Describe];

    /// The message: the head, and a body of one word.
    #[must_use]
    pub(crate) fn encoded(self) -> [u8; 16] {
        let (kind, argument) = match self {
            Request::Leader => (0, 0),
            Request::Cluster => (16, 1),
            // With any other format the node sends two responses, and later responses no longer
            // match their requests.
            Request::Describe => (18, 0),
        };
        let mut bytes = [0; 16];
        bytes[0] = 1;
        bytes[4] = kind;
        bytes[8] = argument;
        bytes
    }
}

/// The types of responses.
mod kind {
    pub(super) const FAILURE: u8 = 0;
    pub(super) const SERVER: u8 = 1;
    pub(super) const SERVERS: u8 = 3;
    pub(super) const METADATA: u8 = 10;
}

/// Why a response cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ResponseError {
    /// The body is larger than [`BODY_LIMIT`].
    #[error("the response is too large: {0} bytes")]
    TooLarge(u64),
    /// The body ends too early.
    #[error("the response is truncated")]
    Truncated,
    /// The response has the wrong type.
    #[error("the response has type {found} instead of {expected}")]
    Kind {
        /// The type that belongs to the request.
        expected: u8,
        /// The type of the response.
        found: u8,
    },
    /// The schema is unknown.
    #[error("the response has the unknown schema {0}")]
    Schema(u8),
    /// An address does not end, is too long, or is not UTF-8.
    #[error("the response contains an invalid address")]
    InvalidAddress,
    /// A member's role is unknown.
    #[error("a member has the unknown role {0}")]
    UnknownRole(u64),
    /// The node refused the request.
    #[error("the node refused the request: {message} ({code})")]
    Failure {
        /// dqlite's error code: 1005 for an unknown request, 10250 for "not leader".
        code: u64,
        /// The error message, at most 200 bytes, without control characters.
        message: String,
    },
}

/// The head of a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Head {
    /// The type of the response.
    pub kind: u8,
    /// The schema of the body.
    pub schema: u8,
    /// Size of the body; at most [`BODY_LIMIT`].
    pub body_bytes: usize,
}

impl Head {
    /// Decodes a head.
    ///
    /// # Errors
    /// [`ResponseError::TooLarge`]; [`ResponseError::Truncated`] if the body is empty.
    pub fn decode(bytes: [u8; HEAD_BYTES]) -> Result<Head, ResponseError> {
        let [a, b, c, d, kind, schema, _, _] = bytes;
        let size = u64::from(u32::from_le_bytes([a, b, c, d])) * 8;
        match usize::try_from(size) {
            Ok(0) => Err(ResponseError::Truncated),
            Ok(body_bytes) if body_bytes <= BODY_LIMIT => Ok(Head {
                kind,
                schema,
                body_bytes,
            }),
            _ => Err(ResponseError::TooLarge(size)),
        }
    }
}

/// The leader that a node names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    /// Its id; never 0.
    pub id: u64,
    /// Its address.
    pub address: String,
}

label_values! {
    /// The role of a member.
    pub enum Role {
        /// Votes and stores the data.
        Voter = "voter",
        /// Stores the data and can be promoted to voter at once.
        Standby = "standby",
        /// Does not store the data.
        Spare = "spare",
    }
}

impl Role {
    /// The role of a number in the wire protocol and in `cluster.yaml`.
    #[must_use]
    pub(crate) fn from_number(number: u64) -> Option<Role> {
        Role::ALL.get(usize::try_from(number).ok()?).copied()
    }
}

/// One entry of the member list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its id: a random 64-bit number, beyond what a float can hold.
    pub id: u64,
    /// Host and port.
    pub address: String,
    /// Its role.
    pub role: Role,
}

/// What a node says about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Description {
    /// Its failure domain: nodes with the same number may fail together.
    pub failure_domain: u64,
    /// Its weight. Nodes with a lower weight are promoted to voters first.
    pub weight: u64,
}

/// The response to [`Request::Leader`]; `None` if the node knows no leader. Standbys and spares
/// never know one.
///
/// # Errors
/// [`ResponseError`].
pub fn leader(head: Head, body: &[u8]) -> Result<Option<Leader>, ResponseError> {
    let mut cursor = expect(head, body, kind::SERVER)?;
    let leader = Leader {
        id: cursor.number()?,
        address: cursor.text(ADDRESS_LIMIT)?,
    };
    Ok((leader.id != 0).then_some(leader))
}

/// The response to [`Request::Cluster`]: the node's own member list, which may be old. That of a
/// spare may be empty.
///
/// # Errors
/// [`ResponseError`].
pub fn cluster(head: Head, body: &[u8]) -> Result<Vec<Member>, ResponseError> {
    let mut cursor = expect(head, body, kind::SERVERS)?;
    let count = cursor.number()?;
    // A count that the body cannot contain is refused before any member is read.
    if count > cursor.remaining() / SMALLEST_MEMBER {
        return Err(ResponseError::Truncated);
    }
    (0..count).map(|_| member(&mut cursor)).collect()
}

/// The size of a member with an empty address: id, one word of text, role.
const SMALLEST_MEMBER: u64 = 24;

fn member(cursor: &mut Cursor<'_>) -> Result<Member, ResponseError> {
    let (id, address, role) = (
        cursor.number()?,
        cursor.text(ADDRESS_LIMIT)?,
        cursor.number()?,
    );
    Ok(Member {
        id,
        address,
        role: Role::from_number(role).ok_or(ResponseError::UnknownRole(role))?,
    })
}

/// The response to [`Request::Describe`].
///
/// # Errors
/// [`ResponseError`].
pub fn description(head: Head, body: &[u8]) -> Result<Description, ResponseError> {
    let mut cursor = expect(head, body, kind::METADATA)?;
    Ok(Description {
        failure_domain: cursor.number()?,
        weight: cursor.number()?,
    })
}

/// The body of a response, if it has the expected type.
fn expect(head: Head, body: &[u8], expected: u8) -> Result<Cursor<'_>, ResponseError> {
    let mut cursor = Cursor::new(body);
    match head {
        Head {
            kind: kind::FAILURE,
            ..
        } => Err(ResponseError::Failure {
            code: cursor.number()?,
            message: cursor.message(MESSAGE_LIMIT),
        }),
        Head { kind: found, .. } if found != expected => {
            Err(ResponseError::Kind { expected, found })
        }
        Head { schema, .. } if schema != 0 => Err(ResponseError::Schema(schema)),
        _ => Ok(cursor),
    }
}

/// The rest of a body.
struct Cursor<'a> {
    rest: &'a [u8],
}

impl<'a> Cursor<'a> {
    fn new(body: &'a [u8]) -> Self {
        Cursor { rest: body }
    }

    /// The number of bytes that have not been read.
    fn remaining(&self) -> u64 {
        self.rest.len() as u64
    }

    /// The next number.
    fn number(&mut self) -> Result<u64, ResponseError> {
        let (bytes, rest) = self
            .rest
            .split_first_chunk()
            .ok_or(ResponseError::Truncated)?;
        self.rest = rest;
        Ok(u64::from_le_bytes(*bytes))
    }

    /// The next text of at most `limit` bytes. Its padding is skipped.
    fn text(&mut self, limit: usize) -> Result<String, ResponseError> {
        let window = self.rest.get(..=limit).unwrap_or(self.rest);
        let end = window
            .iter()
            .position(|byte| *byte == 0)
            .ok_or(ResponseError::InvalidAddress)?;
        let (text, _) = window.split_at(end);
        self.rest = self
            .rest
            .get((end + 1).next_multiple_of(8)..)
            .ok_or(ResponseError::Truncated)?;
        String::from_utf8(text.to_vec()).map_err(|_| ResponseError::InvalidAddress)
    }

    /// The rest, up to a zero or `limit` bytes, as printable text for an error message.
    fn message(&self, limit: usize) -> String {
        let window = self.rest.get(..limit).unwrap_or(self.rest);
        let text = window.split(|byte| *byte == 0).next().unwrap_or_default();
        String::from_utf8_lossy(text)
            .chars()
            .map(|character| {
                if character.is_control() {
                    ' '
                } else {
                    character
                }
            })
            .collect()
    }
}
