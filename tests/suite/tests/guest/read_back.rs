//! A scrub reads a replica back, and the restic job of `deploy/cluster` copies the claims on a
//! pool.

use gjallarhorn_rig::place::{cache, checkout};
use gjallarhorn_rig::process::Program;

use super::usb_disk::syncoid;
use super::*;
use crate::advice::{MARKING, documented};

const REPLICA: &str = "backup:
  targets:
    usb: {zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}, every: 24h}
";
const READ_BACK: &str = "backup_data_read_back_timestamp_seconds";
const RESTIC: &str = "restic -q -r /usb/restic -p /etc/password";

fn start(config: &str) -> Result<Guest> {
    let guest = Guest::start(&[])?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    guest.shell(&format!(
        "cat >{CONFIG} <<'END'\n{config}END\n/rig/backups pools"
    ))?;
    Ok(guest)
}

fn once(guest: &Guest) -> Result<Page> {
    let text = guest.shell(&format!(
        "{EXPORTER} once --role backup --config {CONFIG} --state-dir /var/lib/other"
    ))?;
    Ok(Page { text })
}

/// Whether some data is covered, and whether it was read back.
fn seen(page: &Page, data: &str) -> Result<(bool, bool)> {
    let data = format!("data=\"{data}\"");
    let covered = page.value("backup_data_state", &[&data, "state=\"covered\""]);
    Ok((covered.is_some(), page.need(READ_BACK, &[&data])? > 0.0))
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_replica_is_read_back_by_a_scrub_that_began_after_it_arrived() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let guest = start(REPLICA)?;
    let photos = || seen(&once(&guest)?, "tank/data/photos");
    let send = syncoid()?;
    guest.shell(&format!(
        "yes 'a photo of a cat' | head -c 1000000 >/tank/data/photos/cat
         zpool scrub -w usb && sleep 2 && /rig/backups at 0 && {send}",
    ))?;
    assert_eq!(photos()?, (true, false));
    guest.shell("zpool scrub -w usb")?;
    assert_eq!(photos()?, (true, true));

    guest.shell(&format!(
        "zfs create tank/data/new && echo new >/tank/data/new/file && /rig/backups at 1 && {send}",
    ))?;
    let page = once(&guest)?;
    assert_eq!(seen(&page, "tank/data/photos")?, (true, true));
    assert_eq!(seen(&page, "tank/data/new")?, (true, false));
    // The proof stays while the disk is away.
    guest.shell("zpool export usb || zpool export usb")?;
    assert_eq!(photos()?, (true, true));

    guest.shell(
        r#"disk=$(zpool import -d /dev/disk/by-id | awk '$2 == "ONLINE" && $1 != "usb" && $1 != "state:" { print $1 }')
           disk=/dev/disk/by-id/${disk%-part1}-part1
           at=$(grep -abom 1 'a photo of a cat' "$disk" | sed -n '1s/:.*//p')
           printf x | dd of="$disk" bs=1 seek="$at" conv=notrunc,fsync status=none
           zpool import -d /dev/disk/by-id -N usb && zpool scrub -w usb"#,
    )?;
    let status = guest.shell("zpool status -v usb")?;
    assert!(status.contains("usb/data/photos@"), "{status}");
    assert_eq!(photos()?, (false, false));
    guest.no_kernel_fault()
}

