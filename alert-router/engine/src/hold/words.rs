//! The sentence about a hold. It names the time or the event that ends it.

use super::{Held, Hold, NO_END, Reason};
use crate::describe;
use crate::names::TargetName;
use crate::policy::Policy;
use crate::state::State;
use crate::state::waiting::{Returned, Wait};
use crate::text::day_and_time;
use crate::time::Timestamp;

impl Hold {
    pub(crate) fn in_words(&self, state: &State, policy: &Policy, now: Timestamp) -> Held {
        let until = Some(self.until).filter(|until| *until != NO_END);
        let time = until.map(|until| day_and_time(until, now, &policy.zone));

        let text = match (&self.reason, time) {
            (Reason::ExplainedBy(source), _) => {
                let cause = state.firing(source).map(describe::full_text);
                explained_by(&cause.unwrap_or_default())
            }
            (Reason::Unsent(target), time) => unsent(state, policy, target, time),
            (Reason::Refused, Some(time)) => format!("it was refused, the next try is at {time}"),
            (Reason::MayBeOver, None) => {
                "it seems to be over, so it rings only if it fires again".to_owned()
            }
            (reason, Some(time)) => format!("{} until {time}", reason.words()),
            (reason, None) => reason.words().to_owned(),
        };
        Held {
            why: self.why(),
            until,
            text,
        }
    }
}

/// The [`Held::text`] of a hold that is over. It is not for those that quote a cause or a target.
pub fn in_past_tense(text: &str) -> String {
    let past = |word| match word {
        "comes" => "came",
        "continues" => "continued",
        "fires" => "fired",
        "goes," => "went,",
        "has" => "had",
        "is" => "was",
        "keeps" => "kept",
        "leads" => "led",
        "may" => "might",
        "rings" => "would ring",
        "seems" => "seemed",
        "waits" => "had to wait",
        other => other,
    };
    Vec::from_iter(text.split(' ').map(past)).join(" ")
}

/// The sentence about an alert that has this cause.
pub(crate) fn explained_by(cause: &str) -> String {
    format!("another alert explains it, as long as that fires: {cause}")
}

fn unsent(state: &State, policy: &Policy, target: &TargetName, next_try: Option<String>) -> String {
    let failure = state.target_states.get(target).and_then(|target| {
        let stopped = target.stop_reason.as_ref();
        stopped.or(target.failure_reason.as_ref())
    });

    match (failure, next_try) {
        (Some(failure), Some(time)) => {
            format!("{target} has not taken it ({failure}), the next try is at {time}")
        }
        (Some(failure), None) => {
            format!("{target} has not taken it ({failure}), and is tried again")
        }
        (None, Some(time)) => format!("{target} has not taken it, the next try is at {time}"),
        (None, None) if policy.is_pair() => {
            format!("on its way to {target}, from this router or its partner")
        }
        (None, None) => format!("on its way to {target}"),
    }
}

impl Reason {
    /// The words before `until 07:00`, or all of them if an event ends the hold.
    const fn words(&self) -> &'static str {
        match self {
            Self::Waits(Wait::Arrived) => "waits for an alert that may explain it,",
            Self::Waits(Wait::BeforeNode) => "waits for an alert about its node or cluster,",
            Self::Waits(Wait::CauseEnded | Wait::ClusterRecovered) => {
                "its cause has ended and it may end too, so it waits"
            }
            Self::Waits(Wait::RouterBack | Wait::NodeBack) => {
                "the router has just started and it may end by itself, so it waits"
            }
            Self::Waits(Wait::ClusterSilent) => "waits for an alert about the cluster's hosts,",
            Self::MayBeOver => "it may be over, so it waits for a proof",
            Self::Returned(Returned::SameStart) => "may be a late copy of one that ended, waits",
            Self::Returned(Returned::Flapping) => "comes and goes, waits",
            Self::Returned(Returned::Often(_)) => "keeps returning, quiet",
            Self::Returned(Returned::Muted) => "back under a 🔕",
            Self::Continues => "it continues an alert that has rung, so it waits for its reminder",
            Self::Muted => "🔕",
            Self::Acknowledged => "somebody is on it, no reminders",
            Self::Silenced => "silenced",
            Self::InhibitedInAlertmanager => {
                "inhibited in Alertmanager, as long as its cause fires"
            }
            Self::Maintenance => "maintenance",
            Self::QuietHours => "quiet hours",
            Self::NewTarget => "collected for a new target",
            Self::Infos => "collected with other infos",
            Self::InfoBeside => "an info, so it waits for the next message about its group",
            Self::AfterMessage => "its group has just had a message, so it waits",
            Self::Refused => "it was refused, so it waits for its reminder",
            Self::NoRoute => "no route leads to a target, until `routes` has one",
            Self::ExplainedBy(_) | Self::Unsent(_) => "",
        }
    }
}
