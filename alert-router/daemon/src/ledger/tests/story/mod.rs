//! What the history says after a story that an engine has lived through, with a clock set by hand.

use std::collections::BTreeMap;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    DeliveryId, Engine, GroupId, Limits, Next, Outcome, Policy, Severity, Standing, Suppression,
    Target, TargetName, Timestamp, parse,
};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::config::Config;
use crate::control::present::Live;
use crate::explain::{Explanation, Question, Record};
use crate::journal::retention::Keep;
use crate::journal::{Entry, Store, rows};
use crate::ledger::episodes::{Episode, Episodes, Filter};
use crate::names::PREVIEW;
use crate::time::{formatted, rfc3339};

mod as_it_rang;

const MINUTE: i64 = 60_000;
const DAY: i64 = 24 * 60;

/// The time of a minute of the story.
fn at(minute: i64) -> i64 {
    1_795_486_200_000 + minute * MINUTE
}

struct Story {
    engine: Engine,
    now: i64,
    seq: u64,
    rows: Vec<Entry>,
    /// The time and the first line of each message that rang.
    rings: Vec<(i64, String)>,
    directory: TempDir,
}

impl Story {
    fn new() -> Story {
        Story::with(Policy {
            targets: BTreeMap::from([(phone(), Target::default())]),
            ..Policy::default()
        })
    }

    fn with_relations() -> Story {
        Story::with(Policy {
            targets: BTreeMap::from([(phone(), Target::default())]),
            inhibit_rules: crate::config::inhibit_rules(None).expect("are sound"),
            ..Policy::default()
        })
    }

    fn with(policy: Policy) -> Story {
        let mut story = Story {
            engine: Engine::new(policy),
            now: at(-DAY),
            seq: 0,
            rows: Vec::new(),
            rings: Vec::new(),
            directory: TempDir::new().expect("a directory"),
        };
        story.apply(&story.engine.event_for_policy());
        story
    }

    fn apply(&mut self, event: &Event) {
        self.seq += 1;
        let rows = rows::apply_event(&mut self.engine, self.seq, Timestamp(self.now), event);
        self.rows.extend(rows);
    }

    fn hear(&mut self, minute: i64, alert: &Value) {
        self.now = at(minute);
        let group = &alert["fingerprint"];
        let body = json!({"groupKey": group, "status": alert["status"], "alerts": [alert]});
        let webhook = parse(body.to_string().as_bytes(), &Limits::default()).expect("parses");
        self.apply(&Event::Received {
            source: "am".into(),
            delivery: DeliveryId(self.seq.to_string()),
            webhook: Box::new(webhook),
        });
    }

    /// Answers every message until a minute.
    fn send_until(&mut self, minute: i64, outcome: &Outcome) {
        loop {
            match self.engine.next(&phone(), Timestamp(self.now)) {
                Next::Notification(notification) => {
                    let (attempt, outcome) = (notification.attempt.clone(), outcome.clone());
                    if notification.announces() && matches!(outcome, Outcome::Delivered { .. }) {
                        let line = self.engine.draft(&notification).line().to_owned();
                        self.rings.push((self.now, line));
                    }
                    self.apply(&Event::Started { notification });
                    self.apply(&Event::Answered { attempt, outcome });
                }
                Next::WaitUntil(next) if next.0 <= at(minute) => self.now = next.0,
                _ => break,
            }
        }
        self.now = at(minute);
    }

    fn deliver_until(&mut self, minute: i64) {
        let delivered = Outcome::Delivered {
            remote_id: Some(self.seq.to_string()),
            link: None,
        };
        self.send_until(minute, &delivered);
    }

    fn tick(&mut self, minute: i64) {
        self.now = at(minute);
        self.apply(&Event::Clock);
    }

    fn maintain(&mut self, minute: i64, until: i64) {
        self.now = at(minute);
        self.apply(&Event::Maintenance {
            host: "odin".into(),
            until: Timestamp(at(until)),
        });
    }

    fn restart(&mut self, minute: i64) {
        self.now = at(minute);
        let row = rows::start_row(self.seq, Timestamp(self.now));
        self.rows.push(row);
        self.apply(&self.engine.event_for_policy());
    }

