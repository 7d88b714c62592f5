//! Pure: the coverage as samples, and as a table for people.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::text::{ago, bytes, columns, span};

use super::outlook::Outlook;
use super::verdict::{DataCopy, Row};
use crate::families as family;
use crate::model::coverage::{DataType, Location, Reason, State};

/// Five for each of 10,000 claims and datasets.
const SERIES_LIMIT: usize = 50_000;
/// Data that was read back within so many days is not named. A monthly scrub fits.
const RECENT_DAYS: i64 = 35;

/// The samples. Past the limit, the states are dropped last.
pub(super) fn samples(rows: &[Row]) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    for Row {
        state,
        kind,
        name,
        reason,
        target,
        ..
    } in rows
    {
        let target = target.as_deref().unwrap_or_default();
        out.push(
            &family::DATA_STATE,
            [kind.word(), name, state.word(), reason.word(), target],
            1_u64,
        );
    }
    for (
        name,
        Outlook {
            expiry,
            predecessor,
        },
    ) in outlooks(rows)
    {
        let kind = DataType::Claim.word();
        out.push(&family::DATA_EXPIRY, [kind, name], expiry.unwrap_or(0));
        if let Some(earlier) = predecessor {
            out.push(
                &family::DATA_RECREATED,
                [kind, name, &earlier.target],
                earlier.is_missed(),
            );
            out.push(
                &family::DATA_PREDECESSOR,
                [kind, name, &earlier.backup],
                earlier.expires.unwrap_or(0),
            );
        }
    }
    for Row {
        kind,
        name,
        copy,
        size,
        ..
    } in rows
    {
        if let Some(DataCopy {
            target,
            tool,
            time,
            place,
            ..
        }) = copy
        {
            out.push(
                &family::DATA_COPY,
                [kind.word(), name, target, tool.word(), place.word()],
                *time,
            );
        }
        out.push_some(&family::DATA_SIZE, [kind.word(), name], *size);
    }
    for row in rows.iter().filter(|row| row.needs_reading()) {
        let labels = [row.kind.word(), &row.name];
        out.push(&family::DATA_READ_BACK, labels, row.read_back.unwrap_or(0));
    }
    out.finish()
}

/// The lines for the top of `explain`: what would be lost, or may be.
pub(super) fn board(rows: &[Row]) -> String {
    let mut out = String::new();
    for (state, title) in [
        (State::Dropped, "DROPPED OUT"),
        (State::None, "NO COPY"),
        (State::Late, "copy late"),
        (State::Unknown, "copy unknown"),
    ] {
        out += &list(title, rows.iter().filter(|row| row.state == state));
    }
    out
}

/// The line for the top of `explain` about copies that were not read back lately.
pub(super) fn not_read_back(rows: &[Row], now: i64) -> String {
    let is_old =
        |row: &&Row| row.needs_reading() && row.read_back < Some(now - RECENT_DAYS * 86_400);
    // The others are named above.
    let covered = rows.iter().filter(|row| row.state == State::Covered);
    list("not read back", covered.filter(is_old))
}

fn list<'a>(title: &str, rows: impl Iterator<Item = &'a Row>) -> String {
    let names: Vec<&str> = rows.map(|row| row.name.as_str()).collect();
    match names.len() {
        0 => String::new(),
        1..=10 => format!("{title:<16}{}\n", names.join(", ")),
        count => format!(
            "{title:<16}{} and {} more\n",
            names[..10].join(", "),
            count - 10
        ),
    }
}

fn outlooks(rows: &[Row]) -> impl Iterator<Item = (&str, &Outlook)> {
    rows.iter()
        .filter_map(|row| Some((row.name.as_str(), row.outlook.as_ref()?)))
}

/// More lines for the top of `explain`: what is lost when backups expire.
pub(super) fn expiring(rows: &[Row], now: i64) -> String {
    let left = |time: i64| {
        span(Duration::from_secs(
            time.saturating_sub(now).try_into().unwrap_or(0),
        ))
    };
    let mut out = String::new();
    for (
        name,
        Outlook {
            expiry,
            predecessor,
        },
    ) in outlooks(rows)
    {
        if let Some(earlier) = predecessor.as_ref().filter(|earlier| earlier.is_missed()) {
            let has = bytes(earlier.bytes_now);
            let had = bytes(earlier.bytes);
            let backup = &earlier.backup;
            let end = earlier
                .expires
                .map(|time| format!(", which expires in {}", left(time)))
                .unwrap_or_default();
            let _ = writeln!(
                out,
                "CREATED ANEW    {name} has {has}. The earlier {had} are in the Backup {backup}{end}"
            );
        }
        if let Some(time) = expiry {
            let _ = writeln!(
                out,
                "expires         the last copy of {name}, in {}",
                left(*time)
            );
        }
    }
    out
}

