//! The one word for the health of a physical disk. The term `disk_verdict` of the dashboards has
//! the same words, in the same order.

use super::tile::State;

/// What is said about a disk.
#[derive(Clone, Copy, Debug)]
pub(super) struct Verdict {
    pub(super) word: &'static str,
    /// The class of the disk's mark.
    pub(super) class: &'static str,
    /// The best state that the tile of the disk can have.
    pub(super) state: State,
    /// The series that show it. What has a threshold of the user comes only from alerts.
    pub(super) query: Option<&'static str>,
    /// The alerts that say it.
    pub(super) alerts: &'static [&'static str],
}

pub(super) const OK: Verdict = Verdict {
    word: "ok",
    class: "works",
    state: State::Ok,
    query: None,
    alerts: &[],
};

pub(super) const NO_DATA: Verdict = Verdict {
    word: "no data",
    class: "unsure",
    state: State::Unknown,
    query: Some(
        "smart_disk_info unless on (instance, serial) (smart_disk_failing or smart_disk_state{state=\"unsupported\"} == 1) \
         or (smart_disk_info or zfs_disk_info) and on (instance) (gjallarhorn_source_up{role=\"smart\",source=\"timer\"} == 0 \
         and on (job, instance, role) gjallarhorn_role_expected == 1)",
    ),
    alerts: &["SmartReadingOld"],
};

/// Nothing would warn before such a disk fails. In a pool, it is each one without a reading.
pub(super) const NO_SMART: Verdict =
    remark("no SMART").seen("smart_disk_state{state=\"unsupported\"} == 1");

/// The first one that holds is the verdict.
pub(super) const FAULTS: [Verdict; 13] = [
    lost("gone").seen(
        "zfs_vdev_state{state=~\"removed|cant_open|closed\"} == 1 \
         unless on (instance, pool, vdev) zfs_disk_repair_order{step=\"import\"}",
    ),
    lost("faulted").seen(
        "zfs_vdev_state{state=\"faulted\"} == 1 or zfs_disk_earlier_errors{was=\"faulted\"} \
         or zfs_disk_repair_order{step=~\"replace|reconnect|spared\",state=\"online\"}",
    ),
    fails("failing")
        .seen("smart_disk_failing == 1")
        .said(&["SmartDiskFailing", "DiskFailing"]),
    warning("bad sectors")
        .seen("smart_disk_errors_new{kind!=\"cable\"} > 0 or smart_disk_errors{kind=\"pending\"} > 0")
        .said(&["SmartErrorsGrowing", "DiskBadSectors"]),
    warning("offline").seen("zfs_vdev_state{state=\"offline\"} == 1"),
    warning("renamed").seen("zfs_disk_repair_order{step=\"import\"}"),
    warning("check cable")
        .seen("zfs_disk_drops > 0")
        .said(&["ZfsDiskDropped", "SmartCableErrors"]),
    warning("errors")
        .seen(
            "zfs_vdev_errors_total{type=~\"read|write|checksum\"} > 0 or zfs_disk_earlier_errors > 0 \
             or zfs_vdev_state{state=\"degraded\"} == 1",
        )
        .said(&["ZfsDeviceErrors", "ZfsSpareFailed"]),
    warning("worn").said(&["SmartDiskWorn"]),
    warning("hot").said(&["SmartDiskHot"]),
    warning("slow").said(&["ZfsDiskSlow", "ZfsDiskLagging"]),
    remark("resilvering").seen("zfs_disk_repair_order{step=\"wait\",state=\"online\"}"),
    remark("old errors").said(&["SmartErrorsOld"]),
];

const fn lost(word: &'static str) -> Verdict {
    Verdict {
        class: "lost",
        ..warning(word)
    }
}

/// Red too, but with another shape: the pool still needs this disk.
const fn fails(word: &'static str) -> Verdict {
    Verdict {
        class: "fails",
        ..warning(word)
    }
}

const fn warning(word: &'static str) -> Verdict {
    Verdict {
        word,
        class: "warns",
        state: State::Warning,
        ..OK
    }
}

/// The disk is not green, and nothing is to be done.
const fn remark(word: &'static str) -> Verdict {
    Verdict {
        word,
        class: "unsure",
        ..OK
    }
}

impl Verdict {
    const fn seen(mut self, query: &'static str) -> Verdict {
        self.query = Some(query);
        self
    }

    const fn said(mut self, alerts: &'static [&'static str]) -> Verdict {
        self.alerts = alerts;
        self
    }
}
