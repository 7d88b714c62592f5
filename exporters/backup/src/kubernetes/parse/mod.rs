//! What the API of Kubernetes answers: a page of a list, or a refusal.
//!
//! The structs hold the fields that are used and no others: an object of a few kilobytes becomes a
//! few hundred bytes.

use gjallarhorn_service::FailureKind;
use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};

use crate::model::schedule::ScheduleError;
use crate::model::{Reading, Schedule};

pub(crate) mod claims;
pub(crate) mod kubeconfig;

/// Longer messages are cut.
const MESSAGE_CHARACTERS: usize = 300;

/// One page of a list (Kubernetes API concepts, "Retrieving large results sets in chunks").
#[derive(Debug, Deserialize)]
#[serde(bound = "T: Deserialize<'de>")]
pub struct Page<T> {
    /// About the list.
    #[serde(default)]
    pub metadata: PageMetadata,
    /// The objects. An answer without this key is no list, and does not count as an empty one.
    #[serde(deserialize_with = "null_as_empty")]
    pub items: Vec<T>,
}

/// What a page says of its list.
#[derive(Debug, Default, Deserialize)]
pub struct PageMetadata {
    /// What to ask the next page with; empty on the last one.
    #[serde(rename = "continue", default)]
    pub next: String,
}

/// What every object says of itself.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Metadata {
    /// Its name.
    pub name: String,
    /// Its namespace.
    #[serde(default)]
    pub(crate) namespace: String,
    /// What tells it from an earlier object of the same name.
    #[serde(default)]
    pub(crate) uid: String,
    /// When it was created.
    pub(crate) creation_timestamp: Timestamp,
    /// Its annotations.
    #[serde(default)]
    pub(crate) annotations: Annotations,
    /// Its labels.
    #[serde(default)]
    pub(crate) labels: Labels,
    /// The objects that it was made for.
    #[serde(default)]
    pub(crate) owner_references: Vec<Owner>,
}

impl Metadata {
    /// The name by which it is known in the whole cluster: `namespace/name`.
    #[must_use]
    pub(crate) fn full_name(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }
}

/// An object that another one was made for.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Owner {
    /// Its uid.
    pub(crate) uid: String,
    /// Its kind.
    #[serde(default)]
    pub(crate) kind: String,
}

/// The annotations that are used.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Annotations {
    /// Whether a claim or a volume needs a backup.
    #[serde(rename = "gjallarhorn/backup")]
    pub(crate) backup: Option<String>,
    /// The node for which the volume of a claim was made.
    #[serde(rename = "volume.kubernetes.io/selected-node")]
    pub(crate) selected_node: Option<String>,
    /// The driver that made the volume of a claim.
    #[serde(rename = "volume.kubernetes.io/storage-provisioner")]
    pub(crate) provisioner: Option<String>,
    /// The claim that a PodVolumeBackup is a copy of.
    #[serde(rename = "velero.io/pvc-name")]
    pub(crate) velero_claim: Option<String>,
}

/// The labels that are used.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Labels {
    /// The Schedule that a Backup of Velero was made for.
    #[serde(rename = "velero.io/schedule-name")]
    pub(crate) velero_schedule: Option<String>,
    /// The uid of the Backup that a volume was copied for.
    #[serde(rename = "velero.io/backup-uid")]
    pub(crate) velero_backup: Option<String>,
    /// The name of the Backup that a volume was copied for, or that a VolumeSnapshot was taken for.
    #[serde(rename = "velero.io/backup-name")]
    pub(crate) velero_backup_name: Option<String>,
    /// The uid of the claim that was copied.
    #[serde(rename = "velero.io/pvc-uid")]
    pub(crate) velero_claim: Option<String>,
    /// Set on what VolSync deletes after each run.
    #[serde(rename = "volsync.backube/cleanup")]
    pub(crate) volsync_cleanup: Option<String>,
}

/// A page of a list of objects.
///
/// # Errors
/// The bytes are no such list.
pub fn page<T: DeserializeOwned>(bytes: &[u8]) -> Result<Page<T>, serde_json::Error> {
    serde_json::from_slice(bytes)
}

/// Why the API server refused a request, in its own words, if the answer holds them (an object of
/// the kind `Status`).
#[must_use]
pub fn refusal(bytes: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    struct Status {
        message: String,
    }
    let Status { message } = serde_json::from_slice(bytes).ok()?;
    Some(short(&message))
}

/// The beginning of a message, in one line.
pub(crate) fn short(message: &str) -> String {
    message
        .chars()
        .take(MESSAGE_CHARACTERS)
        .map(|letter| {
            if gjallarhorn_text::controls_display(letter) {
                ' '
            } else {
                letter
            }
        })
        .collect()
}

/// Tells `reading` if the times `text` of an object could not be parsed, or never come.
pub(crate) fn checked_schedule(
    parsed: Result<Schedule, ScheduleError>,
    object: &str,
    text: &str,
    reading: &mut Reading,
) -> Option<Schedule> {
    match &parsed {
        Err(error) => reading.leave_out(
            FailureKind::Malformed,
            format!("the times of the {object}: {error}"),
        ),
        Ok(Schedule::Unscheduled) => reading.notes.push(format!(
            "No day matches the times of the {object}: `{text}`."
        )),
        Ok(_) => {}
    }
    parsed.ok()
}

/// Whether Kubernetes could have made this part of a name at random
/// (`k8s.io/apimachinery/pkg/util/rand`).
pub(crate) fn is_random(text: &str) -> bool {
    text.chars()
        .all(|letter| "bcdfghjklmnpqrstvwxz2456789".contains(letter))
}

/// Go writes a list that was never filled as `null`.
pub(crate) fn null_as_empty<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    input: D,
) -> Result<Vec<T>, D::Error> {
    Option::deserialize(input).map(Option::unwrap_or_default)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_list_is_a_list() {
        let count = |text: &str| {
            page::<Metadata>(text.as_bytes())
                .map(|page| page.items.len())
                .ok()
        };
        let object = r#"{"name": "a", "uid": "1", "creationTimestamp": "2026-11-24T06:57:02Z", "labels": {}}"#;
        assert_eq!(
            count(&format!(
                r#"{{"kind": "List", "items": [{object}, {object}]}}"#
            )),
            Some(2)
        );
        assert_eq!(
            count(r#"{"metadata": {"resourceVersion": "7"}, "items": null}"#),
            Some(0)
        );
        for text in [
            "",
            "{}",
            r#"{"kind": "Status", "message": "no"}"#,
            r#"{"items": [{"name": "a"}]}"#,
            r#"{"items": ["#,
        ] {
            assert_eq!(count(text), None, "{text}");
        }
    }

    #[test]
    fn the_reason_of_a_refusal_is_kept_short() {
        assert_eq!(
            refusal(br#"{"kind": "Status", "message": "no", "code": 403}"#).as_deref(),
            Some("no")
        );
        assert_eq!(refusal(b"<html>"), None);
        let long = format!(r#"{{"message": "{}"}}"#, "ü".repeat(1000));
        assert_eq!(
            refusal(long.as_bytes()).map(|message| message.chars().count()),
            Some(MESSAGE_CHARACTERS)
        );
    }
}
