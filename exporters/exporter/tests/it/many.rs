//! Hundreds of targets, and a server that never answers.

use std::fs;
use std::net::TcpListener;
use std::time::{Duration, Instant};

use crate::program::{Service, run};

/// The arguments for the role backup with these targets, of which `{ROOT}/dumps` has a backup.
fn arguments(folder: &tempfile::TempDir, targets: impl Iterator<Item = String>) -> Vec<String> {
    let (root, file) = (
        folder.path().display().to_string(),
        folder.path().join("exporter.yaml"),
    );
    fs::create_dir(folder.path().join("dumps")).expect("a folder");
    fs::write(folder.path().join("dumps/one"), "dump").expect("written");
    let targets: String = targets.map(|target| format!("    {target}\n")).collect();
    fs::write(&file, format!("backup:\n  targets:\n{targets}")).expect("written");
    let file = file.display().to_string();
    [
        "--role",
        "backup",
        "--root",
        &root,
        "--state-dir",
        &root,
        "--config",
        &file,
    ]
    .map(String::from)
    .to_vec()
}

fn dumps(number: usize) -> String {
    format!("z{number:04}: {{files: {{newest-in: /dumps}}}}")
}

#[test]
fn a_hundred_targets_on_a_server_that_never_answers_take_few_threads_and_delay_no_other() {
    let (folder, silent) = (
        tempfile::tempdir().unwrap(),
        TcpListener::bind("127.0.0.1:0").unwrap(),
    );
    let port = silent.local_addr().unwrap().port();
    let hanging = (0..100)
        .map(|n| format!("a{n}: {{restic: {{repository: 'rest:http://localhost:{port}/{n}/'}}}}"));
    let service = Service::start(&arguments(&folder, hanging.chain((0..100).map(dumps))));
    let end = Instant::now() + Duration::from_secs(60);
    loop {
        let page = service.page();
        let states = |source: &str| {
            let start = format!("gjallarhorn_source_state{{role=\"backup\",source=\"{source}\"");
            page.lines().filter(|line| line.starts_with(&start)).count()
        };
        assert!(
            service.started().0 <= 32 && Instant::now() < end,
            "{} threads",
            service.started().0
        );
        if states("files") == 100 {
            assert_eq!(
                states("restic"),
                0,
                "the folders were read before a request to the server was given up"
            );
            break;
        }
    }
}

#[test]
fn check_refuses_more_targets_than_the_limit() {
    let folder = tempfile::tempdir().unwrap();
    let ran = run(&[
        vec!["check".to_owned()],
        arguments(&folder, (0..1001).map(dumps)),
    ]
    .concat());
    assert_eq!(ran.code, 1, "{}", ran.out);
    assert!(
        ran.out.contains("backup: over a limit")
            && ran.out.contains("z1000")
            && !ran.out.contains("is good")
    );
}
