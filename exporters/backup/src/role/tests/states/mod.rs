//! What people are told when a backup is late, empty, or gone: the table in docs/backup/targets.md,
//! made by reading every kind of source in every state and giving the pages to the alert rules.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::process::Command;

use gjallarhorn_rig::place::checkout;
use serde_json::json;

use super::*;

mod list;
mod sources;

use list::{OK, STATES, State, Store};
use sources::{KINDS, Prepare};

/// A page at noon.
struct Page {
    text: String,
    /// The text of `explain`.
    explained: String,
}

impl Page {
    fn value(&self, family: &str) -> Option<f64> {
        let line = self.text.lines().find(|line| {
            line.strip_prefix(family)
                .is_some_and(|rest| rest.starts_with('{'))
        })?;
        line.rsplit(' ').next()?.parse().ok()
    }

    fn is(&self, family: &str, value: f64) -> bool {
        self.value(family)
            .is_some_and(|found| (found - value).abs() < 0.1)
    }

    fn is_late(&self) -> bool {
        self.value("backup_deadline_timestamp_seconds").unwrap() < NOON as f64
    }

    fn has_result(&self, word: &str) -> bool {
        self.text.contains(&format!("result=\"{word}\"}} 1\n"))
    }
}

/// What the role reports of a source at noon. It has been read after each earlier backup, and is
/// restarted each time.
fn page(kind: &'static str, prepare: Prepare, state: &State) -> Option<Page> {
    let before = |count: usize| {
        let earlier = State {
            backups: &state.backups[..count],
            item: OK.item,
            store: Store::Readable,
            ..*state
        };
        (earlier, NOON - state.backups[count - 1].0 * 3600 + 600)
    };
    let earlier = (1..state.backups.len())
        .filter(|_| !state.has_neighbour)
        .map(before);
    let (mut records, mut page) = (BTreeMap::new(), None);
    for (state, now) in earlier.chain([(*state, NOON)]) {
        let folder = tempfile::tempdir().unwrap();
        let (config, source) = prepare(&state, folder.path())?;
        let config = format!(
            "{{coverage: {{claims: false, datasets: false}}, targets: {{x: {{{config}, every: 24h}}}}}}"
        );
        let config: Config = parse("backup", &config).unwrap();
        let mut role = Backup::new(
            &config,
            folder.path(),
            &folder.path().join("state"),
            &Health::new("test"),
        )
        .unwrap();
        let target = &mut role.targets[0];
        target.kind = kind;
        if source.is_some() {
            target.source = Mutex::new(source);
        }
        // It has been expected for three days.
        target.state = Mutex::new((
            Arc::new(TargetState::remembered(
                records,
                &target.plan,
                utc(at(NOON - 3 * DAY)),
            )),
            None,
        ));
        let stage = Stage::new(role);
        stage.rounds(at(if state.backups.is_empty() {
            NOON - 3 * DAY
        } else {
            now
        }));
        stage.rounds(at(now));
        let word = stage.state_of(kind, "x").unwrap();
        let health = format!(
            "gjallarhorn_source_state{{role=\"backup\",source=\"{kind}\",item=\"x\",state=\"{word}\"}} 1\n"
        );
        page = Some(Page {
            text: stage.page(at(now)) + &health,
            explained: stage.role.explain(at(now)),
        });
        records = stage.role.targets[0].state().0.records.clone();
    }
    page
}

/// The page of each source in each state that it can be in.
fn pages() -> BTreeMap<String, Page> {
    let (mut pages, mut wrong) = (BTreeMap::new(), String::new());
    for state in &STATES {
        for (kind, prepare) in KINDS {
            let Some(page) = page(kind, prepare, state) else {
                continue;
            };
            if !(state.sign)(&page) {
                let _ = writeln!(wrong, "== {kind}, {}\n{}", state.name, page.explained);
            }
            pages.insert(format!("{kind} {}", state.name), page);
        }
    }
    assert!(
        wrong.is_empty(),
        "there is no sign of these states:\n{wrong}"
    );
    pages
}

#[test]
fn each_source_shows_each_state_that_it_can_see() {
    assert_eq!(pages().len(), 99);
}

/// The alerts that fire for each page, by its name, after it was there for six hours. The clock of
/// promtool starts in 1970, so the times are moved there.
fn alerts(pages: &BTreeMap<String, Page>) -> BTreeMap<String, Vec<String>> {
    const END: u64 = 10 * DAY;
    let mut series = Vec::new();
    for (name, page) in pages {
        for line in page
            .text
            .lines()
            .filter(|line| !line.starts_with('#') && !line.is_empty())
        {
            let (labels, value) = line.rsplit_once(' ').unwrap();
            let value: f64 = value.parse().unwrap();
            let is_time = labels.contains("_timestamp_seconds{") && value > 0.0;
            // What is older than ten days becomes that old.
            let value = if is_time {
                (value - (NOON - END) as f64).max(1.0)
            } else {
                value
            };
            let labels = labels.replacen('{', &format!("{{instance=\"{name}\","), 1);
            series.push(json!({"series": labels, "values": format!("_x234 {value}x6")}));
        }
    }
    let expression = "count by (alertname, instance) (ALERTS{alertstate=\"firing\"})";
    let test = json!({
        "rule_files": [checkout().join("rules/essential/backup.yaml")],
        "evaluation_interval": "1h",
        "tests": [{
            "interval": "1h",
            "input_series": series,
            // It says what it got instead.
            "promql_expr_test": [{"expr": expression, "eval_time": "10d", "exp_samples": []}],
        }],
    });
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("pages.yaml");
    fs::write(&file, test.to_string()).unwrap();
    let promtool = Command::new(checkout().join("tests/rig/peers/peer.sh"))
        .args(["promtool", "test", "rules"])
        .arg(file)
        .output();
    let promtool = promtool.unwrap();
    let said = String::from_utf8([promtool.stdout, promtool.stderr].concat()).unwrap();
    let (_, got) = said
        .split_once("got:")
        .unwrap_or_else(|| panic!("no alert fires: {said}"));
    let mut alerts: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for found in got.split("alertname=\"").skip(1) {
        let words: Vec<&str> = found.split('"').collect();
        alerts
            .entry(words[2].to_owned())
            .or_default()
            .push(words[0].to_owned());
    }
    alerts.values_mut().for_each(|names| names.sort());
    alerts
}

fn table() -> String {
    let pages = pages();
    let alerts = alerts(&pages);
    let mut table = "| the backup is | alert | sources |\n|---|---|---|\n".to_owned();
    for State { name, .. } in &STATES {
        let mut rows: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for (kind, _) in KINDS
            .iter()
            .filter(|(kind, _)| pages.contains_key(&format!("{kind} {name}")))
        {
            let alert = alerts
                .get(&format!("{kind} {name}"))
                .map_or("none".to_owned(), |alerts| alerts.join(", "));
            rows.entry(alert).or_default().push(kind);
        }
        for (alert, kinds) in rows {
            let kinds = if kinds.len() == KINDS.len() {
                "all".to_owned()
            } else {
                kinds.join(", ")
            };
            let _ = writeln!(table, "| {name} | {alert} | {kinds} |");
        }
    }
    table
}

#[test]
#[ignore = "needs promtool"]
fn the_readme_says_what_each_source_reports_in_each_state() {
    let table = table();
    let readme = include_str!("../../../../../../docs/backup/targets.md");
    assert!(
        readme.contains(&table),
        "docs/backup/targets.md must have this table:\n{table}"
    );
}
