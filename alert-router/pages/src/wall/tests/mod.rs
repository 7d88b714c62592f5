use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use gjallarhorn_daemon::time::formatted;
use gjallarhorn_engine::{FiringGroup, GroupId, Labels, Severity, Timestamp};
use proptest::collection::{btree_map, vec};
use proptest::prelude::{ProptestConfig, any, prop_assert, proptest};
use proptest::sample::select;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

use super::prometheus::Prometheus;
use super::tiles::{Details, Series, State, Tile, queries, read};
use super::view::{View, render};
use super::{POLICY, Page};
use crate::verdicts::judged::Queried as _;
use crate::verdicts::{Kind, Verdict};

mod every_alert;
mod shown;

/// The labels that choose a tile or its state.
const LABELS: &[&str] = &[
    "instance",
    "pool",
    "cluster",
    "target",
    "severity",
    "alertstate",
    "alertname",
    "alert_state",
    "serial",
];
pub(crate) const NOW: Timestamp = Timestamp::from_secs(1_790_000_000);

/// Responses as Prometheus gives them: the named series, and these alerts. The suite has the tests
/// of the verdicts themselves.
fn recorded(alerts: &[Value]) -> Vec<Vec<Series>> {
    let on_odin = |key: &str, name| json!({"instance": "odin:19134", key: name});
    let (tank, photos) = (on_odin("pool", "tank"), on_odin("target", "photos"));
    let (cluster, pi) = (json!({"cluster": "microk8s"}), json!({"instance": "pi-2"}));
    let mut responses = vec![
        Vec::new(),
        alerts.iter().map(|one| series(one, "1")).collect(),
    ];
    add_figures(
        &mut responses,
        &[
            ("proven", json!({}), "1"),
            ("Tolerated", tank.clone(), "2"),
            ("Used", tank.clone(), "0.6149"),
            ("Nodes", cluster.clone(), "1"),
            ("DueIn", photos.clone(), "33300.5"),
            ("temperature", pi.clone(), "52.1"),
        ],
    );

    for (kind, labels) in [
        (Kind::Pool, tank),
        (Kind::Cluster, cluster),
        (Kind::Backup, photos),
        (Kind::Host, pi),
    ] {
        judge_by_alerts(&mut responses, kind, &labels);
    }
    for (kind, labels, verdict) in [
        (Kind::Pool, on_odin("pool", "usb"), Verdict::Unknown),
        (
            Kind::Host,
            json!({"instance": "pi-1:19134"}),
            Verdict::Healthy,
        ),
        (
            Kind::Host,
            json!({"instance": "pi-1:19193"}),
            Verdict::Unknown,
        ),
    ] {
        judge(&mut responses, kind, &labels, verdict, None);
    }
    responses
}

fn series(labels: &Value, value: &str) -> Series {
    Series {
        metric: serde_json::from_value(labels.clone()).unwrap(),
        value: (1_790_000_000.0, value.to_owned()),
    }
}

/// Adds a verdict. Of several about one thing, the worst counts.
fn judge(
    responses: &mut [Vec<Series>],
    kind: Kind,
    labels: &Value,
    verdict: Verdict,
    word: Option<&str>,
) {
    let code = crate::verdicts::judged::code(kind, verdict, word);
    add_figures(responses, &[(&kind.query_name(), labels.clone(), code)]);
}

/// Adds the verdict on a thing that has no fault but the alerts with its labels.
fn judge_by_alerts(responses: &mut [Vec<Series>], kind: Kind, labels: &Value) {
    let own = series(labels, "").metric;
    let mut alerts = super::alerts::of(&responses[1]);
    alerts.retain(|alert| {
        own.iter()
            .all(|(name, value)| alert.labels.get(name) == Some(value))
    });
    let (verdict, word) = match alerts.iter().map(|alert| alert.state).max() {
        Some(State::Critical) => (Verdict::Critical, Some("has an alert")),
        Some(State::Warning) => (Verdict::Warning, Some("has an alert")),
        Some(State::Unknown) => (Verdict::Unknown, Some("awaits proof")),
        _ => (Verdict::Healthy, None),
    };
    judge(responses, kind, labels, verdict, word);
}

