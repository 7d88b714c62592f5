//! Eight ordinary jobs on a Debian host: after `setup` and what it says, each is watched and none
//! rings. Then each fails in turn. promtool evaluates the rules over the service's pages.

#![expect(clippy::print_stdout, reason = "a person reads what was said")]

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use gjallarhorn_rig::debian::{self, Debian, TIMEOUT};
use gjallarhorn_rig::place::{cache, checkout, program};
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::phone::Phone;
use gjallarhorn_suite::promtool::{self, Firing};
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

const CRONTAB: &str = "/var/spool/cron/crontabs/root";
const HOUR: u64 = 3600;

/// There is no database, so the clients are scripts. Like the real ones, they write nothing to
/// their standard output if they cannot connect.
const JOBS: &str = r#"
useradd --system gjallarhorn-exporter; useradd -m anna
mkdir -p /srv/{photos,music,www,documents,mail,db,dumps} /mnt/{nas,mail} /etc/cron.d /var/spool/cron/crontabs
for data in photos music www documents mail; do head -c 100000 /dev/urandom >/srv/$data/file; done
chown anna /mnt/mail
for client in pg_dump mysqldump sqlite3; do
  printf '#!/bin/sh\n[ ! -e /run/$(basename $0).down ] || { echo connection refused >&2; exit 1; }\nseq 9999\n' >/usr/bin/$client
  chmod +x /usr/bin/$client
done
(umask 077; echo planted >/root/pw); restic -q -r /mnt/restic -p /root/pw init
runuser -u anna -- env RESTIC_PASSWORD=planted restic -q -r /mnt/mail init

cat >/var/spool/cron/crontabs/root <<'END'
0 1 * * * rsync -a /srv/photos/ /mnt/nas/photos/ >/dev/null 2>&1
0 2 * * * rsync -a /srv/music/ /mnt/nas/music/
0 3 * * * pg_dump shop | gzip >/srv/dumps/shop-$(date -I).sql.gz
0 4 * * * mysqldump wiki >/srv/dumps/wiki.sql
0 5 * * * tar czf /srv/dumps/www-$(date -I).tgz /srv/www
0 6 * * * cd /srv/db && sqlite3 /srv/db/vault.db .dump | gzip >>/mnt/nas/vault.gz 2>/dev/null
END
timer() {
  printf '[Timer]\nOnCalendar=daily\n[Install]\nWantedBy=timers.target\n' >/etc/systemd/system/$1.timer
  printf "[Service]\nType=oneshot\n$2\n" >/etc/systemd/system/$1.service; systemctl -q enable $1.timer
}
timer nightly 'ExecStart=/usr/bin/restic --no-cache -r /mnt/restic -p /root/pw backup /srv/documents'
timer anna 'User=anna\nEnvironment=RESTIC_PASSWORD=planted\nExecStart=/usr/bin/restic -r /mnt/mail backup /srv/mail'
systemctl daemon-reload; systemctl -q enable --now gjallarhorn-exporter
"#;

/// A job: its target, its line in the crontab or its unit, what breaks it, and words of the
/// message.
const EIGHT: [(&str, &str, &str, &str); 8] = [
    ("photos", "1", "rm -r /srv/photos", "(exit code 23)"),
    (
        "music",
        "2",
        "rm -r /mnt/nas/music; touch /mnt/nas/music",
        "(exit code 3)",
    ),
    ("shop", "3", "touch /run/pg_dump.down", "Did a dump fail?"),
    ("wiki", "4", "touch /run/mysqldump.down", "Did a dump fail?"),
    ("www", "5", "rm -r /srv/www", "EMPTY"),
    ("vault", "6", "touch /run/sqlite3.down", "(exit code 1)"),
    (
        "documents",
        "nightly.service",
        "rm -r /srv/documents",
        "no good backup",
    ),
    ("mail", "anna.service", "rm -r /srv/mail", "(exit code 1)"),
];

