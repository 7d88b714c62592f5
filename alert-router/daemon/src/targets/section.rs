//! What the running router, `check` and `send-test` need of a kind of target.

use std::collections::BTreeMap;
use std::path::Path;
use std::pin::Pin;

use anyhow::{Context, Result, bail};
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{
    ChatMessage, Importance, Outcome, Preview, PushMessage, Severity, Span, Target, TargetName,
};
use gjallarhorn_service::secret::SecretFile;

use crate::event_loop::EventSender;
use crate::secrets::{Credentials, Shape};
use crate::worker::Workers;

/// A future whose type is not named.
pub(crate) type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// The section of the configuration for one kind of target, with everything that differs between
/// the kinds.
pub trait Section {
    /// The targets of this kind: name, capabilities, and who is mentioned.
    fn targets(&self) -> Vec<(&str, Target)>;

    /// Whether messages leave the router. Only such targets can be checked and tested from the
    /// command line.
    fn is_remote(&self) -> bool {
        true
    }

    /// Mistakes that the shape of the file does not exclude, each as a sentence.
    fn errors(&self) -> Vec<String> {
        Vec::new()
    }

    /// The files with secrets.
    fn secret_files(&self) -> Vec<&SecretFile> {
        Vec::new()
    }

    /// Those of the target `name`.
    fn secret_files_of(&self, _name: &str) -> Vec<&SecretFile> {
        self.secret_files()
    }

    /// Those whose content must have a certain shape.
    fn shapes(&self) -> Vec<(&SecretFile, Shape)> {
        Vec::new()
    }

    /// The files with additional root certificates.
    fn certificate_files(&self) -> Vec<&Path> {
        Vec::new()
    }

    /// Starts a worker for each target.
    ///
    /// # Errors
    /// A certificate or an address that cannot be used.
    fn start(&self, workers: &mut Workers) -> Result<()>;

    /// Connects to each server without sending a message: what was checked, and the result.
    fn check<'a>(
        &'a self,
        _credentials: &'a Credentials,
    ) -> BoxFuture<'a, Vec<(String, Result<String>)>> {
        Box::pin(async { Vec::new() })
    }

    /// Sends a test message to the target `name`.
    fn send_test<'a>(
        &'a self,
        name: &'a str,
        _test: &'a TestMessage,
        _credentials: &'a Credentials,
    ) -> BoxFuture<'a, Result<()>> {
        Box::pin(async move { bail!("{name} takes no test messages") })
    }
}

/// A message with which a person finds out whether the phone rings.
#[derive(Clone, Debug)]
pub struct TestMessage {
    /// Its severity, by which the phone should ring or not.
    pub severity: Severity,
    /// The message in each layout.
    pub message: Preview,
}

impl TestMessage {
    /// The test as a push notification.
    #[must_use]
    pub fn push(&self) -> PushMessage {
        let importance = match self.severity {
            Severity::Critical => Importance::High,
            Severity::Warning => Importance::Normal,
            Severity::Info => Importance::Low,
        };
        let (title, text) = (
            format!("🧪 {}", self.message.line),
            "This is a test.".to_owned(),
        );
        PushMessage {
            title,
            text,
            importance,
            ..PushMessage::default()
        }
    }

    /// The test as the message of a chat service.
    #[must_use]
    pub fn chat(&self) -> ChatMessage {
        let (
            PushMessage {
                title: line, text, ..
            },
            silent,
        ) = (self.push(), self.severity == Severity::Info);
        let (paragraphs, announces) = (
            vec![vec![Span::Plain(text)]],
            (!silent).then_some(self.severity),
        );
        ChatMessage {
            line,
            paragraphs,
            silent,
            announces,
            ..ChatMessage::default()
        }
    }
}

/// One target of a kind whose section lists its targets by name. Such a section is a [`Section`].
pub(super) trait Named: Sized {
    /// The key of the section.
    const KEY: &str;

    /// Its capabilities, and who is mentioned.
    fn target(&self) -> Target;

