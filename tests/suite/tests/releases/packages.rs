//! The Debian packages keep every file that those of the last release had, and their manual is
//! whole.

use gjallarhorn_rig::debian::TIMEOUT;
use gjallarhorn_suite::house::links;

use super::*;

/// Packs the programs of one folder with the script of some sources, into `dist`. Returns the
/// packages.
pub(super) fn pack(programs: &Path, sources: &Path, dist: &Path) -> Result<Vec<PathBuf>> {
    std::os::unix::fs::symlink(programs, dist.join("x86_64-unknown-linux-musl"))?;
    let script = Program::new("deb.sh", sources.join("scripts/deb.sh"))
        .arg("amd64")
        .env("GJALLARHORN_DIST", dist);
    // Debug programs are large.
    script
        .env("DPKG_DEB_COMPRESSOR_TYPE", "none")
        .env("DPKG_DEB_COMPRESSOR_LEVEL", "0")
        .run(TIMEOUT)?;
    Ok(tree::files(dist, ".deb")?
        .iter()
        .map(|file| dist.join(file))
        .collect())
}

/// The files of each package, with their modes.
pub(super) fn list(packages: &[PathBuf]) -> Result<Lines> {
    let mut lines = Lines::new();
    for package in packages {
        let ask = |flag: &str| Program::new("dpkg-deb", "dpkg-deb").arg(flag).arg(package);
        let name = ask("--field").arg("Package").run(TIMEOUT)?;
        for line in ask("--contents")
            .run(TIMEOUT)?
            .lines()
            .filter(|line| !line.starts_with('d'))
        {
            let ((mode, _), (_, path)) = line
                .split_once(' ')
                .zip(line.split_once(" ."))
                .context("no path")?;
            lines.insert(format!("{} {path} {mode}", name.trim()));
        }
    }
    Ok(lines)
}

#[test]
#[ignore = "needs dpkg-deb"]
fn no_file_of_the_last_release_is_missing() -> Result<()> {
    let now = list(&pack(&programs()?, &checkout(), temporary()?.path())?)?;
    ensure_kept(LAST_RELEASE, "packages.txt", &now)
}

#[test]
#[ignore = "needs dpkg-deb"]
fn the_packaged_manual_has_no_dead_link() -> Result<()> {
    let (dist, root) = (temporary()?, temporary()?);
    for package in pack(&programs()?, &checkout(), dist.path())? {
        let unpack = Program::new("dpkg-deb", "dpkg-deb").arg("--extract");
        unpack.arg(package).arg(root.path()).run(TIMEOUT)?;
    }
    let manuals = root.path().join("usr/share/doc");
    assert_eq!(links::broken(&manuals)?, [""; 0]);

    let page = tree::read(&manuals.join("gjallarhorn-router/docs/router.md"))?;
    assert!(page.contains("(`schemas/status.schema.json` in the sources)"));
    assert!(page.contains("](holds.md)"));
    Ok(())
}
