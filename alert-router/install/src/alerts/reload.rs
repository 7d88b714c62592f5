//! Has Prometheus load new rules, and sees whether it did.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_daemon::api::Api;

use super::folder::{FOLDER, limited, outcome};
use super::names::shown;
use super::prometheus::{Difference, Loaded};
use super::remark::{Remark, Verdict};
use super::source::RuleFile;

/// How often Prometheus is asked after a signal, with a second in between.
const TRIES: u32 = 20;

/// How Prometheus was told.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Told {
    /// It has finished the reload.
    ByRequest,
    BySignal,
    Not,
}

/// Reloads Prometheus, by its API or as a service of this machine, and says whether it has these
/// files.
pub(super) async fn reload(api: Option<&Api>, folder: &Path, files: &[RuleFile]) -> Remark {
    let told = match tell(api, folder).await {
        Ok(told) => told,
        Err(error) => return Verdict::NotInForce.because(format!("{error:#}")),
    };
    let advice = format!(
        "`rule_files` in prometheus.yml needs {}/*.yaml, in place of other rule files of Gjallarhorn",
        folder.display()
    );
    let Some(api) = api else {
        let start = if told == Told::Not {
            "reload Prometheus"
        } else {
            "Prometheus was reloaded"
        };
        return Verdict::NotChecked.because(format!(
            "{start}. {advice}. With --prometheus URL, this command checks that"
        ));
    };
    let mut tries = if told == Told::BySignal { TRIES } else { 0 };
    loop {
        let found = Loaded::ask(api).await.and_then(|loaded| {
            let of_own = (!loaded.has_own(files)).then_some(Difference::Other(None));
            Ok((loaded.difference(files)?.or(of_own), loaded.uses(folder)))
        });
        let text = match found {
            Ok((None, _)) if told == Told::Not => {
                return Verdict::InForce.because("Prometheus has these settings. If a file was written, reload it");
            }
            Ok((None, _)) => return Verdict::InForce.because("Prometheus was reloaded and has these rules"),
            _ if tries > 0 => {
                tries -= 1;
                tokio::time::sleep(Duration::from_secs(1)).await;
                continue;
            }
            Err(error) => return Verdict::NotChecked.because(format!("{error:#}. Start or reload Prometheus")),
            Ok((Some(Difference::Twice(one, other)), _)) => {
                format!("Prometheus loads both {one} and {other}. {advice}")
            }
            Ok((_, true)) if told == Told::Not => {
                "reload Prometheus: it does not accept reload requests here".to_owned()
            }
            Ok((_, true)) => {
                "Prometheus has kept its old rules. See why: promtool check config /etc/prometheus/prometheus.yml"
                    .to_owned()
            }
            Ok((_, false)) if told == Told::Not => format!("reload Prometheus. {advice}"),
            Ok((_, false)) => format!("Prometheus was reloaded, but has other rules. {advice}"),
        };
        return Verdict::NotInForce.because(text);
    }
}

async fn tell(api: Option<&Api>, folder: &Path) -> Result<Told> {
    // Without --web.enable-lifecycle the answer is 403.
    if let Some(api) = api
        && let Ok(response) = api.post("/-/reload", String::new()).await
    {
        match response.status {
            200 => return Ok(Told::ByRequest),
            500 => bail!(
                "Prometheus refuses to reload: {}",
                shown(&String::from_utf8_lossy(&response.body))
            ),
            _ => {}
        }
    }
    // The Prometheus of this machine may not be the one that another folder is for.
    let is_active = || {
        matches!(
            outcome(limited("systemctl").args(["--quiet", "is-active", "prometheus"])),
            Ok(Some(()))
        )
    };
    if folder != Path::new(FOLDER) || !is_active() {
        return Ok(Told::Not);
    }
    // Not every unit has a command for `systemctl reload`.
    let signal = ["kill", "--signal=HUP", "--kill-who=main", "prometheus"];
    outcome(limited("systemctl").args(signal)).context("Prometheus cannot be reloaded")?;
    Ok(Told::BySignal)
}
