//! An alert may be fetched and come by webhook too, each time in another group. It stays one alert,
//! in the group in which it is open.

use std::collections::BTreeMap;

use super::{Context, ReceivedWebhook};
use crate::chain::is_our_alert;
use crate::names::GroupId;
use crate::state::State;
use crate::webhook::{Alert, Webhook};

impl State {
    /// Takes out the alerts that are open in another group than that of the webhook, and merges
    /// them into that one.
    pub(super) fn merge_where_open(
        &mut self,
        context: &mut Context<'_>,
        received: &ReceivedWebhook<'_>,
        alerts: &mut Vec<&Alert>,
    ) {
        let sender = self.senders.get(received.sender);
        if sender.is_none_or(|sender| sender.fetching.is_none()) {
            return;
        }

        let homes = self.other_groups(received, alerts);
        let mut parts: BTreeMap<&GroupId, Vec<Alert>> = BTreeMap::new();
        for alert in alerts.iter() {
            if let Some(id) = homes.get(&alert.fingerprint) {
                parts.entry(id).or_default().push((*alert).clone());
            }
        }
        alerts.retain(|alert| !homes.contains_key(&alert.fingerprint));

        for (id, alerts) in parts {
            let Some(group) = self.groups.get(id) else {
                continue;
            };
            let webhook = &Webhook {
                receiver: group.origin.receiver.clone(),
                group_labels: group.origin.labels.clone(),
                alerts,
                ..Webhook::default()
            };
            let part = ReceivedWebhook {
                webhook,
                is_part: true,
                ..*received
            };
            self.merge_unless_outdated(context, &part, &Vec::from_iter(&webhook.alerts), id);
        }
    }

    /// The other group in which each of this project's alerts is open, by its fingerprint.
    fn other_groups(
        &self,
        received: &ReceivedWebhook<'_>,
        alerts: &[&Alert],
    ) -> BTreeMap<String, GroupId> {
        let mut wanted: BTreeMap<&str, Option<&GroupId>> = BTreeMap::new();
        for alert in alerts {
            let name = alert.labels.get("alertname").map_or("", String::as_str);
            if is_our_alert(name, &alert.annotations) {
                wanted.insert(&alert.fingerprint, None);
            }
        }

        let own = self.known_group(received.sender, received.webhook, alerts);
        for (id, group) in self.groups.iter() {
            if !group.episode.open || group.origin.sender != received.sender {
                continue;
            }
            for alert in group.firing() {
                let fingerprint = alert.key.fingerprint.as_str();
                if Some(id) == own.as_ref() {
                    wanted.remove(fingerprint);
                } else if let Some(home) = wanted.get_mut(fingerprint) {
                    *home = Some(id);
                }
            }
        }

        let found = wanted.into_iter();
        found
            .filter_map(|(fingerprint, id)| Some((fingerprint.to_owned(), id?.clone())))
            .collect()
    }
}
