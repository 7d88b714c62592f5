//! Renders notifications, and the groups that fire for the status page.
//!
//! `content` collects the content as plain text, `line` makes the first line, which a phone shows.
//! `discord` and `mail` make the messages, within the limits of each; `chat` makes paragraphs with
//! styles, and `push` a title and plain text, for the other kinds of targets. `details` describes a
//! group for its page. `escape` escapes text for Discord, and the template `mail.html` for a mail.
//!
//! `unknown` has the words for an alert without data, `age` those for an old text, `muted` lists
//! what does not ring, and `report` lays out the weekly report. `markup` escapes the answers to
//! commands in Discord.

mod action;
mod age;
mod chat;
mod cluster_name;
mod consequences;
mod content;
mod delay;
pub(crate) mod details;
mod digest;
mod discord;
mod escape;
mod infos;
mod line;
pub(crate) mod links;
mod mail;
pub mod markup;
mod message;
pub(crate) mod muted;
mod push;
pub(crate) mod report;
mod unknown;

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::describe;
use crate::describe::causes::Causes;
use crate::event::Suppression;
use crate::hold::Held;
use crate::names::GroupId;
use crate::notification::{Digest, Kind, Notification};
use crate::plan;
use crate::policy::{Mentions, Policy, Severity};
use crate::reaction;
use crate::state::{Group, State};
use crate::time::Timestamp;
use crate::webhook::Labels;
use content::Content;

pub use details::{AlertDetails, GraphSubject, GroupDetails};
pub use message::{
    Attachment, ChatMessage, DiscordMessage, Embed, Field, Importance, Link, MailMessage,
    PushMessage, Span,
};

/// The content of a notification. Each kind of target renders it in its own format.
#[derive(Clone, Debug)]
pub struct Draft {
    notification: Notification,
    content: Content,
    mentions: Mentions,
}

impl Draft {
    /// Collects the content of a notification.
    pub(crate) fn new(state: &State, policy: &Policy, notification: &Notification) -> Self {
        let content = collect_content(&without_left_out(state, notification), policy, notification);
        let mentions = if content.resolved {
            Mentions::default()
        } else {
            discord::mentions(policy, notification)
        };
        Self {
            notification: notification.clone(),
            content,
            mentions,
        }
    }

    /// The same for a router whose commands work in Discord. A fault's message then names one.
    #[must_use]
    pub fn with_commands(mut self) -> Self {
        let content = &mut self.content;
        content.points_to_command = !content.resolved && content.severity > Severity::Info;
        self
    }

    /// The first line, as plain text.
    pub fn line(&self) -> &str {
        &self.content.line
    }

    /// Renders the Discord message.
    pub fn discord(&self) -> DiscordMessage {
        discord::render(&self.content, self.mentions.clone(), &self.notification)
    }

    /// Renders the mail.
    pub fn mail(&self) -> MailMessage {
        mail::render(&self.content, &self.notification)
    }

    /// Renders the push notification.
    pub fn push(&self) -> PushMessage {
        push::render(&self.content, &self.notification)
    }

    /// The list of all alerts, if the push notification has no room for it.
    pub fn push_attachment(&self) -> Option<Attachment> {
        push::attachment(&self.content, &self.notification)
    }

    /// Renders the message for a chat service.
    pub fn chat(&self) -> ChatMessage {
        chat::render(&self.content, &self.notification)
    }
}

/// The state as a notification shows it. A copy shares the groups that do not change.
fn without_left_out<'a>(state: &'a State, notification: &Notification) -> Cow<'a, State> {
    let mut shown = Cow::Borrowed(state);
    for notified in &notification.groups {
        if !notified.left_out.is_empty()
            && let Some(mut group) = shown.to_mut().groups.remove(&notified.group)
        {
            let left_out = BTreeSet::from_iter(&notified.left_out);
            group.alerts.retain(|alert| !left_out.contains(&alert.key));
            group.episode.peak_severity = notified.severity;
            shown.to_mut().groups.insert(notified.group.clone(), group);
        }
    }
    shown
}

/// The content of a notification: a digest of its groups, or its only group.
fn collect_content(state: &State, policy: &Policy, notification: &Notification) -> Content {
    let mut content = match (notification.kind, notification.groups.as_slice()) {
        (Kind::EndEdit, _) => return Content::for_end_edit(state, notification),
        (Kind::Digest(kind), groups)
            if kind != Digest::Infos || !infos::are_one_whole_group(state, groups) =>
        {
            digest::content(state, policy, notification, kind)
        }
        (_, groups) => match groups
            .first()
            .and_then(|notified| state.groups.get_key_value(&notified.group))
        {
            Some((id, group)) => Content::for_group(id, group, policy, notification),
            None => Content::without_group(notification),
        },
    };
    content
        .omissions
        .extend(age::of_digest(state, notification));
    consequences::add(&mut content, state, notification);
    consequences::add_causes(&mut content, state, notification);
    if state.takes_reactions(notification) && !content.resolved {
        content.hint = Some(reaction::HINT);
    }
    if notification.possibly_repeated {
        let note = if policy.is_pair() {
            "possibly repeated: the other router may have sent it too"
        } else {
            "possibly repeated: an earlier try may have arrived"
        };
        content.note = Some(note.to_owned());
    }
    content.zone = policy.zone.clone();
    content
}

