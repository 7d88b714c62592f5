//! Lists what a script or a silence relies on besides names: statuses, JSON fields, exit codes, the
//! labels of alerts, and the objects of the chart. The same code lists an old release and this one.

use gjallarhorn_rig::chain::Router;
use gjallarhorn_suite::contract::{rule_tests, rules};
use gjallarhorn_suite::webhook::body;
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::incident::{Incident, alert};
use super::interface::{self, requests};
use super::*;

/// Requests of scripts that succeed only with their parameters.
const COMMANDS: [(&str, &str); 3] = [
    ("POST", "/v1/maintenance?host=odin&time=1h"),
    ("POST", "/v1/close?what=nothing"),
    ("GET", "/v1/safe-to-stop?node=pi-2"),
];

/// Command lines of the exporter. They run in a folder with the files of [`exit_codes`].
const EXPORTER_RUNS: [&str; 16] = [
    "--version",
    "--zzz",
    "--config=bad.yaml check",
    "--config=bad.yaml once",
    "--config=missing.yaml check",
    "--config=empty.yaml --role=zfs --root=healthy check",
    "--config=empty.yaml --role=zfs --root=empty check",
    "--config=empty.yaml --role=zfs --root=healthy once",
    "--config=empty.yaml --role=zfs --root=empty once",
    "--config=empty.yaml --role=zfs --root=healthy once --output=empty.yaml/page",
    "--config=empty.yaml --role=zfs --root=healthy explain zfs",
    "--config=empty.yaml --root=empty safe-to-stop pi-2",
    "--config=empty.yaml run --target=photos -- true",
    "--config=empty.yaml run --target=photos -- sh exit-23.sh",
    "--config=empty.yaml run --target=photos -- ./missing",
    "rules empty.yaml/rules",
];

/// The same for the router, which does not run meanwhile.
const ROUTER_RUNS: [&str; 14] = [
    "--version",
    "--zzz",
    "--config=bad.yaml check --offline",
    "--config=bad.yaml serve",
    "--config=missing.yaml check --offline",
    "--config=no-secret.yaml check --offline",
    "--config=empty.yaml check --offline",
    "--config=empty.yaml send-test",
    "--config=empty.yaml render webhook.json",
    "--config=empty.yaml render bad.yaml",
    "--config=empty.yaml alerts --settings=bad.yaml",
    "--config=empty.yaml maintenance odin 1h",
    "--config=empty.yaml setup --undo --dry-run odin",
    "rules empty.yaml/rules",
];

/// The behaviour of the programs in one folder and the sources in another, with the configuration
/// of a release.
pub(super) fn list(programs: &Path, sources: &Path, release: &'static str) -> Result<Lines> {
    let objects = chart_objects(sources)?;
    let parts = [
        defaults::list(programs, sources)?,
        router_statuses(&programs.join(ROUTER), release, &objects)?,
        router_fields(programs.join(ROUTER), release)?,
        exporter_responses(&programs.join(EXPORTER))?,
        exit_codes(programs)?,
        alert_labels(&sources.join("rules"))?,
        objects.iter().flat_map(identity).collect(),
    ];
    Ok(parts.into_iter().flatten().collect())
}

/// The status of each route that exists.
fn statuses(who: &str, port: u16, headers: &[(&str, &str)]) -> Result<Lines> {
    let mut lines = Lines::new();
    for (method, path) in requests().chain(COMMANDS) {
        let webhook = if path.starts_with("/v1/alertmanager") {
            body(&[])
        } else {
            Vec::new()
        };
        let status = http::send(
            method,
            &format!("http://127.0.0.1:{port}{path}"),
            headers,
            &webhook,
        )?
        .status;
        if ![404, 405].contains(&status) {
            lines.insert(format!("status {who}: {method} {path} = {status}"));
        }
    }
    Ok(lines)
}

