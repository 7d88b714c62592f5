//! What reading back shows of a claim from one snapshot to the next.

use super::*;
use crate::model::read_back::{Checked, Presence, ReadBack};

const TARGET: &str = "targets: {r: {restic: {repository: /usb/restic}, offsite: true";
const COVERED: (State, Reason) = (State::Covered, Reason::Nothing);
const DROPPED: (State, Reason) = (State::Dropped, Reason::Part);
const PART: (State, Reason) = (State::Unknown, Reason::Part);
const UNREAD: (State, Reason) = (State::Unknown, Reason::Unreadable);

/// As a pod sees it: a claim of OpenEBS, and no dataset.
fn house(keys: &str) -> House {
    let volume = Volume::Dataset("tank/kubernetes/pvc-1".to_owned());
    let claims = vec![claim("ai/models", "thor", volume)];
    House::new(&format!("{TARGET}, {keys}}}}}"), Some(claims), Vec::new())
}

/// The verdict when last night's snapshot has so many bytes of the claim.
fn after(house: &House, presence: Presence, bytes: u64) -> (State, Reason) {
    let folders = Folders {
        host: "thor".to_owned(),
        paths: vec!["/tank/kubernetes".to_owned()],
        ..Folders::default()
    };
    let checked = Checked {
        presence,
        copy: Some(NIGHT),
        bytes: Some(bytes),
        sampled: Some(NOW),
    };
    let wanted = house.wanted("r");
    let contents = [(wanted.folders[0].key.clone(), checked)].into();
    let read_back = ReadBack {
        contents: vec![(folders.clone(), contents)],
        ..ReadBack::default()
    };
    let item = item(&Storage::Cloud, [Held::Folders(folders)]);
    house.read_with("r", [item], Some(read_back));
    house.verdict("ai/models")
}

#[test]
fn a_claim_of_openebs_is_looked_for_at_the_name_of_its_dataset() {
    let house = house("");
    assert_eq!(house.wanted("r").folders[0].path, "/tank/kubernetes/pvc-1");
    assert_eq!(after(&house, Presence::Stored, GIB), COVERED);
    assert_eq!(house.row("ai/models", NOW).read_back, Some(NOW));
}

#[test]
fn a_claim_that_loses_most_of_its_copy_is_dropped_until_that_is_accepted() {
    for keys in ["", "covers: ai"] {
        for (presence, bytes, expected, accepted) in [
            (Presence::Stored, GIB / 2, COVERED, COVERED),
            (Presence::Stored, GIB / 3, DROPPED, COVERED),
            (Presence::Part, GIB - 1, DROPPED, PART),
            (Presence::Whole, GIB / 3, COVERED, COVERED),
            (Presence::Whole, 900, DROPPED, COVERED),
        ] {
            let mut house = house(keys);
            after(&house, Presence::Stored, GIB);
            house.restart(&format!("{TARGET}, {keys}}}}}"));
            for _ in 0..2 {
                assert_eq!(after(&house, presence, bytes), expected, "{presence:?}");
            }
            let is_read = house.row("ai/models", NOW).read_back.is_some();
            assert_eq!(is_read, expected == COVERED);
            house.restart(&format!("{TARGET}, usual-since: 1971-02-21, {keys}}}}}"));
            assert_eq!(after(&house, presence, bytes), accepted, "{presence:?}");
        }
    }
}

#[test]
fn covers_does_not_overrule_a_snapshot() {
    for (presence, expected) in [
        (Presence::Part, PART),
        (Presence::Unread, UNREAD),
        (Presence::Missing, (State::None, Reason::Excluded)),
    ] {
        assert_eq!(after(&house("covers: ai"), presence, 9), expected);
    }
}

#[test]
fn covers_counts_for_a_dump_only_while_its_repository_is_read_back() {
    for (is_doubtful, expected) in [(false, COVERED), (true, UNREAD)] {
        let house = house("covers: ai");
        let read_back = ReadBack {
            is_doubtful,
            ..ReadBack::default()
        };
        house.read_with("r", [item(&Storage::Cloud, [])], Some(read_back));
        assert_eq!(house.verdict("ai/models"), expected);
        assert_eq!(house.row("ai/models", NOW).read_back, None);
    }
}
