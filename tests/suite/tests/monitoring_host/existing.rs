//! A Prometheus and an Alertmanager that somebody has set up before, in the shapes of
//! `fixtures/monitoring-host`.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use gjallarhorn_rig::debian::TIMEOUT;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;
use serde_json::Value;

use super::Home;

const SHAPES: [&str; 5] = ["nested", "anchors", "file_sd", "comments", "crlf"];
const SETUP: &str = "gjallarhorn-router setup odin --yes --discord-webhook-url-file /root/url";
const UNDO: &str = "gjallarhorn-router setup --undo --yes";
/// Names, links, owners, modes and bytes of all that `setup` may change.
const FILES: &str = "find /etc/{prometheus,gjallarhorn,grafana,default,systemd/system} /srv/monitoring /var/lib/gjallarhorn-{rules,dashboards} \
                     -printf '%p %y %l %u %g %m\\n' -type f -exec md5sum {} + 2>/dev/null | sort";

/// Two hosts with our packages, the first with Debian's servers too.
fn prepared(suite: &str) -> Result<Home> {
    let home = Home::boot(suite, 2)?;
    home.hosts[1].shell("dpkg --install dist/gjallarhorn-exporter_*.deb")?;
    home.first().shell(
        "apt-get update; apt-get install --yes --no-install-recommends prometheus{,-alertmanager,-node-exporter} ./dist/*.deb",
    )?;
    home.first()
        .shell(&format!("echo {} >url", home.discord.url()))?;
    home.first().put(
        &checkout().join("tests/suite/fixtures/monitoring-host"),
        "/root",
    )?;
    Ok(home)
}

/// One shape on the first host.
struct Shape<'a> {
    home: &'a Home,
    /// Of both configurations.
    folder: &'static str,
    alertmanager: &'static str,
    /// Before `setup`.
    files: String,
    alerts: BTreeSet<String>,
}

impl<'a> Shape<'a> {
    fn install(home: &'a Home, name: &str) -> Result<Self> {
        println!("==== {name}");
        home.first()
            .shell(&format!("monitoring-host/install.sh {name}"))?;
        let (folder, alertmanager) = if name == "file_sd" {
            ("/srv/monitoring", "9193/am")
        } else {
            ("/etc/prometheus", "9093")
        };
        let mut shape = Shape {
            home,
            folder,
            alertmanager,
            files: home.first().shell(FILES)?,
            alerts: BTreeSet::new(),
        };
        shape.alerts = shape.their_alerts()?;
        Ok(shape)
    }

    /// Each of their five alerts in the running Alertmanager, with its receivers and whether it is
    /// inhibited.
    fn their_alerts(&self) -> Result<BTreeSet<String>> {
        let command = format!(
            "curl -sf 'http://127.0.0.1:{}/api/v2/alerts?filter=owner=me'",
            self.alertmanager
        );
        let alerts: Vec<Value> = serde_json::from_str(
            &self
                .home
                .until(&command, |all| all.matches("fingerprint").count() == 5)?,
        )?;
        Ok(alerts
            .iter()
            .map(|alert| {
                format!(
                    "{} {} {}",
                    alert["labels"], alert["receivers"], alert["status"]["state"]
                )
            })
            .collect())
    }

    fn routed(&self, labels: &str) -> Result<String> {
        let command = format!(
            "amtool config routes test --config.file={}/alertmanager.yml {labels} 2>/dev/null",
            self.folder
        );
        Ok(self.home.first().shell(&command)?.trim().to_owned())
    }

    /// All three programs could start with the files as they are.
    fn loads(&self) -> Result<()> {
        let folder = self.folder;
        let line = format!(
            "runuser -u prometheus -- promtool check config {folder}/prometheus.yml
            runuser -u prometheus -- amtool check-config {folder}/alertmanager.yml
            ! grep -q gjallarhorn-token {folder}/alertmanager.yml || runuser -u prometheus -- test -r {folder}/gjallarhorn-token
            gjallarhorn-router check --offline | grep '^secrets: .* read, also as'"
        );
        self.home.first().shell(&line).map(drop)
    }

