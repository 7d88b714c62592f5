//! Which held alerts are fetched from Alertmanager, so that they are true when they ring.
//!
//! Alertmanager sends no webhook when only the text or the evidence of an alert changes. Each fetch
//! is written to the journal, so an alert that waits for hours is not fetched every minute.

use std::collections::HashMap;
use std::time::Duration;

use gjallarhorn_engine::{ReportedAlert, Timestamp};
use tokio::time::Instant;

use crate::api::alertmanager::Alert;

/// Two comparisons fall into this time before the end of a hold.
const SOON: Duration = Duration::from_secs(150);
/// Shortly before that end, a text of this age is fetched even if it is the same. Otherwise its
/// message would call it old.
const CONFIRM_AFTER: Duration = Duration::from_secs(110);
/// How often a changed text is fetched while the end is not known.
const RENEW_AFTER: Duration = Duration::from_secs(290);

/// When a held alert can ring.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Release {
    Soon,
    Later,
    /// An event ends its hold, such as the end of its cause.
    #[default]
    Unknown,
}

impl Release {
    pub(super) fn of(until: Option<Timestamp>, now: Timestamp) -> Release {
        match until.filter(|until| *until > now) {
            Some(until) if until.since(now) <= SOON => Release::Soon,
            Some(_) => Release::Later,
            None => Release::Unknown,
        }
    }
}

/// The held alerts of one sender, by fingerprint.
#[derive(Debug, Default)]
pub(super) struct HeldTexts(HashMap<String, Fetched>);

/// The last fetch of an alert, or else the first comparison that found it held.
#[derive(Clone, Copy, Debug)]
struct Fetched {
    at: Instant,
    saw_fault: bool,
}

impl HeldTexts {
    /// The fingerprints of those to fetch now. Each alert comes with what Alertmanager has of it.
    pub(super) fn wanted<'a>(
        &mut self,
        now: Instant,
        held: impl Iterator<Item = (&'a ReportedAlert, &'a Alert, Release)>,
    ) -> Vec<String> {
        let before = std::mem::take(&mut self.0);
        let mut wanted = Vec::new();
        for (known, listed, release) in held {
            let fingerprint = &known.key.fingerprint;
            let mut fetched = before.get(fingerprint).copied().unwrap_or(Fetched {
                at: now,
                saw_fault: true,
            });

            let (age, sees_fault) = (now.duration_since(fetched.at), listed.sees_fault());
            // Without data, the texts of a rule are not stored.
            let summary = listed.annotations["summary"].as_str();
            let differs = sees_fault && summary != known.summary.as_deref();
            let is_due = match release {
                Release::Soon => differs || age >= CONFIRM_AFTER,
                Release::Later => false,
                Release::Unknown => differs && age >= RENEW_AFTER,
            };

            // Whether it has data decides whether its cause goes on holding it.
            if is_due || sees_fault != fetched.saw_fault {
                wanted.push(fingerprint.clone());
                fetched = Fetched {
                    at: now,
                    saw_fault: sees_fault,
                };
            }
            self.0.insert(fingerprint.clone(), fetched);
        }
        wanted
    }
}
