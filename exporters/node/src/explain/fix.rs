//! Commands that correct the problems in `explain node`. The runbooks in `rules/runbooks` have more
//! details.

use crate::labels::Restorer;
use crate::swap_causes::Cause;

/// If the name of the node cannot be read.
pub(super) const NODE_NAME: &str = "Let the service read the files of MicroK8s: sudo gjallarhorn-exporter setup\n    \
                                    Or name the node in the configuration (node: node-name: NAME).";

/// If the kernel has no memory control groups.
pub(super) const CGROUPS: &str = "On a Raspberry Pi add to the only line of /boot/firmware/cmdline.txt, and reboot:\n    \
                                  cgroup_enable=memory cgroup_memory=1";

/// The usual name of a restorer.
pub(super) fn name(by: Restorer) -> &'static str {
    match by {
        Restorer::DphysSwapfile => "dphys-swapfile",
        Restorer::RpiSwap => "rpi-swap",
        Restorer::ZramConfig => "zram-config",
        Restorer::ZramTools => "zram-tools",
        Restorer::ZramGenerator => "zram-generator",
        Restorer::Fstab => "fstab",
        Restorer::SwapUnit => "a swap unit",
        Restorer::GptAuto => "systemd-gpt-auto-generator",
        Restorer::Swapspace => "swapspace",
        Restorer::Service => "a service of this host",
    }
}

/// The commands that turn swap off and keep it off.
pub(super) fn commands(cause: &Cause) -> String {
    let unit = cause.file.rsplit('/').next().unwrap_or_default();
    match cause.by {
        Restorer::DphysSwapfile => {
            "sudo systemctl disable --now dphys-swapfile && sudo dphys-swapfile uninstall".into()
        }
        Restorer::RpiSwap => settings(
            "rpi/swap.conf.d",
            "90-no-swap.conf",
            "[Main]\\nMechanism=none\\n",
        ),
        Restorer::ZramGenerator => {
            let zram = cause
                .activates
                .device()
                .and_then(|path| path.rsplit('/').next())
                .unwrap_or("zram0");
            let text = format!("[{zram}]\\nzram-size=0\\n");
            settings(
                "systemd/zram-generator.conf.d",
                &format!("90-no-{zram}.conf"),
                &text,
            )
        }
        Restorer::Fstab => {
            let line = cause.file.rsplit(':').next().unwrap_or_default();
            format!(
                "sudo sed -i.bak '{line}s/^/#/' /etc/fstab && sudo systemctl daemon-reload && sudo swapoff -a"
            )
        }
        // `disable` removes only the links in /etc, and `mask` refuses a unit whose file is there.
        Restorer::SwapUnit if cause.file.starts_with("/etc/") => {
            format!("sudo systemctl disable --now '{unit}'")
        }
        Restorer::SwapUnit | Restorer::GptAuto => {
            format!("sudo swapoff -a && sudo systemctl mask '{unit}'")
        }
        // A link that a package brings stays after `disable`.
        Restorer::ZramConfig | Restorer::ZramTools | Restorer::Swapspace
            if !cause.file.starts_with("/etc/") =>
        {
            format!("sudo systemctl mask --now '{unit}' && sudo swapoff -a")
        }
        Restorer::ZramConfig | Restorer::ZramTools | Restorer::Swapspace | Restorer::Service => {
            let service = if cause.file.starts_with("/etc/rc") {
                unit.get(3..).unwrap_or(unit)
            } else {
                unit
            };
            format!("sudo systemctl disable --now '{service}' && sudo swapoff -a")
        }
    }
}

/// The commands that create a settings file which overrides the others.
fn settings(folder: &str, file: &str, text: &str) -> String {
    format!(
        "sudo mkdir -p /etc/{folder} && printf '{text}' | sudo tee /etc/{folder}/{file} && sudo systemctl daemon-reload && \
         sudo swapoff -a"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::swap_causes::Activates;

    fn ends(by: Restorer, file: &str) -> String {
        commands(&Cause {
            by,
            activates: Activates::Anything,
            file: file.into(),
        })
    }

    #[test]
    fn a_unit_that_a_package_has_enabled_is_masked() {
        for (by, link) in [
            (Restorer::SwapUnit, "swap.target.wants/swapfile.swap"),
            (
                Restorer::ZramConfig,
                "swap.target.wants/zram-config.service",
            ),
        ] {
            let package = ends(by, &format!("/usr/lib/systemd/system/{link}"));
            assert!(package.contains("systemctl mask"), "{package}");
            let own = ends(by, &format!("/etc/systemd/system/{link}"));
            assert!(own.contains("systemctl disable"), "{own}");
        }
    }

    #[test]
    fn a_start_script_is_disabled_with_the_name_of_its_service() {
        let script = ends(Restorer::ZramTools, "/etc/rc2.d/S01zramswap");
        assert!(script.contains("disable --now 'zramswap'"), "{script}");
        let unit = ends(Restorer::Service, "/etc/systemd/system/Swap.service");
        assert!(unit.contains("disable --now 'Swap.service'"), "{unit}");
    }
}
