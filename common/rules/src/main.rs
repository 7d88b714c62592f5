//! Writes the rule files of this checkout from `rules/source`.

#![expect(clippy::disallowed_methods, reason = "reads and writes the files of the checkout")]

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

fn main() -> Result<()> {
    let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../rules");
    for set in gjallarhorn_rules::SETS {
        for entry in fs::read_dir(rules.join("source").join(set))? {
            let source = entry?;
            let text = gjallarhorn_rules::compile(&fs::read_to_string(source.path())?);
            let text = text.with_context(|| format!("rules/source/{set}/{}", source.file_name().display()))?;
            let file = rules.join(set).join(source.file_name());
            // A file that is written again has the programs that include it compiled again.
            if !fs::read_to_string(&file).is_ok_and(|old| old == text) {
                fs::write(file, text)?;
            }
        }
    }
    Ok(())
}
