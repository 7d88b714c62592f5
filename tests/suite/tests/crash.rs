//! The router is killed at seeded points of a storm: nothing acknowledged is lost.

#![expect(
    clippy::disallowed_methods,
    reason = "the delay of alerts and the memory of programs are measured"
)]
#![expect(clippy::print_stdout, reason = "the seed and the figures are printed")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use gjallarhorn_daemon::ledger::episodes::Episodes;
use gjallarhorn_rig::chain::{Alertmanager, Router};
use gjallarhorn_rig::dice::Dice;
use gjallarhorn_rig::discord::application::{Application, OWNER};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::wait::{unix_now, until};
use gjallarhorn_suite::webhook::body;
use serde_json::{Value, json};

use crate::storm::{Storm, Target, named};

const SMALL: Storm = Storm {
    groups: 50,
    alerts: 4,
};
const LARGE: Storm = Storm {
    groups: 500,
    alerts: 20,
};
const KILLS: usize = 10;
/// From the last webhook until everything is told, at the pace the peer allows, on a busy machine.
const TOLD: Duration = Duration::from_secs(240);
/// From the 200 of its webhook until a critical alert has arrived.
const CRITICAL: Duration = Duration::from_secs(60);

#[test]
fn killed_ten_times_in_a_storm_and_nothing_acknowledged_is_lost() -> Result<()> {
    let target = Target::Discord(Peer::start(Limits::brisk())?);
    survive(SMALL, &target, "discord")?;
    let Target::Discord(peer) = &target else {
        unreachable!()
    };
    let twice = duplicates(&peer.messages());
    assert!(
        twice.len() <= KILLS,
        "{} told twice: {twice:#?}",
        twice.len()
    );
    Ok(())
}

#[test]
fn a_gateway_that_drops_hangs_and_floods_costs_no_alert_of_a_storm() -> Result<()> {
    beside_a_bad_gateway(SMALL, Limits::brisk()).map(drop)
}

/// The storm with kills, while the gateway of the commands goes from one trouble to the next.
fn beside_a_bad_gateway(storm: Storm, limits: Limits) -> Result<Duration> {
    let (peer, folder) = (Peer::start(limits)?, temporary()?);
    let (app, section) = (peer.app.clone(), peer.commands_section(folder.path())?);
    // Otherwise the kills would leave no time for a session.
    app.change(|state| {
        (state.heartbeat, state.login_pace) = (Duration::from_secs(1), Duration::ZERO)
    });

    let (target, is_over) = (Target::Discord(peer), AtomicBool::new(false));
    let slowest = std::thread::scope(|scope| {
        scope.spawn(|| misbehave(&app, &is_over));
        let slowest = survive_with(storm, &target, "discord", &section);
        is_over.store(true, Ordering::Relaxed);
        slowest
    })?;

    app.change(|state| {
        let answers = state
            .exchanges
            .iter()
            .filter(|one| one["method"] == "PATCH");
        let (answers, logins) = (answers.count(), state.logins);
        println!("{logins} logins, {answers} answers");
        ensure!(
            answers > 0 && state.mistakes.is_empty(),
            "{:?}",
            state.mistakes
        );
        Ok(slowest)
    })
}

/// Sends 100 commands a second, and after some seconds lets the gateway hang or drop.
fn misbehave(app: &Application, is_over: &AtomicBool) {
    let (owner, stranger) = (app.person(OWNER), app.person(1));
    for step in (0..).take_while(|_| !is_over.load(Ordering::Relaxed)) {
        for name in ["house", "alert", "explain"]
            .into_iter()
            .cycle()
            .skip(step % 3)
            .take(3)
        {
            drop((owner.command(name, &[]), stranger.command(name, &[])));
        }
        app.send(&"[".repeat(50_000));
        match step % 400 {
            150 => app.change(|state| state.hangs = true),
            200 => app.change(|state| state.hangs = false),
            399 => app.close(None),
            _ => {}
        }
        std::thread::sleep(Duration::from_millis(60));
    }
}

