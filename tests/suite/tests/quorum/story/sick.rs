//! The same cluster with a sick node whose host runs.

use anyhow::Result;

use super::{Home, OLD, STEPS, enable_ha, judge};

#[test]
#[ignore = "needs root, dqlite, kube-apiserver and promtool"]
fn each_sickness_is_one_message_with_its_cause() -> Result<()> {
    let mut home = Home::with_two_workers()?;
    for step in [enable_ha, not_ready, expired, damaged] {
        home.recording.begin_step();
        step(&mut home)?;
    }
    let steps = [
        STEPS[0],
        ("not ready", Some("🟠 microk8s: Node pi-2 is not ready")),
        (
            "expired",
            Some("🔴 microk8s: Kubernetes is down, server.crt has expired. Renew it on each node"),
        ),
        (
            "damaged",
            Some("🔴 microk8s: one more failure stops the cluster (pi-3 has damaged files)"),
        ),
    ];
    judge(&steps, &home.recording)
}

fn not_ready(home: &mut Home) -> Result<()> {
    for (is_ready, minutes) in [(false, 20), (true, 5)] {
        home.kubernetes.report("pi-2", OLD, is_ready)?;
        home.wait_for_all(
            "quorum_kubernetes_node_ready",
            &[r#"node="pi-2""#],
            f64::from(is_ready),
        )?;
        home.record(minutes)?;
    }
    Ok(())
}

fn expired(home: &mut Home) -> Result<()> {
    home.kubernetes.renew_certificate(-1)?;
    for node in ["pi-1", "pi-2", "pi-3"] {
        home.wait_for_all(
            "quorum_api_server_fault",
            &[node, "certificate_expired"],
            1.0,
        )?;
    }
    home.explains("server.crt has expired: renew it there, as the runbook CertExpiring says")?;
    home.record(20)?;
    home.kubernetes.renew_certificate(365)?;
    home.record_healthy(5)
}

/// Its first segment is cut short. The repair is that of the runbook.
fn damaged(home: &mut Home) -> Result<()> {
    home.kubernetes.stop_on(3);
    home.kubernetes.report("pi-3", OLD, false)?;
    let node = home.cluster.node(3)?;
    node.kill()?;
    std::fs::OpenOptions::new()
        .write(true)
        .open(node.data_folder().join("open-1"))?
        .set_len(44)?;
    home.wait_for_all("quorum_member_down_cause", &["pi-3", "files_damaged"], 1.0)?;
    home.explains("the files of pi-3 are damaged; let it leave and join again")?;
    home.record(20)?;
    home.cluster.join_again(3)?;
    home.start_kubernetes(3, OLD)?;
    home.record_healthy(5)
}
