//! The queries of Prometheus.

use std::time::Duration;

use gjallarhorn_client::{Error, Settings};
use gjallarhorn_engine::Labels;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use url::form_urlencoded::Serializer;

use super::Api;
use super::prometheus_pages::{Answer, Found};
use crate::config::Config;
use crate::secrets::Credentials;

/// How long a query may take. A page waits for it.
const DEADLINE: Duration = Duration::from_secs(4);
/// The largest response: some thousand alerts.
const LIMIT_BYTES: usize = 2 << 20;
/// The most series in it, and in all responses for one page. Each takes 1 KiB, however short it is.
pub const MOST_SERIES: usize = 10_000;

/// The Prometheus of a configuration, if it names one.
///
/// # Errors
/// The URL or the certificate is invalid.
pub fn connect(
    config: &Config,
    credentials: &Credentials,
) -> Result<Option<Api>, gjallarhorn_client::Error> {
    let Some(url) = &config.prometheus else {
        return Ok(None);
    };
    let limits = Settings {
        body_limit: LIMIT_BYTES,
        deadline: DEADLINE,
        ..Settings::default()
    };
    Api::new(url, &config.prometheus_access, credentials, limits).map(Some)
}

/// A series in the response to an instant query.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Series {
    /// Its labels.
    pub metric: Labels,
    /// The time and the value.
    pub value: (f64, String),
}

impl Series {
    /// The value of a label. As in Prometheus, a missing one is empty.
    pub fn label(&self, name: &str) -> &str {
        self.metric.get(name).map_or("", String::as_str)
    }
}

/// A series in the response to a range query.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Range {
    /// Its labels.
    pub metric: Labels,
    /// The times and values. A step without data is left out.
    pub values: Vec<(f64, String)>,
}

impl Range {
    /// The value at `start` and after each of `steps` steps of `step` seconds; `None` where there
    /// is no finite one.
    #[must_use]
    pub fn at_steps(&self, start: i64, step: i64, steps: i64) -> Vec<Option<f64>> {
        let mut values = vec![None; usize::try_from(steps + 1).unwrap_or(0)];
        for (time, value) in &self.values {
            let at = ((time - start as f64) / step as f64).round();
            if let Some(place) = values.get_mut(at as usize).filter(|_| at >= 0.0) {
                *place = value.parse().ok().filter(|value: &f64| value.is_finite());
            }
        }
        values
    }
}

/// The series of an instant query.
///
/// # Errors
/// Why there are none, in a few words.
pub async fn query(server: &Api, query: &str) -> Result<Vec<Series>, String> {
    ask(server, &query_path(query)).await
}

/// The series of a query at `start` and after each of `steps` steps of `step` seconds.
///
/// # Errors
/// Why there are none, in a few words.
pub async fn range(
    server: &Api,
    query: &str,
    start: i64,
    step: i64,
    steps: i64,
) -> Result<Vec<Range>, String> {
    let [start, end, step] = [start, start + step * steps, step].map(|seconds| seconds.to_string());
    let keys = [
        ("query", query),
        ("start", &start),
        ("end", &end),
        ("step", &step),
    ];
    ask(server, &path("query_range", &keys)).await
}

/// The path of an instant query.
pub fn query_path(query: &str) -> String {
    path("query", &[("query", query)])
}

fn path(page: &str, keys: &[(&str, &str)]) -> String {
    let mut query = Serializer::new(String::new()).extend_pairs(keys).finish();
    // A URL may have these signs as they are, and a proxy refuses one that is too long.
    for (encoded, sign) in [("%28", "("), ("%29", ")")] {
        query = query.replace(encoded, sign);
    }
    format!("/api/v1/{page}?{query}")
}

async fn ask<T: DeserializeOwned>(server: &Api, path: &str) -> Result<Vec<T>, String> {
    let word = |error: Error| error.kind.word().replace('_', " ");
    let response = server.get(path).await.map_err(word)?;
    match response.status {
        200 => {}
        status @ (401 | 403) => return Err(format!("status {status}, see prometheus_access")),
        status => return Err(format!("status {status}")),
    }
    if read::<IgnoredAny>(&response.body)?.len() > MOST_SERIES {
        return Err("too many series".to_owned());
    }
    read(&response.body)
}

/// The series in the body of a response.
///
/// # Errors
/// It is not such a body.
pub fn read<T: DeserializeOwned>(body: &[u8]) -> Result<Vec<T>, String> {
    let response: Answer<Found<T>> =
        serde_json::from_slice(body).map_err(|_| "not its API".to_owned())?;
    Ok(response.data.result)
}
