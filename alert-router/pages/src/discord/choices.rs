//! The alerts that a person may mean, for the completion of `/alert` and for menus.

use std::path::Path;
use std::time::Duration;

use gjallarhorn_daemon::discord_commands::Choice;
use gjallarhorn_daemon::ledger::episodes::{Episode, Episodes, Filter};
use gjallarhorn_daemon::time::day_and_time;
use gjallarhorn_engine::{FiringGroup, GroupId, Timestamp};
use tokio::time::timeout;

use super::Commands;
use super::card::label;
use super::press::{Place, Press};
use crate::history::mark;
use crate::status::overview::in_order;

/// The most entries that Discord takes in a menu or a completion.
pub(super) const MAX_CHOICES: usize = 25;
/// How long a completion waits for the journal or for Prometheus. Discord waits three seconds, and
/// a standby uses one of them.
pub(super) const DEADLINE: Duration = Duration::from_millis(700);

impl Commands {
    /// The open alerts with all these words, the worst first.
    pub(super) fn open_alerts(&self, typed: &str) -> Vec<Choice> {
        let shared = &self.status.controls.shared;
        let groups = shared.engine().firing_groups();
        let groups = in_order(groups, shared.clock.now()).into_iter();

        // A person may also send the text of a completion, which can be cut within a word.
        let typed = typed.to_lowercase().replace('…', "");
        let is_named = |group: &FiringGroup| {
            let mut text = format!("{} {}", group.line, group.id);
            for value in group.shared_labels.values() {
                text.extend([" ", value]);
            }
            let text = text.to_lowercase();
            typed.split_whitespace().all(|word| text.contains(word))
        };
        let named = groups.filter(is_named).take(MAX_CHOICES);
        named.map(|group| self.choice_of(&group)).collect()
    }

    pub(super) fn choice_of(&self, group: &FiringGroup) -> Choice {
        Press::Show(Place::of(group)).choice(label(&group.line, &self.status.secrets))
    }

    /// The same, followed by those that have ended. A silence or a 🔕 can outlast its alert.
    pub(super) async fn alerts_named(&self, typed: &str) -> Vec<Choice> {
        let mut choices = self.open_alerts(typed);

        // The journal knows a host without its port.
        let words = typed.split_whitespace();
        let words = Vec::from_iter(words.filter_map(|word| word.split(':').next()));
        let filter = Filter {
            words: words.join(" "),
            ..Filter::default()
        };
        let read =
            move |directory: &Path| Episodes::open(directory)?.search(None, MAX_CHOICES, &filter);
        let ended = timeout(DEADLINE, self.status.ledger.if_quick(read)).await;
        let (ended, _) = ended.ok().flatten().unwrap_or_default();

        // The journal may be ten seconds behind, so the engine says what is still open.
        let open = self.status.controls.shared.engine().firing_groups();
        let ended = ended.iter().filter(|one| {
            let is_it =
                |group: &FiringGroup| group.id.0 == one.group && group.episode == one.number;
            !one.is_maintenance && !one.is_absence() && !open.iter().any(is_it)
        });
        choices.extend(ended.map(|episode| self.choice_of_ended(episode)));
        choices.truncate(MAX_CHOICES);
        choices
    }

    fn choice_of_ended(&self, episode: &Episode) -> Choice {
        let now = self.status.controls.shared.clock.now();
        let began = day_and_time(&Timestamp(episode.started_ms), &now);
        let text = format!("{} {began} {}", mark(episode).0, episode.text);

        let group = GroupId(episode.group.clone());
        let place = Place::new(group, episode.number, Some(episode.seq));
        Press::Show(place).choice(label(&text, &self.status.secrets))
    }
}
