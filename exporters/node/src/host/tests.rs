use std::os::unix::fs::{MetadataExt as _, symlink};

use gjallarhorn_host::{mounts, testing};
use gjallarhorn_service::Timestamp;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::testing::Stage;
use nix::sys::stat::{major, minor};
use proptest::prelude::*;

use super::exporter::Host;
use super::parse;

struct Machine {
    root: tempfile::TempDir,
    stage: Stage<Host>,
}

impl Machine {
    fn new() -> Machine {
        let root = tempfile::tempdir().unwrap();
        Machine {
            stage: Stage::new(Host::new(root.path(), root.path(), &Health::new("test"))),
            root,
        }
    }

    /// Writes files, reads the machine, and returns the samples whose names begin with `start`,
    /// without it.
    fn samples(&self, files: &[(&str, &str)], start: &str) -> Vec<String> {
        for (path, text) in files {
            testing::put(self.root.path(), path, text).unwrap();
        }
        let now = Timestamp::now();
        self.stage.rounds(now);
        self.stage
            .page(now)
            .lines()
            .filter_map(|line| line.strip_prefix(start))
            .map(str::to_owned)
            .collect()
    }
}

const KERNEL: [(&str, &str); 5] = [
    ("proc/loadavg", "0.10 1.50 0.30 1/200 4000\n"),
    ("proc/uptime", "350.25 1200.00\n"),
    ("proc/sys/kernel/hostname", "odin\n"),
    (
        "proc/meminfo",
        "MemTotal:  64 kB\nMemFree:  1 kB\nMemAvailable:  2 kB\n",
    ),
    ("sys/devices/system/cpu/online", "0-3,8\n"),
];
const ARC: &str = "proc/spl/kstat/zfs/arcstats";

#[test]
fn the_arc_above_its_minimum_is_free_memory() {
    let machine = Machine::new();
    assert_eq!(
        machine.samples(&KERNEL, "host_memory_"),
        ["size_bytes 65536", "usable_bytes 2048"]
    );
    let arc = "name  type data\nc_min  4  2000\nl2_size  4  7\nsize  4  52000\n";
    assert_eq!(
        machine.samples(&[(ARC, arc)], "host_memory_usable_bytes "),
        ["52048"]
    );
    assert_eq!(
        [
            machine.samples(&[], "host_load "),
            machine.samples(&[], "host_cpus ")
        ],
        [["1.5"], ["5"]]
    );

    let damaged = Machine::new();
    assert_eq!(
        damaged.samples(&[&KERNEL[..], &[(ARC, "size 4")]].concat(), "host_memory_"),
        [""; 0]
    );
    assert_eq!(damaged.stage.state_of("kernel", ""), Some("malformed"));
}

#[test]
fn each_local_file_system_is_asked_once_and_never_through_a_server() {
    let mounts = mounts::entries(
        b"1 0 179:2 /var/lib/private/x /var/lib/x rw - ext4 /dev/root rw
2 0 179:2 / / ro - ext4 /dev/root rw
3 2 0:50 / /mnt/nas rw - nfs4 odin:/tank rw
4 3 7:1 / /mnt/nas/image rw - ext4 /dev/loop1 rw
5 2 8:1 / /mnt/nas2 rw - xfs /dev/sda1 rw
6 2 0:51 / /tank rw - zfs tank rw
7 6 8:17 / /tank/ssd rw - ext4 /dev/sdb1 rw
8 2 8:17 /microk8s /var/snap/microk8s rw - ext4 /dev/sdb1 rw
9 8 8:32 / /var/snap/microk8s/common/var/lib/kubelet/pods/a rw - ext4 /dev/sdc rw
10 2 0:52 / /usb rw - autofs systemd-1 rw,fd=5,timeout=600
11 10 8:49 / /usb rw - ext4 /dev/sdd1 rw
12 2 8:65 / /covered rw - ext4 /dev/sde1 rw
13 12 0:53 / /covered rw - fuse.sshfs odin: rw
14 2 7:2 / /snap/core/1 ro - squashfs /dev/loop2 ro",
    );
    let points: Vec<&str> = parse::local(&mounts)
        .iter()
        .map(|entry| entry.mount.point.as_str())
        .collect();
    assert_eq!(points, ["/mnt/nas2", "/var/snap/microk8s", "/"]);
}

