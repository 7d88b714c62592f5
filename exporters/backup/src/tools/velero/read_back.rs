//! Pure: what the repositories of Velero say of each claim in them.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use super::parse::{Location, Repository};
use crate::model::Reading;
use crate::model::read_back::{Progress, ReadBack};
use crate::model::volumes::Volumes;
use crate::tools::cronjobs::verifications::Verifications;

/// The label of a restore drill that names the namespace of its claim.
const RESTORES: &str = "gjallarhorn/restores";
/// The `activeDeadlineSeconds` of the chart's CronJob.
const LONGEST_JOB: SignedDuration = SignedDuration::from_hours(20);

/// Tells each copy of a volume whether it was read back, and whether it can be restored.
pub(super) fn of(
    repositories: &[Repository],
    locations: &[Location],
    jobs: &Verifications,
    reading: &mut Reading,
    now: Timestamp,
) -> ReadBack {
    let mut found = ReadBack::default();
    let mut damage = Vec::new();
    let mut is_all_read = true;
    let mut failure = None;
    for repository in repositories {
        let name = format!("{}/{}", repository.location(), repository.namespace());
        let claims = mark(repository, &mut reading.volumes, now);
        // Velero can neither use nor delete what is in a location that was removed.
        if !locations
            .iter()
            .any(|one| one.is_called(repository.location()))
        {
            continue;
        }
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
        mark_restored(namespace, time, &mut reading.volumes);
    }

    let times = by_item(&reading.volumes, reading.originals.as_ref());
    for item in reading.items.keys() {
        match times.get(item.as_str()) {
            Some(Some(time)) => drop(found.sampled.insert(item.clone(), *time)),
            Some(None) => {}
            None => drop(found.without_data.insert(item.clone())),
        }
    }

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

/// Returns the claims that have a copy in it which has not expired. The job asks for no others.
fn mark(repository: &Repository, volumes: &mut Volumes, now: Timestamp) -> Vec<String> {
    let prefix = format!("{}/", repository.namespace());
    let mut claims = Vec::new();
    for (claim, copies) in &mut volumes.copies {
        for copy in copies {
            if !claim.starts_with(&prefix) || copy.location != repository.location() {
                continue;
            }
            if copy.expires.is_none_or(|expires| expires > now) {
                claims.push(claim.clone());
            }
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

/// A Schedule was read back when the last of its claims was. `needed` are the claims that exist and
/// need a backup, if that is known. A Schedule without such a claim is left out.
fn by_item<'a>(
    volumes: &'a Volumes,
    needed: Option<&BTreeSet<String>>,
) -> BTreeMap<&'a str, Option<i64>> {
    let mut oldest = BTreeMap::new();
    for (claim, copies) in &volumes.copies {
        if needed.is_some_and(|needed| !needed.contains(claim)) {
            continue;
        }
        // Like the claim's own time, this is that of any of its sound copies.
        let sound = copies.iter().filter(|copy| !copy.is_damaged);
        let time = sound.filter_map(|copy| copy.read_back).max();
        // An empty copy has nothing to read.
        for copy in copies.iter().filter(|copy| copy.bytes > 0) {
            let known = oldest.entry(copy.item.as_str()).or_insert(time);
            *known = time.min(*known);
        }
    }
    oldest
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
