//! Sends an alert from a rule of Prometheus to the phone, and watches it pass each program.
//!
//! The rule contains the time at which it stops to fire, so the alert also ends if `setup` is
//! killed.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use gjallarhorn_daemon::api::alertmanager::{Routed, named};
use gjallarhorn_daemon::api::prometheus_pages::{Alert, Alerts};
use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::ledger::episodes::{Episode, Episodes};
use gjallarhorn_daemon::ledger::timeline::Attempt;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_engine::Labels;
use gjallarhorn_service::Timestamp;
use gjallarhorn_setup::disk;
use gjallarhorn_setup::yaml::quoted;

use super::cluster::Other;
use super::daemon::Daemon;
use super::{File, Kind, Reader};
use crate::alerts::FOLDER;
use crate::stack::system::{hostname, until};

/// The name of the alert.
pub(super) const NAME: &str = "GjallarhornTest";
/// For how many seconds it fires at most.
const LIFETIME: u64 = 600;
/// For some seconds after a reload, Prometheus knows no Alertmanager. What it sends then, it
/// repeats only a minute later.
const AFTER_RELOAD: u64 = 8;
/// The longest wait for one step, in seconds.
const STEP: u64 = 150;
/// The longest wait for its end, which Prometheus may have to repeat. Another route than ours may
/// send it much later.
const END: u64 = 90;

fn path() -> PathBuf {
    Path::new(FOLDER).join("setup-test.yaml")
}

/// Deletes the rule of a run that was killed.
pub(super) fn leftover() -> Result<File> {
    disk::remove_drafts(&path());
    File::new(
        &path(),
        Kind::Generated,
        Reader::Prometheus,
        "an earlier test alert",
        None,
    )
}

/// One test.
#[derive(Debug)]
pub(super) struct Test<'a> {
    prometheus: &'a Daemon,
    alertmanager: &'a Daemon,
    config: &'a Config,
    /// Unix seconds.
    began: u64,
}

impl<'a> Test<'a> {
    /// Prints a line for each step.
    ///
    /// # Errors
    /// The alert does not get further; the error says where to look.
    pub(super) fn run(
        prometheus: &'a Daemon,
        alertmanager: &'a Daemon,
        config: &'a Config,
    ) -> Result<()> {
        print("\nA test alert goes from Prometheus to your phone. This takes about a minute.\n");
        let test = Test {
            prometheus,
            alertmanager,
            config,
            began: now(),
        };
        let arrived = test
            .fire_until(test.began + LIFETIME, "fault")
            .and_then(|()| test.follow());
        // The alert of a rule that is removed would expire, and look like one without data.
        let ended = test
            .fire_until(now() + AFTER_RELOAD, "healthy")
            .map(|()| until(STEP, || (!test.fires()).then_some(())));
        // The rule stays until the end is told. After a slow reload the end is lost, and Prometheus
        // repeats it only while it has the rule.
        let told = arrived
            .as_ref()
            .ok()
            .filter(|_| ended.is_ok())
            .and_then(|sent| test.wait_for_end(*sent));
        let removed = disk::remove(&path()).and_then(|()| prometheus.reload());
        let sent = arrived?;
        ended.and(removed)?;
        print(match told {
            Some(_) if sent == 0 => "  5/5 it has ended\n",
            Some(_) => "  5/5 it has ended, and a ✅ says so\n",
            None => "  5/5 it has ended. A ✅ will say so within some minutes\n",
        });
        Ok(())
    }

    /// Its own group in Alertmanager and the router, so that it rings while an earlier test is
    /// still open.
    fn instance(&self) -> String {
        format!("{}:{}", hostname(), self.began % 65_536)
    }

