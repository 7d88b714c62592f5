//! Datasets as the exporter sees them from inside its unit, and from a mount namespace like that of
//! its pod.

use std::collections::BTreeSet;

use gjallarhorn_rig::place::checkout;

use super::*;

const UNIT: &str = "gjallarhorn-exporter.service";
const VOLUME: &str = "tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9";
/// The properties that are compared, and the names of their metrics.
const PROPERTIES: [(&str, &str); 13] = [
    ("used", "used"),
    ("available", "available"),
    ("referenced", "referenced"),
    ("logicalused", "logical_used"),
    ("usedbydataset", "used_by_dataset"),
    ("usedbysnapshots", "used_by_snapshots"),
    ("usedbychildren", "used_by_children"),
    ("usedbyrefreservation", "used_by_refreservation"),
    ("quota", "quota"),
    ("refquota", "refquota"),
    ("reservation", "reservation"),
    ("refreservation", "refreservation"),
    ("volsize", "volume_size"),
];

/// The volume and the layer are made as OpenEBS and Docker make them. The unit does not see what is
/// mounted for the users.
fn create(guest: &Guest) -> Result<()> {
    let layer = "0f".repeat(32);
    let script = format!(
        "/rig/scenario create tank 0
         /rig/scenario usb
         write() {{ head -c \"$1\" /dev/urandom >\"$2\"; }}
         zfs create -o mountpoint=/home tank/users
         zfs create -o quota=4M -o reservation=2M 'tank/users/old mail'
         cd /home && write 2M 'old mail/file' && zfs snapshot 'tank/users/old mail@a' && write 1700K 'old mail/file' && cd /
         zfs clone -o canmount=noauto 'tank/users/old mail@a' tank/clone
         zfs create -V 8M tank/disk
         echo passphrase | zfs create -o encryption=on -o keyformat=passphrase -o pbkdf2iters=100000 tank/safe
         zfs create -o refquota=16M -o refreservation=16M -o mountpoint=legacy -o openebs.io:pvc-namespace=media \
           -o openebs.io:pvc-name=config {VOLUME}
         zfs create -o mountpoint=legacy tank/legacy
         zfs create -o mountpoint=legacy tank/{layer}
         mkdir /run/volume /run/legacy && mount -t zfs {VOLUME} /run/volume && mount -t zfs tank/legacy /run/legacy
         zpool sync tank"
    );
    guest
        .wait(&guest.spawn(&["sh", "-ec", &script])?, 10 * TIMEOUT)
        .map(drop)
}

/// The samples that `zfs list -p` stands for, without the layer.
fn listed(guest: &Guest) -> Result<BTreeSet<String>> {
    let columns = PROPERTIES.map(|(property, _)| property).join(",");
    let table = guest.shell(&format!("zfs list -Hp -r -o name,mounted,{columns} tank"))?;
    let mut lines = BTreeSet::new();
    for row in table.lines().filter(|row| !row.starts_with("tank/0f0f")) {
        let fields: Vec<&str> = row.split('\t').collect();
        let labels = format!("{{pool=\"tank\",dataset=\"{}\"}}", fields[0]);
        let mounted = ["no", "yes"].iter().position(|word| *word == fields[1]);
        lines.extend(mounted.map(|mounted| format!("zfs_dataset_mounted{labels} {mounted}")));
        let values: Vec<_> = PROPERTIES.iter().zip(&fields[2..]).collect();
        let is_set = |name: &str| {
            values
                .iter()
                .any(|((one, _), value)| *one == name && !["0", "-", "none"].contains(value))
        };
        for ((property, metric), value) in &values {
            let has_sample = match *property {
                "usedbyrefreservation" => is_set("refreservation"),
                "quota" | "refquota" | "reservation" | "refreservation" | "volsize" => {
                    is_set(property)
                }
                _ => true,
            };
            lines.extend(has_sample.then(|| format!("zfs_dataset_{metric}_bytes{labels} {value}")));
        }
    }
    Ok(lines)
}

/// The samples of the same families on a page.
fn shown(page: &Page) -> BTreeSet<String> {
    let is_compared =
        |family: &str| family == "mounted" || family.ends_with("_bytes") && family != "own_bytes";
    let is_wanted = |line: &&str| {
        let family = line
            .strip_prefix("zfs_dataset_")
            .and_then(|rest| rest.split_once("{pool=\"tank\","));
        family.is_some_and(|(family, _)| is_compared(family))
    };
    page.text
        .lines()
        .filter(is_wanted)
        .map(str::to_owned)
        .collect()
}

fn unusable(page: &Page) -> Vec<&str> {
    page.text
        .lines()
        .filter_map(|line| line.strip_prefix("zfs_dataset_unusable{pool=\"tank\","))
        .collect()
}

/// A page from a mount namespace that has no dataset, with the host's files below another root, as
/// the user of the pod.
fn in_pod(guest: &Guest) -> Result<Page> {
    let script = format!(
        "mkdir -p /run/host /run/pod && cp /var/lib/private/gjallarhorn/zfs-datasets.yaml /run/pod && chown -R 65534 /run/pod
         umount -l -a -t zfs
         for folder in proc sys dev etc; do mkdir -p /run/host/$folder && mount -o bind,ro /$folder /run/host/$folder; done
         ! grep ' - zfs ' /proc/self/mountinfo >&2 || exit 1
         exec setpriv --reuid 65534 --regid 65534 --clear-groups {EXPORTER} once --role zfs --root /run/host --state-dir /run/pod"
    );
    Ok(Page {
        text: guest.wait(
            &guest.spawn(&["unshare", "--mount", "sh", "-ec", &script])?,
            3 * TIMEOUT,
        )?,
    })
}

fn wait_for(port: u16, what: &str, is_there: impl Fn(&Page) -> bool) -> Result<Page> {
    let page = until(what, 3 * TIMEOUT, || {
        Page::scrape(port).ok().filter(&is_there)
    });
    page.with_context(|| Page::scrape(port).map(|page| page.text).unwrap_or_default())
}

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn datasets_equal_zfs_list_and_those_that_a_reboot_closes_are_named() -> Result<()> {
    let _turn = ONE_GUEST.lock().unwrap_or_else(PoisonError::into_inner);
    let port = free_port()?;
    let guest = Guest::start_with_systemd(&[(port, GUEST_PORT)])?;
    guest.put(&program("gjallarhorn-exporter")?, EXPORTER)?;
    guest.put(
        &checkout().join("deploy/systemd").join(UNIT),
        &format!("/etc/systemd/system/{UNIT}"),
    )?;
    create(&guest)?;
    guest.shell(&format!(
        "echo 'zfs: {{interval: 15s}}' >{CONFIG}
         sed -i 's|^ExecStart=.*|ExecStart={EXPORTER} serve --role zfs --config {CONFIG} --web.listen-address 0.0.0.0:{GUEST_PORT}|' \
           /etc/systemd/system/{UNIT}
         systemctl enable --now {UNIT}"
    ))?;
    let page = wait_for(port, "the datasets", |page| !shown(page).is_empty())?;
    assert_eq!(shown(&page), listed(&guest)?);
    assert_eq!(
        page.need("zfs_pool_datasets", &["\"tank\"", "\"shown\""])?,
        8.0
    );
    assert_eq!(
        page.need("zfs_pool_datasets", &["\"tank\"", "\"layer\""])?,
        1.0
    );
    ensure!(
        page.need("zfs_dataset_quota_used_ratio", &["old mail"])? > 0.9,
        "the snapshot counts for the quota"
    );
    ensure!(
        page.need("zfs_dataset_quota_used_ratio", &[VOLUME])? < 0.1,
        "the reservation does not"
    );
    page.need(
        "zfs_dataset_claim_info",
        &[VOLUME, "claim_namespace=\"media\"", "claim=\"config\""],
    )?;
    let mounts = guest.shell(&format!(
        "cat /proc/$(systemctl show -P MainPID {UNIT})/mountinfo"
    ))?;
    ensure!(
        mounts.contains("tank/safe") && !mounts.contains("tank/users/old"),
        "the unit sees the users' mounts"
    );

    guest.reboot()?;
    let expected = [
        r#"dataset="tank/safe",reason="locked",encryption_root="tank/safe"} 1"#,
        r#"dataset="tank/legacy",reason="unmounted",encryption_root=""} 1"#,
    ];
    wait_for(port, "the datasets that the reboot has closed", |page| {
        unusable(page) == expected
    })?;
    let page = in_pod(&guest)?;
    assert_eq!(unusable(&page), expected);
    assert_eq!(shown(&page), listed(&guest)?);
    guest.shell("echo passphrase | zfs mount -l tank/safe && mount -t zfs tank/legacy /opt")?;
    let page = wait_for(port, "both to be usable", |page| {
        !shown(page).is_empty() && unusable(page).is_empty()
    })?;
    assert_eq!(page.need("zfs_pool_readonly", &["\"tank\""])?, 0.0);

    guest.shell("zpool export usb && zpool import -d /dev/disk/by-id -o readonly=on usb")?;
    wait_for(port, "a read-only pool", |page| {
        page.value("zfs_pool_readonly", &["\"usb\""]) == Some(1.0)
    })?;
    guest.shell("zpool export usb && zpool import -d /dev/disk/by-id usb")?;
    wait_for(port, "a writable pool", |page| {
        page.value("zfs_pool_readonly", &["\"usb\""]) == Some(0.0)
    })?;

    guest.scenario(&["suspend"])?;
    guest.shell("zfs create tank/new")?;
    let page = wait_for(port, "a new dataset", |page| {
        page.value("zfs_dataset_used_bytes", &["tank/new"])
            .is_some()
    })?;
    assert_eq!(
        page.need("zfs_pool_state", &["\"usb\"", "\"suspended\""])?,
        1.0
    );
    assert_eq!(
        page.value("zfs_dataset_used_bytes", &["pool=\"usb\""]),
        None
    );
    guest.no_kernel_fault()
}
