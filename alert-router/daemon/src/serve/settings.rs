//! Reads all that the router needs to run, at its start and at a reload: the file, the secrets, the
//! certificates and `web.yaml`.
//!
//! One rule holds for both: the whole file is used, or it is refused. The last good one then runs,
//! and a [`Fault`] says so. A router that can use none of its targets could not say that. It does
//! not start, so that Alertmanager rings.

use std::error::Error;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, anyhow};
use gjallarhorn_client::{Client, Settings as ClientSettings};
use gjallarhorn_engine::{Fault, Policy};
use gjallarhorn_service::config::ConfigError;
use gjallarhorn_service::http::WebConfig;
use gjallarhorn_service::secret::environment;
use tracing::{error, warn};

use super::boot;
use super::sockets::Sockets;
use crate::config::source::{Content, Source};
use crate::config::{Config, last_good};
use crate::installation::machine;
use crate::secrets::Credentials;

const CORRECT_IT: &str = "`sudo gjallarhorn-router check` names the mistake. Correct it, then `sudo systemctl reload gjallarhorn-router`";
const MOVE_STATE: &str = "A new state_dir needs a restart. Stop the router, move all files of the old directory into the new one, and start it again";

/// All that can fail is in here, so that the parts of the router start with it.
#[derive(Debug)]
pub struct Settings {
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
pub struct Loader {
    /// The file and the flags.
    pub source: Source,
    /// The value of `--web.config.file`.
    pub web_file: Option<PathBuf>,
}

/// Why the configuration is not used.
#[derive(Debug)]
pub struct Refusal {
    /// In whole sentences.
    pub error: anyhow::Error,
    /// The mistake is in the file itself.
    pub is_in_file: bool,
    /// The file and its mistake, for a message. The error may quote a secret that was typed there.
    place: String,
    /// What the message tells its reader to do.
    action: &'static str,
}

impl Refusal {
    fn at(place: impl Into<String>, error: anyhow::Error) -> Refusal {
        Refusal {
            error,
            is_in_file: false,
            place: place.into(),
            action: CORRECT_IT,
        }
    }

    /// The alert of a router that goes on with its last good file.
    pub(super) fn fault(&self) -> Fault {
        let place = &self.place;
        fault(
            &format!("alert router cannot use its configuration ({place}), the last good one runs"),
            self.action,
            "Alerts are delivered as before. Nothing of the new configuration is in force.",
        )
    }
}

impl Loader {
    /// The settings and the sockets for a start.
    pub fn start(&self) -> Result<(Settings, Sockets), Refusal> {
        let refusal = match self.start_with_file() {
            Ok(started) => return Ok(started),
            Err(refusal) => refusal,
        };
        let Some(settings) = self.fall_back(&refusal) else {
            return Err(refusal);
        };
        let Ok(sockets) = Sockets::open(settings.addresses()) else {
            return Err(refusal);
        };
        error!(
            error = format!("{:#}", refusal.error),
            "cannot start as configured, alerts are delivered with what works"
        );
        Ok((settings, sockets))
    }

    fn start_with_file(&self) -> Result<(Settings, Sockets), Refusal> {
        let settings = self.whole(self.read_file(&self.source)?)?;
        let sockets =
            Sockets::open(settings.addresses()).map_err(|error| self.refuse_addresses(error))?;
        Ok((settings, sockets))
    }

    /// The settings for a reload of a router with this `state_dir`. Blocks.
    pub(super) fn reload(&self, state_dir: &Path) -> Result<Settings, Refusal> {
        // A damaged file may no longer say where its copy is.
        let mut of_copy = self.source.clone();
        of_copy.overrides.state_dir = Some(state_dir.to_owned());
        let content = self.read_file(&of_copy)?;

        // The new directory has no open alert, mute or maintenance.
        let wanted = &content.config.state_dir;
        if wanted != state_dir {
            let error = anyhow!(
                "the router runs with {}, and the file names {}. {MOVE_STATE}",
                state_dir.display(),
                wanted.display()
            );
            return Err(Refusal {
                action: MOVE_STATE,
                ..Refusal::at(format!("state_dir in {}", self.file_name()), error)
            });
        }

        self.whole(content)
    }

    /// Makes a file the last good one. All of it must be in force. Blocks.
    pub(super) fn keep(&self, content: &Content) {
        last_good::store(&self.source, content);
    }

    /// The refusal of a file whose `listen` cannot be bound.
    pub(super) fn refuse_addresses(&self, error: anyhow::Error) -> Refusal {
        Refusal::at(format!("listen in {}", self.file_name()), error)
    }

    /// The refusal of a file with which a part of the router does not start.
    pub(super) fn refuse_file(&self, error: anyhow::Error) -> Refusal {
        Refusal::at(self.file_name(), error)
    }

