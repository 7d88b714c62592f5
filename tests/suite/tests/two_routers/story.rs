//! What was really broken and when, and what the phone was told about it.

#![expect(clippy::disallowed_methods, reason = "the programs live in real time")]

use std::time::{Duration, Instant};

use anyhow::Result;
use gjallarhorn_rig::discord::{Message, Version};
use gjallarhorn_rig::pair::{Pair, Part};
use gjallarhorn_rig::wait::until;

/// A critical alert must have rung within this time.
pub(super) const TOLD_WITHIN: Duration = Duration::from_secs(120);
/// The end of an alert without evidence waits until a restarted Prometheus has run for 15 minutes.
const LAST_ENDS: Duration = Duration::from_secs(18 * 60);

/// One broken pool. No name is a part of another.
struct Trouble {
    host: String,
    pool: String,
    is_plain: bool,
    began: Duration,
    ended: Option<Duration>,
}

/// The counts of a run.
#[derive(Debug, Default)]
pub(super) struct Tally {
    pub(super) faults: usize,
    pub(super) alerts: usize,
    pub(super) ended: usize,
    /// Rings about an alert after its first one.
    pub(super) duplicates: usize,
    /// Alerts that rang twice without the note that says so.
    pub(super) unmarked: usize,
    /// Rings about an alert that had ended: a Prometheus that was away still has it.
    pub(super) revived: usize,
    pub(super) false_ends: usize,
    pub(super) slowest: Duration,
    /// Everything that must not happen.
    pub(super) mistakes: Vec<String>,
}

impl Tally {
    pub(super) fn add(&mut self, other: Tally) {
        self.faults += other.faults;
        self.alerts += other.alerts;
        self.ended += other.ended;
        self.duplicates += other.duplicates;
        self.unmarked += other.unmarked;
        self.revived += other.revived;
        self.false_ends += other.false_ends;
        self.slowest = self.slowest.max(other.slowest);
        self.mistakes.extend(other.mistakes);
    }
}

/// A pair and its troubles. Times are since the start of the phone.
pub(super) struct Story {
    pub(super) pair: Pair,
    pub(super) tally: Tally,
    started: Instant,
    troubles: Vec<Trouble>,
    diary: Vec<(Duration, String)>,
}

fn text(version: &Version) -> String {
    let files = version
        .files
        .iter()
        .map(|file| String::from_utf8_lossy(&file.content));
    version.body.to_string() + &files.collect::<String>()
}

fn ends<'a>(messages: &'a [Message], pool: &str) -> Vec<&'a Version> {
    let is_end = |version: &&Version| {
        version.content().starts_with(['✅', '⚪']) && text(version).contains(pool)
    };
    messages
        .iter()
        .flat_map(|message| &message.versions)
        .filter(is_end)
        .collect()
}

impl Story {
    /// Starts all programs, and waits until the cluster has settled and the routers are no longer
    /// new.
    pub(super) fn begin(asks_prometheus: bool) -> Result<Story> {
        let pair = Pair::new(asks_prometheus)?;
        let (started, tally) = (Instant::now(), Tally::default());
        let mut story = Story {
            pair,
            tally,
            started,
            troubles: Vec::new(),
            diary: Vec::new(),
        };
        for part in Part::ALL {
            (0..2).try_for_each(|machine| story.pair.start(machine, part))?;
        }
        story.pass(60);
        Ok(story)
    }

    pub(super) fn now(&self) -> Duration {
        self.started.elapsed()
    }

    /// The length of a fault is a part of the test, and no state to wait for.
    pub(super) fn pass(&self, seconds: u64) {
        std::thread::sleep(Duration::from_secs(seconds));
    }

    pub(super) fn note(&mut self, text: String) {
        self.diary.push((self.now(), text));
    }

    /// Breaks a new pool, on a new host or on that of an earlier trouble. Returns its number.
    pub(super) fn break_pool(&mut self, is_plain: bool, beside: Option<usize>) -> usize {
        let number = self.troubles.len();
        let host = beside.map_or(format!("host{number:03}"), |other| {
            self.troubles[other].host.clone()
        });
        let pool = Story::pool(number);
        self.pair.pools.set(&host, &pool, is_plain, true);
        self.note(format!("{pool} of {host} breaks"));
        self.troubles.push(Trouble {
            host,
            pool,
            is_plain,
            began: self.now(),
            ended: None,
        });
        number
    }

    pub(super) fn pool(number: usize) -> String {
        format!("tank{number:03}")
    }

