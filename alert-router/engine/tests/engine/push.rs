//! The push policy: what rings, what is edited in silence, what is mailed.

use gjallarhorn_engine::{DecisionKind, Digest, Importance, Kind, Policy, QuietHours, Severity};

use crate::support::*;

#[test]
fn a_critical_rings_with_a_mention_and_an_urgent_mail() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    let notification = world.deliver_next(&discord());
    let message = world.discord(&notification);
    assert_eq!(
        (
            notification.kind,
            notification.main_message,
            message.silent,
            message.mentions.roles.as_slice()
        ),
        (Kind::Firing, true, false, &[42][..])
    );
    assert!(
        message.content.ends_with("\n<@&42>") && message.embed.is_some(),
        "{}",
        message.content
    );
    let notification = world.deliver_next(&mail());
    assert_eq!(
        (notification.kind, world.mail(&notification).importance),
        (Kind::Firing, Importance::High)
    );
}

#[test]
fn a_warning_rings_without_a_mention() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    let notification = world.deliver_next(&discord());
    let message = world.discord(&notification);
    assert_eq!(
        (
            notification.kind,
            message.silent,
            message.mentions.roles.len()
        ),
        (Kind::Firing, false, 0)
    );
    let notification = world.deliver_next(&mail());
    assert_eq!(world.mail(&notification).importance, Importance::Normal);
}

#[test]
fn infos_are_gathered_and_never_ring() {
    let mut world = World::new(policy());
    world
        .receive(hook("a", &[info("tank")]))
        .wait(600)
        .receive(hook("b", &[info("backup")]));
    assert_eq!(world.deliver_all(&discord()), []);
    world.wait(HOUR - 600);
    let notification = world.deliver_next(&discord());
    assert_eq!(
        (
            notification.kind,
            notification.groups.len(),
            world.discord(&notification).silent
        ),
        (Kind::Digest(Digest::Infos), 2, true)
    );
    let notification = world.deliver_next(&mail());
    assert_eq!(world.mail(&notification).importance, Importance::Low);
    world
        .receive(hook("a", &[healed(&info("tank"))]))
        .wait(2 * HOUR);
    assert_eq!(
        world.deliver_all(&discord()),
        [],
        "an info's end is not told"
    );
}

#[test]
fn an_info_that_joins_is_told_without_those_that_were_told() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[info("tank")])).wait(HOUR);
    world.deliver_all(&discord());
    world
        .wait(3 * HOUR)
        .receive(hook("a", &[info("tank"), info("vault")]));
    assert_eq!(world.deliver_all(&discord()), []);
    world.wait(HOUR);
    let notification = world.deliver_next(&discord());
    let message = world.discord(&notification);
    let embed = message.embed.unwrap();
    assert!(
        message.content.contains("vault") && embed.description.contains("vault"),
        "{}",
        message.content
    );
    assert!(
        !message.content.contains("tank") && !embed.description.contains("tank"),
        "{}",
        embed.description
    );
    assert_eq!(
        (
            embed.title.as_str(),
            message.silent,
            message.content.contains("late")
        ),
        ("1 info alert", true, false)
    );
}

#[test]
fn a_joining_warning_is_an_edit_and_no_mail() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    let first = world.deliver_next(&discord());
    world.deliver_next(&mail());
    world
        .wait(30)
        .receive(hook("a", &[warning("tank"), warning("backup")]));
    let edit = world.deliver_next(&discord());
    assert_eq!(
        (edit.kind, edit.edits.as_deref(), first.edits),
        (Kind::Edit, Some("m1"), None)
    );
    assert!(
        world
            .discord(&edit)
            .content
            .contains("2 pools DEGRADED (backup, tank)")
    );
    assert_eq!(world.start(&mail()), None);
}

#[test]
fn a_joining_critical_rings_once_in_a_short_message_and_then_the_card_follows() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    world.deliver_next(&mail());
    world
        .wait(30)
        .receive(hook("a", &[critical("tank"), critical("backup")]));
    let join = world.deliver_next(&discord());
    let message = world.discord(&join);
    assert_eq!(
        (join.kind, message.embed, message.mentions.roles.len()),
        (Kind::Joined, None, 1)
    );
    assert!(
        world.line(&join).contains("pool backup DEGRADED"),
        "the new one: {}",
        world.line(&join)
    );
    assert!(
        message
            .content
            .contains("https://discord.com/channels/1/2/1"),
        "links the main message: {}",
        message.content
    );
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
    assert_eq!(world.deliver_all(&mail()), [Kind::Joined]);
}

