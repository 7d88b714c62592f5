//! The programs and rules of the last release are replaced by today's, while alerts fire and a
//! silence stands.

#![expect(clippy::print_stdout, reason = "a person reads the transcript")]

use std::path::Path;

use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_install::alerts::Source;
use gjallarhorn_rig::http;
use gjallarhorn_rig::peer::given;
use serde::Deserialize as _;
use serde_json::Value;

use super::*;

/// Writes the rules of these sources into a folder, and removes no file.
type Install = fn(&Path, &Path) -> Result<()>;

fn of_package(sources: &Path, folder: &Path) -> Result<()> {
    let rules = sources.join("rules/essential");
    for file in tree::files(&rules, ".yaml")? {
        fs::copy(rules.join(&file), folder.join(file))?;
    }
    Ok(())
}

/// The last release had the files of the package, and now they are one group.
fn of_setup(sources: &Path, folder: &Path) -> Result<()> {
    if sources != checkout() {
        return of_package(sources, folder);
    }
    let label = format!("      {}: {}\n", LABEL.0, LABEL.1);
    for file in Source::default().rule_files()? {
        fs::write(folder.join(file.name), file.text.replace(&label, ""))?;
    }
    Ok(())
}

/// One file for each object, as the operator makes them.
fn of_chart(sources: &Path, folder: &Path) -> Result<()> {
    let text = tree::read(&sources.join("deploy/kustomize/parts/monitoring/manifests.yaml"))?;
    for document in yaml_serde::Deserializer::from_str(&text) {
        let object = Value::deserialize(document)?;
        if let Some(name) = object["metadata"]["name"]
            .as_str()
            .filter(|_| object["kind"] == "PrometheusRule")
        {
            fs::write(
                folder.join(format!("{name}.yaml")),
                object["spec"].to_string(),
            )?;
        }
    }
    Ok(())
}

fn upgrade(home: &mut Home, install: Install) -> Result<()> {
    let (release, rules) = (
        Path::new(&given("GJALLARHORN_RELEASES")?).join(gjallarhorn_suite::LAST_RELEASE),
        temporary()?,
    );
    let (config, shipped) = (
        home.folder.path().join("prometheus.yml"),
        format!("{}/rules/essential", checkout().display()),
    );
    fs::write(
        &config,
        tree::read(&config)?.replace(&shipped, &rules.path().display().to_string()),
    )?;
    install(&release, rules.path())?;
    home.router.release = Some(release.join("bin/gjallarhorn-router"));
    home.exporter = release.join("bin/gjallarhorn-exporter");
    home.start(&ALL)?;
    until("three alerts", 10 * MINUTE, || {
        CRITICALS
            .iter()
            .all(|one| !home.rings(one).is_empty())
            .then_some(())
    })?;
    let amtool = || {
        peer("amtool").arg(format!(
            "--alertmanager.url=http://127.0.0.1:{}",
            home.alertmanager
        ))
    };
    let silenced = amtool().args(["alert", "query", "--silenced"]);
    amtool()
        .args([
            "silence",
            "add",
            "--comment=later",
            "--author=test",
            "alertname=ZfsPoolMissing",
            "pool=media",
        ])
        .run(MINUTE)?;
    home.watch("before the upgrade", 2 * MINUTE)?;

    let rung = |home: &Home| {
        home.phone
            .messages()
            .iter()
            .filter(|message| message.rang())
            .count()
    };
    let before = rung(home);
    install(&checkout(), rules.path())?;
    let reply = http::post(
        &format!("http://127.0.0.1:{}/-/reload", home.prometheus),
        &[],
        b"",
    )?;
    ensure!(reply.status == 200, "{}", reply.text());
    home.stop(&[Part::Router, Part::Exporters], false)?;
    (home.router.release, home.exporter) = (None, program("gjallarhorn-exporter")?);
    home.start(&[Part::Router, Part::Exporters])?;
    home.watch("after the upgrade", 8 * MINUTE)?;
    ensure!(rung(home) == before, "something has rung");
    ensure!(
        home.says(CRITICALS[0], '🔴') && home.says(CRITICALS[2], '🔴'),
        "an alert is no longer red"
    );
    ensure!(
        silenced.run(MINUTE)?.contains(CRITICALS[1]),
        "the silence no longer matches"
    );
    home.machines[1].0.swap("2.3.9/healed")?;
    until("the end of loki's alert", 6 * MINUTE, || {
        home.says(CRITICALS[2], '✅').then_some(())
    })
}

fn nothing_rings(install: Install) -> Result<()> {
    let mut home = Home::new(true)?;
    let result = upgrade(&mut home, install);
    println!("{}", home.lines().join("\n"));
    result
}

#[test]
#[ignore = "needs Prometheus, Alertmanager and the programs of the releases"]
fn nothing_rings_with_the_rules_of_the_package() -> Result<()> {
    nothing_rings(of_package)
}

#[test]
#[ignore = "needs Prometheus, Alertmanager and the programs of the releases"]
fn nothing_rings_with_the_rules_of_the_chart() -> Result<()> {
    nothing_rings(of_chart)
}

#[test]
#[ignore = "needs Prometheus, Alertmanager and the programs of the releases"]
fn nothing_rings_with_the_rules_of_setup() -> Result<()> {
    nothing_rings(of_setup)
}
