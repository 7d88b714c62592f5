//! The API of all Alertmanagers that send to this router.

use anyhow::{Context as _, Result, anyhow, bail};
use gjallarhorn_client::{Client, Method, Request, Response, Settings};
use gjallarhorn_engine::{Labels, Timestamp};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::serve::compare::{Answer, Group, Silence};

/// The largest answer.
const LIMIT_BYTES: usize = 16 << 20;

/// The Alertmanagers of the configuration.
#[derive(Clone, Debug)]
pub struct Alertmanagers {
    client: Client,
    urls: Vec<String>,
}

/// The id of a new silence.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Created {
    #[serde(rename = "silenceID")]
    id: String,
}

impl Alertmanagers {
    /// The Alertmanagers at these URLs; `None` if there is none.
    ///
    /// # Errors
    /// No client can be made.
    pub fn new(urls: &[String]) -> Result<Option<Alertmanagers>> {
        if urls.is_empty() {
            return Ok(None);
        }
        // Most servers in a home network have no TLS. No secret is sent to them.
        let settings = Settings { plain_anywhere: true, body_limit: LIMIT_BYTES, ..Settings::default() };
        let urls = urls.iter().map(|url| url.trim_end_matches('/').to_owned()).collect();
        Ok(Some(Alertmanagers { client: Client::new(settings)?, urls }))
    }

    /// The alerts of all Alertmanagers.
    ///
    /// # Errors
    /// One does not answer. Each may have alerts that the others lack.
    pub async fn ask(&self) -> Result<Answer> {
        let mut all = Answer::default();
        for url in &self.urls {
            all.groups.extend(self.get::<Vec<Group>>(&format!("{url}/api/v2/alerts/groups")).await?);
        }
        if all.has_silenced() {
            for url in &self.urls {
                all.silences.extend(self.get::<Vec<Silence>>(&format!("{url}/api/v2/silences")).await?);
            }
        }
        Ok(all)
    }

    /// The alerts of those Alertmanagers that answer.
    ///
    /// # Errors
    /// None does.
    pub(crate) async fn ask_any(&self) -> Result<Answer> {
        let (mut all, mut failure) = (None::<Answer>, anyhow!("there is no Alertmanager"));
        for url in &self.urls {
            match self.get::<Vec<Group>>(&format!("{url}/api/v2/alerts/groups")).await {
                Ok(groups) => all.get_or_insert_default().groups.extend(groups),
                Err(error) => failure = error,
            }
        }
        all.ok_or(failure)
    }

    /// Silences all alerts that have these labels until then, and returns the id of the silence. One Alertmanager is enough, because it tells the
    /// others.
    ///
    /// # Errors
    /// None accepts the silence.
    pub async fn silence(&self, labels: &Labels, until: Timestamp) -> Result<String> {
        let matcher = |(name, value)| json!({"name": name, "value": value, "isRegex": false, "isEqual": true});
        let silence = json!({
            "matchers": labels.iter().map(matcher).collect::<Vec<Value>>(),
            "startsAt": jiff::Timestamp::now().to_string(),
            "endsAt": jiff::Timestamp::from_millisecond(until.0)?.to_string(),
            "createdBy": "gjallarhorn-router",
            "comment": "made with the link in a message",
        });
        let mut failure = None;
        for url in &self.urls {
            let request = Request::new(Method::POST, &format!("{url}/api/v2/silences"))?;
            let request = request.header("content-type", "application/json")?.body(silence.to_string());
            match self.send(request).await {
                Ok(response) => return Ok(serde_json::from_slice::<Created>(&response.body)?.id),
                Err(error) => failure = Some(error),
            }
        }
        Err(failure.context("there is no Alertmanager")?)
    }

    async fn get<T: DeserializeOwned>(&self, url: &str) -> Result<T> {
        let response = self.send(Request::new(Method::GET, url)?).await?;
        serde_json::from_slice(&response.body).with_context(|| format!("read the answer of {url}"))
    }

    async fn send(&self, request: Request) -> Result<Response> {
        let response = self.client.send(request).await?;
        if response.status != 200 {
            bail!("Alertmanager answered with status {}", response.status);
        }
        Ok(response)
    }
}
