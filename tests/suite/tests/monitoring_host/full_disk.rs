//! Four fresh hosts that were installed by the README fill a disk. One of them has node_exporter
//! too.

use std::time::Duration;

use anyhow::{Result, ensure};
use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::wait::never;

use super::{Home, NAMES};
use crate::installed::{FILL, add_disk, follow_the_readme};

#[test]
#[ignore = "needs root and `make package`"]
fn each_full_disk_rings_once_with_and_without_node_exporter() -> Result<()> {
    let home = Home::boot("trixie", 4)?;
    home.hosts
        .iter()
        .try_for_each(|host| add_disk(host, "/var/data"))?;
    add_disk(&home.hosts[2], "/srv/films")?;
    home.hosts[1].shell(
        "apt-get update; apt-get install --yes --no-install-recommends prometheus-node-exporter",
    )?;
    follow_the_readme(&home.hosts, &home.discord.url())?;
    let query = |query: &str| format!("promtool query instant http://127.0.0.1:9090 '{query}'");
    home.until(
        &query("count({__name__=~\".*_avail_bytes\",mountpoint=\"/var/data\"})"),
        |all| all.contains("=> 5 "),
    )?;
    // The test alert of `setup` may arrive before the first Watchdog alert.
    home.until("gjallarhorn-router check", |said| !said.contains("failed"))?;
    for verb in ["check", "alerts"] {
        let said = home.says(&format!("gjallarhorn-router {verb}"), 0, &[])?;
        ensure!(
            !said.contains("no data from"),
            "the host role is enough: {said}"
        );
        ensure!(
            !said.contains("not checked"),
            "alerts arrive without node_exporter too"
        );
    }

    home.hosts
        .iter()
        .try_for_each(|host| host.shell(FILL).map(drop))?;
    home.hosts[2].shell("mount -o remount,ro /srv/films")?;
    let rings = |name: &str| {
        let is_it = |one: &Message| {
            one.rang()
                && one
                    .everything()
                    .contains(&format!("{name}: /var/data is 100 % full"))
        };
        home.discord.messages().into_iter().filter(is_it).count()
    };
    NAMES
        .iter()
        .try_for_each(|name| home.phone(&["🔴", name, "/var/data is 100 % full"]))?;
    ensure!(
        home.discord
            .messages()
            .iter()
            .any(|one| one.everything().contains("du -xh -t 10M /var/data")),
        "the wrong disk"
    );
    home.until(&query("ALERTS{alertname=\"HostDiskReadOnly\"}"), |all| {
        all.contains("/srv/films")
    })?;
    home.says(
        &query("count(ALERTS{alertname=\"HostDiskFull\"})"),
        0,
        &["=> 4 "],
    )?;
    let explained = home.hosts[2].shell("curl -s localhost:19134/explain/host")?;
    ensure!(explained.contains("HAS BECOME READ-ONLY"), "{explained}");
    home.says(
        "curl -s '127.0.0.1:19193/wall?part=1'",
        0,
        &["fullest disk /var/data", ">100%<", "load ", "MB/s"],
    )?;

    // The host role takes over.
    home.hosts[1].shell("systemctl stop prometheus-node-exporter")?;
    never("a second ring", Duration::from_secs(100), || {
        NAMES.into_iter().find(|name| rings(name) != 1)
    })?;
    home.hosts
        .iter()
        .try_for_each(|host| host.shell("rm /var/data/large").map(drop))?;
    NAMES
        .iter()
        .try_for_each(|name| home.phone(&["✅", name, "full disk alert cleared"]))?;

    home.hosts[3].shell(
        "sed -i '/^ExecStart=/s/$/ --role node --role house/' /usr/lib/systemd/system/gjallarhorn-exporter.service
        systemctl daemon-reload; systemctl restart gjallarhorn-exporter",
    )?;
    let said = home.until("gjallarhorn-router check", |said| {
        said.contains("warning: no data from pi-3 for HostDiskFull")
    })?;
    println!("{said}");
    Ok(())
}
