//! `/house`: what `status` prints, without the lists that nobody needs away from home.

use gjallarhorn_daemon::control::answers::Length;
use gjallarhorn_daemon::control::house::Verdict;
use gjallarhorn_daemon::discord_commands::{Reply, Row};
use gjallarhorn_engine::markup;

use super::Commands;
use super::card::Card;
use super::press::Press;
use crate::facts::muted::Entry;
use crate::status::overview::look;
use crate::verdicts::overall::worst;

/// The titles of the answers of `status` that are shown.
const SHOWN: [&str; 2] = ["House", "Accepted"];

impl Commands {
    /// `note` says why a person gets this in place of another answer.
    pub(super) async fn house(&self, note: Option<&str>) -> Reply {
        let (overview, muted) = look(&self.status).await;
        let now = self.status.controls.shared.clock.now();
        let mut card = self.card(&with_mark(overview.verdict, &overview.title));
        card.paint(
            worst(overview.verdict),
            overview.verdict == Verdict::Healthy,
        );

        if let Some(note) = note {
            card.stressed(note, "");
        }
        // Discord counts this time on, so an old answer does not look new.
        card.markup(&format!("Asked <t:{}:R>.", now.secs()));
        card.line(&overview.path_line());
        for line in overview.first_lines() {
            card.paragraph(line);
        }

        card.list("Open", overview.open_lines(now));
        list_muted(&mut card, &muted);
        let answers = overview.house.answers(Length::Short).into_iter();
        for answer in answers.filter(|answer| SHOWN.contains(&answer.title)) {
            let lines = answer
                .lines
                .into_iter()
                .map(|(verdict, line)| match verdict {
                    Some(verdict) => with_mark(verdict, &line),
                    None => line,
                });
            card.list(answer.title, lines);
        }

        let rows = vec![
            Row::Menu("Look at an alert", self.open_alerts("")),
            Row::Buttons(vec![Press::House.button("Ask again")]),
        ];
        card.finish(rows, None)
    }
}

fn with_mark(verdict: Verdict, text: &str) -> String {
    let mark = markup::mark(worst(verdict), verdict == Verdict::Healthy);
    format!("{mark} {text}")
}

pub(super) fn list_muted(card: &mut Card<'_>, entries: &[Entry]) {
    let muted = entries.iter().filter(|entry| !entry.is_wait());
    card.list("Muted", muted.map(|one| format!("• {}", with_undo(one))));
}

/// The line of a mute, with the command that ends it.
fn with_undo(entry: &Entry) -> String {
    match &entry.undo {
        Some(_) if entry.is_maintenance => format!("{}. Undo: /maintenance", entry.line),
        Some(undo) if undo.path.is_some() => format!("{}. Undo: /alert", entry.line),
        _ => entry.text(),
    }
}
