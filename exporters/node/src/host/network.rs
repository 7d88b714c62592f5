//! Network cards, from `/sys/class/net` (Documentation/ABI/testing/sysfs-class-net of the kernel).

use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::{CARD, RECEIVED, SENT, SPEED};
use super::{SERIES_LIMIT, attribute};

const DIRECTORY: &str = "sys/class/net";

pub(super) struct Card {
    pub(super) name: String,
    address: Option<String>,
    pub(super) received: u64,
    pub(super) sent: u64,
    pub(super) megabits: Option<u32>,
}

pub(super) fn read(root: &Root) -> Result<Vec<Card>, Failure> {
    Ok(root
        .list(DIRECTORY)?
        .into_iter()
        .filter_map(|name| card(root, name))
        .collect())
}

/// `None` for a bridge, a VLAN or the link of a pod, whose traffic a card counts too, and for a
/// card that was just unplugged.
fn card(root: &Root, name: String) -> Option<Card> {
    let directory = root.place(&Path::new(DIRECTORY).join(&name));
    // The card of a container has no hardware.
    if name != "eth0" && !directory.join("device").exists() {
        return None;
    }
    let attribute = |name: &str| attribute(&directory, name);
    Some(Card {
        name,
        address: attribute("address"),
        received: attribute("statistics/rx_bytes")?.parse().ok()?,
        sent: attribute("statistics/tx_bytes")?.parse().ok()?,
        // It is -1 or cannot be read while the link is down.
        megabits: attribute("speed").and_then(|speed| speed.parse().ok()),
    })
}

pub(super) fn samples(cards: &[Card]) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    for Card {
        name,
        address,
        received,
        sent,
        megabits,
    } in cards
    {
        if let Some(address) = address {
            samples.push(&CARD, [name, address], true);
        }
        samples.push(&RECEIVED, [name], *received);
        samples.push(&SENT, [name], *sent);
        samples.push_some(
            &SPEED,
            [name],
            megabits.map(|megabits| u64::from(megabits) * 125_000),
        );
    }
    samples.finish()
}
