//! When a newer job takes the place of an older one, and which folders an item holds.

use super::jobs::Watched;
use super::*;
use crate::model::{Held, Storage};

const PHOTOS: &str = "odin:/srv/photos";

/// A job for 100 MB of photos that ended ten days ago.
fn with_photos() -> Watched {
    let watched = Watched::new();
    watched.nightly(10..13, &json!({"paths": ["/srv/photos"]}));
    watched
}

fn id(name: &str) -> &str {
    name.trim_start_matches("snapshots/")
}

#[test]
fn a_job_is_replaced_only_by_one_that_is_known_to_hold_its_data() {
    for (newer, is_replaced) in [
        (json!({"size": 600_000_000, "added": 500_000_000}), true),
        (json!({"paths": ["/etc", "/srv/photos"], "summary": null}), true),
        (json!({"size": 600_000_000, "added": 500_000_000, "excludes": ["*.tmp"]}), true),
        (json!({"size": 600_000_000, "added": 500_000_000, "excludes": ["/srv/photos"]}), false),
        (json!({"size": 600_000_000, "added": 500_000_000, "hostname": "pi"}), false),
        // With `--one-file-system` or `--exclude-file`: all that it has is new.
        (json!({"size": 500_000_000, "added": 500_000_000}), false),
        (json!({"size": 50_000_000}), false),
        (json!({"size": 0}), false),
        (json!({"summary": null}), false),
        (json!({"paths": ["/srv/photos/2026"]}), false),
    ] {
        let mut watched = with_photos();
        watched.add(1, &newer);
        assert_eq!(watched.read("").replaced.contains(PHOTOS), is_replaced, "{newer}");
        assert_eq!(watched.overdue().contains(&PHOTOS), !is_replaced, "{newer}");
    }
}

#[test]
fn the_data_of_another_old_job_is_not_taken_for_that_of_this_one() {
    let mut watched = with_photos();
    watched.nightly(10..13, &json!({"paths": ["/srv/music"]}));
    watched.add(48, &json!({"size": 600_000_000, "added": 500_000_000}));
    watched.add(1, &json!({"paths": ["/etc", "/srv"], "size": 600_000_000}));
    assert_eq!(names(&watched.read("")), ["odin:/etc,/srv", "odin:/srv/music", PHOTOS]);
    assert!(watched.read("").notes[1].starts_with("odin:/srv/photos is not in the newer backups of odin:/srv,"));
}

#[test]
fn a_running_job_that_takes_the_data_over_replaces_the_old_one() {
    for (added, is_replaced) in [(0, true), (100_000_000, false)] {
        let mut watched = with_photos();
        let before = watched.add(300, &json!({"size": 500_000_000, "added": 500_000_000}));
        watched.add(1, &json!({"size": 600_000_000, "added": added, "parent": id(&before)}));
        assert_eq!(watched.read("").replaced.contains(PHOTOS), is_replaced);
    }
}

#[test]
fn what_was_found_stays_when_the_snapshot_that_showed_it_is_removed() {
    for (added, overdue) in [(500_000_000, &[][..]), (600_000_000, &[PHOTOS])] {
        let mut watched = with_photos();
        let first = watched.add(200, &json!({"size": 600_000_000, "added": added}));
        watched.add(1, &json!({"size": 600_000_000, "parent": id(&first)}));
        watched.read("");
        watched.memory.remove(&first);
        watched.read("");
        assert_eq!(watched.overdue(), overdue);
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
    let contents = watched.read("group-by: host").items.remove("odin").unwrap().contents;
    let shown = contents.iter().map(|content| {
        let Held::Folders(folders) = &content.held else { panic!("folders") };
        assert_eq!((folders.host.as_str(), &content.storage), ("odin", &Storage::Folder("/srv/restic".into())));
        let hours = at(NOW).duration_since(content.time).as_hours();
        format!("{} -{} {hours} {}", folders.paths.join(","), folders.excludes.patterns.join(","), content.is_current)
    });
    assert_eq!(
        shown.collect::<Vec<_>>(),
        ["/srv -photos 2 true", "/home - 5 true", "/srv - 50 false", "/opt - 500 false"]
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