#[test]
fn a_rise_rings_and_is_mailed_in_the_thread() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    world.deliver_next(&discord());
    let root = world.deliver_next(&mail());
    world
        .wait(30)
        .receive(hook("a", &[warning("tank"), critical("backup")]));
    let rise = world.deliver_next(&discord());
    assert_eq!(
        (
            rise.kind,
            rise.severity,
            world.discord(&rise).mentions.roles.len()
        ),
        (Kind::Escalated, Severity::Critical, 1)
    );
    let reply = world.deliver_next(&mail());
    let message = world.mail(&reply);
    assert_eq!(
        (reply.kind, message.importance),
        (Kind::Escalated, Importance::High)
    );
    assert_eq!(
        (message.references_seed, message.subject),
        (vec![root.seed], "odin: pool backup DEGRADED".to_owned())
    );
}

#[test]
fn a_part_that_ends_is_an_edit_only() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank"), critical("backup")]));
    world.deliver_next(&discord());
    world.deliver_next(&mail());
    world
        .wait(30)
        .receive(hook("a", &[healed(&critical("tank")), critical("backup")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
    assert_eq!(world.deliver_all(&mail()), []);
}

#[test]
fn the_end_of_a_critical_turns_the_card_and_says_one_silent_line() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    let root = world.deliver_next(&mail());
    world
        .wait(840)
        .receive(hook("a", &[healed(&critical("tank"))]));
    let edit = world.deliver_next(&discord());
    assert_eq!(
        (edit.kind, world.discord(&edit).embed.unwrap().color),
        (Kind::Edit, 0x2e_7d32)
    );
    assert!(world.discord(&edit).mentions.roles.is_empty());
    let line = world.deliver_next(&discord());
    let message = world.discord(&line);
    assert_eq!(
        (line.kind, message.silent, message.embed),
        (Kind::Resolved, true, None)
    );
    assert!(
        message
            .content
            .starts_with("✅ cleared after 15 min: odin: pool tank DEGRADED"),
        "{}",
        message.content
    );
    let reply = world.deliver_next(&mail());
    assert_eq!(
        (reply.kind, world.mail(&reply).references_seed),
        (Kind::Resolved, vec![root.seed])
    );
    assert_eq!(
        (world.start(&discord()), world.start(&mail())),
        (None, None)
    );
}

#[test]
fn the_end_of_a_warning_is_an_edit_only() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[warning("tank")]));
    world.deliver_next(&discord());
    world
        .wait(60)
        .receive(hook("a", &[healed(&warning("tank"))]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit]);
}

#[test]
fn a_fire_after_the_end_is_a_new_episode() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    let first = world.deliver_next(&mail());
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("tank"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world.wait(600).receive(hook(
        "a",
        &[alert("ZfsPoolDegraded", "critical", "tank", 500)],
    ));
    let again = world.deliver_next(&discord());
    assert_eq!(
        (again.kind, again.main_message, again.groups[0].episode),
        (Kind::Firing, true, 2)
    );
    let mail_again = world.deliver_next(&mail());
    assert!(world.mail(&mail_again).references_seed.is_empty() && mail_again.seed != first.seed);
}

#[test]
fn a_repeat_after_the_interval_is_a_reminder_and_earlier_ones_are_not() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    world.wait(HOUR).receive(hook("a", &[critical("tank")]));
    assert_eq!(world.deliver_all(&discord()), [], "too early");
    world
        .wait(3 * HOUR - 30)
        .receive(hook("a", &[critical("tank")]))
        .receive(hook("a", &[critical("tank")]));
    let reminder = world.deliver_next(&discord());
    assert_eq!(
        (reminder.kind, reminder.edits.clone()),
        (Kind::Reminder, None)
    );
    assert_eq!(
        world.line(&reminder),
        "🔴 still after 4 h: odin: pool tank DEGRADED, can lose 0 more disks"
    );
    assert_eq!(world.deliver_all(&mail()), [Kind::Reminder]);
    assert_eq!(
        world.deliver_all(&discord()).len(),
        0,
        "both peers of a redundant sender repeat, one reminder"
    );
    assert_eq!(world.decided(DecisionKind::Reminded), 1);
}

