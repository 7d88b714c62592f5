//! The numbered steps of a runbook, for a test that does exactly what the page says.

use anyhow::Result;

use crate::tree;

/// A step in the section "Do".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// Its number.
    pub number: u32,
    /// The text before its commands: when to do it, and why.
    pub text: String,
    /// Its commands.
    pub commands: String,
}

/// The numbered steps below `## Do`, up to the next heading.
#[must_use]
pub fn steps(page: &str) -> Vec<Step> {
    let body = page.lines().skip_while(|line| *line != "## Do").skip(1);
    let mut steps: Vec<Step> = Vec::new();
    let mut fenced = false;
    for line in body.take_while(|line| !line.starts_with('#')) {
        let line_text = line.trim();
        if line_text.starts_with("```") {
            fenced = !fenced;
        } else if let Some((number, text)) = numbered(line).filter(|_| !fenced) {
            steps.push(Step {
                number,
                text: text.to_owned(),
                commands: String::new(),
            });
        } else if let Some(step) = steps.last_mut() {
            let into = if fenced {
                &mut step.commands
            } else {
                &mut step.text
            };
            into.push_str(if fenced { "" } else { " " });
            into.push_str(line_text);
            into.push_str(if fenced { "\n" } else { "" });
        }
    }
    steps
        .iter_mut()
        .for_each(|step| step.text = step.text.trim().to_owned());
    steps
}

/// The commands that end the alarm NOSPACE of etcd. As in a terminal, the next one runs even if one
/// fails.
///
/// # Errors
/// When the runbook cannot be read.
pub fn end_nospace() -> Result<String> {
    let page = tree::read(&gjallarhorn_rig::place::checkout().join("rules/runbooks/EtcdAlarm.md"))?;
    let commands: String = steps(&page).into_iter().map(|step| step.commands).collect();
    Ok(format!(
        "set +e\n{commands}etcdctl put check 1 && ! etcdctl alarm list | grep NOSPACE"
    ))
}

fn numbered(line: &str) -> Option<(u32, &str)> {
    let (number, text) = line.split_once(". ")?;
    number.parse().ok().map(|number| (number, text))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "# A\n\n## Look\n\n1. No step of these.\n\n## Do\n\nWords.\n\n1. Start it, then\n   wait:\n\n   ```sh\n   \
                        microk8s start\n   ```\n\n2. Ask:\n\n   ```sh\n   ask 1. NODE\n   again\n   ```\n\nMore.\n\n## Over when\n\n1. Never.\n";

    #[test]
    fn steps_are_found_with_their_commands() {
        let step = |number, text: &str, commands: &str| Step {
            number,
            text: text.into(),
            commands: commands.into(),
        };
        let found = steps(PAGE);
        assert_eq!(
            found[0],
            step(1, "Start it, then wait:", "microk8s start\n")
        );
        assert_eq!(found[1].commands, "ask 1. NODE\nagain\n");
        assert_eq!(found.len(), 2);
    }
}
