//! A request with a file, as `multipart/form-data` (RFC 7578).

use bytes::Bytes;
use sha2::{Digest, Sha256};

/// A file that is sent with a message, or after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct File {
    /// Only letters, digits and `-_.`.
    pub(crate) name: String,
    pub(crate) content_type: &'static str,
    pub(crate) bytes: Bytes,
}

const PNG: &str = "image/png";

impl File {
    /// A list of alerts.
    pub(crate) fn text(name: &str, bytes: impl Into<Bytes>) -> File {
        let name = name
            .chars()
            .filter(|letter| letter.is_ascii_alphanumeric() || "-_.".contains(*letter))
            .collect();
        File {
            name,
            content_type: "text/plain; charset=utf-8",
            bytes: bytes.into(),
        }
    }

    /// A graph.
    pub(crate) fn graph(bytes: Bytes) -> File {
        File {
            name: "graph.png".into(),
            content_type: PNG,
            bytes,
        }
    }

    pub(crate) fn is_image(&self) -> bool {
        self.content_type == PNG
    }
}

/// The content type and the body of a form with text fields and, in the field `name`, a file. The
/// boundary is a hash of the content, so the content cannot contain it.
pub(crate) fn encode(fields: &[(&str, &[u8])], name: &str, file: &File) -> (String, Bytes) {
    let hash = fields
        .iter()
        .fold(Sha256::new(), |hash, (_, value)| hash.chain_update(value));
    let hash = hash.chain_update(&file.bytes).finalize();
    let boundary = format!("gjallarhorn-{}", hex::encode(&hash[..12]));
    let head =
        |name: &str| format!("--{boundary}\r\nContent-Disposition: form-data; name=\"{name}\"");
    let mut bytes = Vec::with_capacity(file.bytes.len() + 8192);
    for (name, value) in fields {
        let kind = if name.ends_with("_json") {
            "\r\nContent-Type: application/json"
        } else {
            ""
        };
        bytes.extend_from_slice(format!("{}{kind}\r\n\r\n", head(name)).as_bytes());
        bytes.extend_from_slice(value);
        bytes.extend_from_slice(b"\r\n");
    }
    let head = format!(
        "{}; filename=\"{}\"\r\nContent-Type: {}\r\n\r\n",
        head(name),
        file.name,
        file.content_type
    );
    bytes.extend_from_slice(head.as_bytes());
    bytes.extend_from_slice(&file.bytes);
    bytes.extend_from_slice(format!("\r\n--{boundary}--\r\n").as_bytes());
    (
        format!("multipart/form-data; boundary={boundary}"),
        bytes.into(),
    )
}
