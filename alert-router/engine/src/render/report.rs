//! Lays out a report as a silent Discord message and as a mail.

use super::content::Content;
use super::discord::{self, escape_and_cut};
use super::line::{self, MAX_LINE};
use super::message::{Attachment, DiscordMessage, Embed, Field, MailMessage};
use super::{escape, mail, markup};
use crate::policy::Severity;
use crate::text::{clean, cut};

/// The most lines of all sections together, so that a report fits one screen.
const MAX_LINES: usize = 14;
/// The most lines of one section.
const MAX_SECTION: usize = 8;
/// The most sections. With these limits, a report is within those of an embed.
const MAX_SECTIONS: usize = 8;

/// A line and some sections, all in plain text.
#[derive(Clone, Debug)]
pub struct Report(Content);

impl Report {
    /// A report with the mark of the `worst` fault that is seen. Without one, it is green only if
    /// `sees_all`. `verdict` is the sentence below its line.
    pub fn new(
        text: &str,
        verdict: &str,
        worst: Option<Severity>,
        sees_all: bool,
        footer: &str,
    ) -> Self {
        let mark = markup::mark(worst, sees_all);
        Self(Content {
            line: line::with_mark(mark, &clean(text)),
            subject: clean(text),
            description: Some(clean(verdict)),
            resolved: worst.is_none(),
            is_grey: mark == line::UNKNOWN,
            severity: worst.unwrap_or_default(),
            footer: clean(footer),
            ..Content::default()
        })
    }

    /// Adds a section, unless it has no lines. The most important lines must come first, because
    /// Discord may have the others only in a file.
    pub fn add(&mut self, heading: &str, lines: &[String]) {
        if !lines.is_empty() && self.0.sections.len() < MAX_SECTIONS {
            let lines = lines.iter().map(|text| clean(text)).collect();
            self.0.sections.push((clean(heading), lines));
        }
    }

    /// Cuts the longest sections until all fit, and each line that is too long.
    fn shortened(&self) -> Content {
        let mut content = self.0.clone();
        let total = |each: usize| {
            self.0
                .sections
                .iter()
                .map(|(_, lines)| lines.len().min(each))
                .sum::<usize>()
        };
        let each = (1..=MAX_SECTION)
            .rfind(|each| total(*each) <= MAX_LINES)
            .unwrap_or(1);
        for (_, lines) in content
            .sections
            .iter_mut()
            .filter(|(_, lines)| lines.len() > each)
        {
            let more = lines.split_off(each).len();
            lines.push(format!("… and {more} more, all in the file"));
        }
        for line in content.sections.iter_mut().flat_map(|(_, lines)| lines) {
            *line = cut(line, MAX_LINE);
        }
        content
    }

    /// Renders the Discord message.
    pub fn discord(&self) -> DiscordMessage {
        let escaped = |text: &String| escape_and_cut(text, MAX_LINE, escape::discord);
        let field = |(heading, lines): &(String, Vec<String>)| Field {
            name: escaped(heading),
            value: lines.iter().map(escaped).collect::<Vec<_>>().join("\n"),
            inline: false,
        };
        let shortened = self.shortened();
        let verdict = self.0.description.as_deref().unwrap_or_default();
        let embed = Embed {
            fields: shortened.sections.iter().map(field).collect(),
            ..discord::embed(
                &self.0,
                escape_and_cut(verdict, 2 * MAX_LINE, escape::discord),
            )
        };
        let whole = || Attachment {
            name: "report.txt".to_owned(),
            text: self.mail(String::new()).text,
        };
        DiscordMessage {
            content: escaped(&self.0.line),
            embed: Some(embed),
            attachment: (shortened.sections != self.0.sections).then(whole),
            silent: true,
            ..DiscordMessage::default()
        }
    }

    /// Renders the mail, which has all lines. `seed` becomes the local part of its Message-ID.
    pub fn mail(&self, seed: String) -> MailMessage {
        mail::report(&self.0, seed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_sections_share_the_screen_and_names_stay_text() {
        let mut report = Report::new("Report", "All is well", None, true, "");
        for count in [2, 50, 50] {
            report.add("Pools", &vec![format!("<b>\n**{}", "_".repeat(500)); count]);
        }
        let fields = report.discord().embed.unwrap().fields;
        assert_eq!(
            fields
                .iter()
                .map(|field| field.value.lines().count())
                .collect::<Vec<_>>(),
            [2, 7, 7]
        );
        assert!(
            fields[1].value.ends_with("44 more, all in the file") && fields[1].value.len() <= 1024
        );
        for whole in [
            report.discord().attachment.unwrap().text,
            report.mail(String::new()).text,
        ] {
            assert_eq!(whole.matches(&"_".repeat(500)).count(), 102);
        }
        assert!(
            !fields[1].value.contains("**") && !report.mail(String::new()).html.contains("<b>")
        );
    }
}
