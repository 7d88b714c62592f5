//! What the service serves, and to whom.

use std::net::SocketAddr;
use std::sync::Arc;

use gjallarhorn_role_backup::runs::OUTPUT_BYTES;
use gjallarhorn_role_quorum::{MEMBERS_PATH, REPORT_PATH, SAFE_TO_STOP_PATH};
use gjallarhorn_service::http::{About, Answer, Head, Method, Site};

use crate::clients::is_this_host;
use crate::manager::RoleManager;
use crate::registry::ROLES;
use crate::status;

const ABOUT: About = About {
    name: "gjallarhorn-exporter",
    version: env!("CARGO_PKG_VERSION"),
    about: "Metrics about the disks, pools and sensors of this machine, for Prometheus.",
};

/// The backup role checks the key that follows it.
const PING_PATH: &str = "/ping";

/// What other machines get without a password, besides pings. None of it names a file or changes
/// the program. An approval of `safe-to-stop` only makes the next answer more careful.
const PUBLIC: [&str; 7] = [
    "/",
    "/metrics",
    "/-/healthy",
    "/-/ready",
    REPORT_PATH,
    MEMBERS_PATH,
    SAFE_TO_STOP_PATH,
];

/// All routes except the reload. `own` are the addresses on which the service listens.
pub(crate) fn site(manager: &RoleManager, own: Vec<SocketAddr>) -> Site {
    let roles = manager.roles();
    let mut site = Site::new(ABOUT)
        .metrics(roles.scrape())
        .ready(roles.readiness())
        .route(Arc::clone(&manager.explanations).route())
        .route(status::route(
            Arc::clone(&manager.in_force),
            Arc::clone(&manager.explanations),
        ));
    for kind in ROLES {
        site = site.link(
            &format!("/explain/{}", kind.name),
            "Current state, sources and alerts of the role",
        );
    }

    // The role checks itself that these requests come from a member of its cluster, which has no
    // user here.
    site = site.route(roles.answers(MEMBERS_PATH).guard(|_| Ok(())));
    let pings = roles
        .answers(PING_PATH)
        .and_below()
        .end_of_body(OUTPUT_BYTES);
    for method in [Method::GET, Method::POST] {
        site = site
            .route(roles.answers(REPORT_PATH).for_method(method.clone()))
            .route(roles.answers(SAFE_TO_STOP_PATH).for_method(method.clone()))
            .route(pings.clone().for_method(method));
    }

    let clients = manager.clients.clone();
    let listening = own.clone();
    site.guard(move |head| clients.admit(head, &listening))
        .guard_without_users(move |head| admit_without_password(head, &own))
}

fn admit_without_password(head: &Head, own: &[SocketAddr]) -> Result<(), Answer> {
    let path = head.path();
    let is_ping = path
        .strip_prefix(PING_PATH)
        .is_some_and(|rest| rest.starts_with('/'));
    if is_this_host(head, own) || is_ping || PUBLIC.contains(&path) {
        return Ok(());
    }

    Err(Answer::text(
        403,
        "other machines get /metrics. For this page, ask localhost on the exporter's host, or give web.yaml a user\n",
    ))
}
