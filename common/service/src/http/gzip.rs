//! Compresses responses for clients that accept gzip.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::GzEncoder;
use hyper::header::{self, HeaderValue};

use super::request::{Answer, Head};

/// Smaller pages fit into a few packets and are not compressed.
const MIN_BYTES: usize = 8 * 1024;
/// A page of metrics shrinks at least by this factor. It determines the initial size of the buffer.
const RATIO: usize = 4;

/// A response with the page, compressed if the page is large enough and the client accepts that.
pub(super) fn answer(content_type: &'static str, page: String, head: &Head) -> Answer {
    let is_worthwhile = page.len() >= MIN_BYTES && is_accepted(head);
    // Compressing in memory should never fail. If it does, the page is sent uncompressed.
    let compressed = if is_worthwhile {
        compress(&page).ok()
    } else {
        None
    };
    let answer = match compressed {
        Some(bytes) => Answer::of(200, content_type, bytes)
            .with(header::CONTENT_ENCODING, HeaderValue::from_static("gzip")),
        None => Answer::of(200, content_type, page),
    };
    answer.with(header::VARY, HeaderValue::from_static("accept-encoding"))
}

fn compress(page: &str) -> std::io::Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::with_capacity(page.len() / RATIO), Compression::fast());
    encoder.write_all(page.as_bytes())?;
    encoder.finish()
}

/// Whether the client accepts gzip (RFC 9110 section 12.5.3: by name or `*`, unless with weight 0).
fn is_accepted(head: &Head) -> bool {
    let codings = head
        .header("accept-encoding")
        .unwrap_or_default()
        .split(',');
    codings
        .map(|coding| coding.split(';').map(str::trim))
        .any(|mut coding| {
            let name = coding.next().unwrap_or_default();
            let weight = coding
                .find_map(|part| part.strip_prefix("q="))
                .map_or(Ok(1.0), str::parse::<f32>);
            (name.eq_ignore_ascii_case("gzip") || name == "*")
                && weight.is_ok_and(|weight| weight > 0.0)
        })
}
