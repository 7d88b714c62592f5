//! The columns of the exporter. Each cell is a host of its own, and one Prometheus scrapes them.

mod host;

use std::fs;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Pace, World};
use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::wait::until;
use serde_json::json;

use super::{Files, MISTAKES, Mistake, WHENS, When};
use host::{FILE, Host, Installed, SECRET};

/// A running exporter finds a mistake within a minute.
const NOTICED: Duration = Duration::from_secs(180);

struct Cell {
    mistake: Mistake,
    when: When,
    /// No name is a part of another.
    name: String,
    host: Host,
    files: Files,
    /// What the exporter ran with before the mistake.
    watched: Vec<String>,
}

impl Cell {
    fn start(installed: &Installed, mistake: Mistake, when: When, number: usize) -> Result<Cell> {
        let host = Host::start(installed)?;
        Ok(Cell {
            mistake,
            when,
            name: format!("pi-{number:02}"),
            files: Files::read(&host.path(FILE), &host.path(SECRET))?,
            watched: host.watched()?,
            host,
        })
    }

    fn describe(&self) -> String {
        format!("{:?}, {:?}:\n{}", self.mistake, self.when, self.host.log())
    }

    fn damage(&mut self) -> Result<()> {
        self.files.make(self.mistake)?;
        if self.when == When::Restarted {
            self.host.restart().with_context(|| self.describe())?;
        }
        Ok(())
    }

    /// Waits until the exporter has a fault, or none.
    fn wait_until_faulty(&self, is_faulty: bool) -> Result<()> {
        let is_reached = || Some(self.host.is_faulty().ok()? == is_faulty).filter(|is| *is);
        until("the exporter", NOTICED, is_reached)
            .map(drop)
            .with_context(|| self.describe())
    }

    /// The watching goes on, and `check` names the file.
    fn ensure_goes_on(&self) -> Result<()> {
        self.wait_until_faulty(true)?;
        ensure!(self.host.watched()? == self.watched, self.describe());
        let (is_good, said) = self.host.check()?;
        let file = match self.mistake {
            Mistake::SecretGone => SECRET,
            _ => FILE,
        };
        let names_it = |line: &str| line.contains(file) && !line.ends_with("is good");
        ensure!(
            !is_good && said.lines().any(names_it),
            "{said}{}",
            self.describe()
        );
        Ok(())
    }

    /// What the line on the phone says.
    fn words(&self) -> &'static str {
        match self.mistake {
            Mistake::Typo => "cannot use exporter.yaml (unknown key ",
            Mistake::Empty | Mistake::OnlyComments => "cannot use exporter.yaml (empty)",
            Mistake::CutInTheMiddle => "cannot use exporter.yaml (",
            Mistake::Gone => "cannot use exporter.yaml (gone)",
            Mistake::Unreadable => "cannot use exporter.yaml (no permission)",
            // The alert names what needs the secret, and `check` its file.
            Mistake::SecretGone => "pings: cannot see its backups",
        }
    }

    fn is_named_in(&self, message: &Message) -> bool {
        message.everything().contains(&self.name)
    }
}

/// Every cell of a column, with its mistake. Five hosts have the typo, as after one commit.
fn damaged_cells(installed: &Installed) -> Result<Vec<Cell>> {
    let table = MISTAKES
        .iter()
        .flat_map(|row| WHENS.map(|when| (*row, when)));
    let mut cells = Vec::new();
    for (mistake, when) in table.chain([(Mistake::Typo, When::Restarted); 3]) {
        if mistake == Mistake::SecretGone && !installed.names_secret() {
            continue;
        }
        let mut cell = Cell::start(installed, mistake, when, cells.len())?;
        cell.damage()?;
        cells.push(cell);
    }
    cells.iter().try_for_each(Cell::ensure_goes_on)?;
    Ok(cells)
}

fn repair(cells: &[Cell]) -> Result<()> {
    cells.iter().try_for_each(|cell| cell.files.repair())?;
    cells
        .iter()
        .try_for_each(|cell| cell.wait_until_faulty(false))
}

