//! What happens in a house, and a sequence of it that depends only on its seed.

use gjallarhorn_rig::dice::Dice;

/// The hosts of README.md.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Host {
    Monitor,
    Odin,
    Pi,
    /// It is removed and added again.
    Guest,
    /// Only a cluster has these.
    Pi4,
    Pi5,
}

impl Host {
    pub(super) const ALL: [Host; 4] = [Host::Monitor, Host::Odin, Host::Pi, Host::Guest];

    pub(super) fn name(self) -> &'static str {
        ["pi-1", "odin", "pi-2", "pi-3", "pi-4", "pi-5"][self as usize]
    }

    /// The node of a cluster with this number.
    pub(super) fn of_node(number: u8) -> Host {
        [Host::Monitor, Host::Pi, Host::Guest, Host::Pi4, Host::Pi5][usize::from(number) - 1]
    }

    pub(super) fn has_pool(self) -> bool {
        matches!(self, Host::Odin | Host::Pi)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The file system on this device has errors: a warning. All of one host are one group.
    DiskErrors(String),
    /// The pool has lost one disk: a warning.
    Degraded,
    /// It has lost two: critical.
    NoRedundancy,
    /// The system disk is full. The exporter and a node_exporter both see that.
    DiskFull,
    Off,
    /// A node is drained, and the app with a volume on it cannot start.
    Drained,
    /// The kubelite of a node crashes again and again.
    Crashing,
    /// The app on a node was killed at its memory limit.
    AtLimit,
    AlertmanagerDead,
    PrometheusDead,
    /// Prometheus runs without rules.
    NoRules,
    /// It has only the Watchdog alert of another project.
    OtherRules,
    /// `router.yaml` has a typing error.
    BadFile,
    /// `router.yaml` is empty, as after a power cut during an edit.
    EmptyFile,
    /// The router starts, and may not read the file with its webhook.
    UnreadableSecret,
    WebhookDeleted,
    /// The disk of the router and Prometheus.
    CardFull,
    CardReadOnly,
    RouterStopped,
}

impl Kind {
    pub(super) fn breaks_chain(&self) -> bool {
        matches!(
            self,
            Kind::AlertmanagerDead | Kind::PrometheusDead | Kind::NoRules | Kind::OtherRules
        )
    }

    /// Whether no alert of a rule can be told while it lasts.
    pub(super) fn stops_alerts(&self) -> bool {
        self.breaks_chain()
            || matches!(
                self,
                Kind::CardFull | Kind::CardReadOnly | Kind::RouterStopped
            )
    }

    pub(super) fn stops_discord(&self) -> bool {
        matches!(self, Kind::UnreadableSecret | Kind::WebhookDeleted)
    }

    pub(super) fn hides_others(&self) -> bool {
        self.stops_alerts() || *self == Kind::Off
    }

