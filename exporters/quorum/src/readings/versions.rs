//! Exporters of earlier releases, during a rolling upgrade.

use std::net::IpAddr;

use super::Readings;
use crate::model::node_names::host;
use crate::source::peer_exporters::{ExporterReport, VERSION};

impl Readings {
    /// The version of the report for a client that names none. Earlier releases read only their own
    /// version, and send the same request. So it is the version that the exporter at this address
    /// serves, or for an unknown address the oldest in use.
    pub(crate) fn report_version_for(&self, client: IpAddr) -> u32 {
        let is_client = |address: &str| host(address).parse() == Ok(client.to_canonical());
        let of_client = self
            .last_reports()
            .filter(|report| report.address.as_deref().is_some_and(is_client));
        let version = |report: &ExporterReport| report.version;
        of_client
            .map(version)
            .min()
            .or_else(|| self.last_reports().map(version).min())
            .unwrap_or(VERSION)
    }

    /// The hosts whose exporters cannot confirm the last write.
    pub(crate) fn hosts_to_upgrade(&self) -> Vec<String> {
        self.last_reports()
            .filter(|report| report.version < VERSION)
            .map(|report| report.host.clone())
            .collect()
    }

    pub(super) fn last_reports(&self) -> impl Iterator<Item = &ExporterReport> {
        self.reports
            .iter()
            .flat_map(|reading| &reading.value)
            .filter_map(|(_, report)| report.as_ref().ok())
    }
}
