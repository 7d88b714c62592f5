//! The jobs of `deploy/cluster` and of the manual run their own commands, with empty sources and
//! after a kill. restic and rsync are real. `guest::read_back` runs the job `restic` on real ZFS.

use serde::Deserialize as _;
use serde_json::Value;

use super::*;
use crate::home_cluster::{items, text};

mod restore;
mod versions;

const PART: &str = "deploy/cluster/parts/offsite";
const SCRIPTS: &str = "tests/suite/tests/backup/jobs";
/// The exit code of a machine that was killed.
const KILLED: i32 = 137;

/// Photos, and two claims. `mounts` is what `zfs list` says.
const POOL: &str = r"
    mkdir -p nas tank/photos/{2025,2026} tank/kubernetes/{pvc-minio/velero/backups,pvc-unused}
    echo cat >tank/photos/2025/cat.jpg && echo dog >tank/photos/2026/dog.jpg && touch tank/photos/.mounted
    echo monday >tank/kubernetes/pvc-minio/velero/backups/monday
    printf 'on\t%s\t%s\n' yes /tank/photos yes /tank/photos/2025 no /tank/photos-old no legacy >mounts";
/// What a dataset that is locked or not mounted leaves of the photos.
const NO_PHOTOS: [&str; 2] = [
    "mv tank/photos away && mkdir tank/photos",
    "mv tank/photos away && mkdir -p tank/photos/{2025,2026} && date +%s >tank/photos/.canary",
];
/// A dataset that is mounted, but has lost all photos.
const ONLY_MARKER: &str =
    "mv tank/photos away && mkdir tank/photos && cp -a away/.mounted tank/photos";
const PHOTOS_BACK: &str = "rm -r tank/photos && mv away tank/photos";

/// A server with its pool, a NAS and a restic repository, as directories.
struct House {
    folder: TempDir,
    /// The release of Debian whose restic its machines have.
    suite: &'static str,
}

/// How a job has ended.
#[derive(Debug)]
struct Ended {
    code: Option<i32>,
    said: String,
}

impl Ended {
    #[track_caller]
    fn with(self, code: i32) -> String {
        assert_eq!(self.code, Some(code), "{}", self.said);
        self.said
    }
}

impl House {
    fn new() -> Result<Self> {
        let house = Self {
            folder: temporary()?,
            suite: "trixie",
        };
        house.shell(POOL)?;
        Ok(house)
    }

    /// Runs commands in the folder of the test.
    fn shell(&self, commands: &str) -> Result<String> {
        let shell = Program::new("shell", "bash").args(["-ec", commands]);
        shell.within(self.folder.path()).run(DEFAULT_TIMEOUT)
    }

    /// The checksums of all files in a directory.
    fn files(&self, directory: &str) -> Result<String> {
        self.shell(&format!(
            "cd {directory} && find . -type f -exec sha256sum {{}} + | sort"
        ))
    }

    /// Runs a command with `machine.sh`. `kill_at` is explained in `stand-in.sh`.
    fn machine(&self, mounts: &str, command: &[&str], kill_at: &str) -> Result<Ended> {
        let unpack = Program::new("restic", checkout().join("tests/rig/restic/restic.sh"));
        unpack.args([self.suite, "version"]).run(RESTIC)?;
        let restic = cache().join(format!("restic-{}/restic", self.suite));

        let mut running = Program::new("machine", checkout().join(SCRIPTS).join("machine.sh"))
            .arg(mounts)
            .args(command)
            .env("restic", restic)
            .env("exporter", program("gjallarhorn-exporter")?)
            .env("kill_at", kill_at)
            .env("NODE", "odin")
            .env("RESTIC_REPOSITORY", "/test/repository")
            .env("RESTIC_PASSWORD", "right")
            .within(self.folder.path())
            .start()?;
        let code = running.ended(RESTIC)?.code();
        let said = running.log();
        Ok(Ended { code, said })
    }