#[test]
fn what_the_sender_no_longer_speaks_of_is_not_reminded() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank"), critical("backup")]));
    world.deliver_all(&discord());
    world
        .wait(60)
        .receive(hook("a", &[healed(&critical("backup"))]));
    world.deliver_all(&discord());
    world
        .wait(5 * HOUR)
        .receive(hook("a", &[healed(&critical("backup"))]));
    assert!(
        !world.deliver_all(&discord()).contains(&Kind::Reminder),
        "tank is silenced"
    );
}

#[test]
fn edits_are_five_seconds_apart_and_old_messages_change_only_for_a_reason() {
    let mut world = World::new(policy());
    let mut worded = critical("tank");
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&discord());
    worded.annotations.insert(
        "summary".to_owned(),
        "odin: pool tank DEGRADED, 3 errors".to_owned(),
    );
    world.wait(1).receive(hook("a", &[worded.clone()]));
    assert_eq!(world.start(&discord()), None);
    world.wait(4);
    assert_eq!(world.deliver_next(&discord()).kind, Kind::Edit);
    worded.annotations.insert(
        "summary".to_owned(),
        "odin: pool tank DEGRADED, 4 errors".to_owned(),
    );
    world.wait(3700).receive(hook("a", &[worded]));
    assert_eq!(
        world.deliver_all(&discord()),
        [],
        "other words alone do not touch an old message"
    );
    world.receive(hook("a", &[critical("tank"), warning("backup")]));
    assert_eq!(world.deliver_all(&discord()), [Kind::Joined, Kind::Edit]);
}

#[test]
fn a_first_start_tells_warnings_in_one_digest_and_criticals_apart() {
    let mut world = World::fresh(policy());
    world.configure();
    world
        .receive(hook("a", &[warning("a")]))
        .receive(hook("b", &[warning("b")]))
        .receive(hook("c", &[critical("c")]));
    let apart = world.deliver_next(&discord());
    assert_eq!(
        (apart.kind, apart.severity),
        (Kind::Firing, Severity::Critical)
    );
    assert_eq!(
        world.start(&discord()),
        None,
        "the rest waits to be gathered"
    );
    world.wait(30).receive(hook("d", &[info("d")])).wait(60);
    let digest = world.deliver_next(&discord());
    assert_eq!(
        (digest.kind, digest.groups.len()),
        (Kind::Digest(Digest::AlreadyFiring), 2)
    );
    assert!(
        world
            .discord(&digest)
            .attachment
            .unwrap()
            .text
            .contains("pool b DEGRADED")
    );
    let new = alert("ZfsPoolDegraded", "warning", "new", 200);
    world.wait(120).receive(hook("e", &[new]));
    assert_eq!(
        world.deliver_next(&discord()).kind,
        Kind::Firing,
        "what began later is told by itself"
    );
}

#[test]
fn a_storm_is_one_message_with_the_full_list_and_criticals_first() {
    let mut world = World::new(policy());
    for n in 0..30 {
        let severity = if n % 3 == 0 { "critical" } else { "warning" };
        world.receive(hook(
            &format!("g{n}"),
            &[alert("Down", severity, &format!("p{n}"), n)],
        ));
    }
    // Ten criticals are told apart, because ten are not more than ten.
    let told: Vec<_> = (0..10).map(|_| world.deliver_next(&discord())).collect();
    assert!(
        told.iter()
            .all(|notification| notification.kind == Kind::Firing
                && notification.severity == Severity::Critical)
    );
    let digest = world.deliver_next(&discord());
    assert_eq!(
        (digest.kind, digest.groups.len()),
        (Kind::Digest(Digest::Storm), 20)
    );
    let file = world.discord(&digest).attachment.unwrap().text;
    assert!(
        (0..30)
            .filter(|n| n % 3 > 0)
            .all(|n| file.contains(&format!("pool p{n} DEGRADED")))
    );
    assert_eq!(
        world.line(&digest),
        "🟠 20 alerts in 1 min, 0 critical. First: odin: pool p1 DEGRADED. Full list attached"
    );
    for n in 0..30 {
        let severity = if n % 3 == 0 { "critical" } else { "warning" };
        world.receive(hook(
            &format!("g{n}"),
            &[healed(&alert("Down", severity, &format!("p{n}"), n))],
        ));
    }
    let told = world.deliver_all(&discord());
    assert_eq!(
        told.iter()
            .filter(|kind| **kind == Kind::Digest(Digest::Resolved))
            .count(),
        1,
        "{told:?}"
    );
}

