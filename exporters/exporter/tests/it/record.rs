//! `record`, and `--root` with its archive: the same metrics, and no secrets.

use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use tar::EntryType;

use crate::program::run;

#[path = "../../../pi/src/role/tests/fixture.rs"]
#[expect(
    clippy::unwrap_used,
    dead_code,
    reason = "it belongs to the tests of the role"
)]
mod boards;

/// Parts of the names of metrics whose value depends on the time or speed of the test.
const TIME_DEPENDENT: [&str; 6] = [
    "_last_success_",
    "_duration_",
    "_first_seen_",
    "rpi_sampler_",
    "_sampled_",
    "rpi_throttle_active_seconds",
];
/// Parts of the lines about datasets, of which `record` keeps nothing.
const OF_DATASETS: [&str; 2] = ["dataset", "zfs_pool_readonly"];

fn checkout(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(path)
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder)
        .expect("a folder")
        .map(|entry| entry.expect("an entry").path())
}

fn metrics(root: &Path, role: &str) -> Vec<String> {
    let ran = run(&[
        "once",
        "--role",
        role,
        "--root",
        &root.display().to_string(),
    ]);
    assert_eq!(ran.code, 0, "{}", ran.err);
    let left_out = [&TIME_DEPENDENT[..], &OF_DATASETS].concat();
    let is_steady =
        |line: &&str| !line.starts_with('#') && !left_out.iter().any(|part| line.contains(part));
    ran.out
        .lines()
        .filter(is_steady)
        .map(str::to_owned)
        .collect()
}

/// Records a machine, checks that the archive gives the same metrics of a role, and returns its
/// unpacked bytes.
fn replayed(root: &Path, role: &str) -> String {
    let folder = tempfile::tempdir().expect("a folder");
    let archive = folder.path().join("report.tar.gz");
    let ran = run(&[Path::new("record"), &archive, Path::new("--root"), root]);
    assert_eq!(ran.code, 0, "{}: {}", root.display(), ran.err);
    let (before, after) = (metrics(root, role), metrics(&archive, role));
    let only = |one: &[String], other: &[String]| {
        Vec::from_iter(one.iter().filter(|line| !other.contains(line)).cloned())
    };
    assert_eq!(
        only(&before, &after),
        only(&after, &before),
        "{}: {}",
        root.display(),
        ran.out
    );
    assert!(
        before.iter().any(|line| !line.starts_with("gjallarhorn_")),
        "{before:#?}"
    );
    let mut bytes = Vec::new();
    GzDecoder::new(fs::File::open(archive).expect("an archive"))
        .read_to_end(&mut bytes)
        .expect("gzip");
    String::from_utf8_lossy(&bytes).into_owned()
}

#[test]
fn every_recorded_pool_is_replayed() {
    let machines: Vec<_> = entries(&checkout("common/zfs/fixtures/2.3.9"))
        .filter(|path| path.is_dir())
        .collect();
    assert!(machines.len() > 10);
    for machine in machines {
        assert!(
            !replayed(&machine, "zfs").contains("usedbydataset"),
            "a property that the role does not read"
        );
    }
}

#[test]
fn every_recorded_board_is_replayed() {
    let manifests = entries(&checkout("exporters/pi/fixtures"))
        .filter(|path| path.extension() == Some("tree".as_ref()));
    let manifests: Vec<_> = manifests
        .filter(|path| !path.ends_with("x86.tree"))
        .collect();
    assert!(manifests.len() > 8);
    for manifest in manifests {
        let board = boards::TestMachine::fixture(&manifest.display().to_string());
        board.write("proc/device-tree/serial-number", "SECRET");
        board.write("proc/device-tree/chosen/bootargs", "SECRET");
        assert!(!replayed(board.root(), "pi").contains("SECRET"));
    }
}

