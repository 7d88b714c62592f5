//! Decides the next step for a disk, and puts it into words. Messages, the page of an alert and
//! `explain` show these words. Pure functions.

use gjallarhorn_text::shell::argument;
use gjallarhorn_zfs::parse::model::VdevState;
use gjallarhorn_zfs::parse::repair::Step;

use super::command::{MAPPED, PARTITION, for_user};
use super::survey::{Member, Presence};
use crate::families::Next;
use crate::history::{Damage, Side};

#[cfg(test)]
mod tests;

/// The router cuts an action after so many letters.
const LONGEST: usize = 600;
/// Fewer disks with errors, such as both sides of a mirror, may well be worn out together.
const SEVERAL: usize = 3;

/// What to do about a device.
#[derive(Clone, Debug)]
pub(crate) struct Advice {
    /// The next step and its sentences, if it needs attention.
    pub(crate) next: Option<(Next, String)>,
    /// How its disk is replaced, if that takes more than one command. It continues a sentence, and
    /// has no full stop.
    pub(crate) replacement: Option<String>,
    /// What to do about its whole pool, if most disks of that have errors.
    pub(crate) for_pool: Option<String>,
    /// What ZFS has forgotten about it.
    pub(crate) earlier: Damage,
    /// ZFS has thrown its disk out: now, before the import or in another pool.
    pub(crate) has_failed: bool,
}

/// The advice for one of `all` members of the pools of a host.
pub(crate) fn advise(member: &Member, all: &[Member]) -> Advice {
    let case = Case::new(member, all);
    // `zpool clear` and `zpool scrub` would take a newer disk back if it is connected.
    let is_back = all
        .iter()
        .any(|other| other.is_newer() && other.disk.pool == member.disk.pool);
    let for_pool = if most_have_errors(&member.disk.pool, all) && !is_back {
        Some(case.action(Next::Check))
    } else {
        None
    };
    let next = next(&case, for_pool.is_some()).map(|next| (next, case.action(next)));
    Advice {
        next,
        for_pool,
        replacement: case.replacement(),
        earlier: member.earlier,
        has_failed: member.has_failed,
    }
}

/// Whether more than half of the disks of a pool have errors, as in the alert ZfsErrorsOnMostDisks.
fn most_have_errors(pool: &str, all: &[Member]) -> bool {
    let disks = all
        .iter()
        .filter(|member| member.disk.pool == pool && !member.is_apart());
    let with_errors = disks
        .clone()
        .filter(|member| member.shows_errors || member.earlier.errors > 0)
        .count();
    with_errors >= SEVERAL && 2 * with_errors > disks.count()
}

/// The next step for a device.
fn next(case: &Case<'_>, most_have_errors: bool) -> Option<Next> {
    let member = case.member;
    // A disk that ZFS has thrown out is not cured by finding it again.
    let is_missed = matches!(
        member.disk.state,
        Some(VdevState::Removed | VdevState::CantOpen)
    ) && !member.earlier.fault;
    let is_removed = member.disk.state == Some(VdevState::Removed);
    Some(match (member.disk.repair?.1, &member.presence) {
        _ if member.is_newer() => Next::Newer,
        (Step::Wait, _) => Next::Wait,
        _ if case.other_state().is_some() => Next::Leave,
        (Step::Reconnect, _) => Next::Reconnect,
        // The disk is there, and ZFS looks for it under its old name.
        (_, Presence::Moved(_)) if is_missed => Next::Import,
        // The disk is back in its place, so it may only have been unplugged.
        (Step::Replace, Presence::AtItsPath) if is_missed && is_removed => Next::Online,
        (Step::Online, _) => Next::Online,
        // A new disk would get the same errors.
        (Step::Replace | Step::Spared, _) if most_have_errors => Next::Check,
        (Step::Replace, _) => Next::Replace,
        (Step::Spared, _) => Next::Spared,
    })
}

/// A device with the others on its physical disk.
struct Case<'a> {
    member: &'a Member,
    /// The devices on the disk, in all pools.
    parts: Vec<&'a Member>,
    all: &'a [Member],
}

