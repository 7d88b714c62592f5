//! A real dbus-daemon, with a stand-in for systemd on it.

use std::io::{BufRead as _, BufReader};
use std::os::unix::net::UnixListener;
use std::process::{Child, Command, Stdio};

use gjallarhorn_host::testing;
use gjallarhorn_service::Timestamp;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::role::Role as _;
use gjallarhorn_service::testing::Stage;
use tokio::runtime::Runtime;

use tokio::net::UnixStream;
use zbus::Connection;
use zbus::zvariant::OwnedObjectPath;

use super::bus::{MANAGER_PATH, Row, SYSTEMD};
use super::*;
use crate::host::exporter::Host;

/// What the list says of a unit, and what its object says afterwards.
#[derive(Clone, Copy)]
struct Fake {
    name: &'static str,
    listed: [&'static str; 2],
    /// `None` if its object is gone.
    state: Option<&'static str>,
    restarts: u32,
    is_transient: bool,
    load: &'static str,
    has_timer: bool,
    /// `Result`, `ExecMainCode` and `ExecMainStatus`.
    last_run: (&'static str, i32, i32),
}

fn unit(name: &'static str, state: &'static str, substate: &'static str, restarts: u32) -> Fake {
    Fake {
        name,
        listed: [state, substate],
        state: Some(state),
        restarts,
        is_transient: false,
        load: "loaded",
        has_timer: false,
        last_run: ("success", 0, 0),
    }
}

fn object(number: usize) -> OwnedObjectPath {
    format!("{MANAGER_PATH}/unit/{number}").try_into().unwrap()
}

struct FakeManager(Vec<Fake>);

#[zbus::interface(name = "org.freedesktop.systemd1.Manager")]
impl FakeManager {
    fn list_units_by_patterns(&self, states: Vec<String>, patterns: Vec<String>) -> Vec<Row> {
        let mut rows = Vec::new();
        for (number, fake) in self.0.iter().enumerate() {
            let [state, substate] = fake.listed.map(str::to_owned);
            let matches = |pattern: &String| match pattern.split_once('*') {
                Some((start, end)) => fake.name.starts_with(start) && fake.name.ends_with(end),
                None => fake.name == pattern,
            };
            if (states.is_empty() || states.contains(&state) || states.contains(&substate))
                && patterns.iter().any(matches)
            {
                rows.push((
                    fake.name.to_owned(),
                    String::new(),
                    fake.load.to_owned(),
                    state,
                    substate,
                    String::new(),
                    object(number),
                    0,
                    String::new(),
                    "/".try_into().unwrap(),
                ));
            }
        }
        rows
    }
}

#[zbus::interface(name = "org.freedesktop.systemd1.Unit")]
impl Fake {
    #[zbus(property)]
    fn transient(&self) -> bool {
        self.is_transient
    }

    #[zbus(property)]
    fn active_state(&self) -> &str {
        self.state.unwrap()
    }

    #[zbus(property)]
    fn triggered_by(&self) -> Vec<String> {
        Vec::from_iter(self.has_timer.then(|| "nightly.timer".to_owned()))
    }
}

struct FakeService(Fake);

#[zbus::interface(name = "org.freedesktop.systemd1.Service")]
impl FakeService {
    #[zbus(property)]
    fn n_restarts(&self) -> u32 {
        self.0.restarts
    }

    #[zbus(property, name = "Type")]
    #[expect(clippy::unused_self, reason = "a property is a method")]
    fn kind(&self) -> &str {
        "simple"
    }

    #[zbus(property)]
    fn result(&self) -> &str {
        self.0.last_run.0
    }

    #[zbus(property)]
    fn exec_main_code(&self) -> i32 {
        self.0.last_run.1
    }

    #[zbus(property)]
    fn exec_main_status(&self) -> i32 {
        self.0.last_run.2
    }

    #[zbus(property)]
    #[expect(clippy::unused_self, reason = "a property is a method")]
    fn success_exit_status(&self) -> (Vec<i32>, Vec<i32>) {
        (vec![3], Vec::new())
    }
}

struct FakeSocket(bool);

#[zbus::interface(name = "org.freedesktop.systemd1.Socket")]
impl FakeSocket {
    #[zbus(property)]
    fn accept(&self) -> bool {
        self.0
    }
}

struct Bus {
    root: tempfile::TempDir,
    daemon: Child,
}

impl Bus {
    /// `rule` is the last one of its policy.
    fn start(rule: &str) -> Bus {
        let root = tempfile::tempdir().unwrap();
        let folder = root.path().display();
        let config = format!(
            "<busconfig><listen>unix:path={folder}/{BUS_FILE}</listen><auth>EXTERNAL</auth>
             <servicedir>{folder}/services</servicedir><policy context='default'><allow own='*'/>
             <allow send_destination='*'/><allow receive_sender='*'/>{rule}</policy></busconfig>"
        );
        let service = format!("[D-BUS Service]\nName={SYSTEMD}\nExec=/bin/false\n");
        testing::put(root.path(), "run/dbus/config", &config).unwrap();
        testing::put(root.path(), "services/systemd.service", &service).unwrap();

        let mut daemon = Command::new("dbus-daemon")
            .arg(format!("--config-file={folder}/run/dbus/config"))
            .args(["--nofork", "--print-address"])
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("the package dbus-daemon");
        let address = BufReader::new(daemon.stdout.take().unwrap()).lines().next();
        assert!(address.is_some(), "dbus-daemon has not started");
        Bus { root, daemon }
    }

    /// It answers until the result is dropped.
    fn systemd(&self, units: &[Fake]) -> (Connection, Runtime) {
        let runtime = Runtime::new().unwrap();
        let connection = runtime.block_on(async {
            let stream = UnixStream::connect(self.root.path().join(BUS_FILE)).await;
            let mut builder = zbus::connection::Builder::unix_stream(stream.unwrap())
                .name(SYSTEMD)?
                .serve_at(MANAGER_PATH, FakeManager(units.to_vec()))?;
            for (number, fake) in units.iter().enumerate() {
                if fake.state.is_some() {
                    builder = builder.serve_at(object(number), *fake)?;
                }
                if fake.state.is_some() && fake.name.ends_with(".service") {
                    builder = builder.serve_at(object(number), FakeService(*fake))?;
                }
                if fake.name.ends_with(".socket") {
                    let accepts = fake.name == "agent.socket";
                    builder = builder.serve_at(object(number), FakeSocket(accepts))?;
                }
            }
            builder.build().await
        });
        (connection.unwrap(), runtime)
    }

    /// The samples about units, and the text of `explain`.
    fn read(&self) -> (Vec<String>, String) {
        let stage = Stage::new(Host::new(
            self.root.path(),
            self.root.path(),
            &Health::new("test"),
        ));
        let now = Timestamp::now();
        drop(stage.round("units", now));
        let page = stage.page(now);
        let samples = page.lines().filter(|line| line.starts_with("host_unit"));
        let mut samples: Vec<String> = samples.map(str::to_owned).collect();
        samples.sort();
        (samples, stage.role.explain(now))
    }

    /// Why a service on the host itself cannot read the units.
    fn failure_on_host(&self) -> Failure {
        let root = Root::new(self.root.path()).made_own();
        failure_below(&root, self.root.path(), DEADLINE)
    }

    fn stop(&mut self) {
        drop(self.daemon.kill());
        drop(self.daemon.wait());
    }
}

fn failure_below(root: &Root, state: &Path, deadline: Duration) -> Failure {
    let outcome = read(root, &mut Troubled::load(state), deadline, Timestamp::now());
    outcome.err().unwrap()
}

impl Drop for Bus {
    fn drop(&mut self) {
        self.stop();
    }
}

#[test]
#[ignore = "needs dbus-daemon"]
fn only_lasting_units_that_fail_start_or_restart_have_samples() {
    let bus = Bus::start("");
    let transient = |fake| Fake {
        is_transient: true,
        ..fake
    };
    let _systemd = bus.systemd(&[
        unit("ssh.service", "active", "running", 0),
        unit("restic.service", "failed", "failed", 5),
        unit("restic.timer", "failed", "failed", 0),
        unit("sanoid.timer", "active", "running", 0),
        unit("mnt-my\\x2dnas.mount", "activating", "mounting", 0),
        unit("photos.service", "activating", "auto-restart", 40),
        unit("nfs.service", "active", "running", 1),
        unit("session-4.scope", "failed", "failed", 0),
        transient(unit("run-u7.service", "failed", "failed", 0)),
        transient(unit("run-u8.service", "active", "running", 9)),
    ]);

    let (samples, explained) = bus.read();
    assert_eq!(
        samples,
        [
            r#"host_unit_restarts_total{name="nfs.service"} 1"#,
            r#"host_unit_restarts_total{name="photos.service"} 40"#,
            r#"host_unit_state{name="mnt-my\\x2dnas.mount",state="activating"} 1"#,
            r#"host_unit_state{name="photos.service",state="activating"} 1"#,
            r#"host_unit_state{name="restic.service",state="failed"} 1"#,
            r#"host_unit_state{name="restic.timer",state="failed"} 1"#,
            "host_units_failed 2",
        ]
    );
    for line in [
        "restic.timer         FAILED\n",
        "photos.service       activating, restarts: 40\n",
    ] {
        assert!(explained.contains(line), "{explained}");
    }
}

#[test]
#[ignore = "needs dbus-daemon"]
fn a_socket_counts_its_connections_are_one_unit_and_a_unit_that_cannot_start_is_left_out() {
    let bus = Bus::start("");
    let failed = |name| unit(name, "failed", "failed", 0);
    let _systemd = bus.systemd(&[
        failed("ssh.socket"),
        unit("agent.socket", "active", "listening", 0),
        failed("agent@3-127.0.0.1:6556-127.0.0.1:38426.service"),
        failed("agent@4-127.0.0.1:6556-127.0.0.1:38430.service"),
        failed("postgresql@15-main.service"),
        Fake {
            load: "not-found",
            ..failed("old.timer")
        },
        Fake {
            load: "masked",
            ..failed("openipmi.service")
        },
        Fake {
            last_run: ("exit-code", EXITED, 1),
            ..unit("slow.service", "activating", "auto-restart", 1)
        },
    ]);

    for _restart in 0..2 {
        assert_eq!(
            bus.read().0,
            [
                r#"host_unit_restarts_total{name="slow.service"} 1"#,
                r#"host_unit_state{name="agent@*.service",state="failed"} 1"#,
                r#"host_unit_state{name="postgresql@15-main.service",state="failed"} 1"#,
                r#"host_unit_state{name="slow.service",state="activating"} 1"#,
                r#"host_unit_state{name="slow.service",state="retrying"} 1"#,
                r#"host_unit_state{name="ssh.socket",state="failed"} 1"#,
                "host_units_failed 3",
            ]
        );
    }
}

#[test]
#[ignore = "needs dbus-daemon"]
fn a_job_has_recovered_when_it_has_succeeded_and_a_service_when_it_runs() {
    let (running, ended) = (["active", "running"], ["inactive", "dead"]);
    let [attempt, recovered] = ["host_unit_state", "host_unit_recovered"].map(Some);
    for (has_timer, [state, detail], last_run, family) in [
        (true, running, ("success", 0, 0), attempt),
        (true, ended, ("success", EXITED, 0), recovered),
        (true, ended, ("success", EXITED, 3), recovered),
        // After a boot, after `reset-failed`, and after `stop`.
        (true, ended, ("success", 0, 0), None),
        (true, ended, ("success", EXITED, 1), None),
        (true, ended, ("success", 2, 15), None),
        (false, running, ("success", 0, 0), recovered),
        (false, ended, ("success", EXITED, 0), None),
    ] {
        let bus = Bus::start("");
        let failed = bus.systemd(&[unit("job.service", "failed", "failed", 0)]);
        bus.read();
        failed.1.block_on(failed.0.release_name(SYSTEMD)).unwrap();

        let now = unit("job.service", state, detail, 0);
        let _systemd = bus.systemd(&[Fake {
            has_timer,
            last_run,
            ..now
        }]);
        let (samples, _) = bus.read();
        let found = samples
            .iter()
            .find_map(|line| Some(line.split_once('{')?.0));
        assert_eq!(found, family, "{has_timer} {state} {last_run:?}");
    }
}

#[test]
#[ignore = "needs dbus-daemon"]
fn a_unit_that_vanishes_after_the_list_is_left_out() {
    let bus = Bus::start("");
    let then = |state, fake| Fake { state, ..fake };
    let _systemd = bus.systemd(&[
        then(None, unit("a.service", "active", "running", 0)),
        then(None, unit("b.mount", "failed", "failed", 0)),
        then(Some("inactive"), unit("c.service", "failed", "failed", 0)),
    ]);
    assert_eq!(bus.read().0, ["host_units_failed 0"]);
}

#[test]
#[ignore = "needs dbus-daemon"]
fn without_systemd_or_without_a_bus_the_units_are_absent() {
    let mut bus = Bus::start("");
    assert_eq!(
        chain(&bus.failure_on_host()),
        "ask systemd: absent: it is not on the system bus"
    );

    bus.stop();
    assert_eq!(bus.failure_on_host().kind, FailureKind::Absent);

    std::fs::remove_file(bus.root.path().join(BUS_FILE)).unwrap();
    assert_eq!(bus.failure_on_host().kind, FailureKind::Absent);
    assert!(bus.read().1.contains("mount the host's /run/dbus"));
}

#[test]
#[ignore = "needs dbus-daemon"]
fn a_refusal_is_a_fault_on_a_host_and_not_in_a_container() {
    let locked = Bus::start("<deny user='*'/>");
    let strict = Bus::start(&format!("<deny send_destination='{SYSTEMD}'/>"));
    let _systemd = strict.systemd(&[]);

    for (bus, why) in [(&locked, "useradd"), (&strict, "AccessDenied")] {
        let on_host = chain(&bus.failure_on_host());
        assert!(
            on_host.starts_with("ask systemd: denied") && on_host.contains(why),
            "{on_host}"
        );

        let (samples, explained) = bus.read();
        assert_eq!(samples, [""; 0]);
        assert!(
            explained.starts_with("The units are not watched:\n  ask systemd: absent: ")
                && explained.contains("AppArmor")
                && !explained.contains("Cannot read"),
            "{explained}"
        );
    }
}

#[test]
fn a_bus_that_says_nothing_is_given_up() {
    let root = tempfile::tempdir().unwrap();
    std::fs::create_dir_all(root.path().join("run/dbus")).unwrap();
    let _silent = UnixListener::bind(root.path().join(BUS_FILE)).unwrap();
    let failure = failure_below(
        &Root::new(root.path()),
        root.path(),
        Duration::from_millis(50),
    );
    assert_eq!(failure.kind, FailureKind::Timeout);
}

#[test]
#[ignore = "needs dbus-daemon"]
fn too_many_units_are_not_asked() {
    let bus = Bus::start("");
    let worker = |number| Fake {
        state: None,
        ..unit(
            format!("worker{number}.service").leak(),
            "active",
            "running",
            0,
        )
    };
    let _systemd = bus.systemd(&Vec::from_iter((0..=UNITS_LIMIT).map(worker)));
    assert_eq!(bus.failure_on_host().kind, FailureKind::Oversized);
}
