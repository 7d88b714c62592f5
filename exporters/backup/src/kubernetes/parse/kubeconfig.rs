//! The kubeconfig: where the API server is, and as whom it is asked.
//!
//! Only the current context counts. What cannot be done here (starting a program to log in, a
//! proxy, an unverified server) is refused by name.

use std::fmt::Display;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_service::secret::Secret;
use serde::Deserialize;
use serde::de::IgnoredAny;

/// How a cluster is reached, and as whom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// The address of its API server.
    pub(crate) server: String,
    /// The certificates (PEM) of the authority that signed the server's.
    pub(crate) authority: Option<Text>,
    /// A token that is sent with each request.
    pub(crate) token: Option<Text>,
    /// The client certificate and its private key (PEM).
    pub(crate) identity: Option<(Text, Text)>,
}

/// A text that stands in the kubeconfig itself, or in a file that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Text {
    /// The text.
    Here(Secret),
    /// A path; a relative one starts at the folder of the kubeconfig.
    File(String),
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct File {
    #[serde(default)]
    current_context: String,
    #[serde(default)]
    contexts: Vec<NamedContext>,
    #[serde(default)]
    clusters: Vec<NamedCluster>,
    #[serde(default)]
    users: Vec<NamedUser>,
}

#[derive(Deserialize)]
struct NamedContext {
    name: String,
    context: Context,
}

#[derive(Deserialize)]
struct Context {
    cluster: String,
    #[serde(default)]
    user: String,
}

