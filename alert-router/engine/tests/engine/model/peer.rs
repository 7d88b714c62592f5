//! A peer that remembers every message it got, and what its living messages show.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_engine::{Draft, Engine, GroupId, Kind, Notification, Outcome, TargetName};

/// The marks of an end. Of the alerts of this model, only the router's own can be proven over.
const ENDED: [char; 2] = ['✅', '⚪'];

pub(super) struct Peer {
    pub(super) name: TargetName,
    /// How often each thing arrived as a new message.
    arrived: BTreeMap<String, u32>,
    /// Things of which a try ended unknown.
    doubtful: BTreeSet<String>,
    unknown_arrivals: u32,
    /// Living messages by id: the group, the line they show, and everything in them.
    cards: BTreeMap<String, (GroupId, String, String)>,
    /// Everything in messages that are not edited: digests, and deleted messages. Somebody has read
    /// those.
    unedited: String,
    /// The last main message or edit about each group that fires, and the alerts that it lists as
    /// explained.
    lists: BTreeMap<GroupId, (Notification, Option<String>)>,
    ids: u64,
}

impl Peer {
    pub(super) fn new(name: TargetName) -> Self {
        let (arrived, doubtful, cards) = (BTreeMap::new(), BTreeSet::new(), BTreeMap::new());
        Self {
            name,
            arrived,
            doubtful,
            unknown_arrivals: 0,
            cards,
            unedited: String::new(),
            lists: BTreeMap::new(),
            ids: 0,
        }
    }

    /// Takes a message and says so.
    pub(super) fn take(&mut self, notification: &Notification, draft: &Draft) -> Outcome {
        self.arrive(notification, draft);
        let line = line(notification, draft);
        if notification.main_message {
            let group = notification.groups[0].group.clone();
            if line.starts_with(ENDED) {
                self.lists.remove(&group);
            } else {
                self.lists
                    .insert(group, (notification.clone(), list(notification, draft)));
            }
        }
        if let Some(id) = &notification.edits {
            let text = whole_text(notification, draft);
            self.cards
                .entry(id.clone())
                .and_modify(|message| (message.1, message.2) = (line, text));
            return Outcome::Delivered {
                remote_id: Some(id.clone()),
                link: None,
            };
        }
        self.ids += 1;
        let id = format!("m{}", self.ids);
        if notification.main_message {
            let text = whole_text(notification, draft);
            self.cards.insert(
                id.clone(),
                (notification.groups[0].group.clone(), line, text),
            );
        }
        Outcome::Delivered {
            remote_id: Some(id),
            link: None,
        }
    }

    /// A try whose end the sender does not learn.
    pub(super) fn unknown(&mut self, notification: &Notification, draft: &Draft, arrived: bool) {
        if arrived {
            self.arrive(notification, draft);
            self.unknown_arrivals += u32::from(notification.edits.is_none());
        }
        if notification.edits.is_none() {
            self.doubtful.insert(notification.seed.clone());
        }
    }

    /// The message to edit was removed; `None` when nothing is edited.
    pub(super) fn lose(&mut self, notification: &Notification) -> Option<Outcome> {
        if let Some((group, _, text)) = self.cards.remove(notification.edits.as_ref()?) {
            self.lists.remove(&group);
            self.unedited.push_str(&text);
        }
        Some(Outcome::MessageGone)
    }

    /// What a person has read, without the living messages that say that all is over.
    pub(super) fn firing_text(&self) -> String {
        let firing = self
            .cards
            .values()
            .filter(|(_, line, _)| !line.starts_with(ENDED));
        firing
            .map(|(_, _, text)| text.as_str())
            .chain([self.unedited.as_str()])
            .collect::<Vec<_>>()
            .join("\n")
    }

    fn arrive(&mut self, notification: &Notification, draft: &Draft) {
        let text = whole_text(notification, draft);
        for key in notification.groups.iter().flat_map(|about| &about.alerts) {
            let words = key.fingerprint.rsplit('-').next().unwrap_or_default();
            let words = if key.fingerprint.starts_with("Thing") {
                format!("{words}s{}", key.starts_at.0)
            } else {
                continue;
            };
            assert!(
                text.contains(&words),
                "{words} is claimed as told, but not in: {text}\n{notification:?}"
            );
        }
        if matches!(notification.kind, Kind::Digest(_)) {
            self.unedited.push_str(&text);
        }
        if notification.edits.is_none() {
            if self.doubtful.contains(&notification.seed) {
                assert!(
                    notification.possibly_repeated,
                    "a repeat that does not say so: {notification:?}"
                );
            }
            *self.arrived.entry(notification.seed.clone()).or_default() += 1;
        }
    }

    /// Each main message lists the alerts that its group explains now.
    pub(super) fn check_lists(&self, engine: &Engine, dead: &BTreeSet<(TargetName, GroupId)>) {
        for (group, (notification, shown)) in &self.lists {
            let given_up = dead.contains(&(self.name.clone(), group.clone()));
            let current = list(notification, &engine.draft(notification));
            assert!(
                *shown == current || given_up,
                "{group} lists {shown:?}, not {current:?}"
            );
        }
    }

    pub(super) fn check_end(&self, dead: &BTreeSet<(TargetName, GroupId)>) {
        let repeats: u32 = self.arrived.values().map(|times| times - 1).sum();
        assert!(
            repeats <= self.unknown_arrivals,
            "{repeats} repeats, {} unknown",
            self.unknown_arrivals
        );
        for (id, (group, line, _)) in &self.cards {
            let given_up = dead.contains(&(self.name.clone(), group.clone()));
            assert!(
                line.starts_with(ENDED) || given_up,
                "{id} of {} still shows: {line}",
                self.name
            );
        }
    }
}

/// The line that a message shows; a mail cannot be edited, so it is not looked at again.
fn line(notification: &Notification, draft: &Draft) -> String {
    let text = if notification.can.edit {
        draft.discord().content
    } else {
        "✅".to_owned()
    };
    text.lines().next().unwrap_or_default().to_owned()
}

/// The sentence about the alerts that those of a message explain. Without the ages of their texts,
/// for which no message is edited.
fn list(notification: &Notification, draft: &Draft) -> Option<String> {
    whole_text(notification, draft)
        .lines()
        .find(|line| line.contains("Also: "))
        .map(|line| {
            let parts = line.split(" ago)");
            parts
                .filter_map(|part| part.split(" (as of ").next())
                .collect()
        })
}

/// The texts that must each name a new thing: the first line, and the subject of a mail. A digest
/// names things in its list.
pub(super) fn first_sight(notification: &Notification, draft: &Draft) -> Vec<String> {
    match notification.kind {
        Kind::Digest(_) => vec![whole_text(notification, draft)],
        // The notes about a delay can leave a line no room for a second name.
        _ if draft.line().contains(" more (as of ") => {
            vec![whole_text(notification, draft)]
        }
        _ if notification.can.edit => vec![line(notification, draft)],
        _ => vec![draft.line().to_owned(), draft.mail().subject],
    }
}

/// Everything a person can read in it.
fn whole_text(notification: &Notification, draft: &Draft) -> String {
    if !notification.can.edit {
        return draft.mail().text;
    }
    let message = draft.discord();
    let main_message = message
        .embed
        .map(|embed| format!("{}\n{}", embed.title, embed.description));
    let file = message.attachment.map(|file| file.text);
    [Some(message.content), main_message, file]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join("\n")
}
