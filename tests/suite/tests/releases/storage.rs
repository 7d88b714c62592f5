//! The exporter opens what each release stored about SMART, datasets, coverage and dumps. The
//! machine is a recording of real pools, with a smartctl that repeats a recorded answer.

use std::os::unix::fs::PermissionsExt as _;
use std::time::{Duration, UNIX_EPOCH};

use gjallarhorn_rig::wait::unix_now;
use tempfile::TempDir;

use super::*;

const DAY: u64 = 86_400;
const READINGS: &str = "var/lib/gjallarhorn-smart/disks.json";
const DATASETS: &str = "state/zfs-datasets.yaml";
/// The readings of another machine, whose md array is being rebuilt, in a recording.
pub(super) const ARRAY: &str = "storage/array.json";
/// The files of the recording, by their paths below the machine's root.
const FILES: [&str; 4] = [
    READINGS,
    DATASETS,
    "state/coverage.yaml",
    "state/dumps/dumps.yaml",
];
/// The samples that depend on these files. Those about the data of `usb` depend on today's date
/// instead.
const REMEMBERED: [&str; 3] = [
    "smart_",
    r#"backup_data_state{type="dataset",data="tank/"#,
    "backup_part",
];
const SMARTCTL: &str = r#"#!/bin/sh
for last; do :; done
if [ "$last" = --scan ]; then echo '{"json_format_version":[1,0],"smartctl":{"version":[7,4],"exit_status":0},"devices":[]}'; else cat ".$last"; fi
"#;

struct Machine<'a> {
    program: &'a Path,
    root: TempDir,
}

impl<'a> Machine<'a> {
    /// With the pools `tank` and `usb`, and no disk for SMART yet.
    fn new(program: &'a Path, release: &str) -> Result<Self> {
        let machine = Machine {
            program,
            root: temporary()?,
        };
        copy(
            &checkout().join("common/zfs/fixtures/2.3.9/snapshots"),
            machine.root.path(),
        )?;
        fs::copy(
            recording(release, "storage/exporter.yaml"),
            machine.file("exporter.yaml"),
        )?;
        write(&machine.file("bin/smartctl"), SMARTCTL)?;
        fs::set_permissions(
            machine.file("bin/smartctl"),
            fs::Permissions::from_mode(0o755),
        )?;
        Ok(machine)
    }

    fn file(&self, path: &str) -> PathBuf {
        self.root.path().join(path)
    }

    /// Begins a boot in which the datasets of these pools are mounted. The kernel has a file for
    /// each mounted one.
    fn boot(&self, id: &str, mounted: &[&str]) -> Result<()> {
        write(&self.file("proc/sys/kernel/random/boot_id"), id)?;
        for (pool, objset) in ["tank", "usb"]
            .into_iter()
            .flat_map(|pool| (0..1024).map(move |objset| (pool, objset)))
        {
            let file = self.file(&format!("proc/spl/kstat/zfs/{pool}/objset-{objset:#x}"));
            if mounted.contains(&pool) {
                fs::write(file, "")?;
            } else if file.exists() {
                fs::remove_file(file)?;
            }
        }
        Ok(())
    }

    /// Plugs in an NVMe disk with so many media errors.
    fn disk(&self, name: &str, errors: u64) -> Result<()> {
        let recorded = tree::read(&checkout().join("exporters/zfs/fixtures/smart/7.4-nvme.json"))?;
        let mut answer: serde_json::Value =
            serde_json::from_str(&recorded.replace("RIGNVMEGOOD", name))?;
        answer["nvme_smart_health_information_log"]["media_errors"] = errors.into();
        write(&self.file(&format!("sys/class/nvme/{name}/serial")), name)?;
        write(&self.file(&format!("dev/{name}")), &answer.to_string())
    }

    /// Has exactly these SATA disks, as members of LVM.
    fn array(&self, members: &[&str]) -> Result<()> {
        let blocks = self.file("sys/class/block");
        if blocks.exists() {
            fs::remove_dir_all(&blocks)?;
        }
        write(&blocks.join("dm-0/dm/uuid"), "LVM-n1Yc7V")?;
        let answer = tree::read(&checkout().join("exporters/zfs/fixtures/smart/7.4-sata.json"))?;
        for name in members {
            write(&blocks.join(name).join("device/serial"), name)?;
            write(&blocks.join(name).join("holders/dm-0"), "")?;
            write(
                &self.file(&format!("dev/{name}")),
                &answer.replace("RIGSATA0001", name),
            )?;
        }
        Ok(())
    }

