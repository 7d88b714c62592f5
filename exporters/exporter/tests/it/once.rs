//! The verb `once`, and the roles that it expects.

use std::fs;

use crate::program::{run, sample};

fn once(root: &str, state: &str, more: &[&str]) -> String {
    let ran = run(&[&["once", "--root", root, "--state-dir", state], more].concat());
    assert_eq!(ran.code, 0, "{}", ran.err);
    ran.out
}

fn role<'a>(page: &'a str, family: &str) -> Option<&'a str> {
    sample(page, family, &[("role", "zfs")])
}

#[test]
fn a_machine_without_zfs_has_no_zfs_metrics() {
    let (root, state) = (
        tempfile::tempdir().expect("a folder"),
        tempfile::tempdir().expect("a folder"),
    );
    let page = once(
        &root.path().display().to_string(),
        &state.path().display().to_string(),
        &[],
    );
    assert_eq!(role(&page, "gjallarhorn_role_expected"), Some("0"));
    assert_eq!(role(&page, "gjallarhorn_role_active"), Some("0"));
    assert!(
        page.lines()
            .all(|line| line.starts_with('#') || line.starts_with("gjallarhorn_")),
        "{page}"
    );
    assert_eq!(
        sample(&page, "gjallarhorn_source_up", &[]),
        None,
        "no source is read"
    );
}

#[test]
fn a_role_on_the_command_line_is_expected_even_if_it_finds_nothing() {
    let (root, state) = (
        tempfile::tempdir().expect("a folder"),
        tempfile::tempdir().expect("a folder"),
    );
    let page = once(
        &root.path().display().to_string(),
        &state.path().display().to_string(),
        &["--role", "zfs"],
    );
    assert_eq!(role(&page, "gjallarhorn_role_expected"), Some("1"));
    assert_eq!(role(&page, "gjallarhorn_role_active"), Some("0"));
}

#[test]
fn the_page_can_replace_a_file() {
    let folder = tempfile::tempdir().expect("a folder");
    let (root, file) = (
        folder.path().display().to_string(),
        folder.path().join("zfs.prom"),
    );
    fs::write(&file, "old\n").expect("written");
    let output = file.display().to_string();
    let ran = run(&[
        "once",
        "--root",
        &root,
        "--state-dir",
        &root,
        "--output",
        &output,
    ]);
    assert_eq!((ran.code, ran.out.as_str()), (0, ""), "{}", ran.err);
    let page = fs::read_to_string(&file).expect("the file");
    assert!(page.starts_with("# HELP ") && sample(&page, "gjallarhorn_build_info", &[]).is_some());
    assert!(
        !folder.path().join("zfs.prom.new").exists(),
        "nothing is left beside it"
    );
}

#[test]
fn a_file_that_cannot_be_written_is_reported() {
    let folder = tempfile::tempdir().expect("a folder");
    let root = folder.path().display().to_string();
    let output = folder.path().join("absent/zfs.prom").display().to_string();
    let ran = run(&[
        "once",
        "--root",
        &root,
        "--state-dir",
        &root,
        "--output",
        &output,
    ]);
    assert_eq!(ran.code, 1);
    assert!(
        ran.err
            .contains(&format!("write {output}: No such file or directory")),
        "{}",
        ran.err
    );
}
