//! The action of a message belongs to the alert that its first line begins with, and the line has a
//! readable name for each other alert.

use gjallarhorn_engine::{Alert, Kind, Notification, Span};

use crate::support::*;

/// Errors on a disk, with the labels of ZfsDeviceErrors. All begin in the same evaluation.
fn errors(host: &str, pool: &str, name: &str) -> Alert {
    let summary = format!("{host}: disk ({name}) in pool {pool} has 3 errors. Check its cable");
    let disk = format!("wwn-0x5000c500a000{}", name.rsplit('…').next().unwrap());
    Alert {
        labels: labels(&[
            ("alertname", "ZfsDeviceErrors"),
            ("severity", "warning"),
            ("instance", host),
            ("pool", pool),
            ("vdev", &format!("raidz2-0/{disk}")),
            ("disk", &disk),
        ]),
        annotations: labels(&[("summary", &summary), ("action", &format!("Pull {name}."))]),
        starts_at: START,
        fingerprint: format!("{host}-{pool}-{name}"),
        ..Alert::default()
    }
}

fn on_hosts(hosts: &[&str]) -> Vec<Alert> {
    let on_host = |host: &&str| errors(host, "tank", &format!("serial …{host}"));
    hosts.iter().map(on_host).collect()
}

/// Checks a message about alerts of [`on_hosts`].
fn check(world: &World, message: &Notification) {
    let push = world.engine.draft(message).push();
    let (_, rest) = push.title.split_once('…').unwrap();
    let (host, _) = rest.split_once(')').unwrap();
    let action = format!("For {host}: Pull serial …{host}.");
    assert!(push.text.contains(&action), "{:?}: {push:?}", message.kind);
}

/// Checks and delivers what is due.
fn checked(world: &mut World) -> Vec<Kind> {
    let mut kinds = Vec::new();
    for target in [discord(), mail()] {
        while let Some(message) = world.start(&target) {
            check(world, &message);
            world.deliver(&message);
            kinds.push(message.kind);
        }
    }
    kinds
}

#[test]
fn each_kind_of_message_has_the_action_of_its_first_alert_and_names_the_host() {
    let all = on_hosts(&["c", "d", "a", "b", "e"]);
    let mut world = World::new(policy());
    assert!(!checked(world.receive(hook("a", &all[..2]))).is_empty());
    assert!(!checked(world.wait(HOUR).receive(hook("a", &all[..4]))).is_empty());
    let one_over = [&all[..3], &[over(&all[3])]].concat();
    let mut kinds = checked(world.wait(HOUR).receive(hook("a", &one_over)));
    kinds.extend(checked(world.wait(HOUR)));
    kinds.extend(checked(world.wait(25 * HOUR).receive(hook("a", &all[..3]))));
    assert!(kinds.contains(&Kind::Reminder), "{kinds:?}");
    assert!(kinds.contains(&Kind::Edit), "{kinds:?}");
    // An alert joins while a reminder is due.
    let joined = [&all[..3], &all[4..]].concat();
    assert!(!checked(world.wait(14 * 24 * HOUR).receive(hook("a", &joined))).is_empty());
    let groups = world.engine.firing_groups();
    assert_eq!(groups[0].action.as_deref(), Some("For a: Pull serial …a."));
}

#[test]
fn a_digest_names_the_host_of_its_action() {
    let mut world = World::new(policy());
    for number in 0..40 {
        let host = format!("h{number}");
        world.receive(hook(&host, &on_hosts(&[&host])));
    }
    let message = world.deliver_next(&mail());
    assert!(matches!(message.kind, Kind::Digest(_)), "{message:?}");
    check(&world, &message);
}

fn line(alerts: &[Alert]) -> String {
    let mut world = World::new(policy());
    let message = world.receive(hook("a", alerts)).deliver_next(&mail());
    world.line(&message)
}

#[test]
fn other_disks_are_named_as_in_their_own_lines() {
    let disks = |pools: [&str; 4]| {
        let names = [
            "bay 1, serial …01",
            "bay 2, serial …02",
            "serial …03",
            "serial …04",
        ];
        let on_odin = |(pool, name)| errors("odin", pool, name);
        Vec::from_iter(pools.into_iter().zip(names).map(on_odin))
    };
    for pools in [["a", "a", "a", "a"], ["a", "hba", "hba", "hba"]] {
        assert_eq!(
            line(&disks(pools)),
            "🟠 odin: disk (bay 1, serial …01) in pool a has 3 errors, also bay 2, serial …03, serial …04"
        );
    }
}

