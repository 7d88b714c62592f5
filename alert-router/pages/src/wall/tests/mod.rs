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
use super::tiles::{Series, State, Tile, details, queries, tiles};
use super::view::{View, render};
use super::{POLICY, Page};

mod every_alert;
mod proof;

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
];
pub(super) const NOW: Timestamp = Timestamp::from_secs(1_790_000_000);

/// Responses to all queries, in their order, as Prometheus gives them.
fn recorded(alerts: &[Value]) -> Vec<Vec<Series>> {
    let tank = json!({"instance": "odin:19134", "pool": "tank"});
    let usb = json!({"instance": "odin:19134", "pool": "usb"});
    let watchdog = json!({"alertname": "Watchdog", "alertstate": "firing", "severity": "info"});
    let proof = json!({"alertname": "Watchdog", "alert_state": "fault", "severity": "info"});
    let alerts = alerts
        .iter()
        .cloned()
        .chain([proof, watchdog])
        .map(|labels| (labels, "1"));
    let responses = [
        vec![(tank.clone(), "2"), (usb.clone(), "NaN")],
        vec![(tank, "0.6149"), (usb, "NaN")],
        vec![(json!({"cluster": "microk8s"}), "1")],
        vec![(
            json!({"instance": "odin:19134", "target": "photos"}),
            "33300.5",
        )],
        vec![
            (json!({"instance": "pi-1:19134"}), "0"),
            (json!({"instance": "pi-1:19193"}), "1"),
            (json!({"instance": "pi-2"}), "0"),
        ],
        vec![(json!({"instance": "pi-2"}), "52.1")],
        vec![(json!({"instance": "pi-2"}), "0")],
        vec![(json!({"instance": "odin:19134", "pool": "tank"}), "0")],
    ];
    let mut responses = responses.to_vec();
    responses.resize(queries().len() - 1, Vec::new());
    responses.push(alerts.collect());
    let series = |(metric, value): (Value, &str)| json!({"metric": metric, "value": [1_790_000_000.123, value]});
    let response = |series: Vec<Value>| serde_json::from_value(Value::Array(series)).unwrap();
    responses
        .into_iter()
        .map(|one| response(one.into_iter().map(series).collect()))
        .collect()
}

pub(super) fn alert(number: usize, severity: Severity, line: &str) -> FiringGroup {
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
    }
}

fn view(alerts: Vec<FiringGroup>, tiles: Vec<Tile>) -> View {
    View {
        alerts,
        delivery: Vec::new(),
        maintenance: Vec::new(),
        numbers: None,
        tiles,
        now: NOW,
    }
}

fn state(tiles: &[Tile], name: &str) -> State {
    tiles.iter().find(|tile| tile.name == name).unwrap().state
}

fn without_details(view: View) -> String {
    render(view, &Default::default(), &Default::default(), None)
}

#[test]
fn a_tile_has_the_state_of_its_alerts() {
    let (calm, has_rules) = tiles(&recorded(&[]));
    assert!(has_rules);
    let names = ["tank", "usb", "microk8s", "photos", "pi-1", "pi-2"];
    let (ok, unknown) = (State::Ok, State::Unknown);
    assert_eq!(
        names.map(|name| state(&calm, name)),
        [ok, unknown, ok, ok, unknown, ok]
    );

    let (bad, _) = tiles(&recorded(&[
        json!({"alertstate": "firing", "severity": "critical", "instance": "odin:19134", "pool": "tank"}),
        json!({"alertstate": "pending", "severity": "critical", "cluster": "microk8s"}),
        json!({"alertstate": "firing", "severity": "warning", "instance": "pi-2", "condition": "under_voltage"}),
        json!({"alertstate": "firing", "severity": "info", "instance": "odin:19134", "target": "photos"}),
    ]));
    let (critical, warning) = (State::Critical, State::Warning);
    assert_eq!(
        names.map(|name| state(&bad, name)),
        [critical, unknown, warning, ok, unknown, warning]
    );
    assert_eq!(bad[0].name, "tank");
}

