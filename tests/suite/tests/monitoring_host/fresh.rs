//! A newcomer with four fresh hosts follows the README.

use std::time::Duration;

use anyhow::{Result, ensure};
use gjallarhorn_rig::debian::NETWORK;
use gjallarhorn_rig::wait::never;

use super::Home;
use crate::installed;

const SCRAPED: &str =
    "promtool query instant http://127.0.0.1:9090 'up{job=\"gjallarhorn-exporter\"} == 1'";

#[test]
#[ignore = "needs root and `make package`, and waits for 15 minutes"]
fn debian_12() -> Result<()> {
    stays_quiet(&follow_the_readme("bookworm")?)
}

#[test]
#[ignore = "needs root and `make package`, and waits for 15 minutes"]
fn debian_13() -> Result<()> {
    stays_quiet(&follow_the_readme("trixie")?)
}

#[test]
#[ignore = "needs root and `make package`"]
fn hosts_and_settings_are_changed_later() -> Result<()> {
    let home = follow_the_readme("trixie")?;
    home.hosts[1].shell("test ! -e /bin/kill && systemctl reload gjallarhorn-exporter")?;
    home.first().shell("systemctl reload gjallarhorn-router")?;
    hosts_are_removed_and_added(&home)?;
    settings_outlast_an_upgrade(&home)?;
    a_failed_reload_is_named(&home)
}

#[test]
#[ignore = "needs root and `make package`"]
fn check_advises_setup_for_what_has_changed_and_setup_corrects_it() -> Result<()> {
    const CHECK: &str = "gjallarhorn-router check; true";
    const SETUP: &str = "gjallarhorn-router setup --yes";
    let home = follow_the_readme("trixie")?;
    let stop = "systemctl stop prometheus-alertmanager; ! gjallarhorn-router check";
    let said = home.first().shell(stop)?;
    ensure!(
        said.contains("failed") && !said.contains("old webhook"),
        "{said}"
    );
    // An upgrade has replaced Alertmanager's file, and DHCP has given another address.
    home.first().shell(&format!(
        "cd /etc/prometheus; cp alertmanager.yml.dpkg-dist alertmanager.yml
        systemctl restart prometheus-alertmanager; sed -i /127.0.0.1/d gjallarhorn/hosts.yml
        ip address del {NETWORK}.2/24 dev eth0; ip address add {NETWORK}.9/24 dev eth0; ip route replace default via {NETWORK}.1"
    ))?;
    let said = home.until(CHECK, |said| said.contains("does not watch itself"))?;
    ensure!(
        said.contains("no alert is sent to this router. Run:\n    sudo gjallarhorn-router setup\n")
            && said.contains("no longer has the address in `external_url`")
            && !said.contains("webhook_configs"),
        "{said}"
    );
    home.says(
        SETUP,
        0,
        &[
            "4/5 delivered to phone",
            &format!("http://{NETWORK}.9:19193/wall"),
        ],
    )?;
    home.until(SCRAPED, |up| up.matches("=> 1").count() == 4)?;

    // Alertmanager lost the Watchdog alert in its restart, and Prometheus repeats it only later.
    home.until(CHECK, |said| !said.contains("failed"))?;
    let new = home.discord.add_webhook(true);
    home.first()
        .shell(&format!("echo {new} >/etc/gjallarhorn/discord-url"))?;
    home.says(CHECK, 0, &["Alertmanager has an old webhook"])?;
    home.says(
        &format!("{SETUP} --remove pi-1"),
        0,
        &["No longer monitored: pi-1"],
    )?;
    home.first()
        .shell("echo 'retention: {ledger: 91d}' >>/etc/gjallarhorn/router.yaml")?;
    home.says(
        SETUP,
        0,
        &[
            "does not use its file as it is now",
            "was restarted and answers",
        ],
    )?;
    home.until(SCRAPED, |up| up.matches("=> 1").count() == 3)?;
    let said = home.says("gjallarhorn-router check", 0, &[])?;
    ensure!(!said.contains("gjallarhorn-router setup"), "{said}");

    home.first().shell("sed -i 's/odin:19134/x/; s/pi-2:19134/odin:19134/; s/\"x\"/\"pi-2:19134\"/' /etc/prometheus/gjallarhorn/hosts.yml")?;
    let said = home.until(CHECK, |said| said.contains("setup odin=ADDRESS"))?;
    ensure!(!said.contains("static_configs"), "{said}");
    home.says(
        "gjallarhorn-router setup --undo --yes",
        0,
        &["The setup is undone"],
    )?;
    home.says("ls /etc/prometheus | grep gjallarhorn-", 1, &[])
        .map(drop)
}

