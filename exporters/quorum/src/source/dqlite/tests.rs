//! The client with peers that answer and peers that misbehave.

use std::collections::BTreeSet;
use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, Mutex};

use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use rustls::version::{TLS12, TLS13};
use tempfile::TempDir;

use super::*;
use crate::parse::wire::{Request, Role};
use crate::source::fake_peer::{self, ClusterCertificate, FakePeer, next_request, response};
use crate::source::identity::{Identity, IdentityFiles};

/// A timeout that is reached only if something hangs.
const LONG: Duration = Duration::from_secs(60);
/// A timeout for peers that do not answer.
const SHORT: Duration = Duration::from_millis(150);

fn long_timeouts() -> Timeouts {
    Timeouts {
        resolve: LONG,
        connect: LONG,
        tls: LONG,
        request: LONG,
    }
}

/// A client of a cluster, with its own time.
struct TestClient {
    folder: TempDir,
    identity_files: IdentityFiles,
    client: DqliteClient,
    now: Timestamp,
}

impl TestClient {
    fn new(certificate: &ClusterCertificate, timeouts: Timeouts) -> TestClient {
        TestClient::resolving(certificate, timeouts, Resolver::default())
    }

    fn resolving(
        certificate: &ClusterCertificate,
        timeouts: Timeouts,
        resolver: Resolver,
    ) -> TestClient {
        let folder = tempfile::tempdir().unwrap();
        certificate.write(folder.path());
        let identity_files = IdentityFiles::new(folder.path());
        let client = DqliteClient::new(timeouts, resolver, 1).unwrap();
        TestClient {
            folder,
            identity_files,
            client,
            now: Timestamp::default(),
        }
    }

    fn identity(&mut self) -> Arc<Identity> {
        self.identity_files.current().unwrap()
    }

    /// Probes now. Peers that failed a moment ago are in their pause.
    fn probe_now(&mut self, addresses: &[&str]) -> Vec<ProbeResult> {
        let identity = self.identity();
        let addresses: BTreeSet<_> = addresses
            .iter()
            .map(|address| (*address).to_owned())
            .collect();
        self.client
            .probe_all(&identity, &addresses, self.now, &|_| ())
    }

    /// Probes after every pause has ended.
    fn probe_later(&mut self, addresses: &[&str]) -> Vec<ProbeResult> {
        self.now.monotonic += LONG;
        self.probe_now(addresses)
    }

    fn probe(&mut self, address: &str) -> ProbeResult {
        self.probe_later(&[address]).remove(0)
    }

    fn error(&mut self, address: &str) -> (PeerFailure, Step) {
        let error = self.probe(address).outcome.unwrap_err();
        (error.kind, error.step)
    }
}

fn members() -> Vec<Member> {
    [
        (3_297_041_220_608_546_238, "10.77.0.1:19001", Role::Voter),
        (u64::MAX, "host2:19001", Role::Spare),
    ]
    .map(|(id, address, role)| Member {
        id,
        address: address.into(),
        role,
    })
    .to_vec()
}

/// A peer that runs `serve` for each TLS connection, and the certificate of its cluster.
fn misbehaving(
    serve: impl Fn(fake_peer::Stream, &fake_peer::Received) + Send + Sync + 'static,
) -> (ClusterCertificate, FakePeer) {
    let certificate = ClusterCertificate::new("host1");
    let fake = FakePeer::tls(
        certificate.server(&certificate, rustls::ALL_VERSIONS),
        serve,
    );
    (certificate, fake)
}

/// A peer that accepts connections and never answers, until the sender is dropped.
fn frozen() -> (Sender<()>, FakePeer) {
    let (keep, wait) = channel();
    let wait = Mutex::new(wait);
    let hold = move |_: TcpStream, _: &fake_peer::Received| {
        let _ = wait.lock().unwrap().recv();
    };
    (keep, FakePeer::tcp(hold))
}

