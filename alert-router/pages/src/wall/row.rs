//! What is written and drawn for one tile.

use gjallarhorn_daemon::text::{first_names, printable};
use gjallarhorn_daemon::time::time_of_day;
use sha2::{Digest, Sha256};

use super::accepted;
use super::basics::Cell;
use super::figures::Figure;
use super::marks::{self, Mark};
use super::named;
use super::reasons::Reason;
use super::supply::Service;
use super::tiles::{Details, Kind, State, Tile};
use super::words::{self, LONGEST_NAME, bytes, counted, name, percent, seconds, share};

/// A tile on the page. If there is no room, the page leaves out `extras`, then `details`, then what
/// is drawn.
#[derive(Clone, Debug)]
pub(super) struct Row {
    /// What the page asks for to open it.
    pub(super) id: String,
    pub(super) state: State,
    pub(super) name: String,
    pub(super) host: String,
    /// Another tile has the same name, so its host is never left out.
    pub(super) needs_host: bool,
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
            needs_host: false,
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
    pub(super) fn of_service(service: &Service, details: &Details, reasons: Vec<Reason>) -> Row {
        let place = (service.name, service.ups.as_deref().unwrap_or_default());
        let mut row = Row::new(None, place, service.state, reasons);
        row.value.clone_from(&service.value);
        if service.alerts.is_empty() {
            row.say(service.trouble.clone());
        }
        let own = accepted::of_service(&details.accepted, service);
        row.details.extend(accepted::words(&own));
        row
    }

    /// `reasons` are the alerts about the tile that the band does not show.
    pub(super) fn of(tile: &Tile, details: &Details, reasons: Vec<Reason>) -> Row {
        let place = (tile.name.as_str(), tile.host.as_str());
        let mut row = Row::new(Some(tile.kind), place, tile.state, reasons);
        match tile.kind {
            Kind::Pool => row.pool(tile, details),
            Kind::Cluster => row.cluster(tile, details),
            Kind::Backup => row.backup(tile, details),
            Kind::Coverage => row.coverage(tile, details),
            Kind::Host => row.host(tile, details),
            Kind::Alert => {}
        }
        let own = accepted::of_tile(&details.accepted, tile);
        row.details.extend(accepted::words(&own));
        if tile.state > State::Ok {
            row.explain(tile, details);
        }
        row
    }

    /// Says why a tile is not green, unless an alert, or what it shows already, says the same.
    fn explain(&mut self, tile: &Tile, details: &Details) {
        let mut words = tile.judged.word.to_owned();
        let lacks_data = tile.state == State::Unknown && !tile.judged.of_alert;
        if let Some(since) = tile.no_data_since.filter(|_| lacks_data) {
            words = format!("no data since {}", time_of_day(&since));
        } else if tile.kind == Kind::Alert {
            "fires in Prometheus".clone_into(&mut words);
        }
        let reasons = self.reasons.iter().map(|reason| &reason.words);
        let is_said = reasons
            .chain([&self.value, &self.legend])
            .any(|one| one.contains(&words));

        if self.value.is_empty() && self.cells.is_empty() && self.legend.is_empty() {
            if self.reasons.is_empty() {
                self.value = words;
            }
        // Without rules nothing is green, and the page says why.
        } else if tile.alerts.is_empty() && (details.has_rules || tile.state > State::Unknown) {
            self.say(disk_trouble(tile, details).or((!is_said).then_some(words)));
        }
    }

    fn say(&mut self, words: Option<String>) {
        let reason = words.map(|words| Reason { words, path: None });
        self.reasons.extend(reason);
    }

