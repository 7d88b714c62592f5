//! What the name of a file says about it: whether it is a backup at all, and whether its size shows
//! that it holds nothing.

/// Endings of files that are still being written: those of scripts, rclone, curl, browsers, WinSCP,
/// vzdump and editors.
const UNFINISHED: &str =
    "crdownload filepart in-progress incomplete inprogress new part partial swp temp tmp";
/// Endings of what is written beside a backup: logs, locks, markers, checksums, signatures, and the
/// list of `tar -g`.
const COMPANIONS: &str = "\
    err log out lck lock pid done failed ok protected stamp status success timestamp \
    b2 b2sum b3 blake2 blake3 checksum checksums cksum crc crc32 hash md5 md5sum par2 sfv sha sha1 sha1sum sha224 sha256 sha256sum \
    sha384 sha512 sha512sum sum sums xxh xxh128 minisig sig sign signature manifest notes snar";
/// Whole names of the same kinds, and what file managers leave.
const WHOLE_NAMES: &str = "b2sums desktop md5sums readme sha1sums sha256sums sha512sums thumbs";
/// Endings of programs that compress or encrypt one file.
const PACKED: &str = "aes age asc br bz2 enc gpg gz lz lz4 lzma lzo pgp xz z zst zstd";
/// Endings of files that are a whole backup.
const DUMPS: &str = "\
    7z archive backup bak db dmp dump img ldif pgdump qcow2 rar rdb snap sql sqlite sqlite3 tar tbz tbz2 tgz txz tzst vma zfs zip";
/// Words in the names of backups that hold only what has changed.
const INCREMENTAL: &str = "binlog delta diff differential inc incr increment incremental wal";

/// The size of nothing in each format, as the programs write it with their default settings. That
/// of `tar` is an archive without a member.
const NOTHING: &[(&str, &[u64])] = &[
    (".bz2", &[14]),
    (".gz", &[20]),
    (".lz4", &[11, 15]),
    (".tar.bz2", &[46]),
    (".tar.gz", &[45]),
    (".tar.xz", &[108]),
    (".tar.zst", &[22]),
    (".tbz2", &[14, 46]),
    (".tgz", &[20, 45]),
    (".txz", &[32, 108]),
    (".xz", &[32]),
    (".zip", &[22]),
    (".zst", &[9, 13]),
];

/// Whether a list of words that are separated by spaces has this one, in any case.
pub(crate) fn has(list: &str, word: &str) -> bool {
    list.split(' ')
        .any(|known| known.eq_ignore_ascii_case(word))
}

/// Whether this is the ending of a compressed or encrypted file.
pub(crate) fn is_packed(ending: &str) -> bool {
    has(PACKED, ending)
}

/// The ending that says what a file is: `log` of `backup.log.2.gz`. It is the whole name if there
/// is no other.
pub(crate) fn ending(name: &str) -> &str {
    let is_added =
        |ending: &&str| is_packed(ending) || ending.bytes().all(|byte| byte.is_ascii_digit());
    name.rsplit('.')
        .find(|ending| !is_added(ending))
        .unwrap_or_default()
}

/// Whether a file is not whole yet, or was left when its program was killed.
#[must_use]
pub(crate) fn is_unfinished(name: &str) -> bool {
    let last = name.rsplit_once('.').map_or("", |(_, last)| last);
    let is_random = last.len() == 6 && last.bytes().all(|byte| byte.is_ascii_alphanumeric());
    // rsync and mktemp add six letters; rsync also hides the file.
    let is_of_rsync =
        is_random && !has(DUMPS, last) && name.starts_with('.') && name.matches('.').count() > 1;
    let is_of_mktemp = is_random
        && name
            .rsplit('.')
            .nth(1)
            .is_some_and(|before| has(UNFINISHED, before));
    let is_marked =
        name.contains('.') && (has(UNFINISHED, ending(name)) || ending(name) == "minio");
    // vzdump gives its archive the ending of its compressor only when it is whole.
    let is_of_vzdump = name.ends_with(".vma.dat") || name.ends_with(".tar.dat");
    is_of_rsync
        || is_of_mktemp
        || is_marked
        || is_of_vzdump
        || name.ends_with('~')
        || name.starts_with(".nfs")
}

