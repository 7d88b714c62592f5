//! A house with many faults is installed by the README. Its owner has foreseen none of them, and
//! names only the website.
//!
//! Containers have no sensors, so two exporters read recorded ones below `/srv/machine`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream, UdpSocket};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_rig::debian::{Debian, NETWORK};
use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::ups::Ups;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, never, until};

use super::Home;
use crate::installed::{follow_the_readme, readme_blocks};

/// What each message is about, and its words.
const FAULTS: [(&str, &str); 8] = [
    ("odin: ", "memory returned wrong data"),
    ("odin: ", "at 99 °C"),
    ("odin: ", "backup.service failed"),
    ("odin: ", "power supply has a fault"),
    ("pi-2: ", "crashing.service keeps restarting"),
    ("pi-2: ", "fan pwmfan is not spinning"),
    ("rack: ", "on bypass"),
    ("cloud.lan", "error 502"),
];
/// A container has the clock of the machine that runs the test.
const ALLOWED: [&str; 2] = ["test alert", "clock is not synchronised"];

/// Warnings wait during the night, so it is morning. The sign of these zones is reversed.
const MORNING: &str = "ln -sf /usr/share/zoneinfo/Etc/GMT$(printf %+d $((($(date +%s) / 3600 + 28) % 24 - 12))) /etc/localtime";

/// Only the bus and the uptime are real. `put FILE TEXT` writes a file of the machine.
const MACHINE: &str = r#"
put() { printf "$2\n" | install -D -m 644 /dev/stdin "$1"; }
put /etc/systemd/system/gjallarhorn-exporter.service.d/recorded.conf \
  '[Service]\nExecStart=\nExecStart=/usr/bin/gjallarhorn-exporter serve --root /srv/machine'
mkdir /srv/machine; cd /srv/machine
for file in loadavg meminfo stat vmstat uptime sys/kernel/hostname; do put proc/$file "$(cat /proc/$file)"; done
put proc/1/mountinfo '22 1 8:1 / / rw - ext4 /dev/root rw'
mount --bind /proc/uptime proc/uptime
mount --mkdir --bind /run/dbus run/dbus
"#;