#[test]
fn a_node_answers_three_requests_and_the_connection_is_kept() {
    let certificate = ClusterCertificate::new("host1");
    let node = FakePeer::node(&certificate, &members());
    let mut client = TestClient::new(&certificate, long_timeouts());
    let first = client.probe(&node.host_port());
    let status = first.outcome.unwrap();
    assert_eq!(
        status.leader,
        Some(Leader {
            id: 3_297_041_220_608_546_238,
            address: "10.77.0.1:19001".into()
        })
    );
    assert_eq!(status.members, members());
    assert_eq!(
        status.description,
        Some(Description {
            failure_domain: 1,
            weight: 7
        })
    );
    assert!(status.connect_times.is_some() && status.min_rtt <= status.max_rtt);

    let second = client.probe(&node.host_port());
    assert_eq!(second.outcome.unwrap().connect_times, None);
    let counts = Counters {
        requests: 6,
        connects: 1,
        handshakes: 1,
        failures: [0; 9],
    };
    assert_eq!((second.counters, second.probed), (counts, client.now));
    // The node has received the same, and the protocol version once.
    assert_eq!(node.received.connections(), 1);
    assert_eq!(
        node.received
            .hellos
            .load(std::sync::atomic::Ordering::SeqCst),
        1
    );
    let asked = node.received.requests.lock().unwrap().clone();
    assert_eq!(
        asked,
        [Request::ALL, Request::ALL]
            .concat()
            .iter()
            .map(|one| one.encoded())
            .collect::<Vec<_>>()
    );
}

#[test]
fn tls_1_2_and_1_3_are_supported() {
    for version in [&TLS12, &TLS13] {
        let certificate = ClusterCertificate::new("host1");
        let node = FakePeer::tls(
            certificate.server(&certificate, &[version]),
            |mut stream, received| {
                while let Some(request) = next_request(&mut stream, received) {
                    stream.write_all(&response(request, &[])).unwrap();
                }
            },
        );
        let status = TestClient::new(&certificate, long_timeouts())
            .probe(&node.host_port())
            .outcome
            .unwrap();
        assert_eq!(
            (status.leader, status.members),
            (None, vec![]),
            "{version:?}"
        );
    }
}

#[test]
fn a_restarted_node_is_probed_again_in_the_same_round() {
    // The node closes the connection after three requests, as if it were restarted between two
    // rounds.
    let (certificate, node) = misbehaving(|mut stream, received| {
        for _ in 0..3 {
            let Some(request) = next_request(&mut stream, received) else {
                return;
            };
            stream.write_all(&response(request, &members())).unwrap();
        }
    });
    let mut client = TestClient::new(&certificate, long_timeouts());
    for connects in 1..4 {
        let report = client.probe(&node.host_port());
        assert_eq!(report.outcome.unwrap().members, members());
        assert_eq!(
            (report.counters.connects, report.counters.failures),
            (connects, [0; 9])
        );
    }
}

#[test]
fn a_node_that_freezes_on_an_open_connection_is_not_probed_twice() {
    let (keep, wait) = channel::<()>();
    let wait = Mutex::new(wait);
    let (certificate, node) = misbehaving(move |mut stream, received| {
        for _ in 0..3 {
            let Some(request) = next_request(&mut stream, received) else {
                return;
            };
            stream.write_all(&response(request, &members())).unwrap();
        }
        let _ = next_request(&mut stream, received);
        let _ = wait.lock().unwrap().recv();
    });
    let mut client = TestClient::new(&certificate, long_timeouts());
    assert!(client.probe(&node.host_port()).outcome.is_ok());
    client.client.set_timeouts(Timeouts {
        request: SHORT,
        ..long_timeouts()
    });
    assert_eq!(
        client.error(&node.host_port()),
        (PeerFailure::Timeout, Step::Request(Request::Leader))
    );
    assert_eq!(node.received.connections(), 1);
    // After the pause it is probed on a new connection.
    client.client.set_timeouts(long_timeouts());
    assert!(client.probe(&node.host_port()).outcome.is_ok());
    assert_eq!(node.received.connections(), 2);
    drop(keep);
}

