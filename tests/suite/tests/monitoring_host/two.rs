//! Two monitoring hosts, and a witness.

use std::time::Duration;

use anyhow::{Result, ensure};
use gjallarhorn_rig::debian::Debian;
use gjallarhorn_rig::discord::{Limits, Peer};

use gjallarhorn_rig::wait::never;

use super::Home;

/// Alertmanager's API on the first host, with the password of the pair.
const API: &str = "curl -sf -u gjallarhorn-pair:$(cat /etc/gjallarhorn/token) 127.0.0.1:9093";
const SILENCE: &str = r#"-H 'Content-Type: application/json' -d '{"matchers": [{"name": "instance", "value": "nobody", "isRegex": false}],
    "startsAt": "2020-01-01T00:00:00Z", "endsAt": "2099-01-01T00:00:00Z", "createdBy": "'$(hostname)'", "comment": "test"}'"#;

#[test]
#[ignore = "needs root and `make package`"]
fn two_hosts_form_a_cluster_and_each_alert_is_sent_once() -> Result<()> {
    a_pair("trixie")
}

#[test]
#[ignore = "needs root and `make package`"]
fn the_same_on_debian_12() -> Result<()> {
    a_pair("bookworm")
}

fn a_pair(suite: &str) -> Result<()> {
    let mut home = Home::boot(suite, 3)?;
    let [first, witness, second] = &home.hosts[..] else {
        anyhow::bail!("three hosts")
    };
    // Only a server on the same machine may be without TLS, so each router has its own.
    let [of_witness, of_second] =
        [witness, second].map(|host| host.beside(|| Peer::start(Limits::documented())));
    let (of_witness, of_second) = (of_witness?, of_second?);
    for (host, discord) in [
        (first, &home.discord),
        (witness, &of_witness),
        (second, &of_second),
    ] {
        host.shell(&format!(
            "dpkg --install dist/*.deb; echo {} >url",
            discord.url()
        ))?;
    }
    let setup = "gjallarhorn-router setup --yes --discord-webhook-url-file url";
    home.says(
        &format!("{setup} odin --partner pi-2"),
        0,
        &["4/5 delivered", "setup odin --partner pi-1 --standby"],
    )?;
    let standby = format!("{setup} odin --partner pi-1 --standby");
    ensure!(
        second
            .shell(&standby)
            .is_err_and(|error| error.to_string().contains("--token-file"))
    );
    second.shell(&format!(
        "echo '{}' >token",
        first.shell("cat /etc/gjallarhorn/token")?.trim()
    ))?;
    println!(
        "{}",
        second.shell(&format!("{standby} --token-file token"))?
    );

    has_two_members(&home)?;
    let is_second_test = |content: &str| content.starts_with("🔴 pi-2: test alert");
    home.until("true", |_| {
        home.messages()
            .iter()
            .any(|message| is_second_test(message.first_content()))
    })?;
    let targets = "promtool query instant http://127.0.0.1:9090 'last_over_time(up[45s]) == 1' | sed 's/ =>.*//' | sort";
    println!(
        "{}",
        home.until(targets, |up| up.lines().count() == 9
            && second.shell(targets).is_ok_and(|other| other == up))?
    );
    // An Alertmanager that was just restarted gets the Watchdog only when Prometheus repeats it.
    println!("{}", home.until("gjallarhorn-router check", is_good)?);
    println!("{}", second.shell("gjallarhorn-router check")?);
    ensure!(home.messages().len() == 4, "{:#?}", home.messages());
    ensure!(
        of_second.messages().is_empty(),
        "{:#?}",
        of_second.messages()
    );

    println!("{}", witness.shell(&format!("{setup} --witness pi-1"))?);
    witness.shell("grep -x 'partner: {url: \"http://pi-1:19193\", role: witness}' /etc/gjallarhorn/router.yaml")?;
    witness.shell("systemctl stop gjallarhorn-router")?;
    home.says(
        &format!("{setup} odin --dry-run"),
        0,
        &["No file has to be changed"],
    )?;
    others_need_a_secret(&home, witness)?;
    both_come_back(&mut home)?;
    home.says(
        "gjallarhorn-router setup --undo --yes",
        0,
        &["The setup is undone"],
    )?;
    home.says(
        "ss -Hltun | awk '{ print $5 }' | grep -E ':909.$' | grep -v ^127.0.0.1",
        1,
        &[],
    )
    .map(drop)
}

fn is_good(check: &str) -> bool {
    !check.contains("failed") && !check.contains("warning")
}

fn has_two_members(home: &Home) -> Result<()> {
    home.until(&format!("{API}/metrics"), |page| {
        page.contains("\nalertmanager_cluster_members 2\n")
    })
    .map(drop)
}

/// A third host can neither silence nor send an alert, also not with an Alertmanager of its own.
fn others_need_a_secret(home: &Home, other: &Debian) -> Result<()> {
    let open = home.first().shell(
        "ss -Hltun | awk '{ print $5 }' | grep -v ^127 | sed 's/.*://' | sort -un | xargs",
    )?;
    ensure!(open.trim() == "9090 9093 9094 19134 19193", "open: {open}");
    for (place, refusals) in [
        ("9093/api/v2/silences", "401"),
        ("9093/api/v2/alerts", "401"),
        ("9090/api/v1/write", "404"),
        ("9090/-/quit", "403"),
        ("19193/v1/alertmanager", "401"),
        ("19193/v1/maintenance", "401"),
    ] {
        let status = other.shell(&format!(
            "curl -s -o /dev/null -w '%{{http_code}}' {SILENCE} pi-1:{place}"
        ))?;
        ensure!(status.trim() == refusals, "{place} answers with {status}");
    }
    other.shell(&format!(
        "echo 'ARGS=--cluster.peer=pi-1:9094' >/etc/default/prometheus-alertmanager
        apt-get update; apt-get install --yes --no-install-recommends -o DPkg::Options::=--force-confold prometheus-alertmanager
        curl -sf --retry 30 --retry-all-errors --retry-delay 1 {SILENCE} 127.0.0.1:9093/api/v2/silences"
    ))?;
    let silences = || {
        home.first()
            .shell(&format!("sleep 1; {API}/api/v2/silences"))
            .ok()
    };
    never("a silence of another host", Duration::from_secs(30), || {
        silences().filter(|all| all.contains("odin"))
    })?;
    other
        .shell("systemctl stop prometheus-alertmanager")
        .map(drop)
}

/// After a power cut the second machine gets its address first, and knows the name of the other one
/// last.
fn both_come_back(home: &mut Home) -> Result<()> {
    home.hosts[2].shell("cp /etc/hosts hosts; sed -i '/pi-1/d' /etc/hosts")?;
    [0, 2]
        .into_iter()
        .try_for_each(|host| home.hosts[host].cut_power())?;
    [0, 2]
        .into_iter()
        .try_for_each(|host| home.hosts[host].switch_on())?;
    for host in [2, 0] {
        home.hosts[host].shell("sleep 15")?;
        home.hosts[host].connect()?;
    }
    home.hosts[2].shell("sleep 15; cp hosts /etc/hosts")?;
    has_two_members(home)?;
    home.hosts[2].shell(&format!("{API}/api/v2/silences {SILENCE}"))?;
    home.until(&format!("{API}/api/v2/silences"), |all| {
        all.contains("pi-2")
    })?;
    home.until("gjallarhorn-router check", is_good).map(drop)
}
