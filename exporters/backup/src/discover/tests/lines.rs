//! Lines of cron as people write them.

use super::*;

const FILES: &[(&str, &str)] = &[
    (
        "usr/local/bin/nightly",
        "#!/bin/sh\n. \"$(dirname \"$0\")/settings\"\n$RESTIC \"$@\"\n",
    ),
    (
        "usr/local/bin/settings",
        "RESTIC='nice restic -q'\n[ -f /etc/restic/env ] && source /etc/restic/env\n",
    ),
    (
        "etc/restic/env",
        "\u{feff}. /etc/restic/place.env\r\nexport RESTIC_PASSWORD_FILE=/etc/restic/password\r\n",
    ),
    (
        "etc/restic/place.env",
        "export RESTIC_REPOSITORY=${BASE:-/srv}/odin\n",
    ),
    ("etc/restic/address", "/srv/thor\n"),
    (
        "opt/jobs/dump.sh",
        "#!/bin/bash\nfor db in shop wiki; do mysqldump -phunter2 $db > /srv/$db.sql; done\n",
    ),
    ("root/bin/files", "tar --create -f /mnt/etc.tar /etc\n"),
    (
        "usr/libexec/dpkg/dpkg-db-backup",
        "#!/bin/sh\ntar -cf list.tar.0 -C /var/lib/dpkg list\n",
    ),
    (
        "opt/jobs/report",
        "#!/bin/sh\ncat <<END\nrsync has run\nEND\ncase $1 in\npg_dump) echo;; esac\n",
    ),
];

fn printed(line: &str) -> String {
    let (folder, crontab) = (
        tempfile::tempdir().unwrap(),
        format!("PATH=/root/bin:/usr/bin\n30 2 * * * {line}\n"),
    );
    let text = discovered(
        folder.path(),
        &[FILES, &[("etc/crontab", &crontab)]].concat(),
        &Config::default(),
    );
    assert!(!text.contains(SECRET), "{text}");
    text
}

#[test]
fn jobs_that_make_backups_are_found() {
    for (command, program) in [
        ("syncoid -r tank/data usb/data", "syncoid"),
        (
            "docker exec -e PGPASSWORD=hunter2 db pg_dumpall -U postgres | gzip > /srv/all.gz",
            "pg_dumpall",
        ),
        (
            "su - postgres -c \"pg_dumpall > /srv/all.sql\"",
            "pg_dumpall",
        ),
        ("/snap/bin/microk8s dbctl backup -o /srv/k8s", "microk8s"),
        ("tar czf /srv/etc-$(date +\\%F).tgz /etc", "tar"),
        (
            "runitor -uuid hunter2 -- restic -r sftp:nas:/srv backup /home",
            "restic",
        ),
        (
            "kubectl -n home exec deploy/db -- sh -c 'mariadb-dump -phunter2 shop' > /srv/shop.sql",
            "mariadb-dump",
        ),
        (
            "podman exec db mysqldump --password hunter2 shop",
            "mysqldump",
        ),
        (
            "cd /srv/app && docker compose exec -T db pg_dump postgres://a:hunter2@db/shop",
            "pg_dump",
        ),
        (
            "docker run --rm -v /srv:/data restic/restic -r /repo backup /data",
            "restic",
        ),
        (
            "zfs send -i tank@a tank@b | ssh nas zfs receive usb/tank",
            "zfs",
        ),
        ("sshpass -p hunter2 ssh nas rsync -a /a /b", "rsync"),
        (
            "rclone sync /srv :s3,secret_access_key=hunter2:bucket",
            "rclone",
        ),
        (
            "ETCDCTL_API=3 etcdctl --user root:hunter2 snapshot save /srv/etcd.db",
            "etcdctl",
        ),
        ("redis-cli -a hunter2 --rdb /srv/dump.rdb", "redis-cli"),
        ("sqlite3 /srv/a.db \".backup '/mnt/a.db'\"", "sqlite3"),
        (
            "BORG_PASSPHRASE=hunter2 borgmatic prune create",
            "borgmatic",
        ),
        (
            "echo hunter2 | restic -r rclone:drive:odin backup --tag check /home",
            "restic",
        ),
        ("cd /opt/jobs; ./dump.sh", "mysqldump"),
        ("files", "tar"),
    ] {
        let text = printed(&format!("root {command}"));
        assert!(
            targets(&text).len() == 1 && text.contains(&format!("# {program}, started by")),
            "{command}: {text}"
        );
    }
}

