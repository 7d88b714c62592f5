//! What is written and drawn for one tile.

use gjallarhorn_daemon::text::{first_names, printable};
use gjallarhorn_daemon::time::time_of_day;
use sha2::{Digest, Sha256};

use super::basics::Cell;
use super::figures::Figure;
use super::marks::{self, Mark};
use super::reasons::Reason;
use super::supply::Service;
use super::tiles::{Details, Fact, Kind, State, Tile};
use super::words::{LONGEST_NAME, bytes, counted, name, percent, seconds, share};

/// A tile on the page. If there is no room, the page leaves out `extras`, then `details`, then what
/// is drawn.
#[derive(Clone, Debug)]
pub(super) struct Row {
    /// What the page asks for to open it.
    pub(super) id: String,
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

impl Row {
    fn new(kind: Option<Kind>, place: (&str, &str), state: State, reasons: Vec<Reason>) -> Row {
        Row {
            id: hex::encode(&Sha256::digest(format!("{kind:?} {place:?}"))[..4]),
            state,
            name: name(place.0),
            host: name(place.1),
            value: String::new(),
            cells: Vec::new(),
            bar: None,
            marks: Vec::new(),
            legend: String::new(),
            reasons,
            details: Vec::new(),
            extras: Vec::new(),
        }
    }

    /// `reasons` are the alerts about the service that the band does not show.
    pub(super) fn of_service(service: &Service, reasons: Vec<Reason>) -> Row {
        let place = (service.name, service.ups.as_deref().unwrap_or_default());
        let mut row = Row::new(None, place, service.state, reasons);
        row.value.clone_from(&service.value);
        if service.alerts.is_empty() {
            row.say(service.trouble.clone());
        }
        row
    }

    /// `reasons` are the alerts about the tile that the band does not show.
    pub(super) fn of(tile: &Tile, details: &Details, reasons: Vec<Reason>) -> Row {
        let place = (tile.name.as_str(), tile.host.as_str());
        let mut row = Row::new(Some(tile.kind), place, tile.state, reasons);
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
        row.say(missing_since(tile).map(|since| format!("some data missing since {since}")));
        row.say(disk_trouble(tile, details));
        row
    }

    fn say(&mut self, words: Option<String>) {
        let reason = words.map(|words| Reason { words, path: None });
        self.reasons.extend(reason);
    }

