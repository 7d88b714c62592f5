//! Tests the checks and samples.

use gjallarhorn_metrics::encode;

use super::*;
use crate::families::TABLE;
use crate::labels::Restorer;
use crate::parse::swaps::{self, Swaps};
use crate::source::names::Node;
use crate::swap_causes::Activates;

fn swaps(lines: &str) -> Swaps {
    swaps::swaps(format!("Filename\tType\tSize\tUsed\tPriority\n{lines}").as_bytes()).unwrap()
}

fn page(seen: &HostState<'_>, ignored: &[Check]) -> String {
    let mut page = String::new();
    let (swap, host) = (swap(seen, Some(0), ignored), host(seen, ignored));
    assert_eq!((swap.dropped(), host.dropped()), (0, 0));
    encode(TABLE, &[&swap, &host], &mut page);
    page
}

fn check(seen: &HostState<'_>, check: Check) -> Option<bool> {
    evaluate(seen)
        .into_iter()
        .find(|(one, _)| *one == check)
        .and_then(|(_, outcome)| outcome)
}

fn rpi_swap() -> Cause {
    Cause {
        by: Restorer::RpiSwap,
        activates: Activates::Device("/dev/zram0".into()),
        file: "/etc/rpi/swap.conf".into(),
    }
}

#[test]
fn unknown_values_have_no_samples() {
    let seen = HostState::default();
    assert!(evaluate(&seen).iter().all(|(_, outcome)| outcome.is_none()));
    let page = page(&seen, &[]);
    let said: Vec<_> = page.lines().filter(|line| !line.starts_with('#')).collect();
    assert_eq!(said, ["node_conformity_swap_activations_total 0"]);
}

#[test]
fn swap_stays_off_only_if_there_is_no_cause_and_all_were_checked() {
    let causes = |found: Vec<Cause>, complete| Causes { found, complete };
    for (causes, outcome) in [
        (causes(vec![], true), Some(true)),
        (causes(vec![], false), None),
        (causes(vec![rpi_swap()], true), Some(false)),
        (causes(vec![rpi_swap()], false), Some(false)),
    ] {
        let seen = HostState {
            causes: Some(&causes),
            is_node: Some(true),
            ..HostState::default()
        };
        assert_eq!(check(&seen, Check::SwapStaysOff), outcome, "{causes:?}");
    }
}

#[test]
fn the_cause_of_a_device_is_unknown_only_if_all_causes_were_checked() {
    let swaps = swaps("/dev/zram0 partition 100 0 100\n/other file 1 0 -2\n");
    let page_with = |complete| {
        let causes = Causes {
            found: vec![rpi_swap()],
            complete,
        };
        page(
            &HostState {
                swaps: Some(&swaps),
                causes: Some(&causes),
                ..HostState::default()
            },
            &[],
        )
    };
    let zram =
        "node_conformity_swap_device_info{device=\"/dev/zram0\",kind=\"zram\",by=\"rpi_swap\"} 1";
    let other =
        "node_conformity_swap_device_info{device=\"/other\",kind=\"file\",by=\"unknown\"} 1";
    let partly = page_with(false);
    assert!(
        partly.contains(zram) && !partly.contains("/other\",kind=\"file\",by"),
        "{partly}"
    );
    let whole = page_with(true);
    assert!(whole.contains(zram) && whole.contains(other), "{whole}");
    assert!(
        whole.contains(
            "node_conformity_swap_size_bytes{device=\"/dev/zram0\",kind=\"zram\"} 102400"
        ),
        "{whole}"
    );
}

#[test]
fn a_line_that_cannot_be_parsed_is_swap_that_is_on() {
    let swaps = swaps("garbage\n");
    let seen = HostState {
        swaps: Some(&swaps),
        is_node: Some(true),
        ..HostState::default()
    };
    assert_eq!(check(&seen, Check::SwapOff), Some(false));
}

#[test]
fn swap_is_checked_only_on_a_kubernetes_node() {
    let (swaps, causes) = (
        swaps("/swap.img file 1 0 -2\n"),
        Causes {
            found: vec![rpi_swap()],
            complete: true,
        },
    );
    for (is_node, outcome) in [(Some(true), Some(false)), (Some(false), None), (None, None)] {
        let seen = HostState {
            swaps: Some(&swaps),
            causes: Some(&causes),
            is_node,
            ..HostState::default()
        };
        assert_eq!(
            [Check::SwapOff, Check::SwapStaysOff].map(|one| check(&seen, one)),
            [outcome; 2],
            "{is_node:?}"
        );
    }
}

#[test]
fn names_are_compared_exactly() {
    let configured = Node::Configured("odrerir".into());
    for (hostname, etc_hostname, node, expected) in [
        (
            Some("odrerir"),
            Some("odrerir"),
            Some(&configured),
            [Some(true), Some(true), Some(true)],
        ),
        (
            Some("Odrerir"),
            Some("odrerir"),
            Some(&configured),
            [Some(false), Some(false), Some(false)],
        ),
        (
            Some("Odrerir"),
            Some("Odrerir"),
            Some(&Node::Hostname),
            [Some(true), Some(false), Some(false)],
        ),
        (
            Some("odrerir"),
            Some("odrerir"),
            Some(&Node::Hostname),
            [Some(true), Some(true), Some(true)],
        ),
        (
            Some("odrerir"),
            Some("odrerir"),
            None,
            [Some(true), None, Some(true)],
        ),
        // In a container with its own hostname, /etc/hostname is used instead of the kernel's.
        (
            None,
            Some("odrerir"),
            Some(&configured),
            [None, Some(true), Some(true)],
        ),
        (None, None, Some(&configured), [None, None, None]),
    ] {
        let seen = HostState {
            hostname,
            etc_hostname,
            node,
            ..HostState::default()
        };
        let results = [
            Check::HostnameFile,
            Check::HostnameNode,
            Check::HostnameValid,
        ]
        .map(|one| check(&seen, one));
        assert_eq!(results, expected, "{seen:?}");
    }
}

#[test]
fn the_page_size_is_checked_only_if_one_is_configured() {
    let seen = |expected_page_size| HostState {
        page_size: Some(16384),
        expected_page_size,
        ..HostState::default()
    };
    assert_eq!(check(&seen(None), Check::PageSizeExpected), None);
    assert_eq!(
        check(&seen(Some(16384)), Check::PageSizeExpected),
        Some(true)
    );
    assert_eq!(
        check(&seen(Some(4096)), Check::PageSizeExpected),
        Some(false)
    );
}

#[test]
fn an_ignored_check_has_no_sample_but_its_values_have() {
    let swaps = swaps("/swap.img file 1 0 -2\n");
    let seen = HostState {
        swaps: Some(&swaps),
        is_node: Some(true),
        ..HostState::default()
    };
    let page = page(&seen, &[Check::SwapOff]);
    assert!(
        !page.contains("node_conformity_ok") && page.contains("/swap.img"),
        "{page}"
    );
}

#[test]
fn special_characters_in_names_are_escaped() {
    let hostname = "a\"} 1\nevil{x=\"\\";
    let page = page(
        &HostState {
            hostname: Some(hostname),
            ..HostState::default()
        },
        &[],
    );
    assert!(page.contains(r#"hostname="a\"} 1\nevil{x=\"\\""#), "{page}");
}
