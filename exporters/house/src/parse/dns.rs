//! A DNS question for the address of a name, and the header of the answer. Format: RFC 1035,
//! section 4.

/// Bytes of the header of a message.
const HEADER: usize = 12;
/// A standard question that asks the server to find the answer, `QR` 0 and `RD` 1.
const RECURSIVE: u16 = 0x0100;
/// `QR`: the message is an answer.
const IS_ANSWER: u16 = 0x8000;

/// What a server answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// It resolved the name.
    Resolved,
    /// Its error code.
    Failed(&'static str),
}

/// The question for the IPv4 address of `name`, whose labels have 1 to 63 letters. `id` returns in
/// the answer.
#[must_use]
pub(crate) fn question(id: u16, name: &str) -> Vec<u8> {
    let header = [id, RECURSIVE, 1, 0, 0, 0];
    let mut message: Vec<u8> = header.iter().flat_map(|word| word.to_be_bytes()).collect();
    for label in name.split('.') {
        message.push(u8::try_from(label.len()).unwrap_or_default());
        message.extend_from_slice(label.as_bytes());
    }
    // The end of the name, the type A, and the class IN.
    message.extend_from_slice(&[0, 0, 1, 0, 1]);
    message
}

/// Reads the header of an answer; `None` if the message is not the answer to question `id`.
#[must_use]
pub fn answer(id: u16, message: &[u8]) -> Option<Answer> {
    let word = |at: usize| {
        Some(u16::from_be_bytes([
            *message.get(at)?,
            *message.get(at + 1)?,
        ]))
    };
    let flags = word(2).filter(|flags| message.len() >= HEADER && flags & IS_ANSWER != 0)?;
    (word(0)? == id).then_some(match flags & 0xf {
        0 => Answer::Resolved,
        1 => Answer::Failed("FORMERR"),
        2 => Answer::Failed("SERVFAIL"),
        3 => Answer::Failed("NXDOMAIN"),
        4 => Answer::Failed("NOTIMP"),
        5 => Answer::Failed("REFUSED"),
        _ => Answer::Failed("an unknown error"),
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_question_has_the_documented_bytes() {
        let expected = b"\x12\x34\x01\0\0\x01\0\0\0\0\0\0\x07example\x03com\0\0\x01\0\x01";
        assert_eq!(question(0x1234, "example.com"), expected);
    }

    #[test]
    fn only_the_answer_to_the_question_counts() {
        let message =
            |flags: [u8; 2]| [&[0x12, 0x34][..], &flags, &[0, 1, 0, 1, 0, 0, 0, 0]].concat();
        assert_eq!(
            answer(0x1234, &message([0x81, 0x80])),
            Some(Answer::Resolved)
        );
        assert_eq!(
            answer(0x1234, &message([0x81, 0x82])),
            Some(Answer::Failed("SERVFAIL"))
        );
        assert_eq!(
            answer(0x1235, &message([0x81, 0x80])),
            None,
            "another question"
        );
        assert_eq!(
            answer(0x1234, &question(0x1234, "a")),
            None,
            "the question itself"
        );
        assert_eq!(
            answer(0x1234, &message([0x81, 0x80])[..11]),
            None,
            "too short"
        );
    }

    proptest! {
        #[test]
        fn no_bytes_make_it_panic(id: u16, message in prop::collection::vec(any::<u8>(), 0..40)) {
            let _ = answer(id, &message);
        }
    }
}
