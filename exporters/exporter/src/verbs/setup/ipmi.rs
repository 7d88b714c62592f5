//! Offers Debian's `ipmi_exporter` on a host with a BMC, and confines it to that BMC.
//!
//! As Debian ships it, it may not read the BMC, and `/ipmi?target=HOST` asks any other host. Our
//! two files are written before the package is installed, so it never runs like that.

use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;

use anyhow::Result;
use gjallarhorn_service::config::parse;
use gjallarhorn_service::setup::{Setup, Step};
use gjallarhorn_setup::plan::File;
use gjallarhorn_setup::system;

use super::file;
use crate::cli::SetupFlags;
use crate::clients::Network;
use crate::registry::Settings;

/// Also the name of its service.
const PACKAGE: &str = "prometheus-ipmi-exporter";
const PORT: u16 = 9290;
/// A container sees `/sys/class/ipmi` of its host, but not this device.
const DEVICE: &str = "dev/ipmi0";
const PROGRAM: &str = "usr/bin/prometheus-ipmi-exporter";
/// Where its maker's archive is usually unpacked.
const OTHER_PROGRAM: &str = "usr/local/bin/ipmi_exporter";
const FOLDER: &str = "etc/systemd/system/prometheus-ipmi-exporter.service.d";
/// If it exists, the package was installed by us.
const DROP_IN: &str = "etc/systemd/system/prometheus-ipmi-exporter.service.d/gjallarhorn.conf";
const CONFIG: &str = "etc/prometheus/ipmi_gjallarhorn.yml";
const APT: &str = "apt-get --yes -o DPkg::Lock::Timeout=300";

const OFFER: &str = "This host has a BMC, such as an iDRAC. Debian's prometheus-ipmi-exporter can \
                     read its power supplies, fans,\nRAID battery and drive slots.";
const HEAD: &str = "# Written by `gjallarhorn-exporter setup`, and deleted by `setup --undo`.\n";

/// The exporter appends `--config-file PIPE`, and `-h HOST` for a target. The pipe must be read, or
/// each scrape leaves a thread behind. Without `--shared-sensors`, only the first of the drive
/// slots that share a record is read. `--entity-sensor-names` could give them all the same name.
const MODULES: &str = r#"modules:
  default:
    driver: OPENIPMI
    collectors: [ipmi]
    # The shell drops the host that a request names.
    collector_cmd: {ipmi: sh}
    default_args:
      ipmi:
        - -c
        - >-
          exec /usr/sbin/ipmi-sensors "$1" "$2" --sdr-cache-directory=/tmp --sdr-cache-recreate --quiet-cache
          --shared-sensors --ignore-not-available-sensors --ignore-unrecognized-events
          --comma-separated-output --no-header-output --output-event-bitmask --output-sensor-state
        - sh
"#;

const UNIT: &str = "\
[Unit]
Wants=modprobe@ipmi_devintf.service
After=modprobe@ipmi_devintf.service
[Service]
ExecStart=
ExecStart=/usr/bin/prometheus-ipmi-exporter --config.file=/etc/prometheus/ipmi_gjallarhorn.yml --freeipmi.path=/bin
# FreeIPMI refuses every other user. It gets no capability, and no device but the BMC.
User=root
CapabilityBoundingSet=
NoNewPrivileges=yes
DevicePolicy=closed
DeviceAllow=char-ipmidev rw
ProtectSystem=strict
ProtectHome=yes
PrivateTmp=yes
ProtectProc=invisible
ProtectKernelTunables=yes
ProtectControlGroups=yes
RestrictNamespaces=yes
ReadOnlyPaths=/run
# It answers, but can open no connection and send no datagram.
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallFilter=~connect sendto sendmsg sendmmsg @aio
SystemCallErrorNumber=EPERM
";

/// Adds its files to the plan, and returns the steps that follow them. `config` is the new
/// configuration of our exporter.
pub(super) fn steps(
    config: &str,
    files: &mut Vec<File<()>>,
    flags: &SetupFlags,
    setup: &mut Setup<'_>,
) -> Result<Vec<Step>> {
    let root = setup.root;
    let (is_ours, is_installed) = (root.join(DROP_IN).exists(), root.join(PROGRAM).exists());
    if flags.undo {
        return if is_ours { undo(setup) } else { Ok(Vec::new()) };
    }

    let is_set_up = is_ours && is_installed;
    if !is_set_up && !is_wanted(flags, setup)? {
        return Ok(Vec::new());
    }

    let allowed = parse::<Settings>("the new configuration", config)?.allow_from;
    let own = [
        file(&root.join(CONFIG), Some(format!("{HEAD}{MODULES}")))?,
        file(&root.join(DROP_IN), Some(drop_in(&allowed)))?,
    ];
    let is_changed = own.iter().any(File::is_needed);
    files.extend(own);

    Ok(if !is_installed {
        vec![Step::Run {
            command: format!(
                "{APT} -o DPkg::Options::=--force-confold install --no-install-recommends {PACKAGE}"
            ),
            advice: Some("The BMC is not watched yet. Repair apt, and run `setup` again".into()),
        }]
    } else if is_changed {
        vec![
            Step::run("systemctl daemon-reload"),
            Step::run(format!("systemctl try-restart {PACKAGE}")),
        ]
    } else {
        Vec::new()
    })
}

