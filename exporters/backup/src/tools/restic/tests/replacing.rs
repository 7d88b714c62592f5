//! When a newer job takes the place of an older one, and which folders an item holds.

use super::jobs::Watched;
use super::*;
use crate::model::{Held, Storage};

const PHOTOS: &str = "odin:/srv/photos";

/// A job for 100 MB of photos that ended ten days ago.
fn with_photos() -> Watched {
    let watched = Watched::new();
    watched.nightly(
        10..13,
        &json!({"paths": ["/srv/photos"], "tree": watched.memory.tree(&["srv/photos/cat"])}),
    );
    watched
}

#[test]
fn a_job_is_replaced_only_by_one_that_is_known_to_hold_its_data() {
    for (mut newer, file, is_replaced) in [
        (json!({}), "srv/photos/cat", true),
        (json!({"summary": null}), "srv/photos/cat", true),
        (
            json!({"paths": ["/etc", "/srv/photos"]}),
            "srv/photos/cat",
            true,
        ),
        (
            json!({"paths": ["/etc", "/srv/photos"]}),
            "etc/fstab",
            false,
        ),
        (json!({"hostname": "pi"}), "srv/photos/cat", false),
        (json!({}), "srv/film", false),
        (json!({}), "srv/photos/.nobackup", false),
        (json!({"size": 40_000_000}), "srv/photos/cat", false),
        (
            json!({"paths": ["/srv/photos/2026"]}),
            "srv/photos/2026/cat",
            false,
        ),
    ] {
        let mut watched = with_photos();
        newer["tree"] = json!(watched.memory.tree(&[file]));
        watched.add(1, &newer);
        assert_eq!(
            watched.read("").replaced.contains(PHOTOS),
            is_replaced,
            "{newer} {file}"
        );
        assert_eq!(
            watched.overdue().contains(&PHOTOS),
            !is_replaced,
            "{newer} {file}"
        );
    }
}

#[test]
fn what_was_found_stays_when_the_folder_is_deleted_or_cannot_be_read() {
    for (file, overdue) in [("srv/photos/cat", &[][..]), ("srv/film", &[PHOTOS])] {
        let mut watched = with_photos();
        watched.add(20, &json!({"tree": watched.memory.tree(&[file])}));
        watched.read("");
        watched.add(1, &json!({"tree": watched.memory.tree(&["srv/film"])}));
        for keys in ["", "read-back-per-day: 0"] {
            watched.read(keys);
            assert_eq!(watched.overdue(), overdue);
        }
    }
}

#[test]
fn one_of_two_paths_that_becomes_empty_is_a_missing_part() {
    for keys in ["", "group-by: host"] {
        let mut watched = Watched::new();
        let (both, one) = (&["etc/fstab", "srv/film"][..], &["etc/fstab"][..]);
        for (hours, files, missing) in [
            (4, both, &[][..]),
            (3, one, &["/srv"]),
            (2, one, &["/srv"]),
            (1, both, &[]),
        ] {
            watched.add(
                hours,
                &json!({"paths": ["/etc", "/never", "/srv"], "tree": watched.memory.tree(files)}),
            );
            watched.read(keys);
            assert_eq!(watched.missing(), missing, "{keys} {hours}");
        }
    }
}

#[test]
fn a_dump_from_a_pipe_is_in_no_folder() {
    let mut watched = Watched::new();
    watched.add(240, &json!({"paths": ["/stdin"], "size": 1000}));
    watched.add(1, &json!({"paths": ["/"]}));
    assert_eq!(watched.read("").items["odin:/stdin"].contents, []);
    assert_eq!(watched.overdue(), ["odin:/stdin"]);
}

#[test]
fn the_contents_are_the_newest_folders_of_each_job_and_what_older_snapshots_had() {
    let mut watched = Watched::new();
    watched.nightly(2..5, &json!({}));
    watched.nightly(0..2, &json!({"excludes": ["photos"]}));
    watched.add(1, &json!({"size": 0}));
    watched.add(5, &json!({"paths": ["/home", "relative"]}));
    watched.add(500, &json!({"paths": ["/opt"]}));
    let contents = watched
        .read("group-by: host")
        .items
        .remove("odin")
        .unwrap()
        .contents;
    let shown = contents.iter().map(|content| {
        let Held::Folders(folders) = &content.held else {
            panic!("folders")
        };
        assert_eq!(
            (folders.host.as_str(), &content.storage),
            ("odin", &Storage::Folder("/srv/restic".into()))
        );
        let hours = at(NOW).duration_since(content.time).as_hours();
        format!(
            "{} -{} {hours} {}",
            folders.paths.join(","),
            folders.excludes.patterns.join(","),
            content.is_current
        )
    });
    assert_eq!(
        shown.collect::<Vec<_>>(),
        [
            "/srv -photos 2 true",
            "/home - 5 true",
            "/srv - 50 false",
            "/opt - 500 false"
        ]
    );
}

#[test]
fn a_job_that_stores_nothing_is_replaced_only_when_it_has_ended() {
    for (days, is_replaced) in [(0..3, false), (5..8, true)] {
        let mut watched = Watched::new();
        watched.nightly(days, &json!({"paths": ["/srv/photos"], "size": 0}));
        watched.add(1, &json!({}));
        assert_eq!(watched.read("").replaced.contains(PHOTOS), is_replaced);
    }
}