#[test]
fn a_version_without_the_third_request_is_supported() {
    let (certificate, node) = misbehaving(|mut stream, received| {
        while let Some(request) = next_request(&mut stream, received) {
            let no = fake_peer::message(0, &[&1005_u64.to_le_bytes()[..], b"unknown\0"].concat());
            let answer = if request == Request::Describe {
                no
            } else {
                response(request, &members())
            };
            stream.write_all(&answer).unwrap();
        }
    });
    let mut client = TestClient::new(&certificate, long_timeouts());
    for _ in 0..2 {
        let status = client.probe(&node.host_port()).outcome.unwrap();
        assert_eq!((status.members, status.description), (members(), None));
    }
    assert_eq!(node.received.connections(), 1);
}

#[test]
fn each_kind_of_unreachable_peer_has_its_failure() {
    let certificate = ClusterCertificate::new("host1");
    let mut client = TestClient::new(&certificate, long_timeouts());
    let free = TcpListener::bind("127.0.0.1:0")
        .unwrap()
        .local_addr()
        .unwrap()
        .to_string();
    assert_eq!(client.error(&free), (PeerFailure::Refused, Step::Connect));
    assert_eq!(
        client.error("nowhere.invalid:19001"),
        (PeerFailure::Dns, Step::Resolve)
    );
    assert_eq!(client.error("@abstract"), (PeerFailure::Dns, Step::Resolve));
    // There is no route to class E networks.
    assert_eq!(
        client.error("255.255.255.255:1"),
        (PeerFailure::Unreachable, Step::Connect)
    );
}

#[test]
fn a_frozen_peer_is_a_timeout_of_the_handshake() {
    let (_keep, frozen) = frozen();
    let mut client = TestClient::new(
        &ClusterCertificate::new("host1"),
        Timeouts {
            tls: SHORT,
            ..long_timeouts()
        },
    );
    assert_eq!(
        client.error(&frozen.host_port()),
        (PeerFailure::Timeout, Step::Tls)
    );
}

#[test]
fn a_full_backlog_is_a_timeout_of_the_connection() {
    // Nobody accepts. Once the backlog is full, further connections wait.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    nix::sys::socket::listen(&listener, nix::sys::socket::Backlog::new(0).unwrap()).unwrap();
    let address = listener.local_addr().unwrap();
    let waiting: Vec<_> = (0..4)
        .map(|_| TcpStream::connect_timeout(&address, SHORT))
        .collect();
    let mut client = TestClient::new(
        &ClusterCertificate::new("host1"),
        Timeouts {
            connect: SHORT,
            ..long_timeouts()
        },
    );
    assert_eq!(
        client.error(&address.to_string()),
        (PeerFailure::Timeout, Step::Connect)
    );
    drop(waiting);
}

#[test]
fn the_certificate_of_another_cluster_is_not_trusted() {
    let (ours, theirs) = (
        ClusterCertificate::new("host1"),
        ClusterCertificate::new("host1"),
    );
    let mut client = TestClient::new(&ours, long_timeouts());
    let foreign = FakePeer::node(&theirs, &members());
    assert_eq!(
        client.error(&foreign.host_port()),
        (PeerFailure::TlsUntrusted, Step::Tls)
    );
    assert!(foreign.received.requests.lock().unwrap().is_empty());
}

#[test]
fn a_peer_that_does_not_trust_our_certificate_is_the_same_failure() {
    let (ours, theirs) = (
        ClusterCertificate::new("host1"),
        ClusterCertificate::new("host1"),
    );
    for version in [&TLS12, &TLS13] {
        // It presents our certificate and accepts only the other one, as in the middle of a
        // rotation.
        let peer = FakePeer::tls(ours.server(&theirs, &[version]), |mut stream, received| {
            let _ = next_request(&mut stream, received);
        });
        let (kind, _) = TestClient::new(&ours, long_timeouts()).error(&peer.host_port());
        assert_eq!(kind, PeerFailure::TlsUntrusted, "{version:?}");
    }
}

