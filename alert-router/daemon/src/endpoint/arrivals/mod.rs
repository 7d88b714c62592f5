//! What has arrived at the webhook endpoint since the router started, and what was refused there.
//!
//! The engine's times of a sender cannot prove that webhooks arrive: they also move when a sender
//! is first expected, and when alerts are taken from Alertmanager's API. Here only HTTP requests
//! count, and the Watchdog alert that the router fetches in their place.

pub mod refused;

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard};

use gjallarhorn_engine::{Status, Webhook};
use gjallarhorn_service::lock;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::names::DEFAULT_SENDER;

/// The most senders that are remembered as accepted, and as refused.
const MAX_SENDERS: usize = 64;
/// The most receivers of a sender, and Watchdog alerts of a receiver.
const MAX_EACH: usize = 16;
/// The longest name of a receiver, and the longest fingerprint.
const MAX_NAME: usize = 256;

/// The body of `GET /v1/senders`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// How long the router has run. It knows nothing of the time before.
    pub running_seconds: u64,
    /// The senders that were accepted or refused, by name.
    pub senders: Vec<SenderReport>,
}

/// The webhooks of one sender.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SenderReport {
    /// Its name in `/v1/alertmanager/NAME`.
    pub name: String,
    /// The age of its last accepted webhook.
    pub webhook_age_seconds: Option<u64>,
    /// The age of its last firing Watchdog alert.
    pub watchdog_age_seconds: Option<u64>,
    /// The same of the last one that the router has fetched.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fetched_age_seconds: Option<u64>,
    /// Its receivers that send here.
    pub receivers: Vec<ReceiverReport>,
    /// The webhooks with a wrong token since the last accepted one.
    pub refused: Option<Refused>,
}

/// The webhooks of one receiver of Alertmanager.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiverReport {
    /// Its name, as its webhooks give it.
    pub name: String,
    /// The age of its last webhook.
    pub webhook_age_seconds: u64,
    /// The Watchdog alerts that fired in its webhooks.
    pub watchdogs: Vec<WatchdogReport>,
}

/// One Watchdog alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WatchdogReport {
    /// Alertmanager's fingerprint.
    pub fingerprint: String,
    /// When it last arrived.
    pub age_seconds: u64,
}

/// Webhooks in a row with a wrong or missing token. Anybody can send these.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refused {
    /// How many.
    pub count: u64,
    /// The age of the first.
    pub first_age_seconds: u64,
    /// The age of the last.
    pub age_seconds: u64,
    /// Where the last came from.
    pub peer: IpAddr,
}

/// The record of the endpoint.
#[derive(Debug)]
pub struct Arrivals {
    started: Instant,
    tables: Mutex<Tables>,
}

#[derive(Debug, Default)]
struct Tables {
    /// By sender and receiver.
    accepted: Latest<Latest<Latest<()>>>,
    refused: BTreeMap<String, Streak>,
    fetched_at: Option<Instant>,
}

/// Values by name, with the time of their last use.
type Latest<T> = BTreeMap<String, (Instant, T)>;

#[derive(Debug)]
struct Streak {
    count: u64,
    first: Instant,
    last: Instant,
    peer: IpAddr,
    is_known: bool,
}

impl Arrivals {
    /// An empty record of a router that has started now.
    #[must_use]
    pub fn new(started: Instant) -> Arrivals {
        Arrivals {
            started,
            tables: Mutex::default(),
        }
    }

