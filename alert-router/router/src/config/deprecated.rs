//! Finds the deprecated keys of a configuration file, for a warning. `sections.rs` accepts them.

use serde_json::Value;

/// Each deprecated key, and its replacement.
const KEYS: [(&str, &str); 6] = [
    ("intake", "endpoint"),
    ("intake.basic", "endpoint.basic_auth"),
    ("endpoint.basic", "endpoint.basic_auth"),
    ("keep", "retention"),
    ("keep.raw", "retention.webhooks"),
    ("retention.raw", "retention.webhooks"),
];

/// One sentence for each deprecated key in a file.
pub(crate) fn warnings(file: &Value) -> Vec<String> {
    let value = |key: &str| key.split('.').try_fold(file, |section, name| section.get(name));
    let used = KEYS.iter().filter(|(old, _)| value(old).is_some());
    let reminder = value("timing.reminder").and_then(Value::as_str).map(|time| {
        format!("`timing.reminder: {time}` is deprecated, use `timing.reminder.critical` and `timing.reminder.warning`")
    });
    used.map(|(old, new)| format!("`{old}` is deprecated, use `{new}`")).chain(reminder).collect()
}

/// The deprecated name of a section, if it has one.
pub(super) fn old_name(section: &str) -> Option<&'static str> {
    KEYS.iter().find(|(_, new)| *new == section).map(|(old, _)| *old)
}