    fn read_file(&self, of_copy: &Source) -> Result<Content, Refusal> {
        let refuse = |mistake: &str, error| Refusal {
            is_in_file: self.source.file().is_some(),
            ..Refusal::at(format!("{}{mistake}", self.file_name()), error)
        };
        let content = self
            .source
            .content()
            .map_err(|error| refuse(&mistake(&*error), anyhow::Error::from_boxed(error)))?;
        let has_target = content.config.remote_targets().next().is_some();
        match last_good::lost_targets(of_copy, &content.config) {
            Some(why) if has_target => {
                Err(refuse(" sends critical alerts to nobody", anyhow!(why)))
            }
            Some(why) if self.source.file().is_none() => Err(refuse(" is gone", anyhow!(why))),
            Some(why) => Err(refuse(" has no target", anyhow!(why))),
            None => Ok(content),
        }
    }

    /// The settings, if nothing is missing.
    fn whole(&self, content: Content) -> Result<Settings, Refusal> {
        let name = self.file_name();
        let web_config = WebConfig::find(self.web_file.as_deref())
            .map_err(|error| Refusal::at("web.yaml", error.into()))?;
        let credentials = all_credentials(&content.config)
            .map_err(|error| Refusal::at(format!("secret or certificate in {name}"), error))?;
        Settings::new(content, credentials, web_config).map_err(|error| self.refuse_file(error))
    }

    /// The last good settings, without the files that cannot be used by now.
    pub(super) fn fall_back(&self, refusal: &Refusal) -> Option<Settings> {
        let last = last_good::load(&self.source)?;
        let mut certificates = last.config.certificate_files();
        certificates.retain(|path| is_certificate(path));
        let (secrets, shapes) = (last.config.secret_files(), last.config.shapes());
        let credentials = Credentials::read_available(&secrets, &shapes, &certificates);

        // Without a target, nobody would hear of the fault. But a file that never had one, and that
        // only a newer check refuses, loses nothing.
        let is_unchanged = self.source.text().is_some_and(|text| text == last.text);
        let loses_nothing =
            refusal.is_in_file && is_unchanged && last.config.remote_targets().next().is_none();
        if !has_usable_target(&last.config, &credentials) && !loses_nothing {
            return None;
        }

        let web_config = WebConfig::find(self.web_file.as_deref());
        let fault = if web_config.is_ok() && all_credentials(&last.config).is_ok() {
            refusal.fault()
        } else {
            self.incomplete(&without_secret(&last.config, &credentials))
        };
        Some(Settings {
            is_closed: web_config.is_err(),
            fault: Some(fault),
            ..Settings::new(last, credentials, web_config.ok().flatten()).ok()?
        })
    }

    /// `unusable` are the targets without their secret.
    fn incomplete(&self, unusable: &[String]) -> Fault {
        let name = self.file_name();
        let summary = match unusable {
            [] => format!(
                "alert router cannot use a secret or certificate in {name}, or web.yaml. Alerts may be missing"
            ),
            targets => format!(
                "alert router cannot read the secret of {} in {name}, no alert goes there",
                targets.join(", ")
            ),
        };
        fault(
            &summary,
            CORRECT_IT,
            "It runs without what it cannot use. Alerts for a target that lacks its secret wait.",
        )
    }

    fn file_name(&self) -> String {
        let name = self.source.usual_path().file_name().unwrap_or_default();
        name.display().to_string()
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
        if let Some(commands) = content.config.commands() {
            let secrets = &credentials.secrets;
            secrets.read_optional(&commands.token_file(), &environment);
        }
        Ok(Settings {
            policy: boot::current_policy(&content.config)?,
            content,
            credentials,
            web_config,
            fault: None,
            is_closed: false,
        })
    }

    /// The addresses to listen on. A closed router has none, so that Alertmanager and Prometheus
    /// are refused at once and do not wait.
    pub(super) fn addresses(&self) -> &[String] {
        if self.is_closed {
            return &[];
        }
        &self.content.config.listen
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

fn has_usable_target(config: &Config, credentials: &Credentials) -> bool {
    let unusable = without_secret(config, credentials);
    let is_read = |path: &&Path| credentials.certificate(Some(path)).is_some();
    config.remote_targets().any(|(name, section)| {
        !unusable.iter().any(|one| one == name) && section.certificate_files().iter().all(is_read)
    })
}

fn all_credentials(config: &Config) -> Result<Credentials> {
    let credentials = config.credentials()?;
    for (file, shape) in config.shapes() {
        if let Some(secret) = credentials.secrets.get(&file) {
            shape(&secret).map_err(|why| anyhow!("{file}: {why}"))?;
        }
    }
    for path in config.certificate_files() {
        try_certificate(credentials.certificate(Some(path)))
            .with_context(|| path.display().to_string())?;
    }
    Ok(credentials)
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

fn fault(summary: &str, action: &str, description: &str) -> Fault {
    Fault::new(
        &machine(),
        summary,
        action,
        description,
        "alert router runs with its configuration",
    )
}

/// What follows the name of the file in a message.
fn mistake(error: &(dyn Error + 'static)) -> String {
    match error.downcast_ref() {
        Some(ConfigError::Wrong { line, .. }) => format!(", line {line}"),
        Some(ConfigError::Unreadable(_)) => " cannot be read".to_owned(),
        None => " has a wrong value".to_owned(),
    }
}
