//! `check` and `setup` of the exporter, while its service does not run with the file.

use super::*;

const FILE: &str = "/etc/gjallarhorn/exporter.yaml";
const CHECK: &str = "gjallarhorn-exporter check";
const SETUP: &str = "gjallarhorn-exporter setup --yes";
const WATCHES: &str = "curl -s localhost:19134/metrics | grep -m1 photos";

#[test]
#[ignore = "needs root and `make package`"]
fn check_fails_unless_the_service_runs_with_the_file_and_setup_keeps_it_running() -> Result<()> {
    let home = Home::boot("trixie", 1)?;
    let host = home.first();
    host.shell("dpkg --install ~/dist/gjallarhorn-exporter_*.deb")?;
    host.shell(&format!(
        "echo 'backup: {{targets: {{photos: {{runs: {{}}}}}}}}' >>{FILE}"
    ))?;
    home.says(SETUP, 0, &["photos has never reported"])?;
    host.shell("gjallarhorn-exporter run --target photos -- true")?;
    home.says(SETUP, 0, &["This host is ready"])?;
    home.says(CHECK, 0, &[])?;

    // A file of `mktemp` has replaced it.
    host.shell(&format!("chmod 600 {FILE}"))?;
    home.says(SETUP, 0, &["denied", "readable by all", "not ready"])?;
    home.says(WATCHES, 0, &[])?;
    home.says(CHECK, 1, &["denied"])?;
    host.shell(&format!("chmod 644 {FILE}"))?;

    host.shell(&format!(
        "rm {FILE}; systemctl restart gjallarhorn-exporter"
    ))?;
    for command in [SETUP, "gjallarhorn-exporter setup --undo --yes"] {
        home.says(command, 1, &["nothing was changed", "is gone"])?;
    }
    home.says(WATCHES, 0, &[])?;
    host.shell(&format!(
        "install -m 644 /var/lib/gjallarhorn/last-good.yaml {FILE}"
    ))?;
    home.says(CHECK, 1, &["within a minute"])?;
    home.until(&format!("{CHECK} && echo passed"), |said| {
        said.contains("\npassed")
    })?;

    host.shell("systemctl stop gjallarhorn-exporter")?;
    home.says(CHECK, 1, &["does not answer"])?;
    home.says(
        "gjallarhorn-exporter explain backup",
        0,
        &["does not answer"],
    )?;
    home.says(&format!("cp {FILE} draft; {CHECK} --config draft"), 0, &[])?;

    // All settings are dropped on purpose, and `setup` adds one again.
    host.shell(&format!("echo '{{}}' >{FILE}"))?;
    home.says(SETUP, 0, &["This host is ready"])?;
    home.says(WATCHES, 1, &[])?;
    home.says(
        &format!("{SETUP} --allow-from 10.77.0.1"),
        0,
        &["This host is ready"],
    )?;
    home.says("gjallarhorn-exporter setup --undo --yes", 0, &[])?;
    home.says(CHECK, 0, &[]).map(drop)
}
