//! Pools that go back to an older state, and pools that only look so.

use gjallarhorn_service::state::StateFile;
use gjallarhorn_zfs::parse::model::{Scan, ScanFunction, ScanResult, Suspension};

use super::*;
use crate::families::Next;

const MIRROR: VdevKind = VdevKind::Mirror;

/// An exporter that is restarted before each report, ten minutes after the one before.
struct Life {
    kind: VdevKind,
    /// The root of a host without disks, and the state folder.
    folder: tempfile::TempDir,
    now: u64,
    imported: u64,
    scan: Option<Scan>,
}

impl Life {
    /// Takes a report on each of these [layouts](Life::pool).
    fn after(kind: VdevKind, layouts: &[&str]) -> Life {
        let mut life = Life {
            kind,
            folder: host(&[], false),
            now: 1000,
            imported: 1000,
            scan: None,
        };
        for layout in layouts {
            life.sees(layout);
        }
        life
    }

    fn reboots(&mut self) -> &mut Life {
        self.now += 600;
        self.imported = self.now;
        self
    }

    /// A resilver begins and ends before the next report.
    fn resilvers(&mut self) -> &mut Life {
        self.now += 60;
        self.scan = Some(Scan {
            function: ScanFunction::Resilver,
            result: ScanResult::Finished,
            paused: false,
            start: Some(self.now),
            end: Some(self.now),
            total: None,
            issued: None,
            repaired: None,
            errors: None,
            pass_start: None,
            pass_paused: None,
            pass_issued: None,
        });
        self
    }

    /// Each word is a vdev and each letter a disk, in lower case if it is absent. The last scan
    /// has written to a disk with `+` behind it, and `!` suspends the pool.
    fn pool(&self, layout: &str) -> Pool {
        let mut tops = Vec::new();
        for (at, word) in layout.split(' ').enumerate() {
            let mut top = Vdev {
                kind: self.kind,
                name: format!("top-{at}"),
                ..device(0, VdevState::Online)
            };
            for letter in word.chars().filter(char::is_ascii_alphabetic) {
                let state = if letter.is_ascii_uppercase() {
                    VdevState::Online
                } else {
                    VdevState::CantOpen
                };
                let mut disk = device(u64::from(letter.to_ascii_uppercase()), state);
                disk.name = format!("{}/{}", top.name, letter.to_ascii_uppercase());
                let is_written = word.contains(&format!("{letter}+"));
                disk.stats.as_mut().unwrap().scan_processed = Some(u64::from(is_written));
                top.children.push(disk);
            }
            tops.push(top);
        }
        let mut pool = mirror("tank", 1, device(0, VdevState::Online));
        pool.root.as_mut().unwrap().children = tops;
        pool.imported = Some(self.imported);
        pool.scan.clone_from(&self.scan);
        pool.suspended = layout.contains('!').then_some(Suspension::Io);
        pool
    }

    /// The steps after a report, in their order: `B newer, A replace`.
    fn sees(&mut self, layout: &str) -> String {
        self.now += 600;
        let mut pool = self.pool(layout);
        let file = StateFile::new(self.folder.path(), "zfs.yaml", crate::history::VERSION);
        let mut history: History = file.load_or_default("pools").unwrap();
        let moment = Present {
            pools: &["tank".to_owned()].into(),
            boot: None,
            now: self.now,
        };
        history.update("tank", &mut pool, moment);
        let places = Finder::new(self.folder.path()).find(&pool);
        let mut members = places.members("tank", &pool, &mut history, &Bays::default());
        correct("tank", &mut pool, &mut members, &[], &history);
        file.store(&history).unwrap();

        members.sort_by_key(|member| member.disk.repair);
        let mut steps = Vec::new();
        for member in &members {
            let Some((next, action)) = advise(member, &members).next else {
                continue;
            };
            let must_stay_out = matches!(next, Next::Newer | Next::Leave);
            assert_eq!(action.contains("zpool"), !must_stay_out, "{action}");
            // The state of a root pool goes back with it, so a missing disk may always be the
            // newer.
            if next == Next::Replace {
                assert!(
                    action.contains("has your newest files: `sudo zpool online"),
                    "{action}"
                );
            }
            let (_, letter) = member.disk.vdev.split_once('/').unwrap();
            steps.push(format!("{letter} {}", next.word()));
        }
        steps.join(", ")
    }
}

fn gone_back() -> Life {
    let mut life = Life::after(MIRROR, &["AB", "aB", "aB!", "AB!"]);
    assert_eq!(life.reboots().sees("Ab"), "B newer");
    life
}

#[test]
fn the_newer_disk_stays_out_after_any_wait_reboot_or_scan() {
    let mut life = gone_back();
    assert_eq!(life.sees("Ab"), "B newer");
    assert_eq!(life.reboots().sees("Ab"), "B newer");
    assert_eq!(life.resilvers().reboots().sees("Ab"), "B newer");
    assert_eq!(life.sees("Ab!"), "B newer");
}

