//! A reload leaves the router running, and as quiet as a start.

#![expect(
    clippy::disallowed_methods,
    reason = "the test edits the router's files"
)]

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};
use std::thread;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{free_port, temporary};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_service::lock;

use crate::router_faults::Scene;

/// The router asks its partner every two seconds. So many questions last a little over half a
/// minute, in which it also asks Alertmanager and Prometheus once for the Watchdog alert.
const QUESTIONS: usize = 20;
pub(crate) const NO_SERIES: &str =
    r#"{"status":"success","data":{"resultType":"vector","result":[]}}"#;

pub(crate) type Requests = BTreeMap<&'static str, usize>;

/// A router without alerts, and the number of requests that each of its peers has got.
struct Counted {
    router: Router,
    phone: Peer,
    requests: Arc<Mutex<Requests>>,
}

impl Counted {
    fn start() -> Result<Counted> {
        let requests = Arc::default();
        let alertmanager = serve("alertmanager", "[]", &requests)?;
        let prometheus = serve("prometheus", NO_SERIES, &requests)?;
        let partner = serve("partner", "healthy", &requests)?;
        let heartbeat = serve("heartbeat", "OK", &requests)?;

        let phone = Peer::start(Limits::documented())?;
        let mut router = Router::prepare(&Wiring::default().to_discord(&phone))?;
        let url_file = router.config().with_file_name("heartbeat");
        fs::write(&url_file, heartbeat)?;
        let peers = format!(
            "alertmanagers: [{alertmanager}]\nprometheus: {prometheus}\nreactions: true\n\
             partner: {{url: {partner}, role: witness}}\nheartbeat: {{url_file: {}, every: 1h}}\n",
            url_file.display()
        );
        let text = fs::read_to_string(router.config())?;
        fs::write(router.config(), text + &peers)?;

        router.start()?;
        Ok(Counted {
            router,
            phone,
            requests,
        })
    }

    /// Waits for the heartbeat that follows a start or a reload, and counts from there.
    fn count_anew(&self) -> Result<()> {
        until("a heartbeat", DEFAULT_TIMEOUT, || {
            let mut requests = lock(&self.requests);
            requests.get("heartbeat")?;
            requests.clear();
            Some(())
        })
        .with_context(|| self.router.log())
    }

    fn requests_in_half_a_minute(&self) -> Result<Requests> {
        self.count_anew()?;
        let mut requests = until("the questions", 2 * DEFAULT_TIMEOUT, || {
            let requests = lock(&self.requests);
            (*requests.get("partner")? >= QUESTIONS).then(|| requests.clone())
        })?;
        requests.insert("discord", self.phone.requests().len());
        Ok(requests)
    }
}

/// Starts a peer that answers each request with `body`, and returns its URL.
pub(crate) fn serve(
    name: &'static str,
    body: &'static str,
    counts: &Arc<Mutex<Requests>>,
) -> Result<String> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let url = format!("http://{}", listener.local_addr()?);
    let counts = counts.clone();
    thread::spawn(move || {
        for stream in listener.incoming().map_while(Result::ok) {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            lines.take_while(|line| !line.is_empty()).for_each(drop);
            *lock(&counts).entry(name).or_default() += 1;
            let head = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length";
            let _ = write!(&stream, "{head}: {}\r\n\r\n{body}", body.len());
        }
    });
    Ok(url)
}

#[test]
fn each_peer_gets_as_many_requests_after_three_reloads_as_after_a_start() -> Result<()> {
    let started = thread::spawn(|| Counted::start()?.requests_in_half_a_minute());

    let reloaded = Counted::start()?;
    for _ in 0..3 {
        reloaded.count_anew()?;
        reloaded.router.program("reload")?.run(DEFAULT_TIMEOUT)?;
    }
    let after_reloads = reloaded.requests_in_half_a_minute()?;

    let after_start = started.join().ok().context("the thread has panicked")??;
    println!("after a start: {after_start:?}\nafter three reloads: {after_reloads:?}");
    assert!(after_start.contains_key("alertmanager"));
    assert_eq!(after_reloads, after_start);

    // The end of a maintenance asks Alertmanager at once, also after a reload.
    let maintenance = |time| {
        reloaded
            .router
            .program("maintenance")
            .map(|it| it.args(["odin", time]))
    };
    maintenance("1h")?.run(DEFAULT_TIMEOUT)?;
    lock(&reloaded.requests).clear();
    maintenance("0s")?.run(DEFAULT_TIMEOUT)?;
    assert!(lock(&reloaded.requests).contains_key("alertmanager"));
    Ok(())
}

