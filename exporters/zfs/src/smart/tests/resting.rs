//! The timer runs on every host, also where it has nothing to do.

use gjallarhorn_service::exporter::Exporter as _;

use super::*;
use crate::smart::SmartExporter;
use crate::smart::readings::FILE;

#[test]
fn a_host_without_a_disk_does_not_run_the_role() {
    for version in [None, Some([7, 4])] {
        let mut machine = Machine::new();
        machine.version = version;
        machine.run(0);
        let config = config::parse("smart", "{}").unwrap();
        let look = |machine: &Machine| SmartExporter::look(&config, machine.root.path());
        assert!(look(&machine).unwrap_err().is_absent());
        assert!(machine.explain().contains("has found no SATA"));

        machine.plug("sda", &hard_disk("WD-K7PZ", 0));
        machine.run(600);
        assert!(look(&machine).is_ok());
    }
}

#[test]
fn without_smartctl_a_disk_is_listed_as_unread_and_nothing_fails_until_it_was_read() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    let version = machine.version.take();
    machine.run(0);
    machine.run(600);
    machine.now += DAY;
    assert_eq!(machine.stage().state_of("timer", ""), Some("ok"));
    assert_eq!(
        machine.samples("smart_disk_state"),
        [r#"{serial="WD-K7PZ",state="unsupported"} 1"#]
    );
    assert!(machine.explain().contains("apt install smartmontools"));

    machine.version = version;
    assert_eq!(machine.run(600), "Disks: 1 read");

    machine.version = None;
    for later in [600, 100 * DAY, 600] {
        machine.run(later);
        assert_eq!(machine.stage().state_of("timer", ""), Some("refused"));
    }
}

#[test]
fn no_disk_is_asked_while_another_run_is_at_work() {
    let mut machine = Machine::new();
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    let path = machine.root.path().join(FILE).with_extension("lock");
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    let other = fs::File::create(path).unwrap();
    other.lock().unwrap();
    machine.run(0);
    assert_eq!(machine.with("sda", |disk| disk.asked), 0);

    other.unlock().unwrap();
    assert_eq!(machine.run(0), "Disks: 1 read");
}

#[test]
fn a_container_asks_only_the_disks_that_it_was_given() {
    let mut machine = Machine::new();
    machine.write("run/systemd/container", "lxc");
    machine.plug("sda", &hard_disk("WD-K7PZ", 0));
    machine.plug("sdb", &hard_disk("WD-F6RW", 0));
    machine.write("dev/sdb", "");
    assert_eq!(machine.run(0), "Disks: 1 read, 1 unsupported");
}
