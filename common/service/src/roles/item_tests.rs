//! The polls of items, which share workers.

use std::sync::RwLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use gjallarhorn_metrics::Definition;

use super::*;
use crate::role::{Nudge, Pace};

gjallarhorn_metrics::families! {
    /// What a poll has read.
    pub(crate) FOUND = gauge "test_found" None [of];
}

/// Only reached when something hangs.
const TIMEOUT: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3600);

struct Items {
    results: Results,
    polls: Mutex<Vec<Poll>>,
}

impl Role for Items {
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

fn role(health: &Health, polls: impl IntoIterator<Item = Poll>) -> Arc<dyn Role> {
    Arc::new(Items {
        results: Results::new("test", health),
        polls: Mutex::new(polls.into_iter().collect()),
    })
}

/// A poll that counts its rounds, and waits in each until nobody writes to `gate`.
fn poll(item: &str, rounds: &Arc<AtomicUsize>, gate: &Arc<RwLock<()>>) -> Poll {
    let (rounds, gate) = (Arc::clone(rounds), Arc::clone(gate));
    let round = move |_now| {
        rounds.fetch_add(1, Ordering::Relaxed);
        drop(gate.read());
        Ok(())
    };
    Poll::every(HOUR, "disk", round).item(item).deadline(HOUR)
}

async fn until(is_reached: impl Fn() -> bool) {
    let reached = async {
        while !is_reached() {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, reached).await.unwrap();
}

fn count(health: &Health, state: &str) -> usize {
    health
        .sources(Timestamp::now())
        .iter()
        .filter(|row| row.state == state)
        .count()
}

#[tokio::test]
#[expect(
    clippy::await_holding_lock,
    reason = "the lock is what makes the rounds hang"
)]
async fn a_hundred_items_that_hang_take_six_threads_delay_no_other_place_and_say_that_they_wait() {
    let (health, gate, stuck, read) = (
        Health::new("1"),
        Arc::<RwLock<()>>::default(),
        Arc::default(),
        Arc::default(),
    );
    let dead = gate.write().unwrap();
    let on_nas = || {
        let deadline = Duration::from_millis(20);
        (0..100)
            .map(|n| {
                poll(&format!("a{n}"), &stuck, &gate)
                    .place("nas")
                    .deadline(deadline)
            })
            .collect::<Vec<_>>()
    };
    let others = (0..400).map(|n| poll(&format!("b{n}"), &read, &Arc::default()).place("usb"));
    let roles = Roles::start(
        vec![role(&health, on_nas().into_iter().chain(others))],
        &health,
    )
    .unwrap();
    let states = || ["ok", "blocked", "waiting"].map(|state| count(&health, state));
    until(|| states() == [400, 6, 94]).await;
    let waiting = health
        .sources(Timestamp::now())
        .into_iter()
        .find(|row| row.state == "waiting")
        .unwrap();
    assert!(
        waiting.error.ends_with("probably those of nas"),
        "{}",
        waiting.error
    );
    let labels = format!(r#"role="test",source="disk",item="{}""#, waiting.item);
    assert!(
        roles
            .page(TIMEOUT)
            .await
            .contains(&format!("gjallarhorn_source_up{{{labels}}} 0"))
    );

    // Reloads add no threads, and remove the items that are gone.
    for name in ["c", "d", "e"] {
        let polls = on_nas()
            .into_iter()
            .chain([poll(name, &read, &Arc::default())]);
        roles.put(role(&health, polls)).unwrap();
        until(|| states() == [1, 6, 94]).await;
    }
    assert_eq!(
        [&stuck, &read].map(|rounds| rounds.load(Ordering::Relaxed)),
        [6, 403]
    );

    drop(dead);
    until(|| stuck.load(Ordering::Relaxed) == 106 && states()[1..] == [0, 0]).await;
}

#[tokio::test]
async fn an_item_can_be_nudged_and_has_its_own_pace() {
    let (health, rounds, nudge, pace) = (
        Health::new("1"),
        Arc::default(),
        Nudge::default(),
        Pace::new(HOUR),
    );
    let nudged = poll("nudged", &rounds, &Arc::default())
        .nudged_by(&nudge)
        .paced_by(&pace);
    let roles = Roles::start(
        vec![role(
            &health,
            [nudged, poll("other", &rounds, &Arc::default())],
        )],
        &health,
    )
    .unwrap();
    assert!((roles.readiness())().is_err());
    roles.settled().await;
    assert_eq!(
        (rounds.load(Ordering::Relaxed), (roles.readiness())()),
        (2, Ok(()))
    );
    pace.set(Duration::from_millis(1));
    nudge.give();
    until(|| rounds.load(Ordering::Relaxed) > 5).await;
    let page = roles.page(TIMEOUT).await;
    for (item, interval) in [("nudged", "0.001"), ("other", "3600")] {
        let line = format!(
            "interval_seconds{{role=\"test\",source=\"disk\",item=\"{item}\"}} {interval}\n"
        );
        assert!(page.contains(&line), "{page}");
    }
}

#[tokio::test]
async fn rounds_that_panic_give_their_workers_back() {
    let health = Health::new("1");
    let broken =
        (0..20).map(|n| Poll::every(HOUR, "disk", |_now| panic!("on purpose")).item(n.to_string()));
    let _roles = Roles::start(vec![role(&health, broken)], &health).unwrap();
    until(|| count(&health, "lost") == 20).await;
}

#[tokio::test]
async fn series_over_the_limit_are_counted_by_family() {
    let health = Health::new("1");
    let role = role(&health, [poll("a", &Arc::default(), &Arc::default())]);
    let roles = Roles::start(vec![Arc::clone(&role)], &health).unwrap();
    let mut samples = Snapshot::builder(3);
    let mut pair = |pair: [&str; 2]| {
        samples.together(2, |out| {
            pair.iter().for_each(|of| out.push(&FOUND, [of], 1_u64))
        })
    };
    assert_eq!([pair(["a", "b"]), pair(["c", "d"])], [true, false]);
    role.results()
        .put("disk", "a", Timestamp::now(), samples.finish());
    let page = roles.page(TIMEOUT).await;
    assert!(
        page.contains("gjallarhorn_series_left_out{role=\"test\",family=\"test_found\"} 2\n"),
        "{page}"
    );
    role.results().clear("disk", "a");
    assert!(
        !roles
            .page(TIMEOUT)
            .await
            .contains("gjallarhorn_series_left_out")
    );
}
