use proptest::prelude::*;

use super::*;
use crate::parse::question::{ALL, Clock, Command};

const MEASURED: Tag = Tag::ClockMeasured(Clock::Arm);
const TEMP: Question = Question::Text(Command::MeasureTemp);

#[test]
fn a_request_for_a_tag_has_the_documented_words() {
    let words = [32_u32, 0, 0x0003_0047, 8, 0, 3, 0, 0];
    let expected: Vec<u8> = words.iter().flat_map(|word| word.to_le_bytes()).collect();
    assert_eq!(request(Question::Tag(MEASURED)), expected);
}

#[test]
fn a_request_with_a_command_has_space_for_the_response() {
    let message = request(TEMP);
    assert_eq!(message.len(), MAX_BYTES);
    assert_eq!(word(&message, 0), u32::try_from(MAX_BYTES).ok());
    assert_eq!(
        message[HEADER + TAG_HEADER..][..17],
        *b"\0\0\0\0measure_temp\0"
    );
}

#[test]
fn a_message_in_reused_memory_keeps_no_old_bytes() {
    for before in [request(TEMP), vec![0xff; 2 * MAX_BYTES], Vec::new()] {
        for question in ALL {
            assert_eq!(request_reusing(before.clone(), question), request(question));
        }
        assert_eq!(
            response::text(before, TEMP, b"t"),
            response::text(Vec::new(), TEMP, b"t")
        );
    }
    let long = response::text(
        Vec::new(),
        Question::Text(Command::MeasureClock(Clock::H264)),
        b"x",
    );
    assert_eq!(text(&long), Ok(&b"x"[..]), "the command is removed");
}

#[test]
fn responses_are_parsed() {
    assert_eq!(
        text(&response::text(Vec::new(), TEMP, b"temp=48.2'C\n")),
        Ok(&b"temp=48.2'C"[..])
    );
    assert_eq!(
        number(
            &response::words(Question::Tag(MEASURED), &[3, 600_117_184]),
            MEASURED
        ),
        Ok(600_117_184)
    );
    assert_eq!(
        number(
            &response::words(Question::Tag(Tag::Throttled), &[0x5_0005]),
            Tag::Throttled
        ),
        Ok(0x5_0005)
    );
}

#[test]
fn a_text_ends_at_its_first_nul_whatever_size_is_answered() {
    for size in [0, 4, 8, 5000] {
        let mut message = response::text(Vec::new(), TEMP, b"temp=48.2'C\0old");
        message[HEADER + 8..][..4].copy_from_slice(&(IS_RESPONSE | size).to_le_bytes());
        assert_eq!(text(&message), Ok(&b"temp=48.2'C"[..]), "{size}");
    }
}

#[test]
fn unanswered_and_refused_requests_are_different_errors() {
    let asked = Question::Tag(MEASURED);
    assert_eq!(
        number(&response::unanswered(asked), MEASURED),
        Err(ParseError::Unknown)
    );
    assert_eq!(number(&request(asked), MEASURED), Err(ParseError::Unknown));
    let mut failed = response::words(asked, &[3, 1]);
    failed[4..8].copy_from_slice(&0x8000_0001_u32.to_le_bytes());
    assert_eq!(
        number(&failed, MEASURED).unwrap_err().kind(),
        gjallarhorn_service::FailureKind::Refused
    );
    let mut coded = response::text(Vec::new(), TEMP, b"temp=1.0'C");
    coded[HEADER + TAG_HEADER] = 2;
    assert_eq!(text(&coded), Err(ParseError::Refused("error 0x2".into())));
}

#[test]
fn a_response_to_another_request_is_malformed() {
    let other = response::words(
        Question::Tag(Tag::ClockMeasured(Clock::Core)),
        &[4, 500_000_000],
    );
    assert!(matches!(
        number(&other, MEASURED),
        Err(ParseError::Malformed(_))
    ));
    assert!(matches!(
        number(&other, Tag::Throttled),
        Err(ParseError::Malformed(_))
    ));
    let short = response::words(Question::Tag(MEASURED), &[3]);
    assert!(matches!(
        number(&short, MEASURED),
        Err(ParseError::Malformed(_))
    ));
}

proptest! {
    #[test]
    fn any_bytes_are_parsed_or_rejected(bytes: Vec<u8>) {
        let _ = text(&bytes);
        for one in ALL {
            if let Question::Tag(tag) = one { let _ = number(&bytes, tag); }
        }
    }

    /// A valid response with a few changed bytes, so that more of the parser runs than with random
    /// bytes.
    #[test]
    fn changed_answers_are_parsed_or_rejected(at in 0..MAX_BYTES, byte: u8, cut in 0..MAX_BYTES) {
        for mut message in [response::text(Vec::new(), TEMP, b"temp=48.2'C"), response::words(Question::Tag(MEASURED), &[3, 9])] {
            if let Some(place) = message.get_mut(at) { *place = byte; }
            message.truncate(cut.max(1));
            let _ = (text(&message), number(&message, MEASURED));
        }
    }

    #[test]
    fn every_text_is_parsed_as_it_was_written(answer in "[ -~]{0,4000}") {
        let message = response::text(Vec::new(), TEMP, answer.as_bytes());
        prop_assert_eq!(text(&message).unwrap(), answer.trim_ascii().as_bytes());
    }

    #[test]
    fn only_zeros_at_the_end_are_cut(bytes in proptest::collection::vec(prop_oneof![9 => Just(0_u8), 1 => any::<u8>()], 0..200)) {
        let short = without_trailing_zeros(&bytes);
        prop_assert!(bytes.starts_with(short) && short.last() != Some(&0));
        prop_assert!(bytes[short.len()..].iter().all(|byte| *byte == 0));
    }

    #[test]
    fn every_number_is_parsed_as_it_was_written(value: u32) {
        prop_assert_eq!(number(&response::words(Question::Tag(Tag::Throttled), &[value]), Tag::Throttled), Ok(value));
    }
}
