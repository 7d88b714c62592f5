//! Lists what users can write against: commands, flags, keys, routes, metrics, alerts, chart values
//! and files. The programs are asked from outside, so the same code lists an old release and this
//! one.

use gjallarhorn_rig::process::Running;
use gjallarhorn_suite::contract::rules;
use gjallarhorn_suite::webhook::body;
use serde_json::{Value, json};

use super::incident::Incident;
use super::*;

/// The paths that any release has. A program does not list its own.
const PATHS: &str = "/ /-/healthy /-/ready /-/reload /metrics /explain /explain/zfs /v1/quorum /v1/safe-to-stop /ping/0123456789abcdef0123456789abcdef/photos \
    /v1/alertmanager /v1/alertmanager/name /v1/ledger /v1/maintenance /act/ack/1/1/1/00 /act/silence/1/1/1/00 /history /maintenance /preview \
    /runbooks /runbooks/ZfsPoolDegraded /wall /alert/1/1 /close /close/1/1 /login /v1/close /v1/login /v1/partner /v1/senders \
    /v1/quorum/members /v1/status /v1/configuration /v1/explain /manual/docs/etcd.md /unsilence/00 /act/open/1/1/1/00";

/// Each of these paths with each method.
pub(super) fn requests() -> impl Iterator<Item = (&'static str, &'static str)> {
    PATHS
        .split(' ')
        .flat_map(|path| [("GET", path), ("POST", path)])
}

/// The interface of the programs in one folder and the sources in another, with the configuration
/// of the last release.
pub(super) fn list(programs: &Path, sources: &Path) -> Result<Lines> {
    let mut lines = declared(programs, sources)?;
    for line in exporter(&programs.join(EXPORTER))? {
        lines.insert(format!("exporter {line}"));
    }
    for line in router(programs.join(ROUTER))? {
        lines.insert(format!("router {line}"));
    }
    Ok(lines)
}

/// The part that needs no configuration.
fn declared(programs: &Path, sources: &Path) -> Result<Lines> {
    let mut lines = files(sources)?;
    for name in [EXPORTER, ROUTER] {
        let (program, mut own) = (programs.join(name), Lines::new());
        // The router's help leaves out two of its commands.
        [&[][..], &["completions"], &["man"]]
            .iter()
            .try_for_each(|command| commands(&program, command, &mut own))?;
        keys(&program, &[], &mut own)?;
        lines.extend(own.iter().map(|line| format!("{} {line}", short(name))));
    }
    Ok(lines)
}

/// The help of a command, and that of each flag above it which it accepts without showing it.
pub(super) fn help(program: &Path, command: &[&str]) -> Result<String> {
    let ask = |flag: &[&str]| output(Command::new(program).args(command).args(flag).arg("-h"));
    let mut text = ask(&[])?;
    let Some((_, parent)) = command.split_last() else {
        return Ok(text);
    };

    let mut is_hidden = false;
    for line in help(program, parent)?.lines() {
        let first = line.split_whitespace().next().unwrap_or_default();
        // A continued line of a flag's text is indented further.
        if !line.starts_with("       ") {
            is_hidden = first.starts_with("--")
                && !text.contains(&format!("\n      {first} "))
                && !ask(&[first])?.contains("unexpected argument");
        }
        if is_hidden {
            text.extend(["\n", line]);
        }
    }
    Ok(text)
}

/// Commands, flags and their values, from the help.
fn commands(program: &Path, command: &[&str], lines: &mut Lines) -> Result<()> {
    let help = help(program, command)?;
    let flags = help
        .lines()
        .filter(|line| line.trim().starts_with('-'))
        .flat_map(|line| {
            line.split_whitespace()
                .take_while(|word| word.starts_with('-'))
        });
    let values = help
        .split("[possible values: ")
        .skip(1)
        .flat_map(|rest| rest.split(']').take(1))
        .flat_map(str::split_whitespace);
    lines.extend(flags.chain(values).map(|word| {
        [&["command"], command, &[word.trim_end_matches(',')]]
            .concat()
            .join(" ")
    }));
    subcommands(&help).try_for_each(|name| commands(program, &[command, &[name]].concat(), lines))
}

pub(super) fn subcommands(help: &str) -> impl Iterator<Item = &str> {
    let listed = help
        .lines()
        .skip_while(|line| *line != "Commands:")
        .skip(1)
        .take_while(|line| !line.is_empty());
    listed
        .filter_map(|line| line.strip_prefix("  ")?.split(' ').next())
        .filter(|name| !["", "help"].contains(name))
}

