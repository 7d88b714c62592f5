//! Configuration files: YAML as people type it, every key known, every value bounded.
//!
//! A configuration struct derives `Deserialize` with `#[serde(deny_unknown_fields, default)]` at
//! every level, and `JsonSchema` for [`schema`]. Then the error of [`load`] is one sentence with
//! the file, the line, the key and the nearest valid key. Values are typed: [`Span`] for times,
//! [`Size`] for bytes, [`BaseUrl`] for servers, [`crate::secret::SecretFile`] for secrets.
//!
//! `tree` reads the text, `reader` gives its values to the structs, and `mistake` has the words
//! for what is wrong.

mod amounts;
mod mistake;
mod reader;
mod schema;
mod tree;
mod units;
mod url;

#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};

use crate::bounded;
use crate::failure::{Failure, FailureKind};

pub use amounts::seconds_in_any_order;
pub use mistake::{KEY, nearest};
pub use schema::schema;
pub use units::{Size, Span};
pub use url::BaseUrl;

/// The largest configuration file.
const LIMIT_BYTES: usize = 1024 * 1024;

/// YAML does not take a non-breaking space for a space.
const NO_BREAK: char = '\u{a0}';

/// The usual cures for a text that is not YAML.
const HINT: &str = "In this line and above it, check for tabs, wrong indentation, an open quote, \
                    a missing space after a colon, and missing quotes around a value that \
                    begins with `*`, `@`, `%`, `!` or `:`";

/// Why a configuration was refused. `Display` is a complete sentence for the user.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    /// The file cannot be read.
    #[error("the configuration file cannot be read")]
    Unreadable(#[source] Failure),
    /// The file has a mistake.
    #[error("{file}:{line}: {message}")]
    Wrong {
        /// The file.
        file: String,
        /// The line, from 1.
        line: usize,
        /// What is wrong and, where it is known, what to write instead.
        message: String,
    },
}

/// The configuration file that a program reads: the one that the user named, otherwise the default
/// one if it exists.
///
/// A default file that cannot be accessed counts as existing, so that reading it fails: a program
/// must not start with default values because it may not read its configuration.
#[must_use]
pub fn config_file(named: Option<&Path>, usual: &Path) -> Option<PathBuf> {
    let missing = |error: std::io::Error| FailureKind::of_io(&error) == FailureKind::Absent;
    match named {
        Some(named) => Some(named.to_owned()),
        None if std::fs::symlink_metadata(usual).is_err_and(missing) => None,
        None => Some(usual.to_owned()),
    }
}

/// Reads a configuration file of at most 1 MiB; an empty one gives the defaults. Blocks: call it
/// before the event loop starts or on a worker.
///
/// # Errors
/// [`ConfigError`].
pub fn load<T: DeserializeOwned>(path: &Path) -> Result<T, ConfigError> {
    let text = bounded::read_text(path, LIMIT_BYTES).map_err(ConfigError::Unreadable)?;
    parse(&path.display().to_string(), &text)
}

/// Like [`load`], with the keys and values as a text without comments. Files that differ only in
/// comments and layout give the same text.
///
/// # Errors
/// [`ConfigError`].
pub fn load_with_text<T: DeserializeOwned>(path: &Path) -> Result<(T, String), ConfigError> {
    let text = bounded::read_text(path, LIMIT_BYTES).map_err(ConfigError::Unreadable)?;
    let config = parse(&path.display().to_string(), &text)?;
    let mut bare = String::new();
    // A file with only comments has no tree.
    if let Ok(root) = tree::read(&text) {
        root.write(0, &mut bare);
    }
    Ok((config, bare))
}

/// Like [`load`], from a text. `file` is the name in error messages.
///
/// # Errors
/// [`ConfigError::Wrong`].
pub fn parse<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, ConfigError> {
    let error = match parse_as_written(file, text) {
        Ok(config) => return Ok(config),
        Err(error) => error,
    };

    // Text from a chat or a web page looks right, and the parser reports it at another place.
    let has_one = |line: &str| line.split('#').next().unwrap_or(line).contains(NO_BREAK);
    let Some(index) = text.lines().position(has_one) else {
        return Err(error);
    };
    // Within a value such a space may be meant, and then the mistake is another one.
    let with_spaces = parse_as_written::<T>(file, &text.replace(NO_BREAK, " "));
    if with_spaces.is_err_and(|other| other.to_string() == error.to_string()) {
        return Err(error);
    }
    Err(ConfigError::Wrong {
        file: file.to_owned(),
        line: index + 1,
        message:
            "this line has a non-breaking space. Replace each one in the file by a normal space"
                .to_owned(),
    })
}

fn parse_as_written<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, ConfigError> {
    let text = bounded::without_mark(text);
    let text = if is_empty(text) { "{}" } else { text };
    let wrong = |line, message| ConfigError::Wrong {
        file: file.to_owned(),
        line,
        message,
    };

    let mut root = tree::read(text).map_err(|unread| {
        // The library's words rarely name the cause, and may repeat a secret from the file.
        let (line, column) = tree::place(text, &unread.error);
        let not_yaml = || format!("YAML cannot be read at column {column}. {HINT}");
        wrong(line, unread.excess.unwrap_or_else(not_yaml))
    })?;

    reader::read(&root).map_err(|mistake| {
        let line = tree::line(text, &mut root, mistake.node());
        wrong(line, mistake.to_string())
    })
}

/// For `deserialize_with`: a key without anything below it switches its section on, with the
/// defaults.
///
/// # Errors
/// Those of `T`.
pub fn with_defaults<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(
    input: D,
) -> Result<Option<T>, D::Error> {
    Option::deserialize(input).map(|section| Some(section.unwrap_or_default()))
}

/// Whether a file has only comments. YAML reads that as null, which cannot be deserialized into a
/// struct.
fn is_empty(text: &str) -> bool {
    text.split(['\n', '\r'])
        .map(str::trim)
        .all(|line| line.is_empty() || line.starts_with('#') || line == "---")
}