/// Puts a program of this machine on the host, with the libraries that the host lacks.
fn lend(host: &Debian, name: &str) -> Result<()> {
    let path = Path::new("/usr/bin").join(name);
    let needed = Program::new("ldd", "ldd").arg(&path).run(TIMEOUT)?;
    for library in needed
        .split_whitespace()
        .filter(|word| word.starts_with('/'))
    {
        if host.shell(&format!("test -e {library}")).is_err() {
            let real = std::fs::canonicalize(library)?;
            host.put(&real, "/opt/lent")?;
            let file = real.file_name().context("a file")?.display();
            host.shell(&format!("cp /opt/lent/{file} {library}"))?;
        }
    }
    host.put(&path, "/usr/bin")
}

fn install(host: &Debian) -> Result<()> {
    Program::new("restic", checkout().join("tests/rig/restic/restic.sh"))
        .args(["trixie", "version"])
        .run(TIMEOUT)?;
    host.put(&cache().join("restic-trixie/restic"), "/usr/bin")?;
    lend(host, "rsync")?;

    host.put(&program("gjallarhorn-exporter")?, "/usr/bin")?;
    let unit = checkout().join("deploy/systemd/gjallarhorn-exporter.service");
    host.put(&unit, "/etc/systemd/system")?;
    host.shell(JOBS).map(drop)
}

/// Runs a command, and prints it with its output.
fn says(host: &Debian, command: &str) -> Result<String> {
    let said = host.shell(&format!("{command} 2>&1"))?;
    println!("# {command}\n{said}");
    ensure!(!said.contains("planted"), "a secret was printed");
    Ok(said)
}

/// Runs a job as cron or its timer does.
fn start(host: &Debian, job: &str) -> Result<()> {
    let command = if job.ends_with(".service") {
        format!("systemctl start {job}")
    } else {
        format!("sh -c \"$(sed -n 's/^0 {job} . . . //p' {CRONTAB})\"")
    };
    host.shell(&format!("{command} || true")).map(drop)
}

/// Does what `setup` has said. Returns how many jobs were changed.
fn follow(host: &Debian, said: &str) -> Result<usize> {
    for advice in said.split("open it with `").skip(1) {
        host.shell(advice.split('`').next().context("no command")?)?;
    }

    let (_, changes) = said
        .split_once("Change these yourself")
        .context("no changes")?;
    let lines = changes.lines().map(str::trim);
    let lines = Vec::from_iter(lines.filter(|line| line.contains("run --target")));
    for line in &lines {
        // What may be a password is left to the owner.
        let line = line.replace('…', ".dump | gzip >>/mnt/nas/vault.gz");
        let edit = match line.get(..4).filter(|time| time.starts_with("0 ")) {
            Some(time) => {
                format!("sed -i '/^{time}/d' {CRONTAB}; cat >>{CRONTAB} <<'END'\n{line}\nEND")
            }
            None => format!(
                "sed -i 's|^ExecStart=|&{line} |' /etc/systemd/system/anna.service; systemctl daemon-reload"
            ),
        };
        host.shell(&edit)?;
    }
    Ok(lines.len())
}

/// The samples of the service after it has read everything anew, as series that stay as they are.
/// The present is promtool's second hour.
fn series(host: &Debian) -> Result<Vec<Value>> {
    let page = host.shell(
        "systemctl reset-failed; systemctl restart gjallarhorn-exporter
         curl -fs --retry 60 --retry-delay 1 --retry-all-errors -o /dev/null localhost:19134/-/ready
         date +%s; curl -fs localhost:19134/metrics",
    )?;
    let mut lines = page.lines();
    let origin = lines.next().context("no time")?.parse::<f64>()? - 3600.0;

    let mut all = Vec::new();
    for line in lines.filter(|line| !line.starts_with('#')) {
        let (name, value) = line.rsplit_once(' ').context("no sample")?;
        let mut value: f64 = value.parse()?;
        if name.contains("_timestamp_seconds") && value > 0.0 {
            value -= origin;
        }
        let (family, labels) = name.split_once('{').unwrap_or((name, "}"));
        let name = format!("{family}{{job=\"exporter\",instance=\"odin:19134\",{labels}");
        all.push(json!({"series": name, "values": format!("{value}x600")}));
    }
    Ok(all)
}

