//! All that mutes is listed, each once, with its end and its *Undo*.

use std::sync::{Arc, Mutex};

use serde_json::{Value, json};

use super::guards::{between, form};
use super::*;

/// What an Alertmanager has: the pools with an alert and its severity, and the silences.
#[derive(Default)]
struct Had {
    alerts: Vec<(&'static str, &'static str)>,
    silences: Vec<Value>,
}

struct House {
    router: Router,
    had: Arc<Mutex<Had>>,
}

fn labels(pool: &str, severity: &str) -> Value {
    json!({"alertname": "Degraded", "severity": severity, "instance": "odin", "pool": pool})
}

fn alert(pool: &str, severity: &str) -> Value {
    json!({
        "fingerprint": pool, "startsAt": "2026-01-05T02:10:00Z", "status": "firing", "labels": labels(pool, severity),
        "annotations": {"summary": format!("odin: pool {pool} lost a disk")},
    })
}

impl Had {
    /// The id of a silence is the name of its pool.
    fn answer(&mut self, head: &str) -> Value {
        if let Some(id) = between(head, "DELETE /api/v2/silence/", &[' ']).first() {
            self.silences.retain(|silence| silence["id"] != *id);
        }
        if !head.contains("/alerts/groups") {
            return json!(self.silences);
        }

        let mut alerts = Vec::new();
        for (pool, severity) in &self.alerts {
            let mut alert = alert(pool, severity);
            alert["status"] = match self.silences.iter().any(|one| one["id"] == *pool) {
                true => json!({"state": "suppressed", "silencedBy": [pool], "mutedBy": []}),
                false => json!({"state": "active", "mutedBy": []}),
            };
            alerts.push(alert);
        }
        json!([{"receiver": {"name": "gjallarhorn"}, "alerts": alerts}])
    }
}

impl House {
    fn new() -> House {
        let had = Arc::new(Mutex::new(Had::default()));
        let served = had.clone();
        let address = scrapes::serving(move |head| served.lock().expect("locks").answer(head));
        let further = format!("login: false\nalertmanagers: ['{address}']\n");
        let router = Router::with_token(&further);
        House { router, had }
    }

    fn post(&self, alerts: &[Value]) {
        let webhook = json!({"groupKey": "pools", "alerts": alerts}).to_string();
        let answer = self
            .router
            .ask_with("POST", "/v1/alertmanager", TOKEN, &webhook);
        assert_eq!(answer.0, 200);
    }

    /// Alertmanager has these alerts, and sends them.
    fn fire(&self, alerts: &[(&'static str, &'static str)]) {
        self.had.lock().expect("locks").alerts.extend(alerts);
        let sent = alerts.iter().map(|(pool, severity)| alert(pool, severity));
        self.post(&Vec::from_iter(sent));
    }

    fn silence(&self, pool: &str, severity: &str, author: &str) {
        let labels = labels(pool, severity);
        let labels = labels.as_object().expect("labels").iter();
        let matchers = labels.map(|(name, value)| json!({"name": name, "value": value}));
        let end = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(4);
        self.had.lock().expect("locks").silences.push(json!({
            "id": pool, "endsAt": end.to_string(), "createdBy": author, "status": {"state": "active"},
            "matchers": Vec::from_iter(matchers),
        }));
    }

    /// The lines of `status`, once there are so many. The page and the wall have the same.
    fn muted(&self, count: usize) -> Vec<String> {
        let ends = Instant::now() + LOAD_TIMEOUT;
        loop {
            let (_, status) = self.router.command(&["status", "--json"]);
            let status: Value = serde_json::from_str(&status).expect("is JSON");
            let lines: Vec<String> =
                serde_json::from_value(status["muted"].clone()).expect("lines");
            if lines.len() == count {
                for page in ["/", "/wall"].map(|path| self.page(path)) {
                    for line in &lines {
                        let (line, _) = line.split_once(". Undo: ").expect("an Undo");
                        assert_eq!(page.matches(line).count(), 1, "{line} in {page}");
                    }
                }
                return lines;
            }
            assert!(Instant::now() < ends, "{lines:?}");
            std::thread::sleep(PAUSE);
        }
    }

