//! Fake dqlite nodes with real TLS. They answer like a node or misbehave, and count what they
//! receive.

use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

use rcgen::{CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, KeyPair};
use rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::{
    RootCertStore, ServerConfig, ServerConnection, StreamOwned, SupportedProtocolVersion,
};

use crate::parse::wire::{HELLO, Member, Request};

/// The certificate and key of a cluster, with the same properties as those of MicroK8s.
pub(crate) struct ClusterCertificate {
    pub(crate) certificate: rcgen::Certificate,
    pub(crate) key: KeyPair,
}

impl ClusterCertificate {
    pub(crate) fn new(name: &str) -> ClusterCertificate {
        ClusterCertificate::with_params(KeyPair::generate().unwrap(), name, |_| ())
    }

    /// A certificate for a key; `change` changes its properties.
    pub(crate) fn with_params(
        key: KeyPair,
        name: &str,
        change: impl FnOnce(&mut CertificateParams),
    ) -> ClusterCertificate {
        let mut params = CertificateParams::new(vec![name.to_owned(), "127.0.0.1".into()]).unwrap();
        params.distinguished_name.push(DnType::CommonName, "k8s");
        params.is_ca = IsCa::ExplicitNoCa;
        params.extended_key_usages = vec![
            ExtendedKeyUsagePurpose::ServerAuth,
            ExtendedKeyUsagePurpose::ClientAuth,
        ];
        change(&mut params);
        ClusterCertificate {
            certificate: params.self_signed(&key).unwrap(),
            key,
        }
    }

    /// Another certificate for the same key.
    pub(crate) fn reissued(
        &self,
        name: &str,
        change: impl FnOnce(&mut CertificateParams),
    ) -> ClusterCertificate {
        ClusterCertificate::with_params(
            KeyPair::from_pem(&self.key.serialize_pem()).unwrap(),
            name,
            change,
        )
    }

    /// Writes `cluster.crt` and `cluster.key`. Each replaces the old file at once, as in a
    /// rotation.
    pub(crate) fn write(&self, folder: &Path) {
        for (name, text) in [
            ("cluster.crt", self.certificate.pem()),
            ("cluster.key", self.key.serialize_pem()),
        ] {
            std::fs::write(folder.join("new"), text).unwrap();
            std::fs::rename(folder.join("new"), folder.join(name)).unwrap();
        }
    }

    /// The TLS configuration of a node that presents this certificate and accepts only `accepted`.
    pub(crate) fn server(
        &self,
        accepted: &ClusterCertificate,
        versions: &[&'static SupportedProtocolVersion],
    ) -> Arc<ServerConfig> {
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let mut roots = RootCertStore::empty();
        roots.add(accepted.certificate.der().clone()).unwrap();
        let verifier =
            WebPkiClientVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider))
                .build()
                .unwrap();
        let key = PrivateKeyDer::from(PrivatePkcs8KeyDer::from(self.key.serialize_der()));
        let config = ServerConfig::builder_with_provider(provider)
            .with_protocol_versions(versions)
            .unwrap();
        let config = config.with_client_cert_verifier(verifier);
        Arc::new(
            config
                .with_single_cert(vec![self.certificate.der().clone()], key)
                .unwrap(),
        )
    }
}

/// A connection to a fake node, after the TLS handshake.
pub(crate) type Stream = StreamOwned<ServerConnection, TcpStream>;

/// A fake node, and what it received.
pub(crate) struct FakePeer {
    pub(crate) address: SocketAddr,
    pub(crate) received: Arc<Received>,
}

/// What a fake node received.
#[derive(Default)]
pub(crate) struct Received {
    pub(crate) connections: AtomicUsize,
    pub(crate) requests: Mutex<Vec<[u8; 16]>>,
    pub(crate) hellos: AtomicUsize,
}

impl Received {
    pub(crate) fn connections(&self) -> usize {
        self.connections.load(Ordering::SeqCst)
    }
}

