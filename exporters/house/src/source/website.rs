//! Asks a website for a page, and reads its certificate even if it is expired or not trusted. Of
//! other services, it only opens the port.
//!
//! It does not matter who answers: a redirect is followed only on the same host, with or
//! without `www.`. No error has a query or a `Location`, because they may contain a secret.

use std::io;
use std::time::Duration;

use gjallarhorn_client::{Method, Probed, Request, probe};
use gjallarhorn_service::{Failure, Timestamp, runtime};
use rustls::client::verify_server_name;
use rustls::pki_types::{CertificateDer, ServerName};
use rustls::server::ParsedCertificate;
use url::Url;

use super::connection::{Connection, Deadline};
use super::network::Probe;
use crate::config::{Scheme, Website};
use crate::labels::Layer;
use crate::parse::website::{Cookies, expiry};

/// How long a website may take, with all its redirects.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The most redirects that are followed. The same address twice is no loop: the first answer may
/// only have set a cookie.
const REDIRECTS: usize = 10;

/// So much of an answer is searched for a text.
const SEARCHED: usize = 1 << 20;

/// What the requests of one probe have seen, also if the last one failed.
#[derive(Default)]
struct Visit {
    cookies: Cookies,
    /// The status of the answer to the last request.
    status: Option<u16>,
    /// The earliest end of a certificate, in seconds since 1970 UTC.
    expiry: Option<u64>,
}

/// Who has answered in the end.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reached {
    Service,
    Login,
}

/// Asks a website, or opens a port.
pub(crate) fn ask(website: &Website) -> Probe {
    ask_within(website, TIMEOUT)
}

fn ask_within(website: &Website, timeout: Duration) -> Probe {
    let (began, deadline) = (Timestamp::now(), Deadline::after(timeout));
    let mut visit = Visit::default();
    let (layer, how, reached) = match website.scheme {
        Scheme::Http => (Layer::Web, "HTTP", visit.follow("http", website, deadline)),
        Scheme::Https => (
            Layer::Web,
            "HTTPS",
            visit.follow("https", website, deadline),
        ),
        Scheme::Tcp => {
            let opened = Connection::open(&website.host, website.port, deadline);
            (Layer::Tcp, "TCP", opened.map(|_| Reached::Service))
        }
    };
    Probe {
        layer,
        target: website.target(),
        how,
        is_login: matches!(reached, Ok(Reached::Login)),
        outcome: reached.map(|_| began.elapsed()),
        expiry: visit.expiry,
        status: visit.status,
    }
}

impl Visit {
    /// Requests the page, follows its redirects, and judges the last answer.
    fn follow(
        &mut self,
        scheme: &str,
        website: &Website,
        deadline: Deadline,
    ) -> io::Result<Reached> {
        let first = format!("{scheme}://{}{}", website.server(), website.path);
        let first = Url::parse(&first).map_err(io::Error::other)?;
        let mut url = first.clone();
        for _ in 0..=REDIRECTS {
            let body_bytes = if website.contains.is_some() {
                SEARCHED
            } else {
                0
            };
            let answer = self.get(&url, body_bytes, deadline)?;
            match answer.status {
                301 | 302 | 303 | 307 | 308 => {}
                ..=399 => return has_text(website, &answer.body),
                401 | 403 if website.contains.is_none() => return Ok(Reached::Login),
                status => {
                    let why = format!("it answers with the status {status}");
                    return Err(io::Error::other(why));
                }
            }

            let next = answer
                .headers
                .get("location")
                .and_then(|location| url.join(&String::from_utf8_lossy(location.as_bytes())).ok())
                .ok_or_else(|| io::Error::other("it redirects without a valid address"))?;
            if !is_same_website(&first, &next) {
                return match website.contains {
                    Some(_) => Err(io::Error::other(
                        "it redirects to another host, without the text",
                    )),
                    None => Ok(Reached::Login),
                };
            }
            url = next;
        }
        let why = format!("it redirects more than {REDIRECTS} times, as in a loop");
        Err(io::Error::other(why))
    }

    /// Sends one request. Each has its own settings for TLS, so that no session is resumed with an
    /// old certificate.
    fn get(&mut self, url: &Url, body_bytes: usize, deadline: Deadline) -> io::Result<Probed> {
        self.status = None;
        let (left, cookies) = (
            deadline.left()?,
            self.cookies.header(url.scheme() == "https"),
        );
        let asked = async {
            let mut request = Request::new(Method::GET, url.as_str())?
                .header("accept", "*/*")?
                .header("connection", "close")?;
            if let Some(cookies) = &cookies {
                request = request.header("cookie", cookies)?;
            }
            probe(request, left, body_bytes).await
        };
        let answer = runtime::block_on(async { Ok::<_, Failure>(asked.await) })
            .map_err(io::Error::other)?
            .map_err(io::Error::other)?;

        if let Some(certificate) = answer.certificate.as_deref().map(CertificateDer::from) {
            // The end of such a certificate would end the alert about the website's own.
            let host = url.host_str().unwrap_or_default();
            if ServerName::try_from(host).is_ok_and(|name| !is_for(&certificate, &name)) {
                let why = "its certificate is for another name, so browsers refuse it";
                return Err(io::Error::other(why));
            }
            self.expiry = self.expiry.into_iter().chain(expiry(&certificate)).min();
        }

        self.status = Some(answer.status);
        for header in answer.headers.get_all("set-cookie") {
            self.cookies
                .set(&String::from_utf8_lossy(header.as_bytes()));
        }
        Ok(answer)
    }
}

