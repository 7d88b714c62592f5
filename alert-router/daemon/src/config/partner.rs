//! The section `partner`.

use gjallarhorn_client::{Method, Request};
use gjallarhorn_service::config::{BaseUrl, Span};
use schemars::JsonSchema;
use serde::Deserialize;
use url::Url;

use super::access::Access;
use crate::names::{host_of, is_host, is_this_machine};

/// A second router on another machine.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Partner {
    /// Its address, such as `http://pi-2:19193`.
    #[serde(deserialize_with = "BaseUrl::one")]
    pub url: String,
    /// The role of this router, not that of the other one.
    pub role: PartnerRole,
    /// Its host in messages and for a maintenance. By default that of the URL.
    #[serde(default)]
    pub name: Option<String>,
    /// Take over when it has not answered for this time. The alert waits for a reboot of four
    /// minutes, unless this is below 30s.
    #[serde(default = "down_after")]
    pub down_after: Span<5, 3600>,
    /// Its password or token, if that differs from this router's, and its certificate.
    #[serde(default)]
    pub access: Access,
}

/// What a router does beside its partner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum PartnerRole {
    /// It sends the notifications.
    Primary,
    /// It sends those that the primary does not.
    Standby,
    /// It only reports that the other router does not answer.
    Witness,
}

fn down_after() -> Span<5, 3600> {
    Span::seconds(30)
}

impl Partner {
    /// The partner at `url` of a router with this role.
    #[must_use]
    pub fn new(url: impl Into<String>, role: PartnerRole) -> Partner {
        Partner {
            url: url.into(),
            role,
            name: None,
            down_after: down_after(),
            access: Access::default(),
        }
    }

    /// What the engine needs to know.
    #[must_use]
    pub fn policy(&self) -> gjallarhorn_engine::Partner {
        let role = match self.role {
            PartnerRole::Primary => gjallarhorn_engine::PartnerRole::Primary,
            PartnerRole::Standby => gjallarhorn_engine::PartnerRole::Standby,
            PartnerRole::Witness => gjallarhorn_engine::PartnerRole::Witness,
        };
        gjallarhorn_engine::Partner {
            name: self.name.clone().or(host_of(&self.url)).unwrap_or_default(),
            role,
        }
    }

    /// Its mistakes, for a router that listens on these addresses. The URL is not repeated, because
    /// it may contain a password.
    pub(super) fn errors(&self, listen: &[String]) -> Vec<String> {
        let url = Url::parse(&self.url)
            .ok()
            .filter(|_| Request::new(Method::GET, &self.url).is_ok());
        let port = url
            .as_ref()
            .and_then(Url::port_or_known_default)
            .map(|port| port.to_string());
        let own = || listen.iter().filter_map(|address| address.rsplit_once(':'));
        let is_local = host_of(&self.url).is_some_and(|host| is_this_machine(&host));
        let mistakes = [
            (
                url.as_ref()
                    .is_none_or(|url| url.query().is_some() || url.path().contains("/v1/")),
                "partner.url: expected the address of a router, such as http://pi-2:19193; a password belongs in `partner.access`",
            ),
            (
                is_local && own().any(|(_, own)| Some(own) == port.as_deref()),
                "partner.url: this is the address of this router. Write the address of the other router",
            ),
            (
                url.is_some()
                    && !is_local
                    && self.role != PartnerRole::Witness
                    && own().all(|(host, _)| is_this_machine(host)),
                "listen: the partner cannot reach this router on a loopback address. Write `listen: [\":19193\"]`",
            ),
            (
                self.name.as_ref().is_some_and(|name| !is_host(name)),
                "partner.name: expected the name of a host, such as pi-2",
            ),
            (
                self.access.secret_files().count() > 1,
                "partner.access: a request has either basic_auth or bearer_token_file: both are set",
            ),
        ];
        mistakes
            .into_iter()
            .filter(|(is_wrong, _)| *is_wrong)
            .map(|(_, text)| text.to_owned())
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_that_cannot_work_is_refused() {
        let errors = |url: &str, role, listen: &str| {
            Partner::new(url, role)
                .errors(&[listen.to_owned()])
                .join("\n")
        };
        assert_eq!(
            errors("http://pi-2:19193", PartnerRole::Standby, ":19193"),
            ""
        );
        assert_eq!(
            errors("http://pi-2:19193", PartnerRole::Witness, "127.0.0.1:19193"),
            ""
        );
        assert!(
            errors("http://pi-2:19193", PartnerRole::Primary, "127.0.0.1:19193")
                .starts_with("listen: ")
        );
        assert!(
            errors("http://localhost:19193", PartnerRole::Witness, ":19193")
                .contains("of this router")
        );
        for url in [
            "",
            "pi-2",
            "pi-2:19193",
            "http://pi-2:19193/v1/alertmanager",
            "http://me:secret@pi-2:19193",
        ] {
            let text = errors(url, PartnerRole::Primary, ":19193");
            assert!(
                text.starts_with("partner.url: expected") && !text.contains("secret"),
                "{url}: {text}"
            );
        }
    }
}
