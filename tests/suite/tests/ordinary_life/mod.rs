//! A house that is installed as README.md says, and then lives: it reboots, loses power, is
//! upgraded, and has faults that overlap. Two warnings stand all the time. Only what the Discord
//! and mail servers got is judged.
//!
//! To add something that happens in a house, give it a variant in [`events`] and carry it out in
//! [`Life::play`]. A new fault is a [`Kind`], which [`House::set`] causes.

#![expect(
    clippy::print_stdout,
    reason = "the events and the messages are the transcript of a run"
)]

mod cluster;
mod events;
mod house;
mod jobs;
mod judge;
mod own_faults;
mod phone;
mod upgrade;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Result, ensure};
use gjallarhorn_rig::peer::given;
use gjallarhorn_rig::wait::{never, unix_now, until};
use gjallarhorn_suite::LAST_RELEASE;

use crate::installed::{add_disk, packages, packages_in};
use events::{Event, Fault, Host, Kind, Start};
use house::House;
use judge::{History, Outage, Period};

/// Longer than any fault may stay untold.
const PATIENCE: Duration = Duration::from_secs(3600);

#[test]
#[ignore = "needs root and the packages"]
fn a_short_seed() -> Result<()> {
    Life::begin("trixie", packages("amd64")?)?.live(&events::seeded(SHORT_SEED, 5))
}

/// A host is removed, the power fails, and then three faults overlap. One of them joins a standing
/// warning.
const SHORT_SEED: u64 = 10;

mod long {
    use super::*;

    #[test]
    #[ignore = "needs root and the packages, and takes an hour"]
    fn on_debian_12() -> Result<()> {
        Life::begin("bookworm", packages("amd64")?)?.live(&events::seeded(1, 30))
    }

    #[test]
    #[ignore = "needs root and the packages, and takes an hour"]
    fn on_debian_13() -> Result<()> {
        Life::begin("trixie", packages("amd64")?)?.live(&events::seeded(2, 30))
    }

    #[test]
    #[ignore = "needs root and the packages, and takes 15 minutes"]
    fn a_full_disk_rings_once_over_a_reboot_and_an_upgrade() -> Result<()> {
        let mut life = Life::begin("trixie", packages("amd64")?)?;
        add_disk(life.house.host(Host::Monitor), "/var/data")?;
        let reboot = || {
            Event::Reboot(Start {
                host: Host::Monitor,
                address_after: 6,
            })
        };
        let full = Event::Fail(Fault {
            host: Host::Monitor,
            kind: Kind::DiskFull,
        });
        life.live(&[
            full,
            reboot(),
            Event::AllTold,
            reboot(),
            Event::Upgrade(Host::Monitor),
            Event::Pause(240),
        ])?;
        let rings = life
            .house
            .phone
            .lines()
            .into_iter()
            .filter(|line| line.rang && line.text.contains("system disk"));
        ensure!(
            rings.count() == 2,
            "not one message on Discord and one mail"
        );
        Ok(())
    }

    #[test]
    #[ignore = "needs root, the packages and GJALLARHORN_RELEASES, and takes 15 minutes"]
    fn an_upgrade_from_the_last_release_while_alerts_fire() -> Result<()> {
        let release = PathBuf::from(given("GJALLARHORN_RELEASES")?).join(LAST_RELEASE);
        let mut life = Life::begin("trixie", packages_in(&house::pack(&release)?, "amd64")?)?;
        life.play(&Event::AllTold)?;
        let before = upgrade::Before::note(&mut life.house)?;

        life.house.give_packages(&packages("amd64")?)?;
        for host in Host::ALL {
            life.play(&Event::Upgrade(host))?;
        }
        // `check` reports a scrape that has met a restart, until the next scrape.
        life.play(&Event::Pause(30))?;
        life.house.check()?;

        // The judge also refuses a second ring for the alerts that were open.
        life.live(&[Event::Fail(Fault {
            host: Host::Odin,
            kind: Kind::NoRedundancy,
        })])?;
        before.ensure_all_works(&mut life.house)
    }
}

