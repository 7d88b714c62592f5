//! An answer to a command, and its JSON, made with serenity's builders.

use bytes::Bytes;
use gjallarhorn_engine::Embed;
use serenity::builder::{
    CreateActionRow, CreateAllowedMentions, CreateAttachment, CreateButton, CreateSelectMenu,
    CreateSelectMenuKind, CreateSelectMenuOption, EditInteractionResponse,
};
use serenity::model::application::ButtonStyle;

use crate::targets::discord::request::{Body, embed};
use crate::targets::form::File;

/// An answer. Every text is escaped, without secrets, and within Discord's limits.
#[derive(Clone, Debug, Default)]
pub struct Reply {
    /// The line above the embed.
    pub content: String,
    /// The rest.
    pub embed: Embed,
    /// At most five. An empty one is left out.
    pub rows: Vec<Row>,
    /// Its file.
    pub upload: Option<Upload>,
}

/// What a person can press.
#[derive(Clone, Debug)]
pub enum Row {
    /// At most five.
    Buttons(Vec<Button>),
    /// The text of a menu, and at most 25 entries. Choosing one is the same as pressing a button.
    Menu(&'static str, Vec<Choice>),
}

/// A button, with a label of at most 80 units.
#[derive(Clone, Debug)]
pub enum Button {
    /// The value comes back as [`super::Order::Button`]. No other button of the answer may have it.
    Order(Choice),
    /// The value is a URL.
    Link(Choice),
}

/// An entry of a menu or a completion, or a button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// What a person reads: 1 to 100 units, without markup.
    pub label: String,
    /// What the router gets: 1 to 100 characters.
    pub value: String,
}

/// A file.
#[derive(Clone, Debug)]
pub enum Upload {
    /// A PNG, which is shown in the embed.
    Graph(Bytes),
    /// The whole text of an answer that is too long.
    Text(String),
}

impl Reply {
    /// The body of the edit that shows it. Nothing of an earlier answer in that message stays.
    pub(super) fn body(self) -> serde_json::Result<Body> {
        let file = self.upload.map(|upload| match upload {
            Upload::Graph(png) => File::graph(png),
            Upload::Text(text) => File::text("answer.txt", text),
        });
        let mut card = embed(&self.embed);
        if let Some(image) = file.as_ref().filter(|file| file.is_image()) {
            card = card.attachment(&image.name);
        }

        let edit = EditInteractionResponse::new()
            .content(self.content)
            .embed(card)
            .components(self.rows.into_iter().enumerate().filter_map(row).collect())
            .allowed_mentions(CreateAllowedMentions::new())
            .clear_attachments();
        let Some(file) = file else {
            return Ok(Body::json(serde_json::to_vec(&edit)?));
        };
        // The JSON has only the name, and the form has the bytes.
        let edit = edit.new_attachment(CreateAttachment::bytes([], &file.name));
        Ok(Body::form(&serde_json::to_vec(&edit)?, &file))
    }
}

fn row((place, row): (usize, Row)) -> Option<CreateActionRow> {
    match row {
        Row::Buttons(buttons) if !buttons.is_empty() => Some(CreateActionRow::Buttons(
            buttons.into_iter().map(button).collect(),
        )),
        Row::Menu(text, entries) if !entries.is_empty() => {
            let entry = |one: Choice| CreateSelectMenuOption::new(one.label, one.value);
            let options = entries.into_iter().map(entry).collect();
            let kind = CreateSelectMenuKind::String { options };
            let menu = CreateSelectMenu::new(format!("menu {place}"), kind);
            Some(CreateActionRow::SelectMenu(menu.placeholder(text)))
        }
        Row::Buttons(_) | Row::Menu(..) => None,
    }
}

fn button(button: Button) -> CreateButton {
    match button {
        Button::Order(Choice { label, value }) => CreateButton::new(value)
            .label(label)
            .style(ButtonStyle::Secondary),
        Button::Link(Choice { label, value }) => CreateButton::new_link(value).label(label),
    }
}
