//! Asks the partner.

use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use gjallarhorn_client::{Response, Settings};
use gjallarhorn_engine::PartnerRole;
use serde::de::DeserializeOwned;

use super::endpoint::{Body, PATH};
use crate::api::Api;
use crate::config::{Config, Partner};
use crate::secrets::Credentials;

/// How long an answer may take.
const DEADLINE: Duration = Duration::from_secs(5);
/// The largest answer. With 10,000 alerts it has about half a megabyte.
const LIMIT_BYTES: usize = 16 << 20;
/// The longest version.
const MAX_VERSION: usize = 64;

/// The partner's API.
#[derive(Debug)]
pub struct PartnerClient {
    api: Api,
    /// The role of this router.
    role: PartnerRole,
}

impl PartnerClient {
    /// Unless `partner` has credentials of its own, those of this router's webhooks are sent. A
    /// witness needs none.
    ///
    /// # Errors
    /// The URL or the certificate is invalid.
    pub fn from_config(
        partner: &Partner,
        config: &Config,
        credentials: &Credentials,
    ) -> Result<PartnerClient> {
        let (mut access, role) = (partner.access.clone(), partner.policy().role);
        if access.bearer_token_file.is_none()
            && access.basic_auth.is_none()
            && role != PartnerRole::Witness
        {
            access.bearer_token_file = config.endpoint.bearer_token_files.first().cloned();
            access.basic_auth.clone_from(&config.endpoint.basic_auth);
        }
        let limits = Settings {
            deadline: DEADLINE,
            body_limit: LIMIT_BYTES,
            ..Settings::default()
        };
        Ok(PartnerClient {
            api: Api::new(&partner.url, &access, credentials, limits).context("partner")?,
            role,
        })
    }

    /// Its report, without the groups if `known` is still its version. A witness gets none.
    ///
    /// # Errors
    /// It does not answer, or not as the partner of this router.
    pub async fn ask(&self, known: &str) -> Result<Option<Body>> {
        let Some(wanted) = self.role.counterpart() else {
            return self.page("/-/healthy").await.map(|_| None);
        };
        let body: Body = self.get(&format!("{PATH}?known={known}")).await?;
        let is_version = |text: &str| {
            text.bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        };
        match body.report.role {
            _ if body.version.len() > MAX_VERSION || !is_version(&body.version) => {
                bail!("its answer cannot be read")
            }
            Some(role) if role == wanted => Ok(Some(body)),
            Some(role) => bail!(
                "its `partner.role` is {}, and must be {}",
                role.as_str(),
                wanted.as_str()
            ),
            None => bail!("its configuration has no `partner`"),
        }
    }

    /// Reads JSON from a path.
    ///
    /// # Errors
    /// It does not answer, or not as a router.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        serde_json::from_slice(&self.page(path).await?.body)
            .ok()
            .context("its answer is not that of a router")
    }

    async fn page(&self, path: &str) -> Result<Response> {
        let response = self.api.get(path).await?;
        match response.status {
            200 => Ok(response),
            401 | 403 => bail!(
                "it refuses the token. Give both routers the same token, or set `partner.access`"
            ),
            404 => bail!("it is not a router, or its release does not support a partner"),
            status => bail!("it answers with status {status}"),
        }
    }
}