/// With each way to guard the router, and with the configuration that the chart makes of its
/// default values.
fn router_statuses(program: &Path, release: &'static str, objects: &[Value]) -> Result<Lines> {
    let of_chart = objects
        .iter()
        .find_map(|object| object["data"]["router.yaml"].as_str());
    let of_chart: Value = yaml_serde::from_str(of_chart.context("the chart has no router.yaml")?)?;
    let mut lines = Lines::new();
    for name in ["defaults", "chart", "token", "login"] {
        let mut incident = Incident::new(release, None)?;
        let router = &mut incident.router;
        let recorded = yaml(&router.config())?;
        let mut config = match name {
            "defaults" => json!({}),
            "chart" => of_chart.clone(),
            _ => recorded.clone(),
        };
        ["listen", "state_dir", "discord"]
            .into_iter()
            .for_each(|key| config[key] = recorded[key].clone());
        if name == "login" {
            config["login"] = json!(true);
        }
        fs::write(router.config(), config.to_string())?;
        router.release = Some(program.to_owned());
        router.start()?;
        lines.extend(statuses(
            &format!("router, {name}, anybody"),
            router.port,
            &[],
        )?);
        if config.get("endpoint").is_some() {
            let bearer = format!("Bearer {}", router.token());
            lines.extend(statuses(
                &format!("router, {name}, bearer"),
                router.port,
                &[("Authorization", &bearer)],
            )?);
        }
    }
    Ok(lines)
}

/// The path and type of each field. A field that is `null` here may have any type.
fn fields(path: &str, value: &Value) -> Lines {
    match value {
        Value::Object(object) => object
            .iter()
            .flat_map(|(key, below)| fields(&format!("{path}.{key}"), below))
            .collect(),
        Value::Array(items) => items
            .iter()
            .flat_map(|item| fields(&format!("{path}[]"), item))
            .chain([format!("json {path}: list")])
            .collect(),
        Value::Null => [format!("json {path}")].into(),
        Value::Bool(_) => [format!("json {path}"), format!("json {path}: boolean")].into(),
        Value::Number(_) => [format!("json {path}"), format!("json {path}: number")].into(),
        Value::String(_) => [format!("json {path}"), format!("json {path}: text")].into(),
    }
}

fn get(router: &Router, path: &str) -> Result<Value> {
    let bearer = format!("Bearer {}", router.token());
    let reply = http::send("GET", &router.url(path), &[("Authorization", &bearer)], b"")?;
    serde_json::from_slice(&reply.body).with_context(|| format!("{path}: {}", reply.text()))
}

/// After one alert that has ended and one that fires.
fn router_fields(program: PathBuf, release: &'static str) -> Result<Lines> {
    let mut incident = Incident::new(release, None)?;
    incident.router.release = Some(program);
    incident.router.start()?;
    incident.play_two_alerts()?;
    let router = &mut incident.router;
    http::post(&router.url("/v1/alertmanager"), &[], &body(&[]))?;
    let mut lines = Lines::new();
    for path in ["/v1/senders", "/v1/partner"] {
        lines.extend(fields(&format!("router {path} "), &get(router, path)?));
    }
    // The last rows of the ledger are written at the latest when the router stops.
    router.terminate(DEFAULT_TIMEOUT)?;
    router.start()?;
    lines.extend(fields("router /v1/ledger ", &get(router, "/v1/ledger")?));
    Ok(lines)
}

/// On a machine that has nothing for its roles.
fn exporter_responses(program: &Path) -> Result<Lines> {
    let folder = temporary()?;
    let (running, port) = interface::serving(program, folder.path())?;
    let mut lines = statuses("exporter", port, &[])?;
    for path in ["/v1/quorum", "/v1/safe-to-stop?node=pi-2"] {
        let reply = http::get(&format!("http://127.0.0.1:{port}{path}"))?;
        let value =
            serde_json::from_slice(&reply.body).with_context(|| running.log() + &reply.text())?;
        lines.extend(fields(&format!("exporter {path} "), &value));
    }
    // What it has in `unread` depends on the moment.
    let reply = http::get(&format!("http://127.0.0.1:{port}/v1/status"))?;
    let status: Value = serde_json::from_slice(&reply.body)?;
    lines.extend(fields(
        "exporter /v1/status .configuration",
        &status["configuration"],
    ));
    let families = output(Command::new(program).args(["families", "--format=json"]))?;
    lines.extend(fields(
        "exporter families ",
        &serde_json::from_str(&families)?,
    ));
    Ok(lines)
}