/// What happens right after `setup`, when the router knows least.
mod first_minute {
    use super::*;

    fn a_lost_disk_after_a_reboot(suite: &str) -> Result<()> {
        let reboot = Event::Reboot(Start {
            host: Host::Monitor,
            address_after: 30,
        });
        let lost = Event::Fail(Fault {
            host: Host::Odin,
            kind: Kind::NoRedundancy,
        });
        let mut life = Life::begin(suite, packages("amd64")?)?;
        life.live(&[Event::Pause(60), reboot, lost])?;
        ensure!(
            life.house.open_ports()? == ["19134", "19193"],
            "open: {:?}",
            life.house.open_ports()?
        );
        let said = life.house.check()?;
        // The recorded machines have no file systems.
        ensure!(
            !said
                .replace("warning: no data from odin, pi-2, pi-3 ", "")
                .contains("warning"),
            "{said}"
        );
        Ok(())
    }

    /// Each line about the break must name its cause, also while it is repaired.
    fn a_break(kind: Kind, cause: &str) -> Result<()> {
        let mut life = Life::begin("trixie", packages("amd64")?)?;
        life.live(&[Event::Fail(Fault {
            host: Host::Monitor,
            kind,
        })])?;
        let wrong = life
            .house
            .phone
            .lines()
            .into_iter()
            .find(|line| line.text.starts_with('🔴') && !line.text.contains(cause));
        ensure!(wrong.is_none(), "{wrong:?}");
        Ok(())
    }

    #[test]
    #[ignore = "needs root and the packages"]
    fn a_lost_disk_is_told_after_a_reboot_of_debian_12() -> Result<()> {
        a_lost_disk_after_a_reboot("bookworm")
    }

    #[test]
    #[ignore = "needs root and the packages"]
    fn a_lost_disk_is_told_after_a_reboot_of_debian_13() -> Result<()> {
        a_lost_disk_after_a_reboot("trixie")
    }

    #[test]
    #[ignore = "needs root and the packages"]
    fn a_dead_alertmanager_rings() -> Result<()> {
        a_break(Kind::AlertmanagerDead, "Alertmanager does not answer")
    }

    #[test]
    #[ignore = "needs root and the packages"]
    fn a_dead_prometheus_rings() -> Result<()> {
        a_break(Kind::PrometheusDead, "Prometheus does not answer")
    }

    #[test]
    #[ignore = "needs root and the packages"]
    fn only_the_watchdog_of_another_project_rings() -> Result<()> {
        a_break(Kind::OtherRules, "rules are not loaded")
    }
}

/// A house, and what has happened to it.
struct Life {
    house: House,
    history: History,
}

impl Life {
    fn begin(suite: &str, packages: Vec<PathBuf>) -> Result<Life> {
        Life::move_into(House::boot(suite, &packages)?)
    }

    fn move_into(house: House) -> Result<Life> {
        let standing = events::standing();
        standing
            .iter()
            .try_for_each(|fault| house.set(fault, true))?;
        house.install()?;
        let mut history = History::new(unix_now());
        standing
            .into_iter()
            .for_each(|fault| history.begin(fault, unix_now()));
        Ok(Life { house, history })
    }

    /// Plays the events, waits for what is still due, and judges.
    fn live(&mut self, events: &[Event]) -> Result<()> {
        let played = events
            .iter()
            .try_for_each(|event| self.play(event))
            .and_then(|()| self.finish());
        let verdict = self.history.judge(&self.house.phone.lines());
        // The mistakes come last, since a long log is read from its end.
        if played.is_err() || !verdict.mistakes.is_empty() {
            println!("{}", self.house.logs());
        }
        println!("{}", verdict.transcript);
        played?;
        ensure!(
            verdict.mistakes.is_empty(),
            "{}",
            verdict.mistakes.join("\n")
        );
        Ok(())
    }