/// The state and the page of the tile `name`, if the queries with these parts have these values,
/// and these alerts fire.
fn with_counts(name: &str, counts: &[(&str, &str)], alerts: &[Value]) -> Option<(State, String)> {
    let mut responses = recorded(alerts);
    for (part, value) in counts {
        let metric =
            serde_json::from_value(json!({"instance": "odin:19134", "target": "photos"})).unwrap();
        let at = queries()
            .iter()
            .position(|query| query.contains(part))
            .unwrap();
        responses[at].push(Series {
            metric,
            value: (9000.0, (*value).to_owned()),
        });
    }
    let tile = tiles(&responses)
        .0
        .into_iter()
        .find(|tile| tile.name == name)?;
    Some((
        tile.state,
        render(
            view(Vec::new(), vec![tile]),
            &details(&responses),
            &Default::default(),
            None,
        )
        .replace('\u{a0}', " "),
    ))
}

#[test]
fn the_coverage_is_green_only_if_everything_is_seen_covered() {
    assert_eq!(with_counts("coverage", &[], &[]), None);
    let covered = ("\"covered\"", "27");
    for (counts, expected, words) in [
        (&[covered][..], State::Ok, "27 of 27 volumes have a copy"),
        (
            &[covered, ("none|dropped", "5"), ("unknown|new", "2")],
            State::Warning,
            "5 not backed up",
        ),
        (
            &[covered, ("unknown|new", "2")],
            State::Unknown,
            "2 unknown",
        ),
        (
            &[covered, ("claims|datasets", "1")],
            State::Unknown,
            "list unreadable",
        ),
        (&[(covered.0, "NaN")], State::Unknown, ">unknown<"),
    ] {
        let (state, page) = with_counts("coverage", counts, &[]).unwrap();
        assert!(state == expected && page.contains(words), "{page}");
    }
    let dropped = [json!({
        "alertstate": "firing", "severity": "warning", "instance": "odin:19134", "target": "photos", "type": "claim"
    })];
    let states =
        ["coverage", "photos"].map(|name| with_counts(name, &[covered], &dropped).unwrap().0);
    assert_eq!(states, [State::Warning, State::Ok]);
}

#[test]
fn a_backup_that_is_in_time_is_not_green_if_something_is_missing_in_it() {
    for (part, words) in [
        ("backup_part_state", "2 parts missing"),
        ("backup_last_attempt", "last backup not good"),
    ] {
        let (state, page) = with_counts("photos", &[(part, "2")], &[]).unwrap();
        assert!(state == State::Warning && page.contains(words), "{page}");
    }
}

/// Adds these series to the responses: their names in the label `number`, labels and values.
fn add_figures(responses: &mut [Vec<Series>], figures: &[(&str, Value, &str)]) {
    let queries = queries();
    for (name, labels, value) in figures {
        let mut metric: Labels = serde_json::from_value(labels.clone()).unwrap();
        metric.insert("number".into(), (*name).to_owned());
        let is_its = |query: &String| query.contains(&format!("\"number\", \"{name}\""));
        responses[queries.iter().position(is_its).unwrap()].push(Series {
            metric,
            value: (9000.0, (*value).to_owned()),
        });
    }
}

