//! The files in `schemas` are what the programs print.

use anyhow::{Result, ensure};
use gjallarhorn_rig::place::{checkout, program};

#[test]
#[expect(
    clippy::disallowed_methods,
    reason = "reads small files of the checkout"
)]
fn the_schemas_are_up_to_date() -> Result<()> {
    for (file, name, command) in [
        ("exporter", "gjallarhorn-exporter", &["schema"][..]),
        ("router", "gjallarhorn-router", &["schema"]),
        ("status", "gjallarhorn-router", &["status", "--schema"]),
        ("alerts", "gjallarhorn-router", &["alerts", "schema"]),
    ] {
        let printed = std::process::Command::new(program(name)?)
            .args(command)
            .output()?
            .stdout;
        let written = std::fs::read(checkout().join(format!("schemas/{file}.schema.json")))?;
        ensure!(
            printed == written,
            "schemas/{file}.schema.json is out of date: run `cargo xtask generate schemas`"
        );
    }
    Ok(())
}