    fn pool(&mut self, tile: &Tile, Details { figures, disks, .. }: &Details) {
        if let Some(used) = known(tile, Fact::Used) {
            self.bar = Some(percent(used));
            self.value = match figures.number(tile, Figure::Size) {
                Some(size) => format!("{} of {}", share(used), bytes(size)),
                None => format!("{} used", share(used)),
            };
        }
        self.marks = marks::few(disks.of_tile(tile).map(Mark::of_disk));
        let mut words = Vec::new();
        if known(tile, Fact::NotOnline) > Some(0.0) {
            let state = figures.series(tile, Figure::PoolState).first();
            words.extend(state.map(|one| printable(one.label("state"), 12).to_uppercase()));
        }
        match known(tile, Fact::Tolerated) {
            Some(0.0) if figures.number(tile, Figure::Designed) == Some(0.0) => {
                words.push("no redundancy".to_owned());
            }
            Some(disks) if disks < 0.0 => words.push("data unavailable".to_owned()),
            Some(disks) => words.push(can_lose(disks, "disk")),
            None => {}
        }
        let spares = disks.of_tile(tile).filter(|disk| disk.is_spare);
        let is_usable = |class| !matches!(class, "lost" | "fails");
        match spares.filter(|disk| is_usable(disk.verdict.class)).count() {
            0 => {}
            count => words.push(counted(count as f64, "spare")),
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

    fn cluster(&mut self, tile: &Tile, details: &Details) {
        match known(tile, Fact::Tolerated) {
            // Its alert says the same.
            Some(nodes) if nodes < 1.0 && !self.reasons.is_empty() => {}
            Some(nodes) if nodes < 0.0 => self.value = "no quorum".to_owned(),
            Some(nodes) => self.value = can_lose(nodes, "node"),
            None => {}
        }
        let members = marks::members(tile, details);
        self.marks = marks::few(members.iter().map(|member| member.mark.clone()));
        let (up, down): (Vec<_>, Vec<_>) = members.into_iter().partition(|one| one.answers);
        let voters = up.iter().filter(|member| member.is_voter).count();
        if !down.is_empty() {
            let names = first_names(down.into_iter().map(|member| member.name), 2);
            self.legend = format!("member {names} down");
        } else if voters > 0 {
            self.legend = format!("{voters} of {voters} voters up");
        }
        if up.len() > voters {
            self.details
                .push(format!("{} in reserve", up.len() - voters));
        }
    }

    fn backup(&mut self, tile: &Tile, Details { figures, .. }: &Details) {
        if let Some(age) = figures.number(tile, Figure::Age) {
            self.value = format!("{} ago", seconds(age));
        }
        for (figure, word) in Figure::LACKS {
            let items = figures.series(tile, figure).iter();
            self.lack(items.map(|one| name(one.label("item"))).collect(), word);
        }
        if figures.has(tile, Figure::Paused) {
            self.say(Some("paused".to_owned()));
        } else if !tile.facts.contains_key(&Fact::DueIn) {
            "by hand".clone_into(&mut self.legend);
        }
        self.bar = figures.number(tile, Figure::Waited).map(percent);
        if let Some(left) = known(tile, Fact::DueIn)
            && left >= 0.0
        {
            self.legend = format!("deadline in {}", seconds(left));
        }
        match figures.number(tile, Figure::ReadBack) {
            Some(f64::INFINITY) if !figures.has(tile, Figure::Age) => {}
            Some(f64::INFINITY) => self.details.push("made, not read back".to_owned()),
            Some(age) => self.details.push(format!("read back {} ago", seconds(age))),
            None => {}
        }
    }

    /// Says `word` about the items of a backup that have no good one.
    fn lack(&mut self, items: Vec<String>, word: &str) {
        if items.is_empty() {
            return;
        }
        if self.value.is_empty() {
            word.clone_into(&mut self.value);
            // Its alert says the same.
            self.reasons.retain(|reason| reason.words != word);
        } else {
            let items = first_names(items.into_iter(), 1);
            self.say(Some(format!("{items}: {word}")));
        }
    }

    fn coverage(&mut self, tile: &Tile, details: &Details) {
        let count = |fact| known(tile, fact).unwrap_or_default();
        let covered = count(Fact::Covered);
        let all = covered + count(Fact::NotCovered) + count(Fact::MaybeCovered);
        // Without the list, it is not known that there are none.
        if all > 0.0 || count(Fact::NotListed) == 0.0 {
            self.legend = format!("{covered:.0} of {all:.0} volumes have a copy");
        }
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
}

/// The worst disk of a tile, unless an alert speaks of it.
fn disk_trouble(tile: &Tile, details: &Details) -> Option<String> {
    let disks = details.disks.of_tile(tile);
    let disk = disks.max_by_key(|disk| disk.verdict.state)?;
    // Without rules no disk is green, and the page says why.
    let is_news = tile.alerts.is_empty() && details.has_rules;
    if !is_news || disk.verdict.state == State::Ok {
        return None;
    }
    let word = disk.verdict.word;
    let alike = details.disks.of_tile(tile);
    match alike.filter(|one| one.verdict.word == word).count() {
        1 => Some(format!("{}: {word}", disk.short_name())),
        count => Some(format!("{count} disks: {word}")),
    }
}

/// What a tile says that has no current numbers.
fn without_numbers(tile: &Tile) -> Option<String> {
    if tile.is_down() {
        return Some("no answer".into());
    }
    let has_numbers = tile.facts.values().any(|value| !value.is_nan());
    if let Some(since) = missing_since(tile)
        && !has_numbers
    {
        return Some(format!("no data since {since}"));
    }
    if tile.kind == Kind::Alert && tile.state > State::Unknown {
        return Some("fires in Prometheus".into());
    }
    if !has_numbers {
        return Some("unknown".into());
    }
    None
}

/// Since when an alert about a tile has no data, unless another one says more.
fn missing_since(tile: &Tile) -> Option<String> {
    if tile.state != State::Unknown {
        return None;
    }
    tile.no_data_since.as_ref().map(time_of_day)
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
        Fact::DueIn => format!("OVERDUE for {}", seconds(-value)),
        Fact::WeakPower => "weak power supply".into(),
        Fact::PartsMissing => format!("{} missing", counted(value, "part")),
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

fn can_lose(count: f64, what: &str) -> String {
    if count < 1.0 {
        return "can lose 0\u{a0}more".to_owned();
    }
    format!("can lose {}", counted(count, what))
}
