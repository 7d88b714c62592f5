//! A person's own rules, in the folder `rules` beside the router's file. Prometheus loads copies
//! with the label by which Alertmanager's route takes our alerts.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_service::bounded;
use gjallarhorn_setup::yaml;
use yaml_serde::Value;

use super::folder::{self, HEADER, MARK, OWN_PREFIX};
use super::remark::{Remark, Verdict};
use super::source::{RuleFile, beside};

const MAX_BYTES: usize = 1 << 20;

/// What Prometheus should load of them.
#[derive(Debug, Default)]
pub(crate) struct Own {
    /// Where the person has written them.
    pub(super) folder: PathBuf,
    /// The copies. A file with a mistake keeps its last one.
    pub(crate) files: Vec<RuleFile>,
    /// One for each file that is not taken.
    pub(crate) mistakes: Vec<Remark>,
}

impl Own {
    /// Reads those that belong to a file of the router, or to the usual one. `copies` is the folder
    /// that Prometheus loads.
    pub(crate) fn read(configuration: Option<&Path>, copies: &Path) -> Own {
        let folder = beside(configuration).with_file_name("rules");
        Own::checked_by(folder, copies, |file| {
            folder::promtool([file])?.context("promtool must check it, and is not installed")
        })
    }

    fn checked_by(folder: PathBuf, copies: &Path, check: impl Fn(&Path) -> Result<()>) -> Own {
        let mut own = Own {
            folder,
            ..Own::default()
        };
        // `alerts apply` may be told to write into a folder of that name.
        if !own.folder.is_dir() || own.folder.join(MARK).exists() {
            return own;
        }
        let names = match bounded::list(&own.folder, folder::MAX_FILES) {
            Ok(names) => names,
            Err(error) => {
                own.refuse(&own.folder.clone(), &error.into());
                let last = folder::written(copies).into_iter();
                own.files = last
                    .filter(|file| file.name.starts_with(OWN_PREFIX))
                    .collect();
                return own;
            }
        };

        for original in names {
            let Some(name) = name_of_copy(&original) else {
                continue;
            };
            let path = own.folder.join(original);
            let text = copy(&path, &check).unwrap_or_else(|error| {
                own.refuse(&path, &error);
                bounded::read_text(&copies.join(&name), 2 * MAX_BYTES).ok()
            });
            own.files.extend(text.map(|text| RuleFile { name, text }));
        }
        own
    }

    fn refuse(&mut self, path: &Path, error: &anyhow::Error) {
        let words = format!("{} is not taken: {error:#}", path.display());
        let line = Vec::from_iter(words.split_whitespace()).join(" ");
        let line = line.replace(char::is_control, "");
        self.mistakes.push(Verdict::NotInForce.because(line));
    }
}

/// `None` for what editors leave beside a file.
fn name_of_copy(original: &str) -> Option<String> {
    let ending = match Path::new(original).extension()?.to_str()? {
        _ if original.starts_with('.') => return None,
        "yaml" => "",
        "yml" => ".yaml",
        _ => return None,
    };
    Some(format!("{OWN_PREFIX}{original}{ending}"))
}

/// The text of the copy; `None` if the file has no rule.
fn copy(path: &Path, check: impl Fn(&Path) -> Result<()>) -> Result<Option<String>> {
    ensure!(path.is_file(), "it is no file");
    let text = bounded::read_text(path, MAX_BYTES)?;
    // The original, so that an error names the person's lines.
    check(path)?;

    let mut tree = yaml::tree(&text)?;
    let mut has_rules = false;
    for group in items(&mut tree, "groups") {
        let name = group["name"].as_str().unwrap_or_default();
        ensure!(
            !name.starts_with("gjallarhorn-"),
            "the group `{name}` needs a name that does not begin with `gjallarhorn-`"
        );
        for rule in items(group, "rules") {
            has_rules = true;
            label(rule)?;
        }
    }
    let text = yaml_serde::to_string(&tree)?;
    Ok(has_rules.then(|| format!("{HEADER} from a file of your own. Change that one.\n{text}")))
}

fn items<'a>(value: &'a mut Value, key: &str) -> impl Iterator<Item = &'a mut Value> {
    let list = value.get_mut(key).and_then(Value::as_sequence_mut);
    list.into_iter().flatten()
}

/// Adds [`LABEL`] to an alerting rule.
fn label(rule: &mut Value) -> Result<()> {
    let mut labels = rule["labels"].as_mapping().cloned().unwrap_or_default();
    // The copy would have 1.1 in place of 1.10.
    for (name, value) in &labels {
        let name = name.as_str().unwrap_or_default();
        ensure!(!value.is_f64(), "write the value of `{name}` in quotes");
    }
    if let Some(rule) = rule.as_mapping_mut()
        && rule.contains_key("alert")
    {
        labels.insert(LABEL.0.into(), LABEL.1.into());
        rule.insert("labels".into(), labels.into());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const RULES: &str = "groups:\n- name: mine\n  rules:\n  - {record: a:b, expr: up}\n  \
        - {alert: A, expr: up == 0}\n  - {alert: B, expr: up, labels: {severity: critical}}\n";

    #[test]
    fn alerts_get_the_label_and_a_mistake_keeps_the_last_copy_until_its_file_is_deleted() {
        let (folder, copies) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        let read = || Own::checked_by(folder.path().into(), copies.path(), |_| Ok(()));
        for name in ["a.yaml", "a.yml", "a.yaml~", ".#a.yaml"] {
            write(name, RULES);
        }
        write("later.yaml", "# Nothing yet.\n");
        let first = read();
        let names = Vec::from_iter(first.files.iter().map(|file| &file.name));
        assert_eq!(names, ["own-a.yaml", "own-a.yml.yaml"]);
        let text = &first.files[0].text;
        assert_eq!(text.matches("rules: gjallarhorn").count(), 2, "{text}");
        assert!(text.contains("severity: critical") && first.mistakes.is_empty());
        for file in &first.files {
            fs::write(copies.path().join(&file.name), &file.text).unwrap();
        }

        write("a.yaml", "groups:\n- name: a\n\trules: []\n");
        let broken = read();
        assert_eq!(broken.files, first.files);
        let said = &broken.mistakes[0].text;
        assert!(
            said.contains("a.yaml is not taken") && said.contains("line 3"),
            "{said}"
        );

        fs::remove_file(folder.path().join("a.yaml")).unwrap();
        let rest = read().files;
        assert_eq!(folder::differences(copies.path(), &rest).1, ["own-a.yaml"]);

        write(MARK, "");
        assert_eq!(read().files, []);
    }
}
