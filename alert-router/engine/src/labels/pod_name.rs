//! The names that Kubernetes generates for pods and jobs.

use gjallarhorn_text::is_digits;

/// The characters of the names that Kubernetes generates (`k8s.io/apimachinery/pkg/util/rand`).
pub(super) const GENERATED: &str = "bcdfghjklmnpqrstvwxz2456789";
/// The longest name that Kubernetes generates.
const MAX_GENERATED: usize = 63;

/// `wiki` for `wiki-6d9f7c5b8-x2x4k` of a deployment, `wiki-x2x4k` of a daemon set, and
/// `wiki-29391234-x2x4k` of a cron job.
pub(super) fn owner_of_pod(name: &str) -> &str {
    let owner = without_suffix(name, |part| part.len() == 5 && is_generated(part));
    if owner == name {
        return name;
    }
    without_suffix(owner, |part| {
        is_scheduled_time(part) || ((6..=10).contains(&part.len()) && is_generated(part))
    })
}

/// `wiki` for `wiki-6d9f7c5b8-x2x4k`; `None` for a pod that is not of a Deployment.
pub(crate) fn deployment_of(pod: &str) -> Option<&str> {
    let (before, last) = pod
        .rsplit_once('-')
        .filter(|(_, last)| is_generated(last))?;
    // A name that is too long is cut before its last five characters.
    if pod.len() == MAX_GENERATED && last.len() > 5 {
        return Some(before);
    }
    let (deployment, hash) = before.rsplit_once('-')?;
    // A ReplicaSet adds the hash of its template, and then five characters for each pod.
    if last.len() == 5 && (6..=10).contains(&hash.len()) && is_generated(hash) {
        return Some(deployment);
    }
    None
}

fn is_generated(part: &str) -> bool {
    part.chars().all(|letter| GENERATED.contains(letter))
}

/// A cron job names its jobs by the minutes since 1970.
pub(super) fn is_scheduled_time(part: &str) -> bool {
    part.len() == 8 && is_digits(part)
}

pub(super) fn without_suffix(name: &str, is_suffix: impl Fn(&str) -> bool) -> &str {
    name.rsplit_once('-')
        .filter(|(_, suffix)| is_suffix(suffix))
        .map_or(name, |(before, _)| before)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_generated_part_of_a_name_is_left_out() {
        for name in [
            "wiki-6d9f7c5b8-x2x4k",
            "wiki-x2x4k",
            "wiki-29391234-x2x4k",
            "wiki",
        ] {
            assert_eq!(owner_of_pod(name), "wiki");
        }
        for name in ["wiki-0", "wiki-redis", "wiki-29391234", "-", ""] {
            assert_eq!(owner_of_pod(name), name);
        }
    }
}
