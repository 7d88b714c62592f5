//! Backups of a Kubernetes cluster: Schedules of Velero, CronJobs that look like backups,
//! VolumeSnapshots.

use std::collections::BTreeSet;
use std::path::Path;

use gjallarhorn_service::secret::{Environment, SecretFile, environment};
use gjallarhorn_service::{Failure, FailureKind, lock};
use jiff::Timestamp;

use super::jobs::Times;
use super::proposal::{Proposal, scalar};
use super::{Shared, unread};
use crate::kubernetes::parse::Metadata;
use crate::kubernetes::{CRONJOBS, MICROK8S, Selection, ask};
use crate::model::{Item, utc};
use crate::tools::cronjobs::parse::Work;
use crate::tools::volumesnapshots::parse::{VolumeSnapshot, reading};
use crate::tools::{Paths, velero, volumesnapshots};

/// Where an administrator's kubeconfig is, if there is no MicroK8s.
const KUBECONFIGS: [&str; 3] = [
    "/root/.kube/config",
    "/etc/rancher/k3s/k3s.yaml",
    "/etc/kubernetes/admin.conf",
];
/// The values of `every` for snapshots, each after the most hours between two of them.
const PACES: [(i64, &str); 3] = [(26, "24h"), (8 * 24, "7d"), (32 * 24, "31d")];
/// The label that chooses CronJobs.
const LABEL: &str = "backup=yes";

/// Asks the cluster that this machine or pod belongs to.
pub(super) fn search(paths: &Paths, findings: &Shared) {
    match kubeconfig(&paths.root, &environment) {
        Ok(Some(access)) => of_cluster(&access, findings),
        Ok(None) => {}
        Err(failure) => unread(findings, &failure),
    }
}

/// How the cluster is reached.
pub(super) struct Access {
    /// What is read now; `None` for the service account of this pod.
    pub(super) file: Option<SecretFile>,
    /// What the configuration has to name.
    pub(super) key: Option<&'static str>,
}

/// `None` if this machine belongs to no cluster.
fn kubeconfig(root: &Path, environment: Environment<'_>) -> Result<Option<Access>, Failure> {
    if environment("KUBERNETES_SERVICE_HOST").is_some() {
        return Ok(Some(Access {
            file: None,
            key: None,
        }));
    }
    for path in [MICROK8S].into_iter().chain(KUBECONFIGS) {
        let place = root.join(path.trim_start_matches('/'));
        match place.metadata() {
            Ok(_) => {
                let file = Some(SecretFile::new(place.display().to_string()));
                return Ok(Some(Access {
                    file,
                    key: (path != MICROK8S).then_some(path),
                }));
            }
            Err(error) if FailureKind::of_io(&error) == FailureKind::Absent => {}
            // That nobody else may look into the home of root says nothing of a cluster.
            Err(_) if path.starts_with("/root/") => {}
            Err(error) => return Err(Failure::io("read", &place, error)),
        }
    }
    Ok(None)
}

/// Lists what makes backups in a cluster.
pub(super) fn of_cluster(access: &Access, findings: &Shared) {
    let all = Selection::default();
    let lists = ask(access.file.as_ref(), async |api| {
        Ok((
            api.list::<Object>(&velero::SCHEDULES, all).await,
            api.list::<Work>(&CRONJOBS, all).await,
            api.list::<VolumeSnapshot>(&volumesnapshots::SNAPSHOTS, all)
                .await,
        ))
    });
    let (schedules, cronjobs, snapshots) = match lists {
        Ok(lists) => lists,
        Err(failure) => return unread(findings, &failure),
    };
    let mut proposals = Vec::new();
    let namespaces: BTreeSet<String> = found(schedules, findings)
        .into_iter()
        .map(|one| one.metadata.namespace)
        .collect();
    proposals.extend(namespaces.iter().map(|namespace| velero(namespace)));
    proposals.extend(of_cronjobs(&found(cronjobs, findings)));
    proposals.extend(volume_snapshots(
        &found(snapshots, findings),
        utc(gjallarhorn_service::Timestamp::now()),
    ));
    for mut proposal in proposals {
        proposal
            .keys
            .extend(access.key.map(|path| ("kubeconfig", scalar(path))));
        lock(findings).others.push(proposal);
    }
}

