//! The dependency graph of the workspace, and which of our crates may depend on which.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use cargo_metadata::{CargoOpt, DependencyKind, MetadataCommand};

/// One crate of the resolved graph.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Package {
    /// Its name.
    pub name: String,
    /// Its version.
    pub version: String,
    /// Whether it is a member of this workspace.
    pub ours: bool,
    /// Its dependencies.
    pub uses: BTreeSet<String>,
    /// The additional dependencies of its tests.
    pub tests_use: BTreeSet<String>,
}

/// The resolved graph for Linux.
#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// All crates.
    pub packages: Vec<Package>,
}

/// Which of our crates may depend on which, as in the picture in `ARCHITECTURE.md`. `rig` may only be used in tests.
const ALLOWED_DEPENDENCIES: &[(&str, &[&str])] = &[
    ("gjallarhorn-metrics", &[]),
    ("gjallarhorn-engine", &[]),
    ("gjallarhorn-client", &[]),
    ("gjallarhorn-service", &["gjallarhorn-metrics"]),
    ("gjallarhorn-host", &["gjallarhorn-service"]),
    ("gjallarhorn-release", &["gjallarhorn-service"]),
    ("gjallarhorn-rules", &[]),
    ("gjallarhorn-zfs", &["gjallarhorn-service"]),
    (
        ROLE,
        &["gjallarhorn-metrics", "gjallarhorn-service", "gjallarhorn-client", "gjallarhorn-host", "gjallarhorn-zfs"],
    ),
    (
        "gjallarhorn-exporter",
        &[ROLE, "gjallarhorn-release", "gjallarhorn-service", "gjallarhorn-metrics", "gjallarhorn-client"],
    ),
    (
        "gjallarhorn-router",
        &[
            "gjallarhorn-engine",
            "gjallarhorn-release",
            "gjallarhorn-service",
            "gjallarhorn-metrics",
            "gjallarhorn-client",
        ],
    ),
    ("gjallarhorn-xtask", &["gjallarhorn-engine", "gjallarhorn-rules"]),
    ("gjallarhorn-rig", &[]),
    ("gjallarhorn-rig-firmware", &[]),
];
/// The prefix of the crates of all roles.
const ROLE: &str = "gjallarhorn-role-";
const RIG: &str = "gjallarhorn-rig";
/// The tests. They may depend on everything.
const SUITE: &str = "gjallarhorn-suite";
/// The benchmarks. They may depend on everything.
const BENCHES: &str = "gjallarhorn-benches";
/// The fuzz targets. They may depend on everything.
const FUZZ: &str = "gjallarhorn-fuzz";

/// Crates with two versions in the graph, and the reason why that cannot be changed here.
const ALLOWED_DUPLICATES: &[(&str, &str)] = &[
    ("base64", "0.22 of serenity 0.12, whose last release this is"),
    ("block-buffer", "sha2 0.10 of ed25519-dalek 2, of serenity's interactions_endpoint"),
    ("cpufeatures", "sha2 0.10 of ed25519-dalek 2"),
    ("crypto-common", "sha2 0.10 of ed25519-dalek 2"),
    ("digest", "sha2 0.10 of ed25519-dalek 2"),
    ("sha2", "0.10 of ed25519-dalek 2"),
    ("getrandom", "0.2 of ring 0.17, 0.4 of tempfile"),
    ("syn", "2 of macros that have not moved to 3 yet"),
    ("unicode-width", "0.1 of the PromQL parser, in tests only"),
];

impl Graph {
    /// The graph of this checkout, from cargo.
    ///
    /// # Errors
    /// When cargo cannot resolve it.
    pub fn of_checkout() -> Result<Self> {
        let mut command = MetadataCommand::new();
        command.manifest_path(gjallarhorn_rig::place::checkout().join("Cargo.toml")).features(CargoOpt::AllFeatures);
        command.other_options(["--filter-platform".to_owned(), "x86_64-unknown-linux-gnu".to_owned()]);
        let metadata = command.exec().context("ask cargo for the graph")?;
        let names: BTreeMap<_, _> = metadata.packages.iter().map(|one| (&one.id, one.name.to_string())).collect();
        let resolve = metadata.resolve.as_ref().context("cargo resolved nothing")?;
        let built = built()?;
        let mut packages = Vec::new();
        for node in &resolve.nodes {
            let package = &metadata[&node.id];
            if !built.contains(&format!("{} v{}", package.name, package.version)) {
                continue;
            }
            let of_kind = |wanted: fn(DependencyKind) -> bool| {
                let arrows = node.deps.iter().filter(|arrow| arrow.dep_kinds.iter().any(|kind| wanted(kind.kind)));
                arrows.filter_map(|arrow| names.get(&arrow.pkg).cloned()).collect()
            };
            packages.push(Package {
                name: package.name.to_string(),
                version: package.version.to_string(),
                ours: metadata.workspace_members.contains(&node.id),
                uses: of_kind(|kind| kind != DependencyKind::Development),
                tests_use: of_kind(|kind| kind == DependencyKind::Development),
            });
        }
        Ok(Self { packages })
    }

