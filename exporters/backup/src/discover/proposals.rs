//! Pure: the targets that would watch the jobs and the repositories that were found.

use std::collections::{BTreeMap, BTreeSet};

use super::jobs::{Job, Times};
use super::proposal::{Proposal, clean, scalar};
use super::{Findings, covers};

/// Names of folders that do not say what is backed up.
const UNTELLING: &[&str] = &["backup", "backups", "repo", "restic"];

/// Those of all jobs and repositories.
pub(super) fn of_jobs(findings: &Findings) -> Vec<Proposal> {
    let mut proposals: Vec<Proposal> = findings
        .jobs
        .iter()
        .flat_map(|job| recorded(job, findings))
        .collect();
    proposals.extend(repositories(findings));
    proposals.extend(
        findings
            .jobs
            .iter()
            .filter_map(|job| unrecorded(job, findings)),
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

/// A job that leaves no trace that could be read.
fn unrecorded(job: &Job, findings: &Findings) -> Option<Proposal> {
    let programs = Vec::from_iter(job.work.programs.iter().copied());
    let mut about = vec![format!(
        "{}, started by {}.",
        programs.join(" and "),
        job.file
    )];
    about.extend(job.work.reasons.iter().chain(&job.advice).cloned());
    if job.work.is_in_script {
        about.push(
            "The script must fail if the backup does, as with `set -e -o pipefail` in bash."
                .to_owned(),
        );
    }
    (!programs.is_empty() && job.work.recorded_as.is_empty()).then(|| Proposal {
        name: clean(&job.name),
        about,
        kind: "runs",
        keys: Vec::new(),
        times: Some(job.times.clone()),
        settings: covers::setting(&job.work.originals, findings),
    })
}

/// The restic repositories that jobs write to, and those that were found in folders.
fn repositories(findings: &Findings) -> Vec<Proposal> {
    let found = findings.repositories.iter().filter(|path| {
        !findings
            .jobs
            .iter()
            .any(|job| job.work.quiet.contains(path))
    });
    let mut jobs: BTreeMap<&str, Vec<&Job>> =
        found.map(|path| (path.as_str(), Vec::new())).collect();
    for job in &findings.jobs {
        for repository in &job.work.repositories {
            jobs.entry(&repository.address).or_default().push(job);
        }
    }
    jobs.into_iter()
        .map(|(address, jobs)| repository(address, &jobs))
        .collect()
}

/// A job may write to several repositories, each with its own password.
fn password_file<'a>(address: &str, jobs: &[&'a Job]) -> Option<&'a str> {
    let all = jobs.iter().flat_map(|job| &job.work.repositories);
    all.filter(|repository| repository.address == address)
        .find_map(|repository| repository.password_file.as_deref())
}

fn repository(address: &str, jobs: &[&Job]) -> Proposal {
    let files = BTreeSet::from_iter(jobs.iter().map(|job| job.file.as_str()));
    let mut about = vec![match files.len() {
        0 => "A restic repository. No job was found on this machine that writes to it.".to_owned(),
        _ => format!(
            "restic, started by {}.",
            Vec::from_iter(files).join(" and ")
        ),
    }];
    let mut keys = vec![("repository", scalar(address))];
    let password_file = password_file(address, jobs);
    match password_file {
        Some(file) => keys.push(("password-file", scalar(file))),
        None if address.starts_with("rest:") => about.push(
            "Add `password-file: FILE` below `repository`: without the password this server says nothing.".to_owned(),
        ),
        None => about.push(
            "Add `password-file: FILE` below `repository`: without the password the exporter cannot see that \
             a backup is empty."
                .to_owned(),
        ),
    }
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
    // Hosts, paths and tags are encrypted, so snapshots can only be grouped with the password.
    if password_file.is_some()
        && let Some(by) = jobs.iter().find_map(|job| job.work.group_by.as_ref())
    {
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
        [job, ..] if UNTELLING.contains(&folder) => clean(&job.name),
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