    fn is_as_before(&self) -> Result<()> {
        let now = self.home.first().shell(FILES)?;
        let differing: Vec<_> = (&BTreeSet::from_iter(now.lines())
            ^ &BTreeSet::from_iter(self.files.lines()))
            .into_iter()
            .collect();
        ensure!(differing.is_empty(), "these differ: {differing:#?}");
        Ok(())
    }

    /// Kills a command when it is about to make this system call for the n-th time. Returns its
    /// output; `None` if it ended before.
    fn killed(&self, command: &str, calls: &str, n: usize) -> Result<Option<String>> {
        // This machine's strace runs among the processes of the host, so that the command is its
        // child.
        let enter = self.home.first().enter();
        let strace = Program::new("strace", "env")
            .args(enter.split(' ').take(3))
            .args(["--pid", "strace", "-qq", "-o", "/dev/null"]);
        let strace = strace
            .arg(format!("--trace={calls}"))
            .arg(format!("--inject={calls}:signal=KILL:when={n}"));
        let mut running = strace
            .args(enter.split(' ').filter(|word| *word != "--pid"))
            .args(command.split(' '))
            .start()?;
        let status = running.ended(TIMEOUT)?;
        ensure!(
            matches!(status.code(), None | Some(0 | 137)),
            "{command} failed:\n{}",
            running.log()
        );
        Ok((!status.success()).then(|| running.log()))
    }
}

#[test]
#[ignore = "needs root and `make package`"]
fn their_alerts_go_where_they_went_on_debian_12() -> Result<()> {
    each_shape("bookworm")
}

#[test]
#[ignore = "needs root and `make package`"]
fn their_alerts_go_where_they_went_on_debian_13() -> Result<()> {
    each_shape("trixie")
}

#[test]
#[ignore = "needs root and `make package`"]
fn debians_job_without_a_node_exporter_is_removed_and_the_retention_stays() -> Result<()> {
    let home = &prepared("trixie")?;
    home.first()
        .shell("apt-get purge --yes prometheus-node-exporter")?;
    let before = home.first().shell(FILES)?;
    home.says(SETUP, 0, &["The setup is complete"])?;
    let targets = "curl -sf 127.0.0.1:9090/api/v1/targets";
    home.until(targets, |all| {
        all.contains("odin") && !all.contains(":9100") && !all.contains("\"down\"")
    })?;
    home.says("grep ^ARGS.*retention /etc/default/prometheus", 1, &[])?;
    home.says(UNDO, 0, &["The setup is undone"])?;
    ensure!(
        home.first().shell(FILES)? == before,
        "not all files are as they were"
    );
    Ok(())
}

#[test]
#[ignore = "needs root and `make package`"]
fn relabelled_alerts_a_null_receiver_and_debians_job_are_judged_rightly() -> Result<()> {
    let home = &prepared("trixie")?;
    home.first().shell(
        r#"cd /etc/prometheus
        sed -i '/^alerting:/a\  alert_relabel_configs: [{source_labels: [instance], regex: "(.*):[0-9]+", target_label: instance}]' prometheus.yml
        printf 'route:\n  receiver: "null"\nreceivers:\n  - name: "null"\n' >alertmanager.yml
        grep alert_relabel_configs prometheus.yml; systemctl restart prometheus prometheus-alertmanager"#,
    )?;
    let before = home.first().shell(FILES)?;
    let node = "warning: alerts from the node_exporter of pi-1 call their host `localhost`";
    let said = home.says(
        SETUP,
        0,
        &["4/5 delivered to phone", "name: without-router"],
    )?;
    home.until("gjallarhorn-router check; true", |said| said.contains(node))?;
    ensure!(!said.contains("your receiver too"));
    home.says(UNDO, 0, &["The setup is undone"])?;
    ensure!(
        home.first().shell(FILES)? == before,
        "not all files are as they were"
    );
    Ok(())
}

