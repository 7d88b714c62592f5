//! Checks the rules for the sources of this project.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::house::imports::Modules;
use gjallarhorn_suite::house::{Graph, architecture, commands, links};
use gjallarhorn_suite::tree;

#[test]
fn crates_have_only_allowed_dependencies() -> Result<()> {
    assert_eq!(Graph::of_checkout()?.forbidden_dependencies(), [""; 0]);
    Ok(())
}

/// A change to a page then rebuilds neither the daemon nor the installer.
#[test]
fn the_daemon_depends_on_neither_pages_nor_installer() -> Result<()> {
    let graph = Graph::of_checkout()?;
    for (from, to) in [
        ("gjallarhorn-daemon", "gjallarhorn-pages"),
        ("gjallarhorn-daemon", "gjallarhorn-install"),
        ("gjallarhorn-install", "gjallarhorn-pages"),
    ] {
        let package = |name| graph.packages.iter().find(|one| one.name == name);
        let (from, to) = package(from).zip(package(to)).context("no such crate")?;
        let is_used = from.uses.contains(&to.name) || from.tests_use.contains(&to.name);
        ensure!(!is_used, "{} must not use {}", from.name, to.name);
    }
    Ok(())
}

/// The modules of each crate, by its folder.
fn modules() -> Result<BTreeMap<String, Modules>> {
    let mut crates = BTreeMap::<String, Modules>::new();
    for path in tree::files(&checkout(), ".rs")? {
        let name = path.to_string_lossy();
        if let Some((folder, file)) = name.split_once("/src/")
            && !folder.starts_with("tests")
        {
            let text = tree::read(&checkout().join(&path))?;
            crates
                .entry(folder.to_owned())
                .or_default()
                .add(Path::new(file), &text)?;
        }
    }
    Ok(crates)
}

#[test]
fn no_modules_import_each_other() -> Result<()> {
    let crates = modules()?;
    ensure!(crates.contains_key("alert-router/engine"));
    for (folder, modules) in crates {
        assert_eq!(modules.cycles(), [""; 0], "{folder}");
    }
    Ok(())
}

/// A layer imports only those before it. The modules that are not listed come before them all.
#[test]
fn the_engine_keeps_the_order_of_its_layers() -> Result<()> {
    const LAYERS: [&str; 12] = [
        "state",
        "describe",
        "hold",
        "plan",
        "apply",
        "render",
        "partner",
        "engine",
        "intake",
        "preview",
        "old_journals",
        "checkpoint",
    ];
    let layer = |module: &str| {
        let top = module.split("::").next();
        LAYERS.iter().position(|layer| Some(*layer) == top)
    };

    let imports = modules()?["alert-router/engine"].imports();
    let upward = imports
        .iter()
        .filter(|(from, to)| !from.is_empty() && layer(from) < layer(to));
    let upward = Vec::from_iter(upward.map(|(from, to)| format!("{from} imports {to}")));
    assert_eq!(upward, [""; 0]);
    Ok(())
}

/// Tests build the programs with `cargo build --workspace`. With other features than `cargo test`,
/// it would compile everything again.
#[test]
fn tests_add_no_feature_to_a_library_of_the_programs() -> Result<()> {
    let libraries = |edges| -> Result<BTreeSet<String>> {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args([
            "tree",
            "--frozen",
            "--workspace",
            "--prefix=none",
            "--color=never",
            "--format={p} {f}",
            "--edges",
            edges,
        ]);
        let output = cargo.current_dir(checkout()).output()?;
        ensure!(
            output.status.success(),
            "{}",
            String::from_utf8_lossy(&output.stderr)
        );
        Ok(String::from_utf8(output.stdout)?
            .lines()
            .map(|line| line.replace(" (*)", ""))
            .collect())
    };
    let changed = &libraries("normal,build")? - &libraries("normal,build,dev")?;
    assert!(
        changed.is_empty(),
        "add the features that tests use to tests/rig/Cargo.toml, for {changed:?}"
    );
    Ok(())
}

#[test]
fn every_path_in_the_tables_of_the_architecture_exists() -> Result<()> {
    let root = checkout();
    let document = tree::read(&root.join("ARCHITECTURE.md"))?;
    assert_eq!(
        architecture::missing_paths(&document, &tree::files(&root, "")?),
        [""; 0]
    );
    Ok(())
}

#[test]
fn every_test_that_the_architecture_names_exists() -> Result<()> {
    let root = checkout();
    let document = tree::read(&root.join("ARCHITECTURE.md"))?;
    let (_, from_crates) = document.split_once("## Crates").unwrap_or_default();
    let is_test = |word: &&str| {
        word.matches('_').count() > 1 && word.chars().all(|one| one == '_' || one.is_lowercase())
    };
    let mut missing = Vec::from_iter(from_crates.split('`').filter(is_test));
    assert!(missing.len() > 12, "{missing:?}");

    for file in tree::files(&root, ".rs")? {
        let source = tree::read(&root.join(file))?;
        missing.retain(|name| !source.contains(&format!("fn {name}(")));
    }
    assert_eq!(missing, [""; 0]);
    Ok(())
}

#[test]
fn links_in_documents_lead_to_a_file_and_a_heading() -> Result<()> {
    assert_eq!(links::broken(&checkout())?, [""; 0]);
    Ok(())
}

#[test]
fn commands_in_documents_are_valid_and_name_what_exists() -> Result<()> {
    let root = checkout();
    let findings: Vec<_> = commands::of_checkout(&root)?
        .iter()
        .flat_map(|line| line.findings(&root))
        .collect();
    assert!(findings.is_empty(), "{}", findings.join("\n"));
    Ok(())
}

/// Argo CD installs nothing from a repository with such a link, wherever it is.
#[test]
fn no_symbolic_link_leads_out_of_the_repository() -> Result<()> {
    let root = checkout();
    for link in tree::with_fixtures(&root)?
        .into_iter()
        .filter(|file| root.join(file).is_symlink())
    {
        let target = root.join(&link).read_link()?;
        let up = target.iter().filter(|part| *part == "..").count();
        assert!(
            target.is_relative() && up < link.iter().count(),
            "{} leads to {}",
            link.display(),
            target.display()
        );
    }
    Ok(())
}

/// The project is published at neither address. One file recognises what 0.1.0 has stored.
#[test]
fn nothing_leads_to_an_address_that_is_not_ours() -> Result<()> {
    let root = checkout();
    let has_address = |text: String| {
        ["github.com", "ghcr.io"]
            .iter()
            .any(|host| text.contains(&format!("{host}/gjallarhorn")))
    };
    let files = tree::files(&root, "")?
        .into_iter()
        .filter(|file| tree::read(&root.join(file)).is_ok_and(has_address));
    assert_eq!(
        files
            .map(|file| file.display().to_string())
            .collect::<Vec<_>>(),
        ["alert-router/engine/src/runbook.rs"]
    );
    Ok(())
}