/// For some seconds after a reload, Prometheus knows no Alertmanager. Here the test alert ends in
/// those seconds.
#[test]
#[ignore = "needs root and `make package`"]
fn the_end_of_the_test_alert_is_told_after_a_slow_reload() -> Result<()> {
    const SLOW: &str = "rule=/var/lib/gjallarhorn-rules/setup-test.yaml
        until [ -e $rule ]; do sleep 1; done; pid=$(systemctl show --property=MainPID --value prometheus)
        until grep -q healthy $rule; do :; done; kill -STOP $pid; sleep 7.5; kill -CONT $pid; touch /root/was-slow";
    let home = Home::boot("trixie", 4)?;
    home.first()
        .shell(&format!("echo '{SLOW}' >slow; systemd-run bash /root/slow"))?;
    let screen = installed::follow_the_readme(&home.hosts, &home.discord.url())?;
    home.first().shell("test -e was-slow")?;
    ensure!(
        screen.contains("5/5 it has ended, and"),
        "it did not see the end"
    );
    Ok(())
}

/// A socket unit holds the port, as Cockpit's does.
#[test]
#[ignore = "needs root and `make package`"]
fn port_9090_is_in_use_and_a_dead_host_is_removed() -> Result<()> {
    let mut home = Home::boot("bookworm", 2)?;
    home.install_with_pool(1, "exhausted")?;
    home.first().shell(&format!(
        "dpkg --install dist/gjallarhorn-*.deb; echo {} >url",
        home.discord.url()
    ))?;
    home.first()
        .shell("systemd-run --unit=cockpit --socket-property=ListenStream=9090 sleep infinity")?;
    let setup = "gjallarhorn-router setup odin --yes --discord-webhook-url-file url";
    home.says(
        &format!("{setup} --partner pi-2"),
        1,
        &["nothing was changed: port 9090 is in use by cockpit.socket"],
    )?;
    let said = home.says(
        setup,
        0,
        &["Prometheus gets port 19090", "The setup is complete"],
    )?;
    ensure!(
        !said.contains("+++ /etc/prometheus") && !said.contains("warning"),
        "new servers need only a summary"
    );
    ensure!(
        !home
            .says("cat /etc/prometheus/*.yml", 0, &[])?
            .contains("example.org")
    );
    let scraped = "promtool query instant http://127.0.0.1:19090 'up{instance=\"pi-1\"} == 1'";
    home.until(scraped, |up| {
        ["gjallarhorn-exporter", "prometheus", "alertmanager"]
            .iter()
            .all(|job| up.contains(job))
    })?;

    home.phone(&["🔴 odin", "pool"])?;
    home.hosts[1].cut_power()?;
    home.says(
        "gjallarhorn-router setup --yes --remove odin",
        0,
        &["within ten minutes"],
    )?;
    home.phone(&["odin", "removed"])?;
    home.until("gjallarhorn-router close", |unknown| {
        unknown.contains("No alert is unknown")
    })?;
    home.says(
        "gjallarhorn-router setup --undo --yes",
        0,
        &["The setup is undone"],
    )
    .map(drop)
}

fn follow_the_readme(suite: &str) -> Result<Home> {
    let home = Home::boot(suite, 4)?;
    let screen = installed::follow_the_readme(&home.hosts, &home.discord.url())?;
    ensure!(
        !screen.contains(&home.discord.token()),
        "the secret was shown"
    );
    ensure!(home.tests_that_rang() == 1, "{:#?}", home.messages());

    ensure!(
        screen.contains("Warnings wait from 22:00 to 07:00 in the time zone "),
        "the quiet hours were not shown"
    );
    buttons_and_wall_work(&home)?;
    home.says("test ! -e /usr/bin/prometheus-node-exporter", 0, &[])?;
    // Its end is part of the test, and is sent before `setup` ends.
    ensure!(
        screen.contains("5/5 it has ended, and"),
        "it did not see the end"
    );
    Ok(home)
}

fn stays_quiet(home: &Home) -> Result<()> {
    // A container has the clock of the machine that runs the test.
    let messages = || {
        home.messages()
            .into_iter()
            .filter(|one| !one.content().contains("clock is not synchronised"))
    };
    let later = || messages().nth(2).map(|message| message.everything());
    never(
        "a message after the test alert",
        Duration::from_secs(15 * 60),
        later,
    )?;
    let messages: Vec<_> = messages().collect();
    messages
        .iter()
        .for_each(|message| println!("📱 {} (rang: {})", message.first_content(), message.rang()));
    ensure!(
        messages
            .iter()
            .all(|message| message.content().starts_with("✅ pi-1: test alert ended")),
        "{messages:#?}"
    );
    home.says(
        "sudo gjallarhorn-router check",
        0,
        &["sends every alert to this router", "scrapes the exporters"],
    )
    .map(drop)
}

