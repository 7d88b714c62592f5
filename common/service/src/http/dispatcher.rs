//! Finds the route of a request, checks its headers, reads its body and calls the handler.

use std::time::Duration;

use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::{Body as _, Bytes, Incoming};
use hyper::header::{self, HeaderValue};
use hyper::{Method, Response};
use tokio::sync::SemaphorePermit;

use super::connections::Connections;
use super::request::{Answer, Ends, Head, Request};
use super::site::{Guard, Prefix, Route, SHARES, Site};
use super::timeouts::Limits;
use super::web_config::Protection;
use super::{builtin, prefix};

/// When a request is refused, this much of its body is still read and discarded. Otherwise the
/// client might get a connection reset instead of the response.
const DISCARD_BYTES: usize = 1024 * 1024;
/// How much of a body that is too large is read for [`Route::oversized`].
const BEGINNING_BYTES: usize = 64 * 1024;
/// How much of a body is read for [`Route::end_of_body`].
const LONGEST_LOG_BYTES: usize = 64 * 1024 * 1024;
/// A body up to this size is read at once, however many others are.
const SMALL_BYTES: u64 = 64 * 1024;
const DISCARD_DEADLINE: Duration = Duration::from_secs(1);

const DRAIN_MOST: Duration = Duration::from_secs(4);

/// Everything that all connections share.
pub(super) struct Dispatcher {
    routes: Vec<Route>,
    prefix: Option<Prefix>,
    guard: Option<Guard>,
    guard_without_users: Option<Guard>,
    pub(super) limits: Limits,
    pub(super) connections: Connections,
    pub(super) protection: Option<Protection>,
}

/// A response, and whether the connection is closed after it.
struct Outcome {
    answer: Answer,
    close: bool,
}

impl From<Answer> for Outcome {
    fn from(answer: Answer) -> Outcome {
        Outcome {
            answer,
            close: false,
        }
    }
}

impl Dispatcher {
    pub(super) fn new(site: Site, limits: Limits, protection: Option<Protection>) -> Dispatcher {
        let connections = Connections::new(limits.connections);
        let prefix = site.prefix.clone();
        let guard = site.guard.clone();
        let guard_without_users = site.guard_without_users.clone();

        let routes = builtin::routes(site, limits.scrape);
        for route in &routes {
            tracing::debug!(method = %route.method, path = route.path, "route");
        }

        Dispatcher {
            routes,
            prefix,
            guard,
            guard_without_users,
            limits,
            connections,
            protection,
        }
    }

    /// Waits until all connections have ended, at most [`Limits::drain`] and at most 4 s, because
    /// the program must end within 5 s.
    pub(super) async fn drained(&self) {
        let _ =
            tokio::time::timeout(self.limits.drain.min(DRAIN_MOST), self.connections.empty()).await;
    }

    pub(super) async fn answer(
        &self,
        ends: Ends,
        request: hyper::Request<Incoming>,
    ) -> Response<Full<Bytes>> {
        let (parts, body) = request.into_parts();
        let prefix = self
            .prefix
            .as_ref()
            .map(|prefix| prefix())
            .unwrap_or_default();
        let is_known = || {
            self.routes
                .iter()
                .any(|route| route.is_at(parts.uri.path()))
        };
        let stripped = if prefix.is_empty() || is_known() {
            None
        } else {
            prefix::strip(&prefix, &parts.uri)
        };
        let head = Head {
            method: parts.method,
            uri: stripped.unwrap_or(parts.uri),
            headers: parts.headers,
            peer: ends.peer,
            port: ends.port,
        };
        let outcome = match self.admitted(&head).await {
            Ok(route) => self.handle(route, head, body).await,
            Err(answer) => refuse(answer, body),
        };
        // When many connections are open, they are not kept after the response, so that waiting
        // clients can connect.
        let close = outcome.close || self.connections.is_crowded();
        let mut response = into_response(prefix::add(&prefix, outcome.answer), close);
        if let Some(protection) = &self.protection {
            protection.add_headers(response.headers_mut());
        }
        response
    }

