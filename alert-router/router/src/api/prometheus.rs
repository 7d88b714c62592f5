//! The queries of Prometheus.

use gjallarhorn_client::Error;
use gjallarhorn_engine::Labels;
use serde::Deserialize;
use url::form_urlencoded::Serializer;

use super::Api;

/// A series in the response to an instant query.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Series {
    /// Its labels.
    pub metric: Labels,
    /// The time and the value.
    pub value: (f64, String),
}

#[derive(Deserialize)]
struct Response {
    data: Data,
}

#[derive(Deserialize)]
struct Data {
    result: Vec<Series>,
}

/// The series of an instant query.
///
/// # Errors
/// Why there are none, in a few words.
pub async fn query(server: &Api, query: &str) -> Result<Vec<Series>, String> {
    let word = |error: Error| error.kind.word().replace('_', " ");
    let query = Serializer::new(String::new()).append_pair("query", query).finish();
    let response = server.get(&format!("/api/v1/query?{query}")).await.map_err(word)?;
    match response.status {
        200 => {}
        status @ (401 | 403) => return Err(format!("status {status}, see prometheus_access")),
        status => return Err(format!("status {status}")),
    }
    let response: Response = serde_json::from_slice(&response.body).map_err(|_| "not its API".to_owned())?;
    Ok(response.data.result)
}
