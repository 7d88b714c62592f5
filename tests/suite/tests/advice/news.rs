//! An upgrade of the packages names the jobs of earlier manuals that can lose data.

use gjallarhorn_rig::debian::TIMEOUT;
use gjallarhorn_rig::place::{program, temporary};
use gjallarhorn_rig::process::Program;

use super::*;

/// The pages whose commands the tests of the jobs run.
const PAGES: [&str; 5] = [
    "docs/backup/files.md",
    "docs/backup/runs.md",
    "docs/backup/start.md",
    "docs/backup/zfs.md",
    "deploy/cluster/README.md",
];

#[test]
fn each_command_of_the_news_is_one_of_the_manual() -> Result<()> {
    let mut manual = String::new();
    for page in PAGES {
        manual += &tree::read(&checkout().join(page))?;
    }

    let news = tree::read(&checkout().join("deploy/debian/NEWS"))?;
    let news = Regex::new(r"\\\n +")?.replace_all(&news, "");
    let commands = Vec::from_iter(news.lines().filter_map(|line| line.strip_prefix("    ")));
    assert_eq!(commands.len(), 7);
    for command in commands {
        ensure!(manual.contains(command), "no page has `{command}`");
    }
    Ok(())
}

/// apt-listchanges looks for this file, and shows the entries since the installed version.
#[test]
#[ignore = "needs dpkg-dev"]
fn both_packages_have_news_for_an_upgrade_from_0_7_0() -> Result<()> {
    let (exporter, folder) = (program("gjallarhorn-exporter")?, temporary()?);
    let script = r#"
        "$CHECKOUT/tests/rig/debian/packages.sh" "${EXPORTER%/*}" . >/dev/null
        for package in gjallarhorn-exporter gjallarhorn-router; do
          dpkg-deb --fsys-tarfile "$package"_*.deb | tar -xO "./usr/share/doc/$package/NEWS.Debian.gz" | zcat >news
          dpkg-parsechangelog --file news --all 2>&1
        done"#;
    let said = Program::new("the news", "bash")
        .args(["-eo", "pipefail", "-c", script])
        .env("CHECKOUT", checkout())
        .env("EXPORTER", exporter)
        .within(folder.path())
        .run(TIMEOUT)?;

    ensure!(
        !said.contains("warning") && !said.contains("@PACKAGE@"),
        "{said}"
    );
    for words in ["Version: 0.8.0", "--no-rollback", "rsync --delete"] {
        assert_eq!(said.matches(words).count(), 2, "{words}: {said}");
    }
    Ok(())
}
