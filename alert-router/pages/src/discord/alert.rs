//! `/alert`: what the page of an alert shows, with its buttons.

use gjallarhorn_daemon::discord_commands::{Button, Choice, Reply, Row, Upload, User};
use gjallarhorn_engine::{Link, markup};

use super::Commands;
use super::card::{Card, label};
use super::choices::MAX_CHOICES;
use super::press::{Place, Press};
use crate::alert::buttons::{self, SILENCES};
use crate::alert::find::Found;
use crate::alert::view::Page;

/// The most steps of the timeline. The newest are shown.
const MAX_STEPS: usize = 8;
pub(super) const NOT_KNOWN: &str =
    "This alert is not known. It is older than the history, or the journal cannot be read.";

impl Commands {
    /// The alert of a completion, or the worst one with the words. Without words, only an open one
    /// is meant.
    pub(super) async fn typed_alert(&self, typed: &str) -> Reply {
        let value = if Press::parse(typed).is_some() {
            Some(typed.to_owned())
        } else if typed.trim().is_empty() {
            self.open_alerts("").into_iter().next().map(|one| one.value)
        } else {
            let named = self.alerts_named(typed).await;
            named.into_iter().next().map(|one| one.value)
        };

        match value.as_deref().and_then(Press::parse) {
            Some(Press::Show(place)) => self.alert(&place, None).await,
            _ if typed.trim().is_empty() => self.house(Some("No alert is open.")).await,
            // The fault may still wait in Prometheus, or be silenced in Alertmanager.
            _ => self.explain(typed, Some("No alert has these words.")).await,
        }
    }

    pub(super) async fn find(&self, place: &Place) -> Option<Found> {
        let shared = &self.alerts.controls.shared;
        Found::at(&place.address, shared, &self.alerts.ledger).await
    }

    /// Does what a button of the alert's page does, and shows the alert as it is then.
    pub(super) async fn act(&self, place: &Place, button: &str, seen: &str, user: &User) -> Reply {
        let Some(found) = self.find(place).await else {
            return self.house(Some(NOT_KNOWN)).await;
        };
        let group = place.address.group.clone();

        // This comes first, so that a crash leaves no action without its user.
        let label = buttons::label(button);
        self.record(user, &format!("pressed “{label}”"), Some(group.clone()))
            .await;

        let (controls, alertmanagers) = (&self.alerts.controls, self.alerts.alertmanagers.as_ref());
        let done = buttons::press(controls, alertmanagers, &found, group.clone(), button, seen);
        let failure = done.await.err().map(|error| format!("{error:#}."));
        if failure.is_some() {
            self.record(user, &format!("had no success with “{label}”"), Some(group))
                .await;
        }

        self.status.mutes.forget().await;
        self.alert(place, failure).await
    }

    /// `failure` says why a button has not worked.
    pub(super) async fn alert(&self, place: &Place, failure: Option<String>) -> Reply {
        let Some(found) = self.find(place).await else {
            return self.house(Some(NOT_KNOWN)).await;
        };
        let alert = found.chosen(place.alert.as_deref());
        let graph = async {
            let graphs = self.alerts.graphs.as_ref()?;
            graphs.png(&alert?.subject, found.ended_at()).await
        };
        let (page, graph) =
            tokio::join!(self.alerts.view(&found, &place.address.group, alert), graph);

        let mut card = self.heading(&page);
        if let Some(failure) = failure {
            card.stressed("Not done:", &format!(" {failure}"));
        }
        tell(&mut card, &page);
        card.finish(self.rows(&page, place), graph.map(Upload::Graph))
    }

