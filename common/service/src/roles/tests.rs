use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};

use gjallarhorn_metrics::Definition;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::*;
use crate::failure::FailureKind;
use crate::http::{Reply, Request};
use crate::results::Results;
use crate::role::{Nudge, Pace, Poll};

gjallarhorn_metrics::families! {
    /// Number of reads so far.
    pub(crate) READS = counter "test_reads_total" None [];
    /// What a poll has read.
    pub(crate) FOUND = gauge "test_found" None [of];
}

/// Only reached when something hangs.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A role whose every read fails.
struct FailingRole {
    results: Results,
}

impl FailingRole {
    fn new(health: &Health) -> Arc<FailingRole> {
        Arc::new(FailingRole {
            results: Results::new("failing", health),
        })
    }
}

impl Role for FailingRole {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        vec![Poll::on_scrape("live", |_now| {
            Err(Failure::new(FailureKind::Denied, "read", "the machine"))
        })]
    }

    fn explain(&self, _now: Timestamp) -> String {
        String::new()
    }

    fn answer(&self, asked: &Request, _now: Timestamp) -> Option<Reply> {
        (asked.head.path() == "/v1/example")
            .then(|| Box::pin(std::future::ready(Answer::text(200, "none"))) as Reply)
    }
}

/// A role that is read at each scrape. Each read blocks until the test sends something.
struct BlockingRole {
    health: Health,
    results: Results,
    reads: Arc<AtomicUsize>,
    polls: Mutex<Vec<Poll>>,
}

impl Role for BlockingRole {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        std::mem::take(&mut lock(&self.polls))
    }

    fn explain(&self, _now: Timestamp) -> String {
        String::new()
    }
}

/// A poll that waits for `gate`, and reports the item "tank".
fn live(results: &Results, reads: &Arc<AtomicUsize>, gate: Receiver<()>) -> Poll {
    let (results, reads) = (results.clone(), Arc::clone(reads));
    Poll::on_scrape("live", move |now| {
        let reads = reads.fetch_add(1, Ordering::Relaxed) + 1;
        let _ = gate.recv();
        results.report("live", "tank", now, None);
        let mut samples = Snapshot::builder(1);
        samples.push(&READS, [], reads);
        samples.push(&READS, [], reads);
        results.put("live", "", now, samples.finish());
        Ok(())
    })
}

struct Running {
    role: Arc<BlockingRole>,
    roles: Roles,
    open: Sender<()>,
}

fn start(poll: Option<Poll>) -> Running {
    let health = Health::new("1");
    let (role, open) = blocking_role(&health, poll);
    let roles = Roles::start(vec![Arc::clone(&role) as Arc<dyn Role>], &health).unwrap();
    Running { role, roles, open }
}

impl Running {
    async fn page(&self, budget: Duration) -> String {
        tokio::time::timeout(TIMEOUT, self.roles.page(budget))
            .await
            .expect("a page never hangs")
    }

