//! Splits a text into commands and words.

use std::iter::Peekable;
use std::str::Chars;

use super::{Outline, Output, Variables, is_assignment, is_of_name, without_assignments};

/// Longer words are cut, and further words dropped, so that variables that contain each other do
/// not fill the memory.
pub(super) const LONGEST_WORD: usize = 4096;
const MOST_WORDS: usize = 256;
/// So many substitutions may stand in each other.
const DEEPEST: usize = 8;

/// Gets the words of a command, the variables, and where its output goes.
type Each<'r> = &'r mut dyn FnMut(&[String], &mut Variables, &Output);

pub(super) struct Reader<'r> {
    letters: Peekable<Chars<'r>>,
    variables: &'r mut Variables,
    each: Each<'r>,
    depth: usize,
    outline: Outline,
}

/// The words of a command so far.
#[derive(Default)]
struct Words {
    done: Vec<String>,
    word: Option<String>,
    /// The operator of a redirection, if the next word belongs to it.
    redirection: Option<String>,
    /// The line that ends a here-document.
    last_line: Option<String>,
    /// The file that gets the standard output.
    file: Option<String>,
}

impl Words {
    fn push(&mut self, letter: char) {
        let word = self.word.get_or_insert_default();
        if word.len() < LONGEST_WORD {
            word.push(letter);
        }
    }

    /// Adds the value of a variable. Without quotes it may be several words.
    fn expand(&mut self, value: &str, is_quoted: bool) {
        let is_whole = is_quoted || self.word.as_deref().is_some_and(is_assignment);
        value.chars().for_each(|letter| {
            if letter.is_whitespace() && !is_whole {
                self.end()
            } else {
                self.push(letter)
            }
        });
    }

    fn end(&mut self) {
        let Some(word) = self.word.take() else { return };
        match self.redirection.take().as_deref() {
            Some("<<" | "<<-") => self.last_line = Some(word),
            Some(">" | ">|") => self.file = Some(word),
            None if self.done.len() < MOST_WORDS => self.done.push(word),
            _ => {}
        }
    }
}

