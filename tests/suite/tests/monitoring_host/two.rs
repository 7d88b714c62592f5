//! Two monitoring hosts, and a witness.

use anyhow::{Result, ensure};
use gjallarhorn_rig::debian::NETWORK;
use gjallarhorn_rig::discord::{Limits, Peer};

use super::Home;

#[test]
#[ignore = "needs root and `make package`"]
fn two_hosts_form_a_cluster_and_each_alert_is_sent_once() -> Result<()> {
    let home = Home::boot("trixie", 3)?;
    let [first, witness, second] = &home.hosts[..] else { anyhow::bail!("three hosts") };
    second.shell(&format!("ip route add default via {NETWORK}.1"))?;
    // Only a server on the same machine may be without TLS, so each router has its own.
    let [of_witness, of_second] = [witness, second].map(|host| host.beside(|| Peer::start(Limits::documented())));
    let (of_witness, of_second) = (of_witness?, of_second?);
    for (host, discord) in [(first, &home.discord), (witness, &of_witness), (second, &of_second)] {
        host.shell(&format!("dpkg --install dist/*.deb; echo {} >url", discord.url()))?;
    }
    let setup = "gjallarhorn-router setup --yes --discord-webhook-url-file url";
    home.says(&format!("{setup} odin --partner pi-2"), 0, &["4/5 delivered", "setup odin --partner pi-1 --standby"])?;
    let standby = format!("{setup} odin --partner pi-1 --standby");
    ensure!(second.shell(&standby).is_err_and(|error| error.to_string().contains("--token-file")));
    second.shell(&format!("echo '{}' >token", first.shell("cat /etc/gjallarhorn/token")?.trim()))?;
    println!("{}", second.shell(&format!("{standby} --token-file token"))?);

    home.until("curl -sf 127.0.0.1:9093/metrics", |page| page.contains("\nalertmanager_cluster_members 2\n"))?;
    let is_second_test = |content: &str| content.starts_with("🔴 pi-2: test alert");
    home.until("true", |_| home.discord.messages().iter().any(|message| is_second_test(message.first_content())))?;
    // The second machine had no node_exporter when the first was set up.
    let targets = "promtool query instant http://127.0.0.1:9090 'up{job!=\"node\"} == 1' | sed 's/ =>.*//' | sort";
    println!(
        "{}",
        home.until(targets, |up| up.lines().count() == 9 && second.shell(targets).is_ok_and(|other| other == up))?
    );
    // An Alertmanager that was just restarted gets the Watchdog only when Prometheus repeats it.
    println!("{}", home.until("gjallarhorn-router check", |said| !said.contains("failed"))?);
    println!("{}", second.shell("gjallarhorn-router check")?);
    ensure!(home.discord.messages().len() == 4, "{:#?}", home.discord.messages());
    ensure!(of_second.messages().is_empty(), "{:#?}", of_second.messages());

    println!("{}", witness.shell(&format!("{setup} --witness pi-1"))?);
    witness.shell("grep -x 'partner: {url: \"http://pi-1:19193\", role: witness}' /etc/gjallarhorn/router.yaml")?;
    home.says(
        "gjallarhorn-router setup --undo --yes && ! grep '^ARGS=.*cluster' /etc/default/prometheus-alertmanager",
        0,
        &[],
    )?;
    Ok(())
}
