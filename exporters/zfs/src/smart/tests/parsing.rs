//! What is read from the output of smartctl.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;
use crate::smart::parse::{Errors, Problem, Reading, Unread, answer};

fn read(output: &Value) -> Reading {
    answer(&output.to_string()).reading.unwrap()
}

fn problems(output: &Value) -> Vec<Problem> {
    read(output).problems.into_iter().collect()
}

#[test]
fn the_recordings_are_read() {
    for name in ["7.3-nvme-failing", "7.4-nvme-failing"] {
        let answer = answer(&recorded(name));
        let reading = answer.reading.unwrap();
        assert_eq!(
            (answer.serial.as_deref(), reading.temperature),
            (Some("RIGNVMEK7PZ"), Some(50))
        );
        assert_eq!(reading.problems, [Problem::Health].into());
    }
    for name in ["7.3-sata", "7.4-sata"] {
        let expected = Reading {
            has_failed_test: Some(false),
            errors: [(Errors::Reallocated, 0)].into(),
            temperature: Some(31),
            hours: Some(1),
            ..Reading::default()
        };
        assert_eq!(answer(&recorded(name)).reading, Ok(expected));
    }
    assert_eq!(
        answer(&recorded("7.3-megaraid-no-smart")).reading,
        Err(Unread::Unsupported)
    );
    let line = "SMART support is:     Unavailable - device lacks SMART capability.";
    let older = changed(
        "7.3-megaraid-no-smart",
        &json!({"smart_support": null, "smartctl_0014_u": line}),
    );
    assert_eq!(answer(&older.to_string()).reading, Err(Unread::Unsupported));
}

#[test]
fn an_attribute_counts_only_with_a_known_name_and_a_plain_number() {
    for (id, name, raw, expected) in [
        (
            5,
            "Reallocated_Sector_Ct",
            "8 (2000 0)",
            Some((Errors::Reallocated, 8)),
        ),
        (187, "Reported_Uncorrect", "2", Some((Errors::Read, 2))),
        (
            198,
            "Uncorrectable_Sector_Ct",
            "1/5000",
            Some((Errors::Uncorrectable, 1)),
        ),
        (
            199,
            "UDMA_CRC_Error_Count",
            "3118119",
            Some((Errors::Cable, 3_118_119)),
        ),
        (197, "Total_Pending_Sectors", "4", Some((Errors::Read, 4))),
        (197, "Current_Pending_ECC_Cnt", "1", None),
        (198, "Host_Reads_GiB", "7000", None),
        (199, "Write_Sectors_Tot_Ct", "9", None),
        (1, "Raw_Read_Error_Rate", "200415752", None),
        (197, "Current_Pending_Sector", "281474976710655", None),
        (197, "Current_Pending_Sector", "0x0008", None),
    ] {
        let output = changed(
            "7.4-sata",
            &json!({"ata_smart_attributes": {"table": [attribute(id, name, raw)]}}),
        );
        assert_eq!(
            read(&output).errors,
            expected.into_iter().collect(),
            "{name} {raw}"
        );
    }
    let mut unknown_ssd = hard_disk("A", 5);
    unknown_ssd["rotation_rate"] = json!(0);
    assert_eq!(read(&unknown_ssd).errors, [(Errors::Reallocated, 3)].into());
}

#[test]
fn heat_is_no_failure() {
    let nvme = |warning: u8| {
        let log = json!({"critical_warning": warning, "percentage_used": 3, "media_errors": 0});
        changed(
            "7.4-nvme",
            &json!({"smart_status": {"passed": warning == 0}, "nvme_smart_health_information_log": log}),
        )
    };
    let found = [0, 1, 2, 8, 0x10, 6].map(|warning| problems(&nvme(warning)));
    let (health, heat) = (Problem::Health, Problem::Temperature);
    assert_eq!(
        found,
        [
            &[][..],
            &[Problem::Spare],
            &[heat],
            &[Problem::ReadOnly],
            &[health],
            &[health, heat]
        ]
    );
    let scsi = |asc: u8, ascq: u8| {
        problems(&sas(
            &json!({"smart_status": {"passed": false, "scsi": {"asc": asc, "ascq": ascq}}}),
        ))
    };
    assert_eq!([scsi(0x0b, 1), scsi(0x5d, 1)], [[heat], [health]]);
    let ata = |id: u8, when: &str| {
        let mut one = attribute(id, "Any", "1");
        one["when_failed"] = json!(when);
        problems(&changed(
            "7.4-sata",
            &json!({"ata_smart_attributes": {"table": [one]}}),
        ))
    };
    assert_eq!(
        [
            ata(190, "now"),
            ata(5, "now"),
            ata(5, "past"),
            ata(9, "now")
        ],
        [&[heat][..], &[health], &[], &[]]
    );
}

