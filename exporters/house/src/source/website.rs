//! Asks a website for a page, and reads its certificate even if it is expired or not trusted.
//!
//! Nothing that the website sends is used but its status and the end of its certificate, so it does
//! not matter who answers.

use std::io;
use std::time::Duration;

use gjallarhorn_client::{Method, Probed, Request, probe};
use gjallarhorn_service::{Failure, Timestamp, runtime};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use rustls::client::verify_server_name;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::server::ParsedCertificate;

use crate::config::Website;
use crate::parse::website::{expiry, is_good};

/// How long a website may take.
const TIMEOUT: Duration = Duration::from_secs(10);
/// What browsers encode in a path besides what a configuration may not have.
const ENCODED: &AsciiSet = &CONTROLS.add(b'"').add(b'<').add(b'>').add(b'`');

/// What a website answers.
#[derive(Debug)]
pub(crate) struct Answer {
    /// How long the answer took, or why there is no good one.
    pub outcome: io::Result<Duration>,
    /// When its certificate ends, in seconds since 1970 UTC.
    pub expiry: Option<u64>,
}

/// Asks a website. Also returns the status, if it is a good one.
///
/// Each probe has its own settings for TLS, so that no session is resumed with an old certificate.
pub(crate) fn ask(website: &Website) -> (Answer, Option<u16>) {
    let began = Timestamp::now();
    let failed = |error, expiry| {
        let outcome = Err(error);
        (Answer { outcome, expiry }, None)
    };
    let (status, certificate) = match get(website) {
        Ok(Probed {
            status,
            certificate,
        }) => (status, certificate.map(CertificateDer::from)),
        Err(error) => return failed(error, None),
    };
    let is_foreign = |certificate| {
        ServerName::try_from(website.host.as_str()).is_ok_and(|name| !is_for(certificate, &name))
    };
    // The end of such a certificate would end the alert about the website's own.
    if certificate.as_ref().is_some_and(is_foreign) {
        let why = "its certificate is for another name, so browsers refuse it";
        return failed(io::Error::other(why), None);
    }
    let expiry = certificate.and_then(|certificate| expiry(&certificate));
    if !is_good(status) {
        let why = format!("it answers with the status {status}");
        return failed(io::Error::other(why), expiry);
    }
    let outcome = Ok(began.elapsed());
    (Answer { outcome, expiry }, Some(status))
}

fn get(
    Website {
        tls,
        host,
        port,
        path,
    }: &Website,
) -> io::Result<Probed> {
    let host = if host.contains(':') {
        format!("[{host}]")
    } else {
        host.clone()
    };
    let path = utf8_percent_encode(path, ENCODED);
    let url = format!(
        "{}://{host}:{port}{path}",
        if *tls { "https" } else { "http" }
    );
    let asked = async {
        probe(
            Request::new(Method::GET, &url)?
                .header("accept", "*/*")?
                .header("connection", "close")?,
            TIMEOUT,
        )
        .await
    };
    runtime::block_on(async { Ok::<_, Failure>(asked.await) })
        .map_err(io::Error::other)?
        .map_err(io::Error::other)
}

