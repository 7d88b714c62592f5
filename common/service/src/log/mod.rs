//! Logs: one line per event on standard error, logfmt or JSON.
//!
//! Writing a line can block: standard error may be a pipe to journald, whose disk may be the one
//! that hangs. Therefore a thread of its own writes the lines from a bounded queue. When the queue
//! is full, lines are dropped and the next line says how many.

use std::io::Write;
use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::Duration;

pub use tracing::Level;
use tracing::dispatcher;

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

/// Logs every event of our own crates of `level` and above to standard error. Only the first call
/// in a process has an effect.
pub fn init(level: Level, format: Format) {
    let push = move |line| QUEUE.get_or_init(|| Queue::start(format)).push(line);
    let _ = dispatcher::set_global_default(line::subscriber(level, format, push));
}

/// Waits until every line so far is written, at most `timeout`. Call it before the program ends.
pub fn flush(timeout: Duration) {
    if let Some(queue) = QUEUE.get() {
        queue.flush(timeout);
    }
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
        let print = |line: String| drop(std::io::stderr().write_all(line.as_bytes()));
        let _ = thread.spawn(move || write_all(&waiting, &lost, format, print));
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

fn write_all(
    waiting: &Receiver<Entry>,
    dropped: &AtomicU64,
    format: Format,
    print: impl Fn(String) + Clone + Send + Sync + 'static,
) {
    while let Ok(entry) = waiting.recv() {
        match entry {
            Entry::Line(line) => {
                let lines = dropped.swap(0, Ordering::Relaxed);
                if lines > 0 {
                    // Past the queue, which may be full again, and whatever the level is.
                    let direct = line::subscriber(Level::WARN, format, print.clone());
                    dispatcher::with_default(&direct, || {
                        tracing::warn!(
                            lines,
                            "log lines dropped because standard error was blocked"
                        );
                    });
                }
                print(line);
            }
            Entry::Flush(done) => drop(done),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;

    use super::*;

    /// The lines of these events at the level info, each from its level on.
    fn logged(format: Format, events: impl FnOnce()) -> Vec<String> {
        let (take, lines) = channel();
        let subscriber = line::subscriber(Level::INFO, format, move |line| drop(take.send(line)));
        dispatcher::with_default(&subscriber, events);
        let lines = lines.try_iter();
        lines.map(|line| after_the_time(format, &line)).collect()
    }

    fn after_the_time(format: Format, line: &str) -> String {
        let (start, end) = match format {
            Format::Logfmt => ("ts=", " "),
            Format::Json => ("{\"ts\":\"", "\","),
        };
        let (time, rest) = line.strip_prefix(start).unwrap().split_once(end).unwrap();
        time.parse::<jiff::Timestamp>().unwrap();
        rest.to_owned()
    }

    #[test]
    fn an_unknown_format_is_refused() {
        assert_eq!("json".parse(), Ok(Format::Json));
        assert_eq!("xml".parse::<Format>(), Err("expected `logfmt` or `json`"));
    }

    #[test]
    fn a_line_has_the_keys_of_prometheus() {
        let event = || tracing::info!(text = "INFO message=1", "the host's pools");
        assert_eq!(
            logged(Format::Logfmt, event),
            ["level=info msg=\"the host's pools\" text=\"INFO message=1\"\n"]
        );
        assert_eq!(
            logged(Format::Json, event),
            ["\"level\":\"info\",\"msg\":\"the host's pools\",\"text\":\"INFO message=1\"}\n"]
        );
    }

    #[test]
    fn neither_a_library_nor_a_lower_level_is_logged() {
        for format in [Format::Logfmt, Format::Json] {
            let lines = logged(format, || {
                let span = tracing::error_span!(target: "h2", "request", url = "planted");
                let _inside = span.enter();
                tracing::error!(target: "hyper_util::client", "planted");
                tracing::debug!("planted");
                tracing::info!("ours");
            });
            assert!(
                lines.len() == 1 && !lines[0].contains("planted"),
                "{lines:?}"
            );
        }
    }

    #[test]
    fn no_value_adds_a_line_or_a_field_or_moves_the_cursor() {
        let (spaced, bare) = (
            "tank\" level=error\n\u{1b}[31m\\'",
            "\u{9b}2J\u{7f}\u{202e}",
        );
        let event = || tracing::info!(spaced, %bare, "x");
        let logfmt = r#"level=info msg=x spaced="tank\" level=error\n\u{1b}[31m\\'" bare=\u009b2J\u007f\u202e"#;
        assert_eq!(logged(Format::Logfmt, event), [format!("{logfmt}\n")]);
        let json = r#""level":"info","msg":"x","spaced":"tank\" level=error\n\u001b[31m\\'","bare":"\u009b2J\u007f\u202e"}"#;
        assert_eq!(logged(Format::Json, event), [format!("{json}\n")]);
    }

    #[test]
    fn dropped_lines_are_reported_in_the_format_of_the_log() {
        let (entries, waiting) = sync_channel(1);
        entries.send(Entry::Line("{}\n".into())).unwrap();
        drop(entries);
        let (print, printed) = channel();
        let print = move |line| drop(print.send(line));
        write_all(&waiting, &AtomicU64::new(3), Format::Json, print);
        let report = r#""level":"warn","msg":"log lines dropped because standard error was blocked","lines":3}"#;
        assert_eq!(
            after_the_time(Format::Json, &String::from_iter(printed.try_iter())),
            format!("{report}\n{{}}\n")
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