    /// What the history says about the delay of the last alert.
    fn silence(&self) -> String {
        let last = self.episodes().into_iter().rfind(|one| !one.is_maintenance);
        let silence = self.ledger().silence(&last.expect("an alert"));
        silence.expect("reads").unwrap_or_default()
    }

    fn store(&self) -> Store {
        Store::open(self.directory.path()).expect("opens")
    }

    /// All rows are written at each call, as when the answer to a commit was lost.
    fn ledger(&self) -> Episodes {
        self.store().commit(&self.rows).expect("commits");
        Episodes::open(self.directory.path()).expect("opens")
    }

    /// The oldest first.
    fn episodes(&self) -> Vec<Episode> {
        let mut episodes = self.ledger().since(0, 1000).expect("reads");
        episodes.reverse();
        episodes
    }

    /// The minutes of the start and the end of each episode.
    fn times(&self) -> Vec<(i64, Option<i64>)> {
        let minute = |at_ms: i64| (at_ms - at(0)) / MINUTE;
        let episodes = self.episodes().into_iter();
        Vec::from_iter(episodes.map(|one| (minute(one.started_ms), one.ended_ms.map(minute))))
    }

    fn group(&self) -> GroupId {
        GroupId(self.episodes().remove(0).group)
    }

    fn messages(&self) -> Vec<String> {
        let messages = self.ledger().messages(&self.episodes()[0]).expect("reads");
        messages.into_iter().map(|step| step.text).collect()
    }

    /// What `explain` says without a running router.
    fn explain(&self, what: &str) -> Explanation {
        self.ledger();
        let question = Question::read(self.directory.path(), what).expect("reads");
        let config = Config::default();
        let answer = question.answer(&config, Err("no router".into()), Timestamp(self.now));
        let runtime = tokio::runtime::Builder::new_current_thread().build();
        runtime.expect("a runtime").block_on(answer).expect("reads")
    }

    /// Each with its host, and its minutes.
    fn troubles(&self) -> Vec<(String, i64, i64)> {
        let minute = |at_ms: i64| ((at_ms - at(0)) / MINUTE).min(999 * DAY);
        let troubles = self.ledger().troubles(0).expect("reads").into_iter();
        Vec::from_iter(troubles.map(|one| (one.host, minute(one.from_ms), minute(one.until_ms))))
    }
}

fn clock(minute: i64) -> String {
    formatted(at(minute), "%H:%M")
}

fn outage() -> Outcome {
    Outcome::Retry {
        after: None,
        reason: "Discord 503".into(),
    }
}

fn phone() -> TargetName {
    TargetName("phone".into())
}

/// An alert that began at one minute, with what Prometheus found at another.
fn alert(host: &str, start: i64, found: &str, evaluated: i64) -> Value {
    let second = at(evaluated) / 1000;
    json!({
        "status": "firing", "startsAt": rfc3339(at(start)), "fingerprint": host,
        "labels": {"alertname": "PoolLost", "severity": "critical", "instance": host},
        "annotations": {
            "summary": format!("{host}: pool tank is lost"),
            "evidence": format!("{found} {second} {second} {host}"),
        },
    })
}

fn fires(start: i64, evaluated: i64) -> Value {
    alert("Odin.lan:9100", start, "fault", evaluated)
}

fn ends(start: i64, end: i64) -> Value {
    let mut alert = fires(start, end);
    alert["status"] = json!("resolved");
    alert["endsAt"] = json!(rfc3339(at(end)));
    alert
}

#[test]
fn a_dead_voter_is_the_host_for_as_long_as_it_is_down() {
    let voter = |node: &str, minute: i64| {
        let mut alert = fires(0, minute);
        alert["labels"] = json!({"alertname": "Voter", "severity": "critical", "cluster": "home"});
        alert["annotations"]["summary"] = json!(format!("home: voter {node} is down"));
        alert["annotations"]["nodes"] = json!(node);
        alert
    };
    let mut story = Story::new();
    story.hear(1, &voter("pi-1", 1));
    story.hear(30, &voter("pi-10", 30));

    let episodes = story.episodes();
    assert_eq!(episodes.len(), 1);
    assert_eq!(episodes[0].text, "home: voter pi-1 is down");
    assert_eq!(Vec::from_iter(&episodes[0].hosts), ["pi-1", "pi-10"]);
    let expected = [("pi-1".into(), 0, 30), ("pi-10".into(), 30, 999 * DAY)];
    assert_eq!(story.troubles(), expected);
}

