//! `GET /v1/configuration`: which configuration the running router has. Commands compare it with
//! the file.

use std::sync::Arc;

use gjallarhorn_engine::Part;
use gjallarhorn_service::http::{Answer, Route};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use crate::access::Access;
use crate::config::source::Content;

/// The path.
pub const PATH: &str = "/v1/configuration";

/// The body.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Running {
    /// Of the keys and values in the file. Comments and layout do not count.
    pub sha256: String,
    /// Whether it could use the file and all files that it names, at its start or its last reload.
    pub complete: bool,
}

impl Running {
    /// What a router answers that runs with all of this content.
    pub fn of(content: &Content) -> Running {
        let digest = Sha256::digest(&content.text);
        Running {
            sha256: hex::encode(digest),
            complete: true,
        }
    }

    pub(crate) fn route(self, access: &Arc<Access>) -> Route {
        let shared = access.shared.clone();
        Route::get(PATH, move |_| {
            // There is an event that ends the alert about a refusal only while that is open.
            let end = shared.engine().event_for_fault(Part::Configuration, None);
            let now = Running {
                complete: end.is_none(),
                ..self.clone()
            };
            let body = serde_json::to_string(&now).unwrap_or_default();
            std::future::ready(Answer::json(200, body))
        })
        .guard(access.guard())
    }
}
