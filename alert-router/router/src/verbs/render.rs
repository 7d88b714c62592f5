//! `render`: what a phone, Discord or a mail reader would show of a webhook.

use std::io::Read as _;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result, bail};
use gjallarhorn_daemon::clock::machine_time;
use gjallarhorn_daemon::targets::discord::request;
use gjallarhorn_engine::{Limits, Preview, parse, preview};
use gjallarhorn_install::outcome::report;
use gjallarhorn_service::bounded;

use crate::cli::Medium;

/// Renders the webhook in `fixture`.
#[must_use]
pub(crate) fn run(fixture: &Path, target: Medium, source: &str) -> ExitCode {
    report(read(fixture).and_then(|body| shown(&body, target, source)))
}

fn read(fixture: &Path) -> Result<Vec<u8>> {
    let limit = Limits::default().bytes;
    if fixture != Path::new("-") {
        return Ok(bounded::read(fixture, limit)?);
    }
    let mut body = Vec::new();
    std::io::stdin()
        .take(limit as u64 + 1)
        .read_to_end(&mut body)
        .context("read standard input")?;
    Ok(body)
}

fn shown(body: &[u8], target: Medium, source: &str) -> Result<String> {
    let webhook = parse(body, &Limits::default()).context("read the webhook")?;
    let now = machine_time();
    let Some(Preview {
        line,
        discord,
        mail,
    }) = preview(&webhook, source, now)
    else {
        bail!("this webhook causes no message: it has no alert, or only the Watchdog");
    };
    Ok(match target {
        Medium::Line => format!("{line}\n"),
        Medium::Discord => {
            let body = request::create(&discord)?;
            format!("{}\n", String::from_utf8_lossy(&body.bytes))
        }
        Medium::Mail => format!("Subject: {}\n\n{}\n", mail.subject, mail.text),
        Medium::Html => format!("{}\n", mail.html),
    })
}