fn tiles(responses: &[Vec<Series>]) -> Vec<Tile> {
    read(responses.to_vec()).0
}

fn details(responses: &[Vec<Series>]) -> Details {
    read(responses.to_vec()).1
}

pub(crate) fn alert(number: usize, severity: Severity, line: &str) -> FiringGroup {
    FiringGroup {
        id: GroupId(format!("{number:016x}")),
        severity,
        line: line.to_owned(),
        since: Timestamp(NOW.0 - 1000 * 60 * i64::try_from(number).unwrap()),
        action: Some("Replace it: `zpool replace tank 0003 NEW`. Do not restart <odin>.".into()),
        runbook_url: Some(
            "https://github.com/a/b/blob/main/rules/runbooks/ZfsPoolDegraded.md".into(),
        ),
        maintenance_until: None,
        episode: 1,
        acknowledged: false,
        suppression: None,
        host: None,
        shared_labels: Labels::new(),
        unknown_since: None,
        unknown_alerts: 0,
        cause: None,
        inhibited: false,
        hold: None,
    }
}

fn view(alerts: Vec<FiringGroup>, tiles: Vec<Tile>) -> View {
    View {
        alerts,
        delivery: Vec::new(),
        numbers: None,
        tiles,
        now: NOW,
    }
}

fn without_details(view: View) -> String {
    render(view, &Default::default(), &Default::default(), None)
}

/// Adds these series to the responses: their names in the label `number`, labels and values.
fn add_figures(responses: &mut [Vec<Series>], figures: &[(&str, Value, &str)]) {
    for (name, labels, value) in figures {
        let mut series = series(labels, value);
        series.metric.insert("number".into(), (*name).to_owned());
        responses[0].push(series);
    }
}

fn page_of(responses: &[Vec<Series>], opened: Option<&str>) -> String {
    let view = view(Vec::new(), tiles(responses));
    render(view, &details(responses), &Default::default(), opened).replace('\u{a0}', " ")
}

/// The page of the recorded house with these further series.
fn with_figures(mut responses: Vec<Vec<Series>>, figures: &[(&str, Value, &str)]) -> String {
    add_figures(&mut responses, figures);
    page_of(&responses, None)
}

/// The HTML of a tile, from its state on.
fn tile_in<'a>(page: &'a str, name: &str) -> &'a str {
    let tiles = page.split("<div class=\"tile ");
    let mut tiles = tiles.map(|tile| tile.split("</div>").next().unwrap());
    let found = tiles.find(|tile| tile.contains(&format!("<b>{name}</b>")));
    found.unwrap_or_else(|| panic!("no tile {name} in {page}"))
}

#[test]
fn a_backup_shows_its_age_its_deadline_and_when_it_was_read_back() {
    let photos = json!({"instance": "odin:19134", "target": "photos"});
    for (age, words) in [
        ("7200", "read back 2 h ago"),
        ("+Inf", "made, not read back"),
    ] {
        let figures = [("ReadBack", age), ("Age", "18000"), ("Waited", "0.351")];
        let figures = figures.map(|(name, value)| (name, photos.clone(), value));
        let page = with_figures(recorded(&[]), &figures);
        for words in [words, ">5 h ago<", "value=\"35\"", "deadline in 9 h"] {
            assert!(page.contains(words), "{words}: {page}");
        }
    }
    assert!(!with_figures(recorded(&[]), &[]).contains("read back"));
}

#[test]
fn a_tile_keeps_its_place_when_it_fails() {
    let names = |alerts: &[Value]| {
        let page = with_figures(recorded(alerts), &[]);
        let names = page.split("<b>").skip(1);
        Vec::from_iter(names.map(|rest| rest.split('<').next().unwrap().to_owned()))
    };
    let order = ["tank", "usb", "microk8s", "photos", "pi-1", "pi-2"];
    assert_eq!(names(&[]), order);
    let hot = json!({"alertstate": "firing", "severity": "critical", "instance": "pi-2"});
    assert_eq!(names(&[hot]), order);
}