#[test]
fn a_failed_self_test_counts_until_an_extended_one_passes() {
    // The newest first: short or extended, and passed, aborted or failed.
    for (tests, expected) in [
        ("sf", true),
        ("sp ef", true),
        ("ea ef", true),
        ("ep sf", false),
        ("sp ea", false),
    ] {
        let codes = |failed: u8| {
            let code = move |test: &str| {
                let result = [("p", 0), ("a", 1), ("f", failed)]
                    .iter()
                    .find(|(end, _)| test.ends_with(end))
                    .unwrap()
                    .1;
                (
                    json!({"value": if test.starts_with('e') { 2 } else { 1 }}),
                    result,
                )
            };
            tests.split(' ').map(code)
        };
        let ata: Vec<_> = codes(7)
            .map(|(kind, result)| json!({"type": kind, "status": {"value": result << 4}}))
            .collect();
        let nvme = codes(7).map(
            |(kind, result)| json!({"self_test_code": kind, "self_test_result": {"value": result}}),
        );
        let scsi = codes(5).enumerate().map(|(number, (kind, result))| {
            (
                format!("scsi_self_test_{number}"),
                json!({"code": kind, "result": {"value": result}}),
            )
        });
        let outputs = [
            changed(
                "7.4-sata",
                &json!({"ata_smart_self_test_log": {"standard": {"table": ata}}}),
            ),
            changed(
                "7.4-nvme",
                &json!({"nvme_self_test_log": {"table": nvme.collect::<Vec<_>>()}}),
            ),
            sas(&Value::Object(scsi.collect())),
        ];
        assert_eq!(
            outputs.map(|output| read(&output).has_failed_test),
            [Some(expected); 3],
            "{tests}"
        );
    }
}

#[test]
fn sas_disks_and_wear_are_read() {
    let reading = read(&sas(
        &json!({"scsi_percentage_used_endurance_indicator": 12, "temperature": {"current": 0}}),
    ));
    assert_eq!(
        reading.errors,
        [(Errors::Reallocated, 4), (Errors::Media, 3)].into()
    );
    assert_eq!((reading.wear, reading.temperature), (Some(12), None));
    let wear = |model: &str| {
        let mut one = attribute(177, "Wear_Leveling_Count", "2000");
        one["value"] = json!(7);
        read(&changed(
            "7.4-sata",
            &json!({"model_name": model, "ata_smart_attributes": {"table": [one]}}),
        ))
        .wear
    };
    assert_eq!(
        [wear("Samsung SSD 860 EVO"), wear("Other")],
        [Some(93), None]
    );
}

#[test]
fn wear_is_read_from_the_standard_fields_of_any_maker() {
    let wear = |changes: Value| read(&changed("7.4-sata", &changes)).wear;
    let statistics = |valid: bool| {
        let entry = json!({"offset": 8, "value": 97, "flags": {"valid": valid}});
        json!({"ata_device_statistics": {"pages": [{"number": 7, "table": [entry]}]}})
    };
    assert_eq!(
        [wear(statistics(true)), wear(statistics(false))],
        [Some(97), None]
    );
    assert_eq!(
        wear(json!({"endurance_used": {"current_percent": 104}})),
        Some(104)
    );
    for (id, name, raw, expected) in [
        (231, "SSD_Life_Left", "3", Some(97)),
        (245, "Percent_Life_Remaining", "3", Some(97)),
        (202, "Percent_Lifetime_Remain", "97", Some(97)),
        (231, "SSD_Life_Left", "97", None),
        (177, "Wear_Leveling_Count", "3", None),
    ] {
        let mut one = attribute(id, name, raw);
        one["value"] = json!(3);
        // smartctl 7.5 guesses from the same attribute.
        for guess in [json!(null), json!({"current_percent": 97})] {
            let found =
                wear(json!({"ata_smart_attributes": {"table": [one]}, "endurance_used": guess}));
            assert_eq!(found, expected, "{name} {raw}");
        }
    }
}

