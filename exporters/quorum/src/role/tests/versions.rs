//! Exporters of earlier releases on the other nodes.

use super::*;
use crate::source::peer_exporters::ExporterReport;

fn version_1(report: &mut ExporterReport) {
    report.version = 1;
    report.disk = serde_json::from_str(
        r#"{"age_milliseconds":5,"last_index":12,"open_segments":3,"free_bytes":9000000000}"#,
    )
    .unwrap();
}

/// The second node leads.
fn with_third(change: impl FnOnce(&mut ExporterReport)) -> (FakeCluster, TestRole) {
    let mut cluster = FakeCluster::three();
    cluster.exporter(1, |_| ());
    cluster.exporter(2, change);
    let role = TestRole::new(&cluster, &cluster.config());
    role.run_all(at(0));
    (cluster, role)
}

fn served(role: &TestRole, query: &str) -> u32 {
    serde_json::from_str::<ExporterReport>(
        &role.get(&format!("/v1/quorum{query}"), at(0)).unwrap().1,
    )
    .unwrap()
    .version
}

#[test]
fn a_full_disk_in_a_report_of_version_1_is_seen() {
    let (_cluster, role) = with_third(|report| {
        version_1(report);
        report
            .disk
            .iter_mut()
            .for_each(|disk| (disk.free_bytes, disk.open_segments) = (Some(0), 0));
    });
    let (status, sentence) = role.safe_to_stop("pi-1", at(0));
    assert!(
        status == 409 && sentence.contains("pi-3 responds but cannot write"),
        "{sentence}"
    );
}

#[test]
fn no_stop_relies_on_a_report_of_version_1() {
    let (_cluster, role) = with_third(version_1);
    let (status, sentence) = role.safe_to_stop("pi-1", at(0));
    assert!(
        status == 503 && sentence.contains("upgrade the exporter on pi-3"),
        "{sentence}"
    );
    assert_eq!(role.safe_to_stop("pi-3", at(0)).0, 200);
}

#[test]
fn a_client_gets_the_version_that_it_reads() {
    let (_cluster, role) = with_third(version_1);
    assert_eq!(
        ["", "?version=2", "?version=9", "?anew=1"].map(|query| served(&role, query)),
        [1, 2, 2, 2]
    );
    let (_cluster, role) = with_third(|_| ());
    assert_eq!(["", "?version=1"].map(|query| served(&role, query)), [2, 1]);
    let (_cluster, role) =
        with_third(|report| (report.version, report.address) = (1, Some("10.0.0.3:19001".into())));
    assert_eq!(
        served(&role, ""),
        2,
        "the old exporter is on another host than the client"
    );
}
