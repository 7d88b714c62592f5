//! TLS and users of the file of `--web.config.file`.

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, RootCertStore};
use tempfile::TempDir;
use tokio_rustls::TlsConnector;

use super::*;
use crate::failure::chain;

const CONFIG: &str = "tls_server_config:\n  cert_file: server.pem\n  key_file: server.key\n";
/// The password is `word`.
const USERS: &str = "basic_auth_users:\n  odin: $2b$04$HASH\n";

/// A folder with certificates of one authority.
struct Folder {
    folder: TempDir,
    authority: CertifiedIssuer<'static, KeyPair>,
}

impl Folder {
    fn new(config: &str) -> Folder {
        let mut params = CertificateParams::new(Vec::new()).unwrap();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let authority = CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap();
        let folder = Folder {
            folder: tempfile::tempdir().unwrap(),
            authority,
        };
        folder.write("authority.pem", &folder.authority.pem());
        folder.certificate("server");
        folder.certificate("client");
        folder.write("web.yaml", config);
        folder
    }

    fn path(&self, name: &str) -> std::path::PathBuf {
        self.folder.path().join(name)
    }

    fn write(&self, name: &str, text: &str) {
        std::fs::write(self.path(name), text).unwrap();
    }

    fn certificate(&self, name: &str) {
        let key = KeyPair::generate().unwrap();
        let certificate = CertificateParams::new(vec!["localhost".into()])
            .unwrap()
            .signed_by(&key, &self.authority)
            .unwrap();
        self.write(&format!("{name}.pem"), &certificate.pem());
        self.write(&format!("{name}.key"), &key.serialize_pem());
    }

    fn open(&self) -> Result<WebConfig, String> {
        WebConfig::open(&self.path("web.yaml")).map_err(|error| chain(&error))
    }

    /// A server with this folder's configuration.
    fn start(&self) -> SocketAddr {
        let listeners = Listeners::bind(&["127.0.0.1:0".into()]).unwrap();
        let address = listeners.addresses()[0];
        serve(site(&Arc::default()), listeners, Some(self.open().unwrap()));
        address
    }

    /// A TLS client that trusts the authority.
    fn client(&self, identity: Option<&str>) -> TlsConnector {
        let read = |name: String| crate::bounded::read(&self.path(&name), 4096).unwrap();
        let mut roots = RootCertStore::empty();
        roots
            .add(CertificateDer::from_pem_slice(self.authority.pem().as_bytes()).unwrap())
            .unwrap();
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap();
        let config = config.with_root_certificates(roots);
        let config = match identity {
            None => config.with_no_client_auth(),
            Some(name) => {
                let certificate =
                    CertificateDer::from_pem_slice(&read(format!("{name}.pem"))).unwrap();
                let key = PrivateKeyDer::from_pem_slice(&read(format!("{name}.key"))).unwrap();
                config
                    .with_client_auth_cert(vec![certificate], key)
                    .unwrap()
            }
        };
        TlsConnector::from(Arc::new(config))
    }

    /// The response over TLS; empty if the server refuses the client.
    async fn ask(&self, address: SocketAddr, identity: Option<&str>, request: &str) -> String {
        let stream = TcpStream::connect(address).await.unwrap();
        let name = ServerName::try_from("localhost").unwrap();
        let Ok(mut stream) = self.client(identity).connect(name, stream).await else {
            return String::new();
        };
        if stream.write_all(request.as_bytes()).await.is_err() {
            return String::new();
        }
        to_end(&mut stream).await
    }
}

async fn ask_plain(address: SocketAddr, request: &str) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(request.as_bytes()).await.unwrap();
    to_end(&mut stream).await
}

/// A GET request of a user.
fn as_user(path: &str, pair: &str) -> String {
    use base64::Engine as _;
    let pair = base64::prelude::BASE64_STANDARD.encode(pair);
    format!(
        "GET {path} HTTP/1.1\r\nhost: x\r\nconnection: close\r\nauthorization: Basic {pair}\r\n\r\n"
    )
}

#[tokio::test]
async fn a_server_with_a_certificate_answers_only_over_tls() {
    let folder = Folder::new(CONFIG);
    let address = folder.start();
    assert!(
        folder
            .ask(address, None, &get("/-/healthy"))
            .await
            .ends_with("healthy\n")
    );
    let plain = ask_plain(address, &get("/-/healthy")).await;
    assert!(
        plain.starts_with("HTTP/1.1 400")
            && plain.ends_with("this port uses TLS: write https://\n"),
        "{plain}"
    );
}

