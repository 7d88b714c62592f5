//! Graphs from a real Prometheus in the messages of each target, and the days of the history.

use std::fmt::Write as _;
use std::net::TcpListener;

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::GraphSubject;
use gjallarhorn_pages::graph::charts::find;
use gjallarhorn_rig::chain::{Prometheus, Router, Wiring};
use gjallarhorn_rig::chat::{Fault, PERSON, Service};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::smtp::Scripted;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use gjallarhorn_suite::contract::known_metrics::KnownMetrics;
use gjallarhorn_suite::webhook::{Alert, body};

use crate::chats::Wired;

const PNG: &[u8] = b"\x89PNG";

fn hot(host: &str, numbers: &str) -> Alert {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect()
    };
    Alert {
        labels: map(&[
            ("alertname", "PiHot"),
            ("instance", host),
            ("severity", "warning"),
        ]),
        annotations: map(&[
            ("summary", &format!("{host}: CPU at 78 °C")),
            ("numbers", numbers),
        ]),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }
}

/// A Prometheus that has seen the host `pi` for 72 hours, and its rules run for the last 50.
fn prometheus() -> Result<Prometheus> {
    let mut text = String::new();
    for (series, hours, value) in [
        (
            "rpi_temperature_celsius{instance=\"pi\",sensor=\"soc\"}",
            3,
            78,
        ),
        ("up{instance=\"pi\",job=\"gjallarhorn-exporter\"}", 72, 1),
        (
            "ALERTS{alertname=\"Watchdog\",alertstate=\"firing\",severity=\"info\"}",
            50,
            1,
        ),
    ] {
        for minutes in (0..hours * 60).rev() {
            writeln!(text, "{series} {value} {}", unix_now() - minutes * 60)?;
        }
    }
    Prometheus::with_history(&text)
}

fn of(prometheus: &Prometheus) -> String {
    format!("prometheus: http://127.0.0.1:{}\n", prometheus.port)
}

#[test]
#[ignore = "needs Prometheus"]
fn each_target_gets_the_graph_with_the_threshold_of_the_alert() -> Result<()> {
    let prometheus = prometheus()?;
    let mut pictures = Vec::new();
    for (service, numbers) in [
        (Service::SlackBot, "celsius=70"),
        (Service::Telegram(PERSON), ""),
        (Service::Ntfy, "celsius=75"),
    ] {
        let wired = Wired::start(service, &of(&prometheus))?;
        wired.send(&[hot("pi", numbers)])?;
        let graph = wired
            .chat
            .wait_for("the graph", |message| message.file.is_some())?;
        let (_, png) = graph.file.context("no file")?;
        ensure!(
            graph.id == 2
                && graph.is_silent
                && png.starts_with(PNG)
                && wired.chat.mistakes().is_empty()
        );
        pictures.push(threshold_label(&png)?);
    }
    ensure!(
        pictures[0] != pictures[1] && pictures[1] == pictures[2],
        "the shipped threshold is 75"
    );

    let (discord, mail) = (Peer::start(Limits::documented())?, Scripted::start()?);
    let wiring = Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        further: of(&prometheus),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&discord))?;
    router.start()?;
    router.post(&body(&[hot("pi", "")]))?;
    let has_graph = |message: &gjallarhorn_rig::discord::Message| {
        message
            .versions
            .last()
            .is_some_and(|last| last.files.iter().any(|file| file.content.starts_with(PNG)))
    };
    let message = discord.wait_for_message("the graph", DEFAULT_TIMEOUT, has_graph)?;
    ensure!(message.content() == message.first_content() && message.versions[0].files.is_empty());
    // A mail does not wait for its graph, so only a second one is sure to have it.
    let mut worse = hot("pi", "");
    worse.labels.insert("severity".into(), "critical".into());
    router.post(&body(&[hot("pi", ""), worse.clone()]))?;
    let letter = until("the second mail", DEFAULT_TIMEOUT, || {
        mail.mailbox().into_iter().nth(1)
    })?;
    ensure!(
        letter.part("image/png").is_some() && letter.everything().contains("<img src=\"cid:graph."),
        "{}",
        letter.raw
    );
    router.post(&body(
        &[hot("pi", ""), worse].map(|alert| alert.healed("2026-01-05T02:20:00Z")),
    ))?;
    let ended = discord.wait_for_message("the end", DEFAULT_TIMEOUT, |one| {
        one.id == message.id && one.content().starts_with('✅')
    })?;
    ensure!(has_graph(&ended) && discord.tally().refused == 0);
    Ok(())
}

