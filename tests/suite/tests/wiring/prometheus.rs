//! Mistakes in Prometheus, and both servers behind TLS, a password and a path.

use anyhow::{Context as _, Result};
use gjallarhorn_daemon::api::alertmanager::Alertmanagers;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_engine::Timestamp;
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};
use gjallarhorn_service::config::load;
use gjallarhorn_service::runtime;
use gjallarhorn_suite::tree::read;

use super::stack::{Guard, Stack, Version};

/// The Watchdog of kube-prometheus.
const OTHER_RULES: &str = "groups:
  - name: other
    rules:
      - {alert: Watchdog, expr: vector(1), labels: {severity: none}, annotations: {runbook_url: 'https://example.org/watchdog'}}
";

fn mistakes_in_jobs_and_rules(version: Version) -> Result<()> {
    let stack = Stack::start(version)?;
    let load = |changes: &[(&str, &str)]| stack.prometheus.load(changes);
    let (port, closed) = (stack.exporter.port, free_port()?);

    stack.prometheus.spoil("rule_files: []\n")?;
    let output = stack.until_told(1, &["prometheus: failed: its last reload failed"])?;
    assert!(output.ends_with("1 of these checks failed\n"), "{output}");
    load(&[("job_name: gjallarhorn-router", "job_name: router")])?;
    let (code, output) = stack.check()?;
    assert!(
        code == Some(1)
            && output.contains("no gjallarhorn-router is scraped")
            && output.contains("- job_name: gjallarhorn-router\n"),
        "{output}"
    );
    load(&[
        ("scrape_interval: 5s", "scrape_interval: 3m"),
        ("evaluation_interval: 5s", "evaluation_interval: 5m"),
    ])?;
    stack.until_told(
        1,
        &[
            "`gjallarhorn-exporter` is scraped only every 3 min",
            "are evaluated only every 5 min",
        ],
    )?;
    load(&[(
        "alerting: {",
        "alerting: {alert_relabel_configs: [{source_labels: [severity], regex: critical, action: drop}], ",
    )])?;
    stack.until_told(
        0,
        &[
            "not checked: `alert_relabel_configs` may drop alerts",
            "not proven",
        ],
    )?;

    let exporter = "  - {job_name: gjallarhorn-exporter, static_configs: [";
    let twice = format!(
        "  - {{job_name: gjallarhorn-exporter, static_configs: [{{targets: ['127.0.0.1:{port}', '127.0.0.1:{closed}']}}]}}\n"
    );
    let router = format!("127.0.0.1:{}", stack.router.port);
    load(&[
        (
            exporter,
            &format!("{twice}  - {{job_name: zfs, static_configs: ["),
        ),
        (&router, &format!("127.0.0.1:{closed}")),
    ])?;
    stack.until_told(
        1,
        &[
            "- job_name: gjallarhorn-exporter-zfs",
            &format!("the exporter of 127.0.0.1:{closed} does not answer"),
            "is scraped twice",
            &format!("`instance` is `127.0.0.1:{port}`"),
            &format!("it cannot scrape the router at 127.0.0.1:{closed}"),
        ],
    )?;
    load(&[(&stack.prometheus.good, "global: {}\n")])?;
    stack.until_told(
        1,
        &["it knows no Alertmanager", "their rules are not loaded"],
    )?;
    Ok(())
}

