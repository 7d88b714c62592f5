//! Has promtool evaluate rules. It only compares, so it is told that no alert fires, and says which
//! ones do.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::Labels;
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::place::temporary;

/// A fortnight takes more than an hour on a slow or busy machine.
const TIMEOUT: Duration = Duration::from_secs(2 * 3600);

/// The firing alerts: their annotations, by their labels.
pub type Firing = BTreeMap<Labels, Labels>;

/// Runs a test file, and returns what promtool says about it.
///
/// # Errors
/// When promtool cannot run the test, or a rule fails.
pub fn differences(test: &str) -> Result<String> {
    let folder = temporary()?;
    let file = folder.path().join("test.yaml");
    std::fs::write(&file, test)?;
    let mut running = peer("promtool")
        .args(["test", "rules"])
        .arg(&file)
        .start()?;
    let status = running.ended(TIMEOUT)?;
    let output = running.log();
    ensure!(
        output.contains("SUCCESS") || output.contains("got:"),
        "promtool ended with {status}:\n{output}"
    );
    let failed = output
        .lines()
        .find(|line| line.trim_start().starts_with("rule: "));
    ensure!(failed.is_none(), "{}", failed.unwrap_or_default());
    Ok(output)
}

/// The alerts that fired although none was expected, by the second of the evaluation.
///
/// # Errors
/// When the output has another form.
pub fn alerts(output: &str) -> Result<BTreeMap<u64, Firing>> {
    let mut found: BTreeMap<u64, Firing> = BTreeMap::new();
    let (mut second, mut labels) = (0, None);
    for line in output.lines().map(str::trim) {
        if let Some((_, time)) = line
            .strip_prefix("alertname: ")
            .and_then(|line| line.split_once(", time: "))
        {
            second = seconds(time.trim_end_matches(','))?;
        } else if line.starts_with("Labels:{") {
            labels = label_sets(line)?.pop();
        } else if line.starts_with("Annotations:{") {
            let annotations = label_sets(line)?.pop().context("annotations")?;
            found.entry(second).or_default().insert(
                labels.take().context("labels before annotations")?,
                annotations,
            );
        }
    }
    Ok(found)
}

/// The seconds of a duration such as `1d2h30s`.
///
/// # Errors
/// When the text is none.
pub fn seconds(text: &str) -> Result<u64> {
    let part = |part: &str| {
        let units = [
            ("s", 1),
            ("m", 60),
            ("h", 3600),
            ("d", 86_400),
            ("w", 604_800),
        ];
        units.into_iter().find_map(|(unit, seconds)| {
            Some(part.strip_suffix(unit)?.parse::<u64>().ok()? * seconds)
        })
    };
    let sum: Option<u64> = text.split_inclusive(char::is_alphabetic).map(part).sum();
    sum.with_context(|| format!("`{text}` is no duration"))
}

/// All `{name="value", …}` in a line.
///
/// # Errors
/// When a value is not in quotes.
pub fn label_sets(line: &str) -> Result<Vec<Labels>> {
    let mut sets = Vec::new();
    let mut rest = line;
    while let Some((_, inner)) = rest.split_once('{') {
        let mut labels = Labels::new();
        rest = inner;
        while let Some((name, after)) = rest.split_once('=').filter(|_| !rest.starts_with('}')) {
            let mut values = serde_json::Deserializer::from_str(after).into_iter::<String>();
            let value = values
                .next()
                .context("a value")?
                .with_context(|| after.to_owned())?;
            rest = &after[values.byte_offset()..];
            labels.insert(name.trim_start_matches([',', ' ']).to_owned(), value);
        }
        sets.push(labels);
    }
    Ok(sets)
}