/// Infos wait for their digest on purpose: nobody is waiting for them yet.
#[test]
fn only_what_is_due_counts_as_undelivered() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[info("tank")])).wait(600);
    let status = world.engine.status(&discord(), world.now).unwrap();
    assert_eq!((status.waiting, status.oldest), (0, None));
    world.wait(HOUR - 540);
    let status = world.engine.status(&discord(), world.now).unwrap();
    assert_eq!(
        (
            status.waiting,
            status.oldest.map(|at| world.now.since(at).as_secs())
        ),
        (1, Some(60))
    );
    let digest = world.deliver_next(&discord());
    assert!(
        !world.line(&digest).contains("late"),
        "{}",
        world.line(&digest)
    );
}

/// A target that is new, or has a new name, is sent what fires already: critical alerts at once,
/// the others in one digest.
#[test]
fn a_new_target_is_sent_what_fires() {
    let mut world = World::new(policy());
    for (key, alert) in [
        ("a", warning("a")),
        ("b", warning("b")),
        ("c", critical("c")),
        ("d", critical("d")),
    ] {
        world.receive(hook(key, &[alert]));
    }
    world.receive(hook("d", &[healed(&critical("d"))]));
    world.deliver_all(&discord());
    world.deliver_all(&mail());
    let (mut renamed, new) = (policy(), gjallarhorn_engine::TargetName("phone".to_owned()));
    let settings = renamed.targets.remove(&discord()).unwrap();
    renamed.targets.insert(new.clone(), settings);
    world.wait(600).engine.set_policy(renamed);
    world.configure();
    let apart = world.deliver_next(&new);
    assert_eq!(
        (apart.kind, apart.severity),
        (Kind::Firing, Severity::Critical)
    );
    world.wait(90);
    let digest = world.deliver_next(&new);
    assert_eq!(
        (digest.kind, digest.groups.len()),
        (Kind::Digest(Digest::AlreadyFiring), 2)
    );
    assert_eq!(world.deliver_all(&new), [], "what is over is not sent");
    assert_eq!(
        world.deliver_all(&mail()),
        [],
        "and the others know it already"
    );
}

/// A digest has a subject of its own: it begins no thread about one of its groups.
#[test]
fn the_end_of_an_alert_from_a_digest_is_a_mail_of_its_own() {
    let mut world = World::new(gjallarhorn_engine::Policy {
        storm: 1,
        ..policy()
    });
    for key in ["a", "b", "c"] {
        world.receive(hook(key, &[warning(key)]));
    }
    assert!(matches!(world.deliver_next(&mail()).kind, Kind::Digest(_)));
    world.wait(600).receive(hook("a", &[healed(&warning("a"))]));
    let end = world.deliver_next(&mail());
    let message = world.mail(&end);
    assert_eq!(
        (message.subject.as_str(), message.references_seed.len()),
        ("✅ odin: pool a DEGRADED", 0)
    );
}

/// A warning that keeps firing is announced again once a day, and never in the quiet hours.
#[test]
fn a_standing_warning_is_repeated_once_a_day_and_by_day() {
    let mut world = World::new(Policy {
        quiet_hours: QuietHours {
            from: 20 * 3600,
            until: 8 * 3600,
        },
        ..policy()
    });
    world.receive(hook("a", &[warning("tank")]));
    let mut hours = Vec::new();
    for hour in (4..72).step_by(4) {
        // The world begins at ten past two in the night.
        world.wait(4 * HOUR).receive(hook("a", &[warning("tank")]));
        hours.extend(
            world
                .deliver_all(&discord())
                .contains(&Kind::Reminder)
                .then_some((2 + hour) % 24),
        );
    }
    assert_eq!(hours, [10, 10]);
}

#[test]
fn criticals_that_join_many_groups_ring_once_and_each_message_is_edited() {
    let mut world = World::new(policy());
    for n in 0..23 {
        world
            .receive(hook(&format!("g{n}"), &[critical(&format!("p{n}"))]))
            .deliver_all(&discord());
    }
    world.wait(HOUR);
    for n in 0..23 {
        world.receive(hook(
            &format!("g{n}"),
            &[critical(&format!("p{n}")), critical(&format!("new{n}"))],
        ));
    }
    let digest = world.deliver_next(&discord());
    let message = world.discord(&digest);
    assert!(
        message.content.starts_with("🔴 23 alerts in 1 min") && !message.silent,
        "{}",
        message.content
    );
    assert_eq!(world.deliver_all(&discord()), [Kind::Edit; 23]);
}
