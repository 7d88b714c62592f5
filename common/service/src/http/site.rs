//! What a program serves: the common paths, and its own routes.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use hyper::Method;
use tokio::sync::Semaphore;

use super::request::{Answer, Head, Request};

/// The future of a response.
pub type Reply = Pin<Box<dyn Future<Output = Answer> + Send>>;

/// Makes the page `/metrics`. The argument is how long it may wait for its sources.
pub type Scrape =
    Arc<dyn Fn(Duration) -> Pin<Box<dyn Future<Output = String> + Send>> + Send + Sync>;

/// Whether the program is ready, or the reason why not. Must not block or wait.
pub type Readiness = Arc<dyn Fn() -> Result<(), String> + Send + Sync>;

/// Reads the configuration again and applies it. Returns one line about the result. Called for POST
/// `/-/reload`.
pub(crate) type Reload =
    Arc<dyn Fn() -> Pin<Box<dyn Future<Output = Result<String, String>> + Send>> + Send + Sync>;

type Handler = Arc<dyn Fn(Request) -> Reply + Send + Sync>;
pub(super) type Guard = Arc<dyn Fn(&Head) -> Result<(), Answer> + Send + Sync>;
pub(super) type Prefix = Arc<dyn Fn() -> String + Send + Sync>;
type Oversized = Arc<dyn Fn(Request) + Send + Sync>;

/// A [`Scrape`] for a page that is made without waiting for sources.
pub fn page(make: impl Fn() -> String + Send + Sync + 'static) -> Scrape {
    Arc::new(move |_budget| {
        let page = make();
        Box::pin(async move { page })
    })
}

/// Name, version and purpose of the program, for the landing page.
#[derive(Clone, Copy, Debug)]
pub struct About {
    /// Its name.
    pub name: &'static str,
    /// Its version.
    pub version: &'static str,
    /// Its purpose in one sentence.
    pub about: &'static str,
}

/// Everything a program serves.
#[derive(Clone)]
pub struct Site {
    pub(crate) about: About,
    pub(crate) scrape: Option<Scrape>,
    pub(crate) readiness: Option<Readiness>,
    pub(crate) reload: Option<Reload>,
    pub(super) reload_guard: Option<Guard>,
    pub(super) guard: Option<Guard>,
    pub(super) guard_without_users: Option<Guard>,
    pub(super) prefix: Option<Prefix>,
    pub(crate) routes: Vec<Route>,
    pub(crate) links: Vec<(String, String)>,
}

impl Site {
    /// A site with `/`, `/-/healthy` and `/-/ready` (ready at once).
    #[must_use]
    pub fn new(about: About) -> Site {
        Site {
            about,
            scrape: None,
            readiness: None,
            reload: None,
            reload_guard: None,
            guard: None,
            guard_without_users: None,
            prefix: None,
            routes: Vec::new(),
            links: Vec::new(),
        }
    }

    /// Serves `/metrics`.
    #[must_use]
    pub fn metrics(mut self, scrape: Scrape) -> Site {
        self.scrape = Some(scrape);
        self
    }

    /// Sets the response of `/-/ready`: 200, or 503 with the reason.
    #[must_use]
    pub fn ready(mut self, readiness: Readiness) -> Site {
        self.readiness = Some(readiness);
        self
    }

    /// Gives POST `/-/reload` credentials of its own; see [`Route::guard`].
    #[must_use]
    pub fn reload_guard(
        mut self,
        guard: impl Fn(&Head) -> Result<(), Answer> + Send + Sync + 'static,
    ) -> Site {
        self.reload_guard = Some(Arc::new(guard));
        self
    }

    /// Checks every request, before its route is looked up and before its password is.
    #[must_use]
    pub fn guard(
        mut self,
        guard: impl Fn(&Head) -> Result<(), Answer> + Send + Sync + 'static,
    ) -> Site {
        self.guard = Some(Arc::new(guard));
        self
    }

    /// The same, but only while the web configuration has no users.
    #[must_use]
    pub fn guard_without_users(
        mut self,
        guard: impl Fn(&Head) -> Result<(), Answer> + Send + Sync + 'static,
    ) -> Site {
        self.guard_without_users = Some(Arc::new(guard));
        self
    }

    /// Sets the path below which a reverse proxy shows the site, such as `/alerts`, or empty.
    /// Requests are accepted with and without it. It is put before the paths in redirects and in
    /// the links and forms of pages.
    #[must_use]
    pub fn prefix(mut self, prefix: impl Fn() -> String + Send + Sync + 'static) -> Site {
        self.prefix = Some(Arc::new(prefix));
        self
    }

