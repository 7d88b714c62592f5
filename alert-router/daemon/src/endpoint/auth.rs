//! Authentication of webhooks by bearer token or basic auth. All credentials are compared, and in
//! constant time.

use std::sync::Arc;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_service::http::{Answer, Head, HeaderValue, header};
use gjallarhorn_service::secret::{Secret, SecretFile};
use sha2::{Digest, Sha256};
use subtle::{Choice, ConstantTimeEq};

use crate::config::Endpoint;
use crate::secrets::Secrets;

/// The accepted credentials. Their values are looked up at each use, so that a rotated one is
/// noticed.
#[derive(Clone, Debug)]
pub struct Authentication {
    bearer: Vec<SecretFile>,
    basic: Option<(String, SecretFile)>,
    secrets: Arc<Secrets>,
}

impl Authentication {
    /// The credentials of the configuration; their files must be among `secrets`.
    #[must_use]
    pub fn new(endpoint: &Endpoint, secrets: Arc<Secrets>) -> Self {
        let basic = endpoint
            .basic_auth
            .as_ref()
            .map(|basic| (basic.username.clone(), basic.password_file.clone()));
        Authentication {
            bearer: endpoint.bearer_token_files.clone(),
            basic,
            secrets,
        }
    }

    /// Whether basic auth is configured.
    #[must_use]
    pub(crate) fn wants_basic(&self) -> bool {
        self.basic.is_some()
    }

    /// Whether a request with this `Authorization` header is accepted. Without any credentials all
    /// are: such a configuration is refused unless only this machine can connect, or
    /// `--allow-unauthenticated` is set.
    #[must_use]
    pub(crate) fn allows(&self, authorization: Option<&str>) -> bool {
        if self.bearer.is_empty() && self.basic.is_none() {
            return true;
        }
        let given = Sha256::digest(authorization.map(normalized).unwrap_or_default());
        let mut known = Choice::from(0);
        for wanted in self.accepted() {
            known |= given.ct_eq(&Sha256::digest(wanted));
        }
        known.into() && authorization.is_some()
    }

    /// Refuses a request without a valid token or password.
    pub(crate) fn require(&self, head: &Head) -> Result<(), Answer> {
        if self.allows(head.header("authorization")) {
            return Ok(());
        }
        Err(unauthorized(self.wants_basic()))
    }

    /// An accepted `Authorization` header; `None` if no credentials are needed.
    #[must_use]
    pub fn header(&self) -> Option<String> {
        self.accepted().next()
    }

    /// Every accepted header.
    fn accepted(&self) -> impl Iterator<Item = String> {
        let secret = |file: &SecretFile| self.secrets.get(file);
        // Alertmanager sends a copy of the file as it is, with its quotes.
        let forms = |secret: Secret| [secret.reveal().to_owned(), secret.as_written().to_owned()];
        let bearer = self
            .bearer
            .iter()
            .filter_map(secret)
            .flat_map(forms)
            .map(|token| format!("bearer {token}"));
        let basic = self.basic.iter().flat_map(move |(user, file)| {
            let pairs = secret(file)
                .into_iter()
                .flat_map(forms)
                .map(move |password| format!("{user}:{password}"));
            pairs.map(|pair| format!("basic {}", BASE64_STANDARD.encode(pair)))
        });
        bearer.chain(basic)
    }
}

/// The scheme with its name in lower case, because case does not matter there (RFC 9110 §11.1).
fn normalized(header: &str) -> String {
    match header.split_once(' ') {
        Some((scheme, rest)) => format!("{} {}", scheme.to_ascii_lowercase(), rest.trim_start()),
        None => header.to_owned(),
    }
}

/// Wrong or missing credentials; the response does not say which.
#[must_use]
pub(crate) fn unauthorized(basic: bool) -> Answer {
    let scheme = if basic {
        "Basic realm=\"gjallarhorn\""
    } else {
        "Bearer"
    };
    Answer::text(401, "a valid token or password is needed\n")
        .with(header::WWW_AUTHENTICATE, HeaderValue::from_static(scheme))
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;
    use crate::config::BasicAuth;

    fn keys(tokens: &[&str], password: Option<&str>) -> (TempDir, Authentication) {
        let directory = TempDir::new().expect("a directory");
        let file = |name: &str, text: &str| {
            let path = directory.path().join(name);
            std::fs::write(&path, text).expect("writes");
            SecretFile::new(path.display().to_string())
        };
        let bearer_token_files: Vec<_> = tokens.iter().map(|token| file(token, token)).collect();
        let basic = password.map(|word| BasicAuth {
            username: "am".into(),
            password_file: file("password", word),
        });
        let endpoint = Endpoint {
            bearer_token_files,
            basic_auth: basic,
            ..Endpoint::default()
        };
        let files = endpoint
            .bearer_token_files
            .iter()
            .chain(endpoint.basic_auth.iter().map(|basic| &basic.password_file));
        let secrets = Secrets::open(files, &|_| None).expect("opens");
        (directory, Authentication::new(&endpoint, Arc::new(secrets)))
    }

    #[test]
    fn every_configured_token_is_accepted_and_no_other() {
        let (_directory, keys) = keys(&["old", "new"], None);
        assert!(keys.allows(Some("Bearer old")) && keys.allows(Some("bearer new")));
        for wrong in [
            None,
            Some(""),
            Some("old"),
            Some("Bearer"),
            Some("Bearer ol"),
            Some("Bearer olde"),
            Some("Basic old"),
        ] {
            assert!(!keys.allows(wrong), "{wrong:?}");
        }
    }

    #[test]
    fn basic_auth_needs_user_and_password() {
        let (_directory, keys) = keys(&[], Some("pass"));
        let header = |pair: &str| format!("Basic {}", BASE64_STANDARD.encode(pair));
        assert!(keys.allows(Some(&header("am:pass"))));
        assert!(!keys.allows(Some(&header("am:"))) && !keys.allows(Some(&header("x:pass"))));
    }

    #[test]
    fn a_token_in_quotes_is_accepted_with_and_without_them() {
        let (_directory, keys) = keys(&["\"old\""], None);
        assert_eq!(
            ["Bearer old", "Bearer \"old\"", "Bearer \"old"]
                .map(|header| keys.allows(Some(header))),
            [true, true, false]
        );
    }

    #[test]
    fn without_credentials_everyone_is_accepted() {
        let (_directory, keys) = keys(&[], None);
        assert!(keys.allows(None));
    }
}
