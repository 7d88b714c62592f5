//! Each way in which a target fails, with one target and with two. Every step of an exchange ends
//! in one of these outcomes; the tests of the daemon's targets say in which.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DecisionKind, Notification, Outcome, TargetName};

use crate::support::*;

/// Which attempts fail.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Extent {
    Once,
    OneMessage,
    EveryMessage,
}

/// One cell of the table.
#[derive(Clone, Debug)]
struct Case {
    target: TargetName,
    outcome: Outcome,
    extent: Extent,
    has_second_target: bool,
    /// A warning follows the critical alert after a minute.
    has_other_alert: bool,
}

/// What has happened in a case.
struct Run {
    world: World,
    /// The second and the first line of each message that the failing target has taken.
    taken: Vec<(u64, String)>,
    /// The lines that the other target has taken.
    elsewhere: Vec<String>,
    failures: usize,
}

fn table(extents: &[Extent]) -> Vec<Case> {
    let reason = || "no".to_owned();
    let outcomes = [
        // No connection, Discord's 5xx or a proxy's 403, SMTP's 4xx at any step.
        Outcome::Retry {
            after: None,
            reason: reason(),
        },
        // No answer after the request, or after the mail's last line.
        Outcome::Ambiguous { reason: reason() },
        // Discord's 401, 403 or 404; a 5xx to the greeting, STARTTLS, AUTH, MAIL or RCPT.
        Outcome::Gone { reason: reason() },
        // Discord's 400 or 413; a 5xx to DATA or to the mail.
        Outcome::Refused { reason: reason() },
    ];
    let columns = [(false, false), (false, true), (true, false), (true, true)];

    let mut cases = Vec::new();
    for target in [discord(), mail()] {
        for outcome in &outcomes {
            for &extent in extents {
                cases.extend(columns.map(|(has_second_target, has_other_alert)| Case {
                    target: target.clone(),
                    outcome: outcome.clone(),
                    extent,
                    has_second_target,
                    has_other_alert,
                }));
            }
        }
    }
    cases
}

impl Case {
    /// The critical alert arrives at second 0, and the target fails until second `lasts`.
    fn run(&self, lasts: u64, seconds: u64) -> Run {
        let mut policy = policy();
        policy
            .targets
            .retain(|name, _| self.has_second_target || *name == self.target);
        let mut run = Run {
            world: World::new(policy),
            taken: Vec::new(),
            elsewhere: Vec::new(),
            failures: 0,
        };

        run.world.receive(hook("a", &[critical("tank")]));
        for second in 0..seconds {
            if second == MINUTE && self.has_other_alert {
                run.world.receive(hook("b", &[warning("usb")]));
            }
            for target in [discord(), mail()] {
                if let Some(notification) = run.world.start(&target) {
                    self.answer(&mut run, &notification, second, second < lasts);
                }
            }
            run.world.wait(1).apply(&Event::Clock);
        }
        run
    }

    fn answer(&self, run: &mut Run, notification: &Notification, second: u64, is_broken: bool) {
        let line = run.world.line(notification);
        let is_hit = match self.extent {
            Extent::Once => run.failures == 0,
            Extent::OneMessage => line.contains("tank"),
            Extent::EveryMessage => true,
        };

        if notification.attempt.target != self.target {
            run.elsewhere.push(line);
        } else if is_broken && is_hit {
            run.failures += 1;
            return run.world.answer(notification, self.outcome.clone());
        } else {
            run.taken.push((second, line));
        }
        run.world.deliver(notification);
    }

    fn is_refusal(&self) -> bool {
        matches!(self.outcome, Outcome::Gone { .. } | Outcome::Refused { .. })
    }
}

impl Run {
    /// Whether the failing target has taken the alert about a pool by this second.
    fn has_taken(&self, pool: &str, by: u64) -> bool {
        let mut taken = self.taken.iter();
        taken.any(|(second, line)| *second <= by && line.contains(pool))
    }
}

