//! Each rsync job that we ship or print runs through more nights than its versions are kept.

use std::collections::{BTreeMap, BTreeSet};

use super::*;

const START: &str = "docs/backup/start.md";
/// For so many days the manual's command for pruning keeps a version that was replaced.
const KEPT: u32 = 90;

const EDIT: &str = "echo $RUN >>tank/photos/digikam.db";
const STRAY: &str = "echo stray $RUN >tank/photos/digikam.db";
/// The day of each run, what has happened before it, and whether the job can succeed.
const RUNS: [(u32, &str, bool); 19] = [
    (0, EDIT, true),
    (1, EDIT, true),
    (2, EDIT, true),
    (2, EDIT, true),
    (3, NO_PHOTOS[1], false),
    (4, STRAY, false),
    (5, STRAY, false),
    (6, PHOTOS_BACK, true),
    (7, "truncate -s 0 tank/photos/*/*.jpg", true),
    (8, "touch tank/photos/*/*.jpg", true),
    (9, "cd tank/photos && echo lion >2025/cat.jpg", true),
    (
        10,
        "cd tank/photos/2025 && rm cat.jpg && mkdir cat.jpg",
        true,
    ),
    (11, "rm -r tank/photos/2026", true),
    (12, "mv nas nas-away", false),
    (13, EDIT, false),
    (40, "mv nas-away nas", true),
    (92, EDIT, true),
    (97, EDIT, true),
    (131, EDIT, true),
];
/// Photos from long ago, and what the job of 0.7.0 has kept in a folder whose name is a date.
const PAST: &str = "
    find tank/photos -exec touch -d 2019-07-14 {} +
    mkdir -p nas/photos-replaced/2019-07-14 && echo wedding >nas/photos-replaced/2019-07-14/bride.jpg";

/// The versions in a folder of the NAS, each as its checksum and the name of its file.
fn versions(house: &House, folder: &str) -> Result<BTreeSet<String>> {
    let lines = house.shell(&format!(
        "cd nas 2>/dev/null || cd nas-away; find {folder} -type f -exec sha256sum {{}} + | sed 's| .*/| |'"
    ))?;
    Ok(lines.lines().map(str::to_owned).collect())
}

/// Runs the command that a text gives for marking the photos.
fn mark(house: &House, text: &str) -> Result<()> {
    let (_, rest) = text.split_once("sudo touch ").context("no marking")?;
    let path = rest.split(['\n', '`']).next().context("no path")?;
    let path = path.replace("/srv/", "/tank/");
    house.shell(&format!("touch .{path}")).map(drop)
}

/// Plays all runs. `text` has the command that marks the source.
fn keeps_each_version(text: &str, job: impl Fn(&House) -> Result<Ended>) -> Result<()> {
    let house = House::new()?;
    let prune = block(START, "90 days ago")?;
    house.shell(&format!("rm tank/photos/.mounted{PAST}"))?;
    assert_ne!(job(&house)?.code, Some(0), "the source has no marker yet");
    mark(&house, text)?;

    let for_ever = versions(&house, ".")?;
    let mut current = BTreeSet::new();
    let mut replaced = BTreeMap::new();
    for (run, (day, event, succeeds)) in RUNS.into_iter().enumerate() {
        house.shell(&format!(
            "date -uIseconds -d '2030-01-01 UTC + {day} days {run} minutes' >now; RUN={run}; {event}"
        ))?;
        let ended = job(&house)?;
        assert_eq!(ended.code == Some(0), succeeds, "day {day}: {ended:?}");
        if succeeds {
            let copied = versions(&house, "photos")?;
            assert!(copied.is_superset(&versions(&house, "../tank/photos")?));
            replaced.extend(current.difference(&copied).cloned().map(|old| (old, day)));
            current = copied;
        }

        // The owner also prunes while the job fails.
        house.host(&prune, "")?;
        replaced.retain(|_, since| day - *since <= KEPT);
        let mut expected = &for_ever | &current;
        expected.extend(replaced.keys().cloned());
        assert_eq!(versions(&house, ".")?, expected, "day {day}");
    }
    Ok(())
}

fn read(file: &str) -> Result<String> {
    Ok(fs::read_to_string(checkout().join(file))?)
}

