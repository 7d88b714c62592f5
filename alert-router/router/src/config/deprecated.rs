//! Finds what a configuration file may have only because a release accepted it, for a warning.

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
    let value = |key: &str| {
        key.split('.')
            .try_fold(file, |section, name| section.get(name))
    };
    let used = KEYS.iter().filter(|(old, _)| value(old).is_some());
    let reminder = value("timing.reminder").and_then(Value::as_str).map(|time| {
        format!("`timing.reminder: {time}` is deprecated, use `timing.reminder.critical` and `timing.reminder.warning`")
    });
    used.map(|(old, new)| format!("`{old}` is deprecated, use `{new}`"))
        .chain(reminder)
        .chain(without_targets(&file["routes"], "routes"))
        .collect()
}

/// `targets: []` looks as if it sent nothing.
fn without_targets(route: &Value, place: &str) -> Vec<String> {
    let is_empty =
        route["targets"].as_array().is_some_and(Vec::is_empty) && route.get("drop").is_none();
    let own = is_empty.then(|| {
        format!(
            "`{place}.targets: []` means the targets of the route above, or all; to send nothing write `drop: true`"
        )
    });
    let children = route["routes"].as_array().into_iter().flatten().enumerate();
    own.into_iter()
        .chain(
            children
                .flat_map(|(at, child)| without_targets(child, &format!("{place}.routes[{at}]"))),
        )
        .collect()
}

/// The deprecated name of a section, if it has one.
pub(super) fn old_name(section: &str) -> Option<&'static str> {
    KEYS.iter()
        .find(|(_, new)| *new == section)
        .map(|(old, _)| *old)
}
