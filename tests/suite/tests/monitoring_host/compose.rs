//! `deploy/compose` without a container engine: Compose reads the file, and Debian's servers and our programs are then run on one
//! host with its commands, files and names. Grafana is not run.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::{Debian, TIMEOUT};
use gjallarhorn_rig::peer::provide;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::tree;
use serde_json::Value;

use super::Home;

/// In the order of their start, with the program that their image runs.
const SERVICES: [(&str, &str); 5] = [
    ("rules", "gjallarhorn-router"),
    ("dashboards", "gjallarhorn-router"),
    ("router", "gjallarhorn-router"),
    ("alertmanager", "prometheus-alertmanager"),
    ("prometheus", "prometheus"),
];

fn texts(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// The commands that give the host the files and folders of a service.
fn mounts(service: &Value, folder: &str) -> String {
    let mount = |volume: &Value| {
        let [source, target] = ["source", "target"].map(|key| volume[key].as_str().unwrap_or_default());
        match source.strip_prefix(folder) {
            Some(path) => format!("rm -rf {target}; mkdir -p $(dirname {target}); cp -r compose{path} {target}\n"),
            // A new volume has the owner of its folder in the image, if that has one.
            None if service["user"].is_null() && volume["read_only"].is_null() => {
                format!("install -d -o nobody {target}\n")
            }
            None => format!("mkdir -p {target}\n"),
        }
    };
    let secret =
        |secret: &Value| format!("install -D -m 644 compose/secrets/{} {}\n", secret["source"], secret["target"]);
    let all = |key: &str| service[key].as_array().into_iter().flatten();
    all("volumes").map(mount).chain(all("secrets").map(secret)).collect()
}

fn start_exporter_as_on_truenas(host: &Debian) -> Result<()> {
    let page = tree::read(&checkout().join("docs/proxmox-truenas.md"))?;
    let command = page.lines().find(|line| line.starts_with("    systemd-run ")).context("the command for TrueNAS")?;
    host.shell(
        "dpkg-deb --extract dist/gjallarhorn-exporter_*.deb package; install -D -t /mnt/tank/apps package/usr/bin/*",
    )?;
    host.shell(command).map(drop)
}

#[test]
#[ignore = "needs root, micromamba and `make package`"]
fn the_files_of_compose_carry_alerts_to_the_router() -> Result<()> {
    let folder = checkout().join("deploy/compose");
    let compose = Program::new("compose", provide("conda.sh", &["which", "docker-compose"])?).within(&folder);
    let model: Value = serde_json::from_str(&compose.args(["config", "--format", "json"]).run(TIMEOUT)?)?;
    let image = model["services"]["router"]["image"].as_str().context("an image")?;
    ensure!(
        image.ends_with(concat!("/gjallarhorn-router:", env!("CARGO_PKG_VERSION"))),
        "{image} is not of this version"
    );

    // A file that is mounted alone keeps its old content when an editor replaces it.
    let mut mounted = model["services"]["router"]["volumes"].as_array().context("the volumes of the router")?.iter();
    ensure!(!mounted.any(|volume| volume["source"].as_str().is_some_and(|path| folder.join(path).is_file())));

    let home = Home::boot("trixie", 2)?;
    let host = home.first();
    start_exporter_as_on_truenas(&home.hosts[1])?;
    host.put(&folder, "/root")?;
    host.shell(
        "apt-get update; apt-get install --yes --no-install-recommends prometheus prometheus-alertmanager
        systemctl stop prometheus prometheus-alertmanager
        dpkg-deb --extract dist/gjallarhorn-router_*.deb package; cp package/usr/bin/* /usr/bin/
        echo 127.0.0.1 router alertmanager prometheus >>/etc/hosts",
    )?;
    let manual = tree::read(&checkout().join("docs/containers.md"))?;
    let secrets: Vec<&str> =
        manual.lines().filter(|line| line.starts_with("    ") && line.contains("secrets")).collect();
    host.shell(&format!(
        "cd compose\n{}",
        secrets.join("\n").replace("https://discord.com/api/webhooks/ID/TOKEN", &home.discord.url())
    ))?;
    host.shell("echo '    allow_http_loopback: true' >>compose/router.yaml")?;
    for (name, program) in SERVICES {
        let service = &model["services"][name];
        let command = texts(&service["command"]).collect::<Vec<_>>().join(" ");
        let how =
            if service["user"].is_null() { "--uid=nobody" } else { "--wait --pipe --property=PrivateNetwork=yes" };
        let mounts = mounts(service, &folder.display().to_string());
        home.says(&format!("{mounts}systemd-run --unit=compose-{name} {how} {program} {command}"), 0, &[])?;
    }
    host.shell(&mounts(&model["services"]["grafana"], &folder.display().to_string()))?;
    home.says(
        "ls $(sed -n 's/.*{path: \\(.*\\)}/\\1/p' /etc/grafana/provisioning/dashboards/*)",
        0,
        &["gjallarhorn-zfs.json"],
    )?;
    home.says("promtool check config /etc/prometheus/prometheus.yml && amtool check-config /etc/alertmanager/alertmanager.yml", 0, &[])?;
    let proof = ["sends every alert to this router", "scrapes the exporters, has the rules"];
    println!(
        "{}",
        home.until("runuser -u nobody gjallarhorn-router check", |said| proof.iter().all(|part| said.contains(part)))?
    );
    Ok(())
}