    /// The route of a request, if its client may use it. A route with a guard has credentials of
    /// its own.
    async fn admitted(&self, head: &Head) -> Result<&Route, Answer> {
        if let Some(guard) = &self.guard {
            guard(head)?;
        }
        if let Some(guard) = &self.guard_without_users
            && !self.protection.as_ref().is_some_and(Protection::has_users)
        {
            guard(head)?;
        }

        let found = self.find(head);
        if let Some(protection) = &self.protection
            && !found.as_ref().is_ok_and(|route| route.guard.is_some())
        {
            protection.check(head).await?;
        }
        found
    }

    /// The route of a request, or the error response.
    fn find(&self, head: &Head) -> Result<&Route, Answer> {
        let here: Vec<&Route> = self
            .routes
            .iter()
            .filter(|route| route.is_at(head.path()))
            .collect();
        let asked = if head.method == Method::HEAD {
            &Method::GET
        } else {
            &head.method
        };
        if let Some(route) = here.iter().find(|route| route.method == *asked) {
            let forbidden = || {
                Answer::text(
                    403,
                    "requests from the pages of other sites are not allowed\n",
                )
            };
            return if is_cross_site(head) {
                Err(forbidden())
            } else {
                Ok(route)
            };
        }
        if here.is_empty() {
            return Err(Answer::text(404, "not found; / lists the pages\n"));
        }
        let allowed: Vec<&str> = here.iter().map(|route| route.method.as_str()).collect();
        let text = format!("use {} for {}\n", allowed.join(" or "), head.path());
        let allowed =
            HeaderValue::try_from(allowed.join(", ")).unwrap_or(HeaderValue::from_static("GET"));
        Err(Answer::text(405, text).with(header::ALLOW, allowed))
    }

    async fn handle(&self, route: &Route, head: Head, mut body: Incoming) -> Outcome {
        if let Some(Err(answer)) = route.guard.as_ref().map(|guard| guard(&head)) {
            return refuse(answer, body);
        }
        if !route.reads_body {
            let end = end_of(route, &mut body).await;
            let answer = self.call(route, Request { head, body: end }).await;
            return refuse(answer, body);
        }
        let Ok(_room) = tokio::time::timeout(route.body_deadline, room_for(route, &body)).await
        else {
            return refuse(
                Answer::text(503, "other large bodies are being read\n"),
                body,
            );
        };
        match read_body(route, &head, body).await {
            Ok(body) => self.call(route, Request { head, body }).await.into(),
            Err(outcome) => outcome,
        }
    }

    async fn call(&self, route: &Route, request: Request) -> Answer {
        let late = |_| Answer::text(503, "the request took too long\n");
        tokio::time::timeout(self.limits.handle, (route.handler)(request))
            .await
            .unwrap_or_else(late)
    }
}

/// Whether the page of another site made a browser send this POST request. Browsers say so in a
/// header (Fetch Metadata).
fn is_cross_site(head: &Head) -> bool {
    head.method == Method::POST
        && head
            .header("sec-fetch-site")
            .is_some_and(|site| site == "cross-site")
}

/// Waits until the large bodies of a route, with this one, are together within its limit. A small
/// body never waits, and one that is too large is not read.
async fn room_for<'a>(route: &'a Route, body: &Incoming) -> Option<SemaphorePermit<'a>> {
    let limit = route.body_limit as u64;
    let bytes = body.size_hint().exact().unwrap_or(limit);
    if bytes <= SMALL_BYTES || bytes > limit {
        return None;
    }
    let share = bytes.saturating_mul(u64::from(SHARES)).div_ceil(limit);
    let share = u32::try_from(share).map_or(SHARES, |share| share.min(SHARES));
    route.room.acquire_many(share).await.ok()
}