#[test]
fn a_yellow_tile_says_why() {
    let fault = |name, host, state| json!({"alertname": name, "alertstate": state, "severity": "warning", "instance": host});
    let faults = [
        fault("NodeSwapOn", "pi-2", "firing"),
        fault("PiHot", "pi-2", "pending"),
    ];
    let page = |host: &str, worse: &[FiringGroup]| {
        let mut swap = alert(
            7,
            Severity::Warning,
            "🟠 pi-2: swap is on again (zram0). Turn it off",
        );
        swap.shared_labels = Labels::from([
            ("alertname".into(), "NodeSwapOn".into()),
            ("instance".into(), host.into()),
        ]);
        without_details(view([&[swap], worse].concat(), tiles(&recorded(&faults))))
    };
    let pool = [alert(1, Severity::Critical, "🔴 odin: pool tank SUSPENDED")];
    // The band says it, and nothing else does.
    assert!(!page("pi-2", &[]).contains("\"why\""));
    for (host, reasons, others) in [
        (
            "pi-2",
            "\"why\"><span>swap is on</span></p>",
            "1 more alert, marked below",
        ),
        (
            "pi-1",
            "\"why\"><span>swap is on</span></p>",
            "Also pi-2: swap is on again (zram0)<",
        ),
    ] {
        let page = page(host, &pool);
        assert!(page.contains(reasons) && page.contains(others), "{page}");
    }
    let page = without_details(view(Vec::new(), tiles(&recorded(&faults[1..]))));
    assert!(page.contains("<span>hot, no alert yet</span>"), "{page}");
}

#[test]
fn a_lost_disk_is_said_once() {
    let fault = |name, state, severity| json!({"alertname": name, "alertstate": state, "severity": severity, "instance": "odin:19134", "pool": "tank"});
    let faults = [
        fault("ZfsRedundancyExhausted", "firing", "critical"),
        fault("ZfsPoolDegraded", "firing", "warning"),
        fault("ZfsSpareInUse", "pending", "warning"),
    ];
    let group = |number, severity, name: &str| FiringGroup {
        shared_labels: Labels::from([("alertname".into(), name.into())]),
        ..alert(number, severity, "x odin: pool tank lost 2 disks")
    };
    let cause = group(1, Severity::Critical, "ZfsRedundancyExhausted");
    let milder = FiringGroup {
        cause: Some(cause.id.clone()),
        ..group(2, Severity::Warning, "ZfsPoolDegraded")
    };
    let page = without_details(view(vec![cause, milder], tiles(&recorded(&faults))));
    assert!(
        page.contains("tile critical") && !page.contains("\"why\""),
        "{page}"
    );
}

#[test]
fn a_shipped_alert_without_a_tile_is_not_overlooked() {
    let fired = |name: &str| {
        let alert = json!({"alertname": name, "severity": "warning", "alertstate": "firing"});
        tiles(&recorded(&[alert]))
    };
    assert!(
        without_details(view(Vec::new(), fired("ExporterDown"))).contains("Look at ExporterDown")
    );
    assert_eq!(fired("KubeQuotaAlmostFull").len(), 6);
}

#[test]
fn the_golden_page_is_as_it_was() {
    let (tiles, details) = read(recorded(&[
        json!({"alertstate": "firing", "severity": "critical", "instance": "odin:19134", "pool": "tank"}),
    ]));
    let alerts = vec![
        alert(
            300,
            Severity::Warning,
            "🟠 pi-ui: power supply too weak: 3 voltage drops in 10 min. Check cable and charger",
        ),
        alert(
            12,
            Severity::Critical,
            "🔴 odin: pool tank DEGRADED, can lose 0 more disks. Replace …0003 now",
        ),
        alert(
            4,
            Severity::Critical,
            "🔴 <img src=x>: \"hostile\" <script>",
        ),
        alert(1, Severity::Info, "🔵 odin: an info is not shown"),
    ];
    insta::with_settings!({description => "Generated by `cargo xtask generate`."}, {
        insta::assert_snapshot!("wall", render(view(alerts, tiles), &details, &Default::default(), None));
    });
}