impl<'a> Case<'a> {
    fn new(member: &'a Member, all: &'a [Member]) -> Case<'a> {
        let is_part = |other: &&Member| {
            // A spare has one guid in all its places.
            if other.disk.guid == member.disk.guid {
                return other.disk.pool == member.disk.pool && other.disk.vdev == member.disk.vdev;
            }
            let is_on_disk = other.shares_disk(member) || were_lost_together(member, other, all);
            is_on_disk
                && !takes_whole_disk(member)
                && !takes_whole_disk(other)
                && !other.is_being_replaced()
        };
        Case {
            member,
            parts: all.iter().filter(is_part).collect(),
            all,
        }
    }

    fn action(&self, next: Next) -> String {
        let disk = &self.member.disk;
        let name = &disk.name;
        let pool = argument(&disk.pool);
        let replace = self
            .replacement()
            .unwrap_or_else(|| format!("`{}`, where NEW is the new disk", for_user(&disk.replace)));
        let spare = if next == Next::Spared {
            "A spare has taken over. "
        } else {
            ""
        };
        // A pool that was imported without the disk may have gone back, and the exporter's state
        // with it.
        let proviso = if disk.state == Some(VdevState::CantOpen) {
            ", and the pool has your newest files"
        } else {
            ""
        };
        let (first, otherwise) = match next {
            Next::Newer | Next::Leave => return self.warning(),
            Next::Wait => {
                return format!(
                    "Let the resilver finish, and pull no disk until then. Its progress: `sudo zpool status {pool}`."
                );
            }
            Next::Check => {
                return format!(
                    "Most disks of the pool have errors, so replace none yet. Check what they share: controller, cables, power \
                     supply and memory (`sudo dmesg -T | tail -50`). Then run `sudo zpool clear {pool}` and `sudo zpool scrub {pool}`."
                );
            }
            Next::Reconnect => (
                format!(
                    "Check cable and power of the disk ({name}), then run `sudo zpool clear {pool}`."
                ),
                "A new disk cannot be filled without it.".to_owned(),
            ),
            Next::Import => {
                return format!(
                    "The disk ({name}) is connected under another name. Give ZFS the new name: {}. With OpenZFS 2.1, follow the \
                     runbook ZfsPoolDegraded instead.",
                    self.renaming()
                );
            }
            Next::Online => (
                format!("Run {}.", self.revival()),
                format!("If the disk ({name}) is broken: {replace}."),
            ),
            Next::Replace | Next::Spared => (
                format!("{spare}Replace the disk ({name}): {replace}."),
                format!("If only a cable was loose{proviso}: {}.", self.revival()),
            ),
        };
        let both = format!("{first} {otherwise}");
        // A command that the router has cut would do something else.
        if both.chars().count() > LONGEST {
            first
        } else {
            both
        }
    }

    /// The device on the disk that has another state than its pool; a newer one if there is any.
    fn other_state(&self) -> Option<&Member> {
        let parts = self.parts.iter().copied();
        parts
            .filter(|part| part.side.is_some())
            .max_by_key(|part| (part.is_newer(), part.disk.guid == self.member.disk.guid))
    }

    /// Why the disk must stay out. The text has no command, because zed takes a disk back as soon
    /// as it is connected, and only the steps of the runbook prevent that.
    fn warning(&self) -> String {
        let cause = self.other_state().unwrap_or(self.member);
        let pool = &cause.disk.pool;
        let name = &self.member.disk.name;
        if cause.side == Some(Side::Abandoned) {
            return format!(
                "The disk ({name}) still has the older state of pool {pool}, and ZFS could go back to it again. Do not bring \
                 it online. Erase it and put it back as step 1 of the runbook ZfsPoolDegraded says."
            );
        }
        format!(
            "Pool {pool} went back to an older state, and the disk ({name}) has newer data. Leave that disk disconnected: ZFS \
             would overwrite it by itself. Recover the data as step 1 of the runbook ZfsPoolDegraded says."
        )
    }

    /// The commands after which a sound disk counts again.
    fn revival(&self) -> String {
        listed(
            self.parts
                .iter()
                .filter(|part| part.disk.repair.is_some())
                .map(|part| {
                    let pool = argument(&part.disk.pool);
                    let guid = part.disk.guid;
                    // An online device lacks only data. Only `clear` takes a fault back.
                    match part.disk.state {
                        Some(VdevState::Online) => format!("sudo zpool scrub {pool}"),
                        Some(VdevState::Faulted | VdevState::Degraded) => {
                            format!("sudo zpool clear {pool} {guid}")
                        }
                        _ => format!("sudo zpool online {pool} {guid}"),
                    }
                }),
        )
    }

    /// The commands after which the pools find the disk again. They stay in use: an export that
    /// fails would leave their datasets unmounted.
    fn renaming(&self) -> String {
        let commands = self
            .parts
            .iter()
            .filter(|part| !part.serves())
            .filter_map(|part| {
                let Presence::Moved(path) = &part.presence else {
                    return None;
                };
                let path = argument(path);
                let pool = argument(&part.disk.pool);
                let guid = part.disk.guid;
                Some(format!(
                    "sudo zpool set path={path} {pool} {guid} && sudo zpool online {pool} {guid}"
                ))
            });
        listed(commands)
    }

    fn replacement(&self) -> Option<String> {
        if takes_whole_disk(self.member) {
            return None;
        }
        let mut steps = vec![match self.table().map(argument) {
            Some(table) => format!(
                "first copy the partitions to the empty new disk NEW: `sudo sgdisk {table} -R /dev/disk/by-id/NEW && sudo sgdisk -G /dev/disk/by-id/NEW`"
            ),
            None => "first partition the new disk NEW like the old one".to_owned(),
        }];
        if self
            .parts
            .iter()
            .any(|part| part.disk.replace.ends_with(MAPPED))
        {
            steps.push(format!(
                "Set up its LUKS, LVM or multipath device as {MAPPED}"
            ));
        }
        steps.push(format!(
            "Then run {}",
            listed(self.parts.iter().map(|part| for_user(&part.disk.replace)))
        ));
        if self
            .parts
            .iter()
            .any(|part| part.disk.replace.ends_with("-partN"))
        {
            steps.push("N is the number of the partition".to_owned());
        }
        if self.boots() {
            steps.push("Then restore the boot loader, as the runbook says".to_owned());
        }
        Some(steps.join(". "))
    }

    /// A working disk whose partitions fit every device on this one. The disk itself comes last,
    /// because it may be pulled first.
    fn table(&self) -> Option<&str> {
        let fits = |model: &&Member| {
            self.parts.iter().all(|part| {
                let mut beside = working_beside(part, self.all);
                beside.any(|other| {
                    other.table == model.table
                        && other.disk.identity.partition == part.disk.identity.partition
                })
            })
        };
        let models = working_beside(self.member, self.all)
            .filter(|model| model.table.is_some())
            .filter(fits);
        models
            .min_by_key(|model| model.shares_disk(self.member))?
            .table
            .as_deref()
    }

    /// Whether the host boots from the disk or from its neighbours.
    fn boots(&self) -> bool {
        self.parts.iter().any(|part| {
            self.all
                .iter()
                .any(|other| other.boots && other.is_beside(part))
        })
    }
}

