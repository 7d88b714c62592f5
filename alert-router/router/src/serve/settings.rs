//! Reads all that the router needs to run, at its start and at a reload: the file, the secrets, the
//! certificates and `web.yaml`.
//!
//! A router that has run before does not refuse to start, because nobody would hear of that. It
//! takes what it can use, and reports the rest as a [`Fault`].

use std::error::Error;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, anyhow, ensure};
use gjallarhorn_client::{Client, Settings as ClientSettings};
use gjallarhorn_engine::{Fault, Policy};
use gjallarhorn_service::config::ConfigError;
use gjallarhorn_service::http::WebConfig;
use tracing::{error, warn};

use super::reload::{Content, Source};
use super::sockets::Sockets;
use super::{boot, last_good};
use crate::config::file::Config;
use crate::installation::machine;
use crate::secrets::Credentials;

/// All that can fail is in here, so that the parts of the router start with it.
#[derive(Debug)]
pub(crate) struct Settings {
    pub(super) content: Content,
    pub(super) credentials: Credentials,
    pub(super) web_config: Option<WebConfig>,
    pub(super) policy: Policy,
    /// Why they are not those of the file.
    pub(super) fault: Option<Fault>,
    /// `web.yaml` cannot be used. Without its TLS and its users, nothing is served.
    pub(super) is_closed: bool,
}

/// Where the settings come from.
#[derive(Clone, Debug)]
pub(crate) struct Loader {
    pub(crate) source: Source,
    /// The value of `--web.config.file`.
    pub(crate) web_file: Option<PathBuf>,
}

/// Why the router does not start.
#[derive(Debug)]
pub(crate) struct Refusal {
    pub(crate) error: anyhow::Error,
    /// The mistake is in the file itself.
    pub(crate) is_in_file: bool,
}

impl Loader {
    /// The settings and the sockets for a start.
    pub(crate) fn start(&self) -> Result<(Settings, Sockets), Refusal> {
        let file = self.read_file(&self.source);
        let is_in_file = file.is_err();
        let content = file.as_ref().ok().cloned();
        let error = match file.and_then(|content| bound(self.whole(content)?)) {
            Ok((settings, sockets)) => {
                last_good::store(&self.source, &settings.content);
                return Ok((settings, sockets));
            }
            Err(error) => error,
        };
        if let Some(started) = self.fall_back(content.clone(), &error) {
            error!(
                error = format!("{error:#}"),
                "cannot start as configured, alerts are delivered with what works"
            );
            return Ok(started);
        }
        // The targets were deleted with their secrets, so the person wants none.
        if let Ok(content) = self.source.content()
            && content.config.remote_targets().next().is_none()
            && let Ok(started) = self.whole(content).and_then(bound)
        {
            return Ok(started);
        }
        let is_in_file = is_in_file && self.source.file().is_some();
        Err(Refusal { error, is_in_file })
    }

    /// The settings for a reload of a router with this `state_dir`. `may_listen` tries their
    /// addresses.
    pub(super) fn reload(
        &self,
        state_dir: &Path,
        may_listen: impl Fn(&[String]) -> Result<()>,
    ) -> Result<Settings> {
        // A damaged file may no longer say where its copy is.
        let mut of_copy = self.source.clone();
        of_copy.overrides.state_dir = Some(state_dir.to_owned());
        let settings = self.whole(self.read_file(&of_copy)?)?;
        may_listen(&settings.content.config.listen)?;
        last_good::store(&self.source, &settings.content);
        Ok(settings)
    }

    /// `of_copy` leads to the last good file.
    fn read_file(&self, of_copy: &Source) -> Result<Content> {
        let content = self.source.content().map_err(anyhow::Error::from_boxed)?;
        match last_good::lost_targets(of_copy, &content.config) {
            Some(mistake) => Err(anyhow!(mistake)),
            None => Ok(content),
        }
    }

    /// The settings, if nothing is missing.
    fn whole(&self, content: Content) -> Result<Settings> {
        let config = &content.config;
        let web_config = WebConfig::find(self.web_file.as_deref())?;
        let credentials = config.credentials()?;
        for path in config.certificate_files() {
            try_certificate(credentials.certificate(Some(path)))
                .with_context(|| path.display().to_string())?;
        }
        Settings::new(content, credentials, web_config)
    }

