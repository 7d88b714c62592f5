//! The flags for a second router on another machine: `--partner`, `--standby`, `--token-file` and
//! `--witness`.

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_daemon::config::{Config, Partner, PartnerRole};
use gjallarhorn_daemon::names::{host_of, is_host, is_this_machine};
use gjallarhorn_daemon::targets::setup::{Given, Setup};
use gjallarhorn_daemon::terminal::ask_secret;

use crate::flags::SetupOptions;

/// Sets the section `partner` as the flags say. A new standby gets the token of its primary.
///
/// # Errors
/// The host is none, or the token is missing.
pub(super) fn set(config: &mut Config, setup: &mut Setup, flags: &SetupOptions) -> Result<()> {
    let role = match (&flags.witness, flags.standby) {
        (Some(_), _) => PartnerRole::Witness,
        (None, true) => PartnerRole::Standby,
        (None, false) => PartnerRole::Primary,
    };
    let Some(host) = flags.witness.as_ref().or(flags.partner.as_ref()) else {
        return Ok(());
    };
    ensure!(
        is_host(host) && !host.contains(':') && !is_this_machine(host),
        "`{}` is not the name of another machine. Write it without a scheme or a port",
        host.escape_debug()
    );
    let old = config
        .partner
        .take()
        .filter(|old| host_of(&old.url).is_some_and(|old| old.eq_ignore_ascii_case(host)));
    let is_new_standby = flags.standby && old.as_ref().is_none_or(|old| old.role != role);
    config.partner = Some(old.map_or_else(
        || Partner::new(format!("http://{host}:19193"), role),
        |old| Partner { role, ..old },
    ));
    let question =
        format!("The token of {host}, which `sudo cat /etc/gjallarhorn/token` prints there");
    let token = match &flags.token_file {
        Some(file) => Given::in_file(file)?,
        None if !is_new_standby => return Ok(()),
        None if flags.yes => bail!(
            "both routers need the same token: copy /etc/gjallarhorn/token of {host}, and name it with --token-file"
        ),
        None => Given::typed(
            ask_secret(&question, "none")?
                .context("nothing was changed: both routers need the same token")?,
        ),
    };
    let files = &mut config.endpoint.bearer_token_files;
    let old = if files.is_empty() {
        setup.new_file("token")
    } else {
        files.remove(0)
    };
    files.insert(0, setup.store(old, "token", &token));
    Ok(())
}

/// Whether this router only watches another one.
pub(super) fn is_witness(config: &Config) -> bool {
    config
        .partner
        .as_ref()
        .is_some_and(|partner| partner.role == PartnerRole::Witness)
}
