//! The page `/unsilence/ID`: ends one silence of the router, whichever episode it was made in. The
//! daemon's `access` guards it.

use std::collections::BTreeSet;
use std::sync::Arc;

use anyhow::{Context as _, Result};
use gjallarhorn_daemon::access::redirect;
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::http::{Answer, Head, Request, Route};

use super::silences::in_time;
use crate::facts::muted::{Mutes, UNSILENCE_PATH, groups_by_alert};
use crate::frame::is_from_wall;
use crate::frame::notice::Notice;
use crate::{Controls, answer_with_form};

/// What the page needs.
#[derive(Debug)]
pub(crate) struct Unsilence {
    pub(crate) controls: Arc<Controls>,
    pub(crate) mutes: Arc<Mutes>,
    pub(crate) alertmanagers: Option<Alertmanagers>,
}

impl Unsilence {
    /// The routes: GET shows the button, POST does it.
    #[must_use]
    pub(crate) fn routes(self) -> [Route; 2] {
        let shown = Arc::new(self);
        let posted = shown.clone();
        [
            Route::get(UNSILENCE_PATH, move |request| {
                shown.clone().show(request.head)
            })
            .and_below(),
            Route::post(UNSILENCE_PATH, move |request| posted.clone().press(request)).and_below(),
        ]
    }

    async fn show(self: Arc<Self>, head: Head) -> Answer {
        if let Err(login) = self.controls.access.page(&head) {
            return login;
        }
        let listing = self.mutes.list().await;
        let entry = listing.entries.iter().find(|entry| {
            let path = entry.undo.as_ref().and_then(|undo| undo.path.as_deref());
            path == Some(head.path())
        });

        match (entry, &listing.problem) {
            (Some(entry), _) => {
                let notice = Notice {
                    button: Some("Undo the silence"),
                    ticket: Some(self.controls.access.form_ticket()),
                    ..Notice::new("End this silence?", &entry.line)
                };
                answer_with_form(200, "Silence", UNSILENCE_PATH, &notice.to_string())
            }
            (None, Some(problem)) => refusal(502, problem),
            (None, None) => refusal(404, "This silence has ended"),
        }
    }

    async fn press(self: Arc<Self>, request: Request) -> Answer {
        if !self.controls.access.is_pressed(&request) {
            return refusal(403, "This page is not valid any more");
        }
        let head = &request.head;
        let id = head.path().strip_prefix(UNSILENCE_PATH).unwrap_or_default();

        match self.end(id.trim_start_matches('/')).await {
            Ok(()) => redirect(if is_from_wall(head) { "/wall" } else { "/" }),
            Err(error) => refusal(502, &format!("{error:#}")),
        }
    }

    async fn end(&self, id: &str) -> Result<()> {
        const HOLDS: &str = "The silence still holds";
        let Some(alertmanagers) = &self.alertmanagers else {
            return Ok(());
        };
        let asked = in_time(alertmanagers.with_silences()).await;
        let (mut answer, silences) = asked.context(HOLDS)?;
        if !silences.iter().any(|one| one.is_own && one.id == id) {
            return Ok(());
        }
        let ended = alertmanagers.expire(id).await;
        self.mutes.forget().await;
        ended.context(HOLDS)?;
        tracing::info!(id, "silence ended in Alertmanager");

        // Otherwise their messages and pages would say "silenced" until the next comparison.
        self.controls.shared.regroup(&mut answer);
        let groups = groups_by_alert(&self.controls.shared.engine());
        let mut freed = BTreeSet::new();
        for alert in answer.alerts() {
            let mut holding = silences.iter().filter(|one| alert.is_silenced_by(&one.id));
            if alert.is_silenced_by(id) && holding.all(|one| one.id == id) {
                freed.extend(groups.get(&alert.with_texts().fingerprint).cloned());
            }
        }
        for group in freed {
            let event = Event::Suppressed {
                group,
                suppression: None,
            };
            self.controls.events.apply(event).await?;
        }
        // The comparison ends the silences of single alerts.
        self.controls.shared.compare_with_alertmanager().await;
        Ok(())
    }
}

fn refusal(status: u16, heading: &str) -> Answer {
    let notice = Notice {
        link: Some(("/", "Status")),
        ..Notice::new(heading, "")
    };
    answer_with_form(status, "Silence", UNSILENCE_PATH, &notice.to_string())
}