    /// Runs commands on a host that has the photos in `/srv/photos`.
    fn host(&self, commands: &str, kill_at: &str) -> Result<Ended> {
        let mounts = format!(
            "share tank /srv && share '{}' /usr/share && share '{}' /scripts",
            self.folder.path().join("share").display(),
            checkout().join(SCRIPTS).display()
        );
        self.shell(&format!(
            "install -D -t share/gjallarhorn-exporter '{}/rsync-verify'",
            checkout().join(PART).display()
        ))?;
        self.machine(&mounts, &["sh", "-ec", commands], kill_at)
    }

    /// Runs the command of a CronJob of the part offsite, with its volumes.
    fn job(&self, name: &str, kill_at: &str) -> Result<Ended> {
        let pod = pod(name)?;
        let container = &pod["containers"][0];
        let mut mounts = Vec::new();
        for mount in items(&container["volumeMounts"]) {
            let mut volumes = items(&pod["volumes"]);
            let volume = volumes.find(|volume| volume["name"] == mount["name"]);
            let volume = volume.context("a mount has no volume")?;
            let (host, path) = (&volume["hostPath"], text(&mount["mountPath"]));
            if host["type"] == "DirectoryOrCreate" {
                mounts.push(format!("mkdir -p .{}", text(&host["path"])));
            }
            if volume["configMap"].is_object() {
                let part = checkout().join(PART);
                mounts.push(format!("share '{}' {path}", part.display()));
            } else if host.is_object() && host["path"] != "/" {
                mounts.push(format!("share .{} {path}", text(&host["path"])));
            }
        }

        let words = items(&container["command"]).chain(items(&container["args"]));
        let command = Vec::from_iter(words.map(text));
        self.machine(&mounts.join("\n"), &command, kill_at)
    }

    /// The files of the newest snapshot, after a check of the repository.
    fn newest_snapshot(&self) -> Result<String> {
        let restore = "restic check && restic restore latest --target /test/restored";
        self.host(restore, "")?.with(0);
        let files = self.files("restored/tank")?;
        self.shell("rm -r restored")?;
        Ok(files)
    }
}

/// The pod of a CronJob of the part offsite.
fn pod(name: &str) -> Result<Value> {
    for file in ["restic.yaml", "rsync.yaml"] {
        let file = fs::read_to_string(checkout().join(PART).join(file))?;
        for document in yaml_serde::Deserializer::from_str(&file) {
            let mut job = Value::deserialize(document)?;
            if job["metadata"]["name"] == name {
                return Ok(job["spec"]["jobTemplate"]["spec"]["template"]["spec"].take());
            }
        }
    }
    anyhow::bail!("the part offsite has no CronJob {name}")
}

/// The first block of a page that has these words.
fn block(page: &str, words: &str) -> Result<String> {
    runbook::block_with(&fs::read_to_string(checkout().join(page))?, words)
}

/// The command of the first line for cron that has these words.
fn cron(page: &str, words: &str) -> Result<String> {
    let block = block(page, &format!(" {words}"))?;
    let line = block.lines().find(|line| line.contains(words));
    let parts = line.and_then(|line| line.split_once("root  "));
    let (_, command) = parts.context("no line for cron")?;
    anyhow::ensure!(
        !command.replace("\\%", "").contains('%'),
        "cron ends this command at its %: {command}"
    );
    Ok(command.replace("\\%", "%"))
}

/// The script of the manual that pings. The machine has no network, so it does not try again.
fn job_with_pings() -> Result<String> {
    Ok(block("docs/backup/runs.md", "$url/start")?.replace("--retry 5", ""))
}

