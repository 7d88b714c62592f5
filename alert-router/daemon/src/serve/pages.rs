//! Where the pages join the daemon. The program passes them in, so that this crate need not know
//! them.

use std::sync::Arc;

use anyhow::Result;
use gjallarhorn_service::http::Site;
use tokio::task::JoinSet;

use crate::access::Access;
use crate::api::Api;
use crate::api::alertmanager::Alertmanagers;
use crate::config::Config;
use crate::event_loop::EventSender;
use crate::ledger::reader::LedgerReader;
use crate::secrets::Credentials;
use crate::shared::Shared;
use crate::targets::discord::transport::Webhook;
use crate::worker::Draw;

/// Makes the pages for a configuration, at the start and at each reload.
pub type MakePages = fn(&Config, &Credentials, &Arc<Shared>) -> Result<Box<dyn Pages>>;

/// All that is shown to a person, apart from the notifications.
pub trait Pages {
    /// How the graph of a message is drawn, if there is data for one.
    fn graphs(&self) -> Option<Draw>;

    /// Adds their routes to `site`, and their tasks to those that the next reload aborts.
    fn start(self: Box<Self>, daemon: Daemon<'_>, site: Site, tasks: &mut JoinSet<()>) -> Site;
}

/// What the pages get of the running daemon.
pub struct Daemon<'a> {
    /// The configuration in force.
    pub config: &'a Config,
    /// Its secrets and certificates.
    pub credentials: &'a Credentials,
    /// The engine and the clock.
    pub shared: Arc<Shared>,
    /// The only way to change the engine.
    pub events: EventSender,
    /// Who may mute alerts.
    pub access: Arc<Access>,
    /// What has happened.
    pub ledger: Arc<LedgerReader>,
    /// `None` if the configuration names none.
    pub alertmanagers: Option<Alertmanagers>,
    /// `None` if the configuration names none.
    pub prometheus: Option<Api>,
    /// Those of Discord, with the rate limits that their workers follow.
    pub webhooks: Vec<Webhook>,
}
