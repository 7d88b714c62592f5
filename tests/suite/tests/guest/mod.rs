//! The exporter with a real OpenZFS in a virtual machine: a removed disk, a suspended pool, a pool
//! that hangs, and one that cannot be opened at boot.

mod clock;
pub(crate) mod coverage;
mod datasets;
mod disks;
mod documents;
mod dropped;
mod first_day;
mod install;
mod libzetta;
mod read_back;
mod record;
mod replication;
mod slow;
mod smart;
mod snapshots;
mod suspended;
mod usb_disk;

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Page, World};
use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::guest::Guest;
use gjallarhorn_rig::place::{free_port, program};
use gjallarhorn_rig::smtp::Mail;
use gjallarhorn_rig::wait::{never, until};
use gjallarhorn_suite::trace::{self, Call};

/// The exporter's port in the guest.
const GUEST_PORT: u16 = 9134;
const EXPORTER: &str = "/usr/local/bin/gjallarhorn-exporter";
const CONFIG: &str = "/etc/exporter.yml";
const TRACE: &str = "/mnt/share/trace";
/// The limit for a change in the guest, which can be slow without hardware virtualisation.
const TIMEOUT: Duration = Duration::from_secs(180);
/// The same for an alert whose rule has a `for` of two minutes.
const RULE_TIMEOUT: Duration = Duration::from_secs(360);
/// Long enough for many polls of the exporter and many evaluations of the rules.
const FLAPPING: Duration = Duration::from_secs(15);
/// A common interval in configurations of Prometheus.
const SCRAPE_INTERVAL: Duration = Duration::from_secs(15);
/// The environment variable with the number of times a disk is removed and returned; default 1.
const DISK_RETURNS: &str = "GJALLARHORN_DISK_RETURNS";
/// Succeeds when a resilver that started after `/tmp/before` was written has finished.
const RESILVERED: &str = "zpool status tank | grep -o 'scan: .*' >/tmp/now; grep -q 'scan: resilvered' /tmp/now && \
                          ! cmp -s /tmp/before /tmp/now";
/// Held while a guest runs. Without hardware virtualisation a guest needs one or two cores, so only
/// one runs at a time.
static ONE_GUEST: Mutex<()> = Mutex::new(());

/// A guest that runs the exporter under strace.
struct ExporterGuest {
    guest: Guest,
    port: u16,
    _turn: MutexGuard<'static, ()>,
}

impl ExporterGuest {
    /// Boots the guest, creates the pools with `prepare`, and starts the exporter with the role
    /// `zfs`.
    fn start(prepare: impl FnOnce(&Guest) -> Result<()>) -> Result<Self> {
        Self::start_role("zfs", prepare)
    }

    /// The same with another role.
    fn start_role(role: &str, prepare: impl FnOnce(&Guest) -> Result<()>) -> Result<Self> {
        let turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
        let port = free_port()?;
        let guest = Guest::start(&[(port, GUEST_PORT)])?;
        guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
        guest.shell(&format!("printf 'zfs:\\n  interval: 1s\\n' >{CONFIG}"))?;
        prepare(&guest)?;
        serve(&guest, role)?;
        let odin = Self {
            guest,
            port,
            _turn: turn,
        };
        odin.wait_until_ready()?;
        Ok(odin)
    }

    fn page(&self) -> Result<Page> {
        Page::scrape(self.port)
    }

    fn wait_until_ready(&self) -> Result<()> {
        let ready = until("the exporter in the guest", TIMEOUT, || {
            self.page().ok().map(drop)
        });
        ready.with_context(|| self.guest.shell("cat /mnt/share/log").unwrap_or_default())
    }

    /// Waits until a sample has a value.
    fn wait_for_sample(
        &self,
        family: &str,
        labels: &[&str],
        wanted: impl Fn(f64) -> bool,
    ) -> Result<()> {
        let read = || {
            self.page()
                .ok()?
                .value(family, labels)
                .filter(|value| wanted(*value))
                .map(drop)
        };
        until(&format!("{family} {labels:?}"), TIMEOUT, read)
            .with_context(|| self.page().map(|page| page.text).unwrap_or_default())
    }

    /// Waits until an existing sample has grown by `seconds`.
    fn wait_for_growth(&self, family: &str, labels: &[&str], seconds: f64) -> Result<()> {
        let before = self.page()?.need(family, labels)?;
        self.wait_for_sample(family, labels, |value| value > before + seconds)
    }

    /// All traced system calls so far.
    fn calls(&self) -> Result<Vec<Call>> {
        Ok(trace::parse(&self.guest.shell(&format!("cat {TRACE}.*"))?))
    }
}