#[test]
#[ignore = "needs root and restic"]
fn the_restic_job_stores_and_prunes_nothing_while_one_source_is_empty() -> Result<()> {
    let house = House::new()?;
    house.job("restic", "")?.with(0);
    let before = house.files("repository")?;

    for (harm, words, mend) in [
        (NO_PHOTOS[0], "/tank/photos has no files", PHOTOS_BACK),
        (NO_PHOTOS[1], "/tank/photos has no files", PHOTOS_BACK),
        (
            "mv tank/photos away && mkdir tank/photos && echo stray >tank/photos/digikam.db",
            "/tank/photos has no file .mounted",
            PHOTOS_BACK,
        ),
        (ONLY_MARKER, "/tank/photos has no files", PHOTOS_BACK),
        (
            "mv tank/kubernetes/pvc-minio away",
            "/tank/kubernetes has no files",
            "mv away tank/kubernetes/pvc-minio",
        ),
        (
            "mv tank/photos/2025/cat.jpg away && sed -i.good '/2025/s/yes/no/' mounts",
            "/tank/photos/2025 is locked or not mounted",
            "mv away tank/photos/2025/cat.jpg && mv mounts.good mounts",
        ),
    ] {
        house.shell(harm)?;
        let said = house.job("restic", "")?.with(1);
        assert!(said.contains(words), "{said}");
        assert_eq!(house.files("repository")?, before, "{harm}");
        house.shell(mend)?;
    }

    house.shell("echo bird >tank/photos/2026/bird.jpg")?;
    house.job("restic", "")?.with(0);
    assert_eq!(house.newest_snapshot()?, house.files("tank")?);
    Ok(())
}

#[test]
#[ignore = "needs root and restic"]
fn no_job_makes_the_directory_of_a_pool_that_is_away() -> Result<()> {
    let house = House::new()?;
    house.shell("rm -r tank/photos")?;
    for name in ["restic", "rsync", "rsync-verify"] {
        assert_ne!(house.job(name, "")?.code, Some(0), "{name}");
        assert!(!house.folder.path().join("tank/photos").exists(), "{name}");
    }
    Ok(())
}

#[test]
#[ignore = "needs root, restic and openssl"]
fn the_restic_job_succeeds_in_the_night_after_a_kill() -> Result<()> {
    let house = House::new()?;
    house.job("restic", "")?.with(0);
    for command in ["backup", "forget"] {
        house.shell(&format!("echo new >tank/photos/{command}.jpg"))?;
        house.job("restic", command)?.with(KILLED);

        // A young lock may be that of another machine's job, so it stays.
        let lock = house.files("repository/locks")?;
        house.job("restic", "")?.with(11);
        assert_eq!(house.files("repository/locks")?, lock);

        house.host("/scripts/age-locks.sh", "")?.with(0);
        house.job("restic", "")?.with(0);
        assert_eq!(house.newest_snapshot()?, house.files("tank")?);
    }
    Ok(())
}

/// Runs a job that copies the photos to the NAS, and takes its `kill_at`.
fn keeps_the_copy(house: &House, job: impl Fn(&str) -> Result<Ended>) -> Result<()> {
    job("")?.with(0);
    let photos = house.files("tank/photos")?;
    assert_eq!(house.files("nas/photos")?, photos);

    for harm in NO_PHOTOS {
        house.shell(harm)?;
        let ended = job("")?;
        assert_eq!(house.files("nas/photos")?, photos, "{harm}");
        assert_ne!(ended.code, Some(0), "{}", ended.said);
        assert!(ended.said.contains(".mounted"), "{}", ended.said);
        house.shell(PHOTOS_BACK)?;
    }

    // Only one child dataset is away.
    house.shell("mv tank/photos/2025/cat.jpg away")?;
    job("")?.with(0);
    assert_eq!(house.files("nas/photos")?, photos);
    house.shell("mv away tank/photos/2025/cat.jpg")?;

    // The kill comes while a file is replaced. It leaves a temporary file of rsync.
    house.shell("head -c 1M /dev/urandom >tank/photos/2026/dog.jpg")?;
    job("ssh")?.with(KILLED);
    assert_eq!(house.shell("cat nas/photos/*/*.jpg")?, "cat\ndog\n");
    job("")?.with(0);
    house.shell("diff -r -x '.dog.jpg.*' tank/photos nas/photos")?;

    // A photo has lost its content. The second night must not take the good one either.
    house.shell(": >tank/photos/2025/cat.jpg")?;
    job("")?.with(0);
    job("")?.with(0);
    house.shell("grep -x cat nas/photos-replaced/*/2025/cat.jpg")?;
    Ok(())
}

