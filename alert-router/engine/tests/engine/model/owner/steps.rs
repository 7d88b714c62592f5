//! What can happen in the days of an owner, and the configurations that they choose among.

use std::time::Duration;

use gjallarhorn_engine::{Fallback, InhibitRule, Matcher, Policy, QuietHours, Route};
use proptest::prelude::*;

use crate::support::{discord, mail, policy};

/// Something that can break.
pub(super) struct Thing {
    pub(super) name: &'static str,
    /// The name of its alert, which is also that of its group in Alertmanager.
    pub(super) rule: &'static str,
    pub(super) severity: &'static str,
    /// The name for a maintenance.
    pub(super) place: &'static str,
}

const fn thing(words: [&'static str; 4]) -> Thing {
    let [name, rule, severity, place] = words;
    Thing {
        name,
        rule,
        severity,
        place,
    }
}

/// The first explains `slow`. The rule `Other` is another project's, and has no evidence.
pub(super) const THINGS: [Thing; 10] = [
    thing(["tank", "Pool", "critical", "odin"]),
    thing(["usb", "Pool", "critical", "odin"]),
    thing(["fast", "Pool", "warning", "odin"]),
    thing(["slow", "Latency", "warning", "odin"]),
    thing(["photos", "Backup", "critical", "photos"]),
    thing(["docs", "Backup", "warning", "docs"]),
    thing(["root", "Full", "warning", "pi"]),
    thing(["data", "Full", "warning", "pi"]),
    thing(["update", "Note", "info", "pi"]),
    thing(["app", "Other", "critical", "pi"]),
];

/// One thing that happens. Each names its thing as [`THINGS`] does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Step {
    /// A thing breaks, or is repaired.
    Flip(&'static str),
    /// A thing flips so many times, two minutes apart.
    Flap(&'static str, u8),
    /// So many minutes pass.
    Wait(u64),
    /// A silence in Alertmanager for so many minutes; 0 ends it.
    Silence(&'static str, u64),
    /// A maintenance of the thing's place for so many minutes; 0 ends it.
    Maintenance(&'static str, u64),
    Acknowledge(&'static str),
    Unacknowledge(&'static str),
    /// 🔕 on the newest message about the thing's group.
    Mute(&'static str),
    Unmute(&'static str),
    /// Discord does not answer for so many minutes.
    Outage(u64),
    /// The router is killed, and starts again after so many minutes.
    Kill(u64),
    Reload(Routes),
}

/// The routes of a configuration.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Routes {
    ToBoth,
    DropRoot,
    FullToMail,
    MailAsFallback,
}

impl Routes {
    /// The policy with these routes, and with quiet hours from 22:00 to 07:00.
    pub(super) fn policy(self) -> Policy {
        let matchers = |text: &str| vec![Matcher::parse(text).unwrap()];
        let mut routes = Route::default();
        match self {
            Self::ToBoth => {}
            Self::DropRoot => routes.routes.push(Route {
                matchers: matchers("pool=root"),
                drop: true,
                ..Route::default()
            }),
            Self::FullToMail => routes.routes.push(Route {
                matchers: matchers("alertname=Full"),
                targets: vec![mail()],
                ..Route::default()
            }),
            Self::MailAsFallback => {
                routes.targets = vec![discord()];
                routes.fallback = Some(Fallback {
                    after: Duration::from_secs(300),
                    targets: vec![mail()],
                });
            }
        }

        Policy {
            routes,
            inhibit_rules: vec![InhibitRule {
                source_matchers: matchers("pool=tank"),
                target_matchers: matchers("pool=slow"),
                equal: Vec::new(),
            }],
            quiet_hours: QuietHours {
                from: 22 * 3600,
                until: 7 * 3600,
            },
            ..policy()
        }
    }
}

fn minutes() -> impl Strategy<Value = u64> {
    prop::sample::select(vec![1, 2, 3, 7, 20, 45, 130, 250, 400, 700])
}

fn minutes_or_none() -> impl Strategy<Value = u64> {
    prop_oneof![4 => minutes(), 1 => Just(0)]
}

pub(super) fn routes() -> impl Strategy<Value = Routes> {
    prop::sample::select(vec![
        Routes::ToBoth,
        Routes::DropRoot,
        Routes::FullToMail,
        Routes::MailAsFallback,
    ])
}

/// A step about one of these things.
fn step(things: Vec<&'static str>) -> impl Strategy<Value = Step> {
    let thing = || prop::sample::select(things.clone());
    prop_oneof![
        12 => thing().prop_map(Step::Flip),
        2 => (thing(), 2..9u8).prop_map(|(thing, times)| Step::Flap(thing, times)),
        14 => minutes().prop_map(Step::Wait),
        3 => (thing(), minutes_or_none()).prop_map(|(thing, time)| Step::Silence(thing, time)),
        3 => (thing(), minutes_or_none()).prop_map(|(thing, time)| Step::Maintenance(thing, time)),
        2 => thing().prop_map(Step::Acknowledge),
        1 => thing().prop_map(Step::Unacknowledge),
        3 => thing().prop_map(Step::Mute),
        1 => thing().prop_map(Step::Unmute),
        2 => minutes().prop_map(Step::Outage),
        1 => minutes_or_none().prop_map(Step::Kill),
        2 => routes().prop_map(Step::Reload),
    ]
}

/// The hour at which a history begins, and its steps. They are about four things that stand beside
/// each other in [`THINGS`], so that their holds meet.
pub(super) fn history() -> impl Strategy<Value = (u64, Vec<Step>)> {
    let steps = (0..THINGS.len()).prop_flat_map(|first| {
        let things = THINGS.iter().cycle().skip(first).take(4);
        let names = things.map(|thing| thing.name).collect();
        prop::collection::vec(step(names), 10..30)
    });
    (0..24u64, steps)
}
