//! `run` around real jobs: what it passes through, what it records, and what is left when something
//! is killed.

use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::process::ExitStatusExt as _;
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::program::{Ran, run};

/// Between two looks at whether a job has ended.
const PAUSE: Duration = Duration::from_millis(20);

const CONFIG: &str = "backup: {targets: {photos: {runs: {}, every: 24h}}}\n";

/// The exporter's state and configuration, in a folder of their own.
struct Host(tempfile::TempDir);

impl Host {
    fn new() -> Host {
        let folder = tempfile::tempdir().expect("a folder");
        std::fs::write(folder.path().join("config.yaml"), CONFIG).expect("written");
        Host(folder)
    }

    fn path(&self, name: &str) -> String {
        self.0.path().join(name).display().to_string()
    }

    /// The arguments of a job, up to its command.
    fn job(&self) -> Vec<String> {
        let (state, config) = (self.path("state"), self.path("config.yaml"));
        [
            "run",
            "--state-dir",
            &state,
            "--config",
            &config,
            "--target",
            "photos",
        ]
        .map(str::to_owned)
        .to_vec()
    }

    fn run(&self, command: &[&str]) -> Ran {
        run(&[
            self.job(),
            command.iter().map(|word| (*word).to_owned()).collect(),
        ]
        .concat())
    }

    /// Starts a shell script as a job, and waits until it prints a line. Its standard input is a
    /// pipe.
    fn start(&self, script: &str) -> Child {
        let mut command = Command::new(env!("CARGO_BIN_EXE_gjallarhorn-exporter"));
        command
            .args(self.job())
            .args(["--", "sh", "-c", script])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut child = command.spawn().expect("the program starts");
        let mut line = String::new();
        BufReader::new(child.stdout.as_mut().expect("a pipe"))
            .read_line(&mut line)
            .expect("a line");
        assert_eq!(line, "up\n");
        child
    }

    /// The samples of the target, without its labels.
    fn page(&self) -> String {
        let (state, config) = (self.path("state"), self.path("config.yaml"));
        let page = run(&[
            "once",
            "--role",
            "backup",
            "--state-dir",
            &state,
            "--config",
            &config,
        ])
        .out;
        page.replace("target=\"photos\",item=\"\"", "")
    }

    /// What `explain` prints. No service listens at that address.
    fn explained(&self) -> String {
        let (state, config) = (self.path("state"), self.path("config.yaml"));
        run(&[
            "explain",
            "backup",
            "--web.listen-address",
            "127.0.0.1:1",
            "--state-dir",
            &state,
            "--config",
            &config,
        ])
        .out
    }

    fn result(&self) -> Option<String> {
        let page = self.page();
        let line = page
            .lines()
            .find(|line| line.starts_with("backup_last_result") && line.ends_with(" 1"))?;
        line.split('"').nth(1).map(str::to_owned)
    }
}

/// Waits for the end of a job, which is killed if it does not come.
fn ended(mut child: Child) -> ExitStatus {
    let end = Instant::now() + Duration::from_secs(30);
    loop {
        if let Some(status) = child.try_wait().expect("it is our child") {
            return status;
        }
        if Instant::now() > end {
            child.kill().expect("it is alive");
            panic!("the job does not end");
        }
        std::thread::sleep(PAUSE);
    }
}

fn signal(child: &Child, signal: Signal) {
    kill(
        Pid::from_raw(i32::try_from(child.id()).expect("a process id")),
        signal,
    )
    .expect("it is alive");
}

#[test]
fn a_job_keeps_its_output_and_its_exit_code() {
    let host = Host::new();
    for code in [0, 1, 24, 255] {
        let ran = host.run(&[
            "--",
            "sh",
            "-c",
            &format!("echo out; echo err >&2; exit {code}"),
        ]);
        assert_eq!(
            (ran.code, ran.out.as_str(), ran.err.as_str()),
            (code, "out\n", "err\n")
        );
    }
    // Its words are its own, also without the two dashes.
    assert_eq!(
        host.run(&["printf", "%s,", "--target", "a b", "--", "-h", ""])
            .out,
        "--target,a b,--,-h,,"
    );
    assert_eq!(host.run(&["/nowhere/rsync", "-a"]).code, 127);
    assert_eq!(host.run(&["/etc/passwd"]).code, 126);
    // A pipe that nobody reads any more ends it, as it does without us.
    assert_eq!(
        host.run(&["sh", "-c", "yes | head -1; kill -PIPE $$"]).code,
        128 + 13
    );
}