#[test]
fn the_filter_of_a_host_does_not_take_a_longer_name() {
    let mut story = Story::new();
    for host in ["pi-1", "pi-10"] {
        story.hear(0, &alert(host, 0, "fault", 0));
    }

    let filter = Filter {
        host: Some("pi-1".into()),
        ..Filter::default()
    };
    let (found, _) = story.ledger().search(None, 30, &filter).expect("reads");
    let texts = Vec::from_iter(found.iter().map(|episode| &episode.text));
    assert_eq!(texts, ["pi-1: pool tank is lost"]);
}

#[test]
fn an_outage_of_discord_is_one_line_before_the_delivery_and_the_end() {
    let mut story = Story::new();
    story.hear(0, &fires(0, 0));
    story.send_until(20, &outage());
    let is_attempt = |row: &&Entry| matches!(row, Entry::Started(_));
    let failures = story.rows.iter().filter(is_attempt).count();
    assert_eq!(story.episodes()[0].first_rang_ms, None);

    story.deliver_until(25);
    story.hear(30, &ends(0, 30));
    story.deliver_until(40);

    let messages = story.messages();
    let failed = format!("phone: new message, failed {failures} times, the last at ");
    assert!(
        failures > 20 && messages[0].starts_with(&failed),
        "{messages:?}"
    );
    assert_eq!(
        messages[1..],
        [
            "rang on phone: new message",
            "sent to phone: new message: it is over"
        ]
    );
    let rang_ms = story.episodes()[0].first_rang_ms.expect("has rung");
    assert!((at(20)..at(22)).contains(&rang_ms));

    let told = story.explain("PoolLost").text;
    let failed = told
        .lines()
        .filter(|line| line.contains(" times, the last "));
    assert_eq!(failed.count(), 1, "{told}");
    assert!(
        told.contains("It rang 2") && !told.contains("attempt"),
        "{told}"
    );
}

#[test]
fn of_many_reminders_the_newest_and_the_end_stay() {
    let mut story = Story::new();
    for day in 0..40 {
        story.hear(day * DAY, &fires(0, day * DAY));
        story.deliver_until(day * DAY + 5);
    }
    story.hear(40 * DAY, &ends(0, 40 * DAY));
    story.deliver_until(40 * DAY + 5);

    let messages = story.messages();
    assert_eq!(messages[0], "11 earlier messages");
    assert_eq!(
        messages[29..],
        [
            "rang on phone: reminder",
            "sent to phone: new message: it is over"
        ]
    );
    assert!(story.episodes()[0].has_rung_since(at(39 * DAY)));
}

#[test]
fn after_an_outage_of_the_router_the_times_are_those_of_the_alert() {
    let mut story = Story::new();
    story.hear(3, &fires(0, 3));
    story.deliver_until(5);
    story.hear(20, &ends(0, 10));
    story.deliver_until(25);
    assert_eq!(story.times(), [(0, Some(10))]);

    // The engine has forgotten its alerts by now.
    let page = story.engine.details(&story.group()).expect("is known");
    assert!(page.alerts.is_empty());
    assert_eq!(
        (page.since.0, page.ended_at),
        (at(0), Some(Timestamp(at(10))))
    );

    // This one has begun and ended while the router was away.
    story.hear(90, &ends(60, 70));
    assert_eq!(story.times(), [(0, Some(10)), (60, Some(70))]);
}

#[test]
fn an_episode_keeps_its_end_when_a_silence_is_undone() {
    // Prometheus may or may not give the second loss a start of its own.
    for (second_start, shown) in [(15, 15), (0, 18)] {
        let mut story = Story::new();
        story.hear(0, &fires(0, 0));
        story.deliver_until(1);
        story.apply(&Event::Suppressed {
            group: story.group(),
            suppression: Some(Suppression::Silenced(Timestamp(at(7 * DAY)))),
        });
        story.hear(10, &ends(0, 10));
        story.hear(18, &fires(second_start, 18));

        assert_eq!(story.times(), [(0, Some(10)), (shown, None)]);
        let episodes = story.episodes();
        assert_eq!(episodes[0].number, episodes[1].number, "one message");
        assert_eq!(story.engine.firing_groups()[0].since.0, at(shown));
        let page = story.engine.details(&story.group()).expect("is known");
        assert_eq!(page.since.0, at(shown));

        story.hear(30, &ends(second_start, 30));
        assert_eq!(story.times(), [(0, Some(10)), (shown, Some(30))]);
    }
}

