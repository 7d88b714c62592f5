//! An exporter for many hosts, whose pools fail on demand.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Result;

type Series = Mutex<BTreeMap<String, bool>>;

/// The page. Its server ends with the first request after this was dropped.
#[derive(Debug)]
pub struct Pools(Arc<Series>);

impl Pools {
    pub(super) fn serve(address: &str) -> Result<Pools> {
        let (listener, series) = (TcpListener::bind(address)?, Arc::new(Series::default()));
        let shown = Arc::downgrade(&series);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let Some(series) = shown.upgrade() else {
                    return;
                };
                drop(answer(stream, &series));
            }
        });
        Ok(Pools(series))
    }

    /// Breaks or repairs a pool. Its alert is `ZfsPoolSuspended`, or if `is_plain` one of a rule
    /// without evidence. Both are critical.
    pub fn set(&self, host: &str, pool: &str, is_plain: bool, is_broken: bool) {
        let start = if is_plain {
            "volume_broken{"
        } else {
            "zfs_pool_state{state=\"suspended\","
        };
        let series = format!("{start}instance=\"{host}\",pool=\"{pool}\"}}");
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .insert(series, is_broken);
    }
}

fn answer(mut stream: TcpStream, series: &Series) -> std::io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(1)))?;
    BufReader::new(&stream)
        .lines()
        .map_while(Result::ok)
        .take_while(|line| !line.is_empty())
        .for_each(drop);
    let line =
        |(series, is_broken): (&String, &bool)| format!("{series} {}\n", u8::from(*is_broken));
    let page: String = series
        .lock()
        .unwrap_or_else(PoisonError::into_inner)
        .iter()
        .map(line)
        .collect();
    let head = "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\nConnection: close";
    stream.write_all(format!("{head}\r\nContent-Length: {}\r\n\r\n{page}", page.len()).as_bytes())
}
