//! Pure: which jobs the configuration watches, and which must be changed before it does.
//!
//! A job is watched if it reports to a target, or if a target reads what it writes. A name says
//! neither.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use gjallarhorn_text::shell::argument;

use super::Findings;
use super::copies::Copy;
use super::jobs::Job;
use super::parse::data::Destination;
use super::proposal::clean;
use super::proposals;
use crate::config::{Config, Target};
use crate::tools::runs::history::file_name;
use crate::tools::{Method, SourceConfig};

/// What the owner has to do before each target with `runs` hears of its job.
#[derive(Debug, Default)]
pub struct Unreported {
    /// A paragraph for each such target. Empty if there is none.
    pub text: String,
    /// Whether one of the jobs was found, so that it is certain that it does not report.
    pub is_certain: bool,
}

/// Takes the jobs that need no new target out of the proposals. Returns the targets that watch
/// some of them, and what is to do for the others.
pub(super) fn settle(findings: &mut Findings, config: &Config) -> (BTreeSet<String>, Unreported) {
    let mut watched = BTreeSet::new();
    let mut silent = findings.never_reported.clone();
    for job in &mut findings.jobs {
        let reported = reported_to(job, config);
        silent.retain(|name| !reported.contains(name));
        watched.extend(reported.iter().cloned());

        let mut readers = readers_of_markers(job, config);
        job.work.copies.retain(|copy| {
            let reader = config
                .targets
                .iter()
                .find(|(_, target)| reads(target, copy));
            watched.extend(reader.map(|(name, _)| name.clone()));
            reader.is_none()
        });
        if !reported.is_empty() || !readers.is_empty() {
            job.work.copies.clear();
        }
        watched.append(&mut readers);
    }

    let mut unreported = Unreported::default();
    // The schedule tells jobs with one name apart, unless the owner has changed it.
    for needs_schedule in [true, false] {
        for job in &mut findings.jobs {
            let is_meant = |name: &&String| {
                let has_schedule = |target| proposals::has_schedule(job, target);
                is_named_after(name, job)
                    && (!needs_schedule || config.targets.get(*name).is_some_and(has_schedule))
            };
            if let Some(name) = silent.iter().find(is_meant).cloned() {
                write_change(&name, job, &mut unreported.text);
                unreported.is_certain = true;
                silent.remove(&name);
                job.work.copies.clear();
            }
        }
    }

    // A ping may come from anywhere.
    for name in silent.iter().filter(|_| config.pings.is_none()) {
        let _ = writeln!(
            unreported.text,
            "\n{name} has never reported, and no job was found that does. Write before its command, and run it once:\n  \
             gjallarhorn-exporter run --target {} --",
            argument(name)
        );
    }
    (watched, unreported)
}

/// The targets to which a job reports.
fn reported_to(job: &Job, config: &Config) -> BTreeSet<String> {
    let runs = config
        .targets
        .iter()
        .filter(|(_, target)| matches!(target.source, SourceConfig::Runs(_)));
    runs.map(|(name, _)| name.clone())
        .filter(|name| {
            job.work.recorded_as.contains(name) || job.work.pinged.contains(&file_name(name))
        })
        .collect()
}

/// The targets whose marker a job touches.
fn readers_of_markers(job: &Job, config: &Config) -> BTreeSet<String> {
    let all = config.targets.iter();
    all.filter(|(_, target)| job.work.touched.contains(&target.source.location()))
        .map(|(name, _)| name.clone())
        .collect()
}

/// Whether a target reads what a command writes.
fn reads(target: &Target, copy: &Copy) -> bool {
    let location = target.source.location();
    match (&target.source, &copy.destination) {
        (SourceConfig::Files(files), Destination::File(_)) => copy
            .dumps()
            .is_some_and(|(folder, pattern)| files.has_dumps(Path::new(folder), &pattern)),
        (SourceConfig::Files(files), Destination::Place(place)) => files.has_copy(Path::new(place)),
        (SourceConfig::Zfs(_), Destination::Place(place)) => {
            location.split(", ").next() == Some(place)
        }
        (SourceConfig::Restic(_), Destination::Place(place)) => {
            target.source.method() == Method::Recorded && Path::new(&location) == Path::new(place)
        }
        _ => false,
    }
}

/// Whether `setup` may have given this name to the target of a job that does not report.
fn is_named_after(name: &str, job: &Job) -> bool {
    let is_unreported = !job.work.copies.is_empty() && job.work.recorded_as.is_empty();
    let is_from = |stem: String| {
        let number = name.strip_prefix(&format!("{stem}-"));
        name == stem || number.is_some_and(|number| number.parse::<u32>().is_ok())
    };
    is_unreported && (is_from(proposals::name_of(job)) || is_from(clean(&job.name)))
}

fn write_change(name: &str, job: &Job, text: &mut String) {
    let _ = writeln!(
        text,
        "\n{name} is not watched until its job reports: {}",
        job.file
    );
    for line in proposals::advice(job) {
        let _ = writeln!(text, "  {}", line.replace("{name}", name));
    }
}
