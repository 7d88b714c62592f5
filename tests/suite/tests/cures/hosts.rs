//! The roles `host`, `node` and `house`.

use gjallarhorn_rig::place::free_port;

use super::*;

const FILES: [&str; 2] = [
    "exporters/node/fixtures/microk8s-clean",
    "tests/suite/fixtures/host",
];
const USB: &str = "LABEL=weekly /mnt/usb ext4 defaults,nofail 0 2";

fn healthy(roles: &'static [&'static str]) -> Result<Host> {
    let mut host = Host::new(roles, &FILES)?;
    host.stays(4)?;
    Ok(host)
}

fn with_ext4(roles: &'static [&'static str]) -> Result<Host> {
    let mut host = Host::new(roles, &FILES)?;
    host.write("sys/fs/ext4/nvme0n1p2/errors_count", "0\n")?;
    host.write("sys/fs/ext4/nvme0n1p2/last_error_time", "0\n")?;
    host.stays(4)?;
    Ok(host)
}

impl Host {
    /// A disk can be measured only if its directory has its device number. So the system disk is
    /// that of the test, and the USB disk is `/dev/shm`.
    fn mount(&self, usb_options: Option<&str>) -> Result<()> {
        self.shell(
            r#"mkdir -p mnt; ln -sfn /dev/shm mnt/usb
               echo "25 1 $(stat -c %Hd:%Ld .) / / rw - ext4 /dev/nvme0n1p2 rw" >proc/1/mountinfo
               echo "26 25 259:1 / /boot/efi rw - vfat /dev/nvme0n1p1 rw" >>proc/1/mountinfo"#,
        )?;
        let Some(options) = usb_options else {
            return Ok(());
        };
        self.shell(&format!(
            r#"echo "27 25 $(stat -c %Hd:%Ld /dev/shm) / /mnt/usb {options} - ext4 /dev/sda1 {options}" >>proc/1/mountinfo"#
        ))
    }

    fn rename(&self, name: &str) -> Result<()> {
        self.shell(&format!(
            "echo {name} | tee etc/hostname proc/sys/kernel/hostname"
        ))
    }
}

#[test]
#[ignore = "needs promtool"]
fn noauto_ends_the_alert_about_a_disk_that_is_away() -> Result<()> {
    let mut host = healthy(&["host"])?;
    host.shell(&format!("echo '{USB}' >>etc/fstab"))?;
    host.stays(8)?;
    host.shell("sed -i s/nofail/nofail,noauto/ etc/fstab")?;
    host.ends_with(&["/mnt/usb is not mounted"], REMOVED)
}

#[test]
#[ignore = "needs promtool"]
fn a_read_only_disk_is_unmounted_for_good() -> Result<()> {
    let mut host = healthy(&["host"])?;
    host.shell(&format!("echo '{USB}' >>etc/fstab"))?;
    host.mount(Some("ro"))?;
    host.stays(12)?;
    host.mount(None)?;
    host.shell("sed -i s/nofail/nofail,noauto/ etc/fstab")?;
    host.ends_with(&["/mnt/usb"], REMOVED)
}

