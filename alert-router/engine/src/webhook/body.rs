//! Takes a body apart into its alerts, and writes it again with some of them. The journal stores
//! that shorter body, so a replay reads exactly what was applied.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{Deserializer as _, Error as _, SeqAccess, Visitor};
use serde_json::value::{RawValue, to_raw_value};

use super::alert::read_alert;
use super::{Alert, Limits, Webhook, parse};

/// A body whose alerts are not read yet.
pub(crate) struct Body<'a> {
    /// The webhook without its alerts.
    pub(crate) head: Webhook,
    fields: BTreeMap<String, &'a RawValue>,
    alerts: &'a RawValue,
}

impl<'a> Body<'a> {
    /// `None` if the bytes are no webhook with alerts.
    pub(crate) fn read(bytes: &'a [u8], limits: &Limits) -> Option<Self> {
        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
        let mut fields: BTreeMap<String, &RawValue> = serde_json::from_slice(bytes).ok()?;
        let alerts = fields.remove("alerts")?;

        let head = parse(&joined(&fields, &[])?, limits).ok()?;
        Some(Self {
            head,
            fields,
            alerts,
        })
    }

    /// Reads one alert at a time, and hands it over with its text. `None` if one cannot be read.
    pub(crate) fn for_each_alert(
        &self,
        limits: &Limits,
        take: impl FnMut(&Alert, &'a RawValue),
    ) -> Option<()> {
        serde_json::Deserializer::from_str(self.alerts.get())
            .deserialize_seq(EachAlert { limits, take })
            .ok()
    }

    /// The body with only these alerts, and with `left_out` more truncated ones.
    pub(crate) fn with(&self, alerts: &[&RawValue], left_out: u64) -> Option<Vec<u8>> {
        let truncated = to_raw_value(&self.head.truncated_alerts.saturating_add(left_out)).ok()?;
        let mut fields = self.fields.clone();
        fields.insert("truncatedAlerts".to_owned(), &truncated);
        joined(&fields, alerts)
    }
}

fn joined(fields: &BTreeMap<String, &RawValue>, alerts: &[&RawValue]) -> Option<Vec<u8>> {
    #[derive(serde::Serialize)]
    struct Joined<'a> {
        #[serde(flatten)]
        fields: &'a BTreeMap<String, &'a RawValue>,
        alerts: &'a [&'a RawValue],
    }
    serde_json::to_vec(&Joined { fields, alerts }).ok()
}

struct EachAlert<'l, F> {
    limits: &'l Limits,
    take: F,
}

impl<'a, F: FnMut(&Alert, &'a RawValue)> Visitor<'a> for EachAlert<'_, F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list of alerts")
    }

    fn visit_seq<A: SeqAccess<'a>>(mut self, mut alerts: A) -> Result<(), A::Error> {
        while let Some(text) = alerts.next_element::<&RawValue>()? {
            let wire = serde_json::from_str(text.get()).map_err(A::Error::custom)?;
            (self.take)(&read_alert(wire, self.limits), text);
        }
        Ok(())
    }
}
