//! Who may mute alerts or change the router.
//!
//! | who | proves it with |
//! |---|---|
//! | a sender or a script | the token of the webhooks |
//! | a command on the router's machine | the same, or that it can read the key in the state folder |
//! | the reader of a message | its signed link ([`key`]), which no page shows |
//! | a browser | the cookie that the page `/login` gives it |
//!
//! With `login: false` a browser needs no proof.

pub mod key;

use std::borrow::Cow;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::{Answer, Head, HeaderValue, Request, header};
use subtle::ConstantTimeEq as _;
use url::form_urlencoded;

use crate::access::key::Key;
use crate::endpoint::auth::Authentication;
use crate::shared::Shared;

/// Where a browser logs in.
pub const LOGIN_PATH: &str = "/login";
const COOKIE: &str = "gjallarhorn_login";
/// How long a login lasts: the most that Chromium allows a cookie.
const LOGIN: Duration = Duration::from_secs(400 * 86_400);
/// How long the button of a page can be pressed.
const FORM: Duration = Duration::from_secs(3600);
/// The header with which a command proves that it can read the key.
pub const LOCAL_HEADER: &str = "x-gjallarhorn-local";

/// Decides about requests.
#[derive(Debug)]
pub struct Access {
    /// The configuration does not have `login: false`.
    pub needs_login: bool,
    /// `None` if the state folder cannot be written. No browser can log in then.
    pub key: Option<Key>,
    /// The token of the webhooks.
    pub authentication: Authentication,
    /// The clock, and the path of the pages.
    pub shared: Arc<Shared>,
}

impl Access {
    /// The guard of the routes for commands and scripts.
    ///
    /// # Errors
    /// The response that refuses the request.
    pub fn command(&self, head: &Head) -> Result<(), Answer> {
        let local = self.key.as_ref().zip(head.header(LOCAL_HEADER));
        let is_local = local
            .is_some_and(|(key, given)| local_proof(key).as_bytes().ct_eq(given.as_bytes()).into());
        let has_token = self.authentication.header().is_some();
        match (is_local, has_token) {
            (true, _) => Ok(()),
            (false, false) if self.needs_login => Err(Answer::text(
                401,
                "this router has no token: run gjallarhorn-router as root on its machine, or give it a token\n",
            )),
            _ => self.authentication.require(head),
        }
    }

    /// [`Access::command`] as the guard of a route.
    pub fn guard(self: &Arc<Self>) -> impl Fn(&Head) -> Result<(), Answer> + use<> {
        let access = self.clone();
        move |head| access.command(head)
    }

    /// Lets a browser see a page with a button that mutes alerts.
    ///
    /// # Errors
    /// The redirect to the login, which leads back.
    pub fn page(&self, head: &Head) -> Result<(), Answer> {
        if self.is_logged_in(head) {
            return Ok(());
        }
        Err(redirect(&format!(
            "{}{}",
            LOGIN_PATH,
            head.uri.path_and_query().map_or("/", |path| path.as_str())
        )))
    }

    /// Whether a browser has logged in, or need not.
    #[must_use]
    pub fn is_logged_in(&self, head: &Head) -> bool {
        let headers = head
            .headers
            .get_all(header::COOKIE)
            .into_iter()
            .filter_map(|value| value.to_str().ok());
        let mut cookies = headers
            .flat_map(|line| line.split(';'))
            .filter_map(|pair| pair.trim().split_once('='));
        !self.needs_login
            || cookies.any(|(name, value)| name == COOKIE && self.is_valid("login", value))
    }

    /// The value of `Set-Cookie` that logs a browser in.
    pub fn cookie(&self, head: &Head) -> Option<HeaderValue> {
        let (value, prefix, seconds) = (
            self.ticket("login", LOGIN),
            self.shared.prefix(),
            LOGIN.as_secs(),
        );
        let secure = if head.header("x-forwarded-proto") == Some("https") {
            "; Secure"
        } else {
            ""
        };
        format!(
            "{COOKIE}={value}; Path={prefix}/; Max-Age={seconds}; HttpOnly; SameSite=Lax{secure}"
        )
        .try_into()
        .ok()
    }

    /// The hidden field of a form. It keeps the pages of other sites from pressing the button: over
    /// plain HTTP, browsers do not say where a request comes from.
    pub fn form_ticket(&self) -> String {
        self.ticket("form", FORM)
    }

    /// Whether a person who may do so has pressed the button of one of our forms.
    #[must_use]
    pub fn is_pressed(&self, request: &Request) -> bool {
        self.is_logged_in(&request.head)
            && field(request, "form").is_some_and(|ticket| self.is_valid("form", &ticket))
    }

    /// `SECONDS.SIGNATURE`, valid for one purpose.
    fn ticket(&self, purpose: &str, valid: Duration) -> String {
        let until = self.now().after(valid).secs();
        self.key
            .as_ref()
            .map(|key| format!("{until}.{}", key.sign(&format!("{purpose}/{until}"))))
            .unwrap_or_default()
    }

    fn is_valid(&self, purpose: &str, ticket: &str) -> bool {
        let path = format!("/{purpose}/{}", ticket.replacen('.', "/", 1));
        self.key
            .as_ref()
            .and_then(|key| key.parts(&path, self.now()))
            .is_some_and(|parts| parts == [purpose])
    }

    fn now(&self) -> Timestamp {
        self.shared.clock.now()
    }
}

/// The value of [`LOCAL_HEADER`].
#[must_use]
pub fn local_proof(key: &Key) -> String {
    key.sign("local")
}

/// Sends the browser on to another path.
pub fn redirect(path: &str) -> Answer {
    Answer::text(303, "").with(
        header::LOCATION,
        path.try_into().unwrap_or(HeaderValue::from_static("/")),
    )
}

/// A field of a form.
pub fn field<'a>(request: &'a Request, name: &str) -> Option<Cow<'a, str>> {
    form_urlencoded::parse(&request.body)
        .find(|(key, _)| key == name)
        .map(|(_, value)| value)
}