/// Two tests for each target: with kills, and beside Alertmanager.
macro_rules! ten_thousand {
    ($($module:ident: $name:literal),*) => {
        mod ten_thousand {
            #[test]
            #[ignore = "needs a minute"]
            fn each_critical_one_arrives_within_a_minute_beside_a_bad_gateway() -> anyhow::Result<()> {
                let slowest = crate::crash::beside_a_bad_gateway(crate::crash::LARGE, crate::crash::Limits::documented())?;
                anyhow::ensure!(slowest <= crate::crash::CRITICAL, "a critical alert took {slowest:?}");
                Ok(())
            }
        $(
            mod $module {
                #[test]
                #[ignore = "needs a minute"]
                fn none_is_lost_in_ten_kills_and_each_critical_one_arrives_within_a_minute() -> anyhow::Result<()> {
                    let slowest = crate::crash::survive(crate::crash::LARGE, &crate::storm::Target::start($name)?, $name)?;
                    anyhow::ensure!(slowest <= crate::crash::CRITICAL, "a critical alert took {slowest:?}");
                    Ok(())
                }

                #[test]
                #[ignore = "needs Alertmanager"]
                fn all_arrive_through_alertmanager_and_the_memory_of_both_is_printed() -> anyhow::Result<()> {
                    crate::crash::beside_alertmanager($name)
                }
            }
        )*}
    };
}
ten_thousand!(discord: "discord", mail: "mail", ntfy: "ntfy", slack: "slack", slack_webhook: "slack webhook", telegram: "telegram");

/// Sends a storm with kills, and waits until all of it has arrived. Returns how long the slowest
/// critical alert took.
fn survive(storm: Storm, target: &Target, name: &str) -> Result<Duration> {
    survive_with(storm, target, name, "")
}

/// The same with further lines in the configuration.
fn survive_with(storm: Storm, target: &Target, name: &str, further: &str) -> Result<Duration> {
    let (seed, folder, webhooks) = (seed(), temporary()?, storm.webhooks());
    let mut router = target.router_with(folder.path(), further)?;
    let mut dice = Dice::new(seed);
    let kills = points(&mut dice, webhooks.len() as u64);
    println!("seed {seed}, killed before the webhooks {kills:?}");
    let (sent_at, mut accepted) = (OnceLock::new(), Vec::new());
    let arrived = std::thread::scope(|scope| {
        let watcher = scope.spawn(|| watch(storm, target, name, &sent_at));
        let sent = webhooks.iter().zip(0..).try_for_each(|(alerts, number)| {
            if kills.contains(&number) {
                strike(&mut router, target, &mut dice)?;
            }
            let reply = router
                .post(&body(alerts))
                .context("the router does not answer")?;
            ensure!(reply.status == 200, "{}", reply.text());
            accepted.push(Instant::now());
            Ok(())
        });
        sent_at.get_or_init(|| sent.is_ok().then(Instant::now));
        sent.and(watcher.join().ok().context("the watcher has failed")?)
    });
    let arrived = arrived.with_context(|| format!("seed {seed}\n{}", router.log()))?;
    ensure!(
        target.mistakes() == 0,
        "seed {seed}: requests were invalid or came too early"
    );
    let critical = accepted.iter().zip(0..storm.groups).step_by(2);
    let delays =
        critical.map(|(accepted, group)| arrived[&group].saturating_duration_since(*accepted));
    let slowest = match name {
        "slack webhook" => slowest_by_ledger(storm, &mut router)?,
        _ => delays.max().context("no critical alert")?,
    };
    let (alerts, messages) = (storm.groups * storm.alerts, target.texts().len());
    println!(
        "{name}: {alerts} alerts in {messages} messages and files; the slowest critical one took {slowest:.1?}"
    );
    Ok(slowest)
}

/// The longest time from a critical group's webhook to its first delivered message. Only the router
/// knows which groups a digest has counted.
fn slowest_by_ledger(storm: Storm, router: &mut Router) -> Result<Duration> {
    router.terminate(TOLD)?;
    let ledger = Episodes::open(router.state())?;
    let episodes = ledger.since(0, usize::MAX)?;
    let mut slowest = 0;
    for name in (0..storm.groups)
        .step_by(2)
        .map(|group| format!("Storm{group:02}"))
    {
        let episode = episodes
            .iter()
            .rfind(|episode| episode.alerts.contains(&name))
            .context(name.clone())?;
        let attempts = ledger.attempts(episode)?;
        let first = attempts.iter().find(|one| one.outcome == Some(Ok(())));
        let first = first.with_context(|| format!("{name}: {episode:?}"))?;
        slowest = slowest.max(first.at_ms - episode.heard_ms);
    }
    Ok(Duration::from_millis(slowest.try_into()?))
}