#[test]
#[ignore = "needs root, restic and a virtual machine with OpenZFS"]
fn the_restic_job_of_the_cluster_covers_every_claim_on_the_pool() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let part = checkout().join("deploy/cluster/parts/offsite");
    Program::new("restic", checkout().join("tests/rig/restic/restic.sh"))
        .args(["trixie", "version"])
        .run(TIMEOUT)?;
    let guest = start(
        "backup:
  coverage: {host: odin}
  targets: {restic: {restic: {repository: /usb/restic, password-file: /etc/password}}}
",
    )?;
    guest.put(
        &cache().join("restic-trixie/restic"),
        "/usr/local/bin/restic",
    )?;
    guest.shell("mkdir /script /host")?;
    guest.put(&part.join("restic.sh"), "/script/restic.sh")?;
    let job = gjallarhorn_service::bounded::read_text(&part.join("restic.yaml"), 1 << 16)?;
    let command = job
        .lines()
        .find_map(|line| line.trim().strip_prefix("command: ["));
    let command = command.context("its command")?.replace([',', ']'], "");
    // OpenEBS mounts a claim only while a pod uses it. The job sees no /tank but its volume.
    let pod = format!(
        "export RESTIC_REPOSITORY=/usb/restic RESTIC_PASSWORD_FILE=/etc/password NODE=odin
         unshare --mount sh -ec 'mount --rbind / /host; mount -t tmpfs container /tank
           mkdir /tank/photos; mount --rbind /host/tank/photos /tank/photos; {command}'"
    );
    guest.shell(
        "install -m 600 /dev/null /etc/password && echo right >/etc/password
         zfs create tank/photos && echo cat >/tank/photos/cat && touch /tank/photos/.mounted && zfs create tank/kubernetes
         for claim in used unused scratch; do
           zfs create -o mountpoint=legacy tank/kubernetes/pvc-$claim && mkdir /run/$claim
           mount -t zfs tank/kubernetes/pvc-$claim /run/$claim && echo $claim >/run/$claim/file
         done
         umount /run/unused && zfs snapshot -r tank/kubernetes@restic-offsite",
    )?;
    mark_datasets(&guest)?;
    // Another job in this repository. A retention by days would keep only two of the three.
    guest.shell(&format!(
        "{RESTIC} init
         for hour in 10 11 12; do {RESTIC} backup --host odin --time \"2020-01-01 $hour:00:00\" /etc/password; done"
    ))?;
    guest.wait(&guest.spawn(&["sh", "-ec", &pod])?, 10 * TIMEOUT)?;
    assert!(!guest.shell("zfs list -t all")?.contains("@restic"));
    let others = guest.shell(&format!("{RESTIC} snapshots --json --path /etc/password"))?;
    assert_eq!(others.matches("short_id").count(), 3, "{others}");
    let restored = guest.shell(&format!(
        "{RESTIC} restore latest --target /run/restored >/dev/null
         cd /run/restored && grep -r . tank | sort"
    ))?;
    assert_eq!(
        restored.trim(),
        "tank/kubernetes/pvc-unused/file:unused\ntank/kubernetes/pvc-used/file:used\ntank/photos/cat:cat"
    );
    assert_eq!(seen(&once(&guest)?, "tank/photos")?, (true, true));
    refuses_datasets_that_are_away(&guest, &pod)?;
    guest.no_kernel_fault()
}

/// The job fails without a change to the repository, and succeeds when all datasets are back.
fn refuses_datasets_that_are_away(guest: &Guest, pod: &str) -> Result<()> {
    const ENCRYPTED: &str =
        "-o encryption=on -o keyformat=passphrase -o keylocation=file:///run/key";
    let job = |script: &str| guest.wait(&guest.spawn(&["sh", "-ec", script])?, 10 * TIMEOUT);
    let before = guest.shell("find /usb/restic -type f | sort")?;
    guest.shell(&format!(
        "echo passphrase >/run/key
         zfs create {ENCRYPTED} tank/photos/private && echo dog >/tank/photos/private/dog
         zfs create {ENCRYPTED} -o mountpoint=legacy tank/kubernetes/pvc-private"
    ))?;

    for (harm, words) in [
        ("zfs unmount tank/photos", "/tank/photos has no files"),
        (
            "zfs unmount -u tank/photos/private",
            "/tank/photos/private is locked",
        ),
        ("zfs unload-key tank/kubernetes/pvc-private", "mount"),
    ] {
        guest.shell(harm)?;
        job(&format!("if {{ {pod}; }} >/run/said 2>&1; then exit 1; fi"))?;
        let said = guest.shell("cat /run/said")?;
        assert!(said.contains(words), "{harm}: {said}");
        assert_eq!(guest.shell("find /usb/restic -type f | sort")?, before);
        guest.shell("zfs load-key -a && zfs mount -a")?;
    }
    job(pod).map(drop)
}

/// Marks a claim as needing no backup, and receives a marked copy of it. The manual's command
/// refuses the datasets above, so the parent of the claims is marked against that advice.
fn mark_datasets(guest: &Guest) -> Result<()> {
    const SCRATCH: &str = "tank/kubernetes/pvc-scratch";
    let mark = documented(MARKING, "zfs set")?.replace("sudo ", "");
    for dataset in ["tank", "tank/kubernetes", SCRATCH] {
        guest.shell(&mark.replace("DATASET", dataset))?;
    }
    let marked = guest.shell("zfs get -H -r -s local -o name gjallarhorn:backup tank")?;
    assert_eq!(marked.trim(), SCRATCH);
    guest.shell(&format!(
        "zfs snapshot {SCRATCH}@sent && zfs send -p {SCRATCH}@sent | zfs receive tank/kubernetes/pvc-received
         zfs set gjallarhorn:backup=none tank/kubernetes"
    ))?;
    Ok(())
}