/// The keys and values below `path`, from the errors about a wrong one. In a path, `*` is any name
/// and `[]` an item of a list.
fn keys(program: &Path, path: &[&str], lines: &mut Lines) -> Result<()> {
    let error = |value: Value| {
        let nest = |inner, key: &&str| {
            if *key == "[]" {
                json!([inner])
            } else {
                json!({key.replace('*', "name"): inner})
            }
        };
        let (mut config, folder) = (path.iter().rev().fold(value, nest), temporary()?);
        // The last key is always wrong, so that the program never acts on the file.
        config["zzz"] = json!(1);
        fs::write(folder.path().join("file"), config.to_string())?;
        output(
            Command::new(program)
                .args(["check", "--config", "file"])
                .current_dir(&folder),
        )
    };
    let known = |error: &str| -> Vec<String> {
        let list = error
            .split_once("`zz`")
            .and_then(|(_, rest)| rest.split_once("known here:"))
            .unwrap_or_default()
            .1;
        list.split('`')
            .skip(1)
            .step_by(2)
            .map(str::to_owned)
            .collect()
    };
    let as_map = error(json!({"zz": [[[]]]}))?;
    // One value may stand for a list, so only a mistake inside a list shows that there is one.
    let lists = path.iter().filter(|key| **key == "[]").count();
    let is_list = path.last().is_some_and(|key| *key != "[]")
        && error(json!([{"zz": [[[]]]}]))?.matches("[0]").count() > lists;
    let mut below = match known(&as_map) {
        names if !names.is_empty() => names,
        _ if as_map.contains(".zz") => vec!["*".to_owned()],
        _ => {
            lines.extend(
                known(&error(json!("zz"))?)
                    .iter()
                    .map(|value| format!("key {}: {value}", path.join("."))),
            );
            Vec::new()
        }
    };
    below.extend(is_list.then(|| "[]".to_owned()));
    for key in &below {
        let path = [path, &[key]].concat();
        lines.insert(format!("key {}", path.join(".")));
        if path != ["routes", "routes"] {
            keys(program, &path, lines)?;
        }
    }
    Ok(())
}

fn routes(port: u16) -> Result<Lines> {
    let mut lines = Lines::new();
    for (method, path) in requests() {
        if ![404, 405].contains(
            &http::send(method, &format!("http://127.0.0.1:{port}{path}"), &[], b"")?.status,
        ) {
            lines.insert(format!("route {method} {path}"));
        }
    }
    Ok(lines)
}

/// An exporter with all roles that have routes, and its port. The empty folder is its root.
pub(super) fn serving(program: &Path, folder: &Path) -> Result<(Running, u16)> {
    let port = free_port()?;
    let pings = "backup: {pings: {key-file: 'env:KEY'}, targets: {photos: {runs: {}}}}";
    fs::write(folder.join("file"), pings)?;
    let serve = Program::new("exporter", program)
        .env("KEY", "0123456789abcdef0123456789abcdef")
        .within(folder);
    let serve = serve.args([
        "--root=.",
        "--state-dir=.",
        "--config=file",
        "--role",
        "zfs,quorum,backup",
    ]);
    let mut running = serve
        .arg(format!("--web.listen-address=127.0.0.1:{port}"))
        .start()?;
    running.wait_for_http(
        &format!("http://127.0.0.1:{port}/-/ready"),
        200,
        DEFAULT_TIMEOUT,
    )?;
    Ok((running, port))
}

/// The routes, and the metrics of the family table. Those about sources are compared by their
/// series, in `state.rs`.
fn exporter(program: &Path) -> Result<Lines> {
    let folder = temporary()?;
    let (_running, port) = serving(program, folder.path())?;
    let mut lines = routes(port)?;
    let families: Vec<Value> = serde_json::from_str(&output(
        Command::new(program).args(["families", "--format=json"]),
    )?)?;
    let items = |list: &Value| list.as_array().cloned().unwrap_or_default();
    for family in families
        .iter()
        .filter(|family| family["name"] != "gjallarhorn_source_errors_total")
    {
        let metric = format!("metric {} {}", family["name"], family["type"]);
        for label in items(&family["labels"]) {
            lines.extend(
                items(&label["values"])
                    .iter()
                    .map(|value| format!("{metric} {}={value}", label["name"])),
            );
        }
        lines.insert(format!(
            "{metric} {}",
            items(&family["labels"])
                .iter()
                .map(|label| label["name"].clone())
                .collect::<Value>()
        ));
    }
    Ok(lines.iter().map(|line| line.replace('"', "")).collect())
}