#[test]
fn the_title_is_green_only_if_everything_is_known() {
    let title = |view: View| {
        without_details(view)
            .split("<span>")
            .nth(1)
            .unwrap()
            .split("</span>")
            .next()
            .unwrap()
            .to_owned()
    };
    let all = |alerts: &[Value]| tiles(&recorded(alerts));
    let known = || {
        all(&[])
            .into_iter()
            .filter(|tile| tile.state == State::Ok)
            .collect::<Vec<_>>()
    };
    assert_eq!(title(view(Vec::new(), known())), "All is well");
    assert_eq!(title(view(Vec::new(), all(&[]))), "Not everything is known");
    let silent = View {
        delivery: vec!["No webhook.".into()],
        ..view(Vec::new(), known())
    };
    assert_eq!(title(silent), "Alerts may be missing");
    let pending = json!({"alertstate": "pending", "severity": "critical", "cluster": "microk8s"});
    assert_eq!(title(view(Vec::new(), all(&[pending]))), "Look at microk8s");
    let two = vec![
        alert(1, Severity::Warning, "🟠 a: b"),
        alert(2, Severity::Critical, "🔴 a: b"),
    ];
    assert_eq!(title(view(two, known())), "1 critical, 1 warning");
}

#[test]
fn a_consequence_is_listed_under_its_cause_unless_that_would_hide_it() {
    let (critical, warning) = (Severity::Critical, Severity::Warning);
    for (cause, cause_unknown, unknown, title) in [
        (critical, None, None, "1 critical<"),
        (warning, None, Some(NOW), "1 warning<"),
        (critical, Some(NOW), Some(NOW), "1 unknown<"),
        (warning, None, None, "1 critical, 1 warning<"),
        (critical, Some(NOW), None, "1 critical, 1 unknown<"),
        (Severity::Info, None, None, "1 critical<"),
    ] {
        let first = FiringGroup {
            unknown_since: cause_unknown,
            ..alert(9, cause, "x odin: the cause")
        };
        let second = alert(1, critical, "x odin: the consequence");
        let second = FiringGroup {
            cause: Some(first.id.clone()),
            unknown_since: unknown,
            ..second
        };
        let page = without_details(view(vec![first, second], Vec::new()));
        assert!(
            page.contains(&format!("<span>{title}")) && page.contains("the consequence"),
            "{title}: {page}"
        );
    }
}

#[test]
fn an_alert_says_until_when_a_person_works_on_its_host() {
    let until = |minutes: i64| Some(Timestamp(NOW.0 + minutes * 60_000));
    let shown = |maintenance_until| {
        let alert = FiringGroup {
            maintenance_until,
            ..alert(4, Severity::Critical, "🔴 odin: down")
        };
        without_details(view(vec![alert], Vec::new()))
    };
    assert!(shown(until(30)).contains("<small>open for 4 min, maintenance until "));
    assert!(shown(until(-1)).contains("<small>open for 4 min</small>"));
}

#[test]
fn a_storm_fits_into_a_small_page_that_loads_nothing() {
    let line = format!("🔴 odin: {}", "x".repeat(100));
    let alerts = (0..200)
        .map(|number| alert(number, Severity::Critical, &line))
        .collect();
    let page = Page {
        part: &without_details(view(alerts, tiles(&recorded(&[])))),
    }
    .to_string();
    assert!(page.len() < 100_000, "{} bytes", page.len());
    assert!(page.contains("200 critical") && page.contains("and 150 more"));
    for word in ["url(", "@import", "src=", " style=", " onclick"] {
        assert!(!page.contains(word), "{word}");
    }
    assert!(!POLICY.contains("unsafe"), "{}", &*POLICY);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Whatever labels and values Prometheus has, they are text on a small page.
    #[test]
    fn no_answer_breaks_the_page(
        responses in vec(vec((btree_map(select(LABELS), "(?s)[<>\"'&:x]{0,9}|.{0,99}", 0..6), any::<f64>()), 0..9), 9),
    ) {
        let names = ["Pool verdict", "Backup verdict", "Host verdict", "Cluster verdict", "Used", "DueIn", "Nodes", "Voter", ""];
        let named = |(name, all): (&str, Vec<(BTreeMap<_, _>, f64)>)| {
            Vec::from_iter(all.into_iter().map(|(mut labels, value)| {
                labels.insert("number", name.to_owned());
                series(&json!(labels), &value.to_string())
            }))
        };
        let responses = Vec::from_iter(names.into_iter().zip(responses).map(named));
        let page = page_of(&responses, None);
        let known = ["h1", "h3", "svg", "use", "span", "main", "section", "div", "b", "small", "p", "progress", "a", "i"];
        for tag in page.split('<').skip(1) {
            let name = tag.trim_start_matches('/').split([' ', '>', '/']).next().unwrap();
            prop_assert!(known.contains(&name), "{name} in {page}");
        }
        prop_assert!(page.len() < 100_000);
    }
}

