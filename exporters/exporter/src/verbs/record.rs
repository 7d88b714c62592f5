//! `record`: writes what the roles zfs, pi and node read into an archive that `--root` replays.

use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, bail};
use gjallarhorn_release::VERSION;
use gjallarhorn_service::recording::Recording;
use gjallarhorn_service::whole_file::{self, Access};
use gjallarhorn_service::worker::Worker;
use gjallarhorn_service::{Failure, FailureKind, runtime};
use gjallarhorn_text::shell;

use super::print;
use crate::archive::{self, ROLES, SOURCE};
use crate::assembly;
use crate::cli::Options;
use crate::paths::Paths;
use crate::registry::Settings;

/// How long one role may take. What it has read by then is kept.
const DEADLINE: Duration = Duration::from_secs(60);

pub(super) fn run(options: &Options, paths: &Paths, file: &Path) -> anyhow::Result<ExitCode> {
    if let Some(role) = options
        .roles
        .iter()
        .find(|role| !ROLES.contains(&role.as_str()))
    {
        bail!(
            "the role {role} cannot be recorded, only {}",
            ROLES.join(", ")
        );
    }
    let (settings, recording) = (assembly::settings(options)?, Arc::new(Recording::default()));
    // The locks in the state folder belong to the running service.
    let state = tempfile::tempdir().context("create a temporary directory")?;
    let paths = Paths {
        state: state.path().to_owned(),
        ..paths.clone()
    };
    let mut about = String::new();
    for role in ROLES.into_iter().filter(|role| options.selects(role)) {
        let before = recording.entries().len();
        record(role, &settings, &paths, &recording)?;
        if recording.entries().len() > before {
            about += &format!("  {role}: {}\n", content(role));
        }
    }
    if about.is_empty() {
        bail!("there is nothing to record below {}", paths.root.display());
    }
    let gaps: String = recording
        .gaps()
        .iter()
        .map(|gap| format!("  {gap}\n"))
        .collect();
    if !gaps.is_empty() {
        about += &format!("It lacks what could not be read:\n{gaps}");
    }
    recording.file(
        SOURCE,
        format!("Recorded by gjallarhorn-exporter {VERSION}. It has:\n{about}"),
    );
    write(&recording, file).with_context(|| format!("write {}", file.display()))?;
    let file = file.display();
    let argument = shell::argument(&file);
    print(&format!(
        "{file} has:\n{about}\nTo list it: tar -tzf {argument}\nTo replay it: gjallarhorn-exporter --root {argument} explain\n"
    ))?;
    Ok(ExitCode::SUCCESS)
}

/// What a person gives away with the recording of a role.
fn content(role: &str) -> &'static str {
    match role {
        "zfs" => {
            "the status of each pool, with its comment, the host's name and id, and the names and serial numbers of its disks"
        }
        "pi" => {
            "the model, the sensors and the answers of the firmware, without the board's serial number"
        }
        _ => {
            "the names of the host and of its units, and the settings for swap, without other settings, arguments or the machine-id"
        }
    }
}

/// Records one role on a thread of its own, because a sensor or a disk may hang.
fn record(
    role: &'static str,
    settings: &Settings,
    paths: &Paths,
    recording: &Arc<Recording>,
) -> Result<(), Failure> {
    let (settings, Paths { root, state }, shared) =
        (settings.clone(), paths.clone(), Arc::clone(recording));
    let work = move |_| match role {
        "zfs" => {
            _ = shared.value(gjallarhorn_role_zfs::record(
                &settings.zfs,
                &root,
                &state,
                &shared,
            ))
        }
        "pi" => {
            _ = shared.value(gjallarhorn_role_pi::record(
                &settings.pi,
                &root,
                &state,
                &shared,
            ))
        }
        _ => gjallarhorn_role_node::record(&root, &shared),
    };
    runtime::block_on(async {
        let worker = Worker::start("record", work);
        let worker = worker.map_err(|error| {
            Failure::new(FailureKind::Refused, "start", "a thread").because(error)
        })?;
        let ended = async { worker.finished_within(worker.begin()?, DEADLINE).await };
        if ended.await.is_err() {
            recording.gap(format!(
                "the rest of {role}: a source did not answer within {} s",
                DEADLINE.as_secs()
            ));
        }
        Ok(())
    })
}

/// Never replaces a file: this often runs as root.
fn write(recording: &Recording, path: &Path) -> std::io::Result<()> {
    let archive = archive::pack(recording)?;
    if path.symlink_metadata().is_ok() {
        return Err(nix::errno::Errno::EEXIST.into());
    }
    whole_file::replace(path, archive, Access::Usual)
}