/// Sends SIGTERM to the exporter (the oldest of its processes) and waits up to five seconds for its
/// end. The child process hangs in the kernel and may stay, and strace with it.
const TERMINATE: &str = "p=$(pgrep -o -x gjallarhorn-exp); kill -TERM $p; for i in $(seq 50); do [ -d /proc/$p ] || exit 0; \
                   sleep 0.1; done; exit 1";

/// Runs `zpool list` for the hanging pool and then for a healthy one, and returns when both hang in
/// the kernel like the earlier `zpool reopen`. In OpenZFS 2.1 the reopen does not hold the lock for
/// all pools, but the first `zpool list` does.
const BLOCK_ALL_POOLS: &str = "stuck() { until [ \"$(pgrep -c -r D -x zpool)\" -ge \"$1\" ]; do sleep 0.1; done; }; \
                         zpool list -H slow >/dev/null 2>&1 & stuck 2; zpool list -H tank >/dev/null 2>&1 & stuck 3";

fn serve(guest: &Guest, role: &str) -> Result<()> {
    let line = format!(
        "exec strace -f -tt -e trace=%file,ioctl -e raw=ioctl -o {TRACE}.$$ {EXPORTER} serve --role {role} --config {CONFIG} \
         --state-dir /var/lib/exporter --web.listen-address 0.0.0.0:{GUEST_PORT} >/mnt/share/log 2>&1"
    );
    guest.spawn(&["sh", "-c", &line]).map(drop)
}

/// Checks that the exporter made no forbidden call and that the kernel has no fault.
fn no_forbidden_calls(odin: &ExporterGuest) -> Result<()> {
    let calls = odin.calls()?;
    ensure!(!calls.is_empty(), "the trace is empty");
    let forbidden: Vec<_> = calls
        .iter()
        .filter(|call| call.is_ioctl(trace::POOL_GET_PROPS))
        .collect();
    ensure!(
        forbidden.is_empty(),
        "POOL_GET_PROPS was called: {forbidden:?}"
    );
    ensure!(
        calls.iter().any(|call| call.is_ioctl(trace::POOL_STATS)),
        "POOL_STATS is not in the trace, so the trace is incomplete"
    );
    odin.guest.no_kernel_fault()
}

