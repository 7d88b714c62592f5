//! The commands `rules` and `dashboards`: write the files that are included in the programs.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use gjallarhorn_service::bounded;
use gjallarhorn_service::whole_file::{Access, Draft};

use crate::packed;

/// The links of a column with the names of alerts, as a dashboard is shipped.
const NO_LINKS: &str = r#""value": []"#;

/// Where and how the files are written.
#[derive(Clone, Debug, clap::Args)]
pub struct Destination {
    /// Directory to write to; created if it does not exist
    #[arg(value_name = "FOLDER")]
    folder: PathBuf,
    /// URL at which browsers reach the router, for links to its runbooks
    #[arg(long, value_name = "URL", value_parser = router_url)]
    router_url: Option<String>,
    /// Replace files that differ, such as those of an earlier version
    #[arg(long)]
    force: bool,
    /// Write plain rules: one `expr` and `for` for each alert, to edit, or for vmalert, Thanos and
    /// Mimir
    // The command `rules` shows it.
    #[arg(long, hide = true)]
    plain: bool,
}

impl Destination {
    /// Writes the alert rules, and returns what to do next.
    ///
    /// # Errors
    /// A file cannot be written, or exists with another content.
    pub fn write_rules(&self) -> Result<String> {
        let shipped: Vec<_> = if self.plain {
            packed::plain_rule_files().collect()
        } else {
            packed::rule_files().collect()
        };
        let mut files = Vec::new();
        for (set, name, text) in shipped {
            // As in the Debian package, only the other sets have a directory of their own.
            let path = if set == "essential" {
                format!("{name}.yaml")
            } else {
                format!("{set}/{name}.yaml")
            };
            files.push((path, text.to_owned()));
        }
        let folder = self.write_rule_files(files)?;

        let patterns = format!("{folder}/*.yaml and {folder}/house/*.yaml");
        // With both kinds loaded, every alert would fire twice.
        let next = if self.plain {
            format!(
                "Wrote the plain alert rules. To use all of them, load {patterns} in place of the default rules."
            )
        } else {
            format!("Wrote the alert rules. Add {patterns} to `rule_files:` in prometheus.yml.")
        };
        Ok(format!(
            "{next}\nThe directory `optional` has more rules.\n"
        ))
    }

    /// Whether the plain rules are wanted.
    #[must_use]
    pub fn is_plain(&self) -> bool {
        self.plain
    }

    /// Whether the folder has a file of this name.
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        self.folder.join(name).exists()
    }

    /// Writes rule files, given by their names and texts. Returns the absolute folder.
    ///
    /// # Errors
    /// A file cannot be written, or exists with another content.
    pub fn write_rule_files(&self, files: Vec<(String, String)>) -> Result<String> {
        let router = self.router_url.as_deref().unwrap_or_default();
        let link = format!("runbook_url: {router}/");
        let files = files.into_iter();
        let linked = files.map(|(name, text)| (name.into(), text.replace("runbook_url: /", &link)));
        self.write(linked.collect())
    }

    /// Writes the dashboards, and returns what to do next.
    ///
    /// # Errors
    /// A file cannot be written, or exists with another content.
    pub fn write_dashboards(&self) -> Result<String> {
        ensure!(!self.plain, "--plain is a flag of the command `rules`");
        let folder = self.write(dashboards(self.router_url.as_deref()))?;
        Ok(format!(
            "Wrote the dashboards. Import {folder}/*.json in Grafana.\n"
        ))
    }

    /// Writes nothing if that would undo a person's change. Returns the absolute folder.
    fn write(&self, files: Vec<(PathBuf, String)>) -> Result<String> {
        let folder: PathBuf = std::path::absolute(&self.folder)?.components().collect();
        let files = files
            .into_iter()
            .map(|(name, text)| (folder.join(name), text));
        let changed: Vec<_> = files
            .filter(|(path, text)| {
                !bounded::read_text(path, text.len()).is_ok_and(|old| old == *text)
            })
            .collect();
        for (path, _) in &changed {
            ensure!(
                self.force || !path.exists(),
                "{} exists and differs, so nothing was written. --force replaces it",
                path.display()
            );
        }
        let failed = |path: &Path| format!("cannot write {}", path.display());
        // All drafts come first, so that a full disk does not leave the files of two versions.
        let mut drafts = Vec::new();
        for (path, text) in &changed {
            let made = path.parent().map_or(Ok(()), fs::create_dir_all);
            drafts.push((
                path,
                made.and_then(|()| Draft::new(path, text, Access::Usual))
                    .with_context(|| failed(path))?,
            ));
        }
        for (path, draft) in drafts {
            draft.commit().with_context(|| failed(path))?;
        }
        Ok(folder.display().to_string())
    }
}

