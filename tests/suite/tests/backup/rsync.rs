//! The manual's line for cron compares a copy with rsync.

use super::*;

/// Runs the line of the manual with folders of the test, and returns what the exporter says then.
fn verify(folder: &Path) -> Result<String> {
    let manual = fs::read_to_string(checkout().join("docs/backup/read-back.md"))?;
    let line = manual.lines().find(|line| line.contains("/rsync-verify "));
    let (_, command) = line
        .and_then(|line| line.split_once("root  "))
        .context("the line")?;
    let script = checkout().join("deploy/cluster/parts/offsite/rsync-verify");
    let command = command
        .replace(" run ", " run --state-dir state ")
        .replace(
            "/usr/share/gjallarhorn-exporter/rsync-verify",
            &script.display().to_string(),
        )
        .replace("/var/lib/", "")
        .replace("/srv/photos/", "original/")
        .replace("nas:photos/", "copy/");
    shell(
        folder,
        &format!(
            "{command} || true\ngjallarhorn-exporter once --role backup --config exporter.yaml --state-dir state"
        ),
    )
}

fn shell(folder: &Path, commands: &str) -> Result<String> {
    let exporter = program("gjallarhorn-exporter")?;
    let programs = exporter.parent().context("its folder")?.display();
    let commands = format!("PATH={programs}:$PATH\nexec 2>&1\n{commands}");
    let shell = Program::new("bash", "bash").args(["-ec", &commands]);
    shell.within(folder).run(DEFAULT_TIMEOUT)
}

fn has_failed(said: &str) -> bool {
    said.contains("backup_verify_failed_timestamp_seconds{")
}

#[test]
#[ignore = "needs rsync"]
fn a_corrupt_file_fails_until_it_is_repaired_and_a_changed_one_does_not() -> Result<()> {
    let temporary = temporary()?;
    let folder = temporary.path();
    shell(
        folder,
        r#"echo 'backup: {coverage: {datasets: false}, targets: {photos: {runs: {}}}}' >exporter.yaml
           mkdir -p original/2026 copy state
           for file in {1..40} ' a "b"' $'c\nd' -e; do echo "photo $file" >"original/2026/$file"; done
           touch -d 2026-01-01 original/2026/*"#,
    )?;
    assert!(has_failed(&verify(folder)?), "nothing was compared");
    shell(
        folder,
        "rsync -a original/ copy/ && echo 'photo X' >original/2026/1 && echo new >original/new && rm original/2026/2",
    )?;
    let mut compared = 0;
    for _ in 0..30 {
        let said = verify(folder)?;
        assert!(!has_failed(&said), "{said}");
        let count = said
            .lines()
            .find_map(|line| line.split_once("their copies: "));
        compared += count.context("a count")?.1.parse::<u32>()?;
    }
    assert!(compared >= 41, "{compared}");

    for content in ["photo X", "cut"] {
        shell(
            folder,
            &format!("echo '{content}' >copy/2026/7 && touch -r original/2026/7 copy/2026/7"),
        )?;
        let mut said = String::new();
        for _ in 0..30 {
            said = verify(folder)?;
            if has_failed(&said) {
                break;
            }
        }
        assert!(has_failed(&said) && said.contains("\n2026/7\n"), "{said}");
        assert!(has_failed(&verify(folder)?));
        shell(folder, "cp -a original/2026/7 copy/2026/")?;
        assert!(!has_failed(&verify(folder)?));
    }
    Ok(())
}