impl FakePeer {
    /// Runs `serve` for each TCP connection, on a thread of its own.
    pub(crate) fn tcp(serve: impl Fn(TcpStream, &Received) + Send + Sync + 'static) -> FakePeer {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let (received, serve) = (Arc::new(Received::default()), Arc::new(serve));
        let shared = Arc::clone(&received);
        thread::spawn(move || {
            for stream in listener.incoming().map_while(Result::ok) {
                shared.connections.fetch_add(1, Ordering::SeqCst);
                let (serve, received) = (Arc::clone(&serve), Arc::clone(&shared));
                thread::spawn(move || serve(stream, &received));
            }
        });
        FakePeer { address, received }
    }

    /// Runs `serve` for each TLS connection.
    pub(crate) fn tls(
        config: Arc<ServerConfig>,
        serve: impl Fn(Stream, &Received) + Send + Sync + 'static,
    ) -> FakePeer {
        FakePeer::tcp(move |stream, received| {
            let connection = ServerConnection::new(Arc::clone(&config)).unwrap();
            serve(StreamOwned::new(connection, stream), received);
        })
    }

    /// A healthy node. It names the first of `members` as the leader.
    pub(crate) fn node(pair: &ClusterCertificate, members: &[Member]) -> FakePeer {
        let members = members.to_vec();
        let config = pair.server(pair, rustls::ALL_VERSIONS);
        FakePeer::tls(config, move |mut stream, received| {
            while let Some(request) = next_request(&mut stream, received) {
                if stream.write_all(&response(request, &members)).is_err() {
                    return;
                }
            }
        })
    }

    pub(crate) fn host_port(&self) -> String {
        self.address.to_string()
    }
}

/// The next request; `None` after the client has closed the connection. Skips the protocol version
/// before the first request.
pub(crate) fn next_request(stream: &mut Stream, received: &Received) -> Option<Request> {
    let mut bytes = [0; 16];
    stream.read_exact(&mut bytes[..8]).ok()?;
    if bytes[..8] == HELLO
        && stream
            .conn
            .process_new_packets()
            .is_ok_and(|state| state.plaintext_bytes_to_read() == 16)
    {
        received.hellos.fetch_add(1, Ordering::SeqCst);
        stream.read_exact(&mut bytes[..8]).ok()?;
    }
    stream.read_exact(&mut bytes[8..]).ok()?;
    // A client must wait for the response before it sends the next request.
    assert_eq!(
        stream
            .conn
            .process_new_packets()
            .unwrap()
            .plaintext_bytes_to_read(),
        0,
        "pipelined"
    );
    received.requests.lock().unwrap().push(bytes);
    Request::ALL
        .into_iter()
        .find(|request| request.encoded() == bytes)
}

/// The response of a healthy node.
pub(crate) fn response(request: Request, members: &[Member]) -> Vec<u8> {
    let mut body = Vec::new();
    let kind = match request {
        Request::Leader => {
            let leader = members.first();
            body.extend(leader.map_or(0, |leader| leader.id).to_le_bytes());
            text(&mut body, leader.map_or("", |leader| &leader.address));
            1
        }
        Request::Cluster => {
            body.extend((members.len() as u64).to_le_bytes());
            for member in members {
                body.extend(member.id.to_le_bytes());
                text(&mut body, &member.address);
                body.extend((member.role as u64).to_le_bytes());
            }
            3
        }
        Request::Describe => {
            body.extend([1_u64.to_le_bytes(), 7_u64.to_le_bytes()].concat());
            10
        }
    };
    message(kind, &body)
}

/// Encodes a message of the wire protocol.
pub(crate) fn message(kind: u8, body: &[u8]) -> Vec<u8> {
    let words = u32::try_from(body.len() / 8).unwrap();
    [&words.to_le_bytes()[..], &[kind, 0, 0, 0], body].concat()
}

fn text(body: &mut Vec<u8>, text: &str) {
    body.extend(text.as_bytes());
    body.push(0);
    body.resize(body.len().next_multiple_of(8), 0);
}
