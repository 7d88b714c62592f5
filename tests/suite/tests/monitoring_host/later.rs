//! What an owner meets after some months: a renamed host, old data, and rules of their own.

use super::*;

const SETUP: &str = "gjallarhorn-router setup --yes";
const APPLY: &str = "gjallarhorn-router alerts apply";
const CHECK: &str = "gjallarhorn-router check || true";
const RETENTION: &str = "curl -sf 127.0.0.1:9090/api/v1/status/runtimeinfo";
const RULES: &str = "curl -sf 127.0.0.1:9090/api/v1/rules | grep -c CellarWet || true";
const HOSTS: &str = "cat /etc/prometheus/gjallarhorn/hosts.yml";

const MINE: &str = "/etc/gjallarhorn/rules/mine.yml";
const WET: &str = "groups:
  - name: mine
    rules:
      - alert: CellarWet
        expr: vector(1)
        labels: {severity: critical}
        annotations: {summary: the cellar is wet, action: Start the pump}";

#[test]
#[ignore = "needs root and `make package`"]
fn a_new_name_a_year_of_data_and_own_rules() -> Result<()> {
    let home = Home::boot("bookworm", 2)?;
    home.hosts[1].shell("dpkg --install dist/gjallarhorn-exporter_*.deb")?;
    let url = home.discord.url();
    home.first().shell(&format!(
        "dpkg --install dist/gjallarhorn-*.deb; echo {url} >url"
    ))?;
    let first = format!("{SETUP} odin --discord-webhook-url-file url");
    home.says(&first, 0, &["The setup is complete"])?;

    an_earlier_prometheus_gets_a_year(&home)?;
    a_host_is_renamed(&home)?;
    own_rules_ring(&home)?;

    home.says(&format!("{SETUP} --undo"), 0, &["The setup is undone"])?;
    home.says(RETENTION, 0, &["\"1y or "])?;
    home.says("test ! -e /var/lib/gjallarhorn-rules", 0, &[])?;
    home.first().shell("dpkg --purge gjallarhorn-router")?;
    home.says(&format!("cat {MINE}"), 0, &["CellarWet"])
        .map(drop)
}

fn an_earlier_prometheus_gets_a_year(home: &Home) -> Result<()> {
    home.says(RETENTION, 0, &["\"1y or "])?;
    let with = |flag: &str| {
        home.first().shell(&format!(
            "sed -i -E 's/ ?--storage.tsdb.retention[^ \"]*//g; s/^ARGS=\"/&{flag} /' /etc/default/prometheus
            systemctl restart prometheus"
        ))
    };

    with("--storage.tsdb.retention.time=20d")?;
    home.says(SETUP, 0, &[])?;
    home.says(RETENTION, 0, &["\"20d\""])?;

    with("")?;
    home.until(CHECK, |said| said.contains("keeps only 15 days"))?;
    home.says(SETUP, 0, &["Prometheus was restarted"])?;
    home.says(RETENTION, 0, &["\"1y or "]).map(drop)
}

fn a_host_is_renamed(home: &Home) -> Result<()> {
    home.hosts[1].shell("hostname odrerir; systemctl restart gjallarhorn-exporter")?;
    home.first()
        .shell(&format!("echo {NETWORK}.3 odrerir >>/etc/hosts"))?;
    home.until(CHECK, |said| said.contains("If you have renamed that host"))?;
    let command = "gjallarhorn-router setup odrerir=odrerir";
    for hosts in ["", "odrerir"] {
        home.says(&format!("{SETUP} {hosts}"), 0, &[command])?;
        ensure!(!home.says(HOSTS, 0, &["odin"])?.contains("odrerir"));
    }

    let renamed = ["odin is now called odrerir"];
    home.says(&format!("{command} --yes"), 0, &renamed)?;
    ensure!(!home.says(HOSTS, 0, &["odrerir"])?.contains("odin"));
    Ok(())
}

fn own_rules_ring(home: &Home) -> Result<()> {
    let write = format!("mkdir -p /etc/gjallarhorn/rules; echo '{WET}' >{MINE}");
    home.first().shell(&write)?;
    home.says("gjallarhorn-router alerts", 1, &["does not have the rules"])?;
    home.says(APPLY, 0, &["has these rules"])?;
    home.phone(&["the cellar is wet"])?;

    // The rules of another version are replaced all the same.
    let ours = "/var/lib/gjallarhorn-rules/zfs.yaml";
    home.first().shell(&format!(
        "sed -i 's/vector(1)/vector(/' {MINE}; echo '# old' >>{ours}"
    ))?;
    home.says(APPLY, 1, &[&format!("{MINE}: 5:")])?;
    home.says(&format!("grep -x '# old' {ours}"), 1, &[])?;
    home.until(RULES, |count| count.trim() == "1")?;

    home.first().shell(&format!("rm {MINE}"))?;
    home.says(APPLY, 0, &["1 deleted"])?;
    home.until(RULES, |count| count.trim() == "0")?;

    home.first().shell(&write)?;
    home.says(SETUP, 0, &[])?;
    home.until(RULES, |count| count.trim() == "1").map(drop)
}
