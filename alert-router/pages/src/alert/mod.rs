//! The page of an alert: what is wrong, its cause and consequences, timeline, graph and runbook,
//! and the buttons that mute it.
//!
//! | path | who may press the buttons |
//! |---|---|
//! | `/alert/GROUP/EPISODE` | a browser that the daemon's `access` lets start a maintenance |
//! | `/act/open/GROUP/EPISODE/…`, the signed link of a message | whoever has the link |
//!
//! `/alert/GROUP` leads to the latest episode.
//!
//! The form posts to the page's own URL. Only a signed page contains a signed link.
//!
//! `find` looks the episode up, `silenced` its silences, `view` makes the HTML, and `buttons` does
//! what is pressed.

pub(crate) mod buttons;
pub(crate) mod find;
mod silenced;
pub(crate) mod view;

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::{Action, ActionLinks, AlertDetails, GroupId};
use gjallarhorn_service::http::{Answer, Head, Request, Route};

pub(crate) use crate::facts::problems::ALERT_PATH as PATH;
use crate::frame::frame;
use crate::frame::notice::Notice;
use crate::graph::{Graphs, charts};
use crate::{Controls, answer_with_form};
use find::{Address, Found};
use gjallarhorn_daemon::access::LOGIN_PATH;
use gjallarhorn_daemon::access::key::ACTIONS_PATH;
use gjallarhorn_daemon::access::{field, redirect};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_daemon::explain::pending_ms;
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::secrets::Secrets;
use silenced::Silenced;
use view::{Page, Rights};

/// The end of the path of a graph.
const GRAPH: &str = "/graph.png";
/// How long the page waits for Alertmanager's list of silences, and for Prometheus.
const DEADLINE: Duration = Duration::from_secs(2);
/// What is shown in place of a graph.
const NO_GRAPH: &str = r##"<svg xmlns="http://www.w3.org/2000/svg" width="600" height="60" viewBox="0 0 600 60"><path d="M0 0h600v60H0z" fill="#fff"/>
<text x="12" y="37" font-family="sans-serif" font-size="20" fill="#5a5f69">No graph: Prometheus has no data or does not answer.</text></svg>"##;

/// What the page needs.
#[derive(Debug)]
pub(crate) struct AlertPages {
    /// The engine, the event loop, and who may mute.
    pub controls: Arc<Controls>,
    /// The messages that were sent, and earlier episodes.
    pub ledger: Arc<LedgerReader>,
    /// Where alerts are silenced.
    pub alertmanagers: Option<Alertmanagers>,
    /// Draws the graphs.
    pub graphs: Option<Arc<Graphs>>,
    /// What the page may not show.
    pub secrets: Arc<Secrets>,
}

/// A request for the page.
struct Visit {
    address: Address,
    /// Whether it has a valid signed link.
    is_signed: bool,
    found: Found,
}

impl AlertPages {
    /// The routes. They must come before those of the other signed links.
    #[must_use]
    pub(crate) fn routes(self: Arc<Self>) -> Vec<Route> {
        let pages = self;
        let routes = |path: String| {
            let (shown, posted) = (pages.clone(), pages.clone());
            [
                Route::get(&path, move |request| shown.clone().show(request.head)).and_below(),
                Route::post(&path, move |request| posted.clone().press(request)).and_below(),
            ]
        };
        [
            PATH.to_owned(),
            format!("{ACTIONS_PATH}/{}", ActionLinks::PAGE_WORD),
        ]
        .into_iter()
        .flat_map(routes)
        .collect()
    }

    async fn show(self: Arc<Self>, head: Head) -> Answer {
        match self.visit(&head).await {
            Ok(visit) if head.path().ends_with(GRAPH) => self.graph(&visit.found, &head).await,
            Ok(visit) => self.page(200, &visit, &head, None).await,
            Err(answer) => answer,
        }
    }

    async fn press(self: Arc<Self>, request: Request) -> Answer {
        let head = &request.head;
        let visit = match self.visit(head).await {
            Ok(visit) => visit,
            Err(answer) => return answer,
        };
        if !visit.is_signed && !self.controls.access.is_pressed(&request) {
            return self
                .page(
                    403,
                    &visit,
                    head,
                    Some("Nothing was done: the page was not valid any more".into()),
                )
                .await;
        }
        let [button, seen] = ["do", "seen"].map(|name| field(&request, name).unwrap_or_default());
        match buttons::press(
            &self.controls,
            self.alertmanagers.as_ref(),
            &visit.found,
            visit.address.group.clone(),
            &button,
            &seen,
        )
        .await
        {
            Ok(()) => redirect(head.uri.path_and_query().map_or("/", |path| path.as_str())),
            Err(error) => {
                self.page(409, &visit, head, Some(format!("{error:#}")))
                    .await
            }
        }
    }

