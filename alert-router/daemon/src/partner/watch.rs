//! Asks the partner again and again, and makes events of what follows from its answers.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_engine::event::Event;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tracing::{info, warn};

use super::client::PartnerClient;
use crate::config::Config;
use crate::event_loop::EventSender;
use crate::secrets::Credentials;
use crate::shared::{PartnerSight, Shared, Streak};

/// Between two questions.
const PAUSE: Duration = Duration::from_secs(2);
/// So many questions in a row must have the same outcome, because this router itself may have been
/// frozen.
const QUESTIONS: u32 = 3;
/// How long a partner may be missing that has never answered. Its machine may not be set up yet.
const FIRST_ANSWER: Duration = Duration::from_secs(30 * 60);

/// How long a reboot may take. The alert RouterDown follows after five minutes, and should find its
/// cause.
const REBOOT: Duration = Duration::from_secs(4 * 60);
/// The default of `down_after`. Whoever sets a shorter time wants to hear of every outage.
const USUAL_DOWN_AFTER: Duration = Duration::from_secs(30);

/// Starts the questions, if there is a partner.
///
/// # Errors
/// Its URL or its certificate is invalid.
pub(crate) fn spawn(
    config: &Config,
    credentials: &Credentials,
    shared: &Arc<Shared>,
    events: &EventSender,
    tasks: &mut JoinSet<()>,
) -> Result<()> {
    // What was seen of a partner outlasts a reload, unless the partner is another one now.
    let url = config.partner.as_ref().map(|partner| partner.url.clone());
    if shared.partner().url != url {
        *shared.partner() = PartnerSight {
            url,
            ..PartnerSight::default()
        };
    }

    let Some(partner) = &config.partner else {
        return Ok(());
    };
    let mut watch = Watch {
        client: PartnerClient::from_config(partner, config, credentials)?,
        name: partner.policy().name,
        down_after: partner.down_after.get(),
        shared: shared.clone(),
        events: events.clone(),
        known: String::new(),
    };
    tasks.spawn(async move {
        loop {
            watch.ask().await;
            tokio::time::sleep(PAUSE).await;
        }
    });
    Ok(())
}

struct Watch {
    client: PartnerClient,
    name: String,
    down_after: Duration,
    shared: Arc<Shared>,
    events: EventSender,
    /// The version of its last answer.
    known: String,
}

impl Watch {
    async fn ask(&mut self) {
        let asked_at = Instant::now();
        let failure = match self.client.ask(&self.known).await {
            Ok(Some(body)) => {
                self.known = body.version;
                self.shared
                    .partner()
                    .view
                    .answered(body.report, self.shared.clock.now());
                None
            }
            Ok(None) => None,
            Err(error) => {
                self.shared.partner().view.missed();
                Some(format!("{error:#}"))
            }
        };
        let learned = self.learned();
        let streak = self.count(failure.as_deref());
        for event in learned.into_iter().chain(self.verdict(streak, failure)) {
            let _ = self.events.apply(event).await;
        }
        // Only now, so that nothing is sent about a host of whose maintenance this router has just
        // learned.
        let mut sight = self.shared.partner();
        (sight.asked_at, sight.answers) = (Some(asked_at), streak.answers);
        if !streak.answers && streak.count >= QUESTIONS && streak.since.elapsed() >= self.down_after
        {
            sight.view.take_over();
        }
        self.shared.wake_workers();
    }

    fn learned(&self) -> Option<Event> {
        let sight = self.shared.partner();
        self.shared.engine().event_for_partner(&sight.view)
    }

    fn count(&self, failure: Option<&str>) -> Streak {
        let answers = failure.is_none();
        let mut sight = self.shared.partner();
        let streak = sight
            .streak
            .filter(|streak| streak.answers == answers)
            .unwrap_or_else(|| {
                match failure {
                    None => info!(name = self.name, "the partner answers"),
                    Some(reason) => warn!(name = self.name, reason, "the partner does not answer"),
                }
                Streak {
                    answers,
                    since: Instant::now(),
                    count: 0,
                }
            });
        *sight.streak.insert(Streak {
            count: streak.count.saturating_add(1),
            ..streak
        })
    }

    /// The event that begins or ends the alert about the partner.
    fn verdict(&self, streak: Streak, failure: Option<String>) -> Option<Event> {
        let (engine, name) = (self.shared.engine(), self.name.clone());
        let (is_down, was_seen, is_sure) = (
            engine.is_partner_down(),
            engine.has_seen_partner(),
            streak.count >= QUESTIONS,
        );
        let limit = if !was_seen {
            self.down_after.max(FIRST_ANSWER)
        } else if self.down_after < USUAL_DOWN_AFTER {
            self.down_after
        } else {
            self.down_after.max(REBOOT)
        };
        match failure {
            None if is_down => is_sure.then_some(Event::PartnerSeen { name }),
            None => (!was_seen).then_some(Event::PartnerSeen { name }),
            Some(reason) => (!is_down && is_sure && streak.since.elapsed() >= limit)
                .then_some(Event::PartnerDown { name, reason }),
        }
    }
}
