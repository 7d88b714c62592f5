//! The metrics by which every program reports its own health and that of its sources.

/// The states of a source: `ok`, one of [`FailureKind`](crate::FailureKind), or [`WAITING`].
pub(crate) const STATES: &[&str] = &[
    "ok",
    "absent",
    "denied",
    "refused",
    "timeout",
    "blocked",
    "oversized",
    "malformed",
    "unsupported",
    "lost",
    WAITING,
];

/// The state of an item that is due and gets no thread.
pub(crate) const WAITING: &str = "waiting";

gjallarhorn_metrics::families! {
    /// Version of the running program, value 1.
    pub BUILD_INFO = gauge "gjallarhorn_build_info" None [version];
    /// Whether the service has refused its configuration file and runs with the last good one (1),
    /// or not (0).
    pub CONFIG_REFUSED = gauge "gjallarhorn_config_refused" None [];
    /// The configuration file that the service has refused, and its mistake in a few words; the
    /// value is 1. No series while the file is in force.
    pub CONFIG_MISTAKE = gauge "gjallarhorn_config_mistake_info" None [file, mistake];
    /// Whether the role was ever seen on this host and is expected to be there (1) or not (0).
    pub ROLE_EXPECTED = gauge "gjallarhorn_role_expected" None [role];
    /// Whether the role has found what it watches (1) or not (0).
    pub ROLE_ACTIVE = gauge "gjallarhorn_role_active" None [role];
    /// Whether the last attempt to read the source gave data (1) or not (0).
    pub SOURCE_UP = gauge "gjallarhorn_source_up" None [role, source, item];
    /// State of the source after its last attempt, in the label `state`; the value is 1. Other
    /// states have no series.
    pub SOURCE_STATE = gauge "gjallarhorn_source_state" None [role, source, item, state: STATES];
    /// When the source last gave data, in seconds since 1970 UTC.
    pub SOURCE_LAST_SUCCESS = gauge "gjallarhorn_source_last_success_timestamp_seconds" Seconds [role, source, item];
    /// How often the source is read in the background; absent for what is read at every scrape.
    pub SOURCE_INTERVAL = gauge "gjallarhorn_source_interval_seconds" Seconds [role, source, item];
    /// How long the last finished attempt took.
    pub SOURCE_DURATION = gauge "gjallarhorn_source_duration_seconds" Seconds [role, source, item];
    /// For how long a running attempt has been stuck beyond its deadline, counted from its start; 0
    /// if none is.
    pub SOURCE_BLOCKED = gauge "gjallarhorn_source_blocked_seconds" Seconds [role, source, item];
    /// Failed attempts since the program started. Why the last one failed is the state.
    pub SOURCE_ERRORS = counter "gjallarhorn_source_errors_total" None [role, source, item];
    /// Samples left out of the last page: over the role's limit, outside the family's table, or
    /// twice.
    pub SERIES_DROPPED = gauge "gjallarhorn_series_dropped" None [role];
    /// Series of the metric in the label `family` that were left out of the last page because the
    /// role has more than its limit. No series if there are none.
    pub SERIES_LEFT_OUT = gauge "gjallarhorn_series_left_out" None [role, family];
    /// Things the source showed in a layout this version does not know, at its last attempt.
    pub UNKNOWN_LAYOUT = gauge "gjallarhorn_unknown_layout" None [role, source];
}