#[test]
#[ignore = "needs rsync"]
fn the_exit_code_of_a_real_rsync_says_how_good_the_copy_is() {
    let host = Host::new();
    let (from, to) = (host.path("from"), host.path("to"));
    std::fs::create_dir(&from).expect("a folder");
    std::fs::write(Path::new(&from).join("one"), "1").expect("written");
    let copied = host.run(&["--", "rsync", "-a", &format!("{from}/"), &to]);
    assert_eq!(
        (copied.code, copied.err.as_str(), host.result().as_deref()),
        (0, "", Some("ok"))
    );
    let page = host.page();
    assert!(
        page.contains("backup_last_duration_seconds{") && !page.contains("backup_snapshots{"),
        "{page}"
    );

    let missing = host.run(&[
        "--",
        "flock",
        "-n",
        &host.path("lock"),
        "nice",
        "rsync",
        "-a",
        &format!("{from}/"),
        &format!("{from}/gone"),
        &to,
    ]);
    assert_eq!(
        (missing.code, host.result().as_deref()),
        (23, Some("partial")),
        "{}",
        missing.err
    );
    let script = host.run(&["--exit-code-of", "rsync", "--", "sh", "-c", "exit 24"]);
    assert_eq!(
        (script.code, host.result().as_deref()),
        (24, Some("warning"))
    );
}

#[test]
#[ignore = "needs borg"]
fn an_archive_of_a_real_borg_without_its_folder_is_incomplete() {
    let host = Host::new();
    let (repository, base) = (
        host.path("borg"),
        format!("BORG_BASE_DIR={}", host.path("base")),
    );
    assert!(
        Command::new("env")
            .args([&base, "borg", "init", "-e", "none", &repository])
            .status()
            .expect("env")
            .success()
    );
    for (archive, path, expected) in [
        ("one", "config.yaml", (0, "ok")),
        ("two", "not-mounted", (1, "partial")),
        ("two", "config.yaml", (2, "failed")),
    ] {
        let (archive, lock) = (format!("{repository}::{archive}"), host.path("lock"));
        let ran = host.run(&[
            "flock",
            "-n",
            &lock,
            "env",
            &base,
            "borg",
            "create",
            &archive,
            &host.path(path),
        ]);
        assert_eq!(
            (ran.code, host.result().as_deref()),
            (expected.0, Some(expected.1)),
            "{}",
            ran.err
        );
    }
}

#[test]
fn a_lock_that_is_held_is_not_taken_for_the_warning_of_a_real_tar() {
    let host = Host::new();
    let (lock, file) = (host.path("lock"), host.path("file"));
    std::fs::write(&file, vec![0; 100_000]).expect("written");
    let grow = format!("--checkpoint-action=exec=echo >> {file}");
    let tar = [
        "tar",
        "cf",
        &host.path("a.tar"),
        "--checkpoint=1",
        &grow,
        &file,
    ];
    let changed = host.run(&[&["nice"], &tar[..]].concat());
    assert_eq!(
        (changed.code, host.result().as_deref()),
        (1, Some("warning")),
        "{}",
        changed.err
    );
    let held = std::fs::File::create(&lock).expect("created");
    held.lock().expect("locked");
    let refused = host.run(&[&["flock", "-w", "0", &lock], &tar[..]].concat());
    assert_eq!(
        (refused.code, host.result().as_deref()),
        (1, Some("failed")),
        "{}",
        refused.err
    );
}

#[test]
fn a_job_that_is_killed_has_failed() {
    let host = Host::new();
    assert_eq!(host.run(&["--", "sh", "-c", "kill -9 $$"]).code, 128 + 9);
    assert_eq!(host.result().as_deref(), Some("failed"));
}