fn each_shape(suite: &str) -> Result<()> {
    let home = &prepared(suite)?;
    for (number, name) in SHAPES.into_iter().enumerate() {
        let shape = Shape::install(home, name)?;
        let both = format!("{0}/prometheus.yml {0}/alertmanager.yml", shape.folder);
        let kept = format!(
            "stat -c %N {both}; stat -Lc '%U %G %a' {both}; grep -ho '#.*' {both} | grep -vE 'router setup|its own failure' || true"
        );
        let before = home.first().shell(&kept)?;
        home.says(
            &format!("{SETUP} --dry-run"),
            0,
            &["+++ ", "No file was changed"],
        )?;
        shape.is_as_before()?;

        // The files must be readable by the servers whatever the umask is.
        let said = home.says(
            &format!("umask 077; {SETUP}"),
            0,
            &["4/5 delivered to phone", "The setup is complete"],
        )?;
        ensure!(
            said.contains("lets other machines silence and send alerts"),
            "the open Alertmanager is not named"
        );
        ensure!(
            said.contains("scrapes it already") == (name == "file_sd"),
            "odin is scraped twice, or not at all"
        );
        ensure!(
            home.tests_that_rang() == number + 1,
            "{:#?}",
            home.messages()
        );
        ensure!(
            shape.their_alerts()? == shape.alerts,
            "{:#?} became {:#?}",
            shape.alerts,
            shape.their_alerts()?
        );
        ensure!(
            home.first().shell(&kept)? == before,
            "a comment, a link or a right was lost"
        );
        ensure!(shape.routed("alertname=Watchdog rules=gjallarhorn")? == "gjallarhorn");
        let has_default = matches!(name, "anchors" | "comments");
        let receivers = if has_default {
            "default,gjallarhorn"
        } else {
            "without-router"
        };
        ensure!(
            shape.routed("alertname=RouterDown severity=critical rules=gjallarhorn")? == receivers
        );
        let muted = format!(
            "curl -sf 'http://127.0.0.1:{}/api/v2/alerts?filter=rules=gjallarhorn&active=false'",
            shape.alertmanager
        );
        ensure!(
            home.first().shell(&muted)?.trim() == "[]",
            "one of their rules inhibits our alerts"
        );
        home.says(
            &format!("{SETUP} --dry-run"),
            0,
            &["No file has to be changed"],
        )?;
        if name == "anchors" {
            let grafana = "cat /etc/grafana/provisioning/*/gjallarhorn.yaml; ls /var/lib/gjallarhorn-dashboards";
            home.says(
                grafana,
                0,
                &[
                    "url: \"http://127.0.0.1:9090\"",
                    "path: /var/lib/gjallarhorn-dashboards",
                    "zfs.json",
                ],
            )?;
        } else if name == "crlf" {
            home.says(&format!("cat {both} | grep -v $'\\r$'"), 1, &[])?;
        }

        home.says(UNDO, 0, &["The setup is undone"])?;
        shape.is_as_before()?;
        ensure!(shape.their_alerts()? == shape.alerts);
    }
    let messages = home.messages();
    ensure!(
        messages
            .iter()
            .all(|message| message.content().contains("test alert")),
        "more than the test alerts came: {messages:#?}"
    );
    Ok(())
}

#[test]
#[ignore = "needs root, strace and `make package`"]
fn killed_at_any_step_it_leaves_files_that_load_and_can_be_undone() -> Result<()> {
    let home = &prepared("bookworm")?;
    for name in SHAPES {
        let shape = Shape::install(home, name)?;
        // Every file is put in place by a rename. The first one is that of the record.
        for n in 2.. {
            let said = shape.killed(SETUP, "/^rename", n)?.unwrap_or_default();
            shape.loads()?;
            home.first().shell(UNDO)?;
            shape.is_as_before()?;
            if said.contains("A test alert goes") || said.is_empty() {
                println!("killed at {} renames", n - 1);
                ensure!(n > 10 && !said.is_empty(), "only {n} steps:\n{said}");
                break;
            }
        }
        // The many rule files are the same for each shape, so the others find them written.
        home.first()
            .shell("gjallarhorn-router alerts apply || test -d /var/lib/gjallarhorn-rules")?;
    }
    Ok(())
}

