//! The second router, if there is one.

use serde::{Deserialize, Serialize};

use super::{InhibitRule, Matcher};
use crate::traits::AlertKind;

/// The name of the alert about a partner that does not answer.
pub(crate) const PARTNER_DOWN: &str = "PartnerDown";

/// The other router.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partner {
    /// Its host, as messages and a maintenance call it.
    pub name: String,
    /// The role of this router.
    pub role: PartnerRole,
}

/// What a router does beside its partner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PartnerRole {
    /// It sends at once what the partner has not sent.
    Primary,
    /// It sends what the partner has not sent in time.
    Standby,
    /// It only reports that the partner does not answer.
    Witness,
}

impl PartnerRole {
    /// The word in the configuration.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Primary => "primary",
            Self::Standby => "standby",
            Self::Witness => "witness",
        }
    }

    /// The role that the partner must have; `None` if it does not matter.
    pub const fn counterpart(self) -> Option<Self> {
        match self {
            Self::Primary => Some(Self::Standby),
            Self::Standby => Some(Self::Primary),
            Self::Witness => None,
        }
    }
}

impl Partner {
    /// The rule by which its failure is one message. Add it to the policy.
    pub fn inhibit_rule(&self) -> InhibitRule {
        let matchers = |text: String| Matcher::parse(&text).into_iter().collect();
        let about = AlertKind::AboutPartner.pattern();
        InhibitRule {
            source_matchers: matchers(format!("alertname=\"{PARTNER_DOWN}\"")),
            target_matchers: matchers(format!("alertname=~\"{about}\"")),
            equal: Vec::new(),
        }
    }
}
