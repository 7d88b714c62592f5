//! Whether the commands in Discord can work, and whether they do. No login is used for that.

use std::path::Path;

use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::discord_commands::{Application, Discord, Trouble};
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::time::local as local_time;
use gjallarhorn_service::FailureKind;
use gjallarhorn_service::secret::environment;

use super::finding::Finding;
use crate::local;

const NOT_CONNECTED: &str = "the running router is not connected to Discord. If you have just \
                             added the section, reload the router. It reads a new token within a \
                             minute, and tries again within ten. Its log has the reason";

pub(super) async fn look(
    config: &Config,
    credentials: &Credentials,
    web_config: Option<&Path>,
) -> Vec<Finding> {
    let Some(section) = config.commands() else {
        return Vec::new();
    };
    let token = match section.token_file().read(&environment) {
        Ok(token) => token,
        // The chart's Secret need not have a token.
        Err(failure)
            if failure.kind == FailureKind::Absent && config.discord_commands.is_none() =>
        {
            return Vec::new();
        }
        Err(failure) => return vec![anyhow::Error::from(failure).into()],
    };

    let asked = async {
        let discord = Discord::new(&section, credentials, &token)?;
        let application = discord.application().await?;
        discord.gateway().await?;
        Ok::<Application, Trouble>(application)
    };
    let application = match asked.await {
        Ok(application) => application,
        Err(trouble) => return vec![Finding::new(format!("{trouble}. {}", trouble.advice()), "")],
    };
    let link = Finding {
        change: application.link,
        ..Finding::good(format!(
            "open this link once, and add the application {} to your account in Discord:",
            application.name
        ))
    };

    let running = match local::discord_commands(web_config, config).await {
        Err(error) => Finding::not_checked(format!("{error:#}")),
        Ok(state) if !state.is_connected => Finding::new(NOT_CONNECTED, ""),
        Ok(state) => Finding::good(match state.answered_at {
            Some(at) => format!("the last one was answered at {}", local_time(at.0)),
            None => {
                "the router is connected, and has answered none since its start. Try /house".into()
            }
        }),
    };
    vec![link, running]
}
