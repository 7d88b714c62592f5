//! Which datasets a backup of folders holds.

use super::*;

const RESTIC: &str = "targets: {r: {restic: {repository: /usb/restic}}}";
const COVERED: (State, Reason) = (State::Covered, Reason::Nothing);
const NONE: (State, Reason) = (State::None, Reason::NotIncluded);
const MOUNT: (State, Reason) = (State::Unknown, Reason::Mount);
const PART: (State, Reason) = (State::Unknown, Reason::Part);

fn usb() -> Storage {
    Storage::Folder("/usb/restic".to_owned())
}

#[test]
fn without_reading_back_only_a_dataset_that_a_path_names_is_covered() {
    let datasets = vec![
        dataset("tank", 2),
        dataset("tank/mail", 5),
        dataset("tank/photos", 100),
        dataset("tank2", 1),
    ];
    for (path, gibibytes, expected) in [
        ("/tank", 107, [COVERED, MOUNT, MOUNT, NONE]),
        ("/tank/mail/", 5, [NONE, COVERED, NONE, NONE]),
        ("/tank/photos", 5, [NONE, NONE, PART, NONE]),
        ("/tank/photos/2026", 20, [NONE, NONE, PART, NONE]),
    ] {
        let house = House::new(RESTIC, None, datasets.clone());
        let (host, paths, size) = (
            "odin".to_owned(),
            vec![path.to_owned()],
            Some(gibibytes * GIB),
        );
        house.read(
            "r",
            [item(
                &usb(),
                [Held::Folders(Folders {
                    host,
                    paths,
                    size,
                    ..Folders::default()
                })],
            )],
        );
        assert_eq!(
            ["tank", "tank/mail", "tank/photos", "tank2"].map(|name| house.verdict(name)),
            expected,
            "{path}"
        );
    }
}

#[test]
fn the_same_path_on_another_host_is_other_data() {
    let storage = "/var/snap/microk8s/common/default-storage";
    let on = |name, node| claim(name, node, Volume::HostPath(format!("{storage}/one")));
    let claims = vec![
        on("a/here", "odin"),
        on("a/there", "pi-2"),
        Claim {
            node: None,
            ..on("a/anywhere", "")
        },
    ];
    let house = House::new(RESTIC, Some(claims), Vec::new());
    let verdicts = |host: &str, path: &str| {
        let folders = Folders {
            host: host.to_owned(),
            paths: vec![path.to_owned()],
            ..Folders::default()
        };
        house.read("r", [item(&Storage::Cloud, [Held::Folders(folders)])]);
        lock(&house.coverage.known).memory.clear();
        ["a/here", "a/there", "a/anywhere"].map(|name| house.verdict(name).0)
    };
    assert_eq!(
        verdicts("odin", "/var"),
        [State::Covered, State::None, State::Unknown]
    );
    assert_eq!(
        verdicts("pi-2", storage),
        [State::None, State::Covered, State::Unknown]
    );
    assert_eq!(
        verdicts("pi-2", "/var"),
        [State::None, State::Unknown, State::Unknown]
    );
}

fn with_datasets_created_at(times: &[i64]) -> House {
    let created = |(number, time): (usize, &i64)| Dataset {
        created: at(*time),
        ..dataset(&format!("tank/{number}"), 1)
    };
    let datasets = times.iter().enumerate().map(created).collect();
    let house = House::new(RESTIC, None, datasets);
    house.read("r", [item(&usb(), [of_folders(&["/tank/0"], &[], None)])]);
    house
}

#[test]
fn new_data_waits_for_the_next_backup_and_no_longer() {
    let house = with_datasets_created_at(&[NIGHT + 1, NIGHT + 8 * HOUR]);
    let states = |now| ["tank/0", "tank/1"].map(|name| house.row(name, now).state);
    assert_eq!(states(NOW), [State::New; 2]);
    assert_eq!(states(NOW + 24 * HOUR), [State::None; 2]);
}

#[test]
fn new_data_is_named_with_other_data_and_waits_once_that_was_named() {
    let mut house = with_datasets_created_at(&[NIGHT + 1, NIGHT - 1]);
    assert_eq!(house.verdict("tank/0").0, State::None);

    house.restart(RESTIC);
    house.read("r", [item(&usb(), [of_folders(&["/tank/0"], &[], None)])]);
    house.datasets.push(Dataset {
        created: at(NOW),
        ..dataset("tank/later", 1)
    });
    let states = ["tank/0", "tank/1", "tank/later"].map(|name| house.verdict(name).0);
    assert_eq!(states, [State::None, State::None, State::New]);
}