#[test]
fn two_runs_at_the_same_time_do_not_disturb_each_other() {
    let host = Host::new();
    let runs = [
        host.start("echo up; read end; exit 12"),
        host.start("echo up; read end; exit 0"),
    ];
    for (mut run, code) in runs.into_iter().zip([12, 0]) {
        let page = host.page();
        assert!(
            page.contains("backup_running_since_timestamp_seconds{}"),
            "{page}"
        );
        drop(run.stdin.take());
        assert_eq!(ended(run).code(), Some(code));
    }
    let page = host.page();
    assert!(
        !page.contains("backup_running_since_timestamp_seconds{}"),
        "{page}"
    );
    assert_eq!(host.result().as_deref(), Some("ok"));
}

/// The same is seen after a power cut: a record without an end, and no lock on it.
#[test]
fn a_run_has_failed_once_nobody_can_report_its_end() {
    let host = Host::new();
    let mut child = host.start("echo up; read end; exit 0");
    assert_eq!(host.result(), None);
    child.kill().expect("it is alive");
    let input = child.stdin.take();
    ended(child);
    assert_eq!(host.result().as_deref(), Some("failed"));
    assert!(
        !host
            .page()
            .contains("backup_running_since_timestamp_seconds{}")
    );
    // The job went on until here.
    drop(input);
}

#[test]
fn a_signal_reaches_the_job_which_decides_how_it_ends() {
    let host = Host::new();
    let child = host.start("trap 'exit 7' TERM; echo up; while :; do sleep 0.05; done");
    signal(&child, Signal::SIGTERM);
    assert_eq!(ended(child).code(), Some(7));
    let child = host.start("echo up; exec sleep 1000");
    signal(&child, Signal::SIGTERM);
    let status = ended(child);
    assert_eq!((status.code(), status.signal()), (Some(128 + 15), None));
}

#[test]
fn a_name_that_the_exporter_does_not_know_is_told_at_once() {
    let host = Host::new();
    let ran = run(&[
        &host.job()[..5],
        &["--target", "phtoos", "true"].map(str::to_owned),
    ]
    .concat());
    assert_eq!(ran.code, 0);
    assert!(
        ran.err.contains("nobody watches phtoos") && ran.err.contains("photos"),
        "{}",
        ran.err
    );
}

#[test]
fn a_job_runs_where_nothing_can_be_recorded() {
    let host = Host::new();
    let arguments = [
        "run",
        "--state-dir",
        "/dev/null/state",
        "--config",
        &host.path("config.yaml"),
        "--target",
        "photos",
    ];
    let ran = run(&[&arguments[..], &["sh", "-c", "echo out; exit 3"]].concat());
    assert_eq!((ran.code, ran.out.as_str()), (3, "out\n"));
    assert!(
        ran.err.contains("not recorded") && ran.err.contains("/dev/null/state/runs/photos"),
        "{}",
        ran.err
    );
}

