//! How the commands in the documents are tested: one table for the programs that they start.
//!
//! A row is a program, or the beginning of a command if that differs from the program's other commands. The longest row counts.

/// How a command is tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tested {
    /// `guest::documents` runs it in a Debian with systemd and OpenZFS.
    InGuest,
    /// As its row in [`OTHERWISE`] says.
    Otherwise,
    /// It has no row.
    Unknown,
}

/// Programs of a small Debian, and of OpenZFS.
const IN_GUEST: &str = "\
    : [ awk cat cd chgrp chmod cp cut date df diff dmesg du echo export findmnt free getconf grep head hostname hostnamectl \
    install ip journalctl ls lsblk lsmod mkdir modprobe mount mv printf ps rm sed sha256sum sleep sort ss swapoff sysctl \
    systemctl systemd-machine-id-setup tail tar tee timedatectl top touch udevadm uname uptime useradd usermod zfs zpool";

/// Other commands, with the test that runs them or the reason why none does.
const OTHERWISE: &[(&str, &str)] = &[
    ("../deploy/alertmanager/test.sh", "scripts/test-system.sh runs it"),
    ("./build.sh", "every test with a virtual machine runs it"),
    ("./rig.sh", "every test with a virtual machine runs it"),
    ("/snap/microk8s/current/bin/dqlite", "quorum::phone runs it on a real cluster"),
    ("amtool", "deploy/alertmanager/test.sh"),
    ("argocd", "needs a cluster with Argo CD"),
    ("apt", "guest::install"),
    ("apt-get install", "installs drivers, which are compiled for minutes"),
    ("bash", "installs Flux from the internet"),
    ("cargo", "this test is started with it"),
    ("certbot", "needs a domain"),
    ("curl", "asks services of the reader's network"),
    ("deploy/kustomize/render.sh", "scripts/test-system.sh runs it"),
    ("dkms", "compiles drivers for minutes"),
    ("echo b", "restarts the machine without writing its disks"),
    ("etcdctl", "quorum::etcd runs those of the runbook EtcdAlarm on a real cluster"),
    ("flux", "needs an account at GitHub; kubernetes::flux uses another Git server"),
    ("git", "needs an account at GitHub"),
    ("gjallarhorn-exporter", "house:: parses each command line"),
    ("gjallarhorn-router", "house:: parses each command line"),
    ("helm", "kubernetes:: runs those of docs/kubernetes.md"),
    ("iostat", "is not part of a small Debian"),
    ("iotop", "is not part of a small Debian"),
    ("k3s", "is not part of Debian"),
    ("kopia", "backup::kopia runs those of docs/restore.md"),
    ("kubeadm", "is not part of Debian"),
    ("kubectl", "needs a cluster; kubernetes:: and backup::kubernetes run the longer ones"),
    ("kubeseal", "kubernetes:: runs those of docs/kubernetes.md"),
    ("lsusb", "is not part of a small Debian"),
    ("make", "scripts/test.sh and scripts/prove.sh are its verbs"),
    ("mc", "backup::minio"),
    ("microk8s", "is only available as a snap; quorum:: does the same to a real cluster"),
    ("nc", "is not part of a small Debian"),
    ("nft", "is not part of a small Debian"),
    ("openssl", "tls:: runs those of docs/tls.md"),
    ("ping", "is not part of a small Debian"),
    ("promtool", "scripts/test-system.sh runs it on the same rules"),
    ("raspi-config", "is only part of Raspberry Pi OS"),
    ("restic", "backup:: runs those of docs/restore.md on real repositories"),
    ("rsync", "backup:: runs those of docs/restore.md"),
    ("scp", "needs a second machine"),
    ("setfacl", "is not part of a small Debian"),
    ("smartctl", "is not part of a small Debian"),
    ("snap", "is not part of Debian"),
    ("ssh", "needs a second machine"),
    ("ssh-copy-id", "needs a second machine"),
    ("ssh-keygen", "is not part of a small Debian"),
    ("ssh-keyscan", "needs a second machine"),
    ("syncoid", "guest::replication"),
    ("systemctl poweroff", "ends the machine"),
    ("systemctl reboot", "guest::install restarts the machine"),
    ("upsc", "needs a UPS"),
    ("upscmd", "needs a UPS and its password"),
    ("vcgencmd", "needs a Raspberry Pi; pi:: asks the same of the emulated one"),
    ("velero", "needs a cluster with Velero"),
    ("zfs-exporter", "a link to gjallarhorn-exporter, which the tests of that crate start"),
];

/// How a command is tested.
#[must_use]
pub fn tested(command: &[String]) -> Tested {
    let text = command.join(" ");
    match (longest(&text, IN_GUEST.split_whitespace()), longest(&text, OTHERWISE.iter().map(|row| row.0))) {
        (None, None) => Tested::Unknown,
        (here, otherwise) if here > otherwise => Tested::InGuest,
        _ => Tested::Otherwise,
    }
}

/// The length of the longest row that begins the command.
fn longest<'a>(command: &str, rows: impl Iterator<Item = &'a str>) -> Option<usize> {
    rows.filter(|row| command == *row || command.starts_with(&format!("{row} "))).map(str::len).max()
}
