//! `cargo xtask generate [PART]...`: writes the generated files of this checkout.

#![expect(clippy::print_stderr, reason = "tells a developer what it does")]

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_xtask::{Generated, alerts, dashboards, rule_files, tree};

type Part = (&'static str, fn(&Path) -> Result<()>);

/// Later parts use the files of earlier ones. The manifests are last, because their script
/// downloads Helm.
const PARTS: &[Part] = &[
    ("rules", |root| write(&rule_files(root)?)),
    ("dashboards", |root| write(&dashboards::generate(root)?)),
    ("alerts", |root| write(&alerts::generate(root)?)),
    ("metrics", metrics),
    ("schemas", schemas),
    ("golden", golden),
    ("manifests", |root| {
        run(&mut Command::new(root.join("deploy/kustomize/render.sh")))
    }),
];

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let names: Vec<&str> = PARTS.iter().map(|(name, _)| *name).collect();
    let chosen = match arguments.split_first() {
        Some((verb, chosen))
            if verb == "generate" && chosen.iter().all(|one| names.contains(&one.as_str())) =>
        {
            chosen
        }
        _ => bail!("usage: cargo xtask generate [{}]...", names.join("|")),
    };
    let root = Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .context("find the checkout")?;
    for (name, generate) in PARTS
        .iter()
        .filter(|(name, _)| chosen.is_empty() || chosen.iter().any(|one| one == name))
    {
        eprintln!("== {name}");
        generate(root).with_context(|| format!("generate {name}"))?;
    }
    Ok(())
}

fn write(generated: &Generated) -> Result<()> {
    generated.write()?;
    let findings = generated.findings()?;
    ensure!(findings.is_empty(), "{}", findings.join("\n"));
    Ok(())
}

fn metrics(root: &Path) -> Result<()> {
    printed(
        root,
        "docs/metrics.md",
        "gjallarhorn-exporter -- families --format markdown",
    )
}

fn schemas(root: &Path) -> Result<()> {
    printed(
        root,
        "schemas/exporter.schema.json",
        "gjallarhorn-exporter -- schema",
    )?;
    printed(
        root,
        "schemas/router.schema.json",
        "gjallarhorn-router -- schema",
    )?;
    printed(
        root,
        "schemas/status.schema.json",
        "gjallarhorn-router -- status --schema",
    )?;
    printed(
        root,
        "schemas/alerts.schema.json",
        "gjallarhorn-router -- alerts schema",
    )
}

/// Writes what a program prints. Without `--package`, cargo uses the dependencies that it built for
/// the workspace.
fn printed(root: &Path, file: &str, program: &str) -> Result<()> {
    let mut command = cargo(root, &format!("run --bin {program}"));
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .context("start cargo")?;
    ensure!(output.status.success(), "{command:?} failed");
    write(&Generated::file(
        root.join(file),
        String::from_utf8(output.stdout)?,
    ))
}

/// Golden files are made from the private functions of a crate, so insta writes them: in the tests
/// with `golden` in their name.
fn golden(root: &Path) -> Result<()> {
    let list = std::env::current_exe()?.with_extension("snapshots");
    fs::write(&list, "")?;
    let mut tests = cargo(root, "test --workspace --tests golden");
    run(tests
        .env("INSTA_UPDATE", "force")
        .env("INSTA_SNAPSHOT_REFERENCES_FILE", &list))?;
    let written: BTreeSet<PathBuf> = tree::read(&list)?
        .lines()
        .filter_map(|path| fs::canonicalize(path).ok())
        .collect();
    for file in tree::files(root, ".snap")? {
        if !written.contains(&root.join(&file).canonicalize()?) {
            eprintln!(
                "warning: {} was not written: delete it, or put `golden` into its test's name",
                file.display()
            );
        }
    }
    Ok(())
}

fn cargo(root: &Path, arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO"));
    command
        .arg("--quiet")
        .args(arguments.split(' '))
        .current_dir(root);
    // Cargo sets these for this program. Build scripts that read them, such as that of ring, would
    // run again.
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| {
            name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_")
        }) {
            command.env_remove(name);
        }
    }
    command
}

fn run(command: &mut Command) -> Result<()> {
    let status = command
        .status()
        .with_context(|| format!("start {}", command.get_program().display()))?;
    ensure!(
        status.success(),
        "{} ended with {status}",
        command.get_program().display()
    );
    Ok(())
}