/// The pixels of the last rows on the left, where the threshold is written.
fn threshold_label(png: &[u8]) -> Result<Vec<lodepng::RGB<u8>>> {
    let picture = lodepng::decode24(png)?;
    Ok(picture
        .buffer
        .chunks(picture.width)
        .rev()
        .take(28)
        .flat_map(|row| &row[..300])
        .copied()
        .collect())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_graph_that_hangs_does_not_hold_the_next_alert_back() -> Result<()> {
    let prometheus = prometheus()?;
    let wired = Wired::start(Service::Telegram(PERSON), &of(&prometheus))?;
    wired.chat.fail_next("sendPhoto", Fault::Stall);
    wired.send(&[hot("pi", "")])?;
    until("the upload", DEFAULT_TIMEOUT, || {
        wired
            .chat
            .requests()
            .into_iter()
            .find(|request| request.method == "sendPhoto")
    })?;
    wired.send(&[hot("pi-2", "")])?;
    wired
        .chat
        .wait_for("the next alert", |message| message.text().contains("pi-2"))?;
    ensure!(
        wired.router.log().contains("a notification came first"),
        "{}",
        wired.router.log()
    );
    Ok(())
}

#[test]
fn a_prometheus_that_never_answers_holds_no_message_back() -> Result<()> {
    let silent = TcpListener::bind("127.0.0.1:0")?;
    let wired = Wired::start(
        Service::Telegram(PERSON),
        &format!("prometheus: http://{}\n", silent.local_addr()?),
    )?;
    wired.send(&[hot("pi", "")])?;
    wired
        .chat
        .wait_for("the alert", |message| message.text().contains("78 °C"))?;
    let has_given_up = || wired.router.log().contains("Prometheus gave no graph");
    ensure!(
        !has_given_up(),
        "the message came after the graph's deadline"
    );
    until("the graph's deadline", DEFAULT_TIMEOUT, || {
        has_given_up().then_some(())
    })?;
    assert_eq!(wired.chat.requests().len(), 1);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn prometheus_takes_every_query_and_the_history_is_green_only_where_it_has_data() -> Result<()> {
    let (prometheus, known) = (prometheus()?, KnownMetrics::of_checkout()?);
    let alerts = &gjallarhorn_daemon::catalogue::catalogue()?.alerts;
    for (name, _) in alerts.iter().filter(|(_, entry)| entry.graph.is_some()) {
        let labels = ["instance", "ups", "job", "persistentvolumeclaim"]
            .map(|label| (label.to_owned(), "a\"\\\u{7f}\u{2028}😀".to_owned()));
        let labels = labels
            .into_iter()
            .chain([("alertname".to_owned(), name.clone())])
            .collect();
        let (_, queries) = find(&GraphSubject {
            labels,
            numbers: String::new(),
        })
        .context("no graph")?;
        for query in [queries.value].into_iter().chain(queries.threshold) {
            assert_eq!(known.check(name, &query), Vec::<String>::new());
            prometheus.value(&query)?;
        }
    }
    let wired = Wired::start(Service::Ntfy, &of(&prometheus))?;
    let page = http::get(&wired.router.url("/history"))?.text();
    let bar = page
        .split("class=\"bar\"")
        .nth(1)
        .and_then(|rest| rest.split("</span>").next())
        .with_context(|| page.clone())?;
    let days: Vec<&str> = bar
        .split("<i class=\"")
        .skip(1)
        .filter_map(|rest| rest.split('"').next())
        .collect();
    ensure!(
        days.len() == 30 && days[28] == "over" && days[..26] == ["none"; 26] && days[26] != "over",
        "{days:?}"
    );
    Ok(())
}
