//! The first weeks of a real cluster: a hostname with a capital letter, swap that comes back, and
//! labels for the column ROLES. Each fault rings once, and no cure rings.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;

use super::{Home, Recording, enable_ha, judge};

const STEPS: [(&str, Option<&str>); 3] = [
    (
        "a capital letter",
        Some("🟠 pi-3: node is called \"pi-3\" in the cluster and \"Pi-3\" on the host."),
    ),
    ("swap", Some("🟠 pi-2: swap is on again (/swap.img, ")),
    ("role labels", None),
];

#[test]
#[ignore = "needs root, dqlite, kube-apiserver and promtool"]
fn each_fault_rings_once_and_its_cure_ends_it_for_good() -> Result<()> {
    let mut home = Home::with_two_workers()?;
    enable_ha(&mut home)?;
    home.recording = Recording::default();
    for step in [capital_letter, swap, role_labels] {
        home.recording.begin_step();
        step(&mut home)?;
    }
    judge(&STEPS, &home.recording)
}

/// The wrong name is the one that the host has had for the longest time.
fn capital_letter(home: &mut Home) -> Result<()> {
    for (name, minutes) in [("Pi-3", 40), ("pi-3", 30)] {
        let root = home.cluster.node(3)?.root();
        for file in ["etc/hostname", "proc/sys/kernel/hostname"] {
            std::fs::write(root.join(file), format!("{name}\n"))?;
        }
        home.restart_exporter(3)?;
        home.wait_for(3, "host_name_info", &[name], 1.0)?;
        home.record_healthy(minutes)?;
    }
    Ok(())
}

fn swap(home: &mut Home) -> Result<()> {
    let root = home.cluster.node(2)?.root().to_owned();
    let fstab = root.join("etc/fstab");
    let lines = gjallarhorn_suite::tree::read(&fstab)?;
    std::fs::write(&fstab, lines + "/swap.img\tnone\tswap\tsw\t0\t0\n")?;
    // On, `swapoff -a`, and a reboot.
    for is_on in [true, false, true] {
        set_swap(home, is_on)?;
    }
    let (_, advice) = home.exporters[1].command_to_service(&["explain", "node"])?;
    ensure!(advice.contains("follow \"fstab\""), "{advice}");
    let page = gjallarhorn_rig::place::checkout().join("docs/procedures/hosts.md");
    let page = gjallarhorn_suite::tree::read(&page)?;
    let block = gjallarhorn_suite::runbook::blocks(&page, "### fstab").concat();
    let (_, command) = block.split_once("sudo sed").context("the command")?;
    let (command, rest) = command.split_once("/etc/fstab").context("the file")?;
    ensure!(rest.contains("sudo swapoff -a"), "{block}");
    Program::new("sed", "sh")
        .args(["-c", &format!("sed{command}\"$0\"")])
        .arg(&fstab)
        .run(DEFAULT_TIMEOUT)?;
    set_swap(home, false)
}

fn set_swap(home: &mut Home, is_on: bool) -> Result<()> {
    let device = if is_on {
        "/swap.img\tfile\t8388604\t0\t-2\n"
    } else {
        ""
    };
    let swaps = home.cluster.node(2)?.root().join("proc/swaps");
    std::fs::write(
        swaps,
        format!("Filename\tType\tSize\tUsed\tPriority\n{device}"),
    )?;
    home.restart_exporter(2)?;
    let is_off = f64::from(!is_on);
    home.wait_for(2, "node_conformity_ok", &[r#"check="swap_off""#], is_off)?;
    home.record_healthy(12)
}

fn role_labels(home: &mut Home) -> Result<()> {
    home.kubernetes.shell(
        "kubectl label node pi-1 node-role.kubernetes.io/control-plane= node-role.kubernetes.io/master=
         kubectl label node pi-2 pi-3 node-role.kubernetes.io/worker=worker",
    )?;
    home.record_healthy(40)
}
