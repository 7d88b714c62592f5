//! The engine of the alert router: it decides which notifications are sent, and renders them.
//!
//! For every group of alerts and every target the engine keeps what the target was sent, and sends
//! the difference to the present state. It is no queue, so repeated webhooks, a second Alertmanager
//! and retries cause no duplicates, and an alert that fired while a target was down is still
//! reported, once.
//!
//! It uses no clock, file, socket, randomness or environment. The router passes in events and sends
//! what the engine decides:
//!
//! ```no_run
//! # use gjallarhorn_engine::{event::Event, *};
//! # fn now() -> Timestamp { Timestamp::default() }
//! # fn journal(_: &Event) {}
//! # fn ledger(_: Vec<Decision>) {}
//! # fn transport(_: DiscordMessage, _: Option<&str>) -> Outcome { Outcome::MessageGone }
//! # fn stored() -> (Vec<u8>, Vec<(Timestamp, Event)>) { (Vec::new(), Vec::new()) }
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let (policy, target, body) = (Policy::default(), TargetName("phone".into()), b"{}");
//! // At the start: the last checkpoint, the events after it, then the attempts whose outcome is not known.
//! let (checkpoint, later) = stored();
//! let mut engine = Engine::restore(policy, &checkpoint)?; // or Engine::new(policy)
//! for (at, event) in &later {
//!     engine.apply_event(*at, event);
//! }
//! let configured = engine.event_for_policy();
//! journal(&configured);
//! ledger(engine.apply_event(now(), &configured));
//! for attempt in engine.in_flight() {
//!     let event = Event::Interrupted { attempt };
//!     journal(&event);
//!     ledger(engine.apply_event(now(), &event));
//! }
//!
//! // A webhook: parse it, write it to the journal, respond with status 200, apply it.
//! let webhook = Box::new(parse(body, &Limits::default())?);
//! let event = Event::Received { source: "am".into(), delivery: DeliveryId("17".into()), webhook };
//! journal(&event);
//! ledger(engine.apply_event(now(), &event));
//!
//! // For each target, after every event and at the time that `WaitUntil` names. Each target has one notification in flight.
//! match engine.next(&target, now()) {
//!     Next::Notification(notification) => {
//!         let started = Event::Started { notification: notification.clone() };
//!         journal(&started); // After a crash it is known that this message may have arrived.
//!         ledger(engine.apply_event(now(), &started));
//!         let outcome = transport(engine.draft(&notification).discord(), notification.edits.as_deref());
//!         let answered = Event::Answered { attempt: notification.attempt.clone(), outcome };
//!         journal(&answered);
//!         ledger(engine.apply_event(now(), &answered));
//!     }
//!     Next::WaitUntil(_at) => {} // ask again then
//!     Next::Idle => {}           // ask again after an event
//! }
//!
//! // Timers, such as that of a silent sender. `wake_at` says when the next one expires.
//! if engine.wake_at().is_some_and(|at| at <= now()) {
//!     journal(&Event::Clock);
//!     ledger(engine.apply_event(now(), &Event::Clock));
//! }
//! # Ok(())
//! # }
//! ```
//!
//! # What it reads from an alert
//!
//! | label or annotation | used for |
//! |---|---|
//! | label `severity` | critical, warning or info, or the values that other rule sets use; an unknown one is a warning |
//! | labels `pod`, `persistentvolumeclaim`, `mountpoint`, `device` … | the object that an alert of another rule set is about |
//! | label `node`, `nodename` or `host`, else `instance` without its port | the host it is on |
//! | label `gjallarhorn_test`, not empty | marks the alert as a test |
//! | label `alertname` = `Watchdog` | shows that the sender works; it is not sent to targets. `InfoInhibitor` is not sent either |
//! | annotation `summary` | the first line: `{where}: {what}, {consequence or number}. {first thing to do}` |
//! | annotation `over` | the first line when the alert is resolved: `{where}: {what is well again}`, to which ` after 15 min` is added |
//! | annotation `evidence` | what Prometheus saw last; it decides whether an end is a recovery, and is never shown |
//! | annotation `nodes` | the hosts whose maintenance holds the alert back, in place of its own |
//! | annotation `subjects` | the disks or nodes that it is about, with spaces between them; a new one causes a message |
//! | annotation `numbers` | the thresholds of its rule as `name=value`, for the line in its graph |
//! | annotations `action`, `description`, `runbook_url`, `dashboard_url` | the embed or mail; commands are in backticks |
//!
//! Summaries of other rule sets do not begin with a place and often name nothing ("Pod is crash
//! looping."). Their line is made of summary, labels and description; `tests/public-alerts.md`
//! shows the results.
//!
//! Other annotations are not stored, and targets are not sent a change of them.
//!
//! # Where to read on
//!
//! The modules are layers, and each imports only those before it. `labels` finds what an alert is
//! about, `webhook` parses the body, and `policy` routes it. `state` is the data. `describe` puts
//! alerts into plain text, `hold` says what keeps an alert back, and `plan` what a target is sent
//! next. `apply` changes the state, and `render` makes the messages. `partner` compares the state
//! with that of a second router. `old_journals` reads what earlier releases have stored, and
//! `checkpoint` the whole state. A new event is a variant in `event`; the compiler asks for its
//! handler.

