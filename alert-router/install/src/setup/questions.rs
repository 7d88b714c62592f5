//! What `setup` asks. A flag answers a question beforehand, and `--yes` leaves out the others.

use anyhow::{Result, bail};
use gjallarhorn_daemon::config::{Config, Heartbeat};
use gjallarhorn_daemon::targets::setup::{Given, Setup};
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_daemon::watch::heartbeat;
use gjallarhorn_service::runtime;
use gjallarhorn_text::duration::exact;

use super::{partner, servers};
use crate::flags::{Options, SetupOptions};

/// What to try if the phone was silent.
pub(super) const DID_NOT_RING: &str = "\
If it did not ring, these are the usual reasons:
- The channel is muted or set to \"Only @mentions\": long press on the channel, Notifications, All Messages.
- Discord is open on a computer, and holds back what would go to the phone: User Settings, Notifications, Push Notification
  Inactive Timeout, the shortest time.
- The phone keeps Discord silent: Do not disturb or Focus, or its battery settings.
Try again with: sudo gjallarhorn-router send-test
More reasons: docs/discord.md in the manual (/usr/share/doc/gjallarhorn-router)
";

const OPEN: &str = "\
The buttons on your phone, a display on the wall and an Alertmanager elsewhere need to reach the router.
May it be reached from another machine?";

/// How many seconds the service should wait beyond the period: enough for a reboot.
const GRACE: u64 = 10 * 60;

/// Asks everything, and checks each answer live.
///
/// # Errors
/// What a flag says cannot be used, or standard input has ended.
pub(super) fn ask_all(
    config: &mut Config,
    setup: &mut Setup,
    options: &Options,
    flags: &SetupOptions,
) -> Result<()> {
    if setup.asks {
        print(
            "Enter takes the answer in brackets. Nothing is changed before the last question.\n\n",
        );
    }
    config.set_up_targets(&flags.targets, setup)?;
    partner::set(config, setup, flags)?;
    // A witness gets no alerts.
    let asks = setup.asks && !partner::is_witness(config);
    listen(
        config,
        &Setup {
            asks,
            ..setup.clone()
        },
        options,
        flags,
    )?;
    servers::find_all(config, asks)?;
    ask_heartbeat(config, setup, flags)
}

/// Takes the heartbeat of the flag, or asks for one.
pub(super) fn ask_heartbeat(
    config: &mut Config,
    setup: &mut Setup,
    flags: &SetupOptions,
) -> Result<()> {
    let (flag, is_set) = (
        flags.heartbeat_url_file.as_deref(),
        config.heartbeat.is_some(),
    );
    let usual = Heartbeat::new(setup.new_file("heartbeat-url"));
    let period = config.heartbeat.as_ref().unwrap_or(&usual).every.get();
    let question = format!(
        "A service outside your house, such as healthchecks.io, can tell you when this machine, its power or the internet fails: the\n\
         router requests a URL there, and the service alerts you when that stops. There, set the period to {} and the grace time to {}.\n\
         URL for these requests",
        exact(period.as_secs()),
        exact(GRACE)
    );
    setup.secret(flag, &question, is_set, |setup, url| {
        set_heartbeat(config, setup, url)
    })
}

/// Sets the URL of the heartbeat, and sends one.
///
/// # Errors
/// The service does not answer with success.
fn set_heartbeat(config: &mut Config, setup: &mut Setup, url: &Given) -> Result<()> {
    let sent = runtime::block_on(async {
        anyhow::Ok(heartbeat::send(&heartbeat::client()?, &url.secret).await)
    })?;
    if let Err(reason) = sent {
        bail!("heartbeat: {reason}");
    }
    print("heartbeat: the service answers\n");
    let old = config.heartbeat.clone();
    let file = old.as_ref().map_or_else(
        || setup.new_file("heartbeat-url"),
        |old| old.url_file.clone(),
    );
    let url_file = setup.store(file, "heartbeat-url", url);
    config.heartbeat = Some(match old {
        Some(old) => Heartbeat { url_file, ..old },
        None => Heartbeat::new(url_file),
    });
    Ok(())
}

/// Where the router listens. It always gets a token, so that other machines may reach it.
pub(super) fn listen(
    config: &mut Config,
    setup: &Setup,
    options: &Options,
    flags: &SetupOptions,
) -> Result<()> {
    let is_open = config.is_open();
    if !options.listen.is_empty() {
        config.listen.clone_from(&options.listen);
    } else if setup.asks && ask_yes(OPEN, is_open)? != is_open {
        config.listen = if is_open {
            Config::default().listen
        } else {
            vec![":19193".to_owned()]
        };
    }
    if let Some(url) = &flags.external_url {
        config.external_url = Some(if url.contains("://") {
            url.clone()
        } else {
            format!("http://{url}")
        });
    }
    if let Some(folder) = &options.state_dir {
        config.state_dir.clone_from(folder);
    }
    if config.endpoint.bearer_token_files.is_empty() {
        config
            .endpoint
            .bearer_token_files
            .push(setup.new_file("token"));
    }
    Ok(())
}
