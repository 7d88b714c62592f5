//! The HTTP client of the stores. It can send GET requests only.

use std::cell::Cell;
use std::path::PathBuf;
use std::time::Duration;

use gjallarhorn_client::{Client, Error, ErrorKind, Method, Proxies, Request, Response, Settings};
use gjallarhorn_service::secret::environment;
use gjallarhorn_service::{Failure, FailureKind, bounded};
use tokio::runtime::{Builder, Runtime};

use super::access::not_absent;

/// The timeout of a request, from the DNS lookup to the last byte of the response.
const DEADLINE: Duration = Duration::from_secs(30);
/// The maximum size of a response. A page of 1,000 objects with long keys needs a tenth of it.
const BODY_LIMIT: usize = 8 * 1024 * 1024;
/// The maximum size of `ca_file`.
const CA_LIMIT: usize = 256 * 1024;

thread_local! {
    /// The client of the last request, with its settings. It takes several open files, too many to
    /// keep for each of hundreds of targets, and is closed when the thread of a reading ends. A TLS
    /// error closes it too, because `ca_file` may have changed.
    static OPEN: Cell<Option<(Http, Runtime, Client)>> = const { Cell::new(None) };
}

/// A client for one server. It keeps its connection open between the requests of a reading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Http {
    ca_file: Option<PathBuf>,
    /// The maximum size of a response.
    pub(super) body_limit: usize,
}

impl Http {
    /// A client that trusts the certificates in `ca_file` besides the public ones. The file is not
    /// read yet.
    pub(crate) fn new(ca_file: Option<PathBuf>) -> Http {
        Http {
            ca_file,
            body_limit: BODY_LIMIT,
        }
    }

    /// Sends a GET request and returns the response, whatever its status. `failed` creates the
    /// failure of a given kind. Blocks for at most [`DEADLINE`].
    pub(crate) fn get(
        &mut self,
        url: &str,
        headers: &[(&str, &str)],
        failed: impl Fn(FailureKind) -> Failure,
    ) -> Result<Response, Failure> {
        let mut response = self.send(url, headers)?;
        // The certificate that kopia makes names only 127.0.0.1. One that is itself in `ca_file`
        // needs no name: its key could sign for any. The dates are checked before the name.
        if self.ca_file.is_some() && response.as_ref().is_err_and(has_other_name) {
            let (runtime, client) = self.open(true)?;
            let again =
                request(url, headers).and_then(|request| runtime.block_on(client.send(request)));
            if !again.as_ref().is_err_and(is_of_tls) {
                OPEN.set(Some((self.clone(), runtime, client)));
                response = again;
            }
        }
        response.map_err(|error| failed(failure_kind(error.kind)).because(self.advice(&error)))
    }

    fn send(
        &self,
        url: &str,
        headers: &[(&str, &str)],
    ) -> Result<Result<Response, Error>, Failure> {
        let (runtime, client) = match OPEN.take() {
            Some((settings, runtime, client)) if settings == *self => (runtime, client),
            _ => self.open(false)?,
        };
        let response =
            request(url, headers).and_then(|request| runtime.block_on(client.send(request)));
        if !response.as_ref().is_err_and(is_of_tls) {
            OPEN.set(Some((self.clone(), runtime, client)));
        }
        Ok(response)
    }

    /// The text of the error, and what to do about it.
    fn advice(&self, error: &Error) -> String {
        match self.ca_file {
            _ if !is_of_tls(error) || has_other_name(error) => error.to_string(),
            Some(_) => format!("{error}; is the right certificate in `ca-file`?"),
            None => format!("{error}; if the certificate is not from a public CA, set `ca-file`"),
        }
    }

    /// `is_pinned`: the server must have the first certificate of `ca_file`.
    fn open(&self, is_pinned: bool) -> Result<(Runtime, Client), Failure> {
        let extra_roots = self
            .ca_file
            .as_deref()
            .map(|file| bounded::read(file, CA_LIMIT))
            .transpose()
            .map_err(not_absent)?;
        let settings = Settings {
            deadline: DEADLINE,
            body_limit: self.body_limit,
            only_certificate: extra_roots.clone().filter(|_| is_pinned),
            extra_roots,
            plain_anywhere: true,
            proxies: Proxies::from_environment(&environment),
            ..Settings::default()
        };
        let client = Client::new(settings).map_err(|error| {
            let file = self
                .ca_file
                .as_deref()
                .unwrap_or("".as_ref())
                .display()
                .to_string();
            Failure::new(FailureKind::Malformed, "use the certificates in", file).because(error)
        })?;
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|error| {
            Failure::new(FailureKind::Refused, "start", "HTTP client").because(error)
        })?;
        Ok((runtime, client))
    }
}

fn request(url: &str, headers: &[(&str, &str)]) -> Result<Request, Error> {
    headers
        .iter()
        .try_fold(Request::new(Method::GET, url)?, |request, (name, value)| {
            request.header(name, value)
        })
}

/// How a request has failed.
pub(crate) fn failure_kind(error: ErrorKind) -> FailureKind {
    match error {
        ErrorKind::Timeout => FailureKind::Timeout,
        // `absent` would say that the file was deleted, or that there is no such cluster.
        ErrorKind::Dns | ErrorKind::Connect | ErrorKind::Tls | ErrorKind::Reset => {
            FailureKind::Refused
        }
        ErrorKind::BodyTooLarge => FailureKind::Oversized,
        ErrorKind::Malformed | ErrorKind::Unusable => FailureKind::Malformed,
    }
}

fn is_of_tls(error: &Error) -> bool {
    error.kind == ErrorKind::Tls
}

fn has_other_name(error: &Error) -> bool {
    is_of_tls(error) && error.to_string().contains("not valid for name")
}

/// The message for a redirect. It is not followed, because the request has credentials.
pub(crate) const REDIRECT: &str = "the server redirects to another address; configure that address, often https:// instead of http://";
