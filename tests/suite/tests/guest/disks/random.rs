//! Disks fail at random, and somebody does what each alert says. `zpool status` alone shows whether
//! that was right.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use gjallarhorn_rig::dice::Dice;

use super::*;

const SEED: u64 = 30;
/// Replacements for each layout.
const ROUNDS: usize = 25;
const LAYOUTS: [&str; 2] = [
    "mirror 0 1 mirror 2 3 special mirror 4 5 spare 6",
    "raidz2 0 1 2 3 special mirror 4 5 7 spare 6",
];
const SPARE: usize = 6;
const DISKS: usize = 12;
const WITH_4_KIB_SECTORS: usize = 11;

/// A top-level vdev in `zpool status`.
#[derive(Debug)]
struct Top {
    is_mirror: bool,
    /// ZFS gives no spare to a special vdev.
    is_special: bool,
    /// The disks in each of its places, and whether they are ONLINE.
    places: Vec<Vec<(usize, bool)>>,
}

impl Top {
    /// How many more disks it can lose.
    fn left(&self) -> usize {
        let lost = self
            .places
            .iter()
            .filter(|place| place.iter().all(|(_, works)| !works))
            .count();
        (if self.is_mirror {
            self.places.len() - 1
        } else {
            2
        }) - lost
    }

    fn disks(&self) -> impl Iterator<Item = usize> {
        self.places.iter().flatten().map(|(disk, _)| *disk)
    }
}

fn tops(status: &str) -> Result<Vec<Top>> {
    let (mut tops, mut is_special) = (Vec::<Top>::new(), false);
    for line in status
        .lines()
        .filter_map(|line| line.strip_prefix('\t'))
        .take_while(|line| !line.starts_with("spares"))
    {
        let (depth, name) = (line.len() - line.trim_start().len(), line.trim_start());
        is_special |= name.starts_with("special");
        if depth == 2 && (name.starts_with("mirror-") || name.starts_with("raidz2-")) {
            tops.push(Top {
                is_mirror: name.starts_with("mirror"),
                is_special,
                places: Vec::new(),
            });
        }
        let Some(top) = tops.last_mut().filter(|_| depth >= 4) else {
            continue;
        };
        if depth == 4 {
            top.places.push(Vec::new());
        }
        if let Some(number) = name
            .strip_prefix("wwn-0x5000c500a00000")
            .and_then(|rest| rest.get(..2))
        {
            let works = name.split_whitespace().nth(1) == Some("ONLINE");
            top.places
                .last_mut()
                .context("a disk outside a vdev")?
                .push((usize::from_str_radix(number, 16)?, works));
        }
    }
    ensure!(
        tops.len() >= 2 && !status.contains("in progress"),
        "{status}"
    );
    Ok(tops)
}

fn pick<T: Copy>(dice: &mut Dice, all: &[T]) -> Option<T> {
    all.get(usize::try_from(dice.below(all.len() as u64)).ok()?)
        .copied()
}

/// The steps after which at least one vdev has lost a disk that no spare covers, and the pool still
/// works.
fn failures(tops: &mut [Top], dice: &mut Dice) -> Result<String> {
    let mut line = String::new();
    let is_covered = |tops: &[Top]| tops.iter().any(|top| top.disks().any(|disk| disk == SPARE));
    if let Some(top) = tops
        .iter_mut()
        .find(|top| top.left() > 0 && top.disks().any(|disk| disk == SPARE))
        && dice.chance(300)
    {
        write!(line, "zpool detach tank $(member {SPARE}); ")?;
        top.places
            .iter_mut()
            .for_each(|place| place.retain(|(disk, _)| *disk != SPARE));
    }
    let is_lost = |place: &Vec<(usize, bool)>| place.iter().all(|(_, works)| !works);
    for count in 0.. {
        let has_lost = tops.iter().any(|top| top.places.iter().any(is_lost));
        let strong = tops
            .iter()
            .filter(|top| top.left() > 0)
            .flat_map(|top| &top.places);
        let sound: Vec<_> = strong
            .filter(|place| place.len() == 1 && !is_lost(place))
            .map(|place| place[0].0)
            .collect();
        let victim = pick(dice, &sound)
            .filter(|_| !has_lost || dice.chance(if count == 0 { 700 } else { 350 }));
        let Some(victim) = victim else { break };
        write!(
            line,
            "{} tank {victim}; ",
            if dice.chance(250) { "lose" } else { "fault" }
        )?;
        let is_special = tops
            .iter()
            .any(|top| top.is_special && top.disks().any(|disk| disk == victim));
        let is_spared = !is_special && !is_covered(tops) && dice.chance(600);
        let place = tops
            .iter_mut()
            .flat_map(|top| &mut top.places)
            .find(|place| place[0].0 == victim);
        let place = place.context("the disk has a place")?;
        place[0].1 = false;
        if is_spared {
            write!(
                line,
                "zpool replace -w tank $(member {victim}) $(member {SPARE}); "
            )?;
            place.push((SPARE, true));
        }
    }
    Ok(line)
}