    /// The settings without the files that cannot be used.
    fn partial(&self, content: Content) -> Result<Settings> {
        let config = &content.config;
        let mut certificates = config.certificate_files();
        certificates.retain(|path| is_certificate(path));
        let credentials = Credentials::read_available(&config.secret_files(), &certificates);
        let unusable = without_secret(config, &credentials);
        // A router that ends is at least reported by Alertmanager, or by its heartbeat.
        ensure!(
            unusable.len() < config.remote_targets().count(),
            "no target can be used"
        );
        let web_config = WebConfig::find(self.web_file.as_deref());
        Ok(Settings {
            is_closed: web_config.is_err(),
            fault: Some(incomplete(&unusable)),
            ..Settings::new(content, credentials, web_config.ok().flatten())?
        })
    }

    /// The first of these that works: the last good file, the parts of the file, the parts of the
    /// last good file.
    fn fall_back(&self, file: Option<Content>, why: &anyhow::Error) -> Option<(Settings, Sockets)> {
        let last = last_good::load(&self.source);
        let attempt = |settings: Result<Settings>| settings.and_then(bound).ok();
        // Without a target, nobody would hear of the fault.
        if let Some(last) = &last
            && last.config.remote_targets().next().is_some()
            && let Some((mut settings, sockets)) = attempt(self.whole(last.clone()))
        {
            settings.fault = Some(not_started(why));
            return Some((settings, sockets));
        }
        // A person watches the first start, and sees its error.
        if let Some(file) = file
            && file.config.state_dir.join("journal.db").exists()
            && let Some(started) = attempt(self.partial(file))
        {
            return Some(started);
        }
        attempt(self.partial(last?))
    }
}

impl Settings {
    pub(crate) fn new(
        content: Content,
        credentials: Credentials,
        web_config: Option<WebConfig>,
    ) -> Result<Settings> {
        content.warnings.iter().for_each(|one| warn!("{one}"));
        // This is not fatal: without the directory alerts are delivered from memory, and the
        // journal reports the error.
        let _ = std::fs::create_dir_all(&content.config.state_dir);
        Ok(Settings {
            policy: boot::current_policy(&content.config)?,
            content,
            credentials,
            web_config,
            fault: None,
            is_closed: false,
        })
    }
}

/// The targets of which a secret was not read.
pub(super) fn without_secret(config: &Config, credentials: &Credentials) -> Vec<String> {
    let lacks_secret = |name: &&str| {
        let files = config.secret_files_of(name);
        files
            .iter()
            .any(|file| credentials.secrets.get(file).is_none())
    };
    let names = config.remote_targets().map(|(name, _)| name);
    names.filter(lacks_secret).map(str::to_owned).collect()
}

fn bound(settings: Settings) -> Result<(Settings, Sockets)> {
    let sockets = Sockets::open(&settings.content.config.listen)?;
    Ok((settings, sockets))
}

fn try_certificate(pem: Option<Vec<u8>>) -> Result<()> {
    Client::new(ClientSettings {
        extra_roots: pem,
        ..ClientSettings::default()
    })?;
    Ok(())
}

fn is_certificate(path: &Path) -> bool {
    Credentials::read(&[], &[path])
        .is_ok_and(|read| try_certificate(read.certificate(Some(path))).is_ok())
}

// These texts do not repeat the error, because it may quote a secret that was typed into the file.

/// The alert about a reload that was refused.
pub(super) fn not_reloaded(why: &anyhow::Error) -> Fault {
    fault(
        &format!(
            "alert router refused its new configuration{}, the old one runs",
            line(why)
        ),
        "Alerts are delivered as before. Nothing of the new configuration is in force.",
    )
}

fn not_started(why: &anyhow::Error) -> Fault {
    fault(
        &format!(
            "alert router cannot use its configuration{}, the last good one runs",
            line(why)
        ),
        "Alerts are delivered as before the last change of the configuration.",
    )
}

/// `unusable` are the targets without their secret.
fn incomplete(unusable: &[String]) -> Fault {
    let summary = match unusable {
        [] => "alert router cannot use a secret, a certificate or web.yaml. Alerts may be missing"
            .to_owned(),
        names => format!(
            "alert router cannot read the secret of {}, no alert goes there",
            names.join(", ")
        ),
    };
    fault(
        &summary,
        "It runs without what it cannot use. Alerts for a target that lacks its secret wait.",
    )
}

fn fault(summary: &str, description: &str) -> Fault {
    Fault::new(
        &machine(),
        summary,
        "`sudo gjallarhorn-router check` names the mistake. Correct it, then `sudo systemctl reload gjallarhorn-router`",
        description,
        "alert router runs with its configuration",
    )
}

/// ` (line 12)`, if the mistake has one.
fn line(why: &anyhow::Error) -> String {
    let cause = why.downcast_ref::<Box<dyn Error + Send + Sync>>();
    match cause.and_then(|cause| cause.downcast_ref()) {
        Some(ConfigError::Wrong { line, .. }) => format!(" (line {line})"),
        _ => String::new(),
    }
}
