//! Asks `upsd`, the server of Network UPS Tools, about a UPS.

use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind};

use super::connection::{Connection, Deadline};
use crate::config::UpsAddress;
use crate::parse::nut::{self, Refusal, Ups};

/// How long a question may take.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The longest answer. A UPS has about a hundred variables.
const LIMIT_BYTES: u64 = 64 * 1024;

/// Reads a UPS.
///
/// # Errors
/// No `upsd` answers, or it has no current data from the UPS.
pub fn read(ups: &UpsAddress) -> Result<Ups, Failure> {
    let failure = |kind| {
        Failure::new(
            kind,
            "ask",
            format!("upsd on {} about {}", ups.host, ups.name),
        )
    };
    let answer = ask(&ups.host, ups.port, &format!("LIST VAR {}\n", ups.name));
    let answer = answer.map_err(|error| failure(FailureKind::of_io(&error)).because(error))?;
    nut::ups(&answer).map_err(|refusal| match refusal {
        Refusal::Error(error) => {
            failure(FailureKind::Refused).because(format!("{error}{}", meaning(&error)))
        }
        Refusal::Malformed => failure(FailureKind::Malformed),
    })
}

/// The names of the UPSes that the `upsd` of a host has.
///
/// # Errors
/// It does not answer.
pub fn names(host: &str, port: u16) -> io::Result<Vec<String>> {
    ask(host, port, "LIST UPS\n").map(|answer| nut::names(&answer))
}

/// What to check after an error of `upsd`.
fn meaning(error: &str) -> &'static str {
    match error {
        "DATA-STALE" => " (the UPS no longer answers its driver: check its USB cable)",
        "DRIVER-NOT-CONNECTED" => {
            " (the driver does not run: see `systemctl status 'nut-driver*'`)"
        }
        "UNKNOWN-UPS" => " (`upsc -l` on that host lists its UPSes)",
        _ => "",
    }
}

fn ask(host: &str, port: u16, question: &str) -> io::Result<String> {
    let mut connection = Connection::open(host, port, Deadline::after(TIMEOUT))?;
    connection.write_all(question.as_bytes())?;
    let mut lines = BufReader::new(connection.take(LIMIT_BYTES));
    let mut answer = String::new();
    loop {
        let before = answer.len();
        if lines.read_line(&mut answer)? == 0 || nut::is_last(&answer[before..]) {
            return Ok(answer);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;
    use std::thread;

    use gjallarhorn_service::failure::chain;

    use super::*;

    /// The outcome if the server answers so and keeps the connection open, as `upsd` does.
    fn read_from(answer: &'static str) -> Result<Ups, Failure> {
        let server = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("rack@127.0.0.1:{}", server.local_addr().unwrap().port());
        thread::scope(|scope| {
            scope.spawn(move || {
                let mut client = server.accept().unwrap().0;
                let mut question = [0; 14];
                client.read_exact(&mut question).unwrap();
                assert_eq!(&question, b"LIST VAR rack\n");
                client.write_all(answer.as_bytes()).unwrap();
                let _ = client.read(&mut question);
            });
            read(&UpsAddress::try_from(address).unwrap())
        })
    }

    #[test]
    fn a_silent_ups_is_told_from_one_that_works() {
        let report = "BEGIN LIST VAR rack\nVAR rack ups.status \"OL\"\nEND LIST VAR rack\n";
        assert_eq!(read_from(report).unwrap().status.len(), 1);
        let stale = chain(&read_from("ERR DATA-STALE\n").unwrap_err());
        assert!(
            stale.contains("upsd on 127.0.0.1 about rack: refused: DATA-STALE (")
                && stale.contains("USB"),
            "{stale}"
        );
        assert_eq!(
            read_from("220 mail ESMTP\n").unwrap_err().kind,
            FailureKind::Malformed
        );
    }
}
