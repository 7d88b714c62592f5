//! The cluster of the story, with the package on each host.

use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter, Installation, Kubernetes};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

use super::OLD;
use crate::recording::Recording;

/// For a state of the cluster on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(300);
/// The files of a healthy host, apart from its name and MicroK8s.
const HOST_FILES: &str = "cd exporters/node/fixtures/microk8s-clean && cp -an etc lib proc run sys usr \"$0\"; \
                          basename \"$0\" | md5sum | cut -c-32 >\"$0/etc/machine-id\"; \
                          cp -a ../../../../tests/suite/fixtures/host/. \"$0\"";

pub(super) struct Home {
    /// By the number of the host, from 1. They end before their hosts.
    pub(super) exporters: Vec<HostExporter>,
    pub(super) kubernetes: Kubernetes,
    pub(super) cluster: Cluster,
    pub(super) recording: Recording,
}

impl Home {
    pub(super) fn with_two_workers() -> Result<Self> {
        let (kubernetes, cluster) = (Kubernetes::start()?, Cluster::start(1)?);
        let mut home = Self {
            exporters: Vec::new(),
            kubernetes,
            cluster,
            recording: Recording::default(),
        };
        for number in 1..=3 {
            if number > 1 {
                home.cluster.add_alone()?.join_as_worker()?;
            }
            home.kubernetes
                .join(home.cluster.node(number)?, OLD, number > 1)?;
            home.start_exporter(number)?;
        }
        Ok(home)
    }

    pub(super) fn start_exporter(&mut self, number: u8) -> Result<()> {
        let node = self.cluster.node(number)?;
        Program::new("cp", "sh")
            .args(["-c", HOST_FILES])
            .arg(node.root())
            .within(&checkout())
            .run(DEFAULT_TIMEOUT)?;
        self.exporters.push(HostExporter::start(
            node,
            Installation::PackageWithNodeRole,
        )?);
        Ok(())
    }

    /// As after a reboot, it reads all files at once.
    pub(super) fn restart_exporter(&mut self, number: u8) -> Result<()> {
        self.exporters[usize::from(number) - 1].restart(&self.cluster)
    }

    /// The API server of a member runs, and its kubelet reports.
    pub(super) fn start_kubernetes(&mut self, number: u8, version: &str) -> Result<()> {
        self.kubernetes.run_on(self.cluster.node(number)?)?;
        self.kubernetes
            .report(&format!("pi-{number}"), version, true)
    }

    /// Lets the exporter on a host read its sources now. A question about an unknown node does
    /// that, and approves nothing.
    fn refresh(&self, number: u8) -> Result<&HostExporter> {
        let exporter = &self.exporters[usize::from(number) - 1];
        gjallarhorn_rig::http::get(&format!(
            "http://127.0.0.1:{}/v1/safe-to-stop?node=nobody",
            exporter.port()
        ))?;
        Ok(exporter)
    }

    /// Waits until the exporter on a host has a sample.
    pub(super) fn wait_for(
        &self,
        number: u8,
        family: &str,
        labels: &[&str],
        value: f64,
    ) -> Result<()> {
        let exporter = &self.exporters[usize::from(number) - 1];
        let has = || {
            exporter
                .page()
                .is_ok_and(|page| page.value(family, labels) == Some(value))
        };
        until(
            &format!("{family} {labels:?} {value} on pi-{number}"),
            TIMEOUT,
            || (has() || self.refresh(number).is_ok() && has()).then_some(()),
        )
        .with_context(|| format!("{:?}", exporter.command_to_service(&["explain", "quorum"])))
    }

    /// The same for the three members.
    pub(super) fn wait_for_all(&self, family: &str, labels: &[&str], value: f64) -> Result<()> {
        (1..=3).try_for_each(|number| self.wait_for(number, family, labels, value))
    }

    /// Waits until `explain quorum` on the first host contains a text.
    pub(super) fn explains(&self, part: &str) -> Result<()> {
        let mut text = String::new();
        let found = until(part, TIMEOUT, || {
            let port = self.refresh(1).ok()?.port();
            text = gjallarhorn_rig::http::get(&format!("http://127.0.0.1:{port}/explain/quorum"))
                .ok()?
                .text();
            text.contains(part).then_some(())
        });
        found.context(text)
    }

    /// Records the present pages, which stand for some minutes.
    pub(super) fn record(&mut self, minutes: u64) -> Result<()> {
        let page =
            |exporter: &HostExporter| Ok((exporter.host().to_owned(), exporter.page()?.text));
        let pages = self.exporters.iter().map(page).collect::<Result<_>>()?;
        self.recording
            .add(minutes, pages, self.cluster.is_written());
        Ok(())
    }

    /// The same once the members see three voters and three API servers.
    pub(super) fn record_healthy(&mut self, minutes: u64) -> Result<()> {
        for number in 1..=3 {
            let exporter = &self.exporters[usize::from(number) - 1];
            until(
                &format!("pi-{number} to see a healthy cluster"),
                TIMEOUT,
                || {
                    let page = self.refresh(number).ok()?.page().ok()?;
                    let is_ready = |line: &&str| {
                        line.starts_with("quorum_api_server_ready{") && line.ends_with(" 1")
                    };
                    let is_named = !page.text.contains("node=\"10.");
                    let ready = page.text.lines().filter(is_ready).count();
                    (is_named && ready == 3 && page.value("quorum_ha", &[]) == Some(1.0))
                        .then_some(())
                },
            )
            .with_context(|| {
                format!("{:?}", exporter.command_to_service(&["explain", "quorum"]))
            })?;
        }
        self.record(minutes)
    }
}