    fn tables(&self) -> MutexGuard<'_, Tables> {
        lock(&self.tables)
    }

    /// A webhook with the right token has arrived.
    pub fn accepted(&self, sender: &str, webhook: &Webhook, now: Instant) {
        let mut tables = self.tables();
        tables.refused.remove(sender);
        let receivers = touch(&mut tables.accepted, sender, now, MAX_SENDERS);
        let watchdogs = touch(receivers, &webhook.receiver, now, MAX_EACH);
        for alert in webhook
            .alerts
            .iter()
            .filter(|alert| alert.status == Status::Firing)
        {
            if alert
                .labels
                .get("alertname")
                .is_some_and(|name| name == "Watchdog")
            {
                touch(watchdogs, &alert.fingerprint, now, MAX_EACH);
            }
        }
    }

    /// The router has fetched this project's Watchdog alert from the default sender.
    pub(crate) fn fetched_watchdog(&self, now: Instant) {
        self.tables().fetched_at = Some(now);
    }

    /// A webhook was refused for its token. A sender that `is_known` is never pushed out by
    /// invented names.
    pub fn refused(&self, sender: &str, is_known: bool, peer: IpAddr, now: Instant) {
        let refused = &mut self.tables().refused;
        let streak = refused.entry(sender.to_owned()).or_insert(Streak {
            count: 0,
            first: now,
            last: now,
            peer,
            is_known,
        });
        *streak = Streak {
            count: streak.count + 1,
            first: streak.first,
            last: now,
            peer,
            is_known,
        };
        if refused.len() > MAX_SENDERS {
            let oldest = refused
                .iter()
                .min_by_key(|(_, streak)| (streak.is_known, streak.last));
            let oldest = oldest.map(|(name, _)| name.clone()).unwrap_or_default();
            refused.remove(&oldest);
        }
    }

    /// Everything, as ages at `now`.
    #[must_use]
    pub fn report(&self, now: Instant) -> Report {
        let age = |at: &Instant| now.saturating_duration_since(*at).as_secs();
        let watchdog = |(name, (at, ())): (&String, &(Instant, ()))| WatchdogReport {
            fingerprint: name.clone(),
            age_seconds: age(at),
        };
        let receiver =
            |(name, (at, watchdogs)): (&String, &(Instant, Latest<()>))| ReceiverReport {
                name: name.clone(),
                webhook_age_seconds: age(at),
                watchdogs: watchdogs.iter().map(watchdog).collect(),
            };
        let tables = self.tables();
        let mut senders: BTreeMap<&str, SenderReport> = BTreeMap::new();
        for (name, (at, receivers)) in &tables.accepted {
            let sender = senders.entry(name).or_default();
            sender.receivers = receivers.iter().map(receiver).collect();
            let watchdogs = sender
                .receivers
                .iter()
                .flat_map(|receiver| &receiver.watchdogs);
            sender.watchdog_age_seconds = watchdogs.map(|watchdog| watchdog.age_seconds).min();
            sender.webhook_age_seconds = Some(age(at));
        }
        if let Some(fetched) = tables.fetched_at.as_ref().map(age) {
            let sender = senders.entry(DEFAULT_SENDER).or_default();
            let pushed = sender.watchdog_age_seconds.unwrap_or(u64::MAX);
            sender.watchdog_age_seconds = Some(fetched.min(pushed));
            sender.fetched_age_seconds = Some(fetched);
        }
        for (
            name,
            Streak {
                count,
                first,
                last,
                peer,
                ..
            },
        ) in &tables.refused
        {
            senders.entry(name).or_default().refused = Some(Refused {
                count: *count,
                first_age_seconds: age(first),
                age_seconds: age(last),
                peer: *peer,
            });
        }
        let senders = senders.into_iter().map(|(name, sender)| SenderReport {
            name: name.to_owned(),
            ..sender
        });
        Report {
            running_seconds: age(&self.started),
            senders: senders.collect(),
        }
    }
}

/// The value of a name, which is used now. The one that was unused for longest makes room.
fn touch<'a, T: Default>(
    table: &'a mut Latest<T>,
    name: &str,
    now: Instant,
    most: usize,
) -> &'a mut T {
    let name = &name[..name.floor_char_boundary(MAX_NAME)];
    if table.len() >= most && !table.contains_key(name) {
        let oldest = table
            .iter()
            .min_by_key(|(_, (at, _))| *at)
            .map(|(name, _)| name.clone());
        table.remove(&oldest.unwrap_or_default());
    }
    let (at, value) = table
        .entry(name.to_owned())
        .or_insert_with(|| (now, T::default()));
    *at = now;
    value
}

impl Report {
    /// The sender of this name.
    #[must_use]
    pub fn sender(&self, name: &str) -> Option<&SenderReport> {
        self.senders.iter().find(|sender| sender.name == name)
    }

    /// The senders whose webhooks are refused, by name.
    pub fn refusals(&self) -> impl Iterator<Item = (&str, Refused)> {
        self.senders
            .iter()
            .filter_map(|sender| Some((sender.name.as_str(), sender.refused?)))
    }

    /// The age of the last Watchdog alert. If the rules are expected from the default sender, only
    /// its own counts: that of another Prometheus, such as a cluster's, proves nothing about them.
    pub fn watchdog_age_seconds(&self, default_has_rules: bool) -> Option<u64> {
        self.senders
            .iter()
            .filter(|sender| !default_has_rules || sender.name == DEFAULT_SENDER)
            .filter_map(|sender| sender.watchdog_age_seconds)
            .min()
    }

    /// The age of the last accepted webhook of any sender.
    #[must_use]
    pub fn webhook_age_seconds(&self) -> Option<u64> {
        self.senders
            .iter()
            .filter_map(|sender| sender.webhook_age_seconds)
            .min()
    }
}
