//! The response message of a Raspberry Pi's firmware, and the encoded answers of the child process.

#![no_main]

use gjallarhorn_role_pi::parse::answer::Answer;
use gjallarhorn_role_pi::parse::question::{Clock, Question, Tag};
use gjallarhorn_role_pi::parse::{exchange, message};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = message::text(bytes);
    for tag in [
        Tag::Throttled,
        Tag::Temperature,
        Tag::FirmwareBuild,
        Tag::ClockMeasured(Clock::Arm),
    ] {
        let _ = message::number(bytes, tag);
    }
    if let Ok(answer) = Answer::decode(bytes) {
        let mut encoded = Vec::new();
        answer.encode(&mut encoded);
        assert_eq!(
            Answer::decode(&encoded),
            Ok(answer),
            "an answer is decoded as it was encoded"
        );
    }
    if let Ok(answers) = exchange::decode_answers(bytes, exchange::MAX_QUESTIONS) {
        let mut encoded = Vec::new();
        answers
            .iter()
            .for_each(|answer| exchange::push_answer(answer, &mut encoded));
        assert_eq!(
            exchange::decode_answers(&encoded, answers.len()),
            Ok(answers)
        );
    }
    if let [index] = bytes
        && let Some(question) = Question::from_byte(*index)
    {
        assert_eq!(
            question.to_byte(),
            Some(*index),
            "each question has one byte"
        );
    }
});
