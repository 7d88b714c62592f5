//! `GET /v1/partner?known=VERSION`: what this router has sent.

use std::sync::Arc;

use gjallarhorn_engine::PartnerReport;
use gjallarhorn_service::http::{Answer, Route};
use serde::{Deserialize, Serialize};

use crate::endpoint::auth::Authentication;
use crate::shared::Shared;

/// The path.
pub const PATH: &str = "/v1/partner";

/// The body of the response.
#[derive(Debug, Serialize, Deserialize)]
pub struct Body {
    /// Changes with every event and every start. With the `known` version, the report is without
    /// the groups.
    pub version: String,
    /// Whether this router sees its own partner; `None` before it has asked.
    pub sees_partner: Option<bool>,
    /// The report.
    pub report: PartnerReport,
}

/// The HTTP route. The credentials are those of webhooks.
#[must_use]
pub fn route(shared: &Arc<Shared>, authentication: &Authentication) -> Route {
    let (shared, authentication, started) =
        (shared.clone(), authentication.clone(), shared.clock.now().0);
    Route::get(PATH, move |request| {
        let version = format!("{started}-{}", shared.changes());
        let is_new = request.head.query("known") != Some(&version);
        let sees_partner = shared.partner().is_up();
        let report = shared.engine().report(shared.clock.now(), is_new);
        let body = serde_json::to_vec(&Body {
            version,
            sees_partner,
            report,
        })
        .unwrap_or_default();
        std::future::ready(Answer::json(200, body))
    })
    .guard(move |head| authentication.require(head))
}
