//! The URL of a server in a configuration file.

use schemars::JsonSchema;
use serde::{Deserialize, Deserializer};
use url::Url;

use super::mistake::KEY;
use crate::address::host_and_port;

/// A URL with `http://` or `https://`, or `HOST:PORT`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct BaseUrl(pub String);

impl TryFrom<String> for BaseUrl {
    type Error = String;

    fn try_from(written: String) -> Result<BaseUrl, String> {
        let text = written.trim();
        let url = match (
            text.split_once("://"),
            text.split('/').next().and_then(host_and_port),
        ) {
            (Some((scheme, rest)), _) => format!("{}://{rest}", scheme.to_lowercase()),
            (None, Some((_, Some(443)))) => format!("https://{text}"),
            (None, Some((_, Some(_)))) => format!("http://{text}"),
            (None, Some((host, None))) if !host.is_empty() && host.parse::<u16>().is_err() => {
                return Err(format!(
                    "`{host}` has neither a scheme nor a port; write `{KEY}: https://{host}` or `{KEY}: http://{host}:PORT`"
                ));
            }
            (None, _) => String::new(),
        };
        let is_web = |url: Url| ["http", "https"].contains(&url.scheme());
        if url.contains(char::is_whitespace) || !Url::parse(&url).is_ok_and(is_web) {
            return Err("expected a URL such as `http://HOST:PORT`".to_owned());
        }
        Ok(BaseUrl(url))
    }
}

impl BaseUrl {
    /// For `deserialize_with`: the text of a URL.
    ///
    /// # Errors
    /// It is no URL.
    pub fn one<'de, D: Deserializer<'de>>(input: D) -> Result<String, D::Error> {
        BaseUrl::deserialize(input).map(|url| url.0)
    }

    /// The same for one that may be missing or empty.
    ///
    /// # Errors
    /// It is no URL.
    pub fn optional<'de, D: Deserializer<'de>>(input: D) -> Result<Option<String>, D::Error> {
        let text = Option::<String>::deserialize(input)?.filter(|text| !text.is_empty());
        text.map(|text| {
            BaseUrl::try_from(text)
                .map(|url| url.0)
                .map_err(serde::de::Error::custom)
        })
        .transpose()
    }

    /// The same for a list.
    ///
    /// # Errors
    /// One is no URL.
    pub fn list<'de, D: Deserializer<'de>>(input: D) -> Result<Vec<String>, D::Error> {
        Ok(Vec::<BaseUrl>::deserialize(input)?
            .into_iter()
            .map(|url| url.0)
            .collect())
    }
}