#[test]
fn another_name_in_the_certificate_has_its_failure() {
    let ours = ClusterCertificate::new("host1");
    let renamed = ours.reissued("host9", |_| ());
    let fake = FakePeer::node(&renamed, &members());
    assert_eq!(
        TestClient::new(&ours, long_timeouts()).error(&fake.host_port()),
        (PeerFailure::TlsName, Step::Tls)
    );
}

#[test]
fn an_expired_certificate_has_its_failure() {
    let key = rcgen::KeyPair::generate().unwrap();
    let expired = ClusterCertificate::with_params(key, "host1", |params| {
        params.not_before = rcgen::date_time_ymd(2014, 1, 1);
        params.not_after = rcgen::date_time_ymd(2024, 1, 1);
    });
    let fake = FakePeer::node(&expired, &members());
    assert_eq!(
        TestClient::new(&expired, long_timeouts()).error(&fake.host_port()),
        (PeerFailure::TlsExpired, Step::Tls)
    );
}

#[test]
fn a_peer_without_tls_has_its_failure() {
    let plain = FakePeer::tcp(|mut stream, _| {
        let _ = stream.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n");
        let _ = stream.read(&mut [0; 1024]);
    });
    let closing = FakePeer::tcp(|stream, _| drop(stream));
    let mut client = TestClient::new(&ClusterCertificate::new("host1"), long_timeouts());
    assert_eq!(
        client.error(&plain.host_port()),
        (PeerFailure::Protocol, Step::Tls)
    );
    assert_eq!(
        client.error(&closing.host_port()),
        (PeerFailure::Reset, Step::Tls)
    );
}

#[test]
fn a_truncated_response_is_a_failure() {
    let ask = Step::Request(Request::Leader);
    let (certificate, fake) = misbehaving(|mut stream, received| {
        let Some(request) = next_request(&mut stream, received) else {
            return;
        };
        let whole = response(request, &members());
        let _ = stream.write_all(&whole[..whole.len() - 3]);
    });
    assert_eq!(
        TestClient::new(&certificate, long_timeouts()).error(&fake.host_port()),
        (PeerFailure::Reset, ask)
    );
}

#[test]
fn an_endless_response_is_refused_at_once() {
    let (certificate, fake) = misbehaving(|mut stream, received| {
        let _ = next_request(&mut stream, received);
        let _ = stream.write_all(&[0xff; 8]);
        while stream.write_all(&[0x41; 4096]).is_ok() {}
    });
    let mut client = TestClient::new(&certificate, long_timeouts());
    assert_eq!(
        client.error(&fake.host_port()),
        (PeerFailure::Protocol, Step::Request(Request::Leader))
    );
}

#[test]
fn a_slow_response_ends_at_the_timeout() {
    let (certificate, fake) = misbehaving(|mut stream, received| {
        let Some(request) = next_request(&mut stream, received) else {
            return;
        };
        // Each byte arrives in time, the whole response never does.
        for byte in response(request, &members()).iter().cycle() {
            if stream.write_all(&[*byte]).is_err() {
                return;
            }
            let _ = nix::poll::poll(&mut [], nix::poll::PollTimeout::from(20_u8));
        }
    });
    let mut client = TestClient::new(
        &certificate,
        Timeouts {
            request: SHORT,
            ..long_timeouts()
        },
    );
    assert_eq!(
        client.error(&fake.host_port()),
        (PeerFailure::Timeout, Step::Request(Request::Leader))
    );
}

