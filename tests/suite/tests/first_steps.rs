//! Both programs find their configuration in /etc without a flag.

use anyhow::{Context, Result};
use gjallarhorn_rig::place::program;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;

/// Runs a program with an empty state folder, and with nothing in /etc except `gjallarhorn/FILE`
/// with this text. Returns the exit code and the output. Needs root.
fn run(name: &str, file: &str, text: &str, arguments: &[&str]) -> Result<(i32, String)> {
    let line = "mount -t tmpfs tmpfs /var/lib && mount -t tmpfs tmpfs /etc && mkdir /etc/gjallarhorn && \
                printf '%s' \"$2\" >\"/etc/gjallarhorn/$1\" && shift 2 && exec \"$@\"";
    let unshared = Program::new(name, "unshare").args([
        "--mount",
        "--propagation",
        "private",
        "sh",
        "-c",
        line,
        "sh",
    ]);
    let mut running = unshared
        .args([file, text])
        .arg(program(name)?)
        .args(arguments)
        .start()?;
    let code = running
        .ended(DEFAULT_TIMEOUT)?
        .code()
        .context("it was killed")?;
    Ok((code, running.log()))
}

#[test]
#[ignore = "needs root"]
fn the_configuration_in_etc_is_read_unless_another_is_named() -> Result<()> {
    for (name, file) in [
        ("gjallarhorn-router", "router.yaml"),
        ("gjallarhorn-exporter", "exporter.yaml"),
    ] {
        let path = format!("/etc/gjallarhorn/{file}");
        // Only the exporter has `--root`. It gets an empty machine.
        let check: &[&str] = if file == "exporter.yaml" {
            &["check", "--root", "/etc"]
        } else {
            &["check"]
        };
        let (code, output) = run(name, file, "# everything as it is by default\n", check)?;
        assert_eq!(
            (
                code,
                output.contains(&format!("configuration: {path} is good\n"))
            ),
            (0, true),
            "{output}"
        );
        let (code, output) = run(name, file, "zzz: 1\n", check)?;
        assert_eq!(
            (
                code,
                output.contains(&format!("{path}:1: unknown key `zzz`"))
            ),
            (2, true),
            "{output}"
        );
        let (code, output) = run(
            name,
            file,
            "zzz: 1\n",
            &[check, &["--config", "/dev/null"]].concat(),
        )?;
        assert_eq!(
            (code, output.contains("configuration: /dev/null is good\n")),
            (0, true),
            "{output}"
        );
        let (code, output) = run(name, "another.yaml", "", check)?;
        assert_eq!(
            (
                code,
                output.contains(&format!("configuration: defaults, there is no {path}\n"))
            ),
            (0, true),
            "{output}"
        );
    }
    Ok(())
}
