//! Errors of reading a source, with a closed set of reasons for labels.

use std::error::Error;
use std::fmt;
use std::io;
use std::path::Path;

use nix::errno::Errno;

gjallarhorn_metrics::label_values! {
    /// Why a source could not be read. These are values of the labels `state` and `reason`.
    pub enum FailureKind {
        /// It does not exist.
        Absent = "absent",
        /// It exists, and this program has no permission to read it.
        Denied = "denied",
        /// The peer or the kernel answered with an error.
        Refused = "refused",
        /// There was no answer within the deadline.
        Timeout = "timeout",
        /// An earlier call has not returned yet. There is no other attempt until it does.
        Blocked = "blocked",
        /// More bytes or items than the limit.
        Oversized = "oversized",
        /// The data does not have the documented format.
        Malformed = "malformed",
        /// A format, version or state that this program does not know.
        Unsupported = "unsupported",
        /// The thread or child process that reads it has ended.
        Lost = "lost",
    }
}

impl FailureKind {
    /// The kind for an error of the operating system.
    #[must_use]
    pub fn of_io(error: &io::Error) -> FailureKind {
        match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::NotADirectory => FailureKind::Absent,
            io::ErrorKind::PermissionDenied => FailureKind::Denied,
            io::ErrorKind::TimedOut => FailureKind::Timeout,
            io::ErrorKind::InvalidData => FailureKind::Malformed,
            io::ErrorKind::Unsupported => FailureKind::Unsupported,
            _ => FailureKind::Refused,
        }
    }
}

/// A failed operation: the verb, its object, and why it failed.
///
/// `Display` does not include the source of the error; [`chain`] gives both.
#[derive(Debug)]
pub struct Failure {
    /// The reason, for labels.
    pub kind: FailureKind,
    /// The operation: `read`, `list`, `ask`.
    pub doing: &'static str,
    /// Its object: a path, a device, a pool.
    pub what: String,
    /// The cause, if there is one.
    pub source: Option<Box<dyn Error + Send + Sync>>,
}

impl Failure {
    /// A failure without a cause.
    #[must_use]
    pub fn new(kind: FailureKind, doing: &'static str, what: impl Into<String>) -> Failure {
        Failure {
            kind,
            doing,
            what: what.into(),
            source: None,
        }
    }

    /// A failure at a path, without a cause.
    #[must_use]
    pub fn at(kind: FailureKind, doing: &'static str, path: &Path) -> Failure {
        Failure::new(kind, doing, path.display().to_string())
    }

    /// A file that was read, and does not have its documented format.
    #[must_use]
    pub fn malformed(path: &Path) -> Failure {
        Failure::at(FailureKind::Malformed, "read", path)
    }

    /// Whether the thing does not exist. Any other failure leaves that open.
    #[must_use]
    pub fn is_absent(&self) -> bool {
        self.kind == FailureKind::Absent
    }

    /// Adds the cause: an error or a text.
    #[must_use]
    pub fn because(mut self, source: impl Into<Box<dyn Error + Send + Sync>>) -> Failure {
        self.source = Some(source.into());
        self
    }

    /// A copy. The cause becomes a text, because errors cannot be cloned.
    #[must_use]
    pub fn again(&self) -> Failure {
        let copy = Failure::new(self.kind, self.doing, self.what.clone());
        match &self.source {
            Some(source) => copy.because(chain(source.as_ref())),
            None => copy,
        }
    }

    /// A failure of the operating system at a path.
    #[must_use]
    pub fn io(doing: &'static str, path: &Path, error: io::Error) -> Failure {
        Failure::at(FailureKind::of_io(&error), doing, path).because(error)
    }

    /// A device that could not be opened, with what permits it.
    #[must_use]
    pub fn device(path: &Path, error: io::Error) -> Failure {
        let advice = match error.raw_os_error().map(Errno::from_raw) {
            // Even if the mode of the device allows it.
            Some(Errno::EPERM) => "a container must be privileged, or get this device passed in",
            Some(Errno::EACCES) => "only the owner and the group of the device may",
            _ => return Failure::io("open", path, error),
        };
        let why = format!("{error}; {advice}");
        Failure::io("open", path, error).because(why)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {}: {}", self.doing, self.what, self.kind.word())
    }
}

impl Error for Failure {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        self.source.as_deref().map(|source| source as _)
    }
}

/// An error and all its causes on one line, for logs and pages.
#[must_use]
pub fn chain(error: &dyn Error) -> String {
    let mut line = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        line.push_str(": ");
        line.push_str(&error.to_string());
        cause = error.source();
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_device_that_is_denied_names_what_permits_it() {
        let failed = |errno: Errno| chain(&Failure::device(Path::new("/dev/zfs"), errno.into()));
        assert_eq!(
            failed(Errno::EPERM),
            "open /dev/zfs: denied: Operation not permitted (os error 1); a container must be privileged, or get this device passed in"
        );
        assert!(
            failed(Errno::EACCES)
                .ends_with("(os error 13); only the owner and the group of the device may")
        );
        assert!(failed(Errno::ENOENT).ends_with("(os error 2)"));
    }
}
