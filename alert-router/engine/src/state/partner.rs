//! What is kept about the partner, and for it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::partner_news::MaintenanceOrder;

/// The most orders that are stored.
const MAX_ORDERS: usize = 256;

/// Empty in a router that has no partner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PartnerState {
    /// The name of the partner that has answered last.
    pub(crate) seen: Option<String>,
    /// By host. An order that has ended a maintenance is kept, or the partner would begin it again.
    pub(crate) orders: BTreeMap<String, MaintenanceOrder>,
}

impl PartnerState {
    pub(crate) fn is_empty(&self) -> bool {
        self.seen.is_none() && self.orders.is_empty()
    }

    /// Whether an order is later than what is known.
    pub(crate) fn is_news(&self, host: &str, order: MaintenanceOrder) -> bool {
        match self.orders.get(host) {
            Some(known) => known.version < order.version,
            None => {
                self.orders.len() < MAX_ORDERS
                    || self
                        .orders
                        .values()
                        .any(|known| known.version < order.version)
            }
        }
    }

    /// Stores an order. The oldest one makes room.
    pub(crate) fn record(&mut self, host: &str, order: MaintenanceOrder) {
        self.orders.insert(host.to_owned(), order);
        if self.orders.len() > MAX_ORDERS {
            let oldest = self
                .orders
                .iter()
                .min_by_key(|(_, order)| order.version)
                .map(|(host, _)| host.clone());
            self.orders.remove(&oldest.unwrap_or_default());
        }
    }
}
