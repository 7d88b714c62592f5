//! The text of `explain node`.

use crate::config::Config;
use crate::role::tests::{at, on};
use crate::tests::{Machine, recorded};
use gjallarhorn_service::role::Role as _;

fn words(machine: &str) -> String {
    let stage = on(&recorded(machine), &Config::default());
    stage.rounds(at(0));
    stage.page(at(0));
    stage.role.explain(at(5))
}

#[test]
fn the_cause_of_swap_is_named_with_the_steps_that_stop_it() {
    for (machine, by, ends) in [
        (
            "pios-bookworm",
            "/var/swap (file, 99 MiB, 0 % used), brought back by dphys-swapfile",
            "follow \"dphys_swapfile\" in the runbook",
        ),
        (
            "pios-trixie",
            "/dev/zram0 (zram, 236 MiB, 3 % used), brought back by rpi-swap",
            "follow \"rpi_swap\" in the runbook",
        ),
        (
            "ubuntu",
            "/swap.img (file, 8191 MiB, 4 % used), brought back by fstab",
            "follow \"fstab\" in the runbook",
        ),
    ] {
        let text = words(machine);
        assert!(text.contains(by) && text.contains(ends), "{text}");
    }
}

#[test]
fn a_machine_without_swap_lists_what_was_checked() {
    let text = words("microk8s-clean");
    assert!(text.contains("now         off, read 5 s ago"), "{text}");
    assert!(
        text.contains("swap stays off: none of dphys-swapfile, rpi-swap,"),
        "{text}"
    );
    assert!(
        text.contains("odin (the kubelet uses the hostname in lowercase)"),
        "{text}"
    );
    assert!(text.contains("failing     none"), "{text}");
}

#[test]
fn different_names_are_shown_together() {
    let text = words("names-disagree");
    for part in [
        "Odrerir (the kernel's)",
        "odrerir (/etc/hostname)",
        "odrerir (from /var/snap",
        "`O` is upper case",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert!(
        text.contains("failing     hostname_file, hostname_node, hostname_valid"),
        "{text}"
    );
}

#[test]
fn unread_values_are_unknown() {
    let machine = Machine::with(&[]);
    let stage = on(machine.path(), &Config::default());
    let text = stage.role.explain(at(0));
    assert!(
        text.contains("unknown: the file cannot be read") && text.contains("not checked yet"),
        "{text}"
    );
    assert!(text.contains("passing     none"), "{text}");
}

#[test]
fn sizes_and_percentages_are_rounded() {
    let sizes = [
        (4096, "4 KiB"),
        (248_299_520, "236 MiB"),
        (8_589_930_496, "8191 MiB"),
        (25_276_502_016, "23 GiB"),
    ];
    assert!(
        sizes
            .into_iter()
            .all(|(count, text)| super::bytes(count) == text)
    );
    assert_eq!(
        (
            super::percent(0, 9),
            super::percent(1, 1000),
            super::percent(5, 0),
            super::percent(u64::MAX, u64::MAX)
        ),
        (0, 1, 0, 100)
    );
}
