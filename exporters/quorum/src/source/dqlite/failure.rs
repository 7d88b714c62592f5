//! Why a probe failed. Kinds are distinguished where a person would act differently.

use std::fmt;
use std::io;

use rustls::{AlertDescription, CertificateError};

pub(crate) use crate::labels::PeerFailure;
use crate::parse::wire::Request;

/// The steps of a probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// Resolving the host name.
    Resolve,
    /// Connecting.
    Connect,
    /// The TLS handshake.
    Tls,
    /// A request and its response.
    Request(Request),
}

impl Step {
    /// The step as text, to follow "failed to".
    #[must_use]
    pub(crate) fn action(self) -> &'static str {
        match self {
            Step::Resolve => "resolve its name",
            Step::Connect => "connect",
            Step::Tls => "complete the TLS handshake",
            Step::Request(Request::Leader) => "ask for the leader",
            Step::Request(Request::Cluster) => "ask for the members",
            Step::Request(Request::Describe) => "ask for its failure domain",
        }
    }
}

/// A failed probe. Its text contains no secret, only what the system or the peer said.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ProbeError {
    /// The kind, for the metric.
    pub kind: PeerFailure,
    /// The step that failed.
    pub step: Step,
    detail: String,
}

impl fmt::Display for ProbeError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "{}: {}: {}",
            self.step.action(),
            self.kind.word(),
            self.detail
        )
    }
}

impl std::error::Error for ProbeError {}

impl ProbeError {
    pub(crate) fn new(kind: PeerFailure, step: Step, detail: impl Into<String>) -> ProbeError {
        ProbeError {
            kind,
            step,
            detail: detail.into(),
        }
    }

    /// A step took too long.
    pub(crate) fn timeout(step: Step) -> ProbeError {
        ProbeError::new(PeerFailure::Timeout, step, "no response in time")
    }

    /// An I/O error, which may contain a TLS error.
    pub(crate) fn io(step: Step, error: &io::Error) -> ProbeError {
        match error
            .get_ref()
            .and_then(|inner| inner.downcast_ref::<rustls::Error>())
        {
            Some(error) => ProbeError::new(tls_failure(error), step, error.to_string()),
            None => ProbeError::new(io_failure(error.kind()), step, error.to_string()),
        }
    }

    /// A response that cannot be used.
    pub(crate) fn invalid_response(step: Step, error: impl ToString) -> ProbeError {
        ProbeError::new(PeerFailure::Protocol, step, error.to_string())
    }
}

fn io_failure(kind: io::ErrorKind) -> PeerFailure {
    match kind {
        io::ErrorKind::TimedOut => PeerFailure::Timeout,
        io::ErrorKind::ConnectionRefused => PeerFailure::Refused,
        io::ErrorKind::HostUnreachable
        | io::ErrorKind::NetworkUnreachable
        | io::ErrorKind::NetworkDown
        | io::ErrorKind::AddrNotAvailable
        // A firewall on this machine.
        | io::ErrorKind::PermissionDenied => PeerFailure::Unreachable,
        _ => PeerFailure::Reset,
    }
}

fn tls_failure(error: &rustls::Error) -> PeerFailure {
    match error {
        rustls::Error::InvalidCertificate(reason) => certificate_failure(reason),
        rustls::Error::NoCertificatesPresented => PeerFailure::TlsUntrusted,
        rustls::Error::AlertReceived(alert) => alert_failure(*alert),
        _ => PeerFailure::Protocol,
    }
}

/// Why we do not accept the peer's certificate.
fn certificate_failure(reason: &CertificateError) -> PeerFailure {
    match reason {
        CertificateError::Expired
        | CertificateError::ExpiredContext { .. }
        | CertificateError::NotValidYet
        | CertificateError::NotValidYetContext { .. } => PeerFailure::TlsExpired,
        CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
            PeerFailure::TlsName
        }
        _ => PeerFailure::TlsUntrusted,
    }
}

/// Why the peer does not accept our certificate.
fn alert_failure(alert: AlertDescription) -> PeerFailure {
    match alert {
        AlertDescription::CertificateExpired => PeerFailure::TlsExpired,
        AlertDescription::BadCertificate
        | AlertDescription::UnsupportedCertificate
        | AlertDescription::CertificateRevoked
        | AlertDescription::CertificateUnknown
        | AlertDescription::UnknownCA
        | AlertDescription::AccessDenied
        | AlertDescription::DecryptError
        | AlertDescription::CertificateRequired => PeerFailure::TlsUntrusted,
        _ => PeerFailure::Protocol,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn io_and_tls_errors_have_their_kind() {
        let kind = |error: io::Error| ProbeError::io(Step::Connect, &error).kind;
        assert_eq!(
            kind(io::ErrorKind::ConnectionRefused.into()),
            PeerFailure::Refused
        );
        assert_eq!(
            kind(io::ErrorKind::HostUnreachable.into()),
            PeerFailure::Unreachable
        );
        assert_eq!(
            kind(io::ErrorKind::UnexpectedEof.into()),
            PeerFailure::Reset
        );
        let tls = |error: rustls::Error| kind(io::Error::new(io::ErrorKind::InvalidData, error));
        assert_eq!(
            tls(rustls::Error::AlertReceived(AlertDescription::UnknownCA)),
            PeerFailure::TlsUntrusted
        );
        assert_eq!(
            tls(rustls::Error::AlertReceived(
                AlertDescription::CertificateExpired
            )),
            PeerFailure::TlsExpired
        );
        assert_eq!(
            tls(rustls::Error::AlertReceived(
                AlertDescription::HandshakeFailure
            )),
            PeerFailure::Protocol
        );
        assert_eq!(
            tls(CertificateError::NotValidYet.into()),
            PeerFailure::TlsExpired
        );
        assert_eq!(
            tls(CertificateError::NotValidForName.into()),
            PeerFailure::TlsName
        );
        assert_eq!(
            tls(CertificateError::BadSignature.into()),
            PeerFailure::TlsUntrusted
        );
    }

    #[test]
    fn an_error_reads_after_failed_to() {
        let step = Step::Request(Request::Leader);
        assert_eq!(
            format!("failed to {}", ProbeError::timeout(step)),
            "failed to ask for the leader: timeout: no response in time"
        );
    }
}
