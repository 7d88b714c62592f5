use proptest::prelude::*;

use super::*;

const SECOND: Duration = Duration::from_secs(1);
const UNDER: Condition = Condition::UnderVoltage;

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_800_000_000 + seconds),
        Duration::from_secs(seconds),
    )
}

/// Counts one sample a second.
fn count(samples: impl IntoIterator<Item = Sample>) -> Counters {
    let mut counters = Counters::default();
    for (second, sample) in samples.into_iter().enumerate() {
        counters.add(&sample, at(second as u64), SECOND);
    }
    counters
}

/// Counts samples with nothing but the bits of the text command.
fn texts(bits: &[u32]) -> Counters {
    count(bits.iter().map(|bits| Sample {
        bits: Some(Bits(*bits)),
        is_text: true,
        ..Sample::default()
    }))
}

/// Counts samples with nothing but the kernel's alarm.
fn alarms(alarms: &[u8]) -> Counters {
    count(alarms.iter().map(|alarm| Sample {
        alarm: Some(*alarm == 1),
        ..Sample::default()
    }))
}

/// Counts samples with bits and alarm.
fn both(samples: &[(u32, bool)]) -> Counters {
    count(samples.iter().map(|(bits, alarm)| Sample {
        bits: Some(Bits(*bits)),
        is_text: true,
        alarm: Some(*alarm),
        celsius: None,
    }))
}

#[test]
fn nothing_is_counted_before_anything_happened() {
    let counters = texts(&[0, 0]);
    for condition in Condition::ALL {
        let counted = counters.of(condition);
        assert_eq!(
            (counted.events, counted.active, counted.last_event),
            (0, Duration::ZERO, None)
        );
    }
}

#[test]
fn an_alarm_held_for_two_seconds_is_counted_once() {
    let counters = alarms(&[0, 0, 1, 1, 0, 0]);
    assert_eq!(
        (counters.of(UNDER).events, counters.of(UNDER).active),
        (1, SECOND * 2)
    );
    assert_eq!(counters.of(UNDER).last_event, Some(at(2).unix));
    assert_eq!(counters.of(Condition::Throttled).events, 0);
}

#[test]
fn every_alarm_is_counted() {
    assert_eq!(
        alarms(&[0, 1, 1, 0, 0, 1, 1, 0, 0, 1, 1]).of(UNDER).events,
        3
    );
}

#[test]
fn each_bit_is_its_own_condition() {
    let counters = texts(&[0, 0x6, 0x4, 0, 0xc]);
    let events: Vec<u64> = Condition::ALL
        .iter()
        .map(|one| counters.of(*one).events)
        .collect();
    assert_eq!(events, [0, 1, 2, 1]);
    let active: Vec<u64> = Condition::ALL
        .iter()
        .map(|one| counters.of(*one).active.as_secs())
        .collect();
    assert_eq!(active, [0, 1, 3, 1]);
}

#[test]
fn a_condition_that_is_active_at_the_start_is_no_event() {
    let counters = texts(&[0x5_0005, 0x5_0005, 0x5_0000, 0x5_0005]);
    assert_eq!(
        (counters.of(UNDER).events, counters.of(UNDER).active),
        (1, SECOND * 2)
    );
}

#[test]
fn a_drop_between_two_samples_is_seen_by_its_since_boot_bit() {
    let counters = texts(&[0, 0x1_0000, 0x1_0000]);
    assert_eq!(
        (counters.of(UNDER).events, counters.of(UNDER).active),
        (1, Duration::ZERO)
    );
}

#[test]
fn bit_and_since_boot_bit_of_one_drop_are_one_event() {
    assert_eq!(texts(&[0, 0x1_0001, 0x1_0000]).of(UNDER).events, 1);
}

#[test]
fn the_since_boot_bits_of_a_tag_are_ignored() {
    let samples = [0, 0x1_0000].map(|bits| Sample {
        bits: Some(Bits(bits)),
        ..Sample::default()
    });
    assert_eq!(count(samples).of(UNDER).events, 0);
}