/// Fails with all cases for which `holds` is false.
fn check(extents: &[Extent], holds: impl Fn(&Case) -> bool) {
    let wrong = table(extents).into_iter().filter(|case| !holds(case));
    let wrong: Vec<String> = wrong.map(|case| format!("{case:?}")).collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn after_one_failure_the_critical_alert_arrives_within_a_minute() {
    check(&[Extent::Once], |case| {
        case.run(HOUR, 2 * MINUTE).has_taken("tank", MINUTE)
    });
}

/// An attempt that hangs may take the other minute.
#[test]
fn after_a_short_failure_the_critical_alert_arrives_within_a_minute() {
    check(&[Extent::OneMessage, Extent::EveryMessage], |case| {
        [20, 100, 170, 240, 299].into_iter().all(|lasts| {
            let run = case.run(lasts, lasts + MINUTE);
            run.has_taken("tank", lasts + MINUTE)
        })
    });
}

#[test]
fn one_message_holds_up_no_other() {
    check(&[Extent::OneMessage], |case| {
        // A target that gives no answer gets a pause of up to half a minute.
        let by = MINUTE + if case.is_refusal() { 5 } else { 35 };
        !case.has_other_alert || case.run(HOUR, 2 * MINUTE).has_taken("usb", by)
    });
}

#[test]
fn a_long_failure_is_told_by_another_path() {
    check(&[Extent::OneMessage, Extent::EveryMessage], |case| {
        let run = case.run(HOUR, 6 * MINUTE);
        let (engine, now) = (&run.world.engine, run.world.now);
        let status = engine.status(&case.target, now).unwrap();
        let is_elsewhere = |words| run.elsewhere.iter().any(|line| line.contains(words));

        // The target works, so it gets RouterDeadLetters. `check` fails if nobody has the alert.
        let takes_others = case.extent == Extent::OneMessage && case.has_other_alert;
        if takes_others && case.is_refusal() {
            return run.world.decided(DecisionKind::DeadLetter) == 1
                && !status.stopped
                && engine.has_refused_alert() != is_elsewhere("tank");
        }

        // The heartbeat stops and `check` fails. Without another target, RouterDown follows.
        status.is_late(now)
            && (takes_others || status.takes_nothing(now))
            && status.stopped == case.is_refusal()
            && is_elsewhere("tank") == case.has_second_target
            && is_elsewhere("takes no messages") == (case.has_second_target && case.is_refusal())
    });
}

#[test]
fn a_target_that_takes_nothing_keeps_its_alerts_and_is_refused_ever_less_often() {
    check(&[Extent::EveryMessage], |case| {
        if !case.has_other_alert || case.has_second_target {
            return true;
        }
        let run = case.run(HOUR, 2 * HOUR + 10 * MINUTE);
        run.has_taken("tank", u64::MAX)
            && run.has_taken("usb", u64::MAX)
            && (!case.is_refusal() || run.failures <= 26)
    });
}

#[test]
fn a_new_critical_alert_does_not_inherit_the_long_waits_of_a_stopped_target() {
    check(&[Extent::EveryMessage], |case| {
        if !case.is_refusal() || case.has_other_alert {
            return true;
        }
        let mut run = case.run(HOUR, 15 * MINUTE);
        run.world
            .receive(hook("a", &[critical("tank"), critical("usb")]));

        // One more refusal, and then the target works.
        for second in 0..95 {
            if let Some(notification) = run.world.start(&case.target) {
                case.answer(&mut run, &notification, second, second < 35);
            }
            run.world.wait(1);
        }
        !run.taken.is_empty()
    });
}

#[test]
fn a_mail_that_tells_only_of_an_end_has_its_mark_and_keeps_the_reason() {
    let mut world = World::new(policy());
    world.receive(hook("a", &[critical("tank")]));
    world.deliver_next(&mail());
    let refused = world.start(&discord()).unwrap();
    let reason = "Discord 403".to_owned();
    world.answer(&refused, Outcome::Gone { reason });

    world.wait(HOUR).deliver_next(&discord());
    let end = world.wait(MINUTE).start(&mail()).unwrap();

    let subject = "✅ target discord-home takes no messages: Discord 403";
    assert_eq!(world.mail(&end).subject, subject);
    let line = world.line(&end);
    assert!(line.contains("messages: Discord 403"), "{line}");
}