#[test]
fn a_directory_of_another_file_system_gives_no_space() {
    let machine = Machine::new();
    let device = machine.root.path().metadata().unwrap().dev();
    let (major, minor) = (major(device), minor(device));
    let mounts = format!(
        "1 0 {major}:{minor} / / rw - ext4 /dev/a rw\n2 1 4000:1 / /proc rw - ext4 /dev/b rw\n"
    );
    let sizes = machine.samples(
        &[("proc/1/mountinfo", &mounts)],
        "host_filesystem_size_bytes",
    );
    assert!(
        matches!(&sizes[..], [one] if one.contains("/dev/a")),
        "{sizes:?}"
    );
}

#[test]
fn only_a_file_system_that_should_be_writable_becomes_read_only() {
    for (fstab, options, expected) in [
        ("", &["rw"][..], Some('0')),
        ("", &["ro"], None),
        ("", &["rw", "ro", "ro"], Some('1')),
        ("", &["rw", "ro", "rw"], Some('0')),
        ("", &["rw,errors=remount-ro,emergency_ro"], Some('1')),
        (
            "UUID=1 /my\\040data/ ext4 errors=remount-ro 0 2",
            &["ro"],
            Some('1'),
        ),
        (
            "UUID=1 /my\\040data ext4 defaults,ro 0 2",
            &["rw", "ro"],
            Some('0'),
        ),
        ("#UUID=1 /my\\040data ext4 defaults 0 2", &["ro"], None),
    ] {
        let (machine, mut samples) = (Machine::new(), Vec::new());
        for options in options {
            // In the service, every mount is read-only.
            let mounts = format!("1 0 8:1 / /my\\040data ro - ext4 /dev/sda1 {options}\n");
            samples = machine.samples(
                &[("etc/fstab", fstab), ("proc/1/mountinfo", &mounts)],
                "host_filesystem_became",
            );
        }
        assert_eq!(
            samples.concat().chars().last(),
            expected,
            "{fstab} {options:?}"
        );
    }
}

#[test]
fn what_fstab_mounts_for_good_must_be_mounted() {
    let fstab = "\
PARTUUID=1 / ext4 defaults 0 1
LABEL=ssd /var/openebs/ ext4 defaults,nofail
LABEL=ssd /var/openebs ext4 defaults,nofail
  UUID=2\t/my\\040films auto
UUID=3 /link xfs defaults\r
UUID=4 /home/anna ext4 defaults
#UUID=5 /old ext4 defaults
UUID=6 /stick vfat noauto,user
UUID=7 /usb ext4 nofail,x-systemd.automount
UUID=8 none swap sw
odin:/tank /mnt/nas nfs defaults
tmpfs /scratch tmpfs defaults";
    let mounts = "1 0 179:2 / / rw - ext4 /dev/root rw
2 1 8:1 / /srv/data rw - xfs /dev/sda1 rw
3 1 0:25 /systemd/inaccessible/dir /home ro - tmpfs tmpfs rw";
    let machine = Machine::new();
    symlink("/srv/data", machine.root.path().join("link")).unwrap();
    let mut samples = machine.samples(
        &[("etc/fstab", fstab), ("proc/1/mountinfo", mounts)],
        "host_filesystem_mounted{mountpoint=",
    );
    samples.sort();
    assert_eq!(
        samples,
        [
            r#""/"} 1"#,
            r#""/link"} 1"#,
            r#""/my films"} 0"#,
            r#""/var/openebs"} 0"#
        ]
    );
}

#[test]
fn only_cards_are_counted_and_a_link_that_is_down_has_no_speed() {
    let machine = Machine::new();
    for (name, file, speed) in [
        ("eno1", "device", "1000"),
        ("eno2", "device", "-1"),
        ("cali12", "type", "10000"),
    ] {
        for (file, text) in [
            (file, ""),
            ("speed", speed),
            ("statistics/rx_bytes", "7\n"),
            ("statistics/tx_bytes", "9\n"),
        ] {
            testing::put(
                machine.root.path(),
                &format!("sys/class/net/{name}/{file}"),
                text,
            )
            .unwrap();
        }
    }
    assert_eq!(
        machine.samples(&[], "host_network_speed_bytes"),
        ["{device=\"eno1\"} 125000000"]
    );
    assert_eq!(
        machine.samples(&[], "host_network_sent_bytes_total"),
        ["{device=\"eno1\"} 9", "{device=\"eno2\"} 9"]
    );
}

