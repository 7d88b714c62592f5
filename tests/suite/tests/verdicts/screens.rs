//! Compares what each screen shows with the verdicts that a test names.

use std::collections::BTreeMap;

use anyhow::{Context as _, Result, bail, ensure};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::tree;
use serde_json::Value;

/// The worst is the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Verdict {
    Healthy,
    Unknown,
    Warning,
    Critical,
}

/// By kind and name. A disk has the end of its serial number, and a website its path.
pub(super) type Verdicts = BTreeMap<(String, String), Verdict>;

/// The disk that is in no pool, so that the wall has no mark for it.
const SYSTEM_DISK: &str = "W2UD";

impl Verdict {
    /// Of a word in JSON, a class of the wall, or a colour of Grafana.
    fn of(word: &str) -> Result<Verdict> {
        Ok(match word {
            "healthy" | "ok" | "works" | "waits" | "green" | "blue" => Self::Healthy,
            "unknown" | "unsure" | "#808080" => Self::Unknown,
            "warning" | "warns" | "lost" | "fails" | "orange" => Self::Warning,
            "critical" | "red" => Self::Critical,
            _ => bail!("{word} is no verdict"),
        })
    }
}

fn key(kind: &str, name: &str) -> (String, String) {
    let name = match kind {
        "disk" => &name[name.len().saturating_sub(4)..],
        "website" => name.rsplit('/').next().unwrap_or(name),
        "ups" => name.split('@').next().unwrap_or(name),
        _ => name,
    };
    (kind.to_owned(), name.to_owned())
}

fn of_kind<'a>(all: &'a Verdicts, kind: &'a str) -> impl Iterator<Item = (&'a str, Verdict)> {
    let own = all.iter().filter(move |((own, _), _)| own == kind);
    own.map(|((_, name), verdict)| (name.as_str(), *verdict))
}

fn same(screen: &str, shown: &Verdicts, wanted: &Verdicts) -> Result<()> {
    let keys = shown.keys().chain(wanted.keys());
    let wrong: BTreeMap<_, _> = keys
        .map(|key| (key, (shown.get(key), wanted.get(key))))
        .filter(|(_, (shown, wanted))| shown != wanted)
        .collect();
    ensure!(wrong.is_empty(), "{screen}, shown and wanted: {wrong:?}");
    Ok(())
}

/// The text between two marks.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Result<&'a str> {
    let (_, rest) = text.split_once(start).context(start.to_owned())?;
    Ok(rest.split_once(end).context(end.to_owned())?.0)
}

pub(super) fn json(body: &str, wanted: &Verdicts) -> Result<()> {
    let status: Value = serde_json::from_str(body)?;
    let mut shown = Verdicts::new();
    for subject in status["subjects"].as_array().context("no subjects")? {
        let field = |name: &str| subject[name].as_str().unwrap_or_default();
        let verdict = Verdict::of(field("verdict"))?;
        shown.insert(key(field("kind"), field("name")), verdict);
    }
    same("the JSON", &shown, wanted)?;

    let over_all = Verdict::of(status["verdict"].as_str().unwrap_or_default())?;
    let worst = wanted.values().max().context("no subjects")?;
    let is_right = match worst {
        Verdict::Healthy => over_all == Verdict::Healthy,
        _ => over_all >= *worst,
    };
    ensure!(is_right, "the JSON says {over_all:?} of the house");
    Ok(())
}

/// The wall, the page `/` and `status` have the title and the reason of the JSON.
pub(super) fn headlines(json: &str, wall: &str, first_page: &str, command: &str) -> Result<()> {
    let status: Value = serde_json::from_str(json)?;
    let title = status["title"].as_str().context("no title")?;
    let titles = [
        between(between(wall, "<h1", "</h1>")?, "<span>", "</span>")?,
        between(first_page, "<title>", "</title>")?,
        command.split(".\n").next().unwrap_or_default(),
    ];
    ensure!(titles == [title; 3], "the JSON has {title}: {titles:?}");

    let verdict = Verdict::of(status["verdict"].as_str().unwrap_or_default())?;
    ensure!(Verdict::of(between(wall, "<h1 class=\"", "\"")?)? == verdict);
    // The wall joins the end of a serial number, and a page escapes marks.
    let words = status["reason"].as_str().unwrap_or_default().split(' ');
    for word in words.filter(|word| word.chars().all(char::is_alphanumeric)) {
        let has_it = [wall, first_page, command].map(|shown| shown.contains(word));
        ensure!(has_it == [true; 3], "{word} of the reason: {has_it:?}");
    }
    Ok(())
}

