//! The text of a dashboard's file. All files must fit into one ConfigMap, of which indenting every
//! value would waste a third.

use serde_json::Value;

/// From this depth on a value is on one line: a query, or the settings of all columns.
const ONE_LINE: usize = 4;

/// The JSON with a line for each setting of a panel and for each query.
///
/// A colon is always followed by a space: the chart and the command `dashboards` look for
/// `"value": []`.
#[must_use]
pub fn text(dashboard: &Value) -> String {
    written(dashboard, 0) + "\n"
}

fn written(value: &Value, depth: usize) -> String {
    let field = |(name, value): (&String, &Value)| {
        format!("{}: {}", Value::from(&**name), written(value, depth + 1))
    };
    let (open, parts, close): (_, Vec<_>, _) = match value {
        Value::Object(fields) => ('{', fields.iter().map(field).collect(), '}'),
        Value::Array(items) => (
            '[',
            items.iter().map(|item| written(item, depth + 1)).collect(),
            ']',
        ),
        _ => return value.to_string(),
    };
    let line = format!("{open}{}{close}", parts.join(","));
    if depth >= ONE_LINE || line.len() < 120 {
        return line;
    }
    let indent = "  ".repeat(depth);
    format!(
        "{open}\n{indent}  {}\n{indent}{close}",
        parts.join(&format!(",\n{indent}  "))
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn the_text_is_the_same_json_with_a_line_for_each_query() {
        let query = json!({"expr": "a{b=\"\n\"} or ".repeat(20), "value": []});
        let dashboard = json!({"panels": [{"targets": [query, query], "\"": {}}]});
        let text = text(&dashboard);
        assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), dashboard);
        assert_eq!(
            text.lines()
                .filter(|line| line.contains("expr") && line.contains(r#""value": []"#))
                .count(),
            2
        );
    }
}
