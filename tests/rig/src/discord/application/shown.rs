//! An answer to a command, as a person reads it.

use std::fmt;

use serde_json::{Value, json};

use crate::discord::Attached;

/// One state of the message. `Display` shows its texts with their markup, and its buttons.
#[derive(Clone, Debug)]
pub struct Shown {
    /// The id of the message.
    pub(super) id: String,
    /// As it was sent.
    pub body: Value,
    /// Its files.
    pub files: Vec<Attached>,
    /// Whether only the person who has asked sees it.
    pub is_private: bool,
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn entries(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

impl Shown {
    /// Its first line.
    #[must_use]
    pub fn content(&self) -> &str {
        text(&self.body["content"])
    }

    /// Whether one of its texts or labels has this text.
    #[must_use]
    pub fn has(&self, wanted: &str) -> bool {
        self.to_string().contains(wanted)
    }

    /// The lines of the field with this name.
    #[must_use]
    pub fn field(&self, name: &str) -> Vec<&str> {
        let fields = entries(&self.body["embeds"][0]["fields"]).iter();
        let named = fields.filter(|field| field["name"] == name);
        named
            .flat_map(|field| text(&field["value"]).lines())
            .collect()
    }

    /// The label of each button and entry of a menu, with the data that it sends.
    pub(super) fn pressable(&self) -> Vec<(String, Value)> {
        let rows = entries(&self.body["components"]).iter();
        let mut all = Vec::new();
        for part in rows.flat_map(|row| entries(&row["components"])) {
            let data = json!({"custom_id": part["custom_id"], "component_type": part["type"]});
            for option in entries(&part["options"]) {
                let mut data = data.clone();
                data["values"] = json!([option["value"]]);
                all.push((text(&option["label"]).to_owned(), data));
            }
            if part["type"] == 2 && part["custom_id"].is_string() {
                all.push((text(&part["label"]).to_owned(), data));
            }
        }
        all
    }
}

impl fmt::Display for Shown {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{}", self.content())?;
        for embed in entries(&self.body["embeds"]) {
            writeln!(out, "{}", text(&embed["description"]))?;
            for field in entries(&embed["fields"]) {
                writeln!(
                    out,
                    "\n**{}**\n{}",
                    text(&field["name"]),
                    text(&field["value"])
                )?;
            }
            writeln!(out, "\n{}", text(&embed["footer"]["text"]))?;
        }
        for file in &self.files {
            writeln!(
                out,
                "(file {}, {} bytes)",
                file.filename,
                file.content.len()
            )?;
        }
        for row in entries(&self.body["components"]) {
            for part in entries(&row["components"]) {
                write!(
                    out,
                    "[{}{}] ",
                    text(&part["label"]),
                    text(&part["placeholder"])
                )?;
                for option in entries(&part["options"]) {
                    write!(out, "\n  > {}", text(&option["label"]))?;
                }
            }
            writeln!(out)?;
        }
        Ok(())
    }
}
