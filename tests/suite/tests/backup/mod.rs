//! A backup job stops: the phone says so when the next backup is due, and turns green when the job
//! has run again. Files are restored with the commands of `docs/restore.md`.

#![expect(
    clippy::disallowed_methods,
    reason = "files are made for a backup, and a page is read for its commands"
)]

mod cluster;
mod drill;
mod eight_jobs;
mod jobs;
mod kopia;
pub(crate) mod kubernetes;
mod minio;
mod repair;
mod rsync;
mod velero;

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result};
use gjallarhorn_rig::chain::{Exporter, Pace, Page, World};
use gjallarhorn_rig::place::{cache, checkout, free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::rclone::Rclone;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::contract::line;
use gjallarhorn_suite::runbook;
use tempfile::TempDir;

/// Its package may have to be unpacked first.
const RESTIC: Duration = Duration::from_secs(300);

/// A folder of photos with its restic repository.
pub(crate) struct Photos {
    folder: TempDir,
}

impl Photos {
    pub(crate) fn new() -> Result<Self> {
        let photos = Self {
            folder: temporary()?,
        };
        fs::create_dir(photos.path("photos"))?;
        fs::write(photos.path("photos/cat.jpg"), "a cat")?;
        fs::write(photos.path("password"), "right\n")?;
        fs::set_permissions(photos.path("password"), Permissions::from_mode(0o600))?;
        photos.restic(&["init"])?;
        Ok(photos)
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub(crate) fn backup(&self) -> Result<()> {
        let photos = self.path("photos").display().to_string();
        self.restic(&["backup", "--host", "odin", &photos])
            .map(drop)
    }

    /// Starts an exporter that expects a backup every minute. The folder with the photos is a
    /// target too.
    pub(crate) fn exporter(&self) -> Result<Exporter> {
        let config = format!(
            "backup:
  interval: 10s
  targets:
    photos: {{restic: {{repository: {}, password-file: {}}}, every: 60s, grace: 0s}}
    originals: {{files: {{newest-in: {}}}, asset: photos, offsite: true}}
",
            self.path("repository").display(),
            self.path("password").display(),
            self.path("photos").display()
        );
        Exporter::configured(Path::new("/"), &config)
    }

    fn restic(&self, arguments: &[&str]) -> Result<String> {
        let program =
            Program::new("restic", checkout().join("tests/rig/restic/restic.sh")).arg("trixie");
        self.with_password(
            program
                .arg("--repo")
                .arg(self.path("repository"))
                .args(arguments),
        )
        .run(RESTIC)
    }

    fn with_password(&self, program: Program) -> Program {
        program
            .env("RESTIC_PASSWORD_FILE", self.path("password"))
            .env("RESTIC_CACHE_DIR", self.path("cache"))
    }

    /// Restores the cat as the manual says, and compares it.
    fn restore(&self) -> Result<()> {
        let cat = self.path("photos/cat.jpg").display().to_string();
        let steps = restic_steps("REPOSITORY", &cat, "~/restored")?;
        self.run(&format!("{steps}\ncmp {cat} ~/restored{cat}"))
    }

    /// Runs documented commands as they stand there, with this repository.
    fn run(&self, commands: &str) -> Result<()> {
        let script = commands.replace("REPOSITORY", &self.path("repository").display().to_string());
        let path = format!(
            "{}:{}",
            cache().join("restic-trixie").display(),
            std::env::var("PATH")?
        );
        let shell = Program::new("shell", "bash")
            .args(["-euxc", &script])
            .env("PATH", path)
            .env("HOME", self.folder.path());
        self.with_password(shell).run(RESTIC).map(drop)
    }
}

const RESTORE: &str = "docs/restore.md";

/// The commands in a section of a page.
fn documented(page: &str, section: &str) -> Result<String> {
    let page = fs::read_to_string(checkout().join(page))?;
    Ok(runbook::section(&page, section)
        .with_context(|| format!("no commands in {section}"))?
        .join("\n"))
}

/// The manual's steps for a file of odin. The reader takes the first snapshot that `find` names.
fn restic_steps(repository: &str, file: &str, target: &str) -> Result<String> {
    let page = fs::read_to_string(checkout().join(RESTORE))?;
    let blocks = runbook::blocks(&page, "## Restore from a backup of restic");
    let (find, restore) = blocks.split_first().context("no commands for restic")?;
    let steps = format!(
        "found=$({find})
         id=$(echo \"$found\" | awk '/^Found matching entries/ {{ print $6; exit }}')
         {}",
        restore.concat()
    );
    let (_, name) = file.rsplit_once('/').context("no path")?;
    Ok(steps
        .replace("/tmp/restored", target)
        .replace("/path/to/FILE", file)
        .replace(" FILE", &format!(" {name}"))
        .replace(" HOST ", " odin ")
        .replace(" ID ", " $id ")
        .replace("REPOSITORY", repository))
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn a_backup_that_stops_is_reported_and_a_file_can_be_restored() -> Result<()> {
    let photos = Photos::new()?;
    photos.backup()?;
    let exporter = photos.exporter()?;
    let world = World::behind(
        &[(exporter.port, "odin".to_owned())],
        Pace::Hasty("backup.yaml"),
    )?;

    let overdue = world.phone("the missing backup", |message| {
        message.content().contains("no good backup")
    })?;
    let expected = "🔴 photos: no good backup of odin:";
    assert!(
        overdue.content().starts_with(expected),
        "{}",
        overdue.content()
    );
    assert!(overdue.rang());

    photos.backup()?;
    world.phone("the good end", |message| {
        message.id == overdue.id && message.content().starts_with('✅')
    })?;
    for message in world.discord.messages() {
        let first = message.first_content().lines().next().unwrap_or_default();
        assert_eq!(line::check_line("backup", first), [""; 0]);
    }

    photos.restore()
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn a_store_that_is_away_is_reported_until_it_is_back() -> Result<()> {
    let photos = Photos::new()?;
    photos.backup()?;
    let address = format!("127.0.0.1:{}", free_port()?);
    let serve = || Rclone::serve("restic", &photos.path("repository"), &["--addr", &address]);
    let server = serve()?;
    let password = photos.path("password");
    let exporter = Exporter::configured(
        Path::new("/"),
        &format!(
            "backup:
  interval: 10s
  targets:
    photos: {{restic: {{repository: 'rest:http://{address}/', password-file: {}}}, every: 1d}}
",
            password.display()
        ),
    )?;
    let world = World::behind(
        &[(exporter.port, "odin".to_owned())],
        Pace::Hasty("backup.yaml"),
    )?;
    let last = || {
        exporter
            .page()
            .ok()?
            .value("backup_last_success_timestamp_seconds", &[])
    };
    until("the backup", DEFAULT_TIMEOUT, last)?;

    drop(server);
    let away = world.phone("the store that is away", |message| {
        message.content().contains("cannot see its backups")
    })?;
    assert!(
        away.content().starts_with("🟠 photos: ") && away.rang(),
        "{}",
        away.content()
    );
    let _server = serve()?;
    world.phone("its end", |message| {
        message.id == away.id && message.content().starts_with('✅')
    })?;
    assert_eq!(
        world.discord.messages().len(),
        1,
        "{:?}",
        world.discord.messages()
    );
    Ok(())
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn a_damaged_snapshot_is_removed_as_its_runbook_says() -> Result<()> {
    let photos = Photos::new()?;
    photos.backup()?;
    let good: Vec<_> =
        fs::read_dir(photos.path("repository/snapshots"))?.collect::<Result<_, _>>()?;
    photos.backup()?;
    let snapshots =
        fs::read_dir(photos.path("repository/snapshots"))?.collect::<Result<Vec<_>, _>>()?;
    let newest = snapshots
        .iter()
        .find(|file| file.path() != good[0].path())
        .context("there is a new snapshot")?;
    fs::remove_file(newest.path())?;
    fs::write(newest.path(), "damaged")?;
    // Another machine, which restores after this one has died, has no copy of it.
    fs::remove_dir_all(photos.path("cache"))?;

    photos.restore()?;
    assert!(photos.restic(&["check"]).is_err());
    let commands = documented(
        "rules/runbooks/BackupDamaged.md",
        "## Remove a damaged snapshot",
    )?;
    photos.run(&commands.replace("ID", &newest.file_name().to_string_lossy()))?;
    photos.restore()
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn a_repository_without_its_packs_rings_until_it_is_repaired_as_its_runbook_says() -> Result<()> {
    let photos = Photos::new()?;
    photos.backup()?;
    photos.run("rm -r REPOSITORY/data/*/* ~/cache")?;
    let exporter = photos.exporter()?;
    let world = World::behind(
        &[(exporter.port, "odin".to_owned())],
        Pace::Hasty("backup.yaml"),
    )?;
    let damaged = world.phone("the damage", |message| {
        message.content().contains("repository is DAMAGED")
    })?;
    assert!(damaged.rang());

    photos.repair()?;
    world.phone("its end", |message| {
        message.id == damaged.id && message.content().starts_with('⚪')
    })?;
    photos.restore()
}

#[test]
#[ignore = "needs root, restic, rclone, rsync and Prometheus"]
fn files_are_restored_from_a_copy_that_rsync_made() -> Result<()> {
    let folder = temporary()?;
    let path = |name: &str| folder.path().join(name);
    let shell = |script: &str| {
        Program::new("shell", "bash")
            .args(["-euxc", script])
            .within(folder.path())
            .run(DEFAULT_TIMEOUT)
    };
    fs::create_dir(path("photos"))?;
    fs::write(path("photos/cat.jpg"), "a cat")?;
    fs::write(path("photos/dog.jpg"), "a dog")?;
    shell("rsync -a --delete photos/ copy/")?;
    fs::remove_file(path("photos/cat.jpg"))?;
    fs::write(path("photos/dog.jpg"), "a larger dog")?;

    let script = documented(RESTORE, "## rsync and plain copies")?.replace("FILE", "cat.jpg");
    let script = script
        .replace("/mnt/nas/photos", "copy")
        .replace("/srv/photos", "photos")
        .replace("/tmp/", "");
    let output = shell(&script)?;
    assert!(
        output.contains(">f+++++++++ cat.jpg\n") && output.contains("dog.jpg\n"),
        "{output}"
    );
    for (name, text) in [
        ("restored-cat.jpg", "a cat"),
        ("photos/cat.jpg", "a cat"),
        ("photos/dog.jpg", "a larger dog"),
    ] {
        assert_eq!(fs::read_to_string(path(name))?, text, "{name}");
    }
    Ok(())
}
