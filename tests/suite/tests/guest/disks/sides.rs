//! The disks of mirrors are pulled one after the other, and the host is reset. Its owner follows
//! the messages and the pages, while zed takes back each disk that is connected.

use gjallarhorn_suite::{runbook, tree};

use super::procedures::{Owner, PROCEDURES, fails_with};
use super::*;

const PAIR: (&str, &str) = ("POOL", "pair");
const WENT_BACK: &str =
    "odin: pool pair went back to an older state. Do not connect the newer disk (serial …SK01)";

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn no_advice_after_a_reset_overwrites_the_newer_side_of_a_mirror() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let (guest, port) = guest_with_unit()?;
    let owner = Owner::of(guest)?;
    owner.scene("pools_with_two_sides; service_with_bays")?;
    let watch = Watch::start(port)?;

    owner.scene("lose pair 0; lose both 2; lose loose 4; write_to newer pair both loose")?;
    for pool in ["pair", "both", "loose"] {
        watch.told(&owner.guest, pool, EXHAUSTED)?;
    }
    owner.scene("suspend_and_log")?;
    owner.guest.reset()?;
    owner.scene("boot_without 1 4 7; test ! -e /pair/newer")?;

    all_of([
        ("the older side", says_that_it_went_back(&owner, &watch)),
        ("both sides", has_the_newer_side(&owner, &watch)),
        ("a loose cable", brings_the_disk_online(&owner, &watch)),
        ("a dead log", imports_without_the_log(&owner)),
    ])?;

    // With more transactions than the newer side, the older one wins each import that sees it.
    owner.scene("for _ in {1..150}; do date >/pair/meanwhile; zpool sync pair; done")?;
    owner.guest.reboot()?;
    owner.scene("date -s '10 minutes'; boot_without 1; pidof zed")?;
    says_that_it_went_back(&owner, &watch)?;
    recovers_the_newer_side(&owner, &watch)?;
    owner.guest.no_kernel_fault()
}

fn says_that_it_went_back(owner: &Owner, watch: &Watch) -> Result<()> {
    for alert in [EXHAUSTED, "ZfsPoolDegraded"] {
        let told = watch.told(&owner.guest, "pair", alert)?;
        ensure!(told.summary == WENT_BACK, "{told:?}");
        ensure!(!told.action.contains("zpool"), "{told:?}");
    }

    let all = owner.scene("gjallarhorn-exporter explain zfs")?;
    let about_pair = all.split("\n\n").find(|part| part.starts_with("Pool pair"));
    let about_pair = about_pair.context("no pool pair")?;
    println!("{about_pair}");
    ensure!(about_pair.contains("went back to an older state"), "{all}");
    ensure!(!about_pair.contains("zpool"), "{all}");
    ensure!(!about_pair.contains("resilver"), "{all}");
    Ok(())
}

/// ZfsPoolSuspended has its reader connect the disk that left last before the reboot.
fn has_the_newer_side(owner: &Owner, watch: &Watch) -> Result<()> {
    owner.scene("replaced both; has_all_files both")?;
    let page = watch.page(&owner.guest, "both")?;
    let newer = page.value("zfs_disk_repair_order", &["\"both\"", "\"newer\""]);
    ensure!(newer.is_none(), "{}", page.text);
    Ok(())
}

fn brings_the_disk_online(owner: &Owner, watch: &Watch) -> Result<()> {
    let told = watch.told(&owner.guest, "loose", EXHAUSTED)?;
    let mut commands = told.action.split('`');
    let online = commands.find(|command| command.starts_with("sudo zpool online loose "));
    owner.scene("push 4")?;
    owner.types(online.with_context(|| format!("{told:?}"))?)?;
    owner.shows("replaced loose; has_all_files loose", "state: ONLINE")
}

fn imports_without_the_log(owner: &Owner) -> Result<()> {
    let logged = [("POOL", "logged")];
    let refused = owner.pastes(PROCEDURES, "zpool import -N POOL", &logged);
    fails_with(refused, "[log]")?;
    owner.pastes(PROCEDURES, "zpool import -m", &logged)?;
    mounts(owner, "logged")?;
    // Only the write that was in the log is lost.
    owner.scene("test ! -e /logged/last; has_all_files logged")?;

    let old = owner.scene("zpool status logged | awk '/UNAVAIL/ { print $1 }'")?;
    let values = [logged[0], ("OLD", old.trim()), ("NEW", &wwn(8))];
    owner.pastes(PROCEDURES, "zpool replace", &values)?;
    let status = owner.pastes(PROCEDURES, "zpool wait", &values)?;
    ensure!(status.contains("state: ONLINE"), "{status}");
    Ok(())
}

fn recovers_the_newer_side(owner: &Owner, watch: &Watch) -> Result<()> {
    let page = tree::read(&checkout().join("rules/runbooks/ZfsPoolDegraded.md"))?;
    let first_step = page.lines().skip_while(|line| !line.starts_with("1. "));
    let first_step: String = first_step.take(2).collect();
    ensure!(first_step.contains("zfs.md#recover-the-newer-side-of-a-mirror"));

    let old = owner.scene("guid_of 0")?;
    owner.pastes(PROCEDURES, "zpool export", &[PAIR])?;
    owner.scene("pull 0; push 1")?;
    owner.pastes(PROCEDURES, "zpool import -N POOL", &[PAIR])?;
    mounts(owner, "pair")?;
    owner.scene("has_all_files pair")?;

    let told = watch.told(&owner.guest, "pair", EXHAUSTED)?;
    ensure!(told.summary.ends_with("…SK00 yet"), "{told:?}");
    ensure!(!told.action.contains("zpool"), "{told:?}");

    owner.pastes(PROCEDURES, "zpool offline", &[PAIR, ("DISK", old.trim())])?;
    owner.scene("push 0")?;
    let page = tree::read(&checkout().join(PROCEDURES))?;
    let [list, erase] = &runbook::blocks(&page, "### Erase the other side")[..] else {
        anyhow::bail!("the steps have changed");
    };
    let listed = owner.types(list)?;
    let mut lines = listed
        .lines()
        .skip_while(|line| !line.contains("RIGDISK00") && !line.contains("5000c500a0000000"));
    let line = lines.find(|line| line.contains("zfs_member"));
    let name = line.and_then(|line| line.split_whitespace().next());
    let name = name.with_context(|| listed.clone())?;
    let name = name.trim_start_matches(|letter: char| !letter.is_ascii_alphabetic());
    owner.types(&erase.replace("PARTITION", name))?;

    let values = [PAIR, ("OLD", old.trim()), ("NEW", &wwn(0))];
    owner.pastes(PROCEDURES, "zpool replace", &values)?;
    let status = owner.pastes(PROCEDURES, "zpool wait", &values)?;
    ensure!(status.contains("state: ONLINE"), "{status}");
    watch.wait("zfs_pool_redundancy_remaining{pool='pair'} == 1")?;

    // The disk that had the older state now has the newer one by itself.
    owner.scene("zpool export pair; pull 1; zpool import pair; has_all_files pair")?;
    Ok(())
}

fn mounts(owner: &Owner, pool: &str) -> Result<()> {
    owner.pastes(PROCEDURES, "zfs mount -a", &[("POOL", pool)])?;
    Ok(())
}
