//! Finds the shell commands in the documents, and checks what they name: flags of our programs,
//! units, packages and files.

use std::path::Path;

use anyhow::Result;
use clap::error::ErrorKind;

use crate::runbook::{self, Code, Form};
use crate::tree;

/// Words that end a command in a line of shell.
const SEPARATORS: &[&str] = &["|", "||", "&&", ";", "do", "then", "else"];
/// Words of the shell's own grammar that begin a part without a program.
const GRAMMAR: &[&str] = &["for", "done", "fi", "break", "continue"];
/// What may stand before the name of a program.
const BEFORE: &[&str] = &["sudo", "--", "root", "exec"];

/// A command in a document: one line of shell, or several if it continues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The document and the line in it where the block begins.
    pub place: String,
    /// The command as it stands there.
    pub text: String,
}

/// The commands of all documents of the checkout, except recorded results, and those of the units.
///
/// # Errors
/// When a file cannot be read.
pub fn of_checkout(root: &Path) -> Result<Vec<Line>> {
    let mut found = Vec::new();
    for file in tree::files(root, ".md")?
        .into_iter()
        .filter(|file| !file.starts_with("benches"))
    {
        found.extend(lines(&file, &tree::read(&root.join(&file))?));
    }
    for file in tree::files(root, ".service")? {
        let unit = tree::read(&root.join(&file))?;
        let starts = unit
            .lines()
            .filter(|line| line.starts_with("ExecStart="))
            .filter_map(ours);
        found.extend(starts.map(|text| Line {
            place: file.display().to_string(),
            text: text.to_owned(),
        }));
    }
    Ok(found)
}

/// The commands of a document. A code block contains shell, unless it names another language or
/// begins like YAML. Elsewhere in the text, only commands of our programs are found.
#[must_use]
pub fn lines(document: &Path, text: &str) -> Vec<Line> {
    let mut found = Vec::new();
    for code in runbook::code(text) {
        let commands = if is_shell(&code) {
            commands(&code.text)
        } else {
            let lines = code.text.lines();
            lines.filter_map(ours).map(str::to_owned).collect()
        };
        found.extend(commands.into_iter().map(|text| Line {
            place: format!("{}:{}", document.display(), code.line),
            text,
        }));
    }
    found
}

/// Whether it is a block of shell.
#[must_use]
pub fn is_shell(code: &Code) -> bool {
    match &code.form {
        Form::Span => false,
        Form::Fenced(language) if !["", "sh"].contains(&language.as_str()) => false,
        _ => !is_yaml(&code.text),
    }
}

/// The command of one of our programs in a line of any language, such as a crontab.
fn ours(line: &str) -> Option<&str> {
    if own(line).is_empty() {
        None
    } else {
        line.get(line.find("gjallarhorn-")?..)
    }
}

fn is_yaml(block: &str) -> bool {
    let first = block
        .lines()
        .find(|line| !line.starts_with('#'))
        .and_then(|line| line.split_whitespace().next());
    first.is_some_and(|word| word == "-" || (word.len() > 1 && word.ends_with(':')))
}

/// Joins lines that belong together. In a block with `$ ` before the commands, the other lines are
/// output.
fn commands(block: &str) -> Vec<String> {
    let has_output = block.starts_with("$ ");
    let (mut found, mut open) = (Vec::new(), String::new());
    for line in block.lines().filter_map(|line| {
        if has_output {
            line.strip_prefix("$ ")
        } else {
            Some(line)
        }
    }) {
        open.push_str(line);
        if is_complete(&open) {
            found.push(std::mem::take(&mut open))
        } else {
            open.push('\n')
        }
    }
    found.extend(Some(open).filter(|rest| !rest.is_empty()));
    found
}

fn is_complete(text: &str) -> bool {
    let Some(words) = words(text) else {
        return false;
    };
    let count = |wanted: &str| words.iter().filter(|word| *word == wanted).count();
    let continues = words
        .iter()
        .rev()
        .nth(1)
        .is_some_and(|word| ["|", "||", "&&"].contains(&word.as_str()));
    !continues && count("do") == count("done")
}

/// The words of a command, without comments, with `;` at the end of each line. `None` if the last
/// line is not complete.
fn words(text: &str) -> Option<Vec<String>> {
    let (mut found, mut open) = (Vec::new(), String::new());
    for line in text.lines() {
        open.push_str(line);
        if let Some(continued) = open.strip_suffix('\\') {
            open.truncate(continued.len());
        } else if let Some(words) = shlex::split(&open) {
            found.extend(
                words
                    .into_iter()
                    .flat_map(semicolon_apart)
                    .chain([";".to_owned()]),
            );
            open.clear();
        } else {
            open.push('\n');
        }
    }
    open.is_empty().then_some(found)
}

fn semicolon_apart(word: String) -> Vec<String> {
    match word.strip_suffix(';') {
        Some(head) => vec![head.to_owned(), ";".to_owned()],
        None => vec![word],
    }
}

impl Line {
    /// The programs that it starts, each with its arguments.
    #[must_use]
    pub fn programs(&self) -> Vec<Vec<String>> {
        let words = words(&self.text).unwrap_or_default();
        let parts = words
            .split(|word| SEPARATORS.contains(&word.as_str()))
            .map(|part| {
                let is_before = |word: &&String| *word == "sudo" || is_assignment(word);
                // `key=$(openssl rand 9)` is one word of the shell.
                let part = if part.first().is_some_and(|first| first.contains("=$(")) {
                    &[]
                } else {
                    part
                };
                part.iter()
                    .skip_while(is_before)
                    .cloned()
                    .collect::<Vec<_>>()
            });
        parts
            .filter(|part| {
                part.first()
                    .is_some_and(|first| !GRAMMAR.contains(&first.as_str()))
            })
            .collect()
    }

