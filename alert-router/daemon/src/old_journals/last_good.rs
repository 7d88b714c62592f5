//! Gives a last good copy of an earlier release the keys of today.

/// `copy` with each removed key replaced by what it meant. A copy has one key in each line, and is
/// indented by two spaces. Its lines are changed and not its values, because a value that is read
/// and written again may change, as `0123` does.
pub(crate) fn with_todays_keys(copy: &str) -> String {
    let mut text = String::new();
    let mut above: Vec<String> = Vec::new();
    for line in copy.lines() {
        let entry = line.trim_start();
        let indent = &line[..line.len() - entry.len()];
        let (key, value) = entry.split_once(':').unwrap_or((entry, ""));

        // A key may be written in any case, and with `-` or `_`.
        let letters = key.chars().filter(char::is_ascii_alphanumeric);
        above.truncate(indent.len() / 2);
        above.push(letters.collect::<String>().to_lowercase());
        let path: Vec<&str> = above
            .iter()
            .map(String::as_str)
            .filter(|key| !key.is_empty())
            .collect();

        text += &match path[..] {
            _ if above.last().is_some_and(String::is_empty) => format!("{line}\n"),
            ["intake"] => format!("{indent}endpoint:{value}\n"),
            ["intake" | "endpoint", "basic"] => format!("{indent}basic_auth:{value}\n"),
            ["keep"] => format!("{indent}retention:{value}\n"),
            ["keep" | "retention", "raw"] => format!("{indent}webhooks:{value}\n"),
            ["timing", "reminder"] if value.starts_with(" \"") => {
                format!("{indent}reminder: {{critical:{value}, warning:{value}}}\n")
            }
            ["oldmetriclabels"] => continue,
            _ => format!("{line}\n"),
        };
    }
    text
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::{load_with_text, parse};

    use super::*;
    use crate::config::Config;

    fn meaning(file: &str) -> Config {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("router.yaml");
        std::fs::write(&path, file).unwrap();
        let (_, copy) = load_with_text::<serde_json::Value>(&path).unwrap();
        parse("", &with_todays_keys(&copy)).unwrap()
    }

    #[test]
    fn a_removed_key_keeps_its_meaning() {
        let today = "endpoint: {bearer_token_files: [/t], basic_auth: {username: a, password_file: /b}}\n\
                     retention: {webhooks: 2d}\ntiming: {reminder: {critical: 6h, warning: 6h}}";
        for old in [
            "intake: {bearer_token_files: [/t], basic: {username: a, password_file: /b}}\n\
             keep: {raw: 2d}\ntiming: {reminder: 6h}\nold_metric_labels: true",
            "Old-Metric-Labels: no\nendpoint: {bearer_token_files: /t, Basic: {username: a, password_file: /b}}\n\
             retention: {raw: 2d}\ntiming: {reminder: 6h}",
            today,
        ] {
            assert_eq!(meaning(old), parse("", today).unwrap(), "{old}");
        }
    }

    #[test]
    fn the_same_words_stay_in_other_places() {
        let file = "senders: {intake: {}, keep: {}}\nroutes: {routes: [{match: [a=b], reminder: 1h}]}\n\
                    timing:\n  reminder:\n";
        assert_eq!(meaning(file), parse("", file).unwrap());
    }
}