/// Both Pis lose their exporter, after the packages were installed again.
fn settings_outlast_an_upgrade(home: &Home) -> Result<()> {
    const SETTINGS: &str = "alerts:\n  ZfsPoolCapacity: {pools: {tank: 95}}\n  ExporterDown: {for: 30s, hosts: {pi-3: off}}\n";
    home.first().shell(&format!(
        "printf '{SETTINGS}' >>/etc/gjallarhorn/alerts.yaml"
    ))?;
    home.says(
        "sudo gjallarhorn-router alerts apply",
        0,
        &["Prometheus was reloaded and has these rules"],
    )?;
    let rules = "md5sum /etc/gjallarhorn/alerts.yaml /var/lib/gjallarhorn-rules/*.yaml";
    let before = home.first().shell(rules)?;
    home.says(
        "sudo apt install --yes --reinstall ./dist/*.deb",
        0,
        &["Setting up gjallarhorn-router"],
    )?;
    ensure!(
        home.first().shell(rules)? == before,
        "the settings or their rules were changed"
    );
    let loaded = "curl -sf 127.0.0.1:9090/api/v1/rules | sed 's/\"query\"/\\n/g' | grep ZfsPoolCapacity | grep tank";
    ensure!(
        home.first().shell(loaded)?.contains("95"),
        "Prometheus does not have the threshold of tank"
    );
    home.hosts[2..]
        .iter()
        .rev()
        .try_for_each(|host| host.shell("systemctl stop gjallarhorn-exporter").map(drop))?;
    let fired = home.until(
        "promtool query instant http://127.0.0.1:9090 'ALERTS{alertname=\"ExporterDown\"}'",
        |all| all.contains("firing"),
    )?;
    ensure!(fired.contains("pi-2"), "{fired}");
    let about_pi_3 = || {
        let alerts = home
            .first()
            .shell("sleep 3; curl -sf '127.0.0.1:9093/api/v2/alerts?filter=instance=pi-3'");
        Some(alerts.unwrap_or_else(|error| error.to_string()))
            .filter(|alerts| alerts.trim() != "[]")
    };
    never("an alert that is off", Duration::from_secs(45), about_pi_3)
}

/// From another machine, with the links of the message.
fn buttons_and_wall_work(home: &Home) -> Result<()> {
    let open = |url: &str| {
        home.switch.shell(&format!(
            "curl --noproxy '*' --silent --show-error --fail --location '{url}'"
        ))
    };
    let router = format!("http://{NETWORK}.2:19193");
    let first = home.messages()[0].versions[0].body.to_string();
    println!("{first}");
    ensure!(
        first.contains("I'm on it") && first.contains("Silence"),
        "the message has no buttons"
    );
    let links = first
        .split(['"', '(', ')'])
        .filter(|part| part.starts_with(&router))
        .collect::<Vec<_>>();
    ensure!(links.len() >= 2, "the buttons do not lead to the router");
    links
        .into_iter()
        .try_for_each(|link| open(link).map(drop))?;
    let wall = open(&format!("{router}/wall"))?;
    ensure!(!wall.contains("does not answer"), "{wall}");
    Ok(())
}

fn hosts_are_removed_and_added(home: &Home) -> Result<()> {
    let theirs = || {
        home.first()
            .shell("md5sum /etc/prometheus/*.yml /etc/gjallarhorn/router.yaml")
    };
    let before = theirs()?;
    home.until(SCRAPED, |up| up.matches("=> 1").count() == 4)?;
    home.says(
        "sudo gjallarhorn-router setup --yes pi-3:1",
        1,
        &["no exporter answers at pi-3:1", "nothing was changed"],
    )?;
    home.says(
        "sudo gjallarhorn-router setup --yes --remove pi-4",
        1,
        &["has no host `pi-4`", "odin, pi-2, pi-3"],
    )?;
    home.says(
        "sudo gjallarhorn-router setup --yes --remove pi-3",
        0,
        &["No longer monitored: pi-3"],
    )?;
    home.until(SCRAPED, |up| {
        up.matches("=> 1").count() == 3 && !up.contains("pi-3")
    })?;
    home.says(
        &format!("sudo gjallarhorn-router setup --yes pi-3={NETWORK}.5"),
        0,
        &["Prometheus scrapes pi-3"],
    )?;
    home.until(SCRAPED, |up| up.matches("=> 1").count() == 4)?;
    ensure!(
        theirs()? == before && home.messages().len() == 2,
        "more than the list of hosts has changed"
    );
    Ok(())
}

fn a_failed_reload_is_named(home: &Home) -> Result<()> {
    home.first().shell(
        "echo 'route: {}' >>/etc/prometheus/alertmanager.yml; echo 'rule_files: []' >>/etc/prometheus/prometheus.yml
        systemctl kill --kill-whom=main --signal=HUP prometheus prometheus-alertmanager",
    )?;
    let failed = [
        "alertmanager: failed: its last reload failed",
        "prometheus: failed: its last reload failed",
    ];
    home.until("gjallarhorn-router check; true", |said| {
        failed.iter().all(|part| said.contains(part))
    })
    .map(drop)
}