    fn finish(&mut self) -> Result<()> {
        // Other faults wait behind these.
        let mut obstacles: Vec<Fault> = self
            .history
            .standing()
            .filter(|fault| fault.kind.hides_others())
            .cloned()
            .collect();
        obstacles.sort_by_key(|fault| !fault.kind.breaks_chain());
        obstacles
            .into_iter()
            .try_for_each(|fault| self.play(&Event::Repair(fault)))?;
        // A false ✅ or a needless ring may still come.
        [Event::AllTold, Event::Pause(150)]
            .iter()
            .try_for_each(|event| self.play(event))
    }

    fn play(&mut self, event: &Event) -> Result<()> {
        match event {
            Event::Pause(seconds) => return pause(*seconds),
            Event::AllTold => return self.wait_until_told(|_| true),
            Event::Repair(fault) => self.wait_until_told(|other| other == fault)?,
            Event::Fail(fault) if fault.kind.breaks_chain() => {
                self.wait_until_chain_is_green(fault)?
            }
            _ => {}
        }
        let from = unix_now();
        println!("{}", self.history.note(from, &format!("{event:?}")));
        match event {
            Event::Pause(_) | Event::AllTold => {}
            Event::Fail(fault) => {
                self.history.begin(fault.clone(), from);
                if fault.kind == Kind::Off {
                    self.house.host(fault.host).cut_power()?
                } else {
                    self.house.set(fault, true)?
                }
            }
            Event::Repair(fault) => {
                self.history.end(fault, from);
                if fault.kind == Kind::Off {
                    self.house.start(fault.host, 0)?
                } else {
                    self.house.set(fault, false)?
                }
            }
            Event::Reboot(start) => {
                self.house.host(start.host).shut_down()?;
                self.house.start(start.host, start.address_after)?;
                self.history.outages.push(Outage {
                    host: start.host,
                    period: Period::closed(from, unix_now()),
                });
            }
            Event::PowerCut { starts, dns_after } => {
                self.house.lose_power(starts, *dns_after)?;
                self.history.outages.push(Outage {
                    host: Host::Monitor,
                    period: Period::closed(from, unix_now()),
                });
            }
            Event::Rebuild => {
                let hosts = self.house.rebuild(&packages("amd64")?)?.map(|status| {
                    let section = status.split("\n\n").find(|one| one.starts_with("Hosts"));
                    section.map(str::to_owned)
                });
                ensure!(hosts[0].is_some() && hosts[0] == hosts[1], "{hosts:#?}");
            }
            Event::NewLetter => self.house.change_letter()?,
            Event::Upgrade(host) => self.house.upgrade(*host)?,
            Event::AddGuest => {
                self.house.start(Host::Guest, 0)?;
                self.house.set_up(Host::Guest.name())?;
            }
            Event::RemoveGuest => {
                self.house
                    .set_up(&format!("--remove {}", Host::Guest.name()))?;
                self.house.host(Host::Guest).shut_down()?;
            }
        }
        Ok(())
    }

    /// A break that begins before the last one is seen to be over only changes the open message,
    /// and does not ring.
    fn wait_until_chain_is_green(&self, next: &Fault) -> Result<()> {
        until("the end of the last break", PATIENCE, || {
            let lines = self.house.phone.lines();
            let last = lines
                .iter()
                .filter(|line| next.is_subject_of(&line.text))
                .max_by_key(|line| line.at);
            let is_red = last.is_some_and(|line| line.text.starts_with('🔴'));
            (!is_red).then_some(()).or_else(|| pause(2).ok().and(None))
        })
    }

    /// Waits until each of these standing faults was told, or is overdue.
    fn wait_until_told(&self, is_meant: impl Fn(&Fault) -> bool) -> Result<()> {
        until("the messages about the faults", PATIENCE, || {
            let is_settled =
                self.history
                    .is_settled(&self.house.phone.lines(), unix_now(), &is_meant);
            is_settled.then_some(()).or_else(|| pause(2).ok().and(None))
        })
    }
}

fn pause(seconds: u64) -> Result<()> {
    never("nothing", Duration::from_secs(seconds), || None::<()>)
}
