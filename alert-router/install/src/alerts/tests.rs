use std::fs;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use super::*;

fn lines(text: &str) -> String {
    list::changes(&Source::parse(text).unwrap())
        .unwrap()
        .lines()
        .skip(1)
        .map(str::trim)
        .collect::<Vec<_>>()
        .join("; ")
}

/// The names of the alerting rules in these texts, sorted.
fn alerts_in<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let lines = texts.flat_map(str::lines);
    let mut names: Vec<_> = lines
        .filter_map(|line| line.strip_prefix("  - alert: "))
        .collect();
    names.sort_unstable();
    names
}

#[test]
fn without_settings_the_files_have_the_default_rules_in_three_groups() {
    let example = Source::parse(include_str!("../../../../deploy/debian/alerts.yaml")).unwrap();
    let files = example.rule_files().unwrap();
    assert!(files == rule_files("/no/such/alerts.yaml".as_ref()).unwrap());
    let is_default = |set, name| set != "optional" && (set, name) != ("house", "hosts");
    let shipped =
        || gjallarhorn_release::rule_files().filter(|(set, name, _)| is_default(*set, *name));
    assert_eq!(
        Vec::from_iter(files.iter().map(|file| file.name.clone())),
        Vec::from_iter(shipped().map(|(set, name, _)| super::source::file_name(set, name)))
    );
    let text: String = files.iter().map(|file| file.text.as_str()).collect();
    let alerts = alerts_in([text.as_str()].into_iter());
    assert_eq!(alerts, alerts_in(shipped().map(|(.., text)| text)));
    assert_eq!(
        text.matches("      rules: gjallarhorn\n").count(),
        alerts.len()
    );
    assert_eq!(text.matches("\n- name: ").count(), 3);
    assert_eq!(text.matches("\n  interval: 1m\n").count(), 2);
    assert!(
        text.contains("  # PiTooHot, from rules/source/essential/pi.yaml\n  - alert: PiTooHot\n")
    );

    // `setup` of earlier releases wrote the first two.
    for settings in [
        "house: [hosts]",
        "other_exporters: [hosts]",
        "alerts: {PiThrottled: on, HostMemoryLow: on}",
    ] {
        let same = Source::parse(settings).unwrap().rule_files().unwrap();
        assert!(same == files, "{settings}");
    }
}

#[test]
fn the_plain_rules_have_each_setting_where_it_decides() {
    let plain = |settings: &str, name: &str| {
        let files = Source::parse(settings).unwrap().plain_rule_files().unwrap();
        let (_, text) = files.into_iter().find(|(file, _)| file == name).unwrap();
        text
    };
    let shipped = plain("alerts: {}", "pi.yaml").unwrap();
    assert_eq!(
        shipped.replace("      rules: gjallarhorn\n", ""),
        include_str!("../../../../rules/plain/essential/pi.yaml")
    );
    assert_eq!(plain("alerts: {}", "optional-pi.yaml"), None);
    let settings = "alerts: {PiHot: {threshold: 71, for: 90s, severity: critical}}";
    let hot = plain(settings, "optional-pi.yaml").unwrap();
    assert_eq!(alerts_in([hot.as_str()].into_iter()), ["PiHot"]);
    for part in [
        "> 71\n    for: 90s\n",
        "severity: critical",
        "default_severity: ",
    ] {
        assert!(hot.contains(part), "no `{part}` in {hot}");
    }
    let off = plain("alerts: {PiTooHot: off}", "pi.yaml").unwrap();
    assert!(shipped.contains("PiTooHot") && !off.contains("PiTooHot"));
}

#[test]
fn the_example_works_without_its_comment_signs() {
    let example = include_str!("../../../../deploy/debian/alerts.yaml").lines();
    let settings: String = example
        .skip(1)
        .filter(|line| !line.starts_with("##"))
        .map(|line| format!("{}\n", line.replacen("# ", "", 1)))
        .collect();
    assert!(lines(&settings).contains("ZfsPoolCapacity, pool tank: 95 % full"));
}