fn last_good(scene: &Scene) -> Result<String> {
    Ok(fs::read_to_string(
        scene.router.state().join("last-good.yaml"),
    )?)
}

#[test]
fn addresses_that_cannot_be_bound_leave_the_old_ones_and_the_last_good_file() -> Result<()> {
    let mut scene = Scene::start()?;
    let port = scene.router.port;
    let own = format!("\"127.0.0.1:{port}\"");
    let kept = last_good(&scene)?;
    // Another program has the router's own port at another address.
    let _other = TcpListener::bind(("127.0.0.2", port))?;

    for (listen, cause) in [
        (format!("{own}, \":{port}\""), "overlap"),
        (
            format!("{own}, \"127.1:{port}\""),
            "overlaps with 127.0.0.1",
        ),
        (format!("{own}, \"127.0.0.2:{port}\""), "127.0.0.2"),
        (format!("\"0.0.0.0:{port}\""), "another program"),
        (format!("\"192.0.2.1:{port}\""), "not have this address"),
    ] {
        scene.edit(&own, &listen)?;
        let said = scene.failure("reload")?;
        ensure!(said.contains(cause), "{listen}: {said}");
        ensure!(http::get(&scene.router.url("/-/healthy"))?.status == 200);
        assert_eq!(last_good(&scene)?, kept, "{listen}");
        scene.edit(&listen, &own)?;
    }
    ensure!(scene.shows('🔴', "(listen in router.yml)")?.rang());

    scene.edit(&own, &format!("{own}, \"127.1:{port}\""))?;
    scene.router.kill()?;
    scene.router.start()?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank").map(drop)
}

#[test]
fn a_reload_moves_the_router_to_other_addresses_of_the_same_port() -> Result<()> {
    let scene = Scene::start()?;
    let port = scene.router.port;
    let is_served = |host: &str, port: u16| http::get(&format!("http://{host}:{port}/")).is_ok();
    ensure!(!is_served("127.0.0.2", port));

    let second = free_port()?;
    let both = format!("0.0.0.0:{port}\", \"127.0.0.1:{second}");
    scene.edit(&format!("127.0.0.1:{port}"), &both)?;
    scene.run("reload")?;
    ensure!(is_served("127.0.0.2", port) && is_served("127.0.0.1", second));
    ensure!(last_good(&scene)?.contains("0.0.0.0"));

    scene.edit(&both, &format!("127.0.0.1:{port}"))?;
    scene.run("reload")?;
    ensure!(!is_served("127.0.0.2", port) && !is_served("127.0.0.1", second));
    ensure!(is_served("127.0.0.1", port) && scene.phone.messages().is_empty());
    Ok(())
}

#[test]
fn a_new_state_dir_is_refused_until_the_steps_of_its_message_are_taken() -> Result<()> {
    let mut scene = Scene::start()?;
    scene.lose_disk()?;
    scene.shows('🔴', "pool tank")?;
    let folder = temporary()?;
    let old = scene.router.state().to_owned();
    let new = folder.path().join("state");
    scene.edit(&old.to_string_lossy(), &new.to_string_lossy())?;

    let said = scene.failure("reload")?;
    ensure!(said.contains("needs a restart"), "{said}");
    ensure!(!new.exists());
    let message = scene.shows('🔴', "(state_dir in router.yml)")?;
    ensure!(message.everything().contains("move all files"));
    ensure!(
        http::get(&scene.router.url("/"))?
            .text()
            .contains("pool tank")
    );

    scene.router.terminate(DEFAULT_TIMEOUT)?;
    fs::rename(old, new)?;
    scene.router.start()?;
    scene.shows('✅', "runs with its configuration")?;
    ensure!(scene.run("status")?.contains("pool tank"));
    Ok(())
}

#[test]
fn a_new_retention_keeps_the_counters() -> Result<()> {
    let scene = Scene::start()?;
    scene.lose_disk()?;
    scene.edit("timing:", "retention: {ledger: 30d}\ntiming:")?;
    scene.run("reload")?;

    let page = http::get(&scene.router.url("/metrics"))?.text();
    let is_counted = |line: &str| line.contains("result=\"accepted\"") && line.ends_with(" 1");
    ensure!(page.lines().any(is_counted), "{page}");
    Ok(())
}
