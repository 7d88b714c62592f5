//! Which placeholder of which runbook stands for which value of its alert.
//!
//! Only what is listed here is filled in. `NODE`, for example, is often another node than that of
//! the alert, and the label `namespace` may be that of an exporter.

use std::net::IpAddr;

use gjallarhorn_engine::Labels;

/// Where a value comes from.
#[derive(Clone, Copy, Debug)]
enum Source {
    Label(&'static str),
    /// The label `exported_namespace`, which Prometheus makes if the exporter has a namespace too;
    /// otherwise `namespace`.
    Namespace,
    /// The label `instance` without its port.
    Host,
    /// The same if it is a name, as that of a node must be.
    Node,
    /// The guid of the disk in the commands of the annotation `action`.
    Guid,
    /// The address of a member, with which that annotation ends.
    Member,
    /// The label `data` of a dataset.
    Dataset,
    /// The part of `NAMESPACE/NAME` in the label `data` of a claim.
    Claim(usize),
}
use Source::{Claim, Dataset, Guid, Host, Label, Member, Namespace, Node};

const WITH_GUID: &str = "ZfsPoolDegraded ZfsRedundancyExhausted ZfsDeviceErrors ZfsDiskSlow ZfsSpareFailed \
                         ZfsDiskLagging SmartDiskFailing SmartDiskWorn SmartErrorsGrowing";
/// Their procedures act on the host whose exporter has reported the fault.
const ON_THE_HOST: &str = "StoreGap StoreCorrupt IdentityBroken VoterLagging NodeNotConform NodeMemoryCgroupOff \
                           EccCorrected EccUncorrected HostDiskFull HostDiskMissing HostDiskReadOnly DiskErrors \
                           PiFanGone PiPsuWeak PiSamplerStale PiSensorLost PiSoftTempLimit PiThrottled PiUnderVoltage \
                           SourceLost SourceBlocked RoleMissing Zfs* Smart*";
const UNCOVERED: &str = "BackupMissing BackupDataDropped BackupCopyExpiring";
const WORKLOADS: &str = "AppDown AppUpdateFailed AppOutOfMemory VolumeFull CronJobFailing";

/// The runbooks (`Zfs*`: all that begin so), the text that ends with the placeholder, and its
/// value.
const VALUES: [(&str, &str, Source); 26] = [
    (
        "Zfs* SmartDiskFailing SmartDiskWorn SmartErrorsGrowing",
        "POOL",
        Label("pool"),
    ),
    ("ZfsQuotaNearlyFull", "DATASET", Label("dataset")),
    (WITH_GUID, "OLD", Guid),
    // In `/dev/disk/by-id/DISK` it is a name, which the alert does not have.
    (
        "ZfsPoolDegraded ZfsRedundancyExhausted ZfsSpareFailed",
        "POOL DISK",
        Guid,
    ),
    (UNCOVERED, "DATASET", Dataset),
    (UNCOVERED, "NAMESPACE", Claim(0)),
    (UNCOVERED, "NAME", Claim(1)),
    ("BackupVerifyOverdue", "--target NAME", Label("target")),
    ("BackupStoreUnavailable", "NAME", Label("store")),
    (WORKLOADS, "NAMESPACE", Label("namespace")),
    ("AppUpdateFailed", "deployment NAME", Label("app")),
    ("AppOutOfMemory", "NAME", Label("pod")),
    (
        "VolumeFull ZfsQuotaNearlyFull",
        "NAME",
        Label("persistentvolumeclaim"),
    ),
    ("CronJobFailing", "cronjob/NAME", Label("cronjob")),
    (
        "CertificateNotRenewed SealedSecretFailed",
        "NAMESPACE",
        Namespace,
    ),
    ("FluxStuck", "NAMESPACE", Label("exported_namespace")),
    (
        "CertificateNotRenewed SealedSecretFailed FluxStuck ArgoAppStuck",
        "NAME",
        Label("name"),
    ),
    ("HostUnitFailed", "UNIT", Label("name")),
    ("ExporterDown KubeNodeDown Source* Role*", "HOST", Host),
    ("KubeNodeDown", "node NAME", Label("instance")),
    ("KubeNodeDown", "NODE", Label("instance")),
    ("SourceStale", "ROLE", Label("role")),
    (
        "NodeListMismatch NodeNotReady RoleTableDiffers GhostMember RemovedNodeRunning NodeRoleLabelWrong ApiServerDown",
        "NODE",
        Label("node"),
    ),
    ("GhostMember", "remove-node ADDRESS", Member),
    ("PartialPartition", "-vz PEER", Label("node")),
    (ON_THE_HOST, "NODE", Node),
];

/// What is known of an alert.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Values<'a> {
    pub(crate) labels: &'a Labels,
    /// Its annotation `action`.
    pub(crate) action: &'a str,
}

