//! Which jobs count as watched, what their targets are called, and what is left to change.

use super::*;

/// What is printed for root's crontab and these targets.
fn printed(commands: &[&str], targets: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let lines = (1..)
        .zip(commands)
        .map(|(hour, command)| format!("0 {hour} * * * {command}\n"));
    let crontab: String = lines.collect();
    let config = parse("the test", &format!("targets: {{{targets}}}")).unwrap();

    let text = discovered(
        folder.path(),
        &[("var/spool/cron/crontabs/root", &crontab)],
        &config,
    );
    assert!(!text.contains(SECRET), "{text}");
    text
}

fn names(text: &str) -> Vec<String> {
    targets(text).into_iter().map(|(name, _)| name).collect()
}

#[test]
fn a_second_job_is_not_watched_because_the_first_one_has_its_name() {
    for name in ["rsync", "music"] {
        let first = format!("gjallarhorn-exporter run --target {name} -- rsync -a /srv/a/ nas:a/");
        let text = printed(
            &[&first, "rsync -a /srv/music/ nas:music/"],
            &format!("{name}: {{runs: {{}}}}"),
        );
        assert!(
            names(&text).len() == 1 && names(&text)[0].starts_with("music"),
            "{text}"
        );
        assert!(
            text.ends_with(&format!("Watched already: {name}.\n")),
            "{text}"
        );
    }
}

#[test]
fn a_job_is_watched_if_it_reports_or_its_result_is_read() {
    let (runs, copy) = (
        "runs: {}",
        "files: {newest-in: /mnt/photos, recursive: true}",
    );
    let restic = "restic: {repository: /srv/repo, password-file: /etc/pw}";
    for (command, source, is_watched) in [
        (
            "rsync -a /srv/a nas: && curl http://odin:19134/ping/hunter2/x/$?",
            runs,
            true,
        ),
        (
            "rsync -a /srv/a nas: && curl http://odin:19134/ping/hunter2/other",
            runs,
            false,
        ),
        ("runitor -slug x -- rsync -a /srv/a nas:", runs, true),
        ("rsync -a /srv/photos /mnt", copy, true),
        ("rsync -a /srv/photos/ /mnt/photos/", copy, true),
        ("rsync -a /srv/music /mnt", copy, false),
        (
            "rsync -a /srv/a nas: && touch /srv/done",
            "files: {marker: /srv/done}",
            true,
        ),
        (
            "syncoid tank/a usb/a",
            "zfs: {dataset: usb/a, replica-of: tank/a}",
            true,
        ),
        ("restic -r /srv/repo backup /home", restic, true),
        (
            "restic -r /srv/repo backup /home",
            "restic: {repository: /srv/repo}",
            false,
        ),
        (
            "pg_dump shop >/srv/shop-$(date -I).sql",
            "files: {newest-in: /srv}",
            true,
        ),
        (
            "pg_dump shop >/srv/shop-$(date -I).sql",
            "files: {newest-in: /srv, name: 'shop-%Y-%m-%d.sql'}",
            true,
        ),
        (
            "pg_dump shop >/srv/shop-$(date -I).sql",
            "files: {newest-in: /srv, name: 'wiki-*'}",
            false,
        ),
    ] {
        let text = printed(&[command], &format!("x: {{{source}}}"));
        let found = (
            text.contains("Watched already: x."),
            names(&text).is_empty(),
        );
        assert_eq!(found, (is_watched, is_watched), "{command}: {text}");
    }
}

#[test]
fn a_target_whose_job_does_not_report_gets_its_line_and_no_second_target() {
    let jobs = [
        "rsync -a /srv/photos/ nas:a/",
        "rsync -a /srv/photos/ /mnt/usb/",
    ];
    // The second name is one that 0.6.0 has proposed.
    for name in ["photos-2", "rsync"] {
        let text = printed(&jobs, &format!("{name}: {{runs: {{}}, cron: 0 2 * * *}}"));
        let line = format!(
            "0 2 * * * gjallarhorn-exporter run --target {name} -- {}\n",
            jobs[1]
        );
        assert!(
            text.ends_with(&line) && !text.contains("Watched already"),
            "{text}"
        );
        assert_eq!(names(&text), ["photos"], "{text}");
    }

    let text = printed(&[], "mail: {runs: {}}");
    assert!(text.contains("mail has never reported"), "{text}");
}

#[test]
fn a_target_is_named_after_its_data() {
    for (command, name) in [
        ("rsync -a --delete /srv/photos/ nas:backup/", "photos"),
        ("rclone sync /srv/music b2:bucket", "music"),
        (
            "borg create /mnt/borg::today /srv/mail --exclude /srv/mail/spam",
            "mail",
        ),
        ("restic -r /srv/restic backup /home -p /etc/pw", "home"),
        ("tar czf /mnt/all.tgz /etc", "etc"),
        ("sqlite3 /srv/vault.db .dump", "vault"),
        ("pg_dump -U postgres -Fc shop", "shop"),
        ("mysqldump -u root --password hunter2 wiki", "wiki"),
        ("mysqldump -p hunter2 --all-databases", "mysql"),
        ("rsync -a rsync://anna:hunter2@nas /mnt", "rsync"),
    ] {
        assert_eq!(names(&printed(&[command], "")), [name], "{command}");
    }
}

#[test]
fn a_dump_that_stays_in_a_folder_needs_no_changed_line() {
    for (command, expected) in [
        (
            r"pg_dump shop | gzip >/srv/d/shop-$(date +\%F).gz 2>/dev/null",
            Some("shop-*.gz"),
        ),
        (
            "pg_dump -f /srv/d/shop.dump shop >/var/log/dump",
            Some("shop.dump"),
        ),
        (
            "docker exec db mysqldump -phunter2 wiki > /srv/d/$DAY.sql",
            Some("'*.sql'"),
        ),
        (
            "cd /srv/d && tar -czf etc-`date -I`.tgz /etc",
            Some("etc-*.tgz"),
        ),
        (
            "tar cf - /etc | zstd > /srv/d/etc.tar.zst",
            Some("etc.tar.zst"),
        ),
        (
            "su postgres -c 'pg_dumpall | xz' >/srv/d/all.xz",
            Some("all.xz"),
        ),
        ("pg_dump shop 2>/srv/d/errors", None),
        ("pg_dump shop | ssh nas 'cat >shop.sql' >/srv/d/said", None),
        ("pg_dump shop || gzip </dev/null >/srv/d/shop.gz", None),
        ("docker exec db pg_dump -f /srv/d/shop.sql shop", None),
        (
            "pg_dump shop >/srv/d/shop.sql && gzip /srv/d/shop.sql",
            None,
        ),
        ("pg_dump shop >/srv/d/shop.sql; rm /srv/d/*.sql", None),
        ("pg_dump shop >/srv/d/shop.sql; rsync -a /srv/d nas:", None),
        ("pg_dump shop >/tmp/shop.sql", None),
        ("pg_dump shop >/srv/$DAY/shop.sql", None),
    ] {
        let text = printed(&[command], "");
        let wanted = expected.map_or("runs: {}\n".to_owned(), |name| {
            format!("newest-in: /srv/d\n        name: {name}\n")
        });
        assert!(
            names(&text).len() == 1 && text.contains(&wanted),
            "{command}: {text}"
        );
        assert_eq!(text.contains("run --target"), expected.is_none(), "{text}");
    }
}