    fn pool(&mut self, tile: &Tile, Details { figures, disks, .. }: &Details) {
        let state = |figure| {
            let series = figures.series(tile, figure).first();
            series.map(|one| printable(one.label("state"), 12).to_uppercase())
        };
        if let Some(used) = figures.number(tile, Figure::Used) {
            self.bar = Some(percent(used));
            self.value = match figures.number(tile, Figure::Size) {
                Some(size) => format!("{} of {}", share(used), bytes(size)),
                None => format!("{} used", share(used)),
            };
        }
        self.marks = marks::few(disks.of_tile(tile).map(Mark::of_disk));
        let mut legend = Vec::from_iter(state(Figure::PoolState));
        match figures.number(tile, Figure::Tolerated) {
            Some(0.0) if figures.number(tile, Figure::Designed) == Some(0.0) => {
                legend.push("no redundancy".to_owned());
            }
            Some(disks) if disks < 0.0 => legend.push("data unavailable".to_owned()),
            Some(disks) => legend.push(can_lose(disks, "disk")),
            None => {}
        }
        let spares = disks.of_tile(tile).filter(|disk| disk.is_spare);
        let is_usable = |class| !matches!(class, "lost" | "fails");
        match spares.filter(|disk| is_usable(disk.verdict.class)).count() {
            0 => {}
            count => legend.push(counted(count as f64, "spare")),
        }
        self.legend = legend.join(", ");

        if self.value.is_empty() && self.legend.is_empty() {
            self.details
                .extend(state(Figure::LastState).map(|state| format!("last seen {state}")));
        }
        self.details
            .extend(figures.full_in(tile).map(words::full_in));
        if let Some(scan) = figures.series(tile, Figure::Scan).first() {
            let done = share(scan.value.1.parse().unwrap_or_default());
            let what = printable(scan.label("function"), 12);
            self.details.push(format!("{what} {done} done"));
        } else if let Some(age) = figures.number(tile, Figure::Scrubbed) {
            self.details.push(format!("scrubbed {} ago", seconds(age)));
        }
    }

    fn cluster(&mut self, tile: &Tile, details: &Details) {
        match details.figures.number(tile, Figure::Nodes) {
            // Its alert or its verdict says the same, or worse.
            Some(nodes) if nodes < 1.0 && tile.state > State::Unknown => {}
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
        self.bar = figures.number(tile, Figure::Waited).map(percent);
        self.legend = match figures.number(tile, Figure::DueIn) {
            Some(left) if left >= 0.0 => format!("deadline in {}", seconds(left)),
            Some(left) if tile.alerts.is_empty() => format!("OVERDUE for {}", seconds(-left)),
            None if tile.state == State::Ok => "by hand".to_owned(),
            _ => String::new(),
        };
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
        let count = |states: &[&str]| -> f64 {
            let all = details.figures.series(tile, Figure::Volumes).iter();
            let own = all.filter(|one| states.contains(&one.label("state")));
            own.filter_map(named::value).fold(0.0, |sum, one| sum + one)
        };
        let covered = count(&["covered"]);
        let all = covered + count(&["none", "dropped", "late", "unknown", "new"]);
        // Without the list, it is not known that there are none.
        if all > 0.0 || tile.state == State::Ok {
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
        let cells = basics.cells(tile);
        if tile.state == State::Ok || cells.iter().any(|cell| !cell.text.is_empty()) {
            self.cells = cells;
        }
        self.extras = basics.extras(tile);
    }
}

/// The worst disk of a tile, if it is as bad as the tile.
fn disk_trouble(tile: &Tile, details: &Details) -> Option<String> {
    let disks = details.disks.of_tile(tile);
    let disk = disks.max_by_key(|disk| disk.verdict)?;
    if State::from(disk.verdict.verdict) < tile.state {
        return None;
    }
    let word = disk.verdict.word;
    let alike = details.disks.of_tile(tile);
    match alike.filter(|one| one.verdict.word == word).count() {
        1 => Some(format!("{}: {word}", disk.short_name())),
        count => Some(format!("{count} disks: {word}")),
    }
}

fn can_lose(count: f64, what: &str) -> String {
    if count < 1.0 {
        return "can lose 0\u{a0}more".to_owned();
    }
    format!("can lose {}", counted(count, what))
}
