//! Two real Prometheus, a real cluster of Alertmanager and two routers, with the intervals that
//! ship. Several such pairs run side by side, because they mostly wait. This takes 35 minutes and
//! most of a core; without that, Prometheus is late. `GJALLARHORN_SEED` gives other faults.

use anyhow::{Result, anyhow, ensure};
use gjallarhorn_daemon::time::rfc3339;
use gjallarhorn_rig::dice::Dice;
use gjallarhorn_rig::http;
use gjallarhorn_rig::pair::{Link, NAMES, Pair, Part};
use gjallarhorn_rig::wait::{unix_now, until};
use serde_json::json;

use super::story::{Story, TOLD_WITHIN, Tally, report};
use crate::reactions::shown;

const FAULTS: usize = 50;
/// So many happen to one pair, one after the other.
const FAULTS_EACH: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    /// Of one program, or of the whole machine.
    Kill(Option<Part>),
    Freeze(Option<Part>),
    /// For so long that the alerts in its Alertmanager expire.
    FreezeLong,
    /// The two machines do not reach each other.
    Partition,
    /// The machine reaches nothing.
    Isolation,
    /// It does not reach the phone.
    NoInternet,
    /// The primary has answered 200 and has not delivered; then its machine is killed, or frozen.
    AfterAnswer {
        is_killed: bool,
    },
}

/// Each kind of fault on either machine, and those of the primary's machine more often, in a seeded
/// order.
fn deck(dice: &mut Dice) -> Vec<(Fault, usize)> {
    let parts = || Part::ALL.map(Some).into_iter().chain([None]);
    let others = [
        Fault::FreezeLong,
        Fault::Partition,
        Fault::Isolation,
        Fault::NoInternet,
    ];
    let kinds = parts()
        .map(Fault::Kill)
        .chain(parts().map(Fault::Freeze))
        .chain(others);
    let mut deck: Vec<(Fault, usize)> = kinds.flat_map(|kind| [(kind, 0), (kind, 1)]).collect();
    deck.extend(
        [true, true, true, false, false].map(|is_killed| (Fault::AfterAnswer { is_killed }, 0)),
    );
    while deck.len() < FAULTS {
        deck.push(deck[dice.below(29) as usize]);
    }
    for index in (1..deck.len()).rev() {
        deck.swap(index, dice.below(index as u64 + 1) as usize);
    }
    deck
}

impl Fault {
    fn parts(self) -> Vec<Part> {
        match self {
            Fault::Kill(Some(part)) | Fault::Freeze(Some(part)) => vec![part],
            Fault::Partition | Fault::Isolation | Fault::NoInternet => Vec::new(),
            _ => Part::ALL.to_vec(),
        }
    }

    /// The network of a machine that is off answers nothing.
    fn links(self) -> &'static [Link] {
        match self {
            Fault::Kill(Some(_)) | Fault::Freeze(Some(_)) => &[],
            Fault::Isolation => &[Link::Partner, Link::Phone, Link::Exporter],
            Fault::NoInternet => &[Link::Phone],
            _ => &[Link::Partner],
        }
    }

    fn set(self, pair: &mut Pair, machine: usize, is_on: bool) -> Result<()> {
        self.links()
            .iter()
            .try_for_each(|link| pair.cut(machine, *link, is_on))?;
        self.parts().into_iter().try_for_each(|part| match self {
            Fault::Kill(_) | Fault::AfterAnswer { is_killed: true } if is_on => {
                pair.kill(machine, part)
            }
            Fault::Kill(_) | Fault::AfterAnswer { is_killed: true } => pair.start(machine, part),
            _ => pair.freeze(machine, part, is_on),
        })
    }
}

