//! Backups, disks, power and internet are green only if they were seen healthy.

use serde_json::{Value, json};

use super::super::tiles::details;
use super::super::view::render;
use super::{add_figures, page_of, recorded, tile_in, view, with_counts, with_figures};

fn assert_tile(page: &str, name: &str, state: &str, words: &str) {
    let tile = tile_in(page, name);
    assert!(tile.starts_with(state) && tile.contains(words), "{tile}");
}

#[test]
fn a_backup_without_a_good_one_is_not_green() {
    let photos = |item| json!({"instance": "odin:19134", "target": "photos", "item": item});
    let age = ("Age", photos(""), "7200");
    for (figures, state, words) in [
        (vec![age.clone()], "ok", ">2 h ago<"),
        (vec![("NoneYet", photos(""), "0")], "warning", ">none yet<"),
        (vec![("Lost", photos(""), "0")], "warning", ">LOST<"),
        (
            vec![("NotKnown", photos(""), "1")],
            "unknown",
            ">not known<",
        ),
        (vec![("Paused", photos(""), "1")], "unknown", ">paused<"),
        (
            vec![age, ("NoneYet", photos("weekly"), "0")],
            "warning",
            ">weekly: none yet<",
        ),
    ] {
        let page = with_figures(recorded(&[]), &figures);
        assert_tile(&page, "photos", state, words);
    }
}

#[test]
fn an_unreadable_list_is_no_empty_one() {
    let counts = [("claims|datasets", "1")];
    let (_, page) = with_counts("coverage", &counts, &[]).unwrap();
    assert!(!page.contains("0 of 0"), "{page}");
}

/// A disk in bay 5 with two partitions, in a USB enclosure that has a serial number of its own.
fn usb_disk() -> Vec<(&'static str, Value, &'static str)> {
    let smart = json!({"instance": "odin:19134", "serial": "F6RW", "device": "sdb"});
    let mut figures = vec![("smart", smart, "1")];
    for vdev in ["a1", "a2"] {
        let place = json!({
            "instance": "odin:19134", "pool": "tank", "vdev": vdev, "bay": "5", "name": "bay 5, serial …F6RW",
            "serial": "BRIDGE", "device": "sdb", "slot": "pci-0-usb-0:1",
        });
        let state = json!({"instance": "odin:19134", "pool": "tank", "vdev": vdev});
        figures.extend([("in use", place, "1"), ("online", state, "1")]);
    }
    figures
}

#[test]
fn a_disk_has_one_mark_for_what_zfs_and_smart_say() {
    for (host, sign, state, mark, words) in [
        ("odin", "passed", "ok", "works", ""),
        (
            "odin",
            "bad sectors",
            "warning",
            "warns",
            "bay 5: bad sectors",
        ),
        ("odin", "failing", "warning", "fails", "bay 5: failing"),
        ("odin", "no data", "unknown", "unsure", "bay 5: no data"),
        ("odin", "no SMART", "ok", "unsure", ""),
        ("thor", "failing", "ok", "unsure", ""),
    ] {
        let mut figures = usb_disk();
        figures.push((sign, json!({"instance": host, "serial": "F6RW"}), "1"));
        let page = with_figures(recorded(&[]), &figures);
        assert_tile(&page, "tank", state, words);
        let only_mark = format!("\"marks\"><i class=\"{mark}\">5</i></span>");
        assert_tile(&page, "tank", state, &only_mark);
    }
}

#[test]
fn a_degraded_pool_names_the_disk_that_is_gone_and_not_the_one_that_fails() {
    let degraded = json!({
        "alertname": "ZfsPoolDegraded", "alertstate": "firing", "severity": "warning", "instance": "odin:19134", "pool": "tank",
    });
    let mut figures = Vec::new();
    for (bay, sign) in [("1", "failing"), ("2", "gone")] {
        let disk = json!({"instance": "odin:19134", "pool": "tank", "vdev": bay, "bay": bay});
        figures.extend(["in use", sign].map(|name| (name, disk.clone(), "1")));
    }
    let page = with_figures(recorded(&[degraded]), &figures);
    assert_tile(&page, "tank", "warning", ">lost bay 2<");
}

#[test]
fn a_new_disk_does_not_get_the_alert_of_the_old_one() {
    for (serial, mark) in [("F6RW", "fails"), ("OLD", "unsure")] {
        let failing = json!({
            "alertname": "SmartDiskFailing", "alertstate": "firing", "severity": "warning", "instance": "odin:19134",
            "pool": "tank", "vdev": "a1", "serial": serial,
        });
        let page = with_figures(recorded(&[failing]), &usb_disk());
        assert_tile(&page, "tank", "warning", &format!("<i class=\"{mark}\">"));
    }
}

