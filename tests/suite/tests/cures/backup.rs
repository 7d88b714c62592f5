//! The role `backup`.

use super::*;

const PHOTOS: &str = "photos: {files: {newest-in: /srv/photos}, every: 7d}";

/// A host with two targets. The job of `dumps` has run once, and then this has happened.
fn with_fault(fault: &str, every: &str, minutes: u64) -> Result<Host> {
    let mut host = Host::new(&["backup"], &[])?;
    host.serves(String::new(), 1);
    // The rules take a time before the first page for "never".
    host.shell("sleep 1")?;
    host.write("srv/photos/monday.tar", "photos")?;
    host.write("srv/dumps/monday.sql", "tables")?;
    host.shell(fault)?;
    host.configure(&format!(
        "backup: {{targets: {{{PHOTOS}, dumps: {{files: {{newest-in: /srv/dumps}}, every: {every}, grace: 1m}}}}}}"
    ))?;
    host.stays(minutes)?;
    Ok(host)
}

#[test]
#[ignore = "needs promtool"]
fn a_target_is_taken_out_of_the_configuration() -> Result<()> {
    for (fault, every, minutes) in [
        ("true", "5m", 72),
        (": >srv/dumps/monday.sql", "24h", 20),
        ("rm -r srv/dumps", "24h", 72),
    ] {
        let host = with_fault(fault, every, minutes)?;
        host.configure(&format!("backup: {{targets: {{{PHOTOS}}}}}"))?;
        host.ends_with(&["dumps"], REMOVED).context(fault)?;
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_target_gets_the_interval_of_its_job() -> Result<()> {
    let host = with_fault("true", "5m", 72)?;
    host.shell("sed -i s/5m/24h/ ../exporter.yaml")?;
    host.ends_with(&["dumps"], HEALTHY)
}
