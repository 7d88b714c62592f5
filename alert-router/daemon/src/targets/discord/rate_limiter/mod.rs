//! When the next request may be sent to Discord without exceeding a rate limit.
//!
//! Time is an argument (monotonic), so nothing sleeps here and nothing is sent. The transport asks
//! [`RateLimiter::ready_at`] before each request, reports the request with [`RateLimiter::sent`]
//! and the response with [`RateLimiter::learn`].
//!
//! Sources: Discord's "Rate Limits" page (buckets, `Retry-After`, scopes, 10,000 invalid requests
//! in 10 minutes), and community figures where that page is silent (5 requests in 2 s per webhook,
//! 3 edits in 6 s of messages older than an hour). An announced limit is kept exactly, plus
//! [`MARGIN`]. After a 429 that announces nothing all requests wait for at least [`FLOOR`], doubled
//! each time.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use super::quotas::{CircuitBreaker, MARGIN, MessageQuota, remember};
use super::response::Response;

/// The shortest wait after a 429 that names no limit (Cloudflare sends those, with an HTML body).
pub(crate) const FLOOR: Duration = Duration::from_secs(5);
/// The longest wait that is accepted from a response.
pub(crate) const CEILING: Duration = Duration::from_secs(24 * 3600);

const WEBHOOK_WINDOW: Duration = Duration::from_secs(2);
const WEBHOOK_BURST: usize = 5;
const OLD_EDIT_WINDOW: Duration = Duration::from_secs(6);
const OLD_EDIT_BURST: usize = 3;
const MOST_STRIKES: u32 = 6;

/// The requests of a webhook that Discord counts separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Route {
    /// `POST`: a new message.
    Create,
    /// `PATCH` of a message younger than an hour.
    Edit,
    /// `PATCH` of an older message (error 30046 when overdone).
    OldEdit,
    /// `GET` of the webhook or of one of its messages.
    Lookup,
}

impl Route {
    /// The name of the route's bucket until Discord gives it another one. It is stored in the
    /// journal.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Route::Create => "create",
            Route::Edit => "edit",
            Route::OldEdit => "old-edit",
            Route::Lookup => "lookup",
        }
    }

    /// The route of a [`Route::word`].
    #[must_use]
    pub(crate) fn from_word(word: &str) -> Option<Self> {
        [Route::Create, Route::Edit, Route::OldEdit, Route::Lookup]
            .into_iter()
            .find(|route| route.word() == word)
    }
}

/// The state of one bucket.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Bucket {
    /// Requests left until `reset`; `None` while nothing was announced.
    remaining: Option<u32>,
    reset: Duration,
    /// No request before this, whatever `remaining` says.
    blocked: Duration,
    /// Consecutive 429s without an announced limit.
    strikes: u32,
}

impl Bucket {
    fn ready_at(&self) -> Duration {
        if self.remaining == Some(0) {
            self.reset.max(self.blocked)
        } else {
            self.blocked
        }
    }
}

/// The state of a bucket that a restarted process must know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RateLimit {
    /// The webhook's id (not its token).
    pub webhook: String,
    /// Which requests it limits.
    pub route: Route,
    /// Requests that may still be sent before `wait` is over.
    pub remaining: u32,
    /// From now until the bucket is full again.
    pub wait: Duration,
}

/// The limits of all webhooks of this process. They share one IP address, and so one global limit.
#[derive(Debug, Default)]
pub struct RateLimiter {
    buckets: HashMap<(String, String), Bucket>,
    names: HashMap<(String, Route), String>,
    recent: HashMap<String, VecDeque<Duration>>,
    old_edits: HashMap<String, VecDeque<Duration>>,
    quotas: HashMap<String, MessageQuota>,
    global: Duration,
    breaker: CircuitBreaker,
}

impl RateLimiter {
    /// When a message may be sent: as [`RateLimiter::ready_at`], and a new one within the
    /// [`MessageQuota`].
    #[must_use]
    pub(crate) fn message_at(&self, webhook: &str, route: Route, critical: bool) -> Duration {
        let quota = self.quotas.get(webhook).filter(|_| route == Route::Create);
        let share = quota.map_or(Duration::ZERO, |quota| quota.ready_at(critical));
        self.ready_at(webhook, route).max(share)
    }

    /// Whether only few new messages may still be sent in this minute.
    #[must_use]
    pub(crate) fn is_low(&self, now: Duration, webhook: &str) -> bool {
        self.quotas
            .get(webhook)
            .is_some_and(|quota| quota.is_low(now))
    }

    /// The earliest time at which a request exceeds no known limit.
    #[must_use]
    pub(crate) fn ready_at(&self, webhook: &str, route: Route) -> Duration {
        let bucket = self
            .buckets
            .get(&self.key(webhook, route))
            .map_or(Duration::ZERO, Bucket::ready_at);
        let burst = window_opens(self.recent.get(webhook), WEBHOOK_BURST, WEBHOOK_WINDOW);
        let old = match route {
            Route::OldEdit => {
                window_opens(self.old_edits.get(webhook), OLD_EDIT_BURST, OLD_EDIT_WINDOW)
            }
            _ => Duration::ZERO,
        };
        bucket
            .max(burst)
            .max(old)
            .max(self.global)
            .max(self.breaker.closes_at())
    }