/// Whether a file is written beside backups: a log, a lock, a marker, a checksum or a signature.
#[must_use]
pub(crate) fn is_companion(name: &str) -> bool {
    let first = name.split('.').next().unwrap_or_default();
    // logrotate adds `-20261218`. The log of a database is data.
    let ending = ending(name).split('-').next().unwrap_or_default();
    let is_archive = has(DUMPS, name.rsplit('.').next().unwrap_or_default());
    (has(COMPANIONS, ending) && !is_archive)
        || (has(WHOLE_NAMES, first) && (!is_dump(name) || first == "Thumbs"))
}

/// Whether a file among backups is none: it is unfinished, a companion, or hidden.
#[must_use]
pub fn is_no_backup(name: &str) -> bool {
    let is_hidden = name.starts_with("._") || (name.starts_with('.') && !is_dump(name));
    is_hidden || is_unfinished(name) || is_companion(name)
}

/// The name of the file that this one is the signature of, if that file exists. Otherwise it is an
/// encrypted backup.
#[must_use]
pub(crate) fn signed(name: &str) -> Option<&str> {
    name.strip_suffix(".asc")
}

/// Whether a file is a dump or an archive.
#[must_use]
pub(crate) fn is_dump(name: &str) -> bool {
    name.contains('.') && has(DUMPS, ending(name))
}

/// Whether a name says that the backup holds only what has changed.
#[must_use]
pub(crate) fn is_incremental(name: &str) -> bool {
    name.split(|letter: char| !letter.is_ascii_alphabetic())
        .any(|word| has(INCREMENTAL, word))
}

/// Whether a compressed file has exactly the size of one without content.
#[must_use]
pub(crate) fn holds_nothing(name: &str, size: u64) -> bool {
    // `gzip FILE` stores the name and a zero byte too.
    let with_name = name
        .strip_suffix(".gz")
        .and_then(|inner| u64::try_from(inner.len() + 21).ok());
    with_name == Some(size)
        || NOTHING
            .iter()
            .any(|(ending, sizes)| name.ends_with(ending) && sizes.contains(&size))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_tools_write_beside_a_backup_is_none() {
        let none = "backup.log backup.log.1 backup.log.2.gz backup.log-20261218.gz nohup.out .db.sql.Xa3f9Q db.sql.tmp \
                    db.sql.tmp.gz db.sql.tmp.k3Fa9x db.sql.gz.part db.sql.9f3ac1d2.partial db.sql.part.minio db.sql~ \
                    .nfs000000000001 .syncthing.db.sql.tmp backup.lock LOCK db.sql.gz.sha256 db.sql.MD5 SHA256SUMS \
                    SHA256SUMS.asc md5sums.txt db.tar.sig db.tar.vol0+1.par2 home.snar .done .DS_Store ._db.sql \
                    Thumbs.db README.md vzdump-qemu-100.vma.zst.notes vzdump-qemu-100.vma.dat \
                    vzdump-lxc-101.tar.dat";
        for name in none.split_whitespace() {
            assert!(is_no_backup(name), "{name}");
        }
        let backups = "db.sql db.sql.1.gz 1797595200 blog-2026.12.18.tar logs.tar.gz var.log.tgz log-2026.sql \
                       db.sql.gz.gpg db.sql.asc .home.tar .home.backup desktop.tar new export.json a.part1.rar";
        for name in backups.split_whitespace() {
            assert!(!is_no_backup(name), "{name}");
        }
    }

    #[test]
    fn the_size_of_nothing_is_that_of_the_real_programs() {
        let folder = tempfile::tempdir().unwrap();
        let script = ": | gzip > a.sql.gz; : > shop.sql; gzip shop.sql; tar czf b.tgz /missing; tar czf c.tar.gz -T /dev/null; \
                      echo | gzip > one.sql.gz; echo > one; tar czf one.tgz one; rm one";
        std::process::Command::new("sh")
            .args(["-c", script])
            .current_dir(&folder)
            .output()
            .unwrap();
        let files: Vec<_> = folder
            .path()
            .read_dir()
            .unwrap()
            .map(Result::unwrap)
            .collect();
        assert_eq!(files.len(), 6);
        for file in files {
            let name = file.file_name().into_string().unwrap();
            assert_eq!(
                holds_nothing(&name, file.metadata().unwrap().len()),
                !name.starts_with("one"),
                "{name}"
            );
        }
        assert!(!holds_nothing("a.sql", 20));
    }
}
