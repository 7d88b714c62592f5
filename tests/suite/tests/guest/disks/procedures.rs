//! A user with sudo pastes the commands of the pages, on a pool with a running container, snapshots
//! and a replica. No file may be lost, and no dataset may move.

use gjallarhorn_suite::{runbook, tree};

use super::*;

pub(super) const PROCEDURES: &str = "docs/procedures/zfs.md";
const DATA_ERRORS: &str = "rules/runbooks/ZfsDataErrors.md";
const SPARE_FAILED: &str = "rules/runbooks/ZfsSpareFailed.md";
const TANK: (&str, &str) = ("POOL", "tank");

type Case = fn(&Owner) -> Result<()>;

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn the_procedures_lose_no_file_and_move_no_dataset() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let guest = Guest::start(&[])?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    let owner = Owner::of(guest)?;
    owner.scene("pools_with_replica; start_container; intact")?;
    let cases: [(&str, Case); 8] = [
        ("the replica", imports_the_replica),
        ("a damaged file", restores_a_damaged_file),
        ("a full pool", frees_a_full_pool),
        ("a new letter", names_a_disk_anew),
        ("a busy pool", exports_a_busy_pool),
        ("a failed spare", replaces_the_spare),
        ("a failed disk", replaces_a_disk),
        ("a mounted child", unlocks_above_a_mounted_child),
    ];
    all_of(cases.map(|(name, case)| {
        let result = case(&owner).and_then(|()| owner.scene("intact").map(drop));
        println!("{name}: {}", if result.is_ok() { "ok" } else { "failed" });
        (name, result)
    }))?;
    owner.guest.no_kernel_fault()
}

pub(super) struct Owner {
    pub(super) guest: Guest,
}

impl Owner {
    pub(super) fn of(guest: Guest) -> Result<Owner> {
        let sudo = Package::unpack("sudo")?;
        guest.put(&sudo.file("bin/sudo"), "/usr/bin/sudo")?;
        for name in ["sudoers.so", "libsudo_util.so.0"] {
            let path = format!("libexec/sudo/{name}");
            guest.put(&sudo.file(&path), &format!("/usr/{path}"))?;
        }
        let owner = Owner { guest };
        owner.scene("owner_with_sudo")?;
        Ok(owner)
    }

    /// Runs a line as root, with the functions of the scene.
    pub(super) fn scene(&self, line: &str) -> Result<String> {
        steps(&self.guest, &format!(". /rig/owner; {line}"))
    }

    pub(super) fn shows(&self, line: &str, words: &str) -> Result<()> {
        let said = self.scene(line)?;
        ensure!(said.contains(words), "`{line}` lacks `{words}`:\n{said}");
        Ok(())
    }

    /// Runs commands as the user, until one fails.
    pub(super) fn types(&self, commands: &str) -> Result<String> {
        let user = "setpriv --reuid owner --regid owner --clear-groups env PATH=/usr/bin bash -ec";
        let words: Vec<_> = user.split(' ').chain([commands]).collect();
        self.guest.run(&words)
    }

    /// Runs the block of a page that has these words, with values for its placeholders.
    pub(super) fn pastes(
        &self,
        page: &str,
        words: &str,
        values: &[(&str, &str)],
    ) -> Result<String> {
        let mut block = runbook::block_with(&tree::read(&checkout().join(page))?, words)?;
        for (placeholder, value) in values {
            block = block.replace(placeholder, value);
        }
        self.types(&block)
    }

    fn destroys(&self, dataset: &str, first: &str, last: &str) -> Result<String> {
        let values = [("DATASET", dataset), ("FIRST", first), ("LAST", last)];
        self.pastes(PROCEDURES, "zfs list -t snapshot", &values)?;
        self.pastes(PROCEDURES, "zfs destroy -nv", &values)?;
        self.pastes(PROCEDURES, "zfs destroy -v", &values)
    }

    fn mounts(&self) -> Result<()> {
        self.pastes(PROCEDURES, "canmount,mounted", &[])?;
        self.pastes(PROCEDURES, "zfs mount -a", &[TANK]).map(drop)
    }
}

pub(super) fn fails_with(result: Result<String>, words: &str) -> Result<()> {
    let error = result.err().context(format!("no failure with `{words}`"))?;
    ensure!(format!("{error:#}").contains(words), "{error:#}");
    Ok(())
}

fn imports_the_replica(owner: &Owner) -> Result<()> {
    owner.pastes(PROCEDURES, "/mnt/POOL", &[("POOL", "usb")])?;
    // This mounts the datasets of all pools, and so the replica too.
    owner.mounts()?;
    owner.scene("keep /srv/pics/newer; replicate 3 4").map(drop)
}

