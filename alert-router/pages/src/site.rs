//! Joins the pages to the daemon: every route, the graphs of messages, the reports, and the
//! commands in Discord.

use std::sync::Arc;

use anyhow::{Context as _, Result};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::discord_commands;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::serve::{Daemon, Pages};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::worker::Draw;
use gjallarhorn_service::http::{Route, Site};
use tokio::task::JoinSet;

use crate::alert::AlertPages;
use crate::discord::Commands;
use crate::facts::muted::Mutes;
use crate::graph::Graphs;
use crate::login::Login;
use crate::mute::actions::Actions;
use crate::mute::unsilence::Unsilence;
use crate::mute::{close, maintenance, maintenance_command};
use crate::wall::prometheus::Prometheus;
use crate::{Controls, first_message, history, preview, runbooks, status, wall, weekly};

/// The pages for a configuration.
///
/// # Errors
/// The URL or the certificate of Prometheus is invalid.
pub fn make(
    config: &Config,
    credentials: &Credentials,
    shared: &Arc<Shared>,
) -> Result<Box<dyn Pages>> {
    let graphs = Graphs::from_config(config, credentials, shared).context("prometheus")?;
    Ok(Box::new(AllPages { graphs }))
}

struct AllPages {
    graphs: Option<Arc<Graphs>>,
}

impl Pages for AllPages {
    fn graphs(&self) -> Option<Draw> {
        self.graphs.clone().map(Graphs::for_messages)
    }

    fn start(self: Box<Self>, daemon: Daemon<'_>, site: Site, tasks: &mut JoinSet<()>) -> Site {
        let prometheus = daemon.prometheus.clone().map(Prometheus::new);
        let controls = Arc::new(Controls {
            access: daemon.access.clone(),
            shared: daemon.shared.clone(),
            events: daemon.events.clone(),
            prometheus: Arc::new(prometheus.map(|one| one.following(&daemon.shared))),
        });
        let mutes = Mutes::new(daemon.shared.clone(), daemon.alertmanagers.clone());

        let reporter = weekly::Reporter {
            controls: controls.clone(),
            ledger: daemon.ledger.clone(),
            mutes: mutes.clone(),
            webhooks: daemon.webhooks.clone(),
            mail: daemon.config.mail.clone(),
            credentials: daemon.credentials.clone(),
        };
        first_message::start(&daemon, reporter.clone(), tasks);
        tasks.spawn(reporter.run());

        let secrets = &daemon.credentials.secrets;
        let status = Arc::new(status::Status {
            controls: controls.clone(),
            ledger: daemon.ledger.clone(),
            mutes,
            secrets: secrets.clone(),
            things: status::Things::default(),
        });
        let alerts = Arc::new(AlertPages {
            controls,
            ledger: daemon.ledger.clone(),
            alertmanagers: daemon.alertmanagers.clone(),
            graphs: self.graphs,
            secrets: secrets.clone(),
        });
        let commands = Commands {
            status: status.clone(),
            alerts: alerts.clone(),
            config: daemon.config.clone(),
        };
        discord_commands::start(&daemon, commands, tasks);

        let routes = routes(&daemon, &status, alerts);
        routes.into_iter().fold(site, Site::route)
    }
}

fn routes(
    daemon: &Daemon<'_>,
    status: &Arc<status::Status>,
    alerts: Arc<AlertPages>,
) -> Vec<Route> {
    let (shared, secrets) = (&daemon.shared, &daemon.credentials.secrets);
    let (controls, mutes) = (&status.controls, &status.mutes);

    // These change nothing.
    let mut routes = vec![
        status::route(status),
        status::overview::route(status),
        status::present::route(status),
        wall::route(shared, secrets, &controls.prometheus, mutes),
        history::route(controls, &daemon.ledger),
        preview::route(shared, secrets),
        runbooks::route(),
        runbooks::manual::route(),
    ];

    // These mute alerts, or let a person do so.
    routes.extend(alerts.routes());
    routes.extend(Login::routes(&daemon.access));
    routes.extend(close::routes(controls));
    routes.push(maintenance_command::route(controls));

    // Without a key, no link and no form can be signed.
    if let Some(key) = daemon.access.key.clone() {
        let actions = Actions {
            key,
            shared: shared.clone(),
            events: daemon.events.clone(),
            alertmanagers: daemon.alertmanagers.clone(),
        };
        routes.extend(actions.routes());
        routes.extend(maintenance::routes(controls));
        let unsilence = Unsilence {
            controls: controls.clone(),
            mutes: mutes.clone(),
            alertmanagers: daemon.alertmanagers.clone(),
        };
        routes.extend(unsilence.routes());
    }
    routes
}
