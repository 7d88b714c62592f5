//! Slack and Telegram, against their fake servers: an episode, hostile labels, what goes wrong, and
//! `check`.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::chat::{Chat, Fault, GROUP, Message, PERSON, SECRET, Service};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::webhook::{Alert, body};
use tempfile::TempDir;

const TELEGRAM: Service = Service::Telegram(PERSON);

/// A running router whose only target is a fake chat service.
pub(crate) struct Wired {
    pub(crate) chat: Chat,
    pub(crate) router: Router,
    _folder: TempDir,
}

impl Wired {
    /// `further` follows the keys of the target.
    pub(crate) fn start(service: Service, further: &str) -> Result<Wired> {
        let (chat, folder) = (Chat::start(service)?, temporary()?);
        let further = chat.configuration(folder.path())? + further;
        let mut router = Router::prepare(&Wiring {
            settle: "0s",
            further,
            ..Wiring::default()
        })?;
        router.start()?;
        Ok(Wired {
            chat,
            router,
            _folder: folder,
        })
    }

    pub(crate) fn send(&self, alerts: &[Alert]) -> Result<()> {
        ensure!(self.router.post(&body(alerts))?.status == 200);
        Ok(())
    }

    fn wait_for_page(&self, path: &str, part: &str) -> Result<()> {
        let has = || {
            http::get(&self.router.url(path))
                .ok()?
                .text()
                .contains(part)
                .then_some(())
        };
        until(part, DEFAULT_TIMEOUT, has).with_context(|| self.router.log())
    }

    /// Runs a verb; whether it succeeded, and its output.
    fn run(&self, verb: &str) -> Result<(bool, String)> {
        let mut running = self.router.program(verb)?.start()?;
        Ok((running.ended(DEFAULT_TIMEOUT)?.success(), running.log()))
    }

    /// No request was invalid or came too early, and the secret is nowhere.
    fn was_faultless(&self) -> Result<()> {
        ensure!(
            self.chat.mistakes().is_empty(),
            "{:#?}",
            self.chat.mistakes()
        );
        let mut texts = vec![self.router.log(), self.run("explain")?.1];
        for path in ["/", "/metrics", "/history", "/wall", "/v1/ledger"] {
            texts.push(http::get(&self.router.url(path))?.text());
        }
        texts.extend(self.chat.messages().iter().map(Message::everything));
        texts
            .iter()
            .find(|text| text.contains(SECRET))
            .map_or(Ok(()), |text| anyhow::bail!("the secret is in {text}"))
    }
}

/// A critical alert with this summary after `odin: `.
fn alert(name: &str, summary: &str) -> Alert {
    let map = |pairs: &[(&str, &str)]| {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect()
    };
    Alert {
        labels: map(&[
            ("alertname", name),
            ("instance", "odin"),
            ("severity", "critical"),
            ("pool", summary),
        ]),
        annotations: map(&[
            ("summary", &format!("odin: {summary}")),
            ("action", "Run `zpool status a>b && c`."),
        ]),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    }
}

#[test]
fn an_episode_is_one_message_that_is_edited_and_a_silent_reply() -> Result<()> {
    for (service, keys, mentions) in [
        (
            Service::SlackBot,
            "    mentions: {critical: [here]}\n",
            &["here"][..],
        ),
        (TELEGRAM, "", &[]),
    ] {
        let wired = Wired::start(service, &format!("{keys}external_url: http://router.lan\n"))?;
        let tank = alert("Degraded", "pool tank DEGRADED");
        wired.send(std::slice::from_ref(&tank))?;
        let first = wired.chat.wait_for("the alert", |_| true)?;
        assert_eq!(
            (first.lock_screen.as_str(), first.is_silent),
            ("🔴 odin: pool tank DEGRADED", false)
        );
        assert_eq!(first.mentions, mentions);
        ensure!(
            first.text().contains("Do: Run\nzpool status a>b && c"),
            "{first:?}"
        );
        ensure!(
            first.links[0].0 == "Details"
                && first.links[0].1.starts_with("http://router.lan/act/open/"),
            "{first:?}"
        );

        wired.send(&[tank.healed("2026-01-05T02:20:00Z")])?;
        let edited = wired.chat.wait_for("the edit", |message| {
            message.id == first.id && message.text().starts_with('✅')
        })?;
        ensure!(
            edited.links.iter().all(|(label, _)| label != "I'm on it"),
            "{edited:?}"
        );
        let end = wired
            .chat
            .wait_for("the end", |message| message.id != first.id)?;
        ensure!(
            end.is_silent && end.reply_to == Some(first.id) && end.lock_screen.starts_with('✅'),
            "{end:?}"
        );
        wired.was_faultless()?;
    }
    Ok(())
}

#[test]
fn an_incoming_webhook_cannot_edit_so_the_end_is_a_new_message() -> Result<()> {
    let wired = Wired::start(Service::SlackWebhook, "")?;
    let tank = alert("Degraded", "pool tank DEGRADED");
    wired.send(std::slice::from_ref(&tank))?;
    wired
        .chat
        .wait_for("the alert", |message| message.text().contains("Do: Run"))?;
    wired.send(&[tank.healed("2026-01-05T02:20:00Z")])?;
    wired.chat.wait_for("the end", |message| {
        message.id == 2 && message.lock_screen.starts_with('✅')
    })?;
    wired.was_faultless()
}

