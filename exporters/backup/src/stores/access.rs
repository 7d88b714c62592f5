//! Credentials and certificates for the servers that hold backups.

use std::path::PathBuf;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_service::secret::{self, Secret, SecretFile};
use gjallarhorn_service::{Failure, FailureKind};

/// How requests are authenticated. The fields are configuration keys of every source that uses a
/// server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Access {
    /// A file with the variables that restic reads from its environment, one `NAME=VALUE` in a
    /// line: `AWS_ACCESS_KEY_ID`, `AWS_SECRET_ACCESS_KEY`, `AWS_SESSION_TOKEN`,
    /// `AWS_DEFAULT_REGION`; `RESTIC_REST_USERNAME`, `RESTIC_REST_PASSWORD`. The names may be in
    /// lower case, as in the file of AWS' own tools.
    pub credentials_file: Option<SecretFile>,
    /// CA certificates (PEM) that are trusted besides the public ones.
    pub ca_file: Option<PathBuf>,
    /// The region that requests to S3 are signed for.
    pub region: Option<String>,
}

/// The variables whose values no message may have.
const SECRETS: [&str; 5] = [
    "AWS_SESSION_TOKEN",
    "AWS_SECRET_ACCESS_KEY",
    "AWS_ACCESS_KEY_ID",
    "RESTIC_REST_PASSWORD",
    "KOPIA_PASSWORD",
];

/// The content of a credentials file.
pub(crate) struct Credentials {
    text: Secret,
    file: String,
}

impl Access {
    /// Reads the credentials, if there are any. Blocks.
    pub(crate) fn credentials(&self) -> Result<Option<Credentials>, Failure> {
        self.credentials_file
            .as_ref()
            .map(Credentials::read)
            .transpose()
    }
}

/// The value of the header `Authorization` for basic authentication.
pub(crate) fn basic(user: &str, password: &Secret) -> String {
    let pair = format!("{user}:{}", password.reveal());
    format!("Basic {}", BASE64_STANDARD.encode(pair))
}

/// Changes the kind `absent`, which callers of [`super::Store::get`] take for a deleted backup, for
/// files on this machine.
pub(crate) fn not_absent(failure: Failure) -> Failure {
    match failure.kind {
        FailureKind::Absent => Failure {
            kind: FailureKind::Denied,
            ..failure
        },
        _ => failure,
    }
}

impl Credentials {
    /// This is done for each request, so that new credentials are used at once. Blocks.
    pub(crate) fn read(file: &SecretFile) -> Result<Credentials, Failure> {
        Ok(Credentials {
            text: file.read(&secret::environment).map_err(not_absent)?,
            file: file.to_string(),
        })
    }

    /// The value of a variable that may be missing.
    pub(crate) fn find(&self, name: &str) -> Option<Secret> {
        let value = |line: &str| {
            let line = line.trim();
            let (key, value) = line
                .strip_prefix("export ")
                .unwrap_or(line)
                .split_once('=')?;
            key.trim()
                .eq_ignore_ascii_case(name)
                .then(|| Secret::new(value.trim().trim_matches(['"', '\''])))
        };
        self.text.as_written().lines().find_map(value)
    }

    /// A text without the keys, tokens and passwords of this file.
    pub(super) fn hidden_in(&self, text: &str) -> String {
        let secrets = SECRETS.iter().filter_map(|name| self.find(name));
        secrets
            .filter(|secret| !secret.reveal().is_empty())
            .fold(text.to_owned(), |text, secret| {
                text.replace(secret.reveal(), "…")
            })
    }

    /// The value of a variable.
    pub(crate) fn get(&self, name: &str) -> Result<Secret, Failure> {
        self.find(name).ok_or_else(|| {
            let failure = Failure::new(
                FailureKind::Malformed,
                "read credentials in",
                self.file.clone(),
            );
            failure.because(format!("it has no line `{name}=…`"))
        })
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::failure::chain;

    use super::*;

    fn credentials(text: &str) -> Credentials {
        Credentials {
            text: Secret::new(text),
            file: "/etc/minio".into(),
        }
    }

    #[test]
    fn an_environment_file_and_the_file_of_aws_are_read() {
        for text in [
            "# MinIO\nAWS_ACCESS_KEY_ID=odin\nAWS_SECRET_ACCESS_KEY=a=b/c+d==\n",
            "export AWS_ACCESS_KEY_ID='odin'\nexport AWS_SECRET_ACCESS_KEY=\"a=b/c+d==\"",
            "[default]\naws_access_key_id = odin\naws_secret_access_key = a=b/c+d==",
        ] {
            let credentials = credentials(text);
            let found = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"]
                .map(|name| credentials.get(name).unwrap());
            assert_eq!(
                [found[0].reveal(), found[1].reveal()],
                ["odin", "a=b/c+d=="],
                "{text}"
            );
            assert_eq!(credentials.find("AWS_SESSION_TOKEN"), None);
        }
    }

    #[test]
    fn a_missing_variable_is_named_and_nothing_else_of_the_file() {
        let failure = credentials("hunter2")
            .get("RESTIC_REST_PASSWORD")
            .unwrap_err();
        assert_eq!(
            chain(&failure),
            "read credentials in /etc/minio: malformed: it has no line `RESTIC_REST_PASSWORD=…`"
        );
    }
}