/// A group that fires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FiringGroup {
    /// Its id.
    pub id: GroupId,
    /// Its highest severity.
    pub severity: Severity,
    /// Its description with the mark, as plain text.
    pub line: String,
    /// When it began to fire.
    pub since: Timestamp,
    /// The first thing to do about its most severe alert, as plain text with commands in backticks.
    pub action: Option<String>,
    /// The runbook of that alert: a URL, or a path on the router.
    pub runbook_url: Option<String>,
    /// Until when its messages are held back, because a person works on the host.
    pub maintenance_until: Option<Timestamp>,
    /// The number of its episode.
    pub episode: u64,
    /// A person works on the alerts.
    pub acknowledged: bool,
    /// Why Alertmanager sends none of its alerts at the moment. A 🔕 counts as a silence.
    pub suppression: Option<Suppression>,
    /// The host that all its alerts are about.
    pub host: Option<String>,
    /// The labels that all its firing alerts have.
    pub shared_labels: Labels,
    /// Since when there is no data about its most severe alerts. `line` then says so.
    pub unknown_since: Option<Timestamp>,
    /// How many of its alerts are unknown, or report a silent sender that may have been removed.
    /// [`crate::event::Event::Removed`] closes them.
    pub unknown_alerts: usize,
    /// The group under which it is listed: the one that inhibits all its alerts, or says why it is
    /// unknown.
    pub cause: Option<GroupId>,
    /// Other alerts inhibit all of its alerts.
    pub inhibited: bool,
    /// What holds its next message, or else its reminders.
    pub hold: Option<Held>,
}

/// The groups that fire, the most severe first, then the oldest.
pub(crate) fn firing_groups(state: &State, policy: &Policy) -> Vec<FiringGroup> {
    let open = state.groups.iter().filter(|(_, group)| {
        group.episode.open && !group.is_notice() && !is_dropped(group, policy)
    });
    let causes = Causes::new(state);
    let mut groups: Vec<FiringGroup> = open
        .map(|(id, group)| {
            let alert = describe::main_alert(group);
            FiringGroup {
                id: id.clone(),
                severity: group.severity(),
                line: line::with_mark(
                    line::group_mark(group),
                    &line::open_text(group, policy, state.last_event_at),
                ),
                since: group.episode_start(),
                action: alert.and_then(|alert| content::action_among(alert, &[group])),
                runbook_url: alert.and_then(|alert| links::runbook_url(alert, policy)),
                maintenance_until: group.muting.maintenance_until,
                episode: group.episode.number,
                acknowledged: group.acknowledged_at().is_some(),
                suppression: group
                    .muted_until()
                    .map(Suppression::Silenced)
                    .or(group.muting.suppression),
                host: describe::group_host(group),
                shared_labels: shared_labels(group),
                unknown_since: group.unknown_since(),
                unknown_alerts: group.unknown().count()
                    + usize::from(state.can_forget_sender(group, policy)),
                cause: cause(state, &causes, id).cloned(),
                inhibited: group.is_inhibited(),
                hold: plan::held::of_group(state, policy, group, state.last_event_at),
            }
        })
        .collect();
    groups.sort_by_key(|group| (Reverse(group.severity), group.since));
    groups
}

/// Whether a route drops all alerts of a group, which fired before that route was written.
fn is_dropped(group: &Group, policy: &Policy) -> bool {
    let mut alerts = group.firing().peekable();
    !group.routing.unrouted.is_empty()
        && alerts.peek().is_some()
        && alerts.all(|alert| policy.drops(&alert.labels.to_labels()))
}

/// The group whose message lists all of another one. It has no cause itself.
fn cause<'a>(state: &'a State, causes: &Causes<'a>, id: &'a GroupId) -> Option<&'a GroupId> {
    let inhibitor = |id: &GroupId, group: &Group| {
        // A group with an alert that nothing explains has a message of its own.
        if !group.is_inhibited() {
            return None;
        }
        state
            .inhibitions
            .listed_in(&group.firing().next()?.reference(id))
    };
    let direct = |id: &GroupId| {
        let group = state.groups.get(id)?;
        group
            .unknown_since()
            .and_then(|_| causes.of(id, group))
            .or_else(|| inhibitor(id, group))
    };
    // A chain is short. In a circle every group stands by itself.
    const MAX_CHAIN: usize = 4;
    let chain = std::iter::successors(Some(id), |id| direct(id)).skip(1);
    chain.take(MAX_CHAIN).find(|cause| direct(cause).is_none())
}

fn shared_labels(group: &Group) -> Labels {
    let Some(first) = group.firing().next() else {
        return Labels::new();
    };
    let mut labels = first.labels.to_labels();
    group.retain_shared(&mut labels);
    labels
}

impl FiringGroup {
    /// What a maintenance may call the thing that an alert with these labels is about, apart from
    /// its host.
    pub fn other_names(labels: &Labels) -> Vec<String> {
        crate::state::nodes::other_names(&labels.into())
    }
}
