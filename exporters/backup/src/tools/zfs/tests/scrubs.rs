//! When a scrub has read a snapshot back, with the recorded status of real pools.

use gjallarhorn_service::bounded;
use gjallarhorn_zfs::parse::config;
use gjallarhorn_zfs::parse::model::Pool;
use gjallarhorn_zfs::parse::reply::Reply;

use super::super::scrub::{Held, Scrubs};
use super::*;

fn recorded(file: &str) -> Pool {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let (scene, pool) = file.split_once('/').unwrap();
    let path = format!("../../common/zfs/fixtures/2.3.9/{scene}/dev/zfs/{pool}.pool_stats");
    let bytes = bounded::read(&folder.join(path), 1 << 20).unwrap();
    let pool = config::reply(&Reply::from_recording(&bytes).unwrap().packed).unwrap();
    Pool { guid: None, ..pool }
}

/// When the dataset was read back, and whether it may be damaged.
fn update(scrubs: &mut Scrubs, pool: &Pool, created: u64, changed: u64) -> (Option<u64>, bool) {
    let held = Held {
        item: "photos".to_owned(),
        dataset: "usb/photos".to_owned(),
        created: Some(created),
        snapshots_changed: Some(changed),
    };
    let found = scrubs.update(pool, &[held], Timestamp::MAX);
    let time = found.sampled.get("photos").map(|time| time.unsigned_abs());
    (time, found.is_doubtful)
}

#[test]
fn only_a_complete_scrub_without_errors_after_the_arrival_counts() {
    let finished = recorded("scrub-finished/tank");
    let began = finished.complete_scrub().unwrap().start.unwrap();
    for (scene, changed, expected) in [
        ("scrub-finished/tank", began - 1, (Some(began), false)),
        ("scrub-finished/tank", began + 1, (None, false)),
        ("scrub-running/tank", 1, (None, false)),
        ("scrub-canceled/tank", 1, (None, false)),
        ("data-errors/single", 1, (None, true)),
    ] {
        let found = update(&mut Scrubs::default(), &recorded(scene), 1, changed);
        assert_eq!(found, expected, "{scene}");
    }
}

#[test]
fn a_proof_outlasts_new_snapshots_and_a_canceled_scrub_but_not_its_dataset() {
    let finished = recorded("scrub-finished/tank");
    let began = finished.complete_scrub().unwrap().start.unwrap();
    let scrubs = &mut Scrubs::default();
    update(scrubs, &finished, 1, began - 1);
    let canceled = recorded("scrub-canceled/tank");
    assert_eq!(update(scrubs, &canceled, 1, began + 9).0, Some(began));
    assert_eq!(update(scrubs, &canceled, began + 5, began + 9).0, None);
}
