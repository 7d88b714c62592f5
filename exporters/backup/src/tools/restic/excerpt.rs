//! Of thousands of backups, the few that the model needs to judge an item.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::model::{Backup, Comparison, FAST_CLOCK, Item};

/// So many of the newest backups are handed over, and at least so many of the newest good ones.
const NEWEST: usize = 12;

/// Whether the time of a backup has come.
pub(super) fn is_past(backup: &Backup, now: Timestamp) -> bool {
    backup.finished.duration_since(now) <= FAST_CLOCK
}

/// An item with some of these backups, which are given oldest first.
pub(super) fn item(mut past: Vec<Backup>, now: Timestamp) -> Item {
    let future: Vec<Backup> = past
        .extract_if(.., |backup| !is_past(backup, now))
        .collect();
    let mut chosen = choose(&past);
    let count = (chosen.len() < past.len()).then_some(past.len());
    chosen.extend(choose(&future));
    Item {
        backups: chosen,
        count,
        ..Item::default()
    }
}

fn choose(backups: &[Backup]) -> Vec<Backup> {
    if backups.len() <= 2 * NEWEST {
        return backups.to_vec();
    }
    let good = good(backups);
    let with_data = (0..backups.len())
        .rev()
        .filter(|number| backups[*number].is_good())
        .take(NEWEST);
    let newest: BTreeSet<usize> = (backups.len() - NEWEST..backups.len())
        .chain(with_data)
        .collect();
    let mut chosen = Vec::new();
    // If the first of them happens to be a very large one, the others look tiny beside it. Then
    // some more are needed.
    for length in NEWEST..2 * NEWEST {
        let compared: BTreeSet<usize> = good
            .iter()
            .rev()
            .take(length)
            .chain(&newest)
            .copied()
            .collect();
        let pick = |(number, backup): (usize, &Backup)| match number {
            _ if compared.contains(&number) => Some(backup.clone()),
            _ if number > 0 && backup.parts.is_none() => None,
            _ if backup.is_empty() => Some(backup.clone()),
            // Its size is that of long ago, and must not be compared with the next one here.
            _ => Some(Backup {
                size: None,
                files: None,
                ..backup.clone()
            }),
        };
        chosen = backups.iter().enumerate().filter_map(pick).collect();
        if self::good(&chosen)
            .last()
            .map(|last| chosen[*last].finished)
            == good.last().map(|last| backups[*last].finished)
        {
            break;
        }
    }
    chosen
}

/// The places of the backups that the model takes for good.
fn good(backups: &[Backup]) -> Vec<usize> {
    let (good, _) = Comparison::default().good(&backups.iter().collect::<Vec<_>>());
    let mut good = good.into_iter().peekable();
    (0..backups.len())
        .filter(|number| {
            good.next_if(|good| std::ptr::eq(*good, &raw const backups[*number]))
                .is_some()
        })
        .collect()
}
