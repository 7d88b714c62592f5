//! The questions about the scrape targets of lost alerts, and their answers.

use std::collections::{BTreeMap, BTreeSet};

use crate::apply::Context;
use crate::names::{AlertKey, AlertRef, GroupId};
use crate::scrape::{Scrape, ScrapeAnswers, ScrapeQuestion};
use crate::state::{State, TrackedAlert};

/// The labels by which a scrape target is found. `namespace` alone leads to kube-state-metrics.
const TARGET_LABELS: [&str; 4] = ["job", "instance", "node", "namespace"];

impl TrackedAlert {
    /// Whether only the state of its scrape target tells a recovery from missing data.
    pub(super) fn depends_on_scrape(&self) -> bool {
        let has_label = |name: &str| self.labels.get(name).is_some_and(|value| !value.is_empty());
        let is_of_kubernetes = self
            .labels
            .get("alertname")
            .is_some_and(|name| name.starts_with("Kube"));
        let has_target = is_of_kubernetes || TARGET_LABELS.into_iter().any(has_label);
        self.evidence_id().is_none() && has_target
    }
}

impl State {
    /// The alerts whose end waits for Prometheus. A group with a lost alert always has a review.
    pub(crate) fn scrape_questions(&self) -> Vec<ScrapeQuestion> {
        let groups = self
            .index
            .reviews
            .iter()
            .filter_map(|(_, id)| self.groups.get_key_value(id));
        let alerts = groups
            .filter(|(_, group)| group.episode.open)
            .flat_map(|(id, group)| group.firing().map(move |alert| (id, alert)));
        let question = |(id, alert): (&GroupId, &TrackedAlert)| ScrapeQuestion {
            alert: alert.reference(id),
            labels: alert.labels.to_labels(),
            last: alert.scraped().map(|scraped| scraped.answer),
            was_away: alert.scraped().is_some_and(|scraped| scraped.was_away),
        };
        alerts
            .filter(|(_, alert)| alert.is_lost() && alert.depends_on_scrape())
            .map(question)
            .collect()
    }

    /// Applies whether Prometheus is asked.
    pub(crate) fn set_asks_prometheus(&mut self, context: &mut Context<'_>, is_asked: bool) {
        self.asks_prometheus = is_asked;
        let waiting: BTreeSet<GroupId> = self
            .scrape_questions()
            .into_iter()
            .map(|asked| asked.alert.group)
            .collect();
        self.review(context, &Vec::from_iter(waiting));
    }

    /// Applies what Prometheus has answered.
    pub(crate) fn record_scrapes(&mut self, context: &mut Context<'_>, scrapes: &ScrapeAnswers) {
        let mut by_group: BTreeMap<&GroupId, BTreeMap<&AlertKey, Scrape>> = BTreeMap::new();
        for (alert, answer) in &scrapes.0 {
            by_group
                .entry(&alert.group)
                .or_default()
                .insert(&alert.key, *answer);
        }
        // An alert that is in two groups has the same answer in both.
        let ids: Vec<GroupId> = by_group.keys().map(|id| (*id).clone()).collect();
        let answers: BTreeMap<&AlertKey, Scrape> = by_group.into_values().flatten().collect();
        let at = context.at;
        self.judge(context, &ids, |alert, transitions| {
            // It may have been sent again while Prometheus was asked.
            if alert.is_lost()
                && let Some(answer) = answers.get(&alert.key)
            {
                transitions.scraped(alert, *answer, at);
            }
        });
    }
}

impl ScrapeQuestion {
    /// The answer as it is stored; `None` if it changes nothing.
    pub(crate) fn change(&self, answer: Scrape) -> Option<(AlertRef, Scrape)> {
        let answer = match answer {
            // A target that Prometheus has forgotten is still gone.
            Scrape::NoTarget if self.was_away => Scrape::Gone,
            // Its `for` has passed, and its webhook is on the way. There is data all the time.
            Scrape::Unsettled if self.last == Some(Scrape::Pending) => Scrape::Pending,
            _ => answer,
        };
        if self.last == Some(answer) {
            return None;
        }
        Some((self.alert.clone(), answer))
    }
}
