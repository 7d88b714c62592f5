//! Advice names the commands of the Debian packages. Another installation, such as the Helm chart,
//! says what replaces them.

use serde::Deserialize;

/// Pairs of a text and its replacement. By default there are none.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Commands(Vec<(String, String)>);

impl Commands {
    /// Applies the pairs from the first to the last, each to the result of those before it.
    pub fn replace(&self, text: &str) -> String {
        let pairs = self.0.iter().filter(|(old, _)| !old.is_empty());
        pairs.fold(text.to_owned(), |text, (old, new)| text.replace(old, new))
    }
}
