//! What a phone gets of the alerts, in simulated time: the grouping of an
//! Alertmanager, then the router's engine with its default configuration. Times are seconds
//! since the start, as in promtool.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_daemon::config::{Config, for_engine};
use gjallarhorn_daemon::time::rfc3339;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    Decision, DeliveryId, Engine, Labels, Limits, Next, Outcome, Policy, Reaction, ReactionChange,
    Scrape, Severity, TargetName, Timestamp, Webhook, Zone,
};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_service::config::parse;
use serde_json::Value;

use crate::promtool::{Firing, seconds};
use crate::tree;
use crate::webhook::{Alert, body};

/// A midnight, in seconds since 1970.
const MIDNIGHT: u64 = 1_796_083_200;
const SENDER: &str = "alertmanager";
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

/// How Alertmanager groups and repeats, in seconds.
struct Route {
    group_by: Vec<String>,
    wait: u64,
    interval: u64,
    repeat: u64,
    watchdog_repeat: u64,
}

impl Route {
    fn of(configuration: &str) -> Result<Self> {
        let route = yaml_serde::from_str::<Value>(configuration)?["route"].take();
        let time = |value: &Value| seconds(value.as_str().context("the route lacks a time")?);
        let interval = time(&route["group_interval"])?;
        Ok(Self {
            group_by: serde_json::from_value(route["group_by"].clone())?,
            wait: time(&route["group_wait"])?,
            interval,
            repeat: time(&route["repeat_interval"])?,
            // The first route is that of the Watchdog. Its time has not quite passed at the next
            // flush.
            watchdog_repeat: time(&route["routes"][0]["repeat_interval"])? + interval,
        })
    }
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
    route: Route,
    /// By the labels that the route groups by.
    groups: BTreeMap<Labels, Group>,
    messages: Vec<Message>,
    decisions: Vec<(u64, Decision)>,
    webhooks: u64,
}

/// The router's policy for one phone. Some tests start hundreds, and its inhibit rules take long
/// to parse.
fn usual_policy() -> Result<Policy> {
    static POLICY: OnceLock<Policy> = OnceLock::new();
    if let Some(known) = POLICY.get() {
        return Ok(known.clone());
    }
    let config: Config = parse(
        "router.yaml",
        "preview: false\ndiscord: {phone: {webhook_url_file: /url}}\n",
    )?;
    let made = for_engine(&config, Zone::default())?;
    Ok(POLICY.get_or_init(|| made).clone())
}

impl Phone {
    /// With the shipped `alertmanager.yml`. The simulation starts at this hour of the day.
    ///
    /// # Errors
    /// Those of [`Phone::behind`].
    pub fn new(hour: u64) -> Result<Self> {
        let shipped = checkout().join("deploy/alertmanager/alertmanager.yml");
        Self::behind(&tree::read(&shipped)?, hour)
    }

    /// The same with another configuration of Alertmanager.
    ///
    /// # Errors
    /// When its route lacks a setting, or the router refuses its own configuration.
    pub fn behind(alertmanager: &str, hour: u64) -> Result<Self> {
        let mut engine = Engine::new(usual_policy()?);
        engine.apply_event(time(MIDNIGHT - 86_400), &engine.event_for_policy());
        let start = MIDNIGHT + hour * 3600;
        Ok(Self {
            start,
            now: 0,
            engine,
            route: Route::of(alertmanager)?,
            groups: BTreeMap::new(),
            messages: Vec::new(),
            decisions: Vec::new(),
            webhooks: 0,
        })
    }

    /// A person begins to work on a host.
    pub fn maintain(&mut self, host: &str, seconds: u64) {
        let event = Event::Maintenance {
            host: host.to_owned(),
            until: self.at(self.now + seconds),
        };
        self.apply(self.at(self.now), &event);
    }

    /// A person silences the alerts of this name in Alertmanager, which then sends no webhook about
    /// them. The router is not told.
    pub fn silence(&mut self, alertname: &str, seconds: u64) {
        for (_, group) in self
            .groups
            .iter_mut()
            .filter(|(key, _)| key["alertname"] == alertname)
        {
            group.flush_at = self.now + seconds;
        }
    }

    /// From now on the router reads reactions.
    pub fn read_reactions(&mut self) {
        let targets = vec![TargetName("phone".to_owned())];
        self.apply(self.at(self.now), &Event::ReadsReactions { targets });
    }

    /// A person puts a 🔕 on the last message that rang.
    ///
    /// # Errors
    /// When that takes no reaction.
    pub fn mute_last(&mut self) -> Result<()> {
        self.react_to_last(Reaction::Silence)
    }

