//! Compares what a phone has shown with what has happened. All times are Unix seconds.

use super::events::{Fault, Host, Kind};
use super::phone::{Line, Target};

const MINUTE: u64 = 60;
/// How long after its repair a fault may still ring: the message may have been on its way.
const LATE_RING: u64 = 5 * MINUTE;

#[derive(Clone, Copy, Debug)]
pub(super) struct Period {
    from: u64,
    /// `u64::MAX` while it lasts.
    until: u64,
}

impl Period {
    pub(super) fn closed(from: u64, until: u64) -> Period {
        Period { from, until }
    }
}

/// A time in which a host was not in the network, or had a maintenance.
#[derive(Clone, Copy, Debug)]
pub(super) struct Outage {
    pub(super) host: Host,
    pub(super) period: Period,
}

#[derive(Debug)]
pub(super) struct History {
    began: u64,
    faults: Vec<(Fault, Period)>,
    pub(super) outages: Vec<Outage>,
    pub(super) maintenances: Vec<Outage>,
    notes: Vec<(u64, String)>,
}

#[derive(Debug)]
pub(super) struct Verdict {
    /// Events and messages in their order, and the figures of the run.
    pub(super) transcript: String,
    pub(super) mistakes: Vec<String>,
}

impl Fault {
    /// How long it may stay untold while nothing else is in the way.
    fn allowance(&self) -> u64 {
        match &self.kind {
            // Their rules wait for ten minutes.
            Kind::Off | Kind::Drained | Kind::Crashing => 14 * MINUTE,
            Kind::DiskFull | Kind::RouterStopped => 9 * MINUTE,
            Kind::BadFile
            | Kind::EmptyFile
            | Kind::UnreadableSecret
            | Kind::WebhookDeleted
            | Kind::CardFull
            | Kind::CardReadOnly => 2 * MINUTE,
            kind if kind.breaks_chain() => 10 * MINUTE,
            _ => 5 * MINUTE,
        }
    }

    /// Whether a text is about the thing that has this fault.
    pub(super) fn is_subject_of(&self, text: &str) -> bool {
        let things: &[&str] = match &self.kind {
            // It is mounted at `/`. The other disks have no mount point.
            Kind::DiskErrors(device) if device.starts_with("sd") => &[device, "the system disk"],
            Kind::DiskErrors(device) => &[device],
            Kind::Degraded | Kind::NoRedundancy => &["pool tank"],
            Kind::DiskFull => &[
                "/var/data is 100 % full",
                "system disk is 97 %",
                "full disk",
            ],
            Kind::Off => &["exporter", "hosts are not responding"],
            Kind::Drained => &["drained"],
            Kind::Crashing => &["kubelite", "API server"],
            Kind::AtLimit => &["memory"],
            Kind::BadFile | Kind::EmptyFile => &["configuration"],
            Kind::UnreadableSecret => &["the secret of", "configuration"],
            Kind::WebhookDeleted => return text.contains("phone"),
            Kind::CardFull => &["disk is full", "disk of the alert router"],
            Kind::CardReadOnly => &["disk is read-only", "disk of the alert router"],
            Kind::RouterStopped => &["cannot reach the alert router", "router down"],
            _ => {
                return ["alertmanager", "prometheus", "rules"]
                    .iter()
                    .any(|word| text.to_lowercase().contains(word));
            }
        };
        text.contains(self.host.name()) && things.iter().any(|thing| text.contains(thing))
    }

    /// Whether a message tells a person of it. A digest has no room in its line, so its list
    /// counts.
    fn is_told_by(&self, line: &Line) -> bool {
        let is_digest = line.text.contains(" alerts") && line.text.contains("First: ");
        let is_listed = is_digest
            && line
                .body
                .split(['\n', '\\'])
                .any(|row| self.is_subject_of(row));
        let must_be_red = self.kind.breaks_chain() || self.kind == Kind::NoRedundancy;
        line.rang
            && (self.is_subject_of(&line.text) || is_listed)
            && (line.text.contains('🔴') || !must_be_red)
    }
}

