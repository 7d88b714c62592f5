//! Data that loses its copy, over restarts and while a target is away.

use super::*;

const VELERO: &str = "targets: {t: {velero: {}}}";

fn covered() -> House {
    let claims = ["home/db", "home/never"].map(|name| claim(name, "odin", Volume::Other));
    let house = House::new(VELERO, Some(claims.into()), Vec::new());
    assert_eq!(
        house.verdict("home/never"),
        (State::Unknown, Reason::Unreadable)
    );
    house.read("t", [item(&Storage::Cloud, [of_claim("home/db")])]);
    assert_eq!(
        [house.verdict("home/db").0, house.verdict("home/never").0],
        [State::Covered, State::None]
    );
    house
}

#[test]
fn a_copy_of_a_target_that_is_away_counts_until_its_deadline() {
    let mut house = covered();
    house.restart(VELERO);
    assert_eq!(
        [house.verdict("home/db").0, house.verdict("home/never").0],
        [State::Covered, State::None]
    );
    assert_eq!(house.row("home/db", NOW + 24 * HOUR).state, State::Late);
}

#[test]
fn data_that_drops_out_stays_dropped_after_its_backups_have_expired() {
    let mut older = item(&Storage::Cloud, [of_claim("home/db")]);
    older.contents[0].is_current = false;
    let by_hand = Item {
        is_extra: true,
        ..item(&Storage::Cloud, [of_claim("home/db")])
    };
    for first in [older, by_hand] {
        let mut house = covered();
        house.read("t", [first]);
        let row = house.row("home/db", NOW + 24 * HOUR);
        assert_eq!(
            (
                row.state,
                row.target.as_deref(),
                row.copy.map(|copy| copy.time)
            ),
            (State::Dropped, Some("t"), Some(NIGHT))
        );
        house.restart(VELERO);
        assert_eq!(house.verdict("home/db").0, State::Dropped);
        house.read("t", [item(&Storage::Cloud, [])]);
        let row = house.row("home/db", NOW + 60 * 24 * HOUR);
        assert_eq!((row.state, row.copy), (State::Dropped, None));
        house.restart("coverage: {scratch: 'home/*'}");
        assert_eq!(house.verdict("home/db").0, State::Scratch);
    }
}

#[test]
fn data_whose_target_is_taken_out_of_the_configuration_has_dropped_out() {
    let mut house = covered();
    house.restart("{}");
    assert_eq!(house.verdict("home/db").0, State::Dropped);
}

#[test]
fn a_new_claim_does_not_inherit_the_copy_of_an_old_one_with_its_name() {
    let mut house = covered();
    house.claims = Some(vec![Claim {
        uid: "another".to_owned(),
        created: at(NOW),
        ..claim("home/db", "odin", Volume::Other)
    }]);
    assert_eq!(house.verdict("home/db").0, State::New);
}

#[test]
fn a_job_covers_nothing_before_it_has_succeeded() {
    let house = House::new(
        "targets: {job: {runs: {}, covers: tank/data, pool: usb}}",
        None,
        vec![dataset("tank/data/a", 1), dataset("tank/data2", 1)],
    );
    house.read(
        "job",
        [Item {
            backups: vec![Backup::new(at(NIGHT), Outcome::Failed)],
            ..Item::default()
        }],
    );
    assert_eq!(house.verdict("tank/data/a").0, State::None);
    house.read("job", [item(&Storage::Unknown, [])]);
    assert_eq!(
        [
            house.verdict("tank/data/a").0,
            house.verdict("tank/data2").0
        ],
        [State::Covered, State::None]
    );
}

#[test]
fn a_job_whose_backup_lacks_a_part_covers_only_up_to_the_last_whole_one() {
    let house = House::new(
        "targets: {job: {runs: {}, covers: tank/data, pool: usb}}",
        None,
        vec![dataset("tank/data", 1)],
    );
    let backup = |time, names: &[&str]| {
        let parts = names
            .iter()
            .map(|name| ((*name).to_owned(), crate::model::Part::default()))
            .collect();
        Backup {
            parts: Some(Arc::new(parts)),
            ..Backup::new(at(time), Outcome::Ok)
        }
    };
    let backups = vec![
        backup(NIGHT - 48 * HOUR, &["shop", "wiki"]),
        backup(NIGHT, &["shop"]),
    ];
    house.read(
        "job",
        [Item {
            backups,
            ..Item::default()
        }],
    );
    let row = house.row("tank/data", NOW);
    assert_eq!(
        (row.state, row.copy.map(|copy| copy.time)),
        (State::Late, Some(NIGHT - 48 * HOUR))
    );
}

#[test]
fn a_claim_does_not_drop_out_because_its_pool_cannot_be_listed() {
    let claims = vec![claim(
        "home/db",
        "odin",
        Volume::Dataset("tank/pvc-1".to_owned()),
    )];
    let config = "targets: {usb: {zfs: {dataset: usb, replica-of: tank, recursive: true}}}";
    let mut house = House::new(config, Some(claims), vec![dataset("tank/pvc-1", 1)]);
    house.read(
        "usb",
        [item(
            &Storage::Pool("usb".to_owned()),
            [of_dataset("tank/pvc-1")],
        )],
    );
    assert_eq!(house.verdict("home/db").0, State::Covered);
    (house.datasets, house.lacks_datasets) = (Vec::new(), true);
    assert_eq!(
        house.verdict("home/db"),
        (State::Unknown, Reason::Unreadable)
    );
}