    /// The same with any reaction.
    ///
    /// # Errors
    /// Those of [`Phone::mute_last`].
    pub fn react_to_last(&mut self, reaction: Reaction) -> Result<()> {
        let last = self.messages.iter().rposition(|message| message.rings);
        let id = (last.context("nothing rang")? + 1).to_string();
        let open = self
            .engine
            .open_messages(&TargetName("phone".to_owned()), 100);
        let message = open.iter().find(|message| message.id == id);
        let new = message
            .context("the message takes no reaction")?
            .new_reaction(reaction, None);
        let change = ReactionChange::Added(new, Vec::new());
        self.apply(self.at(self.now), &Event::Reacted { change });
        Ok(())
    }

    /// The router asks Alertmanager's API, and takes the groups that have a new subject.
    ///
    /// # Errors
    /// When the engine refuses a webhook.
    pub fn compare(&mut self) -> Result<()> {
        let groups = self.groups.values();
        let bodies = groups.map(|group| body(&Vec::from_iter(group.alerts.values().cloned())));
        for body in Vec::from_iter(bodies) {
            let webhook = gjallarhorn_engine::parse(&body, &Limits::default())?;
            if !self
                .engine
                .with_new_subjects(SENDER, &webhook.alerts)
                .is_empty()
            {
                self.receive(webhook);
            }
        }
        Ok(())
    }

    /// The same for the groups whose annotation `nodes` has changed, in the order of their labels
    /// or against it.
    ///
    /// # Errors
    /// When the engine refuses a webhook.
    pub fn compare_nodes(&mut self, is_reversed: bool) -> Result<()> {
        let known = self.engine.reported_alerts(SENDER);
        let has_changed = |now: &gjallarhorn_engine::Alert| {
            let mut same = known.iter();
            let same = same.find(|one| one.key.fingerprint == now.fingerprint);
            same.is_some_and(|one| one.nodes.as_ref() != now.annotations.get("nodes"))
        };
        let mut webhooks = Vec::new();
        for group in self.groups.values() {
            let firing = group.alerts.values().filter(|one| one.ends_at.is_none());
            let firing = Vec::from_iter(firing.cloned());
            if !firing.is_empty() {
                let webhook = gjallarhorn_engine::parse(&body(&firing), &Limits::default())?;
                webhooks.push(webhook);
            }
        }
        webhooks.retain(|webhook| webhook.alerts.iter().any(has_changed));
        if is_reversed {
            webhooks.reverse();
        }
        for webhook in webhooks {
            self.receive(webhook);
        }
        Ok(())
    }

    /// From now on the router asks Prometheus before it believes an end. These are the answers
    /// about the alerts that wait for one now.
    pub fn answer(&mut self, answer: impl Fn(&Labels) -> Scrape) {
        let mut answers = Vec::new();
        for question in self.engine.scrape_questions() {
            let answer = answer(&question.labels);
            answers.push((question, answer));
        }
        let events = [
            self.engine.event_for_prometheus(true),
            Engine::event_for_scrapes(&answers),
        ];
        for event in events.iter().flatten() {
            self.apply(self.at(self.now), event);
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
            let mut key = labels.clone();
            key.retain(|name, value| self.route.group_by.contains(name) && !value.is_empty());
            let new = || Group {
                alerts: BTreeMap::new(),
                flush_at: second + self.route.wait,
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
                self.apply(self.at(self.now), &Event::Clock);
            }
            self.deliver();
        }
        Ok(&self.messages)
    }

    /// The router's engine.
    #[must_use]
    pub fn engine(&self) -> &Engine {
        &self.engine
    }

    /// All that it has decided so far, each with its second.
    #[must_use]
    pub fn decisions(&self) -> &[(u64, Decision)] {
        &self.decisions
    }

    fn apply(&mut self, at: Timestamp, event: &Event) {
        let decisions = self.engine.apply_event(at, event).into_iter();
        self.decisions.extend(decisions.map(|one| (self.now, one)));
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

    fn receive(&mut self, webhook: Webhook) {
        self.webhooks += 1;
        let event = Event::Received {
            source: SENDER.to_owned(),
            delivery: DeliveryId(self.webhooks.to_string()),
            webhook: Box::new(webhook),
        };
        self.apply(self.at(self.now), &event);
    }

    fn flush(&mut self) -> Result<()> {
        let mut due = Vec::new();
        for (key, group) in self
            .groups
            .iter_mut()
            .filter(|(_, group)| group.flush_at <= self.now)
        {
            group.flush_at = self.now + self.route.interval;
            let repeat = match key["alertname"].as_str() {
                "Watchdog" => self.route.watchdog_repeat,
                _ => self.route.repeat,
            };
            due.extend(group.flush(self.now, repeat));
        }
        for alerts in due {
            self.receive(gjallarhorn_engine::parse(
                &body(&alerts),
                &Limits::default(),
            )?);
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
            self.apply(now, &Event::Started { notification });
            let outcome = Outcome::Delivered {
                remote_id: Some(self.messages.len().to_string()),
                link: None,
            };
            self.apply(now, &Event::Answered { attempt, outcome });
        }
    }
}

fn time(seconds: u64) -> Timestamp {
    Timestamp(0).after(Duration::from_secs(seconds))
}
