//! What only an application may send: buttons and menus that lead back to it, the choices of a
//! completion, and the list of its commands.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{Complaints, components, text};

/// A list of `least` to `most` entries.
fn list<'a>(
    complaints: &mut Complaints,
    path: &str,
    value: &'a Value,
    (least, most): (usize, usize),
) -> &'a [Value] {
    let entries = value.as_array().map(Vec::as_slice).unwrap_or_default();
    if !(least..=most).contains(&entries.len()) {
        let message = format!("Must be between {least} and {most} in length.");
        complaints.add(path, "BASE_TYPE_BAD_LENGTH", message);
    }
    entries
}

/// A text that must be there, with at most this length.
fn required(complaints: &mut Complaints, path: &str, object: &Value, key: &str, most: usize) {
    let path = format!("{path}.{key}");
    if object[key].is_null() {
        complaints.add(&path, "BASE_TYPE_REQUIRED", "This field is required");
    }
    text::between(complaints, &path, &object[key], 1, most);
}

/// The rows of a message.
pub(crate) fn rows(complaints: &mut Complaints, value: &Value) {
    let mut ids = BTreeSet::new();
    for (index, row) in list(complaints, "components", value, (0, 5))
        .iter()
        .enumerate()
    {
        let path = format!("components.{index}.components");
        let is_menu = row["components"][0]["type"] == 3;
        let parts = list(
            complaints,
            &path,
            &row["components"],
            (1, if is_menu { 1 } else { 5 }),
        );

        for (index, part) in parts.iter().enumerate() {
            let path = format!("{path}.{index}");
            if part["style"] == 5 {
                components::check_button(complaints, &path, part);
                continue;
            }
            required(complaints, &path, part, "custom_id", 100);
            if !ids.insert(part["custom_id"].to_string()) {
                complaints.add(
                    &path,
                    "COMPONENT_CUSTOM_ID_DUPLICATED",
                    "Component custom id cannot be duplicated",
                );
            }
            if is_menu {
                menu(complaints, &path, part);
            } else {
                required(complaints, &path, part, "label", 80);
            }
        }
    }
}

fn menu(complaints: &mut Complaints, path: &str, menu: &Value) {
    text::limited(
        complaints,
        &format!("{path}.placeholder"),
        &menu["placeholder"],
        150,
    );
    let mut values = BTreeSet::new();
    for option in list(complaints, path, &menu["options"], (1, 25)) {
        required(complaints, path, option, "label", 100);
        required(complaints, path, option, "value", 100);
        if !values.insert(option["value"].to_string()) {
            complaints.add(
                path,
                "COMPONENT_OPTION_VALUE_DUPLICATED",
                "The specified option value is already used",
            );
        }
    }
}

/// The choices of a completion, or of an option of a command.
pub(crate) fn choices(complaints: &mut Complaints, value: &Value) {
    for choice in list(complaints, "choices", value, (0, 25)) {
        required(complaints, "choices", choice, "name", 100);
        required(complaints, "choices", choice, "value", 100);
    }
}

/// The commands of an application that has these `installations`.
pub(crate) fn commands(complaints: &mut Complaints, value: &Value, installations: &Value) {
    for command in list(complaints, "_", value, (0, 100)) {
        let options = list(complaints, "options", &command["options"], (0, 25));
        for named in options.iter().chain([command]) {
            required(complaints, "command", named, "name", 32);
            required(complaints, "command", named, "description", 100);
            choices(complaints, &named["choices"]);
        }
        for kind in list(
            complaints,
            "integration_types",
            &command["integration_types"],
            (0, 2),
        ) {
            if installations[kind.to_string()].is_null() {
                let message = "The application does not support this installation context.";
                complaints.add(
                    "integration_types",
                    "APPLICATION_COMMAND_INVALID_INTEGRATION_TYPE",
                    message,
                );
            }
        }
    }
}