#[test]
#[ignore = "needs root and rsync"]
fn of_the_line_for_cron() -> Result<()> {
    let job = cron(START, "rsync -a")?;
    keeps_each_version(&read(START)?, |house| house.host(&job, ""))
}

#[test]
#[ignore = "needs root and rsync"]
fn of_the_job_with_pings() -> Result<()> {
    let job = job_with_pings()?;
    keeps_each_version(&read("docs/backup/runs.md")?, |house| house.host(&job, ""))
}

#[test]
#[ignore = "needs root and rsync"]
fn of_the_job_of_the_cluster() -> Result<()> {
    let readme = read("deploy/cluster/README.md")?;
    keeps_each_version(&readme, |house| house.job("rsync", ""))
}

#[test]
#[ignore = "needs root and rsync"]
fn of_the_example_in_the_help() -> Result<()> {
    let exporter = Program::new("help", program("gjallarhorn-exporter")?);
    let help = exporter.args(["run", "--help"]).run(DEFAULT_TIMEOUT)?;
    let job = help.lines().find(|line| line.contains("rsync -a"));
    let job = job.context("no example has rsync")?;
    keeps_each_version(&help, |house| house.host(job, ""))
}

/// The owner's job deletes on purpose, so it keeps no versions.
#[test]
#[ignore = "needs root and rsync"]
fn the_line_for_an_owners_job_fails_and_deletes_nothing_without_its_source() -> Result<()> {
    const RSYNC: &str = "rsync -a --delete /srv/photos/ nas:photos/";
    let house = House::new()?;
    house.shell(&format!(
        "rm tank/photos/.mounted && mkdir -p owner/{{etc,srv/photos}}
         echo '30 2 * * * root {RSYNC}' >owner/etc/crontab
         echo 'backup: {{targets: {{photos: {{runs: {{}}, every: 24h}}}}}}' >exporter.yaml"
    ))?;
    let exporter = "gjallarhorn-exporter --config /test/exporter.yaml --role backup";
    let check = house.host(&format!("{exporter} --root /test/owner check"), "")?;
    let said = check.with(1);
    let (before, line) = said.split_once("30 2 * * * root ").context(said.clone())?;
    let line = line.lines().next().context("no line")?;
    assert!(line.ends_with(RSYNC), "{said}");
    mark(&house, before)?;

    house.shell(&format!("RUN=0; {EDIT}"))?;
    house.host(line, "")?.with(0);
    let photos = house.files("tank/photos")?;
    house.shell(NO_PHOTOS[1])?;
    for (run, event) in ["true", STRAY, STRAY].into_iter().enumerate() {
        house.shell(&format!("RUN={run}; {event}"))?;
        let night = format!("{line} || true; {exporter} once");
        let said = house.host(&night, "")?.with(0);
        let is_failed = |line: &str| line.contains("result=\"failed\"") && line.ends_with(" 1");
        assert!(said.lines().any(is_failed), "{said}");
        assert!(said.contains(".mounted': No such file"), "{said}");
        assert_eq!(house.files("nas/photos")?, photos);
    }

    house.shell(&format!("{PHOTOS_BACK} && rm tank/photos/2025/cat.jpg"))?;
    house.host(line, "")?.with(0);
    assert_eq!(house.files("nas/photos")?, house.files("tank/photos")?);
    Ok(())
}

#[test]
#[ignore = "needs root and rsync"]
fn an_earlier_version_comes_back_and_a_restore_does_not_mark_its_folder() -> Result<()> {
    let house = House::new()?;
    let job = cron(START, "rsync -a")?;
    house.host(&job, "")?.with(0);
    house.shell(": >tank/photos/2025/cat.jpg")?;
    house.host(&job, "")?.with(0);

    house.shell(NO_PHOTOS[0])?;
    let steps = runbook::blocks(&read(RESTORE)?, "## rsync and plain copies").concat();
    let steps = steps
        .replace("/mnt/nas/", "/test/nas/")
        .replace("/tmp/restored-FILE", "/test/restored")
        .replace("FILE", "2025/cat.jpg")
        .replace("RUN", house.shell("ls nas/photos-replaced")?.trim());
    house.host(&steps, "")?.with(0);
    assert_eq!(house.shell("cat restored tank/photos/*/*")?, "cat\ndog\n");
    assert_ne!(house.host(&job, "")?.code, Some(0));
    Ok(())
}