    /// An answer with the line and the colour of an episode.
    pub(super) fn heading(&self, page: &Page<'_>) -> Card<'_> {
        let firing = page.found.firing.as_ref();
        let (class, _) = page.state();
        let mark = match class {
            "over" => "✅",
            "closed" => "⚪",
            _ => "❔",
        };

        let line = firing.map_or_else(
            || format!("{mark} {}", page.title()),
            |one| one.line.clone(),
        );
        let mut card = self.card(&line);
        let seen = firing.filter(|group| group.unknown_since.is_none());
        card.paint(seen.map(|group| group.severity), class == "over");
        card
    }

    fn rows(&self, page: &Page<'_>, place: &Place) -> Vec<Row> {
        let found = page.found;
        let seen = found.live.as_ref().map_or("-", |live| &live.firing_digest);
        let act = |value: &str, text: &str| {
            Press::Act(place.clone(), value.into(), seen.into()).button(text)
        };

        let mutes = page
            .buttons()
            .into_iter()
            .map(|(value, text)| act(value, text));
        let silences = SILENCES
            .iter()
            .filter(|_| found.firing.is_some() && page.can_silence);
        let silences = silences.map(|(value, ..)| act(value, &buttons::label(value)));

        let mut further = Vec::new();
        if let Some(runbook) = page.runbook() {
            further.push(Press::Read(place.clone(), runbook.name, 0).button("Runbook"));
        } else if let Some(url) = page.foreign_runbook() {
            let link = Link {
                label: "Runbook".into(),
                url: self.status.secrets.scrub(url),
            };
            if markup::takes(&link) {
                further.push(Button::Link(Choice {
                    label: link.label,
                    value: link.url,
                }));
            }
        }
        further.push(Press::Show(place.clone()).button("Ask again"));
        further.push(Press::House.button("House"));

        let own = Press::Show(Place {
            alert: None,
            ..place.clone()
        })
        .to_string();
        let mut others = self.open_alerts("");
        others.retain(|other| other.value != own);
        vec![
            Row::Buttons(mutes.collect()),
            Row::Buttons(silences.collect()),
            Row::Buttons(further),
            Row::Menu("Look at one of its alerts", self.its_alerts(found, place)),
            Row::Menu("Look at another open alert", others),
        ]
    }

    /// Each has its own advice, graph and runbook.
    fn its_alerts(&self, found: &Found, place: &Place) -> Vec<Choice> {
        let mut choices: Vec<Choice> = Vec::new();
        for alert in found.alerts.iter().take(MAX_CHOICES) {
            let place = Place {
                alert: Some(alert.id.clone()),
                ..place.clone()
            };
            choices.push(Press::Show(place).choice(label(&alert.text, &self.status.secrets)));
        }
        if choices.len() == 1 {
            choices.clear();
        }
        choices
    }
}

/// The texts of the page, in its order.
fn tell(card: &mut Card<'_>, page: &Page<'_>) {
    let found = page.found;
    card.markup(&format!("Asked <t:{}:R>.", page.now.secs()));
    card.line(&format!("State: {}.", page.state().1));
    for note in page.notes() {
        card.line(&note);
    }
    for (stressed, rest) in page.mutes() {
        card.stressed(&stressed, &rest);
    }
    if let Some(cause) = &found.cause {
        card.stressed("Look at its cause first:", &format!(" {}", cause.line));
    }

    if let Some(alert) = page.alert {
        if found.alerts.len() > 1 {
            card.stressed(&alert.text, "");
        }
        if found.firing.is_some() {
            card.action(&page.action(alert));
        }
        if let Some(description) = &alert.description {
            card.paragraph(description);
        }
    }

    let mut steps = page.timeline();
    let older = steps.drain(..steps.len().saturating_sub(MAX_STEPS)).count();
    let older = (older > 0).then(|| format!("{older} earlier steps are in /explain"));
    let steps = steps
        .into_iter()
        .map(|(time, text)| format!("`{time}` {text}"));
    card.list("Timeline", older.into_iter().chain(steps));

    // A button mutes all of them, so the person has to see them.
    if found.alerts.len() > 1 {
        let alerts = found.alerts.iter().map(|alert| match alert.is_firing {
            true => format!("• {}", alert.text),
            false => format!("• {} (ended)", alert.text),
        });
        let more = found.live.as_ref().map_or(0, |live| live.more_alerts);
        card.list(
            "Its alerts",
            alerts.chain((more > 0).then(|| format!("and {more} more"))),
        );
    }
    card.list(
        "Consequences",
        found.consequences.iter().map(|group| group.line.clone()),
    );
}