#[derive(Deserialize)]
struct NamedCluster {
    name: String,
    cluster: Server,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Server {
    server: String,
    certificate_authority: Option<String>,
    certificate_authority_data: Option<String>,
    #[serde(default)]
    insecure_skip_tls_verify: bool,
    tls_server_name: Option<IgnoredAny>,
    proxy_url: Option<IgnoredAny>,
}

#[derive(Deserialize)]
struct NamedUser {
    name: String,
    user: User,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
struct User {
    token: Option<String>,
    #[serde(rename = "tokenFile")]
    token_file: Option<String>,
    client_certificate: Option<String>,
    client_certificate_data: Option<String>,
    client_key: Option<String>,
    client_key_data: Option<String>,
    username: Option<IgnoredAny>,
    exec: Option<IgnoredAny>,
    auth_provider: Option<IgnoredAny>,
}

/// The cluster of the current context.
///
/// # Errors
/// A sentence that says what is missing, or what is not supported. It repeats no secret.
pub fn parse(text: &str) -> Result<Cluster, String> {
    // The parser's own words are not repeated: they quote the file.
    let file: File = yaml_serde::from_str(text).map_err(|error| {
        let line = error.location().map_or(1, |location| location.line());
        format!("line {line} is not what a kubeconfig has there")
    })?;
    let name = &file.current_context;
    if name.is_empty() {
        return Err(
            "it has no current context; set one with `kubectl config use-context NAME`".to_owned(),
        );
    }
    let context = file
        .contexts
        .into_iter()
        .find(|context| context.name == *name);
    let Context { cluster, user } = context.ok_or_else(|| missing("context", name))?.context;
    let server = file
        .clusters
        .into_iter()
        .find(|server| server.name == cluster);
    let server = server.ok_or_else(|| missing("cluster", &cluster))?.cluster;
    // A context without a user is one that logs in as nobody, such as that of `kubectl proxy`.
    let known = file
        .users
        .into_iter()
        .find(|known| known.name == user)
        .map(|known| known.user);
    let user = if user.is_empty() {
        User::default()
    } else {
        known.ok_or_else(|| missing("user", &user))?
    };
    supported(&server, &user)?;
    let certificate = text_of(user.client_certificate_data, user.client_certificate)?;
    let key = text_of(user.client_key_data, user.client_key)?;
    Ok(Cluster {
        authority: text_of(
            server.certificate_authority_data,
            server.certificate_authority,
        )?,
        server: server.server,
        token: user
            .token_file
            .map(Text::File)
            .or(user.token.map(|token| Text::Here(Secret::new(token)))),
        identity: match (certificate, key) {
            (Some(certificate), Some(key)) => Some((certificate, key)),
            (None, None) => None,
            _ => {
                return Err(
                    "it has a client certificate without its key, or a key without its certificate"
                        .to_owned(),
                );
            }
        },
    })
}

fn missing(what: &str, name: impl Display) -> String {
    format!("the {what} `{name}` that its current context names is not in it")
}

fn supported(server: &Server, user: &User) -> Result<(), String> {
    let instead = "use a token or a client certificate";
    for (is_used, key, way_out) in [
        (
            server.insecure_skip_tls_verify,
            "insecure-skip-tls-verify",
            "name the certificate-authority",
        ),
        (
            server.tls_server_name.is_some(),
            "tls-server-name",
            "use an address that the server's certificate names",
        ),
        (
            server.proxy_url.is_some(),
            "proxy-url",
            "name the API server itself",
        ),
        (user.exec.is_some(), "exec", instead),
        (user.auth_provider.is_some(), "auth-provider", instead),
        (user.username.is_some(), "username", instead),
    ] {
        if is_used {
            return Err(format!("its key `{key}` is not supported; {way_out}"));
        }
    }
    Ok(())
}

/// What is written in the kubeconfig (as base64) counts more than a file, as for kubectl.
fn text_of(data: Option<String>, file: Option<String>) -> Result<Option<Text>, String> {
    let Some(data) = data else {
        return Ok(file.map(Text::File));
    };
    let bytes = BASE64_STANDARD.decode(data.trim()).ok();
    let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
    text.map(|text| Some(Text::Here(Secret::new(text))))
        .ok_or_else(|| "one of its `…-data` keys is not base64".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The form of `/var/snap/microk8s/current/credentials/client.config` (MicroK8s 1.32), with
    /// other contents.
    const MICROK8S: &str = "apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: Q0E=
    server: https://127.0.0.1:16443
  name: microk8s-cluster
contexts:
- context:
    cluster: microk8s-cluster
    user: admin
  name: microk8s
current-context: microk8s
kind: Config
preferences: {}
users:
- name: admin
  user:
    client-certificate-data: Q0VSVA==
    client-key-data: S0VZ
";

    fn here(text: &str) -> Option<Text> {
        Some(Text::Here(Secret::new(text)))
    }

    #[test]
    fn the_file_of_microk8s_is_read() {
        let cluster = parse(MICROK8S).unwrap();
        assert_eq!(cluster.server, "https://127.0.0.1:16443");
        assert_eq!((cluster.authority, cluster.token), (here("CA"), None));
        assert_eq!(cluster.identity, here("CERT").zip(here("KEY")));
    }

    #[test]
    fn texts_may_stand_in_files() {
        let text = MICROK8S
            .replace("-data: Q0E=", ": ca.crt")
            .replace("-data: Q0VSVA==", ": client.crt");
        let cluster = parse(&text).unwrap();
        let file = |path: &str| Some(Text::File(path.to_owned()));
        assert_eq!(
            (cluster.authority, cluster.identity),
            (file("ca.crt"), file("client.crt").zip(here("KEY")))
        );
        let with_token = |token: &str| {
            let text = MICROK8S
                .replace("    client-certificate-data: Q0VSVA==\n", "")
                .replace("client-key-data: S0VZ", token);
            parse(&text).unwrap().token
        };
        assert_eq!(with_token("token: abc"), here("abc"));
        assert_eq!(with_token("tokenFile: /run/token"), file("/run/token"));
    }

    #[test]
    fn what_cannot_be_done_is_refused_by_name() {
        for (from, to, error) in [
            ("current-context: microk8s\n", "", "no current context"),
            (
                "cluster: microk8s-cluster",
                "cluster: other",
                "the cluster `other` that",
            ),
            ("user: admin\n", "user: other\n", "the user `other` that"),
            ("    client-key-data: S0VZ", "", "without its key"),
            (
                "client-key-data: S0VZ",
                "exec: {command: aws}",
                "`exec` is not supported; use a token",
            ),
            (
                "client-key-data: S0VZ",
                "username: admin",
                "`username` is not supported; use a token",
            ),
            (
                "server: https",
                "insecure-skip-tls-verify: true\n    server: https",
                "name the certificate-authority",
            ),
            (
                "server: https",
                "proxy-url: http://x\n    server: https",
                "`proxy-url` is not supported",
            ),
            ("S0VZ", "S0VZ*SECRET", "is not base64"),
            ("client-key-data: S0VZ", "token: [SECRET]", "line 1"),
        ] {
            let text = MICROK8S.replace(from, to);
            assert_ne!(text, MICROK8S, "{from}");
            let refused = parse(&text).unwrap_err();
            assert!(
                refused.contains(error) && !refused.contains("SECRET"),
                "{to}: {refused}"
            );
        }
    }
}
