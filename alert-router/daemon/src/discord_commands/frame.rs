//! Reads the frames of Discord's gateway. Only the fields that are used are looked at, so that a
//! new kind of component or option spoils nothing.
//!
//! Source: Discord's API documentation, "Gateway Events" and "Receiving and Responding".

use std::time::Duration;

use gjallarhorn_service::secret::Secret;
use serde::Deserialize;
use serde_json::value::RawValue;

/// The limits for the time between two heartbeats, in milliseconds. Discord asks for 41 seconds.
const HEARTBEATS: (u64, u64) = (1000, 120_000);

/// One frame.
#[derive(Debug, PartialEq, Eq)]
pub struct Frame {
    /// The number that the next heartbeat repeats.
    pub sequence: Option<u64>,
    /// What it says.
    pub says: Says,
}

/// The content of a frame.
#[derive(Debug, PartialEq, Eq)]
pub enum Says {
    /// The first one, with the time between two heartbeats.
    Hello(Duration),
    /// The login has worked.
    Ready,
    /// A heartbeat is wanted now.
    SendHeartbeat,
    /// A heartbeat has arrived.
    HeartbeatArrived,
    /// Discord wants a new connection.
    Reconnect,
    /// A person has typed or pressed something.
    Interaction(Box<Interaction>),
    /// Anything else, also what cannot be read.
    Other,
}

/// What a person has typed or pressed.
#[derive(Debug, PartialEq, Eq)]
pub struct Interaction {
    pub(super) id: u64,
    /// Lets whoever has it answer. It has only characters that may be in the path of a URL.
    pub token: Secret,
    pub(super) user: User,
    pub(super) wish: Wish,
}

/// Who has done it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct User {
    /// It never changes.
    #[serde(deserialize_with = "Id::number")]
    pub id: u64,
    /// Any text.
    #[serde(default, rename = "username")]
    pub name: String,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Wish {
    Answer(Order),
    Complete(Completion),
}

/// A command, or a button below an earlier answer. The texts may be anything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// `/house`.
    House,
    /// `/alert`, with the value of a completion, or words, or nothing.
    Alert(String),
    /// `/maintenance`, with the host and the time.
    Maintenance(String, String),
    /// `/explain`, with words or nothing.
    Explain(String),
    /// The id of a button, or the value of an entry of a menu.
    Button(String),
}

/// What a person has typed so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Completion {
    /// For `/alert`.
    Alert(String),
    /// For `/maintenance`.
    Host(String),
}

/// Discord writes its ids as texts.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Id(pub(super) u64);

impl TryFrom<String> for Id {
    type Error = std::num::ParseIntError;

    fn try_from(text: String) -> Result<Id, Self::Error> {
        text.parse().map(Id)
    }
}

impl Id {
    fn number<'de, D: serde::Deserializer<'de>>(input: D) -> Result<u64, D::Error> {
        Ok(Id::deserialize(input)?.0)
    }
}

#[derive(Deserialize)]
struct Envelope<'a> {
    op: u8,
    s: Option<u64>,
    t: Option<String>,
    #[serde(borrow)]
    d: Option<&'a RawValue>,
}

#[derive(Deserialize)]
struct Hello {
    heartbeat_interval: u64,
}

#[derive(Deserialize)]
struct Created {
    id: Id,
    token: String,
    #[serde(rename = "type")]
    kind: u8,
    /// In a server.
    member: Option<Member>,
    /// Elsewhere.
    user: Option<User>,
    data: Data,
}