#[test]
fn a_disk_outside_a_pool_colours_its_host() {
    let disk = json!({"instance": "pi-2", "serial": "K7PZ", "name": "serial …K7PZ"});
    for (sign, state, words) in [
        ("passed", "ok", ""),
        ("no SMART", "ok", ""),
        ("celsius", "unknown", "disk (serial …K7PZ): no data"),
        ("failing", "warning", "disk (serial …K7PZ): failing"),
    ] {
        let figures = ["smart", sign].map(|name| (name, disk.clone(), "0"));
        assert_tile(&with_figures(recorded(&[]), &figures), "pi-2", state, words);
    }
}

#[test]
fn a_host_whose_timer_for_smart_has_stopped_is_not_green() {
    let stopped = [("SMART", json!({"instance": "pi-2"}), "NaN")];
    let page = with_figures(recorded(&[]), &stopped);
    assert_tile(&page, "pi-2", "unknown", "SMART unknown");
}

#[test]
fn a_spare_that_fails_is_not_counted() {
    let mut figures = Vec::new();
    for (bay, sign) in [("8", "online"), ("9", "failing")] {
        let disk = json!({"instance": "odin:19134", "pool": "tank", "vdev": bay, "bay": bay});
        figures.extend(["spare", sign].map(|name| (name, disk.clone(), "1")));
    }
    let page = with_figures(recorded(&[]), &figures);
    assert_tile(&page, "tank", "warning", ", 1 spare<");
}

#[test]
fn several_disks_without_data_are_counted() {
    let disk = |bay| json!({"instance": "odin:19134", "pool": "tank", "vdev": bay, "bay": bay});
    let figures = ["1", "2"].map(|bay| ("in use", disk(bay), "1"));
    let page = with_figures(recorded(&[]), &figures);
    assert_tile(&page, "tank", "unknown", "2 disks: no data");
}

#[test]
fn the_title_counts_power_and_internet() {
    let ups = |value| ("on battery", json!({"ups": "rack"}), value);
    let probe = |layer, value| ("answers", json!({"layer": layer, "target": "a"}), value);
    for (figures, name, state, words) in [
        (vec![ups("0")], "power", "ok", ""),
        (vec![ups("1")], "power", "warning", "power cut"),
        (vec![ups("NaN")], "power", "unknown", "no data"),
        (
            vec![ups("0"), ("is off", json!({"ups": "rack"}), "1")],
            "power",
            "warning",
            "switched off",
        ),
        (
            vec![ups("0"), ("is bypassed", json!({"ups": "rack"}), "1")],
            "power",
            "warning",
            "on bypass",
        ),
        (
            vec![ups("0"), ("is overloaded", json!({"ups": "rack"}), "1")],
            "power",
            "warning",
            "overloaded",
        ),
        (
            vec![probe("web", "-1")],
            "websites",
            "unknown",
            "a: login only",
        ),
        (
            vec![probe("web", "-1"), probe("tcp", "1")],
            "services",
            "unknown",
            "1 of 2 up",
        ),
        (vec![probe("tcp", "0")], "services", "warning", "a is down"),
        (vec![probe("web", "1")], "websites", "ok", "1 of 1 up"),
        (vec![probe("web", "0")], "websites", "warning", "a is down"),
        (
            vec![probe("internet", "NaN")],
            "internet",
            "unknown",
            "no data",
        ),
        (
            vec![probe("gateway", "0"), probe("internet", "1")],
            "internet",
            "ok",
            "",
        ),
    ] {
        let mut responses = recorded(&[]);
        add_figures(&mut responses, &figures);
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
            assert_tile(&page.replace('\u{a0}', " "), name, state, words);
            assert!(page.contains(&format!("<h1 class=\"{state}\"")), "{page}");
        }
    }
}

#[test]
fn the_sheet_of_a_large_pool_is_small_and_has_its_failing_disk() {
    let mut responses = recorded(&[]);
    for bay in 0..200 {
        let bay = bay.to_string();
        let disk = json!({"instance": "odin", "pool": "tank", "vdev": bay, "bay": bay, "name": format!("<{bay}>")});
        let sign = if bay == "190" { "failing" } else { "online" };
        let figures = ["in use", sign].map(|name| (name, disk.clone(), "1"));
        add_figures(&mut responses, &figures);
    }
    let page = page_of(&responses, None);
    let id = tile_in(&page, "tank").split("?tile=").nth(1).unwrap();
    let opened = page_of(&responses, id.split('"').next());
    assert!(opened.len() < page.len() + 15_000, "{opened}");
    assert!(
        opened.contains("&#60;190&#62;</span></th><td>failing<") && opened.contains("and 140 more")
    );
}
