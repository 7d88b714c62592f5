//! What is written and drawn for one tile.

use super::figures::Figure;
use super::reasons::Reason;
use super::tiles::{Details, Fact, Kind, State, Tile};
use crate::api::prometheus::Series;
use crate::text::{first_names, printable};
use crate::time::{span, time_of_day};

/// The most disks or members that are drawn.
const MOST_MARKS: usize = 36;
/// The most characters of a name.
pub(super) const LONGEST_NAME: usize = 40;

/// A tile on the page. If there is no room, the page leaves out `extras`, then `details`, then what
/// is drawn.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub(super) state: State,
    pub(super) name: String,
    pub(super) host: String,
    /// Its main number, beside the name.
    pub(super) value: String,
    /// The numbers of a host, in the columns of `basics::COLUMNS`.
    pub(super) cells: Vec<Cell>,
    /// What is used up, in percent.
    pub(super) bar: Option<u8>,
    pub(super) marks: Vec<Mark>,
    /// What stands beside the marks.
    pub(super) legend: String,
    /// What is wrong or not known.
    pub(super) reasons: Vec<Reason>,
    pub(super) details: Vec<String>,
    pub(super) extras: Vec<String>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Cell {
    pub(super) text: String,
    pub(super) bar: Option<u8>,
}

/// A disk, or a member of a cluster.
#[derive(Clone, Debug)]
pub(super) struct Mark {
    /// `works`, `waits` or `lost`.
    pub(super) class: &'static str,
    /// The bay of a disk, if it fits.
    pub(super) text: String,
}

impl Row {
    /// `reasons` are the alerts about the tile that the band does not show.
    pub(super) fn of(tile: &Tile, details: &Details, reasons: Vec<Reason>) -> Row {
        let mut row = Row {
            state: tile.state,
            name: printable(&tile.name, LONGEST_NAME),
            host: printable(&tile.host, LONGEST_NAME),
            value: String::new(),
            cells: Vec::new(),
            bar: None,
            marks: Vec::new(),
            legend: String::new(),
            reasons,
            details: Vec::new(),
            extras: Vec::new(),
        };
        if let Some(words) = without_numbers(tile) {
            // Its alert says the same.
            if row.reasons.is_empty() {
                row.value = words;
            }
            return row;
        }
        match tile.kind {
            Kind::Pool => row.pool(tile, details),
            Kind::Cluster => row.cluster(tile, details),
            Kind::Backup => row.backup(tile, details),
            Kind::Coverage => row.coverage(tile, details),
            Kind::Host => row.host(tile, details),
            Kind::Alert => {}
        }
        for (fact, value) in &tile.facts {
            // An alert says what is wrong, but not what is unknown.
            if tile.alerts.is_empty() || fact.state(*value) == State::Unknown {
                row.say(trouble(*fact, *value));
            }
        }
        row
    }

    fn say(&mut self, words: Option<String>) {
        let reason = words.map(|words| Reason { words, path: None });
        self.reasons.extend(reason);
    }

