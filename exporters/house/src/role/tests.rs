//! Tests of the role with machines whose files change, and with servers of their own.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use gjallarhorn_service::config::parse;
use gjallarhorn_service::role::Role as _;
use gjallarhorn_service::testing::Stage;

use super::*;

/// What udev writes for a board with ECC memory.
pub(crate) const ECC: &str = "E:MEMORY_ARRAY_EC_TYPE=Multi-bit ECC\nE:MEMORY_DEVICE_0_TOTAL_WIDTH=72\n\
                              E:MEMORY_DEVICE_0_DATA_WIDTH=64\n";

/// The files of a machine.
pub(crate) struct Host(tempfile::TempDir);

impl Host {
    pub(crate) fn new(files: &[(&str, &str)]) -> Host {
        let host = Host(tempfile::tempdir().unwrap());
        files.iter().for_each(|(path, text)| host.write(path, text));
        host
    }

    pub(crate) fn write(&self, path: &str, text: &str) {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub(crate) fn root(&self) -> Root {
        Root::new(self.0.path())
    }

    fn stage(&self, config: &str) -> Stage<House> {
        let config = parse("house", config).unwrap();
        Stage::new(House::new(&config, self.0.path(), &Health::new("test")))
    }
}

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_790_100_000 + seconds),
        Duration::from_secs(10_000 + seconds),
    )
}

/// The samples of a page without those of times, which differ.
fn samples(page: &str) -> Vec<&str> {
    page.lines()
        .filter(|line| !line.starts_with('#') && !line.contains("_duration_"))
        .collect()
}