/// The job itself fills the disk on which its record is, as a dump to the system's disk does.
#[test]
#[ignore = "needs user namespaces"]
fn the_end_of_a_run_is_recorded_on_a_full_disk() {
    let host = Host::new();
    let script = r#"
        mount -t tmpfs -o size=256k tmpfs "$1" || exit 99
        job() { "$2" run --config /dev/null --state-dir "$1" --target photos -- sh -c "$3"; }
        job "$1" "$2" "cat /dev/zero >'$1/dump' 2>/dev/null; true"; echo "first $?"
        cat "$1"/runs/photos/*
        job "$1" "$2" "exit 5"; echo "second $?"
        ls "$1"/runs/photos | wc -l"#;
    let binary = env!("CARGO_BIN_EXE_gjallarhorn-exporter");
    let mut command = Command::new("unshare");
    command
        .args([
            "--user",
            "--map-root-user",
            "--mount",
            "sh",
            "-c",
            script,
            "sh",
        ])
        .arg(host.0.path())
        .arg(binary);
    let output = command.output().expect("unshare of util-linux");
    let (out, err) = (
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr),
    );
    assert!(
        out.contains("exit-code: 0\nresult: ok\n") && out.contains("first 0\n"),
        "{out}{err}"
    );
    assert!(out.ends_with("second 5\n1\n"), "{out}{err}");
    assert!(
        err.contains("not recorded") && err.contains("No space left on device"),
        "{err}"
    );
}

#[test]
fn a_failed_job_that_left_no_lines_is_explained_too() {
    let host = Host::new();
    for (code, is_said) in [(1, true), (0, false)] {
        let ran = host.run(&["sh", "-c", &format!("echo no space left; exit {code}")]);
        assert_eq!(ran.out, "no space left\n");
        let text = host.explained();
        let has_reason = text.contains("wrote nothing to standard error");
        assert!(
            has_reason == is_said && !text.contains("no space"),
            "{text}"
        );
    }
}

#[test]
fn a_failed_job_is_explained_with_its_exit_code_and_its_last_lines() {
    let host = Host::new();
    let script = "echo the dump; seq 100000 >&2; echo no space left >&2; exit 12";
    let ran = host.run(&["sh", "-c", script]);
    assert_eq!(
        (ran.out.as_str(), ran.err.lines().count()),
        ("the dump\n", 100_001)
    );
    assert!(host.page().contains("backup_last_exit_code{} 12\n"));

    let text = host.explained();
    assert!(text.ends_with("  | 100000\n  | no space left\n"), "{text}");
    assert!(!text.contains("the dump"), "{text}");
    let files = std::fs::read_dir(host.path("state/runs/photos")).expect("the records");
    let largest = files
        .map(|file| file.and_then(|file| file.metadata()).expect("a file").len())
        .max();
    assert_eq!(largest, Some(4096));

    host.run(&["--event", "verify", "/nowhere/check"]);
    host.run(&["sh", "-c", "echo all is well >&2"]);
    let text = host.explained();
    assert!(
        text.contains("verification\n  | cannot start /nowhere/check"),
        "{text}"
    );
    assert!(
        !text.contains("no space") && !text.contains("all is well"),
        "{text}"
    );
    assert!(host.page().contains("backup_verify_exit_code{} 127\n"));
}

#[test]
fn a_child_that_keeps_stderr_open_is_not_waited_for_and_lives_on() {
    let host = Host::new();
    let mut child = Command::new(env!("CARGO_BIN_EXE_gjallarhorn-exporter"))
        .args(host.job())
        .args([
            "sh",
            "-c",
            "exec 3<&0; (read go <&3; echo late >&2; echo alive >&2) & echo early >&2; exit 3",
        ])
        .stdin(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let (input, errors) = (child.stdin.take(), child.stderr.take().expect("a pipe"));
    assert_eq!(ended(child).code(), Some(3));

    drop(input);
    assert_eq!(
        std::io::read_to_string(errors).expect("text"),
        "early\nlate\nalive\n"
    );
    assert!(host.explained().ends_with("backup\n  | early\n"));
}

#[test]
#[ignore = "needs root"]
fn the_last_lines_of_a_users_job_are_private_whatever_its_umask_is() {
    let host = Host::new();
    let script = r#"
        cd "$1"; chmod 755 .; chmod 644 config.yaml; cp "$2" exporter
        install -d -m 755 state state/runs; install -d -o 1234 state/runs/photos; umask 0
        as() { id=$1; shift; setpriv --reuid "$id" --regid 1234 --clear-groups ./exporter --state-dir state --config config.yaml "$@"; }
        as 1234 run --target photos -- sh -c 'echo hunter2 >&2; exit 1' 2>/dev/null
        as 1235 explain backup --web.listen-address 127.0.0.1:1"#;
    let other = Command::new("sh")
        .args([
            "-c",
            script,
            "sh",
            &host.path(""),
            env!("CARGO_BIN_EXE_gjallarhorn-exporter"),
        ])
        .output()
        .expect("sh");
    let text = String::from_utf8_lossy(&other.stdout);
    assert!(
        text.contains("exit code 1") && text.ends_with("are private. Run this with sudo.\n"),
        "{other:?}"
    );
    assert!(!text.contains("hunter2"), "{text}");

    let files = std::fs::read_dir(host.path("state/runs/photos")).expect("the records");
    let files = files.map(|file| file.and_then(|file| file.metadata()).expect("a file"));
    let mut modes = Vec::from_iter(files.map(|file| (file.uid(), file.mode() & 0o777)));
    modes.sort_unstable();
    assert_eq!(modes, [(1234, 0o600), (1234, 0o644)]);
    assert!(host.explained().ends_with("  | hunter2\n"));
}