    /// A request is sent now.
    pub fn sent(&mut self, now: Duration, webhook: &str, route: Route) {
        remember(
            self.recent.entry(webhook.to_owned()).or_default(),
            now,
            WEBHOOK_BURST,
        );
        if route == Route::Create {
            self.quotas.entry(webhook.to_owned()).or_default().sent(now);
        }
        if route == Route::OldEdit {
            remember(
                self.old_edits.entry(webhook.to_owned()).or_default(),
                now,
                OLD_EDIT_BURST,
            );
        }
        let key = self.key(webhook, route);
        if let Some(bucket) = self.buckets.get_mut(&key) {
            bucket.remaining = if now >= bucket.reset {
                None
            } else {
                bucket.remaining.map(|left| left.saturating_sub(1))
            };
        }
    }

    /// The last request of this route never reached Discord, so it does not count.
    pub(crate) fn take_back(&mut self, webhook: &str, route: Route) {
        self.recent.get_mut(webhook).and_then(VecDeque::pop_back);
        match route {
            Route::Create => self
                .quotas
                .entry(webhook.to_owned())
                .or_default()
                .take_back(),
            Route::OldEdit => drop(self.old_edits.get_mut(webhook).and_then(VecDeque::pop_back)),
            Route::Edit | Route::Lookup => {}
        }
        let key = self.key(webhook, route);
        if let Some(left) = self
            .buckets
            .get_mut(&key)
            .and_then(|bucket| bucket.remaining.as_mut())
        {
            *left += 1;
        }
    }

    /// Learns from the response to the last request of this route.
    pub(crate) fn learn(
        &mut self,
        now: Duration,
        webhook: &str,
        route: Route,
        response: &Response,
    ) {
        // Discord counts the 5 requests in 2 s when they arrive, which is later than they were
        // sent.
        if route != Route::Lookup
            && let Some(last) = self.recent.get_mut(webhook).and_then(VecDeque::back_mut)
        {
            *last = now;
        }
        self.learn_bucket(webhook, route, response);
        if response.counts_as_invalid() {
            self.breaker.invalid(now);
        }
        let key = self.key(webhook, route);
        let bucket = self.buckets.entry(key).or_default();
        if let (Some(remaining), Some(after)) = (response.remaining, response.reset_after) {
            bucket.remaining = Some(remaining);
            bucket.reset = now + clamp(after) + MARGIN;
        }
        if response.status == 429 {
            let (wait, everywhere) = wait_after_429(bucket, response);
            bucket.blocked = bucket.blocked.max(now + wait);
            if everywhere {
                self.global = self.global.max(now + wait);
            }
        } else {
            bucket.strikes = 0;
        }
    }

    /// The limit of this route that a restarted process must know, if there is one.
    #[must_use]
    pub fn announced(&self, now: Duration, webhook: &str, route: Route) -> Option<RateLimit> {
        let bucket = self.buckets.get(&self.key(webhook, route))?;
        let blocked = bucket.ready_at().max(self.global);
        let (remaining, until) = match bucket.remaining {
            _ if blocked > now => (0, blocked),
            Some(remaining) => (remaining, bucket.reset),
            None => return None,
        };
        let wait = until.checked_sub(now).filter(|wait| !wait.is_zero())?;
        Some(RateLimit {
            webhook: webhook.to_owned(),
            route,
            remaining,
            wait,
        })
    }

    /// Restores a limit that was announced to an earlier process.
    pub fn restore(&mut self, now: Duration, known: &RateLimit) {
        let until = now + clamp(known.wait);
        let bucket = self
            .buckets
            .entry(self.key(&known.webhook, known.route))
            .or_default();
        bucket.remaining = Some(known.remaining);
        bucket.reset = bucket.reset.max(until);
    }

    fn key(&self, webhook: &str, route: Route) -> (String, String) {
        let name = self
            .names
            .get(&(webhook.to_owned(), route))
            .map_or(route.word(), String::as_str);
        (webhook.to_owned(), name.to_owned())
    }

    /// Moves the state of the route into the bucket that Discord names.
    fn learn_bucket(&mut self, webhook: &str, route: Route, response: &Response) {
        let Some(name) = &response.bucket else { return };
        let old = self.key(webhook, route);
        if old.1 == *name {
            return;
        }
        self.names.insert((webhook.to_owned(), route), name.clone());
        if let Some(known) = self.buckets.remove(&old) {
            let bucket = self.buckets.entry((old.0, name.clone())).or_default();
            bucket.blocked = bucket.blocked.max(known.blocked);
            bucket.strikes = bucket.strikes.max(known.strikes);
        }
    }
}

/// How long to wait after a 429, and whether that applies to every route.
fn wait_after_429(bucket: &mut Bucket, response: &Response) -> (Duration, bool) {
    let hint = response.retry_after.or(response.reset_after).map(clamp);
    if response.names_its_limit() {
        bucket.strikes = 0;
        return (hint.unwrap_or(FLOOR) + MARGIN, response.global);
    }
    let floor = FLOOR * 2u32.pow(bucket.strikes.min(MOST_STRIKES));
    bucket.strikes += 1;
    (hint.unwrap_or_default().max(floor) + MARGIN, true)
}

fn clamp(wait: Duration) -> Duration {
    wait.min(CEILING)
}

/// When the next request fits into a sliding window of `burst` requests in `width`.
fn window_opens(times: Option<&VecDeque<Duration>>, burst: usize, width: Duration) -> Duration {
    times
        .filter(|times| times.len() >= burst)
        .and_then(VecDeque::front)
        .map_or(Duration::ZERO, |first| *first + width + MARGIN)
}

#[cfg(test)]
mod tests;