pub(super) fn command(text: &str, wanted: &Verdicts) -> Result<()> {
    let lines = between(text, "\nHouse\n", "\n\n")?.lines();
    let lines = lines.filter_map(|line| line.trim().split_once(' '));
    in_words(text, &Vec::from_iter(lines), wanted).context("status")
}

pub(super) fn first_page(html: &str, wanted: &Verdicts) -> Result<()> {
    let lines = between(html, "aria-label=\"House\">", "</ul>")?.lines();
    let lines = lines.filter_map(|line| line.split_once("\">")?.1.split_once("</b>"));
    in_words(html, &Vec::from_iter(lines), wanted).context("the page /")
}

/// Each line has a verdict and names its subjects, apart from that of the healthy ones, which
/// counts them.
fn in_words(whole: &str, lines: &[(&str, &str)], wanted: &Verdicts) -> Result<()> {
    let mut named = Verdicts::new();
    let (mut healthy, mut counted) = (0, BTreeMap::<(String, Verdict), usize>::new());
    for (word, line) in lines {
        let (verdict, line) = (Verdict::of(word)?, line.trim());
        if verdict == Verdict::Healthy {
            let numbers = line
                .split(' ')
                .filter_map(|word| word.parse::<usize>().ok());
            healthy += numbers.sum::<usize>();
            continue;
        }
        let (names, _reason) = line.split_once(": ").context("no reason")?;
        let names = names.split(" on ").next().unwrap_or(names);
        let is_meant = |(kind, name): &&(String, String)| {
            names.to_lowercase().starts_with(kind.as_str()) && names.contains(name.as_str())
        };
        let meant: Vec<_> = wanted.keys().filter(is_meant).collect();
        let kind = meant.first().with_context(|| format!("what is {line}?"))?;
        if let Ok(more) = between(names, " and ", " more") {
            *counted.entry((kind.0.clone(), verdict)).or_default() += more.parse::<usize>()?;
        }
        named.extend(meant.into_iter().map(|key| (key.clone(), verdict)));
    }

    // The others must be as many as the lines count.
    let mut shown = named;
    for (key, verdict) in wanted {
        let left = match verdict {
            Verdict::Healthy => &mut healthy,
            _ => counted.entry((key.0.clone(), *verdict)).or_default(),
        };
        if *left > 0 && !shown.contains_key(key) {
            *left -= 1;
            shown.insert(key.clone(), *verdict);
        }
    }
    same("its lines", &shown, wanted)?;
    let too_many = healthy + counted.values().sum::<usize>();
    ensure!(too_many == 0, "it counts too many: {lines:?}");

    let is_well = wanted.values().all(|one| *one == Verdict::Healthy);
    ensure!(whole.contains("All is well") == is_well, "{whole}");
    Ok(())
}

/// The websites share a tile, and the disks are marks on their pools.
pub(super) fn wall(html: &str, wanted: &Verdicts) -> Result<()> {
    let (mut shown, mut marks) = (Verdicts::new(), Vec::new());
    for section in html.split("<section class=\"").skip(1) {
        let kind = section.split("s\"").next().unwrap_or_default();
        for tile in section.split("<div class=\"tile ").skip(1) {
            let verdict = Verdict::of(tile.split('"').next().unwrap_or_default())?;
            let key = match between(tile, "<b>", "</b>")? {
                "coverage" => key("coverage", "coverage"),
                "power" => key("ups", "rack"),
                "websites" => key("website", "all"),
                name => key(kind, name),
            };
            shown.insert(key, verdict);
            for mark in tile.split("<i class=\"").skip(1).filter(|_| kind == "pool") {
                marks.push(Verdict::of(mark.split('"').next().unwrap_or_default())?);
            }
        }
    }

    let mut tiles = wanted.clone();
    tiles.retain(|(kind, _), _| kind != "disk" && kind != "website");
    let worst = of_kind(wanted, "website").map(|(_, one)| one).max();
    tiles.insert(key("website", "all"), worst.context("no website")?);
    same("the wall", &shown, &tiles)?;

    let disks = of_kind(wanted, "disk").filter(|(name, _)| *name != SYSTEM_DISK);
    let mut disks: Vec<Verdict> = disks.map(|(_, verdict)| verdict).collect();
    disks.sort();
    marks.sort();
    ensure!(marks == disks, "the wall marks {marks:?}, not {disks:?}");
    Ok(())
}

/// A query of a shipped dashboard, and the colour of each of its values.
struct Query {
    expr: String,
    colours: Value,
}