/// Lets disks fail and follows the alert. Returns the state afterwards, and whether there was a
/// wrong disk to name.
fn round(
    guest: &Guest,
    watch: &Watch,
    mut before: Vec<Top>,
    dice: &mut Dice,
) -> Result<(Vec<Top>, bool)> {
    let status = steps(
        guest,
        &format!("{}replaced tank; date +%s.%N", failures(&mut before, dice)?),
    )?;
    let (before, now) = (
        tops(&status)?,
        status.lines().last().unwrap_or_default().parse()?,
    );
    let weakest = before.iter().map(Top::left).min().unwrap_or_default();
    let told = watch.alerts(
        "tank",
        now,
        &[if weakest == 0 {
            EXHAUSTED
        } else {
            "ZfsPoolDegraded"
        }],
    )?;
    let serial = told
        .summary
        .split_once("serial …SK")
        .and_then(|(_, rest)| rest.get(..2));
    let named: usize = serial
        .with_context(|| format!("no disk: {told:?}\n{status}"))?
        .parse()?;

    let used: BTreeSet<_> = before.iter().flat_map(Top::disks).chain([SPARE]).collect();
    let free: Vec<_> = (0..DISKS).filter(|disk| !used.contains(disk)).collect();
    let new = pick(dice, &free).context("no disk is free")?;
    let mut command = told.command(new)?;
    // As docs/procedures/zfs.md says.
    if new == WITH_4_KIB_SECTORS && guest.shell("zfs version")?.starts_with("zfs-2.1.") {
        command = command.replace("zpool replace", "zpool replace -o ashift=9");
    }
    let after = tops(&steps(
        guest,
        &format!("patiently {command}; replaced tank; recycle {named}"),
    )?)?;
    let left = |tops: &[Top]| tops.iter().map(Top::left).collect::<Vec<_>>();
    println!(
        "{:?} -> {:?}  {}",
        left(&before),
        left(&after),
        told.summary
    );

    // Of several vdevs that are equally weak, one disk can raise only one.
    let raised = before
        .iter()
        .position(|top| top.left() == weakest && top.disks().any(|disk| disk == named));
    let mut wanted = left(&before);
    wanted[raised.with_context(|| format!("not in the weakest vdev: {told:?}\n{status}"))?] += 1;
    ensure!(left(&after) == wanted, "{told:?}\n{status}\n{after:?}");
    ensure!(
        after.iter().flat_map(Top::disks).all(|disk| disk != named),
        "the command replaced another disk: {told:?}"
    );
    let failed = |top: &Top| top.places.iter().filter(|place| !place[0].1).count();
    let could_miss = before.iter().any(|top| {
        failed(top) > 0 && top.left() > weakest || top.disks().any(|disk| disk == SPARE)
    });
    Ok((after, could_miss))
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_command_of_the_alert_strengthens_the_weakest_vdev_in_50_random_failures() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let port = free_port()?;
    let guest = Guest::start(&[(port, GUEST_PORT)])?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    // The test decides when the spare takes over.
    steps(
        &guest,
        &format!("zed_stop; quick; echo 'zfs: {{interval: 3s}}' >{CONFIG}"),
    )?;
    let address = format!("0.0.0.0:{GUEST_PORT}");
    let options = [
        "--role",
        "zfs",
        "--config",
        CONFIG,
        "--state-dir",
        "/var/lib/exporter",
        "--web.listen-address",
        &address,
    ];
    guest.spawn(&[&[EXPORTER, "serve"][..], &options].concat())?;
    let (watch, mut dice, mut hard) = (Watch::start(port)?, Dice::new(SEED), 0);
    for layout in LAYOUTS {
        let mut state = tops(&steps(
            &guest,
            &format!("fresh_tank {layout}; replaced tank"),
        )?)?;
        for _ in 0..ROUNDS {
            // A disk is known once a report has seen it work.
            let members: Vec<_> = state.iter().flat_map(Top::disks).collect();
            let is_known = |page: &Page, disk| {
                page.value("zfs_disk_info", &[&wwn(disk), "serial=\"RIG"])
                    .is_some()
            };
            until("all disks", TIMEOUT, || {
                Page::scrape(port)
                    .ok()
                    .filter(|page| members.iter().all(|disk| is_known(page, *disk)))
            })?;
            let (after, could_miss) = round(&guest, &watch, state, &mut dice)?;
            (state, hard) = (after, hard + usize::from(could_miss));
        }
    }
    println!("In {hard} rounds another failed disk would have been the wrong one.");
    ensure!(hard >= 15, "the failures are too simple");
    guest.no_kernel_fault()
}
