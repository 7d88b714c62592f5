//! Why the commands do not work, and the words for that.

use std::time::Duration;

use gjallarhorn_engine::Fault;

use crate::installation::machine;

/// A reason. None has a secret.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Trouble {
    /// Its file is missing or empty, or the router may not read it.
    #[error("the file with the token cannot be read")]
    NoToken,
    /// The status 401, or the close code 4004.
    #[error("Discord refuses the token")]
    Refused,
    /// Discord sends the commands of such an application only there.
    #[error("the application has an Interactions Endpoint URL")]
    HasEndpoint,
    /// Registering ours would delete them.
    #[error("the application has other commands: {0}")]
    HasOthers(String),
    /// Discord resets the token of an application that has used them all.
    #[error("few of Discord's daily logins are left")]
    FewLogins,
    /// A close code after which Discord allows no further attempt.
    #[error("Discord has closed the connection with the code {0}")]
    Forbidden(u16),
    /// No login was used. Discord may have said how long to wait.
    #[error("Discord cannot be reached: {0}")]
    Unreachable(String, Option<Duration>),
    /// A login was used.
    #[error("the connection to Discord does not last: {0}")]
    Dropped(String),
}

impl Trouble {
    /// What a person does about it.
    pub const fn advice(&self) -> &'static str {
        match self {
            Self::NoToken => "`sudo gjallarhorn-router check` names the file. Correct it",
            Self::Refused => {
                "In Discord's Developer Portal, open the application and choose Bot, Reset Token. Give the router the new token"
            }
            Self::HasEndpoint | Self::HasOthers(_) => {
                "It belongs to another program. Create a new application in Discord's Developer Portal, and give the router its token"
            }
            Self::FewLogins => {
                "Look whether the router, or another program with this token, restarts again and again. Discord gives new logins within a day"
            }
            Self::Forbidden(_) => "Upgrade the router. It tries again when it is restarted",
            Self::Unreachable(..) | Self::Dropped(_) => {
                "Look at discordstatus.com, and whether a firewall or a proxy blocks WebSocket connections to gateway.discord.gg"
            }
        }
    }

    /// The warning about it. Its summary has no details, so that another try does not change it.
    pub(super) fn fault(&self) -> Fault {
        let whole = self.to_string();
        let cause = whole.split(':').next().unwrap_or_default();
        Fault::new(
            &machine(),
            &format!("commands in Discord do not work, {cause}"),
            self.advice(),
            &format!("Alerts are delivered as before. Only the commands fail, because {whole}."),
            "commands in Discord work again",
        )
    }
}
