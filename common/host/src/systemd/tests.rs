//! Tests which units are started.

use super::*;
use crate::testing::put;

const SERVICE: &str = "[Service]\nExecStart=/sbin/x\n";
const LINK: &str = "-> /usr/lib/systemd/system/x.service";
const WANTED: &str = "etc/systemd/system/multi-user.target.wants/x.service";
const VENDOR: &str = "usr/lib/systemd/system/x.service";

/// The files of a host with systemd.
fn host(files: &[(&str, &str)]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for path in ["etc", "usr/lib/systemd", "run/systemd"] {
        std::fs::create_dir_all(folder.path().join(path)).unwrap();
    }
    files
        .iter()
        .for_each(|(path, content)| put(folder.path(), path, content).unwrap());
    folder
}

fn starts(files: &[(&str, &str)]) -> Option<String> {
    let machine = host(files);
    let root = Root::new(machine.path());
    Systemd::read(&root)
        .unwrap()
        .starts_service("x.service")
        .unwrap()
}

#[test]
fn a_wanted_unit_is_started() {
    assert_eq!(
        starts(&[(WANTED, LINK), (VENDOR, SERVICE)]),
        Some(format!("/{WANTED}"))
    );
    let required = "usr/lib/systemd/system/a.target.requires/x.service";
    assert_eq!(
        starts(&[(required, LINK), (VENDOR, SERVICE)]),
        Some(format!("/{required}"))
    );
}

#[test]
fn a_missing_masked_or_unwanted_unit_is_not_started() {
    assert_eq!(
        starts(&[(WANTED, LINK)]),
        None,
        "the package was removed and left its link"
    );
    assert_eq!(starts(&[(VENDOR, SERVICE)]), None, "disabled");
    for mask in ["-> /dev/null", ""] {
        for folder in ["etc/systemd/system", "run/systemd/system"] {
            let mask = (&*format!("{folder}/x.service"), mask);
            assert_eq!(
                starts(&[(WANTED, LINK), (VENDOR, SERVICE), mask]),
                None,
                "{mask:?}"
            );
        }
    }
}

#[test]
fn an_override_that_is_not_a_mask_has_no_effect() {
    let own = ("etc/systemd/system/x.service", SERVICE);
    let drop_in = ("etc/systemd/system/x.service.d/override.conf", "");
    assert!(starts(&[(WANTED, LINK), (VENDOR, SERVICE), own, drop_in]).is_some());
}

#[test]
fn a_start_script_is_used_only_without_a_unit() {
    let script = ("etc/rc2.d/S01x", "-> ../init.d/x");
    assert_eq!(starts(&[script]), Some("/etc/rc2.d/S01x".into()));
    assert_eq!(
        starts(&[
            ("etc/rc2.d/K01x", "-> ../init.d/x"),
            ("etc/rc2.d/S01xy", "-> ../init.d/xy")
        ]),
        None
    );
    assert_eq!(starts(&[script, (VENDOR, SERVICE)]), None);
    assert_eq!(
        starts(&[script, ("etc/systemd/system/x.service", "-> /dev/null")]),
        None
    );
}

#[test]
fn a_masked_generator_is_not_used() {
    let installed = ("usr/lib/systemd/system-generators/g", "program");
    let generator = |files: &[(&str, &str)]| {
        let machine = host(files);
        let root = Root::new(machine.path());
        Systemd::read(&root).unwrap().generator("g").unwrap()
    };
    assert_eq!(
        generator(&[installed]).as_deref(),
        Some("/usr/lib/systemd/system-generators/g")
    );
    assert_eq!(
        generator(&[
            installed,
            ("etc/systemd/system-generators/g", "-> /dev/null")
        ]),
        None
    );
    assert_eq!(generator(&[]), None);
}

#[test]
fn without_the_hosts_files_nothing_is_known() {
    let machine = host(&[]);
    let bare = Root::new(&machine.path().join("run"));
    assert_eq!(Systemd::read(&bare).unwrap_err().kind, FailureKind::Absent);
    std::fs::remove_dir_all(machine.path().join("usr")).unwrap();
    let root = Root::new(machine.path());
    let failure = Systemd::read(&root).unwrap_err();
    assert_eq!(
        (failure.kind, failure.what.as_str()),
        (FailureKind::Absent, "the units of the host")
    );
}

#[test]
fn another_init_is_unsupported() {
    let machine = host(&[]);
    std::fs::remove_dir_all(machine.path().join("usr/lib/systemd")).unwrap();
    std::fs::create_dir(machine.path().join("etc/runlevels")).unwrap();
    let root = Root::new(machine.path());
    assert_eq!(
        Systemd::read(&root).unwrap_err().kind,
        FailureKind::Unsupported
    );
}

#[test]
fn an_instance_has_the_file_of_its_template_and_drop_ins_add_to_it() {
    let template = (
        "usr/lib/systemd/system/borg@.timer",
        "[Timer]\nOnCalendar=daily\nPersistent=true\n",
    );
    let wanted = (
        "etc/systemd/system/timers.target.wants/borg@photos.timer",
        "-> /usr/lib/systemd/system/borg@.timer",
    );
    let drop_in = (
        "etc/systemd/system/borg@.timer.d/override.conf",
        "[Timer]\nOnCalendar=\nOnCalendar=02:30\n",
    );
    let machine = host(&[template, wanted, drop_in]);
    let root = Root::new(machine.path());
    let timers = Systemd::read(&root)
        .unwrap()
        .starts(|unit| unit.ends_with(".timer"))
        .unwrap();
    assert_eq!(
        timers,
        [("borg@photos.timer".to_owned(), format!("/{}", wanted.0))]
    );
    let timer = settings(&root, "borg@photos.timer").unwrap().unwrap();
    assert_eq!(
        (
            timer.all("Timer", "OnCalendar"),
            timer.get("Timer", "Persistent")
        ),
        (vec!["02:30"], Some("true"))
    );
    assert_eq!(settings(&root, "other.timer").unwrap(), None);
}