#[tokio::test]
async fn clients_need_a_certificate_if_the_file_says_so() {
    let clients =
        "  client_auth_type: RequireAndVerifyClientCert\n  client_ca_file: authority.pem\n";
    let folder = Folder::new(&format!("{CONFIG}{clients}"));
    let address = folder.start();
    assert_eq!(folder.ask(address, None, &get("/-/healthy")).await, "");
    assert!(
        folder
            .ask(address, Some("client"), &get("/-/healthy"))
            .await
            .ends_with("healthy\n")
    );

    let stranger = Folder::new(CONFIG);
    for name in ["client.pem", "client.key"] {
        std::fs::copy(stranger.path(name), folder.path(name)).unwrap();
    }
    assert_eq!(
        folder
            .ask(address, Some("client"), &get("/-/healthy"))
            .await,
        ""
    );
}

#[tokio::test]
async fn every_path_needs_a_user_except_probes_and_those_with_credentials_of_their_own() {
    let hash = bcrypt::hash("word", 4).unwrap();
    let headers = "http_server_config:\n  headers:\n    Strict-Transport-Security: max-age=60\n";
    let folder = Folder::new(&format!("{}{headers}", USERS.replace("$2b$04$HASH", &hash)));
    let address = folder.start();
    for path in ["/", "/metrics", "/nowhere"] {
        let refused = ask_plain(address, &get(path)).await;
        assert!(
            refused.starts_with("HTTP/1.1 401") && refused.contains("www-authenticate: Basic"),
            "{refused}"
        );
    }
    for (pair, status) in [
        ("odin:word", 200),
        ("odin:word", 200),
        ("odin:wrong", 401),
        ("loki:word", 401),
        ("odin", 401),
    ] {
        let answer = ask_plain(address, &as_user("/", pair)).await;
        assert!(
            answer.starts_with(&format!("HTTP/1.1 {status}")),
            "{pair}: {answer}"
        );
        assert!(
            answer.contains("strict-transport-security: max-age=60"),
            "{answer}"
        );
    }
    for request in [
        post(&format!("{GOOD}content-length: 1\r\n"), "a"),
        get("/-/healthy"),
        get("/-/ready"),
    ] {
        let answer = ask_plain(address, &request).await;
        assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_new_certificate_is_used_and_an_invalid_one_ignored() {
    let folder = Folder::new(CONFIG);
    let protection = folder.open().unwrap().follow().unwrap();
    let first = protection.certificates();
    folder.write("server.pem", "nonsense");
    tokio::time::sleep(Duration::from_secs(30)).await;
    assert!(Arc::ptr_eq(&first, &protection.certificates()));
    folder.certificate("server");
    #[expect(
        clippy::disallowed_methods,
        reason = "the paused clock does not wait for the thread that reads the files"
    )]
    let began = std::time::Instant::now();
    while Arc::ptr_eq(&first, &protection.certificates()) {
        assert!(
            began.elapsed() < TIMEOUT,
            "the new certificate must be read"
        );
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}

#[test]
fn mistakes_in_the_file_are_explained() {
    for (config, message) in [
        (
            "tls_server_config:\n  cert_fil: a\n",
            "web.yaml:2: unknown key `cert_fil`",
        ),
        (
            "tls_server_config:\n  cert_file: server.pem\n",
            "needs `key_file`",
        ),
        (
            "tls_server_config:\n  cert_file: server.pem\n  key_file: missing\n",
            "missing: absent",
        ),
        (
            "tls_server_config:\n  cert_file: server.pem\n  key_file: server.pem\n",
            "`key_file` has no private key",
        ),
        (
            "tls_server_config:\n  cert_file: server.pem\n  key_file: client.key\n",
            "cannot be used together",
        ),
        (
            &format!("{CONFIG}  client_ca_file: authority.pem\n"),
            "no effect without `client_auth_type",
        ),
        (
            &format!("{CONFIG}  client_auth_type: RequireAnyClientCert\n"),
            "unknown value `RequireAnyClientCert`",
        ),
        (
            &format!("{CONFIG}  min_version: TLS13\n  max_version: TLS12\n"),
            "no TLS version is left",
        ),
        (
            "basic_auth_users:\n  odin: word\n",
            "is not a bcrypt hash; make one with: htpasswd -nBC 10 odin",
        ),
    ] {
        let error = Folder::new(config).open().unwrap_err();
        assert!(error.contains(message), "{error}");
        assert!(!error.contains("word`"), "{error}");
    }
}
