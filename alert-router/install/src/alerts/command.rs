//! `alerts` lists the alerts with their values, and `alerts apply` puts the settings into force.

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Result, anyhow};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::installation::{CHART, COMMANDS};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_release::Destination;
use gjallarhorn_service::runtime;

use crate::alerts::own::Own;
use crate::alerts::remark::{Remark, Verdict};
use crate::alerts::{self, Source, chart, folder, list, prometheus, reload, review};
use crate::flags::{AlertsOptions, AlertsVerb, Options};
use crate::outcome::{FAILED, WRONG, complain, read_config, report};

/// Does what was asked.
pub fn run(options: &Options, flags: &AlertsOptions) -> ExitCode {
    if matches!(flags.verb, Some(AlertsVerb::Schema)) {
        return report(alerts::schema());
    }
    if CHART.is_some() && matches!(flags.verb, Some(AlertsVerb::Apply { .. })) {
        complain(
            anyhow!(
                "Helm makes the rules of this installation. Change {}",
                chart::VALUES
            )
            .as_ref(),
        );
        return WRONG.into();
    }
    let found = match &flags.settings {
        Some(file) => Source::read(file),
        None => Source::find(&alerts::beside(options.config.as_deref())),
    };
    let Ok(source) = found.map_err(|error| complain(error.as_ref())) else {
        return WRONG.into();
    };
    let Some(config) = read_config(&options.source()) else {
        return WRONG.into();
    };
    let url = flags.prometheus.as_ref().or(config.prometheus.as_ref());
    let remarks = runtime::block_on(async {
        match &flags.verb {
            Some(AlertsVerb::Apply { folder, force }) => {
                let own = Own::read(options.config.as_deref(), folder);
                apply(&source, own, folder, *force, url, &config).await
            }
            _ => {
                // A remark says so if Prometheus cannot be asked.
                let loaded = match *CHART {
                    Some(_) => chart::loaded_alerts(url, &config).await.ok(),
                    None => None,
                };
                print(&list::table(&source, loaded.as_ref())?);
                let own = Own::read(options.config.as_deref(), Path::new(alerts::FOLDER));
                review::remarks(&source, &own, url, &config).await
            }
        }
    });
    let Ok(remarks) = remarks.map_err(|error| complain(error.as_ref())) else {
        return FAILED.into();
    };
    for Remark { verdict, text } in &remarks {
        let head = match verdict {
            Verdict::InForce => "in force",
            Verdict::Doubtful => "warning",
            Verdict::NotChecked => "not checked",
            Verdict::NotInForce => "not in force",
        };
        print(&format!("{head}: {}\n", COMMANDS.replace(text)));
    }
    if remarks
        .iter()
        .any(|remark| remark.verdict == Verdict::NotInForce)
    {
        FAILED.into()
    } else {
        ExitCode::SUCCESS
    }
}

async fn apply(
    source: &Source,
    own: Own,
    folder: &Path,
    force: bool,
    url: Option<&String>,
    config: &Config,
) -> Result<Vec<Remark>> {
    let folder = &std::path::absolute(folder)?
        .components()
        .collect::<std::path::PathBuf>();
    let api = url.map(|url| prometheus::api_at(url, config)).transpose()?;
    let files = [source.rule_files()?, own.files].concat();
    print(&list::changes(source)?);
    print(&folder::write(folder, &files, force)?);
    let mut remarks = vec![reload::reload(api.as_ref(), folder, &files).await];
    remarks.extend(own.mistakes);
    remarks.extend(review::doubts(source, api.as_ref()).await?);
    Ok(remarks)
}

/// `rules --plain`.
pub fn write_plain(options: &Options, to: &Destination) -> ExitCode {
    let found = Source::find(&alerts::beside(options.config.as_deref()));
    let Ok(source) = found.map_err(|error| complain(error.as_ref())) else {
        return WRONG.into();
    };
    report(plain(&source, to))
}

fn plain(source: &Source, to: &Destination) -> Result<String> {
    let mut files = Vec::new();
    for (name, text) in source.plain_rule_files()? {
        match text {
            Some(text) => files.push((name, text)),
            // Alerts that were switched off must not stay in a file of an earlier run.
            None if to.has(&name) => files.push((name, "groups: []\n".to_owned())),
            None => {}
        }
    }
    let folder = to.write_rule_files(files)?;
    let changes = list::changes(source)?;
    Ok(format!(
        "{changes}Wrote the plain alert rules. To use all of them, load {folder}/*.yaml in place of the default rules.\n"
    ))
}
