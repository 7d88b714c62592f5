//! The small marks of a tile: one for each disk of a pool, or member of a cluster.

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::names::without_port;

use super::disks::Disk;
use super::figures::Figure;
use super::tile::{State, Tile, label};
use super::tiles::Details;
use super::{named, words};

/// The most disks or members that are drawn.
const MOST: usize = 36;

#[derive(Clone, Debug)]
pub(super) struct Mark {
    /// `works`, `waits`, `unsure`, `warns`, `fails` or `lost`.
    pub(super) class: &'static str,
    /// The bay of a disk, if it fits.
    pub(super) text: String,
}

impl Mark {
    /// Without a bay, a sign tells a fault to those who see no colours.
    pub(super) fn new(class: &'static str, bay: &str) -> Mark {
        let text = match class {
            _ if (1..=2).contains(&bay.len()) => bay,
            "lost" => "×",
            "warns" | "fails" => "!",
            _ => "",
        };
        Mark {
            class,
            text: text.to_owned(),
        }
    }

    pub(super) fn of_disk(disk: &Disk) -> Mark {
        match disk.verdict.class {
            "works" if disk.is_spare => Mark::new("waits", &disk.bay),
            class => Mark::new(class, &disk.bay),
        }
    }

    /// Faults come first, then what is not known.
    pub(super) fn rank(&self) -> u8 {
        match self.class {
            "works" | "waits" => 2,
            "unsure" => 1,
            _ => 0,
        }
    }
}

/// The marks that fit on a tile. If there are too many, green ones are left out first.
pub(super) fn few(marks: impl Iterator<Item = Mark>) -> Vec<Mark> {
    let mut marks: Vec<(usize, Mark)> = marks.enumerate().collect();
    marks.sort_by_key(|(_, mark)| mark.rank());
    marks.truncate(MOST);
    marks.sort_by_key(|(place, _)| *place);
    marks.into_iter().map(|(_, mark)| mark).collect()
}

/// A member of a cluster.
pub(super) struct Member {
    pub(super) name: String,
    pub(super) is_voter: bool,
    pub(super) is_leader: bool,
    pub(super) answers: bool,
    pub(super) mark: Mark,
}

/// The voters first, each kind by name.
pub(super) fn members(tile: &Tile, details: &Details) -> Vec<Member> {
    let series = |figure| details.figures.series(tile, figure).iter();
    let member = |one: &Series, is_voter| {
        let node = one.label("node");
        let answers = named::value(one) == Some(1.0);
        let class = match state(tile, node, details) {
            _ if !answers => "lost",
            State::Warning | State::Critical => "warns",
            State::Unknown => "unsure",
            State::Ok if is_voter => "works",
            State::Ok => "waits",
        };
        Member {
            name: words::name(node),
            is_voter,
            is_leader: series(Figure::Leader).any(|leader| leader.label("node") == node),
            answers,
            mark: Mark::new(class, ""),
        }
    };
    let voters = series(Figure::Voter).map(|one| member(one, true));
    let others = series(Figure::OtherMember).map(|one| member(one, false));
    let mut members: Vec<Member> = voters.chain(others).collect();
    members.sort_by_key(|member| (!member.is_voter, member.name.clone()));
    members
}

/// What the alerts about a cluster say of one member.
fn state(tile: &Tile, node: &str, details: &Details) -> State {
    let best = if details.has_rules {
        State::Ok
    } else {
        State::Unknown
    };
    let about_it = details.alerts.iter().filter(|alert| {
        let names = ["node", "instance"].map(|name| without_port(label(&alert.labels, name)));
        label(&alert.labels, "cluster") == tile.name && names.contains(&node)
    });
    about_it.map(|alert| alert.state).fold(best, State::max)
}