/// Reads the whole body, within the route's limit and deadline.
async fn read_body(route: &Route, head: &Head, mut body: Incoming) -> Result<Bytes, Outcome> {
    let oversized = || {
        Answer::text(
            413,
            format!("the body is larger than {} bytes\n", route.body_limit),
        )
    };
    if body.size_hint().lower() > route.body_limit as u64 {
        let beginning = tokio::time::timeout(route.body_deadline, beginning(&mut body)).await;
        report_oversized(route, head, beginning.unwrap_or_default());
        return Err(refuse(oversized(), body));
    }
    // Into one buffer, so that a large body is not in memory twice.
    let whole = async {
        let mut bytes = Vec::with_capacity(usize::try_from(body.size_hint().lower()).unwrap_or(0));
        let mut body = Limited::new(body, route.body_limit);
        while let Some(frame) = body.frame().await {
            bytes.extend_from_slice(&frame?.into_data().unwrap_or_default());
        }
        Ok::<_, Box<dyn std::error::Error + Send + Sync>>(bytes)
    };
    match tokio::time::timeout(route.body_deadline, whole).await {
        Ok(Ok(body)) => Ok(body.into()),
        Ok(Err(error)) if error.is::<LengthLimitError>() => {
            report_oversized(route, head, Bytes::new());
            Err(Outcome {
                answer: oversized(),
                close: true,
            })
        }
        Ok(Err(_)) => Err(Outcome {
            answer: Answer::text(400, "the body is incomplete\n"),
            close: true,
        }),
        // A busy server may itself have been too slow, and Alertmanager repeats only after a 5xx.
        Err(_) => Err(Outcome {
            answer: Answer::text(503, "the body took too long\n"),
            close: true,
        }),
    }
}

fn report_oversized(route: &Route, head: &Head, beginning: Bytes) {
    if let Some(report) = &route.oversized {
        report(Request {
            head: head.clone(),
            body: beginning,
        });
    }
}

/// The first bytes of a body that is too large.
async fn beginning(body: &mut Incoming) -> Bytes {
    let mut bytes = Vec::new();
    while bytes.len() < BEGINNING_BYTES
        && let Some(Ok(frame)) = body.frame().await
    {
        let data = frame.into_data().unwrap_or_default();
        bytes.extend_from_slice(&data[..data.len().min(BEGINNING_BYTES - bytes.len())]);
    }
    bytes.into()
}

/// The last bytes of a body, if the route wants them.
async fn end_of(route: &Route, body: &mut Incoming) -> Bytes {
    if route.end_bytes == 0 {
        return Bytes::new();
    }

    let (mut end, mut count) = (Vec::new(), 0);
    let read = async {
        while count < LONGEST_LOG_BYTES
            && let Some(Ok(frame)) = body.frame().await
        {
            let data = frame.into_data().unwrap_or_default();
            count += data.len();
            end.extend_from_slice(&data[data.len().saturating_sub(route.end_bytes)..]);
            end.drain(..end.len().saturating_sub(route.end_bytes));
        }
    };
    let _ = tokio::time::timeout(route.body_deadline, read).await;
    end.into()
}

/// A response without the body of the request, which is read and discarded.
fn refuse(answer: Answer, body: Incoming) -> Outcome {
    if body.is_end_stream() {
        return Outcome {
            answer,
            close: false,
        };
    }
    tokio::spawn(tokio::time::timeout(DISCARD_DEADLINE, discard(body)));
    Outcome {
        answer,
        close: true,
    }
}

async fn discard(mut body: Incoming) {
    let mut left = DISCARD_BYTES;
    while let Some(Ok(frame)) = body.frame().await {
        let Some(rest) = left.checked_sub(frame.data_ref().map_or(0, Bytes::len)) else {
            return;
        };
        left = rest;
    }
}

fn into_response(answer: Answer, close: bool) -> Response<Full<Bytes>> {
    let mut response = Response::new(Full::new(answer.body));
    *response.status_mut() = answer
        .status
        .try_into()
        .unwrap_or(hyper::StatusCode::INTERNAL_SERVER_ERROR);
    let headers = response.headers_mut();
    headers.insert(
        header::CONTENT_TYPE,
        HeaderValue::from_static(answer.content_type),
    );
    headers.insert(
        header::X_CONTENT_TYPE_OPTIONS,
        HeaderValue::from_static("nosniff"),
    );
    if answer.content_type.starts_with("text/html") {
        secure(headers);
    }
    for (name, value) in answer.headers {
        headers.insert(name, value);
    }
    if close {
        headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    response
}

/// Security headers: our pages run no scripts, load nothing, send forms only here and cannot be
/// framed.
fn secure(headers: &mut hyper::HeaderMap) {
    const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";
    headers.insert(
        header::CONTENT_SECURITY_POLICY,
        HeaderValue::from_static(POLICY),
    );
    headers.insert(
        header::REFERRER_POLICY,
        HeaderValue::from_static("no-referrer"),
    );
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
}