    fn page(&self, path: &str) -> String {
        self.router.ask("GET", path, "").1
    }

    fn alert_page(&self) -> String {
        let page = self.page("/");
        format!("/alert/{}", between(&page, "href=\"/alert/", &['"'])[0])
    }

    fn press(&self, path: &str, button: &str) {
        let page = self.page(path);
        let seen = between(&page, "name=\"seen\" value=\"", &['"']).concat();
        let body = format!("{}&do={button}&seen={seen}", form(&page));
        let (status, text) = self.router.ask("POST", path, &body);
        assert_eq!(status, 303, "{text}");
    }

    /// Follows an *Undo* of the status page.
    fn undo(&self, path: &str) {
        let link = format!("href=\"{path}\">Undo<");
        assert!(self.page("/").contains(&link), "{}", self.page("/"));
        self.press(path, "");
    }
}

const OURS: &str = "gjallarhorn-router";

#[test]
fn a_silence_does_not_hide_that_somebody_is_on_it_nor_a_maintenance() {
    let house = House::new();
    house.fire(&[("tank", "critical")]);
    house.router.until("/preview", "lost a disk");
    house.press(&house.alert_page(), "ack");
    house.silence("tank", "critical", OURS);
    house.router.command(&["maintenance", "media/films", "1h"]);

    let lines = house.muted(3);
    for (line, beginning) in lines.iter().zip([
        "No messages about media/films until ",
        "odin: pool tank lost a disk (silenced until ",
        "odin: pool tank lost a disk (somebody is on it until ",
    ]) {
        assert!(line.starts_with(beginning), "{lines:?}");
    }

    house.undo("/unsilence/tank");
    house.undo("/maintenance/media/films/0");
    assert_eq!(house.muted(1), lines[2..]);
}

#[test]
fn silences_stay_listed_when_a_third_alert_joins_which_is_not_called_silenced() {
    let house = House::new();
    house.fire(&[("tank", "critical"), ("usb", "critical")]);
    house.silence("tank", "critical", OURS);
    house.silence("usb", "critical", OURS);
    assert!(
        house
            .page(&house.alert_page())
            .contains("<b>Silenced until")
    );

    house.fire(&[("fast", "critical")]);
    let lines = house.muted(2);
    assert!(lines[0].contains("tank") && lines[1].contains("usb"));
    let page = house.page(&house.alert_page());
    assert!(!page.contains("Silenced until"), "{page}");
    assert!(page.contains("2 of its 3 alerts are silenced"), "{page}");
}

#[test]
fn a_silence_on_an_info_is_listed_and_a_foreign_one_says_how_it_ends() {
    let house = House::new();
    house.fire(&[("tank", "info")]);
    house.silence("tank", "info", OURS);
    house.silence("usb", "info", "ada");

    let lines = house.muted(2);
    assert!(lines[0].starts_with("odin: pool tank lost a disk (silenced until"));
    assert!(lines[1].contains("pool=usb") && lines[1].ends_with("`amtool silence expire usb`"));
    assert!(house.page("/").contains("amtool silence expire usb"));

    // The router ends only its own.
    assert_eq!(house.router.ask("GET", "/unsilence/usb", "").0, 404);
    let ticket = form(&house.page("/unsilence/tank"));
    house.router.ask("POST", "/unsilence/usb", &ticket);
    assert_eq!(house.router.ask("POST", "/unsilence/tank", "").0, 403);
    assert_eq!(house.had.lock().expect("locks").silences.len(), 2);
}

#[test]
fn the_silence_of_an_earlier_episode_has_its_undo() {
    let house = House::new();
    house.fire(&[("tank", "critical")]);
    house.silence("tank", "critical", OURS);
    let mut end = alert("tank", "critical");
    (end["status"], end["endsAt"]) = (json!("resolved"), json!("2026-01-05T02:20:00Z"));
    house.post(&[end]);

    // Alertmanager has the alert again, and sends nothing.
    assert!(house.muted(1)[0].contains("lost a disk (silenced until"));
    house.undo("/unsilence/tank");
    assert!(house.had.lock().expect("locks").silences.is_empty());
}