const SERVER: &str = r"
for file in mc_name=Skylake ce_count=0 ue_count=3; do put sys/devices/system/edac/mc/mc0/${file%=*} ${file#*=}; done
for file in name=coretemp temp1_input=99000 temp1_crit=100000; do put sys/class/hwmon/hwmon0/${file%=*} ${file#*=}; done
put /etc/systemd/system/backup.service '[Service]\nType=oneshot\nExecStart=/usr/bin/cp -a /srv/photos /mnt/backup/'
put /etc/systemd/system/backup.timer '[Timer]\nOnActiveSec=1\nOnUnitInactiveSec=2min\nAccuracySec=1'
systemctl start backup.timer
systemd-run --unit=by-hand --wait false || systemctl is-failed by-hand
echo 127.0.0.1 cloud.lan >>/etc/hosts
";

const PI: &str = r"
put sys/class/thermal/thermal_zone0/type cpu-thermal
put sys/class/thermal/thermal_zone0/temp 76000
for file in name=pwmfan fan1_input=0 pwm1=250; do put sys/class/hwmon/hwmon2/${file%=*} ${file#*=}; done
put dev/vcio_gencmd/get_config_arm_freq arm_freq=2400
put dev/vcio_gencmd/get_throttled throttled=0x0
put dev/vcio_gencmd/measure_clock_arm 'frequency(0)=2400000000'
mkdir -p proc/device-tree/chosen/power
printf 'Raspberry Pi 5 Model B Rev 1.0\0' >proc/device-tree/model
printf '\0\0\023\210' >proc/device-tree/chosen/power/max_current
printf '\0\0\0\0' >proc/device-tree/chosen/power/power_reset
put /etc/systemd/system/crashing.service '[Service]\nExecStart=/usr/bin/false\nRestart=always\nRestartSec=5'
systemctl start crashing
";

/// A stand-in for FreeIPMI, on a Dell whose second power supply has lost its cable. Like the real
/// program, it reads its configuration, asks another host by UDP, and refuses all users but root.
const BMC: &str = r#"
install -m 600 /dev/null /dev/ipmi0
dpkg-divert --no-rename --add /usr/sbin/ipmi-sensors
install /dev/stdin /usr/sbin/ipmi-sensors <<'END'
#!/bin/bash
while [ $# -gt 0 ]; do
  case $1 in
    --config-file) cat "$2" >/dev/null ;;
    -h) echo ping >"/dev/udp/$2/623"; echo 'ipmi-sensors: connection timeout' >&2; exit 1 ;;
  esac
  shift
done
[ $UID = 0 ] && : <>/dev/ipmi0 || { echo 'ipmi-sensors: permission denied' >&2; exit 1; }
echo '14,Fan1,Fan,Nominal,3600.00,RPM,00C0h
20,Inlet Temp,Temperature,Nominal,22.00,C,00C0h
60,Intrusion,Physical Security,Critical,N/A,N/A,0001h
62,Fan Redundancy,Fan,Nominal,N/A,N/A,0001h
85,Status,Power Supply,Nominal,N/A,N/A,0001h
86,Status,Power Supply,Critical,N/A,N/A,0009h
97,PS Redundancy,Power Supply,Critical,N/A,N/A,0002h
120,Drive 0,Drive Slot,Nominal,N/A,N/A,0001h
120,Drive 1,Drive Slot,Nominal,N/A,N/A,0001h
130,ROMB Battery,Battery,Nominal,N/A,N/A,0004h'
END
"#;

#[test]
#[ignore = "needs root and `make package`, and waits for 15 minutes"]
fn each_fault_rings_once() -> Result<()> {
    let home = Home::boot("trixie", 4)?;
    let (odin, pi) = (&home.hosts[1], &home.hosts[2]);
    home.first().shell(MORNING)?;
    odin.shell(&format!("{MACHINE}{SERVER}{BMC}"))?;
    pi.shell(&format!("{MACHINE}{PI}"))?;
    let ups = odin.beside(|| Ups::start_on(3493))?;
    ups.set_status("OL BYPASS")?;
    let website = odin.beside(|| Ok(TcpListener::bind("127.0.0.1:80")?))?;
    std::thread::spawn(move || {
        website
            .incoming()
            .flatten()
            .for_each(|one| drop(answer(&one)))
    });

    home.hosts[1..].iter().try_for_each(install)?;
    odin.shell(
        "sed -i '/^house:/a\\  websites: [http://cloud.lan]' /etc/gjallarhorn/exporter.yaml
        systemctl restart gjallarhorn-exporter",
    )?;
    follow_the_readme(&home.hosts[..1], &home.discord.url())?;
    no_other_host_is_probed(&home)?;

    let all_rang = || counts(&rung(&home)).iter().all(|count| *count > 0);
    until("all faults", Duration::from_secs(16 * 60), || {
        all_rang().then_some(())
    })
    .with_context(|| format!("{:?} in {:#?}", counts(&rung(&home)), rung(&home)))?;
    never("a needless ring", Duration::from_secs(3 * 60), || {
        let texts = rung(&home);
        let is_right = counts(&texts) == [1; FAULTS.len()] && texts.iter().all(|one| is_due(one));
        (!is_right).then_some(texts)
    })
}

/// Types the README's commands for a monitored host, and Enter at each question.
fn install(host: &Debian) -> Result<()> {
    let blocks = readme_blocks()?;
    let [.., commands, _] = &blocks[..] else {
        bail!("README has the commands {blocks:?}")
    };

    // A real host has its lists of packages.
    host.shell("apt-get update")?;
    for command in commands {
        let said = host.shell(&format!("yes '' | {command} 2>&1"))?;
        println!("# {command}\n{said}");
    }
    Ok(())
}

/// A website that redirects to its own error page.
fn answer(mut stream: &TcpStream) -> Result<()> {
    stream.set_read_timeout(Some(DEFAULT_TIMEOUT))?;
    let lines = BufReader::new(stream).lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();

    let status = match head.first() {
        Some(line) if line.starts_with("GET /app ") => "502 Bad Gateway",
        _ => "302 Found\r\nLocation: /app",
    };
    let rest = "Content-Length: 0\r\nConnection: close\r\n\r\n";
    Ok(write!(stream, "HTTP/1.1 {status}\r\n{rest}")?)
}

fn no_other_host_is_probed(home: &Home) -> Result<()> {
    let target = format!("{NETWORK}.5");
    let socket = home.hosts[3].beside(|| Ok(UdpSocket::bind((&target[..], 623))?))?;
    socket.set_read_timeout(Some(Duration::from_secs(5)))?;
    let is_asked = || socket.recv(&mut [0; 64]).is_ok();

    home.hosts[1].shell(&format!("! ipmi-sensors -h {target}"))?;
    ensure!(is_asked(), "the test would not see a packet");

    let command = format!("curl -fsS 'http://odin:9290/ipmi?target={target}'");
    home.says(&command, 0, &["ipmi_up{collector=\"ipmi\"} 1"])?;
    ensure!(!is_asked(), "ipmi_exporter has asked another host");
    Ok(())
}

/// The messages that have made a sound, as they were then.
fn rung(home: &Home) -> Vec<String> {
    let rang = home.messages().into_iter().filter(Message::rang);
    rang.map(|one| one.versions[0].body.to_string()).collect()
}

fn tells(text: &str, (subject, words): (&str, &str)) -> bool {
    text.contains(subject) && text.contains(words)
}

/// How many of the messages tell of each fault.
fn counts(texts: &[String]) -> [usize; FAULTS.len()] {
    FAULTS.map(|fault| texts.iter().filter(|text| tells(text, fault)).count())
}

/// Whether a message may ring. None names the transient unit, or the redundancy that the power
/// supply explains.
fn is_due(text: &str) -> bool {
    let is_expected = FAULTS.iter().any(|fault| tells(text, *fault))
        || ALLOWED.iter().any(|words| text.contains(words));
    is_expected && !text.contains("by-hand") && !text.contains("PS Redundancy")
}
