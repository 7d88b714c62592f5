//! The history has the right hosts, times and deliveries, whichever release wrote the journal.

use std::collections::BTreeMap;

use gjallarhorn_daemon::journal::{Entry, Store};
use gjallarhorn_daemon::ledger::episodes::{Episode, Episodes, since};
use gjallarhorn_engine::{EpisodeFacts, EpisodeNews, GroupId, Severity, Standing, Timestamp};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::Fault;
use gjallarhorn_rig::wait::unix_now;
use gjallarhorn_suite::webhook::{Alert, body};

use super::incident::{Incident, alert};
use super::journal::{change, each, restored, unpack};
use super::*;

/// The folder of the recording.
pub(super) const RECORDED: &str = "history";

/// The time of the day of all alerts here.
fn time(clock: &str) -> String {
    format!("2026-01-05T{clock}:00Z")
}

fn ms(clock: &str) -> Result<i64> {
    Ok(time(clock).parse::<jiff::Timestamp>()?.as_millisecond())
}

fn pool(name: &str, start: &str) -> Alert {
    Alert {
        starts_at: time(start),
        ..alert(name)
    }
}

/// As the rule QuorumNoTolerance makes it.
fn voter(node: &str) -> Alert {
    let summary = format!("home: one more failure stops the cluster ({node} is down). Wait");
    let mut alert = pool("QuorumNoTolerance", "01:00");
    alert.labels.remove("instance");
    alert.labels.insert("cluster".into(), "home".into());
    alert.annotations = BTreeMap::from([
        ("summary".into(), summary),
        ("nodes".into(), node.into()),
        ("subjects".into(), node.into()),
    ]);
    alert
}

