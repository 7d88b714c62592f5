//! What a phone gets of the alerts, in simulated time: the grouping of the shipped
//! `alertmanager.yml`, then the router's engine with its default configuration. Times are seconds
//! since the start, as in promtool.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_engine::{
    DeliveryId, Engine, Event, Labels, Limits, Next, Outcome, Severity, TargetName, Timestamp, Zone,
};
use gjallarhorn_router::config::{Config, policy};
use gjallarhorn_router::ledger::rfc3339;
use gjallarhorn_service::config::parse;

use crate::promtool::Firing;
use crate::webhook::{Alert, body};

/// A midnight, in seconds since 1970.
const MIDNIGHT: u64 = 1_796_083_200;
const GROUP_WAIT: u64 = 10;
const GROUP_INTERVAL: u64 = 60;
const REPEAT: u64 = 4 * 3600;
/// A `repeat_interval` of one minute has not quite passed at the next flush.
const WATCHDOG_REPEAT: u64 = 120;
/// The step of the simulation.
const TICK: u64 = 5;

/// A new message, or an edit.
#[derive(Clone, Debug)]
pub struct Message {
    /// When it was sent.
    pub second: u64,
    /// Whether it makes a sound.
    pub rings: bool,
    /// That of its alerts.
    pub severity: Severity,
    /// The line on the lock screen.
    pub line: String,
    /// Everything else that it says.
    pub text: String,
}

/// A group of Alertmanager.
struct Group {
    alerts: BTreeMap<Labels, Alert>,
    flush_at: u64,
    /// The firing alerts of the last webhook, and its time.
    sent: (BTreeSet<Labels>, u64),
}

impl Group {
    /// The alerts of a webhook, if they have changed or the `repeat_interval` has passed.
    fn flush(&mut self, now: u64, repeat: u64) -> Option<Vec<Alert>> {
        self.flush_at = now + GROUP_INTERVAL;
        let all = self.alerts.values().cloned().collect();
        self.alerts.retain(|_, alert| alert.ends_at.is_none());
        let firing: BTreeSet<Labels> = self.alerts.keys().cloned().collect();
        let is_due = firing != self.sent.0 || !firing.is_empty() && now - self.sent.1 >= repeat;
        is_due.then(|| {
            self.sent = (firing, now);
            all
        })
    }
}

/// Alertmanager, the router and a Discord channel.
pub struct Phone {
    /// The start, in seconds since 1970.
    start: u64,
    now: u64,
    engine: Engine,
    groups: BTreeMap<[String; 3], Group>,
    messages: Vec<Message>,
    webhooks: u64,
}

impl Phone {
    /// `hour` is the hour of the day at which the simulation starts.
    ///
    /// # Errors
    /// When the router refuses its configuration.
    pub fn new(hour: u64) -> Result<Self> {
        let config: Config = parse(
            "router.yaml",
            "preview: false\ndiscord: {phone: {webhook_url_file: /url}}\n",
        )?;
        let mut engine = Engine::new(policy(&config, Zone::default())?);
        engine.apply(time(MIDNIGHT - 86_400), &engine.configured());
        let start = MIDNIGHT + hour * 3600;
        Ok(Self {
            start,
            now: 0,
            engine,
            groups: BTreeMap::new(),
            messages: Vec::new(),
            webhooks: 0,
        })
    }

    /// A person begins to work on a host.
    pub fn maintain(&mut self, host: &str, seconds: u64) {
        let event = Event::Maintenance {
            host: host.to_owned(),
            until: self.at(self.now + seconds),
        };
        self.engine.apply(self.at(self.now), &event);
    }

    /// A person silences the alerts of this name in Alertmanager, which then sends no webhook about
    /// them. The router is not told.
    pub fn silence(&mut self, alertname: &str, seconds: u64) {
        for (_, group) in self
            .groups
            .iter_mut()
            .filter(|([name, ..], _)| name == alertname)
        {
            group.flush_at = self.now + seconds;
        }
    }