fn page_of(responses: &[Vec<Series>], opened: Option<&str>) -> String {
    let view = view(Vec::new(), tiles(responses).0);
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
fn a_pool_has_the_words_of_zfs_and_a_mark_for_each_disk() {
    let tank =
        |key: &str, value: &str| json!({"instance": "odin:19134", "pool": "tank", key: value});
    let mut responses = recorded(&[]);
    responses[0][0].value.1 = "0".into();
    let single = with_figures(responses.clone(), &[("Designed", tank("job", ""), "0")]);
    assert!(single.contains(">no redundancy<"), "{single}");

    responses[7][0].value.1 = "1".into();
    let disk = |bay| json!({"instance": "odin:19134", "pool": "tank", "vdev": bay, "bay": bay});
    let figures = [
        ("Designed", tank("job", ""), "1"),
        ("Size", tank("job", ""), "24e12"),
        ("PoolState", tank("state", "degraded"), "1"),
        ("spare", disk("1"), "1"),
        ("online", disk("1"), "1"),
        ("in use", disk("10"), "1"),
        ("gone", disk("10"), "1"),
        ("in use", disk("2"), "1"),
        ("online", disk("2"), "1"),
        ("passed", disk("1"), "0"),
        ("passed", disk("2"), "0"),
    ];
    let page = with_figures(responses, &figures);
    for words in [
        ">DEGRADED, can lose 0 more, 1 spare<",
        ">61% of 22 TiB<",
        r#"<i class="works">2</i><i class="lost">10</i><i class="waits">1</i>"#,
    ] {
        assert!(page.contains(words), "{words}: {page}");
    }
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
fn the_coverage_counts_what_was_read_back_and_names_the_rest() {
    let mut responses = recorded(&[]);
    let mut add = |query: &str, data: &str, value: &str| {
        let metric = json!({"instance": "odin:19134", "data": data});
        let at = queries().iter().position(|one| one.contains(query));
        responses[at.unwrap()].push(Series {
            metric: serde_json::from_value(metric).unwrap(),
            value: (9000.0, value.to_owned()),
        });
    };
    add("\"covered\"", "", "3");
    for (data, value) in [("tank/vms", "0"), ("home/<b>", "0"), ("home/db", "1")] {
        add("backup_data_read_back", data, value);
    }
    let view = view(Vec::new(), tiles(&responses).0);
    let page = render(view, &details(&responses), &Default::default(), None);
    assert!(page.contains("1 of 3 read back"), "{page}");
    assert!(page.contains("not home/&#60;b&#62; and 1 more"), "{page}");
}

/// The tiles with series of the alert rules that remember a fault, which was last seen so many
/// minutes ago.
fn with_fault(labels: &Value, alert_state: &str, fires: bool, minutes: i64) -> Vec<Tile> {
    let series = |further: Value, value: i64| {
        let mut metric: Labels = serde_json::from_value(labels.clone()).unwrap();
        metric.extend(serde_json::from_value::<Labels>(further).unwrap());
        Series {
            metric,
            value: (1_790_000_000.0, value.to_string()),
        }
    };
    let mut responses = recorded(&[]);
    let alerts = responses.last_mut().unwrap();
    alerts.push(series(
        json!({"alert_state": alert_state, "alert_id": "a", "alert_group": "b"}),
        1,
    ));
    alerts.push(series(
        json!({"alert_id": "a", "alert_group": "b"}),
        NOW.secs() - minutes * 60,
    ));
    alerts.extend(fires.then(|| series(json!({"alertstate": "firing"}), 1)));
    tiles(&responses).0
}

#[test]
fn a_tile_follows_the_recorded_state_of_a_fault() {
    let tank = json!({"alertname": "ZfsDataErrors", "severity": "critical", "instance": "odin:19134", "pool": "tank"});
    for (alert_state, fires, minutes, expected) in [
        ("fault", false, 0, State::Warning),
        ("fault", true, 0, State::Critical),
        ("no_data", true, 10, State::Unknown),
        ("no_data", false, 10, State::Unknown),
        ("no_data", true, 13 * 60, State::Ok),
        ("healthy", false, 0, State::Ok),
    ] {
        assert_eq!(
            state(&with_fault(&tank, alert_state, fires, minutes), "tank"),
            expected,
            "{alert_state} {fires}"
        );
    }
    let page = without_details(view(Vec::new(), with_fault(&tank, "no_data", true, 10)));
    assert!(
        page.contains(&format!(
            "some data missing since {}",
            formatted(NOW.0 - 600_000, "%H:%M")
        )),
        "{page}"
    );
    assert!(tile_in(&page, "tank").contains("<progress"), "{page}");

    let mut tiles = with_fault(&tank, "no_data", true, 10);
    for tile in &mut tiles {
        tile.facts.clear();
    }
    let page = without_details(view(Vec::new(), tiles));
    assert!(tile_in(&page, "tank").contains(">no data since"), "{page}");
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
        without_details(view([&[swap], worse].concat(), tiles(&recorded(&faults)).0))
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
    let page = without_details(view(Vec::new(), tiles(&recorded(&faults[1..])).0));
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
    let page = without_details(view(vec![cause, milder], tiles(&recorded(&faults)).0));
    assert!(
        page.contains("tile critical") && !page.contains("\"why\""),
        "{page}"
    );
}

#[test]
fn a_shipped_alert_without_a_tile_is_not_overlooked() {
    let fired = |name: &str| {
        with_fault(
            &json!({"alertname": name, "severity": "warning"}),
            "fault",
            true,
            0,
        )
    };
    assert!(
        without_details(view(Vec::new(), fired("ExporterDown"))).contains("Look at ExporterDown")
    );
    assert_eq!(fired("KubeQuotaAlmostFull").len(), 6);
}

#[test]
fn bad_news_is_not_green_if_only_the_rules_of_another_project_are_loaded() {
    for (query, value, name) in [
        (0, "-1", "tank"),
        (2, "-1", "microk8s"),
        (3, "-5", "photos"),
        (6, "2", "pi-2"),
        (7, "1", "tank"),
    ] {
        let mut responses = recorded(&[]);
        responses[query][0].value.1 = value.into();
        assert_eq!(state(&tiles(&responses).0, name), State::Warning, "{query}");
    }
}

#[test]
fn nothing_is_green_without_alert_rules() {
    let mut responses = recorded(&[]);
    responses.last_mut().unwrap().clear();
    let (tiles, has_rules) = tiles(&responses);
    assert!(!has_rules && tiles.iter().all(|tile| tile.state == State::Unknown));

    let mut responses =
        recorded(&[json!({"alertname": "Watchdog", "alertstate": "firing", "severity": "none"})]);
    responses.last_mut().unwrap().pop();
    assert!(
        !super::tiles::tiles(&responses).1,
        "the Watchdog of another project counts"
    );

    let mut responses = recorded(&[]);
    responses.last_mut().unwrap().remove(0);
    assert!(
        !super::tiles::tiles(&responses).1,
        "a Watchdog that has not passed the recording rules counts"
    );
}

#[test]
fn the_golden_page_is_as_it_was() {
    let (tiles, _) = tiles(&recorded(&[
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
        insta::assert_snapshot!("wall", without_details(view(alerts, tiles)));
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
    let all = |alerts: &[Value]| tiles(&recorded(alerts)).0;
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
        part: &without_details(view(alerts, tiles(&recorded(&[])).0)),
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
        let series = |(labels, value): (BTreeMap<&str, String>, f64)| Series {
            metric: labels.into_iter().map(|(name, value)| (name.to_owned(), value)).collect(),
            value: (0.0, value.to_string()),
        };
        let responses: Vec<Vec<Series>> = responses.into_iter().map(|one| one.into_iter().map(series).collect()).collect();
        let page = without_details(view(Vec::new(), tiles(&responses).0));
        let known = ["h1", "h3", "svg", "use", "span", "main", "section", "div", "b", "small", "p", "progress", "a"];
        for tag in page.split('<').skip(1) {
            let name = tag.trim_start_matches('/').split([' ', '>', '/']).next().unwrap();
            prop_assert!(known.contains(&name), "{name} in {page}");
        }
        prop_assert!(page.len() < 100_000);
    }
}

/// A Prometheus that answers the first `healthy` requests, then with status 503. Returns its URL
/// and the number of requests.
async fn server(healthy: usize) -> (String, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    let asked = Arc::new(AtomicUsize::new(0));
    let count = asked.clone();
    tokio::spawn(async move {
        let responses = recorded(&[]);
        loop {
            let (mut stream, _) = listener.accept().await.unwrap();
            assert!(stream.read(&mut [0; 4096]).await.unwrap() > 0);
            let number = count.fetch_add(1, Ordering::SeqCst);
            let result: Vec<Value> = responses[number % responses.len()]
                .iter()
                .map(|series| json!({"metric": series.metric, "value": [series.value.0, series.value.1]}))
                .collect();
            let body =
                json!({"status": "success", "data": {"resultType": "vector", "result": result}})
                    .to_string();
            let status = if number < healthy {
                "200 OK"
            } else {
                "503 Service Unavailable"
            };
            let head = format!(
                "HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n",
                body.len()
            );
            stream.write_all((head + &body).as_bytes()).await.unwrap();
        }
    });
    (url, asked)
}

#[tokio::test]
async fn numbers_are_shared_and_unknown_after_a_failure() {
    let (url, asked) = server(queries().len()).await;
    let prometheus = Prometheus::new(
        gjallarhorn_daemon::api::prometheus::connect(
            &gjallarhorn_daemon::config::Config {
                prometheus: Some(url),
                ..Default::default()
            },
            &Default::default(),
        )
        .unwrap()
        .unwrap(),
    );
    let first = prometheus.numbers().await;
    assert_eq!((first.problem, first.tiles.len()), (None, 6));
    prometheus.numbers().await;
    assert_eq!(
        asked.load(Ordering::SeqCst),
        queries().len(),
        "one answer serves all viewers"
    );

    tokio::time::pause();
    tokio::time::advance(Duration::from_secs(20)).await;
    tokio::time::resume();
    let later = prometheus.numbers().await;
    assert_eq!(
        later.problem.as_deref(),
        Some("Prometheus cannot be reached (status 503).")
    );
    assert_eq!(later.tiles.len(), 6);
    for tile in later.tiles {
        assert!(
            tile.state == State::Unknown && tile.facts.values().all(|value| value.is_nan()),
            "{tile:?}"
        );
    }
}

#[test]
fn a_host_shows_its_basics_and_is_not_green_without_its_disk() {
    for (disk, words, state) in [
        ("0.452", ">45%<", State::Ok),
        ("NaN", "disk unknown", State::Unknown),
    ] {
        let mut responses = recorded(&[]);
        let numbers = [
            ("disk", disk),
            ("RAM", "0.3"),
            ("load", "1.26"),
            ("network", "2600000"),
        ];
        let series = numbers
            .map(|(name, value)| json!({"metric": {"instance": "pi-2:19134", "number": name}, "value": [0, value]}));
        responses[queries().len() - 2] = serde_json::from_value(json!(series)).unwrap();
        let tile = tiles(&responses)
            .0
            .into_iter()
            .find(|tile| tile.name == "pi-2")
            .unwrap();
        assert_eq!(tile.state, state);
        let page = with_figures(responses, &[]);
        for words in [words, ">30%<", ">52<", "load 1.3", "network 3 MB/s"] {
            assert!(page.contains(words), "{words}: {page}");
        }
    }
}

#[test]
fn a_host_whose_second_exporter_is_down_keeps_its_numbers_and_is_not_green() {
    let mut responses = recorded(&[]);
    responses[4][2].value.1 = "0.5".into();
    let (tiles, _) = tiles(&responses);
    assert_eq!(state(&tiles, "pi-2"), State::Unknown);
    let page = without_details(view(Vec::new(), tiles));
    assert!(
        page.contains("one exporter does not answer") && page.contains("52"),
        "{page}"
    );
}
