//! Real etcd with the files of each distribution, and exporters without a configuration.

#![expect(clippy::print_stdout, reason = "a person reads the text of `explain`")]

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::etcd::{Cluster, Distribution, Host};
use gjallarhorn_rig::http;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::quorum::{runbook, safe_to_stop};

/// Waits until the exporter of a host has these samples: a family, one of its labels or nothing,
/// and the value.
fn sees(host: &Host, samples: &[(&str, &str, Option<f64>)]) -> Result<()> {
    let has_all = || {
        let page = host.page().ok()?;
        samples
            .iter()
            .all(|(family, label, value)| {
                page.value(family, &["backend=\"etcd\"", label]) == *value
            })
            .then_some(())
    };
    until(&format!("{samples:?}"), DEFAULT_TIMEOUT, has_all).with_context(|| explain(host))
}

/// Waits until `safe-to-stop` answers with a sentence that begins so.
fn answers(host: &Host, node: &str, expected: &str) -> Result<()> {
    let ask = || {
        safe_to_stop::at_port(host.port(), node)
            .ok()
            .filter(|(_, sentence)| sentence.starts_with(expected))
    };
    until(expected, DEFAULT_TIMEOUT, ask)
        .map(drop)
        .with_context(|| explain(host))
}

fn explain(host: &Host) -> String {
    http::get(&format!("http://127.0.0.1:{}/explain/quorum", host.port()))
        .map(|reply| reply.text())
        .unwrap_or_default()
}

fn shell(host: &Host, commands: &str) -> Result<String> {
    Program::new("sh", "sh")
        .args(["-ec", commands])
        .within(host.root())
        .run(DEFAULT_TIMEOUT)
}

fn every_state(distribution: Distribution, name: &str) -> Result<()> {
    let mut cluster = Cluster::start(distribution, 3)?;
    sees(
        &cluster.hosts()[0],
        &[
            ("quorum_ha", name, Some(1.0)),
            ("quorum_safe_to_change", "", Some(1.0)),
        ],
    )?;

    cluster.fill_quota()?;
    sees(
        &cluster.hosts()[1],
        &[
            ("quorum_alarm", "NOSPACE", Some(1.0)),
            ("quorum_ha", "", Some(0.0)),
        ],
    )?;
    answers(
        &cluster.hosts()[1],
        "pi-3",
        "No, the cluster accepts no writes as it is: alarm NOSPACE, the database of pi-",
    )?;
    cluster.until_done(&runbook::end_nospace()?)?;
    sees(
        &cluster.hosts()[1],
        &[
            ("quorum_alarm", "NOSPACE", Some(0.0)),
            ("quorum_ha", "", Some(1.0)),
        ],
    )?;

    cluster.set_peers_blocked(3, true)?;
    sees(
        &cluster.hosts()[0],
        &[
            ("quorum_voters_online", "", Some(3.0)),
            ("quorum_voters_effective", "", Some(2.0)),
        ],
    )?;
    answers(
        &cluster.hosts()[0],
        "pi-2",
        "No, do not stop pi-2: voters left without it: 1 of 3, needed: 2 (pi-3 is ",
    )?;
    cluster.set_peers_blocked(3, false)?;

    cluster.add_learner()?;
    sees(
        &cluster.hosts()[0],
        &[
            ("quorum_members_online", "learner", Some(1.0)),
            ("quorum_voters", "", Some(3.0)),
        ],
    )?;
    answers(&cluster.hosts()[0], "pi-2", "Yes, pi-2 can be stopped")?;
    cluster.host(2)?.stop_member(true)?;
    answers(
        &cluster.hosts()[2],
        "pi-1",
        "No, do not stop pi-1: voters left without it: 1 of 3, needed: 2 (pi-2 is not responding: refused)",
    )?;
    println!("{}", explain(&cluster.hosts()[2]));

    cluster.host(1)?.stop_member(true)?;
    cluster.host(1)?.restart_exporter()?;
    sees(
        &cluster.hosts()[0],
        &[
            ("quorum_margin", "", Some(-1.0)),
            ("quorum_leader_confirmed", "", Some(0.0)),
        ],
    )
}

#[test]
#[ignore = "needs root and etcd"]
fn every_state_of_k3s_is_reported() -> Result<()> {
    every_state(Distribution::K3s, "cluster=\"k3s\"")
}

#[test]
#[ignore = "needs root and etcd"]
fn every_state_of_kubeadm_is_reported() -> Result<()> {
    every_state(Distribution::Kubeadm, "cluster=\"kubeadm\"")
}

#[test]
#[ignore = "needs root and etcd"]
fn microk8s_has_one_voter_and_a_refused_certificate_is_no_lost_quorum() -> Result<()> {
    let cluster = Cluster::start(Distribution::Microk8s, 1)?;
    let host = &cluster.hosts()[0];
    sees(
        host,
        &[
            ("quorum_margin", "cluster=\"microk8s\"", Some(0.0)),
            ("quorum_ha_reason", "addon_disabled", Some(1.0)),
        ],
    )?;
    answers(host, "pi-1", "No, do not stop pi-1: it is the only voter.")?;
    let other = "openssl req -x509 -key server.key -subj /CN=server -out server.crt";
    shell(
        host,
        &format!("cd var/snap/microk8s/current/certs; {other}"),
    )?;
    sees(
        host,
        &[
            ("quorum_margin", "", None),
            ("quorum_leader_confirmed", "", None),
        ],
    )?;
    ensure!(
        explain(host).contains("denied: complete the TLS handshake: tls_untrusted"),
        "{}",
        explain(host)
    );
    Ok(())
}

/// The service has no rights of root. Without `setup` the role does not run, so an upgrade raises
/// no alarm.
#[test]
#[ignore = "needs root and etcd"]
fn k3s_is_found_only_with_the_credentials_of_setup() -> Result<()> {
    let cluster = Cluster::start(Distribution::K3s, 1)?;
    let host = &cluster.hosts()[0];
    shell(
        host,
        "chown -R 1:1 var/lib/rancher/k3s/server; mkdir credentials",
    )?;
    let as_service = |verb: &[&str]| {
        let wrapper = [
            "CREDENTIALS_DIRECTORY=credentials",
            "setpriv",
            "--bounding-set=-all",
            "--inh-caps=-all",
        ];
        host.exporter(&wrapper)?
            .args(verb)
            .args(["--state-dir", "new-state"])
            .run(DEFAULT_TIMEOUT)
    };
    let found = as_service(&["discover"])?;
    ensure!(found.contains("quorum: nothing on this machine"), "{found}");
    let found = as_service(&["discover", "quorum"])?;
    ensure!(
        found.contains("`sudo gjallarhorn-exporter setup` grants it"),
        "{found}"
    );
    shell(
        host,
        "for file in var/lib/rancher/k3s/server/tls/etcd/*; do cat $file >credentials/k3s-${file##*/}; done",
    )?;
    let page = as_service(&["once", "--role", "quorum"])?;
    ensure!(
        page.contains("quorum_leader_confirmed{cluster=\"k3s\",backend=\"etcd\"} 1"),
        "{page}"
    );
    Ok(())
}