#[test]
fn an_invalid_response_closes_the_connection() {
    let (certificate, fake) = misbehaving(|mut stream, received| {
        while next_request(&mut stream, received).is_some() {
            stream.write_all(&fake_peer::message(8, &[0; 8])).unwrap();
        }
    });
    let mut client = TestClient::new(&certificate, long_timeouts());
    for connections in 1..3 {
        assert_eq!(
            client.error(&fake.host_port()),
            (PeerFailure::Protocol, Step::Request(Request::Leader))
        );
        assert_eq!(fake.received.connections(), connections);
    }
}

#[test]
fn a_peer_that_failed_is_not_probed_during_its_pause() {
    let closing = FakePeer::tcp(|stream, _| drop(stream));
    let mut client = TestClient::new(&ClusterCertificate::new("host1"), long_timeouts());
    let first = client.probe_later(&[&closing.host_port()]).remove(0);
    let begun = client.now;
    client.now.monotonic += Duration::from_millis(999);
    let again = client.probe_now(&[&closing.host_port()]).remove(0);
    // The result is the old one with its old time, and there was no new connection.
    assert_eq!(
        (again.probed, again.outcome.unwrap_err()),
        (begun, first.outcome.unwrap_err())
    );
    assert_eq!(
        (
            closing.received.connections(),
            again.counters.failures[PeerFailure::Reset as usize]
        ),
        (1, 1)
    );
    client.now.monotonic += Duration::from_millis(251);
    assert_eq!(
        client.probe_now(&[&closing.host_port()])[0].probed,
        client.now
    );
    assert_eq!(closing.received.connections(), 2);
}

#[test]
fn a_peer_that_does_not_answer_hides_no_other() {
    let (_keep, frozen) = frozen();
    let certificate = ClusterCertificate::new("host1");
    let (one, two) = (
        FakePeer::node(&certificate, &members()),
        FakePeer::node(&certificate, &members()),
    );
    let mut client = TestClient::new(
        &certificate,
        Timeouts {
            tls: 10 * SHORT,
            ..long_timeouts()
        },
    );
    let (names, mut sorted) = (
        [frozen.host_port(), one.host_port(), two.host_port()],
        [frozen.host_port(), one.host_port(), two.host_port()],
    );
    let reports = client.probe_later(&[&names[0], &names[1], &names[2]]);
    sorted.sort();
    assert_eq!(
        reports
            .iter()
            .map(|report| report.address.as_str())
            .collect::<Vec<_>>(),
        sorted
    );
    let answered = reports
        .iter()
        .filter(|report| report.outcome.is_ok())
        .count();
    assert_eq!(answered, 2);
}

#[test]
fn a_slow_lookup_is_continued_by_the_next_probe() {
    let certificate = ClusterCertificate::new("host1");
    let node = FakePeer::node(&certificate, &members());
    let (open, wait) = channel();
    let (wait, address) = (Mutex::new(wait), node.address);
    let lookups = Arc::new(std::sync::atomic::AtomicUsize::new(0));
    let counted = Arc::clone(&lookups);
    let resolver = Resolver::new(move |_| {
        counted.fetch_add(1, std::sync::atomic::Ordering::SeqCst);
        let _ = wait.lock().unwrap().recv();
        Ok(vec![address])
    });
    let mut client = TestClient::resolving(
        &certificate,
        Timeouts {
            resolve: SHORT,
            ..long_timeouts()
        },
        resolver,
    );
    for _ in 0..3 {
        assert_eq!(
            client.error("host1:19001"),
            (PeerFailure::Dns, Step::Resolve)
        );
    }
    open.send(()).unwrap();
    client.client.set_timeouts(long_timeouts());
    assert!(client.probe("host1:19001").outcome.is_ok());
    assert_eq!(
        lookups.load(std::sync::atomic::Ordering::SeqCst),
        1,
        "the slow lookup is not started again"
    );
}