fn exit_codes(programs: &Path) -> Result<Lines> {
    let (folder, mut lines) = (temporary()?, Lines::new());
    let files = [
        ("empty.yaml", b"{}".to_vec()),
        ("bad.yaml", b"zzz: 1".to_vec()),
        (
            "no-secret.yaml",
            b"discord: {phone: {webhook_url_file: missing}}".to_vec(),
        ),
        ("exit-23.sh", b"exit 23".to_vec()),
        ("webhook.json", body(&[alert("tank")])),
    ];
    files
        .iter()
        .try_for_each(|(name, bytes)| fs::write(folder.path().join(name), bytes))?;
    fs::create_dir(folder.path().join("empty"))?;
    copy(
        &checkout().join("common/zfs/fixtures/2.3.9/healthy"),
        &folder.path().join("healthy"),
    )?;
    for (name, runs) in [(EXPORTER, &EXPORTER_RUNS[..]), (ROUTER, &ROUTER_RUNS[..])] {
        for run in runs {
            // Nothing listens on this port, so no command finds a service of this machine.
            let (state, address) = (
                temporary()?,
                format!("--web.listen-address=127.0.0.1:{}", free_port()?),
            );
            let program = Program::new(run, programs.join(name))
                .arg(address)
                .arg("--state-dir")
                .arg(state.path());
            let status = program
                .args(run.split(' '))
                .within(folder.path())
                .start()?
                .ended(DEFAULT_TIMEOUT)?;
            lines.insert(format!(
                "exit {} {run} = {}",
                short(name),
                status.code().context("it was killed")?
            ));
        }
    }
    Ok(lines)
}

/// The fixed labels of each alert, and each set of label names with which it fires in the tests
/// that promtool runs. A further label makes another alert of it, so a set counts only as a whole.
fn alert_labels(folder: &Path) -> Result<Lines> {
    let mut lines = Lines::new();
    for alert in rules::load(folder)? {
        let fixed = alert
            .labels
            .iter()
            .filter(|(_, value)| !value.is_empty() && !value.contains("{{"));
        lines.extend(fixed.map(|(name, value)| format!("labels {} {name}={value}", alert.name)));
    }
    for test in rule_tests::load(folder)? {
        let names = test
            .exp_alerts
            .into_iter()
            .map(|alert| Vec::from_iter(alert.labels.into_keys()).join(","));
        lines.extend(names.map(|names| format!("labels {} {{{names}}}", test.alertname)));
    }
    Ok(lines)
}

/// What Helm renders with the default values. The parts of Kustomize are generated from that, so
/// this needs no Helm.
fn chart_objects(sources: &Path) -> Result<Vec<Value>> {
    let (parts, mut objects) = (sources.join("deploy/kustomize/parts"), Vec::new());
    for file in tree::files(&parts, "manifests.yaml")? {
        for document in yaml_serde::Deserializer::from_str(&tree::read(&parts.join(file))?) {
            objects.push(Value::deserialize(document)?);
        }
    }
    objects.retain(Value::is_object);
    Ok(objects)
}

/// The name of an object, its ports, and the fields that Kubernetes refuses to change in an
/// upgrade.
fn identity(object: &Value) -> Vec<String> {
    let name = format!("object {} {}", object["kind"], object["metadata"]["name"]).replace('"', "");
    let fixed = [
        "selector",
        "serviceName",
        "volumeClaimTemplates",
        "clusterIP",
    ];
    let fixed = fixed
        .iter()
        .filter_map(|key| Some(format!("{name} {key} = {}", object["spec"].get(key)?)));
    let ports = object["spec"]["ports"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|port| format!("{name} port {port}"));
    fixed.chain(ports).chain([name.clone()]).collect()
}

#[test]
fn statuses_defaults_labels_fields_and_exit_codes_are_those_of_the_last_release() -> Result<()> {
    let now = list(&programs()?, &checkout(), LAST_RELEASE)?;
    ensure_kept(LAST_RELEASE, "behaviour.txt", &now)
}
