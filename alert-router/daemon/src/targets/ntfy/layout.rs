//! A notification as the JSON of ntfy.

use gjallarhorn_engine::{ActionLinks, Importance, PushMessage};
use serde_json::{Value, json};

/// The most buttons of a notification.
const MAX_ACTIONS: usize = 3;

/// The JSON of a notification. A tap opens the first link, but never the form for a silence.
pub(super) fn payload(topic: &str, message: &PushMessage) -> Value {
    let priority = match message.importance {
        Importance::High => 5,
        Importance::Normal => 3,
        Importance::Low => 2,
    };
    let action = |link: &gjallarhorn_engine::Link| json!({"action": "view", "label": link.label, "url": link.url});
    // A tap opens the page of the alert, so it needs no button.
    let buttons = message
        .links
        .iter()
        .filter(|link| !link.label.ends_with(ActionLinks::PAGE_LABEL));
    let actions: Vec<Value> = buttons.take(MAX_ACTIONS).map(action).collect();
    let click = message.links.iter().find(|link| link.label != "Silence");
    let click = click.map(|link| link.url.as_str()).unwrap_or_default();
    json!({
        "topic": topic, "title": message.title, "message": message.text, "priority": priority, "click": click,
        "actions": actions,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_has_priority_links_and_no_more_than_three_buttons() {
        let link = |label: &str| gjallarhorn_engine::Link {
            label: label.into(),
            url: format!("https://x/{label}"),
        };
        let links = ["Runbook", "Graph", "Dashboard", "Silence"]
            .map(link)
            .to_vec();
        let message = PushMessage {
            links,
            importance: Importance::Low,
            ..PushMessage::default()
        };
        let json = payload("phone", &message);
        assert_eq!(
            (&json["priority"], &json["click"]),
            (&2.into(), &"https://x/Runbook".into())
        );
        assert_eq!(json["actions"].as_array().map(Vec::len), Some(MAX_ACTIONS));
        let silence = PushMessage {
            links: vec![link("Silence")],
            ..PushMessage::default()
        };
        assert_eq!(payload("phone", &silence)["click"], "");
        assert_eq!(
            json["actions"][0],
            json!({"action": "view", "label": "Runbook", "url": "https://x/Runbook"})
        );
    }
}