    fn pool(&mut self, tile: &Tile, Details { figures, .. }: &Details) {
        if let Some(used) = known(tile, Fact::Used) {
            self.bar = Some(percent(used));
            self.value = match figures.number(tile, Figure::Size) {
                Some(size) => format!("{} of {}", share(used), bytes(size)),
                None => format!("{} used", share(used)),
            };
        }
        // A disk keeps the end of its path when a spare comes.
        let place = |one: &Series| {
            let disk = one.label("vdev").rsplit('/').next().map(str::to_owned);
            (one.label("bay").parse::<u32>().unwrap_or(u32::MAX), disk)
        };
        self.draw(figures.series(tile, Figure::Disk), "works", place);
        let spares = figures.series(tile, Figure::Spare);
        self.draw(spares, "waits", place);
        let mut words = Vec::new();
        if known(tile, Fact::NotOnline) > Some(0.0) {
            let state = figures.series(tile, Figure::PoolState).first();
            words.extend(state.map(|one| printable(one.label("state"), 12).to_uppercase()));
            // The line of an alert may have it too.
            words.retain(|state| self.reasons.iter().all(|one| !one.words.contains(state)));
        }
        match known(tile, Fact::Tolerated) {
            Some(0.0) if figures.number(tile, Figure::Designed) == Some(0.0) => {
                words.push("no redundancy".to_owned());
            }
            Some(disks) if disks < 0.0 => words.push("data unavailable".to_owned()),
            Some(disks) => words.push(can_lose(disks, "disk")),
            None => {}
        }
        match spares.iter().filter(|one| works(one)).count() {
            0 => {}
            1 => words.push("1\u{a0}spare".to_owned()),
            count => words.push(format!("{count}\u{a0}spares")),
        }
        self.legend = words.join(", ");
        if let Some(scan) = figures.series(tile, Figure::Scan).first() {
            let done = share(scan.value.1.parse().unwrap_or_default());
            let what = printable(scan.label("function"), 12);
            self.details.push(format!("{what} {done} done"));
        } else if let Some(age) = figures.number(tile, Figure::Scrubbed) {
            self.details.push(format!("scrubbed {} ago", seconds(age)));
        }
    }

    fn cluster(&mut self, tile: &Tile, Details { figures, .. }: &Details) {
        match known(tile, Fact::Tolerated) {
            // Its alert says the same.
            Some(nodes) if nodes < 1.0 && !self.reasons.is_empty() => {}
            Some(nodes) if nodes < 0.0 => self.value = "no quorum".to_owned(),
            Some(nodes) => self.value = can_lose(nodes, "node"),
            None => {}
        }
        let voters = figures.series(tile, Figure::Voter);
        let others = figures.series(tile, Figure::OtherMember);
        let name = |one: &Series| one.label("node").to_owned();
        self.draw(voters, "works", name);
        self.draw(others, "waits", name);
        let up = |members: &[Series]| members.iter().filter(|one| works(one)).count();
        let down = voters.iter().chain(others).filter(|one| !works(one));
        let down: Vec<String> = down
            .map(|one| printable(&name(one), LONGEST_NAME))
            .collect();
        if !down.is_empty() {
            self.legend = format!("member {} down", first_names(down.into_iter(), 2));
        } else if !voters.is_empty() {
            self.legend = format!("{} of {} voters up", up(voters), voters.len());
        }
        if up(others) > 0 {
            self.details.push(format!("{} in reserve", up(others)));
        }
    }

    fn backup(&mut self, tile: &Tile, Details { figures, .. }: &Details) {
        if let Some(age) = figures.number(tile, Figure::Age) {
            self.value = format!("{} ago", seconds(age));
        }
        self.bar = figures.number(tile, Figure::Waited).map(percent);
        if let Some(left) = known(tile, Fact::DueIn)
            && left >= 0.0
        {
            self.legend = format!("deadline in {}", seconds(left));
        }
        match figures.number(tile, Figure::ReadBack) {
            Some(f64::INFINITY) => self.details.push("not read back yet".to_owned()),
            Some(age) => self.details.push(format!("read back {} ago", seconds(age))),
            None => {}
        }
    }

    fn coverage(&mut self, tile: &Tile, details: &Details) {
        let count = |fact| known(tile, fact).unwrap_or_default();
        let covered = count(Fact::Covered);
        let all = covered + count(Fact::NotCovered) + count(Fact::MaybeCovered);
        self.legend = format!("{covered:.0} of {all:.0} volumes have a copy");
        if let Some(share) = details.shares.get(&tile.host) {
            self.details.push(share.count());
            let others = share.others(1);
            self.extras
                .extend(others.map(|names| printable(&names, 2 * LONGEST_NAME)));
        }
    }

    fn host(&mut self, tile: &Tile, Details { basics, .. }: &Details) {
        self.cells = basics.cells(tile);
        self.extras = basics.extras(tile);
        for words in basics.unknown(tile) {
            self.say(Some(words));
        }
    }