/// One line for each claim and dataset, and what to do about each reason.
pub(super) fn table(rows: &[Row], now: i64) -> String {
    let cells = |row: &Row| {
        let why = if row.reason == Reason::Nothing {
            ""
        } else {
            row.reason.word()
        };
        let size = row.size.map(bytes).unwrap_or_default();
        let copy = row
            .copy
            .as_ref()
            .map(|copy| newest(copy, now))
            .unwrap_or_default();
        let read_back = match row.read_back {
            _ if !row.needs_reading() => String::new(),
            Some(time) => since(time, now),
            None => "never".to_owned(),
        };
        [
            row.state.word().to_owned(),
            why.to_owned(),
            row.kind.word().to_owned(),
            row.name.clone(),
            size,
            read_back,
            copy,
        ]
    };
    let head = [
        "STATE",
        "WHY",
        "TYPE",
        "DATA",
        "SIZE",
        "READ BACK",
        "NEWEST COPY",
    ]
    .map(str::to_owned);
    let lines: Vec<[String; 7]> = std::iter::once(head)
        .chain(rows.iter().map(cells))
        .collect();
    let mut out = columns(&lines, "  ", 50);
    let reasons: BTreeSet<Reason> = rows
        .iter()
        .map(|row| row.reason)
        .filter(|reason| *reason != Reason::Nothing)
        .collect();
    if !reasons.is_empty() {
        out.push('\n');
    }
    if rows.iter().any(|row| row.state == State::None) {
        out.push_str(
            "  If another machine copies the data, name it in `elsewhere` below `coverage`.\n",
        );
    }
    for reason in reasons.iter().rev() {
        let _ = writeln!(out, "  {:<16}{}", reason.word(), advice(*reason));
    }
    if rows
        .iter()
        .any(|row| matches!(row.state, State::None | State::Dropped))
    {
        // No command: children inherit the mark of a dataset, and the manual guards against that.
        out.push_str(
            "  If data needs no backup, mark it as docs/procedures/backups.md in the manual says.\n",
        );
    }
    out
}

fn newest(
    DataCopy {
        target,
        tool,
        time,
        place,
        ..
    }: &DataCopy,
    now: i64,
) -> String {
    let place = match place {
        Location::Offsite => "off-site",
        Location::OtherPool => "on another pool",
        Location::Unknown => "perhaps on the same pool",
        Location::SamePool => "on the same pool",
    };
    format!("{target} ({}), {}, {place}", tool.word(), since(*time, now))
}

fn since(time: i64, now: i64) -> String {
    let seconds = now.saturating_sub(time).try_into().unwrap_or(0);
    ago(Duration::from_secs(seconds))
}

fn advice(reason: Reason) -> &'static str {
    match reason {
        Reason::NotIncluded => {
            "No target has it. If a job copies it, add `covers: NAME` to the target of that job."
        }
        Reason::SamePool => {
            "Its snapshots or backups are on its own pool, and are lost with it. Copy it to other disks."
        }
        Reason::NotReplicated => {
            "The dataset above it is replicated, and this one is not. Send it too, as with syncoid --recursive."
        }
        Reason::HostPath => {
            "Velero skips hostPath volumes, MicroK8s' default storage. Back up the directory on its node, or move the claim to OpenEBS."
        }
        Reason::Excluded => {
            "The backup of a parent directory leaves it out. Check excludes, --one-file-system, links and permissions."
        }
        Reason::Unreadable => {
            "A target that may hold it is damaged or has not been read, or the datasets have not been listed. See above."
        }
        Reason::HoldsBackups => {
            "It contains a repository. If it has no children and contains nothing else, mark it as scratch."
        }
        Reason::Elsewhere => {
            "It seems to be copied by something that this exporter does not see. Add a target for that job, with `covers: NAME`."
        }
        Reason::Pattern => {
            "The excludes of a backup cannot be judged. If it is in that backup, add `covers: NAME` to the target."
        }
        Reason::Part => {
            "Its backup has failed, is empty, or holds only a part of it. Check excludes and permissions. If data was removed on purpose, set `usual-since` of the target to that day."
        }
        Reason::Unnamed => {
            "A backup does not say which volumes it has. If this is one of them, add `covers: NAME` to the target."
        }
        Reason::Storage => {
            "Its backup may be on the same disks. Add `pool: POOL` or `pool: HOST:POOL` to the target, or `offsite: true`."
        }
        Reason::Mount => {
            "A backup of its parent directory may not enter other file systems. Give its mount point to the backup program."
        }
        Reason::Nothing => "",
    }
}
