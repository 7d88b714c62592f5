//! What the tiles and `status` show of each verdict.

use serde_json::{Value, json};

use super::super::tiles::Series;
use super::super::view::render;
use super::{
    NOW, add_figures, details, formatted, judge, page_of, recorded, tile_in, tiles, view,
    with_figures,
};
use crate::verdicts::Verdict::{Critical, Healthy, Unknown, Warning};
use crate::verdicts::house::house;
use crate::verdicts::{Kind, Verdict};
use gjallarhorn_daemon::control::house::House;

fn assert_tile(page: &str, name: &str, state: &str, words: &str) {
    let tile = tile_in(page, name);
    assert!(tile.starts_with(state) && tile.contains(words), "{tile}");
}

fn on_odin(key: &str, value: &str) -> Value {
    json!({"instance": "odin:19134", key: value})
}

/// Adds a disk of the pool `tank`.
fn add_disk(
    responses: &mut [Vec<Series>],
    list: &str,
    bay: &str,
    (verdict, word): (Verdict, &str),
) {
    let disk = json!({"instance": "odin:19134", "pool": "tank", "vdev": bay, "bay": bay, "name": format!("<{bay}>")});
    add_figures(responses, &[(list, disk, "1")]);
    let labels = on_odin("serial", &format!("<{bay}>"));
    judge(responses, Kind::Disk, &labels, verdict, Some(word));
}

#[test]
fn a_backup_says_the_reason_of_its_worst_item_once() {
    let photos = |item| json!({"instance": "odin:19134", "target": "photos", "item": item});
    let age = ("Age", photos(""), "7200");
    for (verdict, word, figures, state, words) in [
        (
            Warning,
            "LOST",
            vec![("Lost", photos(""), "0")],
            "warning",
            "LOST",
        ),
        (Warning, "FAILED", vec![age.clone()], "warning", "FAILED"),
        (Unknown, "paused", vec![age.clone()], "unknown", "paused"),
        (
            Warning,
            "none yet",
            vec![age, ("NoneYet", photos("weekly"), "0")],
            "warning",
            "weekly: none yet",
        ),
    ] {
        let mut responses = recorded(&[]);
        judge(
            &mut responses,
            Kind::Backup,
            &photos("weekly"),
            verdict,
            Some(word),
        );
        let page = with_figures(responses, &figures);
        assert_tile(&page, "photos", state, &format!(">{words}<"));
        let (_, tiles) = page.split_once("<div class=\"house\">").unwrap();
        assert_eq!(tiles.matches(word).count(), 1, "{page}");
    }
}

#[test]
fn a_pool_has_the_words_of_zfs_its_forecast_and_a_mark_for_each_disk() {
    let tank = on_odin("pool", "tank");
    let mut responses = recorded(&[]);
    judge(&mut responses, Kind::Pool, &tank, Warning, Some("DEGRADED"));
    add_disk(&mut responses, "spare", "1", (Healthy, "ok"));
    add_disk(&mut responses, "spare", "3", (Warning, "failing"));
    add_disk(&mut responses, "in use", "10", (Warning, "gone"));
    add_disk(&mut responses, "in use", "2", (Unknown, "resilvering"));
    let state = json!({"instance": "odin:19134", "pool": "tank", "state": "degraded"});
    let figures = [
        ("Size", tank.clone(), "24e12"),
        ("FullIn", tank, "12"),
        ("PoolState", state, "1"),
    ];

    add_disk(&mut responses, "taken", "2", (Unknown, "resilvering"));
    add_figures(&mut responses, &figures);
    let page = page_of(&responses, None);
    let id = tile_in(&page, "tank").split("?tile=").nth(1).unwrap();
    let sheet = page_of(&responses, id.split('"').next());
    assert!(sheet.contains(">resilvering, spare<"), "{sheet}");
    for words in [
        ">DEGRADED, can lose 2 disks, 1 spare<",
        ">61% of 22 TiB<",
        ">full in 12 days<",
        ">bay 10: gone<",
        r#"<i class="unsure">2</i><i class="lost">10</i><i class="waits">1</i><i class="fails">3</i>"#,
    ] {
        assert_tile(&page, "tank", "warning", words);
    }
}

