//! Also encodes responses, for fake members.

use proptest::prelude::*;

use super::*;

fn varint(mut number: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push(number.to_le_bytes()[0] | 0x80);
        number >>= 7;
    }
    bytes.push(number.to_le_bytes()[0]);
    bytes
}

/// A field with the value 0 is left out.
fn number(field: u64, value: u64) -> Vec<u8> {
    if value == 0 {
        Vec::new()
    } else {
        [varint(field << 3), varint(value)].concat()
    }
}

fn bytes(field: u64, value: impl AsRef<[u8]>) -> Vec<u8> {
    [
        &varint(field << 3 | 2),
        &varint(value.as_ref().len() as u64),
        value.as_ref(),
    ]
    .concat()
}

fn framed(message: &[u8]) -> Vec<u8> {
    [
        &[0],
        &u32::try_from(message.len()).unwrap().to_be_bytes()[..],
        message,
    ]
    .concat()
}

pub(crate) fn encode_status(status: &Status) -> Vec<u8> {
    let alarms = status
        .alarms
        .iter()
        .map(|(alarm, id)| bytes(8, format!("memberID:{id} alarm:{} ", alarm.word())));
    let fields = [
        bytes(
            1,
            [number(1, status.cluster), number(2, status.id)].concat(),
        ),
        bytes(2, &status.version),
        number(3, status.database_bytes),
        number(4, status.leader.unwrap_or(0)),
        number(5, status.index),
        number(6, status.term),
        if status.leader.is_none() {
            bytes(8, "etcdserver: no leader")
        } else {
            Vec::new()
        },
        alarms.flatten().collect(),
        number(10, status.is_learner.into()),
    ];
    framed(&fields.concat())
}

pub(crate) fn encode_members(members: &[ListedMember]) -> Vec<u8> {
    let urls = |field, urls: &[String]| urls.iter().flat_map(|url| bytes(field, url)).collect();
    let entry = |one: &ListedMember| {
        let (peers, clients) = (urls(3, &one.peer_urls), urls(4, &one.client_urls));
        bytes(
            2,
            [
                number(1, one.id),
                bytes(2, &one.name),
                peers,
                clients,
                number(5, one.is_learner.into()),
            ]
            .concat(),
        )
    };
    framed(&members.iter().flat_map(entry).collect::<Vec<u8>>())
}

fn any_status() -> impl Strategy<Value = Status> {
    let alarms = prop::collection::vec((prop::sample::select(Alarm::ALL), any::<u64>()), 0..3);
    let parts = (
        any::<[u64; 4]>(),
        1..=u64::MAX,
        prop::option::of(1..=u64::MAX),
        "[0-9.]{0,9}",
        any::<bool>(),
        alarms,
    );
    parts.prop_map(
        |([cluster, database_bytes, index, term], id, leader, version, is_learner, alarms)| {
            Status {
                cluster,
                id,
                version,
                database_bytes,
                leader,
                index,
                term,
                is_learner,
                alarms,
            }
        },
    )
}

fn any_member() -> impl Strategy<Value = ListedMember> {
    let urls = || prop::collection::vec("[ -~]{0,30}", 0..3);
    let member = |(id, name, peer_urls, client_urls, is_learner)| ListedMember {
        id,
        name,
        peer_urls,
        client_urls,
        is_learner,
    };
    (
        1..=u64::MAX,
        "[a-z0-9-]{0,20}",
        urls(),
        urls(),
        any::<bool>(),
    )
        .prop_map(member)
}

proptest! {
    #[test]
    fn responses_are_read_as_they_were_written(one in any_status(), list in prop::collection::vec(any_member(), 0..5)) {
        prop_assert_eq!(status(&encode_status(&one)), Ok(one));
        prop_assert_eq!(members(&encode_members(&list)), Ok(list));
    }

    #[test]
    fn a_truncated_response_is_refused(one in any_status(), cut in any::<prop::sample::Index>()) {
        let body = encode_status(&one);
        prop_assert_eq!(status(&body[..cut.index(body.len())]), Err(Malformed::Frame));
    }

    #[test]
    fn no_message_gives_the_id_0(message in prop::collection::vec(any::<u8>(), 0..60)) {
        prop_assert!(status(&framed(&message)).into_iter().all(|status| status.id != 0));
        prop_assert!(members(&framed(&message)).into_iter().flatten().all(|member| member.id != 0));
    }

    #[test]
    fn a_url_is_written_as_it_was_read(url in r"https?://([a-z0-9.-]{1,20}|\[fd00::[1-9]\]):[1-9][0-9]{0,3}") {
        prop_assert_eq!(Endpoint::parse(&url).unwrap().to_string(), url);
    }
}

#[test]
fn fields_of_later_versions_are_skipped() {
    let later = [
        bytes(11, "3.6.0"),
        number(12, 1 << 31),
        vec![0x79, 1, 2, 3, 4, 5, 6, 7, 8],
        vec![0x7d, 1, 2, 3, 4],
    ];
    let message = [later.concat(), bytes(1, number(2, 7))].concat();
    assert_eq!(
        status(&framed(&message)),
        Ok(Status {
            id: 7,
            ..Status::default()
        })
    );
}

#[test]
fn invalid_messages_name_their_fault() {
    let read = |message: &[u8]| status(&framed(message)).unwrap_err();
    assert_eq!(
        read(&[bytes(1, ""), bytes(2, "3.5.13")].concat()),
        Malformed::NoId
    );
    assert_eq!(
        [read(&[0x0a, 5, 1]), read(&[0xff; 11]), read(&[0x0b])],
        [Malformed::Protobuf; 3]
    );
    assert_eq!(
        [
            read(&bytes(2, "3\n")),
            read(&bytes(2, [0xff])),
            read(&bytes(2, [b'3'; 301]))
        ],
        [Malformed::Text; 3]
    );
}

#[test]
fn alarms_are_read_with_any_spacing_and_without_a_member() {
    assert_eq!(
        alarm("memberID:7  alarm:NOSPACE"),
        Some((Alarm::NoSpace, 7))
    );
    assert_eq!(alarm("alarm:CORRUPT "), Some((Alarm::Corrupt, 0)));
    assert_eq!(alarm("etcdserver: no leader"), None);
}

#[test]
fn other_urls_are_no_endpoints() {
    for url in [
        "unix:///run/kine.sock:12379",
        "https://pi-1",
        "pi-1:2379",
        "https://a:b@pi-1:2379",
        "http://:1",
        "http://a:1/x",
    ] {
        assert_eq!(Endpoint::parse(url), None, "{url}");
    }
}
