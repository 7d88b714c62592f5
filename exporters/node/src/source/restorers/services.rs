//! Services that turn swap on: those of known packages, and those that were written for this host.

use gjallarhorn_host::root::absent_is;
use gjallarhorn_host::systemd;
use gjallarhorn_service::Failure;

use super::{Context, SETTINGS_LIMIT, dphys};
use crate::labels::{Kind, Restorer};
use crate::parse::shell::variable;
use crate::swap_causes::{Activates, Cause};

/// A service of a package.
struct Known {
    by: Restorer,
    unit: &'static str,
    activates: Activates,
    /// A settings file and the variables that turn it off when they are `false`.
    settings: Option<(&'static str, &'static [&'static str])>,
}

const KNOWN: &[Known] = &[
    zram(Restorer::ZramConfig, "zram-config.service", None),
    zram(
        Restorer::ZramConfig,
        "armbian-zram-config.service",
        Some(("etc/default/armbian-zram-config", &["ENABLED", "SWAP"])),
    ),
    zram(Restorer::ZramConfig, "zram-swap.service", None),
    zram(Restorer::ZramConfig, "nvzramconfig.service", None),
    zram(Restorer::ZramTools, "zramswap.service", None),
    Known {
        by: Restorer::Swapspace,
        unit: "swapspace.service",
        activates: Activates::Some(Kind::File),
        settings: None,
    },
];

const fn zram(
    by: Restorer,
    unit: &'static str,
    settings: Option<(&'static str, &'static [&'static str])>,
) -> Known {
    Known {
        by,
        unit,
        activates: Activates::Some(Kind::Zram),
        settings,
    }
}

/// The services of one package.
pub(super) fn find(context: &Context<'_>, by: Restorer) -> Result<Vec<Cause>, Failure> {
    let mut causes = Vec::new();
    for known in KNOWN.iter().filter(|known| known.by == by) {
        if let Some(file) = context.systemd()?.starts_service(known.unit)?
            && !is_off(context, known)?
        {
            causes.push(Cause {
                by,
                activates: known.activates.clone(),
                file,
            });
        }
    }
    Ok(causes)
}

fn is_off(context: &Context<'_>, known: &Known) -> Result<bool, Failure> {
    let Some((file, variables)) = known.settings else {
        return Ok(false);
    };
    let text = absent_is(String::new(), context.root.text(file, SETTINGS_LIMIT))?;
    Ok(variables
        .iter()
        .any(|name| variable(&text, name) == Some("false")))
}

/// Services in `/etc/systemd/system` that start at boot and call `swapon`.
pub(super) fn find_own(context: &Context<'_>) -> Result<Vec<Cause>, Failure> {
    let known = |unit: &str| unit == dphys::UNIT || KNOWN.iter().any(|known| known.unit == unit);
    let mut causes = Vec::new();
    for (unit, _) in context
        .systemd()?
        .starts(|unit| unit.ends_with(".service") && !known(unit))?
    {
        let own = systemd::file(context.root, &unit)?.filter(|file| file.starts_with("etc/"));
        if let Some(file) = own
            && calls_swapon(&absent_is(
                Vec::new(),
                context.root.read(&file, SETTINGS_LIMIT),
            )?)
        {
            causes.push(Cause {
                by: Restorer::Service,
                activates: Activates::Anything,
                file: format!("/{file}"),
            });
        }
    }
    Ok(causes)
}

pub(crate) fn calls_swapon(unit: &[u8]) -> bool {
    let text = String::from_utf8_lossy(unit);
    text.lines()
        .any(|line| line.trim_start().starts_with("Exec") && line.contains("swapon"))
}