#[test]
fn hostile_and_many_labels_stay_text_within_the_limits() -> Result<()> {
    let hostile = "<!channel> <@U1> <https://a.b|x> </b><a href=\"x\"> @ada *b* &amp; &";
    for service in [Service::SlackBot, Service::SlackWebhook, TELEGRAM] {
        // Without a dot in its host, Telegram would refuse each button.
        let wired = Wired::start(service, "external_url: http://router\n")?;
        wired.send(&[alert("Hostile", hostile)])?;
        let message = wired.chat.wait_for("the alert", |_| true)?;
        ensure!(
            message.mentions.is_empty() && message.lock_screen.contains("<!channel> <＠U1>"),
            "{message:?}"
        );
        ensure!(
            message
                .text()
                .contains("</b><a href=\"x\"> ＠ada *b* &amp; &"),
            "{message:?}"
        );

        let many: Vec<Alert> = (0..300)
            .map(|number| alert("Many", &format!("p{number}q {}", "<&𝔸\"".repeat(20))))
            .collect();
        wired.send(&many)?;
        let message = wired.chat.wait_for("the long message", |message| {
            message.text().contains(" more")
        })?;
        if service != Service::SlackWebhook {
            let list = wired.chat.wait_for("its list", |list| {
                list.file.is_some() && list.reply_to == Some(message.id)
            })?;
            let text = list.everything();
            ensure!(
                list.is_silent && (0..300).all(|number| text.contains(&format!("p{number}q"))),
                "{text}"
            );
        }
        wired.was_faultless()?;
    }
    Ok(())
}

#[test]
fn a_limit_is_kept_over_a_restart_and_an_unknown_outcome_is_marked() -> Result<()> {
    for (service, post) in [
        (Service::SlackBot, "chat.postMessage"),
        (TELEGRAM, "sendMessage"),
    ] {
        let mut wired = Wired::start(service, "")?;
        for fault in [
            Fault::Throttle(4),
            Fault::Proxy(502),
            Fault::AcceptThenReset,
        ] {
            wired.chat.fail_next(post, fault);
        }
        wired.send(&[alert("Degraded", "pool tank DEGRADED")])?;
        wired.wait_for_page("/", " 429")?;
        wired.router.terminate(DEFAULT_TIMEOUT)?;
        wired.router.start()?;
        let again = wired
            .chat
            .wait_for("the repeat", |message| message.id == 2)?;
        ensure!(again.text().contains("possibly repeated"), "{again:?}");
        wired.was_faultless()?;
    }
    Ok(())
}

#[test]
fn a_deleted_message_is_posted_again_and_a_revoked_token_stops_the_target() -> Result<()> {
    for (service, remedy) in [
        (Service::SlackBot, "Bot User OAuth Token"),
        (TELEGRAM, "@BotFather"),
    ] {
        let wired = Wired::start(service, "")?;
        let (tank, usb) = (
            alert("Degraded", "pool tank DEGRADED"),
            alert("Degraded", "pool usb DEGRADED"),
        );
        wired.send(&[tank.clone(), usb.clone()])?;
        wired
            .chat
            .delete(wired.chat.wait_for("the alert", |_| true)?.id);
        wired.send(&[tank, usb.healed("2026-01-05T02:20:00Z")])?;
        wired.chat.wait_for("the same again", |message| {
            message.id == 2 && message.text().contains("tank")
        })?;
        let (is_good, output) = wired.run("check")?;
        ensure!(is_good && wired.chat.messages().len() == 2, "{output}");

        wired.chat.revoke();
        wired.send(&[alert("Other", "pool photos DEGRADED")])?;
        wired.wait_for_page("/", remedy)?;
        let (is_good, output) = wired.run("check")?;
        ensure!(
            !is_good && output.contains(remedy) && !output.contains(SECRET),
            "{output}"
        );
        wired.was_faultless()?;
    }
    Ok(())
}

#[test]
fn a_list_that_does_not_arrive_is_sent_again_but_not_for_ever() -> Result<()> {
    let many: Vec<Alert> = (0..300)
        .map(|number| alert("Many", &format!("pool p{number}q DEGRADED")))
        .collect();
    for (failures, lists) in [(1, 1), (9, 0)] {
        let wired = Wired::start(TELEGRAM, "")?;
        (0..failures).for_each(|_| wired.chat.fail_next("sendDocument", Fault::Proxy(502)));
        wired.send(&many)?;
        // A page on which nothing waits does not show that the last attempt was made.
        until("three messages", DEFAULT_TIMEOUT, || {
            (wired.chat.messages().len() >= 3).then_some(())
        })?;
        wired.wait_for_page("/", "takes messages</span></td><td data-name=\"Waiting\">0")?;
        wired.wait_for_page(
            "/v1/ledger",
            "\"reason\":\"attempt chat/2: new message, alerts fire\"",
        )?;
        let count = |has_file| {
            wired
                .chat
                .messages()
                .iter()
                .filter(|message| message.file.is_some() == has_file)
                .count()
        };
        assert_eq!((count(false), count(true)), (3 - lists, lists));
        wired.was_faultless()?;
    }
    Ok(())
}

#[test]
fn a_telegram_group_that_became_a_supergroup_still_gets_its_alerts() -> Result<()> {
    let wired = Wired::start(Service::Telegram(GROUP), "")?;
    wired.send(&[alert("Degraded", "pool tank DEGRADED")])?;
    wired
        .chat
        .wait_for("the alert", |message| message.text().contains("tank"))?;
    let (is_good, output) = wired.run("check")?;
    ensure!(
        !is_good && output.contains("chat_id: \"-1001234567890\""),
        "{output}"
    );
    wired.was_faultless()
}
