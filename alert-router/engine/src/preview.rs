//! Renders one webhook without a running engine.

use std::collections::BTreeMap;

use crate::engine::Engine;
use crate::event::{Event, Outcome};
use crate::names::{DeliveryId, TargetName};
use crate::notification::Notification;
use crate::plan::Next;
use crate::policy::{Policy, Target};
use crate::render::{DiscordMessage, MailMessage};
use crate::time::Timestamp;
use crate::webhook::{Status, Webhook};

/// The first message about a webhook.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct Preview {
    /// The lock-screen line, as plain text.
    pub line: String,
    /// The Discord message.
    pub discord: DiscordMessage,
    /// The mail.
    pub mail: MailMessage,
}

/// Renders the first message about `webhook`, as if it had been received from `sender` and sent at
/// `now`. A webhook whose alerts are all resolved is shown as the end of what they were while they
/// fired.
///
/// `None` if no message would be sent, because there is no alert or only a watchdog.
pub fn preview(webhook: &Webhook, sender: &str, now: Timestamp) -> Option<Preview> {
    let mut preview = PreviewEngine::new(sender, now);
    if webhook
        .alerts
        .iter()
        .all(|alert| alert.status == Status::Resolved)
    {
        preview.receive(firing(webhook));
        let notification = preview.next()?;
        preview.deliver(&notification);
    }
    preview.receive(webhook.clone());
    let notification = preview.next()?;
    let draft = preview.engine.draft(&notification);
    Some(Preview {
        line: draft.line().to_owned(),
        discord: draft.discord(),
        mail: draft.mail(),
    })
}

/// The webhook as it was before its alerts ended.
fn firing(webhook: &Webhook) -> Webhook {
    let mut before = webhook.clone();
    before.status = Status::Firing;
    for alert in &mut before.alerts {
        alert.status = Status::Firing;
        alert.ends_at = None;
    }
    before
}

/// An engine with one target.
struct PreviewEngine<'a> {
    engine: Engine,
    target: TargetName,
    sender: &'a str,
    now: Timestamp,
}

impl<'a> PreviewEngine<'a> {
    fn new(sender: &'a str, now: Timestamp) -> Self {
        let target = TargetName("preview".to_owned());
        let targets = BTreeMap::from([(target.clone(), Target::default())]);
        let mut engine = Engine::new(Policy {
            targets,
            ..Policy::default()
        });
        // The engine was started before everything, so no alert fired or ended before its start.
        engine.apply_event(Timestamp(i64::MIN), &engine.event_for_policy());
        Self {
            engine,
            target,
            sender,
            now,
        }
    }

    fn receive(&mut self, webhook: Webhook) {
        let delivery = DeliveryId("preview".to_owned());
        let event = Event::Received {
            source: self.sender.to_owned(),
            delivery,
            webhook: Box::new(webhook),
        };
        self.engine.apply_event(self.now, &event);
    }

    /// The next notification. One that would be sent later is dated now.
    fn next(&self) -> Option<Notification> {
        let mut next = self.engine.next(&self.target, self.now);
        if let Next::WaitUntil(later) = next {
            next = self.engine.next(&self.target, later);
        }
        match next {
            Next::Notification(notification) => Some(Notification {
                at: self.now,
                ..*notification
            }),
            Next::WaitUntil(_) | Next::Idle => None,
        }
    }

    fn deliver(&mut self, notification: &Notification) {
        let outcome = Outcome::Delivered {
            remote_id: Some("preview".to_owned()),
            link: None,
        };
        self.engine.apply_event(
            self.now,
            &Event::Started {
                notification: Box::new(notification.clone()),
            },
        );
        self.engine.apply_event(
            self.now,
            &Event::Answered {
                attempt: notification.attempt.clone(),
                outcome,
            },
        );
    }
}