#[test]
fn other_jobs_are_not() {
    for command in [
        "tar xzf /srv/site.tgz -C /var/www",
        "tar czf /srv/logs.tgz /var/log/nginx",
        "/usr/libexec/dpkg/dpkg-db-backup",
        "/opt/jobs/report",
        "sudo apt-get install -y rsync",
        "rsync -a --dry-run /srv nas:",
        "rsync -a rsync://mirror.example.org/debian /srv/debian",
        "restic -r /srv/a forget --tag backup",
        "gjallarhorn-exporter run --target photos --event verify -- restic check",
        "borgmatic check",
        "duplicity remove-older-than 1Y file:///srv",
        "kopia repository create filesystem",
        "zfs snapshot tank@now; zpool scrub tank",
        "docker exec -u www-data nextcloud php cron.php",
        "docker system prune -f",
        "etcdctl defrag",
        "find /srv/backup -mtime +7 -delete",
    ] {
        assert_eq!(
            targets(&printed(&format!("root {command}"))),
            [],
            "{command}"
        );
    }
}

#[test]
fn a_repository_is_found_through_scripts_and_their_settings() {
    for (command, expected) in [
        (
            "nightly backup /home",
            "repository: /srv/odin\n        password-file: /etc/restic/password\n",
        ),
        (
            "env $(cat /etc/restic/place.env) restic backup /home",
            "No password file was found for /srv/odin.",
        ),
        (
            "runitor -- env RESTIC_REPOSITORY=/srv/a restic backup /home",
            "No password file was found for /srv/a.",
        ),
        (
            "restic --repository-file /etc/restic/address -p /etc/pw backup /home",
            "repository: /srv/thor\n",
        ),
        (
            "restic -r /srv/a --insecure-no-password backup /home",
            "password-file: /dev/null\n",
        ),
        (
            "nightly backup --group-by paths,tags /home",
            "group-by: paths,tags\n",
        ),
        ("nightly backup --skip-if-unchanged /home", "runs: {}\n"),
    ] {
        let text = printed(&format!("root {command}"));
        assert!(
            targets(&text).len() == 1 && text.contains(expected),
            "{command}: {text}"
        );
    }
    assert_eq!(targets(&printed("root nightly forget")), []);
}

/// With the changed line, the same target is found as one that is recorded.
#[test]
fn the_changed_line_is_shown() {
    for (line, expected) in [
        (
            "root restic -r sftp:anna@nas:/srv -p /etc/pw backup /home",
            "restic -r sftp:anna@nas:/srv -p /etc/pw backup /home",
        ),
        (
            "root restic -r b2:bucket:odin backup /home >/dev/null 2>&1 # all",
            "restic -r b2:bucket:odin backup /home >/dev/null 2>&1",
        ),
        (
            "root . /etc/b2.env; restic backup '/srv'",
            r"bash -o pipefail -c '. /etc/b2.env; restic backup '\''/srv'\'''",
        ),
        (
            "root RESTIC_PASSWORD=hunter2 restic backup /home",
            "bash -o pipefail -c '…'",
        ),
        (
            "root mysqldump -u root -phunter2 shop",
            "mysqldump -u root …",
        ),
        (
            "postgres pg_dump shop >> /srv/shop.sql 2>/dev/null",
            "/sbin/runuser -u postgres -- bash -o pipefail -c 'pg_dump shop >> /srv/shop.sql' 2>/dev/null",
        ),
    ] {
        let text = printed(line);
        let [(name, _)] = &targets(&text)[..] else {
            panic!("{text}")
        };
        let changed = format!("root gjallarhorn-exporter run --target {name} -- {expected}");
        assert!(
            text.contains(&format!("#   30 2 * * * {changed}\n")),
            "{text}"
        );
        let again = printed(&changed);
        assert!(
            again.contains("# Recorded by") && targets(&again) == targets(&text),
            "{again}"
        );
    }
    assert!(
        printed("root restic -r gs:a:/ backup /").contains("cannot read a repository at `gs:`")
    );
}
