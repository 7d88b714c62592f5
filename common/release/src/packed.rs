//! The files that `build.rs` has compressed. They are unpacked at their first use, which a service
//! may never reach.

use std::sync::LazyLock;

use flate2::bufread::GzDecoder;

static RULES: LazyLock<String> =
    LazyLock::new(|| unpack(include_bytes!(concat!(env!("OUT_DIR"), "/rules.gz"))));
static PLAIN: LazyLock<String> =
    LazyLock::new(|| unpack(include_bytes!(concat!(env!("OUT_DIR"), "/rules-plain.gz"))));
static SOURCES: LazyLock<String> =
    LazyLock::new(|| unpack(include_bytes!(concat!(env!("OUT_DIR"), "/rules-source.gz"))));
static DASHBOARDS: LazyLock<String> =
    LazyLock::new(|| unpack(include_bytes!(concat!(env!("OUT_DIR"), "/dashboards.gz"))));

/// The default rule files: the set (`essential`, `house` or `optional`), the name without its
/// ending, and the text of each.
pub fn rule_files() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    files(&RULES)
}

/// The same for the plain rules.
pub(crate) fn plain_rule_files() -> impl Iterator<Item = (&'static str, &'static str, &'static str)>
{
    files(&PLAIN)
}

/// The same for the sources of both.
pub fn rule_sources() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    files(&SOURCES)
}

/// The name without its ending, and the text of each dashboard.
pub(crate) fn dashboards() -> impl Iterator<Item = (&'static str, &'static str)> {
    files(&DASHBOARDS).map(|(_, name, text)| (name, text))
}

#[expect(
    clippy::expect_used,
    reason = "the bytes are a part of the program, and a test unpacks them"
)]
fn unpack(packed: &[u8]) -> String {
    std::io::read_to_string(GzDecoder::new(packed)).expect("build.rs compresses text")
}

fn files(unpacked: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    let mut parts = unpacked.split_terminator('\0');
    std::iter::from_fn(move || Some((parts.next()?, parts.next()?, parts.next()?)))
}
