//! The encoding of an exchange with the child process: several questions, and the answers to the
//! first of them.
//!
//! A question is one byte, its index in the list ([`Question::to_byte`]). An answer is its length
//! (u32, little endian) and its bytes ([`Answer::encode`]). The answers have the order of the
//! questions. If the firmware is slow there are fewer answers, but at least one. The rest is asked
//! in another exchange, so that other polls can ask in between.

use std::time::Duration;

use super::answer::{Answer, InvalidAnswer};
use super::message::MAX_BYTES;
use super::question::{ALL, Question};

/// The child asks no further question of an exchange after this time. A healthy firmware answers
/// all questions faster, and it is much less than the interval of the sampler, which has to wait
/// for the exchange.
pub(crate) const MAX_EXCHANGE_TIME: Duration = Duration::from_millis(50);

/// The maximum number of questions in an exchange: each question once.
pub const MAX_QUESTIONS: usize = ALL.len();

/// The maximum size of all answers of an exchange.
pub(crate) const MAX_ANSWER_BYTES: usize = ALL.len() * (MAX_BYTES + 64);

/// Encodes questions; nothing if one of them is not in the list.
#[must_use]
pub(crate) fn encode_questions(questions: &[Question]) -> Option<Vec<u8>> {
    questions
        .iter()
        .map(|question| question.to_byte())
        .collect()
}

/// Appends an encoded answer.
pub fn push_answer(answer: &Answer, encoded: &mut Vec<u8>) {
    let head = encoded.len();
    encoded.extend([0; 4]);
    answer.encode(encoded);
    let length = u32::try_from(encoded.len() - head - 4).unwrap_or(u32::MAX);
    encoded[head..head + 4].copy_from_slice(&length.to_le_bytes());
}

/// Decodes at least one and at most `most` answers.
///
/// # Errors
/// The bytes are not valid answers, or there are no answers or too many.
pub fn decode_answers(mut encoded: &[u8], most: usize) -> Result<Vec<Answer>, InvalidAnswer> {
    let mut answers = Vec::with_capacity(most);
    while let Some((length, rest)) = encoded.split_first_chunk() {
        let length = usize::try_from(u32::from_le_bytes(*length)).map_err(|_| InvalidAnswer)?;
        let (answer, rest) = rest.split_at_checked(length).ok_or(InvalidAnswer)?;
        answers.push(Answer::decode(answer)?);
        encoded = rest;
    }
    let is_whole = encoded.is_empty() && (1..=most).contains(&answers.len());
    if is_whole {
        Ok(answers)
    } else {
        Err(InvalidAnswer)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::parse::answer::{Device, Outcome};

    fn encoded(answers: &[Answer]) -> Vec<u8> {
        let mut encoded = Vec::new();
        answers
            .iter()
            .for_each(|answer| push_answer(answer, &mut encoded));
        encoded
    }

    fn outcome() -> impl Strategy<Value = Outcome> {
        prop_oneof![
            proptest::collection::vec(prop_oneof![Just(0_u8), any::<u8>()], 0..MAX_BYTES)
                .prop_map(Outcome::Message),
            any::<i32>().prop_map(Outcome::OpenFailed),
            any::<i32>().prop_map(Outcome::CallFailed),
            "[ -~]{0,60}".prop_map(Outcome::NotAsked),
        ]
    }

    #[test]
    fn questions_are_encoded_as_their_index() {
        assert_eq!(encode_questions(&[ALL[3], ALL[0]]), Some(vec![3, 0]));
        assert_eq!(encode_questions(&ALL).unwrap().len(), MAX_QUESTIONS);
    }

    #[test]
    fn no_answers_and_too_many_answers_are_rejected() {
        let one = Answer {
            device: Device::Vcio,
            outcome: Outcome::CallFailed(22),
        };
        let two = encoded(&[one.clone(), one.clone()]);
        assert_eq!(decode_answers(&two, 2), Ok(vec![one.clone(), one.clone()]));
        assert_eq!(
            decode_answers(&two, 3),
            Ok(vec![one.clone(), one]),
            "fewer answers than questions are valid"
        );
        for (bytes, most) in [
            (&two[..], 1),
            (&[], 3),
            (&two[..3], 2),
            (&two[..two.len() - 1], 2),
            (&[0; 4], 1),
        ] {
            assert_eq!(decode_answers(bytes, most), Err(InvalidAnswer), "{bytes:?}");
        }
    }

    proptest! {
        #[test]
        fn any_bytes_are_parsed_or_rejected(bytes: Vec<u8>, most in 0..MAX_QUESTIONS) {
            let _ = decode_answers(&bytes, most);
        }

        /// Valid lengths, so that the bytes after them are parsed too.
        #[test]
        fn any_bytes_with_valid_lengths_are_parsed_or_rejected(parts in proptest::collection::vec(any::<Vec<u8>>(), 0..5)) {
            let framed = |part: &Vec<u8>| [&u32::try_from(part.len()).unwrap().to_le_bytes()[..], part].concat();
            let bytes: Vec<u8> = parts.iter().flat_map(framed).collect();
            let _ = decode_answers(&bytes, parts.len());
        }

        #[test]
        fn answers_are_decoded_as_they_were_encoded(outcomes in proptest::collection::vec((any::<bool>(), outcome()), 1..6)) {
            let device = |is_wide| if is_wide { Device::Vcio } else { Device::Gencmd };
            let all: Vec<Answer> =
                outcomes.into_iter().map(|(is_wide, outcome)| Answer { device: device(is_wide), outcome }).collect();
            prop_assert!(encoded(&all).len() <= MAX_ANSWER_BYTES);
            prop_assert_eq!(decode_answers(&encoded(&all), all.len()), Ok(all));
        }
    }
}
