//! The faults that the alert settings accept. They colour no tile, and stand on that of their
//! thing.

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::control::house::Accepted;
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_rules::accepted::{ACCEPTED, Entry};

use super::named::{self, Named};
use super::supply::Service;
use super::tile::{Kind, Tile};
use super::words::name;

const NUMBER: &str = "accepted";

pub(super) fn query() -> (String, String) {
    (NUMBER.to_owned(), ACCEPTED.to_owned())
}

/// All of them, in the order of their hosts.
pub(super) fn of(answer: &Named) -> Vec<Accepted> {
    let mut all = Vec::from_iter(answer.all(NUMBER).iter().map(one));
    all.sort();
    // Two exporters of a host may see the same fault.
    all.dedup();
    all
}

fn one(series: &Series) -> Accepted {
    let (kind, host) = (series.label("kind"), without_port(series.label("instance")));
    let count = named::value(series).filter(|count| *count > 0.0);
    Accepted {
        host: (!host.is_empty() && kind != "ups").then(|| host.to_owned()),
        kind: kind.to_owned(),
        name: series.label("thing").to_owned(),
        alert: series.label("alertname").to_owned(),
        setting: Entry::words_for(count.map(|count| count as u64)),
    }
}

/// Those of a host. Its pools show their disks as accepted.
pub(super) fn of_tile<'a>(all: &'a [Accepted], tile: &Tile) -> Vec<&'a Accepted> {
    let is_own = |one: &&Accepted| tile.kind == Kind::Host && one.host.as_ref() == Some(&tile.name);
    all.iter().filter(is_own).collect()
}

/// Those of a UPS, or of all websites.
pub(super) fn of_service<'a>(all: &'a [Accepted], service: &Service) -> Vec<&'a Accepted> {
    let is_own = |one: &&Accepted| match &service.ups {
        Some(ups) => one.kind == "ups" && one.name == *ups,
        None => one.kind == "website",
    };
    all.iter().filter(is_own).collect()
}

/// `accepted: /scratch`, or `3 faults accepted`.
pub(super) fn words(own: &[&Accepted]) -> Option<String> {
    match own {
        [] => None,
        [only] => Some(format!("accepted: {}", name(&only.name))),
        _ => Some(format!("{} faults accepted", own.len())),
    }
}
