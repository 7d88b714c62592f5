//! Pure: where the backups of a target are, seen from some data. "On another pool" needs proof.

use std::collections::BTreeMap;

use gjallarhorn_text::host::is_ip;

use super::data::Data;
use super::disks::{Disks, Naming, Store, is_within, short};
use crate::model::coverage::Location;

/// Object stores that run in clusters. Their charts give their names to their claims.
const OBJECT_STORES: [&str; 5] = ["minio", "garage", "seaweed", "rustfs", "versity"];

/// What all data says about the disks of servers.
pub(super) struct Stores<'a> {
    /// This machine.
    here: String,
    /// The claims in each namespace.
    namespaces: BTreeMap<&'a str, Vec<&'a Data<'a>>>,
    /// The disks of the object stores in the cluster.
    object_stores: Vec<&'a Disks>,
    /// The pools that hold data.
    pools: Vec<&'a Disks>,
}

impl<'a> Stores<'a> {
    pub(super) fn new(host: &str, all: &'a [Data<'a>]) -> Stores<'a> {
        let mut stores = Stores {
            here: short(host),
            namespaces: BTreeMap::new(),
            object_stores: Vec::new(),
            pools: Vec::new(),
        };
        for data in all {
            if data.claim.is_some() {
                stores
                    .namespaces
                    .entry(data.namespace())
                    .or_default()
                    .push(data);
                if is_object_store(data) {
                    stores.object_stores.push(&data.disks);
                }
            }
            if data.disks.pool.is_some() && !stores.pools.contains(&&data.disks) {
                stores.pools.push(&data.disks);
            }
        }
        stores
    }

    pub(super) fn location(&self, store: &Store, data: &Data<'_>) -> Location {
        match store {
            Store::WithOriginal => Location::SamePool,
            Store::Offsite => Location::Offsite,
            Store::On(disks) => data.disks.compare(disks, &self.here),
            Store::Pool(pool) => self.in_pool(pool, data),
            Store::Server { service, is_here } => {
                let behind = service
                    .iter()
                    .flat_map(|(name, namespace)| self.behind(name, namespace));
                match self.on_all(behind, data) {
                    Some(location) => location,
                    // A port of this machine may be a NodePort or an ingress, which leads to any
                    // node.
                    None if *is_here => {
                        let here = Disks::of_node(Some(&self.here));
                        let possible = self.object_stores.iter().copied().chain([&here]);
                        self.on_all(possible, data).unwrap_or(Location::Unknown)
                    }
                    None => Location::Unknown,
                }
            }
            Store::Told { told, known } => {
                match (self.location(known, data), self.location(told, data)) {
                    (Location::Unknown, told) | (Location::OtherPool, told @ Location::Offsite) => {
                        told
                    }
                    (known, _) => known,
                }
            }
        }
    }

    /// The disks of the claims that a Service may store in: those that are named like it, or else
    /// all of its namespace.
    fn behind(&self, service: &str, namespace: &str) -> impl Iterator<Item = &'a Disks> {
        let all = self
            .namespaces
            .get(namespace)
            .map_or(&[][..], Vec::as_slice);
        let has_own = all.iter().any(|data| is_of(service, data));
        all.iter()
            .filter(move |data| !has_own || is_of(service, data))
            .map(|data| &data.disks)
    }

    /// Where a copy is that is on one of these disks. `None` if there are none.
    fn on_all<'d>(
        &self,
        all: impl Iterator<Item = &'d Disks>,
        data: &Data<'_>,
    ) -> Option<Location> {
        let all = all.map(|disks| data.disks.compare(disks, &self.here));
        all.reduce(|one, other| if one == other { one } else { Location::Unknown })
    }

    /// For the key `pool`: `POOL` or `HOST:POOL`, perhaps with a dataset.
    fn in_pool(&self, told: &str, data: &Data<'_>) -> Location {
        let disks = &data.disks;
        let whole = told.trim().replacen(":/", ":", 1);
        let whole = whole
            .trim_start_matches('/')
            .split('/')
            .next()
            .unwrap_or_default();
        let (host, pool) = whole
            .rsplit_once(':')
            .map_or((None, whole), |(host, pool)| (Some(short(host)), pool));
        let is_other_host = host
            .zip(disks.host.as_ref())
            .is_some_and(|(one, other)| one != *other && is_ip(&one) == is_ip(other));
        let is_on_node = disks.naming == Naming::Node;
        let is_named = |name: &str| name.eq_ignore_ascii_case(pool);
        match (&disks.pool, data.path) {
            (Some(own), _) if own == whole => Location::SamePool,
            _ if is_other_host => Location::OtherPool,
            (Some(own), _) if is_named(own) => Location::SamePool,
            _ if disks.pool.is_some() || disks.device.is_some() => Location::OtherPool,
            // The mounts of its host are not seen. A pool is mounted at `/POOL` or `/mnt/POOL`.
            (_, Some(path)) if path.split('/').take(3).any(is_named) => Location::SamePool,
            // Provisioners keep their volumes there, on the system disk.
            (_, Some(path)) if is_on_node && is_within(path, "/var") => Location::OtherPool,
            _ => {
                let seen = self
                    .pools
                    .iter()
                    .copied()
                    .filter(|disks| disks.pool.as_deref().is_some_and(is_named));
                self.on_all(seen, data).unwrap_or(if is_on_node {
                    Location::OtherPool
                } else {
                    Location::Unknown
                })
            }
        }
    }
}

/// Whether the backups are stored in this claim.
pub(super) fn is_store(store: &Store, data: &Data<'_>) -> bool {
    match store {
        Store::Told { known, .. } => is_store(known, data),
        Store::Server {
            service: Some((name, namespace)),
            ..
        } => data.claim.is_some() && data.namespace() == namespace && is_of(name, data),
        _ => false,
    }
}

fn is_of(service: &str, claim: &Data<'_>) -> bool {
    claim.name.contains(service) || is_object_store(claim)
}

fn is_object_store(claim: &Data<'_>) -> bool {
    OBJECT_STORES.iter().any(|name| claim.name.contains(name))
}
