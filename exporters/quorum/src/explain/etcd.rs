//! The parts of the text that differ with etcd.

use std::fmt::Write as _;

use gjallarhorn_service::text::bytes;

use crate::labels::HaReason;
use crate::readings::Assessment;
use crate::role::{Shared, lock};

/// Why one more failure is not survived, without a full stop; `None` if the words for dqlite fit.
pub(super) fn ha_reason(assessment: &Assessment) -> Option<String> {
    let input = &assessment.input;
    Some(match assessment.status.ha_reason {
        HaReason::Alarm => format!(
            "etcd accepts no writes: {}",
            input.etcd.describe_alarms(input)?
        ),
        HaReason::VotersNotPromoted => {
            "Fewer than three voters: a learner has not been promoted".to_owned()
        }
        _ => return None,
    })
}

/// What a member says about itself.
pub(super) fn status(shared: &Shared, assessment: &Assessment, address: &str, out: &mut String) {
    let readings = lock(&shared.readings);
    let Some(status) = readings.etcd.statuses.get(address) else {
        return;
    };
    // Logs are read at different times, so only the difference to the leader's is a lag.
    let leader = assessment
        .status
        .view
        .leader
        .as_ref()
        .and_then(|leader| readings.etcd.statuses.get(&leader.address));
    let lag = super::lag_note(leader.map(|leader| leader.index.saturating_sub(status.index)));
    let (version, database) = (&status.version, bytes(status.database_bytes));
    let _ = writeln!(
        out,
        "      etcd {version}, database of {database}; log at {}{lag}",
        status.index
    );
}