    /// `finding` is that of the annotation `evidence`, by which the router believes the end at
    /// once.
    fn fire_until(&self, end: u64, finding: &str) -> Result<()> {
        let (host, began) = (hostname(), self.began);
        let rule = format!(
            "# The test alert of `gjallarhorn-router setup`. This file may be deleted.
groups:
  - name: gjallarhorn-test
    interval: 2s
    rules:
      - alert: {NAME}
        expr: vector(time()) < {end}
        for: {AFTER_RELOAD}s
        labels: {{severity: critical, instance: {}, {}: {}}}
        annotations:
          summary: {}
          over: {}
          description: It came the way of every alert, through Prometheus, Alertmanager and the router.
          action: Nothing. It ends by itself.
          evidence: |-
            {finding} {{{{ printf \"%.0f %.0f\" $value $value }}}} {NAME}/critical/{began}
            interval 2
",
            quoted(&self.instance()),
            LABEL.0,
            LABEL.1,
            quoted(&format!("{host}: test alert from setup. Nothing is wrong")),
            quoted(&format!("{host}: test alert ended")),
        );
        disk::replace(&path(), &rule, disk::PUBLIC)?;
        self.prometheus.reload()
    }

    /// By an annotation, because `alert_relabel_configs` may change any label.
    fn is_ours(&self, annotations: &Labels) -> bool {
        let id = format!("{NAME}/critical/{}", self.began);
        annotations
            .get("evidence")
            .is_some_and(|evidence| evidence.contains(&id))
    }

    fn fires(&self) -> bool {
        let fires = |alert: &Alert| self.is_ours(&alert.annotations) && alert.state == "firing";
        let page = self.prometheus.ask::<Alerts>();
        page.is_ok_and(|page| page.alerts.iter().any(fires))
    }

    /// Returns how many messages were sent.
    fn follow(&self) -> Result<usize> {
        let Test {
            prometheus,
            alertmanager,
            ..
        } = self;
        until(STEP, || self.fires().then_some(()))
            .with_context(|| format!("Prometheus does not fire it. {}", prometheus.log()))?;
        print("  1/5 Prometheus fires it\n");

        let receivers = self.wait_for_alertmanager()?;
        print(&format!(
            "  2/5 Alertmanager has it, for the receiver {receivers}\n"
        ));

        if until(STEP, || self.episode()).is_none() {
            bail!(
                "the receiver `{receivers}` does not send it to the router. See its URL and token. {}",
                alertmanager.log()
            );
        }
        print("  3/5 the router has it\n");

        if let Some(primary) = Other::of(self.config).filter(|other| other.is_primary) {
            print(&format!(
                "  4/5 not seen from here: {} sends it, and this router only if that one does not\n",
                primary.name
            ));
            return Ok(0);
        }
        self.wait_for_delivery()
    }

    /// Returns the receivers that Alertmanager has chosen for the alert.
    fn wait_for_alertmanager(&self) -> Result<String> {
        let Test {
            prometheus,
            alertmanager,
            ..
        } = self;
        let alert = until(STEP, || {
            alertmanager
                .json::<Vec<Routed>>(&named(NAME))
                .ok()?
                .into_iter()
                .find(|alert| self.is_ours(&alert.annotations))
        });
        let Some(alert) = alert else {
            bail!(
                "it does not get to Alertmanager. See `alerting` in {}. {}",
                prometheus.file.display(),
                prometheus.log()
            );
        };
        if alert.status.state == "suppressed" {
            bail!(
                "Alertmanager has it, but a silence or an inhibit rule holds it back. See: amtool silence query"
            );
        }
        let receivers = Vec::from_iter(alert.receivers.into_iter().map(|one| one.name));
        Ok(receivers.join(", "))
    }

    /// Returns how many messages were sent. It waits for every target, because the last one may
    /// still refuse its message.
    fn wait_for_delivery(&self) -> Result<usize> {
        let explain = format!("See: sudo gjallarhorn-router explain {NAME}");
        let answered = || {
            let (_, attempts) = self.episode()?;
            if attempts.is_empty() || attempts.iter().any(|one| one.outcome.is_none()) {
                return None;
            }
            Some(attempts)
        };
        let attempts = until(STEP, answered)
            .with_context(|| format!("the router does not send it. {explain}"))?;
        if let Some(failed) = attempts.iter().find(|one| one.outcome != Some(Ok(()))) {
            bail!("{}. {explain}", failed.text());
        }
        let targets = Vec::from_iter(attempts.iter().map(|one| one.target.as_str()));
        print(&format!("  4/5 delivered to {}\n", targets.join(", ")));
        Ok(attempts.len())
    }

    /// Waits until each of the `sent` messages has its end, so that nothing follows once `setup`
    /// has ended.
    fn wait_for_end(&self, sent: usize) -> Option<Episode> {
        until(END, || {
            let (episode, attempts) = self.episode()?;
            (episode.ended_ms.is_some() && attempts.len() >= 2 * sent).then_some(episode)
        })
    }

    fn episode(&self) -> Option<(Episode, Vec<Attempt>)> {
        let since_ms = i64::try_from((self.began + AFTER_RELOAD) * 1000).ok()?;
        let ledger = Episodes::open(&self.config.state_dir).ok()?;

        let mut episodes = ledger.since(since_ms, usize::MAX).ok()?.into_iter();
        let episode = episodes.find(|one| one.alerts.contains(NAME) && one.heard_ms >= since_ms)?;
        let attempts = ledger.attempts(&episode).ok()?;
        Some((episode, attempts))
    }
}

fn now() -> u64 {
    Timestamp::now().unix.as_secs()
}