impl History {
    pub(super) fn new(began: u64) -> History {
        History {
            began,
            faults: Vec::new(),
            outages: Vec::new(),
            maintenances: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// Records a line for the transcript, and returns it with its time.
    pub(super) fn note(&mut self, at: u64, text: &str) -> String {
        self.notes.push((at, text.to_owned()));
        format!("{} {text}", self.clock(at))
    }

    pub(super) fn begin(&mut self, fault: Fault, at: u64) {
        self.faults.push((
            fault,
            Period {
                from: at,
                until: u64::MAX,
            },
        ));
    }

    pub(super) fn end(&mut self, fault: &Fault, at: u64) {
        for (_, period) in self.faults.iter_mut().filter(|(other, _)| other == fault) {
            period.until = period.until.min(at);
        }
    }

    pub(super) fn standing(&self) -> impl Iterator<Item = &Fault> {
        self.faults
            .iter()
            .filter(|(_, period)| period.until == u64::MAX)
            .map(|(fault, _)| fault)
    }

    /// Whether each of these faults was told on both targets, or is overdue.
    pub(super) fn is_settled(
        &self,
        lines: &[Line],
        now: u64,
        is_meant: impl Fn(&Fault) -> bool,
    ) -> bool {
        self.faults
            .iter()
            .filter(|(fault, _)| is_meant(fault))
            .all(|(fault, period)| {
                let is_told = |target| self.told_at(fault, *period, target, lines).is_some();
                self.targets(*period).into_iter().all(is_told) || now > self.due(fault, *period).1
            })
    }

    /// The targets that must tell of a fault: the phone and the mailbox, or the mailbox twice.
    fn targets(&self, period: Period) -> [Target; 2] {
        let stops_discord = |(other, lasted): &(Fault, Period)| {
            other.kind.stops_discord() && (lasted.from..=lasted.until).contains(&period.from)
        };
        if self.faults.iter().any(stops_discord) {
            return [Target::Mail; 2];
        }
        [Target::Discord, Target::Mail]
    }

    /// Since when nothing was in the way of a fault, and when it had to be told. Each obstacle
    /// starts its allowance anew.
    fn due(&self, fault: &Fault, period: Period) -> (u64, u64) {
        let outages = self
            .outages
            .iter()
            .filter(|outage| [Host::Monitor, fault.host].contains(&outage.host));
        let hides = |other: &Fault| {
            other.kind.stops_alerts() || (other.kind == Kind::Off && other.host == fault.host)
        };
        let others = self
            .faults
            .iter()
            .filter(|(other, _)| other != fault && hides(other));
        let mut obstacles: Vec<Period> = outages
            .map(|outage| outage.period)
            .chain(others.map(|other| other.1))
            .collect();
        obstacles.sort_by_key(|obstacle| obstacle.from);
        let mut clear = period.from;
        for obstacle in obstacles {
            if obstacle.from <= clear.saturating_add(fault.allowance()) {
                clear = clear.max(obstacle.until);
            }
        }
        (clear, clear.saturating_add(fault.allowance()))
    }

    /// The standing warnings may be told while `setup` still runs.
    fn earliest(&self, period: Period) -> u64 {
        if period.from <= self.began + 1 {
            0
        } else {
            period.from
        }
    }

    fn told_at(
        &self,
        fault: &Fault,
        period: Period,
        target: Target,
        lines: &[Line],
    ) -> Option<u64> {
        let mut later = lines.iter().filter(|line| {
            line.target == target && (self.earliest(period)..=period.until).contains(&line.at)
        });
        later
            .find(|line| fault.is_told_by(line))
            .map(|line| line.at)
    }

    pub(super) fn judge(&self, lines: &[Line]) -> Verdict {
        let (untold, waits) = self.untold(lines);
        let false_ends: Vec<&Line> = lines
            .iter()
            .filter(|line| self.is_false_end(line, lines))
            .collect();
        let rings: Vec<&Line> = lines
            .iter()
            .filter(|line| line.rang && line.target == Target::Discord)
            .collect();
        let groundless: Vec<&Line> = lines
            .iter()
            .filter(|line| line.rang && !self.has_ground(line))
            .collect();
        let is_needless = |line: &&&Line| !self.is_first(line, lines);
        let needless = rings.iter().filter(is_needless).count();

        let notes = self.notes.iter();
        let mut all: Vec<(u64, String)> = notes
            .map(|(at, text)| (*at, format!("{} {text}", self.clock(*at))))
            .collect();
        all.extend(lines.iter().map(|line| (line.at, self.describe(line))));
        all.sort_by_key(|(at, _)| *at);
        let mut transcript: Vec<String> = all.into_iter().map(|(_, text)| text).collect();
        transcript.extend(waits);
        transcript.push(format!(
            "{} events, {} faults: {} untold, {} false ✅, {} rings on Discord, {needless} of them needless, {} messages without a fault",
            self.notes.len(),
            self.faults.len(),
            untold.len(),
            false_ends.len(),
            rings.len(),
            groundless.len()
        ));
        let mut mistakes = untold;
        for (what, lines) in [
            ("a false ✅", false_ends),
            ("a ring without a fault", groundless),
        ] {
            mistakes.extend(
                lines
                    .iter()
                    .map(|line| format!("{what}: {}", self.describe(line))),
            );
        }
        Verdict {
            transcript: transcript.join("\n"),
            mistakes,
        }
    }

    /// The same, and each fault must ring once with one whole line, and not in its maintenance.
    pub(super) fn judge_strictly(&self, lines: &[Line]) -> Verdict {
        let mut verdict = self.judge(lines);
        for line in lines {
            let mistake = if line.first.contains("told late") {
                "a first message after the end"
            } else if !line.rang || !self.has_ground(line) {
                continue;
            } else if self.is_in_maintenance(line) {
                "a ring in a maintenance"
            } else if !self.is_first(line, lines) {
                "a second ring"
            } else if !is_whole(&line.text) {
                "no whole line"
            } else {
                continue;
            };
            let line = self.describe(line);
            verdict.mistakes.push(format!("{mistake}: {line}"));
        }
        verdict
    }

    /// Whether it is the first ring about a fault.
    fn is_first(&self, line: &Line, lines: &[Line]) -> bool {
        self.faults.iter().any(|(fault, period)| {
            fault.is_told_by(line)
                && self.told_at(fault, *period, line.target, lines) == Some(line.at)
        })
    }

    fn is_in_maintenance(&self, line: &Line) -> bool {
        self.maintenances.iter().any(|Outage { host, period }| {
            (period.from..period.until).contains(&line.at) && line.text.contains(host.name())
        })
    }

    /// The faults that a target did not get in time, and how long the others took.
    fn untold(&self, lines: &[Line]) -> (Vec<String>, Vec<String>) {
        let (mut untold, mut waits) = (Vec::new(), Vec::new());
        for (fault, period) in &self.faults {
            let told = self
                .targets(*period)
                .map(|target| self.told_at(fault, *period, target, lines));
            let (since, (_, due)) = (self.clock(period.from), self.due(fault, *period));
            match told {
                [Some(discord), Some(mail)] if discord.max(mail) <= due => {
                    waits.push(format!(
                        "told after {} s: {since} {fault:?}",
                        discord.max(mail).saturating_sub(period.from)
                    ));
                }
                // It began and ended in a maintenance.
                _ if self.was_held(fault, *period) => {}
                _ if self.keeps_returning(fault, *period) => {}
                _ => untold.push(format!(
                    "untold: {since} {fault:?}, due at {}; Discord and mail: {told:?}",
                    self.clock(due)
                )),
            }
        }
        (untold, waits)
    }

    /// The third warning about the same thing only changes the message of the second.
    fn keeps_returning(&self, fault: &Fault, lasted: Period) -> bool {
        let faults = self.faults.iter();
        let earlier = faults.filter(|(other, period)| other == fault && period.from < lasted.from);
        let is_warning = match fault.kind {
            Kind::Degraded | Kind::Drained | Kind::Crashing | Kind::AtLimit => true,
            Kind::Off => !fault.host.has_pool(),
            _ => false,
        };
        is_warning && earlier.count() >= 2
    }

    fn was_held(&self, fault: &Fault, lasted: Period) -> bool {
        self.maintenances.iter().any(|Outage { host, period }| {
            *host == fault.host && period.from <= lasted.from && lasted.until <= period.until
        })
    }

    /// A ✅ about a fault that stands, or on the message that told of one. Before it was told, a ✅
    /// may be about an earlier fault.
    fn is_false_end(&self, line: &Line, lines: &[Line]) -> bool {
        line.text.starts_with('✅')
            && self.faults.iter().any(|(fault, period)| {
                let is_known = self
                    .told_at(fault, *period, line.target, lines)
                    .is_some_and(|told| told < line.at);
                let is_first_fault = !self
                    .faults
                    .iter()
                    .any(|(other, earlier)| earlier.from < period.from && other.host == fault.host);
                let stands =
                    (period.from..period.until).contains(&line.at) && (is_known || is_first_fault);
                stands && (fault.is_subject_of(&line.text) || fault.is_subject_of(&line.first))
            })
    }

    fn has_ground(&self, line: &Line) -> bool {
        self.faults.iter().any(|(fault, period)| {
            let times = self.earliest(*period)..period.until.saturating_add(LATE_RING);
            // That no other alert can fire is worse than the fault of the card, so it rings.
            let is_card = matches!(fault.kind, Kind::CardFull | Kind::CardReadOnly);
            let follows = is_card && line.text.contains("stores no data");
            let is_about = fault.is_subject_of(&line.text) || fault.is_told_by(line);
            times.contains(&line.at) && (is_about || follows)
        })
    }

    /// Minutes and seconds since the end of the installation.
    fn clock(&self, at: u64) -> String {
        let seconds = at.saturating_sub(self.began);
        format!("[{:02}:{:02}]", seconds / MINUTE, seconds % MINUTE)
    }

    pub(super) fn describe(&self, line: &Line) -> String {
        let rang = if line.rang { ", rang" } else { "" };
        let clock = self.clock(line.at);
        format!("{clock}     {:?}{rang}: {}", line.target, line.text)
    }
}

/// Whether a line is about one alert, and was not cut. The name of a disk is always shortened.
fn is_whole(line: &str) -> bool {
    let line = line.replace("WWN …", "");
    !["…", ", also ", " more alert"]
        .iter()
        .any(|part| line.contains(part))
}

#[test]
fn the_judge_finds_each_kind_of_mistake() {
    let mistakes = |outage: Option<Period>, shown: &[(u64, bool, &str)]| {
        let mut history = History::new(0);
        history.begin(
            Fault {
                host: Host::Odin,
                kind: Kind::DiskErrors("sdb1".into()),
            },
            100,
        );
        history.outages.extend(outage.map(|period| Outage {
            host: Host::Monitor,
            period,
        }));
        let line = |(at, rang, text): (u64, bool, &str), target| Line {
            at,
            target,
            text: text.into(),
            first: text.into(),
            body: String::new(),
            rang,
        };
        let lines: Vec<Line> = shown
            .iter()
            .flat_map(|one| [line(*one, Target::Discord), line(*one, Target::Mail)])
            .collect();
        let mistakes = history.judge(&lines).mistakes;
        mistakes
            .first()
            .and_then(|mistake| mistake.split(':').next())
            .unwrap_or_default()
            .to_owned()
    };
    let told = "🟠 odin: disk sdb1 has errors";
    assert_eq!(mistakes(None, &[(200, true, told)]), "");
    assert_eq!(mistakes(None, &[(200, false, told)]), "untold");
    assert_eq!(
        mistakes(
            None,
            &[(200, true, "🟠 odin: disk sda1 has errors and 1 more")]
        ),
        "untold"
    );
    assert_eq!(mistakes(None, &[(500, true, told)]), "untold");
    assert_eq!(
        mistakes(Some(Period::closed(150, 300)), &[(500, true, told)]),
        ""
    );
    assert_eq!(
        mistakes(
            None,
            &[
                (200, true, told),
                (300, false, "✅ odin: disk sdb1, cleared")
            ]
        ),
        "a false ✅"
    );
    assert_eq!(
        mistakes(
            None,
            &[(200, true, told), (300, true, "🔴 pi-2: pool tank")]
        ),
        "a ring without a fault"
    );
}
