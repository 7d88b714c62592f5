//! The pages behind the links "I'm on it", "Silence 4 h" and "Removed?" in a message. The links are
//! signed.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_daemon::access::key::{ACTIONS_PATH as PATH, Key};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_daemon::event_loop::{EventSender, SubmitError};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::time::ago;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Action, ActionLinks, FiringGroup, GroupId, Suppression};
use gjallarhorn_service::http::{Answer, Head, Request, Route};

use super::{close, silences};
use crate::answer_with_form;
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
                        "Alertmanager sends nothing about this for 4 hours. Details has a day and a week, and undoes it."
                    }
                };
                let notice = Notice {
                    button: Some(label),
                    ..Notice::new(&group.line, effect)
                };
                self.about(&request.head, 200, action.label(), notice)
            }
            Err(answer) => answer,
        }
    }

    async fn run(self: Arc<Self>, request: Request) -> Answer {
        let (action, group) = match self.group(&request.head) {
            Ok(found) => found,
            Err(answer) => return answer,
        };
        let (title, done) = match action {
            Action::Acknowledge => ("Noted", self.acknowledge(&group).await),
            Action::Silence => ("Silenced", self.silence(&group).await),
            Action::Close => ("Closed", self.close(&group).await),
        };
        match done {
            Ok(heading) => self.about(
                &request.head,
                200,
                title,
                Notice::new(&heading, &group.line),
            ),
            Err(error) => {
                let status = if error.is::<SubmitError>() { 503 } else { 502 };
                let reason = format!("{error:#}.");
                self.about(
                    &request.head,
                    status,
                    "Not done",
                    Notice::new("This did not work", &reason),
                )
            }
        }
    }

    async fn acknowledge(&self, group: &FiringGroup) -> Result<String> {
        if group.acknowledged {
            return Ok("Somebody is on it already".into());
        }
        let group = group.id.clone();
        self.events.apply(Event::Acknowledged { group }).await?;
        Ok("Noted. There are no reminders for a day".into())
    }

    async fn silence(&self, group: &FiringGroup) -> Result<String> {
        let now = self.shared.clock.now();
        if let Some(Suppression::Silenced(until)) = group.suppression
            && until > now
        {
            let left = ago(until.since(now));
            return Ok(format!("This is silenced already, for another {left}"));
        }

        let until = now.after(SILENCE);
        let alerts = self.shared.engine().firing_labels(&group.id);
        silences::make(self.alertmanagers.as_ref(), alerts, until).await?;
        let event = Event::Suppressed {
            group: group.id.clone(),
            suppression: Some(Suppression::Silenced(until)),
        };
        self.events.apply(event).await?;
        Ok("Silenced for 4 hours".into())
    }

    async fn close(&self, group: &FiringGroup) -> Result<String> {
        let group = group.id.clone();
        self.events.apply(Event::Removed { group }).await?;
        Ok("Closed as removed".into())
    }

    /// The group of a valid link, if it still fires; otherwise a page that says why nothing can be
    /// done.
    fn group(&self, head: &Head) -> Result<(Action, FiringGroup), Answer> {
        let Some((action, id, episode)) = self.parse(head.path()) else {
            let notice = Notice {
                link: Some(("/", "Status")),
                ..Notice::new(
                    "This link is not valid any more",
                    "Use the link in a newer message.",
                )
            };
            return Err(answer(403, "Not valid", &notice));
        };
        let groups = self.shared.engine().firing_groups();
        let group = groups
            .into_iter()
            .find(|group| group.id == id && group.episode == episode);
        let Some(group) = group else {
            let notice = Notice::new(
                "This alert is closed",
                "Its message and the history say why.",
            );
            return Err(self.about(head, 200, "Over", notice));
        };
        if action == Action::Close && group.unknown_alerts == 0 {
            return Err(self.about(head, 409, "Nothing to close", close::nothing()));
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

    /// A notice that leads to the page of its alert, by a link that is signed like its own. So
    /// whoever could silence an alert can undo that.
    fn about(&self, head: &Head, status: u16, title: &str, notice: Notice<'_>) -> Answer {
        let now = self.shared.clock.now();
        let page = self.key.sibling(head.path(), ActionLinks::PAGE_WORD, now);
        let link = page.as_deref().map(|page| (page, ActionLinks::PAGE_LABEL));
        answer(status, title, &Notice { link, ..notice })
    }
}

fn answer(status: u16, title: &str, notice: &Notice<'_>) -> Answer {
    answer_with_form(status, title, PATH, &notice.to_string())
}
