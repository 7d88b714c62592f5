//! `gjallarhorn-router setup`, as a person uses it: on a terminal, with flags, a second time, and
//! undone. Needs root.

#![expect(
    clippy::disallowed_methods,
    reason = "the files that it writes are read"
)]

use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::PathBuf;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::Alertmanager;
use gjallarhorn_rig::chat::{self, Chat, Service};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::smtp::{Fault, Scripted};
use gjallarhorn_rig::terminal::Terminal;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use tempfile::TempDir;

/// The folder that takes the place of /etc/gjallarhorn.
struct Etc(TempDir);

impl Etc {
    fn new() -> Result<Self> {
        Ok(Self(temporary()?))
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn read(&self, name: &str) -> Result<String> {
        std::fs::read_to_string(self.path(name)).with_context(|| name.to_owned())
    }

    fn write(&self, name: &str, text: &str) -> Result<String> {
        std::fs::write(self.path(name), text)?;
        Ok(self.path(name).display().to_string())
    }

    fn files(&self) -> Result<Vec<String>> {
        let entries = std::fs::read_dir(self.0.path())?;
        let mut names: Vec<String> = entries
            .map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()))
            .collect::<Result<_>>()?;
        names.sort();
        Ok(names)
    }

    /// Runs `setup` with flags; the exit code and the output.
    fn setup(&self, flags: &[&str]) -> Result<(Option<i32>, String)> {
        let program =
            Program::new("setup", program("gjallarhorn-router")?).args(["setup", "--config"]);
        let mut running = program.arg(self.path("router.yaml")).args(flags).start()?;
        Ok((running.ended(DEFAULT_TIMEOUT)?.code(), running.log()))
    }

    /// Starts `setup` on a terminal.
    fn talk(&self) -> Result<Terminal> {
        let program = program("gjallarhorn-router")?;
        Terminal::start(&format!(
            "{} setup --config {}",
            program.display(),
            self.path("router.yaml").display()
        ))
    }
}

/// The question of each step, up to where the answer is typed.
const DISCORD: &str = "Discord webhook URL";
const PASSWORD: &str = "Password (not shown) ";

