//! Settings are applied to a running Prometheus while their alerts fire: what the phone shows.

#![expect(
    clippy::print_stdout,
    reason = "the commands and messages are a transcript"
)]

use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::ensure;
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Message, Peer};
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::never;
use tempfile::TempDir;

use super::*;

pub(super) const TOLD: Duration = Duration::from_secs(180);
/// One evaluation of the rules that are not urgent, and the way to the phone.
const SETTLED: Duration = Duration::from_secs(75);
const HOSTS: [&str; 4] = ["odin", "loki", "pi-2", "pi-3.lan:19134"];

pub(super) struct Home {
    phone: Peer,
    router: Router,
    url: String,
    _programs: (Alertmanager, Running),
    folder: TempDir,
}

/// Serves the metrics of each host at its name.
fn serve(free: Arc<AtomicU32>) -> Result<u16> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let port = listener.local_addr()?.port();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let mut request = [0; 2048];
            let _ = stream.read(&mut request);
            let pool = |name: &str, free: u32| {
                let series = [
                    ("available_bytes", free),
                    ("usable_bytes", 1000),
                    ("imported", 1),
                ];
                series
                    .map(|(metric, value)| {
                        format!("zfs_pool_{metric}{{pool=\"{name}\"}} {value}\n")
                    })
                    .concat()
            };
            let page = match &request[5..9] {
                b"odin" => pool("tank", free.load(Ordering::Relaxed)),
                b"loki" => pool("media", 75),
                _ => "rpi_throttle_active{condition=\"throttled\"} 1\n".to_owned(),
            };
            let _ = write!(
                stream,
                "HTTP/1.0 200 OK\r\ncontent-type: text/plain; version=0.0.4\r\n\r\n{page}"
            );
        }
    });
    Ok(port)
}

impl Home {
    /// The metrics of each host are at this port, below its name.
    pub(super) fn with(metrics: u16, hosts: &[&str]) -> Result<Home> {
        let (phone, folder, port) = (
            Peer::start(Limits::documented())?,
            temporary()?,
            free_port()?,
        );
        let url = format!("http://127.0.0.1:{port}");
        let wiring = Wiring {
            settle: "0s",
            further: format!("prometheus: {url}\n"),
            ..Wiring::default()
        };
        let mut router = Router::prepare(&wiring.to_discord(&phone))?;
        router.start()?;
        let alertmanager = Alertmanager::start(&router)?;
        let address = format!("127.0.0.1:{metrics}");
        let targets = hosts.iter().map(
            |host| json!({"targets": [address], "labels": {"instance": host, "__metrics_path__": format!("/{host}")}}),
        );
        let config = json!({
            "global": {"scrape_interval": "2s", "evaluation_interval": "5s"},
            "rule_files": ["rules/*.yaml"],
            "alerting": {"alertmanagers": [{"static_configs": [{"targets": [format!("127.0.0.1:{}", alertmanager.port)]}]}]},
            "scrape_configs": [
                {"job_name": "gjallarhorn-exporter", "static_configs": Vec::from_iter(targets)},
                {"job_name": "gjallarhorn-router", "static_configs": [{"targets": [format!("127.0.0.1:{}", router.port)]}]},
            ],
        });
        fs::write(folder.path().join("prometheus.yml"), config.to_string())?;
        let flag =
            |flag: &str, file: &str| format!("--{flag}={}", folder.path().join(file).display());
        let program = peer("prometheus").args([
            flag("config.file", "prometheus.yml"),
            flag("storage.tsdb.path", "data"),
        ]);
        let mut prometheus = program
            .args([
                "--web.enable-lifecycle",
                &format!("--web.listen-address=127.0.0.1:{port}"),
            ])
            .start()?;
        prometheus.wait_for_http(&format!("{url}/-/ready"), 200, TIMEOUT)?;
        Ok(Home {
            phone,
            router,
            url,
            _programs: (alertmanager, prometheus),
            folder,
        })
    }

    /// Writes the settings, and runs `alerts` with these arguments. Returns its exit code and
    /// output.
    fn alerts(&self, alerts: &str, arguments: &[&str]) -> Result<(Option<i32>, String)> {
        fs::write(
            self.folder.path().join("alerts.yaml"),
            format!("alerts: {{{alerts}}}"),
        )?;
        let program = self.router.program("alerts")?.args(arguments).args([
            "--settings=alerts.yaml",
            "--prometheus",
            &self.url,
        ]);
        let mut running = program.within(self.folder.path()).start()?;
        Ok((running.ended(TIMEOUT)?.code(), running.log()))
    }

    /// What a command of the router prints.
    pub(super) fn says(&self, arguments: &[&str]) -> Result<String> {
        self.router
            .program(arguments[0])?
            .args(&arguments[1..])
            .run(TIMEOUT)
    }