#[test]
fn a_late_copy_of_a_second_alertmanager_leaves_no_episode() {
    let plain = |mut alert: Value| {
        alert["annotations"]["evidence"] = json!("");
        alert
    };
    let mut story = Story::new();
    story.hear(0, &plain(fires(0, 0)));
    story.deliver_until(1);
    story.hear(10, &plain(ends(0, 10)));
    story.deliver_until(11);
    story.hear(12, &plain(fires(0, 0)));
    assert_eq!(story.times(), [(0, Some(10)), (12, None)]);

    story.hear(13, &plain(ends(0, 10)));
    assert_eq!(story.times(), [(0, Some(10))]);
    let page = story.engine.details(&story.group()).expect("is known");
    assert_eq!(
        (page.since.0, page.ended_at),
        (at(0), Some(Timestamp(at(10))))
    );
}

#[test]
fn an_alert_that_a_person_has_closed_is_not_called_over() {
    let mut story = Story::new();
    story.hear(0, &fires(0, 0));
    story.deliver_until(1);
    let mut unseen = fires(0, 20);
    let seconds = [at(20) / 1000, at(1) / 1000];
    unseen["annotations"]["evidence"] =
        json!(format!("no_data {} {} odin", seconds[0], seconds[1]));
    story.hear(20, &unseen);
    let episode = story.episodes().remove(0);
    assert_eq!(
        (episode.standing, episode.unknown_ms),
        (Standing::Unknown, Some(at(1)))
    );

    story.apply(&Event::Removed {
        group: story.group(),
    });
    story.deliver_until(30);

    assert_eq!(story.episodes()[0].standing, Standing::Removed);
    assert_eq!(
        story.messages()[1..],
        ["sent to phone: new message: it has ended"]
    );
}

#[test]
fn an_alert_without_news_for_days_has_ended_without_health() {
    let mut story = Story::new();
    let mut plain = fires(0, 0);
    plain["annotations"]["evidence"] = json!("");
    story.hear(0, &plain);
    story.deliver_until(1);
    story.tick(30 * DAY);

    assert_eq!(story.times(), [(0, Some(30 * DAY))]);
    assert_eq!(story.episodes()[0].standing, Standing::NoLongerReported);
}

#[test]
fn the_faults_of_a_host_are_joined_unless_a_day_fits_between_them() {
    let mut story = Story::new();
    for start in [0, 600, 1200, 3000] {
        story.hear(start, &fires(start, start));
        story.deliver_until(start + 1);
        story.hear(start + 10, &ends(start, start + 10));
        story.deliver_until(start + 20);
    }

    assert_eq!(story.episodes().len(), 4);
    let expected = [("odin".into(), 0, 1210), ("odin".into(), 3000, 3010)];
    assert_eq!(story.troubles(), expected);
}

#[test]
fn retention_keeps_an_episode_that_goes_on_or_has_ended_lately() {
    let mut story = Story::new();
    let of = |host: &str, mut alert: Value| {
        alert["fingerprint"] = json!(host);
        alert["labels"]["instance"] = json!(host);
        alert
    };
    for host in ["old", "lately", "open"] {
        story.hear(0, &of(host, fires(0, 0)));
    }
    story.hear(10, &of("old", ends(0, 10)));
    story.hear(2 * DAY, &of("lately", ends(0, 2 * DAY)));
    story.hear(2 * DAY, &of("open", fires(0, 2 * DAY)));
    story.rows.push(Entry::Checkpoint {
        seq: story.seq,
        at_ms: story.now,
        body: vec![0],
    });
    let ledger = story.ledger();

    let keep = Keep {
        raw_ms: 0,
        ledger_ms: DAY * MINUTE,
        bytes: u64::MAX,
    };
    story.store().prune(story.now, &keep).expect("prunes");

    let episodes = ledger.since(0, 10).expect("reads");
    let hosts = Vec::from_iter(episodes.iter().flat_map(|episode| &episode.hosts));
    assert_eq!(hosts, ["open", "lately"]);
    assert!(episodes.iter().all(|one| one.started_ms == at(0)));
    assert_eq!(episodes[0].severity, Some(Severity::Critical));
    assert_eq!(ledger.troubles(0).expect("reads").len(), 2);
}

