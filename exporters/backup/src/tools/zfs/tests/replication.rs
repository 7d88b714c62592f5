//! Copies of datasets on another pool.

use super::*;

const COPY: &str = "{dataset: usb/data, replica-of: tank/data}";

/// Three snapshots of `tank/data`, replicated, and one more.
fn replicated() -> Fake {
    let kernel = Fake::new(&["tank/data", "usb"]);
    for hours_ago in [50, 26, 25] {
        kernel.snapshot("tank/data", &format!("hourly-{hours_ago}"), hours_ago);
    }
    kernel.replicate("tank/data", "usb/data");
    kernel.snapshot("tank/data", "hourly-2", 2);
    kernel
}

fn copy(reading: &Reading) -> (usize, Option<i64>, Option<u64>) {
    let (_, count, age, _) = summary(reading)[0];
    (count, age, reading.items[""].behind)
}

#[test]
fn a_copy_is_as_old_as_its_newest_snapshot_of_the_original() {
    let kernel = replicated();
    let mut stage = Stage::new(&kernel, COPY);
    assert_eq!(copy(&stage.read(NOON)), (3, Some(25), Some(1)));
    // Made on the copy itself: the replication is still dead.
    kernel.snapshot("usb/data", "hourly-1", 1);
    assert_eq!(copy(&stage.read(NOON + 60)), (3, Some(25), Some(1)));
    kernel.replicate("tank/data", "usb/data");
    assert_eq!(copy(&stage.read(NOON + 120)), (4, Some(2), Some(0)));
}

#[test]
fn snapshots_that_only_the_copy_still_has_can_be_restored() {
    let kernel = replicated();
    kernel.destroy("tank/data", "hourly-5");
    assert_eq!(
        copy(&Stage::new(&kernel, COPY).read(NOON)),
        (3, Some(25), Some(1))
    );
}

#[test]
fn a_copy_without_a_common_snapshot_is_as_old_as_what_came_before_the_original() {
    let kernel = replicated();
    kernel.snapshot("usb/data", "made-on-the-copy", 1);
    // The replication has been dead for longer than snapshots are kept.
    for old in ["hourly-50", "hourly-26", "hourly-25"] {
        kernel.destroy("tank/data", old);
    }
    assert_eq!(
        copy(&Stage::new(&kernel, COPY).read(NOON)),
        (3, Some(25), Some(1))
    );
}

#[test]
fn a_dataset_that_was_never_replicated_has_no_backup() {
    let kernel = Fake::new(&[
        "tank/data",
        "tank/data/new",
        "tank/data/swap",
        "usb/data",
        "usb/data/gone",
    ]);
    kernel.snapshot("tank/data/new", "hourly-2", 2);
    kernel.snapshot("usb/data/gone", "hourly-900", 900);
    let config = "{dataset: usb/data, replica-of: tank/data, recursive: true}";
    let reading = Stage::new(&kernel, config).read(NOON);
    // Nothing was to be replicated of `swap`, and the original of `gone` does not exist any more.
    assert_eq!(
        summary(&reading),
        [("gone", 1, Some(900), None), ("new", 0, None, None)]
    );
    assert_eq!(reading.items["new"].schedule, None);
    assert_eq!(reading.items["new"].behind, Some(1));
}

#[test]
fn a_receive_without_data_was_interrupted() {
    let kernel = replicated();
    let mut stage = Stage::new(&kernel, COPY);
    for (token, seconds, interrupted) in [
        (Some("1-a"), 0, 0),
        (Some("1-b"), 600, 0),
        (Some("1-b"), 1200, 1),
        (Some("1-c"), 1800, 0),
        (None, 2400, 0),
    ] {
        kernel.set_resume_token("usb/data", token);
        assert_eq!(
            stage.read(NOON + seconds).stale_locks,
            Some(interrupted),
            "{token:?} at {seconds}"
        );
    }
}
