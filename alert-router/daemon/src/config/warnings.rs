//! Finds what is valid in a configuration file, but does not mean what it seems to.

use serde_json::Value;

/// One sentence for each such place in a file.
pub(crate) fn of(file: &Value) -> Vec<String> {
    without_targets(&file["routes"], "routes")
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