#[test]
fn a_maintenance_that_has_ended_does_not_name_its_planned_end() {
    let mut story = Story::new();
    let mut maintain = |minute, until| {
        story.now = at(minute);
        story.apply(&Event::Maintenance {
            host: "odin".into(),
            until: Timestamp(at(until)),
        });
        story.episodes().remove(0)
    };
    assert!(maintain(0, 30).text.starts_with("odin: maintenance until "));

    let episode = maintain(2, 2);
    assert_eq!(
        [episode.duration(), episode.text],
        ["2 min", "odin: maintenance"]
    );
}

#[test]
fn the_id_of_a_group_is_explained_also_if_no_webhook_brought_it() {
    let mut story = Story::new();
    story.hear(0, &fires(0, 0));
    story.tick(1);
    story.apply(&Event::Maintenance {
        host: "thor".into(),
        until: Timestamp(at(30)),
    });
    let episodes = story.episodes();
    assert_eq!(episodes.len(), 2);

    for episode in episodes {
        let told = story.explain(&episode.group).text;
        assert!(told.starts_with(&episode.text), "{told}");
        assert_eq!(told.contains("fired"), !episode.is_maintenance, "{told}");
        assert_eq!(story.explain(&episode.group[..8]).text, told);
    }
    assert!(!story.explain("").is_found);
}

#[test]
fn words_name_the_open_episodes_or_else_the_last_one() {
    let mut story = Story::new();
    for start in [0, 3000] {
        story.hear(start, &fires(start, start));
        story.deliver_until(start + 1);
        story.hear(start + 10, &ends(start, start + 10));
        story.deliver_until(start + 20);
    }
    for number in 1..=7 {
        let mut alert = alert(&format!("pi-{number}"), 4000, "fault", 4000);
        alert["fingerprint"] = json!(format!("f00d{number}"));
        story.hear(4000, &alert);
    }

    for (what, stories, part) in [
        ("odin", 1, "Earlier alerts: 1."),
        ("ODIN tank", 1, "  ended\n"),
        ("pi-1", 1, "pi-1: pool tank is lost, still firing"),
        ("f00d3", 1, "pi-3: pool tank is lost, still firing"),
        ("tank", 5, "Further open alerts: 2."),
        ("PoolLost", 5, "Earlier alerts: 2."),
        ("odin usb", 0, "knows no alert with these words: odin usb"),
    ] {
        let Explanation { text, is_found } = story.explain(what);
        assert_eq!(text.matches("  fired\n").count(), stories, "{text}");
        assert!(text.contains(part) && is_found == (stories > 0), "{text}");
    }
}

#[test]
fn an_alert_that_ends_in_a_maintenance_says_why_it_never_rang() {
    let mut story = Story::new();
    story.tick(0);
    story.apply(&Event::Maintenance {
        host: "odin".into(),
        until: Timestamp(at(60)),
    });
    story.hear(5, &fires(5, 5));
    let hold = story
        .engine
        .firing_groups()
        .remove(0)
        .hold
        .expect("is held");
    story.deliver_until(9);
    story.hear(10, &ends(5, 10));
    story.deliver_until(90);

    let told = story.explain("odin tank").text;
    let why = format!("never rang: {}", hold.text);
    assert!(told.contains(&format!("  held: {}\n", hold.text)), "{told}");
    assert!(told.contains(&format!("It {why}.")), "{told}");
    let listed = story.ledger().text(&story.episodes()[1]).expect("reads");
    assert!(listed.contains(&why), "{listed}");
}

