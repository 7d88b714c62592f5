//! The text exposition format 0.0.4 (Prometheus documentation, "Exposition formats").
//!
//! The lines of samples are made with their snapshot, so a scrape only copies them.

use foldhash::{HashSet, HashSetExt as _};

use crate::family::Definition;
use crate::snapshot::Snapshot;

/// Content type of what [`encode`] writes.
pub const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";

/// Appends the families of `table` that have samples in `snapshots` to `out`, in the order of the
/// table. All samples of a family are written together, also if they are in several snapshots.
///
/// Returns the number of samples that were dropped because an earlier snapshot had the same series:
/// Prometheus refuses a page with two samples of one series.
pub fn encode(table: &[&Definition], snapshots: &[&Snapshot], out: &mut String) -> usize {
    let mut twice = 0;
    let mut blocks = Vec::with_capacity(snapshots.len());
    for definition in table {
        blocks.clear();
        blocks.extend(
            snapshots
                .iter()
                .map(|snapshot| snapshot.lines(definition))
                .filter(|lines| !lines.is_empty()),
        );
        twice += write_family(out, definition, &blocks);
    }
    twice
}

/// Writes the header and the lines of a family, if it has any. Returns the number of dropped lines.
fn write_family(out: &mut String, definition: &Definition, blocks: &[&str]) -> usize {
    if !blocks.is_empty() {
        write_header(out, definition);
    }
    match blocks {
        [] => 0,
        [only] => {
            out.push_str(only);
            0
        }
        several => write_without_duplicates(out, several),
    }
}

/// Writes the lines HELP and TYPE of a family.
fn write_header(out: &mut String, definition: &Definition) {
    out.push_str("# HELP ");
    out.push_str(definition.name);
    out.push(' ');
    out.push_str(definition.help);
    out.push_str("\n# TYPE ");
    out.push_str(definition.name);
    out.push(' ');
    out.push_str(definition.kind.word());
    out.push('\n');
}

/// Writes the lines of several snapshots without duplicates. Within one snapshot every series is
/// unique already.
fn write_without_duplicates(out: &mut String, blocks: &[&str]) -> usize {
    let mut seen = HashSet::new();
    let mut twice = 0;
    for line in blocks.iter().flat_map(|block| block.split_inclusive('\n')) {
        // A value has no spaces, so the last space is the end of the series.
        let series = line.rsplit_once(' ').map_or(line, |(series, _)| series);
        if seen.insert(series) {
            out.push_str(line);
        } else {
            twice += 1;
        }
    }
    twice
}
