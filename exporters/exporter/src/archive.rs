//! A recording as a `.tar.gz`: writes one, and unpacks one for `--root`.

use std::fs;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use gjallarhorn_service::bounded;
use gjallarhorn_service::recording::{Entry, Recording};
use tar::{Archive, Builder, EntryType, Header};
use tempfile::TempDir;

use crate::cli::Options;

/// The roles that are recorded.
pub(crate) const ROLES: [&str; 3] = ["zfs", "pi", "node"];
/// The file that says who made a recording, and what it lacks.
pub(crate) const SOURCE: &str = "SOURCE";
/// The largest archive, packed or not.
const LIMIT_BYTES: usize = 256 * 1024 * 1024;
/// The most files, links and folders.
const LIMIT_ENTRIES: usize = 100_000;

/// The archive of a recording. The entries have no owner and no time.
pub(crate) fn pack(recording: &Recording) -> io::Result<Vec<u8>> {
    let mut archive = Builder::new(GzEncoder::new(Vec::new(), Compression::default()));
    for (path, entry) in recording.entries() {
        let (kind, mode, content) = match &entry {
            Entry::File(content) => (EntryType::Regular, 0o644, content.as_slice()),
            Entry::Link(_) => (EntryType::Symlink, 0o777, &[][..]),
            Entry::Folder => (EntryType::Directory, 0o755, &[][..]),
        };
        let mut header = Header::new_gnu();
        header.set_entry_type(kind);
        header.set_mode(mode);
        header.set_size(content.len() as u64);
        header.set_uid(0);
        header.set_gid(0);
        match &entry {
            Entry::Link(target) => archive.append_link(&mut header, path, target)?,
            _ => archive.append_data(&mut header, path, content)?,
        }
    }
    archive.into_inner()?.finish()
}

/// If `--root` is an archive, unpacks it and changes the options so that neither the configuration
/// nor the state of this machine is used, unless they are named. The folder is deleted when the
/// result is dropped.
pub(crate) fn replay(options: &mut Options) -> anyhow::Result<Option<TempDir>> {
    if !options.root.is_file() {
        return Ok(None);
    }
    let folder = tempfile::tempdir().context("create a temporary directory")?;
    let root = folder.path().join("root");
    unpack(&options.root, &root).with_context(|| {
        format!(
            "--root {} is neither a directory nor an archive of `gjallarhorn-exporter record`",
            options.root.display()
        )
    })?;
    (options.root, options.is_replay) = (root, true);
    options
        .state_dir
        .get_or_insert_with(|| folder.path().join("state"));
    options
        .config
        .get_or_insert_with(|| PathBuf::from("/dev/null"));
    Ok(Some(folder))
}

/// Unpacks an archive that may come from anybody.
fn unpack(file: &Path, root: &Path) -> anyhow::Result<()> {
    let packed = bounded::read(file, LIMIT_BYTES)?;
    let mut archive = Archive::new(GzDecoder::new(packed.as_slice()).take(LIMIT_BYTES as u64));
    fs::create_dir(root)?;
    let (root, mut links) = (root.canonicalize()?, Vec::new());
    for (count, entry) in archive.entries()?.enumerate() {
        ensure!(
            count < LIMIT_ENTRIES,
            "it has more than {LIMIT_ENTRIES} entries"
        );
        let mut entry = entry?;
        let path = entry.path()?.into_owned();
        match entry.header().entry_type() {
            EntryType::Regular | EntryType::Directory => {}
            EntryType::Symlink => links.push(path.clone()),
            _ => bail!("{path:?} is neither a file, a directory nor a symbolic link"),
        }
        ensure!(
            path.is_relative() && entry.unpack_in(&root)?,
            "{path:?} is outside of the archive"
        );
    }
    // The checksum of gzip is behind the last entry.
    io::copy(&mut archive.into_inner(), &mut io::sink())?;
    ensure!(root.join(SOURCE).is_file(), "it has no file {SOURCE}");
    // Otherwise the roles would read files of this machine.
    for link in links {
        let is_outside = |end: PathBuf| !end.starts_with(&root) && end != Path::new("/dev/null");
        ensure!(
            !root.join(&link).canonicalize().is_ok_and(is_outside),
            "the link {link:?} leads out of the archive"
        );
    }
    Ok(())
}