#[test]
fn a_pool_without_data_says_since_when_and_how_it_was_last_seen() {
    let fault = |further: (&str, &str)| json!({"alertname": "ZfsPoolDegraded", "severity": "warning", "instance": "odin:19134", "pool": "usb", further.0: further.1});
    let mut responses = recorded(&[fault(("alert_state", "no_data")), fault(("alert_id", "a"))]);
    responses[1][1].value.1 = (NOW.secs() - 600).to_string();
    let state = json!({"instance": "odin:19134", "pool": "usb", "state": "degraded"});
    let page = with_figures(
        responses,
        &[
            ("LastState", state, "1"),
            ("FullIn", on_odin("pool", "usb"), "3"),
        ],
    );

    let since = format!(">no data since {}<", formatted(NOW.0 - 600_000, "%H:%M"));
    assert_tile(&page, "usb", "unknown", &since);
    assert_tile(&page, "usb", "unknown", ">last seen DEGRADED<");
    assert!(!page.contains("full in"), "{page}");
}

#[test]
fn the_partitions_of_a_disk_in_a_usb_enclosure_have_one_mark() {
    let smart = json!({"instance": "odin:19134", "serial": "F6RW", "device": "sdb"});
    let mut responses = recorded(&[]);
    judge(
        &mut responses,
        Kind::Disk,
        &on_odin("serial", "F6RW"),
        Warning,
        Some("hot"),
    );
    let mut figures = vec![("smart", smart, "1")];
    for vdev in ["a1", "a2"] {
        let place = json!({
            "instance": "odin:19134", "pool": "tank", "vdev": vdev, "bay": "5", "name": "bay 5, serial …F6RW",
            "serial": "BRIDGE", "device": "sdb", "slot": "pci-0-usb-0:1",
        });
        figures.push(("in use", place, "1"));
    }
    let page = with_figures(responses, &figures);
    assert!(
        page.contains("\"marks\"><i class=\"warns\">5</i></span>"),
        "{page}"
    );
}

#[test]
fn a_degraded_pool_names_the_disk_that_is_gone_and_not_the_one_that_fails() {
    let degraded = json!({
        "alertname": "ZfsPoolDegraded", "alertstate": "firing", "severity": "warning", "instance": "odin:19134", "pool": "tank",
    });
    let mut responses = recorded(&[degraded]);
    add_disk(&mut responses, "in use", "1", (Warning, "failing"));
    add_disk(&mut responses, "in use", "2", (Warning, "gone"));
    assert_tile(
        &page_of(&responses, None),
        "tank",
        "warning",
        ">lost bay 2<",
    );
}

#[test]
fn a_host_keeps_its_numbers_beside_its_reason() {
    let pi = json!({"instance": "pi-2:19134"});
    let mut responses = recorded(&[]);
    judge(&mut responses, Kind::Host, &pi, Warning, Some("partly up"));
    let numbers = [("disk", "0.452"), ("load", "1.26"), ("network", "2600000")];
    let page = with_figures(
        responses,
        &numbers.map(|(name, value)| (name, pi.clone(), value)),
    );
    for words in [">partly up<", ">45%<", ">52<", "load 1.3", "network 3 MB/s"] {
        assert_tile(&page, "pi-2", "warning", words);
    }
    assert_tile(&page, "pi-1", "unknown", ">no data<");
}

#[test]
fn the_coverage_counts_the_copies_and_the_house_lists_the_largest_data_without_one_first() {
    let mut responses = recorded(&[]);
    judge(
        &mut responses,
        Kind::Coverage,
        &on_odin("job", ""),
        Unknown,
        Some("list unreadable"),
    );
    assert_tile(
        &page_of(&responses, None),
        "coverage",
        "unknown",
        "\"value\">list unreadable<",
    );

    let data = |name| json!({"instance": "odin:19134", "data": name, "state": "none"});
    let figures = [
        ("Volumes", on_odin("state", "covered"), "1"),
        ("Volumes", on_odin("state", "none"), "2"),
        ("Volumes", on_odin("state", "scratch"), "7"),
        ("Uncovered", data("home/<b>"), "-1"),
        ("Uncovered", data("tank/vms"), "5"),
        ("read back", data("tank/vms"), "0"),
        ("read back", data("home/<b>"), "0"),
        ("read back", data("home/db"), "1"),
    ];
    add_figures(&mut responses, &figures);
    let page = page_of(&responses, None);
    for words in [
        "1 of 3 volumes have a copy",
        "1 of 3 read back",
        "not home/&#60;b&#62; and 1 more",
    ] {
        assert_tile(&page, "coverage", "unknown", words);
    }

    let house = house(&tiles(&responses), &details(&responses), None);
    let listed = Vec::from_iter(
        house
            .uncopied
            .iter()
            .flatten()
            .map(|one| (&*one.name, one.bytes)),
    );
    assert_eq!(listed, [("tank/vms", Some(5.0)), ("home/<b>", None)]);
}