#[test]
fn a_count_of_errors_at_its_threshold_is_a_failure_and_age_is_not() {
    for (id, name, is_failure) in [
        (184, "End-to-End_Error", true),
        (187, "Reported_Uncorrect", true),
        (182, "Erase_Fail_Count_Total", true),
        (193, "Load_Cycle_Count", false),
        (191, "G-Sense_Error_Rate", false),
        (199, "UDMA_CRC_Error_Count", false),
    ] {
        let mut one = attribute(id, name, "1");
        one["when_failed"] = json!("now");
        let found = problems(&changed(
            "7.4-sata",
            &json!({"ata_smart_attributes": {"table": [one]}}),
        ));
        assert_eq!(found == [Problem::Health], is_failure, "{name}");
    }
}

#[test]
fn a_wrong_checksum_costs_only_its_table() {
    let mut output = hard_disk("A", 40);
    output["ata_smart_attributes"]["table"][0]["when_failed"] = json!("now");
    let whole = read(&output);
    for (table, expected) in [
        ("Drive Identity", whole.clone()),
        ("SMART ATA Error Log", whole.clone()),
        (
            "SMART Self-Test Log",
            Reading {
                has_failed_test: None,
                ..whole.clone()
            },
        ),
        (
            "SMART Attribute Thresholds",
            Reading {
                problems: [].into(),
                ..whole
            },
        ),
        (
            "SMART Attribute Data",
            Reading {
                has_failed_test: Some(false),
                ..Reading::default()
            },
        ),
    ] {
        output["smartctl_0019_u"] = json!(format!(
            "Warning! {table} Structure error: invalid SMART checksum."
        ));
        assert_eq!(read(&output), expected, "{table}");
    }
    output["smartctl"]["messages"] =
        json!([{"string": "Warning: This result is based on an Attribute check."}]);
    assert!(matches!(
        answer(&output.to_string()).reading,
        Err(Unread::Failed(_))
    ));
}

#[test]
fn strange_output_gives_no_reading() {
    let exit = |status: u8| json!({"smartctl": {"version": [7, 4], "exit_status": status}});
    for changes in [
        json!({"json_format_version": [2, 0]}),
        json!({"smart_status": null}),
        json!({"smart_status": {"passed": "yes"}}),
        json!({"smart_status": {"passed": false}}),
        json!({"nvme_smart_health_information_log": null}),
        json!({"temperature": {"current": "hot"}}),
        json!({"device": null}),
        exit(2),
        exit(8),
    ] {
        let reading = answer(&changed("7.4-nvme", &changes).to_string()).reading;
        assert!(
            matches!(reading, Err(Unread::Malformed(_) | Unread::Failed(_))),
            "{changes}: {reading:?}"
        );
    }
    // Entries in the log of errors, and a log that cannot be read, are common.
    assert_eq!(problems(&changed("7.4-sata", &exit(64 | 4))), []);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 256, ..ProptestConfig::default() })]

    #[test]
    fn output_that_is_cut_off_is_malformed(name in "7\\.[34]-(sata|nvme-failing)", cut: prop::sample::Index) {
        let text = recorded(&name);
        let cut = cut.index(text.trim_end().len());
        prop_assert!(matches!(answer(&text[..cut]).reading, Err(Unread::Malformed(_))));
    }

    #[test]
    fn no_wrong_letter_makes_a_failing_disk_pass(place: prop::sample::Index, letter in 0_u8..128) {
        let mut bytes = recorded("7.4-nvme-failing").into_bytes();
        *place.get_mut(&mut bytes) = letter;
        let reading = answer(&String::from_utf8(bytes).unwrap()).reading;
        prop_assert!(reading.is_err() || reading.is_ok_and(|reading| !reading.problems.is_empty()));
    }
}
