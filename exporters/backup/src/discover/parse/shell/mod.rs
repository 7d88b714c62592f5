//! The commands of a shell script, as far as they can be read without running it. POSIX, "Shell
//! Command Language": 2.2 Quoting, 2.3 Token Recognition, 2.6 Word Expansions, 2.7 Redirection.
//!
//! Every command counts, also those of a branch that is never taken. What only the running shell
//! knows stays in the word as `$`.

use std::collections::BTreeMap;

mod reader;

use reader::Reader;

/// What may stand in front of a command.
const KEYWORDS: &[&str] = &[
    "!", "do", "elif", "else", "exec", "if", "then", "time", "until", "while", "{",
];
/// Commands whose arguments are assignments.
const DECLARATIONS: &[&str] = &["declare", "export", "local", "readonly", "typeset"];

/// The variables of a script, by name. There is no `Debug`: some are passwords.
#[derive(Clone, Default)]
pub struct Variables(BTreeMap<String, String>);

impl Variables {
    /// The value of a variable that was set, unless it is empty.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    }

    /// Sets a variable.
    pub(crate) fn set(&mut self, name: &str, value: &str) {
        self.0.insert(name.to_owned(), value.to_owned());
    }

    /// Sets `$0`, `$1` and so on, and `$@`, for a script that is started with these words.
    pub(crate) fn set_arguments(&mut self, words: &[String]) {
        for place in 0..10 {
            self.set(
                &place.to_string(),
                words.get(place).map_or("", String::as_str),
            );
        }
        self.set("@", &words.get(1..).unwrap_or_default().join(" "));
    }

    /// Sets a variable if `word` is `NAME=value`. Returns whether it is.
    pub(crate) fn assign(&mut self, word: &str) -> bool {
        let Some((name, value)) = word.split_once('=').filter(|(name, _)| is_name(name)) else {
            return false;
        };
        self.set(name, value);
        true
    }
}

/// Calls `each` with the words of every command, and with the variables that are set by then.
/// Assignments are no commands, and redirections no words.
pub fn commands(
    text: &str,
    variables: &mut Variables,
    mut each: impl FnMut(&[String], &mut Variables),
) {
    Reader::new(text, variables, &mut |words, variables, _| {
        each(words, variables)
    })
    .all();
}

/// Where the standard output of a command goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Output {
    /// Where that of the whole text goes.
    Usual,
    /// To the next command.
    Pipe,
    /// Into a file, which it replaces.
    File(String),
    /// Into a word: the command stands in `$(…)`.
    Word,
}

/// The same as [`commands`], with the output of each.
pub(crate) fn commands_with_output(
    text: &str,
    variables: &mut Variables,
    mut each: impl FnMut(&[String], &mut Variables, &Output),
) {
    Reader::new(text, variables, &mut each).all();
}

/// How a text for the shell is built.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Outline {
    /// Its commands, without those in `$(…)`.
    pub(crate) commands: Vec<Vec<String>>,
    /// Whether it has a `<` or a `>`.
    pub(crate) has_redirection: bool,
    /// Whether it has more than words and redirections: assignments, keywords, or several commands.
    pub(crate) is_compound: bool,
}

/// The outline of a text.
#[must_use]
pub(crate) fn outline(text: &str) -> Outline {
    let mut commands = Vec::new();
    let mut each = |words: &[String], _: &mut Variables, output: &Output| {
        commands.extend((*output != Output::Word).then(|| words.to_vec()));
    };
    let outline = Reader::new(text, &mut Variables::default(), &mut each).all();
    Outline {
        is_compound: outline.is_compound || commands.len() > 1,
        commands,
        ..outline
    }
}

/// The words of a command without the keywords and assignments in front of it, which are carried
/// out.
fn without_assignments<'w>(mut words: &'w [String], variables: &mut Variables) -> &'w [String] {
    while let Some((first, rest)) = words.split_first() {
        if DECLARATIONS.contains(&first.as_str()) {
            rest.iter().for_each(|word| _ = variables.assign(word));
            return &[];
        } else if !KEYWORDS.contains(&first.as_str()) && !variables.assign(first) {
            break;
        }
        words = rest;
    }
    words
}

