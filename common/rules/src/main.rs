//! Writes the rule files of this checkout from `rules/source`, as `cargo xtask generate rules`
//! does.

#![expect(
    clippy::disallowed_methods,
    reason = "reads and writes the files of the checkout"
)]

use std::fs;
use std::path::Path;

use anyhow::Result;

fn main() -> Result<()> {
    let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../rules");
    for (file, text) in gjallarhorn_rules::compile_all(&rules)? {
        // A file that is written again has the programs that include it compiled again.
        if !fs::read_to_string(&file).is_ok_and(|old| old == text) {
            fs::write(file, text)?;
        }
    }
    Ok(())
}
