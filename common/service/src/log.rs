//! Logs: one line per event on standard error, logfmt or JSON.
//!
//! Writing a line can block: standard error may be a pipe to journald, whose disk may be the one
//! that hangs. Therefore a thread of its own writes the lines from a bounded queue. When the queue
//! is full, lines are dropped and the next line says how many. Spans of `tracing` are not
//! supported.

use std::io::Write;
use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::Duration;

pub use tracing::Level;
use tracing::{Event, Metadata, Subscriber, span};

use crate::clock::Timestamp;

mod line;

static QUEUE: OnceLock<Queue> = OnceLock::new();

/// The format of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Format {
    /// `ts=… level=info msg="…" key=value`
    #[default]
    Logfmt,
    /// `{"ts":"…","level":"info","msg":"…","key":"value"}`
    Json,
}

impl FromStr for Format {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Format, Self::Err> {
        match text {
            "logfmt" => Ok(Format::Logfmt),
            "json" => Ok(Format::Json),
            _ => Err("expected `logfmt` or `json`"),
        }
    }
}

/// Logs every event of `level` and above to standard error. Only the first call in a process has an
/// effect.
pub fn init(level: Level, format: Format) {
    let _ = tracing::subscriber::set_global_default(Lines { level, format });
}

/// Waits until every line so far is written, at most `timeout`. Call it before the program ends.
pub fn flush(timeout: Duration) {
    if let Some(queue) = QUEUE.get() {
        queue.flush(timeout);
    }
}

struct Lines {
    level: Level,
    format: Format,
}

impl Subscriber for Lines {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.is_event() && *metadata.level() <= self.level
    }

    fn max_level_hint(&self) -> Option<tracing::level_filters::LevelFilter> {
        Some(self.level.into())
    }

    fn event(&self, event: &Event<'_>) {
        QUEUE
            .get_or_init(|| Queue::start(self.format))
            .push(line::render(self.format, Timestamp::now(), event));
    }

    fn new_span(&self, _: &span::Attributes<'_>) -> span::Id {
        span::Id::from_u64(1)
    }

    fn record(&self, _: &span::Id, _: &span::Record<'_>) {}
    fn record_follows_from(&self, _: &span::Id, _: &span::Id) {}
    fn enter(&self, _: &span::Id) {}
    fn exit(&self, _: &span::Id) {}
}

/// The length of the queue. Further lines are dropped and counted.
const LINES: usize = 256;

enum Entry {
    Line(String),
    Flush(SyncSender<()>),
}

struct Queue {
    entries: SyncSender<Entry>,
    dropped: Arc<AtomicU64>,
}

impl Queue {
    /// A queue and its thread. If the thread cannot be started, nothing is logged.
    fn start(format: Format) -> Queue {
        let (entries, waiting) = sync_channel(LINES);
        let dropped = Arc::new(AtomicU64::new(0));
        let lost = Arc::clone(&dropped);
        let thread = thread::Builder::new().name("log".into());
        let _ = thread.spawn(move || write_all(&waiting, &lost, format, &mut std::io::stderr()));
        Queue { entries, dropped }
    }

    /// A queue without a thread.
    #[cfg(test)]
    fn unread() -> Queue {
        let (entries, waiting) = sync_channel(LINES);
        std::mem::forget(waiting);
        Queue {
            entries,
            dropped: Arc::default(),
        }
    }

    #[cfg(test)]
    fn dropped(&self) -> u64 {
        self.dropped.load(Ordering::Relaxed)
    }

    fn push(&self, line: String) {
        if self.entries.try_send(Entry::Line(line)).is_err() {
            self.dropped.fetch_add(1, Ordering::Relaxed);
        }
    }

    fn flush(&self, timeout: Duration) {
        let (done, written) = sync_channel(1);
        if self.entries.try_send(Entry::Flush(done)).is_ok() {
            let _ = written.recv_timeout(timeout);
        }
    }
}

fn write_all(waiting: &Receiver<Entry>, dropped: &AtomicU64, format: Format, out: &mut impl Write) {
    while let Ok(entry) = waiting.recv() {
        match entry {
            Entry::Line(line) => {
                let lost = dropped.swap(0, Ordering::Relaxed);
                if lost > 0 {
                    let _ = out.write_all(line::dropped(format, Timestamp::now(), lost).as_bytes());
                }
                let _ = out.write_all(line.as_bytes());
            }
            Entry::Flush(done) => drop(done),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_level_is_used_and_unknown_formats_are_refused() {
        let lines = Lines {
            level: Level::INFO,
            format: Format::Logfmt,
        };
        assert_eq!(
            lines.max_level_hint(),
            Some(tracing::level_filters::LevelFilter::INFO)
        );
        assert_eq!("json".parse(), Ok(Format::Json));
        assert_eq!("xml".parse::<Format>(), Err("expected `logfmt` or `json`"));
    }

    #[test]
    fn dropped_lines_are_reported_in_the_format_of_the_log() {
        let (entries, waiting) = sync_channel(1);
        entries.send(Entry::Line("{}\n".into())).unwrap();
        drop(entries);
        let mut out = Vec::new();
        write_all(&waiting, &AtomicU64::new(3), Format::Json, &mut out);
        let out = String::from_utf8(out).unwrap();
        let end = r#"Z","level":"warn","msg":"log lines dropped because standard error was blocked","lines":"3"}"#;
        assert!(
            out.starts_with(r#"{"ts":""#) && out.ends_with(&format!("{end}\n{{}}\n")),
            "{out}"
        );
    }

    #[test]
    fn a_full_queue_drops_lines_without_waiting() {
        let queue = Queue::unread();
        for _ in 0..LINES + 3 {
            queue.push("line\n".into());
        }
        assert_eq!(queue.dropped(), 3);
    }
}
