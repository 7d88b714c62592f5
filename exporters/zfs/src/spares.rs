//! The state of a spare disk.

use gjallarhorn_zfs::parse::model::{Aux, SpareState, Vdev, VdevState};

/// The state that `zpool status` shows. A spare in use cannot be opened a second time; its reason
/// says that it is in use.
pub(crate) fn spare_state(spare: &Vdev) -> Option<SpareState> {
    Some(match (spare.state()?, spare.aux()) {
        (_, Some(Aux::Spared)) => SpareState::InUse,
        (VdevState::Online | VdevState::Degraded, _) => SpareState::Available,
        (VdevState::Faulted, _) => SpareState::Faulted,
        _ => SpareState::Unavailable,
    })
}
