//! Alerts about the journal itself. They are webhooks like any other, so they are routed, delivered
//! and stored the same way.

use std::time::Duration;

use bytes::Bytes;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{AlertKey, DeliveryId, Engine, Labels, Limits, Timestamp};
use serde_json::json;

use super::event_sender::{Queued, event_of};
use crate::journal::{JournalError, Loss};
use crate::time::rfc3339;

/// The sender's name of such a webhook.
const SOURCE: &str = "gjallarhorn-router";

/// How long such an alert fires. It says what has happened, so nothing ends it.
const DURATION: Duration = Duration::from_secs(24 * 3600);

/// The texts of such an alert.
struct Texts {
    alert: &'static str,
    summary: &'static str,
    action: &'static str,
    description: &'static str,
}

/// The journal, or a part of it, was missing or damaged when it was opened.
pub(super) fn lost(now: Timestamp, lost: &Loss) -> Queued {
    let texts = match lost {
        Loss::Corrupt(_) => Texts {
            alert: "RouterJournalCorrupt",
            summary: "alert router: its journal was damaged, and a new one was created. Check its disk",
            action: "Look at the disk: `dmesg`, `smartctl -iHA`. The damaged file is kept as `journal.db.corrupt`.",
            description: "The content of the old journal is lost: an alert may be sent twice, or late.",
        },
        Loss::Unreadable => Texts {
            alert: "RouterJournalUnreadable",
            summary: "alert router: a part of its journal is unreadable. Open Alertmanager, alerts may be missing here",
            action: "Compare what fires in Alertmanager with the messages here. The router's log names the part, and a copy of the \
                     journal is kept as `journal.db.unreadable`.",
            description: "Messages that were waiting are lost until Alertmanager repeats their alerts; others may come twice.",
        },
        Loss::Deleted => Texts {
            alert: "RouterJournalGone",
            summary: "alert router: its journal is gone. Open Alertmanager, alerts may be missing here",
            action: "Compare what fires in Alertmanager with the messages here. Then find out what deletes files in the \
                     router's `state_dir`.",
            description: "`journal.db` was deleted or emptied while the router was not running. Messages that were waiting \
                          are lost until Alertmanager repeats their alerts; others may come twice.",
        },
        Loss::LogDeleted => Texts {
            alert: "RouterJournalCut",
            summary: "alert router: the end of its journal is gone. Open Alertmanager, alerts may be missing here",
            action: "Compare what fires in Alertmanager with the messages here. Then find out what deletes files in the \
                     router's `state_dir`.",
            description: "`journal.db-wal` was deleted or emptied after the router had been killed. What it received last \
                          is lost until Alertmanager repeats it; other alerts may come twice.",
        },
    };
    alert(now, &texts)
}

/// The name and the fingerprint of the alert of [`not_opened`].
const NOT_OPENED: &str = "RouterJournalNotOpened";

/// The journal could not be opened at the start. A slow disk is no reason for an alert: a migration
/// may take minutes.
pub(super) fn not_opened(now: Timestamp, error: &JournalError) -> Option<Queued> {
    let texts = Texts {
        alert: NOT_OPENED,
        summary: "alert router: cannot open its journal, alerts may be missing here. Read the router's log",
        action: "The router's log has the reason. Check the free space, the owner and the permissions of its `state_dir`.",
        description: "The journal is left as it is, and what waits in it is sent once it can be opened. New alerts are sent meanwhile.",
    };
    (!matches!(error, JournalError::Blocked)).then(|| alert(now, &texts))
}

/// Ends the alert of [`not_opened`].
pub(super) fn opened(engine: &Engine) -> Option<Event> {
    end(engine, |alert| alert.fingerprint == NOT_OPENED)
}

/// The journal was deleted while the router was running.
pub(super) fn deleted(now: Timestamp) -> Queued {
    let texts = Texts {
        alert: "RouterJournalDeleted",
        summary: "alert router: its journal was deleted while it was running. Find out what deletes it",
        action: "Find out what deletes or empties files in the router's `state_dir`: a cleanup job, a restored backup.",
        description: "No alert is lost: the router has written all that it knows into a new journal. `explain` may not know \
                      what happened before.",
    };
    alert(now, &texts)
}

/// Ends the alerts that have fired for long enough.
pub(super) fn ended(engine: &Engine, now: Timestamp) -> Option<Event> {
    end(engine, |alert| now.since(alert.starts_at) >= DURATION)
}

fn end(engine: &Engine, is_over: impl Fn(&AlertKey) -> bool) -> Option<Event> {
    let fire = engine
        .reported_groups(SOURCE)
        .into_iter()
        .flat_map(|group| group.alerts);
    let alerts: Vec<AlertKey> = fire.filter(is_over).collect();
    (!alerts.is_empty()).then(|| Event::Gone {
        source: SOURCE.to_owned(),
        alerts,
    })
}

fn alert(now: Timestamp, texts: &Texts) -> Queued {
    let Texts {
        alert,
        summary,
        action,
        description,
    } = texts;
    let labels = Labels::from([
        ("alertname".to_owned(), (*alert).to_owned()),
        ("severity".to_owned(), "warning".to_owned()),
        ("instance".to_owned(), "gjallarhorn-router".to_owned()),
    ]);
    let alert = json!({
        "status": "firing", "labels": labels, "startsAt": rfc3339(now.0), "fingerprint": alert,
        "annotations": {
            "summary": summary, "action": action, "description": description, "over": "alert router: journal alert cleared",
        },
    });
    let body =
        json!({ "version": "4", "groupKey": texts.alert, "status": "firing", "alerts": [alert] });
    let raw = Bytes::from(body.to_string());
    let delivery = DeliveryId(format!("own-{}", now.0));
    let event = event_of(SOURCE, &delivery, &raw, &Limits::default());
    Queued::with_bytes(event, raw)
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::Policy;

    use super::*;

    #[test]
    fn an_alert_about_the_journal_ends_after_a_day() {
        let (start, mut engine) = (
            Timestamp::from_secs(1_790_000_000),
            Engine::new(Policy::default()),
        );
        engine.apply_event(start, &deleted(start).event);
        assert_eq!(ended(&engine, start.after(DURATION / 2)), None);
        let now = start.after(DURATION);
        engine.apply_event(now, &ended(&engine, now).unwrap());
        assert_eq!(
            (engine.firing_groups().len(), ended(&engine, now)),
            (0, None)
        );
    }

    #[test]
    fn what_the_router_says_is_a_webhook_with_a_line_for_the_phone() {
        let now = Timestamp::from_secs(1_790_000_000);
        let lost = [
            Loss::Corrupt("journal.db.corrupt".into()),
            Loss::Deleted,
            Loss::LogDeleted,
            Loss::Unreadable,
        ];
        let said = lost
            .iter()
            .map(|lost| super::lost(now, lost))
            .chain([deleted(now)])
            .chain(not_opened(now, &JournalError::Full));
        for input in said {
            let Event::Received { webhook, .. } = input.event else {
                panic!("it can be read")
            };
            let summary = &webhook.alerts[0].annotations["summary"];
            assert!(summary.chars().count() <= 100, "{summary}");
            assert_eq!(webhook.alerts[0].starts_at, now);
        }
    }
}
