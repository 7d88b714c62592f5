//! What reading back has shown of a target, in words.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use crate::model::read_back::{Presence, ReadBack};

/// Of one kind.
const MOST_LINES: usize = 5;

pub(super) fn write(read_back: &ReadBack, out: &mut String) {
    lines(
        "DAMAGED",
        read_back.damage.iter().flatten().cloned().collect(),
        out,
    );
    let claims = read_back.damaged_claims.iter();
    let claims = claims.map(|claim| format!("{claim} may not be restorable"));
    lines("DAMAGED", claims.collect(), out);
    if let Some(obstacle) = &read_back.obstacle {
        let _ = writeln!(
            out,
            "  not read    the files in the newest backups: {obstacle}"
        );
    }
    for (presence, title, words) in [
        (
            Presence::Damaged,
            "DAMAGED",
            "cannot be restored completely",
        ),
        (
            Presence::Stored,
            "note",
            "has data in the snapshot, but not all of it could be compared with the original",
        ),
    ] {
        let folders = read_back.contents.iter().flat_map(|(_, folders)| folders);
        let paths: BTreeSet<&String> = folders
            .filter(|(_, one)| one.presence == presence)
            .map(|(path, _)| path)
            .collect();
        lines(
            title,
            paths.iter().map(|path| format!("{path} {words}")).collect(),
            out,
        );
    }
}

fn lines(title: &str, mut texts: Vec<String>, out: &mut String) {
    if texts.len() > MOST_LINES {
        let more = texts.split_off(MOST_LINES).len();
        texts.push(format!("and {more} more"));
    }
    for text in texts {
        let _ = writeln!(out, "  {title:<12}{text}");
    }
}
