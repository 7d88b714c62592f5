//! Checks that `docs/metrics.md` is up to date.

use std::path::Path;

use crate::program::run;

#[test]
fn the_metrics_page_is_up_to_date() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/metrics.md");
    let written = std::fs::read_to_string(page).unwrap_or_default();
    assert!(
        written == run(&["families", "--format", "markdown"]).out,
        "docs/metrics.md is out of date: run `cargo xtask generate`"
    );
}
