//! `record` with the real system call, and the real files of a kernel.

use super::*;

/// Fails with the lines that the page of the board or that of its recording has alone, and prints
/// the recording's page. Values that change by themselves are left out.
const COMPARE: &str = "
set -e; cd /tmp; rm -f report.tar.gz
gjallarhorn-exporter record report.tar.gz >/dev/null
page() {
  gjallarhorn-exporter once --role pi,node --state-dir $(mktemp -d) \"$@\" | grep -e '^rpi_' -e '^node_' -e '^gjallarhorn_source_state' |
    grep -v -e rpi_sampler_ -e _sampled_ -e active_seconds -e clock_requested -e swap_used -e boot_timestamp
}
page >live; page --root report.tar.gz >replayed
diff live replayed
cat replayed";

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn a_recording_of_a_throttled_board_gives_its_metrics() -> Result<()> {
    let board = ExporterBoard::boot()?;
    board.pi.set_firmware("throttled", "0x8")?;
    board
        .pi
        .shell("installed rpi_swap; installed service; device-owners old")?;
    // It takes longer than a request to the board may.
    board.pi.shell(&format!(
        "( ({COMPARE}); echo $? >/tmp/code ) >/tmp/said 2>&1 &"
    ))?;
    let code = until("the comparison", 3 * TIMEOUT, || {
        board.pi.shell("grep . /tmp/code").ok()
    })?;
    let page = board.pi.shell("cat /tmp/said")?;
    ensure!(code.trim() == "0", "{page}");
    for line in [
        "rpi_throttle_flags 524296",
        "rpi_clock_measured_hertz{",
        "rpi_board_info{",
        "swap_at_boot{by=\"service\"",
    ] {
        ensure!(page.contains(line), "no {line} in:\n{page}");
    }
    board.nothing_written()
}
