//! How `explain` words the state of a source.

use std::fmt::Write as _;

use super::SourceReport;
use crate::clock::Timestamp;
use crate::text::ago;

impl SourceReport {
    /// Why it cannot be read, in one line; `None` if nothing hangs and there is no error.
    #[must_use]
    pub fn problem(&self, now: Timestamp) -> Option<String> {
        let mut parts = Vec::new();
        // An attempt that hangs has no error yet.
        if let Some(since) = self.blocked_since {
            let age = ago(now.since(since));
            parts.push(format!("it hangs: a request sent {age} has no answer yet"));
        }
        if !self.error.is_empty() {
            parts.push(self.error.clone());
        }
        if parts.is_empty() {
            return None;
        }
        Some(parts.join("; "))
    }

    /// A line such as `ok, last read 5 s ago (ABOUT)`, and an indented one with its problem.
    #[must_use]
    pub fn describe(&self, about: &str, now: Timestamp) -> String {
        let age = match self.last_success {
            Some(at) => format!("last read {}", ago(now.since(at))),
            None => "never read".to_owned(),
        };
        let mut out = format!("{}, {age} ({about})\n", self.state);
        if let Some(problem) = self.problem(now) {
            let _ = writeln!(out, "    {problem}");
        }
        out
    }
}

/// A paragraph for each source that has a problem.
#[must_use]
pub fn problems(rows: &[SourceReport], now: Timestamp) -> String {
    let mut out = String::new();
    for row in rows {
        if let Some(problem) = row.problem(now) {
            let name = format!("{} {}", row.source, row.item);
            let _ = write!(out, "\nCannot read {}:\n  {problem}\n", name.trim_end());
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::health::Health;
    use crate::{Failure, FailureKind};

    #[test]
    fn a_source_that_hangs_is_told_although_it_has_no_error() {
        let at = |seconds| Timestamp::at(Duration::ZERO, Duration::from_secs(seconds));
        let health = Health::new("1");
        let row = |item| health.source("host", "disks", item, Some(Duration::from_secs(15)));
        row("").succeeded(at(0), Duration::ZERO);
        row("nas").succeeded(at(0), Duration::ZERO);
        row("nas").blocked_since(at(10));
        let denied = Failure::new(FailureKind::Denied, "read", "/mnt/usb");
        row("usb").failed_with(&denied, at(20), Duration::ZERO);

        let rows = health.sources(at(30));
        assert_eq!(
            Vec::from_iter(rows.iter().map(|row| row.describe("space", at(30)))),
            [
                "ok, last read 30 s ago (space)\n",
                "blocked, last read 30 s ago (space)\n    it hangs: a request sent 20 s ago has no answer yet\n",
                "denied, never read (space)\n    read /mnt/usb: denied\n",
            ]
        );
        assert_eq!(
            problems(&rows, at(30)),
            "\nCannot read disks nas:\n  it hangs: a request sent 20 s ago has no answer yet\n\
             \nCannot read disks usb:\n  read /mnt/usb: denied\n"
        );
    }
}
