//! The words of our rules are for people. The router decides by their labels and other annotations.
//! The alerts are those that the tests of promtool expect.

use anyhow::Result;
use gjallarhorn_engine::{EpisodeNews, Labels};
use gjallarhorn_suite::contract::rule_tests;
use gjallarhorn_suite::phone::Phone;
use gjallarhorn_suite::promtool::Firing;

use super::folder;

const TEXTS: [&str; 4] = ["summary", "action", "description", "over"];
/// Seconds for which an alert fires. Some wait ten minutes for their cause.
const FIRES: u64 = 15 * 60;
/// Seconds from one of its starts to the next.
const ROUND: u64 = 30 * 60;

/// The labels and annotations of an alert.
type Alert = (Labels, Labels);

/// What came of some firings.
#[derive(Debug, Default, PartialEq)]
struct Course {
    /// The second of each message or edit, and whether it rang.
    messages: Vec<(u64, bool)>,
    /// With their episodes, from which the history is made, and without their words.
    decisions: Vec<String>,
    /// After each firing: the mute, and the values for its runbook.
    pages: Vec<String>,
}

#[test]
fn rewording_every_summary_and_action_changes_no_decision_mute_history_or_placeholder() -> Result<()>
{
    let alerts = alerts()?;
    let mut muted = 0;
    for alert in &alerts {
        let shipped = course(&[alert.clone(), alert.clone(), alert.clone()])?;
        // Each firing has other words, as around an upgrade.
        let reworded = course(&[
            reworded(
                alert,
                "home: all is new. `zpool replace tank 1 /dev/mapper/NEW`",
            ),
            reworded(alert, "no place and no advice"),
            reworded(alert, "thor: ask somebody. Its address is 192.0.2.1."),
        ])?;

        assert_eq!(reworded, shipped, "{}", alert.0["alertname"]);
        muted += usize::from(shipped.pages.iter().any(|page| page.starts_with("Some")));
    }

    assert!(alerts.len() > 150 && muted > 120, "{muted} were muted");
    Ok(())
}

#[test]
fn another_dataset_or_node_behind_a_mute_still_rings() -> Result<()> {
    let mut tried = Vec::new();
    for alert in alerts()? {
        let Some(field) = named_in(&alert.1) else {
            continue;
        };
        if alert.0["severity"] == "info" {
            continue;
        }
        // Even if its words are the same.
        let mut other = alert.clone();
        other.1.insert(field.to_owned(), "4711".to_owned());

        let name = alert.0["alertname"].clone();
        for (last, rings) in [(alert.clone(), false), (other, true)] {
            let messages = course(&[alert.clone(), alert.clone(), last])?.messages;
            let rang = messages.iter().any(|(at, rang)| *at >= 2 * ROUND && *rang);
            assert_eq!(rang, rings, "{name}: {messages:?}");
        }
        tried.push(name);
    }

    for name in [
        "BackupIncomplete",
        "HaStatusLies",
        "HostDiskFilling",
        "UpgradeUnfinished",
        "VoterDown",
        "ZfsDatasetLocked",
        "ZfsDatasetUnmounted",
        "ZfsDeviceErrors",
    ] {
        assert!(tried.iter().any(|one| one == name), "{name} lists nothing");
    }
    Ok(())
}

/// The annotation that says which thing an alert is about.
fn named_in(annotations: &Labels) -> Option<&'static str> {
    let mut fields = ["subjects", "guid", "nodes"].into_iter();
    fields.find(|field| annotations.contains_key(*field))
}

/// One of each name.
fn alerts() -> Result<Vec<Alert>> {
    let mut alerts = Vec::new();
    for (name, mut example) in rule_tests::examples(&rule_tests::load(&folder())?) {
        // Its times are those of the one evaluation that the test has asked for.
        example.annotations.remove("evidence");
        // An empty guid says that the disk is not known.
        if let Some(guid) = example.annotations.get_mut("guid") {
            "42".clone_into(guid);
        }
        example.labels.insert("alertname".to_owned(), name);
        alerts.push((example.labels, example.annotations));
    }
    Ok(alerts)
}

fn reworded(alert: &Alert, words: &str) -> Alert {
    let mut alert = alert.clone();
    let texts = TEXTS.map(|name| (name.to_owned(), words.to_owned()));
    alert.1.extend(texts);
    alert
}

/// Each fires and ends in turn. The message about the second gets a 🔕, which covers returns.
fn course(firings: &[Alert; 3]) -> Result<Course> {
    let mut phone = Phone::new(9)?;
    phone.read_reactions();
    let mut course = Course::default();
    for (round, alert) in (0..).zip(firings) {
        phone.evaluated(round * ROUND, &Firing::from([alert.clone()]))?;
        let messages = phone.wait_until(round * ROUND + FIRES)?;
        let has_rung = messages.iter().any(|one| one.rings && one.second >= ROUND);
        if round == 1 && has_rung {
            phone.mute_last()?;
        }

        let groups = phone.engine().firing_groups();
        for page in groups
            .iter()
            .filter_map(|one| phone.engine().details(&one.id))
        {
            let values = Vec::from_iter(page.alerts.iter().map(|one| &one.runbook_values));
            course
                .pages
                .push(format!("{:?} {values:?}", page.muted_until));
        }
        phone.evaluated(round * ROUND + FIRES, &Firing::new())?;
    }

    let messages = phone.wait_until(3 * ROUND)?.iter();
    course.messages = messages.map(|one| (one.second, one.rings)).collect();
    for (second, decision) in phone.decisions() {
        let mut decision = decision.clone();
        decision.reason.clear();
        for news in &mut decision.episodes {
            match news {
                EpisodeNews::Facts(facts) => facts.text.clear(),
                EpisodeNews::Rang { text, .. } => *text = None,
                EpisodeNews::LateCopy { .. } => {}
            }
        }
        course.decisions.push(format!("{second} {decision:?}"));
    }
    Ok(course)
}
