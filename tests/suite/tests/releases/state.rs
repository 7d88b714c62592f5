//! The exporter remembers what each release stored about roles, pools and backups, and serves all
//! series that the release served.

use super::*;

/// What the release saw: a pool `usb`, then a scrub of the pool `tank`.
const SEEN: [&str; 2] = [
    "common/zfs/fixtures/2.3.9/suspended",
    "common/zfs/fixtures/2.3.9/scrub-finished",
];
/// Machines whose pages are recorded. The first has no pool `usb` and no trace of that scrub, and
/// the second no ZFS. The third has lost a disk, whose labels silences name; it is recorded since
/// 0.2.0.
const MACHINES: [&str; 3] = [
    "common/zfs/fixtures/2.3.9/healed",
    "exporters/node/fixtures/pios-trixie",
    "common/zfs/fixtures/2.3.9/disk-gone",
];

fn exporter(program: &Path, config: &Path, state: &Path) -> Program {
    Program::new("exporter", program)
        .arg("--config")
        .arg(config)
        .arg("--state-dir")
        .arg(state)
}

/// The samples about a machine, without the values that depend on the time of the run.
fn page(exporter: Program, machine: &str) -> Result<Vec<String>> {
    let page = exporter
        .args(["once", "--log.level=error", "--root"])
        .arg(checkout().join(machine))
        .run(DEFAULT_TIMEOUT)?;
    let samples = page
        .lines()
        .filter(|line| !line.starts_with('#') && !line.starts_with("gjallarhorn_build_info"));
    let is_stored = |line: &str| {
        ["gjallarhorn_role_", "zfs_pool_", "backup_last_"]
            .iter()
            .any(|start| line.starts_with(start))
    };
    let stable = samples.map(|line| {
        line.rsplit_once(' ')
            .filter(|_| !is_stored(line))
            .map_or(line, |(series, _)| series)
    });
    Ok(stable.map(str::to_owned).collect())
}

/// What a program serves with the recorded state. Each machine begins with a new copy of it.
fn served(program: &Path, release: &str, config: &Path) -> Result<Vec<String>> {
    let mut all = Vec::new();
    for (number, machine) in MACHINES.iter().enumerate() {
        let state = temporary()?;
        copy(&recording(release, "state"), state.path())?;
        all.extend(
            page(exporter(program, config, state.path()), machine)?
                .iter()
                .map(|line| format!("{number} {line}")),
        );
    }
    Ok(all)
}

/// Records the state folder of a release, and what the release serves with it.
pub(super) fn record(program: &Path, release: &str) -> Result<()> {
    let (config, state) = (
        recording(release, "exporter.yaml"),
        recording(release, "state"),
    );
    fs::create_dir_all(&state)?;
    if release != FIRST {
        exporter(program, &config, &state)
            .args(["run", "--target", "photos", "--", "true"])
            .run(DEFAULT_TIMEOUT)?;
    }
    for machine in SEEN {
        page(exporter(program, &config, &state), machine)?;
    }
    tree::files(&state, ".lock")?
        .iter()
        .try_for_each(|lock| fs::remove_file(state.join(lock)))?;
    Ok(fs::write(
        recording(release, "served.txt"),
        served(program, release, &config)?.join("\n") + "\n",
    )?)
}

#[test]
fn the_exporter_serves_what_each_release_served_with_its_state() -> Result<()> {
    for release in RELEASES {
        let config = recording(release, "exporter.yaml");
        let now = served(&program(EXPORTER)?, release, &config)?;
        let then = tree::read(&recording(release, "served.txt"))?;
        // Not every recording has this file.
        let corrected = tree::read(&recording(release, "corrected.txt")).unwrap_or_default();

        let kept: BTreeSet<_> = now
            .iter()
            .map(String::as_str)
            .chain(corrected.lines())
            .collect();
        let missing: Vec<_> = then.lines().filter(|line| !kept.contains(line)).collect();
        assert!(missing.is_empty(), "{release}: {missing:#?}");
    }
    Ok(())
}

#[test]
fn no_state_file_of_a_release_is_refused() -> Result<()> {
    for release in RELEASES {
        let (state, empty) = (temporary()?, temporary()?);
        copy(&recording(release, "state"), state.path())?;
        let once = exporter(
            &program(EXPORTER)?,
            &recording(release, "exporter.yaml"),
            state.path(),
        );
        let log = once
            .args([
                "once",
                "--role=zfs,backup,quorum",
                "--log.level=warn",
                "--root",
            ])
            .arg(empty.path())
            .run(DEFAULT_TIMEOUT)?;
        assert!(
            !log.contains("cannot read a state file"),
            "{release}: {log}"
        );
    }
    Ok(())
}
