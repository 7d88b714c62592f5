//! Reads what Prometheus and Alertmanager have in common.

use anyhow::{Result, bail};
use gjallarhorn_client::Response;
use gjallarhorn_service::config::{parse, seconds_in_any_order};
use jiff::Timestamp;
use serde::de::DeserializeOwned;

/// The largest configuration.
const CONFIG_BYTES: usize = 1 << 20;
/// The deepest one; see [`depth`].
const CONFIG_DEPTH: usize = 500;

/// The time by the server's clock.
pub(super) fn date(response: &Response) -> Option<Timestamp> {
    jiff::fmt::rfc2822::DateTimeParser::new()
        .parse_timestamp(response.header("date")?)
        .ok()
}

/// Reads the configuration that a server shows.
pub(super) fn configuration<T: DeserializeOwned>(text: &str) -> Result<T> {
    if text.len() > CONFIG_BYTES || depth(text) > CONFIG_DEPTH {
        bail!("its configuration is too large");
    }
    Ok(parse("its configuration", text)?)
}

/// The most brackets that are open at the same time. The parser needs a time that grows with the
/// square of this.
fn depth(text: &str) -> usize {
    let (mut open, mut deepest) = (0_usize, 0);
    for byte in text.bytes() {
        match byte {
            b'[' | b'{' => open += 1,
            b']' | b'}' => open = open.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(open);
    }
    deepest
}

/// The whole seconds of a time as both servers write it: `1m30s`, `500ms`.
pub(super) fn seconds(text: &str) -> Option<u64> {
    let whole = text
        .strip_suffix("ms")
        .map_or(text, |rest| rest.trim_end_matches(char::is_numeric));
    let is_below_a_second = whole.is_empty() && !text.is_empty();
    if is_below_a_second {
        Some(0)
    } else {
        seconds_in_any_order(whole).filter(|seconds| *seconds <= u32::MAX.into())
    }
}

/// `HOST:PORT` of a URL; empty if it is none.
pub(super) fn address(url: &str) -> String {
    gjallarhorn_daemon::names::address(url).unwrap_or_default()
}