fn rules_of_another_project(version: Version) -> Result<()> {
    let stack = Stack::start(version)?;
    let other = stack.folder.path().join("other.yaml");
    std::fs::write(&other, OTHER_RULES)?;
    let rules = format!("'{}/rules/essential/", checkout().display());
    let (all, some) = (
        format!("{rules}*.yaml'"),
        format!("{rules}zfs.yaml', {other:?}"),
    );
    stack.prometheus.load(&[(&all, &some)])?;
    // Alertmanager keeps the alert of a rule that is gone for some minutes.
    let end = r#"[{"labels": {"alertname": "Watchdog", "severity": "info", "site": "home"}}]"#;
    let (alerts, now) = (
        format!("http://127.0.0.1:{}/api/v2/alerts", stack.alertmanager.port),
        date()?,
    );
    let end = end.replace(
        "}}]",
        &format!(r#"}}, "startsAt": "{now}", "endsAt": "{now}"}}]"#),
    );
    assert_eq!(http::post(&alerts, &[], end.as_bytes())?.status, 200);
    let output = stack.until_told(
        1,
        &[
            "alertmanager: a Watchdog arrived",
            "its alert `Watchdog` is that of another project",
            "their rules are not loaded: ",
        ],
    )?;
    assert!(
        output.contains("watching.yaml") && !output.contains("zfs.yaml"),
        "{output}"
    );

    let (right, wrong) = (
        format!("127.0.0.1:{}", stack.alertmanager.port),
        format!("127.0.0.1:{}", free_port()?),
    );
    stack.prometheus.load(&[(&all, &some), (&right, &wrong)])?;
    stack.until_told(
        1,
        &[
            &format!("alerts are sent to http://{wrong}/api/v2/alerts only"),
            &format!("['{right}']"),
        ],
    )?;
    Ok(())
}

fn date() -> Result<String> {
    Ok(Program::new("date", "date")
        .args(["-u", "+%FT%T.%3NZ"])
        .run(DEFAULT_TIMEOUT)?
        .trim()
        .to_owned())
}

fn tls_a_password_and_a_path(version: Version) -> Result<()> {
    // The hash of `word`.
    const HASH: &str = "$2y$10$abcdefghijklmnopqrstuuuxvkI.bv8zQF4L5hMGC3sj1GrLs.XsC";
    let folder = temporary()?;
    let at = folder.path().display();
    let line = "req -x509 -newkey rsa:2048 -nodes -subj /CN=odin -keyout key.pem -out cert.pem";
    Program::new("openssl", "openssl")
        .args(line.split(' '))
        .within(folder.path())
        .run(DEFAULT_TIMEOUT)?;
    let web = format!(
        "tls_server_config: {{cert_file: cert.pem, key_file: key.pem}}\nbasic_auth_users: {{me: '{HASH}'}}\n"
    );
    std::fs::write(folder.path().join("web.yaml"), web)?;
    std::fs::write(folder.path().join("password"), "word\n")?;
    let login = format!("basic_auth: {{username: me, password_file: {at}/password}}, ");
    let root = format!("extra_root_file: {at}/cert.pem");
    let stack = Stack::guarded(
        version,
        &Guard {
            flags: vec![format!("--web.config.file={at}/web.yaml")],
            access: Some(format!("{{{login}{root}}}")),
            sending: format!(
                "scheme: https, path_prefix: /alertmanager, tls_config: {{insecure_skip_verify: true}}, {login}"
            ),
        },
    )?;

    let wall = || {
        http::get(&stack.router.url("/wall"))
            .ok()?
            .text()
            .contains("tank")
            .then_some(())
    };
    until("the pool on the wall", DEFAULT_TIMEOUT, wall)?;
    let config: Config = load(&stack.router.config())?;
    let credentials = Credentials::read(&config.secret_files(), &config.certificate_files())?;
    let alertmanagers =
        Alertmanagers::from_config(&config, &credentials)?.context("no Alertmanager")?;
    runtime::block_on(async {
        assert!(!alertmanagers.ask().await?.groups.is_empty());
        let tomorrow = Timestamp(i64::try_from(unix_now() + 86_400)? * 1000);
        alertmanagers
            .silence(&[("pool".to_owned(), "usb".to_owned())].into(), tomorrow)
            .await
    })?;

    let config = read(&stack.router.config())?;
    for (gone, key) in [(&login, "basic_auth"), (&root, "extra_root_file")] {
        std::fs::write(stack.router.config(), config.replace(gone, ""))?;
        stack.tells(
            1,
            &[
                &format!("`prometheus_access.{key}`"),
                &format!("`alertmanager_access.{key}`"),
            ],
        )?;
    }
    Ok(())
}

with_both_versions!(
    mistakes_in_jobs_and_rules,
    rules_of_another_project,
    tls_a_password_and_a_path
);
