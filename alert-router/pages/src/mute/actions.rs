//! The pages behind the links "I'm on it", "Silence 4 h" and "Removed?" in a message. The links are
//! signed.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_daemon::access::key::{ACTIONS_PATH as PATH, Key};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_daemon::event_loop::EventSender;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::time::ago;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Action, FiringGroup, GroupId, Suppression};
use gjallarhorn_service::http::{Answer, Head, Request, Route};

use super::{close, silences};
use crate::answer_with_form;
use crate::frame::EXAMPLE;
use crate::frame::notice::Notice;

/// How long a silence lasts; the label of the link says so too.
const SILENCE: Duration = Duration::from_secs(4 * 3600);

/// What the pages need.
#[derive(Clone, Debug)]
pub(crate) struct Actions {
    /// The key of the links.
    pub key: Key,
    /// The engine.
    pub shared: Arc<Shared>,
    /// The event loop.
    pub events: EventSender,
    /// Where alerts are silenced.
    pub alertmanagers: Option<Alertmanagers>,
}

impl Actions {
    /// The routes: GET shows the button, POST does it.
    #[must_use]
    pub(crate) fn routes(self) -> [Route; 2] {
        let actions = Arc::new(self);
        let posted = actions.clone();
        [
            Route::get(PATH, move |request| {
                std::future::ready(actions.clone().page(&request))
            })
            .and_below(),
            Route::post(PATH, move |request| posted.clone().run(request)).and_below(),
        ]
    }

    fn page(&self, request: &Request) -> Answer {
        match self.group(&request.head) {
            Ok((action, group)) => {
                let label = if action == Action::Close {
                    close::BUTTON
                } else {
                    action.label()
                };
                let effect = match action {
                    Action::Close => &close::effect(&group),
                    Action::Acknowledge => {
                        "The message will show that somebody is on it. There are no reminders for a day."
                    }
                    Action::Silence => {
                        "Alertmanager sends nothing about this for 4 hours. For a day or a week, and to undo it, press Details in the message."
                    }
                };
                answer(
                    200,
                    action.label(),
                    &Notice {
                        button: Some(label),
                        ..Notice::new(&group.line, effect)
                    },
                )
            }
            Err(answer) => answer,
        }
    }

    async fn run(self: Arc<Self>, request: Request) -> Answer {
        let (action, group) = match self.group(&request.head) {
            Ok(found) => found,
            Err(answer) => return answer,
        };
        match action {
            Action::Acknowledge if group.acknowledged => {
                answer(200, "Noted", &Notice::new("Somebody is on it already", ""))
            }
            Action::Acknowledge => {
                let event = Event::Acknowledged { group: group.id };
                self.submit(
                    event,
                    answer(
                        200,
                        "Noted",
                        &Notice::new("Noted. There are no reminders for a day", ""),
                    ),
                )
                .await
            }
            Action::Silence => self.silence(&group).await,
            Action::Close => {
                self.submit(
                    Event::Removed { group: group.id },
                    answer(200, "Closed", &Notice::new("Closed as removed", "")),
                )
                .await
            }
        }
    }

    async fn silence(&self, group: &FiringGroup) -> Answer {
        let now = self.shared.clock.now();
        if let Some(Suppression::Silenced(until)) = group.suppression
            && until > now
        {
            let text = format!(
                "This is silenced already, for another {}",
                ago(until.since(now))
            );
            return answer(200, "Silenced", &Notice::new(&text, ""));
        }
        let until = now.after(SILENCE);
        let alerts = self.shared.engine().firing_labels(&group.id);
        if let Err(error) = silences::make(self.alertmanagers.as_ref(), alerts, until).await {
            return answer(
                502,
                "Not silenced",
                &Notice::new("This was not silenced", &format!("{error:#}")),
            );
        }
        let event = Event::Suppressed {
            group: group.id.clone(),
            suppression: Some(Suppression::Silenced(until)),
        };
        self.submit(
            event,
            answer(200, "Silenced", &Notice::new("Silenced for 4 hours", "")),
        )
        .await
    }

    async fn submit(&self, event: Event, done: Answer) -> Answer {
        match self.events.apply(event).await {
            Ok(()) => done,
            Err(error) => answer(503, "Not noted", &Notice::new(&error.to_string(), "")),
        }
    }

    /// The group of a valid link, if it still fires; otherwise a page that says why nothing can be
    /// done.
    fn group(&self, head: &Head) -> Result<(Action, FiringGroup), Answer> {
        if head.path() == EXAMPLE {
            let text = &Notice::new(
                "This button works only in the message",
                "Press it in the message on your phone.",
            );
            return Err(answer(403, "Only an example", text));
        }
        let Some((action, id, episode)) = self.parse(head.path()) else {
            let text = &Notice::new(
                "This link is not valid any more",
                "Use the link in a newer message.",
            );
            return Err(answer(403, "Not valid", text));
        };
        let groups = self.shared.engine().firing_groups();
        let group = groups
            .into_iter()
            .find(|group| group.id == id && group.episode == episode);
        let over = || {
            answer(
                200,
                "Over",
                &Notice::new(
                    "This alert is closed",
                    "Its message and the history say why.",
                ),
            )
        };
        let group = group.ok_or_else(over)?;
        if action == Action::Close && group.unknown_alerts == 0 {
            return Err(answer(409, "Nothing to close", &close::nothing()));
        }
        Ok((action, group))
    }

    /// What a path asks for: `/act/ACTION/GROUP/EPISODE/…`.
    fn parse(&self, path: &str) -> Option<(Action, GroupId, u64)> {
        let parts = self
            .key
            .parts(path.strip_prefix(PATH)?, self.shared.clock.now())?;
        let [action, group, episode] = parts[..] else {
            return None;
        };
        let action = Action::ALL
            .into_iter()
            .find(|known| known.word() == action)?;
        Some((action, GroupId(group.to_owned()), episode.parse().ok()?))
    }
}

fn answer(status: u16, title: &str, notice: &Notice<'_>) -> Answer {
    answer_with_form(status, title, PATH, None, &notice.to_string())
}