#[test]
fn a_maintenance_neither_hides_the_alert_that_it_held_nor_counts_as_one() {
    let mut story = Story::new();
    story.maintain(0, 1);
    story.tick(2);
    story.deliver_until(3);
    assert!(story.explain("odin").text.starts_with("odin: maintenance"));

    story.maintain(4, 60);
    story.hear(5, &fires(5, 5));
    story.hear(10, &ends(5, 10));
    assert!(story.explain("odin").text.contains("pool tank is lost"));

    story.tick(61);
    let told = story.explain("odin").text;
    assert!(told.starts_with("Odin.lan:9100: pool tank"), "{told}");
    assert!(
        told.contains("held: maintenance") && !told.contains("Earlier"),
        "{told}"
    );
}

#[test]
fn an_alert_that_is_told_after_its_end_is_not_said_to_have_never_rung() {
    let mut story = Story::new();
    story.hear(0, &fires(0, 0));
    story.send_until(5, &outage());
    story.hear(5, &ends(0, 5));
    story.deliver_until(20);

    let told = story.explain("odin").text;
    assert!(
        told.contains("It was told only after its end, at "),
        "{told}"
    );
    assert!(
        story
            .silence()
            .ends_with(": phone did not take the message")
    );
}

#[test]
fn a_late_arrival_has_the_reason_as_far_as_it_is_known() {
    let stopped = format!("the router did not run until {}", clock(4));
    let unknown = "Alertmanager had silenced it, or could not reach the router";
    for (start, why) in [(-1, unknown), (4, &stopped)] {
        let mut story = Story::new();
        story.restart(start);
        story.hear(4, &fires(0, 4));
        story.deliver_until(5);

        let line = format!("reached the router 4 min after it fired: {why}");
        assert_eq!(story.silence(), line);
        assert_eq!(story.explain("odin").text.matches(&line).count(), 1);
    }
}

#[test]
fn a_hold_that_ended_long_before_the_ring_is_not_the_whole_reason() {
    let mut story = Story::new();
    story.maintain(0, 3);
    story.hear(1, &fires(1, 1));
    story.restart(10);
    story.deliver_until(11);
    let silence = story.silence();
    let why = format!(", and the router did not run until {}", clock(10));
    assert!(silence.ends_with(&why), "{silence}");

    // Only the first of these is tried during the outage.
    let mut story = Story::new();
    story.hear(0, &alert("thor", 0, "fault", 0));
    story.maintain(0, 30);
    story.hear(1, &fires(1, 1));
    story.send_until(40, &outage());
    story.deliver_until(50);
    let silence = story.silence();
    assert!(
        silence.contains(", and phone took no messages until "),
        "{silence}"
    );
}

#[test]
fn a_maintenance_that_is_cut_short_does_not_blame_its_planned_end() {
    for (until, how) in [(10, "ended early"), (12, "shortened")] {
        let mut story = Story::new();
        story.maintain(0, 120);
        story.hear(1, &fires(1, 1));
        story.deliver_until(10);
        story.maintain(10, until);
        story.deliver_until(20);

        let (silence, told) = (story.silence(), story.explain("tank").text);
        let why = format!("late: a maintenance, which was cut short at {}", clock(10));
        assert!(silence.ends_with(&why), "{silence}");
        let line = format!("  the maintenance of odin was {how}\n");
        assert!(told.contains(&line), "{told}");
    }
}

fn of_pool(name: &str, mut alert: Value) -> Value {
    alert["fingerprint"] = json!(name);
    alert["labels"]["alertname"] = json!(name);
    alert["labels"]["pool"] = json!("tank");
    alert
}

#[test]
fn a_cause_that_has_ended_is_in_the_past_tense() {
    let mut story = Story::with_relations();
    story.hear(0, &of_pool("ZfsPoolSuspended", fires(0, 0)));
    story.deliver_until(1);
    story.hear(1, &of_pool("ZfsDataErrors", fires(1, 1)));
    story.deliver_until(5);
    assert!(
        story
            .silence()
            .starts_with("has not rung: another alert explains it")
    );

    story.hear(30, &of_pool("ZfsPoolSuspended", ends(0, 30)));
    story.deliver_until(60);
    let silence = story.silence();
    assert!(
        silence.ends_with(" late: another alert explained it"),
        "{silence}"
    );
}

#[test]
fn a_hold_of_seconds_has_no_line() {
    let mut story = Story::with_relations();
    story.hear(0, &of_pool("ZfsDataErrors", fires(0, 0)));
    assert!(story.explain("odin").text.contains("held: waits"));

    story.deliver_until(1);
    let told = story.explain("odin").text;
    assert!(told.contains("rang on") && !told.contains("held"), "{told}");
}

