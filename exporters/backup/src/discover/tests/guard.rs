//! The guard that is printed for a job that deletes in its copy.

use super::*;

const SOURCES: &[(&str, &str)] = &[
    ("srv/photos/cat.jpg", ""),
    ("srv/photos/tmp/a", ""),
    ("srv/music/a", ""),
    ("srv/My Films/a", ""),
    ("srv/100%/a", ""),
    ("srv/vault.db", ""),
    (
        "usr/local/bin/mirror",
        "#!/bin/sh\nFROM=/srv/photos\nrsync -a --delete \"$FROM/\" nas:photos/\n",
    ),
];
const GUARD: &str = r#"sh -c 'ls /srv/photos/.mounted >/dev/null && exec "$@"' sh"#;

fn printed(job: &[(&str, &str)]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let text = discovered(folder.path(), &[SOURCES, job].concat(), &Config::default());
    assert!(!text.contains(SECRET), "{text}");
    text
}

fn of_cron(line: &str) -> String {
    printed(&[("etc/crontab", &format!("30 2 * * * {line}\n"))])
}

#[test]
fn each_source_of_a_job_that_deletes_is_marked_first() {
    let photos = "/srv/photos/.mounted";
    let unknown = "SOURCE/.mounted";
    for (command, markers) in [
        ("rsync -a --delete /srv/photos/ nas:photos/", photos),
        ("rsync -a /srv/photos nas: --delete-after", photos),
        ("rsync -ave 'ssh -p 22' --del /srv/photos/* nas:", photos),
        (
            "rsync --delete -r /srv/photos /srv/music --exclude /srv/photos/tmp",
            photos,
        ),
        ("rsync -a --delete /srv/vault.db /srv/photos nas:", photos),
        ("cd /srv/photos; nice rsync -a --delete . nas:a", photos),
        ("mirror", photos),
        ("rclone -v sync /srv/photos b2:a --transfers 4", photos),
        (
            "rsync -a --delete /srv/photos /srv/music nas:",
            "/srv/music/.mounted /srv/photos/.mounted",
        ),
        (
            r"rsync -a --delete /srv/My\ Films/ nas:films/",
            "\"/srv/My Films/.mounted\"",
        ),
        ("rsync -a --delete / nas:", "/.mounted"),
        (r"rsync -a --delete /srv/100\%/ nas:a/", unknown),
        ("rsync -a --delete nas:/srv/photos/ /srv/music/", unknown),
        ("rsync -a --delete $FROM nas:", unknown),
        ("docker exec a rsync -a --delete /srv/photos/ /b", unknown),
        ("rclone sync --b2-key hunter2 /srv/photos b2:a", unknown),
    ] {
        let text = of_cron(&format!("root {command}"));
        let marking = text.find(&format!("  sudo touch {markers}\n"));
        let guard = text.find(&format!(" -- sh -c 'ls {markers} >/dev/null && "));
        assert!(marking.is_some() && marking < guard, "{command}: {text}");
        assert_eq!(text.contains("for SOURCE"), markers == unknown, "{text}");
    }
}

#[test]
fn a_disk_or_dataset_below_the_source_is_marked_too() {
    let mounts = "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n\
                  2 1 0:40 / /srv/photos rw - zfs tank/photos rw\n\
                  3 1 8:17 / /srv/My\\040Films rw - ext4 /dev/sdb1 rw\n\
                  4 2 0:41 / /srv/photos/tmp rw - tmpfs tmpfs rw\n\
                  5 1 8:33 / /srv2 rw - ext4 /dev/sdc1 rw\n";
    let all = "/srv/.mounted \"/srv/My Films/.mounted\" /srv/photos/.mounted";
    for (command, markers) in [
        ("rsync -a --delete /srv/ nas:srv/", all),
        ("rclone sync /srv b2:a", all),
        ("rsync -ax --delete /srv/ nas:srv/", "/srv/.mounted"),
        (
            "rsync -a --delete --xattrs /srv/photos/ nas:a/",
            "/srv/photos/.mounted",
        ),
    ] {
        let line = format!("30 2 * * * root {command}\n");
        let text = printed(&[("etc/crontab", &line), ("proc/1/mountinfo", mounts)]);
        assert!(
            text.contains(&format!("  sudo touch {markers}\n")),
            "{command}: {text}"
        );
        assert!(
            text.contains(&format!("'ls {markers} >/dev/null")),
            "{command}: {text}"
        );
    }
}

#[test]
fn a_job_that_deletes_nothing_gets_no_guard() {
    for command in [
        "rsync -a --delay-updates /srv/photos/ nas:photos/",
        "rclone copy /srv/photos b2:a",
    ] {
        let text = of_cron(&format!("root {command}"));
        assert!(
            text.contains(" run ") && !text.contains(".mounted"),
            "{text}"
        );
    }
}

#[test]
fn the_guarded_line_keeps_the_command_and_is_found_again() {
    let rsync = "rsync -aH --delete /srv/photos/ nas:photos/";
    for (user, command, changed) in [
        ("root", rsync.to_owned(), format!("{GUARD} {rsync}")),
        (
            "anna",
            rsync.to_owned(),
            format!("/sbin/runuser -u anna -- {GUARD} {rsync}"),
        ),
        (
            "root",
            format!("sync; {rsync}"),
            format!("{GUARD} bash -o pipefail -c 'sync; {rsync}'"),
        ),
    ] {
        let text = of_cron(&format!("{user} {command}"));
        let changed = format!("root gjallarhorn-exporter run --target photos -- {changed}");
        assert!(text.contains(&format!("* {changed}\n")), "{text}");

        let again = of_cron(&changed);
        assert!(again.contains("# Recorded by"), "{again}");
        assert_eq!(targets(&again), targets(&text));
    }
}

#[test]
fn a_timer_and_a_daily_script_get_the_guard_too() {
    let timer = printed(&[
        ("etc/systemd/system/a.timer", "[Timer]\nOnCalendar=daily\n"),
        (
            "etc/systemd/system/timers.target.wants/a.timer",
            "-> /etc/systemd/system/a.timer",
        ),
        (
            "etc/systemd/system/a.service",
            "[Service]\nUser=anna\nExecStart=/usr/local/bin/mirror\n",
        ),
    ]);
    let words = format!("-u anna -- {}\n", GUARD.replace('$', "$$"));
    assert!(timer.contains(&words), "{timer}");

    let script = printed(&[("etc/cron.daily/a", SOURCES[6].1)]);
    assert!(script.contains(&format!("photos -- {GUARD}\n")), "{script}");
    for text in [timer, script] {
        assert!(text.contains("sudo touch /srv/photos/.mounted"), "{text}");
    }
}
