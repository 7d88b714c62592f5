//! What restic leaves out with a pattern, beside what the role says that it leaves out.

use gjallarhorn_role_backup::for_tests::Excludes;

use super::*;

const FOLDERS: [&str; 7] = [
    "",
    "/media",
    "/media/photos",
    "/media/photos/2026",
    "/media/a b",
    "/.cache",
    "/db[1]/x",
];

/// `ROOT` is the folder that is backed up.
const PATTERNS: [&[&str]; 24] = [
    &["photos"],
    &["photos/"],
    &["./photos"],
    &["/photos"],
    &["Photos"],
    &["media/photos"],
    &["ROOT/media//photos/"],
    &["ROOT/media/*"],
    &["ROOT/*/photos"],
    &["ROOT/**/2026"],
    &["**/media/**/2026"],
    &["ROOT/media/**"],
    &["ROOT/me**os"],
    &["ph[^a-n]t?s"],
    &["[!p]hotos"],
    &["db[1]"],
    &["db\\[1\\]", "a b"],
    &[".*"],
    &["*.jpg"],
    &["ROOT/*", "!ROOT/media"],
    &["ROOT/media", "!ROOT/media/photos"],
    &["ROOT/media/*", "!photos", "2026"],
    &["!photos", "photos"],
    &["ROOT/media/*", "!ROOT/media/*/2026"],
];

#[test]
#[ignore = "needs restic"]
fn a_folder_is_left_out_if_restic_stores_no_file_of_it() {
    let repository = Repository::new("2");
    // The name of a temporary folder begins with a dot, which a pattern would match.
    let top = tempfile::Builder::new().prefix("tree").tempdir().unwrap();
    let root = top.path().display().to_string();
    for folder in FOLDERS {
        fs::create_dir_all(format!("{root}{folder}")).unwrap();
        fs::write(format!("{root}{folder}/file"), "1").unwrap();
    }
    let mut told = 0;
    for (patterns, suite) in PATTERNS.iter().zip([NEW, OLD].iter().cycle()) {
        let patterns: Vec<String> = patterns
            .iter()
            .map(|pattern| pattern.replace("ROOT", &root))
            .collect();
        let mut backup = Command::new(checkout().join("tests/rig/restic/restic.sh"));
        backup.args([
            suite,
            "--no-cache",
            "--repo",
            "r",
            "backup",
            "--dry-run",
            "-vv",
            &root,
        ]);
        backup.args(
            patterns
                .iter()
                .map(|pattern| format!("--exclude={pattern}")),
        );
        let output = backup
            .current_dir(repository.0.path())
            .env("RESTIC_PASSWORD", PASSWORD)
            .output()
            .unwrap();
        assert!(
            output.status.success(),
            "{}",
            String::from_utf8_lossy(&output.stderr)
        );
        let log = String::from_utf8(output.stdout).unwrap();
        let excludes = Excludes {
            patterns,
            ..Excludes::default()
        };
        for path in FOLDERS.map(|folder| format!("{root}{folder}")) {
            let is_stored = log
                .lines()
                .any(|line| line.contains(&format!("{path}/")) && line.contains("/file,"));
            if let Some(is_left_out) = excludes.leave_out(&root, &path) {
                assert_eq!(is_left_out, !is_stored, "{path} with {excludes:?}\n{log}");
                told += 1;
            }
        }
    }
    assert!(told + 5 >= PATTERNS.len() * FOLDERS.len(), "{told}");
}
