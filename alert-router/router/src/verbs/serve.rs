//! `serve`: read everything that can fail, bind, then run.

use std::process::ExitCode;

use anyhow::Result;
use gjallarhorn_service::http::{Listeners, WebConfig};
use gjallarhorn_service::{log, runtime};

use super::cli::Options;
use super::{FAILED, WRONG, complain};
use crate::config::Config;
use crate::secrets::Credentials;
use crate::serve::reload::{Overrides, Source};
use crate::serve::{self, Prepared};

/// Serves until the process is told to stop.
#[must_use]
pub fn run(options: &Options) -> ExitCode {
    log::init(
        options.log_level.unwrap_or(log::Level::INFO),
        options.log_format,
    );
    let source = source(options);
    let config = match source.read() {
        Ok(config) => config,
        Err(error) => {
            complain(error.as_ref());
            return WRONG.into();
        }
    };
    source
        .warnings()
        .iter()
        .for_each(|warning| tracing::warn!("{warning}"));
    match prepare(options, config, source)
        .and_then(|prepared| runtime::block_on(serve::run(prepared)))
    {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}

/// Where the configuration stands, with the flags above it.
#[must_use]
pub fn source(options: &Options) -> Source {
    Source {
        path: options.config.clone(),
        overrides: Overrides {
            listen: options.listen.clone(),
            state_dir: options.state_dir.clone(),
        },
        allow_unauthenticated: options.allow_unauthenticated,
    }
}

fn prepare(options: &Options, config: Config, source: Source) -> Result<Prepared> {
    let web_config = WebConfig::find(options.web_config.as_deref())?;
    let credentials = Credentials::read(&config.secret_files(), &config.certificate_files())?;
    // This is not fatal: without the directory alerts are delivered from memory, and the journal
    // reports the error.
    let _ = std::fs::create_dir_all(&config.state_dir);
    let listeners = match Listeners::from_systemd()? {
        Some(listeners) => listeners,
        None => Listeners::bind(&config.listen)?,
    };
    Ok(Prepared {
        config,
        credentials,
        listeners,
        web_config,
        source,
    })
}