    /// Prints a text, and the last line of each message.
    pub(super) fn prints(&self, text: &str) {
        println!("{text}");
        for message in self.phone.messages() {
            println!("📱 {}", message.content());
        }
    }

    pub(super) fn apply(&self, alerts: &str) -> Result<String> {
        let (code, said) = self.alerts(alerts, &["apply", "rules"])?;
        println!("{said}");
        ensure!(
            code == Some(0) && said.contains("in force: Prometheus was reloaded"),
            "{said}"
        );
        Ok(said)
    }

    pub(super) fn shows(&self, start: &str, words: &str) -> Result<Message> {
        let wanted = |message: &Message| {
            message.content().starts_with(start) && message.everything().contains(words)
        };
        let message = self
            .phone
            .wait_for_message(start, TOLD, wanted)
            .with_context(|| self.router.log())?;
        println!("📱 {}", message.everything());
        Ok(message)
    }

    /// No message has ever had these words.
    pub(super) fn never_shows(&self, words: &[&str]) -> Result<()> {
        never("a message", SETTLED, || {
            let versions = self
                .phone
                .messages()
                .into_iter()
                .flat_map(|message| message.versions);
            versions
                .map(|version| format!("{version:?}"))
                .find(|text| words.iter().any(|word| text.contains(word)))
        })
    }
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn settings_reach_the_phone_and_no_change_of_them_looks_like_a_recovery() -> Result<()> {
    // Of the pool `tank` of odin, of 1000 bytes.
    let free = Arc::new(AtomicU32::new(75));
    let home = Home::with(serve(free.clone())?, &HOSTS)?;
    let pools = |all: &str| format!("ZfsPoolCapacity: {{{all}, pools: {{tank: 95%}}}}");
    let pis = |off: &str| format!("PiThrottled: {{for: 0s, hosts: {{{off}}}}}");
    home.apply(&format!("{}, {}", pools("for: 0s"), pis("pi-3: off")))?;
    ensure!(
        home.shows("🟠 loki: pool media is 92 % full", "")?.rang()
            && home.shows("🟠 pi-2", "throttled")?.rang()
    );
    home.never_shows(&["pool tank", "pi-3"])?;
    free.store(45, Ordering::Relaxed);
    ensure!(
        home.shows("🟠 odin: pool tank is 95 % full", "Your setting: 95 % full")?
            .rang()
    );

    // Edited and not applied; invalid; with names that do not exist.
    let later = format!("{}, {}", pools("for: 2h"), pis("pi-2: off, pi-3: off"));
    let (code, said) = home.alerts(&later, &[])?;
    ensure!(
        code == Some(1) && said.contains("not in force: Prometheus has other settings"),
        "{said}"
    );
    ensure!(home.alerts("ZfsPoolCapacity: 950", &["apply", "rules"])?.0 == Some(2));
    let said = home
        .alerts(
            "ZfsPoolFull: {pools: {tnak: 99}}, NodeSwapOn: {hosts: {oddin: off}}",
            &[],
        )?
        .1;
    ensure!(
        said.contains("Did you mean `tank`?") && said.contains("Did you mean `odin`?"),
        "{said}"
    );

    ensure!(!home.apply(&later)?.contains("warning"));
    home.shows("⚪ pi-2: alert switched off", "")?;
    home.never_shows(&["✅", "❔"])?;

    let critical = format!(
        "{}, {}",
        pools("for: 2h, hosts: {loki: {severity: critical}}"),
        pis("pi-2: off, pi-3: off")
    );
    home.apply(&critical)?;
    ensure!(home.shows("🔴 loki", "pool media is 92 % full")?.rang());
    home.never_shows(&["✅", "❔"])?;
    // Alertmanager would let the warning expire only after four minutes.
    let said = gjallarhorn_daemon::ledger::received(home.router.state(), "ZfsPoolCapacity")?;
    let said = said.unwrap_or_default();
    ensure!(said.contains("from alertmanager, over"), "{said}");

    home.apply(&critical.replace("95%", "99%"))?;
    home.shows("✅ odin: pool tank", "")?;
    let lines: Vec<String> = home
        .phone
        .messages()
        .iter()
        .map(|message| message.content().to_owned())
        .collect();
    ensure!(
        !lines
            .iter()
            .any(|line| line.starts_with("✅ loki") || line.starts_with('❔')),
        "{lines:#?}"
    );
    println!("{lines:#?}");

    // The setting is deleted, and the shipped rule has not waited long enough.
    home.apply("PiThrottled: {for: 0s}")?;
    home.shows("🟠 pi-3", "throttled")?;
    home.apply("")?;
    home.never_shows(&["✅ pi", "✅ loki"])?;
    Ok(())
}
