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
    /// The id of a silence begins with the name of its pool.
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
            let ids = self.silences.iter().filter_map(|one| one["id"].as_str());
            let ids = Vec::from_iter(ids.filter(|id| id.starts_with(pool)));
            let state = if ids.is_empty() {
                "active"
            } else {
                "suppressed"
            };
            alert["status"] = json!({"state": state, "silencedBy": ids, "mutedBy": []});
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
            let [mut lines, waiting]: [Vec<String>; 2] = ["muted", "waiting"]
                .map(|key| serde_json::from_value(status[key].clone()).expect("lines"));
            lines.retain(|line| !waiting.contains(line));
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

#[test]
fn of_two_silences_the_page_has_the_last_end_and_undoes_only_its_own() {
    let house = House::new();
    house.fire(&[("tank", "critical")]);
    house.router.until("/preview", "lost a disk");
    let end = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(10);
    house.silence("tank", "critical", "ada");
    {
        let foreign = &mut house.had.lock().expect("locks").silences[0];
        (foreign["id"], foreign["endsAt"]) = (json!("tank-ada"), json!(end.to_string()));
    }
    house.silence("tank", "critical", OURS);

    let path = house.alert_page();
    let time = gjallarhorn_daemon::time::formatted(end.as_millisecond(), "%H:%M");
    let shown = |has_button: bool| {
        let page = house.page(&path);
        let ends = between(&page, "ilenced until ", &['<', '.']);
        assert!(
            !ends.is_empty() && ends.iter().all(|end| end.ends_with(&time)),
            "{page}"
        );
        assert!(page.contains("amtool silence expire tank-ada"), "{page}");
        assert_eq!(page.contains("\"unsilence\""), has_button, "{page}");
    };
    shown(true);
    house.press(&path, "unsilence");
    shown(false);
    assert_eq!(house.had.lock().expect("locks").silences.len(), 1);
}

#[test]
fn a_ups_on_another_host_and_a_url_have_a_maintenance_and_its_undo() {
    let house = House::new();
    let mut cut = alert("cut", "critical");
    cut["labels"] = json!({"alertname": "Cut", "severity": "critical", "ups": "rack@nas:3493"});
    house.post(&[cut]);
    for name in ["rack", "rack@nas", "rack@nas:3493"] {
        let (_, text) = house.router.command(&["maintenance", name, "1h"]);
        let begun = format!("No messages about {name} for 1h.");
        assert!(text.starts_with(&begun), "{text}");
    }
    house.router.command(&["maintenance", "rack@nas", "0s"]);
    let url = "https://wiki.lan/a%20b?key=secret";
    house.router.command(&["maintenance", url, "1h"]);
    assert!(house.muted(3)[2].starts_with("No messages about wiki.lan/a%20b until"));

    house.undo("/maintenance/rack%40nas%3A3493/0");
    house.undo("/maintenance/wiki.lan/a%2520b/0");
    assert_eq!(
        house.router.command(&["maintenance", url, "0s"]).1,
        "There is no maintenance of wiki.lan/a%20b. Under maintenance: rack.\n"
    );
}

#[test]
fn the_end_of_a_maintenance_does_not_release_what_has_just_ended() {
    let now = jiff::Timestamp::now().as_second();
    let mut cut = alert("cut", "critical");
    cut["annotations"]["evidence"] = json!(format!("fault {now} {now} cut"));
    let mut watchdog = alert("watchdog", "none");
    watchdog["labels"] = json!({"alertname": "Watchdog"});

    // Alertmanager still has the other alert, and waits for its `group_interval`.
    let mut listed = [watchdog, alert("tank", "info")];
    for alert in &mut listed {
        alert["status"] = json!({"state": "active", "silencedBy": [], "mutedBy": []});
    }
    let address = scrapes::serving(move |head| match head.contains("/alerts/groups") {
        true => json!([{"receiver": {"name": "gjallarhorn"}, "alerts": listed}]),
        false => json!([]),
    });
    let folder = tempfile::tempdir().expect("a folder");
    let phone = explain::failing_phone(folder.path());
    let house = House {
        router: Router::with_token(&format!("alertmanagers: ['{address}']\n{phone}")),
        had: Arc::default(),
    };

    house.router.command(&["maintenance", "odin", "1h"]);
    house.post(&[cut, alert("tank", "info")]);
    house.router.command(&["maintenance", "odin", "0s"]);
    let (_, explained) = house.router.command(&["explain", "odin"]);
    assert!(explained.contains("it may be over"), "{explained}");
}