/// Whether a certificate is for this name. An ingress without a certificate for a website sends one
/// of its own, which lasts for a year. Hardly any certificate names an IP address, so any is
/// accepted for one.
fn is_for(certificate: &CertificateDer<'_>, name: &ServerName<'_>) -> bool {
    let names = |certificate| verify_server_name(&certificate, name).is_ok();
    matches!(name, ServerName::IpAddress(_))
        || ParsedCertificate::try_from(certificate).is_ok_and(names)
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::{TcpListener, TcpStream};
    use std::sync::Arc;
    use std::thread;

    use rcgen::{CertificateParams, KeyPair, date_time_ymd};
    use rustls::crypto::ring;
    use rustls::pki_types::PrivateKeyDer;
    use rustls::{ServerConfig, ServerConnection, Stream};

    use super::*;

    const OK: &str = "HTTP/1.1 200 OK\r\n\r\n";

    /// What `scheme://127.0.0.1` answers if `serve` handles its connection.
    fn answer(scheme: &str, serve: impl FnOnce(TcpStream) + Send) -> Answer {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!(
            "{scheme}://127.0.0.1:{}/status",
            server.local_addr().unwrap().port()
        );
        thread::scope(|scope| {
            scope.spawn(move || serve(server.accept().unwrap().0));
            ask(&Website::try_from(url).unwrap()).0
        })
    }

    fn respond(stream: &mut (impl Read + Write), response: &str) {
        let mut request = [0; 1024];
        let length = stream.read(&mut request).unwrap();
        assert!(request[..length].starts_with(b"GET /status HTTP/1.1\r\n"));
        stream.write_all(response.as_bytes()).unwrap();
        stream.flush().unwrap();
    }

    /// A server whose certificate ends at the beginning of a year, and is self-signed and for
    /// another name.
    fn server(end: i32) -> ServerConfig {
        let mut params = CertificateParams::new(vec!["other.example".to_owned()]).unwrap();
        (params.not_before, params.not_after) =
            (date_time_ymd(2020, 1, 1), date_time_ymd(end, 1, 1));
        let key = KeyPair::generate().unwrap();
        let chain = vec![params.self_signed(&key).unwrap().der().clone()];
        let builder = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()));
        let builder = builder
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth();
        builder
            .with_single_cert(chain, PrivateKeyDer::Pkcs8(key.serialize_der().into()))
            .unwrap()
    }

    /// What a website with this certificate answers.
    fn answer_of(config: ServerConfig, response: &str) -> Answer {
        answer("https", |mut client| {
            let mut session = ServerConnection::new(Arc::new(config)).unwrap();
            respond(&mut Stream::new(&mut session, &mut client), response);
        })
    }

    #[test]
    fn an_expired_certificate_is_read_and_the_website_still_answers() {
        for (response, is_good) in [(OK, true), ("HTTP/1.1 503 x\r\n\r\n", false)] {
            let answer = answer_of(server(2021), response);
            assert_eq!(
                (answer.outcome.is_ok(), answer.expiry),
                (is_good, Some(1_609_459_200)),
                "{:?}",
                answer.outcome
            );
        }
    }

    #[test]
    fn a_certificate_is_for_its_own_names_and_for_any_ip_address() {
        let certificate = rcgen::generate_simple_self_signed(["other.example".to_owned()])
            .unwrap()
            .cert;
        for (name, expected) in [
            ("other.example", true),
            ("cloud.example", false),
            ("192.168.1.2", true),
        ] {
            assert_eq!(
                is_for(certificate.der(), &name.try_into().unwrap()),
                expected,
                "{name}"
            );
        }
    }

    /// An ingress sends its own certificate after the Secret of the website was deleted.
    #[test]
    fn a_certificate_for_another_name_has_no_end() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let website = Website::try_from(format!("https://localhost:{port}/status")).unwrap();
        let answer = thread::scope(|scope| {
            scope.spawn(|| {
                let mut client = listener.accept().unwrap().0;
                let mut session = ServerConnection::new(Arc::new(server(2099))).unwrap();
                respond(&mut Stream::new(&mut session, &mut client), OK);
            });
            ask(&website).0
        });
        let error = answer.outcome.unwrap_err().to_string();
        assert!(error.contains("for another name"), "{error}");
        assert_eq!(answer.expiry, None);
    }

    /// The server would let the client resume its session.
    #[test]
    fn a_renewed_certificate_is_seen_at_once() {
        let (old, mut new) = (server(2021), server(2022));
        new.session_storage = Arc::clone(&old.session_storage);
        assert_eq!(answer_of(old, OK).expiry, Some(1_609_459_200));
        assert_eq!(answer_of(new, OK).expiry, Some(1_640_995_200));
    }

    #[test]
    fn only_the_final_status_counts_and_the_body_is_not_waited_for() {
        let hints = "HTTP/1.1 103 Early Hints\r\nLink: </a.css>; rel=preload\r\n\r\n";
        for (last, is_good) in [
            ("502 Bad Gateway", false),
            ("200 OK\r\nContent-Length: 999999999", true),
        ] {
            let response = format!("{hints}HTTP/1.1 {last}\r\n\r\n");
            let answer = answer("http", |mut client| respond(&mut client, &response));
            assert_eq!(answer.outcome.is_ok(), is_good, "{answer:?}");
        }
    }

    #[test]
    fn the_port_is_part_of_the_host() {
        let answer = answer("http", |mut client| {
            let (mut request, port) = ([0; 1024], client.local_addr().unwrap().port());
            let length = client.read(&mut request).unwrap();
            let request = String::from_utf8_lossy(&request[..length]).to_lowercase();
            assert!(
                request.contains(&format!("\r\nhost: 127.0.0.1:{port}\r\n")),
                "{request}"
            );
            client.write_all(OK.as_bytes()).unwrap();
        });
        assert!(answer.outcome.is_ok(), "{answer:?}");
    }

    #[test]
    fn a_website_without_tls_has_no_certificate() {
        let good = answer("http", |mut client| respond(&mut client, OK));
        assert!(good.outcome.is_ok() && good.expiry.is_none(), "{good:?}");
        let closed = answer("http", drop);
        assert!(closed.outcome.is_err());
        let no_tls = answer("https", |mut client| {
            client.write_all(b"220 mail ESMTP\r\n").unwrap()
        });
        assert!(no_tls.outcome.is_err() && no_tls.expiry.is_none());
    }
}