/// Whether a word is `NAME=value`.
#[must_use]
pub(crate) fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| is_name(name))
}

fn is_name(text: &str) -> bool {
    text.starts_with(|letter: char| letter.is_ascii_alphabetic() || letter == '_')
        && text.chars().all(is_of_name)
}

fn is_of_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::reader::LONGEST_WORD;
    use super::*;

    fn read(text: &str) -> Vec<String> {
        let mut found = Vec::new();
        commands(text, &mut Variables::default(), |words, _| {
            found.push(words.join("|"))
        });
        found
    }

    #[test]
    fn commands_are_found_wherever_they_stand() {
        for (text, expected) in [
            (
                "#!/bin/sh\n# restic backup\nrestic backup /srv # all\n",
                &["restic|backup|/srv"][..],
            ),
            (
                "cd /srv && restic backup . || exit 1",
                &["cd|/srv", "restic|backup|.", "exit|1"],
            ),
            (
                "if ! restic backup /srv; then\n  logger failed; fi",
                &["restic|backup|/srv", "logger|failed", "fi"],
            ),
            (
                "restic backup \\\n  --tag 'a b' \"c \\\"d\\\"\" e\\ f",
                &["restic|backup|--tag|a b|c \"d\"|e f"],
            ),
            (
                "pg_dump shop | gzip > /srv/shop.gz",
                &["pg_dump|shop", "gzip"],
            ),
            (
                "rsync >>/log 2>&1 -a </dev/null /srv &>/log",
                &["rsync|-a|/srv"],
            ),
            (
                "tar czf /b/$(date +%F).tgz `pwd` \"$((1 + 1))\"",
                &["date|+%F", "pwd", "1|+|1", "tar|czf|/b/$.tgz|$|$"],
            ),
            (
                "rsync() { :; }; case $1 in\nborg) true;; esac; NEEDS=(rsync\n tar)",
                &[":", "}", "case|$1|in", "true", "esac"],
            ),
            (
                "cat <<-END >x\nrsync isn't run\n\tEND\nborg",
                &["cat", "borg"],
            ),
            ("exec rsync -a ''", &["rsync|-a|"]),
            ("echo 'open", &["echo|open"]),
            ("", &[]),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
    }

    #[test]
    fn variables_are_replaced_if_they_are_known() {
        let text = "export REPO=/srv/restic TAG=\"x\"\nBASE=/mnt; OWN=$BASE/a\n\
                    LEVEL=1 run $REPO ${REPO}/b \"$OWN\" '$OWN' $UNKNOWN ${REPO:-x} ${NONE:-/y} ${NONE%x} $1";
        assert_eq!(
            read(text)[0],
            "run|/srv/restic|/srv/restic/b|/mnt/a|$OWN|$UNKNOWN|/srv/restic|/y|$NONE|$1"
        );
        let text = "HOME=/root; R='restic -q'; B=$R; A=(-r \"/a\"); $B \"${A[@]}\" \"$R\" ~/x $(dirname /opt/a) $(which tar)";
        assert_eq!(
            read(text).last().unwrap(),
            "restic|-q|-r|/a|restic -q|/root/x|/opt|tar"
        );
    }

    #[test]
    fn variables_that_contain_each_other_stay_small() {
        let text = "A=aaaaaaaaaa\n".to_owned() + &"A=$A$A$A$A\n".repeat(100) + "run $A";
        assert!((LONGEST_WORD - 10..LONGEST_WORD + 10).contains(&read(&text)[0].len()));
    }

    #[test]
    fn substitutions_may_be_nested_without_end() {
        assert_eq!(
            read(&("$(\"${A:-".repeat(50_000) + "a")).len(),
            read(&"$(\"${A:-".repeat(40_000)).len()
        );
    }

    proptest! {
        #[test]
        fn any_text_is_read_without_a_panic(text in "(\\PC|[\n$\"'\\\\{}`;|=#()<>~]){0,200}") {
            read(&text);
            let _ = outline(&text);
        }
    }
}