/// One fault and the return. The troubles in `open` are repaired meanwhile; returns the new ones.
fn play(
    story: &mut Story,
    dice: &mut Dice,
    (fault, machine): (Fault, usize),
    open: Vec<usize>,
) -> Result<Vec<usize>> {
    let is_after_answer = matches!(fault, Fault::AfterAnswer { .. });
    if is_after_answer {
        story.pair.cut(machine, Link::Phone, true)?;
    }
    let is_plain = dice.chance(500);
    let before = story.break_pool(is_plain, None);
    if is_after_answer {
        let (page, pool) = (Pair::url(machine, Part::Router, "/"), Story::pool(before));
        until("the alert in the primary", TOLD_WITHIN, || {
            story.pass(1);
            http::get(&page)
                .ok()
                .filter(|reply| reply.text().contains(&pool))
        })?;
        ensure!(
            story.rings(&pool).is_empty(),
            "{pool} was delivered before the fault"
        );
    } else {
        story.pass(dice.below(45));
    }
    let began = story.now();
    story.note(format!("FAULT {fault:?} on {}", NAMES[machine]));
    fault.set(&mut story.pair, machine, true)?;
    if is_after_answer {
        story.pair.cut(machine, Link::Phone, false)?;
    }
    story.pass(dice.below(10));
    let mut new = vec![
        before,
        story.break_pool(!is_plain, None),
        story.break_pool(is_plain, Some(before)),
    ];
    for number in open {
        story.pass(dice.below(8));
        story.repair(number);
    }
    let lasts = if fault == Fault::FreezeLong { 280 } else { 135 };
    story.pass(lasts - story.now().saturating_sub(began).as_secs().min(lasts));
    let reports = story.rings(&format!("{}: alert router does not answer", NAMES[machine]));
    let reports = reports.iter().filter(|ring| ring.at > began).count();
    // The other faults are no longer than a reboot.
    if reports != usize::from(fault == Fault::FreezeLong) {
        story.tally.mistakes.push(format!(
            "{fault:?} at {began:?}: the partner was reported {reports} times"
        ));
    }
    new.push(story.break_pool(dice.chance(500), None));
    story.pass(dice.below(30));
    story.note("RETURN".to_owned());
    fault.set(&mut story.pair, machine, false)?;
    story.tally.faults += 1;
    story.pass(45 + dice.below(20));
    Ok(new)
}

/// A silence and a maintenance are made on one machine each. Their alerts must never ring.
fn mute(story: &Story, machine: usize) -> Result<()> {
    let time = |ahead: u64| rfc3339(i64::try_from((unix_now() + ahead) * 1000).unwrap_or(0));
    let matcher = json!({"name": "pool", "value": "silenced", "isRegex": false});
    let silence = json!({"matchers": [matcher], "startsAt": time(0), "endsAt": time(7200), "createdBy": "test", "comment": "test"});
    let silenced = Pair::post(
        machine,
        Part::Alertmanager,
        "/api/v2/silences",
        &silence.to_string(),
    )?;
    let maintained = Pair::post(
        1 - machine,
        Part::Router,
        "/v1/maintenance?host=loki&time=2h",
        "",
    )?;
    ensure!(
        (silenced.status, maintained.status) == (200, 200),
        "{}{}",
        silenced.text(),
        maintained.text()
    );
    story.pair.pools.set("thor", "silenced", false, true);
    story.pair.pools.set("loki", "maintained", false, true);
    Ok(())
}

fn with_faults(number: usize, seed: u64, faults: &[(Fault, usize)]) -> Result<Tally> {
    let (mut story, mut dice) = (
        Story::begin(number.is_multiple_of(2))?,
        Dice::new(seed * 1000 + number as u64),
    );
    mute(&story, number % 2)?;
    // These stand to the end.
    story.break_pool(false, None);
    story.break_pool(true, None);
    let mut open = Vec::new();
    for fault in faults {
        open = play(&mut story, &mut dice, *fault, open)?;
    }
    story.pass(30);
    open.into_iter().for_each(|number| story.repair(number));
    story.wait_for_ends();
    for muted in ["pool silenced", "pool maintained"] {
        let rings = story.rings(muted);
        story.tally.mistakes.extend(
            rings
                .iter()
                .map(|ring| format!("{muted} rang at {:?}", ring.at)),
        );
    }
    Ok(story.judge(&format!("pair {number}")))
}

