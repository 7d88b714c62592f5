//! Secrets: passwords, tokens, webhook URLs.

mod credential;
mod typed;

use std::fmt;
use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_text::shell;
use nix::unistd::geteuid;
use schemars::JsonSchema;
use serde::Deserialize;

use crate::bounded;
use crate::failure::{Failure, FailureKind};

/// The largest file with a secret.
const LIMIT_BYTES: usize = 64 * 1024;
/// So many bytes of a secret must stand before a `…`. Fewer may be an ordinary word.
const SHORTEST_BEGINNING: usize = 12;
/// How a location begins. Any other text may be the secret itself.
const BEGINNINGS: [&str; 6] = ["/", "./", "../", "~/", "${", "env:"];
/// In place of such a text.
const NOT_SHOWN: &str = "*** (not a full path: is it the secret itself? Put that into a file)";

/// Looks up an environment variable. `main` passes [`environment`], tests pass a function of their
/// own.
pub type Environment<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The environment of this process.
#[must_use]
#[expect(
    clippy::disallowed_methods,
    reason = "the only reader of the environment, which main passes on"
)]
pub fn environment(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

/// A secret in memory. `Debug` and `Display` show `***`.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(String, Option<String>);

impl Secret {
    /// Wraps a secret.
    #[must_use]
    pub fn new(secret: impl Into<String>) -> Secret {
        Secret(secret.into(), None)
    }

    /// The secret itself, to be used only where it is sent.
    #[must_use]
    pub fn reveal(&self) -> &str {
        &self.0
    }

    /// The whole text of its file, with quotes or `KEY=` if it has them. Other programs that read
    /// the file take that for the secret.
    #[must_use]
    pub fn as_written(&self) -> &str {
        self.1.as_ref().unwrap_or(&self.0)
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("***")
    }
}

impl fmt::Display for Secret {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("***")
    }
}

/// Where a secret is stored, as written in a configuration: a path, a path that begins with
/// `${CREDENTIALS_DIRECTORY}/` (systemd credentials), or `env:NAME`. `Display` shows it as it
/// is written. Errors use [`SecretFile::shown`].
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct SecretFile(String);

/// Refuses a URL instead of a file name: it may be the secret itself, so the error message must not
/// repeat it.
impl TryFrom<String> for SecretFile {
    type Error = &'static str;

    fn try_from(place: String) -> Result<SecretFile, Self::Error> {
        if place.contains("://") {
            return Err("expected the path of a file that contains the URL, found the URL itself");
        }
        Ok(SecretFile(place))
    }
}

impl fmt::Display for SecretFile {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0)
    }
}

impl SecretFile {
    /// The location `place`: a path or `env:NAME`.
    #[must_use]
    pub fn new(place: impl Into<String>) -> SecretFile {
        SecretFile(place.into())
    }

    /// The location, for an error about a secret that was not read. A person may have typed the
    /// secret in place of the name of its file.
    #[must_use]
    pub fn shown(&self) -> &str {
        if BEGINNINGS.iter().any(|start| self.0.starts_with(start)) {
            return &self.0;
        }
        NOT_SHOWN
    }

    /// Reads the secret without white space, quotes or `KEY=` around it. Blocks, so it may not be
    /// called on the event loop.
    ///
    /// # Errors
    /// `absent`: no such file or variable; `malformed`: empty, or not UTF-8; otherwise as
    /// [`bounded::read_text`].
    pub fn read(&self, environment: Environment<'_>) -> Result<Secret, Failure> {
        let Secret(written, _) = self.text(environment)?;
        let secret = Secret(
            typed::value(&written).to_owned(),
            Some(written.clone()).filter(|text| typed::value(text) != text),
        );
        if secret.0.is_empty() {
            Err(self.failed(FailureKind::Malformed, "it is empty"))
        } else {
            Ok(secret)
        }
    }