#[test]
fn the_title_counts_power_and_internet_and_the_innermost_fault_is_named() {
    let ups = |verdict, word| (Kind::Ups, json!({"ups": "rack"}), verdict, word);
    let site = |verdict, word| (Kind::Website, json!({"target": "a"}), verdict, word);
    let layer = |name, verdict, word| (Kind::Network, json!({"layer": name}), verdict, word);
    let outage = vec![
        site(Warning, "down"),
        layer("dns", Warning, "down"),
        layer("internet", Warning, "down"),
    ];
    for (subjects, name, state, words) in [
        (vec![ups(Healthy, "mains")], "power", "ok", ""),
        (
            vec![ups(Critical, "power cut")],
            "power",
            "critical",
            "power cut",
        ),
        (
            vec![site(Unknown, "login only")],
            "websites",
            "unknown",
            "a: login only",
        ),
        (
            vec![layer("gateway", Healthy, "ignores pings")],
            "network",
            "ok",
            "",
        ),
        (outage, "internet", "warning", "internet: down"),
    ] {
        let mut responses = recorded(&[]);
        for (kind, labels, verdict, word) in subjects {
            judge(&mut responses, kind, &labels, verdict, Some(word));
        }
        let details = details(&responses);
        for (details, state, words) in [
            (&details, state, words),
            (&details.unknown(), "unknown", ""),
        ] {
            let page = render(
                view(Vec::new(), Vec::new()),
                details,
                &Default::default(),
                None,
            );
            assert_tile(&page, name, state, words);
            assert!(page.contains(&format!("<h1 class=\"{state}\"")), "{page}");
        }
    }
}

#[test]
fn the_sheet_of_a_large_pool_is_small_and_has_its_failing_disk() {
    let mut responses = recorded(&[]);
    for bay in 0..200 {
        let verdict = if bay == 190 {
            (Warning, "failing")
        } else {
            (Healthy, "ok")
        };
        add_disk(&mut responses, "in use", &bay.to_string(), verdict);
    }
    let page = page_of(&responses, None);
    let id = tile_in(&page, "tank").split("?tile=").nth(1).unwrap();
    let opened = page_of(&responses, id.split('"').next());
    assert!(opened.len() < page.len() + 15_000, "{opened}");
    assert!(
        opened.contains("&#60;190&#62;</span></th><td>failing<") && opened.contains("and 140 more")
    );
}

#[test]
fn without_a_host_or_prometheus_the_disks_stay_and_the_copies_are_not_known() {
    let failing = |(name, value): (&str, &str)| json!({"alertname": "SmartDiskFailing", "severity": "warning", "instance": "odin:19134", "serial": "A", name: value});
    let mut responses =
        recorded(&[("alertstate", "firing"), ("alert_state", "no_data")].map(failing));
    add_figures(&mut responses, &[("away", on_odin("serial", "A"), "1")]);
    judge(
        &mut responses,
        Kind::Coverage,
        &on_odin("job", ""),
        Unknown,
        None,
    );

    let (tiles, details) = (tiles(&responses), details(&responses));
    for (details, alerts) in [(details.unknown(), 0), (details, 1)] {
        let house = house(&tiles, &details, None);
        let disks = house.subjects.iter().filter(|one| one.kind == Kind::Disk);
        let disks = Vec::from_iter(disks.map(|one| (one.verdict, one.alerts.len())));
        assert_eq!(
            (disks, json!(house.uncopied)),
            (vec![(Unknown, alerts)], Value::Null)
        );
    }

    let mut responses = recorded(&[]);
    judge(
        &mut responses,
        Kind::Coverage,
        &on_odin("job", ""),
        Healthy,
        None,
    );
    assert_eq!(json!(house_of(&responses).uncopied), json!([]));
}

fn house_of(responses: &[Vec<Series>]) -> House {
    house(&tiles(responses), &details(responses), None)
}

#[test]
fn a_subject_without_a_finding_has_the_reason_of_its_tile() {
    let hot = json!({"alertname": "PiHot", "alertstate": "pending", "severity": "warning", "instance": "pi-2"});
    let house = house_of(&recorded(&[hot]));
    assert_eq!(house.subjects[0].reason, "hot, no alert yet");
}

#[test]
fn a_host_with_numbers_says_that_its_alert_awaits_proof() {
    let fault = |(name, value): (&str, &str)| json!({"alertname": "ExporterDown", "severity": "critical", "instance": "pi-2", name: value});
    let mut responses = recorded(&[("alert_state", "no_data"), ("alert_id", "a")].map(fault));
    responses[1][1].value.1 = (NOW.secs() - 60).to_string();
    assert_tile(
        &page_of(&responses, None),
        "pi-2",
        "unknown",
        ">awaits proof<",
    );
}