    /// Dependencies that are not allowed, and crates of ours that are not in the list.
    #[must_use]
    pub fn forbidden_dependencies(&self) -> Vec<String> {
        let ours: BTreeSet<&str> = self.ours().map(|one| one.name.as_str()).collect();
        let mut findings = Vec::new();
        for package in self.ours().filter(|one| ![SUITE, BENCHES, FUZZ].contains(&one.name.as_str())) {
            let name = &package.name;
            let Some((_, allowed)) = ALLOWED_DEPENDENCIES.iter().find(|(from, _)| matches(from, name)) else {
                findings.push(format!("{name} is not in the list of allowed dependencies"));
                continue;
            };
            let forbidden = |to: &&String| ours.contains(to.as_str()) && !allowed.iter().any(|one| matches(one, to));
            findings.extend(package.uses.iter().filter(forbidden).map(|to| format!("{name} must not use {to}")));
            let in_tests = package.tests_use.iter().filter(forbidden).filter(|to| *to != RIG);
            findings.extend(in_tests.map(|to| format!("the tests of {name} must not use {to}")));
        }
        findings
    }

    /// Crates in more than one version without a reason, and reasons that are no longer needed.
    #[must_use]
    pub fn duplicate_versions(&self) -> Vec<String> {
        let mut versions: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for package in &self.packages {
            versions.entry(&package.name).or_default().insert(&package.version);
        }
        let duplicates = versions.iter().filter(|(_, versions)| versions.len() > 1);
        let unexplained = duplicates.filter(|(name, _)| !ALLOWED_DUPLICATES.iter().any(|(known, _)| known == *name));
        let mut findings: Vec<String> =
            unexplained.map(|(name, versions)| format!("{name} has the versions {versions:?}")).collect();
        let stale =
            ALLOWED_DUPLICATES.iter().filter(|(name, _)| versions.get(name).is_none_or(|versions| versions.len() < 2));
        findings.extend(stale.map(|(name, _)| format!("{name} no longer needs an exception")));
        findings
    }

    fn ours(&self) -> impl Iterator<Item = &Package> {
        self.packages.iter().filter(|package| package.ours)
    }
}

/// Whether an entry of [`ALLOWED_DEPENDENCIES`] is for this crate: by its name, or by the prefix of all roles.
fn matches(entry: &str, name: &str) -> bool {
    entry == name || (entry == ROLE && name.starts_with(ROLE))
}

/// `name vVERSION` of all crates that are really built. `cargo metadata` also lists crates for features that nobody enables.
fn built() -> Result<BTreeSet<String>> {
    let mut command = Command::new("cargo");
    command.args(["tree", "--workspace", "--all-features", "--prefix", "none", "--format", "{p}"]);
    let output = command.current_dir(gjallarhorn_rig::place::checkout()).output().context("ask cargo for the tree")?;
    ensure!(output.status.success(), "cargo tree failed: {}", String::from_utf8_lossy(&output.stderr));
    let lines = String::from_utf8_lossy(&output.stdout).into_owned();
    Ok(lines.lines().map(|line| line.split(' ').take(2).collect::<Vec<_>>().join(" ")).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ours(name: &str, uses: &[&str], tests_use: &[&str]) -> Package {
        let set = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        Package { name: name.into(), ours: true, uses: set(uses), tests_use: set(tests_use), ..Package::default() }
    }

    fn graph(packages: Vec<Package>) -> Graph {
        Graph { packages }
    }

    #[test]
    fn a_forbidden_dependency_is_found() {
        let packages = vec![
            ours("gjallarhorn-metrics", &[], &[]),
            ours("gjallarhorn-engine", &["gjallarhorn-metrics", "serde"], &[]),
        ];
        assert_eq!(graph(packages).forbidden_dependencies(), ["gjallarhorn-engine must not use gjallarhorn-metrics"]);
    }

    #[test]
    fn only_tests_may_use_the_rig() {
        let rig = ours(RIG, &[], &[]);
        assert!(graph(vec![rig.clone(), ours("gjallarhorn-client", &[], &[RIG])]).forbidden_dependencies().is_empty());
        assert_eq!(graph(vec![rig, ours("gjallarhorn-client", &[RIG], &[])]).forbidden_dependencies().len(), 1);
    }

    #[test]
    fn a_crate_that_is_not_in_the_list_is_found() {
        assert_eq!(graph(vec![ours("gjallarhorn-extra", &[], &[])]).forbidden_dependencies().len(), 1);
    }

    #[test]
    fn duplicates_without_a_reason_and_reasons_without_a_duplicate_are_found() {
        let version = |version: &str| Package { name: "serde".into(), version: version.into(), ..Package::default() };
        let findings = graph(vec![version("1.0.0"), version("2.0.0")]).duplicate_versions();
        assert!(findings.iter().any(|one| one.contains("serde has the versions")), "{findings:?}");
        assert!(findings.iter().any(|one| one.contains("base64 no longer needs")), "{findings:?}");
    }
}
