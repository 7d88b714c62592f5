//! `rpi-swap` of Raspberry Pi OS: a generator that creates swap, unless `Mechanism=none` is set.

use gjallarhorn_host::settings::Settings;
use gjallarhorn_service::Failure;

use super::Context;
use crate::labels::Restorer;
use crate::parse::rpi_swap::{Mechanism, mechanism};
use crate::swap_causes::{Activates, Cause};

const GENERATOR: &str = "rpi-swap-generator";
/// swap.conf(5) of the package.
const FOLDERS: [&str; 4] = ["etc/rpi", "run/rpi", "usr/local/lib/rpi", "usr/lib/rpi"];

pub(super) fn find(context: &Context<'_>) -> Result<Vec<Cause>, Failure> {
    let Some(generator) = context.systemd()?.generator(GENERATOR)? else {
        return Ok(Vec::new());
    };
    let settings = Settings::read(context.root, &FOLDERS, "swap.conf", |_| false)?;
    let (path, can_start) = match mechanism(&settings.merged()) {
        Mechanism::Off => return Ok(Vec::new()),
        Mechanism::Zram => ("/dev/zram0".to_owned(), context.can_set_up("zram0")?),
        Mechanism::File(path) => (path.clone(), context.can_start(&path)?),
    };
    // Without a settings file it creates swap, so the file of the cause is the generator itself.
    let file = settings
        .file_that(|ini| ini.get("Main", "Mechanism").is_some())
        .unwrap_or(&generator)
        .to_owned();
    let cause = Cause {
        by: Restorer::RpiSwap,
        activates: Activates::Device(path),
        file,
    };
    Ok(can_start.then_some(cause).into_iter().collect())
}