fn restores_a_damaged_file(owner: &Owner) -> Result<()> {
    const FILE: (&str, &str) = ("FILE", "/srv/pics/photo");
    owner.scene("damage /srv/pics/photo")?;
    let list = owner.pastes(DATA_ERRORS, "zpool status -v", &[TANK])?;
    ensure!(list.contains("tank/pics@2:/photo"), "{list}");
    let copy = |from| owner.pastes(DATA_ERRORS, "cp -a", &[FILE, ("COPY", from)]);
    fails_with(copy("/srv/pics/.zfs/snapshot/2/photo"), "Input/output")?;
    copy("/mnt/usb/srv/pics/photo")?;
    owner.pastes(DATA_ERRORS, "mv FILE", &[FILE])?;
    owner.scene("replicate 4 5")?;
    owner.destroys("tank/pics", "2", "4")?;
    owner.pastes(DATA_ERRORS, "zpool clear", &[TANK])?;
    owner.shows("zpool status -x tank", "is healthy")?;
    owner.scene("cmp /srv/pics/{.zfs/snapshot/1/,}older; replicate 5 6")?;
    Ok(())
}

fn frees_a_full_pool(owner: &Owner) -> Result<()> {
    owner.scene("fill_with_snapshots")?;
    fails_with(owner.scene("head -c 8M /dev/urandom >/tank/x"), "No space")?;
    fails_with(owner.destroys("tank/docs", "2", "3"), "dependent clones")?;
    owner.scene("zfs destroy tank/clone")?;
    owner.destroys("tank/docs", "2", "3")?;
    owner.scene("zpool wait -t free tank; zpool sync tank; keep /tank/docs/chapter")?;
    owner.scene("zfs list tank/docs@1 tank/docs@4; zfs destroy tank/ballast")?;
    Ok(())
}

fn names_a_disk_anew(owner: &Owner) -> Result<()> {
    owner.scene("change_letter")?;
    let page = owner.scene(&format!("{EXPORTER} once --role zfs --state-dir /tmp/own"))?;
    let advice = page.lines().find(|line| line.contains("another name"));
    let command = advice.and_then(|advice| advice.split('`').nth(1));
    owner.types(command.with_context(|| format!("no command:\n{page}"))?)?;
    owner.shows("replaced tank", "state: ONLINE")
}

fn exports_a_busy_pool(owner: &Owner) -> Result<()> {
    let export = || owner.pastes(PROCEDURES, "zpool export", &[TANK]);
    fails_with(export(), "busy")?;
    owner.mounts()?;
    // The failed export has taken datasets from the container too, so the page says to restart it.
    owner.scene("stop_container; start_container; intact; stop_container")?;
    export()?;
    let by_id = ("POOL", "-d /dev/disk/by-id tank");
    owner.pastes(PROCEDURES, "zpool import -N POOL", &[by_id])?;
    owner.mounts()?;
    owner.scene("start_container")?;
    let status = owner.scene("zpool status -P tank")?;
    ensure!(!status.contains("/dev/sd"), "{status}");
    Ok(())
}

fn replaces_the_spare(owner: &Owner) -> Result<()> {
    let old = owner.scene("guid_of 2; pull 2")?;
    let replace = |new: &str| {
        let values = [TANK, ("OLD", old.trim()), ("NEW", new)];
        owner.pastes(SPARE_FAILED, "zpool add", &values)
    };
    // Without the old spare, the alert would end although the pool has none.
    fails_with(replace("mistyped"), "mistyped")?;
    owner.shows("zpool status -g tank", old.trim())?;
    owner.pastes(SPARE_FAILED, "lsblk", &[("NEW", &wwn(4))])?;
    replace(&wwn(4))?;
    let status = owner.scene("zpool status tank")?;
    let (_, spares) = status.split_once("spares").context("no spare")?;
    ensure!(
        spares.contains(&wwn(4)) && spares.matches("AVAIL").count() == 1,
        "{status}"
    );
    Ok(())
}

fn replaces_a_disk(owner: &Owner) -> Result<()> {
    let old = owner.scene("guid_of 0; lose tank 0")?;
    let new = wwn(5);
    let values = [TANK, ("OLD", old.trim()), ("NEW", &new)];
    owner.pastes(PROCEDURES, "lsblk", &values)?;
    owner.pastes(PROCEDURES, "zpool replace", &values)?;
    let status = owner.pastes(PROCEDURES, "zpool wait", &values)?;
    ensure!(
        status.contains("state: ONLINE") && status.contains("No known data errors"),
        "{status}"
    );
    Ok(())
}

fn unlocks_above_a_mounted_child(owner: &Owner) -> Result<()> {
    owner.scene("stop_container; lock_above_a_child")?;
    owner.pastes(PROCEDURES, "zfs unmount", &[("CHILD", "tank/safe/open")])?;
    // The page has its reader move away the files that are in the folder now.
    let files = owner.scene("find /tank/safe -type f")?;
    ensure!(files.is_empty(), "{files}");
    owner.mounts()?;
    owner.scene("start_container").map(drop)
}
