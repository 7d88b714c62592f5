//! The page `/login`: a browser logs in with a code that `gjallarhorn-router login` prints.
//!
//! There is no password to store, or to type on a display without a keyboard: the page has keys for
//! the digits. A code is used once, and ends after a few minutes or wrong tries. While there is
//! none, there is nothing to guess.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use askama::Template;
use gjallarhorn_daemon::access::{Access, LOGIN_PATH, field, redirect};
use gjallarhorn_daemon::control::CODE_PATH;
use gjallarhorn_service::http::{Answer, Head, Request, Route, header};
use gjallarhorn_service::lock;
use ring::rand::{SecureRandom as _, SystemRandom};
use subtle::ConstantTimeEq as _;
use tokio::time::Instant;
use tracing::info;

use crate::answer_with_form;

/// The path of the page. The path to go to afterwards follows it.
pub(crate) const PATH: &str = LOGIN_PATH;
const DIGITS: usize = 8;
const VALID: Duration = Duration::from_secs(600);
/// With these, a code is guessed once in a million times.
const TRIES: u32 = 100;

/// The page, and the code that it waits for.
#[derive(Debug)]
pub(crate) struct Login {
    access: Arc<Access>,
    code: Mutex<Option<Code>>,
}

#[derive(Debug)]
struct Code {
    digits: String,
    until: Instant,
    tries: u32,
}

impl Code {
    fn new(now: Instant) -> Option<Code> {
        let mut bytes = [0; 8];
        SystemRandom::new().fill(&mut bytes).ok()?;
        let digits = format!("{:0DIGITS$}", u64::from_le_bytes(bytes) % 100_000_000);
        Some(Code {
            digits,
            until: now + VALID,
            tries: TRIES,
        })
    }
}

/// Whether `typed` is the code, which is then used up.
fn redeem(waiting: &mut Option<Code>, typed: &str, now: Instant) -> bool {
    let Some(code) = waiting
        .take()
        .filter(|code| now < code.until && code.tries > 0)
    else {
        return false;
    };
    let is_right = bool::from(code.digits.as_bytes().ct_eq(typed.as_bytes()));
    *waiting = (!is_right).then(|| Code {
        tries: code.tries - 1,
        ..code
    });
    is_right
}

impl Login {
    /// The routes.
    #[must_use]
    pub(crate) fn routes(access: &Arc<Access>) -> [Route; 3] {
        let shown = Arc::new(Login {
            access: access.clone(),
            code: Mutex::default(),
        });
        let posted = shown.clone();
        let asked = shown.clone();
        [
            Route::get(PATH, move |request| {
                std::future::ready(shown.show(&request.head))
            })
            .and_below(),
            Route::post(PATH, move |request| {
                std::future::ready(posted.press(&request))
            })
            .and_below(),
            Route::post(CODE_PATH, move |_| std::future::ready(asked.new_code()))
                .guard(access.guard()),
        ]
    }

    fn code(&self) -> MutexGuard<'_, Option<Code>> {
        lock(&self.code)
    }

    fn new_code(&self) -> Answer {
        if !self.access.needs_login {
            return Answer::text(
                409,
                "this router needs no login: its configuration has `login: false`\n",
            );
        }
        let Some(code) = Code::new(Instant::now()).filter(|_| self.access.key.is_some()) else {
            return Answer::text(
                503,
                "nobody can log in, because the router cannot write its key to `state_dir`\n",
            );
        };
        let (first, second) = code.digits.split_at(DIGITS / 2);
        let text = format!(
            "{first} {second}\nType this code where the router's page asks for it. It logs in one browser, within {} minutes.\n",
            VALID.as_secs() / 60
        );
        *self.code() = Some(code);
        Answer::text(200, text)
    }

    fn show(&self, head: &Head) -> Answer {
        if self.access.is_logged_in(head) {
            redirect(&next(head))
        } else {
            page(200)
        }
    }

    fn press(&self, request: &Request) -> Answer {
        let head = &request.head;
        let mut typed = field(request, "code").unwrap_or_default().into_owned();
        typed.retain(|letter| letter.is_ascii_digit());

        let is_right = redeem(&mut self.code(), &typed, Instant::now());
        match self.access.cookie(head).filter(|_| is_right) {
            Some(cookie) => {
                info!(peer = %head.peer.ip(), "a browser has logged in");
                redirect(&next(head)).with(header::SET_COOKIE, cookie)
            }
            None => page(403),
        }
    }
}

/// Where the browser wanted to go: always a path of this site.
fn next(head: &Head) -> String {
    let path = head
        .path()
        .strip_prefix(PATH)
        .unwrap_or_default()
        .trim_start_matches(['/', '\\']);
    format!(
        "/{path}{}",
        head.uri
            .query()
            .map(|query| format!("?{query}"))
            .unwrap_or_default()
    )
}

#[derive(Template)]
#[template(path = "login/page.html")]
struct Page {
    is_refused: bool,
}

fn page(status: u16) -> Answer {
    let body = Page {
        is_refused: status == 403,
    }
    .to_string();
    answer_with_form(status, "Log in", PATH, &body)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_ends_with_its_use_its_time_and_its_tries() {
        let now = Instant::now();
        for (wrong_tries, later, is_accepted) in [
            (TRIES - 1, VALID / 2, true),
            (TRIES, Duration::ZERO, false),
            (0, VALID, false),
        ] {
            let mut waiting = Code::new(now);
            let digits = waiting.as_ref().unwrap().digits.clone();
            assert!((0..wrong_tries).all(|_| !redeem(&mut waiting, "", now)));
            assert_eq!(redeem(&mut waiting, &digits, now + later), is_accepted);
            assert!(!redeem(&mut waiting, &digits, now));
        }
    }
}
