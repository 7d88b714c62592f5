use std::fs;
use std::path::Path;

use clap::Parser as _;
use gjallarhorn_service::Timestamp;

use super::*;
use crate::cli::Cli;

const ONE: &str = "allow-from: [192.0.2.1]\n";
const TWO: &str = "allow-from: [192.0.2.1, 192.0.2.2]\n";

/// A service with the file `exporter.yaml` in this folder, on a machine without roles.
fn start(folder: &Path) -> RoleManager {
    let file = folder.join("exporter.yaml").display().to_string();
    let options = Cli::parse_from(["exporter", "--role", "backup", "--config", &file]).options;
    // The state folder does not exist at the first start.
    let paths = Paths::new(folder, Some(&folder.join("state")), None);
    let content = ConfigFile::new(&options, &paths.state).for_start().unwrap();
    let assembly = assembly::assemble_with(&content.settings, &options, &paths).unwrap();
    RoleManager::start(&options, &paths, assembly, content).unwrap()
}

fn write(folder: &Path, text: &str) {
    fs::write(folder.join("exporter.yaml"), text).unwrap();
}

/// How many networks are allowed, and whether the file is refused.
fn state(manager: &RoleManager) -> (usize, bool) {
    let mut page = String::new();
    manager.health.write(Timestamp::now(), &mut page);
    let is_refused = page.contains("gjallarhorn_config_refused 1");
    assert_eq!(lock(&manager.in_force).refusal.is_some(), is_refused);
    assert_eq!(page.contains("mistake="), is_refused);
    (manager.content.settings.allow_from.len(), is_refused)
}

fn after_two_looks(manager: &mut RoleManager) -> (usize, bool) {
    manager.look_at_file();
    manager.look_at_file();
    state(manager)
}

#[test]
fn a_file_is_applied_once_it_is_the_same_at_two_looks() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), ONE);
    let mut manager = start(folder.path());
    for text in ["allow-fr", TWO] {
        write(folder.path(), text);
        manager.look_at_file();
        assert_eq!(state(&manager), (1, false), "{text}");
    }
    manager.look_at_file();
    assert_eq!(state(&manager), (2, false));
}

#[test]
fn a_damaged_file_changes_nothing_until_it_is_restored() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), ONE);
    let mut manager = start(folder.path());
    for text in [
        Some("alow-from: []"),
        Some(""),
        Some("\u{feff}\r\n"),
        Some("---\n# allow-from: []\n"),
        Some("backup:\n  targets: # mine\n"),
        Some("\0\0"),
        None,
    ] {
        match text {
            Some(text) => write(folder.path(), text),
            None => fs::remove_file(folder.path().join("exporter.yaml")).unwrap(),
        }
        assert_eq!(after_two_looks(&mut manager), (1, true), "{text:?}");
        assert_eq!(state(&start(folder.path())), (1, true), "{text:?}");
        write(folder.path(), ONE);
        assert_eq!(after_two_looks(&mut manager), (1, false), "{text:?}");
    }
}

#[test]
fn a_valid_rest_of_the_file_is_refused_if_it_ends_within_a_line() {
    let folder = tempfile::tempdir().unwrap();
    let whole = "allow-from:\n- 192.0.2.1\n- 192.0.2.22\n";
    for (lost_bytes, expected) in [(1, (2, false)), (2, (2, true)), (13, (1, false))] {
        write(folder.path(), whole);
        drop(start(folder.path()));
        write(folder.path(), &whole[..whole.len() - lost_bytes]);
        assert_eq!(state(&start(folder.path())), expected, "{lost_bytes}");
    }
}

#[test]
fn braces_drop_all_settings_and_a_file_without_settings_is_kept_too() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), TWO);
    let mut manager = start(folder.path());
    write(folder.path(), "{}\n");
    assert_eq!(after_two_looks(&mut manager), (0, false));
    for (text, is_refused) in [("", false), ("alow-from: []", true), ("# no\n", false)] {
        write(folder.path(), text);
        assert_eq!(state(&start(folder.path())), (0, is_refused), "{text}");
    }
}

const BACKUP: &str = "backup:\n  targets:\n    photos: {runs: {}}\n";