#[test]
fn values_are_read_as_people_type_them() {
    for typed in [
        "95",
        "95%",
        "'95 %'",
        "95.0",
        "95 percent",
        "{threshold: 95}",
        "{percent: '95'}",
        "{Threshold: 95%}",
    ] {
        assert_eq!(
            lines(&format!(
                "alerts:\n  ZfsPoolCapacity:\n    pools:\n      tank: {typed}"
            )),
            "ZfsPoolCapacity, pool tank: 95 % full; ZfsPoolCapacity, other pools: default"
        );
    }
    for typed in [
        "off",
        "Off",
        "false",
        "no",
        "disabled",
        "{enabled: no}",
        "{enabled: false, for: 1h}",
    ] {
        assert_eq!(
            lines(&format!("alerts: {{NodeSwapOn: {typed}}}")),
            "NodeSwapOn, all hosts: off"
        );
    }
    assert_eq!(
        lines(
            "alerts: {SmartDiskHot: {hard-disk-celsius: 50 °C, for: 0, severity: Critical}, PiHot: on}"
        ),
        "PiHot, all hosts: on; SmartDiskHot, all hosts: 50 °C for a hard disk, no waiting time, critical"
    );
    assert!(
        lines("alerts: {ZfsScrubOverdue: {pools: {1.10: 60d}}}").contains("pool 1.10: 60 days")
    );
}

#[test]
fn the_rules_for_other_exporters_are_loaded_whatever_their_key_names() {
    let files = |text| Source::parse(text).unwrap().rule_files().unwrap();
    let default = files("alerts: {}");
    assert!(
        default
            .iter()
            .any(|file| file.text.contains("- alert: FluxStuck\n"))
    );
    for text in [
        "house: stores\nOther-Exporters: disks",
        "other_exporters: all",
    ] {
        assert!(files(text) == default, "{text}");
    }
}

#[test]
fn each_mistake_is_named() {
    let mistakes = include_str!("../../../../rules/tests/settings-mistakes.txt").lines();
    for (alerts, words) in mistakes
        .filter(|line| !line.starts_with('#'))
        .map(|line| line.split_once(" => ").unwrap())
    {
        let error = Source::parse(&format!("\nalerts: {{{alerts}}}"))
            .expect_err(alerts)
            .to_string();
        assert!(error.contains(words), "{alerts}: {error}");
    }
    for (text, words) in [
        (
            "ZfsPoolCapacity: 95",
            "alerts.yaml:1: ZfsPoolCapacity belongs below a line `alerts:`",
        ),
        ("alert: {}", "Did you mean `alerts`?"),
        ("house: [host]", "Did you mean `hosts`?"),
        ("other_exporters: [PiHot]", "`other_exporters` lists rule"),
        ("optional: [PiHot]", "write `PiHot: on`"),
        ("alerts:\n  - PiHot: on", "without dashes"),
        ("alerts:\n  PiHot:\n", "a setting of PiHot is empty"),
        (
            "alerts:\n  PiHot: on\n  PiHot: 70",
            "alerts.yaml:3: key given twice: `PiHot`",
        ),
        (
            "alerts:\n  PiHot:\n    for: 1m\n    threshold: 700",
            "alerts.yaml:4: the threshold of PiHot cannot be `700`",
        ),
    ] {
        let error = Source::parse(text).expect_err(text).to_string();
        assert!(error.contains(words), "{text}: {error}");
    }
}

#[test]
fn the_schema_has_the_keys_and_limits_of_each_alert() {
    let schema: serde_json::Value = serde_json::from_str(&schema().unwrap()).unwrap();
    let alerts = &schema["properties"]["alerts"]["properties"];
    let of_host =
        &alerts["ZfsPoolCapacity"]["properties"]["hosts"]["additionalProperties"]["properties"];
    assert_eq!(
        of_host["pools"]["additionalProperties"]["properties"]["threshold"]["maximum"],
        100.0
    );
    assert!(
        of_host["hosts"].is_null()
            && alerts["PiThrottled"]["properties"]["pools"].is_null()
            && alerts["Watchdog"].is_null()
    );
}

