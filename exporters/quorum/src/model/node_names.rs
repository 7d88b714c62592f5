//! The names of the nodes. dqlite knows addresses; people know host names.

use std::collections::BTreeMap;

use crate::parse::wire::Member;

/// Host names by `host:port` or by host. A node without a name is called by the host part of its
/// address.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeNames(BTreeMap<String, String>);

impl NodeNames {
    /// Sets the name of the member at `address`, or of every address of a host if there is no port
    /// in it. An empty name is ignored.
    pub(crate) fn set(&mut self, address: &str, name: &str) {
        if !name.is_empty() {
            self.0.insert(address.to_owned(), name.to_owned());
        }
    }

    /// Every address or host with its name.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0
            .iter()
            .map(|(address, name)| (address.as_str(), name.as_str()))
    }

    /// Whether the node at an address has a name.
    #[must_use]
    pub(crate) fn has_name(&self, address: &str) -> bool {
        self.0.contains_key(address) || self.0.contains_key(host(address))
    }

    /// The name of the node at an address.
    #[must_use]
    pub(crate) fn name_of<'a>(&'a self, address: &'a str) -> &'a str {
        let host = host(address);
        self.0
            .get(address)
            .or_else(|| self.0.get(host))
            .map_or(host, String::as_str)
    }

    /// The address or host of a name; upper and lower case are the same.
    #[must_use]
    pub(crate) fn address_of(&self, name: &str) -> Option<&str> {
        let mut named = self
            .0
            .iter()
            .filter(|(_, known)| known.eq_ignore_ascii_case(name));
        named.next().map(|(address, _)| address.as_str())
    }

    /// Whether `text` is the id, address, host or name of this member, with or without its domain;
    /// upper and lower case are the same.
    #[must_use]
    pub(crate) fn matches(&self, text: &str, member: &Member) -> bool {
        let name = self.name_of(&member.address);
        let short = if self.has_name(&member.address) {
            gjallarhorn_text::host::short(name)
        } else {
            name
        };
        let names = [member.address.as_str(), host(&member.address), name, short];
        // etcd's tools write an id in hexadecimal digits. A short one is more likely a name or a
        // decimal id.
        let is_id = member.id.to_string() == text
            || (text.len() > 12 && format!("{:x}", member.id) == text);
        names.iter().any(|name| name.eq_ignore_ascii_case(text)) || (member.id != 0 && is_id)
    }
}

/// The host part of `host:port`; an IPv6 address loses its brackets.
#[must_use]
pub(crate) fn host(address: &str) -> &str {
    gjallarhorn_text::host::bare(address)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::wire::Role;

    #[test]
    fn a_node_is_found_by_id_address_host_and_name() {
        let mut names = NodeNames::default();
        names.set("10.0.0.2", "pi-2");
        let member = Member {
            id: 7,
            address: "10.0.0.2:19001".into(),
            role: Role::Voter,
        };
        for text in ["7", "10.0.0.2", "10.0.0.2:19001", "pi-2", "PI-2"] {
            assert!(names.matches(text, &member), "{text}");
        }
        for text in ["", "8", "10.0.0", "pi"] {
            assert!(!names.matches(text, &member), "{text}");
        }
        let mut long = NodeNames::default();
        assert!(!long.matches("10", &member));
        long.set("10.0.0.2:19001", "pi-2.lan");
        assert!(long.matches("pi-2", &member) && long.matches("pi-2.lan", &member));
        assert_eq!(
            (names.address_of("PI-2"), names.address_of("pi-3")),
            (Some("10.0.0.2"), None)
        );
        assert_eq!(
            (
                names.name_of("10.0.0.2:19001"),
                names.name_of("[fe80::1]:19001")
            ),
            ("pi-2", "fe80::1")
        );
    }

    /// A node whose join was interrupted has the id 0 in `cluster.yaml`.
    #[test]
    fn the_id_0_matches_no_member() {
        let member = Member {
            id: 0,
            address: "a:1".into(),
            role: Role::Spare,
        };
        assert!(!NodeNames::default().matches("0", &member));
    }
}
