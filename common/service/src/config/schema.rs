//! The JSON Schema of a configuration file, with which an editor completes and checks it.

use schemars::generate::SchemaSettings;
use schemars::transform::transform_subschemas;
use schemars::{JsonSchema, Schema};
use serde_json::{Map, Value, json};

/// The schema of `T` as JSON. It also allows the other forms that the reader takes, except keys and
/// words in another case.
#[must_use]
pub fn schema<T: JsonSchema>(title: &str) -> String {
    let settings = SchemaSettings::draft07()
        .with(|settings| settings.inline_subschemas = true)
        .with_transform(widen);
    let mut schema = settings.into_generator().into_root_schema_for::<T>();
    schema.insert("title".to_owned(), title.into());
    format!("{:#}\n", schema.to_value())
}

fn widen(schema: &mut Schema) {
    transform_subschemas(&mut widen, schema);
    let Some(keys) = schema.as_object_mut() else {
        return;
    };
    keys.remove("format");
    let mut types = match keys.get("type") {
        Some(Value::Array(types)) => types.clone(),
        one => one.cloned().into_iter().collect(),
    };
    let has = |name: &str| types.contains(&name.into());
    let more: &[&str] = match () {
        () if has("array") => return or_one_item(keys),
        () if has("object") => &["null"],
        () if has("string") && !keys.contains_key("const") && !keys.contains_key("enum") => {
            &["number", "boolean"]
        }
        () if has("boolean") || has("integer") => {
            let words = if has("boolean") {
                "^([Yy]es|[Nn]o|[Oo]n|[Oo]ff|true|false)$"
            } else {
                "^[0-9]+$"
            };
            keys.insert("pattern".to_owned(), words.into());
            &["string"]
        }
        () => return,
    };
    let more: Vec<Value> = more
        .iter()
        .filter(|name| !has(name))
        .map(|name| (*name).into())
        .collect();
    types.extend(more);
    keys.insert("type".to_owned(), types.into());
    either_spelling(keys);
}

fn or_one_item(keys: &mut Map<String, Value>) {
    let item = keys.remove("items").unwrap_or(Value::Bool(true));
    keys.remove("type");
    keys.insert(
        "anyOf".to_owned(),
        json!([{"type": ["array", "null"], "items": item}, item]),
    );
}

/// Allows `-` for `_` in keys, and the reverse. An editor offers only the usual spelling.
fn either_spelling(keys: &mut Map<String, Value>) {
    let other = |name: &str| {
        if name.contains('-') {
            name.replace('-', "_")
        } else {
            name.replace('_', "-")
        }
    };
    let names = keys
        .get("properties")
        .and_then(Value::as_object)
        .into_iter()
        .flatten();
    let others: Vec<String> = names
        .map(|(name, _)| name)
        .filter(|name| other(name) != **name)
        .map(|name| other(name))
        .collect();
    if others.is_empty() {
        return;
    }
    keys.insert(
        "patternProperties".to_owned(),
        json!({format!("^({})$", others.join("|")): true}),
    );
    if let Some(Value::Array(required)) = keys.remove("required") {
        let either =
            |name: &str| json!({"anyOf": [{"required": [name]}, {"required": [other(name)]}]});
        keys.insert(
            "allOf".to_owned(),
            required
                .iter()
                .filter_map(Value::as_str)
                .map(either)
                .collect(),
        );
    }
}
