//! How often the firmware is asked, and which questions.

use super::*;
use crate::parse::question::{Command, Tag};

fn sorted(exchanges: &[Vec<Question>]) -> Vec<Question> {
    let mut all = exchanges.concat();
    all.sort();
    all
}

/// The exchanges of one round of a source, and the samples on the page.
fn round(stage: &Stage, source: &str, now: Timestamp) -> (Vec<Vec<Question>>, Vec<String>) {
    stage.exchanges();
    let _ = stage.round(source, now);
    let page = stage.page(now);
    (
        stage.exchanges(),
        samples(&page).into_iter().map(str::to_owned).collect(),
    )
}

#[test]
fn a_round_is_one_exchange() {
    for machine in ["pi5", "pi4", "zero2w", "pi5-undervolt"] {
        let stage = Stage::fixture(machine);
        let (first, _) = round(&stage, FIRMWARE, at(0));
        assert!(
            first.len() <= 2,
            "{machine}: text commands, and tags for the refused ones: {first:?}"
        );
        for now in [10, 20, 3700] {
            let (exchanges, page) = round(&stage, FIRMWARE, at(now));
            assert_eq!(exchanges.len(), 1, "{machine}: {exchanges:?}");
            assert!(
                page.iter()
                    .any(|line| line.starts_with("rpi_clock_measured_hertz{clock=\"arm\"}")),
                "{page:?}"
            );
        }
        assert_eq!(
            round(&stage, SAMPLER, at(30)).0,
            [[Question::Text(Command::GetThrottled)]],
            "{machine}"
        );
        stage.round(PMIC, at(30)).ok();
        assert!(stage.exchanges().len() <= 1);
    }
}

#[test]
fn devices_that_cannot_be_opened_are_tried_in_two_exchanges() {
    let stage = Stage::fixture("pi4-pod");
    for now in [0, 10] {
        let (exchanges, _) = round(&stage, FIRMWARE, at(now));
        assert_eq!(
            exchanges.len(),
            2,
            "text commands, then tags: {exchanges:?}"
        );
    }
}

#[test]
fn a_round_repeats_no_question_and_asks_no_refused_one() {
    for machine in [
        "pi5",
        "pi4",
        "pi4-tags",
        "pi5-undervolt",
        "broken",
        "pi4-pod",
    ] {
        let stage = Stage::fixture(machine);
        for now in [0, 10, 20] {
            let refused: Vec<String> = stage
                .role
                .firmware
                .refusals()
                .into_iter()
                .map(|(name, _)| name)
                .collect();
            let all = sorted(&round(&stage, FIRMWARE, at(now)).0);
            let mut once = all.clone();
            once.dedup();
            assert_eq!(all, once, "{machine}");
            assert!(
                all.iter().all(|one| !refused.contains(&one.name())),
                "{machine}: {all:?}, {refused:?}"
            );
        }
    }
}

/// A slow firmware answers one question in an exchange, so that other polls can ask in between.
#[test]
fn a_slow_firmware_gives_the_same_values_in_more_exchanges() {
    for machine in ["pi5", "pi4", "pi4-tags", "zero2w", "broken"] {
        let (quick, slow) = (Stage::fixture(machine), Stage::fixture(machine));
        slow.set_behaviour(Behaviour::IsSlow);
        for now in [0, 10] {
            let (together, page) = round(&quick, FIRMWARE, at(now));
            let (apart, same) = round(&slow, FIRMWARE, at(now));
            assert_eq!(page, same, "{machine}");
            assert!(apart.len() > together.len(), "{machine}");
            let first: Vec<Question> = apart.iter().map(|asked| asked[0]).collect();
            assert_eq!(
                sorted(&[first]),
                sorted(&together),
                "{machine}: each question is asked until it is answered"
            );
        }
        assert_eq!(
            quick.role.firmware.refusals(),
            slow.role.firmware.refusals(),
            "{machine}"
        );
    }
}

#[test]
fn while_the_firmware_hangs_a_round_is_one_attempt() {
    let stage = Stage::fixture("pi5");
    stage.rounds(at(0));
    stage.set_behaviour(Behaviour::Hangs);
    let (exchanges, _) = round(&stage, FIRMWARE, at(10));
    assert_eq!(
        (exchanges.len(), stage.state_of(FIRMWARE)),
        (1, "timeout"),
        "tags are not tried"
    );
    let (exchanges, _) = round(&stage, FIRMWARE, at(20));
    assert_eq!((exchanges.len(), stage.state_of(FIRMWARE)), (1, "blocked"));
    stage.set_behaviour(Behaviour::Answers);
    let (exchanges, page) = round(&stage, FIRMWARE, at(30));
    assert_eq!((exchanges.len(), stage.state_of(FIRMWARE)), (1, "ok"));
    assert!(
        page.iter()
            .any(|line| line.starts_with("rpi_rail_volts{rail=\"core\"}")),
        "{page:?}"
    );
}

/// Tags and text commands have their own states, even in the same exchange.
#[test]
fn denied_tags_are_reported_and_tried_again_in_the_next_round() {
    let stage = Stage::fixture("pi5-undervolt");
    for now in [0, 10] {
        let (exchanges, _) = round(&stage, FIRMWARE, at(now));
        assert!(exchanges[0].contains(&Question::Tag(Tag::FirmwareBuild)));
        assert_eq!(
            (stage.state_of(TAG), stage.state_of(FIRMWARE)),
            ("denied", "ok")
        );
    }
}
