//! The silences that hold the alerts of a page. The engine does not know them after the episode has
//! ended or another alert has joined, nor who has made them.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_engine::{Identity, Labels, Timestamp};

use crate::facts::muted::how_to_end;

/// What Alertmanager says.
#[derive(Debug)]
pub(crate) struct Silenced {
    /// For each alert, the end of its last silence.
    pub(crate) ends: Vec<Option<Timestamp>>,
    /// Whether the page can end one.
    pub(crate) has_own: bool,
    /// How to end each that somebody has made in Alertmanager.
    pub(crate) foreign: BTreeSet<String>,
}

impl Silenced {
    /// `None` if Alertmanager does not answer.
    pub(crate) async fn ask(alertmanagers: &Alertmanagers, alerts: &[Labels]) -> Option<Silenced> {
        let (own, all) = tokio::join!(
            alertmanagers.silenced_until(alerts),
            alertmanagers.with_silences()
        );
        let mut ends = own.ok()?;
        let has_own = ends.iter().any(Option::is_some);
        // Ours are known even if the list of alerts is too long to be read.
        let (answer, standing) = all.unwrap_or_default();

        let places: BTreeMap<_, usize> = alerts.iter().map(Identity::of).zip(0..).collect();
        let mut foreign = BTreeSet::new();
        for silence in standing.iter().filter(|silence| !silence.is_own) {
            let held = answer
                .alerts()
                .filter(|one| one.is_silenced_by(&silence.id));
            for place in held.filter_map(|alert| places.get(&Identity::of(&alert.labels))) {
                let end = ends.get_mut(*place)?;
                *end = (*end).max(Some(silence.until));
                foreign.insert(how_to_end(silence));
            }
        }
        Some(Silenced {
            ends,
            has_own,
            foreign,
        })
    }
}