impl<'a> Values<'a> {
    /// The value of the placeholder `name` at the end of `text` in a runbook, as it is in the
    /// alert.
    pub(super) fn get(self, runbook: &str, text: &str, name: &str) -> Option<&'a str> {
        let is_named = |pattern: &str| gjallarhorn_text::wildcard::matches(pattern, runbook);
        let is_whole = |end: &str| end.rsplit([' ', '/']).next() == Some(name);
        let row = VALUES.iter().find(|(runbooks, end, _)| {
            text.ends_with(end) && is_whole(end) && runbooks.split(' ').any(is_named)
        });
        let label = |name: &str| {
            self.labels
                .get(name)
                .map(String::as_str)
                .filter(|value| !value.is_empty())
        };
        let data = |kind: &str| label("data").filter(|_| label("type") == Some(kind));
        match row?.2 {
            Label(name) => label(name),
            Namespace => label("exported_namespace").or(label("namespace")),
            Host => label("instance").map(gjallarhorn_daemon::names::without_port),
            Node => label("instance")
                .map(gjallarhorn_daemon::names::without_port)
                .filter(|host| host.trim_matches(['[', ']']).parse::<IpAddr>().is_err()),
            Guid => self.guid(label("pool")?),
            Member => self
                .action
                .rsplit_once("Its address is ")?
                .1
                .strip_suffix('.'),
            Dataset => data("dataset"),
            Claim(part) => data("claim")?
                .split_once('/')
                .map(|(namespace, name)| [namespace, name][part]),
        }
    }

    /// A `zpool` command of a runbook for a whole new disk, changed to the partition or mapped
    /// device that the alert has for its pool.
    pub(super) fn with_new_device(self, line: &str) -> Option<String> {
        const WHOLE: &str = "/dev/disk/by-id/NEW";
        if !without_sudo(line).starts_with("zpool ") {
            return None;
        }
        let pool = self.labels.get("pool")?;
        let is_of_pool = |command: &&str| {
            command.contains(&format!(" {pool} ")) || command.contains(&format!(" '{pool}' "))
        };
        let is_part = |new: &&str| {
            let number = new.strip_prefix("/dev/disk/by-id/NEW-part");
            *new == "/dev/mapper/NEW"
                || number.is_some_and(|number| number == "N" || number.parse::<u8>().is_ok())
        };
        let commands = self.action.split('`').skip(1).step_by(2).filter(is_of_pool);
        Some(
            line.replace(
                WHOLE,
                commands
                    .filter_map(|command| command.rsplit(' ').next())
                    .find(is_part)?,
            ),
        )
    }

    /// The disk in commands such as `zpool replace tank 9184716305528843071 NEW`, if all name the
    /// same.
    fn guid(self, pool: &str) -> Option<&'a str> {
        let guid = |command: &'a str| match without_sudo(command).split(' ').collect::<Vec<_>>()[..]
        {
            [
                "zpool",
                "replace" | "online" | "clear" | "remove",
                named,
                guid,
                ..,
            ] if named == pool => Some(guid).filter(|guid| guid.parse::<u64>().is_ok()),
            _ => None,
        };
        let mut guids = self.action.split('`').skip(1).step_by(2).filter_map(guid);
        let first = guids.next()?;
        guids.all(|other| other == first).then_some(first)
    }
}

fn without_sudo(command: &str) -> &str {
    command.trim_start().trim_start_matches("sudo ")
}

#[cfg(test)]
pub(super) fn rows() -> impl Iterator<Item = (&'static str, &'static str)> {
    VALUES
        .iter()
        .flat_map(|(runbooks, end, _)| runbooks.split(' ').map(move |runbook| (runbook, *end)))
}