/// Runs a job that compares the photos with their copy.
fn passes_only_with_photos(house: &House, job: impl Fn() -> Result<Ended>) -> Result<()> {
    let copy = house.files("nas")?;
    for harm in [NO_PHOTOS[0], NO_PHOTOS[1], ONLY_MARKER] {
        house.shell(harm)?;
        let said = job()?.with(1);
        assert!(said.contains("Are both mounted?"), "{said}");
        house.shell(PHOTOS_BACK)?;
    }
    job()?.with(0);
    assert_eq!(house.files("nas")?, copy);
    Ok(())
}

#[test]
#[ignore = "needs root and rsync"]
fn the_rsync_jobs_of_the_cluster_keep_the_copy() -> Result<()> {
    let house = House::new()?;
    keeps_the_copy(&house, |kill_at| house.job("rsync", kill_at))?;
    passes_only_with_photos(&house, || house.job("rsync-verify", ""))?;

    // What a kill leaves while the state is written.
    house.shell("cd var/lib/gjallarhorn-rsync && : >photos && printf 17 >photos.missing")?;
    house.job("rsync-verify", "")?.with(0);
    Ok(())
}

#[test]
#[ignore = "needs root and rsync"]
fn the_lines_for_cron_keep_the_copy() -> Result<()> {
    let house = House::new()?;
    let copy = cron("docs/backup/start.md", "rsync -a")?;
    keeps_the_copy(&house, |kill_at| house.host(&copy, kill_at))?;
    let verify = cron("docs/backup/start.md", "--event verify")?;
    passes_only_with_photos(&house, || house.host(&verify, ""))
}

#[test]
#[ignore = "needs root and rsync"]
fn the_job_with_pings_keeps_the_copy() -> Result<()> {
    let house = House::new()?;
    let job = job_with_pings()?;
    keeps_the_copy(&house, |kill_at| house.host(&job, kill_at))
}

#[test]
#[ignore = "needs root"]
fn no_canary_is_written_into_an_empty_mount_point() -> Result<()> {
    let house = House::new()?;
    let job = cron("docs/backup/files.md", "date +")?;
    house.host(&job, "")?.with(0);
    house.shell("grep -x '[0-9]*' tank/photos/.canary")?;

    // The line of an earlier manual has left a canary there.
    house.shell(&format!("{} && touch tank/photos/.canary", NO_PHOTOS[0]))?;
    house.host(&job, "")?.with(1);
    assert_eq!(house.shell("cat tank/photos/.canary")?, "");
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn a_dump_that_fails_or_is_killed_replaces_no_good_one() -> Result<()> {
    let house = House::new()?;
    let job = block("docs/backup/runs.md", "pg_dump shop")?;
    let dumps = || house.shell("zcat tank/dumps/*.gz");
    house.shell("mkdir tank/dumps && echo monday >database && echo 2030-01-01T02:00Z >now")?;
    house.host(&job, "")?.with(0);

    house.shell("rm database")?;
    house.host(&job, "")?.with(1);
    assert_eq!(dumps()?, "monday\n");

    // A second dump on the same day.
    house.shell("echo tuesday >database && echo 2030-01-01T14:00Z >now")?;
    house.host(&job, "pg_dump")?.with(KILLED);
    assert_eq!(dumps()?, "monday\n");
    house.host(&job, "")?.with(0);
    assert_eq!(dumps()?, "monday\ntuesday\n");
    Ok(())
}
