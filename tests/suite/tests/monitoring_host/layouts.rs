//! Real file systems in the layouts that people have fill up and disappear. odin has the package,
//! the exporter of pi-2 has only the mounts of the chart's pod, and pi-3 has an overlay root.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::{Debian, TIMEOUT};
use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{never, until};

use super::Home;
use crate::chart_commands::{items, render};
use crate::installed::follow_the_readme;

/// Each mount point, and the type of its file system.
const DISKS: [(&str, &str); 5] = [
    ("/boot", "ext4"),
    ("/home", "ext4"),
    ("/mnt/backup", "ext4"),
    ("/var/openebs", "ext4"),
    ("/srv/films", "xfs"),
];
/// The rules would otherwise wait for up to an hour.
const SETTINGS: &str = "alerts: {HostDiskFull: {for: 1m}, HostDiskFilling: {for: 2m}}";
/// An image that is full by design.
const IMAGE: &str = "mount --mkdir /root/disk-image /mnt/image; cat /dev/zero >/mnt/image/large || umount /mnt/image
    echo '/root/disk-image /mnt/image ext4 ro' >>/etc/fstab; mount /mnt/image";
/// `XFS_IOC_GOINGDOWN`, after which XFS behaves as it does after a failed write.
const SHUT_DOWN: &str =
    r#"perl -e 'open D, shift; $how = pack "L", 2; ioctl D, 0x8004587d, $how or die $!'"#;
const OVERLAY: &str = "
mkdir /run/merged; mount -t overlay -o lowerdir=/,upperdir=/run/top/upper,workdir=/run/top/work overlayroot /run/merged
for dir in proc sys dev run; do mount --rbind /$dir /run/merged/$dir; done
exec chroot /run/merged gjallarhorn-exporter serve --state-dir /run/state";
const PATIENCE: Duration = Duration::from_secs(900);

fn add_disks(host: &Debian) -> Result<()> {
    let put = |name: &str, kind: &str| {
        let folder = temporary()?;
        let file = folder.path().join(name);
        std::fs::File::create(&file)?.set_len(if kind == "xfs" { 300 << 20 } else { 32 << 20 })?;
        let mkfs = Program::new("mkfs", format!("mkfs.{kind}"));
        mkfs.arg("-q").arg(&file).run(TIMEOUT)?;
        host.put(&file, "/root")
    };
    host.shell(
        "mknod /dev/loop-control c 10 237; for n in $(seq 0 63); do mknod /dev/loop$n b 7 $n; done
        mount --make-rshared /",
    )?;
    for (number, (point, kind)) in DISKS.iter().enumerate() {
        put(&format!("disk{number}"), kind)?;
        host.shell(&format!(
            "echo '/root/disk{number} {point} {kind} defaults,nofail 0 0' >>/etc/fstab; mount --mkdir {point}"
        ))?;
    }
    put("disk-image", "ext4")?;
    host.shell(IMAGE).map(drop)
}

/// A script that starts the exporter as the chart's pod does.
fn as_in_the_pod() -> Result<String> {
    let objects = render()?;
    let pods = objects.iter().find(|one| one["kind"] == "DaemonSet");
    let pod = &pods.context("no DaemonSet")?["spec"]["template"]["spec"];
    let mut script = "mount --mkdir -t tmpfs -o mode=755 host /host\n".to_owned();
    for mount in items(&pod["containers"][0]["volumeMounts"]) {
        let volume = items(&pod["volumes"]).find(|one| one["name"] == mount["name"]);
        let from = volume.and_then(|one| one["hostPath"]["path"].as_str());
        let to = mount["mountPath"].as_str().context("a path")?;
        if let Some(from) = from
            && to.starts_with("/host/")
        {
            let is_followed = mount["mountPropagation"] == "HostToContainer";
            let propagation = if is_followed { "rslave" } else { "rprivate" };
            writeln!(
                script,
                "mkdir -p {from}; mount --mkdir --rbind --make-{propagation} {from} {to}"
            )?;
        }
    }
    Ok(script
        + "exec setpriv --reuid nobody --regid nogroup --clear-groups \
           gjallarhorn-exporter serve --root /host --state-dir /dev/shm/state")
}

/// Runs the exporter with a script, in a mount namespace and without the sandbox of its unit.
fn start_with(host: &Debian, script: &str) -> Result<()> {
    host.shell(&format!(
        "cat >/root/start <<'END'\n{script}\nEND
        printf '%s\\n' [Service] Restart=always 'ExecStart=unshare --mount --propagation slave sh -e /root/start' \
          >/etc/systemd/system/gjallarhorn-exporter.service
        systemctl daemon-reload; systemctl restart gjallarhorn-exporter
        curl --silent --retry 20 --retry-delay 1 --retry-connrefused 127.0.0.1:19134/explain/host ||
          {{ journalctl -u gjallarhorn-exporter -n 20; false; }}"
    ))
    .map(drop)
}

