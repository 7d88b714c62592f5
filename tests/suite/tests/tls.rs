//! TLS and users, as docs/tls.md describes them: one file for our exporter and for node_exporter,
//! scraped by a real Prometheus.

use std::path::Path;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Prometheus, peer};
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::runbook::{Form, code, section};
use gjallarhorn_suite::tree::read;

/// The hash of `word`, as `htpasswd -nBC 10 prometheus` prints it.
const HASH: &str = "$2y$10$abcdefghijklmnopqrstuuuxvkI.bv8zQF4L5hMGC3sj1GrLs.XsC";

#[test]
#[ignore = "needs Prometheus and node_exporter"]
fn one_file_protects_our_exporter_and_that_of_prometheus() -> Result<()> {
    let folder = temporary()?;
    let page = read(&checkout().join("docs/tls.md"))?;
    let commands = section(&page, "## Certificates")
        .context("docs/tls.md has no commands for certificates")?
        .join("\n");
    Program::new("openssl", "sh")
        .args(["-ec", &format!("{commands}\ncp odin.* ../ca.pem ~")])
        .env("HOME", folder.path())
        .run(DEFAULT_TIMEOUT)?;
    let yaml = Form::Fenced("yaml".to_owned());
    let code = code(&page);
    let blocks = code.iter().filter(|code| code.form == yaml);
    let mut blocks = blocks.map(|code| code.text.as_str());
    let web_config = folder.path().join("web.yaml");
    std::fs::write(
        &web_config,
        blocks
            .next()
            .context("no web.yaml")?
            .replace("$2y$10$…", HASH),
    )?;
    let (ours, theirs) = (free_port()?, free_port()?);
    let flags = |port: u16| {
        [
            format!("--web.listen-address=127.0.0.1:{port}"),
            format!("--web.config.file={}", web_config.display()),
        ]
    };
    let state = folder.path().join("state");
    let exporter = Program::new("exporter", program("gjallarhorn-exporter")?)
        .args(flags(ours))
        .arg("--role=node");
    let _exporter = listening(exporter.arg("--state-dir").arg(&state))?;
    let _node_exporter = listening(peer("node_exporter").args(flags(theirs)))?;

    let targets = format!("127.0.0.1:{ours}', '127.0.0.1:{theirs}");
    // Two series with the same labels would be one.
    let scrape = blocks
        .next()
        .context("no scrape job")?
        .replace("odin:19134", &targets)
        .replace("labels: {instance: odin}", "");
    let prometheus = |password: &str| {
        std::fs::write(folder.path().join(password), password)?;
        Prometheus::configured(&with_paths(
            &scrape.replace("exporter-password", password),
            folder.path(),
        ))
    };
    let (right, wrong) = (prometheus("word")?, prometheus("guess")?);
    until("both scrapes", DEFAULT_TIMEOUT, || {
        (right.value("sum(up)").ok()?? >= 2.0).then_some(())
    })?;
    until("the refused scrapes", DEFAULT_TIMEOUT, || {
        (wrong.value("count(up == 0)").ok()?? >= 2.0).then_some(())
    })?;
    Ok(())
}

/// Starts an exporter and waits until it listens. It cannot be asked without the certificate.
fn listening(program: Program) -> Result<Running> {
    let mut running = program.start()?;
    running.wait_for_line("istening", DEFAULT_TIMEOUT)?;
    Ok(running)
}

/// The job of the page, with its files in `folder` and the name of the certificate.
fn with_paths(scrape: &str, folder: &Path) -> String {
    let folder = folder.display();
    let scrape = scrape.replace(
        "ca_file: ca.pem",
        &format!("ca_file: {folder}/ca.pem, server_name: odin"),
    );
    // A scrape may take no longer than the interval, and a debug build on a busy machine needs
    // seconds for the hash of a password.
    format!(
        "global: {{scrape_interval: 10s}}\n{}",
        scrape.replace("password_file: ", &format!("password_file: {folder}/"))
    )
}