impl Query {
    /// The one with this legend, or in a table the first.
    fn of(dashboard: &str, title: &str, legend: &str) -> Result<Query> {
        let file = checkout().join(format!("dashboards/gjallarhorn-{dashboard}.json"));
        let dashboard: Value = serde_json::from_str(&tree::read(&file)?)?;
        let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
        let panels = list(&dashboard["panels"]);
        let mut panels = panels
            .iter()
            .flat_map(|row| [vec![row.clone()], list(&row["panels"])].concat());
        let panel = panels.find(|panel| panel["title"] == title && panel["type"] != "row");
        let panel = panel.context(title.to_owned())?;

        let mut targets = list(&panel["targets"]).into_iter();
        let target = targets.find(|target| target["legendFormat"] == legend);
        let target = target.context(legend.to_owned())?;
        let is_its = |one: &&Value| {
            let name = &one["matcher"]["options"];
            *name == target["refId"] || name == "State" || name == "Verdict"
        };
        let overrides = list(&panel["fieldConfig"]["overrides"]);
        let properties = overrides.iter().filter(is_its);
        let mut properties = properties.flat_map(|one| list(&one["properties"]));
        let mappings = properties.find(|one| one["id"] == "mappings");

        let expr = target["expr"].as_str().context("no query")?;
        Ok(Query {
            expr: expr.replace("$job", ".*").replace("$instance", ".*"),
            colours: mappings.unwrap_or_default()["value"][0]["options"].clone(),
        })
    }

    /// The labels and the value of each series.
    fn run(&self, prometheus: &str) -> Result<Vec<(Value, String)>> {
        let encoded = self.expr.bytes().map(|byte| format!("%{byte:02X}"));
        let body = format!("query={}", Vec::from_iter(encoded).concat());
        let form = [("Content-Type", "application/x-www-form-urlencoded")];
        let url = format!("{prometheus}/api/v1/query");
        let reply = http::send("POST", &url, &form, body.as_bytes())?;
        let reply: Value = serde_json::from_slice(&reply.body)?;
        let result = reply["data"]["result"].as_array();
        let result = result.with_context(|| reply.to_string())?;
        let series = |one: &Value| {
            let value = one["value"][1].as_str().unwrap_or_default();
            (one["metric"].clone(), value.to_owned())
        };
        Ok(result.iter().map(series).collect())
    }
}

/// Grafana counts the websites with a fault, and judges each dataset instead of the coverage.
pub(super) fn grafana(prometheus: &str, wanted: &Verdicts) -> Result<()> {
    const SERVICES: &str = "Cluster and services";
    let mut shown = Verdicts::new();
    for (kind, label, dashboard, title, legend) in [
        ("pool", "pool", "house", "Pools", ""),
        ("disk", "serial", "zfs", "Every disk", ""),
        ("backup", "target", "house", "Backups", ""),
        ("host", "instance", "house", "Hosts", ""),
        (
            "cluster",
            "cluster",
            "house",
            SERVICES,
            "Cluster {{cluster}}",
        ),
        ("ups", "ups", "house", SERVICES, "UPS {{ups}}"),
    ] {
        let query = Query::of(dashboard, title, legend)?;
        for (labels, value) in query.run(prometheus)? {
            let verdict = match value.as_str() {
                "NaN" => Verdict::Unknown,
                _ => Verdict::of(query.colours[&value]["color"].as_str().unwrap_or(&value))?,
            };
            // A row without the label says that a host does not answer.
            if let Some(name) = labels[label].as_str() {
                let worst = shown.entry(key(kind, name)).or_insert(verdict);
                *worst = verdict.max(*worst);
            }
        }
    }
    let mut judged = wanted.clone();
    judged.retain(|(kind, _), _| kind != "website" && kind != "coverage");
    // It has one row for all disks of a host that does not answer.
    if of_kind(wanted, "disk").all(|(_, verdict)| verdict == Verdict::Unknown) {
        judged.retain(|(kind, _), _| kind != "disk");
    }
    same("Grafana", &shown, &judged)?;

    let sites = || of_kind(wanted, "website").map(|(_, verdict)| verdict);
    let faulty = match sites().filter(|one| *one >= Verdict::Warning).count() {
        0 if sites().any(|one| one == Verdict::Unknown) => "NaN".to_owned(),
        count => count.to_string(),
    };
    let counts = Query::of("house", SERVICES, "Sites with a fault")?.run(prometheus)?;
    ensure!(
        matches!(&counts[..], [(_, count)] if *count == faulty),
        "Grafana counts {counts:?} sites with a fault, not {faulty}"
    );
    Ok(())
}
