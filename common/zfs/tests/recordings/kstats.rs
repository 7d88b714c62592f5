//! Reads the kernel files of the recordings, which can be read even when `/dev/zfs` hangs.

use std::time::Duration;

use gjallarhorn_service::Timestamp;
use gjallarhorn_zfs::parse::model::PoolState;
use gjallarhorn_zfs::source::machine::{Machine, PoolFiles};

use super::{fixtures, names};

fn pools_of(version: &str, state: &str) -> Vec<PoolFiles> {
    let machine = Machine::new(&fixtures().join(version).join(state));
    let pools = machine
        .pools()
        .unwrap_or_else(|error| panic!("{version}/{state}: {error}"));
    pools
        .iter()
        .map(|pool| machine.pool(pool, Timestamp::default()))
        .collect()
}

fn only(state: &str, pool: &str) -> PoolFiles {
    pools_of("2.3.9", state)
        .into_iter()
        .find(|files| files.name == pool)
        .unwrap()
}

#[test]
fn every_file_of_every_recording_is_parsed() {
    for version in names(&fixtures()) {
        for state in names(&fixtures().join(&version)) {
            let pools = pools_of(&version, &state);
            assert!(!pools.is_empty(), "{version}/{state}");
            for files in pools {
                let place = format!("{version}/{state}/{}", files.name);
                let word = files
                    .state
                    .unwrap_or_else(|error| panic!("{place}: {error}"));
                assert_eq!(word.unknown, None, "{place}");
                files
                    .syncing
                    .unwrap_or_else(|error| panic!("{place}: {error}"));
            }
        }
    }
}

#[test]
fn the_state_of_a_pool_is_read_from_its_file() {
    let state = |recording, pool| only(recording, pool).state.unwrap().state;
    assert_eq!(state("healthy", "tank"), PoolState::Online);
    assert_eq!(state("disk-gone", "tank"), PoolState::Degraded);
    assert_eq!(state("suspended", "usb"), PoolState::Suspended);
    assert_eq!(state("boot-failure", "cold"), PoolState::Transitioning);
}

/// When devices hang without an error, the kernel reports the pool as online and counts no errors.
#[test]
fn a_hung_pool_is_recognised_by_its_transaction_group() {
    let hung = only("hung", "slow");
    assert_eq!(hung.state.unwrap().state, PoolState::Online);
    let stuck = hung.syncing.unwrap().unwrap();
    assert!(
        stuck > Duration::from_secs(60) && stuck < Duration::from_secs(300),
        "{stuck:?}"
    );
    let healthy = only("healthy", "tank").syncing.unwrap().unwrap();
    assert!(healthy < Duration::from_secs(10), "{healthy:?}");
}