fn has_text(website: &Website, body: &[u8]) -> io::Result<Reached> {
    let text = website.contains.as_deref().unwrap_or_default();
    if String::from_utf8_lossy(body).contains(text) {
        return Ok(Reached::Service);
    }
    let part = if body.len() < SEARCHED {
        ""
    } else {
        "the first MiB of "
    };
    Err(io::Error::other(format!(
        "{part}its answer lacks the text {text:?}"
    )))
}

/// Whether both have the same host, apart from a `www.` before one of them.
fn is_same_website(one: &Url, other: &Url) -> bool {
    let adds_www = |short: &Url, long: &Url| {
        let names = short.domain().zip(long.domain());
        names.is_some_and(|(short, long)| long.strip_prefix("www.") == Some(short))
    };
    one.host() == other.host() || adds_www(one, other) || adds_www(other, one)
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
    fn answer(scheme: &str, serve: impl FnOnce(TcpStream) + Send) -> Probe {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!(
            "{scheme}://127.0.0.1:{}/status",
            server.local_addr().unwrap().port()
        );
        thread::scope(|scope| {
            scope.spawn(move || serve(server.accept().unwrap().0));
            ask(&Website::try_from(url).unwrap())
        })
    }

    fn respond(stream: &mut (impl Read + Write), response: &str) {
        let mut request = [0; 1024];
        let length = stream.read(&mut request).unwrap();
        assert!(request[..length].starts_with(b"GET /status HTTP/1.1\r\n"));
        stream.write_all(response.as_bytes()).unwrap();
        stream.flush().unwrap();
    }

    #[test]
    fn a_text_must_be_in_the_first_mebibyte_and_no_login_stands_in_for_it() {
        let far = "x".repeat(SEARCHED - 5) + "models";
        for (status, body, why) in [
            (200, r#"{"models":[]}"#, None),
            (200, &far[1..], None),
            (
                200,
                &far,
                Some("the first MiB of its answer lacks the text \"models\""),
            ),
            (200, "Models", Some("its answer lacks the text \"models\"")),
            (401, "models", Some("it answers with the status 401")),
        ] {
            let server = TcpListener::bind("127.0.0.1:0").unwrap();
            let website = Website {
                name: Some("ollama".to_owned()),
                contains: Some("models".to_owned()),
                ..Website::try_from(format!("http://{}/status", server.local_addr().unwrap()))
                    .unwrap()
            };
            let response = format!("HTTP/1.1 {status} X\r\n\r\n{body}");
            let probe = thread::scope(|scope| {
                scope.spawn(|| respond(&mut server.accept().unwrap().0, &response));
                ask(&website)
            });

            assert_eq!(probe.target, "ollama");
            assert_eq!(
                probe
                    .outcome
                    .err()
                    .map(|error| error.to_string())
                    .as_deref(),
                why
            );
        }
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
    fn answer_of(config: ServerConfig, response: &str) -> Probe {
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
            ask(&website)
        });
        let error = answer.outcome.unwrap_err().to_string();
        assert!(error.contains("for another name"), "{error}");
        assert_eq!((answer.expiry, answer.status), (None, None));
    }

    #[test]
    fn a_redirect_may_add_or_drop_www_and_nothing_else() {
        let url = |host| Url::parse(&format!("https://{host}/")).unwrap();
        for (one, other, expected) in [
            ("example.org", "example.org:8443", true),
            ("example.org", "WWW.example.org", true),
            ("www.example.org", "example.org", true),
            ("example.org", "auth.example.org", false),
            ("example.org", "www.www.example.org", false),
            ("example.org", "www.example.org.example.net", false),
            ("127.0.0.1", "127.0.0.2", false),
        ] {
            assert_eq!(is_same_website(&url(one), &url(other)), expected, "{other}");
        }
    }

    fn redirect(scheme: &str, to: &TcpListener) -> String {
        let address = to.local_addr().unwrap();
        format!("HTTP/1.1 301 x\r\nLocation: {scheme}://{address}/status\r\n\r\n")
    }

    #[test]
    fn the_earliest_certificate_on_the_way_counts() {
        for (first, second) in [(2021, 2022), (2022, 2021)] {
            let next = TcpListener::bind("127.0.0.1:0").unwrap();
            let moved = redirect("https", &next);
            thread::spawn(move || {
                let mut client = next.accept().unwrap().0;
                let mut session = ServerConnection::new(Arc::new(server(second))).unwrap();
                respond(&mut Stream::new(&mut session, &mut client), OK);
            });
            let answer = answer_of(server(first), &moved);
            assert_eq!(
                (answer.status, answer.expiry),
                (Some(200), Some(1_609_459_200))
            );
        }
    }

    /// The second port accepts and is silent.
    #[test]
    fn a_redirect_to_a_port_that_does_not_answer_fails_without_a_status() {
        let [first, silent] = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
        let url = format!("http://{}/status", first.local_addr().unwrap());
        let moved = redirect("https", &silent);
        thread::spawn(move || respond(&mut first.accept().unwrap().0, &moved));
        let answer = ask_within(&Website::try_from(url).unwrap(), Duration::from_secs(1));
        assert!(
            answer.outcome.is_err() && answer.status.is_none(),
            "{answer:?}"
        );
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
