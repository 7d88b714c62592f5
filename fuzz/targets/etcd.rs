//! The responses of a member of etcd, and the addresses that follow from its member list.

#![no_main]

use std::collections::BTreeSet;

use gjallarhorn_role_quorum::etcd_members;
use gjallarhorn_role_quorum::parse::etcd::{Endpoint, members, status};

libfuzzer_sys::fuzz_target!(|message: &[u8]| {
    let Ok(length) = u32::try_from(message.len()) else {
        return;
    };
    let body = [&[0], &length.to_be_bytes()[..], message].concat();
    let _ = status(message);
    if let Ok(status) = status(&body) {
        assert!(
            status.id != 0 && status.leader != Some(0),
            "no member has the id 0"
        );
    }
    let members = etcd_members(&members(&body).unwrap_or_default());
    let endpoints = || {
        members
            .iter()
            .map(|member| &member.endpoint)
            .filter(|endpoint| endpoint.port != 0)
    };
    let addresses: BTreeSet<String> = endpoints().map(Endpoint::address).collect();
    assert_eq!(
        addresses.len(),
        endpoints().count(),
        "no two members have the same address"
    );
    for endpoint in endpoints() {
        assert_eq!(
            Endpoint::parse(&endpoint.to_string()).as_ref(),
            Some(endpoint),
            "the state file can be read again"
        );
    }
});