#[test]
fn one_drop_with_bit_and_alarm_is_one_event() {
    for samples in [
        // The bit first; the alarm when the bit is already cleared.
        &[
            (0, false),
            (0x1_0001, false),
            (0x1_0000, false),
            (0x1_0000, true),
            (0x1_0000, true),
            (0x1_0000, false),
        ][..],
        // Too short for the sampler, and the first since boot.
        &[
            (0, false),
            (0x1_0000, false),
            (0x1_0000, true),
            (0x1_0000, true),
            (0x1_0000, false),
        ],
        // The alarm first: the bit is set while the alarm is active.
        &[
            (0x1_0000, false),
            (0x1_0000, true),
            (0x1_0001, true),
            (0x1_0000, true),
            (0x1_0000, false),
        ],
    ] {
        assert_eq!(both(samples).of(UNDER).events, 1, "{samples:?}");
    }
}

#[test]
fn an_alarm_after_the_delay_is_a_second_event() {
    let samples = [
        (0, false),
        (1, false),
        (0, true),
        (0, true),
        (0, false),
        (0, false),
        (0, true),
    ];
    assert_eq!(both(&samples).of(UNDER).events, 2);
}

#[test]
fn a_sample_without_values_changes_no_state() {
    let mut counters = texts(&[0, 1]);
    for second in 2..5 {
        counters.add(&Sample::default(), at(second), SECOND);
    }
    let back = Sample {
        bits: Some(Bits(1)),
        is_text: true,
        ..Sample::default()
    };
    counters.add(&back, at(60), SECOND);
    assert_eq!(counters.of(UNDER).events, 1, "no end was seen");
    assert_eq!(
        counters.of(UNDER).active,
        SECOND * 3,
        "one second, and two for the gap"
    );
}

#[test]
fn late_samples_are_counted() {
    let mut counters = Counters::default();
    for second in [0, 1, 2, 4, 5] {
        counters.add(&Sample::default(), at(second), SECOND);
    }
    assert_eq!((counters.samples, counters.late), (5, 1));
}

#[test]
fn temperatures_fall_into_their_buckets() {
    let samples = [39.9, 40.0, 79.9, 90.0].map(|celsius| Sample {
        celsius: Some(celsius),
        ..Sample::default()
    });
    let temperatures = count(samples).temperatures;
    assert_eq!(
        (temperatures.at_most, temperatures.count),
        ([2, 2, 2, 2, 2, 3, 3, 3], 4)
    );
    assert!((temperatures.sum - 249.8).abs() < 1e-9);
}

proptest! {
    /// For any samples: no more events than rising edges, and no more active time than has passed.
    #[test]
    fn counters_have_upper_limits(values in prop::collection::vec((any::<Option<u8>>(), any::<Option<bool>>(), any::<bool>()), 0..60)) {
        let samples = values.iter().map(|(bits, alarm, is_text)| Sample {
            bits: bits.map(|bits| Bits(u32::from(bits & 0xf) | u32::from(bits >> 4) << 16)),
            is_text: *is_text,
            alarm: *alarm,
            celsius: None,
        });
        let counters = count(samples);
        for condition in Condition::ALL {
            let counted = counters.of(condition);
            prop_assert!(counted.active <= SECOND * u32::try_from(values.len()).unwrap());
            prop_assert!(counted.events <= (values.len() as u64).div_ceil(2));
            prop_assert_eq!(counted.events > 0, counted.last_event.is_some());
        }
        prop_assert_eq!(counters.samples, values.len() as u64);
    }

    /// As the help text promises: every alarm of the kernel is counted once if no bit reports the
    /// same drop.
    #[test]
    fn every_alarm_is_one_event(gaps in prop::collection::vec((2..6_usize, 1..20_usize), 0..12)) {
        let samples: Vec<u8> = std::iter::once(0).chain(gaps.iter().flat_map(|(on, off)| {
            std::iter::repeat_n(1, *on).chain(std::iter::repeat_n(0, *off))
        })).collect();
        prop_assert_eq!(alarms(&samples).of(UNDER).events, gaps.len() as u64);
    }
}
