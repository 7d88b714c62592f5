//! The datasets that a command names, for `covers`. A command that may leave something out names
//! none.

use std::collections::BTreeSet;
use std::path::Path;

use super::Findings;

/// Parts of the options that choose files or datasets.
const CHOOSING: [&str; 8] = [
    "clude",
    "filter",
    "pattern",
    "-from",
    "-size",
    "-age",
    "skip-parent",
    "existing",
];

/// A dataset or a folder that a command copies.
pub(crate) struct Original {
    name: String,
    /// Whether the datasets below it are copied too.
    is_recursive: bool,
}

/// What a backup program copies with these arguments.
pub(super) fn originals(program: &str, arguments: &[String]) -> Vec<Original> {
    let (options, words): (Vec<&str>, Vec<&str>) = arguments
        .iter()
        .map(String::as_str)
        .partition(|word| word.starts_with('-'));
    let has = |letters: &[char]| {
        options
            .iter()
            .any(|option| !option.starts_with("--") && option.contains(letters))
    };
    let is_recursive = has(&['r']) || options.contains(&"--recursive");
    // The word after an option may be its value. The last one is the destination.
    let before_last = || words.iter().rev().nth(1).copied().into_iter().collect();
    let at_end = || {
        arguments
            .iter()
            .rev()
            .take_while(|word| word.starts_with('/'))
            .map(String::as_str)
            .collect()
    };
    let ends_plainly = arguments
        .iter()
        .rev()
        .take(2)
        .all(|word| !word.starts_with('-'));
    let names: Vec<&str> = match program {
        _ if options
            .iter()
            .any(|option| CHOOSING.iter().any(|part| option.contains(part)))
            || !ends_plainly =>
        {
            Vec::new()
        }
        "syncoid" => before_last(),
        "rsync" if (is_recursive || has(&['a'])) && !has(&['f', 'F', 'C']) => before_last(),
        "rclone" if !has(&['f']) => before_last(),
        "kopia" | "borg" if words.contains(&"create") && !has(&['e']) => at_end(),
        _ => Vec::new(),
    };
    names
        .into_iter()
        .map(|name| Original {
            name: name.to_owned(),
            is_recursive: is_recursive && program == "syncoid",
        })
        .collect()
}

/// The lines with `covers`. They have only names of datasets that exist, so no other word of a
/// command is printed.
pub(super) fn setting(originals: &[Original], findings: &Findings) -> Vec<String> {
    let mounted = || {
        findings
            .mounts
            .iter()
            .filter(|mount| mount.kind == "zfs" && mount.root == "/")
    };
    let all = || {
        findings
            .datasets
            .iter()
            .chain(mounted().map(|mount| &mount.source))
    };
    let dataset = |Original { name, is_recursive }: &Original| {
        let at_path = || {
            mounted()
                .find(|mount| Path::new(&mount.point) == Path::new(name))
                .map(|mount| &mount.source)
        };
        let dataset = all().find(|dataset| *dataset == name).or_else(at_path)?;
        // `covers` also names the datasets below.
        let has_children =
            all().any(|other| other != dataset && Path::new(other).starts_with(dataset));
        (*is_recursive || !has_children).then_some(dataset.as_str())
    };
    let datasets: BTreeSet<&str> = originals.iter().filter_map(dataset).collect();
    if datasets.is_empty() {
        return Vec::new();
    }
    let advice = "# Say where the copy is: `pool: POOL`, `pool: HOST:POOL` or `offsite: true`.";
    vec![
        format!("covers: {}", serde_json::Value::from_iter(datasets)),
        advice.to_owned(),
    ]
}