/// Checks that the thread of the event loop opened no file and made no ioctl after the first
/// `ready` calls.
fn event_loop_does_not_block(odin: &ExporterGuest, ready: usize) -> Result<()> {
    let calls = odin.calls()?;
    let main = calls.first().context("the trace is empty")?.thread;
    let calls_on_main: Vec<_> = calls
        .iter()
        .skip(ready)
        .filter(|call| call.thread == main)
        .collect();
    ensure!(
        calls_on_main.is_empty(),
        "on the event loop's thread: {calls_on_main:?}"
    );
    ensure!(
        calls.len() > ready,
        "the trace has no calls after the start"
    );
    Ok(())
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_notification_for_an_offline_disk_says_how_many_more_can_fail() -> Result<()> {
    let odin = ExporterGuest::start(|guest| guest.scenario(&["tank"]))?;
    let world = World::start(odin.port, "odin")?;
    odin.guest.scenario(&["offline", "tank", "0"])?;
    let lost = world.phone("the first disk", |message| {
        message.content().contains("can lose 1 more")
    })?;
    assert!(
        lost.rang() && lost.content().starts_with("🟠 odin: pool tank lost a disk"),
        "{}",
        lost.content()
    );
    // If a scrape fails just as the alert begins, the number comes with an edit, and a mail has
    // none.
    let first_line = lost.first_content().trim_start_matches("🟠 ");
    let first_mail = world.letter("its mail", |mail| mail.everything().contains(first_line))?;

    odin.guest.scenario(&["offline", "tank", "1"])?;
    let exhausted = world.phone("the second disk", |message| {
        message.content().contains("can lose 0 more")
    })?;
    assert!(
        exhausted.rang() && exhausted.id != lost.id && exhausted.content().starts_with('🔴'),
        "{}",
        exhausted.content()
    );

    odin.guest.scenario(&["online", "tank", "0"])?;
    odin.guest.scenario(&["online", "tank", "1"])?;
    world.phone("the end of the second alert", |message| {
        message.id == exhausted.id && message.content().starts_with('✅')
    })?;
    world.phone("the end of the first alert", |message| {
        message.id == lost.id && message.content().starts_with('✅')
    })?;
    let end = world.letter("the last mail", |mail| {
        is_reply(mail, &first_mail) && mail.everything().contains('✅')
    })?;
    assert_eq!(
        subject_of(&end),
        subject_of(&first_mail),
        "all mails of a thread have the same subject"
    );
    assert_eq!(
        (
            world.discord.tally().refused,
            world.discord.tally().avoidable
        ),
        (0, 0)
    );
    full_for_writers(&odin, &world)?;
    no_forbidden_calls(&odin)
}

/// Checks a pool where every write fails although much of it is not allocated. Its rule has a `for`
/// of five minutes, so the alert does not fire yet.
fn full_for_writers(odin: &ExporterGuest, world: &World) -> Result<()> {
    odin.guest.scenario(&["full"])?;
    // ZFS may have less than one record left, instead of nothing.
    odin.wait_for_sample("zfs_pool_available_bytes", &["small"], |left| {
        left < 128.0 * 1024.0
    })?;
    let page = odin.page()?;
    let [used, size] = ["zfs_pool_allocated_bytes", "zfs_pool_size_bytes"]
        .map(|family| page.need(family, &["small"]));
    let (used, size) = (used?, size?);
    ensure!(
        used < 0.9 * size,
        "{used} of {size} bytes are allocated, so the test proves nothing"
    );
    until("the fault of ZfsPoolFull", TIMEOUT, || {
        world
            .prometheus
            .value("gjallarhorn:alert:lasted{alertname=\"ZfsPoolFull\",pool=\"small\"}")
            .ok()
            .flatten()
    })
    .map(drop)
}

/// Whether a mail is in the thread of `first`.
fn is_reply(mail: &Mail, first: &Mail) -> bool {
    let thread = mail.header("References").unwrap_or_default();
    first
        .header("Message-ID")
        .is_some_and(|id| thread.contains(&id))
}

fn subject_of(mail: &Mail) -> String {
    mail.header("Subject")
        .unwrap_or_default()
        .trim_start_matches("Re: ")
        .to_owned()
}

/// The kernel reports a returned disk as ONLINE, and starts its resilver seconds later.
#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_returned_disk_counts_after_its_resilver_and_the_module_can_be_unloaded() -> Result<()> {
    const REDUNDANCY: &str = "zfs_pool_redundancy_remaining";
    // The default configuration: a full report every two minutes while the pool is healthy.
    let defaults = |guest: &Guest| guest.shell(&format!("echo '{{}}' >{CONFIG}")).map(drop);
    let odin =
        ExporterGuest::start(|guest| guest.scenario(&["tank"]).and_then(|()| defaults(guest)))?;
    let returns =
        std::env::var_os(DISK_RETURNS).map_or(Ok(1), |number| number.to_string_lossy().parse())?;
    for round in 1..=returns {
        // The interval matters, because a scrape that sees a change requests a report. In a long
        // run it is that of Prometheus.
        let interval = if returns > 1 {
            SCRAPE_INTERVAL
        } else {
            Duration::ZERO
        };
        let redundancy = || {
            never("a pause", interval, || None::<()>).ok()?;
            odin.page().ok()?.value(REDUNDANCY, &["tank"])
        };
        until("the pool to have all disks", TIMEOUT, || {
            redundancy().filter(|left| *left == 2.0)
        })?;
        odin.guest.scenario(&["offline", "tank", "0"])?;
        until("the pool to miss a disk", TIMEOUT, || {
            redundancy().filter(|left| *left == 1.0)
        })?;
        odin.guest.scenario(&["fill", "tank", "16"])?;
        odin.guest.shell(
            "zpool status tank | grep -o 'scan: .*' >/tmp/before
             zpool online tank /dev/disk/by-id/wwn-0x5000c500a0000000",
        )?;
        until("the disk to count again", TIMEOUT, || {
            let left = redundancy()?;
            // Checked after the scrape: if the resilver is still running, it was running during the
            // scrape too.
            let has_finished = odin.guest.shell(RESILVERED).is_ok();
            assert!(
                left < 2.0 || has_finished,
                "return {round}: redundancy is {left} before the end of the resilver"
            );
            (left == 2.0).then_some(())
        })?;
    }
    no_forbidden_calls(&odin)?;
    // The kernel refuses to unload a module while a process has its device open.
    odin.guest.scenario(&["zed_stop"])?;
    odin.guest
        .shell("zpool export tank && timeout 60 sh -c 'until rmmod zfs; do sleep 0.2; done'")?;
    odin.wait_for_sample("zfs_up", &[], |up| up == 0.0)?;
    odin.guest.no_kernel_fault()
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_suspended_pool_is_reported_within_two_scrapes_and_affects_no_other_pool() -> Result<()> {
    let odin = ExporterGuest::start(|guest| {
        guest
            .scenario(&["tank"])
            .and_then(|()| guest.scenario(&["usb"]))
    })?;
    let world = World::start(odin.port, "odin")?;
    let ready = odin.calls()?.len();
    odin.guest.scenario(&["suspend"])?;
    // The kernel reports the state now. The next pages must have it too, even without a new full
    // report.
    let is_reported = (0..2).any(|_| {
        odin.page()
            .is_ok_and(|page| page.value("zfs_pool_state", &["usb", "suspended"]) == Some(1.0))
    });
    assert!(is_reported, "not in two scrapes");
    let message = world.phone("the suspended pool", |message| {
        message.content().contains("SUSPENDED")
    })?;
    assert!(
        message.rang() && message.content().starts_with("🔴 odin: pool usb SUSPENDED"),
        "{}",
        message.content()
    );
    let page = odin.page()?;
    assert_eq!(page.need("zfs_pool_state", &["\"tank\"", "online"])?, 1.0);
    page.need("zfs_pool_size_bytes", &["\"tank\""])?;
    odin.wait_for_growth(
        "gjallarhorn_source_last_success_timestamp_seconds",
        &["pool_stats", "\"tank\""],
        2.0,
    )?;
    event_loop_does_not_block(&odin, ready)?;
    no_forbidden_calls(&odin)
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_pool_that_hangs_is_reported_and_the_exporter_can_be_restarted() -> Result<()> {
    let odin = ExporterGuest::start(|guest| {
        guest
            .scenario(&["tank"])
            .and_then(|()| guest.scenario(&["slow"]))
    })?;
    odin.wait_for_sample("zfs_pool_size_bytes", &["slow"], |_| true)?;
    let world = World::start(odin.port, "odin")?;
    let ready = odin.calls()?.len();
    odin.guest.scenario(&["hang"])?;
    odin.guest.scenario(&["stick"])?;
    odin.guest
        .shell(BLOCK_ALL_POOLS)
        .context("wait until zpool hangs for a healthy pool too")?;
    odin.wait_for_sample("zfs_pool_txg_syncing_seconds", &["slow"], |seconds| {
        seconds > 5.0
    })?;
    odin.wait_for_growth("zfs_pool_txg_syncing_seconds", &["slow"], 3.0)?;
    odin.wait_for_sample(
        "gjallarhorn_source_blocked_seconds",
        &["pool_stats"],
        |seconds| seconds > 5.0,
    )?;
    odin.wait_for_growth("gjallarhorn_source_blocked_seconds", &["pool_stats"], 3.0)?;
    assert_eq!(
        odin.page()?.need("zfs_pool_state", &["slow", "online"])?,
        1.0,
        "the kernel still reports the pool as online"
    );
    event_loop_does_not_block(&odin, ready)?;
    let message = stalled_pool_message(&world, |content| {
        content.starts_with("🔴 odin: pool slow is not responding")
    })?;

    odin.guest
        .shell(TERMINATE)
        .context("SIGTERM while the child hangs")?;
    serve(&odin.guest, "zfs")?;
    odin.wait_until_ready()?;
    assert_eq!(
        odin.page()?.need("zfs_pool_state", &["slow", "online"])?,
        1.0
    );
    odin.wait_for_sample(
        "gjallarhorn_source_state",
        &["pool_stats", "blocked"],
        |value| value == 1.0,
    )?;

    odin.guest.scenario(&["unhang"])?;
    odin.wait_for_sample("zfs_pool_size_bytes", &["slow"], |_| true)?;
    odin.wait_for_sample("zfs_pool_txg_syncing_seconds", &["slow"], |seconds| {
        seconds < 5.0
    })?;
    let over = stalled_pool_message(&world, |content| {
        content.starts_with('✅') && content.contains("odin: pool slow")
    })?;
    assert_eq!(over.id, message.id, "the same message is edited at the end");
    no_forbidden_calls(&odin)
}

/// Waits for the message about the hanging pool with the wanted content.
fn stalled_pool_message(world: &World, wanted: impl Fn(&str) -> bool) -> Result<Message> {
    let found = until("the message about the stalled pool", RULE_TIMEOUT, || {
        let mut messages = world.discord.messages().into_iter();
        messages.find(|message| {
            message.first_content().contains("is not responding") && wanted(message.content())
        })
    });
    found.with_context(|| world.router.log())
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_pool_that_cannot_be_opened_at_boot_is_reported_without_reading_its_properties() -> Result<()> {
    let odin = ExporterGuest::start(|guest| guest.scenario(&["boot_failure"]))?;
    let world = World::start(odin.port, "odin")?;
    let line = "🔴 odin: pool cold cannot be opened";
    let message = world.phone("the unavailable pool", |message| {
        message.content().starts_with(line)
    })?;
    // Each poll makes the kernel try to open the pool again, and its state changes for a moment.
    never(
        "the message says that the alert has ended",
        FLAPPING,
        || {
            let mut messages = world.discord.messages().into_iter();
            messages.find(|now| now.id == message.id && now.content().starts_with('✅'))
        },
    )?;
    let calls: Vec<_> = odin
        .calls()?
        .into_iter()
        .filter(|call| call.is_ioctl(trace::OBJSET_STATS))
        .collect();
    ensure!(
        calls.is_empty(),
        "the root dataset of a pool that is not open was read: {calls:?}"
    );
    no_forbidden_calls(&odin)
}
