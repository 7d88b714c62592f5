//! What is different with etcd. A member tells how far its log is, so no disk is read. It ends when
//! its disk is full, and an alarm stops the writes of the whole cluster. A learner has the role
//! standby here, but never replaces a voter by itself.

use super::input::Input;
use crate::parse::etcd::Alarm;

pub(crate) use super::input::etcd::{EtcdInput, Log};

impl EtcdInput {
    /// The alarms and what to do, as part of a sentence; `None` without an alarm.
    #[must_use]
    pub(crate) fn describe_alarms(&self, input: &Input) -> Option<String> {
        let describe = |alarm: &Alarm| {
            let mut members = self
                .alarms
                .iter()
                .filter(|(one, _)| one == alarm)
                .map(|(_, address)| address)
                .peekable();
            members.peek()?;
            let names: Vec<&str> = members
                .flatten()
                .map(|address| input.names.name_of(address))
                .collect();
            let nodes = if names.is_empty() {
                "a member".to_owned()
            } else {
                names.join(", ")
            };
            Some(match alarm {
                Alarm::NoSpace => {
                    format!(
                        "alarm NOSPACE, the database of {nodes} reached its quota; compact, defragment and disarm"
                    )
                }
                Alarm::Corrupt => {
                    format!(
                        "alarm CORRUPT, the data of {nodes} differs from the others'; replace that member"
                    )
                }
            })
        };
        Some(
            Alarm::ALL
                .iter()
                .filter_map(describe)
                .collect::<Vec<_>>()
                .join("; "),
        )
        .filter(|text| !text.is_empty())
    }
}
