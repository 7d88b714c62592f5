//! The page `/history`: what happened, when it was sent, and which alerts fire most often.

use std::path::Path;

use askama::Template;
use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::Head;

use super::{frame, runbooks};
use crate::ledger::LedgerError;
use crate::ledger::history::{Episode, Frequent, Standing, episodes, frequent};
use crate::time::formatted;

const PATH: &str = "/history";
/// Episodes on one page.
const SHOWN: usize = 30;
const WEEK_MS: i64 = 7 * 24 * 3_600_000;

/// The page; `?before=SEQ` shows older episodes.
///
/// # Errors
/// [`LedgerError`].
pub fn page(directory: &Path, head: &Head, now: Timestamp) -> Result<String, LedgerError> {
    let before = head.query("before").and_then(|text| text.parse().ok());
    let episodes = episodes(directory, before.unwrap_or(i64::MAX), SHOWN + 1)?;
    let frequent = if before.is_none() { frequent(directory, now.0.saturating_sub(WEEK_MS))? } else { Vec::new() };
    Ok(render(&episodes, &frequent))
}

#[derive(Template)]
#[template(path = "pages/history.html")]
struct Page<'a> {
    /// The alerts that fired more than once.
    frequent: Vec<&'a Frequent>,
    days: Vec<&'a [Episode]>,
    /// Where the next page begins.
    older: Option<i64>,
}

/// Renders the page. One episode more than [`SHOWN`] means that there are older ones.
fn render(episodes: &[Episode], frequent: &[Frequent]) -> String {
    let shown = &episodes[..episodes.len().min(SHOWN)];
    let page = Page {
        frequent: frequent.iter().filter(|one| one.count > 1).collect(),
        days: shown.chunk_by(|one, other| day(one) == day(other)).collect(),
        older: shown.last().filter(|_| episodes.len() > SHOWN).map(|last| last.seq),
    };
    frame("What happened", PATH, None, &page.to_string())
}

fn day(episode: &Episode) -> String {
    formatted(episode.at_ms, "%A, %-d %B")
}

fn time(at_ms: &i64) -> String {
    formatted(*at_ms, "%H:%M")
}

/// The symbol of an episode, and the class of its duration.
fn mark(episode: &Episode) -> (&'static str, &'static str) {
    match episode.standing {
        _ if episode.is_maintenance() => ("🔧", "soft"),
        Standing::Firing => ("🔔", "bad"),
        Standing::Unknown => ("❔", "unknown"),
        Standing::Over => ("✅", "good"),
        Standing::Removed | Standing::NoLongerReported => ("⚪", "soft"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ledger::history::Message;

    fn episode(seq: i64, text: &str) -> Episode {
        Episode {
            seq,
            at_ms: 1_790_000_000_000 + seq * 60_000,
            ended_ms: Some(1_790_000_900_000 + seq * 60_000),
            standing: Standing::Over,
            gaps: Vec::new(),
            text: text.into(),
            alerts: ["NodeSwapOn".into(), "<b>".into()].into(),
            messages: vec![Message { at_ms: 1_790_000_060_000, text: "phone: new message".into() }],
        }
    }

    #[test]
    fn a_page_is_bounded_and_leads_to_the_next() {
        let many: Vec<Episode> = (0..=30).rev().map(|seq| episode(seq, "odin: <script>")).collect();
        let page = render(&many, &[Frequent { name: "NodeSwapOn".into(), count: 41 }]);
        assert_eq!(page.matches("odin: &#60;script&#62; <small class=\"good\">15 min</small>").count(), SHOWN);
        assert!(page.contains("<a href=\"/history?before=1\">Older</a>") && !page.contains("<script"));
        assert!(page.contains("<li>41 times <a href=\"/runbooks/NodeSwapOn\">NodeSwapOn</a></li>"));
        assert!(!render(&many[..SHOWN], &[]).contains("Older"));
    }
}