    /// A mistake that the shape of the file does not exclude.
    fn mistake(&self) -> Option<&str> {
        None
    }

    /// The files with its secrets.
    fn secrets(&self) -> Vec<&SecretFile>;

    /// The one whose content must have a certain shape.
    fn shape(&self) -> Option<(&SecretFile, Shape)>;

    /// The file with an additional root certificate.
    fn certificate(&self) -> Option<&Path>;

    /// Starts a worker for each target of the section.
    fn start_all(section: &BTreeMap<String, Self>, workers: &mut Workers) -> Result<()>;

    /// Connects to its server without sending a message, and says what was found.
    async fn check(&self, credentials: &Credentials) -> Result<String>;

    /// Sends it a test message.
    async fn send_test(&self, test: &TestMessage, credentials: &Credentials) -> Result<()>;
}

impl<T: Named> Section for BTreeMap<String, T> {
    fn targets(&self) -> Vec<(&str, Target)> {
        self.iter()
            .map(|(name, one)| (name.as_str(), one.target()))
            .collect()
    }

    fn errors(&self) -> Vec<String> {
        self.iter()
            .filter_map(|(name, one)| Some(format!("{}.{name}: {}", T::KEY, one.mistake()?)))
            .collect()
    }

    fn secret_files(&self) -> Vec<&SecretFile> {
        self.values().flat_map(T::secrets).collect()
    }

    fn secret_files_of(&self, name: &str) -> Vec<&SecretFile> {
        self.get(name).map(T::secrets).unwrap_or_default()
    }

    fn shapes(&self) -> Vec<(&SecretFile, Shape)> {
        self.values().filter_map(T::shape).collect()
    }

    fn certificate_files(&self) -> Vec<&Path> {
        self.values().filter_map(T::certificate).collect()
    }

    fn start(&self, workers: &mut Workers) -> Result<()> {
        T::start_all(self, workers)
    }

    fn check<'a>(
        &'a self,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Vec<(String, Result<String>)>> {
        Box::pin(async move {
            let mut checked = Vec::new();
            for (name, one) in self {
                checked.push((format!("{} {name}", T::KEY), one.check(credentials).await));
            }
            checked
        })
    }

    fn send_test<'a>(
        &'a self,
        name: &'a str,
        test: &'a TestMessage,
        credentials: &'a Credentials,
    ) -> BoxFuture<'a, Result<()>> {
        Box::pin(async move {
            let one = self.get(name).context("no such target")?;
            one.send_test(test, credentials).await
        })
    }
}

/// The names of the targets outside the router, with their sections.
pub(crate) fn remote<'a>(
    sections: impl IntoIterator<Item = &'a dyn Section>,
) -> impl Iterator<Item = (&'a str, &'a dyn Section)> {
    let remote = sections.into_iter().filter(|section| section.is_remote());
    remote.flat_map(|section| {
        section
            .targets()
            .into_iter()
            .map(move |(name, _)| (name, section))
    })
}

/// The result of a message that is no notification.
pub fn delivered(outcome: Outcome) -> Result<()> {
    match outcome {
        Outcome::Delivered { .. } => Ok(()),
        Outcome::Gone { reason } => bail!(Gone(reason)),
        Outcome::Refused { reason }
        | Outcome::Retry { reason, .. }
        | Outcome::Ambiguous { reason } => bail!("{reason}"),
        Outcome::MessageGone => bail!("the message is gone"),
    }
}

/// The error for [`Outcome::Gone`].
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Gone(pub(crate) String);

/// Stops a target if a request that is no notification has found it gone. The other targets are
/// then told.
pub async fn stop_if_gone(events: &EventSender, target: &TargetName, error: &anyhow::Error) {
    if let Some(Gone(reason)) = error.downcast_ref() {
        let gone = Event::TargetGone {
            target: target.clone(),
            reason: reason.clone(),
        };
        let _ = events.apply(gone).await;
    }
}
