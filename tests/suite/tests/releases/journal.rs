//! The router continues an incident from the recorded journal of each release.

use std::io;

use flate2::Compression;
use flate2::read::{GzDecoder, GzEncoder};
use gjallarhorn_daemon::journal::Store;
use gjallarhorn_daemon::ledger::episodes::since;
use gjallarhorn_rig::wait::unix_now;
use rusqlite::Connection;
use rusqlite::config::DbConfig;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::incident::{ENDINGS, Incident};
use super::*;

const FILES: [&str; 3] = ["journal.db", "journal.db-wal", "journal.lock"];
const LAST_GOOD: &str = "last-good.yaml";

/// What the targets had when the old router ended.
#[derive(Serialize, Deserialize)]
struct Sent {
    at: u64,
    discord: Vec<Value>,
    /// The ids of the messages with a 🔕. Recordings before 0.5.0 do not list them.
    muted: Option<Vec<String>>,
    mail_ids: Vec<String>,
}

/// Records an incident whose old router has just ended.
pub(super) fn record(incident: &Incident, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for name in FILES {
        let Ok(file) = fs::File::open(incident.router.state().join(name)) else {
            continue;
        };
        io::copy(
            &mut GzEncoder::new(file, Compression::best()),
            &mut fs::File::create(to.join(format!("{name}.gz")))?,
        )?;
    }
    if let Ok(text) = tree::read(&incident.router.state().join(LAST_GOOD)) {
        let general = incident
            .placeholders()
            .iter()
            .fold(text, |text, (name, value)| text.replace(value, name));
        fs::write(to.join(LAST_GOOD), general)?;
    }
    let messages = incident.discord.messages().into_iter();
    let discord = messages.map(|message| json!({"content": message.content(), "flags": message.versions[0].body["flags"].as_u64().unwrap_or(0)}));
    let mut muted = incident.discord.messages();
    muted.retain(|message| message.reactions.iter().any(|emoji| emoji == "🔕"));
    let sent = Sent {
        at: unix_now(),
        discord: discord.collect(),
        muted: Some(muted.into_iter().map(|message| message.id).collect()),
        mail_ids: incident.mail_ids(),
    };
    Ok(fs::write(
        to.join("sent.json"),
        serde_json::to_string_pretty(&sent)? + "\n",
    )?)
}

/// Puts a recorded journal into `folder`.
pub(super) fn unpack(from: &Path, folder: &Path) -> Result<()> {
    for name in FILES {
        let Ok(file) = fs::File::open(from.join(format!("{name}.gz"))) else {
            continue;
        };
        io::copy(
            &mut GzDecoder::new(file),
            &mut fs::File::create(folder.join(name))?,
        )?;
    }
    Ok(())
}

/// The same, and puts its messages into the fake Discord, which gives them the same ids again.
/// Returns the ids of the mails.
fn restore(incident: &Incident, from: &Path, folder: &Path) -> Result<Vec<String>> {
    unpack(from, folder)?;
    let sent: Sent = serde_json::from_slice(&fs::read(from.join("sent.json"))?)?;
    for message in &sent.discord {
        // The fake Discord has a rate limit, like the real one.
        let reply = until("room for a message", DEFAULT_TIMEOUT, || {
            let reply = http::post(
                &incident.discord.url(),
                &[("Content-Type", "application/json")],
                message.to_string().as_bytes(),
            );
            reply.ok().filter(|reply| reply.status != 429)
        })?;
        ensure!(reply.status == 204, "{}", reply.text());
    }
    // The router would take a missing 🔕 for the end of its mute.
    if let Some(muted) = &sent.muted {
        for id in muted {
            incident.discord.set_reactions(id, &["🔕"]);
        }
    } else {
        incident.mute()?;
    }
    // The recording gets older every day. One more event moves all its times to a minute ago.
    let now = i64::try_from(unix_now())?;
    let event = json!({"ClockSet": {"by_ms": (now - 60 - i64::try_from(sent.at)?) * 1000}});
    let next = "SELECT MAX(seq) + 1 FROM (SELECT seq FROM event UNION SELECT seq FROM checkpoint)";
    change(
        folder,
        &format!(
            "INSERT INTO event VALUES(({next}), {now}000, 'clock-set', CAST('{event}' AS BLOB))"
        ),
    )?;
    Ok(sent.mail_ids)
}

/// Changes a journal. That of a killed router keeps its log.
pub(super) fn change(folder: &Path, sql: &str) -> Result<()> {
    let has_log = folder.join("journal.db-wal").exists();
    let connection = Connection::open(folder.join("journal.db"))?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, has_log)?;
    Ok(connection.execute_batch(sql)?)
}

/// A router that has a recorded journal and is not started yet, and the ids of the old mails.
pub(super) fn restored(release: &'static str, ending: &str) -> Result<(Incident, Vec<String>)> {
    let incident = Incident::new(release, None)?;
    let mail_ids = restore(
        &incident,
        &recording(release, ending),
        incident.router.state(),
    )?;
    Ok((incident, mail_ids))
}

/// Runs a test for each release and ending, all at once because they mostly wait.
pub(super) fn each(test: fn(&'static str, &'static str) -> Result<()>) -> Result<()> {
    each_of(&RELEASES, test)
}

