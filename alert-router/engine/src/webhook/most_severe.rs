//! Reads the alerts of a webhook one at a time, and keeps the most severe up to a limit. The others
//! are only counted, so they take no memory.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

use super::alert::read_alert;
use super::{Alert, Limits, Status};
use crate::labels::severity::Severity;

/// An alert counts once more for each so many labels and annotations, which take most of its
/// memory.
const PAIRS_PER_ALERT: usize = 16;

/// Whether an alert fires, its severity, and its place in the webhook. The lowest goes first.
type Rank = (bool, Severity, Reverse<usize>);

/// The alerts that were kept so far.
pub(super) struct MostSevere<'a> {
    limits: &'a Limits,
    kept: BTreeMap<Rank, Box<Alert>>,
    weight: usize,
    read: usize,
}

impl<'a> MostSevere<'a> {
    /// The alerts of a webhook's text that are kept, in their order, and the number of the others.
    pub(super) fn of(text: &str, limits: &'a Limits) -> serde_json::Result<(Vec<Alert>, usize)> {
        let mut all = Self {
            limits,
            kept: BTreeMap::new(),
            weight: 0,
            read: 0,
        };
        serde_json::Deserializer::from_str(text).deserialize_map(&mut all)?;
        let left_out = all.read - all.kept.len();
        let mut kept = Vec::from_iter(all.kept);
        kept.sort_by_key(|((.., Reverse(place)), _)| *place);
        let alerts = kept.into_iter().map(|(_, alert)| *alert).collect();
        Ok((alerts, left_out))
    }

    fn add(&mut self, alert: Alert) {
        let is_firing = alert.status == Status::Firing;
        let rank = (is_firing, Severity::of(&alert.labels), Reverse(self.read));
        self.read += 1;
        self.weight += weight(&alert);
        self.kept.insert(rank, Box::new(alert));
        while self.weight > self.limits.alerts
            && let Some((_, least)) = self.kept.pop_first()
        {
            self.weight -= weight(&least);
        }
    }
}

fn weight(alert: &Alert) -> usize {
    let pairs = alert.labels.len() + alert.annotations.len();
    pairs.div_ceil(PAIRS_PER_ALERT).max(1)
}

impl<'de> DeserializeSeed<'de> for &mut MostSevere<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

/// Visits the webhook, and then its list `alerts`.
impl<'de> Visitor<'de> for &mut MostSevere<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list of alerts")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
        while let Some(name) = fields.next_key::<String>()? {
            if name == "alerts" {
                fields.next_value_seed(&mut *self)?;
            } else {
                fields.next_value::<IgnoredAny>()?;
            }
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut alerts: A) -> Result<(), A::Error> {
        while let Some(wire) = alerts.next_element()? {
            self.add(read_alert(wire, self.limits));
        }
        Ok(())
    }
}
