//! Shows the [`output`] of the newest runs, for the verb `explain`.

use std::fmt::Write as _;
use std::io::ErrorKind;
use std::path::Path;

use super::history::History;
use super::output;
use super::parse::run::{Event, Reporter, Run};
use crate::config::Config;

/// So many lines of them are shown.
const LINES: usize = 20;

/// For the verb `explain`: the last lines of each target's newest backup and verification, if they
/// were kept. Nothing that the service answers or logs may have this text. Blocks.
#[must_use]
pub fn last_lines(config: &Config, state: &Path) -> String {
    let mut text = String::new();
    for target in config.targets.keys() {
        let history = History::new(state, target);
        let entries = history.read().unwrap_or_default();

        for (event, what) in [(Event::Backup, "backup"), (Event::Verify, "verification")] {
            let ended = entries
                .iter()
                .filter(|entry| entry.run.event == event && !entry.is_alive);
            let Some(newest) = ended.max_by_key(|entry| entry.run.last_sign()) else {
                continue;
            };
            let title = format!("\n{target}: the last lines of its newest {what}");
            let _ = match output::read(&history.folder().join(&newest.name)) {
                Ok(output) => write!(text, "{title}\n{}", shown(&output)),
                Err(error) if error.kind() == ErrorKind::NotFound => match why_none(&newest.run) {
                    Some(why) => {
                        writeln!(text, "\n{target}: its newest {what} left no lines: {why}")
                    }
                    None => Ok(()),
                },
                Err(error) if error.kind() == ErrorKind::PermissionDenied => {
                    writeln!(text, "{title} are private. Run this with sudo.")
                }
                Err(error) => writeln!(text, "{title} cannot be read: {error}"),
            };
        }
    }
    text
}

/// Why a run that did not end well has no lines.
fn why_none(run: &Run) -> Option<&'static str> {
    run.end.filter(|end| !end.is_good())?;
    Some(match run.reporter {
        Reporter::Wrapper => {
            "the job wrote nothing to standard error, or that was a terminal. Standard output is \
             not kept: let the job write its errors with `>&2`."
        }
        Reporter::Pings(_) => "the ping had no body.",
    })
}

/// The last lines, without the letters that would control a terminal.
fn shown(output: &[u8]) -> String {
    let output = String::from_utf8_lossy(output).replace('\t', " ");
    let lines = output.split(['\n', '\r']).map(str::trim_end);
    let lines = Vec::from_iter(lines.filter(|line| !line.is_empty()));

    let mut text = String::new();
    for line in &lines[lines.len().saturating_sub(LINES)..] {
        let line = without_colours(line).replace(gjallarhorn_text::controls_display, "?");
        let _ = writeln!(text, "  | {line}");
    }
    text
}

/// A line without the codes such as `ESC [ 31 m` that give a terminal's text a colour.
fn without_colours(line: &str) -> String {
    let mut parts = line.split("\u{1b}[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest = part.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ';');
        match rest.strip_prefix('m') {
            Some(text) => plain.push_str(text),
            None => plain.extend(["\u{1b}[", part]),
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_lines_are_shown_and_they_control_no_terminal() {
        assert_eq!(
            shown(b"1%\r2%\r\n\n\x1b[2J\xff\n"),
            "  | 1%\n  | 2%\n  | ?[2J\u{fffd}\n"
        );
        assert_eq!(shown(&b"line\n".repeat(500)).lines().count(), LINES);
    }
}
