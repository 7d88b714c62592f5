//! A pool that is imported only for its backup.

use super::*;

const COPY: &str = "{dataset: usb/data, replica-of: tank/data}";

fn replicated() -> Fake {
    let kernel = Fake::new(&["tank/data", "usb"]);
    kernel.snapshot("tank/data", "yesterday", 24);
    kernel.replicate("tank/data", "usb/data");
    kernel
}

impl Stage {
    /// The age of the newest snapshot in hours or the kind of failure, and the seconds until the
    /// next reading.
    fn outcome(&mut self, now: i64) -> (Result<Option<i64>, FailureKind>, Option<u64>) {
        let reading = self
            .reader
            .read(Timestamp::from_second(now).unwrap(), &Wanted::default);
        let age = reading
            .map(|reading| summary(&reading)[0].2)
            .map_err(|failure| failure.kind);
        (age, self.reader.next_in().map(|time| time.as_secs()))
    }

    /// Reads every 10 seconds from this time of the clock, and returns after how many seconds the
    /// reader stops asking for that.
    fn often_for(&mut self, from: i64) -> Option<i64> {
        (0..24 * HOUR)
            .step_by(10)
            .find(|passed| self.outcome(from + passed).1 != Some(10))
    }
}

#[test]
fn it_is_read_when_it_appears_and_often_until_it_has_stayed_for_long() {
    let kernel = replicated();
    let mut stage = Stage::new(&kernel, COPY);
    assert_eq!(
        stage.often_for(NOON - 9 * HOUR),
        Some(HOUR),
        "a backup may be running at the start"
    );
    assert_eq!(stage.outcome(NOON - 7 * HOUR), (Ok(Some(24)), None));
    kernel.set_imported("usb", false);
    kernel.forget_questions();
    assert_eq!(
        stage.outcome(NOON - 10),
        (Err(FailureKind::Absent), Some(10))
    );
    assert_eq!(kernel.questions(), [""; 0]);
    kernel.set_imported("usb", true);
    assert_eq!(stage.outcome(NOON), (Ok(Some(24)), Some(10)));
    kernel.snapshot("tank/data", "today", 0);
    kernel.replicate("tank/data", "usb/data");
    assert_eq!(stage.outcome(NOON + 10), (Ok(Some(0)), Some(10)));
    assert_eq!(stage.often_for(NOON + 20), Some(12 * HOUR - 20));
    assert_eq!(
        Stage::new(&kernel, "dataset: tank/data").outcome(NOON).1,
        None
    );
}

#[test]
fn an_export_during_a_reading_is_no_loss() {
    let kernel = replicated();
    let mut stage = Stage::new(&kernel, COPY);
    kernel.export_meanwhile("usb");
    assert_eq!(stage.outcome(NOON).0, Err(FailureKind::Absent));
    kernel.set_imported("usb", true);
    assert_eq!(stage.outcome(NOON + 10).0, Ok(Some(24)));
}

#[test]
fn it_is_read_often_if_it_appears_right_after_the_machine_has_slept() {
    let kernel = replicated();
    let mut stage = Stage::new(&kernel, COPY);
    kernel.set_imported("usb", false);
    assert_eq!(
        stage.outcome(NOON - 19 * HOUR),
        (Err(FailureKind::Absent), Some(10))
    );
    kernel.set_imported("usb", true);
    assert_eq!(stage.often_for(NOON), Some(12 * HOUR));
}

#[test]
fn a_clock_that_is_set_does_not_change_how_long_it_is_read_often() {
    for jump in [19 * HOUR, -19 * HOUR] {
        let kernel = replicated();
        let mut stage = Stage::new(&kernel, COPY);
        assert_eq!(stage.outcome(NOON).1, Some(10));
        assert_eq!(
            stage.often_for(NOON + jump),
            Some(HOUR - 10),
            "after the start, with a jump of {jump} s"
        );

        kernel.set_imported("usb", false);
        assert_eq!(stage.outcome(NOON).0, Err(FailureKind::Absent));
        kernel.set_imported("usb", true);
        assert_eq!(stage.outcome(NOON + 10).1, Some(10));
        assert_eq!(
            stage.often_for(NOON + jump),
            Some(12 * HOUR - 10),
            "after its return, with a jump of {jump} s"
        );
    }
}

#[test]
fn pools_of_one_name_are_told_apart() {
    let kernel = replicated();
    let mut stage = Stage::new(&kernel, COPY);
    for guid in [7, 8] {
        kernel.set_guid(guid);
        assert_eq!(stage.read(NOON).disk.map(|disk| disk.id), Some(guid));
    }
}
