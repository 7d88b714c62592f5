//! `GET /v1/configuration`: which configuration the running router has. Commands compare it with
//! the file.

use std::sync::Arc;

use gjallarhorn_service::http::{Answer, Route};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::reload::Content;
use crate::pages::access::Access;

pub(crate) const PATH: &str = "/v1/configuration";

/// The body.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Running {
    /// Of the keys and values in the file. Comments and layout do not count.
    pub(crate) sha256: String,
    /// Whether it could use all files that the configuration names.
    pub(crate) complete: bool,
}

impl Running {
    pub(crate) fn of(content: &Content, complete: bool) -> Running {
        let digest = Sha256::digest(&content.text);
        Running {
            sha256: hex::encode(digest),
            complete,
        }
    }

    pub(super) fn route(&self, access: &Arc<Access>) -> Route {
        let body = serde_json::to_string(self).unwrap_or_default();
        Route::get(PATH, move |_| {
            std::future::ready(Answer::json(200, body.clone()))
        })
        .guard(access.guard())
    }
}
