//! A rule file in the format of Prometheus.

use anyhow::Result;
use serde::Deserialize;

use crate::catalogue::Catalogue;
use crate::rule::Rule;

#[derive(Deserialize)]
pub(crate) struct File {
    pub(crate) groups: Vec<Group>,
}

impl File {
    /// The text of the file. The rules of an alert get a comment with its source.
    pub(crate) fn text(&self, header: &str, catalogue: &Catalogue) -> Result<String> {
        let mut text = format!("{header}groups:\n");
        for group in &self.groups {
            text += &format!("- name: {}\n", group.name);
            if let Some(interval) = &group.interval {
                text += &format!("  interval: {interval}\n");
            }
            text += "  rules:\n";
            for rule in &group.rules {
                text.push('\n');
                let name = rule.alert.as_ref().or(rule.labels.get("alertname"));
                if let Some((name, alert)) =
                    name.and_then(|name| catalogue.alerts.get_key_value(name))
                {
                    text += &format!(
                        "  # {name}, from rules/source/{}/{}.yaml\n",
                        alert.set, alert.file
                    );
                }
                for line in yaml_serde::to_string(&[rule])?.lines() {
                    text += &format!("  {line}\n");
                }
            }
        }
        Ok(text)
    }
}

#[derive(Deserialize)]
pub(crate) struct Group {
    pub(crate) name: String,
    /// `None` for the interval in the configuration of Prometheus.
    pub(crate) interval: Option<String>,
    pub(crate) rules: Vec<Rule>,
}