/// The host, and what the history and a mail's subject say about its two failing disks.
const FAILING: [(&str, &str); 2] = [
    (
        "odin",
        "odin: disk (bay 2) in pool tank reports that it is failing, also serial …W2UD",
    ),
    (
        "storage-1",
        "storage-1: disk (bay 2) reports that it is failing, also serial …W2UD",
    ),
];

#[test]
fn a_short_line_about_two_disks_keeps_their_fault() {
    for (host, expected) in FAILING {
        let failing = |(serial, disk): (&str, &str)| {
            let summary = format!("{host}: disk {disk} reports that it is failing. Replace it");
            Alert {
                labels: labels(&[
                    ("alertname", "SmartDiskFailing"),
                    ("severity", "critical"),
                    ("instance", host),
                    ("serial", serial),
                ]),
                annotations: labels(&[("summary", &summary)]),
                starts_at: START,
                fingerprint: serial.to_owned(),
                ..Alert::default()
            }
        };
        let disks = [
            ("B9XD", "(bay 2, serial …B9XD) in pool tank"),
            ("W2UD", "(serial …W2UD)"),
        ];
        let mut world = World::new(policy());
        world.receive(hook("a", &disks.map(failing)));
        let message = world.deliver_next(&mail());
        let mail = format!("{:?}", world.engine.draft(&message).mail());
        assert!(mail.contains(expected), "{mail}");
    }
}

#[test]
fn no_name_is_repeated() {
    let others = ["serial …02", "serial …03", "serial …04"].map(|name| errors("thor", "a", name));
    assert_eq!(
        line(&[&[errors("odin", "a", "serial …01")], &others[..]].concat()),
        "🟠 odin: disk (serial …01) in pool a has 3 errors, also thor and 2 more"
    );
}

#[test]
fn a_pool_whose_name_begins_with_that_of_its_host_keeps_its_name() {
    assert_eq!(
        line(&[warning("a"), warning("odin-backup")]),
        "🟠 odin: 2 pools DEGRADED (a, odin-backup)"
    );
}

/// The first message about a disk with this action.
fn with_action(action: &str) -> (World, Notification) {
    let mut alert = errors("odin", "tank", "serial …1");
    alert.annotations.extend(labels(&[
        ("action", action),
        ("runbook_url", "/runbooks/ZfsDeviceErrors"),
    ]));
    let mut world = World::new(policy());
    let message = world.receive(hook("a", &[alert])).deliver_next(&discord());
    (world, message)
}

#[test]
fn each_target_has_a_line_for_each_command() {
    let (world, message) = with_action("Run `zpool clear tank`. Or else: `ls <a>`.");
    let draft = world.engine.draft(&message);
    let embed = draft.discord().embed.unwrap();
    assert_eq!(
        embed.description,
        "**Do:** Run\n`zpool clear tank`\nOr else:\n`ls <a>`"
    );
    let plain = "Do: Run\nzpool clear tank\nOr else:\nls <a>";
    assert_eq!(draft.push().text, plain);
    assert_eq!(
        String::from_iter(draft.chat().paragraphs[0].iter().map(Span::text)),
        plain
    );
    let mail = draft.mail();
    assert!(mail.text.contains(&format!("{plain}\n")), "{}", mail.text);
    let html =
        "Run<br><code>zpool clear tank</code><br>Or else:<br><code>ls &#60;a&#62;</code></p>";
    assert!(mail.html.contains(html), "{}", mail.html);
}

#[test]
fn words_after_a_command_do_not_become_a_heading_or_a_quote() {
    let (world, message) = with_action("Run `a @everyone` # big. > quote");
    let embed = world.discord(&message).embed.unwrap();
    assert_eq!(
        embed.description,
        "**Do:** Run\n`a @''everyone`\n\\# big.\n\\> quote"
    );
}

#[test]
fn an_embed_does_not_repeat_the_line_above_it() {
    let (world, message) = with_action("Wait.");
    let embed = world.discord(&message).embed.unwrap();
    let fields = Vec::from_iter(embed.fields.iter().map(|field| field.name.as_str()));
    assert_eq!(
        (embed.title.as_str(), fields),
        ("", vec!["Since", "disk", "vdev"])
    );
}
