//! The router's metric families. Their names are defined here only.

use crate::journal::JournalError;

/// The results of a webhook.
pub(crate) const RESULTS: &[&str] = &[
    "accepted",
    "not_persisted",
    "unreadable",
    "too_large",
    "unauthorized",
    "too_many_groups",
    "overloaded",
    "shutting_down",
    "unknown_sender",
];
/// How an attempt ended.
pub(crate) const OUTCOMES: &[&str] = &[
    "delivered",
    "refused",
    "retry",
    "gone",
    "message_gone",
    "ambiguous",
    "interrupted",
];
/// The scope of Discord's rate limit; `none` if the 429 did not name it.
pub(crate) const SCOPES: &[&str] = &["user", "global", "shared", "none"];

gjallarhorn_metrics::families! {
    /// Webhooks received, by sender and result.
    pub WEBHOOKS = counter "gjallarhorn_router_webhooks_total" None [sender, result: RESULTS];
    /// Time from the last byte of a webhook to its response, which is sent after the commit.
    pub WEBHOOK_DURATION = histogram "gjallarhorn_router_webhook_duration_seconds" Seconds [];
    /// Attempts to send a notification, by outcome.
    pub DELIVERIES = counter "gjallarhorn_router_deliveries_total" None [target, outcome: OUTCOMES];
    /// Time from the acceptance of a webhook to the delivery of its notification.
    pub NOTIFICATION_LATENCY = histogram "gjallarhorn_router_notification_latency_seconds" Seconds [target];
    /// Age of the oldest notification that was not delivered yet; 0 if there is none.
    pub OLDEST_UNDELIVERED = gauge "gjallarhorn_router_oldest_undelivered_seconds" Seconds [target];
    /// Notifications that wait to be sent.
    pub QUEUE_DEPTH = gauge "gjallarhorn_router_queue_depth" None [target];
    /// Whether the target accepts messages (1), or was stopped because it refuses them (0).
    pub TARGET_UP = gauge "gjallarhorn_router_target_up" None [target];
    /// Whether a target that a person hears takes messages (1), or each is stopped or has failed
    /// for five minutes (0); absent without such a target.
    pub DELIVERY_UP = gauge "gjallarhorn_router_delivery_up" None [];
    /// Failed attempts since the last successful one.
    pub TARGET_FAILURES = gauge "gjallarhorn_router_target_consecutive_failures" None [target];
    /// When a target last accepted a message, in seconds since 1970 UTC.
    pub LAST_DELIVERY = gauge "gjallarhorn_router_last_delivery_timestamp_seconds" Seconds [target];
    /// Responses with status 429, by the scope of the limit.
    pub RATE_LIMITED = counter "gjallarhorn_router_rate_limited_total" None [target, scope: SCOPES];
    /// Notifications that were given up or refused for good since the start. The ledger has the
    /// reason of each.
    pub DEAD_LETTERS = counter "gjallarhorn_router_dead_letters_total" None [];
    /// Time since the last webhook of a sender.
    pub LAST_WEBHOOK_AGE = gauge "gjallarhorn_router_last_webhook_age_seconds" Seconds [sender];
    /// Open alerts about which there has been no fresh data for minutes.
    pub UNKNOWN_ALERTS = gauge "gjallarhorn_router_unknown_alerts" None [];
    /// Whether the journal can be written (1) or alerts are kept in memory only (0).
    pub JOURNAL_UP = gauge "gjallarhorn_router_journal_up" None [];
    /// Bytes that the journal uses; absent until they were counted.
    pub JOURNAL_SIZE = gauge "gjallarhorn_router_journal_size_bytes" Bytes [];
    /// Time of one commit, including its fsync.
    pub JOURNAL_COMMIT = histogram "gjallarhorn_router_journal_commit_duration_seconds" Seconds [];
    /// Failed commits by reason.
    pub JOURNAL_ERRORS = counter "gjallarhorn_router_journal_errors_total" None [reason: JournalError::WORDS];
    /// Heartbeat requests to the configured URL, by result.
    pub HEARTBEATS = counter "gjallarhorn_router_heartbeats_total" None [result: &["ok", "failed", "withheld"]];
    /// Whether the last heartbeat sent has arrived (1) or not (0); absent before the first.
    pub HEARTBEAT_UP = gauge "gjallarhorn_router_heartbeat_up" None [];
    /// Whether the partner has answered the last question (1) or not (0); absent without a partner.
    pub PARTNER_UP = gauge "gjallarhorn_router_partner_up" None [];
}
