//! The edits that mark short messages as ended. They come after everything else.

use super::Next;
use crate::names::{AttemptId, TargetName};
use crate::notification::{Kind, Notification};
use crate::policy::{Policy, Severity};
use crate::state::State;
use crate::time::Timestamp;

/// The oldest such edit for a target, unless `next` is a notification.
pub(crate) fn or_end_edit(
    next: Next,
    state: &State,
    policy: &Policy,
    target: &TargetName,
    now: Timestamp,
) -> Next {
    let (Some(sent), Some(configured)) =
        (state.target_states.get(target), policy.targets.get(target))
    else {
        return next;
    };
    let is_free = sent.in_flight.is_none() && sent.stop_reason.is_none();
    let Some(edit) = sent.end_edits.front().filter(|_| is_free) else {
        return next;
    };

    match next {
        Next::Notification(_) => next,
        _ if sent.not_before > now => Next::WaitUntil(sent.not_before),
        Next::WaitUntil(_) | Next::Idle => Next::Notification(Box::new(Notification {
            attempt: AttemptId {
                target: target.clone(),
                number: sent.last_attempt + 1,
            },
            can: configured.can,
            kind: Kind::EndEdit,
            groups: Vec::new(),
            edits: Some(edit.id.clone()),
            main_message: false,
            plain: false,
            retried: false,
            severity: Severity::Info,
            at: now,
            since: now,
            held_up: None,
            possibly_repeated: false,
            quiet: true,
            seed: edit.id.clone(),
        })),
    }
}