    /// Adds a mark for each series, in the order of `place`. `class` is that of one that works.
    fn draw<T: Ord>(
        &mut self,
        series: &[Series],
        class: &'static str,
        place: impl Fn(&Series) -> T,
    ) {
        let mut series: Vec<&Series> = series.iter().collect();
        // If there are too many, none that is lost is left out.
        series.sort_by_key(|one| works(one));
        series.truncate(MOST_MARKS);
        series.sort_by_key(|one| place(one));
        for one in series {
            let text = match one.label("bay") {
                bay if (1..=2).contains(&bay.len()) => bay,
                _ if works(one) => "",
                _ => "×",
            };
            self.marks.push(Mark {
                class: if works(one) { class } else { "lost" },
                text: text.to_owned(),
            });
        }
    }
}

/// What a tile says that has no current numbers.
fn without_numbers(tile: &Tile) -> Option<String> {
    if tile.is_down() {
        return Some("no answer".into());
    }
    if let Some(since) = tile.no_data_since
        && tile.state == State::Unknown
    {
        return Some(format!("no data since {}", time_of_day(&since)));
    }
    if tile.kind == Kind::Alert && tile.state > State::Unknown {
        return Some("fires in Prometheus".into());
    }
    if tile.facts.values().all(|value| value.is_nan()) {
        return Some("unknown".into());
    }
    None
}

/// The words for a number that is missing, or for bad news that nothing else on the tile shows.
fn trouble(fact: Fact, value: f64) -> Option<String> {
    if value.is_nan() {
        let what = match fact {
            Fact::Tolerated => "redundancy",
            Fact::Used => "space",
            Fact::DueIn => "next backup",
            Fact::Celsius => "temperature",
            Fact::WeakPower => "power",
            Fact::NotOnline => "state",
            _ => return None,
        };
        return Some(format!("{what} unknown"));
    }
    if fact.state(value) == State::Ok {
        return None;
    }
    Some(match fact {
        Fact::Down => "one exporter does not answer".into(),
        Fact::DueIn => format!("overdue for {}", seconds(-value)),
        Fact::WeakPower => "power supply too weak".into(),
        Fact::PartsMissing if value < 2.0 => "1\u{a0}part missing".into(),
        Fact::PartsMissing => format!("{value:.0}\u{a0}parts missing"),
        Fact::NewestBad => "last backup not good".into(),
        Fact::NotCovered => format!("{value:.0}\u{a0}not backed up"),
        Fact::MaybeCovered => format!("{value:.0}\u{a0}unknown"),
        Fact::NotListed => "list unreadable".into(),
        Fact::Tolerated | Fact::Used | Fact::Celsius | Fact::NotOnline | Fact::Covered => {
            return None;
        }
    })
}

fn known(tile: &Tile, fact: Fact) -> Option<f64> {
    let value = tile.facts.get(&fact).copied();
    value.filter(|value| !value.is_nan())
}

fn works(series: &Series) -> bool {
    series.value.1 == "1"
}

fn can_lose(count: f64, what: &str) -> String {
    match count {
        ..1.0 => "can lose 0\u{a0}more".to_owned(),
        ..2.0 => format!("can lose 1\u{a0}{what}"),
        _ => format!("can lose {count:.0}\u{a0}{what}s"),
    }
}

pub(super) fn percent(share: f64) -> u8 {
    (share * 100.0).round().clamp(0.0, 100.0) as u8
}

pub(super) fn share(share: f64) -> String {
    format!("{}%", percent(share))
}

/// `22 TiB`, in the units of `zfs list` and of the messages.
fn bytes(mut size: f64) -> String {
    let mut unit = "B";
    for larger in ["KiB", "MiB", "GiB", "TiB", "PiB"] {
        if size >= 1000.0 {
            size /= 1024.0;
            unit = larger;
        }
    }
    let decimals = usize::from(size < 9.95);
    format!("{size:.decimals$}\u{a0}{unit}")
}

/// A number of seconds in the fewest words, on one line.
fn seconds(value: f64) -> String {
    span(((value * 1000.0) as i64).max(1000)).replace(' ', "\u{a0}")
}