#[tokio::test]
async fn a_threshold_above_that_of_the_next_alert_is_pointed_out() {
    let doubts = async |more: &str| {
        let source = Source::parse(&format!(
            "alerts: {{ZfsPoolCapacity: {{pools: {{tank: 97, usb: 95}}}}, {more}}}"
        ))
        .unwrap();
        review::doubts(&source, None)
            .await
            .unwrap()
            .into_iter()
            .map(|remark| remark.text)
            .collect::<String>()
    };
    assert!(doubts("").await.starts_with(
        "ZfsPoolCapacity is at 97 for pool tank, but ZfsPoolFull can still fire from 95 % full"
    ));
    assert_eq!(doubts("ZfsPoolFull: {pools: {tank: 98}}").await, "");
}

#[test]
fn only_our_own_files_are_replaced_and_deleted() {
    let place = tempfile::tempdir().unwrap();
    let (path, file) = (place.path(), |name: &str| RuleFile {
        name: name.into(),
        text: "groups: []\n".into(),
    });
    for name in ["hosts.yaml", "mine.yaml"] {
        fs::write(path.join(name), "mine").unwrap();
    }
    let files = [file("hosts.yaml"), file("house-disks.yaml")];
    assert!(
        folder::write(path, &files, false)
            .unwrap_err()
            .to_string()
            .contains("hosts.yaml was not written by this")
    );
    assert_eq!(fs::read_dir(path).unwrap().count(), 2);
    folder::write(path, &files, true).unwrap();
    assert!(
        folder::write(path, &files[..1], false)
            .unwrap()
            .contains("0 of 1 rule files written, 1 deleted")
    );
    assert!(path.join("mine.yaml").exists() && !path.join("house-disks.yaml").exists());
}

proptest! {
    #![proptest_config(Config { cases: 300, rng_seed: RngSeed::Fixed(32), failure_persistence: None, ..Config::default() })]

    #[test]
    fn a_threshold_is_refused_or_is_the_number_that_was_typed(text in "[-+ ]?[0-9]{0,3}[.,eEx_]?[0-9]{0,2} ?(%|°C|m|k)?") {
        if let Ok(source) = Source::parse(&format!("alerts: {{ZfsPoolCapacity: {{threshold: '{text}'}}}}")) {
            let percent = source.settings.alerts["ZfsPoolCapacity"].values.numbers["percent"];
            prop_assert_eq!(text.trim_matches([' ', '%']).parse::<f64>().ok(), Some(percent));
            prop_assert!((10.0..=100.0).contains(&percent));
        }
    }

    #[test]
    fn any_mixture_of_its_words_is_refused_or_has_a_case_for_the_rest(
        words in prop::collection::vec(prop::sample::select(&[
            "hosts: {", "pools: {", "}", "}", ", ", ", ", "odin: ", "tank: ", "{", "off", "on", "95", "for: 5m", "severity: info",
        ][..]), 0..12)
    ) {
        let open = |word: &&&str| word.ends_with('{');
        let missing = words.iter().filter(open).count().saturating_sub(words.iter().filter(|word| **word == "}").count());
        let text = format!("alerts: {{ZfsPoolCapacity: {{{}{}}}}}", words.concat(), "}".repeat(missing));
        match Source::parse(&text) {
            Ok(source) => prop_assert!(lines(&text).contains("pools: "), "{source:?}"),
            Err(error) => prop_assert!(error.to_string().starts_with("alerts.yaml:1: "), "{error}"),
        }
    }
}

#[test]
fn the_list_calls_the_rules_for_other_exporters_by_their_key() {
    let source = Source::parse("house: disks").unwrap();
    let changes = list::changes(&source).unwrap();
    assert!(
        changes.contains("other_exporters rules: disks"),
        "{changes}"
    );
    let table = list::table(&source, None).unwrap();
    assert!(table.contains(" other_exporters: disks "), "{table}");
}