#[test]
#[ignore = "needs promtool"]
fn swap_ends_when_it_stays_off() -> Result<()> {
    let mut host = healthy(&["node"])?;
    let link = "usr/lib/systemd/system/swap.target.wants";
    host.write(
        "usr/lib/systemd/system/swapfile.swap",
        "[Swap]\nWhat=/swapfile\n",
    )?;
    host.shell(&format!("mkdir -p {link}; ln -s ../swapfile.swap {link}"))?;
    host.shell("echo '/swapfile file 1048572 0 -2' >>proc/swaps")?;
    host.stays(6)?;
    let advice = host.exporter("explain")?.arg("node").run(DEFAULT_TIMEOUT)?;
    ensure!(advice.contains(r#"follow "swap_unit""#), "{advice}");
    host.shell("sed -i 1!d proc/swaps")?;
    host.stays(12)?;
    host.shell("mkdir -p etc/systemd/system; ln -s /dev/null etc/systemd/system/swapfile.swap")?;
    host.ends_with(&["swap is on"], HEALTHY)
}

#[test]
#[ignore = "needs promtool"]
fn the_checks_of_a_node_are_ignored() -> Result<()> {
    let mut host = healthy(&["node"])?;
    host.shell("echo '/dev/zram0 partition 1048572 0 100' >>proc/swaps")?;
    host.stays(8)?;
    host.shell("echo other >etc/hostname")?;
    host.stays(22)?;
    host.shell("sed -i s/memory// sys/fs/cgroup/cgroup.controllers")?;
    host.stays(22)?;
    host.configure("node: {ignore: [swap_off, swap_stays_off, hostname_file, hostname_node, hostname_valid, cgroup_memory]}")?;
    host.ends_with(&["swap is on", "hostname", "memory"], REMOVED)
}

/// Prometheus knows the host by its address, so only the machine-id tells the two cases apart.
#[test]
#[ignore = "needs promtool"]
fn a_renamed_host_is_not_another_machine() -> Result<()> {
    for is_another in [false, true] {
        let mut host = Host::new(&["host", "node"], &FILES)?;
        host.instance = "192.168.1.20";
        host.configure("node: {ignore: [hostname_node]}")?;
        host.rename("raspberrypi")?;
        host.stays(40)?;
        host.rename("odrerir")?;
        if !is_another {
            host.ends_with(&[], HEALTHY)?;
            continue;
        }
        host.shell(
            "mv etc/machine-id etc/own; echo 5f2b0c1e9a7d4c3b8e6f1a2d3c4b5a69 >etc/machine-id",
        )?;
        host.stays(26)?;
        host.rename("raspberrypi")?;
        host.shell("mv etc/own etc/machine-id")?;
        host.ends_with(&["a machine called odrerir"], HEALTHY)?;
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_website_and_a_ups_are_taken_out_of_the_configuration() -> Result<()> {
    let mut host = with_ext4(&[])?;
    let port = free_port()?;
    host.configure(&format!(
        "house: {{ups: ['rack@127.0.0.1:{port}'], websites: ['http://127.0.0.1:{port}/']}}"
    ))?;
    host.stays(24)?;
    host.configure("")?;
    host.ends_with(&["rack", "127.0.0.1"], REMOVED)
}

#[test]
#[ignore = "needs promtool"]
fn a_disk_with_errors_is_unmounted_for_good() -> Result<()> {
    let mut host = with_ext4(&["house", "host"])?;
    host.shell("echo '27 25 8:1 / /mnt/usb rw - ext4 /dev/sda1 rw' >>proc/1/mountinfo")?;
    host.write("sys/class/block/sda1/dev", "8:1\n")?;
    host.write("sys/fs/ext4/sda1/errors_count", "3\n")?;
    host.shell("date +%s >sys/fs/ext4/sda1/last_error_time")?;
    host.stays(8)?;
    host.shell("sed -i /sda1/d proc/1/mountinfo; rm -r sys/fs/ext4/sda1 sys/class/block/sda1")?;
    host.ends_with(&["/mnt/usb has errors"], REMOVED)
}

/// A test cannot fill 4 TB, so the two numbers of that disk are replaced in the page.
#[test]
#[ignore = "needs promtool"]
fn a_large_disk_rings_days_before_it_is_full_and_is_unmounted() -> Result<()> {
    let mut host = Host::new(&["host"], &FILES)?;
    let with_space = |page: String, free: f64| {
        let line = |line: &str| match line.rsplit_once(' ') {
            Some((series, _)) if series.starts_with("host_filesystem_size_bytes") => {
                format!("{series} 4e12\n")
            }
            Some((series, _)) if series.starts_with("host_filesystem_avail_bytes") => {
                format!(
                    "{series} {}\n",
                    if series.contains("usb") { free } else { 3e12 }
                )
            }
            _ => format!("{line}\n"),
        };
        page.lines().map(line).collect::<String>()
    };
    host.mount(Some("rw"))?;
    // Each night takes 34 GB.
    for free in [226e9, 192e9] {
        host.serves(with_space(host.page()?, free), 66);
    }
    host.mount(None)?;
    host.recording.begin_step();
    host.serves(with_space(host.page()?, 0.0), AFTERWARDS);
    host.judge(&["/mnt/usb is 95 % full, 178.8 GiB left"], REMOVED)
}