#[test]
fn dropping_the_client_does_not_wait_for_a_lookup() {
    let (keep, wait) = channel::<()>();
    let wait = Mutex::new(wait);
    let resolver = Resolver::new(move |_| {
        let _ = wait.lock().unwrap().recv();
        Ok(Vec::new())
    });
    let mut client = TestClient::resolving(
        &ClusterCertificate::new("host1"),
        Timeouts {
            resolve: SHORT,
            ..long_timeouts()
        },
        resolver,
    );
    assert_eq!(client.error("host1:19001").0, PeerFailure::Dns);
    let (done, ended) = channel();
    std::thread::spawn(move || {
        drop(client);
        let _ = done.send(());
    });
    ended.recv_timeout(LONG).unwrap();
    drop(keep);
}

#[test]
fn a_replaced_certificate_closes_the_open_connections() {
    let certificate = ClusterCertificate::new("host1");
    let node = FakePeer::node(&certificate, &members());
    let mut client = TestClient::new(&certificate, long_timeouts());
    assert!(client.probe(&node.host_port()).outcome.is_ok());
    // Our certificate was replaced and the node's was not, so the two do not trust each other.
    ClusterCertificate::new("host1").write(client.folder.path());
    assert_eq!(client.error(&node.host_port()).0, PeerFailure::TlsUntrusted);
    certificate.write(client.folder.path());
    assert!(client.probe(&node.host_port()).outcome.is_ok());
}

#[test]
fn a_peer_that_left_the_cluster_is_forgotten() {
    let certificate = ClusterCertificate::new("host1");
    let (one, two) = (
        FakePeer::node(&certificate, &members()),
        FakePeer::node(&certificate, &members()),
    );
    let mut client = TestClient::new(&certificate, long_timeouts());
    assert_eq!(
        client
            .probe_later(&[&one.host_port(), &two.host_port()])
            .len(),
        2
    );
    assert_eq!(client.probe_later(&[&one.host_port()]).len(), 1);
    assert_eq!(
        client.probe(&two.host_port()).counters.connects,
        1,
        "it is a new peer"
    );
}

/// Each random response is an answer or a failure, and the next round works.
#[test]
fn hostile_bytes_never_make_it_panic() {
    let mut runner = TestRunner::new(Config {
        cases: 64,
        failure_persistence: None,
        ..Config::default()
    });
    let answers =
        prop::collection::vec((0_u8..12, prop::collection::vec(any::<u8>(), 0..120)), 1..4);
    let responses: Arc<Mutex<Vec<Vec<u8>>>> = Arc::default();
    let shared = Arc::clone(&responses);
    let (certificate, fake) = misbehaving(move |mut stream, received| {
        let answers = shared.lock().unwrap().clone();
        for answer in answers {
            if next_request(&mut stream, received).is_none() || stream.write_all(&answer).is_err() {
                return;
            }
        }
    });
    let client = std::cell::RefCell::new(TestClient::new(&certificate, long_timeouts()));
    let outcome = runner.run(&answers, |answers| {
        let message = |(kind, mut body): (u8, Vec<u8>)| {
            body.resize(body.len().next_multiple_of(8), 0);
            fake_peer::message(kind, &body)
        };
        *responses.lock().unwrap() = answers.into_iter().map(message).collect();
        let mut client = client.borrow_mut();
        let report = client.probe(&fake.host_port());
        prop_assert_eq!(report.probed, client.now);
        Ok(())
    });
    outcome.unwrap();
}

#[test]
fn at_most_a_hundred_peers_are_probed() {
    let (_keep, silent) = frozen();
    let mut client = TestClient::new(
        &ClusterCertificate::new("host1"),
        Timeouts {
            connect: SHORT,
            tls: SHORT,
            ..long_timeouts()
        },
    );
    let many: Vec<_> = (1..=200)
        .map(|host| format!("127.0.0.{host}:{}", silent.address.port()))
        .collect();
    let many: Vec<_> = many.iter().map(String::as_str).collect();
    assert_eq!(client.probe_later(&many).len(), 100);
}