/// The names and texts of the dashboards. Their alerts link to the runbooks of the router at this
/// URL, if it is a plain one.
#[must_use]
pub fn dashboards(router: Option<&str>) -> Vec<(PathBuf, String)> {
    let own = router
        .and_then(|url| router_url(url).ok())
        .map(|url| format!("{url}/runbooks/${{__value.raw}}"));
    let url = own.or_else(|| crate::published("rules/runbooks/${__value.raw}.md"));
    let links = url.map(|url| {
        format!(r#""value": [{{"targetBlank": true, "title": "What to do", "url": "{url}"}}]"#)
    });
    let links = links.as_deref().unwrap_or(NO_LINKS);
    packed::dashboards()
        .map(|(name, text)| {
            (
                PathBuf::from(format!("{name}.json")),
                text.replace(NO_LINKS, links),
            )
        })
        .collect()
}

/// Allows only characters that mean nothing in YAML, JSON and the templates of Prometheus and
/// Grafana.
fn router_url(text: &str) -> Result<String, &'static str> {
    let url = text.trim_end_matches('/');
    let rest = url
        .strip_prefix("http://")
        .or_else(|| url.strip_prefix("https://"));
    let is_plain = rest.is_some_and(|rest| {
        rest.chars()
            .all(|letter| letter.is_ascii_alphanumeric() || "-._~:/[]%".contains(letter))
    });
    is_plain
        .then(|| url.to_owned())
        .ok_or("expected a URL such as http://pi.lan:19193, without a user name or a query")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn to(folder: &tempfile::TempDir) -> Destination {
        Destination {
            folder: folder.path().to_owned(),
            router_url: None,
            force: false,
            plain: false,
        }
    }

    fn read(folder: &tempfile::TempDir, name: &str) -> String {
        bounded::read_text(&folder.path().join(name), 1 << 20).unwrap()
    }

    #[test]
    fn the_advice_names_each_directory_with_default_rules() {
        let folder = tempfile::tempdir().unwrap();
        let advice = to(&folder).write_rules().unwrap();
        for pattern in ["*.yaml", "house/*.yaml"] {
            let pattern = folder.path().join(pattern);
            assert!(advice.contains(pattern.to_str().unwrap()), "{advice}");
        }
    }

    #[test]
    fn an_edited_file_is_only_replaced_on_request() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("zfs.yaml"), "mine").unwrap();
        assert!(
            to(&folder)
                .write_rules()
                .unwrap_err()
                .to_string()
                .contains("zfs.yaml exists and differs")
        );
        assert_eq!(
            (
                fs::read_dir(&folder).unwrap().count(),
                &*read(&folder, "zfs.yaml")
            ),
            (1, "mine")
        );
        Destination {
            force: true,
            ..to(&folder)
        }
        .write_rules()
        .unwrap();
        assert_eq!(
            read(&folder, "zfs.yaml"),
            include_str!("../../../rules/essential/zfs.yaml")
        );
        assert_eq!(
            read(&folder, "optional/pi.yaml"),
            include_str!("../../../rules/optional/pi.yaml")
        );
        to(&folder)
            .write_rules()
            .expect("equal files are no obstacle");
    }

    #[test]
    fn runbook_links_lead_to_the_router() {
        let folder = tempfile::tempdir().unwrap();
        let destination = Destination {
            router_url: router_url("http://pi.lan:19193/").ok(),
            ..to(&folder)
        };
        destination
            .write_rules()
            .and_then(|_| destination.write_dashboards())
            .unwrap();
        assert!(
            read(&folder, "zfs.yaml")
                .contains("runbook_url: http://pi.lan:19193/runbooks/ZfsPoolDegraded\n")
        );
        let dashboard: serde_json::Value =
            serde_json::from_str(&read(&folder, "gjallarhorn-house.json")).unwrap();
        assert_eq!(
            dashboard
                .to_string()
                .matches("http://pi.lan:19193/runbooks/${__value.raw}")
                .count(),
            1
        );
        for bad in [
            "pi.lan",
            "http://",
            "http://a:b@pi",
            "http://pi/\"",
            "http://pi/{{.}}",
            "http://pi\nx: y",
        ] {
            assert!(router_url(bad).is_err(), "{bad}");
        }
    }
}
