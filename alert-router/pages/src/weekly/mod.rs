//! Sends the weekly report. [`content`] makes it, with the lines that [`numbers`] gets from
//! Prometheus.
//!
//! Its layout is in the engine's `render/report.rs`.

mod content;
mod numbers;

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::targets::discord::request;
use gjallarhorn_daemon::targets::discord::transport::Webhook;
use gjallarhorn_daemon::targets::mail::Mail;
use gjallarhorn_daemon::targets::{delivered, stop_if_gone};
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Report, TargetName, Timestamp};
use jiff::ToSpan as _;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};

use crate::Controls;
use crate::facts::muted::Mutes;

/// The local hour on Sunday at which a report is due.
const HOUR: i64 = 9;
/// How often to look whether one is due.
const LOOK: Duration = Duration::from_secs(3);
/// How long a report waits after a failure, or after a start for the Watchdog alert. Prometheus may
/// be starting too. The first report of a target always waits so long.
const WAIT: Duration = Duration::from_secs(10 * 60);

/// What the report is made of, and where it can go.
#[derive(Clone)]
pub(super) struct Reporter {
    pub(super) controls: Arc<Controls>,
    pub(super) ledger: Arc<LedgerReader>,
    pub(super) mutes: Arc<Mutes>,
    pub(super) webhooks: Vec<Webhook>,
    pub(super) mail: Option<Mail>,
    pub(super) credentials: Credentials,
}

impl Reporter {
    /// Runs until it is aborted.
    pub(super) async fn run(self) {
        let (shared, started) = (&self.controls.shared, Instant::now());
        let has_watchdog = || shared.arrived().watchdog_age_seconds(false).is_some();
        while started.elapsed() < WAIT && !has_watchdog() {
            sleep(LOOK).await;
        }
        loop {
            let (targets, mut pause) = (shared.weekly_report().clone(), LOOK);
            for target in targets {
                // `setup` may still run its test alert, and Prometheus has no data yet.
                let is_first = shared.engine().last_weekly_report(&target).is_none();
                if is_first && started.elapsed() < WAIT {
                    continue;
                }
                if let Err(error) = self.send_if_due(&target).await {
                    warn!(target_name = %target, reason = format!("{error:#}"), "weekly report not sent");
                    // Only a webhook is tried again without a notification.
                    if self.webhooks.iter().any(|webhook| webhook.name == target.0) {
                        stop_if_gone(&self.controls.events, &target, &error).await;
                    }
                    pause = WAIT;
                }
            }
            sleep(pause).await;
        }
    }

    async fn send_if_due(&self, target: &TargetName) -> Result<()> {
        let Controls { shared, events, .. } = &*self.controls;
        let day = last_due(shared.clock.now(), TimeZone::system())?.to_string();
        // A machine may boot with a clock that is before the last report. The dates sort as text.
        if shared.engine().last_weekly_report(target) >= Some(&day) {
            return Ok(());
        }
        let by_partner = shared.partner().view.last_weekly_report(target) >= Some(&day);
        if !by_partner {
            if !shared.may_use(target) {
                return Ok(());
            }
            let report = content::report(&self.controls, &self.ledger, &self.mutes).await;
            self.send(target, "weekly", &report).await?;
        }
        let sent = Event::WeeklyReportSent {
            target: target.clone(),
            day,
        };
        events.apply(sent).await?;
        info!(target_name = %target, by_partner, "weekly report sent");
        Ok(())
    }

    /// Sends a report of some `kind` to a target of Discord or mail.
    pub(super) async fn send(
        &self,
        target: &TargetName,
        kind: &str,
        report: &Report,
    ) -> Result<()> {
        if let Some(webhook) = self
            .webhooks
            .iter()
            .find(|webhook| webhook.name == target.0)
        {
            ensure!(webhook.has_room_for_message(), "alerts need the rate limit");
            return delivered(
                webhook
                    .request(None, request::create(&report.discord())?)
                    .await
                    .outcome,
            );
        }
        let mail = report.mail(format!(
            "{kind}-{target}-{}",
            self.controls.shared.clock.now().0
        ));
        self.mail
            .as_ref()
            .context("no such target")?
            .send(&target.0, &mail, &self.credentials)
            .await
    }
}

/// The last Sunday on which a report became due.
fn last_due(now: Timestamp, zone: TimeZone) -> Result<Date> {
    let local = jiff::Timestamp::from_millisecond(now.0)?
        .to_zoned_datetime(zone)
        .datetime();
    let day = local.checked_sub(HOUR.hours())?.date();
    Ok(day.checked_sub(day.weekday().to_sunday_zero_offset().days())?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_is_due_on_sunday_at_nine_also_when_the_clocks_change() {
        let berlin = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        for (now, due) in [
            ("2026-10-25T08:59:59+01:00", "2026-10-18"),
            ("2026-10-25T09:00:00+01:00", "2026-10-25"),
            ("2026-10-31T23:00:00+01:00", "2026-10-25"),
        ] {
            let now = Timestamp(now.parse::<jiff::Timestamp>().unwrap().as_millisecond());
            assert_eq!(last_due(now, berlin.clone()).unwrap().to_string(), due);
        }
    }
}