#[test]
#[ignore = "needs root and `make package`"]
fn a_slow_reload_is_not_called_a_refusal() -> Result<()> {
    let home = &prepared("trixie")?;
    let mut shape = Shape::install(home, "anchors")?;
    // Prometheus has a /tmp of its own. There the file is a pipe, so its reload never ends.
    home.first().shell(
        "echo 'groups: []' >/tmp/slow; ln -s /tmp/slow /etc/prometheus/slow.rules.yml
         mkfifo /proc/$(systemctl show -P MainPID prometheus)/root/tmp/slow",
    )?;
    shape.files = home.first().shell(FILES)?;
    let said = home.says(
        SETUP,
        1,
        &["Prometheus has not finished loading its configuration after 60 seconds"],
    )?;
    ensure!(!said.contains("did not accept"), "{said}");
    shape.is_as_before()
}

#[test]
#[ignore = "needs root, strace and `make package`"]
fn failures_and_later_edits_lose_nothing() -> Result<()> {
    let home = &prepared("trixie")?;
    let mut shape = Shape::install(home, "anchors")?;

    // Root's promtool can read this file, and Prometheus cannot.
    home.first()
        .shell("echo 'groups: []' | install -m 600 /dev/stdin /etc/prometheus/closed.rules.yml")?;
    shape.files = home.first().shell(FILES)?;
    home.says(
        SETUP,
        1,
        &[
            "Prometheus did not accept its configuration",
            "All files are as they were before",
        ],
    )?;
    shape.is_as_before()?;
    home.says(
        "curl -sf 127.0.0.1:9093/api/v2/receivers | grep gjallarhorn",
        1,
        &[],
    )?;
    home.first()
        .shell("echo 'groups: 1' >/etc/prometheus/closed.rules.yml")?;
    home.says(
        SETUP,
        1,
        &["prometheus.yml has a mistake already", "closed.rules.yml"],
    )?;
    home.first().shell("rm /etc/prometheus/closed.rules.yml")?;
    shape.files = home.first().shell(FILES)?;

    // A second run completes a killed one, and a second `--undo` too.
    ensure!(shape.killed(SETUP, "/^rename", 7)?.is_some());
    home.says(SETUP, 0, &["4/5 delivered to phone"])?;
    let mut kills = 0;
    while shape.killed(UNDO, "/^rename", 3)?.is_some() {
        shape.loads()?;
        kills += 1;
    }
    ensure!(kills >= 2, "--undo was killed {kills} times");
    shape.is_as_before()?;

    let shape = Shape::install(home, "nested")?;
    home.says(SETUP, 0, &["4/5 delivered to phone"])?;
    let later = "printf -- '# mine\\n- job_name: later\\n' >>/etc/prometheus/prometheus.yml; echo '- name: later' >>/etc/prometheus/alertmanager.yml";
    home.first().shell(later)?;
    home.first().shell(
        "echo 'house: [watchers]' >>/etc/gjallarhorn/alerts.yaml; gjallarhorn-router alerts apply",
    )?;
    home.says(
        UNDO,
        0,
        &[
            "prometheus.yml was changed after the setup",
            "alertmanager.yml was changed after the setup",
        ],
    )?;
    shape.loads()?;
    home.says("ls /var/lib/gjallarhorn-rules", 2, &["No such file"])?;
    home.says(
        "grep -c gjallarhorn /etc/prometheus/alertmanager.yml.before-undo",
        0,
        &[],
    )?;
    home.says(
        "diff monitoring-host/nested/prometheus.yml /etc/prometheus/prometheus.yml | grep '^[<>]'",
        0,
        &[],
    )
    .and_then(|said| {
        ensure!(said == "> # mine\n> - job_name: later\n", "{said}");
        Ok(())
    })?;
    home.says(
        "diff monitoring-host/nested/alertmanager.yml /etc/prometheus/alertmanager.yml | grep -c '^[<>]'",
        0,
        &["1\n"],
    )?;
    Ok(())
}
