//! Pure: what the repositories of Velero say of each claim in them.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use super::super::verifications::Verifications;
use crate::model::Reading;
use crate::model::read_back::{Progress, ReadBack};
use crate::model::volumes::Volumes;
use crate::parse::kubernetes::velero::Repository;

/// The label of a restore drill that names the namespace of its claim.
const RESTORES: &str = "gjallarhorn/restores";
/// The `activeDeadlineSeconds` of the chart's CronJob.
const LONGEST_JOB: SignedDuration = SignedDuration::from_hours(20);

/// Tells each copy in `volumes` whether it was read back, and whether it can be restored.
pub(super) fn of(
    repositories: &[Repository],
    jobs: &Verifications,
    volumes: &mut Volumes,
    reading: &mut Reading,
    now: Timestamp,
) -> ReadBack {
    let mut found = ReadBack::default();
    let mut damage = Vec::new();
    let mut is_all_read = true;
    let mut failure = None;
    for repository in repositories {
        let name = format!("{}/{}", repository.location(), repository.namespace());
        let claims = mark(repository, volumes);
        if let Some(error) = repository.damage() {
            damage.push(format!("the repository {name}: {error}"));
            if claims.is_empty() {
                let all = format!("{}/*", repository.namespace());
                found.damaged_claims.insert(all);
            }
            found.damaged_claims.extend(claims);
            continue;
        }
        // The repository of a namespace stays when its last backup has expired.
        if claims.is_empty() {
            continue;
        }
        is_all_read &= repository.read_back().is_some() || !repository.is_of_kopia();
        if let Some(error) = repository.failure() {
            failure = Some(format!("the repository {name}: {error}"));
        }
        // A location that is unavailable is told by itself.
        if !matches!(reading.stores.get(repository.location()), Some(Err(_))) {
            let usable = repository.refusal().map_or(Ok(()), Err);
            reading.stores.insert(name, usable);
        }
    }
    for (namespace, time) in jobs.last_good_by(RESTORES) {
        mark_restored(namespace, time, volumes);
    }
    found.sampled = by_item(volumes);
    let obstacle = obstacle(jobs, failure, is_all_read, now);
    found.is_doubtful = !damage.is_empty();
    // A new BackupRepository in the place of a damaged one says nothing yet.
    if found.is_doubtful || (obstacle.is_none() && !repositories.is_empty()) {
        found.damage = Some(damage);
    }
    if let Some((progress, why)) = obstacle {
        found.progress = progress;
        found.obstacle = Some(why);
    }
    found
}

/// Returns the claims that have a copy in it.
fn mark(repository: &Repository, volumes: &mut Volumes) -> Vec<String> {
    let prefix = format!("{}/", repository.namespace());
    let mut claims = Vec::new();
    for (claim, copies) in &mut volumes.copies {
        for copy in copies {
            if !claim.starts_with(&prefix) || copy.location != repository.location() {
                continue;
            }
            claims.push(claim.clone());
            copy.is_damaged |= repository.damage().is_some() || repository.refusal().is_some();
            copy.was_read(repository.read_back());
        }
    }
    claims
}

fn mark_restored(namespace: &str, time: Timestamp, volumes: &mut Volumes) {
    let prefix = format!("{namespace}/");
    for (claim, copies) in &mut volumes.copies {
        if claim.starts_with(&prefix) {
            copies.iter_mut().for_each(|one| one.was_read(Some(time)));
        }
    }
}

/// A Schedule was read back when the last of its claims was.
fn by_item(volumes: &Volumes) -> BTreeMap<String, i64> {
    let mut oldest: BTreeMap<&str, Option<i64>> = BTreeMap::new();
    for copy in volumes.copies.values().flatten() {
        let time = if copy.is_damaged {
            None
        } else {
            copy.read_back
        };
        let known = oldest.entry(&copy.item).or_insert(time);
        *known = time.min(*known);
    }
    let known = oldest.into_iter();
    known
        .filter_map(|(item, time)| Some((item.to_owned(), time?)))
        .collect()
}

fn obstacle(
    jobs: &Verifications,
    failure: Option<String>,
    is_all_read: bool,
    now: Timestamp,
) -> Option<(Progress, String)> {
    let Some((job, due)) = jobs.of_repositories() else {
        let why = "no CronJob verifies them; set `backup.veleroVerify.secrets` of the chart";
        return Some((Progress::Off, why.to_owned()));
    };
    if due.is_some_and(|due| now.duration_since(due) > LONGEST_JOB) {
        let why = format!("the CronJob {job} has not succeeded since it was due; read its log");
        return Some((Progress::Failed, why));
    }
    if let Some(why) = failure {
        return Some((Progress::Failed, why));
    }
    if !is_all_read {
        let why = format!("the CronJob {job} has not read every repository yet");
        return Some((Progress::Waiting, why));
    }
    None
}