#[test]
#[ignore = "needs root"]
#[expect(
    clippy::too_many_lines,
    reason = "one test, from its first step to its last"
)]
fn a_conversation_ends_with_three_messages_on_each_target() -> Result<()> {
    let (etc, discord, mail) = (
        Etc::new()?,
        Peer::start(Limits::documented())?,
        Scripted::start()?,
    );
    let mut terminal = etc.talk()?;
    terminal.answer(DISCORD, "https://discord.com/channels/1/2")?;
    terminal.answer("not a webhook's address", "")?;
    drop(terminal);
    assert!(
        etc.files()?.is_empty(),
        "nothing is written before the end: {:?}",
        etc.files()?
    );

    let mut terminal = etc.talk()?;
    terminal.answer(
        "[none]: ",
        &discord.url().replace("/webhooks/", "/webhooks/9"),
    )?;
    terminal.answer("create a new one", "")?;
    drop(terminal);

    let mut terminal = etc.talk()?;
    terminal.answer("[none]: ", &discord.url())?;
    terminal.answer(
        "Mail server, such as smtp.example.org [none]: ",
        &format!("localhost:{}", mail.port()),
    )?;
    terminal.answer("gets the alerts [none]: ", "me@example.org")?;
    terminal.answer("come from [me@example.org]: ", "")?;
    terminal.answer("User name at the mail server [none]: ", "odin")?;
    mail.fail_next(Fault::Login(535));
    terminal.answer(PASSWORD, "planted-wrong-password")?;
    // It says what is wrong, and asks again with the last answers.
    terminal.answer(
        &format!(
            "Mail server, such as smtp.example.org [localhost:{}]: ",
            mail.port()
        ),
        "",
    )?;
    for question in [
        "gets the alerts [me@",
        "come from [me@",
        "User name at the mail server [odin]: ",
    ] {
        terminal.answer(question, "")?;
    }
    terminal.answer(PASSWORD, "planted-mail-password")?;
    for question in ["ntfy topic", "Slack bot token", "Telegram bot token"] {
        terminal.answer(question, "")?;
    }
    terminal.answer("another machine? [y/N]: ", "yes")?;
    terminal.answer(
        "URL of Prometheus, such as http://odin:9090 [none]: ",
        "http://127.0.0.1:9",
    )?;
    terminal.answer("URL of Prometheus, such as http://odin:9090 [none]: ", "")?;
    terminal.answer("URL of Alertmanager, such as http://odin:9093 [none]: ", "")?;
    terminal.answer("your phone reaches this router", "http://pi.lan:19193")?;
    terminal.answer("URL for these requests", "")?;
    let times = "set the period to 1 min and the grace time to 10 min";
    assert!(terminal.screen().contains(times), "{}", terminal.screen());
    terminal.answer("Token of that bot", "")?;
    terminal.answer("Turn reactions on? [y/N]: ", "y")?;
    terminal.answer("weekly report? [Y/n]: ", "")?;
    terminal.answer("Change them? [Y/n]: ", "")?;
    terminal.answer("Did your phone ring? [Y/n]: ", "n")?;
    let (status, screen) = terminal.end()?;
    assert!(status.success(), "{screen}");
    for part in [
        "535",
        "login accepted",
        "All Messages",
        "group_interval: 1m",
        "/v1/alertmanager",
        "/dev/stdin",
        "router login",
    ] {
        assert!(screen.contains(part), "{part} in\n{screen}");
    }
    assert!(screen.contains("job_name: gjallarhorn-router"), "{screen}");
    for secret in [&discord.token(), "planted-", etc.read("token")?.trim()] {
        assert!(!screen.contains(secret), "{secret} in\n{screen}");
    }
    assert_eq!((discord.messages().len(), mail.mailbox().len()), (3, 3));
    assert_eq!(etc.read("mail-password")?, "planted-mail-password\n");
    assert_eq!(etc.read("discord-url")?, format!("{}\n", discord.url()));
    assert_eq!(
        etc.files()?,
        ["discord-url", "mail-password", "router.yaml", "token"]
    );
    for name in etc.files()? {
        let metadata = std::fs::metadata(etc.path(&name))?;
        assert_eq!(
            (metadata.uid(), metadata.permissions().mode() & 0o777),
            (0, 0o640),
            "{name}"
        );
    }
    for line in ["\nreactions: true\n", "\nweekly_report: ["] {
        assert!(etc.read("router.yaml")?.contains(line), "{line}");
    }
    let written = "listen: [\":19193\"]\nexternal_url: \"http://pi.lan:19193\"\n";
    assert!(
        etc.read("router.yaml")?.contains(written),
        "{}",
        etc.read("router.yaml")?
    );
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn slack_and_telegram_are_checked_and_get_the_test_messages() -> Result<()> {
    let telegram = Chat::start(Service::Telegram(chat::PERSON))?;
    for service in [Service::SlackBot, Service::SlackWebhook] {
        let (etc, slack) = (Etc::new()?, Chat::start(service)?);
        let (secret, token) = (
            etc.write("secret", &slack.secret())?,
            etc.write("bot", &telegram.secret())?,
        );
        let (api, url) = (format!("{}/api", slack.url()), telegram.url());
        let mut flags = match service {
            Service::SlackBot => {
                vec![
                    "--slack-bot-token-file",
                    &secret,
                    "--slack-channel",
                    "#alerts",
                    "--slack-api-url",
                    &api,
                ]
            }
            _ => vec!["--slack-webhook-url-file", &secret],
        };
        flags.extend([
            "--yes",
            "--telegram-bot-token-file",
            &token,
            "--telegram-api-url",
            &url,
        ]);
        for (chat, words) in [
            (&[][..], "written to the bot: 4711 (Ada)"),
            (&["--telegram-chat-id", "-5"], "chat not found"),
        ] {
            let (code, output) = etc.setup(&[&flags, chat].concat())?;
            assert!(
                code == Some(1) && output.contains(words) && !output.contains(chat::SECRET),
                "{output}"
            );
        }
        flags.extend(["--telegram-chat-id", "4711"]);
        let (code, output) = etc.setup(&flags)?;
        assert!(
            code == Some(0)
                && output.contains("reaches the chat Ada")
                && !output.contains(chat::SECRET),
            "{output}"
        );
        assert!(
            !etc.read("router.yaml")?.contains(chat::SECRET)
                && etc.read("telegram-token")?.contains(chat::SECRET)
        );
        assert_eq!(
            (slack.messages().len(), slack.mistakes().len()),
            (3, 0),
            "{output}"
        );
    }
    let silent: Vec<bool> = telegram
        .messages()
        .iter()
        .map(|message| message.is_silent)
        .collect();
    assert_eq!(silent, [true, false, false].repeat(2));
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn what_cannot_work_changes_nothing() -> Result<()> {
    let (etc, mail) = (Etc::new()?, Scripted::start()?);
    let url = etc.write("url", "http://127.0.0.1:9/api/webhooks/1/planted-token")?;
    let password = etc.write("password", "planted-password")?;
    mail.fail_next(Fault::Login(535));
    let server = format!("localhost:{}", mail.port());
    let login = [
        "--mail-server",
        &server,
        "--mail-to",
        "me@example.org",
        "--mail-username",
        "odin",
    ];
    for (flags, words) in [
        (vec!["--yes"], "nothing was changed"),
        (
            vec!["--yes", "--discord-webhook-url-file", &url],
            "discord phone: ",
        ),
        (
            [&["--yes", "--mail-password-file", &password], &login[..]].concat(),
            "535",
        ),
        (
            vec!["--yes", "--mail-server", &server, "--mail-to", "me"],
            "not a mail address: me",
        ),
        (vec![], "no answer, so nothing was changed"),
    ] {
        let (code, output) = etc.setup(&flags)?;
        assert_eq!(
            (code, output.contains(words)),
            (Some(1), true),
            "{flags:?}: {output}"
        );
        assert!(!output.contains("planted"), "{output}");
    }
    assert_eq!(etc.files()?, ["password", "url"]);
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn a_second_run_changes_only_what_differs_and_undo_removes_it() -> Result<()> {
    const OWN: &str = "# mine\npreview: true\nretention: {ledger: 30d} # a month\n";
    let (etc, mail) = (Etc::new()?, Scripted::start()?);
    etc.write("router.yaml", OWN)?;
    let server = format!("localhost:{}", mail.port());
    let flags = [
        "--yes",
        "--mail-server",
        &server,
        "--mail-to",
        "me@example.org",
    ];
    let (code, output) = etc.setup(&[&flags[..], &["--dry-run"]].concat())?;
    assert!(
        code == Some(0)
            && output.contains("# a month\nendpoint:\n")
            && output.contains("(a secret)"),
        "{output}"
    );
    assert_eq!(
        (etc.files()?, etc.read("router.yaml")?),
        (vec!["router.yaml".to_owned()], OWN.to_owned())
    );

    assert_eq!(etc.setup(&flags)?.0, Some(0));
    let (first, token) = (etc.read("router.yaml")?, etc.read("token")?);
    assert!(
        first.starts_with(OWN) && first.contains("    mail: me@example.org\n"),
        "{first}"
    );
    let (code, output) = etc.setup(&[&flags[..4], &["you@example.org"]].concat())?;
    assert_eq!(code, Some(0), "{output}");
    assert_eq!(
        etc.read("router.yaml")?,
        first.replace("me@example.org", "you@example.org")
    );
    assert_eq!(
        etc.read("token")?,
        token,
        "Alertmanager has the token already"
    );

    let edited = first.replace("    tls: none\n", "    tls: none # here\n");
    etc.write("router.yaml", &edited)?;
    let (code, output) = etc.setup(&[&flags[..4], &["you@example.org"]].concat())?;
    let line = first
        .lines()
        .position(|line| line == "mail:")
        .context("a section for mail")?
        + 1;
    let words = format!("router.yaml:{line} was edited by hand");
    assert!(
        code == Some(1) && output.contains(&words) && output.contains("mail: you@example.org"),
        "{output}"
    );
    assert_eq!(etc.read("router.yaml")?, edited);

    etc.write("router.yaml", &first)?;
    let (code, output) = etc.setup(&["--undo", "--yes"])?;
    assert_eq!(
        (code, etc.read("router.yaml")?),
        (Some(0), OWN.to_owned()),
        "{output}"
    );
    assert_eq!(etc.files()?, ["router.yaml"]);
    Ok(())
}

/// In a network of its own, so that both servers have their usual ports.
#[test]
#[ignore = "needs root"]
fn servers_on_this_machine_are_found() -> Result<()> {
    const MACHINE: &str = r#"ip link set lo up && cd "$1" && printf 'receivers: [{name: a}]\nroute: {receiver: a}\n' >a.yml && : >p.yml
        "$2" prometheus --config.file="$1/p.yml" --storage.tsdb.path="$1/p" --web.listen-address=127.0.0.1:9090 &
        "$2" alertmanager --config.file="$1/a.yml" --storage.path="$1/a" --web.listen-address=127.0.0.1:9093 --cluster.listen-address= &
        until curl -sf 127.0.0.1:9090/-/ready && curl -sf 127.0.0.1:9093/-/ready; do sleep 0.2; done
        shift 2; exec "$@""#;
    let (etc, servers) = (Etc::new()?, temporary()?);
    etc.write(
        "router.yaml",
        "discord: {phone: {webhook_url_file: /url}} # mine\n",
    )?;
    let machine = Program::new("setup", "unshare").args([
        "--net",
        "--pid",
        "--fork",
        "--kill-child",
        "--mount-proc",
    ]);
    let machine = machine
        .args(["sh", "-c", MACHINE, "sh"])
        .arg(servers.path())
        .arg(checkout().join("tests/rig/peers/peer.sh"));
    let machine = machine.arg(program("gjallarhorn-router")?).args([
        "setup",
        "--yes",
        "--dry-run",
        "--config",
    ]);
    let mut running = machine.arg(etc.path("router.yaml")).start()?;
    running.ended(DEFAULT_TIMEOUT)?;
    let output = running.log();
    for part in [
        "prometheus: \"http://127.0.0.1:9090\"\n",
        "alertmanagers: [\"http://127.0.0.1:9093\"]\n",
    ] {
        assert!(output.contains(part), "{part} in\n{output}");
    }
    // Phones cannot reach a router that listens on its own machine only.
    assert!(!output.contains("external_url"), "{output}");
    Ok(())
}

/// The package's folder, group and service. `systemctl` is a stand-in that starts the real router.
#[test]
#[ignore = "needs root"]
fn the_service_is_restarted_and_a_real_alertmanager_takes_what_is_printed() -> Result<()> {
    const MACHINE: &str = r#"mount -t tmpfs tmpfs /etc && mkdir /etc/gjallarhorn && echo gjallarhorn:x:4242: >/etc/group
        PATH=$1:$PATH; shift
        "$@" && stat -c '%n %u:%g %a' /etc/gjallarhorn/* && cat /etc/gjallarhorn/token && echo ready && exec sleep infinity"#;
    let (etc, discord, port) = (
        Etc::new()?,
        Peer::start(Limits::documented())?,
        free_port()?,
    );
    let (router, url) = (
        program("gjallarhorn-router")?,
        etc.write("url", &discord.url())?,
    );
    let start = format!(
        "#!/bin/sh\n[ \"$1\" != restart ] || setsid {} >/dev/null 2>&1 &\n",
        router.display()
    );
    std::fs::set_permissions(
        etc.write("systemctl", &start)?,
        PermissionsExt::from_mode(0o755),
    )?;
    // The router started by the stand-in ends with the process namespace.
    let machine = Program::new("setup", "unshare").args([
        "--mount",
        "--pid",
        "--fork",
        "--kill-child",
        "--mount-proc",
    ]);
    let machine = machine
        .args(["sh", "-c", MACHINE, "sh"])
        .arg(etc.0.path())
        .arg(router)
        .args(["setup", "--yes"]);
    let machine = machine
        .arg("--state-dir")
        .arg(etc.path("state"))
        .arg("--web.listen-address");
    let machine = machine
        .arg(format!("127.0.0.1:{port}"))
        .args(["--discord-webhook-url-file", &url]);
    let mut running = machine.start()?;
    running.wait_for_line("ready", DEFAULT_TIMEOUT)?;
    let output = running.log();
    assert!(
        output.contains("gjallarhorn-router.service was restarted and answers"),
        "{output}"
    );
    assert!(
        output.contains("/etc/gjallarhorn/token 0:4242 640\n"),
        "{output}"
    );

    let (_, config) = output.split_once("\nroute:").context("a route")?;
    let (config, rest) = config.split_once("\n\n3.").context("a next step")?;
    let token = rest.lines().rev().nth(1).context("the token")?;
    let token = etc.write("token", token)?;
    let config = format!("route:{config}\n").replace("/etc/alertmanager/gjallarhorn-token", &token);
    let alertmanager =
        Alertmanager::configured(&config.replace("group_wait: 1s", "group_wait: 0s"))?;
    let alert = r#"[{"labels": {"alertname": "Tank", "severity": "critical"}, "annotations": {"summary": "odin: gone"}}]"#;
    let alerts = format!("http://127.0.0.1:{}/api/v2/alerts", alertmanager.port);
    assert_eq!(http::post(&alerts, &[], alert.as_bytes())?.status, 200);
    let shown = format!("http://127.0.0.1:{port}/preview");
    until("the alert", DEFAULT_TIMEOUT, || {
        http::get(&shown)
            .ok()?
            .text()
            .contains("odin: gone")
            .then_some(())
    })?;
    Ok(())
}
