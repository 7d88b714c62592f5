//! Names such as `pi-2.local`. Other programs resolve them with libnss-mdns, which a static program
//! cannot load.
//!
//! This asks the socket of avahi-daemon as that library does: one line each way.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::Ipv4Addr;
use std::os::unix::net::UnixStream;
use std::time::Duration;

const SOCKET: &str = "/run/avahi-daemon/socket";
/// The daemon itself gives up after five seconds.
const DEADLINE: Duration = Duration::from_secs(6);
const LIMIT_BYTES: u64 = 512;

/// `None` for a name of another domain, for an unknown one, and without Avahi. Blocks.
pub(crate) fn address(host: &str) -> Option<Ipv4Addr> {
    if !is_multicast_name(host) {
        return None;
    }
    ask(UnixStream::connect(SOCKET).ok()?, host)
}

/// One label before `.local`. Longer names, such as those of Kubernetes, belong to a DNS server.
fn is_multicast_name(host: &str) -> bool {
    let Some((name, domain)) = host.trim_end_matches('.').split_once('.') else {
        return false;
    };
    let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    domain.eq_ignore_ascii_case("local")
        && (1..64).contains(&name.len())
        && name.bytes().all(is_letter)
}

fn ask(mut daemon: UnixStream, host: &str) -> Option<Ipv4Addr> {
    daemon.set_read_timeout(Some(DEADLINE)).ok()?;
    daemon
        .write_all(format!("RESOLVE-HOSTNAME-IPV4 {host}\n").as_bytes())
        .ok()?;
    let mut line = String::new();
    BufReader::new(daemon.take(LIMIT_BYTES))
        .read_line(&mut line)
        .ok()?;
    // `+ INTERFACE PROTOCOL NAME ADDRESS`
    line.strip_prefix('+')?
        .strip_suffix('\n')?
        .split_whitespace()
        .nth(3)?
        .parse()
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_positive_answer_is_an_address() {
        let answers = [
            "+ 2 0 pi-2.local 10.0.0.25\n",
            "+ 2 0 pi-2.local 10.0.0.2",
            "-15 Timeout reached\n",
            "",
        ];
        let found = answers.map(|answer| {
            let (ours, mut daemon) = UnixStream::pair().unwrap();
            daemon.write_all(answer.as_bytes()).unwrap();
            daemon.shutdown(std::net::Shutdown::Write).unwrap();
            ask(ours, "pi-2.local")
        });
        assert_eq!(found, [Some(Ipv4Addr::new(10, 0, 0, 25)), None, None, None]);
    }

    #[test]
    fn other_names_are_not_asked_for() {
        assert!(
            ["pi-2.local", "Odin.LOCAL."]
                .into_iter()
                .all(is_multicast_name)
        );
        assert!(
            ![
                "odin",
                "odin.lan",
                "a.svc.cluster.local",
                ".local",
                "a\nb.local"
            ]
            .into_iter()
            .any(is_multicast_name)
        );
    }
}
