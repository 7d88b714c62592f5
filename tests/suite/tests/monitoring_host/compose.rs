//! `deploy/compose` and both images in Debian's Docker, with the commands of docs/containers.md.
//!
//! The images of Prometheus and Alertmanager are made of Debian's packages, so no registry is
//! needed. Grafana is not run.

use anyhow::{Context, Result};
use gjallarhorn_rig::debian::{Debian, NETWORK};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::{runbook, tree};

use super::Home;

/// Docker changes settings of the host's own network, and its overlays cannot lie on the overlay
/// that is the host's root.
const DOCKER: &str =
    "mount --bind /proc/sys/net /proc/sys/net; mount -o remount,bind,rw /proc/sys/net
mount --mkdir -t tmpfs tmpfs /var/lib/docker
apt-get update; apt-get install --yes --no-install-recommends docker.io docker-cli docker-compose";
const SERVERS: &str = r#"for package in prometheus prometheus-alertmanager; do
  name=${package#*-}
  dpkg-deb --extract /srv/packages/${package}_*.deb $name
  cp --parents --dereference /lib/x86_64-linux-gnu/libc.so.6 /lib64/ld-linux-x86-64.so.2 $name
  install -d -o nobody $name/$name
  tar -C $name -c . | docker import -c "ENTRYPOINT [\"/usr/bin/$package\"]" -c 'USER 65534:65534' - \
    $(grep -o "[^ ]*/$name:v.*" deploy/compose/compose.yaml)
done
cd deploy/compose
echo '    allow_http_loopback: true' >>router.yaml
echo 'services: {grafana: {profiles: [never]}, prometheus: {pull_policy: never}, alertmanager: {pull_policy: never}}' >compose.override.yaml"#;
/// Only a server on loopback may be without TLS, so the fake Discord gets a port there.
const FORWARD: &str = "systemd-run nsenter --net --target $(docker inspect --format '{{.State.Pid}}' gjallarhorn-router-1) \
  systemd-socket-activate --listen 127.0.0.1:PORT /usr/lib/systemd/systemd-socket-proxyd";

/// The commands of a page that contain a word.
fn commands(page: &str, word: &str) -> Result<String> {
    // The comments of a YAML file have indented commands too.
    let page = tree::read(&checkout().join(page))?.replace("\n#   ", "\n\n    ");
    let code = runbook::code(&page);
    let blocks = code
        .iter()
        .filter(|code| code.form == runbook::Form::Indented);
    let lines = blocks.flat_map(|code| code.text.lines());
    let found = lines
        .filter(|line| line.contains(word))
        .collect::<Vec<_>>()
        .join("\n");
    Some(found)
        .filter(|found| !found.is_empty())
        .with_context(|| format!("no command has `{word}`"))
}

fn start_exporter_as_on_truenas(host: &Debian) -> Result<()> {
    host.shell(
        "dpkg-deb --extract dist/gjallarhorn-exporter_*.deb package; install -D -t /mnt/tank/apps package/usr/bin/*",
    )?;
    host.shell(&commands("docs/proxmox-truenas.md", "systemd-run ")?)
        .map(drop)
}

#[test]
#[ignore = "needs root and `make package`"]
fn compose_carries_an_alert_to_the_phone_in_docker() -> Result<()> {
    let mut home = Home::boot("trixie+docker", 3)?;
    let address = format!("{NETWORK}.1:0").parse()?;
    home.discord = home
        .switch
        .beside(|| Peer::start_at(address, Limits::documented()))?;
    let (host, manual) = (home.first(), |word| commands("docs/containers.md", word));
    let compose = |command: &str, parts: &[&str]| {
        home.says(&format!("cd deploy/compose; {command}"), 0, parts)
    };
    home.install_with_pool(1, "healthy")?;
    start_exporter_as_on_truenas(&home.hosts[2])?;
    for program in ["exporter", "router"] {
        let image = format!(
            "dist/gjallarhorn-{program}_{}.oci.tar",
            env!("CARGO_PKG_VERSION")
        );
        host.put(&checkout().join(image), "/root/dist")?;
    }
    host.put(&checkout().join("deploy/compose"), "/root/deploy")?;
    host.shell(DOCKER)?;
    host.shell(SERVERS)?;

    home.says(&manual("docker load")?, 0, &["Loaded image"])?;
    home.says(&manual("docker run")?, 0, &[])?;
    home.until("curl -s 127.0.0.1:19134/metrics", |page| {
        page.contains("\nhost_filesystem_avail_bytes{")
    })?;
    let url = home
        .discord
        .url()
        .replace(&format!("{NETWORK}.1"), "127.0.0.1");
    let secrets = manual("secrets")?.replace("https://discord.com/api/webhooks/ID/TOKEN", &url);
    host.shell(&format!("cd deploy/compose\n{secrets}"))?;
    let hosts = format!("host.docker.internal pi-1 {NETWORK}.3 odin {NETWORK}.4 pi-2");
    compose(
        &format!(
            "printf -- '- {{targets: [\"%s:19134\"], labels: {{instance: %s}}}}\\n' {hosts} >prometheus/hosts.yml"
        ),
        &[],
    )?;
    compose(&manual("TZ=")?, &[])?;
    compose(&manual("compose up")?, &[])?;
    let discord = home.discord.address();
    host.shell(&format!(
        "{} {discord}",
        FORWARD.replace("PORT", &discord.port().to_string())
    ))?;
    let check = format!("cd deploy/compose; {}", manual("router check")?);
    let proof = [
        "sends every alert to this router",
        "scrapes the exporters, has the essential rules",
    ];
    println!(
        "{}",
        home.until(&check, |said| proof.iter().all(|part| said.contains(part)))?
    );
    compose(&manual("send-test")?, &[])?;
    home.says(
        "ls /var/lib/docker/volumes/gjallarhorn_dashboards/_data",
        0,
        &["gjallarhorn-zfs.json"],
    )?;

    home.hosts[1].shell("ln -sfn exhausted /srv/machine/pool")?;
    home.phone(&["🔴 odin", "pool tank"])?;

    // As an editor, sed replaces the file.
    compose("sed -i '$a alerts: {ZfsPoolCapacity: 77}' alerts.yaml", &[])?;
    compose(
        &commands("deploy/compose/alerts.yaml", "docker compose")?,
        &[],
    )?;
    home.until(&check, |said| {
        said.contains("has the rules of these settings")
    })?;
    compose(
        "docker compose exec router /gjallarhorn-router alerts | grep ZfsPoolCapacity",
        &["77"],
    )
    .map(drop)
}