#[test]
fn a_closed_device_is_replayed_and_setup_opens_the_one_that_exists() {
    for (fixture, device) in [("pi4", "vcio"), ("pi5", "vcio_gencmd")] {
        let board = boards::TestMachine::fixture(
            &checkout("exporters/pi/fixtures")
                .join(fixture)
                .display()
                .to_string(),
        );
        ["vcio", device]
            .iter()
            .for_each(|device| board.write(&format!("dev/{device}/open"), "errno 13"));
        replayed(board.root(), "pi");
        let root = board.root().display().to_string();
        for verb in [
            &["explain", "pi"][..],
            &["setup", "--dry-run", "--role", "pi"],
        ] {
            let ran = run(&[verb, &["--root", &root]].concat());
            let (rule, applied) = (
                format!("KERNEL==\"{device}\", GROUP=\"video\""),
                format!("--name-match={device}\n"),
            );
            assert!(
                ran.out.contains(&rule) && ran.out.contains(&applied),
                "{}{}",
                ran.out,
                ran.err
            );
        }
    }
}

#[test]
fn every_recorded_host_is_replayed() {
    let hosts: Vec<_> = entries(&checkout("exporters/node/fixtures"))
        .filter(|path| path.is_dir())
        .collect();
    assert!(hosts.len() > 4);
    hosts.iter().for_each(|host| drop(replayed(host, "node")));
}

/// A host with every kind of file that the role reads. A content that starts with `-> ` is a link.
const HOST: &[(&str, &str)] = &[
    (
        "proc/swaps",
        "Filename Type Size Used Priority\n/dev/sda2 partition 1024 0 -2\n",
    ),
    (
        "proc/cmdline",
        "root=/dev/sda1 rd.iscsi.password=SECRET systemd.zram=1 ds=nocloud;s=http://SECRET\n",
    ),
    ("proc/meminfo", "MemTotal: 8000000 kB\nSECRET: 1\n"),
    ("proc/sys/kernel/hostname", "kitchen\n"),
    ("etc/hostname", "# SECRET\nkitchen\n"),
    ("etc/machine-id", "5ec2e75ec2e75ec2e75ec2e75ec2e700\n"),
    (
        "etc/fstab",
        "//nas/a /a cifs password=SECRET 0 0\n\nUUID=1-2 none swap sw,x-SECRET 0 0 # SECRET\n",
    ),
    ("dev/disk/by-uuid/1-2", "-> ../../sda2"),
    ("dev/sda2", ""),
    (
        "etc/dphys-swapfile",
        "TOKEN=SECRET\nCONF_SWAPFILE=/var/more # SECRET\n",
    ),
    ("etc/rc2.d/S01dphys-swapfile", "-> ../init.d/dphys-swapfile"),
    (
        "etc/rpi/swap.conf.d/own.conf",
        "# SECRET\n[Main]\nMechanism=swapfile\nKey=SECRET\n[File]\nPath=/data/swap\n",
    ),
    (
        "etc/systemd/zram-generator.conf",
        "[zram1]\nzram-size=ram \\\n / 2\noptions=SECRET\n[zram2]\nhost-memory-limit=512\n",
    ),
    (
        "usr/lib/systemd/system-generators/rpi-swap-generator",
        "SECRET",
    ),
    ("usr/lib/systemd/system-generators/zram-generator", "SECRET"),
    (
        "usr/lib/systemd/system-generators/systemd-gpt-auto-generator",
        "SECRET",
    ),
    (
        "run/systemd/generator.late/dev-sdb3.swap",
        "# Automatically generated by systemd-gpt-auto-generator\n# SECRET\n",
    ),
    (
        "etc/systemd/system/more.service",
        "[Service]\nEnvironment=TOKEN=SECRET\nExecStart=sh -c 'echo SECRET; swapon /a'\n",
    ),
    (
        "etc/systemd/system/multi-user.target.wants/more.service",
        "-> /etc/systemd/system/more.service",
    ),
    ("etc/systemd/system/tunnel.service", "-> /opt/tunnel/unit"),
    (
        "opt/tunnel/unit",
        "[Service]\nExecStart=/usr/bin/tunnel --token SECRET\n",
    ),
    (
        "etc/systemd/system/multi-user.target.wants/tunnel.service",
        "-> ../tunnel.service",
    ),
    ("usr/lib/systemd/system/zramswap.service", "SECRET"),
    ("etc/systemd/system/zramswap.service", "-> /dev/null"),
    (
        "etc/systemd/system/multi-user.target.wants/zramswap.service",
        "-> /usr/lib/systemd/system/zramswap.service",
    ),
    ("var/snap/microk8s/current", "-> /var/snap/microk8s/8000"),
    ("var/snap/microk8s/8000/args/kubelet", "--token=SECRET\n"),
    ("var/snap/microk8s/8000/certs/kubelet.key", "SECRET"),
];