/// An object of which only the name is needed.
#[derive(serde::Deserialize)]
struct Object {
    metadata: Metadata,
}

/// The objects of a list. A kind that the cluster does not know has none.
fn found<T>(list: Result<Vec<T>, Failure>, findings: &Shared) -> Vec<T> {
    list.unwrap_or_else(|failure| {
        if !failure.is_absent() {
            unread(findings, &failure);
        }
        Vec::new()
    })
}

fn velero(namespace: &str) -> Proposal {
    let is_usual = namespace == "velero";
    Proposal {
        name: "cluster".to_owned(),
        about: vec!["The Schedules of Velero.".to_owned()],
        kind: "velero",
        keys: if is_usual {
            Vec::new()
        } else {
            vec![("namespace", scalar(namespace))]
        },
        times: None,
        settings: Vec::new(),
    }
}

fn of_cronjobs(cronjobs: &[Work]) -> Option<Proposal> {
    let backups: Vec<&Work> = cronjobs
        .iter()
        .filter(|cronjob| cronjob.is_backup())
        .collect();
    let unlabelled: Vec<&&Work> = backups
        .iter()
        .filter(|cronjob| !cronjob.has_label("backup", "yes"))
        .collect();
    let mut about = vec![format!(
        "CronJobs that make backups: those with the label {LABEL}."
    )];
    if !unlabelled.is_empty() {
        about.push("These look like backups. Give the label to those that are:".to_owned());
        about.extend(unlabelled.iter().map(|cronjob| {
            format!(
                "  kubectl -n {} label cronjob {} {LABEL}",
                cronjob.metadata.namespace, cronjob.metadata.name
            )
        }));
    }
    (!backups.is_empty()).then(|| Proposal {
        name: "cronjobs".to_owned(),
        about,
        kind: "cronjobs",
        keys: vec![("selector", scalar(LABEL))],
        times: None,
        settings: Vec::new(),
    })
}

/// A target for the claims whose snapshots are taken regularly. No further one is expected after
/// one before an upgrade.
fn volume_snapshots(snapshots: &[VolumeSnapshot], now: Timestamp) -> Option<Proposal> {
    let items = reading(snapshots, &[]).items;
    let (_, every) = items.values().filter_map(|item| pace(item, now)).max()?;
    let by_hand: Vec<&str> = items
        .iter()
        .filter(|(_, item)| pace(item, now).is_none())
        .map(|(name, _)| name.as_str())
        .collect();
    let retired = (!by_hand.is_empty()).then(|| {
        format!(
            "retired: {}  # these get no regular snapshots",
            serde_json::Value::from(by_hand)
        )
    });
    Some(Proposal {
        name: "volumes".to_owned(),
        about: vec![
            "VolumeSnapshots. With most drivers they are on the same disks as their volumes."
                .to_owned(),
        ],
        kind: "volumesnapshots",
        keys: Vec::new(),
        times: Some(Times::Every(every)),
        settings: retired.into_iter().collect(),
    })
}

/// The one of [`PACES`] that fits the last three snapshots, if they are evenly spaced and have not
/// stopped.
fn pace(item: &Item, now: Timestamp) -> Option<(i64, &'static str)> {
    let mut times: Vec<i64> = item
        .backups
        .iter()
        .map(|snapshot| snapshot.finished.as_second())
        .collect();
    times.sort_unstable();
    let [.., first, second, last] = times[..] else {
        return None;
    };
    let (gap, before) = (last - second, second - first);
    let is_regular = (gap - before).abs() <= gap / 4 && now.as_second() - last <= 2 * gap;
    PACES
        .into_iter()
        .find(|(hours, _)| is_regular && gap <= hours * 3600)
}