    /// Scrapes until a page has `line`.
    async fn until(&self, line: &str) {
        let seen = async {
            while !self.page(Duration::ZERO).await.contains(line) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(TIMEOUT, seen)
            .await
            .unwrap_or_else(|_| panic!("never seen: {line}"));
    }
}

#[tokio::test]
async fn a_read_that_hangs_is_reported_as_blocked_and_not_repeated() {
    let running = start(None);
    running.open.send(()).unwrap();
    let page = running.page(TIMEOUT).await;
    assert!(page.contains("\ntest_reads_total 1\n"), "{page}");
    assert!(
        page.contains("gjallarhorn_series_dropped{role=\"blocking\"} 1"),
        "the sample given twice: {page}"
    );

    for _ in 0..3 {
        let page = running.page(Duration::from_millis(1)).await;
        assert!(!page.contains("\ntest_reads_total 2\n"), "{page}");
        for item in ["", "tank"] {
            let labels = format!("role=\"blocking\",source=\"live\",item=\"{item}\"");
            assert!(
                page.contains(&format!(
                    "gjallarhorn_source_state{{{labels},state=\"blocked\"}} 1"
                )),
                "{page}"
            );
            assert!(page.contains(&format!("gjallarhorn_source_up{{{labels}}} 0")));
        }
        let once = r#"errors_total{role="blocking",source="live",item=""} 1"#;
        assert!(page.contains(once), "one stuck read is one error: {page}");
    }

    running.open.send(()).unwrap();
    running.open.send(()).unwrap();
    let healed = async {
        while !running
            .page(TIMEOUT)
            .await
            .contains("\ntest_reads_total 3\n")
        {}
    };
    tokio::time::timeout(TIMEOUT, healed).await.unwrap();
    assert_eq!(
        running.role.reads.load(Ordering::Relaxed),
        3,
        "one before, the one that hung, one after"
    );
}

#[tokio::test]
async fn a_failed_read_is_reported_and_is_not_a_success() {
    let health = Health::new("1");
    let roles = Roles::start(vec![FailingRole::new(&health)], &health).unwrap();
    let page = tokio::time::timeout(TIMEOUT, roles.page(TIMEOUT))
        .await
        .unwrap();
    let labels = "role=\"failing\",source=\"live\",item=\"\"";
    assert!(
        page.contains(&format!(
            "gjallarhorn_source_state{{{labels},state=\"denied\"}} 1"
        )),
        "{page}"
    );
    assert!(page.contains(&format!("gjallarhorn_source_up{{{labels}}} 0")));
    assert!(!page.contains(&format!("last_success_timestamp_seconds{{{labels}}}")));
}

#[tokio::test]
async fn a_nudge_begins_a_round_before_its_time() {
    let rounds = Arc::new(AtomicUsize::new(0));
    let count = Arc::clone(&rounds);
    let nudge = Nudge::default();
    let an_hour = Duration::from_secs(3600);
    let poll = Poll::every(an_hour, "slow", move |_now| {
        count.fetch_add(1, Ordering::Relaxed);
        Ok(())
    });
    let running = start(Some(poll.nudged_by(&nudge)));
    running.roles.settled().await;
    assert_eq!(rounds.load(Ordering::Relaxed), 1);
    nudge.give();
    let second = async {
        while rounds.load(Ordering::Relaxed) < 2 {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(TIMEOUT, second).await.unwrap();
}

#[tokio::test]
async fn a_round_can_change_the_interval() {
    let pace = Pace::new(Duration::from_secs(3600));
    let mut rounds = 0;
    let closer = pace.clone();
    let poll = Poll::every(Duration::ZERO, "slow", move |_now| {
        rounds += 1;
        closer.set(Duration::from_secs(if rounds == 1 { 0 } else { 1800 }));
        Ok(())
    });
    let running = start(Some(poll.paced_by(&pace)));
    running
        .until(r#"gjallarhorn_source_interval_seconds{role="blocking",source="slow",item=""} 1800"#)
        .await;
}

#[tokio::test]
async fn scrapes_at_the_same_time_share_one_read() {
    let running = start(None);
    let (first, second) = (running.page(TIMEOUT), running.page(TIMEOUT));
    let open = async { running.open.send(()).unwrap() };
    let (first, second, ()) = tokio::join!(first, second, open);
    assert!(first.contains("\ntest_reads_total 1\n") && second.contains("\ntest_reads_total 1\n"));
    assert_eq!(running.role.reads.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn a_poll_beyond_its_deadline_is_blocked_then_timeout_then_ok() {
    let (open, gate) = channel::<()>();
    let begun = Arc::new(AtomicUsize::new(0));
    let count = Arc::clone(&begun);
    let poll = Poll::every(Duration::from_millis(1), "slow", move |_now| {
        count.fetch_add(1, Ordering::Relaxed);
        let _ = gate.recv();
        Ok(())
    });
    let poll = poll.deadline(Duration::from_millis(200));
    let running = start(Some(poll));
    assert_eq!(
        (running.roles.readiness())(),
        Err("1 polls have not finished their first round".into())
    );
    let state =
        |word: &str| format!(r#"state{{role="blocking",source="slow",item="",state="{word}"}} 1"#);
    running.until(&state("blocked")).await;
    running.roles.settled().await;
    assert_eq!(
        (running.roles.readiness())(),
        Ok(()),
        "a source that hangs does not delay the start"
    );
    // The deadline may pass before the thread has begun.
    while begun.load(Ordering::Relaxed) == 0 {
        tokio::task::yield_now().await;
    }
    running.until(&state("blocked")).await;
    assert_eq!(
        begun.load(Ordering::Relaxed),
        1,
        "no other round begins while one hangs"
    );

    open.send(()).unwrap();
    running
        .until(r#"errors_total{role="blocking",source="slow",item=""} 2"#)
        .await;
    // Without a sender, every further round ends at once.
    drop(open);
    running.until(&state("ok")).await;
}

#[tokio::test]
async fn a_poll_continues_after_a_failure() {
    let mut rounds = 0;
    let poll = Poll::every(Duration::from_millis(1), "flaky", move |_now| {
        rounds += 1;
        if rounds < 3 {
            Err(Failure::new(FailureKind::Denied, "read", "/dev/zfs"))
        } else {
            Ok(())
        }
    });
    let running = start(Some(poll));
    running
        .until(r#"errors_total{role="blocking",source="flaky",item=""} 2"#)
        .await;
    running
        .until(r#"gjallarhorn_source_up{role="blocking",source="flaky",item=""} 1"#)
        .await;
}

fn blocking_role(health: &Health, poll: Option<Poll>) -> (Arc<BlockingRole>, Sender<()>) {
    let ((open, gate), reads, results) =
        (channel(), Arc::default(), Results::new("blocking", health));
    let polls = [live(&results, &reads, gate)]
        .into_iter()
        .chain(poll)
        .collect();
    (
        Arc::new(BlockingRole {
            health: health.clone(),
            results,
            reads,
            polls: Mutex::new(polls),
        }),
        open,
    )
}

#[tokio::test]
async fn a_new_role_replaces_the_old_one_and_ends_its_polls() {
    let (alive, ended) = channel::<()>();
    let poll = Poll::every(Duration::from_millis(1), "old", move |_now| {
        let _ = &alive;
        Ok(())
    });
    let running = start(Some(poll));
    running.roles.settled().await;

    let (new, open) = blocking_role(&running.role.health, None);
    running
        .roles
        .put(Arc::clone(&new) as Arc<dyn Role>)
        .unwrap();
    let gone = tokio::task::spawn_blocking(move || ended.recv_timeout(TIMEOUT));
    let gone = gone.await.unwrap();
    assert_eq!(
        gone,
        Err(std::sync::mpsc::RecvTimeoutError::Disconnected),
        "the old poll's thread has ended"
    );

    open.send(()).unwrap();
    let page = running.page(TIMEOUT).await;
    assert!(page.contains("\ntest_reads_total 1\n"), "{page}");
    assert_eq!(
        (
            running.role.reads.load(Ordering::Relaxed),
            new.reads.load(Ordering::Relaxed)
        ),
        (0, 1)
    );
}

#[tokio::test]
async fn a_source_whose_round_panics_is_lost_and_others_are_not() {
    let poll = Poll::every(Duration::from_millis(1), "broken", |_now| {
        panic!("on purpose")
    });
    let running = start(Some(poll));
    running
        .until(r#"state{role="blocking",source="broken",item="",state="lost"} 1"#)
        .await;
    running.roles.settled().await;
}

#[tokio::test]
async fn a_role_serves_only_its_own_paths() {
    let health = Health::new("test");
    let roles = Roles::start(vec![FailingRole::new(&health)], &health).unwrap();
    let about = crate::http::About {
        name: "test",
        version: "1",
        about: "A test.",
    };
    let site = crate::http::Site::new(about).route(roles.answers("/v1").and_below());
    let listeners = crate::http::Listeners::bind(&["127.0.0.1:0".to_owned()]).unwrap();
    let address = listeners.addresses()[0];
    let server = crate::http::Server::new(site, crate::http::Limits::default(), None).unwrap();
    tokio::spawn(async move {
        server
            .accept_until(listeners, std::future::pending::<()>())
            .await
    });
    for (asked, expected) in [
        ("GET /v1/example", "200"),
        ("GET /v1/other", "404"),
        // A path of the program keeps its own methods.
        ("POST /-/ready", "405"),
    ] {
        let mut stream = tokio::net::TcpStream::connect(address).await.unwrap();
        let request = format!("{asked} HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.unwrap();
        assert!(
            answer.starts_with(&format!("HTTP/1.1 {expected} ")),
            "{asked}: {answer}"
        );
    }
}

/// One sample with the label `of`.
fn sample(of: &str) -> Snapshot {
    let mut samples = Snapshot::builder(9);
    samples.push(&FOUND, [of], 1_u64);
    samples.finish()
}

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_000_000 + seconds),
        Duration::from_secs(seconds),
    )
}

#[test]
fn samples_are_shown_for_three_intervals_or_for_stale_after() {
    let results = Results::new("failing", &Health::new("1"));
    let minute = Duration::from_secs(60);
    Poll::every(minute, "short", |_now| Ok(()))
        .stale_after(minute)
        .declare_in(&results);
    Poll::every(minute, "long", |_now| Ok(()))
        .stale_after(10 * minute)
        .declare_in(&results);
    for source in ["short", "long"] {
        results.put(source, "", at(0), sample(source));
    }
    results.put("undeclared", "", at(0), sample("other"));
    let shown = |now| results.current(at(now), &[]).len();
    assert_eq!([0, 179, 180, 599, 600].map(shown), [2, 2, 1, 1, 0]);
    assert!(
        results.is_current("long", at(0), at(599)) && !results.is_current("long", at(0), at(600))
    );
}

#[test]
fn an_item_can_be_cleared_and_withdrawn() {
    let health = Health::new("1");
    let results = Results::new("failing", &health);
    Poll::every(Duration::from_secs(60), "pools", |_now| Ok(())).declare_in(&results);
    for item in ["tank", "usb"] {
        results.put("pools", item, at(0), sample(item));
        results.report("pools", item, at(0), None);
    }
    results.clear("pools", "tank");
    assert_eq!(
        (
            results.current(at(0), &[]).len(),
            results.health(at(0)).len()
        ),
        (1, 2)
    );
    results.withdraw("pools", "usb");
    assert_eq!(
        (
            results.current(at(0), &[]).len(),
            results.health(at(0)).len()
        ),
        (0, 1)
    );
}

/// A round at a scrape that puts no samples also removes those of the scrape before.
#[test]
fn samples_of_an_earlier_scrape_are_not_shown_again() {
    let results = Results::new("failing", &Health::new("1"));
    let poll = Poll::on_scrape("live", |_now| Ok(()));
    poll.declare_in(&results);
    results.put("live", "", at(0), sample("tank"));
    results.ended(poll.source, poll.interval(), at(0));
    assert_eq!(results.current(at(0), &[]).len(), 1);
    results.ended(poll.source, poll.interval(), at(15));
    assert_eq!(results.current(at(15), &[]).len(), 0);
}
