//! Turns an event into one line. No value can add a line or a field.

use std::fmt::Write as _;
use std::io;
use std::sync::Arc;

use tracing::{Dispatch, Level, Metadata};
use tracing_subscriber::Layer as _;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::fmt::MakeWriter;
use tracing_subscriber::layer::SubscriberExt as _;

use super::Format;

/// How the names of our crates begin. Libraries are not logged, because their events have URLs and
/// headers, and so secrets.
const OURS: &str = "gjallarhorn";

/// A subscriber that gives `take` a line for each of our events of `level` and above.
pub(super) fn subscriber(
    level: Level,
    format: Format,
    take: impl Fn(String) + Send + Sync + 'static,
) -> Dispatch {
    let take = Arc::new(take);
    let out = Out {
        format,
        level,
        take,
    };
    let lines = if format == Format::Json {
        let json = tracing_subscriber::fmt::layer().json().flatten_event(true);
        json.with_target(false).with_writer(out).boxed()
    } else {
        let logfmt = tracing_logfmt::builder().with_target(false).layer();
        logfmt.with_writer(out).boxed()
    };

    let ours = Targets::new().with_target(OURS, level);
    tracing_subscriber::registry().with(lines).with(ours).into()
}

/// Gets each line of the libraries in one call.
#[derive(Clone)]
struct Out {
    format: Format,
    /// Of the line that is being written.
    level: Level,
    take: Arc<dyn Fn(String) + Send + Sync>,
}

impl MakeWriter<'_> for Out {
    type Writer = Out;

    fn make_writer(&self) -> Out {
        self.clone()
    }

    fn make_writer_for(&self, event: &Metadata<'_>) -> Out {
        let level = *event.level();
        Out {
            level,
            ..self.clone()
        }
    }
}

impl io::Write for Out {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let line = String::from_utf8_lossy(bytes);
        let line = line.trim_end_matches('\n');

        // People's filters know the words of Prometheus' programs, and the libraries have no
        // setting for them. These parts come before any value, so the first match is the right one.
        let line = if self.format == Format::Json {
            let level = self.level.as_str();
            line.replacen("\"timestamp\":", "\"ts\":", 1)
                .replacen(level, &level.to_lowercase(), 1)
                .replacen("\"message\":", "\"msg\":", 1)
        } else {
            line.replacen(" message=", " msg=", 1).replace("\\'", "'")
        };

        (self.take)(harmless(&line) + "\n");
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Escapes what moves the cursor of a terminal or reverses its text. The libraries let some of that
/// through: in JSON, and in a value of logfmt that has no space.
fn harmless(line: &str) -> String {
    let mut escaped = String::with_capacity(line.len() + 1);
    for letter in line.chars() {
        if gjallarhorn_text::controls_display(letter) {
            let _ = write!(escaped, "\\u{:04x}", u32::from(letter));
        } else {
            escaped.push(letter);
        }
    }
    escaped
}
