//! A small world around an engine: a clock that is set by hand, peers that answer as told,
//! everything remembered.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Alert, Capabilities, Decision, DecisionKind, DeliveryId, DiscordMessage, Engine, Kind, Labels,
    MailMessage, Mentions, Next, Notification, Outcome, Policy, Severity, Status, Target,
    TargetName, Timestamp, Webhook,
};
use proptest::test_runner::Config as ProptestConfig;

/// 2026-11-24T02:10:00Z.
pub(crate) const START: Timestamp = Timestamp::from_secs(1_795_486_200);

pub(crate) const MINUTE: u64 = 60;
pub(crate) const HOUR: u64 = 3600;

/// So many random cases, unless `PROPTEST_CASES` has another number.
pub(crate) fn cases(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

pub(crate) fn discord() -> TargetName {
    TargetName("discord-home".to_owned())
}

pub(crate) fn mail() -> TargetName {
    TargetName("mail-ann".to_owned())
}

/// What a mailbox can do.
pub(crate) const MAIL: Capabilities = Capabilities {
    edit: false,
    attach: true,
    thread: true,
    greylisting: true,
};

/// Discord mentioning a role for criticals, and one mailbox.
pub(crate) fn policy() -> Policy {
    let mentions = BTreeMap::from([(
        Severity::Critical,
        Mentions {
            roles: vec![42],
            users: vec![],
        },
    )]);
    Policy {
        targets: BTreeMap::from([
            (
                discord(),
                Target {
                    mentions,
                    ..Target::default()
                },
            ),
            (
                mail(),
                Target {
                    can: MAIL,
                    ..Target::default()
                },
            ),
        ]),
        ..Policy::default()
    }
}

pub(crate) struct World {
    pub(crate) engine: Engine,
    pub(crate) now: Timestamp,
    pub(crate) decisions: Vec<Decision>,
    deliveries: u64,
    messages: u64,
}

impl World {
    /// A world whose engine has been running for a day.
    pub(crate) fn new(policy: Policy) -> Self {
        let mut world = Self::fresh(policy);
        world.now = Timestamp(START.0 - 86_400_000);
        world.configure();
        world.now = START;
        world.decisions.clear();
        world
    }

    /// A world whose engine knows nothing yet.
    pub(crate) fn fresh(policy: Policy) -> Self {
        Self {
            engine: Engine::new(policy),
            now: START,
            decisions: Vec::new(),
            deliveries: 0,
            messages: 0,
        }
    }

    /// The machine's clock is set.
    pub(crate) fn set_clock(&mut self, to: Timestamp) {
        let by_ms = to.0 - self.now.0;
        self.now = to;
        self.apply(&Event::ClockSet { by_ms });
    }

    pub(crate) fn wait(&mut self, seconds: u64) -> &mut Self {
        self.now = self.now.after(Duration::from_secs(seconds));
        self
    }

    /// The running router gets another configuration.
    pub(crate) fn reload(&mut self, policy: Policy) -> &mut Self {
        self.engine.set_policy(policy);
        self.apply(&self.engine.event_for_reload());
        self
    }

    /// The router starts.
    pub(crate) fn configure(&mut self) -> &mut Self {
        self.apply(&self.engine.event_for_policy());
        self
    }

    pub(crate) fn apply(&mut self, event: &Event) {
        self.decisions
            .extend(self.engine.apply_event(self.now, event));
    }

    pub(crate) fn receive(&mut self, mut webhook: Webhook) -> &mut Self {
        for alert in webhook
            .alerts
            .iter_mut()
            .filter(|alert| alert.status == Status::Resolved)
        {
            alert.ends_at.get_or_insert(self.now);
            if alert
                .annotations
                .get("evidence")
                .is_some_and(String::is_empty)
            {
                *alert = proven(alert);
            }
        }
        self.deliveries += 1;
        let delivery = DeliveryId(format!("d{}", self.deliveries));
        self.apply(&Event::Received {
            source: "am".to_owned(),
            delivery,
            webhook: Box::new(webhook),
        });
        self
    }

    /// Starts what the target should be told now; `None` when that is nothing.
    pub(crate) fn start(&mut self, target: &TargetName) -> Option<Notification> {
        let Next::Notification(notification) = self.engine.next(target, self.now) else {
            return None;
        };
        self.apply(&Event::Started {
            notification: notification.clone(),
        });
        Some(*notification)
    }

    pub(crate) fn answer(&mut self, notification: &Notification, outcome: Outcome) {
        self.apply(&Event::Answered {
            attempt: notification.attempt.clone(),
            outcome,
        });
    }

    /// A peer that takes everything.
    pub(crate) fn deliver(&mut self, notification: &Notification) {
        self.messages += 1;
        let (id, link) = (
            format!("m{}", self.messages),
            format!("https://discord.com/channels/1/2/{}", self.messages),
        );
        let posted = notification.can.edit;
        self.answer(
            notification,
            Outcome::Delivered {
                remote_id: posted.then_some(id),
                link: posted.then_some(link),
            },
        );
    }

    /// Delivers the next notification, which must exist.
    pub(crate) fn deliver_next(&mut self, target: &TargetName) -> Notification {
        let next = self.engine.next(target, self.now);
        let notification = self
            .start(target)
            .unwrap_or_else(|| unreachable!("nothing to deliver to {target}: {next:?}"));
        self.deliver(&notification);
        notification
    }

    /// Delivers everything that is due within the next minutes. Returns the kinds.
    pub(crate) fn deliver_all(&mut self, target: &TargetName) -> Vec<Kind> {
        let mut told = Vec::new();
        for _ in 0..1000 {
            match self.engine.next(target, self.now) {
                Next::Notification(_) => told.push(self.deliver_next(target).kind),
                Next::WaitUntil(at) if at.since(self.now) < Duration::from_secs(60) => {
                    self.now = at
                }
                Next::WaitUntil(_) | Next::Idle => break,
            }
        }
        told
    }

    pub(crate) fn line(&self, notification: &Notification) -> String {
        self.engine.draft(notification).line().to_owned()
    }

    pub(crate) fn discord(&self, notification: &Notification) -> DiscordMessage {
        self.engine.draft(notification).discord()
    }

    pub(crate) fn mail(&self, notification: &Notification) -> MailMessage {
        self.engine.draft(notification).mail()
    }

    pub(crate) fn decided(&self, what: DecisionKind) -> usize {
        self.decisions
            .iter()
            .filter(|decision| decision.what == what)
            .count()
    }
}

pub(crate) fn labels(pairs: &[(&str, &str)]) -> Labels {
    pairs
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect()
}

/// An alert that began at `START + offset` seconds.
pub(crate) fn alert(name: &str, severity: &str, pool: &str, offset: i64) -> Alert {
    Alert {
        labels: labels(&[
            ("alertname", name),
            ("severity", severity),
            ("instance", "odin"),
            ("pool", pool),
        ]),
        annotations: labels(&[
            (
                "summary",
                &format!("odin: pool {pool} DEGRADED, can lose 0 more disks"),
            ),
            ("action", "Replace the disk"),
        ]),
        starts_at: Timestamp::from_secs(START.secs() + offset),
        fingerprint: format!("{name}-{severity}-{pool}"),
        ..Alert::default()
    }
}

pub(crate) fn critical(pool: &str) -> Alert {
    alert("ZfsPoolDegraded", "critical", pool, -60)
}

pub(crate) fn warning(pool: &str) -> Alert {
    alert("ZfsPoolDegraded", "warning", pool, -60)
}

pub(crate) fn info(pool: &str) -> Alert {
    alert("ZfsPoolDegraded", "info", pool, -60)
}

/// The same alert, which a rule of this project ends when it is received.
pub(crate) fn healed(alert: &Alert) -> Alert {
    let mut alert = over(alert);
    // `World::receive` knows the time.
    alert
        .annotations
        .insert("evidence".to_owned(), String::new());
    alert
}

/// An alert that has ended, with the evidence that its rule has ended it.
pub(crate) fn proven(alert: &Alert) -> Alert {
    let mut alert = alert.clone();
    let at = alert.ends_at.unwrap().secs();
    let evidence = format!("fault {at} {at} {}", alert.fingerprint);
    alert.annotations.insert("evidence".to_owned(), evidence);
    alert
}

/// The same alert, over when it is received. Nothing says why.
pub(crate) fn over(alert: &Alert) -> Alert {
    Alert {
        status: Status::Resolved,
        ..alert.clone()
    }
}

/// A webhook of group `key` with these alerts, called resolved when all of them are.
pub(crate) fn hook(key: &str, alerts: &[Alert]) -> Webhook {
    let resolved = alerts.iter().all(|alert| alert.status == Status::Resolved);
    Webhook {
        group_key: key.to_owned(),
        receiver: "home".to_owned(),
        status: if resolved {
            Status::Resolved
        } else {
            Status::Firing
        },
        group_labels: labels(&[("group", key)]),
        alerts: alerts.to_vec(),
        ..Webhook::default()
    }
}