    /// Runs, and returns the serial numbers of the disks that are missed.
    fn missed(&self) -> Result<Vec<String>> {
        let page = self.run()?;
        ensure!(page.contains("\nsmart_disks_gone "), "{page}");
        let serials = page.lines().filter_map(|line| {
            let labels = line.strip_prefix("smart_disk_gone_timestamp_seconds{serial=\"")?;
            labels.split('"').next()
        });
        Ok(serials.map(str::to_owned).collect())
    }

    /// Writes a dump for each of these days before today.
    fn dumps(&self, name: &str, days: std::ops::Range<u64>) -> Result<()> {
        for day in days {
            let file = self.file(&format!("dumps/{name}-{}.sql", 50 - day));
            write(&file, &"INSERT INTO photos VALUES (1);\n".repeat(100))?;
            let time = UNIX_EPOCH + Duration::from_secs(unix_now() - day * DAY - 3600);
            fs::File::options()
                .write(true)
                .open(file)?
                .set_modified(time)?;
        }
        Ok(())
    }

    /// Runs the timer of SMART and then the exporter. Returns the page and the log.
    fn run(&self) -> Result<String> {
        let exporter = || {
            let path = format!("{}:/usr/bin:/bin", self.file("bin").display());
            let program = Program::new("exporter", self.program)
                .within(self.root.path())
                .env("PATH", path);
            program.args([
                "--config=exporter.yaml",
                "--state-dir=state",
                "--root=.",
                "--log.level=warn",
            ])
        };
        let log = exporter().arg("read-smart").run(DEFAULT_TIMEOUT)?;
        Ok(log
            + &exporter()
                .args(["once", "--role=zfs,smart,backup"])
                .run(DEFAULT_TIMEOUT)?)
    }
}

/// Records the files after two boots. In the second one the datasets of `usb` are not mounted, one
/// disk has new errors, and one is gone.
pub(super) fn record(program: &Path, release: &str) -> Result<()> {
    let machine = Machine::new(program, release)?;
    machine.boot("first", &["tank", "usb"])?;
    machine.disk("nvme0", 1)?;
    machine.disk("nvme1", 10)?;
    machine.dumps("shop", 0..8)?;
    machine.dumps("wiki", 3..8)?;
    machine.run()?;
    machine.boot("second", &["tank"])?;
    machine.disk("nvme0", 5)?;
    fs::remove_dir_all(machine.file("sys/class/nvme/nvme1"))?;
    machine.run()?;
    for file in FILES {
        write(&recorded(release, file), &tree::read(&machine.file(file))?)?;
    }
    write(
        &recording(release, "storage/served.txt"),
        &text_of(&served(program, release, &FILES)?),
    )
}

/// Records the readings after `sdb` has left its array and `sdc` has joined it.
pub(super) fn record_array(program: &Path, release: &str) -> Result<()> {
    let machine = Machine::new(program, release)?;
    machine.boot("first", &[])?;
    machine.array(&["sda", "sdb"])?;
    machine.run()?;
    // Only a disk that is first seen in a later second than the others has joined them.
    let first = unix_now();
    until("the next second", DEFAULT_TIMEOUT, || {
        if unix_now() > first { Some(()) } else { None }
    })?;
    machine.array(&["sda", "sdc"])?;
    machine.run()?;
    write(
        &recording(release, ARRAY),
        &tree::read(&machine.file(READINGS))?,
    )
}

/// Fails unless a program does not miss `sdb`. Only the recording tells that
/// `sdc` came in its place.
pub(super) fn ensure_replaced(program: &Path, release: &str) -> Result<()> {
    let machine = Machine::new(program, release)?;
    let file = recording(release, ARRAY);
    let recorded_at = yaml(&file)?["written"]
        .as_u64()
        .context("the readings have no time")?;
    write(
        &machine.file(READINGS),
        &moved(&tree::read(&file)?, recorded_at),
    )?;
    machine.boot("second", &[])?;
    machine.array(&["sda", "sdc"])?;
    let missed = machine.missed()?;
    ensure!(missed.is_empty(), "{release}: {missed:?} are missed");
    Ok(())
}

fn recorded(release: &str, file: &str) -> PathBuf {
    recording(release, "storage").join(
        file.trim_start_matches("var/lib/")
            .trim_start_matches("state/"),
    )
}

