//! The sections of the configuration file that have no file of their own.

use gjallarhorn_engine::QuietHours;
use gjallarhorn_service::config::{Size, Span};
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use super::{BasicAuth, Hours};

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;

/// The webhook endpoint: authentication and size limit.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Endpoint {
    /// Files with a bearer token each; several, so that one can be rotated.
    pub bearer_token_files: Vec<SecretFile>,
    /// A user and a password.
    pub basic_auth: Option<BasicAuth>,
    /// The largest webhook that is read.
    pub max_body: Size<1024, { 64 << 20 }>,
}

impl Endpoint {
    /// The files with its tokens and its password.
    pub fn secret_files(&self) -> impl Iterator<Item = &SecretFile> {
        let password = self.basic_auth.iter().map(|basic| &basic.password_file);
        self.bearer_token_files.iter().chain(password)
    }

    /// Whether a sender needs a token or a password.
    pub fn has_secret(&self) -> bool {
        self.secret_files().next().is_some()
    }
}

impl Default for Endpoint {
    fn default() -> Self {
        Endpoint {
            bearer_token_files: Vec::new(),
            basic_auth: None,
            max_body: Size::bytes(16 << 20),
        }
    }
}

/// What is expected of one sender.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Sender {
    /// Alert when no webhook arrived for this time. It must be longer than the sender's
    /// `repeat_interval`, unless a Watchdog alert is sent more often.
    pub silent_after: Option<Span<60, { 7 * DAY }>>,
    /// Alert when this project's Watchdog alert is missing, also if that of another project
    /// arrives. With `timing.watchdog_after` or `alertmanagers`, it is expected from the start.
    pub expect_rules: bool,
}

/// When notifications are sent.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Timing {
    /// The hours in which only critical alerts are sent. The rest follows when they end, in one
    /// message.
    pub quiet_hours: Hours,
    /// How often a firing alert is announced again.
    pub reminder: Reminder,
    /// After what time the first message about an alert is called late.
    pub late_after: Span<10, HOUR>,
    /// How long a new target collects the alerts that already fire, for one message.
    pub settle: Span<0, HOUR>,
    /// How long info alerts are collected for one message.
    pub info_every: Span<60, DAY>,
    /// If more new groups than this are waiting, they are sent in one message.
    pub storm: usize,
    /// When a message about the end of an alert is given up. A firing alert is kept until it is
    /// delivered.
    pub give_up_after: Span<HOUR, { 14 * DAY }>,
    /// After what time without a webhook about it an alert is unknown.
    pub forget_after: Span<HOUR, { 60 * DAY }>,
    /// How long the Watchdog alert may be missing once a sender has sent one. Without this key
    /// three times its usual interval, and at least ten minutes.
    pub watchdog_after: Option<Span<60, DAY>>,
}

impl Default for Timing {
    fn default() -> Self {
        Timing {
            quiet_hours: Hours(QuietHours {
                from: 22 * 3600,
                until: 7 * 3600,
            }),
            reminder: Reminder::default(),
            late_after: Span::seconds(2 * MINUTE),
            settle: Span::seconds(90),
            info_every: Span::seconds(HOUR),
            storm: 10,
            give_up_after: Span::seconds(DAY),
            forget_after: Span::seconds(5 * DAY),
            watchdog_after: None,
        }
    }
}

/// How often a firing alert is announced again, when the sender repeats it.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Reminder {
    /// Critical alerts.
    pub critical: Span<300, { 7 * DAY }>,
    /// Warnings.
    pub warning: Span<300, { 7 * DAY }>,
}

impl Default for Reminder {
    fn default() -> Self {
        Reminder {
            critical: Span::seconds(4 * HOUR),
            warning: Span::seconds(DAY),
        }
    }
}

/// How long the journal keeps its rows.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Retention {
    /// What happened to each alert.
    pub ledger: Span<DAY, { 3650 * DAY }>,
    /// The webhooks themselves.
    pub webhooks: Span<HOUR, { 365 * DAY }>,
    /// The most the journal may hold; beyond it the oldest rows are deleted early.
    pub size: Size<{ 8 << 20 }, { 64 << 30 }>,
}

impl Default for Retention {
    fn default() -> Self {
        Retention {
            ledger: Span::seconds(90 * DAY),
            webhooks: Span::seconds(14 * DAY),
            size: Size::bytes(512 << 20),
        }
    }
}
