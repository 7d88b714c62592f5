//! What the router shows to a person: its HTML pages, the graphs of alerts, and its reports.
//!
//! Start at `site.rs`, which lists every route. A page is a module and the askama template beside
//! it: `status` is `/`, and `wall`, `alert`, `history`, `runbooks`, `preview` and `login` are named
//! after their paths. `mute` has the pages with a button that keeps an alert quiet. `frame` is what
//! all pages share, and `facts` what several of them and the `weekly` report say. `discord` answers
//! the commands in Discord with the same functions.
//!
//! The pages are for phones and small displays (800×480). They load nothing, and are read without
//! scripts. A template escapes every value; `safe` is only for markup of this program. Pages link
//! to each other by paths that begin with `/`, and the server puts the path of `external_url`
//! before these.
//!
//! The runbooks and the manual are compiled into this crate, and no other.

mod alert;
mod discord;
mod facts;
mod first_message;
mod frame;
pub mod graph;
mod history;
mod login;
mod mute;
mod preview;
mod runbooks;
mod site;
mod status;
mod verdicts;
pub mod wall;
mod weekly;

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_daemon::access::Access;
use gjallarhorn_daemon::event_loop::{EventSender, SubmitError};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::http::Answer;

use frame::{frame, with_policy};
use mute::hosts::Hosts;
use wall::prometheus::Prometheus;

pub use site::make;

/// A shorter maintenance may end before the next regular comparison with Alertmanager.
const SHORT_MAINTENANCE: Duration = Duration::from_secs(90);

/// What the pages and commands need that mute alerts.
#[derive(Debug)]
pub(crate) struct Controls {
    /// Who may use them.
    pub access: Arc<Access>,
    /// The engine.
    pub shared: Arc<Shared>,
    /// The event loop.
    pub events: EventSender,
    /// Knows the hosts.
    pub prometheus: Arc<Option<Prometheus>>,
}

impl Controls {
    /// Begins or changes a maintenance; no time ends it.
    pub(crate) async fn maintain(&self, host: String, time: Duration) -> Result<(), SubmitError> {
        // What has just ended must not ring when it is released.
        if time < SHORT_MAINTENANCE {
            self.shared.compare_with_alertmanager().await;
        }
        let is_unknown = !time.is_zero() && self.hosts().await.lacks(&host);

        let until = self.shared.clock.now().after(time);
        let event = match is_unknown {
            true => Event::UnknownMaintenance { host, until },
            false => Event::Maintenance { host, until },
        };
        self.events.apply(event).await
    }

    /// The hosts that are known.
    pub(crate) async fn hosts(&self) -> Hosts {
        Hosts::known(&self.shared, self.prometheus.as_ref().as_ref()).await
    }
}

/// The answer that carries a page.
#[must_use]
pub(crate) fn answer(page: String) -> Answer {
    const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; frame-src 'self'; img-src 'self'; base-uri 'none'; \
                          form-action 'none'; frame-ancestors 'none'";
    with_policy(200, page, POLICY)
}

/// A page with a form, which the other pages may not have.
#[must_use]
pub(crate) fn answer_with_form(status: u16, title: &str, here: &str, body: &str) -> Answer {
    const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";
    with_policy(status, frame(title, here, false, body), POLICY)
}
