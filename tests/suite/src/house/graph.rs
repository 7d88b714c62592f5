//! The dependency graph of the workspace, and which of our crates may depend on which.

use std::collections::BTreeSet;

use anyhow::{Context, Result};
use cargo_metadata::{DependencyKind, MetadataCommand};

/// One crate of this workspace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Package {
    /// Its name.
    pub name: String,
    /// Its dependencies.
    pub uses: BTreeSet<String>,
    /// The additional dependencies of its tests.
    pub tests_use: BTreeSet<String>,
}

/// The crates of this workspace.
#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// All of them.
    pub packages: Vec<Package>,
}

/// Which of our crates may depend on which, as in the picture in `ARCHITECTURE.md`. `rig` may only
/// be used in tests.
const ALLOWED_DEPENDENCIES: &[(&str, &[&str])] = &[
    ("gjallarhorn-metrics", &[]),
    ("gjallarhorn-text", &[]),
    ("gjallarhorn-engine", &["gjallarhorn-text"]),
    ("gjallarhorn-client", &[]),
    (
        "gjallarhorn-service",
        &["gjallarhorn-metrics", "gjallarhorn-text"],
    ),
    ("gjallarhorn-host", &["gjallarhorn-service"]),
    ("gjallarhorn-release", &["gjallarhorn-service"]),
    ("gjallarhorn-rules", &["gjallarhorn-text"]),
    ("gjallarhorn-setup", &["gjallarhorn-service"]),
    ("gjallarhorn-zfs", &["gjallarhorn-service"]),
    (
        ROLE,
        &[
            "gjallarhorn-metrics",
            "gjallarhorn-service",
            "gjallarhorn-client",
            "gjallarhorn-host",
            "gjallarhorn-setup",
            "gjallarhorn-text",
            "gjallarhorn-zfs",
        ],
    ),
    (
        "gjallarhorn-exporter",
        &[
            ROLE,
            "gjallarhorn-release",
            "gjallarhorn-setup",
            "gjallarhorn-service",
            "gjallarhorn-metrics",
            "gjallarhorn-client",
            "gjallarhorn-text",
        ],
    ),
    (
        "gjallarhorn-daemon",
        &[
            "gjallarhorn-engine",
            "gjallarhorn-release",
            "gjallarhorn-rules",
            "gjallarhorn-service",
            "gjallarhorn-setup",
            "gjallarhorn-metrics",
            "gjallarhorn-client",
            "gjallarhorn-text",
        ],
    ),
    (
        "gjallarhorn-pages",
        &[
            "gjallarhorn-daemon",
            "gjallarhorn-engine",
            "gjallarhorn-release",
            "gjallarhorn-rules",
            "gjallarhorn-service",
            "gjallarhorn-client",
            "gjallarhorn-text",
        ],
    ),
    (
        "gjallarhorn-install",
        &[
            "gjallarhorn-daemon",
            "gjallarhorn-engine",
            "gjallarhorn-release",
            "gjallarhorn-rules",
            "gjallarhorn-service",
            "gjallarhorn-setup",
            "gjallarhorn-client",
            "gjallarhorn-text",
        ],
    ),
    (
        "gjallarhorn-router",
        &[
            "gjallarhorn-daemon",
            "gjallarhorn-pages",
            "gjallarhorn-install",
            "gjallarhorn-engine",
            "gjallarhorn-release",
            "gjallarhorn-service",
            "gjallarhorn-client",
        ],
    ),
    (
        "gjallarhorn-xtask",
        &["gjallarhorn-engine", "gjallarhorn-rules"],
    ),
    ("gjallarhorn-rig", &[]),
    ("gjallarhorn-rig-firmware", &[]),
];
/// The prefix of the crates of all roles.
const ROLE: &str = "gjallarhorn-role-";
const RIG: &str = "gjallarhorn-rig";
/// The tests. They may depend on everything.
const SUITE: &str = "gjallarhorn-suite";
/// The fuzz targets. They may depend on everything.
const FUZZ: &str = "gjallarhorn-fuzz";

impl Graph {
    /// The graph of this checkout, from cargo.
    ///
    /// # Errors
    /// When cargo cannot read the manifests.
    pub fn of_checkout() -> Result<Self> {
        let manifest = gjallarhorn_rig::place::checkout().join("Cargo.toml");
        let metadata = MetadataCommand::new()
            .manifest_path(manifest)
            .no_deps()
            .exec()
            .context("ask cargo")?;
        let package = |package: &cargo_metadata::Package| {
            let names = |in_tests: bool| {
                let all = package.dependencies.iter();
                all.filter(|one| (one.kind == DependencyKind::Development) == in_tests)
                    .map(|one| one.name.clone())
                    .collect()
            };
            Package {
                name: package.name.to_string(),
                uses: names(false),
                tests_use: names(true),
            }
        };
        Ok(Self {
            packages: metadata.packages.iter().map(package).collect(),
        })
    }

    /// Dependencies that are not allowed, and crates of ours that are not in the list.
    #[must_use]
    pub fn forbidden_dependencies(&self) -> Vec<String> {
        let ours: BTreeSet<&str> = self.packages.iter().map(|one| one.name.as_str()).collect();
        let mut findings = Vec::new();
        for package in self
            .packages
            .iter()
            .filter(|one| ![SUITE, FUZZ].contains(&one.name.as_str()))
        {
            let name = &package.name;
            let Some((_, allowed)) = ALLOWED_DEPENDENCIES
                .iter()
                .find(|(from, _)| matches(from, name))
            else {
                findings.push(format!("{name} is not in the list of allowed dependencies"));
                continue;
            };
            let forbidden = |to: &&String| {
                ours.contains(to.as_str()) && !allowed.iter().any(|one| matches(one, to))
            };
            findings.extend(
                package
                    .uses
                    .iter()
                    .filter(forbidden)
                    .map(|to| format!("{name} must not use {to}")),
            );
            let in_tests = package
                .tests_use
                .iter()
                .filter(forbidden)
                .filter(|to| *to != RIG);
            findings.extend(in_tests.map(|to| format!("the tests of {name} must not use {to}")));
        }
        findings
    }
}

/// Whether an entry of [`ALLOWED_DEPENDENCIES`] is for this crate: by its name, or by the prefix of
/// all roles.
fn matches(entry: &str, name: &str) -> bool {
    entry == name || (entry == ROLE && name.starts_with(ROLE))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ours(name: &str, uses: &[&str], tests_use: &[&str]) -> Package {
        let set = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        Package {
            name: name.into(),
            uses: set(uses),
            tests_use: set(tests_use),
        }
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
        assert_eq!(
            graph(packages).forbidden_dependencies(),
            ["gjallarhorn-engine must not use gjallarhorn-metrics"]
        );
    }

    #[test]
    fn only_tests_may_use_the_rig() {
        let rig = ours(RIG, &[], &[]);
        assert!(
            graph(vec![rig.clone(), ours("gjallarhorn-client", &[], &[RIG])])
                .forbidden_dependencies()
                .is_empty()
        );
        assert_eq!(
            graph(vec![rig, ours("gjallarhorn-client", &[RIG], &[])])
                .forbidden_dependencies()
                .len(),
            1
        );
    }

    #[test]
    fn a_crate_that_is_not_in_the_list_is_found() {
        assert_eq!(
            graph(vec![ours("gjallarhorn-extra", &[], &[])])
                .forbidden_dependencies()
                .len(),
            1
        );
    }
}
