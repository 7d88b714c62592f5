//! `GET /v1/status`: what is open, whether alerts are known to arrive, and how the house is. The
//! command `status` prints it.

use std::collections::BTreeMap;
use std::iter::once;
use std::sync::Arc;

use gjallarhorn_daemon::api::prometheus::{Series, query};
use gjallarhorn_daemon::control::overview::{Hold, Host, Open, Overview, PATH, State};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::text::natural_order;
use gjallarhorn_engine::{FiringGroup, Severity, Timestamp};
use gjallarhorn_service::http::{Answer, Route};

use super::Status;
use super::judged::Judged;
use crate::Controls;
use crate::facts::muted::Entry;
use crate::facts::{delivery, order, problems};
use crate::verdicts::Verdict;
use crate::wall::prometheus::{NO_EXPORTER, NO_PROMETHEUS};

/// The jobs are those of the rules.
const EXPORTERS: &str = r#"{__name__=~"up|gjallarhorn_build_info|gjallarhorn_role_active",job=~".*gjallarhorn-exporter.*"}"#;

pub(crate) fn route(status: &Arc<Status>) -> Route {
    let guard = status.controls.access.guard();
    let status = status.clone();
    Route::get(PATH, move |_| answer(status.clone())).guard(guard)
}

async fn answer(status: Arc<Status>) -> Answer {
    let (overview, _) = look(&status).await;
    match serde_json::to_string_pretty(&overview) {
        Ok(body) => Answer::of(200, "application/json", status.secrets.scrub(&body) + "\n"),
        Err(error) => Answer::text(500, format!("{error}\n")),
    }
}

/// The overview, and the entries of which its lines about mutes are made.
pub(crate) async fn look(status: &Status) -> (Overview, Vec<Entry>) {
    let (mut judged, hosts) = tokio::join!(status.judged(), hosts(&status.controls));

    // The list of hosts is newer than the numbers that all screens share.
    let is_any_down = hosts.iter().flatten().any(|host| !host.up);
    if is_any_down
        && judged.overall.verdict == Verdict::Healthy
        && let Some(prometheus) = status.controls.prometheus.as_ref()
    {
        prometheus.expire().await;
        judged = status.judged().await;
    }

    let muted = judged.muted.entries.clone();
    (overview(&status.controls.shared, judged, hosts), muted)
}

fn overview(shared: &Shared, judged: Judged, hosts: Result<Vec<Host>, String>) -> Overview {
    let Judged {
        overall,
        muted,
        delivery: mut problems,
        house,
        ..
    } = judged;
    let hosts = hosts.map_err(|why| problems.push(why)).unwrap_or_default();
    let (now, watchdog_age_seconds) = (shared.clock.now(), delivery::watchdog_age_seconds(shared));
    let groups = shared.engine().firing_groups();
    let troubles = || {
        groups
            .iter()
            .filter(|group| group.severity > Severity::Info)
    };
    let sees_all =
        problems.is_empty() && watchdog_age_seconds.is_some() && hosts.iter().all(|host| host.up);
    let state = if muted.untold() > 0 || troubles().any(|group| group.unknown_since.is_none()) {
        State::Faulty
    } else if sees_all && troubles().next().is_none() {
        State::Healthy
    } else {
        State::Unknown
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
        verdict: overall.verdict,
        title: overall.title,
        reason: overall.reason,
        state,
        version,
        hosts,
        open,
        muted: muted.entries.iter().map(Entry::text).collect(),
        waiting: waiting.map(Entry::text).collect(),
        arriving: muted.arriving_lines(),
        watchdog_age_seconds,
        problems,
        target_problems: delivery::target_problems(shared),
        heartbeat_problem: delivery::heartbeat_problem(shared),
        house,
    }
}

/// As on the status page: the worst first, and each cause before its consequences. Infos come last.
pub(crate) fn in_order(mut groups: Vec<FiringGroup>, now: Timestamp) -> Vec<FiringGroup> {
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
        return Err(NO_PROMETHEUS.into());
    };
    let all = query(prometheus.api(), EXPORTERS)
        .await
        .map_err(|why| format!("Prometheus cannot be reached ({why})."))?;
    let mut hosts: Vec<Host> = all
        .iter()
        .filter(|one| one.label("__name__") == "up")
        .map(|up| host(up, &all))
        .collect();
    hosts.sort_by_cached_key(|host| (natural_order(&host.name), host.job.clone()));
    if hosts.is_empty() {
        Err(NO_EXPORTER.into())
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