    /// Adds a link to the landing page.
    #[must_use]
    pub fn link(mut self, path: &str, what: &str) -> Site {
        self.links.push((path.to_owned(), what.to_owned()));
        self
    }

    /// Adds a route; the first that matches is used.
    #[must_use]
    pub fn route(mut self, route: Route) -> Site {
        self.routes.push(route);
        self
    }
}

/// Into so many parts the limit of a route is divided among its requests.
pub(super) const SHARES: u32 = 1024;

/// A path that only this program serves.
#[derive(Clone)]
pub struct Route {
    pub(super) method: Method,
    pub(super) path: String,
    pub(super) below: bool,
    pub(super) reads_body: bool,
    pub(super) body_limit: usize,
    /// See [`Route::end_of_body`].
    pub(super) end_bytes: usize,
    /// The parts of `body_limit` that no request uses at the moment.
    pub(super) room: Arc<Semaphore>,
    pub(super) body_deadline: Duration,
    pub(super) guard: Option<Guard>,
    pub(super) oversized: Option<Oversized>,
    pub(super) handler: Handler,
}

impl Route {
    /// Handles GET (and HEAD) requests for exactly `path`. The handler gets no body.
    pub fn get<F>(path: &str, handler: impl Fn(Request) -> F + Send + Sync + 'static) -> Route
    where
        F: Future<Output = Answer> + Send + 'static,
    {
        Route::new(Method::GET, path, handler)
    }

    /// Handles POST requests for exactly `path`; see [`Route::body_limit`].
    pub fn post<F>(path: &str, handler: impl Fn(Request) -> F + Send + Sync + 'static) -> Route
    where
        F: Future<Output = Answer> + Send + 'static,
    {
        Route::new(Method::POST, path, handler)
    }

    fn new<F>(
        method: Method,
        path: &str,
        handler: impl Fn(Request) -> F + Send + Sync + 'static,
    ) -> Route
    where
        F: Future<Output = Answer> + Send + 'static,
    {
        Route {
            reads_body: method == Method::POST,
            method,
            path: path.to_owned(),
            below: false,
            body_limit: 64 * 1024,
            end_bytes: 0,
            room: Arc::new(Semaphore::new(SHARES as usize)),
            body_deadline: Duration::from_secs(10),
            guard: None,
            oversized: None,
            handler: Arc::new(move |request| Box::pin(handler(request))),
        }
    }

    pub(super) fn is_at(&self, path: &str) -> bool {
        match path.strip_prefix(self.path.as_str()) {
            Some("") => true,
            Some(rest) => self.below && rest.starts_with('/'),
            None => false,
        }
    }

    /// The same handler for another method. One for GET still gets no body, however large it is.
    #[must_use]
    pub fn for_method(self, method: Method) -> Route {
        Route { method, ..self }
    }

    /// Also handles every path below: `/v1/x` then matches `/v1/x/y`, but not `/v1/xy`.
    #[must_use]
    pub fn and_below(mut self) -> Route {
        self.below = true;
        self
    }

    /// Sets the largest body in bytes; the default is 64 KiB. More gets status 413. Bodies above
    /// 64 KiB wait for each other, so that together they are within the limit too.
    #[must_use]
    pub fn body_limit(mut self, bytes: usize) -> Route {
        self.body_limit = bytes;
        self
    }

    /// Gives a handler for GET the last `bytes` of a body, such as a log. No body is refused: of
    /// one that is too long, late or incomplete, the handler gets the end of what was read.
    #[must_use]
    pub fn end_of_body(mut self, bytes: usize) -> Route {
        self.end_bytes = bytes;
        self
    }

    /// Calls `report` for every request whose body is too large, with the beginning of the body (up
    /// to 64 KiB; empty if the request had no `Content-Length`). The client gets status 413.
    #[must_use]
    pub fn oversized(mut self, report: impl Fn(Request) + Send + Sync + 'static) -> Route {
        self.oversized = Some(Arc::new(report));
        self
    }

    /// Sets how long the client may take to send the body; the default is 10 s. After that it gets
    /// status 503.
    #[must_use]
    pub fn body_deadline(mut self, deadline: Duration) -> Route {
        self.body_deadline = deadline;
        self
    }

    /// Checks every request before its body is read. If `guard` returns an error response, it is
    /// sent and the connection closed.
    #[must_use]
    pub fn guard(
        mut self,
        guard: impl Fn(&Head) -> Result<(), Answer> + Send + Sync + 'static,
    ) -> Route {
        self.guard = Some(Arc::new(guard));
        self
    }
}
