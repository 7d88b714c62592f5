//! Commands that write files, on a file system that is full, read-only or has the file as a mount
//! point: nothing is lost.

use std::process::Command;

/// A host whose /etc is a small file system with 4 KiB of configuration and a cron job that `setup`
/// offers to watch. Its `systemctl` cannot restart, so `setup` ends after it has written.
///
/// `refused TEXT ARGUMENT...` runs the program, which must fail with this text and leave /etc as it
/// was.
const HOST: &str = r#"
    exporter=$1 work=$2
    mkdir "$work/bin" && PATH=$work/bin:$PATH
    printf '#!/bin/sh\n[ "$1" != restart ]\n' >"$work/bin/systemctl" && chmod +x "$work/bin/systemctl"
    mount -t tmpfs tmpfs /run
    mount -t tmpfs -o size=4m tmpfs /etc
    mkdir -p /run/systemd/system /etc/cron.d /etc/gjallarhorn
    echo '0 3 * * * root rsync -a /srv/photos/ /mnt/copy/photos/' >/etc/cron.d/photos
    config=/etc/gjallarhorn/exporter.yaml
    {
        printf 'backup:\n  targets:\n'
        for number in $(seq 100 209); do echo "    job-$number: {runs: {}, every: 24h}"; done
        echo 'zfs: {expected: [tank, vault]}'
    } >$config
    fill() { ! cat /dev/zero >/etc/filler 2>/dev/null; }
    files() { find /etc -type f -exec cksum {} + | sort; }
    run() { printf 'all\ny\n' | "$exporter" --state-dir "$work/state" "$@" >"$work/said" 2>&1; }
    said() { grep -q "$1" "$work/said" || { cat "$work/said"; exit 1; }; }
    refused() {
        files >"$work/before"
        text=$1 && shift
        if run "$@"; then exit 1; fi
        said "$text"
        files | diff "$work/before" -
    }
"#;

fn on_host(script: &str) {
    let work = tempfile::tempdir().expect("a folder");
    let mut command = Command::new("unshare");
    command.args([
        "--user",
        "--map-root-user",
        "--mount",
        "--net",
        "sh",
        "-euxc",
        &format!("{HOST}{script}"),
        "sh",
    ]);
    let output = command
        .arg(env!("CARGO_BIN_EXE_gjallarhorn-exporter"))
        .arg(work.path())
        .output();
    let output = output.expect("unshare of util-linux");
    let (out, err) = (
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr),
    );
    assert!(output.status.success(), "{err}{out}");
}

#[test]
#[ignore = "needs user namespaces"]
fn setup_and_undo_on_a_full_disk_keep_the_configuration() {
    on_host(
        r#"
        mv $config /etc/linked.yaml && ln -s ../linked.yaml $config && chmod 640 $config
        cp $config "$work/original"
        fill
        refused 'exporter.yaml: No space left' setup
        rm /etc/filler
        run setup || said 'systemctl restart'
        grep -q photos $config
        fill
        refused 'exporter.yaml: No space left' setup --undo --yes
        rm /etc/filler
        run setup --undo --yes || said 'systemctl restart'
        cmp $config "$work/original"
        [ -L $config ]
        [ "$(stat -Lc %a $config)" = 640 ]"#,
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn setup_says_why_it_cannot_replace_a_mount_point_or_a_file_in_a_read_only_folder() {
    on_host(
        r#"
        mount --bind $config $config
        refused 'exporter.yaml: the file is a mount point' setup
        umount $config
        mount --bind -o ro /etc/gjallarhorn /etc/gjallarhorn
        refused 'no file can be created in the directory /etc/gjallarhorn: Read-only' setup"#,
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn the_service_may_read_what_setup_creates_whatever_the_umask_is() {
    on_host(
        r#"
        rm -r /etc/gjallarhorn
        umask 077
        run setup || said 'systemctl restart'
        [ "$(stat -c %a /etc/gjallarhorn $config | xargs)" = '755 644' ]"#,
    );
}

#[test]
#[ignore = "needs user namespaces"]
fn metrics_recordings_rules_and_dashboards_are_written_whole_or_not_at_all() {
    on_host(
        r#"
        mkdir -p "$work/root/proc/sys/kernel" && echo odin >"$work/root/proc/sys/kernel/hostname"
        rm $config
        run once --root "$work/root" --output /etc/page.prom
        run rules /etc/rules
        run dashboards /etc/dashboards
        fill
        refused 'No space left' once --root "$work/root" --output /etc/page.prom
        refused 'No space left' record --role node --root "$work/root" /etc/recording.tar.gz
        # There is room for some of the files.
        truncate -s -100K /etc/filler
        refused 'No space left' rules /etc/rules --force --router-url http://pi.lan
        fill
        refused 'No space left' dashboards /etc/dashboards --force --router-url http://pi.lan"#,
    );
}
