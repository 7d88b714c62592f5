//! How the API server is reached: as the service account of the pod that this runs in, or as a
//! kubeconfig says.
//!
//! Everything is read anew for each reading of the cluster: tokens and certificates are replaced
//! while this runs.

use std::path::Path;

use gjallarhorn_client::{Client, Identity, Settings};
use gjallarhorn_service::secret::{Environment, SecretFile};
use gjallarhorn_service::{Failure, FailureKind};

use super::Api;
use super::parse::kubeconfig::{self, Cluster, Text};
use crate::stores::access::not_absent;

/// Where a pod finds the credentials of its service account.
const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The kubeconfig that is used outside a cluster unless another one is configured.
pub(crate) const MICROK8S: &str = "/var/snap/microk8s/current/credentials/client.config";
/// The largest page of a list that is taken. A hundred objects have less than a megabyte, most of
/// the time.
const BODY_LIMIT: usize = 16 * 1024 * 1024;

/// The client of the API server that a configured kubeconfig names; without one, that of the
/// cluster around this pod, or of MicroK8s on this machine.
pub(super) fn open(
    kubeconfig: Option<&SecretFile>,
    environment: Environment<'_>,
) -> Result<Api, Failure> {
    if kubeconfig.is_none()
        && let Some(host) = environment("KUBERNETES_SERVICE_HOST")
    {
        let port = environment("KUBERNETES_SERVICE_PORT").unwrap_or_else(|| "443".to_owned());
        return connect(
            service_account(&host, &port),
            Path::new(SERVICE_ACCOUNT),
            environment,
        );
    }
    let file = kubeconfig
        .cloned()
        .unwrap_or_else(|| SecretFile::new(MICROK8S));
    let text = match kubeconfig {
        // A file that a person has named must be there. MicroK8s need not.
        Some(named) => named.read(environment).map_err(not_absent)?,
        None => file.read(environment)?,
    };
    let place = file.to_string();
    let cluster = kubeconfig::parse(text.reveal()).map_err(|reason| {
        Failure::new(FailureKind::Unsupported, "use the kubeconfig", &place).because(reason)
    })?;
    connect(
        cluster,
        Path::new(&place).parent().unwrap_or(Path::new("")),
        environment,
    )
}

/// The cluster around a pod, seen as the pod's service account.
fn service_account(host: &str, port: &str) -> Cluster {
    let host = if host.contains(':') {
        format!("[{host}]")
    } else {
        host.to_owned()
    };
    Cluster {
        server: format!("https://{host}:{port}"),
        authority: Some(Text::File("ca.crt".to_owned())),
        token: Some(Text::File("token".to_owned())),
        identity: None,
    }
}

/// The client for a cluster. Relative paths start at `folder`.
fn connect(cluster: Cluster, folder: &Path, environment: Environment<'_>) -> Result<Api, Failure> {
    let read = |text: Text| match text {
        Text::Here(secret) => Ok(secret),
        Text::File(path) => {
            SecretFile::new(folder.join(path).display().to_string()).read(environment)
        }
    };
    let bytes = |text: Text| read(text).map(|secret| secret.reveal().as_bytes().to_vec());
    let identity = cluster.identity.map(|(certificate, key)| {
        Ok::<_, Failure>(Identity {
            certificates: bytes(certificate)?,
            key: bytes(key)?,
        })
    });
    let settings = Settings {
        body_limit: BODY_LIMIT,
        extra_roots: cluster.authority.map(bytes).transpose()?,
        identity: identity.transpose()?,
        plain_loopback: true,
        ..Settings::default()
    };
    let client = Client::new(settings).map_err(|error| {
        Failure::new(
            FailureKind::Malformed,
            "use the credentials for",
            &cluster.server,
        )
        .because(error)
    })?;
    Ok(Api {
        client,
        server: cluster.server.trim_end_matches('/').to_owned(),
        token: cluster.token.map(read).transpose()?,
    })
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn nothing(_: &str) -> Option<String> {
        None
    }

    #[test]
    fn a_token_that_was_replaced_is_read_again() {
        let folder = tempfile::tempdir().unwrap();
        let authority = rcgen::generate_simple_self_signed(Vec::new())
            .unwrap()
            .cert
            .pem();
        fs::write(folder.path().join("ca.crt"), authority).unwrap();
        for token in ["first", "second"] {
            fs::write(folder.path().join("token"), format!("{token}\n")).unwrap();
            let api = connect(
                service_account("10.152.183.1", "443"),
                folder.path(),
                &nothing,
            )
            .unwrap();
            assert_eq!(api.server, "https://10.152.183.1:443");
            assert_eq!(api.token.unwrap().reveal(), token);
        }
        assert_eq!(
            service_account("fd00::1", "443").server,
            "https://[fd00::1]:443"
        );
    }

    #[test]
    fn without_a_configuration_it_is_the_cluster_around_the_pod_or_microk8s() {
        let inside =
            |name: &str| (name == "KUBERNETES_SERVICE_HOST").then(|| "10.0.0.1".to_owned());
        let place =
            |environment: Environment<'_>| open(None, environment).err().unwrap().to_string();
        assert!(
            place(&inside).contains(SERVICE_ACCOUNT),
            "{}",
            place(&inside)
        );
        assert!(place(&nothing).contains(MICROK8S), "{}", place(&nothing));
    }

    #[test]
    fn a_kubeconfig_names_files_beside_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("config");
        let text = "{current-context: a, contexts: [{name: a, context: {cluster: b, user: c}}], \
                    clusters: [{name: b, cluster: {server: 'http://127.0.0.1:8001/'}}], users: [{name: c, user: {tokenFile: t}}]}";
        fs::write(&path, text).unwrap();
        fs::write(folder.path().join("t"), "abc").unwrap();
        let configured = SecretFile::new(path.display().to_string());
        // A configured kubeconfig counts even inside a cluster.
        let api = open(Some(&configured), &|_| Some("10.0.0.1".to_owned())).unwrap();
        assert_eq!(
            (api.server.as_str(), api.token.unwrap().reveal()),
            ("http://127.0.0.1:8001", "abc")
        );
        fs::write(&path, text.replace("tokenFile: t", "exec: {}")).unwrap();
        let failure = open(Some(&configured), &nothing).err().unwrap();
        assert_eq!(failure.kind, FailureKind::Unsupported);
        fs::remove_file(&path).unwrap();
        let failure = open(Some(&configured), &nothing).err().unwrap();
        assert_eq!(failure.kind, FailureKind::Denied);
    }
}
