//! `GET /v1/status`: what is open, whether alerts are known to arrive, and how the house is. The
//! command `status` prints it.

use std::collections::BTreeMap;
use std::iter::once;
use std::sync::Arc;

use gjallarhorn_daemon::api::prometheus::{Series, query};
use gjallarhorn_daemon::control::house::{House, Verdict};
use gjallarhorn_daemon::control::overview::{Hold, Host, Open, Overview, PATH, State};
use gjallarhorn_daemon::names::DEFAULT_SENDER;
use gjallarhorn_engine::{FiringGroup, Severity, Timestamp};
use gjallarhorn_service::http::{Answer, Route};

use super::Status;
use super::house::house;
use crate::facts::muted::{Entry, Listing};
use crate::facts::{order, problems};
use crate::{Controls, status};

/// The jobs are those of the rules.
const EXPORTERS: &str = r#"{__name__=~"up|gjallarhorn_build_info|gjallarhorn_role_active",job=~".*gjallarhorn-exporter.*"}"#;

pub(crate) fn route(status: &Arc<Status>) -> Route {
    let guard = status.controls.access.guard();
    let status = status.clone();
    Route::get(PATH, move |_| answer(status.clone())).guard(guard)
}

async fn answer(status: Arc<Status>) -> Answer {
    let controls = &status.controls;
    let alerts = async { overview(controls, &status.mutes.list().await).await };
    let (mut overview, house) = tokio::join!(alerts, house(&status));
    overview.verdict = overview.verdict.max(house.verdict());
    overview.house = house;

    match serde_json::to_string_pretty(&overview) {
        Ok(body) => Answer::of(200, "application/json", status.secrets.scrub(&body) + "\n"),
        Err(error) => Answer::text(500, format!("{error}\n")),
    }
}

/// The alerts, the exporters and the router, without the rest of the house.
pub(crate) async fn overview(controls: &Controls, muted: &Listing) -> Overview {
    let (hosts, shared) = (hosts(controls).await, &controls.shared);
    let (now, mut problems) = (shared.clock.now(), status::problems(shared));
    let hosts = hosts.map_err(|why| problems.push(why)).unwrap_or_default();
    problems.extend(muted.problem.clone());
    let with_rules = shared.engine().policy().expect_rules.clone();
    let default_has_rules = with_rules.iter().any(|name| name == DEFAULT_SENDER);
    let watchdog_age_seconds = shared.arrived().watchdog_age_seconds(default_has_rules);
    let groups = shared.engine().firing_groups();
    let troubles = || {
        groups
            .iter()
            .filter(|group| group.severity > Severity::Info)
    };
    let sees_all =
        problems.is_empty() && watchdog_age_seconds.is_some() && hosts.iter().all(|host| host.up);
    let has_unsent = muted.untold().next().is_some();
    let state = if has_unsent || troubles().any(|group| group.unknown_since.is_none()) {
        State::Faulty
    } else if sees_all && troubles().next().is_none() {
        State::Healthy
    } else {
        State::Unknown
    };
    let is_critical =
        |group: &FiringGroup| group.severity == Severity::Critical && group.unknown_since.is_none();
    let verdict = match state {
        State::Healthy => Verdict::Healthy,
        State::Unknown => Verdict::Unknown,
        State::Faulty if groups.iter().any(is_critical) => Verdict::Critical,
        State::Faulty => Verdict::Warning,
    };
    let open = |group: FiringGroup| Open {
        hold: group.hold.as_ref().map(Hold::of),
        id: group.id.0,
        severity: group.severity.as_str().to_owned(),
        host: group.host,
        line: group.line,
        age_seconds: now.since(group.since).as_secs(),
        unknown: group.unknown_since.is_some(),
        muted: group.suppression.is_some() || group.maintenance_until.is_some_and(|end| end > now),
    };
    let (version, open) = (
        env!("CARGO_PKG_VERSION").to_owned(),
        in_order(groups, now).into_iter().map(open).collect(),
    );
    let waiting = muted.entries.iter().filter(|entry| entry.is_wait());
    Overview {
        verdict,
        state,
        version,
        hosts,
        open,
        muted: muted.entries.iter().map(Entry::text).collect(),
        waiting: waiting.map(Entry::text).collect(),
        arriving: muted.arriving_lines(),
        watchdog_age_seconds,
        problems,
        target_problems: status::target_problems(shared),
        heartbeat_problem: status::heartbeat_problem(shared),
        house: House::default(),
    }
}

/// As on the status page: the worst first, and each cause before its consequences. Infos come last.
fn in_order(mut groups: Vec<FiringGroup>, now: Timestamp) -> Vec<FiringGroup> {
    let mut problems = problems::problems(groups.clone());
    order::worst_first(&mut problems, now);

    let listed = problems
        .iter()
        .flat_map(|problem| once(&problem.cause).chain(&problem.consequences));
    let places: BTreeMap<_, usize> = listed.map(|group| &group.id).zip(0..).collect();
    groups.sort_by_key(|group| places.get(&group.id).copied().unwrap_or(usize::MAX));
    groups
}

/// The error is a sentence that says why none is known.
pub(super) async fn hosts(controls: &Controls) -> Result<Vec<Host>, String> {
    let Some(prometheus) = controls.prometheus.as_ref() else {
        return Err(
            "The hosts are not known, because the configuration has no `prometheus`.".into(),
        );
    };
    let all = query(prometheus.api(), EXPORTERS)
        .await
        .map_err(|why| format!("Prometheus cannot be reached ({why})."))?;
    let mut hosts: Vec<Host> = all
        .iter()
        .filter(|one| one.label("__name__") == "up")
        .map(|up| host(up, &all))
        .collect();
    hosts.sort();
    if hosts.is_empty() {
        Err("Prometheus scrapes no exporter.".into())
    } else {
        Ok(hosts)
    }
}

fn host(up: &Series, all: &[Series]) -> Host {
    let name = up.label("instance");
    let job = up.label("job");
    let values = |metric: &str, of: &str| -> Vec<String> {
        let is_meant = |one: &&Series| {
            ["__name__", "instance", "job"].map(|key| one.label(key)) == [metric, name, job]
        };
        all.iter()
            .filter(is_meant)
            .filter(|one| one.value.1 == "1")
            .map(|one| one.label(of).to_owned())
            .collect()
    };
    let (version, mut roles) = (
        values("gjallarhorn_build_info", "version").pop(),
        values("gjallarhorn_role_active", "role"),
    );
    roles.sort();
    Host {
        name: name.to_owned(),
        job: job.to_owned(),
        up: up.value.1 == "1",
        version,
        roles,
    }
}
