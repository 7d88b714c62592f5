//! A machine with backups of many kinds, and what is printed for it.

use std::fs;
use std::path::Path;

use gjallarhorn_host::testing::put;
use gjallarhorn_service::config::parse;
use serde::Deserialize;

use super::cluster::{Access, of_cluster};
use super::*;
use crate::source::kubernetes::testing::ApiServer;

mod lines;

const SECRET: &str = "hunter2";

/// The configuration file, as far as the role reads it.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct File {
    backup: Config,
}

/// What is printed for a machine with these files.
fn discovered(root: &Path, files: &[(&str, &str)], config: &Config) -> String {
    for folder in ["etc", "usr/lib/systemd", "run/systemd"] {
        fs::create_dir_all(root.join(folder)).unwrap();
    }
    files.iter().for_each(|(path, content)| put(root, path, content).unwrap());
    text(config, root, &root.join("state"))
}

/// The targets in a text, each with its kind and place.
fn targets(text: &str) -> Vec<(String, String)> {
    let file: File = parse("printed", text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let place = |target: &crate::config::Target| format!("{} {}", target.source.kind(), target.source.location());
    file.backup.targets.iter().map(|(name, target)| (name.clone(), place(target))).collect()
}

const MACHINE: &[(&str, &str)] = &[
    // A timer of systemd, whose time was changed, and a script.
    ("usr/lib/systemd/system/home.timer", "[Timer]\nOnCalendar=daily\n"),
    ("etc/systemd/system/home.timer.d/override.conf", "[Timer]\nOnCalendar=\nOnCalendar=*-*-* 03:15:00 UTC\n"),
    ("etc/systemd/system/timers.target.wants/home.timer", "-> /usr/lib/systemd/system/home.timer"),
    (
        "usr/lib/systemd/system/home.service",
        "[Service]\nEnvironment=RESTIC_REPOSITORY=/srv/restic \"RESTIC_PASSWORD_FILE=/etc/restic/password\"\n\
         ExecStart=-/usr/local/bin/backup.sh\n",
    ),
    ("usr/local/bin/backup.sh", "#!/bin/sh\nnice restic backup /home\nrestic forget --prune\n"),
    // A timer that is not enabled.
    ("usr/lib/systemd/system/off.timer", "[Timer]\nOnCalendar=daily\n"),
    ("usr/lib/systemd/system/off.service", "[Service]\nExecStart=/usr/bin/borg create /off::a /srv\n"),
    // Cron.
    (
        "etc/cron.d/photos",
        "30 2 * * * root rsync -a /srv/photos/ rsync://anna:hunter2@nas/photos\n\
         0 4 * * 0 root gjallarhorn-exporter run --target weekly -- borg create ssh://anna:hunter2@nas/a::b /srv\n",
    ),
    (
        "etc/cron.daily/shop",
        "#!/bin/bash\nexport PGPASSWORD=hunter2\npg_dump shop | gzip > /srv/shop.gz\n. /etc/restic/env\nrestic backup /srv\n",
    ),
    (
        "etc/restic/env",
        "export RESTIC_REPOSITORY=rest:http://odin:hunter2@nas.lan:8000/odin\nexport RESTIC_REST_PASSWORD=hunter2\n",
    ),
    ("var/spool/cron/crontabs/anna", "@reboot kopia snapshot create /srv --password hunter2\n"),
    // Repositories: that of the timer, and one of another machine.
    ("srv/restic/config", ""),
    ("srv/restic/data/00/a", ""),
    ("srv/restic/keys/a", ""),
    ("srv/restic/snapshots/a", ""),
    ("srv/backups/thor/config", ""),
    ("srv/backups/thor/data/a", ""),
    ("srv/backups/thor/keys/a", ""),
    ("srv/backups/thor/snapshots/a", ""),
];

#[test]
fn what_is_printed_is_a_configuration_that_watches_everything_once() {
    let folder = tempfile::tempdir().unwrap();
    let text = discovered(folder.path(), MACHINE, &Config::default());
    insta::assert_snapshot!(text);
    assert!(!text.contains(SECRET) && !text.contains("anna:"), "{text}");
    assert_eq!(targets(&text).len(), 7);

    // Once it is in the configuration, nothing of it is found again.
    let file: File = parse("printed", &text).unwrap();
    let again = discovered(folder.path(), &[], &file.backup);
    assert!(again.starts_with("# No backups") && targets(&again).is_empty(), "{again}");
    assert!(again.contains("Watched already: home, kopia, odin, photos, shop, thor, weekly."), "{again}");
}

#[test]
fn names_cannot_change_the_configuration() {
    let folder = tempfile::tempdir().unwrap();
    let name = "a\n    evil: {runs: {}}\n    # '\": \u{2028}{name} *b";
    let files = ["config", "data/a", "keys/a", "snapshots/a"].map(|file| format!("srv/{name}/{file}"));
    let files: Vec<(&str, &str)> = files.iter().map(|file| (file.as_str(), "")).collect();
    let cron = "1 2 * * * root gjallarhorn-exporter run --target '*x: {}' -- rsync\n\
                1 2 * * * root gjallarhorn-exporter run --target 2026 -- rsync\n";
    // The name of the file is in a comment.
    let of_user = ("var/spool/cron/crontabs/x\n    evil: {runs: {}}", "1 2 * * * rsync -a /srv /mnt\n");
    let text =
        discovered(folder.path(), &[&files[..], &[("etc/cron.d/a", cron), of_user]].concat(), &Config::default());
    let targets = targets(&text);
    let found: Vec<&str> = targets.iter().map(|(_, place)| place.as_str()).collect();
    let runs = "runs this host";
    assert_eq!(found, [runs, runs, &format!("restic /srv/{name}"), runs], "{text}");
    let names = [0, 1, 3].map(|place: usize| targets[place].0.as_str());
    assert_eq!(names, ["*x: {}", "2026", "rsync"]);
}

#[test]
fn what_cannot_be_read_is_said() {
    let folder = tempfile::tempdir().unwrap();
    let big = "#".repeat(300_000);
    let text = discovered(
        folder.path(),
        &[("etc/cron.d/big", &big), ("etc/cron.d/good", "1 2 * * * root rsync")],
        &Config::default(),
    );
    assert!(text.contains("etc/cron.d/big: oversized"), "{text}");
    assert_eq!(targets(&text), [("good".to_owned(), "runs this host".to_owned())]);
    // A pipe does not hold up the rest.
    nix::unistd::mkfifo(&folder.path().join("etc/cron.d/big2"), nix::sys::stat::Mode::S_IRUSR).unwrap();
    let text = super::text(&Config::default(), folder.path(), folder.path());
    assert!(text.contains("etc/cron.d/big2: refused: it is no regular file") && text.contains("good:"), "{text}");
    // Without the files of a host, as in a container.
    let empty = tempfile::tempdir().unwrap();
    let nothing = super::text(&Config::default(), empty.path(), empty.path());
    assert!(nothing.contains("mount the host's read-only") && targets(&nothing).is_empty(), "{nothing}");
}

#[test]
fn a_script_that_starts_itself_is_read_a_few_times() {
    let folder = tempfile::tempdir().unwrap();
    let script = "/opt/a.sh; /opt/a.sh\n. /opt/a.sh\nbash -c 'sudo -u anna /opt/a.sh'\nrsync -a /srv /mnt\n";
    let files = [("opt/a.sh", script), ("etc/cron.d/a", "1 2 * * * root /opt/a.sh\n")];
    assert_eq!(targets(&discovered(folder.path(), &files, &Config::default())).len(), 1);
}

#[test]
fn a_cluster_shows_velero_cronjobs_and_snapshots_of_volumes() {
    let object = |name: &str, rest: &str| {
        let metadata =
            format!(r#"{{"name": "{name}", "namespace": "home", "creationTimestamp": "2026-12-18T02:00:00Z"}}"#);
        format!(r#"{{"metadata": {metadata}, "spec": {{"command": ["{rest}"]}}}}"#)
    };
    let cronjobs = [object("dump", "pg_dump postgres://shop:hunter2@db/shop"), object("report", "mail")].join(",");
    let server = ApiServer::with(&[
        ("/schedules", include_str!("../../fixtures/kubernetes/velero-schedules.json")),
        ("/cronjobs", &format!(r#"{{"items": [{cronjobs}]}}"#)),
    ]);
    let folder = tempfile::tempdir().unwrap();
    let findings = Shared::default();
    of_cluster(&Access { file: Some(server.kubeconfig(folder.path())), key: Some("/etc/admin.conf") }, &findings);
    let text = section::text(std::mem::take(&mut *lock(&findings)), &Config::default());
    assert!(text.contains("#   kubectl -n home label cronjob dump backup=yes\n"), "{text}");
    assert!(
        text.contains("kubeconfig: /etc/admin.conf") && !text.contains("report") && !text.contains(SECRET),
        "{text}"
    );
    let found: Vec<String> = targets(&text).into_iter().map(|(_, place)| place).collect();
    assert_eq!(found, ["velero namespace velero", "cronjobs all namespaces"], "{text}");
    assert!(!text.contains("could be read"), "a kind that the cluster does not know is no failure: {text}");
}