#[test]
fn a_disk_with_errors_and_unwatched_memory_are_on_the_page() {
    let host = Host::new(&[
        ("sys/fs/ext4/mmcblk0p2/errors_count", "3\n"),
        ("sys/fs/ext4/mmcblk0p2/last_error_time", "1790092800\n"),
        ("run/udev/data/+dmi:id", ECC),
    ]);
    let stage = host.stage("");
    stage.rounds(at(0));
    let expected = [
        "house_filesystem_errors{device=\"mmcblk0p2\"} 3",
        "house_filesystem_last_error_timestamp_seconds{device=\"mmcblk0p2\"} 1790092800",
        "house_ecc_reported 0",
    ];
    assert_eq!(samples(&stage.page(at(5))), expected);
    insta::assert_snapshot!(stage.role.explain(at(5)), @r"
    Disks with ext4 (read 5 s ago)
      mmcblk0p2                      3 errors, the last one 2 h ago
      ECC memory                     its errors are NOT reported: the kernel has no driver for the memory controller

    Not configured: a UPS, the internet connection. See gjallarhorn-exporter discover house
    ");
}

/// Both are 0, but only one of them is a fact.
#[test]
fn an_unreadable_file_gives_no_sample() {
    let host = Host::new(&[
        ("sys/fs/ext4/sda1/errors_count", "?\n"),
        ("run/udev/data/+dmi:id/folder", ""),
    ]);
    let stage = host.stage("");
    stage.rounds(at(0));
    assert_eq!(samples(&stage.page(at(5))), [""; 0]);
    assert_eq!(
        (stage.state_of(EXT4, ""), stage.state_of(super::ECC, "")),
        (Some("malformed"), Some("refused"))
    );
}

#[test]
fn a_ups_that_falls_silent_has_no_status() {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    let name = format!("rack@127.0.0.1:{}", server.local_addr().unwrap().port());
    let stage = Host::new(&[]).stage(&format!("ups: ['{name}']"));
    let answers = [
        "BEGIN LIST VAR rack\nVAR rack battery.charge \"90\"\nVAR rack ups.status \"OB DISCHRG\"\nEND LIST VAR rack\n",
        "ERR DATA-STALE\n",
    ];
    thread::scope(|scope| {
        scope.spawn(|| {
            for answer in answers {
                server
                    .accept()
                    .unwrap()
                    .0
                    .write_all(answer.as_bytes())
                    .unwrap();
            }
        });
        stage.round(UPS, at(0)).unwrap();
        let page = stage.page(at(5));
        assert!(
            page.contains(&format!(
                "house_ups_status{{ups=\"{name}\",status=\"OB\"}} 1"
            )),
            "{page}"
        );
        assert!(
            page.contains(&format!(
                "house_ups_status{{ups=\"{name}\",status=\"OL\"}} 0"
            )),
            "{page}"
        );
        assert!(
            stage
                .role
                .explain(at(5))
                .contains("ON BATTERY (OB DISCHRG), battery 90 %, read 5 s ago")
        );
        assert!(stage.round(UPS, at(30)).is_err());
    });
    assert_eq!(
        samples(&stage.page(at(35))),
        [format!("house_ups_up{{ups=\"{name}\"}} 0")]
    );
    let text = stage.role.explain(at(35));
    assert!(
        text.contains("a power cut would not be noticed") && text.contains("DATA-STALE"),
        "{text}"
    );
}

#[test]
fn the_router_is_remembered_when_its_route_is_gone() {
    let route = "Iface\n eth0\t00000000\t0100007F\t0003\t0\t0\t100\t00000000\t0\t0\t0\n";
    let host = Host::new(&[("proc/net/route", route)]);
    // Nothing outside is asked, and this machine only once.
    let stage = host.stage("network: {internet: [127.0.0.2, 127.0.0.2]}");
    stage.round(NETWORK, at(0)).unwrap();
    host.write("proc/net/route", "Iface\n");
    stage.round(NETWORK, at(30)).unwrap();
    let is_up =
        |layer, target| format!("house_probe_success{{layer=\"{layer}\",target=\"{target}\"}} 1");
    assert_eq!(
        samples(&stage.page(at(30))),
        [
            is_up("gateway", "127.0.0.1"),
            is_up("internet", "127.0.0.2")
        ]
    );
    let without = Host::new(&[("proc/net/route", "Iface\n")]).stage("network: {internet: []}");
    assert_eq!(
        without.round(NETWORK, at(0)).unwrap_err().kind,
        FailureKind::Absent
    );
}

#[test]
fn a_router_that_cannot_be_asked_is_not_called_dead() {
    let probe = |how, outcome| {
        [Probe::new(
            Layer::Gateway,
            "192.168.1.1".into(),
            how,
            outcome,
        )]
    };
    let silent = || Err(std::io::ErrorKind::TimedOut.into());
    let stage = Host::new(&[]).stage("");
    assert!(
        stage
            .role
            .never_answered(&probe("ping", silent()))
            .is_none()
    );
    let failure = stage.role.never_answered(&probe("TCP", silent())).unwrap();
    assert_eq!(failure.kind, FailureKind::Denied);
    assert!(
        stage
            .role
            .never_answered(&probe("TCP", Ok(Duration::ZERO)))
            .is_none()
    );
    assert!(
        stage.role.never_answered(&probe("TCP", silent())).is_none(),
        "it has answered before"
    );
}

/// The status and the headers of a website's response to a request.
fn response(request: &str) -> String {
    let path = request.split(' ').nth(1).unwrap();
    match path.trim_start_matches(['/', '?']).split_once('/') {
        Some(("hops", "0")) => "200 x".to_owned(),
        Some(("hops", left)) => format!("307 x\r\nLocation: {}", left.parse::<u8>().unwrap() - 1),
        Some(("to", status)) => format!("302 x\r\nLocation: /is/{status}?secret#top"),
        Some(("away", _)) => "302 x\r\nLocation: //127.0.0.2:1/secret".to_owned(),
        Some(("cookie", _)) if request.contains("cookie: a=secret; b=2\r\n") => "200 x".to_owned(),
        Some(("cookie", _)) => {
            format!("302 x\r\nSet-Cookie: a=secret; Path=/\r\nSet-Cookie: b=2\r\nLocation: {path}")
        }
        Some(("is", status)) => format!("{} x", &status[..3]),
        _ => panic!("{request}"),
    }
}

/// Probes these paths of that website, which expects this many requests. Returns the samples
/// without their labels, and the text of `explain`.
fn probed(paths: &[&str], requests: usize) -> (String, String) {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = server.local_addr().unwrap();
    let urls = Vec::from_iter(paths.iter().map(|path| format!("http://{address}{path}")));
    let stage = Host::new(&[]).stage(&format!("websites: {urls:?}"));
    let (served, count) = mpsc::channel();
    thread::spawn(move || {
        for client in server.incoming().take(requests + 1) {
            let (mut client, mut request) = (client.unwrap(), [0; 1024]);
            let length = client.read(&mut request).unwrap();
            let response = response(&String::from_utf8_lossy(&request[..length]));
            served.send(()).unwrap();
            let response = format!("HTTP/1.1 {response}\r\n\r\n");
            client.write_all(response.as_bytes()).unwrap();
        }
    });
    stage.round(WEBSITES, at(0)).unwrap();
    assert_eq!(count.try_iter().count(), requests, "{paths:?}");

    let (page, text) = (stage.page(at(1)), stage.role.explain(at(1)));
    assert!(!format!("{page}{text}").contains("secret"), "{page}{text}");
    let mut found = Vec::new();
    for sample in samples(&page) {
        let (name, rest) = sample.split_once('{').unwrap();
        found.push(format!("{name}{}", rest.split_once('}').unwrap().1));
    }
    (found.join(", "), text)
}

const UP: &str = "house_probe_success 1";
const DOWN: &str = "house_probe_success 0";
const LOGIN: &str = "house_website_login_only 1";

#[test]
fn the_last_answer_on_the_same_host_is_judged() {
    for (path, requests, verdict, status, told) in [
        ("/is/200?secret", 1, UP, 200, " ms (HTTP)\n"),
        ("/to/204", 2, UP, 204, " ms (HTTP)\n"),
        ("/cookie/", 2, UP, 200, " ms (HTTP)\n"),
        ("/hops/10", 11, UP, 200, " ms (HTTP)\n"),
        (
            "/hops/11",
            11,
            DOWN,
            307,
            "FAILS: it redirects more than 10 times",
        ),
        (
            "/to/502",
            2,
            DOWN,
            502,
            "FAILS: it answers with the status 502",
        ),
        (
            "/is/404",
            1,
            DOWN,
            404,
            "FAILS: it answers with the status 404",
        ),
        (
            "/is/302",
            1,
            DOWN,
            302,
            "FAILS: it redirects without a valid",
        ),
        (
            "/is/401",
            1,
            LOGIN,
            401,
            "login only: it answers with the status 401",
        ),
        (
            "/to/403",
            2,
            LOGIN,
            403,
            "login only: it answers with the status 403",
        ),
        (
            "/away/",
            1,
            LOGIN,
            302,
            "login only: it redirects to another host",
        ),
    ] {
        let (samples, text) = probed(&[path], requests);
        assert_eq!(
            samples,
            format!("{verdict}, house_website_status {status}"),
            "{path}"
        );
        assert!(text.contains(told), "{text}");
        assert_eq!(text.contains("list instead"), verdict == LOGIN, "{text}");
    }
}

/// As `http://` and `https://` of one host, these differ in nothing that the label has.
#[test]
fn of_two_websites_with_one_label_the_worst_counts() {
    for (better, worse, verdict) in [
        (200, 502, DOWN),
        (401, 502, DOWN),
        (200, 401, LOGIN),
        (200, 200, UP),
    ] {
        let (one, other) = (format!("/?is/{better}"), format!("/?is/{worse}"));
        for paths in [[&*one, &*other], [&*other, &*one]] {
            let expected = format!("{verdict}, house_website_status {worse}");
            assert_eq!(probed(&paths, 2).0, expected, "{paths:?}");
        }
    }
}

#[test]
fn a_port_is_up_while_it_accepts_connections() {
    // An address of its own, so that no other test gets the port once it is free.
    let server = TcpListener::bind("127.0.0.83:0").unwrap();
    let address = server.local_addr().unwrap();
    let stage = Host::new(&[]).stage(&format!("websites: ['tcp://{address}']"));
    let labels = format!("{{layer=\"tcp\",target=\"{address}\"}}");

    stage.round(WEBSITES, at(0)).unwrap();
    let page = stage.page(at(1));
    assert_eq!(samples(&page), [format!("house_probe_success{labels} 1")]);
    assert!(page.contains(&format!("house_probe_duration_seconds{labels} ")));

    // A process that another test starts has a copy of the socket for a moment.
    drop(server);
    while std::net::TcpStream::connect(address).is_ok() {
        std::thread::yield_now();
    }
    stage.round(WEBSITES, at(30)).unwrap();
    let page = stage.page(at(31));
    assert_eq!(samples(&page), [format!("house_probe_success{labels} 0")]);
    assert!(!page.contains("_duration_"), "{page}");
}