#[test]
fn the_preview_is_named_only_if_there_is_no_other_target() {
    let preview = TargetName(PREVIEW.into());
    for names in [vec![preview.clone()], vec![preview.clone(), phone()]] {
        let is_alone = names.len() == 1;
        let target = |name: &TargetName| Target {
            silent: *name == preview,
            ..Target::default()
        };
        let targets = names.iter().map(|name| (name.clone(), target(name)));
        let mut story = Story::with(Policy {
            targets: targets.collect(),
            ..Policy::default()
        });
        story.hear(0, &fires(0, 0));
        story.tick(1);
        let Next::Notification(notification) = story.engine.next(&preview, Timestamp(at(1))) else {
            panic!("is due");
        };
        let attempt = notification.attempt.clone();
        let outcome = Outcome::Delivered {
            remote_id: None,
            link: None,
        };
        story.apply(&Event::Started { notification });
        story.apply(&Event::Answered { attempt, outcome });

        let told = story.explain("odin").text;
        assert_eq!(told.contains("/preview"), is_alone, "{told}");
    }
}

#[test]
fn a_message_that_the_journal_lacks_so_far_is_said_to_be_sent() {
    let mut story = Story::new();
    story.hear(0, &fires(0, 0));
    let record = |story: &Story| Record::read(&story.ledger(), story.episodes().remove(0));
    let before = record(&story).expect("reads");
    story.deliver_until(1);

    let group = story.engine.firing_groups().remove(0);
    let details = story.engine.details(&group.id).expect("is known");
    let live = Live::of(&group.id, &details, Some(&group));
    for (record, is_behind) in [(before, true), (record(&story).expect("reads"), false)] {
        let told = crate::explain::Story {
            record: Some(&record),
            live: Some(&live),
            pending_ms: None,
        };
        let conclusion = told.conclusion().expect("a sentence");
        assert_eq!(
            conclusion.contains("It was sent"),
            is_behind,
            "{conclusion}"
        );
    }
}

#[test]
fn words_that_name_nothing_get_the_open_alerts() {
    let mut story = Story::new();
    assert!(!story.explain("wiki").text.contains("other alerts may be"));

    story.maintain(0, 60);
    for number in 1..=7 {
        story.hear(0, &alert(&format!("pi-{number}"), 0, "fault", 0));
    }
    let Explanation { text, is_found } = story.explain("wiki");
    assert!(
        !is_found && text.contains("One of these other alerts"),
        "{text}"
    );
    assert_eq!(text.matches(": pool tank is lost\n").count(), 5, "{text}");
    assert!(text.ends_with("  and 2 more\n"), "{text}");
}

#[test]
fn the_watchdog_that_reports_an_end_is_no_alert_of_the_episode() {
    let mut story = Story::new();
    story.hear(0, &fires(0, 0));
    let (start, second) = (at(-DAY) / 1000, at(5) / 1000);
    let evidence =
        format!("running {second} {start} Watchdog\nhealthy {second} {second} Odin.lan:9100");
    story.hear(
        5,
        &json!({
            "status": "firing", "startsAt": rfc3339(at(-DAY)), "fingerprint": "dog",
            "labels": {"alertname": "Watchdog", "severity": "info"},
            "annotations": {"evidence": evidence},
        }),
    );

    let told = story.explain("odin").text;
    assert!(
        told.contains("  ended\n") && !told.contains("Watchdog"),
        "{told}"
    );
}

#[test]
fn a_hold_that_is_over_is_in_the_past_tense() {
    let mut story = Story::with_relations();
    story.hear(0, &of_pool("ZfsPoolSuspended", fires(0, 0)));
    story.deliver_until(1);
    story.hear(1, &of_pool("ZfsDataErrors", fires(1, 1)));
    story.hear(1, &of_pool("ZfsPoolSuspended", ends(0, 1)));
    let now = story.silence();
    assert!(now.contains("it may end too, so it waits until"), "{now}");

    story.hear(2, &of_pool("ZfsDataErrors", ends(1, 2)));
    let past = "never rang: its cause had ended and it might end too, so it had to wait until";
    assert!(story.silence().starts_with(past), "{}", story.silence());
}
