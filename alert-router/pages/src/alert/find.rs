//! Finds the episode that a path names: in the engine while it is the latest of its group,
//! otherwise in the ledger.

use std::path::Path;

use gjallarhorn_daemon::control::present::Live;
use gjallarhorn_daemon::explain::Record;
use gjallarhorn_daemon::ledger::LedgerError;
use gjallarhorn_daemon::ledger::episodes::{Episode, Episodes};
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    AlertDetails, DeliveryId, Engine, FiringGroup, GroupDetails, GroupId, Labels, Limits, Policy,
    Timestamp, parse,
};
use gjallarhorn_service::http::Head;

use crate::facts::problems::without_advice;

/// An episode as a request names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    pub(crate) group: GroupId,
    pub(crate) episode: u64,
    /// The event that began it. The history names it, because a group that was forgotten counts its
    /// episodes anew.
    pub(crate) seq: Option<i64>,
}

impl Address {
    pub(crate) fn parse(group: &str, episode: &str, head: &Head) -> Option<Address> {
        let is_id = (1..=32).contains(&group.len())
            && group.bytes().all(|byte| byte.is_ascii_alphanumeric());
        let seq = head.query("seq").and_then(|seq| seq.parse().ok());
        Some(Address {
            group: GroupId(group.to_owned()),
            episode: episode.parse().ok().filter(|_| is_id)?,
            seq,
        })
    }
}

/// The number of the latest episode of a group.
pub(crate) async fn latest(group: &str, shared: &Shared, ledger: &LedgerReader) -> Option<u64> {
    let group = GroupId(group.to_owned());
    if let Some(live) = shared.engine().details(&group) {
        return Some(live.episode);
    }
    let read = move |directory: &Path| Episodes::open(directory)?.latest(&group.0);
    Some(ledger.if_quick(read).await??.number)
}

/// What the ledger has about an episode, and whether its group has had no other since.
fn recorded(directory: &Path, address: &Address) -> Result<Option<(Record, bool)>, LedgerError> {
    let ledger = Episodes::open(directory)?;
    let Some(episode) = ledger.one(&address.group.0, address.episode, address.seq)? else {
        return Ok(None);
    };
    let is_latest = ledger.next_seq(&episode)?.is_none();
    Ok(Some((Record::read(&ledger, episode)?, is_latest)))
}

/// What is known of an episode.
#[derive(Debug)]
pub(crate) struct Found {
    /// As the engine has it now.
    pub(crate) live: Option<GroupDetails>,
    /// As the ledger has it.
    pub(crate) recorded: Option<Record>,
    /// Its alerts: those of `live`, or of the webhooks that brought them.
    pub(crate) alerts: Vec<AlertDetails>,
    /// Its group, while it fires.
    pub(crate) firing: Option<FiringGroup>,
    /// The group that explains it.
    pub(crate) cause: Option<FiringGroup>,
    /// The groups that it explains.
    pub(crate) consequences: Vec<FiringGroup>,
}

impl Found {
    /// Looks for an episode. One that fires is found even if the ledger cannot be read.
    pub(crate) async fn at(
        address: &Address,
        shared: &Shared,
        ledger: &LedgerReader,
    ) -> Option<Found> {
        let wanted = address.clone();
        let read = move |directory: &Path| recorded(directory, &wanted);
        let (recorded, is_latest) = ledger.if_quick(read).await.flatten().unzip();
        let is_latest = address.seq.is_none() || is_latest == Some(true);

        let (mut live, groups) = {
            let engine = shared.engine();
            (
                engine
                    .details(&address.group)
                    .filter(|live| is_latest && live.episode == address.episode),
                engine.firing_groups(),
            )
        };
        let alerts = match (&mut live, &recorded) {
            // The engine forgets the alerts of an episode once every target has its end.
            (Some(live), _) if !live.alerts.is_empty() => std::mem::take(&mut live.alerts),
            (_, Some(recorded)) => alerts_of(recorded.webhooks.iter()),
            (Some(_), None) => Vec::new(),
            (None, None) => return None,
        };
        let firing = groups
            .iter()
            .find(|group| group.id == address.group && live.is_some())
            .cloned();
        let cause = firing
            .as_ref()
            .and_then(|firing| {
                groups
                    .iter()
                    .find(|group| Some(&group.id) == firing.cause.as_ref())
            })
            .cloned();
        let consequences = groups
            .into_iter()
            .filter(|group| firing.is_some() && group.cause.as_ref() == Some(&address.group));
        Some(Found {
            consequences: consequences.map(without_advice).collect(),
            live,
            recorded,
            alerts,
            firing,
            cause,
        })
    }

    /// The alert with this id, or the main one.
    pub(crate) fn chosen(&self, id: Option<&str>) -> Option<&AlertDetails> {
        self.alerts
            .iter()
            .find(|alert| Some(alert.id.as_str()) == id)
            .or(self.alerts.first())
    }

    /// Its row in the history, if that has its end and the engine knows of no return.
    pub(crate) fn ended(&self) -> Option<&Episode> {
        let episode = &self.recorded.as_ref()?.episode;
        let is_closed = self.live.iter().all(|live| live.ended_at.is_some());
        Some(episode).filter(|episode| is_closed && episode.ended_ms.is_some())
    }

    /// What the engine adds to its story, until the ledger has its end.
    pub(crate) fn present(&self, group: &GroupId) -> Option<Live> {
        let live = self.live.as_ref().filter(|_| self.ended().is_none())?;
        Some(Live::of(group, live, self.firing.as_ref()))
    }

    /// When it ended.
    pub(crate) fn ended_at(&self) -> Option<Timestamp> {
        match self.ended() {
            Some(episode) => episode.ended_ms.map(Timestamp),
            None => self.live.as_ref()?.ended_at,
        }
    }

    /// The labels of all its alerts.
    pub(crate) fn labels(&self) -> Vec<Labels> {
        self.alerts
            .iter()
            .map(|alert| alert.subject.labels.clone())
            .collect()
    }

    /// Whether a person works on it.
    pub(crate) fn is_acknowledged(&self) -> bool {
        self.firing.as_ref().is_some_and(|group| group.acknowledged)
    }

    /// Whether the router itself raised it. Alertmanager cannot silence those.
    pub(crate) fn is_own(&self) -> bool {
        self.live.as_ref().is_some_and(|live| live.is_own)
    }
}

/// The alerts of stored webhooks, each once.
fn alerts_of<'a>(bodies: impl Iterator<Item = &'a Vec<u8>>) -> Vec<AlertDetails> {
    let mut alerts: Vec<AlertDetails> = Vec::new();
    for mut alert in bodies.filter_map(|body| described(body)).flatten() {
        // They are those of an episode that has ended.
        alert.is_firing = false;
        if alerts
            .iter()
            .all(|known| known.subject.labels != alert.subject.labels)
        {
            alerts.push(alert);
        }
    }
    alerts
}

/// The alerts of one, as a new engine describes them.
fn described(body: &[u8]) -> Option<Vec<AlertDetails>> {
    let webhook = Box::new(parse(body, &Limits::default()).ok()?);
    let at = webhook.alerts.iter().map(|alert| alert.starts_at).max()?;
    let mut engine = Engine::new(Policy::default());
    let decisions = engine.apply_event(
        at,
        &Event::Received {
            source: "ledger".into(),
            delivery: DeliveryId::default(),
            webhook,
        },
    );
    Some(
        engine
            .details(&decisions.into_iter().find_map(|decision| decision.group)?)?
            .alerts,
    )
}
