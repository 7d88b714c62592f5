//! The button *Runbook*: one page of a runbook, with the values of its alert.

use std::collections::BTreeSet;

use gjallarhorn_daemon::discord_commands::{Choice, Reply, Row};
use gjallarhorn_engine::markup::units;

use super::Commands;
use super::alert::NOT_KNOWN;
use super::card::{DESCRIPTION, label};
use super::press::{Place, Press};
use crate::runbooks::discord::Book;
use crate::runbooks::{self, Filled};

/// The room for the lines above the text of a page.
const HEAD: usize = 500;

impl Commands {
    /// The page with this index. Only the alert's own runbook gets its values.
    pub(super) async fn runbook(&self, place: &Place, name: &str, index: usize) -> Reply {
        let Some(found) = self.find(place).await else {
            return self.house(Some(NOT_KNOWN)).await;
        };
        let alert = found.chosen(place.alert.as_deref());
        let page = self.alerts.view(&found, &place.address.group, alert).await;

        // Very long names would not fit, and a command must not be cut.
        let fits = |runbook: &Filled| {
            let pages = runbook.for_discord().pages;
            pages
                .iter()
                .all(|one| units(&one.text) + HEAD <= DESCRIPTION)
        };
        let own = page.runbook().filter(|own| own.name == name && fits(own));
        let Some(runbook) = own.or_else(|| runbooks::filled(name, None)) else {
            return self
                .alert(place, Some("There is no such runbook.".into()))
                .await;
        };
        let book = runbook.for_discord();
        let (index, count) = (index.min(book.pages.len() - 1), book.pages.len());

        let mut card = self.heading(&page);
        let title = format!("Runbook {name}");
        card.stressed(&title, &format!(", page {} of {count}", index + 1));
        let text = book.pages[index].text.trim();
        for line in placeholders(&runbook, text) {
            card.line(&line);
        }
        if book.is_for_chart {
            card.line("These commands are for the Helm chart.");
        }
        card.markup(text);

        let read = |index| Press::Read(place.clone(), name.to_owned(), index);
        let mut buttons = vec![Press::Show(place.clone()).button("The alert")];
        buttons.extend(
            index
                .checked_sub(1)
                .map(|index| read(index).button("Previous page")),
        );
        buttons.extend((index + 1 < count).then(|| read(index + 1).button("Next page")));
        let menu = Row::Menu(
            "Go to a procedure or runbook",
            self.parts(&book, place, name),
        );
        card.finish(vec![Row::Buttons(buttons), menu], None)
    }

    /// What the links of a runbook lead to.
    fn parts(&self, book: &Book, place: &Place, name: &str) -> Vec<Choice> {
        let read = |name: &str, index| Press::Read(place.clone(), name.to_owned(), index);
        let mut choices = Vec::new();
        for (index, page) in book.pages.iter().enumerate() {
            if let Some(title) = &page.procedure {
                choices.push(read(name, index).choice(label(title, &self.status.secrets)));
            }
        }
        for other in book.others.iter().filter(|other| *other != name) {
            choices.push(read(other, 0).choice(format!("Runbook {other}")));
        }

        if !choices.is_empty() {
            choices.insert(0, read(name, 0).choice(format!("Runbook {name}")));
        }
        choices
    }
}

/// What the text of a page says about its placeholders: those that the commands no longer have, and
/// those that they still have. Discord cannot mark a word within a command.
fn placeholders(runbook: &Filled, text: &str) -> Vec<String> {
    let words: BTreeSet<&str> = text
        .split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .collect();
    let named = |names: Vec<&String>| {
        let named = names
            .into_iter()
            .filter(|name| words.contains(name.as_str()));
        Some(Vec::from_iter(named.map(String::as_str)).join(", ")).filter(|list| !list.is_empty())
    };

    let filled = runbook
        .values
        .keys()
        .filter(|name| !runbook.open.contains(*name));
    let filled = named(filled.collect())
        .map(|names| format!("The commands have this alert's values for {names}."));
    let open = named(runbook.open.iter().collect())
        .map(|names| format!("Put in your own value for {names}."));
    filled.into_iter().chain(open).collect()
}
