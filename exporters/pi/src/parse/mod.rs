//! Parses bytes to values; pure: no file, no device and no clock.
//!
//! - [`question`]: the list of all questions to the firmware. Nothing else can be encoded.
//! - [`message`]: the property message that carries a question to the firmware and its answer back.
//! - [`text`], [`pmic`], [`throttle`]: the firmware's text answers and throttle bits.
//! - [`reading`]: the firmware's values that are read slowly, each by a text command or a property
//!   tag.
//! - [`exchange`], [`answer`]: the encoding of questions and answers between the exporter and its
//!   child process.
//! - [`sysfs`], [`board`]: files of the kernel, the device tree and the model.

use gjallarhorn_service::FailureKind;

pub mod answer;
pub mod board;
pub mod exchange;
pub mod message;
pub mod pmic;
pub mod question;
pub(crate) mod reading;
pub mod sysfs;
pub mod text;
pub(crate) mod throttle;

/// Why bytes could not be parsed to a value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParseError {
    /// The firmware does not know the command, or did not answer the tag.
    #[error("not supported by the firmware")]
    Unknown,
    /// The firmware answered with an error.
    #[error("error from the firmware: {0}")]
    Refused(String),
    /// The bytes do not have the documented format.
    #[error("unexpected format: {0:?}")]
    Malformed(String),
}

impl ParseError {
    /// The error for bytes in another format. It quotes the first of them.
    #[must_use]
    pub(crate) fn malformed(bytes: &[u8]) -> ParseError {
        const QUOTED: usize = 60;
        ParseError::Malformed(
            String::from_utf8_lossy(bytes.get(..QUOTED).unwrap_or(bytes)).into_owned(),
        )
    }

    /// The value for labels.
    #[must_use]
    pub fn kind(&self) -> FailureKind {
        match self {
            ParseError::Unknown => FailureKind::Unsupported,
            ParseError::Refused(_) => FailureKind::Refused,
            ParseError::Malformed(_) => FailureKind::Malformed,
        }
    }
}
