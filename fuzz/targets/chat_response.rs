//! The responses of Slack and Telegram, with each kind of status, a message of Discord, and those
//! of Prometheus for a graph.

#![no_main]

use gjallarhorn_daemon::api::prometheus::{self, Range};
use gjallarhorn_daemon::journal::rows::outcome_words;
use gjallarhorn_daemon::targets::discord::reactions::ReadMessage;
use gjallarhorn_daemon::targets::slack::response::{self as slack, MessageId};
use gjallarhorn_daemon::targets::telegram::response::{self as telegram, Reply};
use gjallarhorn_engine::Outcome;

const KEY: &str = "planted-key";

fn check(failure: &Outcome) {
    let (word, reason, _) = outcome_words(failure);
    assert!(
        word != "delivered" && reason.len() < 1200,
        "a failure is one, and has a short reason"
    );
    assert!(
        !reason.contains(KEY) && !reason.contains(char::is_control),
        "a reason is fit for a log"
    );
}

libfuzzer_sys::fuzz_target!(|body: &[u8]| {
    for status in [200, 302, 400, 403, 429, 502] {
        match slack::read(status, str::from_utf8(body).ok(), body, status == 200) {
            Ok(json) => {
                assert_eq!(status, 200);
                MessageId::of(&json)
                    .inspect(|id| assert_eq!(MessageId::parse(&id.stored()), Some(*id)));
            }
            Err(failure) => check(&failure),
        }
        match telegram::read(status, body, KEY) {
            Reply::Done(result) => assert!(
                telegram::chats(&result)
                    .iter()
                    .all(|(_, name)| name.len() <= 800)
            ),
            Reply::Moved(_) => {}
            Reply::Failed(failure) => check(&failure),
        }
    }
    drop(ReadMessage::parse(body));
    for series in prometheus::read::<Range>(body).unwrap_or_default() {
        let values = series.at_steps(1000, 60, 4);
        assert!(values.len() == 5 && values.iter().flatten().all(|value| value.is_finite()));
    }
});