/// A dead voter, an outage of Discord, one of the router, and an alert that returns with its old
/// start, as after a silence is undone.
pub(super) fn play(incident: &mut Incident) -> Result<()> {
    incident.router.start()?;
    incident.deliver(voter("pi-2"))?;
    incident.deliver(voter("pi-3"))?;

    incident.discord.fail_all(Some(Fault::ServerError(503)));
    ensure!(
        incident
            .router
            .post(&body(&[pool("unheard", "02:00")]))?
            .status
            == 200
    );
    until("two failures of each message", DEFAULT_TIMEOUT, || {
        let labels = [r#"target="phone""#, r#"outcome="retry""#];
        let page = incident.router.page().ok()?;
        page.value("gjallarhorn_router_deliveries_total", &labels)
            .filter(|failed| *failed >= 4.0)
    })?;
    incident.discord.fail_all(None);
    incident.message("pool unheard")?;

    incident.deliver(pool("away", "03:00"))?;
    incident.router.terminate(DEFAULT_TIMEOUT)?;
    incident.router.start()?;
    incident.deliver(pool("away", "03:00").healed(&time("03:20")))?;

    incident.deliver(pool("silenced", "04:00"))?;
    incident.deliver(pool("silenced", "04:00").healed(&time("04:10")))?;
    incident.deliver(pool("silenced", "04:00"))?;
    incident.router.terminate(DEFAULT_TIMEOUT)
}

/// The episodes of [`play`], in its order.
fn played(state: &Path) -> Result<[Episode; 5]> {
    let mut episodes = since(state, 0, 100)?;
    episodes.sort_by_key(|episode| episode.seq);
    episodes
        .try_into()
        .map_err(|all| anyhow::anyhow!("not five episodes: {all:#?}"))
}

/// What is known of [`play`] even without its webhooks.
fn ensure_starts_and_deliveries(state: &Path) -> Result<()> {
    let all = played(state)?;
    let [voter, unheard, away, silenced, back] = &all;
    let starts = [voter, unheard, away, silenced].map(|episode| episode.started_ms);
    assert_eq!(
        starts,
        [ms("01:00")?, ms("02:00")?, ms("03:00")?, ms("04:00")?]
    );
    assert_eq!(back.started_ms, back.heard_ms);
    let has_ended = all.each_ref().map(|one| one.standing == Standing::Over);
    assert_eq!(has_ended, [false, false, true, true, false]);

    assert!(
        voter.hosts.contains("pi-2") && !voter.hosts.contains("home"),
        "{voter:?}"
    );
    for episode in [unheard, away, silenced, back] {
        assert_eq!(Vec::from_iter(&episode.hosts), ["odin"]);
        assert_eq!(episode.severity, Some(Severity::Critical));
    }

    let mut attempts = Episodes::open(state)?.attempts(unheard)?;
    attempts.retain(|attempt| attempt.target == "phone");
    let texts = Vec::from_iter(attempts.iter().map(|attempt| attempt.text()));
    assert!(texts[0].contains(" times, the last at "), "{texts:?}");
    assert_eq!(texts[1..], ["phone: new message"]);
    let has_rung = all.each_ref().map(|one| one.first_rang_ms.is_some());
    assert_eq!(has_rung, [true, true, true, true, false]);
    Ok(())
}

/// All that is known of it.
pub(super) fn ensure_whole(state: &Path) -> Result<()> {
    ensure_starts_and_deliveries(state)?;

    let [voter, _, away, silenced, _] = played(state)?;
    assert_eq!(Vec::from_iter(&voter.hosts), ["pi-2", "pi-3"]);
    assert!(voter.text.contains("pi-3 is down"), "{voter:?}");
    assert_eq!(away.ended_ms, Some(ms("03:20")?));
    assert_eq!(silenced.ended_ms, Some(ms("04:10")?));
    Ok(())
}

/// The list, the page of each alert and the command agree.
fn ensure_shown(router: &mut Router) -> Result<()> {
    router.zone = Some("UTC0".into());
    router.start()?;
    let page = |path: &str| anyhow::Ok(http::get(&router.url(path))?.text());
    let (list, command) = (page("/history")?, router.program("history")?);
    let command = command.args(["--days", "9999"]).run(DEFAULT_TIMEOUT)?;

    let bar = list.split("<b>pi-3</b>").nth(1).context(list.clone())?;
    ensure!(
        bar.contains(": critical\"></i></span>"),
        "today is not red: {bar}"
    );
    ensure!(!page("/history?host=pi")?.contains("is down"));

    let [voter, _, away, silenced, back] = played(router.state())?;
    let returned = jiff::Timestamp::from_millisecond(back.started_ms)?;
    let returned = returned.strftime("%H:%M").to_string();
    let own = page(&format!("/alert/{}/{}", back.group, back.number))?;
    let head = own.split("</h1>").nth(1).context("no head")?;
    let head = head.split("</p>").next().unwrap_or_default();
    ensure!(head.contains(&returned), "not since {returned}: {head}");

    for (episode, start, end) in [
        (voter, "01:00", "firing"),
        (away, "03:00", "20 min"),
        (silenced, "04:00", "10 min"),
    ] {
        let path = format!(
            "/alert/{}/{}?seq={}",
            episode.group, episode.number, episode.seq
        );
        let own = page(&path)?;
        let head = own.split("</h1>").nth(1).context("no head")?;
        let row = list.split(&path).nth(1).context(path)?;
        let line = command.lines().find(|line| line.contains(&episode.text));

        for shown in [head.split("</p>").next(), row.split("</a>").next(), line] {
            let shown = shown.unwrap_or_default();
            ensure!(shown.contains(start) && shown.contains(end), "{shown}");
        }
    }
    router.terminate(DEFAULT_TIMEOUT)
}

#[test]
fn the_history_is_right_after_a_dead_voter_two_outages_and_a_return() -> Result<()> {
    let mut incident = Incident::new(LAST_RELEASE, None)?;
    play(&mut incident)?;

    ensure_whole(incident.router.state())?;
    ensure_shown(&mut incident.router)
}

#[test]
fn so_is_that_of_each_release_before_and_after_its_migration() -> Result<()> {
    // The recordings have a history since 0.6.0.
    for release in RELEASES.into_iter().skip(6) {
        ensure_opens_whole(release).context(release)?;
    }
    Ok(())
}

fn ensure_opens_whole(release: &'static str) -> Result<()> {
    let mut incident = Incident::new(release, None)?;
    let state = incident.router.state().to_owned();
    unpack(&recording(release, RECORDED), &state)?;
    let stored = fs::read(state.join("journal.db"))?;

    ensure_whole(&state)?;
    ensure!(
        fs::read(state.join("journal.db"))? == stored,
        "a reader has written"
    );

    Store::open(&state)?.close()?;
    ensure_whole(&state)?;
    ensure_shown(&mut incident.router)
}

#[test]
fn the_migration_reads_old_sentences_where_the_webhooks_are_gone() -> Result<()> {
    let state = temporary()?;
    unpack(&recording(WITHOUT_EPISODES, RECORDED), state.path())?;
    change(state.path(), "DELETE FROM webhook")?;

    Store::open(state.path())?.close()?;
    ensure_starts_and_deliveries(state.path())
}

#[test]
fn damage_in_the_old_ledger_costs_no_alert_that_waits() -> Result<()> {
    let state = temporary()?;
    unpack(&recording(WITHOUT_EPISODES, "stopped"), state.path())?;
    let whole = Store::open_read_only(state.path())?.load()?;

    // The first byte of a page says what kind it is. The oldest decision is far from the newest.
    let file = state.path().join("journal.db");
    let mut bytes = fs::read(&file)?;
    let oldest = b"episode 1 begins: odin: pool past";
    for page in bytes.chunks_mut(512) {
        if page.windows(oldest.len()).any(|part| part == oldest) {
            page[0] = 0xff;
        }
    }
    fs::write(&file, bytes)?;

    assert!(Store::open(state.path())?.load()? == whole);
    assert_eq!(since(state.path(), 0, 100)?, []);
    Ok(())
}

#[test]
fn every_release_has_each_episode_once_when_the_router_goes_on() -> Result<()> {
    each(|release, ending| {
        let (mut incident, _) = restored(release, ending)?;
        incident.router.start()?;
        incident.message("pool third")?;
        incident.deliver(alert("first").healed(&time("03:30")))?;
        incident.router.terminate(DEFAULT_TIMEOUT)?;

        let all = since(incident.router.state(), 0, 100)?;
        ensure!(
            all.len() == 5,
            "four pools and the unreadable webhook: {all:#?}"
        );
        for (name, end) in [
            ("past", Some(ms("03:00")?)),
            ("first", Some(ms("03:30")?)),
            ("second", None),
            ("third", None),
        ] {
            let episode = all.iter().find(|episode| episode.alerts.contains(name));
            let episode = episode.with_context(|| format!("{name}: {all:#?}"))?;
            ensure!(
                (episode.started_ms, episode.ended_ms) == (ms("02:10")?, end)
                    && Vec::from_iter(&episode.hosts) == ["odin"]
                    && episode.severity == Some(Severity::Critical)
                    && episode.text == format!("odin: pool {name} DEGRADED")
                    && episode.first_rang_ms.is_some(),
                "{episode:#?}"
            );
        }
        Ok(())
    })
}

#[test]
#[ignore = "needs root"]
fn a_user_who_cannot_write_reads_a_journal_that_is_not_migrated() -> Result<()> {
    each(|release, ending| {
        let folder = temporary()?;
        let (state, config) = (
            folder.path().join("state"),
            folder.path().join("router.yaml"),
        );
        write(&config, &format!("state_dir: {}\n", state.display()))?;
        fs::create_dir(&state)?;
        unpack(&recording(release, ending), &state)?;
        // A file that a thread of this process has written may still be busy.
        let cp = Program::new("cp", "cp").arg(program(ROUTER)?);
        cp.arg(folder.path()).run(DEFAULT_TIMEOUT)?;
        let chmod = Program::new("chmod", "chmod").args(["-R", "a+rX,go-w"]);
        chmod.arg(folder.path()).run(DEFAULT_TIMEOUT)?;

        let history = Program::new("history", "setpriv")
            .args(["--reuid", "nobody", "--regid", "nogroup", "--clear-groups"])
            .arg(folder.path().join(ROUTER))
            .args(["history", "--days", "9999", "--config"])
            .arg(&config)
            .run(DEFAULT_TIMEOUT)?;
        // The ledger of a killed router may lack its last ten seconds.
        let is_whole = history.contains("odin: pool past DEGRADED, 50 min");
        ensure!(is_whole || ending == "killed", "{history}");
        Ok(())
    })
}

/// Writes so many episodes of six hosts within the last six days. The newest ten go on.
fn fill(state: &Path, count: i64) -> Result<()> {
    let now = i64::try_from(unix_now())? * 1000;
    let mut entries = Vec::new();
    for number in 0..count {
        let host = format!("pi-{}", number % 6);
        let started_at = Timestamp(now - (count - number) * (6 * 86_400_000 / count));
        let is_open = number >= count - 10;
        let facts = EpisodeFacts {
            group: GroupId(format!("{number:016x}")),
            number: 1,
            key: 1,
            text: format!("{host}: pool tank DEGRADED"),
            alerts: [format!("Alert{}", number % 20)].into(),
            subjects: BTreeSet::new(),
            hosts: [(host, Severity::Warning)].into(),
            severity: Some(Severity::Warning),
            is_maintenance: false,
            started_at,
            standing: if is_open {
                Standing::Firing
            } else {
                Standing::Over
            },
            ended_at: Some(Timestamp(started_at.0 + 1000)).filter(|_| !is_open),
            unknown_since: None,
        };
        entries.push(Entry::Episode {
            seq: number.unsigned_abs() + 1,
            at_ms: started_at.0,
            news: EpisodeNews::Facts(Box::new(facts)),
        });
    }

    fs::create_dir_all(state)?;
    let mut store = Store::open(state)?;
    store.commit(&entries)?;
    Ok(store.close()?)
}

#[test]
fn the_page_reads_no_more_of_a_journal_that_is_ten_times_as_long() -> Result<()> {
    const PATHS: [&str; 3] = ["/history", "/history?q=nothing", "/history?state=open"];
    let mut bytes = Vec::new();
    for count in [1600, 16_000] {
        let mut router = Router::prepare(&Wiring::default())?;
        fill(router.state(), count)?;
        router.start()?;
        let io = PathBuf::from(format!("/proc/{}/io", router.pid().context("no router")?));
        let read_so_far = || {
            let text = fs::read_to_string(&io)?;
            anyhow::Ok(
                text.split_whitespace()
                    .nth(1)
                    .context("no rchar")?
                    .parse::<u64>()?,
            )
        };

        let page = http::get(&router.url("/history"))?.text();
        ensure!(page.matches("class=\"bar\"").count() == 6, "{page}");
        for path in PATHS {
            let before = read_so_far()?;
            ensure!(http::get(&router.url(path))?.status == 200);
            bytes.push(read_so_far()? - before);
        }
    }

    // The trees of the larger file are a level deeper.
    let (short, long) = bytes.split_at(PATHS.len());
    for ((path, short), long) in PATHS.iter().zip(short).zip(long) {
        ensure!(
            *long < short + short / 4 + 8192,
            "{path}: {short} and {long} bytes"
        );
    }
    Ok(())
}
