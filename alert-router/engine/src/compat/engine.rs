//! The released methods of [`Engine`].

use super::Event;
use crate::{
    ChainBreak, Decision, Engine, NewReaction, Next, PartnerView, ReactionChange, ReactionSilence,
    Scrape, ScrapeQuestion, TargetName, Timestamp, event,
};

impl Engine {
    /// Use [`Engine::apply_event`].
    pub fn apply(&mut self, at: Timestamp, event: &Event) -> Vec<Decision> {
        self.apply_event(at, &event.clone().into())
    }

    /// Use [`Engine::event_for_policy`].
    pub fn configured(&self) -> Event {
        self.event_for_policy().into()
    }

    /// Use [`Engine::event_for_partner`].
    pub fn learn(&self, view: &PartnerView) -> Option<Event> {
        self.event_for_partner(view).map(Event::from)
    }

    /// Use [`Engine::event_for_probe`].
    pub fn probed(
        &self,
        usual_sender: &str,
        found: Option<ChainBreak>,
        has_other_watchdog: bool,
    ) -> Option<Event> {
        self.event_for_probe(usual_sender, found, has_other_watchdog)
            .map(Event::from)
    }

    /// Use [`Engine::event_for_prometheus`].
    pub fn ask_prometheus(&self, is_asked: bool) -> Option<Event> {
        self.event_for_prometheus(is_asked).map(Event::from)
    }

    /// Use [`Engine::event_for_scrapes`].
    pub fn scraped(answers: &[(ScrapeQuestion, Scrape)]) -> Option<Event> {
        Self::event_for_scrapes(answers).map(Event::from)
    }

    /// Use [`Engine::event_for_reaction_targets`].
    pub fn read_reactions(&self, targets: Vec<TargetName>) -> Option<Event> {
        self.event_for_reaction_targets(targets).map(Event::from)
    }

    /// Use [`event::Event::Reacted`].
    pub fn reacted(change: ReactionChange) -> Event {
        event::Event::Reacted { change }.into()
    }

    /// Use [`event::Event::WeeklyReportSent`].
    pub fn weekly_report_sent(target: TargetName, day: String) -> Event {
        event::Event::WeeklyReportSent { target, day }.into()
    }

    /// Use [`Engine::next_beside`] with `combine`.
    pub fn next_combined(&self, target: &TargetName, now: Timestamp) -> Next {
        crate::plan::next(&self.state, &self.policy, target, now, 1)
    }

    /// No silence: the engine itself keeps what a reaction mutes.
    pub fn silences_for(&self, _reaction: &NewReaction, _now: Timestamp) -> Vec<ReactionSilence> {
        Vec::new()
    }
}