#[test]
fn after_the_recovery_the_older_disk_stays_out_until_it_is_replaced() {
    let mut life = gone_back();
    assert_eq!(life.reboots().sees("aB"), "A leave");
    assert_eq!(life.reboots().sees("aB"), "A leave");
    assert_eq!(life.reboots().sees("Ab"), "B newer");
    assert_eq!(life.reboots().sees("aB"), "A leave");
    assert_eq!(life.resilvers().sees("C+B"), "");
    assert_eq!(life.sees("cB"), "C replace");
}

#[test]
fn the_warning_ends_when_the_newer_disk_is_overwritten_or_replaced() {
    for (whole, later, step) in [("AB+", "Ab", "B replace"), ("AC+", "Ac", "C replace")] {
        let mut life = gone_back();
        assert_eq!(life.resilvers().sees(whole), "");
        assert_eq!(life.reboots().sees(later), step);
    }
}

#[test]
fn an_ordinary_lost_disk_is_not_newer() {
    for (before, after, step) in [
        (&[][..], "Ab", "B replace"),
        (&["AB"], "Ab", "B replace"),
        (&["AB", "Ab"], "Ab", "B replace"),
        // Both disks left together.
        (&["AB", "aB!"], "Ab", "B replace, A wait"),
        // A was replaced.
        (&["AB", "aB", "CB"], "Cb", "B replace"),
    ] {
        let mut life = Life::after(MIRROR, before);
        assert_eq!(life.reboots().sees(after), step, "{before:?}");
    }
}

#[test]
fn a_disk_that_has_caught_up_is_not_older() {
    let degraded = || Life::after(MIRROR, &["AB", "aB"]);
    let mut seen = degraded();
    seen.resilvers().sees("A+B");
    assert_eq!(seen.reboots().sees("Ab"), "B replace");

    // No report shows both disks in service.
    assert_eq!(degraded().resilvers().sees("A+b"), "B replace");
    assert_eq!(degraded().reboots().resilvers().sees("A+b"), "B replace");
    assert_eq!(degraded().resilvers().reboots().sees("Cb"), "B replace");
    let steps = degraded().resilvers().reboots().sees("Ab");
    assert!(steps.starts_with("B replace"), "{steps}");
}

#[test]
fn a_replaced_disk_and_a_hot_spare_do_not_hide_the_older_state() {
    let mut life = Life::after(MIRROR, &["AB", "aB", "CB"]);
    assert_eq!(life.reboots().sees("Ab"), "B newer");

    let mut life = Life::after(MIRROR, &["AB", "aB"]);
    assert_eq!(life.reboots().resilvers().sees("AbS+"), "B newer");
}

#[test]
fn the_newest_disk_of_a_three_way_mirror_comes_first() {
    let one_by_one = || Life::after(MIRROR, &["ABC", "aBC", "abC"]);
    let mut life = one_by_one();
    assert_eq!(life.reboots().sees("Abc"), "C newer, B newer");
    assert_eq!(life.sees("Ab"), "B newer", "C was dead, and is detached");
    assert_eq!(one_by_one().reboots().sees("aBc"), "C newer, A replace");
    assert_eq!(one_by_one().reboots().sees("abC"), "A replace, B replace");

    let steps = Life::after(MIRROR, &["ABC", "aBC"]).reboots().sees("ABc");
    assert_eq!(steps, "C replace, A wait");
}

#[test]
fn a_pool_of_several_disks_goes_back_only_without_all_its_newest_disks() {
    let raidz2 = || Life::after(VdevKind::Raidz(Some(2)), &["ABCD", "abCD"]);
    assert_eq!(raidz2().reboots().sees("ABcd"), "C newer, D newer");
    assert_eq!(raidz2().reboots().sees("ABCd"), "D replace, A wait, B wait");

    let mirrors = || Life::after(MIRROR, &["AB CD", "aB cD"]);
    assert_eq!(mirrors().reboots().sees("Ab Cd"), "B newer, D newer");
    assert!(!mirrors().reboots().sees("Ab CD").contains("newer"));
}

#[test]
fn no_other_pool_asks_for_the_newer_disk() {
    let root = host(&[("sda", 10), ("sdb", 20)], true);
    let mut history = History::default();
    let mut before = ubuntu(VdevState::Online, VdevState::Online);
    before[1].root.as_mut().unwrap().children[0].children[0] = device(13, VdevState::Offline);
    actions(&root, &mut before, &mut history);

    let mut after = ubuntu(VdevState::CantOpen, VdevState::CantOpen);
    after[1].imported = Some(1);
    let actions = actions(&host(&[("sda", 10)], true), &mut after, &mut history);
    let warning = "Pool rpool went back to an older state, and the disk (serial …AL20) has newer data. Leave that disk \
                   disconnected: ZFS would overwrite it by itself. Recover the data as step 1 of the runbook ZfsPoolDegraded says.";
    assert_eq!(actions, [warning; 2]);
}