impl<'r> Reader<'r> {
    pub(super) fn new(text: &'r str, variables: &'r mut Variables, each: Each<'r>) -> Reader<'r> {
        let letters = text.chars().peekable();
        Reader {
            letters,
            variables,
            each,
            depth: 0,
            outline: Outline::default(),
        }
    }

    /// Reads the whole text. The outline has no commands.
    pub(super) fn all(mut self) -> Outline {
        self.list(None);
        self.outline
    }

    /// Reads commands up to a letter, and returns the first.
    fn list(&mut self, end: Option<char>) -> Vec<String> {
        let (mut first, mut open) = (Vec::new(), 0_usize);
        loop {
            let (
                Words {
                    done,
                    last_line,
                    file,
                    ..
                },
                after,
            ) = self.command(end);
            let is_end = after.is_none() || (after == end && open == 0);
            // The name of a function, or a pattern of `case`.
            let is_name = after == Some('(') || (after == Some(')') && open == 0 && !is_end);
            open = (open + usize::from(after == Some('(')))
                .saturating_sub(usize::from(after == Some(')')));
            let words = without_assignments(&done, self.variables);
            self.outline.is_compound |=
                self.depth == 0 && (words.len() < done.len() || matches!(after, Some('(' | '&')));
            if !words.is_empty() && !is_name {
                let output = match file {
                    _ if self.depth > 0 => Output::Word,
                    Some(file) => Output::File(file),
                    None if after == Some('|') && self.letters.peek() != Some(&'|') => Output::Pipe,
                    None => Output::Usual,
                };
                (self.each)(words, self.variables, &output);
                // What another program gets as its input may be commands.
                last_line
                    .filter(|_| words[0] == "cat")
                    .inspect(|line| self.skip_to(line));
                first = if first.is_empty() {
                    words.to_vec()
                } else {
                    first
                };
            }
            if is_end {
                return first;
            }
        }
    }

    fn skip_to(&mut self, last_line: &str) {
        while self.letters.peek().is_some() {
            if self
                .letters
                .by_ref()
                .take_while(|letter| *letter != '\n')
                .collect::<String>()
                .trim()
                == last_line
            {
                return;
            }
        }
    }

    /// The next command, and the letter that ends it.
    fn command(&mut self, end: Option<char>) -> (Words, Option<char>) {
        let mut words = Words::default();
        let after = loop {
            let Some(letter) = self.letters.next() else {
                break None;
            };
            match letter {
                '&' if self.letters.peek() == Some(&'>') => words.end(),
                '(' if words
                    .word
                    .as_deref()
                    .is_some_and(|word| word.ends_with('=')) =>
                {
                    self.quoted(')', &mut words)
                }
                '\n' | ';' | '&' | '|' | '(' | ')' => break Some(letter),
                '`' if end == Some('`') => break end,
                '`' => self.substitution('`', &mut words),
                '<' | '>' => self.redirection(letter, &mut words),
                '#' if words.word.is_none() => {
                    while self.letters.next_if(|letter| *letter != '\n').is_some() {}
                }
                letter if letter.is_whitespace() => words.end(),
                '\\' => {
                    self.letters.next_if_eq(&'\r');
                    self.letters
                        .next()
                        .filter(|letter| *letter != '\n')
                        .into_iter()
                        .for_each(|letter| words.push(letter));
                }
                '\'' => {
                    words.word.get_or_insert_default();
                    self.letters
                        .by_ref()
                        .take_while(|letter| *letter != '\'')
                        .for_each(|letter| words.push(letter));
                }
                '"' => self.quoted('"', &mut words),
                '$' => self.parameter(&mut words, false),
                '~' if words.word.as_deref().is_none_or(|word| word.ends_with('=')) => {
                    words.expand(self.variables.get("HOME").unwrap_or("~"), true);
                }
                letter => words.push(letter),
            }
        };
        words.end();
        (words, after)
    }

    fn redirection(&mut self, first: char, words: &mut Words) {
        // The `2` of `2>`.
        let number = words.word.take_if(|word| {
            word.len() == 1 && word.starts_with(|letter: char| letter.is_ascii_digit())
        });
        words.end();
        let more = std::iter::from_fn(|| self.letters.next_if(|letter| "<>&|-".contains(*letter)));
        let operator: String = std::iter::once(first).chain(more).collect();
        let number = number.filter(|number| first == '>' && number != "1");
        words.redirection = Some(number.unwrap_or_default() + &operator);
        self.outline.has_redirection |= self.depth == 0;
    }

    /// The rest of a text in double quotes, of an array, or of the default of a variable.
    fn quoted(&mut self, end: char, words: &mut Words) {
        words.word.get_or_insert_default();
        while let Some(letter) = self.letters.next().filter(|letter| *letter != end) {
            match letter {
                '$' => self.parameter(words, true),
                '`' => self.substitution('`', words),
                '"' | '\'' if end != '"' => {}
                '\\' => match self
                    .letters
                    .next_if(|letter| ['$', '`', '"', '\\', '\n'].contains(letter))
                {
                    Some('\n') => {}
                    escaped => words.push(escaped.unwrap_or('\\')),
                },
                letter => words.push(letter),
            }
        }
    }

    /// Reads the commands of `$(…)`. Their output is known where they only name a file.
    fn substitution(&mut self, end: char, words: &mut Words) {
        let first = self.deeper(|reader| reader.list(Some(end)));
        let first: Vec<&str> = first
            .iter()
            .map(String::as_str)
            .filter(|word| !word.starts_with('-'))
            .collect();
        let output = match first[..] {
            ["dirname", path] => path.rsplit_once('/').map_or("$", |(folder, _)| folder),
            ["which" | "command" | "readlink" | "realpath" | "cd", path] => path,
            _ => "$",
        };
        words.expand(output, true);
    }

    fn deeper<T: Default>(&mut self, read: impl FnOnce(&mut Self) -> T) -> T {
        self.depth += 1;
        let result = if self.depth > DEEPEST {
            T::default()
        } else {
            read(self)
        };
        self.depth -= 1;
        result
    }

    /// Replaces `$NAME`, `${NAME}` and `${NAME:-default}` if the value is known. Anything else
    /// stays as `$NAME`.
    fn parameter(&mut self, words: &mut Words, is_quoted: bool) {
        if self.letters.next_if_eq(&'(').is_some() {
            return self.substitution(')', words);
        }
        let in_braces = self.letters.next_if_eq(&'{').is_some();
        let name: String = match self
            .letters
            .next_if(|letter| *letter == '@' || letter.is_ascii_digit())
        {
            Some(letter) => letter.into(),
            None => {
                std::iter::from_fn(|| self.letters.next_if(|letter| is_of_name(*letter))).collect()
            }
        };
        let mut inside = Words::default();
        if in_braces {
            self.deeper(|reader| reader.quoted('}', &mut inside));
        }
        let operator = inside.word.unwrap_or_default();
        let default = operator.trim_start_matches(':').strip_prefix(['-', '=']);
        let is_plain = ["", "[@]", "[0]"].contains(&operator.as_str())
            || operator.starts_with(":?")
            || default.is_some();
        let value = self
            .variables
            .get(if name == "BASH_SOURCE" { "0" } else { &name });
        let value = match operator.as_str() {
            "%/*" => value.and_then(|path| Some(path.rsplit_once('/')?.0)),
            _ => value.filter(|_| is_plain).or(default),
        };
        let value = value.map_or_else(|| format!("${name}"), str::to_owned);
        words.expand(&value, is_quoted && name != "@" && operator != "[@]");
        if operator.starts_with(":=") {
            self.variables.set(&name, &value);
        }
    }
}