    pub(super) fn repair(&mut self, number: usize) {
        self.troubles[number].ended = Some(self.now());
        let Trouble {
            host,
            pool,
            is_plain,
            ..
        } = &self.troubles[number];
        self.pair.pools.set(host, pool, *is_plain, false);
        self.note(format!("{pool} is repaired"));
    }

    /// The messages that rang with this text.
    pub(super) fn rings(&self, part: &str) -> Vec<Version> {
        let rang = self.pair.phone.messages().into_iter().filter(Message::rang);
        rang.filter_map(|message| message.versions.into_iter().next())
            .filter(|first| text(first).contains(part))
            .collect()
    }

    /// Waits until the end of each repaired pool was told, and a minute more for what may follow.
    /// One that is missing is judged later.
    pub(super) fn wait_for_ends(&self) {
        drop(until("all ends", LAST_ENDS, || {
            self.pass(5);
            let messages = self.pair.phone.messages();
            let mut repaired = self
                .troubles
                .iter()
                .filter(|trouble| trouble.ended.is_some());
            repaired
                .all(|trouble| !ends(&messages, &trouble.pool).is_empty())
                .then_some(())
        }));
        self.pass(60);
    }

    /// Compares the phone with the truth. If that fails, everything that happened is printed.
    pub(super) fn judge(mut self, name: &str) -> Tally {
        let messages = self.pair.phone.messages();
        for trouble in std::mem::take(&mut self.troubles) {
            self.judge_rings(&trouble);
            self.judge_end(&trouble, &messages);
        }
        for message in &messages {
            for (index, version) in message.versions.iter().enumerate() {
                let how = ["edit", "silent", "RING"]
                    [usize::from(index == 0) + usize::from(index == 0 && message.rang())];
                let mark = if text(version).contains("possibly repeated") {
                    " (marked)"
                } else {
                    ""
                };
                let line = version.content().lines().next().unwrap_or_default();
                self.diary.push((
                    version.at,
                    format!("    {how} {}: {line}{mark}", message.id),
                ));
            }
        }
        self.diary.sort();
        let lines: String = self
            .diary
            .iter()
            .map(|(at, text)| format!("{:5} {text}\n", at.as_secs()))
            .collect();
        let logs = if self.tally.mistakes.is_empty() {
            String::new()
        } else {
            self.pair.log(0) + &self.pair.log(1)
        };
        report(&format!("--- {name}: {:?}\n{lines}{logs}", self.tally));
        self.tally
            .mistakes
            .iter_mut()
            .for_each(|mistake| *mistake = format!("{name}: {mistake}"));
        self.tally
    }

    fn judge_rings(&mut self, trouble: &Trouble) {
        let (rings, pool) = (self.rings(&trouble.pool), &trouble.pool);
        let tally = &mut self.tally;
        tally.alerts += 1;
        // The ring about another alert of the group may mention it in its advice.
        let names = |ring: &Version| {
            ring.content()
                .lines()
                .any(|line| line.contains(pool) && !line.starts_with("**Do:**"))
        };
        let again = rings
            .iter()
            .skip(1)
            .filter(|ring| names(ring) || !ring.files.is_empty());
        let (revived, duplicates): (Vec<_>, Vec<_>) =
            again.partition(|ring| trouble.ended.is_some_and(|ended| ring.at > ended));
        tally.revived += revived.len();
        tally.duplicates += duplicates.len();
        let unmarked = rings
            .iter()
            .take(1)
            .chain(duplicates)
            .filter(|ring| !text(ring).contains("possibly repeated"));
        tally.unmarked += usize::from(unmarked.count() > 1);
        match rings
            .first()
            .map(|first| first.at.saturating_sub(trouble.began))
        {
            Some(delay) if delay <= TOLD_WITHIN => tally.slowest = tally.slowest.max(delay),
            delay => tally.mistakes.push(format!("{pool} rang after {delay:?}")),
        }
    }

    fn judge_end(&mut self, trouble: &Trouble, messages: &[Message]) {
        let pool = &trouble.pool;
        let ends = ends(messages, pool);
        for early in ends
            .iter()
            .filter(|end| end.content().starts_with('✅'))
            .filter(|end| trouble.ended.is_none_or(|ended| end.at < ended))
        {
            self.tally.false_ends += 1;
            self.tally
                .mistakes
                .push(format!("a false ✅ about {pool} at {:?}", early.at));
        }
        self.tally.ended += usize::from(trouble.ended.is_some());
        if trouble.ended.is_some() && ends.is_empty() {
            self.tally
                .mistakes
                .push(format!("the end of {pool} was never told"));
        }
    }
}

/// `--no-capture` shows it.
#[expect(clippy::print_stdout, reason = "the counts are the result of the test")]
pub(super) fn report(text: &str) {
    println!("{text}");
}
