//! Which disk the alerts name, with real disks that have serial numbers: after a reboot, with every
//! kind of path, and in random failures.

#![expect(clippy::print_stdout, reason = "a person reads the messages")]

mod passing;
mod procedures;
mod random;
mod reboot;
mod root_pools;
mod sides;
mod single;

use std::time::{SystemTime, UNIX_EPOCH};

use gjallarhorn_rig::chain::Prometheus;
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::Package;
use gjallarhorn_rig::place::checkout;
use serde_json::Value;

use super::*;

/// Runs a line with the functions of `scenario` and of `disks`.
fn steps(guest: &Guest, line: &str) -> Result<String> {
    guest.run(&[
        "bash",
        "-c",
        &format!(". /rig/scenario; . /rig/disks; {line}"),
    ])
}

/// The texts of an alert.
#[derive(Debug)]
struct Told {
    summary: String,
    action: String,
}

impl Told {
    /// The command that replaces the disk as root, with the disk `new` for NEW.
    fn command(&self, new: usize) -> Result<String> {
        let command = self
            .action
            .split('`')
            .filter_map(|part| part.strip_prefix("sudo "))
            .find(|part| part.starts_with("zpool replace"));
        Ok(command
            .with_context(|| format!("no command: {self:?}"))?
            .replace("NEW", &wwn(new)))
    }

    /// All commands before the first "If" as root, with the pauses of a person who types them.
    fn commands(&self, new: usize) -> String {
        let commands = self
            .action
            .split(" If ")
            .next()
            .unwrap_or_default()
            .split('`')
            .skip(1)
            .step_by(2);
        commands
            .collect::<Vec<_>>()
            .join("; udevadm settle; ")
            .replace("sudo ", "")
            .replace("NEW", &wwn(new))
    }
}

/// A guest with the exporter and its unit, which is not started yet, and the exporter's port here.
fn guest_with_unit() -> Result<(Guest, u16)> {
    let port = free_port()?;
    let guest = Guest::start_with_systemd(&[(port, 19134)])?;
    guest.put(
        &program("gjallarhorn-exporter")?,
        "/usr/bin/gjallarhorn-exporter",
    )?;
    let unit = "gjallarhorn-exporter.service";
    guest.put(
        &checkout().join("deploy/systemd").join(unit),
        &format!("/etc/systemd/system/{unit}"),
    )?;
    Ok((guest, port))
}

fn put_sgdisk(guest: &Guest) -> Result<()> {
    let library = "lib/x86_64-linux-gnu/libpopt.so.0";
    guest.put(
        &Package::unpack("libpopt0")?.file(library),
        &format!("/usr/{library}"),
    )?;
    guest.put(
        &Package::unpack("gdisk")?.file("sbin/sgdisk"),
        "/usr/sbin/sgdisk",
    )
}

/// Fails with every check that has failed, because another boot takes minutes.
fn all_of<const N: usize>(checks: [(&str, Result<()>); N]) -> Result<()> {
    let failed: Vec<_> = checks
        .into_iter()
        .filter_map(|(name, check)| Some(format!("{name}: {:#}", check.err()?)))
        .collect();
    ensure!(failed.is_empty(), "{}", failed.join("\n"));
    Ok(())
}

fn wwn(disk: usize) -> String {
    format!("wwn-0x5000c500a00000{disk:02x}")
}

/// Prometheus with the shipped rules, which scrapes the exporter in the guest.
struct Watch {
    port: u16,
    prometheus: Prometheus,
}

impl Watch {
    fn start(port: u16) -> Result<Watch> {
        let rules = checkout().join("rules/essential/zfs.yaml");
        let text = format!(
            "global: {{scrape_interval: 3s, scrape_timeout: 3s, evaluation_interval: 2s}}\nrule_files: [{rules:?}]\n\
             scrape_configs: [{{job_name: zfs, static_configs: [{{targets: ['127.0.0.1:{port}'], labels: {{instance: odin}}}}]}}]"
        );
        Ok(Watch {
            port,
            prometheus: Prometheus::configured(&text)?,
        })
    }

