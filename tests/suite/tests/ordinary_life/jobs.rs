//! The units of a host fail, are tried again, and meet a reboot.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::wait::{never, until};

use super::events::Host;
use super::house::House;
use super::phone::{Line, Target};
use crate::installed::packages;

/// The job fails after its pause unless `/srv/mended` exists. Its type is systemd's default.
const UNITS: &str = r#"
# The exporter reads this host in place of a recorded one.
rm /etc/systemd/system/gjallarhorn-exporter.service.d/recorded.conf
systemctl daemon-reload; systemctl restart gjallarhorn-exporter
put() { printf "$2\n" >/etc/systemd/system/$1; }
put monthly.service '[Service]\nExecStart=/bin/sh -c "sleep $$(cat /srv/pause); test -e /srv/mended"'
put monthly.timer '[Timer]\nOnCalendar=2099-01-01\n[Install]\nWantedBy=multi-user.target'
put daemon.service '[Service]\nExecStart=/bin/sh -c "test ! -e /run/stuck && sleep infinity"\n[Install]\nWantedBy=multi-user.target'
put agent.socket '[Socket]\nListenStream=127.0.0.1:6556\nAccept=yes'
put agent@.service '[Service]\nExecStart=/bin/false'
put taken.socket '[Socket]\nListenStream=127.0.0.1:6556'
put taken.service '[Service]\nExecStart=/bin/true'
put removed.service '[Service]\nExecStart=/bin/false'
echo 0 >/srv/pause; touch /run/stuck
systemctl enable --now monthly.timer daemon.service
systemctl start agent.socket monthly removed
! systemctl start taken.socket
for _ in 1 2 3; do : </dev/tcp/127.0.0.1/6556; done
sleep 1; rm /etc/systemd/system/removed.service; systemctl daemon-reload
"#;
const SOONER: &str = "echo 'alerts: {HostUnitFailed: {for: 1m}}' >/etc/gjallarhorn/alerts.yaml
                      gjallarhorn-router alerts apply";
const PATIENCE: Duration = Duration::from_secs(900);

/// What Discord has shown about a unit.
fn about(house: &House, unit: &str) -> Vec<Line> {
    let mut lines = house.phone.lines();
    lines.retain(|line| {
        line.target == Target::Discord && (line.text.clone() + &line.body).contains(unit)
    });
    lines
}

/// Waits until the router's ledger has these words about a unit.
fn wait_for(house: &mut House, unit: &str, words: &str) -> Result<()> {
    let line = format!("sleep 3; gjallarhorn-router explain {unit}");
    let mut said = String::new();
    let found = until(words, PATIENCE, || {
        said = house.host(Host::Monitor).shell(&line).unwrap_or_default();
        said.contains(words).then_some(())
    });
    found.context(said)
}

#[test]
#[ignore = "needs root and the packages, and takes 25 minutes"]
fn a_failed_job_is_well_only_when_it_has_succeeded() -> Result<()> {
    let mut house = House::boot("trixie", &packages("amd64")?)?;
    house.install()?;
    house.host(Host::Monitor).shell(SOONER)?;
    let green = |house: &House| {
        let mut lines = about(house, "monthly.service").into_iter();
        lines
            .find(|line| line.text.starts_with('✅'))
            .map(|line| line.text)
    };

    house.host(Host::Pi).shell(UNITS)?;
    for unit in [
        "monthly.service",
        "daemon.service",
        "taken.socket",
        "agent@",
    ] {
        let shown = until(unit, PATIENCE, || about(&house, unit).pop());
        shown.with_context(|| format!("{:#?}", about(&house, "")))?;
    }

    house.host(Host::Pi).shut_down()?;
    house.start(Host::Pi, 0)?;
    wait_for(&mut house, "monthly.service", "not seen repaired")?;

    // The next attempt fails too, and so does one that takes some minutes.
    let rings = |house: &House| {
        about(house, "monthly.service")
            .iter()
            .filter(|line| line.rang)
            .count()
    };
    let before = rings(&house);
    house.host(Host::Pi).shell("systemctl start monthly")?;
    until("a new ring", 2 * PATIENCE, || {
        (rings(&house) > before).then_some(())
    })?;
    house
        .host(Host::Pi)
        .shell("echo 200 >/srv/pause; systemctl start monthly")?;
    never("a ✅", Duration::from_secs(300), || green(&house))?;

    house
        .host(Host::Pi)
        .shell("echo 0 >/srv/pause; touch /srv/mended; systemctl start monthly")?;
    let end = until("the ✅", PATIENCE, || green(&house));
    for line in about(&house, "") {
        println!("{} {} {}", line.at, line.rang, line.text);
    }
    ensure!(about(&house, "removed.service").is_empty());
    ensure!(about(&house, "127.0.0.1:6556").is_empty());
    end.map(drop)
}