impl Home {
    /// The messages with a sound that have these words, in any of their lines.
    fn rings(&self, host: &str, words: &str) -> Vec<Message> {
        let mut messages = self.messages();
        messages.retain(|one| {
            one.rang() && one.first_content().contains(host) && one.everything().contains(words)
        });
        messages
    }

    fn rings_once(&self, wanted: &[(&str, String)]) -> Result<()> {
        let wrong = || {
            let is_wrong = |(host, words): &&(&str, String)| self.rings(host, words).len() != 1;
            wanted.iter().find(is_wrong)
        };
        until("the rings", PATIENCE, || wrong().is_none().then_some(()))
            .with_context(|| format!("{:?} in {}", wrong(), self.transcript()))?;
        never("a second ring", Duration::from_secs(90), wrong)
    }

    fn transcript(&self) -> String {
        let messages = self.messages();
        let texts: Vec<String> = messages
            .iter()
            .map(|one| one.content().to_owned())
            .collect();
        texts.join("\n")
    }
}

#[test]
#[ignore = "needs root, Helm and `make package`, and takes 20 minutes"]
fn each_layout_rings_once_when_it_is_full_and_once_when_it_is_gone() -> Result<()> {
    let home = Home::boot("trixie", 4)?;
    let with_disks = [("odin", &home.hosts[1]), ("pi-2", &home.hosts[2])];
    for (_, host) in with_disks {
        add_disks(host)?;
    }
    follow_the_readme(&home.hosts, &home.discord.url())?;
    home.first().shell(&format!(
        "echo '{SETTINGS}' >>/etc/gjallarhorn/alerts.yaml; gjallarhorn-router alerts apply
        sed -i '/^timing:/a\\  quiet_hours: off' /etc/gjallarhorn/router.yaml; systemctl reload gjallarhorn-router"
    ))?;
    start_with(&home.hosts[2], &as_in_the_pod()?)?;
    home.hosts[3].shell(
        "mount --mkdir -t tmpfs -o size=16m top /run/top; mkdir /run/top/upper /run/top/work",
    )?;
    start_with(&home.hosts[3], OVERLAY)?;

    let (mut full, mut gone) = (Vec::new(), Vec::new());
    for (name, host) in with_disks {
        for (point, kind) in DISKS {
            host.shell(&format!("cat /dev/zero >{point}/large || sync -f {point}"))?;
            full.push(match point {
                "/var/openebs" => (name, format!("{point} is 100 % full")),
                _ => (name, format!("{point} is full")),
            });
            gone.push(match kind {
                "xfs" => (name, format!("{point} gives I/O errors")),
                _ => (name, format!("{point} is not mounted")),
            });
        }
    }
    home.hosts[3].shell("! cat /dev/zero >/run/top/large")?;
    full.push(("pi-3", "the system disk is 100 % full".to_owned()));
    // No tile may be green beside such a number, also before its alert fires.
    home.until("curl -s '127.0.0.1:19193/wall?part=1'", |wall| {
        let tiles = wall.split("<div class=\"tile ").skip(1);
        let full: Vec<&str> = tiles.filter(|tile| tile.contains(">100%<")).collect();
        full.len() == 3 && full.iter().all(|tile| !tile.starts_with("ok"))
    })?;
    home.rings_once(&full)?;

    for (_, host) in with_disks {
        for (point, kind) in DISKS {
            host.shell(&match kind {
                "xfs" => format!("{SHUT_DOWN} {point}"),
                _ => format!("umount {point}"),
            })?;
        }
    }
    home.rings_once(&gone)?;
    let has_ended = |one: &Message| one.content().starts_with(['✅', '⚪']);
    let about_disks = || {
        let mut messages = home.messages();
        let is_about_one = |one: &Message| {
            let line = one.first_content();
            one.rang() && DISKS.iter().any(|(point, _)| line.contains(point))
        };
        messages.retain(is_about_one);
        messages
    };
    let transcript = home.transcript();
    println!("{transcript}");
    ensure!(!about_disks().iter().any(has_ended), "gone is not repaired");
    for words in ["/mnt/image", "other_disks"] {
        ensure!(home.rings("", words).is_empty(), "{words} was told");
    }

    let before = about_disks().len();
    for (_, host) in with_disks {
        host.shell("umount /srv/films; sed -i '/nofail/d' /etc/fstab")?;
    }
    until("the end of all alerts", PATIENCE, || {
        about_disks().iter().all(has_ended).then_some(())
    })
    .with_context(|| home.transcript())?;
    ensure!(about_disks().len() == before, "{}", home.transcript());
    Ok(())
}
