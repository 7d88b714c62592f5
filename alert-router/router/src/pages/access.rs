//! Who may mute alerts or change the router.
//!
//! | who | proves it with |
//! |---|---|
//! | a sender or a script | the token of the webhooks |
//! | a command on the router's machine | the same, or that it can read the key in the state folder |
//! | the reader of a message | its [`signed`](super::signed) link, which no page shows |
//! | a browser | the cookie that [`login`](super::login) gives it |
//!
//! Without `login: true` a browser needs no proof, as in the releases before that key.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::{Answer, Head, HeaderValue, Request, WebConfig, header};
use subtle::ConstantTimeEq as _;

use super::signed::Key;
use super::{field, redirect};
use crate::auth::Authentication;
use crate::config::file::Config;
use crate::shared::Shared;

#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::config::{is_open, is_reachable, warnings, warnings_with};

/// Where a browser logs in.
pub(super) const LOGIN_PATH: &str = "/login";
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
    /// The configuration has `login: true`.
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
                "this router has `login: true` and no token: run gjallarhorn-router as root on its machine, or give it a token\n",
            )),
            _ => self.authentication.require(head),
        }
    }

    /// [`Access::command`] as the guard of a route.
    pub(crate) fn guard(self: &Arc<Self>) -> impl Fn(&Head) -> Result<(), Answer> + use<> {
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
    pub(super) fn cookie(&self, head: &Head) -> Option<HeaderValue> {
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
    pub(super) fn form_ticket(&self) -> String {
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

/// What everybody who reaches the router can do to its alerts, as sentences. `web_config` is the
/// value of `--web.config.file`. Blocks.
pub(crate) fn read_risks(config: &Config, web_config: Option<&Path>) -> Vec<String> {
    risks(
        config,
        WebConfig::find(web_config)
            .ok()
            .flatten()
            .is_some_and(|file| file.has_users()),
    )
}

/// The same, if it is known whether the pages have users.
pub(crate) fn risks(config: &Config, has_users: bool) -> Vec<String> {
    let has_token = config.endpoint.has_secret();
    let pages = (config.is_reachable() && config.login.is_none() && !(has_users && has_token)).then_some(
        "Everybody who reaches this router can start a maintenance, silence or close an alert, and reload it. Write `login: true` into its \
         configuration (Helm: router.login=true) and reload it, or `login: false` if that is intended.",
    );
    let webhooks = (config.external_url.is_some() && !has_token).then_some(
        "Everybody who reaches `external_url` can send webhooks, also false ends of alerts. Set `endpoint.bearer_token_files` \
         (Helm: router.tokenSecret).",
    );
    pages
        .into_iter()
        .chain(webhooks)
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;

    #[test]
    fn a_router_that_others_can_mute_warns() {
        let token = "endpoint: {bearer_token_files: [/t]}";
        for (text, has_users, count) in [
            (String::new(), false, 0),
            (format!("listen: [':19193']\n{token}"), false, 1),
            (format!("listen: [':19193']\n{token}"), true, 0),
            ("listen: [':19193']".into(), true, 1),
            (
                format!("listen: [':19193']\n{token}\nlogin: true"),
                false,
                0,
            ),
            (
                format!("listen: [':19193']\n{token}\nlogin: false"),
                false,
                0,
            ),
            (
                format!("external_url: https://home.example.org/alerts\n{token}"),
                false,
                1,
            ),
            (
                "external_url: https://home.example.org/alerts\nlogin: true".into(),
                false,
                1,
            ),
        ] {
            assert_eq!(
                risks(&parse("test", &text).unwrap(), has_users).len(),
                count,
                "{text} {has_users}"
            );
        }
    }
}
