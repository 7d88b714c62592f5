//! The exporter on an emulated Raspberry Pi: the firmware's answers and permissions, a firmware
//! that hangs, and swap.
//!
//! It is the same program as on a real board, built for arm64, and runs as its own user.

mod firmware;
mod install;
mod record;
mod rig;
mod swap;

use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::Page;
use gjallarhorn_rig::pi::Pi;
use gjallarhorn_rig::place::{arm64_exporter, free_port};
use gjallarhorn_rig::wait::until;

/// The exporter's port on the board.
const BOARD_PORT: u16 = 19134;
const EXPORTER: &str = "/bin/gjallarhorn-exporter";
/// Short intervals, so that the tests are faster.
const CONFIG: &str = "pi: {slow-interval: 5s}\nnode: {interval: 5s}";
/// The limit for a change on the board. On a busy machine the emulated board is slow.
const TIMEOUT: Duration = Duration::from_secs(120);
/// A user in the group `video`, which may open the firmware's device, and one in no group.
const VIDEO_USER: &str = "watcher";
const OTHER_USER: &str = "nobody";
/// Held while a board runs. An emulated board needs one or two cores, so only one runs at a time.
static ONE_BOARD: Mutex<()> = Mutex::new(());

/// A board with the exporter.
struct ExporterBoard {
    pi: Pi,
    port: u16,
    _turn: MutexGuard<'static, ()>,
}

impl ExporterBoard {
    /// Boots the board without starting the exporter.
    fn boot() -> Result<Self> {
        let turn = ONE_BOARD.lock().unwrap_or_else(PoisonError::into_inner);
        let exporter = arm64_exporter()?;
        let port = free_port()?;
        let pi = Pi::start("odrerir", &[(port, BOARD_PORT)], &[(&exporter, EXPORTER)])?;
        // Makes the board a Kubernetes node, where swap must be off.
        pi.shell("mkdir -p /var/lib/kubelet")?;
        Ok(Self {
            pi,
            port,
            _turn: turn,
        })
    }

    /// Starts the exporter as a user and waits until it answers.
    fn serve(&self, user: &str) -> Result<()> {
        let home = format!("/tmp/{user}");
        let line = format!(
            "{EXPORTER} serve --role pi --role node --config /etc/exporter.yml --state-dir {home}"
        );
        self.pi.shell(&format!(
            "printf '{CONFIG}\n' >/etc/exporter.yml; mkdir -p {home}; chown {user} {home}
             su {user} -c 'exec {line} --web.listen-address 0.0.0.0:{BOARD_PORT}' >/run/exporter.log 2>&1 &
             echo $! >/run/exporter.pid"
        ))?;
        let ready = until("the exporter on the board", TIMEOUT, || {
            self.page().ok().map(drop)
        });
        ready.with_context(|| self.log())
    }

    /// Sends SIGTERM to the exporter and waits up to five seconds for its end.
    fn stop(&self) -> Result<()> {
        self.pi.shell("kill -TERM $(cat /run/exporter.pid)")?;
        let ended = "p=$(cat /run/exporter.pid); for i in $(seq 50); do [ -d /proc/$p ] || exit 0; sleep 0.1; done; exit 1";
        self.pi.shell(ended).map(drop).with_context(|| self.log())
    }

    fn log(&self) -> String {
        self.pi.shell("cat /run/exporter.log").unwrap_or_default()
    }

    fn page(&self) -> Result<Page> {
        Page::scrape(self.port)
    }

    /// Waits until a sample has a value, and returns that page.
    fn wait_for_sample(
        &self,
        family: &str,
        labels: &[&str],
        wanted: impl Fn(f64) -> bool,
    ) -> Result<Page> {
        self.wait_for_page(&format!("{family} {labels:?}"), |page| {
            page.value(family, labels).is_some_and(&wanted)
        })
    }

    /// Waits until a source of the pi role has a state, and returns that page.
    fn wait_for_state(&self, source: &str, state: &str) -> Result<Page> {
        let labels = [
            "role=\"pi\"".to_owned(),
            format!("source=\"{source}\""),
            format!("state=\"{state}\""),
        ];
        let labels: Vec<&str> = labels.iter().map(String::as_str).collect();
        self.wait_for_sample("gjallarhorn_source_state", &labels, |is| is == 1.0)
    }

    /// Waits for a page. The error has the last page without comments and samples that are 0.
    fn wait_for_page(&self, what: &str, wanted: impl Fn(&Page) -> bool) -> Result<Page> {
        until(what, TIMEOUT, || self.page().ok().filter(&wanted)).with_context(|| {
            let page = self.page().map(|page| page.text).unwrap_or_default();
            let lines: Vec<&str> = page
                .lines()
                .filter(|line| !line.starts_with('#') && !line.ends_with(" 0"))
                .collect();
            format!("{}\n{}", lines.join("\n"), self.log())
        })
    }

    /// Waits until the firmware has got `more` questions.
    fn wait_for_questions(&self, more: usize) -> Result<()> {
        let before = self.pi.asked()?.len();
        let asked = || {
            self.pi
                .asked()
                .ok()
                .filter(|asked| asked.len() >= before + more)
                .map(drop)
        };
        until(
            &format!("{more} more questions to the firmware"),
            TIMEOUT,
            asked,
        )
        .with_context(|| self.log())
    }

    /// Checks that the firmware got no question that writes.
    fn nothing_written(&self) -> Result<()> {
        let asked = self.pi.asked()?;
        ensure!(!asked.is_empty(), "the log of the firmware is empty");
        let writing: Vec<_> = asked.iter().filter(|one| one.writes()).collect();
        ensure!(writing.is_empty(), "these questions may write: {writing:?}");
        Ok(())
    }
}
