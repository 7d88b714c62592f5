//! A Debian server in a virtual machine, with its own node_exporter: its clock is not set, a
//! service fails, and its pool loses a disk.

use gjallarhorn_rig::chain::{Pace, World};
use gjallarhorn_rig::guest::Guest;
use gjallarhorn_rig::place::{free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::until;

use super::*;

const CASES: [Case; 3] = [
    Case {
        trouble: "clock not set",
        cause: "turns off systemd-timesyncd in a virtual machine, and sets its clock by hand",
        line: "🟠 odin: clock is not synchronised, logins and certificates fail when it is wrong. Run timedatectl",
    },
    Case {
        trouble: "service failed",
        cause: "kills a service of systemd in a virtual machine",
        line: "🟠 odin: photos.service failed and does not run. See systemctl status photos.service",
    },
    Case {
        trouble: "pool degraded",
        cause: "pulls a disk out of a pool in a virtual machine",
        line: "🟠 odin: pool tank lost a disk",
    },
];

/// Packs the programs that the image of the guest lacks, from the same release of Debian.
const DOWNLOAD: &str = r#"
mmdebstrap --quiet --variant=extract --include=prometheus-node-exporter,systemd-timesyncd "${GJALLARHORN_GUEST:-trixie}" root \
  ${GJALLARHORN_MIRROR:+"$GJALLARHORN_MIRROR"}
cd root
find . -type f \( -name '*timesync*' -o -path '*/bin/prometheus-node-exporter' \) | tar -cf ../programs.tar -T -
"#;

/// The only time server runs in the guest, and answers with the guest's own time (RFC 4330).
/// `timedatectl set-ntp` is not used: it reloads systemd, and in the emulator the call can time
/// out.
const INSTALL: &str = r#"
set -e
tar -xf /tmp/programs.tar -C / --keep-directory-symlink
printf '[Time]\nNTP=127.0.0.1\nFallbackNTP=\n' >/etc/systemd/timesyncd.conf
cat >/tmp/ntp.py <<'END'
import socket, struct, time
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("127.0.0.1", 123))
while True:
    request, client = server.recvfrom(48)
    now = int((time.time() + 2208988800) * 2**32)
    server.sendto(struct.pack("!BBbb8x4sQ8sQQ", 0x24, 1, 4, -20, b"LOCL", now, request[40:], now, now), client)
END
systemd-sysusers
systemctl daemon-reload
systemctl reload dbus
systemd-run --unit=ntp-server python3 /tmp/ntp.py
systemd-run --unit=photos sleep infinity
systemd-run --unit=node-exporter prometheus-node-exporter
/rig/scenario tank
zpool remove tank $(zpool status tank | awk '$2 == "AVAIL" { print $1 }')
systemd-run --unit=exporter gjallarhorn-exporter serve --role zfs --web.listen-address 0.0.0.0:19134
systemctl start systemd-timesyncd
until timedatectl | grep -q 'synchronized: yes'; do sleep 1; done
"#;

#[test]
#[ignore = "needs root and a virtual machine with OpenZFS"]
fn a_wrong_clock_a_failed_service_and_a_lost_disk_ring_once_each() -> Result<()> {
    let folder = temporary()?;
    Program::new("mmdebstrap", "bash")
        .args(["-euc", DOWNLOAD])
        .within(folder.path())
        .run(TIMEOUT)?;
    let (exporter, node_exporter) = (free_port()?, free_port()?);
    let guest = Guest::start_with_systemd(&[(exporter, 19134), (node_exporter, 9100)])?;
    guest.put(&folder.path().join("programs.tar"), "/tmp/programs.tar")?;
    guest.put(
        &program("gjallarhorn-exporter")?,
        "/usr/local/bin/gjallarhorn-exporter",
    )?;
    guest.shell(INSTALL)?;
    let world = World::behind(&[(exporter, "odin".to_owned())], Pace::InOrder)?;
    world.prometheus.add_jobs(&node_job(node_exporter))?;
    until("a synchronised clock", TIMEOUT, || {
        world.prometheus.value("node_timex_sync_status == 1").ok()?
    })?;

    guest
        .shell("systemctl stop systemd-timesyncd && date --set '+3 seconds' && systemctl kill --signal=KILL photos")?;
    guest.scenario(&["pull", "3"])?;
    wait_until_firing(&world.discord, &CASES)?;
    guest.shell("systemctl start systemd-timesyncd && systemctl restart photos")?;
    guest.scenario(&["push", "3"])?;
    guest.scenario(&["online", "tank", "3"])?;
    check_rings(&world.discord, &CASES)
}
