//! The files of the real programs are whole, and are broken wherever they are cut.

use std::process::Command;

use gjallarhorn_rig::dice::Dice;
use gjallarhorn_rig::place::checkout;
use proptest::prelude::*;

use super::super::examine::{self, Finding};
use super::*;
use crate::dumps::parse::content::Content;

const CUTS: usize = 200;
/// No cut is in the first bytes, which name the format. Warnings may stand before them.
const HEADER: usize = 1000;

fn finding(file: &Path) -> Finding {
    let name = file.file_name().unwrap().to_str().unwrap();
    if !examine::is_examined(name) {
        return Finding::Unknown;
    }
    let (file, format) = examine::open(file).unwrap().unwrap();
    match format {
        Some(format) => examine::unpacked(&file, name, format, Duration::MAX).unwrap(),
        None => examine::by_its_ends(&file, name, file.metadata().unwrap().len()).unwrap(),
    }
}

fn finding_of(name: &str, bytes: &[u8]) -> Finding {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join(name), bytes).unwrap();
    finding(&folder.path().join(name))
}

/// Not compressed, because only the content is tested, and each cut is packed anew.
fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::none());
    std::io::Write::write_all(&mut packed, bytes).unwrap();
    packed.finish().unwrap()
}

fn zstd(file: &Path) -> Vec<u8> {
    let output = Command::new("zstd").arg("-c").arg(file).output();
    output.unwrap().stdout
}

/// Where the closing mark begins, or a little before that.
fn before_mark(name: &str, bytes: &[u8]) -> usize {
    let filled = bytes.iter().rposition(|byte| *byte != 0).unwrap();
    let is_sql = name.rsplit('.').next() == Some("sql");
    filled - if is_sql { 200 } else { 1 }
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = folder.read_dir().unwrap();
    let mut files = Vec::from_iter(entries.map(|entry| entry.unwrap().path()));
    files.sort();
    assert!(!files.is_empty(), "{}", folder.display());
    files
}

/// `programs` is a package of conda-forge, or empty for those of Debian.
fn judge(kind: &str, programs: &str) {
    let (folder, peers) = (
        tempfile::tempdir().unwrap(),
        checkout().join("tests/rig/peers"),
    );
    let mut script = Command::new(peers.join("dumps.sh"));
    let output = script.arg(kind).arg(folder.path()).arg(programs).output();
    let output = output.unwrap();
    assert!(output.status.success(), "{output:?}");

    for file in files(&folder.path().join("unmarked")) {
        let name = file.file_name().unwrap().to_str().unwrap();
        let packed = finding_of(&format!("{name}.zst"), &zstd(&file));
        assert_ne!(finding(&file), Finding::Broken, "{name}");
        assert_ne!(packed, Finding::Broken, "{name}");
    }

    let mut dice = Dice::new(1);
    for file in files(&folder.path().join("marked")) {
        let name = file.file_name().unwrap().to_str().unwrap();
        let bytes = gjallarhorn_service::bounded::read(&file, 1 << 30).unwrap();
        let packed = format!("{name}.gz");
        let is_plain = matches!(finding(&file), Finding::Marked | Finding::Packed);
        if is_plain {
            assert_eq!(finding_of(&packed, &gzip(&bytes)), Finding::Whole, "{name}");
            let in_zstd = finding_of(&format!("{name}.zst"), &zstd(&file));
            assert_eq!(in_zstd, Finding::Whole, "{name}");
        } else {
            assert_eq!(finding(&file), Finding::Whole, "{name}");
        }

        let mark = before_mark(name, &bytes);
        let header = HEADER.min(mark / 2);
        for _ in 0..CUTS {
            let length = header + usize::try_from(dice.below((mark - header) as u64)).unwrap();
            let cut = &bytes[..length];
            assert_eq!(finding_of(name, cut), Finding::Broken, "{name}: {length}");
            if is_plain {
                let in_gzip = finding_of(&packed, &gzip(cut));
                assert_eq!(in_gzip, Finding::Broken, "{packed}: {length}");
            }
        }
    }
}

#[test]
#[ignore = "needs PostgreSQL"]
fn of_postgresql() {
    judge("postgres", "");
}

#[test]
#[ignore = "needs MariaDB"]
fn of_mariadb() {
    judge("mysql", "");
}

#[test]
#[ignore = "needs SQLite"]
fn of_sqlite() {
    judge("sqlite", "");
}

#[test]
#[ignore = "needs tar, bsdtar, BusyBox, zip, xz, bzip2 and GnuPG"]
fn of_archivers() {
    judge("archives", "");
}

#[test]
#[ignore = "needs micromamba"]
fn of_the_oldest_and_newest_versions_of_conda_forge() {
    for (kind, programs) in [
        ("postgres", "postgresql=11"),
        ("postgres", "postgresql=18"),
        ("mysql", "mysql=5.7"),
        ("mysql", "mysql=9"),
        ("sqlite", "sqlite=3.50"),
        ("archives", "tar=1.35"),
    ] {
        judge(kind, programs);
    }
}

proptest! {
    #[test]
    fn a_content_is_judged_alike_in_whichever_pieces_it_comes(
        start in prop::sample::select(vec!["", "PK\x03\x04", "BZh9", "-- MySQL dump 10\n"]),
        rest in prop::collection::vec(prop::sample::select(&b"\0\0\0 ;\nYZ-"[..]), 0..3000),
        end in prop::sample::select(vec!["", "\n-- Dump completed\n"]),
        piece in 1_usize..700,
    ) {
        let bytes = [start.as_bytes(), &rest, end.as_bytes()].concat();
        let (mut at_once, mut in_pieces) = (Content::default(), Content::default());
        at_once.add(&bytes);
        bytes.chunks(piece).for_each(|piece| in_pieces.add(piece));
        prop_assert_eq!(at_once.ends(), in_pieces.ends());
    }
}