/// The recording gets older every day. This moves each time of the week before it was made, in
/// seconds or days since 1970.
fn moved(text: &str, recorded_at: u64) -> String {
    let now = unix_now();
    let number = |digits: &str| match digits.parse::<u64>() {
        Ok(second) if (recorded_at - 7 * DAY - 7200..recorded_at + 60).contains(&second) => {
            (second + now - recorded_at).to_string()
        }
        Ok(day) if day == recorded_at / DAY => (now / DAY).to_string(),
        _ => digits.to_owned(),
    };
    let piece = |piece: &str| {
        let digits = piece.trim_end_matches(|letter: char| !letter.is_ascii_digit());
        number(digits) + &piece[digits.len()..]
    };
    text.split_inclusive(|letter: char| !letter.is_ascii_digit())
        .map(piece)
        .collect()
}

/// What a program knows in a third boot, with these files of the recording. Both disks are there
/// with more errors, nothing is mounted, the dumps of the wiki are gone, and no target covers a
/// dataset any more.
fn served(program: &Path, release: &str, files: &[&str]) -> Result<Lines> {
    let machine = Machine::new(program, release)?;
    let recorded_at = yaml(&recorded(release, READINGS))?["written"]
        .as_u64()
        .context("the readings have no time")?;
    for file in files {
        write(
            &machine.file(file),
            &moved(&tree::read(&recorded(release, file))?, recorded_at),
        )?;
    }
    machine.boot("third", &[])?;
    machine.disk("nvme0", 7)?;
    machine.disk("nvme1", 30)?;
    machine.dumps("shop", 0..8)?;
    let config = machine.file("exporter.yaml");
    fs::write(
        &config,
        tree::read(&config)?.replace("covers:", "# covers:"),
    )?;
    let page = machine.run()?;
    ensure!(!page.contains("starting without"), "{page}");
    let samples = page
        .lines()
        .filter(|line| REMEMBERED.iter().any(|start| line.starts_with(start)));
    let stable = samples.map(|line| {
        line.rsplit_once(' ')
            .filter(|_| line.contains("_seconds"))
            .map_or(line, |(series, _)| series)
    });
    // A recording cannot show that a dataset is unmounted, so no sample does. The file is written
    // again with what is remembered.
    let datasets = tree::read(&machine.file(DATASETS))?;
    ensure!(
        datasets.contains("third"),
        "the datasets were not stored: {datasets}"
    );
    let guids = datasets
        .split(|letter: char| !letter.is_ascii_digit())
        .filter(|digits| digits.len() > 10);
    Ok(stable
        .map(str::to_owned)
        .chain(guids.map(|guid| format!("remembered dataset {guid}")))
        .collect())
}

#[test]
fn disks_datasets_copies_and_dumps_are_remembered() -> Result<()> {
    for release in fully_recorded() {
        ensure_kept(
            release,
            "storage/served.txt",
            &served(&program(EXPORTER)?, release, &FILES)?,
        )?;
    }
    Ok(())
}

#[test]
fn a_disk_that_has_joined_an_array_replaces_the_missed_one() -> Result<()> {
    since_0_5().try_for_each(|release| ensure_replaced(&program(EXPORTER)?, release))
}

#[test]
fn the_loss_of_any_file_is_noticed() -> Result<()> {
    for (release, lost) in fully_recorded().flat_map(|release| FILES.map(|file| (release, file))) {
        let others: Vec<_> = FILES.into_iter().filter(|file| *file != lost).collect();
        let now = served(&program(EXPORTER)?, release, &others)?;
        assert!(
            ensure_kept(release, "storage/served.txt", &now).is_err(),
            "nothing depends on {lost} of {release}"
        );
    }
    Ok(())
}

#[test]
fn a_snapshot_that_a_release_has_read_back_is_not_read_again() -> Result<()> {
    // Reading back came with 0.3.0.
    for release in fully_recorded().skip(1) {
        let root = temporary()?;
        copy(&recording(release, "read-back"), root.path())?;
        let file = root.path().join("state/read-back/music.yaml");
        let stored = yaml(&file)?["state"].take();
        let read_at = stored["sampled"]["odin:/srv/music"]
            .as_u64()
            .context("no sample")?;
        write(&file, &moved(&tree::read(&file)?, read_at))?;
        let once = Program::new("exporter", program(EXPORTER)?)
            .within(root.path())
            .env("PASSWORD", "fixture");
        let once = once.args([
            "once",
            "--role=backup",
            "--config=exporter.yaml",
            "--state-dir=state",
            "--root=.",
        ]);
        let page = once.run(DEFAULT_TIMEOUT)?;
        assert!(
            page.contains(r#"backup_damaged{target="music"} 0"#),
            "{release}: {page}"
        );
        // Each read-back draws a new seed.
        assert_eq!(yaml(&file)?["state"]["seed"], stored["seed"], "{release}");
    }
    Ok(())
}
