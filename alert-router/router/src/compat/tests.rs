use clap::Parser as _;
use gjallarhorn_engine::Limits;
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::config::parse;

use super::config::{Config, edit};
use super::verbs::{Cli, Verb};
use crate::config::file::Config as Current;
use crate::journal::load::StoredEvent;
use crate::journal::rows::read_event;

/// A file in which each list of files has an entry from each section that can have one.
const FILE: &str = "\
endpoint: {bearer_token_files: [/token], basic_auth: {username: a, password_file: /basic}}
prometheus_access: {bearer_token_file: /prometheus, extra_root_file: /prometheus.pem}
discord: {phone: {webhook_url_file: /discord}}
heartbeat: {url_file: /heartbeat, extra_root_file: /heartbeat.pem}
reactions: true
weekly_report: [phone]
";

#[test]
fn the_released_configuration_reads_a_file_with_newer_keys() {
    let released: Config = parse("", FILE).unwrap();
    let current: Current = parse("", FILE).unwrap();
    assert_eq!(released.secret_files().len(), 5);
    assert_eq!(released.secret_files(), current.secret_files());
    assert_eq!(released.certificate_files(), current.certificate_files());
    assert_eq!(released.with(current.clone()), current);
}

#[test]
fn the_released_edit_keeps_the_newer_keys() {
    let old: Config = parse("", FILE).unwrap();
    let new = Config {
        login: Some(true),
        ..old.clone()
    };
    let edited = edit(FILE, &old, &new);
    assert_eq!(edited.left, []);
    assert!(edited.text.starts_with(FILE) && edited.text.ends_with("login: true\n"));
}

#[test]
fn the_released_command_line_has_its_verbs_and_refuses_the_newer_ones() {
    let parse = |line: &str| Cli::try_parse_from(line.split(' '));
    let cli = parse("router history --days 3 --state-dir /here").unwrap();
    assert!(matches!(cli.verb, Some(Verb::History { days: 3 })));
    assert_eq!(cli.options.state_dir, Some("/here".into()));
    assert!(parse("router").unwrap().verb.is_none());
    assert!(parse("router status").is_err());
}

#[test]
fn the_journal_reads_both_rows_whose_form_has_changed() {
    let read = |kind: &str, body: serde_json::Value| {
        let row = StoredEvent {
            seq: 1,
            at_ms: 1,
            kind: kind.into(),
            body: body.to_string().into(),
            webhook: None,
        };
        read_event(&row, &Limits::default())
    };
    let learned = serde_json::json!({"Learned": {"learned": {"asks_prometheus": true}}});
    let asks = Event::AsksPrometheus { is_asked: true };
    assert_eq!(read("learned", learned), Some(asks));

    let watchdog = gjallarhorn_engine::Alert {
        labels: [("chain".into(), "intact".into())].into(),
        ..Default::default()
    };
    let reported = serde_json::json!({"Reported": {"source": "am", "watchdog": watchdog}});
    let probed = Event::Probed {
        source: "am".into(),
        found: None,
    };
    assert_eq!(read("reported", reported), Some(probed));
}