/// Makes the offer, if the host has a BMC that nothing reads yet.
fn is_wanted(flags: &SetupFlags, setup: &mut Setup<'_>) -> Result<bool> {
    let has = |path| setup.root.join(path).exists();
    if !has(DEVICE) {
        return Ok(false);
    }

    let is_this_host = setup.root == Path::new("/");
    let is_port_taken = is_this_host && TcpListener::bind((Ipv4Addr::UNSPECIFIED, PORT)).is_err();
    if has(PROGRAM) || has(OTHER_PROGRAM) || is_port_taken {
        setup.print(&format!(
            "\nThis host has an ipmi_exporter of its own, or another program on port {PORT}. \
             That stays as it is.\n"
        ))?;
        return Ok(false);
    }
    if !has("usr/bin/apt-get") {
        return Ok(false);
    }

    if !setup.may_ask {
        let how = if flags.yes {
            "To install it, run `setup` without --yes."
        } else {
            "If you agree, it is installed."
        };
        setup.print(&format!("\n{OFFER} {how}\n"))?;
        return Ok(!flags.yes);
    }
    let is_agreed = setup.confirm(&format!("\n{OFFER} Install it?"), true)?;
    if is_agreed && is_this_host {
        // Not a step, because a third party's source that is out of order must not stop the run.
        drop(system::run(600, &["apt-get", "update"]));
    }
    Ok(is_agreed)
}

fn drop_in(allowed: &[Network]) -> String {
    let mut text = format!("{HEAD}{UNIT}");
    if !allowed.is_empty() {
        let allowed: Vec<String> = allowed.iter().map(Network::to_string).collect();
        text.push_str("# From `allow-from`.\nIPAddressDeny=any\nIPAddressAllow=localhost ");
        text.push_str(&(allowed.join(" ") + "\n"));
    }
    text
}

/// The package goes first: without our files, it would start as Debian ships it.
fn undo(setup: &mut Setup<'_>) -> Result<Vec<Step>> {
    let root = setup.root;
    setup.print(&format!(
        "{PACKAGE} will be removed, with /{CONFIG} and /{DROP_IN}.\n"
    ))?;

    let is_installed = root.join(PROGRAM).exists();
    let remove = is_installed.then(|| Step::run(format!("{APT} remove {PACKAGE}")));
    let delete = [
        Step::Delete(root.join(CONFIG)),
        Step::Delete(root.join(DROP_IN)),
        Step::DeleteEmptyFolder(root.join(FOLDER)),
    ];
    Ok(remove.into_iter().chain(delete).collect())
}

#[cfg(test)]
mod tests {
    use clap::{Args as _, Command, FromArgMatches as _};
    use gjallarhorn_service::testing::with_setup;
    use gjallarhorn_setup::{apply, plan};
    use tempfile::TempDir;

    use super::*;

    const SERVER: [&str; 2] = [DEVICE, "usr/bin/apt-get"];
    const NOTHING: (usize, Vec<Step>) = (0, Vec::new());

    fn add(host: &TempDir, path: &str) {
        let step = Step::Write(host.path().join(path), String::new());
        step.apply().unwrap();
    }

    fn host(paths: &[&str]) -> TempDir {
        let host = tempfile::tempdir().unwrap();
        paths.iter().for_each(|path| add(&host, path));
        host
    }

    /// Writes the files. Returns how many have changed, and the steps.
    fn run(host: &TempDir, flags: &str, answer: &str, config: &str) -> (usize, Vec<Step>) {
        let words = ["setup"].into_iter().chain(flags.split_whitespace());
        let matches = SetupFlags::augment_args(Command::new("setup")).get_matches_from(words);
        let flags = SetupFlags::from_arg_matches(&matches).unwrap();
        let mut files = Vec::new();
        let (steps, _) = with_setup(host.path(), answer, |setup| {
            setup.may_ask = !flags.yes && !flags.dry_run;
            steps(config, &mut files, &flags, setup).unwrap()
        });
        let files = plan::needed(files);
        apply::write_all(&files).unwrap();
        (files.len(), steps)
    }

    fn runs(step: &Step, words: &str) -> bool {
        step.command().is_some_and(|all| all.contains(words))
    }

    #[test]
    fn it_is_installed_only_with_a_bmc_and_an_answer() {
        assert_eq!(run(&host(&SERVER[1..]), "", "\n", ""), NOTHING);
        for (flags, answer) in [("", "n\n"), ("", ""), ("--yes", "\n"), ("--undo", "\n")] {
            assert_eq!(run(&host(&SERVER), flags, answer, ""), NOTHING);
        }
        for (flags, answer) in [("", "\n"), ("--dry-run", "")] {
            let (files, steps) = run(&host(&SERVER), flags, answer, "");
            assert!(files == 2 && runs(&steps[0], "install --no-install-recommends"));
        }
    }

    #[test]
    fn the_exporter_of_the_owner_is_left_alone() {
        for program in [PROGRAM, OTHER_PROGRAM] {
            let host = host(&SERVER);
            add(&host, program);
            assert_eq!(run(&host, "", "\n", ""), NOTHING);
            assert_eq!(run(&host, "--undo", "\n", ""), NOTHING);
        }
    }

    #[test]
    fn a_later_run_changes_only_who_may_ask() {
        let host = host(&SERVER);
        run(&host, "", "\n", "");
        add(&host, PROGRAM);
        assert_eq!(run(&host, "", "\n", ""), NOTHING);

        let (files, steps) = run(&host, "--yes", "", "allow-from: [10.0.0.2, 'fd00::/64']");
        assert!(files == 1 && runs(&steps[1], "try-restart"));
        let text = file(&host.path().join(DROP_IN), None).unwrap().old.unwrap();
        assert!(text.ends_with("Deny=any\nIPAddressAllow=localhost 10.0.0.2 fd00::/64\n"));
    }

    #[test]
    fn undo_removes_the_package_before_what_confines_it() {
        let host = host(&[DROP_IN, CONFIG, PROGRAM]);
        let (files, steps) = run(&host, "--undo", "", "");
        assert!(files == 0 && runs(&steps[0], " remove "));
        assert!(steps.contains(&Step::Delete(host.path().join(DROP_IN))));
    }
}
