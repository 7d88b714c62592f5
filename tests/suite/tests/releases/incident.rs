//! An incident during which the router is upgraded: two critical alerts were sent, and a third was
//! accepted while Discord was down.

use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Fault, Limits, Message, Peer};
use gjallarhorn_rig::smtp::Scripted;
use gjallarhorn_rig::wait::unix_now;
use gjallarhorn_suite::webhook::{Alert, body};

use super::*;

/// How the old router ends: its journal has only a checkpoint, only events, or both.
pub(super) const ENDINGS: [&str; 3] = ["stopped", "killed", "restarted-and-killed"];

/// In the router's alert about its own disk.
pub(super) const FULL_DISK: &str = "disk is full";

pub(super) struct Incident {
    release: &'static str,
    pub(super) discord: Peer,
    pub(super) mail: Scripted,
    pub(super) router: Router,
}

pub(super) fn alert(pool: &str) -> Alert {
    let labels = [
        ("alertname", pool),
        ("instance", "odin"),
        ("severity", "critical"),
    ];
    Alert {
        labels: labels
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .into(),
        annotations: [(
            "summary".to_owned(),
            format!("odin: pool {pool} DEGRADED. Replace a disk"),
        )]
        .into(),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }
}

fn end_of(pool: &str) -> Alert {
    alert(pool).healed("2026-01-05T03:00:00Z")
}

/// The file of the first release, after the steps of the upgrade.
fn with_todays_keys(config: &str) -> String {
    config
        .replace("intake:", "endpoint:")
        .replace("basic:", "basic_auth:")
        .replace("keep:", "retention:")
        .replace("raw:", "webhooks:")
        .replace("reminder: 4h", "reminder: {critical: 4h, warning: 4h}")
}

impl Incident {
    /// A router with the configuration of a release, not started yet.
    pub(super) fn new(release: &'static str, own_disk: Option<&'static str>) -> Result<Self> {
        let (discord, mail) = (Peer::start(Limits::brisk())?, Scripted::start()?);
        let mut router = Router::prepare(
            &Wiring {
                own_disk,
                ..Wiring::default()
            }
            .to_discord(&discord),
        )?;
        // It is noon there, so that no warning waits for the morning.
        router.zone = Some(format!(
            "NOON{:+}",
            i64::try_from(unix_now() / 3600 % 24)? - 12
        ));
        let incident = Self {
            release,
            discord,
            mail,
            router,
        };
        let mut config = tree::read(&recording(release, "router.yaml"))?;
        if release == FIRST {
            config = with_todays_keys(&config);
        }
        fs::write(incident.router.config(), incident.filled(&config))?;
        Ok(incident)
    }