    /// The same for a secret that nobody else on this machine may know.
    ///
    /// # Errors
    /// As [`SecretFile::read`]; `denied`, with the command that helps, if others can read the file.
    pub fn read_private(&self, environment: Environment<'_>) -> Result<Secret, Failure> {
        if !self.0.starts_with("env:") {
            let path = self.path(environment)?;
            let metadata = fs::metadata(&path)
                .map_err(|error| Failure::io("read", Path::new(&path), error))?;
            // We may read the file of another owner as a member of its group: systemd and
            // Kubernetes hand out secrets so.
            let (others, classes) = if metadata.uid() == geteuid().as_raw() {
                (0o077, "go")
            } else {
                (0o007, "o")
            };
            if metadata.mode() & others != 0 {
                let path = shell::argument(&path);
                let advice = format!("other users can read it; run `chmod {classes}= {path}`");
                return Err(self.failed(FailureKind::Denied, advice));
            }
        }
        self.read(environment)
    }

    /// Whether it can be read and holds nothing, like `/dev/null`. Blocks.
    #[must_use]
    pub fn is_empty(&self, environment: Environment<'_>) -> bool {
        self.text(environment)
            .is_ok_and(|text| text.reveal().is_empty())
    }

    fn text(&self, environment: Environment<'_>) -> Result<Secret, Failure> {
        let text = if let Some(name) = self.0.strip_prefix("env:") {
            environment(name)
                .ok_or_else(|| self.failed(FailureKind::Absent, "the variable is not set"))?
        } else {
            bounded::read_text(Path::new(&self.path(environment)?), LIMIT_BYTES)?
        };
        // A variable may be made from a file, as Kubernetes does with a Secret.
        Ok(Secret::new(bounded::without_mark(&text).trim()))
    }

    fn path(&self, environment: Environment<'_>) -> Result<String, Failure> {
        let Some(name) = self.0.strip_prefix("${CREDENTIALS_DIRECTORY}/") else {
            // An error of the system would repeat the name.
            if self.shown() == NOT_SHOWN && !Path::new(&self.0).exists() {
                return Err(Failure::new(FailureKind::Absent, "read secret", NOT_SHOWN));
            }
            return Ok(self.copy(environment).unwrap_or_else(|| self.0.clone()));
        };
        let folder = environment(credential::VARIABLE)
            .ok_or_else(|| self.failed(FailureKind::Absent, "systemd gives no credentials"))?;
        Ok(format!("{folder}/{name}"))
    }

    fn failed(&self, kind: FailureKind, why: impl Into<String>) -> Failure {
        Failure::new(kind, "read secret", self.0.clone()).because(why.into())
    }
}

/// `text` with every secret replaced by `***`: a last protection before a text is logged, stored or
/// shown. The line of an alert has URLs without their scheme and may be cut with `…`, so a secret
/// is also found in these forms.
#[must_use]
pub fn scrub(text: &str, secrets: &[&Secret]) -> String {
    let mut clean = text.to_owned();
    for secret in secrets.iter().filter(|secret| !secret.0.is_empty()) {
        clean = clean.replace(&secret.0, "***");

        // An address without a path has no key, and is also the name of a host.
        let place = secret.0.split_once("://").map(|(_, place)| place);
        let place = place.filter(|place| place.trim_end_matches('/').contains('/'));
        if let Some(place) = place {
            clean = clean.replace(place, "***");
        }
        if clean.contains('…') {
            let whole = place.unwrap_or(&secret.0);
            let parts = clean.split_inclusive('…');
            clean = parts.map(|part| without_beginning(part, whole)).collect();
        }
    }
    clean
}