/// How many backups are watched, and the mistake that the alert names.
fn backups(manager: &RoleManager) -> (usize, Option<String>) {
    let mut page = String::new();
    manager.health.write(Timestamp::now(), &mut page);
    let mistake = page.split("mistake=\"").nth(1);
    let mistake = mistake.and_then(|rest| rest.split('"').next());
    let targets = &manager.content.settings.backup.targets;
    (targets.len(), mistake.map(str::to_owned))
}

/// What becomes of `text` in place of a file with one backup. That must be the same while the
/// service runs, and at a restart.
fn in_place_of_a_backup(text: &str) -> (usize, Option<String>) {
    let [running, restarted] = [false, true].map(|is_restarted| {
        let folder = tempfile::tempdir().unwrap();
        write(folder.path(), BACKUP);
        let mut manager = start(folder.path());

        write(folder.path(), text);
        if is_restarted {
            drop(manager);
            manager = start(folder.path());
        }
        after_two_looks(&mut manager);

        let found = backups(&manager);
        let copy = gjallarhorn_service::bounded::read_text(
            &folder.path().join("state/last-good.yaml"),
            4096,
        );
        assert_eq!(copy.unwrap().ends_with(BACKUP), found.1.is_some(), "{text}");
        found
    });
    assert_eq!(running, restarted, "{text}");
    running
}

#[test]
fn a_valid_file_that_has_lost_its_last_backup_is_refused() {
    for text in [
        ONE,
        "zfs: {}\n",
        // The chart without `backup.config`.
        "backup: {}\n",
        "backup:\n  interval: 1h\n  targets:\n#    photos: {runs: {}}\n",
        "backup: {targets: null}\n",
        "backup: {coverage: {datasets: false, claims: false}}\n",
        "zfs: {} # targets: {}\n",
        // What yq prints for a key that does not exist.
        "null\n",
    ] {
        let refused = (1, Some("no backup left".to_owned()));
        assert_eq!(in_place_of_a_backup(text), refused, "{text}");
    }
}

#[test]
fn braces_drop_the_last_backup_and_a_new_name_is_no_loss() {
    for (text, targets) in [
        ("backup:\n  targets: {}\n", 0),
        ("\u{feff}zfs: {}\r\nBackup: {Targets: { }} # none\r\n", 0),
        ("{}", 0),
        ("# No settings.\n---\n{}\n", 0),
        ("backup: {targets: {pictures: {runs: {}}}}\n", 1),
    ] {
        assert_eq!(in_place_of_a_backup(text), (targets, None), "{text}");
    }
}

#[test]
fn an_unknown_time_zone_is_refused_and_stops_no_start() {
    let wrong = format!("{BACKUP}  timezone: Europe/Berlinn\n");
    let refused = (1, Some("unknown time zone".to_owned()));
    assert_eq!(in_place_of_a_backup(&wrong), refused);

    // 0.6.0 kept such a file if it brought the first backup.
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("exporter.yaml");
    let copy = format!("# The last good {}\n{wrong}", file.display());
    fs::create_dir(folder.path().join("state")).unwrap();
    fs::write(folder.path().join("state/last-good.yaml"), copy).unwrap();
    write(folder.path(), &wrong);
    let mut manager = start(folder.path());
    assert_eq!(backups(&manager), refused);

    write(folder.path(), BACKUP);
    after_two_looks(&mut manager);
    assert_eq!(backups(&manager), (1, None));
}

#[test]
fn a_copy_with_a_removed_key_starts_and_the_file_is_refused() {
    for key in ["old-metric-labels", "old_metric_labels"] {
        let folder = tempfile::tempdir().unwrap();
        let old = format!("{BACKUP}{key}: true\n{ONE}");
        let file = folder.path().join("exporter.yaml");
        let copy = format!("# The last good {}\n{old}", file.display());
        fs::create_dir(folder.path().join("state")).unwrap();
        fs::write(folder.path().join("state/last-good.yaml"), copy).unwrap();
        write(folder.path(), &old);

        // The first start must leave a copy for the second.
        drop(start(folder.path()));
        let mut manager = start(folder.path());
        assert_eq!(backups(&manager), (1, Some(format!("unknown key {key}"))));
        assert_eq!(state(&manager), (1, true));

        write(folder.path(), &format!("{BACKUP}{ONE}"));
        assert_eq!(after_two_looks(&mut manager), (1, false));
    }
}
