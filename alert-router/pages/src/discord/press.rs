//! What a button or an entry of a menu stands for. Discord keeps that as a text of at most 100
//! characters, so a button works after a restart, and on the partner.

use std::fmt;

use gjallarhorn_daemon::discord_commands::{Button, Choice};
use gjallarhorn_engine::{FiringGroup, GroupId};

use crate::alert::find::Address;

/// Stands for a part that is not known.
const NONE: &str = "-";

/// An episode, and the id of the alert whose texts are shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Place {
    pub(super) address: Address,
    pub(super) alert: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Press {
    House,
    Show(Place),
    /// The name of a runbook, and the index of its page.
    Read(Place, String, usize),
    /// The value of a button of the alert's page, and the digest of the alerts that were shown.
    Act(Place, String, String),
    /// Ends the maintenance of this name.
    End(String),
}

impl Place {
    pub(super) fn new(group: GroupId, episode: u64, seq: Option<i64>) -> Place {
        let address = Address {
            group,
            episode,
            seq,
        };
        Place {
            address,
            alert: None,
        }
    }

    pub(super) fn of(group: &FiringGroup) -> Place {
        Place::new(group.id.clone(), group.episode, None)
    }
}

impl Press {
    pub(super) fn parse(value: &str) -> Option<Press> {
        let words: Vec<&str> = value.split(' ').collect();
        let (verb, place, rest) = match words[..] {
            ["house"] => return Some(Press::House),
            ["end", host] => return Some(Press::End(host.to_owned())),
            [verb, group, episode, seq, alert, ref rest @ ..] => {
                let place = Place {
                    alert: (alert != NONE).then(|| alert.to_owned()),
                    ..Place::new(
                        GroupId(group.into()),
                        episode.parse().ok()?,
                        seq.parse().ok(),
                    )
                };
                (verb, place, rest)
            }
            _ => return None,
        };
        match (verb, rest) {
            ("show", []) => Some(Press::Show(place)),
            ("read", [name, page]) => Some(Press::Read(place, (*name).into(), page.parse().ok()?)),
            ("act", [button, seen]) => Some(Press::Act(place, (*button).into(), (*seen).into())),
            _ => None,
        }
    }

    pub(super) fn choice(&self, label: impl Into<String>) -> Choice {
        Choice {
            label: label.into(),
            value: self.to_string(),
        }
    }

    pub(super) fn button(&self, label: impl Into<String>) -> Button {
        Button::Order(self.choice(label))
    }
}

impl fmt::Display for Place {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Address {
            group,
            episode,
            seq,
        } = &self.address;
        let seq = seq.map_or(NONE.to_owned(), |seq| seq.to_string());
        let alert = self.alert.as_deref().unwrap_or(NONE);
        write!(out, "{group} {episode} {seq} {alert}")
    }
}

impl fmt::Display for Press {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::House => write!(out, "house"),
            Self::Show(place) => write!(out, "show {place}"),
            Self::Read(place, name, page) => write!(out, "read {place} {name} {page}"),
            Self::Act(place, button, seen) => write!(out, "act {place} {button} {seen}"),
            Self::End(host) => write!(out, "end {host}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_button_is_read_back_and_fits() {
        let id = "0123456789abcdef";
        let place = Place {
            alert: Some(id.into()),
            ..Place::new(GroupId(id.into()), 999_999, Some(9_999_999_999))
        };
        let names = gjallarhorn_daemon::catalogue::catalogue()
            .unwrap()
            .alerts
            .keys();
        let longest = names.max_by_key(|name| name.len()).unwrap();
        for press in [
            Press::House,
            Press::Show(Place::new(GroupId(id.into()), 1, None)),
            Press::Read(place.clone(), longest.clone(), 99),
            Press::Act(place, "unsilence".into(), id.into()),
            Press::End("rack@nas:3493".into()),
        ] {
            let value = press.to_string();
            assert!(value.len() <= 100, "{value}");
            assert_eq!(Press::parse(&value), Some(press));
        }
    }
}
