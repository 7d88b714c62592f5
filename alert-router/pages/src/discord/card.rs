//! Lays out an answer. Every text of a user passes here: it loses its secrets, is escaped, and is
//! cut to Discord's limits. Secrets go first, because an escaped one would not be found.

use gjallarhorn_daemon::discord_commands::{Reply, Row, Upload};
use gjallarhorn_daemon::installation::machine;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_engine::markup::{self, units};
use gjallarhorn_engine::{Embed, Field, Severity};

/// The room of all texts of an embed, without its footer and the lines that count what is cut.
/// Discord takes 6,000 units.
const ROOM: usize = 5400;
/// That of its description, where Discord takes 4,096.
pub(super) const DESCRIPTION: usize = 4000;
/// That of a field, where Discord takes 1,024.
const FIELD: usize = 980;
/// The longest line of a list, and the longest paragraph.
const LINE: usize = 300;
const PARAGRAPH: usize = 700;
/// The longest label of an entry in a menu or a completion.
const LABEL: usize = 100;

/// An answer that is being made.
pub(super) struct Card<'a> {
    secrets: &'a Secrets,
    reply: Reply,
    /// Its whole text, without markup.
    whole: String,
    is_cut: bool,
}

impl<'a> Card<'a> {
    /// A grey one with this first line. Its footer names the router, because two houses may share
    /// an application by mistake.
    pub(super) fn new(line: &str, secrets: &'a Secrets) -> Card<'a> {
        let line = secrets.scrub(line);
        let embed = Embed {
            color: markup::color(None, false),
            footer: format!("Router on {}", markup::label(&machine(), LABEL)),
            ..Embed::default()
        };
        let reply = Reply {
            content: markup::plain(&line, LINE),
            embed,
            ..Reply::default()
        };
        Card {
            secrets,
            reply,
            whole: line + "\n",
            is_cut: false,
        }
    }

    /// Gives it the colour of the worst fault. Without one, it is green only if `is_healthy`.
    pub(super) fn paint(&mut self, worst: Option<Severity>, is_healthy: bool) {
        self.reply.embed.color = markup::color(worst, is_healthy);
    }

    /// Adds a paragraph, which may have commands in backticks.
    pub(super) fn paragraph(&mut self, text: &str) {
        self.stressed("", text);
    }

    /// The same after some bold words.
    pub(super) fn stressed(&mut self, bold: &str, rest: &str) {
        let (bold, rest) = (self.secrets.scrub(bold), self.secrets.scrub(rest));
        let mut text = markup::with_code(&rest, PARAGRAPH);
        if !bold.is_empty() {
            let space = if rest.starts_with(' ') { " " } else { "" };
            text = format!("**{}**{space}{text}", markup::plain(&bold, PARAGRAPH));
        }
        self.describe("\n\n", &text, &(bold + &rest));
    }

    /// Adds the lines of what to do. Each command has its own.
    pub(super) fn action(&mut self, lines: &[String]) {
        for (index, line) in lines.iter().enumerate() {
            if index == 0 {
                self.stressed("Do:", &format!(" {line}"));
            } else {
                self.line(line);
            }
        }
    }

    /// Adds a line to the last paragraph.
    pub(super) fn line(&mut self, text: &str) {
        let text = self.secrets.scrub(text);
        self.describe("\n", &markup::with_code(&text, PARAGRAPH), &text);
    }

    /// Adds a paragraph of our own markup, in which no text of a user is escaped.
    pub(super) fn markup(&mut self, text: &str) {
        let text = self.secrets.scrub(text);
        self.describe("\n\n", &text, &text);
    }

    fn describe(&mut self, gap: &str, text: &str, plain: &str) {
        self.whole.extend([gap, plain]);
        let room = self
            .room()
            .min(DESCRIPTION - units(&self.reply.embed.description));
        let description = &mut self.reply.embed.description;

        // A later line that fits must not hide the gap.
        if self.is_cut || units(gap) + units(text) > room {
            self.is_cut = true;
        } else if description.is_empty() {
            text.clone_into(description);
        } else {
            description.extend([gap, text]);
        }
    }

    /// Adds a list below all paragraphs, unless it is empty. The lines without room are counted.
    pub(super) fn list(&mut self, title: &str, lines: impl IntoIterator<Item = String>) {
        let lines = Vec::from_iter(lines.into_iter().map(|line| self.secrets.scrub(&line)));
        if lines.is_empty() {
            return;
        }
        self.whole += &format!("\n\n{title}\n{}", lines.join("\n"));

        let (room, mut used) = (self.room().min(FIELD), 0);
        let escaped = lines.iter().map(|line| markup::with_code(line, LINE));
        let mut shown = Vec::from_iter(escaped.take_while(|line| {
            used += units(line) + 1;
            used <= room
        }));
        if shown.len() < lines.len() {
            shown.push(format!("… and {} more", lines.len() - shown.len()));
            self.is_cut = true;
        }
        self.reply.embed.fields.push(Field {
            name: title.to_owned(),
            value: shown.join("\n"),
            inline: false,
        });
    }

    fn room(&self) -> usize {
        let Embed {
            description,
            fields,
            ..
        } = &self.reply.embed;
        let fields = fields
            .iter()
            .map(|one| units(&one.name) + units(&one.value));
        ROOM.saturating_sub(units(description) + fields.sum::<usize>())
    }

    /// The answer. If something is cut, the whole text takes the place of the graph.
    pub(super) fn finish(mut self, rows: Vec<Row>, graph: Option<Upload>) -> Reply {
        self.reply.rows = rows;
        self.reply.upload = graph;
        if self.is_cut {
            self.reply.upload = Some(Upload::Text(self.whole + "\n"));
            self.reply.embed.footer += " · The file has the whole answer";
        }
        self.reply
    }
}

/// A text of a user as the label of an entry in a menu or a completion.
pub(super) fn label(text: &str, secrets: &Secrets) -> String {
    let label = markup::label(&secrets.scrub(text), LABEL);
    // Discord refuses an empty one.
    if label.is_empty() {
        "…".to_owned()
    } else {
        label
    }
}