    /// What is wrong with it.
    #[must_use]
    pub fn findings(&self, root: &Path) -> Vec<String> {
        let programs = self.programs();
        let missing = programs.iter().flat_map(|program| missing(program, root));
        let wrong = own(&self.text)
            .into_iter()
            .filter_map(|words| refused(&words));
        missing
            .chain(wrong)
            .map(|finding| format!("{}: `{}`: {finding}", self.place, self.text))
            .collect()
    }
}

fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        !name.is_empty()
            && name
                .bytes()
                .all(|byte| byte == b'_' || byte.is_ascii_alphanumeric())
    })
}

/// Names of units, packages, make targets and files in a command that this repository does not
/// have.
fn missing(program: &[String], root: &Path) -> Vec<String> {
    let name = program[0].as_str();
    let arguments = program[1..].iter().map(String::as_str);
    let is_ours = |word: &&str| {
        word.starts_with("gjallarhorn")
            || (word.ends_with("-exporter") && !word.starts_with("prometheus-"))
    };
    let exists = |path: String| root.join(path).exists();
    match name {
        "systemctl" | "journalctl" => {
            let units = arguments
                .map(|word| word.trim_end_matches(".service").trim_end_matches(".timer"))
                .filter(is_ours)
                .filter(|unit| !exists(format!("deploy/systemd/{unit}.service")));
            units
                .map(|unit| format!("there is no unit {unit}"))
                .collect()
        }
        "apt" => {
            let packages = arguments
                .filter(is_ours)
                .filter(|name| !["gjallarhorn-exporter", "gjallarhorn-router"].contains(name));
            packages
                .map(|package| format!("there is no package {package}"))
                .collect()
        }
        _ => {
            let files =
                arguments.filter(|word| word.starts_with("deploy/") && !word.contains(['{', '*']));
            files
                .filter(|file| !exists((*file).to_owned()))
                .map(|file| format!("there is no {file}"))
                .collect()
        }
    }
}

/// The command lines of our two programs in a command.
fn own(text: &str) -> Vec<Vec<String>> {
    let words = words(text).unwrap_or_default();
    let parts = words.split(|word| SEPARATORS.contains(&word.as_str()));
    let found = parts.filter_map(|part| {
        let is_first = |at: usize| {
            at == 0 || BEFORE.contains(&part[at - 1].as_str()) || is_assignment(&part[at - 1])
        };
        let at = (0..part.len()).find(|at| is_first(*at) && program_of(&part[*at]).is_some())?;
        Some(
            part[at..]
                .iter()
                .take_while(|word| !word.starts_with(['>', '<']))
                .cloned()
                .collect(),
        )
    });
    found.collect()
}

/// The name, if the word starts one of our programs.
fn program_of(word: &str) -> Option<&str> {
    word.rsplit('/')
        .next()
        .filter(|name| ["gjallarhorn-exporter", "gjallarhorn-router"].contains(name))
}

/// Why the program would refuse its command line.
fn refused(words: &[String]) -> Option<String> {
    let command = match program_of(words.first()?)? {
        "gjallarhorn-router" => gjallarhorn_router::command(),
        _ => gjallarhorn_exporter::command(),
    };
    let count = words.len();
    // The documents say ROLE where any role can stand.
    let words = words
        .iter()
        .map(|word| if word == "ROLE" { "zfs" } else { word });
    let error = command.try_get_matches_from(words).err()?;
    let is_only_named = error.kind() == ErrorKind::MissingRequiredArgument && count == 2;
    (error.use_stderr() && !is_only_named).then(|| {
        error
            .to_string()
            .lines()
            .next()
            .unwrap_or_default()
            .to_owned()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn findings(page: &str) -> String {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        lines(Path::new("a.md"), page)
            .iter()
            .flat_map(|line| line.findings(&root))
            .collect()
    }

    #[test]
    fn mistakes_in_commands_are_found() {
        for (page, finding) in [
            (
                "    for a in b; do\n      journalctl -u gjallarhorn $a\n    done\n",
                "there is no unit gjallarhorn",
            ),
            (
                "    ls && sudo gjallarhorn-router sned-test\n",
                "unrecognized subcommand",
            ),
            (
                "Run `gjallarhorn-exporter explain zfs --jsn`.\n",
                "unexpected argument",
            ),
            (
                "```cron\n0 2 * * * root gjallarhorn-exporter run --nme x -- true\n```\n",
                "required arguments",
            ),
            (
                "    journalctl -u gjallarhorn-routr\n",
                "there is no unit gjallarhorn-routr",
            ),
            (
                "    sudo apt purge gjallarhorn\n",
                "there is no package gjallarhorn",
            ),
            (
                "    helm install deploy/chart\n",
                "there is no deploy/chart",
            ),
        ] {
            assert!(findings(page).contains(finding), "{page}{}", findings(page));
        }
    }

    #[test]
    fn output_configuration_and_good_commands_are_no_findings() {
        let page = "    $ gjallarhorn-exporter explain zfs\n    apt gjallarhorn\n\n```yaml\na: deploy/b\n```\n\n    c: deploy/d\n\n    key=$(cat deploy/e)\n";
        assert_eq!(findings(page), "");
    }
}