    /// The first of the `wanted` alerts about a pool that fires, as made from a report that was
    /// read after the guest's time `after`.
    #[expect(clippy::disallowed_methods, reason = "Prometheus uses the same clock")]
    fn alerts(&self, pool: &str, after: f64, wanted: &[&str]) -> Result<Told> {
        let read = format!(
            "gjallarhorn_source_last_success_timestamp_seconds{{source='pool_stats',item='{pool}'}} > {after} \
             and on () zfs_disk_info{{pool='{pool}'}}"
        );
        until("a new report", TIMEOUT, || {
            self.prometheus.value(&read).ok().flatten()
        })?;
        let scraped = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs();
        let url = format!("http://127.0.0.1:{}/api/v1/alerts", self.prometheus.port);
        let found = until(&format!("{wanted:?} about {pool}"), RULE_TIMEOUT, || {
            let answer: Value = serde_json::from_slice(&http::get(&url).ok()?.body).ok()?;
            let alerts = answer["data"]["alerts"].as_array()?;
            let named = |name: &&str| {
                alerts.iter().find(|alert| {
                    alert["labels"]["alertname"] == *name && alert["labels"]["pool"] == pool
                })
            };
            let alert = wanted.iter().find_map(named)?;
            let text = |name: &str| alert["annotations"][name].as_str().map(str::to_owned);
            let evaluated: u64 = text("evidence")?
                .strip_prefix("fault ")?
                .split(' ')
                .next()?
                .parse()
                .ok()?;
            // A scrape that failed on a busy machine leaves the texts without a disk.
            let told = Told {
                summary: text("summary")?,
                action: text("action")?,
            };
            (evaluated > scraped && !told.action.contains("OLD")).then_some(told)
        });
        found.with_context(|| {
            Page::scrape(self.port)
                .map(|page| page.text)
                .unwrap_or_default()
        })
    }

    /// The same for the state of the guest now.
    fn told(&self, guest: &Guest, pool: &str, alert: &str) -> Result<Told> {
        let told = self.alerts(pool, guest.shell("date +%s.%N")?.trim().parse()?, &[alert])?;
        println!("{}\n    {}", told.summary, told.action);
        Ok(told)
    }

    /// Waits until a query has a result.
    fn wait(&self, query: &str) -> Result<f64> {
        until(query, RULE_TIMEOUT, || {
            self.prometheus.value(query).ok().flatten()
        })
    }

    /// A page with a report on the pool as it is now.
    fn page(&self, guest: &Guest, pool: &str) -> Result<Page> {
        let now: f64 = guest.shell("date +%s.%N")?.trim().parse()?;
        let read = |page: &Page| {
            page.value(
                "gjallarhorn_source_last_success_timestamp_seconds",
                &["pool_stats", pool],
            )
        };
        until("a new report", TIMEOUT, || {
            Page::scrape(self.port)
                .ok()
                .filter(|page| read(page) > Some(now))
        })
    }

    fn sample(&self, family: &str, labels: &[&str]) -> Result<f64> {
        until(&format!("{family} {labels:?}"), TIMEOUT, || {
            Page::scrape(self.port).ok()?.value(family, labels)
        })
    }
}

const EXHAUSTED: &str = "ZfsRedundancyExhausted";