    async fn visit(&self, head: &Head) -> Result<Visit, Answer> {
        let Controls { access, shared, .. } = &*self.controls;
        let link = head.path().strip_prefix(ACTIONS_PATH);
        let is_signed = link
            .zip(access.key.as_ref())
            .is_some_and(|(link, key)| key.parts(link, shared.clock.now()).is_some());
        // A link that has expired still shows the page, as to anybody.
        let address = match link.unwrap_or(head.path()).split('/').collect::<Vec<_>>()[..] {
            ["", _, group, episode, ..] => Address::parse(group, episode, head),
            ["", _, group] => match find::latest(group, shared, &self.ledger).await {
                Some(episode) => return Err(redirect(&format!("{PATH}/{group}/{episode}"))),
                None => None,
            },
            _ => None,
        };
        if let Some(address) = address
            && let Some(found) = Found::at(&address, shared, &self.ledger).await
        {
            return Ok(Visit {
                address,
                is_signed,
                found,
            });
        }
        let notice = Notice::new(
            "This alert is not known",
            "It is older than the history, or the journal cannot be read.",
        );
        let notice = Notice {
            link: Some(("/", "Status")),
            ..notice
        };
        Err(answer_with_form(
            404,
            "Not known",
            PATH,
            &notice.to_string(),
        ))
    }

    async fn page(
        &self,
        status: u16,
        visit: &Visit,
        head: &Head,
        failure: Option<String>,
    ) -> Answer {
        const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src 'self'; base-uri 'none'; \
                              form-action 'self'; frame-ancestors 'none'";
        let (
            Visit {
                address,
                is_signed,
                found,
            },
            Controls { access, shared, .. },
        ) = (visit, &*self.controls);
        let path = format!("{PATH}/{}/{}", address.group, address.episode);
        let query = address
            .seq
            .map(|seq| format!("seq={seq}&"))
            .unwrap_or_default();
        let rights = match (is_signed, access.is_logged_in(head)) {
            (true, _) => Rights::Act(None),
            (false, true) => Rights::Act(Some(access.form_ticket())),
            (false, false) => Rights::LogIn(format!("{LOGIN_PATH}{path}?{query}")),
        };
        let alert = found.chosen(head.query("alert"));
        let graph =
            alert.filter(|alert| self.graphs.is_some() && charts::find(&alert.subject).is_some());
        let graph = graph
            .map(|alert| format!("{}{path}{GRAPH}?{query}alert={}", shared.prefix(), alert.id));

        let page = Page {
            rights,
            signed_close: (access.key.as_ref())
                .and_then(|key| key.sibling(head.path(), Action::Close.word(), shared.clock.now())),
            failure,
            graph,
            query,
            ..self.view(found, &address.group, alert).await
        };
        let html = self
            .secrets
            .scrub(&frame(page.title(), PATH, false, &page.to_string()));
        crate::with_policy(status, html, POLICY)
    }

    /// What is shown of an episode, for a reader who may press its buttons.
    pub(crate) async fn view<'a>(
        &self,
        found: &'a Found,
        group: &GroupId,
        alert: Option<&'a AlertDetails>,
    ) -> Page<'a> {
        let (silences, pending_ms) = tokio::join!(self.silences(found), self.pending_ms(found));
        Page {
            found,
            present: found.present(group),
            pending_ms,
            alert,
            rights: Rights::Act(None),
            can_silence: self.alertmanagers.is_some() && !found.is_own(),
            silences,
            signed_close: None,
            failure: None,
            graph: None,
            query: String::new(),
            now: self.controls.shared.clock.now(),
        }
    }

    async fn silences(&self, found: &Found) -> Option<Silenced> {
        let (alertmanagers, labels) = (self.alertmanagers.as_ref()?, found.labels());
        let asked = tokio::time::timeout(DEADLINE, Silenced::ask(alertmanagers, &labels));
        asked.await.ok()?
    }

    /// For how long the fault was seen before its alert fired.
    async fn pending_ms(&self, found: &Found) -> Option<i64> {
        let prometheus = self.controls.prometheus.as_ref().as_ref()?;
        let asked = pending_ms(prometheus.api(), found.recorded.as_ref()?);
        tokio::time::timeout(DEADLINE, asked).await.ok()?
    }

    async fn graph(&self, found: &Found, head: &Head) -> Answer {
        let png = async {
            self.graphs
                .as_ref()?
                .png(
                    &found.chosen(head.query("alert"))?.subject,
                    found.ended_at(),
                )
                .await
        };
        png.await
            .map_or(Answer::of(404, "image/svg+xml", NO_GRAPH), |png| {
                Answer::of(200, "image/png", png)
            })
    }
}
