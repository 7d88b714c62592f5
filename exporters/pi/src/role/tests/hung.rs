//! Files that hang: FIFOs in place of files, read by the real threads of the polls.

use std::fs;
use std::io::Write as _;

use gjallarhorn_service::config::{Span, parse};
use gjallarhorn_service::roles::Roles;
use nix::sys::stat::Mode;
use nix::unistd::mkfifo;

use super::*;

/// The limit for every wait. Only a failing test reaches it.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The time between two checks of a state that another thread changes.
const PAUSE: Duration = Duration::from_millis(10);

/// Runs the role on a machine, with the shortest deadlines.
fn serve(machine: &TestMachine) -> (Roles, Health) {
    let health = Health::new("test");
    let config = Config {
        deadline: Span::seconds(1),
        ..parse("pi", "{}").unwrap()
    };
    let role = Arc::new(Pi::new(
        &config,
        machine.root(),
        &health,
        Box::new(FakeFirmware::new(machine)),
    ));
    (Roles::start(vec![role], &health).unwrap(), health)
}

/// Scrapes until a source has a state, and returns the page.
async fn wait_for_state(roles: &Roles, health: &Health, source: &str, state: &str) -> String {
    let seen = async {
        loop {
            let page = roles.page(TIMEOUT).await;
            if health
                .sources(Timestamp::now())
                .iter()
                .any(|row| row.source == source && row.state == state)
            {
                return page;
            }
            tokio::time::sleep(PAUSE).await;
        }
    };
    tokio::time::timeout(TIMEOUT, seen)
        .await
        .unwrap_or_else(|_| panic!("{source} is never {state}"))
}

/// Puts a FIFO in place of a file.
fn hang(machine: &TestMachine, file: &str) -> PathBuf {
    let path = fs::canonicalize(machine.at(file)).unwrap();
    fs::remove_file(&path).unwrap();
    mkfifo(&path, Mode::S_IRWXU).unwrap();
    path
}

/// Ends the hanging reads: they get this content, and the FIFO becomes a file with it.
fn release(path: &std::path::Path, content: &str) {
    let mut writer = fs::OpenOptions::new().write(true).open(path).unwrap();
    fs::remove_file(path).unwrap();
    fs::write(path, content).unwrap();
    writer.write_all(content.as_bytes()).unwrap();
}

#[tokio::test]
async fn a_disk_that_does_not_answer_affects_no_other_source() {
    let machine = TestMachine::fixture("pi5");
    let path = hang(&machine, "sys/class/hwmon/hwmon4/temp1_input");
    let (roles, health) = serve(&machine);
    let page = wait_for_state(&roles, &health, SENSORS, "blocked").await;
    for series in [
        "rpi_throttle_flags ",
        "rpi_rtc_battery_volts ",
        "rpi_clock_requested_hertz{",
        "rpi_fan_rpm{",
        "rpi_supply_volts ",
    ] {
        assert!(
            page.contains(series),
            "{series} is missing because of a disk:\n{page}"
        );
    }
    release(&path, "20000\n");
    let page = wait_for_state(&roles, &health, SENSORS, "ok").await;
    assert!(
        page.contains("rpi_temperature_celsius{sensor=\"nvme0_composite\"} 20\n"),
        "{page}"
    );
}

#[tokio::test]
async fn every_hanging_source_is_reported_and_the_page_has_the_others() {
    let machine = TestMachine::fixture("pi5");
    let files = [
        (HWMON_VOLT, "sys/class/hwmon/hwmon3/in0_lcrit_alarm"),
        (RTC, "sys/class/rtc/rtc0/battery_voltage"),
        (FAN, "sys/class/hwmon/hwmon2/fan1_input"),
        (
            CPUFREQ,
            "sys/devices/system/cpu/cpufreq/policy0/scaling_cur_freq",
        ),
        (
            BOOTLOADER,
            "proc/device-tree/chosen/bootloader/build_timestamp",
        ),
    ];
    let paths: Vec<PathBuf> = files.iter().map(|(_, file)| hang(&machine, file)).collect();
    let (roles, health) = serve(&machine);
    for (source, _) in files {
        wait_for_state(&roles, &health, source, "blocked").await;
    }
    let page = wait_for_state(&roles, &health, SAMPLER, "blocked").await;
    assert!(
        page.contains("rpi_board_info{") && page.contains("rpi_supply_volts "),
        "{page}"
    );
    assert!(!page.contains("rpi_undervoltage_alarm"), "{page}");
    for path in &paths {
        release(path, "0\n");
    }
    for source in [HWMON_VOLT, FAN, CPUFREQ, SAMPLER] {
        wait_for_state(&roles, &health, source, "ok").await;
    }
    // The next round of this source is in a minute.
    wait_for_state(&roles, &health, RTC, "timeout").await;
}