/// When each group had arrived whole. `sent_at` is set after the last webhook, to `None` if one has
/// failed.
fn watch(
    storm: Storm,
    target: &Target,
    name: &str,
    sent_at: &OnceLock<Option<Instant>>,
) -> Result<BTreeMap<u64, Instant>> {
    let (mut arrived, mut requests) = (BTreeMap::new(), 0);
    while (arrived.len() as u64) < storm.groups && sent_at.get() != Some(&None) {
        let waited = sent_at
            .get()
            .copied()
            .flatten()
            .map(|at| at.elapsed())
            .unwrap_or_default();
        ensure!(
            waited < TOLD,
            "{} of {} groups have arrived",
            arrived.len(),
            storm.groups
        );
        std::thread::sleep(Duration::from_secs(1));
        if std::mem::replace(&mut requests, target.requests()) == requests {
            continue;
        }
        let (texts, now) = (target.texts(), Instant::now());
        let told: BTreeSet<(u64, u64)> = texts.iter().flat_map(|text| named(text)).collect();
        // A webhook of Slack takes no file, so most alerts of a digest are only counted.
        let is_counted = name == "slack webhook"
            && texts.iter().map(|text| counted(text)).sum::<u64>() >= storm.groups * storm.alerts;
        for group in (0..storm.groups).filter(|group| {
            is_counted || told.range((*group, 0)..(group + 1, 0)).count() as u64 == storm.alerts
        }) {
            arrived.entry(group).or_insert(now);
        }
    }
    Ok(arrived)
}

/// The alerts that a message names or counts.
fn counted(text: &str) -> u64 {
    let more = text.lines().find_map(|line| {
        line.strip_prefix("… and ")?
            .strip_suffix(" more")?
            .parse()
            .ok()
    });
    named(text).len() as u64 + more.unwrap_or(0)
}

/// A real Alertmanager gets the storm in ten seconds, and sends it on.
fn beside_alertmanager(name: &str) -> Result<()> {
    let (target, folder) = (Target::start(name)?, temporary()?);
    let router = target.router(folder.path())?;
    let webhook = json!({"url": router.url("/v1/alertmanager"), "http_config": {"authorization": {"credentials": router.token()}}});
    let route = json!({"receiver": "router", "group_by": ["alertname", "instance"], "group_wait": "1s", "group_interval": "5s"});
    let alertmanager = Alertmanager::configured(
        &json!({"route": route, "receivers": [{"name": "router", "webhook_configs": [webhook]}]})
            .to_string(),
    )?;
    let processes = [
        router.pid().context("the router does not run")?,
        alertmanager.pid(),
    ];
    let report = |what: &str, key: &str| {
        let [ours, theirs] = processes.map(|pid| kibibytes(pid, key));
        let (ours, theirs) = (ours?, theirs?);
        println!(
            "{name}: {what} {ours} KiB, {:.2} times Alertmanager's {theirs} KiB",
            ours / theirs
        );
        anyhow::Ok(())
    };
    report("idle", "VmRSS:")?;
    for group in 0..LARGE.groups {
        let alerts: Value = LARGE
            .group(group)
            .iter()
            .map(|alert| json!({"labels": alert.labels, "annotations": alert.annotations}))
            .collect();
        let url = format!("http://127.0.0.1:{}/api/v2/alerts", alertmanager.port);
        ensure!(http::post(&url, &[], alerts.to_string().as_bytes())?.status == 200);
        std::thread::sleep(Duration::from_millis(20));
    }
    watch(LARGE, &target, name, &OnceLock::from(Some(Instant::now())))?;
    ensure!(
        target.mistakes() == 0,
        "requests were invalid or came too early"
    );
    report("peak", "VmHWM:")
}

/// A number of a process's status.
fn kibibytes(pid: u32, key: &str) -> Result<f64> {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status"))?;
    Ok(status
        .lines()
        .find_map(|line| line.strip_prefix(key)?.strip_suffix("kB"))
        .context("no such line")?
        .trim()
        .parse()?)
}

/// Ten different webhooks before which the router is killed.
fn points(dice: &mut Dice, below: u64) -> BTreeSet<u64> {
    let mut points = BTreeSet::new();
    while points.len() < KILLS {
        points.insert(dice.below(below));
    }
    points
}

/// Kills the router at a moment that depends on what it is doing: as the peer receives one of its
/// next requests, or at once when none comes.
fn strike(router: &mut Router, target: &Target, dice: &mut Dice) -> Result<()> {
    let before = target.requests();
    let further = usize::try_from(dice.below(3)).unwrap_or(0);
    drop(until(
        "a request to be killed in",
        Duration::from_secs(1),
        || (target.requests() >= before + further).then_some(()),
    ));
    router.kill()?;
    target.forgive();
    router.start()
}

/// A seed of its own for every run, printed, or the one that `GJALLARHORN_SEED` names.
fn seed() -> u64 {
    std::env::var_os("GJALLARHORN_SEED")
        .and_then(|seed| seed.to_str()?.parse().ok())
        .unwrap_or_else(unix_now)
}

/// New messages that say the same as an earlier one.
fn duplicates(messages: &[Message]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    messages
        .iter()
        .map(|message| message.first_content().to_owned())
        .filter(|content| !seen.insert(content.clone()))
        .collect()
}
