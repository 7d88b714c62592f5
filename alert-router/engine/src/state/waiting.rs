//! The facts about an alert for which it may have to wait: how it has returned, and what explains
//! it. `hold` says for how long.

use serde::{Deserialize, Serialize};

use crate::names::AlertRef;
use crate::time::Timestamp;

/// How an alert has come back, if that delays its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) enum Returned {
    /// Soon after its end and with the same start, as the late copy of a second Alertmanager does.
    SameStart,
    /// After four firings within an hour.
    Flapping,
    /// It is a warning that has rung twice today. The last message of its group was at this time.
    Often(Timestamp),
    /// A 🔕 covers its returns.
    Muted,
}

/// The other alert that explains one, so that it is not announced by itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Cause {
    /// There is none, and none is expected.
    #[default]
    None,
    /// This one does, or did until both ended.
    Fires {
        source: Box<AlertRef>,
        /// Every target was sent the explained alert before.
        announced: bool,
    },
    /// None fires now. From this time on the alert waits for one, or for its own end.
    Wait(Wait, Timestamp),
}

/// What has happened, so that an alert waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) enum Wait {
    /// It has arrived. Alertmanager sends each group by itself, so its cause may be next.
    Arrived,
    /// It has begun, and the rule about its node takes longer to fire.
    BeforeNode,
    /// Its cause has ended.
    CauseEnded,
    /// Its cause has ended, which was the fault of a node or a cluster.
    ClusterRecovered,
    /// The router or its partner is back, and the alert is about that absence.
    RouterBack,
    /// The router is back, and the alert may be about its node.
    NodeBack,
    /// The last Watchdog alert of a cluster has arrived, whose hosts another sender watches.
    ClusterSilent,
}

impl Returned {
    /// Whether no target needs a message if it ends while it is held.
    pub(crate) const fn is_quiet(self) -> bool {
        matches!(self, Self::Often(_) | Self::Muted)
    }
}

impl Cause {
    pub(crate) fn is_none(&self) -> bool {
        *self == Self::None
    }
}