    fn is_of_pool(&self) -> bool {
        matches!(self, Kind::Degraded | Kind::NoRedundancy)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Fault {
    pub(super) host: Host,
    pub(super) kind: Kind,
}

/// A boot, and how many seconds later the host gets its address.
#[derive(Clone, Copy, Debug)]
pub(super) struct Start {
    pub(super) host: Host,
    pub(super) address_after: u64,
}

#[derive(Clone, Debug)]
pub(super) enum Event {
    Pause(u64),
    /// Waits until each fault was told, or is overdue.
    AllTold,
    Fail(Fault),
    /// A person repairs a fault only after hearing of it.
    Repair(Fault),
    Reboot(Start),
    /// The disk of odin that has a standing warning gets another letter.
    NewLetter,
    /// All hosts and the DNS server lose their power. The hosts start in this order, and DNS so
    /// many seconds after the last.
    PowerCut {
        starts: Vec<Start>,
        dns_after: u64,
    },
    /// The packages in `dist` are installed, also if they are there already.
    Upgrade(Host),
    AddGuest,
    RemoveGuest,
    /// The monitoring host dies, and a new one with another address gets its saved files.
    Rebuild,
}

/// The two warnings that are never repaired.
pub(super) fn standing() -> [Fault; 2] {
    [(Host::Odin, "sda1"), (Host::Pi, "mmcblk0p2")].map(|(host, device)| Fault {
        host,
        kind: Kind::DiskErrors(device.into()),
    })
}

/// So many events, with pauses between them.
pub(super) fn seeded(seed: u64, count: usize) -> Vec<Event> {
    let mut author = Author {
        dice: Dice::new(seed),
        faults: Vec::new(),
        has_guest: true,
        disks: 0,
    };
    let mut events = vec![Event::AllTold];
    let mut chosen = 0;
    while chosen < count {
        if let Some(event) = author.next() {
            let boots = matches!(
                event,
                Event::PowerCut { .. }
                    | Event::Reboot(Start {
                        host: Host::Odin,
                        ..
                    })
            );
            events.extend([Event::Pause(10 + author.dice.below(40)), event]);
            events.extend(
                (boots && author.running().contains(&Host::Odin)).then_some(Event::NewLetter),
            );
            chosen += 1;
        }
    }
    events
}

/// Chooses events that are possible after those before.
struct Author {
    dice: Dice,
    /// Those that may be repaired, the oldest first.
    faults: Vec<Fault>,
    has_guest: bool,
    disks: u64,
}

impl Author {
    /// `None` if what the dice have chosen is not possible now.
    fn next(&mut self) -> Option<Event> {
        let host = *self.pick(&self.running());
        let is_broken = self.faults.iter().any(|fault| fault.kind.breaks_chain());
        match self.dice.below(30) {
            0..=4 if host != Host::Monitor => {
                self.disks += 1;
                self.fail(host, Kind::DiskErrors(format!("nvme{}n1", self.disks)))
            }
            5..=9 if host.has_pool() && !self.has(host, Kind::is_of_pool) => {
                let kind = self.pick(&[Kind::Degraded, Kind::NoRedundancy]).clone();
                self.fail(host, kind)
            }
            10 if host != Host::Monitor
                && !self.faults.iter().any(|fault| fault.kind == Kind::Off) =>
            {
                self.fail(host, Kind::Off)
            }
            11 if !is_broken => {
                let kind = self
                    .pick(&[
                        Kind::AlertmanagerDead,
                        Kind::PrometheusDead,
                        Kind::NoRules,
                        Kind::OtherRules,
                    ])
                    .clone();
                self.fail(Host::Monitor, kind)
            }
            12..=16 => self.repair(is_broken),
            17..=18 => Some(Event::Reboot(self.start(host))),
            19 => Some(Event::Reboot(self.start(Host::Monitor))),
            20..=21 => Some(self.power_cut()),
            22..=23 => Some(Event::Upgrade(host)),
            24..=25 if !is_broken && !self.has(Host::Guest, |_| true) => {
                self.has_guest = !self.has_guest;
                Some(if self.has_guest {
                    Event::AddGuest
                } else {
                    Event::RemoveGuest
                })
            }
            _ => None,
        }
    }

    fn pick<'a, T>(&mut self, all: &'a [T]) -> &'a T {
        &all[self.dice.below(all.len() as u64) as usize]
    }

    fn has(&self, host: Host, is_meant: impl Fn(&Kind) -> bool) -> bool {
        self.faults
            .iter()
            .any(|fault| fault.host == host && is_meant(&fault.kind))
    }

    fn running(&self) -> Vec<Host> {
        let runs = |host: &Host| {
            (*host != Host::Guest || self.has_guest) && !self.has(*host, |kind| *kind == Kind::Off)
        };
        Host::ALL.into_iter().filter(runs).collect()
    }

    fn fail(&mut self, host: Host, kind: Kind) -> Option<Event> {
        self.faults.push(Fault { host, kind });
        self.faults.last().cloned().map(Event::Fail)
    }

    /// The oldest fault of which a person can hear.
    fn repair(&mut self, is_broken: bool) -> Option<Event> {
        let running = self.running();
        let can_be_heard = |fault: &Fault| match is_broken {
            true => fault.kind.breaks_chain(),
            false => fault.kind == Kind::Off || running.contains(&fault.host),
        };
        let oldest = self.faults.iter().position(can_be_heard)?;
        Some(Event::Repair(self.faults.remove(oldest)))
    }

    fn start(&mut self, host: Host) -> Start {
        Start {
            host,
            address_after: *self.pick(&[0, 6, 30, 30]),
        }
    }

    fn power_cut(&mut self) -> Event {
        let (mut hosts, mut starts) = (self.running(), Vec::new());
        while !hosts.is_empty() {
            let host = hosts.remove(self.dice.below(hosts.len() as u64) as usize);
            starts.push(self.start(host));
        }
        Event::PowerCut {
            starts,
            dns_after: *self.pick(&[0, 20, 45]),
        }
    }
}