/// Plays a column up to the phone.
fn play(installed: &Installed) -> Result<()> {
    let cells = damaged_cells(installed)?;
    let targets = Vec::from_iter(cells.iter().map(|one| (one.host.port, one.name.clone())));
    let world = World::behind(&targets, Pace::InOrder)?;
    let mut told = Vec::new();
    for cell in &cells {
        let is_right = |one: &Message| one.content().contains(cell.words());
        told.push(world.phone(&cell.describe(), |one| {
            cell.is_named_in(one) && is_right(one)
        })?);
    }
    let lines = world.discord.messages();
    let lines = Vec::from_iter(lines.iter().map(Message::content));
    let has = |part: &str| lines.iter().any(|line| line.contains(part));
    ensure!(has("5 exporters cannot use") && !has("✅"), "{lines:#?}");

    repair(&cells)?;
    for message in &told {
        world.phone("the end", |one| {
            one.id == message.id && one.content().starts_with('✅')
        })?;
    }
    let mut rings = world.discord.messages();
    rings.retain(Message::rang);
    for cell in &cells {
        let own = rings.iter().filter(|one| cell.is_named_in(one));
        let own = Vec::from_iter(own.map(Message::first_content));
        ensure!(own.len() == 1, "{own:#?}\n{}", cell.describe());
    }
    Ok(())
}

#[test]
#[ignore = "needs root, Prometheus and postfix, and takes 4 minutes"]
fn with_the_package() -> Result<()> {
    let installed = Installed::package()?;
    let (is_good, said) = Host::start(&installed)?.check()?;
    ensure!(is_good, "without a mistake: {said}");
    play(&installed)
}

#[test]
#[ignore = "needs root, Helm, Prometheus and postfix, and takes 4 minutes"]
fn in_the_pod_of_each_node() -> Result<()> {
    play(&Installed::pod("exporter")?)
}

#[test]
#[ignore = "needs root, Helm, Prometheus and postfix, and takes 4 minutes"]
fn in_the_pod_for_backups() -> Result<()> {
    play(&Installed::pod("backup")?)
}

/// `lost` is a valid file without backups, and `dropped` one that has none on purpose.
fn lose_the_backups(installed: &Installed, lost: &str, dropped: &str) -> Result<()> {
    let mut host = Host::start(installed)?;
    let watched = host.watched()?;

    fs::write(host.path(FILE), lost)?;
    let is_refused = || host.is_faulty().ok().filter(|is| *is);
    until("the refusal", NOTICED, is_refused).with_context(|| host.log())?;
    ensure!(host.watched()? == watched, host.log());

    host.restart()?;
    ensure!(host.is_faulty()? && host.watched()? == watched, host.log());
    let (is_good, said) = host.check()?;
    let words = [FILE, "has lost its last backup target", "`targets: {}`"];
    ensure!(!is_good && words.iter().all(|one| said.contains(one)), said);

    fs::write(host.path(FILE), dropped)?;
    host.restart()?;
    let has_backup = host.watched()?.iter().any(|line| line.contains("photos"));
    ensure!(!host.is_faulty()? && !has_backup, host.log());
    Ok(())
}

#[test]
#[ignore = "needs root, and takes a minute"]
fn the_package_drops_its_last_backup_only_on_purpose() -> Result<()> {
    let dropped = "backup:\n  targets: {}\n";
    lose_the_backups(&Installed::package()?, "zfs: {interval: 1m}\n", dropped)
}

#[test]
#[ignore = "needs root and Helm, and takes 2 minutes"]
fn a_pod_drops_its_last_backup_only_on_purpose() -> Result<()> {
    for component in ["backup", "exporter"] {
        let lost = Installed::pod_with(component, &json!({}))?.configuration;
        let dropped = Installed::pod_with(component, &json!({"targets": {}}))?.configuration;
        lose_the_backups(&Installed::pod(component)?, &lost, &dropped)?;
    }
    Ok(())
}

/// Without the phone: these hosts have no cluster, which is an alert of its own.
#[test]
#[ignore = "needs root and Helm, and takes 2 minutes"]
fn in_the_pod_for_the_quorum() -> Result<()> {
    repair(&damaged_cells(&Installed::pod("quorum")?)?)
}