pub(super) fn each_of(
    releases: &[&'static str],
    test: fn(&'static str, &'static str) -> Result<()>,
) -> Result<()> {
    let start = |release| {
        ENDINGS.map(|ending| {
            std::thread::spawn(move || {
                test(release, ending).with_context(|| format!("{release}, {ending}"))
            })
        })
    };
    let started: Vec<_> = releases.iter().copied().flat_map(start).collect();
    let results: Vec<_> = started
        .into_iter()
        .map(|thread| thread.join().ok())
        .collect();
    results
        .into_iter()
        .try_for_each(|result| result.context("the test panicked")?)
}

#[test]
fn what_waited_arrives_nothing_rings_twice_and_old_messages_turn_green() -> Result<()> {
    each(|release, ending| {
        let (mut incident, mail_ids) = restored(release, ending)?;
        incident.router.start()?;
        incident.message("pool third")?;
        incident.finish(&mail_ids)
    })
}

#[test]
fn the_last_good_file_of_a_release_runs_in_place_of_a_bad_one() -> Result<()> {
    for release in since_0_4() {
        let (mut incident, _) = restored(release, "stopped")?;
        let copy = tree::read(&recording(release, "stopped").join(LAST_GOOD))?;
        let state = incident.router.state();
        fs::write(state.join(LAST_GOOD), incident.filled(&copy))?;
        let bad = format!("state_dir: {}\ndiscrod: {{}}\n", state.display());
        fs::write(incident.router.config(), bad)?;
        incident.router.start()?;
        incident.message("the last good one runs")?;
        incident.message("pool third")?;
    }
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn an_upgrade_on_a_full_disk_sends_what_waited_and_loses_nothing() -> Result<()> {
    each(|release, ending| {
        let (mut incident, folder) = (Incident::new(release, Some("size=8m"))?, temporary()?);
        let mail_ids = restore(&incident, &recording(release, ending), folder.path())?;
        incident.router.on_disk(&format!(
            "cp {}/* \"$1\" && ! cat /dev/zero >\"$1/filler\"",
            folder.path().display()
        ))?;
        incident.router.start()?;
        incident.message("pool third")?;
        incident.message(super::incident::FULL_DISK)?;
        ensure!(
            http::get(&incident.router.url("/-/ready"))?.status == 503,
            "the disk is not full"
        );
        ensure!(http::get(&incident.router.url("/history"))?.status == 200);
        incident.router.on_disk("rm \"$1/filler\"")?;
        until("the journal", DEFAULT_TIMEOUT, || {
            http::get(&incident.router.url("/-/ready"))
                .ok()
                .filter(|reply| reply.status == 200)
        })?;
        incident.finish(&mail_ids)
    })
}

/// A migration only appends to the log, so a kill leaves a beginning of it.
#[test]
fn a_migration_that_is_killed_at_any_point_loses_nothing() -> Result<()> {
    let (incident, _) = restored(FIRST, "restarted-and-killed")?;
    let state = incident.router.state();
    let [journal, log_before] = [
        fs::read(state.join(FILES[0]))?,
        fs::read(state.join(FILES[1]))?,
    ];
    let whole = Store::open(state)?.load()?;
    let log = fs::read(state.join(FILES[1]))?;
    assert!(
        log.len() > log_before.len() + 20_000
            && log.starts_with(&log_before)
            && fs::read(state.join(FILES[0]))? == journal
    );
    assert!(whole.checkpoint.is_some() && whole.events.iter().any(|event| event.webhook.is_some()));
    let episodes = since(state, 0, 100)?;
    assert_eq!(episodes.len(), 5);

    for written in (log_before.len()..log.len()).step_by(3000) {
        let folder = temporary()?;
        fs::write(folder.path().join(FILES[0]), &journal)?;
        fs::write(folder.path().join(FILES[1]), &log[..written])?;
        assert!(
            Store::open_read_only(folder.path())?.load()? == whole,
            "read-only, after {written} bytes"
        );
        assert_eq!(since(folder.path(), 0, 100)?, episodes, "{written} bytes");
        assert!(
            Store::open(folder.path())?.load()? == whole,
            "after {written} bytes"
        );
        assert_eq!(since(folder.path(), 0, 100)?, episodes, "{written} bytes");
    }
    Ok(())
}

#[test]
fn a_journal_that_cannot_be_understood_is_kept_and_reported() -> Result<()> {
    each(|release, ending| {
        let (mut incident, _) = restored(release, ending)?;
        let (table, row) = if ending == "killed" {
            ("event", "kind = 'started'")
        } else {
            ("checkpoint", "true")
        };
        change(
            incident.router.state(),
            &format!("UPDATE {table} SET body = x'0123' WHERE {row}"),
        )?;
        incident.router.start()?;
        incident.message("a part of its journal is unreadable")?;
        incident.router.terminate(DEFAULT_TIMEOUT)?;
        let copy = Connection::open(incident.router.state().join("journal.db.unreadable"))?;
        let kept: bool = copy.query_row(
            &format!("SELECT COUNT(*) > 0 FROM {table} WHERE body = x'0123'"),
            [],
            |row| row.get(0),
        )?;
        ensure!(kept, "the copy lacks what could not be read");
        Ok(())
    })
}

#[test]
fn a_journal_that_cannot_be_opened_is_reported_and_read_later() -> Result<()> {
    let (mut incident, _) = restored(FIRST, "stopped")?;
    change(incident.router.state(), "ALTER TABLE inbox RENAME TO away")?;
    incident.router.start()?;
    incident.message("cannot open its journal")?;
    change(incident.router.state(), "ALTER TABLE away RENAME TO inbox")?;
    incident.message("pool third")?;
    let page = http::get(&incident.router.url("/"))?.text();
    let wrong = page.split("This week").next().unwrap_or_default();
    assert!(
        wrong.contains("pool first") && !wrong.contains("cannot open its journal"),
        "{page}"
    );
    Ok(())
}