#[test]
fn a_recording_has_no_secret() {
    let host = tempfile::tempdir().expect("a folder");
    let mut params = rcgen::CertificateParams::default();
    params
        .distinguished_name
        .push(rcgen::DnType::CommonName, "system:node:pi-2");
    let key = rcgen::KeyPair::generate().expect("a key");
    let pem = params.self_signed(&key).expect("a certificate").pem() + &key.serialize_pem();
    for (path, content) in HOST
        .iter()
        .chain([&("var/snap/microk8s/8000/certs/kubelet.crt", pem.as_str())])
    {
        let path = host.path().join(path);
        fs::create_dir_all(path.parent().expect("a folder")).expect("made");
        match content.strip_prefix("-> ") {
            Some(target) => std::os::unix::fs::symlink(target, path).expect("a link"),
            None => fs::write(path, content).expect("written"),
        }
    }
    let page = metrics(host.path(), "node");
    assert_eq!(
        page.iter()
            .filter(|line| line.starts_with("node_conformity_swap_at_boot"))
            .count(),
        7,
        "{page:#?}"
    );
    assert!(
        page.contains(&"node_conformity_ok{check=\"hostname_node\"} 0".to_owned()),
        "{page:#?}"
    );
    let bytes = replayed(host.path(), "node");
    ["SECRET", "5ec2e7", "BEGIN"]
        .iter()
        .for_each(|secret| assert!(!bytes.contains(secret), "{secret}"));
}

/// Writes an archive with a file `SOURCE` and one more entry.
fn archive(file: &Path, kind: EntryType, target: &Path) {
    let mut tar = tar::Builder::new(GzEncoder::new(
        fs::File::create(file).expect("made"),
        Default::default(),
    ));
    let mut header = tar::Header::new_gnu();
    header.set_size(0);
    header.set_mode(0o644);
    tar.append_data(&mut header, "SOURCE", &[][..])
        .expect("written");
    header.set_entry_type(kind);
    tar.append_link(&mut header, "proc", target)
        .expect("written");
    tar.into_inner()
        .and_then(GzEncoder::finish)
        .expect("written");
}

#[test]
fn what_is_no_recording_is_refused_and_no_file_is_replaced() {
    let folder = tempfile::tempdir().expect("a folder");
    let (file, host) = (
        folder.path().join("file"),
        checkout("exporters/node/fixtures/ubuntu"),
    );
    let refused = |arguments: &[&Path], why: &str| {
        let ran = run(arguments);
        assert!(
            ran.code == 1 && ran.err.contains(why) && ran.out.is_empty(),
            "{why}: {}",
            ran.err
        );
    };
    let [once, record, root, node] = ["once", "record", "--root", "--role=node"].map(Path::new);
    archive(&file, EntryType::Symlink, folder.path());
    refused(
        &[once, node, root, &file],
        "the link \"proc\" leads out of the archive",
    );
    archive(&file, EntryType::Link, Path::new("SOURCE"));
    refused(&[once, node, root, &file], "\"proc\" is neither a file");
    refused(&[record, &file, root, &host], "File exists");
    fs::remove_file(&file).expect("removed");
    refused(
        &[record, &file, root, folder.path()],
        "there is nothing to record",
    );
    refused(
        &[record, &file, Path::new("--role=backup")],
        "the role backup cannot be recorded",
    );
    assert_eq!(run(&[record, &file, root, &host]).code, 0);
    let whole = fs::read(&file).expect("an archive");
    for damaged in [
        &whole[..whole.len() / 2],
        &whole[..whole.len() - 4],
        b"text",
        b"",
    ] {
        fs::write(&file, damaged).expect("written");
        refused(
            &[once, node, root, &file],
            "is neither a directory nor an archive",
        );
    }
}