/// A text that was cut within `secret`, without the beginning of that.
fn without_beginning(text: &str, secret: &str) -> String {
    let beginnings = (SHORTEST_BEGINNING..secret.len()).rev();
    let mut beginnings = beginnings.filter_map(|end| secret.get(..end));
    let kept = text.strip_suffix('…');
    match kept.and_then(|kept| beginnings.find_map(|beginning| kept.strip_suffix(beginning))) {
        Some(before) => format!("{before}***…"),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    const TOKEN: &str = "planted-token-8391";

    #[test]
    fn a_url_without_its_scheme_and_a_secret_that_is_cut_are_scrubbed() {
        let secrets = ["https://ntfy.sh/planted-topic", TOKEN, "http://kuma.lan/"].map(Secret::new);
        let text = "ntfy.sh/planted-topic, ntfy.sh/planted-to… planted-token-8… kuma.lan/ plant…";
        let scrubbed = scrub(text, &secrets.each_ref());
        assert_eq!(scrubbed, "***, ***… ***… kuma.lan/ plant…");
    }

    fn nothing(_: &str) -> Option<String> {
        None
    }

    #[test]
    fn a_secret_is_read_from_a_file_a_credential_or_a_variable() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(
            folder.path().join("token"),
            format!("\u{feff}  {TOKEN}\r\n"),
        )
        .unwrap();
        let credentials = folder.path().display().to_string();
        let environment = |name: &str| match name {
            "CREDENTIALS_DIRECTORY" => Some(credentials.clone()),
            "TOKEN" => Some(TOKEN.to_owned()),
            _ => None,
        };
        for place in [
            format!("{credentials}/token"),
            "${CREDENTIALS_DIRECTORY}/token".into(),
            "env:TOKEN".into(),
        ] {
            assert_eq!(
                SecretFile::new(place).read(&environment).unwrap().reveal(),
                TOKEN
            );
        }
    }

    #[test]
    fn a_missing_secret_is_reported_with_its_location() {
        for (place, expected) in [
            (
                "env:TOKEN",
                "read secret env:TOKEN: absent: the variable is not set",
            ),
            (
                "${CREDENTIALS_DIRECTORY}/token",
                "read secret ${CREDENTIALS_DIRECTORY}/token: absent: systemd gives no credentials",
            ),
            ("/dev/null", "read secret /dev/null: malformed: it is empty"),
        ] {
            let failure = SecretFile::new(place).read(&nothing).unwrap_err();
            assert_eq!(crate::failure::chain(&failure), expected);
        }
    }

    #[test]
    fn a_secret_in_place_of_its_file_is_not_repeated() {
        for typed in [TOKEN.to_owned(), format!("QU/{TOKEN}="), TOKEN.repeat(20)] {
            let place = SecretFile::new(typed);
            for read in [place.read(&nothing), place.read_private(&nothing)] {
                let text = crate::failure::chain(&read.unwrap_err());
                assert!(!text.contains(TOKEN), "{text}");
            }
        }
        // A relative path works as before.
        assert!(SecretFile::new("Cargo.toml").read(&nothing).is_ok());
    }

    #[test]
    fn a_private_secret_is_refused_while_others_can_read_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("password");
        std::fs::write(&path, TOKEN).unwrap();
        let place = SecretFile::new(path.display().to_string());
        for (mode, is_private) in [(0o600, true), (0o400, true), (0o640, false), (0o604, false)] {
            fs::set_permissions(&path, fs::Permissions::from_mode(mode)).unwrap();
            match place.read_private(&nothing) {
                Ok(secret) => assert!(is_private && secret.reveal() == TOKEN, "{mode:o}"),
                Err(failure) => {
                    let text = crate::failure::chain(&failure);
                    assert!(
                        !is_private
                            && text.ends_with(&format!("run `chmod go= {}`", path.display())),
                        "{text}"
                    );
                }
            }
        }
        assert_eq!(
            SecretFile::new("env:X")
                .read_private(&|_| Some(TOKEN.to_owned()))
                .unwrap()
                .reveal(),
            TOKEN
        );
    }

    #[test]
    fn a_secret_is_not_shown() {
        let secret = Secret::new(TOKEN);
        let shown = format!("{secret} {secret:?} {:?}", Some(vec![secret.clone()]));
        assert!(!shown.contains(TOKEN), "{shown}");
        let short = Secret::new("");
        let line = format!("POST https://peer/{TOKEN}/x?{TOKEN}");
        assert_eq!(
            scrub(&line, &[&short, &secret]),
            "POST https://peer/***/x?***"
        );
    }
}
