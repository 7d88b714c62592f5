//! The names of a host with MicroK8s.

use super::*;
use crate::source::names::{CERTIFICATE, KUBELET};
use crate::tests::certificate;

/// The checks `hostname_file`, `hostname_node` and `hostname_valid` of a node that has joined as
/// `pi-2`.
fn checks(hostname: &str, arguments: &str, config: &str) -> String {
    let machine = Machine::with(&[
        ("proc/sys/kernel/hostname", hostname),
        ("etc/hostname", hostname),
        (KUBELET, arguments),
        (CERTIFICATE, &certificate("system:node:pi-2")),
    ]);
    let stage = on(
        machine.path(),
        &gjallarhorn_service::config::parse("node", config).unwrap(),
    );
    stage.rounds(at(0));
    let page = stage.page(at(1));
    ["hostname_file", "hostname_node", "hostname_valid"]
        .map(|name| check(&page, name).unwrap_or("-"))
        .concat()
}

#[test]
fn a_renamed_host_is_compared_with_the_name_that_it_joined_with() {
    assert_eq!(checks("pi-2", "--fail-swap-on=false\n", "{}"), "111");
    assert_eq!(checks("kitchen", "--fail-swap-on=false\n", "{}"), "101");
    assert_eq!(
        checks("kitchen", "--fail-swap-on=false\n", "node-name: pi-2"),
        "101"
    );
}

#[test]
fn an_override_is_accepted_when_the_configuration_has_the_same_name() {
    let arguments = "--hostname-override=my-pi\n";
    assert_eq!(checks("My_Pi", arguments, "{}"), "100");
    assert_eq!(checks("My_Pi", arguments, "node-name: my-pi"), "111");
    assert_eq!(checks("My_Pi", arguments, "node-name: pi-3"), "100");
    // The certificate keeps the hostname, also where the node has another name.
    assert_eq!(checks("my-pi", arguments, "{}"), "111");
}

#[test]
fn a_certificate_that_cannot_be_read_gives_no_result() {
    let machine = Machine::with(&[
        ("etc/hostname", "pi-2"),
        (KUBELET, "\n"),
        (CERTIFICATE, "damaged"),
    ]);
    let stage = on(machine.path(), &Config::default());
    stage.rounds(at(0));
    assert_eq!(check(&stage.page(at(1)), "hostname_node"), None);
    assert!(stage.role.explain(at(1)).contains("kubelet.crt: malformed"));
}
