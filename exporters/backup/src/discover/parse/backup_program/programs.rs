//! The programs that make backups, and with which arguments they do.

use crate::discover::parse::wrapper::has;

/// A program. Lists have spaces between their words.
pub(super) struct Program {
    pub(super) name: &'static str,
    /// It makes a backup if all words of one of these lists are among its arguments, or always if
    /// there is no list.
    verbs: &'static [&'static str],
    /// With one of these arguments it makes none.
    unless: &'static str,
    /// Whether most of its uses have nothing to do with backups.
    pub(super) is_general: bool,
}

const fn tool(name: &'static str, verbs: &'static [&'static str], unless: &'static str) -> Program {
    Program {
        name,
        verbs,
        unless,
        is_general: false,
    }
}

const fn general(
    name: &'static str,
    verbs: &'static [&'static str],
    unless: &'static str,
) -> Program {
    Program {
        name,
        verbs,
        unless,
        is_general: true,
    }
}

/// Arguments with which no program makes a backup.
const NEVER: &str = "--dry-run --dryrun --help --version";
const OF_RESTIC: &str = "-n check forget ls prune restore snapshots stats unlock";

pub(super) const PROGRAMS: &[Program] = &[
    general("7z", &["a", "u"], "-sdel"),
    tool("automysqlbackup", &[], ""),
    tool("autopostgresqlbackup", &[], ""),
    tool("autorestic", &["backup", "cron"], ""),
    general("aws", &["s3 sync", "s3 cp"], ""),
    tool("backup-manager", &[], ""),
    tool("backupninja", &[], ""),
    tool("barman", &["backup"], ""),
    tool("borg", &["create"], "-n"),
    tool(
        "borgmatic",
        &[],
        "-n check compact config extract info list prune repo-info repo-list restore rinfo rlist",
    ),
    tool("btrbk", &["run", "resume", "archive"], "-n"),
    general("btrfs", &["send"], ""),
    tool("bup", &["save"], ""),
    general("consul", &["snapshot save"], ""),
    tool("duplicacy", &["backup", "copy"], ""),
    tool(
        "duplicity",
        &[],
        "cleanup collection-status list-current-files remove-all-but-n-full remove-all-inc-of-but-n-full remove-older-than \
         restore verify",
    ),
    tool("duply", &["backup", "full", "incr"], ""),
    general("etcdctl", &["snapshot save"], ""),
    general("forgejo", &["dump"], ""),
    general("gitea", &["dump"], ""),
    tool("gitlab-backup", &[], "restore"),
    general("influx", &["backup"], ""),
    general("influxd", &["backup"], ""),
    general("k0s", &["backup"], ""),
    general("k3s", &["etcd-snapshot save"], ""),
    tool("kopia", &["snapshot create", "snap create", "sync-to"], ""),
    tool("mariabackup", &["--backup"], ""),
    tool("mariadb-backup", &["--backup"], ""),
    tool("mariadb-dump", &[], ""),
    general("mc", &["mirror", "cp"], ""),
    general("microk8s", &["dbctl backup"], ""),
    general("microk8s.dbctl", &["backup"], ""),
    tool("mongodump", &[], ""),
    tool("mydumper", &[], ""),
    tool("mysqldump", &[], ""),
    tool("mysqlpump", &[], ""),
    tool("pg_basebackup", &[], ""),
    tool("pg_dump", &[], ""),
    tool("pg_dumpall", &[], ""),
    tool("pgbackrest", &["backup"], ""),
    tool("proxmox-backup-client", &["backup"], ""),
    tool("rclone", &["copy", "copyto", "sync"], "-n"),
    tool(
        "rdiff-backup",
        &[],
        "--remove-older-than --verify compare list remove restore verify",
    ),
    general("redis-cli", &["--rdb"], ""),
    tool("restic", &["backup"], OF_RESTIC),
    tool("resticprofile", &["backup", "run-schedule"], OF_RESTIC),
    tool("rsnapshot", &[], "-t configtest diff du"),
    tool("rsync", &[], "-n --daemon --list-only"),
    tool("rustic", &["backup"], OF_RESTIC),
    general("s3cmd", &["sync", "put"], ""),
    tool("slapcat", &[], ""),
    general(
        "sqlite3",
        &[".backup", ".dump", "vacuum into", "VACUUM INTO"],
        "",
    ),
    tool("syncoid", &[], ""),
    general("talosctl", &["etcd snapshot"], ""),
    general("tar", &[], "--remove-files"),
    tool("tarsnap", &["-c"], ""),
    general("vault", &["snapshot save"], ""),
    general("velero", &["backup create"], ""),
    tool("vzdump", &[], ""),
    tool("wal-g", &["backup-push"], ""),
    tool("xtrabackup", &["--backup"], ""),
    general("zfs", &["send"], "-n -nv -nvP"),
    tool("zfs-autobackup", &[], "--test"),
    general("zip", &["-r", "-qr", "-rq"], "-m"),
];

impl Program {
    /// Whether some words have one of its verbs.
    pub(super) fn has_verb(&self, words: &[&str]) -> bool {
        self.verbs
            .iter()
            .any(|verb| verb.split(' ').all(|word| words.contains(&word)))
    }

    /// Whether it makes a backup with these arguments.
    pub(super) fn makes_backup(&self, arguments: &[String]) -> bool {
        // The statement for sqlite3 is one argument.
        let words: Vec<&str> = arguments
            .iter()
            .flat_map(|word| word.split_whitespace())
            .collect();
        let is_verb = |word: &&str| *word == "create" || self.verbs.contains(word);
        // `restic backup --tag check` and `borgmatic prune create` make one;
        // `restic forget --tag backup` does not.
        let before_verb = words.iter().position(is_verb).map_or(words.len(), |verb| {
            if self.verbs.is_empty() { 0 } else { verb }
        });
        let is_against = |(place, word): (usize, &&str)| {
            let counts = word.starts_with('-') || place < before_verb;
            counts && (has(NEVER, word) || has(self.unless, word))
        };
        let is_meant = match self.name {
            "tar" => is_backup_of_tar(&words),
            "rsync" => !words.iter().any(|word| is_public(word)),
            _ => self.verbs.is_empty() || self.has_verb(&words),
        };
        is_meant && !words.iter().enumerate().any(is_against)
    }
}

/// Whether tar creates an archive, and not one of old logs or that which dpkg makes of its own
/// files.
fn is_backup_of_tar(words: &[&str]) -> bool {
    let creates = |(place, word): (usize, &&str)| {
        let letters = word.strip_prefix('-').or((place == 0).then_some(word));
        let is_options = |letters: &str| letters.bytes().all(|byte| byte.is_ascii_alphabetic());
        *word == "--create"
            || letters.is_some_and(|letters| is_options(letters) && letters.contains('c'))
    };
    let is_of_logs = words
        .last()
        .is_some_and(|last| last.starts_with("/var/log"))
        && words
            .iter()
            .filter(|word| word.starts_with('/') && !word.starts_with("/var/log"))
            .count()
            <= 1;
    words.iter().enumerate().any(creates)
        && !is_of_logs
        && !words.iter().any(|word| word.contains("alternatives.tar"))
}

/// Whether an address is that of a public mirror.
fn is_public(word: &str) -> bool {
    let host = word
        .strip_prefix("rsync://")
        .and_then(|rest| rest.split('/').next())
        .or(word.split_once("::").map(|both| both.0));
    host.is_some_and(|host| {
        host.starts_with("ftp.") || host.starts_with("archive.") || host.starts_with("mirror")
    })
}