    /// What differs between two runs, and its name in a recorded configuration.
    pub(super) fn placeholders(&self) -> [(&'static str, String); 3] {
        let folder = self.router.config().with_file_name("");
        [
            ("FOLDER/", folder.display().to_string()),
            ("MAIL_PORT", self.mail.port().to_string()),
            ("PORT", self.router.port.to_string()),
        ]
    }

    /// A recorded configuration with the values of this run.
    pub(super) fn filled(&self, config: &str) -> String {
        let placeholders = self.placeholders();
        placeholders
            .iter()
            .fold(config.to_owned(), |text, (name, value)| {
                text.replace(name, value)
            })
    }

    /// The part before the upgrade, with the program of the release.
    pub(super) fn begin(&mut self, program: PathBuf, ending: &str) -> Result<()> {
        self.router.release = Some(program);
        self.router.start()?;
        self.play_two_alerts()?;
        if ending == "restarted-and-killed" {
            self.router.terminate(DEFAULT_TIMEOUT)?;
            self.router.start()?;
        }
        self.deliver(alert("second"))?;
        // An alert of the router itself.
        self.post_as_grafana(b"no JSON")?;
        self.message("grafana")?;
        if self.release != FIRST {
            ensure!(self.acknowledge()?.contains("Noted"));
            self.message("somebody is on it")?;
        }
        let with_reaction = self.message("pool first")?.id;
        if self.reads_reactions()? {
            self.discord.set_reactions(&with_reaction, &["👀"]);
            self.wait_for_edit(&with_reaction, "somebody is on it")?;
        }
        if let Some(muted) = self.mute()? {
            self.wait_for_edit(&muted, "muted until it is fixed")?;
        }
        self.wait_until_sent(&["phone", "inbox"])?;
        self.discord.fail_all(Some(Fault::ServerError(503)));
        ensure!(self.router.post(&body(&[alert("third")]))?.status == 200);
        self.wait_until_sent(&["inbox"])?;
        until("the failed attempt", DEFAULT_TIMEOUT, || {
            let failed = self.router.page().ok()?.value(
                "gjallarhorn_router_deliveries_total",
                &[r#"target="phone""#, r#"outcome="retry""#],
            )?;
            (failed > 0.0).then_some(())
        })?;
        if ending == "stopped" {
            self.router.terminate(DEFAULT_TIMEOUT)?
        } else {
            self.router.kill()?
        }
        self.discord.fail_all(None);
        self.discord.set_reactions(&with_reaction, &[]);
        self.router.release = None;
        Ok(())
    }

    /// Delivers an alert and its end, and then one that stays.
    pub(super) fn play_two_alerts(&self) -> Result<()> {
        [alert("past"), end_of("past"), alert("first")]
            .into_iter()
            .try_for_each(|alert| self.deliver(alert))
    }

    /// The ids of the mails so far.
    pub(super) fn mail_ids(&self) -> Vec<String> {
        self.mail
            .mailbox()
            .iter()
            .filter_map(|mail| mail.header("Message-ID"))
            .collect()
    }

    /// The part after the upgrade, with this router running. `mail_ids` are those of the old one.
    pub(super) fn finish(&mut self, mail_ids: &[String]) -> Result<()> {
        self.message("pool third")?;
        if self.release != FIRST {
            ensure!(
                http::get(&self.router.url("/wall"))?
                    .text()
                    .contains("is on it"),
                "the acknowledgement is lost"
            );
        }
        // Only a router that remembers the reaction can notice that it is gone.
        if self.reads_reactions()? {
            self.wait_for_edit(&self.message("pool first")?.id, "nobody is on it any more")?;
        }
        if self.keeps_mutes() {
            let page = http::get(&self.router.url("/"))?.text();
            let muted = self.message("pool second")?;
            ensure!(page.contains("🔕 until"), "the mute is lost: {page}");
            ensure!(muted.content().starts_with("⏸️"), "{muted:?}");
        }
        // The journal now has rows of both releases.
        self.wait_until_sent(&["phone", "inbox"])?;
        // A queue is empty before that is on disk, and a kill in between repeats the message. A
        // webhook waits for the disk.
        self.deliver(alert("third"))?;
        self.router.kill()?;
        self.router.start()?;
        let pools = ["first", "second", "third"];
        pools
            .map(alert)
            .into_iter()
            .chain(pools.map(end_of))
            .try_for_each(|alert| self.deliver(alert))?;
        self.post_as_grafana(&body(&[]))?;
        for about in ["pool first", "pool second", "pool third", "grafana"] {
            let id = self.message(about)?.id;
            let is_green =
                |message: &Message| message.id == id && message.content().starts_with('✅');
            self.discord
                .wait_for_message(about, DEFAULT_TIMEOUT, is_green)
                .with_context(|| self.router.log())?;
        }
        self.wait_until_sent(&["phone", "inbox"])?;
        self.router.terminate(DEFAULT_TIMEOUT)?;

        let messages = self.discord.messages();
        let (about_disk, rings): (Vec<_>, Vec<_>) = messages
            .iter()
            .filter(|message| message.rang())
            .map(Message::first_content)
            .partition(|line| line.contains(FULL_DISK));
        ensure!(
            rings.len() == 5 && about_disk.len() <= 1,
            "four pools and the unreadable webhook ring once each: {rings:#?}"
        );
        let mails = self.mail.mailbox().into_iter().filter(|mail| {
            !mail
                .header("Message-ID")
                .is_some_and(|id| mail_ids.contains(&id))
        });
        let threads: Vec<_> = mails
            .filter(|mail| {
                !mail
                    .header("Subject")
                    .unwrap_or_default()
                    .contains(FULL_DISK)
            })
            .map(|mail| mail.header("In-Reply-To").unwrap_or_default())
            .collect();
        ensure!(
            threads.len() == 4 && threads.iter().all(|id| mail_ids.contains(id)),
            "{threads:?} are not among {mail_ids:?}"
        );
        let history = self
            .router
            .program("history")?
            .args(["--days", "3650"])
            .run(DEFAULT_TIMEOUT)?;
        let has_all = history.matches("phone: new message\n").count() == 5 + about_disk.len();
        let is_open = |line: &str| line.contains("still firing") && !line.contains(FULL_DISK);
        ensure!(
            has_all && history.contains("past") && !history.lines().any(is_open),
            "{history}"
        );
        Ok(())
    }

    /// The first message that has this text.
    pub(super) fn message(&self, text: &str) -> Result<Message> {
        let found = self
            .discord
            .wait_for_message(text, DEFAULT_TIMEOUT, |message| {
                message.everything().contains(text)
            });
        found.with_context(|| self.router.log())
    }

    fn reads_reactions(&self) -> Result<bool> {
        Ok(yaml(&recording(self.release, "router.yaml"))?["reactions"] == true)
    }

    /// Before 0.4.0, a 🔕 was a silence in Alertmanager.
    fn keeps_mutes(&self) -> bool {
        since_0_4().any(|release| release == self.release)
    }

    /// Puts a 🔕 on the second alert, if the release keeps it. Returns the id of the message.
    pub(super) fn mute(&self) -> Result<Option<String>> {
        if !self.keeps_mutes() {
            return Ok(None);
        }
        let id = self.message("pool second")?.id;
        self.discord.set_reactions(&id, &["🔕"]);
        Ok(Some(id))
    }

    pub(super) fn wait_for_edit(&self, id: &str, text: &str) -> Result<()> {
        let is_edited = |message: &Message| message.id == id && message.everything().contains(text);
        // The router reads a message every 30 seconds.
        let edited = self
            .discord
            .wait_for_message(text, 2 * DEFAULT_TIMEOUT, is_edited);
        edited.map(drop).with_context(|| self.router.log())
    }

    pub(super) fn deliver(&self, alert: Alert) -> Result<()> {
        ensure!(
            self.router.post(&body(&[alert]))?.status == 200,
            "{}",
            self.router.log()
        );
        self.wait_until_sent(&["phone", "inbox"])
    }

    pub(super) fn wait_until_sent(&self, targets: &[&str]) -> Result<()> {
        let sent = until("empty queues", DEFAULT_TIMEOUT, || {
            let page = self.router.page().ok()?;
            let depth = |target| {
                page.value(
                    "gjallarhorn_router_queue_depth",
                    &[&format!("target=\"{target}\"")],
                )
            };
            targets
                .iter()
                .all(|target| depth(target) == Some(0.0))
                .then_some(())
        });
        sent.with_context(|| self.router.log())
    }

    fn post_as_grafana(&self, body: &[u8]) -> Result<()> {
        let bearer = format!("Bearer {}", self.router.token());
        http::post(
            &self.router.url("/v1/alertmanager/grafana"),
            &[("Authorization", &bearer)],
            body,
        )
        .map(drop)
    }

    fn acknowledge(&self) -> Result<String> {
        let links = crate::actions::links(&self.message("pool second")?);
        let link = links
            .iter()
            .find(|url| url.contains("/act/ack/"))
            .context("no link to acknowledge")?;
        Ok(http::post(
            &link.replace("http://router.lan", &self.router.url("")),
            &[],
            b"",
        )?
        .text())
    }
}
