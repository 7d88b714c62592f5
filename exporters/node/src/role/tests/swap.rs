//! Swap that is turned on and off.

use super::*;

const OFF: &str = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n";
const ZRAM: &str = "/dev/zram0                              partition\t242480\t\t0\t\t100\n";
const FILE: &str = "/var/swap                               file\t\t102396\t\t0\t\t-2\n";
const ACTIVATIONS: &str = "node_conformity_swap_activations_total";

fn machine() -> Machine {
    Machine::with(&[
        ("proc/swaps", OFF),
        (
            "usr/lib/systemd/system-generators/rpi-swap-generator",
            "program",
        ),
        ("etc/rpi/swap.conf", "[Main]\nMechanism=none\n"),
        ("var/lib/kubelet/cpu_manager_state", "{}"),
    ])
}

#[test]
fn swap_between_two_scrapes_is_counted_once() {
    let machine = machine();
    let stage = on(machine.path(), &Config::default());
    stage.rounds(at(0));
    assert_eq!(value(&stage.page(at(0)), ACTIVATIONS), Some("0"));
    machine.put("proc/swaps", &format!("{OFF}{ZRAM}"));
    stage.round(SWAP_WATCH, at(1)).unwrap();
    machine.put("proc/swaps", &format!("{OFF}{ZRAM}{FILE}"));
    stage.round(SWAP_WATCH, at(2)).unwrap();
    machine.put("proc/swaps", OFF);
    stage.round(SWAP_WATCH, at(3)).unwrap();
    let page = stage.page(at(15));
    assert_eq!(value(&page, ACTIVATIONS), Some("1"));
    assert_eq!(check(&page, "swap_off"), Some("1"));
    assert!(!page.contains("node_conformity_swap_size_bytes"), "{page}");
}

#[test]
fn a_scrape_reads_the_current_swap() {
    let machine = machine();
    let stage = on(machine.path(), &Config::default());
    stage.rounds(at(0));
    machine.put("proc/swaps", &format!("{OFF}{ZRAM}"));
    let page = stage.page(at(1));
    assert_eq!(check(&page, "swap_off"), Some("0"));
    assert_eq!(value(&page, ACTIVATIONS), Some("1"), "a scrape counts too");
    let size = "node_conformity_swap_size_bytes{device=\"/dev/zram0\",kind=\"zram\"}";
    assert_eq!(value(&page, size), Some("248299520"));
}

#[test]
fn another_device_starts_a_search_for_its_cause() {
    let machine = machine();
    let stage = on(machine.path(), &Config::default());
    stage.rounds(at(0));
    assert_eq!(check(&stage.page(at(0)), "swap_stays_off"), Some("1"));
    machine.put("etc/rpi/swap.conf", "[Main]\nMechanism=zram\n");
    machine.put("proc/swaps", &format!("{OFF}{ZRAM}"));
    stage.round(SWAP_WATCH, at(1)).unwrap();
    assert!(stage.is_nudged(RESTORERS), "no round was requested");
    stage.round(RESTORERS, at(1)).unwrap();
    let page = stage.page(at(2));
    let device =
        "node_conformity_swap_device_info{device=\"/dev/zram0\",kind=\"zram\",by=\"rpi_swap\"}";
    assert_eq!(value(&page, device), Some("1"));
    let cause = "node_conformity_swap_at_boot{by=\"rpi_swap\",device=\"/dev/zram0\",file=\"/etc/rpi/swap.conf\"}";
    assert_eq!(value(&page, cause), Some("1"));
    assert_eq!(check(&page, "swap_stays_off"), Some("0"));
}

#[test]
fn a_failed_read_does_not_count_as_swap_off() {
    let machine = machine();
    machine.put("proc/swaps", &format!("{OFF}{ZRAM}"));
    let stage = on(machine.path(), &Config::default());
    stage.rounds(at(0));
    machine.put("proc/swaps", "garbage\n");
    assert!(stage.round(SWAP_WATCH, at(1)).is_err());
    machine.put("proc/swaps", &format!("{OFF}{ZRAM}"));
    assert_eq!(value(&stage.page(at(2)), ACTIVATIONS), Some("0"));
}

/// Raspberry Pi OS and Ubuntu turn swap on by default.
#[test]
fn swap_is_not_checked_without_kubernetes() {
    for machine in ["pios-bookworm", "ubuntu"] {
        let stage = on(&recorded(machine), &Config::default());
        stage.rounds(at(0));
        let page = stage.page(at(1));
        assert_eq!(
            (check(&page, "swap_off"), check(&page, "swap_stays_off")),
            (None, None),
            "{machine}"
        );
        assert!(
            page.contains("node_conformity_swap_size_bytes{"),
            "it is still shown: {page}"
        );

        let named = Config {
            node_name: Some("pi-3".into()),
            ..Config::default()
        };
        let stage = on(&recorded(machine), &named);
        stage.rounds(at(0));
        assert_eq!(
            check(&stage.page(at(1)), "swap_off"),
            Some("0"),
            "{machine} is a node"
        );
    }
}

#[test]
fn a_host_is_a_node_even_if_the_kubelet_arguments_cannot_be_read() {
    let machine = Machine::with(&[("proc/swaps", &format!("{OFF}{ZRAM}"))]);
    let args = "var/snap/microk8s/current/args";
    machine.put(&format!("{args}/kubelet"), "--fail-swap-on=false\n");
    let stage = on(machine.path(), &Config::default());
    super::failures::chmod(machine.path(), "", 0o755);
    super::failures::chmod(machine.path(), args, 0o000);
    super::failures::as_nobody(|| stage.rounds(at(0)));
    super::failures::chmod(machine.path(), args, 0o755);
    assert_eq!(check(&stage.page(at(1)), "swap_off"), Some("0"));
}

#[test]
fn the_interval_is_long_if_the_kernel_reports_changes() {
    let config = Config::default();
    let pace = |root: &Path| on(root, &config).interval(SWAP_WATCH).unwrap();
    assert_eq!(
        pace(Path::new("/")),
        config.interval.get(),
        "the kernel reports changes"
    );
    assert_eq!(
        pace(machine().path()),
        config.swap_interval.get(),
        "a recording does not"
    );
}