#[test]
#[ignore = "needs root, Prometheus and Alertmanager"]
fn a_reaction_acts_once_a_reboot_rings_nobody_and_a_return_reopens_nothing() -> Result<()> {
    let mut story = Story::begin(true)?;
    let [muted, first, second] = [(); 3].map(|()| story.break_pool(false, None));
    story.pass(45);
    let message = shown(&story.pair.phone, &Story::pool(muted))?;
    story.pair.phone.set_reactions(&message.id, &["🔕"]);
    shown(&story.pair.phone, "Muted with 🔕")?;
    story.pass(35);
    for (repaired, seconds, reports) in [(first, 120, 0), (second, 343, 1)] {
        story.note(format!("OFF for {seconds} s"));
        Fault::Kill(None).set(&mut story.pair, 0, true)?;
        story.pair.phone.set_reactions(&message.id, &[]);
        story.repair(repaired);
        story.pass(60);
        shown(&story.pair.phone, "a 🔕 no longer holds")?;
        story.pass(seconds - 60);
        Fault::Kill(None).set(&mut story.pair, 0, false)?;
        story.pass(150);
        if story.rings("").len() != 3 + reports {
            story
                .tally
                .mistakes
                .push(format!("other rings than expected after {seconds} s"));
        }
    }
    let weekly = story
        .pair
        .phone
        .messages()
        .iter()
        .filter(|message| message.content().contains("Weekly"))
        .count();
    assert_eq!((story.judge("reboots").mistakes, weekly), (Vec::new(), 1));
    Ok(())
}

/// Half of the alerts begin at once, the others one after the other.
#[test]
#[ignore = "needs root, Prometheus and Alertmanager"]
fn without_a_fault_each_alert_rings_once() -> Result<()> {
    let mut story = Story::begin(true)?;
    for number in 0..100 {
        story.break_pool(number % 2 == 0, None);
        story.pass(if number < 50 { 0 } else { 3 });
    }
    story.pass(TOLD_WITHIN.as_secs());
    (0..100).for_each(|number| story.repair(number));
    story.wait_for_ends();
    let (marked, about_routers) = (
        story.rings("possibly repeated").len(),
        story.rings("alert router").len(),
    );
    let tally = story.judge("healthy");
    assert_eq!(tally.mistakes, [""; 0]);
    assert_eq!(
        (
            tally.alerts,
            tally.duplicates + tally.revived,
            marked,
            about_routers
        ),
        (100, 0, 0, 0)
    );
    Ok(())
}

#[test]
#[ignore = "needs root, Prometheus and Alertmanager"]
fn no_fault_hides_an_alert_or_ends_it() -> Result<()> {
    let seed = std::env::var_os("GJALLARHORN_SEED")
        .and_then(|text| text.to_str()?.parse().ok())
        .unwrap_or(1);
    let (deck, mut all) = (deck(&mut Dice::new(seed)), Tally::default());
    let pairs: Vec<_> = std::thread::scope(|scope| {
        let start = |(number, faults)| scope.spawn(move || with_faults(number, seed, faults));
        let pairs: Vec<_> = deck.chunks(FAULTS_EACH).enumerate().map(start).collect();
        pairs.into_iter().map(|pair| pair.join()).collect()
    });
    for pair in pairs {
        all.add(pair.map_err(|_| anyhow!("a thread has panicked"))??);
    }
    report(&format!("seed {seed}: {all:#?}"));
    assert_eq!(all.mistakes, [""; 0]);
    assert_eq!((all.faults, all.unmarked), (FAULTS, 0));
    Ok(())
}
