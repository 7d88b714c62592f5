//! The router's `postinst` renews the dashboards that `setup` has written.

use anyhow::Result;
use gjallarhorn_rig::place::{checkout, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;

/// A host without systemd, of which only this process sees the changes. `upgrade` runs the script
/// as dpkg does, and `$folder` is where `setup` puts the dashboards.
const HOST: &str = r#"
set -e
mkdir upper work
mount -t overlay -o lowerdir=/etc,upperdir=upper,workdir=work overlay /etc
mount -t tmpfs tmpfs /var/lib
mount -t tmpfs tmpfs /run
mkdir -p /etc/gjallarhorn
cp "$1"/alerts.yaml "$1"/router.yaml /etc/gjallarhorn
sed 's/@PACKAGE@/gjallarhorn-router/g; s/@CONFIG@/router.yaml/g' "$1/postinst" >postinst
PATH=$(dirname "$2"):$PATH
folder=/var/lib/gjallarhorn-dashboards
upgrade() { sh postinst configure 0.3.0; }
"#;

/// Runs lines of shell on that host, and returns their output.
fn on_host(lines: &str) -> Result<String> {
    let folder = temporary()?;
    Program::new("postinst", "unshare")
        .args(["--mount", "--propagation", "private", "sh", "-c"])
        .args([format!("{HOST}{lines}").as_str(), "sh"])
        .arg(checkout().join("deploy/debian"))
        .arg(program("gjallarhorn-router")?)
        .within(folder.path())
        .run(DEFAULT_TIMEOUT)
}

#[test]
#[ignore = "needs root"]
fn the_dashboards_are_renewed_and_keep_their_links() -> Result<()> {
    for flags in ["--router-url http://pi.lan:19193/router", ""] {
        let different = on_host(&format!(
            "gjallarhorn-router dashboards new {flags} >/dev/null
            echo mine >new/mine.json
            cp -r new $folder
            sed -i s/Gjallarhorn/Old/ $folder/*.json
            rm $folder/gjallarhorn-hosts.json
            upgrade 2>/dev/null
            diff -rq new $folder || true"
        ))?;
        assert_eq!(different, "", "{flags}");
    }
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn a_host_without_dashboards_gets_none() -> Result<()> {
    assert!(!on_host("upgrade; ls /var/lib")?.contains("dashboards"));
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn dashboards_that_cannot_be_written_do_not_stop_the_upgrade() -> Result<()> {
    let said = on_host(
        "mkdir $folder; touch $folder/gjallarhorn-house.json
        mount --bind -o ro $folder $folder
        upgrade 2>&1",
    )?;
    assert!(said.contains("still has the old dashboards"), "{said}");
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn undoing_the_setup_removes_the_dashboards_that_an_upgrade_has_added() -> Result<()> {
    let said = on_host(
        r#"mkdir $folder; touch $folder/gjallarhorn-house.json
        echo '{"version": 1, "is_loaded": true, "is_proven": true, "files": [], "folders": ["'$folder'"]}' >/etc/gjallarhorn/setup-undo.json
        upgrade
        gjallarhorn-router setup --undo --dry-run"#,
    )?;
    assert!(said.contains("/var/lib/gjallarhorn-dashboards"), "{said}");
    Ok(())
}
