//! Another disk, voter or host rings, and hosts that go away together ring once. promtool evaluates
//! the shipped rules, and the router's engine makes the messages. The pages about the pool are the
//! exporter's.

#![expect(clippy::print_stdout, reason = "a person reads what the phone showed")]

mod cured;
mod told;

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use gjallarhorn_engine::Reaction;
use gjallarhorn_rig::place::{checkout, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::phone::{Message, Phone};
use gjallarhorn_suite::promtool::{self, Firing};
use serde_json::{Value, json};

/// Seconds between two scrapes and evaluations.
const STEP: u64 = 60;

/// The samples of one scrape, by series.
type Page = BTreeMap<String, String>;

/// A page, for so many minutes. The person reacts to the last message at its end, or not.
type Phase<'a> = (&'a Page, u64, bool);

/// The lines that ring, each with its minute.
fn rings(file: &str, alerts: &[&str], phases: &[Phase<'_>]) -> Result<Vec<(u64, String)>> {
    let firing = evaluate(&[file], alerts, phases)?;
    Ok(ringing(&play(&firing, phases, Reaction::Silence, false)?))
}

/// The alerts of these names, by the second. The files are below `rules`.
fn evaluate(
    files: &[&str],
    alerts: &[&str],
    phases: &[Phase<'_>],
) -> Result<BTreeMap<u64, Firing>> {
    let minutes: u64 = phases.iter().map(|(_, minutes, _)| minutes).sum();
    let mut asked = Vec::new();
    for minute in 0..minutes {
        let ask = |name| json!({"alertname": name, "eval_time": format!("{minute}m")});
        asked.extend(alerts.iter().map(ask));
    }
    let files = files.iter().map(|file| checkout().join("rules").join(file));
    let test = json!({
        "rule_files": Vec::from_iter(files),
        "evaluation_interval": "1m",
        "tests": [{"interval": "1m", "input_series": input(phases), "alert_rule_test": asked}],
    });
    promtool::alerts(&promtool::differences(&test.to_string())?)
}

/// What the phone shows. `is_reversed` is the order in which the router finds changed groups.
fn play(
    firing: &BTreeMap<u64, Firing>,
    phases: &[Phase<'_>],
    reaction: Reaction,
    is_reversed: bool,
) -> Result<Vec<Message>> {
    let mut phone = Phone::new(9)?;
    phone.read_reactions();
    let mut second = 0;
    for (_, minutes, reacts) in phases {
        for _ in 0..*minutes {
            phone.evaluated(second, &firing.get(&second).cloned().unwrap_or_default())?;
            phone.compare()?;
            phone.compare_nodes(is_reversed)?;
            second += STEP;
        }
        if *reacts {
            phone.react_to_last(reaction)?;
        }
    }
    Ok(phone.wait_until(second)?.to_vec())
}

fn ringing(messages: &[Message]) -> Vec<(u64, String)> {
    let mut rings = Vec::new();
    for message in messages {
        println!("{:4} s: {}", message.second, message.line);
        if message.rings {
            rings.push((message.second / 60, message.line.clone()));
        }
    }
    rings
}

fn input(phases: &[Phase<'_>]) -> Vec<Value> {
    let all: BTreeSet<&String> = phases.iter().flat_map(|(page, ..)| page.keys()).collect();
    let values = |series: &String| {
        let of_phase = |(page, minutes, _): &Phase<'_>| {
            let value = page.get(series).map_or("stale", String::as_str);
            format!("{value} ").repeat(*minutes as usize)
        };
        json!({"series": series, "values": phases.iter().map(of_phase).collect::<String>()})
    };
    all.into_iter().map(values).collect()
}

/// Each line must have its words, and come at most so many minutes after the start.
fn assert_rings(rings: &[(u64, String)], expected: &[(u64, &str)]) {
    let is_expected = |((minute, line), (latest, words)): (&(u64, String), &(u64, &str))| {
        minute <= latest && line.contains(words)
    };
    assert!(
        rings.len() == expected.len() && rings.iter().zip(expected).all(is_expected),
        "{rings:#?}"
    );
}

/// What the exporter serves about a recorded pool. With `swaps`, disks change their places.
fn pool(recording: &str, swaps: &[[&str; 2]]) -> Result<Page> {
    let state = temporary()?;
    let once = Program::new("exporter", program("gjallarhorn-exporter")?)
        .args(["once", "--role=zfs", "--log.level=error", "--state-dir"])
        .arg(state.path())
        .arg("--root")
        .arg(checkout().join("common/zfs/fixtures/2.3.9").join(recording));
    let mut text = once.run(DEFAULT_TIMEOUT)?;
    // Each recording has guids of its own. Here a disk has the end of its name.
    let disks =
        regex_lite::Regex::new(r#"zfs_vdev_info\{.*vdev="[^"]*a000000(\d)".*guid="(\d+)""#)?;
    for found in disks.captures_iter(&text.clone()) {
        text = text.replace(&found[2], &format!("5000000000a000000{}", &found[1]));
    }
    for [one, other] in swaps {
        for start in ["a000000", "…000"] {
            let [one, other] = [one, other].map(|disk| format!("{start}{disk}"));
            text = text
                .replace(&one, "\0")
                .replace(&other, &one)
                .replace('\0', &other);
        }
    }
    let mut page = Page::new();
    for line in text.lines().filter(|line| line.starts_with("zfs_")) {
        let (series, value) = line.rsplit_once(' ').context("no value")?;
        let target = r#"{job="gjallarhorn-exporter",instance="odin","#;
        if series.contains("pool=") {
            page.insert(series.replacen('{', target, 1), value.to_owned());
        }
    }
    Ok(page)
}

fn rings_about_pool(phases: &[Phase<'_>]) -> Result<Vec<(u64, String)>> {
    rings(
        "essential/zfs.yaml",
        &["ZfsPoolDegraded", "ZfsRedundancyExhausted"],
        phases,
    )
}

#[test]
#[ignore = "needs promtool"]
fn after_a_muted_disk_and_its_repair_another_disk_rings() -> Result<()> {
    let healthy = pool("healthy", &[])?;
    let third = pool("disk-gone", &[])?;
    let first = pool("disk-gone", &[["3", "1"]])?;
    let once = [
        (&healthy, 2, false),
        (&third, 5, true),
        (&healthy, 20, false),
    ];
    let rings = rings_about_pool(&[&once[..], &[(&first, 5, false)]].concat())?;
    assert_rings(&rings, &[(3, "…0003"), (28, "…0001")]);

    // A loose cable: the 🔕 is on the message that says "again", and covers that disk alone.
    let cable = [
        (&healthy, 2, false),
        (&third, 4, false),
        (&healthy, 4, false),
        (&third, 4, true),
        (&healthy, 4, false),
        (&third, 4, false),
        (&healthy, 4, false),
        (&first, 4, false),
    ];
    let rings = rings_about_pool(&cable)?;
    assert_rings(&rings, &[(3, "…0003"), (11, "again: "), (27, "…0001")]);
    assert!(!rings[2].1.contains("again"), "{rings:?}");
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn another_disk_rings_while_the_alert_fires_and_a_replacement_does_not() -> Result<()> {
    let healthy = pool("healthy", &[])?;
    let third = pool("disk-gone", &[])?;
    let first = pool("disk-gone", &[["3", "1"]])?;
    let lost = [(&healthy, 2, false), (&third, 5, true)];
    let then = |page| rings_about_pool(&[&lost[..], &[(page, 8, false)]].concat());
    assert_rings(&then(&first)?, &[(3, "…0003"), (8, "…0001")]);
    let exhausted = pool("exhausted", &[])?;
    assert_rings(&then(&exhausted)?, &[(3, "…0003"), (8, "can lose 0 more")]);
    let spared = pool("spare-resilvering", &[])?;
    assert_rings(&then(&spared)?, &[(3, "…0003")]);
    Ok(())
}

/// What the exporter on pi-1 sees of so many voters.
fn cluster(voters: usize, down: &[usize]) -> Page {
    let online = voters - down.len();
    let mut page = Page::new();
    let mut put = |name: &str, labels: &str, value: usize| {
        let target = r#"job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s""#;
        page.insert(format!("{name}{{{target}{labels}}}"), value.to_string());
    };
    put("quorum_voters", "", voters);
    put("quorum_voters_online", "", online);
    put("quorum_failures_tolerable", "", online - (voters / 2 + 1));
    for node in 1..=voters {
        let name = format!(r#",node="pi-{node}""#);
        put("quorum_peer_up", &name, usize::from(!down.contains(&node)));
        put("quorum_member_info", &format!(r#"{name},role="voter""#), 1);
    }
    page
}

fn rings_about_voters(phases: &[Phase<'_>]) -> Result<Vec<(u64, String)>> {
    rings(
        "essential/quorum.yaml",
        &["QuorumNoTolerance", "VoterDown"],
        phases,
    )
}

#[test]
#[ignore = "needs promtool"]
fn after_a_muted_voter_and_its_repair_another_voter_rings() -> Result<()> {
    let [healthy, second, third] = [&[][..], &[2], &[3]].map(|down| cluster(3, down));
    let twice = [
        (&healthy, 2, false),
        (&second, 13, false),
        (&healthy, 5, false),
        (&second, 13, true),
        (&healthy, 5, false),
        (&second, 13, false),
        (&healthy, 5, false),
        (&third, 13, false),
    ];
    let expected = [(12, "pi-2 is"), (30, "again: "), (66, "pi-3 is")];
    assert_rings(&rings_about_voters(&twice)?, &expected);

    // pi-3 fails as pi-2 returns, so the alert does not end.
    let at_once = [
        (&healthy, 2, false),
        (&second, 13, true),
        (&third, 13, false),
    ];
    let expected = [(12, "pi-2 is"), (25, "pi-3 is")];
    assert_rings(&rings_about_voters(&at_once)?, &expected);

    let reboot = [
        (&second, 13, true),
        (&third, 4, false),
        (&healthy, 15, false),
    ];
    assert_rings(&rings_about_voters(&reboot)?, &[(10, "pi-2 is")]);
    Ok(())
}

/// The scrape targets of five hosts. odin has a pool.
fn hosts(down: &[&str]) -> Page {
    hosts_with_pools(&["odin"], down)
}

fn hosts_with_pools(with_pool: &[&str], down: &[&str]) -> Page {
    let mut page = Page::new();
    for host in ["odin", "pi-1", "pi-2", "pi-3", "pi-4"] {
        let target = format!(r#"job="gjallarhorn-exporter",instance="{host}""#);
        let is_up = !down.contains(&host);
        page.insert(format!("up{{{target}}}"), u8::from(is_up).to_string());
        if is_up && with_pool.contains(&host) {
            let series = format!(r#"gjallarhorn_role_expected{{{target},role="zfs"}}"#);
            page.insert(series, "1".to_owned());
        }
    }
    page
}

#[test]
#[ignore = "needs promtool"]
fn hosts_that_go_away_together_ring_once_and_a_later_one_rings_too() -> Result<()> {
    let healthy = hosts(&[]);
    let two = hosts(&["pi-1", "pi-2"]);
    let four = hosts(&["odin", "pi-1", "pi-2", "pi-3"]);
    let all = hosts(&["odin", "pi-1", "pi-2", "pi-3", "pi-4"]);
    let phases = [
        (&healthy, 2, false),
        (&two, 1, false),
        (&four, 6, false),
        (&all, 15, false),
        (&healthy, 15, false),
    ];
    let together = "🔴 home: 4 hosts are not responding (odin, pi-1, pi-2, pi-3). Check power";
    let rings = rings("essential/watching.yaml", &["ExporterDown"], &phases)?;
    assert_rings(&rings, &[(13, together), (19, "pi-4: exporter is not")]);
    Ok(())
}
