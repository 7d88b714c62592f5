//! The manual as a site, and the list of the long tests with their results.

use std::fs;

use anyhow::{Context, Result};
use gjallarhorn_rig::debian::TIMEOUT;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::tree;

fn script(name: &str) -> Program {
    Program::new(name, checkout().join("scripts").join(name))
}

#[test]
fn the_summary_lists_every_page_and_runbook() -> Result<()> {
    let summary = tree::read(&checkout().join("docs/SUMMARY.md"))?;
    let mut missing = Vec::new();
    for page in tree::files(&checkout(), ".md")? {
        let is_at_the_top = page.iter().count() == 1;
        let link = match page.strip_prefix("docs") {
            Ok(inside) => inside.display().to_string(),
            Err(_) if is_at_the_top || page.starts_with("rules/runbooks") => {
                format!("../{}", page.display())
            }
            Err(_) => continue,
        };
        if link != "SUMMARY.md" && !summary.contains(&format!("]({link})")) {
            missing.push(link);
        }
    }
    assert_eq!(missing, [""; 0], "add these to docs/SUMMARY.md");
    Ok(())
}

#[test]
#[ignore = "needs mdBook and Python"]
fn the_site_is_built_without_a_broken_link() -> Result<()> {
    script("docs.sh").run(TIMEOUT)?;
    let front = tree::read(&checkout().join("target/manual/site/index.html"))?;
    assert!(
        front.contains(r#"<a href="docs/install.html">Install with packages</a>"#),
        "{front}"
    );
    Ok(())
}

#[test]
#[ignore = "needs Python"]
fn a_missing_page_anchor_or_image_fails_the_site() -> Result<()> {
    let site = temporary()?;
    let check = |html: &str| {
        fs::write(site.path().join("a.html"), html)?;
        script("docs.py").arg("check").arg(site.path()).run(TIMEOUT)
    };
    check(r#"<h1 id="top"></h1><a href="a.html#top"></a><a href="https://example.org/b"></a>"#)?;
    for (html, link) in [
        (r#"<a href="b.html"></a>"#, "b.html"),
        (r#"<a href="a.html#top"></a>"#, "a.html#top"),
        (r#"<img src="c.png">"#, "c.png"),
    ] {
        let error = check(html).err().context(html)?;
        let said = format!("{error:#}");
        assert!(said.contains(&format!("a.html: {link}")), "{said}");
    }
    Ok(())
}

/// The names of the steps that `make prove STEPS=pattern` would run.
fn steps(pattern: &str) -> Result<Vec<String>> {
    let prove = script("prove.sh").env("LIST", "1").env("STEPS", pattern);
    let listed = prove.run(TIMEOUT)?;
    let rows = listed.lines().filter_map(|line| line.split_once(" s  "));
    Ok(rows.map(|(_, name)| name.to_owned()).collect())
}

#[test]
fn a_long_test_runs_by_default_only_if_it_protects_a_release() -> Result<()> {
    let default = steps("")?;
    assert!(default.iter().any(|name| name == "packages"), "{default:?}");
    assert!(!default.iter().any(|name| name == "fuzz targets"));
    assert_eq!(steps("fuzz")?, ["fuzz targets"]);
    Ok(())
}

#[test]
fn each_result_of_a_long_test_is_one_that_the_script_writes() -> Result<()> {
    let steps = steps(".")?;
    let page = tree::read(&checkout().join("benches/results/prove.md"))?;
    let (_, rows) = page.split_once("---|\n").context("no table")?;
    for row in rows.lines() {
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        let ["", step, result, _took, _date, _commit, ""] = cells[..] else {
            anyhow::bail!("not five cells: {row}");
        };
        assert!(steps.iter().any(|name| name == step), "no such step: {row}");
        assert!(
            ["passed", "FAILED", "no run recorded"].contains(&result),
            "edited by hand: {row}"
        );
    }
    Ok(())
}
