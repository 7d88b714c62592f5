//! The first and last lines of the SQL dumps that `pg_dump`, `pg_dumpall`, `mysqldump`,
//! `mysqlpump`, `mariadb-dump` and `sqlite3 .dump` write.

/// The first line is within so many bytes. Warnings may stand before it.
const BEGINS_WITHIN: usize = 2048;
/// At most so many bytes follow the last line: `\unrestrict`, or a remark of the job.
const ENDS_WITHIN: usize = 512;

const CLUSTER: &str = "-- PostgreSQL database cluster dump\n";
const CLUSTER_END: &str = "-- PostgreSQL database cluster dump complete";
const DATABASE: &str = "-- PostgreSQL database dump\n";
const DATABASE_END: &str = "-- PostgreSQL database dump complete";

/// How a first line begins, and how the last line of such a dump may begin.
const FRAMES: [(&str, &[&str]); 6] = [
    (CLUSTER, &[CLUSTER_END]),
    (DATABASE, &[DATABASE_END, CLUSTER_END]),
    ("-- MySQL dump ", &["-- Dump completed"]),
    ("-- MariaDB dump ", &["-- Dump completed"]),
    ("-- Dump created by MySQL pump ", &["-- Dump end time"]),
    ("PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;", &["COMMIT;"]),
];

/// Whether a dump has its last line; `None` if its beginning names no such format.
pub(super) fn is_closed(head: &[u8], tail: &[u8]) -> Option<bool> {
    let beginning = lines(&head[..head.len().min(BEGINS_WITHIN)]);
    let place = |first: &str| beginning.find(&format!("\n{first}"));
    let frames = FRAMES.iter().filter_map(|one| Some((place(one.0)?, one)));
    let (place, &(first, mut ends)) = frames.min()?;
    // A binary format may have such a line in its data.
    if beginning[..place].contains('\0') {
        return None;
    }

    // A job may write the roles with `pg_dumpall --globals-only`, and then one database.
    if first == CLUSTER && lines(head).contains(&format!("\n{CLUSTER_END}")) {
        ends = &[DATABASE_END, CLUSTER_END];
    }

    let ending = lines(&tail[tail.len().saturating_sub(ENDS_WITHIN)..]);
    let ends_it = |last: &&str| {
        // The ending may begin in the middle of a line.
        let after = ending[1..].rsplit_once(&format!("\n{last}"));
        after.is_some_and(|(_, after)| !goes_on(after))
    };
    Some(ends.iter().any(ends_it))
}

/// Whether a text has a statement, or the first line of a dump.
pub(super) fn has_sql(text: &[u8]) -> bool {
    goes_on(&lines(text))
}

fn goes_on(text: &str) -> bool {
    let has_first_line = |(first, _): &(&str, _)| text.contains(&format!("\n{first}"));
    text.lines().any(|line| line.ends_with(';')) || FRAMES.iter().any(has_first_line)
}

/// Each line follows a line feed. `docker exec -t` adds a carriage return to each.
fn lines(bytes: &[u8]) -> String {
    format!("\n{}", String::from_utf8_lossy(bytes)).replace('\r', "")
}