    /// Prometheus has evaluated its rules.
    ///
    /// # Errors
    /// When the engine refuses a webhook.
    pub fn evaluated(&mut self, second: u64, firing: &Firing) -> Result<()> {
        self.wait_until(second)?;
        let now = rfc3339(self.at(second).0);
        for alert in self
            .groups
            .values_mut()
            .flat_map(|group| group.alerts.values_mut())
        {
            if !firing.contains_key(&alert.labels) {
                alert.ends_at.get_or_insert_with(|| now.clone());
            }
        }
        for (labels, annotations) in firing {
            let annotations = self.with_real_times(annotations);
            let key = ["alertname", "instance", "cluster"]
                .map(|name| labels.get(name).cloned().unwrap_or_default());
            let new = || Group {
                alerts: BTreeMap::new(),
                flush_at: second + GROUP_WAIT,
                sent: Default::default(),
            };
            let alerts = &mut self.groups.entry(key).or_insert_with(new).alerts;
            let known = alerts.get(labels).filter(|known| known.ends_at.is_none());
            let starts_at = known.map_or(&now, |known| &known.starts_at).clone();
            alerts.insert(
                labels.clone(),
                Alert {
                    labels: labels.clone(),
                    annotations,
                    starts_at,
                    ends_at: None,
                },
            );
        }
        Ok(())
    }

    /// Lets the time pass, and returns all messages so far.
    ///
    /// # Errors
    /// When the engine refuses a webhook.
    pub fn wait_until(&mut self, second: u64) -> Result<&[Message]> {
        while self.now + TICK <= second {
            self.now += TICK;
            self.flush()?;
            if self
                .engine
                .wake_at()
                .is_some_and(|time| time <= self.at(self.now))
            {
                self.engine.apply(self.at(self.now), &Event::Clock);
            }
            self.deliver();
        }
        Ok(&self.messages)
    }

    fn at(&self, second: u64) -> Timestamp {
        time(self.start + second)
    }

    /// Moves the two times in each line of `evidence` from the clock of promtool to that of the
    /// router.
    fn with_real_times(&self, annotations: &Labels) -> Labels {
        let word = |word: &str| {
            word.parse::<u64>()
                .map_or(word.to_owned(), |second| (self.start + second).to_string())
        };
        let line = |line: &str| match line.splitn(4, ' ').collect::<Vec<_>>()[..] {
            [state, evaluated, last_seen, id] => {
                format!("{state} {} {} {id}", word(evaluated), word(last_seen))
            }
            _ => line.to_owned(),
        };
        let mut annotations = annotations.clone();
        if let Some(evidence) = annotations.get_mut("evidence") {
            *evidence = evidence.lines().map(line).collect::<Vec<_>>().join("\n");
        }
        annotations
    }

    fn flush(&mut self) -> Result<()> {
        let now = self.at(self.now);
        for ([name, ..], group) in self
            .groups
            .iter_mut()
            .filter(|(_, group)| group.flush_at <= self.now)
        {
            if let Some(alerts) = group.flush(
                self.now,
                if name == "Watchdog" {
                    WATCHDOG_REPEAT
                } else {
                    REPEAT
                },
            ) {
                let webhook = Box::new(gjallarhorn_engine::parse(
                    &body(&alerts),
                    &Limits::default(),
                )?);
                self.webhooks += 1;
                let delivery = DeliveryId(self.webhooks.to_string());
                self.engine.apply(
                    now,
                    &Event::Received {
                        source: "alertmanager".to_owned(),
                        delivery,
                        webhook,
                    },
                );
            }
        }
        self.groups.retain(|_, group| !group.alerts.is_empty());
        Ok(())
    }

    fn deliver(&mut self) {
        let (now, phone) = (self.at(self.now), TargetName("phone".to_owned()));
        while let Next::Notification(notification) = self.engine.next(&phone, now) {
            let draft = self.engine.draft(&notification);
            self.messages.push(Message {
                second: self.now,
                rings: notification.announces() && !draft.discord().silent,
                severity: notification.severity,
                line: draft.line().to_owned(),
                text: format!("{:?}", draft.discord()),
            });
            let attempt = notification.attempt.clone();
            self.engine.apply(now, &Event::Started { notification });
            let outcome = Outcome::Delivered {
                remote_id: Some(self.messages.len().to_string()),
                link: None,
            };
            self.engine
                .apply(now, &Event::Answered { attempt, outcome });
        }
    }
}

fn time(seconds: u64) -> Timestamp {
    Timestamp(0).after(Duration::from_secs(seconds))
}