/// The routes, and the series after one delivery.
fn router(program: PathBuf) -> Result<Lines> {
    let mut incident = Incident::new(LAST_RELEASE, None)?;
    let router = &mut incident.router;
    router.release = Some(program);
    router.start()?;
    router.post(&body(&[super::incident::alert("tank")]))?;
    let page = until("all series", DEFAULT_TIMEOUT, || {
        let text = router.page().ok()?.text;
        (text.matches("last_delivery_timestamp_seconds{").count() == 3).then_some(text)
    })?;
    let types = page.lines().filter_map(|line| line.strip_prefix("# TYPE "));
    let series = page
        .lines()
        .filter(|line| line.starts_with("gjallarhorn_router_"))
        .filter_map(|line| line.split(' ').next());
    Ok(types
        .chain(series)
        .map(|line| format!("metric {line}"))
        .chain(routes(router.port)?)
        .collect())
}

/// Alerts, chart values, and the files that users name in their configuration.
fn files(sources: &Path) -> Result<Lines> {
    let mut lines = Lines::new();
    for set in rules::SETS
        .iter()
        .map(|set| sources.join("rules").join(set))
        .filter(|set| set.exists())
    {
        lines.extend(
            rules::load_set(&set)?
                .iter()
                .map(|alert| format!("alert {}", alert.name)),
        );
    }
    let folders = [
        "rules/essential",
        "rules/house",
        "rules/optional",
        "deploy/systemd",
        "deploy/kustomize",
        "dashboards/gjallarhorn",
    ];
    let files = tree::files(sources, "")?
        .into_iter()
        .map(|file| file.display().to_string());
    lines.extend(
        files
            .filter(|file| {
                folders.iter().any(|start| file.starts_with(start)) && !file.ends_with(".sh")
            })
            .map(|file| format!("file {file}")),
    );
    // The router has no command that lists its metrics, and serves some only after a minute.
    let table = tree::files(&sources.join("alert-router"), "families.rs")?.pop();
    let table = table.context("the router has no table of families")?;
    let table = tree::read(&sources.join("alert-router").join(table))?;
    lines.extend(
        table
            .split('"')
            .filter(|text| text.starts_with("gjallarhorn_"))
            .map(|name| format!("router family {name}")),
    );
    if let Ok(schema) = fs::read(sources.join("deploy/helm/gjallarhorn/values.schema.json")) {
        chart_values("chart ", &serde_json::from_slice(&schema)?, &mut lines);
    }
    Ok(lines)
}

fn chart_values(path: &str, schema: &Value, lines: &mut Lines) {
    for (name, below) in schema["properties"].as_object().into_iter().flatten() {
        lines.insert(format!("{path}{name}"));
        let choices = [&below["enum"], &below["items"]["enum"]]
            .into_iter()
            .filter_map(Value::as_array)
            .flatten();
        lines.extend(choices.map(|choice| format!("{path}{name}: {choice}")));
        chart_values(&format!("{path}{name}."), below, lines);
    }
}

#[test]
fn nothing_that_the_last_release_had_is_removed() -> Result<()> {
    let now = list(&programs()?, &checkout())?;
    ensure_kept(LAST_RELEASE, "interface.txt", &now)
}

#[test]
fn the_example_configuration_of_the_last_release_is_valid() -> Result<()> {
    let config =
        gjallarhorn_service::config::load(&recording(LAST_RELEASE, "router.example.yaml"))?;
    assert_eq!(gjallarhorn_daemon::config::complaints(&config, false), []);
    Ok(())
}

#[test]
fn programs_and_chart_have_one_version() -> Result<()> {
    let version = env!("CARGO_PKG_VERSION");
    let chart = tree::read(&checkout().join("deploy/helm/gjallarhorn/Chart.yaml"))?;
    assert!(
        chart.contains(&format!("\nversion: {version}\nappVersion: {version}\n")),
        "{chart}"
    );
    for name in [EXPORTER, ROUTER] {
        assert!(
            output(Command::new(program(name)?).arg("--version"))?
                .starts_with(&format!("{name} {version} ("))
        );
    }
    Ok(())
}
