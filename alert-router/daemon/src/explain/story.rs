//! The story of one episode, for `explain` and the page of the alert.

use gjallarhorn_engine::{Alert, Limits, Standing, Status, parse};

use crate::control::present::Live;
use crate::ledger::LedgerError;
use crate::ledger::episodes::{Episode, Episodes};
use crate::ledger::timeline::Step;
use crate::time::span;

/// What the ledger has about an episode.
#[derive(Debug)]
pub struct Record {
    /// Its row.
    pub episode: Episode,
    /// What held it, what people did, and what was sent.
    steps: Vec<Step>,
    /// Which of its alerts began or ended later.
    changes: Vec<Step>,
    /// Why it has waited or has not rung.
    silence: Option<String>,
    /// Whether a target has taken a message about it.
    is_told: bool,
    /// The webhooks that brought its alerts, as long as they are kept.
    pub webhooks: Vec<Vec<u8>>,
}

impl Record {
    /// Reads it.
    ///
    /// # Errors
    /// [`LedgerError`].
    pub fn read(ledger: &Episodes, episode: Episode) -> Result<Record, LedgerError> {
        let mut steps = ledger.steps(&episode)?;
        steps.extend(ledger.messages(&episode)?);
        steps.splice(..0, ledger.late_arrival(&episode)?);

        let attempts = ledger.attempts(&episode)?;
        let is_told = episode.first_rang_ms.is_some()
            || attempts.iter().any(|one| one.outcome == Some(Ok(())))
            || ledger.only_shown(&episode)?.is_some();
        Ok(Record {
            steps,
            changes: ledger.changes(&episode)?,
            silence: ledger.wait(&episode)?,
            is_told,
            webhooks: ledger.webhooks(&episode)?,
            episode,
        })
    }

    /// The alert that began it.
    pub(super) fn first_alert(&self) -> Option<Alert> {
        let webhook = parse(self.webhooks.first()?, &Limits::default()).ok()?;
        let mut alerts = webhook.alerts.into_iter();
        alerts.find(|alert| {
            alert.status == Status::Firing && alert.starts_at.0 == self.episode.started_ms
        })
    }
}

/// What is known of an episode. At least one of `record` and `live` is there.
#[derive(Clone, Copy, Debug)]
pub struct Story<'a> {
    /// As the ledger has it.
    pub record: Option<&'a Record>,
    /// As the engine has it.
    pub live: Option<&'a Live>,
    /// For how long Prometheus had seen the fault when the alert fired.
    pub pending_ms: Option<i64>,
}

impl Story<'_> {
    /// What happened, the oldest first.
    pub fn steps(&self) -> Vec<Step> {
        let episode = self.record.map(|record| &record.episode);
        let started_ms = self.live.map(|live| live.since_ms);
        let Some(started_ms) = started_ms.or(episode.map(|episode| episode.started_ms)) else {
            return Vec::new();
        };

        let mut steps = Vec::new();
        if let Some(pending_ms) = self.pending_ms {
            let text = format!("the fault began, and was pending for {}", span(pending_ms));
            steps.push(Step::new(started_ms.saturating_sub(pending_ms), text));
        }
        let is_alert = episode.is_none_or(|one| !one.is_maintenance && !one.is_absence());
        let start = if is_alert { "fired" } else { "began" };
        steps.push(Step::new(started_ms, start));

        let first_entry = self.live.and_then(|live| live.timeline.first());
        let heard_ms = episode.map(|episode| episode.heard_ms);
        let heard_ms = heard_ms.or(first_entry.map(|(at_ms, _)| *at_ms));
        let heard_ms = heard_ms.unwrap_or(started_ms);

        // The engine has the texts of the alerts, and the ledger only their names.
        if let Some(live) = self.live {
            let later = live.timeline.iter().filter(|(at_ms, _)| *at_ms > heard_ms);
            steps.extend(later.map(|(at_ms, text)| Step::new(*at_ms, text)));
        } else if let Some(record) = self.record {
            steps.extend(record.changes.iter().cloned());
        }
        steps.extend(self.record.iter().flat_map(|one| one.steps.iter().cloned()));

        if let Some(episode) = episode.filter(|_| self.live.is_none()) {
            let end = match episode.standing {
                Standing::Removed => "removed",
                Standing::SwitchedOff => "switched off",
                Standing::Unproven => "not seen repaired",
                Standing::NoLongerReported => "no longer reported",
                _ => "ended",
            };
            steps.extend(episode.ended_ms.map(|at_ms| Step::new(at_ms, end)));
        }
        Step::in_order(steps)
    }

    /// What holds it now; after its end, why it waited or never rang. A sentence.
    pub fn conclusion(&self) -> Option<String> {
        if let Some(live) = self.live.filter(|live| live.is_open) {
            let is_recorded = |record: &Record| record.is_told || record.episode.is_maintenance;
            return Some(match &live.hold {
                Some(hold) => format!("Held now: {}.", hold.text),
                None if self.record.is_some_and(is_recorded) => "Nothing holds it now.".to_owned(),
                // Each alert that is not told has a hold.
                None => "Nothing holds it now. It was sent; the journal may be ten seconds behind."
                    .to_owned(),
            });
        }
        let record = self.record.filter(|one| one.episode.ended_ms.is_some())?;
        Some(format!("It {}.", record.silence.as_ref()?))
    }
}