#[test]
fn the_time_of_the_cpus_is_added_up_by_mode_and_never_falls() {
    let machine = Machine::new();
    let seconds = |stat: &str| {
        let files = [&KERNEL[..], &[("proc/stat", stat)]].concat();
        let mut samples = machine.samples(&files, "host_cpu_seconds_total{mode=");
        samples.sort();
        samples.join(" ").replace(['"', '}'], "")
    };
    assert_eq!(
        seconds("cpu  100 200 400 800 1600 3200 6400 50 70 30\ncpu0 1 1 1 1 1 1 1 1 1 1\n"),
        "idle 8 iowait 16 steal 0.5 system 100 user 3"
    );
    assert_eq!(
        seconds("cpu  100 200 400 900 1599 3200 6400 50 70 30\n"),
        "idle 9 iowait 16 steal 0.5 system 100 user 3"
    );
    assert_eq!(seconds("cpu  100 200 400\n"), "");
    assert_eq!(machine.samples(&[], "host_load "), ["1.5"]);
}

#[test]
fn only_whole_disks_are_counted() {
    let stat = "  9 1 4 7  9 1 6 7  0 2500 14  0 0 0 0  0 0\n";
    let files = [
        ("sys/block/sda/device", ""),
        ("sys/block/sda/hidden", "0\n"),
        ("sys/block/sda/stat", stat),
        ("sys/block/loop0/stat", stat),
        ("sys/block/nvme0c0n1/device", ""),
        ("sys/block/nvme0c0n1/hidden", "1\n"),
        ("sys/block/nvme0c0n1/stat", stat),
        ("sys/block/sdb/device", ""),
        ("sys/block/sdb/stat", "9 1 4\n"),
    ];
    let mut samples = Machine::new().samples(&files, "host_disk_");
    samples.sort();
    assert_eq!(
        samples,
        [
            r#"busy_seconds_total{device="sda"} 2.5"#,
            r#"read_bytes_total{device="sda"} 2048"#,
            r#"written_bytes_total{device="sda"} 3072"#
        ]
    );
}

#[test]
fn the_temperature_is_that_of_the_hottest_sensor_of_the_cpu() {
    let machine = Machine::new();
    let celsius = |files: &[(&str, &str)]| machine.samples(files, "host_cpu_temperature_celsius ");
    let disk = [
        ("sys/class/hwmon/hwmon0/name", "drivetemp\n"),
        ("sys/class/hwmon/hwmon0/temp1_input", "70000\n"),
    ];
    assert_eq!(celsius(&disk), [""; 0]);
    assert_eq!(machine.stage.state_of("temperature", ""), Some("ok"));
    let cpu = [
        ("sys/class/hwmon/hwmon1/name", "coretemp\n"),
        ("sys/class/hwmon/hwmon1/temp1_input", "41000\n"),
        ("sys/class/hwmon/hwmon1/temp1_crit", "100000\n"),
        ("sys/class/hwmon/hwmon1/temp2_input", "52500\n"),
    ];
    assert_eq!(celsius(&cpu), ["52.5"]);
    let silent = [("sys/class/hwmon/hwmon1/temp2_input", "")];
    assert_eq!(celsius(&silent), [""; 0]);
}

