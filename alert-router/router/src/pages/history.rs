//! The page `/history`: what happened, when it was sent, and which alerts fire most often.

use std::fmt::Write as _;
use std::path::Path;

use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::Head;

use super::{escape, frame, runbooks};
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

/// Renders the page. One episode more than [`SHOWN`] means that there are older ones.
fn render(episodes: &[Episode], frequent: &[Frequent]) -> String {
    let mut body = format!("<h1>What happened</h1>{}", noisy(frequent));
    if episodes.is_empty() {
        body.push_str("<p class=\"empty\">No alert has fired yet.</p>");
    }
    let shown = &episodes[..episodes.len().min(SHOWN)];
    let day = |episode: &Episode| formatted(episode.at_ms, "%A, %-d %B");
    for episodes in shown.chunk_by(|one, other| day(one) == day(other)) {
        let lines: String = episodes.iter().map(line).collect();
        let _ = write!(body, "<h2>{}</h2><ul class=\"wrong\">{lines}</ul>", day(&episodes[0]));
    }
    if let Some(last) = shown.last().filter(|_| episodes.len() > SHOWN) {
        let _ = write!(body, "<p class=\"soft\"><a href=\"{PATH}?before={}\">Older</a></p>", last.seq);
    }
    frame("What happened", PATH, None, &body)
}

fn line(episode: &Episode) -> String {
    let time = |at_ms| formatted(at_ms, "%H:%M");
    let message = |message: &crate::ledger::history::Message| {
        format!("<li>{} {}</li>", time(message.at_ms), escape(&message.text))
    };
    let mut messages: String = episode.timeline().into_iter().map(message).collect();
    messages.extend(episode.messages.is_empty().then_some("<li>No message was sent.</li>"));
    let (mark, class) = match episode.standing {
        _ if episode.is_maintenance() => ("🔧", "soft"),
        Standing::Firing => ("🔔", "bad"),
        Standing::Unknown => ("❔", "unknown"),
        Standing::Over => ("✅", "good"),
        Standing::Removed | Standing::NoLongerReported => ("⚪", "soft"),
    };
    let names: Vec<String> = episode.alerts.iter().map(|name| rule(name)).collect();
    let names = if names.is_empty() { String::new() } else { format!("<p class=\"soft\">{}</p>", names.join(", ")) };
    format!(
        "<li><details><summary>{mark} {} {} <small class=\"{class}\">{}</small></summary><ul>{messages}</ul>{names}</details>",
        time(episode.at_ms),
        escape(&episode.text),
        episode.duration(),
    )
}

/// The name of a rule, with a link to its runbook if there is one here.
fn rule(name: &str) -> String {
    match runbooks::path(name) {
        Some(path) => format!("<a href=\"{}\">{}</a>", escape(&path), escape(name)),
        None => escape(name),
    }
}

/// The alerts that fired more than once.
fn noisy(frequent: &[Frequent]) -> String {
    let Some(first) = frequent.first().filter(|first| first.count > 1) else { return String::new() };
    let row = |one: &Frequent| format!("<li>{} times {}</li>", one.count, rule(&one.name));
    let rows: String = frequent.iter().filter(|one| one.count > 1).map(row).collect();
    format!(
        "<ul class=\"wrong\"><li><details><summary>Most frequent in the last seven days: {}, {} times</summary>\
         <ul>{rows}</ul><p class=\"soft\">Does one fire without need? Change the rule of this name in Prometheus, or give it \
         a route of its own in the router's configuration, without your phone among the targets.</p></details></ul>",
        escape(&first.name),
        first.count
    )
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
        assert_eq!(page.matches("odin: &lt;script&gt; <small class=\"good\">15 min</small>").count(), SHOWN);
        assert!(page.contains("<a href=\"/history?before=1\">Older</a>") && !page.contains("<script"));
        assert!(page.contains("<li>41 times <a href=\"/runbooks/NodeSwapOn\">NodeSwapOn</a></li>"));
        assert!(!render(&many[..SHOWN], &[]).contains("Older"));
    }
}