/// What fires in each hour, if nothing changes on the host.
fn alerts(host: &Debian, hours: u64) -> Result<BTreeMap<u64, Firing>> {
    let file = checkout().join("rules/essential/backup.yaml");
    let rules = tree::read(&file)?;
    let mut asked = Vec::new();
    for name in rules
        .lines()
        .filter_map(|line| line.trim().strip_prefix("- alert: "))
    {
        asked.extend(
            (2..=hours).map(|hour| json!({"alertname": name, "eval_time": format!("{hour}h")})),
        );
    }

    let test = json!({"interval": "5m", "input_series": series(host)?, "alert_rule_test": asked});
    let test = json!({"rule_files": [file], "evaluation_interval": "15m", "tests": [test]});
    promtool::alerts(&promtool::differences(&test.to_string())?)
}

/// The first message about a target, without its links: they always have the host.
fn message(alerts: BTreeMap<u64, Firing>, target: &str) -> Result<String> {
    let mut all = alerts.into_values().flatten();
    let first = all.find(|(labels, _)| labels.get("target").is_some_and(|name| name == target));
    let firing = Firing::from([first.with_context(|| format!("nothing rings for {target}"))?]);

    let mut phone = Phone::new(12)?;
    for second in (0..HOUR).step_by(60) {
        phone.evaluated(second, &firing)?;
    }
    let rung = phone.wait_until(HOUR)?.iter().find(|one| one.rings);
    let text = &rung.context("no message rings")?.text;
    Ok(text.split_once("links:").context("no links")?.0.to_owned())
}

#[test]
#[ignore = "needs root, restic, rsync and promtool"]
fn each_is_watched_after_setup_and_its_failure_names_host_and_job() -> Result<()> {
    let switch = debian::switch()?;
    let host = Debian::boot("trixie", "odin", 2, &switch)?;
    install(&host)?;
    for (_, job, ..) in EIGHT {
        start(&host, job)?;
    }

    // Each further question gets its default, so nothing of the house is probed.
    let said = says(
        &host,
        "printf '\\n\\n\\n\\n\\n' | gjallarhorn-exporter setup",
    )?;
    ensure!(!said.contains("This host is ready"), "{said}");
    let checked = says(&host, "! gjallarhorn-exporter check")?;
    ensure!(checked.matches("run --target").count() == 4, "{checked}");
    ensure!(follow(&host, &said)? == 4, "four jobs have to report");
    let said = says(&host, "gjallarhorn-exporter setup --yes")?;
    ensure!(
        said.contains("This host is ready") && !said.contains("not watched"),
        "{said}"
    );
    says(&host, "gjallarhorn-exporter check")?;
    let said = says(&host, "gjallarhorn-exporter discover backup")?;
    let all = "Watched already: documents, mail, music, photos, shop, vault, wiki, www.";
    ensure!(said.contains(all), "{said}");

    for (_, job, ..) in EIGHT {
        start(&host, job)?;
    }
    let quiet = alerts(&host, 4)?;
    ensure!(quiet.is_empty(), "{quiet:#?}");
    let good = host.shell(
        "curl -s localhost:19134/metrics | grep -c '^backup_last_success_timestamp.* [1-9]'",
    )?;
    ensure!(good.trim() == "8", "{good} have a good backup");

    for (target, job, fault, words) in EIGHT {
        host.shell(fault)?;
        start(&host, job)?;
        let hours = if words == "no good backup" { 40 } else { 2 };
        let text = message(alerts(&host, hours)?, target)?;
        println!("{text}\n");
        for part in [&format!("{target}: "), "odin", words] {
            ensure!(text.contains(part), "no `{part}` in {text}");
        }
    }

    // Cron drops the errors of two of these.
    let said = says(&host, "gjallarhorn-exporter explain backup")?;
    for line in [
        "| rsync error:",
        "/srv/photos\" failed",
        "| connection refused",
        "| /srv/mail does not exist",
    ] {
        ensure!(said.contains(line), "no `{line}`");
    }
    Ok(())
}