/// Prints the disks as root finds them, as the chart's pod does, and as a recording has them.
const THREE_WAYS: &str = "
cd /tmp; disks() { grep '^zfs_disk_'; }
once='gjallarhorn-exporter once --role zfs --config /etc/gjallarhorn/exporter.yaml --state-dir'
$once $(mktemp -d) | disks >own
as_pod $once /tmp/pod --root /host | disks | diff own -
gjallarhorn-exporter record report.tar.gz >/dev/null
$once $(mktemp -d) --root report.tar.gz | disks | diff own -
cat own";

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_service_names_a_lost_disk_by_its_serial_number_whatever_its_path_was() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (guest, port) = guest_with_unit()?;
    steps(&guest, "service_with_bays; pools_by_every_path")?;
    let watch = Watch::start(port)?;
    for (pool, serial) in [
        ("letters", "RIGDISK01"),
        ("parts", "RIGDISK03"),
        ("paths", "RIGDISK05"),
    ] {
        watch.sample("zfs_disk_info", &[pool, serial, "model=\"DISK\""])?;
    }
    let own = steps(&guest, THREE_WAYS)?;
    ensure!(
        own.matches("serial=\"RIGDISK").count() == 6 && own.contains("} 1073741824\n"),
        "{own}"
    );

    guest.reboot()?;
    let status = steps(&guest, "import_with_moved_letters")?;
    ensure!(status.contains("was /dev/sd"), "{status}");
    for (pool, name, new) in [
        ("letters", "bay 1, serial …SK00", 6),
        ("parts", "serial …SK03", 7),
        ("paths", "serial …SK04", 8),
    ] {
        let told = watch.told(&guest, pool, EXHAUSTED)?;
        ensure!(
            told.summary
                == format!("odin: pool {pool} DEGRADED, can lose 0 more disks. Replace {name} now"),
            "{told:?}"
        );
        let status = steps(
            &guest,
            &format!(
                "without_old_zed patiently {}; replaced {pool}",
                told.command(new)?
            ),
        )?;
        ensure!(status.contains("state: ONLINE"), "{status}");
    }

    steps(&guest, "degrade parts 2")?;
    let told = watch.told(&guest, "parts", "ZfsPoolDegraded")?;
    ensure!(
        told.summary
            .ends_with("errors (serial …SK02), can lose 1 more. Replace it"),
        "{told:?}"
    );
    a_wider_mirror_is_no_fault(&guest, &watch)?;
    a_scrub_of_the_newest_data_is_not_complete(&guest, &watch)?;
    guest.no_kernel_fault()
}

fn a_wider_mirror_is_no_fault(guest: &Guest, watch: &Watch) -> Result<()> {
    steps(
        guest,
        "create one $(partition 9); fill one 32; hold; patiently zpool attach one $(partition 9) $(partition 10)",
    )?;
    let query = "zfs_vdev_redundancy_remaining{pool='one',vdev='mirror-0'} == 0";
    until("the resilver", TIMEOUT, || {
        watch.prometheus.value(query).ok().flatten()
    })?;
    // The test holds the resilver, so ZfsResilverStalled has begun to count its three hours.
    let alerts =
        "gjallarhorn:alert:state{pool='one',alert_state='fault',alertname!='ZfsResilverStalled'}";
    never("an alert", FLAPPING, || {
        watch.prometheus.value(alerts).ok().flatten()
    })?;
    steps(guest, "replaced one").map(drop)
}

fn a_scrub_of_the_newest_data_is_not_complete(guest: &Guest, watch: &Watch) -> Result<()> {
    const LAST: &str = "zfs_pool_last_scrub_completed_timestamp_seconds";
    const END: &str = "zfs_scan_end_timestamp_seconds";
    steps(guest, "zpool scrub -w one")?;
    let complete = watch.sample(LAST, &["\"one\""])?;
    // OpenZFS 2.1 has no such scrub.
    let option = if steps(guest, "zfs version")?.starts_with("zfs-2.1.") {
        ""
    } else {
        "-C"
    };
    steps(
        guest,
        &format!("sleep 2; fill one 1; zpool scrub -w {option} one"),
    )?;
    let ended = || {
        Page::scrape(watch.port)
            .ok()?
            .value(END, &["\"one\"", "finished"])
            .filter(|end| *end > complete)
    };
    let end = until("the second scrub", TIMEOUT, ended)?;
    ensure!(watch.sample(LAST, &["\"one\""])? == if option.is_empty() { end } else { complete });
    Ok(())
}