#[derive(Deserialize)]
struct Member {
    user: User,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Data {
    name: String,
    options: Vec<Given>,
    custom_id: String,
    values: Vec<String>,
}

#[derive(Deserialize)]
struct Given {
    name: String,
    value: String,
}

impl Frame {
    /// Reads any text.
    pub fn read(text: &str) -> Frame {
        let envelope: Option<Envelope<'_>> = serde_json::from_str(text).ok();
        Frame {
            sequence: envelope.as_ref().and_then(|envelope| envelope.s),
            says: envelope.and_then(says).unwrap_or(Says::Other),
        }
    }
}

fn says(envelope: Envelope<'_>) -> Option<Says> {
    let data = envelope.d.map_or("null", RawValue::get);
    Some(match (envelope.op, envelope.t.as_deref()) {
        (0, Some("READY")) => Says::Ready,
        (0, Some("INTERACTION_CREATE")) => {
            Says::Interaction(Box::new(interaction(serde_json::from_str(data).ok()?)?))
        }
        (1, _) => Says::SendHeartbeat,
        // The second one says that the session is invalid.
        (7 | 9, _) => Says::Reconnect,
        (10, _) => {
            let hello: Hello = serde_json::from_str(data).ok()?;
            let (shortest, longest) = HEARTBEATS;
            let interval = hello.heartbeat_interval.clamp(shortest, longest);
            Says::Hello(Duration::from_millis(interval))
        }
        (11, _) => Says::HeartbeatArrived,
        _ => Says::Other,
    })
}

fn interaction(created: Created) -> Option<Interaction> {
    let is_of_token = |byte: u8| byte.is_ascii_alphanumeric() || b"-_=".contains(&byte);
    if created.token.is_empty() || !created.token.bytes().all(is_of_token) {
        return None;
    }

    let data = created.data;
    let given = |name: &str| {
        let option = data.options.iter().find(|option| option.name == name);
        option.map(|one| one.value.clone()).unwrap_or_default()
    };
    let wish = match (created.kind, data.name.as_str()) {
        (2, "house") => Wish::Answer(Order::House),
        (2, "alert") => Wish::Answer(Order::Alert(given("which"))),
        (2, "maintenance") => Wish::Answer(Order::Maintenance(given("host"), given("time"))),
        (2, "explain") => Wish::Answer(Order::Explain(given("words"))),
        (3, _) => {
            let pressed = data.values.first().unwrap_or(&data.custom_id);
            Wish::Answer(Order::Button(pressed.clone()))
        }
        (4, "alert") => Wish::Complete(Completion::Alert(given("which"))),
        (4, "maintenance") => Wish::Complete(Completion::Host(given("host"))),
        _ => return None,
    };

    // `authorizing_integration_owners` names who has installed the application, not who asks.
    Some(Interaction {
        id: created.id.0,
        token: Secret::new(created.token),
        user: created.member.map(|member| member.user).or(created.user)?,
        wish,
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::{Value, json};

    use super::*;

    fn frame(token: &str, message: &Value) -> String {
        let data = json!({
            "id": "5", "token": token, "type": 3, "message": message,
            "member": {"user": {"id": "7", "username": "ada"}},
            "authorizing_integration_owners": {"1": "8"},
            "data": {"custom_id": "house", "component_type": 2},
        });
        json!({"op": 0, "s": 3, "t": "INTERACTION_CREATE", "d": data}).to_string()
    }

    #[test]
    fn a_press_is_read_beside_a_component_that_is_not_known() {
        let read = Frame::read(&frame("a", &json!({"components": [{"type": 999}]})));
        let Says::Interaction(pressed) = read.says else {
            panic!("{read:?}");
        };
        let wish = Wish::Answer(Order::Button("house".into()));
        assert_eq!((pressed.user.id, pressed.wish), (7, wish));
    }

    #[test]
    fn a_token_cannot_lead_to_another_path() {
        for token in ["", "..", "a/../../channels", "a?b", "a#b"] {
            assert_eq!(Frame::read(&frame(token, &Value::Null)).says, Says::Other);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn no_interval_makes_the_router_flood_or_fall_silent(interval in prop_oneof![0..200_000_u64, any::<u64>()]) {
            let hello = json!({"op": 10, "d": {"heartbeat_interval": interval}}).to_string();
            let Says::Hello(read) = Frame::read(&hello).says else { panic!("{hello}") };
            prop_assert!((1..=120).contains(&read.as_secs()));
        }

        #[test]
        fn a_frame_that_is_cut_says_nothing(end in 0..200_usize) {
            prop_assert_eq!(Frame::read(&frame("a", &Value::Null)[..end]).says, Says::Other);
        }
    }
}