mod apply;
mod chain;
mod checkpoint;
mod commands;
mod decision;
mod describe;
mod ending;
mod engine;
mod episode;
pub mod event;
mod fault;
mod hold;
mod intake;
mod labels;
mod names;
mod notification;
mod old_journals;
mod partner;
mod partner_news;
mod plan;
mod policy;
mod preview;
mod reaction;
mod render;
mod runbook;
mod scrape;
mod state;
mod subject;
mod suppression;
mod text;
mod time;
mod traits;
pub mod webhook;

pub use chain::{ChainBreak, is_our_alert, is_our_watchdog};
pub use checkpoint::{CHECKPOINT_VERSION, RestoreError, Snapshot};
pub use commands::Commands;
pub use decision::{Decision, DecisionKind};
pub use engine::{Engine, ReportedAlert, ReportedGroup, SenderStatus, TargetStatus};
pub use episode::{Absence, EpisodeFacts, EpisodeNews, Standing};
pub use event::{Outcome, Suppression};
pub use fault::{Fault, Part};
pub use hold::{Held, Why, in_past_tense};
pub use intake::{Admission, WEBHOOK_BYTES};
pub use labels::identity::Identity;
pub use names::{AlertKey, AttemptId, DeliveryId, GroupId, TargetName, WHOLE_HOUSE};
pub use notification::{Digest, Kind, Notification, NotifiedGroup};
pub use old_journals::{Format1Event, read_old_event};
pub use partner::{PartnerReport, PartnerTarget, PartnerView};
pub use partner_news::PartnerNews;
pub use plan::Next;
pub use policy::{
    Action, ActionLinks, Bounds, Capabilities, Fallback, InhibitRule, Matcher, MatcherError,
    Mentions, Partner, PartnerRole, Policy, QuietHours, Reminders, Route, RouteMatch, Severity,
    Target,
};
pub use preview::{Preview, preview};
pub use reaction::{NewReaction, OpenMessage, Reaction, ReactionChange, ReactionSilence};
pub use render::markup;
pub use render::muted::Muted;
pub use render::report::Report;
pub use render::{
    AlertDetails, Attachment, ChatMessage, DiscordMessage, Draft, Embed, Field, FiringGroup,
    GraphSubject, GroupDetails, Importance, Link, MailMessage, PushMessage, Span,
};
pub use scrape::{Scrape, ScrapeAnswers, ScrapeQuestion};
pub use state::Behaviour;
pub use time::{Timestamp, Zone};
pub use traits::AlertKind;
pub use webhook::{Alert, Labels, Limits, ParseError, Status, Webhook, parse};
