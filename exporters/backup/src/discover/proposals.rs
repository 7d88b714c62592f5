//! Pure: the targets that would watch the jobs and the repositories that were found.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::config::parse;

use super::copies::Copy;
use super::jobs::{Job, Times};
use super::proposal::{Proposal, clean, scalar, schedule_lines};
use super::{Findings, covers};
use crate::config::Target;

/// Names of folders that do not say what is backed up.
const UNTELLING: &[&str] = &["backup", "backups", "repo", "restic"];

/// Those of all jobs, and of the repositories whose passwords are known.
pub(super) fn of_jobs(findings: &Findings, watched: &BTreeSet<String>) -> Vec<Proposal> {
    let mut proposals: Vec<Proposal> = findings
        .jobs
        .iter()
        .flat_map(|job| recorded(job, findings))
        .filter(|proposal| !watched.contains(&proposal.name))
        .collect();
    proposals.extend(repositories(findings));
    proposals.extend(
        findings
            .jobs
            .iter()
            .flat_map(|job| unrecorded(job, findings)),
    );
    proposals
}

/// The jobs that `gjallarhorn-exporter run` records already.
fn recorded(job: &Job, findings: &Findings) -> impl Iterator<Item = Proposal> {
    job.work.recorded_as.iter().map(|target| Proposal {
        name: target.clone(),
        about: vec![format!(
            "Recorded by `gjallarhorn-exporter run`, started by {}.",
            job.file
        )],
        kind: "runs",
        keys: Vec::new(),
        times: Some(job.times.clone()),
        // Of several targets of one job, nothing says which has what.
        settings: if job.work.recorded_as.len() == 1 {
            covers::setting(&job.work.originals, findings)
        } else {
            Vec::new()
        },
    })
}

/// The targets of a job that does not report: its dumps if it makes nothing else, or else its runs.
fn unrecorded(job: &Job, findings: &Findings) -> Vec<Proposal> {
    if !job.work.recorded_as.is_empty() {
        return Vec::new();
    }
    let programs = Vec::from_iter(job.work.programs.iter().copied());
    let title = format!("{}, started by {}.", programs.join(" and "), job.file);
    let of_dumps = job.work.copies.iter().map(|copy| dumps(copy, job, &title));
    if let Some(proposals) = of_dumps.collect() {
        return proposals;
    }

    let mut about = vec![title];
    about.extend(job.work.reasons.iter().cloned());
    about.extend(advice(job));
    vec![Proposal {
        name: name_of(job),
        about,
        kind: "runs",
        keys: Vec::new(),
        times: Some(job.times.clone()),
        settings: covers::setting(&job.work.originals, findings),
    }]
}

/// The target for a command that writes dumps into a folder.
fn dumps(copy: &Copy, job: &Job, title: &str) -> Option<Proposal> {
    let (folder, pattern) = copy.dumps()?;
    Some(Proposal {
        name: clean(copy.data.as_ref().unwrap_or(&job.name)),
        about: vec![title.to_owned()],
        kind: "files",
        keys: vec![("newest-in", scalar(folder)), ("name", scalar(&pattern))],
        times: Some(job.times.clone()),
        settings: Vec::new(),
    })
}

/// The name of a job's data. A job with several kinds of data keeps its own name.
pub(super) fn name_of(job: &Job) -> String {
    let names = BTreeSet::from_iter(job.work.copies.iter().map(|copy| copy.data.as_ref()));
    match Vec::from_iter(names)[..] {
        [Some(data)] => clean(data),
        _ => clean(&job.name),
    }
}

/// How to make a job report, a line each. `{name}` stands for its target.
pub(super) fn advice(job: &Job) -> Vec<String> {
    let mut lines = job.work.guard.preparation();
    lines.extend(job.advice.iter().cloned());
    if job.work.is_in_script {
        lines.push(
            "The script must fail if the backup does, as with `set -e -o pipefail` in bash."
                .to_owned(),
        );
    }
    lines
}

/// Whether a target has the schedule that would be proposed for a job.
pub(super) fn has_schedule(job: &Job, target: &Target) -> bool {
    let text = format!("runs: {{}}\n{}", schedule_lines(&job.times).join("\n"));
    parse::<Target>("this target", &text).is_ok_and(|proposed| proposed.schedule == target.schedule)
}

/// The restic repositories that jobs write to with a password file.
fn repositories(findings: &Findings) -> Vec<Proposal> {
    let mut jobs: BTreeMap<&str, Vec<&Job>> = BTreeMap::new();
    for job in &findings.jobs {
        for repository in &job.work.repositories {
            jobs.entry(&repository.address).or_default().push(job);
        }
    }
    jobs.into_iter()
        .map(|(address, jobs)| repository(address, &jobs))
        .collect()
}

/// The repositories in folders to which no job of this machine writes, so no password is known.
pub(super) fn without_job(findings: &Findings) -> impl Iterator<Item = &String> {
    findings.repositories.iter().filter(|path| {
        !findings.jobs.iter().any(|job| {
            job.work.quiet.contains(path)
                || job
                    .work
                    .repositories
                    .iter()
                    .any(|known| known.address == **path)
        })
    })
}

/// A job may write to several repositories, each with its own password.
fn password_file<'a>(address: &str, jobs: &[&'a Job]) -> Option<&'a str> {
    let all = jobs.iter().flat_map(|job| &job.work.repositories);
    all.filter(|repository| repository.address == address)
        .find_map(|repository| repository.password_file.as_deref())
}

fn repository(address: &str, jobs: &[&Job]) -> Proposal {
    let files = BTreeSet::from_iter(jobs.iter().map(|job| job.file.as_str()));
    let mut about = vec![format!(
        "restic, started by {}.",
        Vec::from_iter(files).join(" and ")
    )];
    let mut keys = vec![("repository", scalar(address))];
    keys.extend(password_file(address, jobs).map(|file| ("password-file", scalar(file))));
    let is_on_server = !address.starts_with('/');
    if is_on_server {
        match jobs
            .iter()
            .find_map(|job| job.work.credentials_file.as_ref())
        {
            Some(file) => keys.push(("credentials-file", scalar(file))),
            None => about.push(
                "If its server wants credentials, add `credentials-file: FILE` too.".to_owned(),
            ),
        }
    }
    if let Some(by) = jobs.iter().find_map(|job| job.work.group_by.as_ref()) {
        keys.push(("group-by", scalar(by)));
    }
    let times = match jobs {
        [first, others @ ..] if others.iter().all(|job| job.times == first.times) => {
            first.times.clone()
        }
        _ => Times::Unknown,
    };
    let folder = address
        .trim_end_matches('/')
        .rsplit('/')
        .next()
        .unwrap_or_default();
    let name = match jobs {
        [job, ..] if UNTELLING.contains(&folder) => {
            clean(job.work.data_of_restic.as_ref().unwrap_or(&job.name))
        }
        _ => clean(folder),
    };
    Proposal {
        name,
        about,
        kind: "restic",
        keys,
        times: Some(times),
        settings: Vec::new(),
    }
}