fn takes_whole_disk(member: &Member) -> bool {
    !member.disk.replace.contains(PARTITION) && !member.disk.replace.ends_with(MAPPED)
}

fn working_beside<'a>(member: &'a Member, all: &'a [Member]) -> impl Iterator<Item = &'a Member> {
    all.iter()
        .filter(move |other| other.serves() && other.is_beside(member))
}

/// Whether two lost devices of a disk that was never seen belong on one new disk: their vdevs share
/// a disk that works. If a vdev has lost several, the first goes with the first.
fn were_lost_together(one: &Member, other: &Member, all: &[Member]) -> bool {
    let is_nameless = |member: &Member| {
        member.disk.identity.serial.is_none() && member.disk.identity.wwn.is_none()
    };
    let rank = |member: &Member| {
        let mut lost = all
            .iter()
            .filter(|lost| !lost.serves() && lost.is_beside(member));
        lost.position(|lost| lost.disk.guid == member.disk.guid)
    };
    !one.serves()
        && (is_nameless(one) || is_nameless(other))
        && rank(one) == rank(other)
        && working_beside(one, all)
            .any(|ours| working_beside(other, all).any(|theirs| ours.shares_disk(theirs)))
}

fn listed(commands: impl Iterator<Item = String>) -> String {
    commands
        .map(|command| format!("`{command}`"))
        .collect::<Vec<_>>()
        .join(" and ")
}