#[test]
fn each_chip_has_the_name_that_node_exporter_gives_it_and_its_lowest_limit() {
    let machine = Machine::new();
    let sys = machine.root.path().join("sys");
    for (number, device, driver) in [
        (0, "platform/coretemp.0", "coretemp"),
        (1, "pci0000:00/0000:00:18.3", "k10temp"),
        (2, "virtual/thermal/thermal_zone0", "cpu_thermal"),
        (3, "", "soc_thermal"),
    ] {
        let chip = sys.join(format!("class/hwmon/hwmon{number}"));
        testing::put(&chip, "name", driver).unwrap();
        testing::put(&chip, "temp1_input", &format!("5{number}000\n")).unwrap();
        if !device.is_empty() {
            testing::put(&sys, &format!("devices/{device}/uevent"), "").unwrap();
            symlink(format!("../../../devices/{device}"), chip.join("device")).unwrap();
        }
    }
    let files = [
        ("sys/class/hwmon/hwmon0/temp1_crit", "100000\n"),
        ("sys/class/hwmon/hwmon0/temp1_crit_alarm", "0\n"),
        ("sys/class/hwmon/hwmon0/temp2_input", "99000\n"),
        ("sys/class/hwmon/hwmon0/temp2_crit", "105000\n"),
    ];
    assert_eq!(
        machine.samples(&files, "host_chip_temperature_"),
        [
            r#"celsius{chip="pci0000:00_0000:00:18_3"} 51"#,
            r#"celsius{chip="platform_coretemp_0"} 99"#,
            r#"celsius{chip="soc_thermal"} 53"#,
            r#"celsius{chip="thermal_thermal_zone0"} 52"#,
            r#"limit_celsius{chip="platform_coretemp_0"} 100"#,
        ]
    );

    let silent = [("sys/class/hwmon/hwmon0/temp2_input", "")];
    let others = machine.samples(&silent, "host_chip_temperature_celsius");
    assert_eq!(others.len(), 3, "{others:?}");
}

#[test]
fn memory_errors_are_the_sums_of_all_controllers_or_unknown() {
    let machine = Machine::new();
    let no_controller = [("sys/devices/system/edac/mc/uevent", "")];
    assert_eq!(machine.samples(&no_controller, "host_memory_"), [""; 0]);
    assert_eq!(machine.stage.state_of("memory_errors", ""), Some("ok"));

    let controllers = [
        ("sys/devices/system/edac/mc/mc0/ce_count", "7\n"),
        ("sys/devices/system/edac/mc/mc0/ue_count", "3\n"),
        ("sys/devices/system/edac/mc/mc1/ce_count", "5\n"),
        ("sys/devices/system/edac/mc/mc1/ue_count", "0\n"),
    ];
    assert_eq!(
        machine.samples(&controllers, "host_memory_"),
        ["corrected_errors_total 12", "uncorrected_errors_total 3"]
    );

    let damaged = [("sys/devices/system/edac/mc/mc1/ue_count", "")];
    assert_eq!(machine.samples(&damaged, "host_memory_"), [""; 0]);
    assert_eq!(
        machine.stage.state_of("memory_errors", ""),
        Some("malformed")
    );
}

#[test]
fn only_a_running_host_has_a_clock() {
    let recorded = Machine::new();
    assert_eq!(recorded.samples(&KERNEL, "host_clock_"), [""; 0]);
    assert_eq!(recorded.stage.state_of("clock", ""), Some("absent"));

    let seen_from_a_pod = Machine::new();
    symlink("/proc", seen_from_a_pod.root.path().join("proc")).unwrap();
    let samples = seen_from_a_pod.samples(&[], "host_clock_synchronised ");
    assert!(samples == ["0"] || samples == ["1"], "{samples:?}");
}

proptest! {
    #[test]
    fn no_tick_and_no_sector_is_lost(counts in prop::collection::vec(0..1_u64 << 54, 0..18)) {
        let line: Vec<String> = counts.iter().map(u64::to_string).collect();
        let line = line.join("  ");
        prop_assert_eq!(
            parse::cpu_ticks(&format!("cpu {line}")).map(|ticks| ticks.iter().sum::<u64>()),
            counts.get(..8).map(|counts| counts.iter().sum())
        );
        prop_assert_eq!(
            parse::disk_counts(&line),
            counts.get(..10).map(|counts| [counts[2] * 512, counts[6] * 512, counts[9]])
        );
    }

    #[test]
    fn no_text_gives_an_impossible_number(text in "([0-9]{1,22}|[-, .\n]|inf|NaN|MemTotal: |MemAvailable: ){0,8}") {
        prop_assert!(parse::decimal(&text, 0).is_none_or(|value| (0.0..f64::INFINITY).contains(&value)));
        prop_assert_ne!(parse::cpus(&text), Some(0));
        prop_assert!(parse::memory(&text).is_none_or(|(total, _)| total % 1024 == 0));
    }
}
