//! `GET /v1/status`: which configuration the running service has, and what its roles cannot read.
//! `check`, `explain` and `setup` ask for it, because the file and root's rights prove neither.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use gjallarhorn_service::http::{Answer, Route};
use gjallarhorn_service::role::Unread;
use gjallarhorn_service::{Timestamp, lock};
use serde::{Deserialize, Serialize};

use crate::explanations::Explanations;

pub(crate) const PATH: &str = "/v1/status";
/// So many errors of a role are listed.
const MOST_ERRORS: usize = 10;

/// The body.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Status {
    pub(crate) configuration: InForce,
    /// Has each running role.
    pub(crate) unread: BTreeMap<String, Vec<Unread>>,
}

/// The configuration with which the service runs.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct InForce {
    pub(crate) file: PathBuf,
    /// Of its text.
    pub(crate) hash: u64,
    /// That of the text that it last tried; `None` if it could not read the file.
    pub(crate) tried: Option<u64>,
    /// Why the service did not accept the file when it last tried.
    pub(crate) refusal: Option<String>,
}

pub(crate) fn route(in_force: Arc<Mutex<InForce>>, running: Arc<Explanations>) -> Route {
    Route::get(PATH, move |_| {
        let mut status = Status {
            configuration: lock(&in_force).clone(),
            ..Status::default()
        };
        for role in running.roles() {
            let mut unread = role.unread(Timestamp::now());
            // Several sources may fail at the same file.
            unread.sort();
            unread.dedup();
            shorten(&mut unread, role.name());
            status.unread.insert(role.name().to_owned(), unread);
        }
        let body = serde_json::to_string(&status).unwrap_or_default();
        std::future::ready(Answer::json(200, body))
    })
}

/// Puts their number in the place of the errors that are too many.
fn shorten(unread: &mut Vec<Unread>, role: &str) {
    let rest = unread.split_off(unread.len().min(MOST_ERRORS));
    if !rest.is_empty() {
        unread.push(Unread {
            error: format!(
                "and {} more, see `gjallarhorn-exporter explain {role}`",
                rest.len()
            ),
            is_denied: rest.iter().any(|one| one.is_denied),
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_that_are_not_listed_are_counted() {
        for (count, listed, last) in [(10, 10, "9"), (13, 11, "and 3 more, ")] {
            let mut unread = Vec::from_iter((0..count).map(|n| Unread::denied(n.to_string())));
            shorten(&mut unread, "backup");
            assert_eq!(unread.len(), listed);
            assert!(unread[listed - 1].error.starts_with(last) && unread[listed - 1].is_denied);
        }
    }
}