/// A Prometheus that answers the first `healthy` requests, then with status 503. It answers none
/// before `together` have arrived. Returns the number of requests too.
async fn server(healthy: usize, together: usize) -> (Prometheus, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let config = gjallarhorn_daemon::config::Config {
        prometheus: Some(format!("http://{}/", listener.local_addr().unwrap())),
        ..Default::default()
    };
    let asked = Arc::new(AtomicUsize::new(0));
    let count = asked.clone();
    tokio::spawn(async move {
        let mut waiting = Vec::new();
        loop {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut request = vec![0; 16384];
            assert!(stream.read(&mut request).await.unwrap() > 0);
            let number = count.fetch_add(1, Ordering::SeqCst);
            let mut all = recorded(&[]).concat();
            all.retain(|_| String::from_utf8_lossy(&request).contains("Pool+verdict"));
            waiting.push((stream, response(&all, number < healthy)));
            if number + 1 >= together {
                for (mut stream, response) in waiting.drain(..) {
                    // After the first failure, the router waits for no other answer.
                    let _ = stream.write_all(response.as_bytes()).await;
                }
            }
        }
    });
    let api = gjallarhorn_daemon::api::prometheus::connect(&config, &Default::default());
    (Prometheus::new(api.unwrap().unwrap()), asked)
}

fn response(series: &[Series], is_healthy: bool) -> String {
    let one = |one: &Series| json!({"metric": one.metric, "value": one.value});
    let result = Vec::from_iter(series.iter().map(one));
    let body = json!({"status": "success", "data": {"resultType": "vector", "result": result}})
        .to_string();
    let status = if is_healthy {
        "200 OK"
    } else {
        "503 Service Unavailable"
    };
    let length = body.len();
    format!("HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n{body}")
}

#[tokio::test]
async fn the_queries_go_together_and_their_answer_is_shared_and_unknown_after_a_failure() {
    // The forecast is one more.
    let count = queries().len() + 1;
    let (prometheus, asked) = server(count, count).await;
    let first = prometheus.everything().await.0;
    assert_eq!((first.problem, first.tiles.len()), (None, 6));
    prometheus.everything().await;
    assert_eq!(asked.load(Ordering::SeqCst), count);

    tokio::time::pause();
    tokio::time::advance(Duration::from_secs(35)).await;
    tokio::time::resume();
    let (numbers, details) = prometheus.everything().await;
    let later = crate::verdicts::house::house(&numbers.tiles, &details, numbers.problem);
    let problem = "Prometheus cannot be reached (status 503).";
    assert_eq!(later.subjects_problem.as_deref(), Some(problem));
    let verdicts = Vec::from_iter(later.subjects.iter().map(|one| (one.verdict, one.used)));
    assert_eq!(verdicts, [(Verdict::Unknown, None); 6]);
}

#[test]
fn each_query_fits_into_the_url_of_a_proxy() {
    for query in queries() {
        let path = gjallarhorn_daemon::api::prometheus::query_path(&query);
        assert!(path.len() < 8000, "{}: {query}", path.len());
    }
}
