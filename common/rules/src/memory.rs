//! The recording rules that remember the alerts of a group. They are the same in every group.
//!
//! All of an alert's state is in series, so it outlasts a restart of Prometheus. Only set operators and `group_left` with a reduced
//! right side join them: a rule that fails here would affect every alert of its group.

use crate::file::Rule;

pub(crate) const OBSERVED: &str = "gjallarhorn:alert:observed";
pub(crate) const OPEN: &str = "gjallarhorn:alert:open";
pub(crate) const LASTED: &str = "gjallarhorn:alert:lasted";
pub(crate) const VALUE: &str = "gjallarhorn:alert:value";
pub(crate) const STATE: &str = "gjallarhorn:alert:state";
pub(crate) const LAST_SEEN: &str = "gjallarhorn:alert:last_seen";
pub(crate) const EVALUATED: &str = "gjallarhorn:alert:evaluated";

/// The names of all recorded series.
pub const RECORDED: &[&str] = &[OBSERVED, OPEN, LASTED, VALUE, STATE, LAST_SEEN, EVALUATED];

/// The longest outage of Prometheus that an alert outlasts. Each evaluation reads this much of the series of the open alerts.
pub(crate) const MEMORY: &str = "1d";
/// Seconds without data after which an alert is given up.
const EXPIRY: u64 = 7 * 86_400;
/// The longest time between two sights of a fault that counts towards its `for`, in seconds, unless evaluations are further apart.
const MAX_STEP: u64 = 150;
/// How long a thing must be missing from a source that works. After a start, a source may list its things late.
const REMOVED_AFTER: &str = "5m";
/// The labels that identify an alert in all of these series.
pub(crate) const KEY: &str = "(alertname, severity, alert_id)";

fn rule(name: &str, group: &str, expr: String) -> Rule {
    Rule {
        record: Some(name.to_owned()),
        expr,
        labels: [("alert_group".to_owned(), group.to_owned())].into(),
        ..Rule::default()
    }
}

fn of_group(name: &str, group: &str) -> String {
    format!("{name}{{alert_group=\"{group}\"}}")
}

fn in_state(name: &str, group: &str, states: &str) -> String {
    format!("{name}{{alert_group=\"{group}\",alert_state=~\"{states}\"}}")
}

/// Only what this evaluation has recorded. After a restart, Prometheus does not mark the series of the last run as stale.
fn just_now(selector: &str) -> String {
    format!("last_over_time({selector}[1ms])")
}

/// The rule that runs before the observations.
pub(crate) fn recall(group: &str) -> Rule {
    let comment = "# The alerts that were open after the last evaluation, and when each fault was last seen.";
    rule(OPEN, group, format!("{comment}\nlast_over_time({}[{MEMORY}]) >= 0", of_group(LAST_SEEN, group)))
}

/// The rules that run after the observations.
pub(crate) fn update(group: &str) -> [Rule; 5] {
    let evaluated = rule(EVALUATED, group, "vector(time())".to_owned());
    [lasted(group), value(group), state(group), last_seen(group), evaluated]
}

fn observed(group: &str, states: &str) -> String {
    just_now(&in_state(OBSERVED, group, states))
}

fn lasted(group: &str) -> Rule {
    let [open, lasted, evaluated] = [OPEN, LASTED, EVALUATED].map(|name| of_group(name, group));
    let fault = observed(group, "fault");
    let new = format!("0 * group without (alert_state) (topk by {KEY} (1, {fault}))");
    let expr = format!(
        "# For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
last_over_time({lasted}[{MEMORY}]) + (
  time() - {open}
  <= scalar(max(idelta({evaluated}[3h]) + 1 or vector({MAX_STEP})))
  and on {KEY} {fault}
  or 0 * {open}
)
# A new fault. If a plain rule of an earlier release had it, its time counts.
or on {KEY} (
  {new}
  + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE{{alert_group=\"\",alert_id=\"\"}})
)
or on {KEY} {new}"
    );
    rule(LASTED, group, expr)
}

fn value(group: &str) -> Rule {
    let [lasted, value] = [LASTED, VALUE].map(|name| of_group(name, group));
    let (fault, healthy) = (observed(group, "fault"), observed(group, "healthy"));
    let expr = format!(
        "# The last value of each fault, until health is seen.
(
  0 * {lasted} + on {KEY} group_left ()
  max by {KEY} ({fault})
  or last_over_time({value}[{MEMORY}]) and {lasted}
)
unless on {KEY} {healthy}"
    );
    rule(VALUE, group, expr)
}

fn state(group: &str) -> Rule {
    let [open, value] = [OPEN, VALUE].map(|name| of_group(name, group));
    let removed_before = format!("{} offset {REMOVED_AFTER}", in_state(OBSERVED, group, "removed"));
    let states = [
        ("healthy", format!("0 * {open} + time()\n  and on {KEY} {}", observed(group, "healthy"))),
        ("fault", format!("{value}\n  and on {KEY} {}", observed(group, "fault|clearing"))),
        (
            "removed",
            format!(
                "0 * {open} + time()\n  and on {KEY} {}\n  and on {KEY} {removed_before}",
                observed(group, "removed")
            ),
        ),
        ("expired", format!("0 * ({open} < time() - {EXPIRY}) + time()")),
        ("no_data", value),
    ];
    let states = states.map(|(state, series)| with_state(&series, state)).join(&format!("\nor on {KEY} "));
    rule(STATE, group, format!("# The state of each alert, with its value, or with the time if it ends now.\n{states}"))
}

fn last_seen(group: &str) -> Rule {
    let [open, lasted] = [OPEN, LASTED].map(|name| of_group(name, group));
    let (fault, ended) = (observed(group, "fault"), just_now(&in_state(STATE, group, "healthy|removed|expired")));
    let expr = format!(
        "# When each fault was last seen; -1 if its alert ends now.
0 * {lasted} + time()
and on {KEY} {fault}
or on {KEY} 0 * {open} - 1
and on {KEY} {ended}
or on {KEY} {open}"
    );
    rule(LAST_SEEN, group, expr)
}

/// Sets the label `alert_state`. `series` is indented already.
pub(crate) fn with_state(series: &str, state: &str) -> String {
    format!("label_replace(\n  {series},\n  \"alert_state\", \"{state}\", \"\", \"\"\n)")
}
