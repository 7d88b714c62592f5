//! `send-test`: one message of each severity through the routes, so that a person can hear whether
//! it rings.

use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_daemon::clock::machine_time;
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::config::{Config, for_engine};
use gjallarhorn_daemon::installation::COMMANDS;
use gjallarhorn_daemon::targets::TestMessage;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_daemon::time;
use gjallarhorn_engine::{Labels, Limits, Severity, parse, preview};
use gjallarhorn_service::runtime;
use serde_json::json;

use crate::flags::Options;
use crate::outcome::{FAILED, WRONG, complain, read_config};
use crate::running::{self, Verdict};

/// Between two messages: well inside Discord's five in two seconds, and apart for the ear.
const PAUSE: Duration = Duration::from_secs(2);

const QUESTION: &str = "\
Did it ring? The critical one must make a sound on a locked phone, the warning a notification, the info nothing.
If it did not: set the channel to \"All messages\" or mention a role, and note that Discord and Slack hold pushes back while you
are active on a desktop.
";

/// Sends the tests.
#[must_use]
pub fn run(options: &Options, targets: &[String]) -> ExitCode {
    let source = options.source();
    let Some(config) = read_config(&source) else {
        return WRONG.into();
    };
    if config.remote_targets().next().is_none() {
        print(&no_target(source.file().as_deref()));
        return FAILED.into();
    }
    // The tests are sent as the file says, and alerts as the running router was told.
    let verdict = running::compare(options);
    if let Some(mistake) = verdict.mistake() {
        print(&format!(
            "Nothing was sent: {}\n",
            COMMANDS.replace(&mistake)
        ));
        return FAILED.into();
    }
    let sent = runtime::block_on(async { send_tests(&config, targets).await });
    if verdict == Verdict::Same && sent.is_ok() {
        match runtime::block_on(running::retry_targets(options, &config)) {
            Ok(true) => print("The running router tries its waiting messages now.\n"),
            Ok(false) => {}
            Err(error) => print(&format!(
                "Messages wait in the running router, and its reload has failed: {error:#}\n"
            )),
        }
    }
    match sent {
        Ok(0) => {
            if verdict == Verdict::Unknown {
                print("No running router has answered, so this has tested only the file.\n");
            }
            print(QUESTION);
            if config.reactions
                && let Err(error) = runtime::block_on(try_reactions(&config, targets))
            {
                complain(error.as_ref());
                return FAILED.into();
            }
            ExitCode::SUCCESS
        }
        Ok(failed) => {
            print(&format!("{failed} test messages were not delivered\n"));
            FAILED.into()
        }
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}

/// Lets a person react to a message in each of the `wanted` Discord targets, or in all, and says
/// whether that was seen.
async fn try_reactions(config: &Config, wanted: &[String]) -> Result<()> {
    let credentials = config.credentials()?;
    for (name, discord) in config
        .discord
        .iter()
        .filter(|(name, _)| wanted.is_empty() || wanted.contains(name))
    {
        print(&format!(
            "\n{name}: react to the newest message with 👀 or 🔕 within a minute\n"
        ));
        match discord
            .try_reaction(&credentials)
            .await
            .with_context(|| format!("{name}: reactions do not work"))?
        {
            Some(reaction) => print(&format!(
                "{name}: your {} was seen, reactions work\n",
                reaction.emoji()
            )),
            None => print(&format!(
                "{name}: no reaction was seen. If you did react, they do not work here: set `reactions: false`\n"
            )),
        }
    }
    Ok(())
}

/// No target is configured: how to add one.
fn no_target(file: Option<&Path>) -> String {
    let why = match file {
        Some(file) => format!("{} names no target", file.display()),
        None => format!("there is no {DEFAULT_FILE}, and --config names no other file"),
    };
    format!(
        "Nothing was sent: {why}.\nTo set up Discord, mail, ntfy, Slack or Telegram, run: sudo gjallarhorn-router setup\n"
    )
}

/// Sends a message of each severity to the `wanted` targets, or else where the routes send it.
/// Returns how many were not delivered.
///
/// # Errors
/// A secret cannot be read, or there is no such target.
pub(crate) async fn send_tests(config: &Config, wanted: &[String]) -> Result<usize> {
    let credentials = config.credentials()?;
    let known: Vec<_> = config.remote_targets().collect();
    if let Some(unknown) = wanted
        .iter()
        .find(|name| !known.iter().any(|(known, _)| *known == name.as_str()))
    {
        let known: Vec<_> = known.into_iter().map(|(name, _)| name).collect();
        bail!(
            "no target outside the router is called {unknown}; there are: {}",
            known.join(", ")
        );
    }

    let mut failed = 0;
    let mut untested = known.clone();
    for severity in [Severity::Info, Severity::Warning, Severity::Critical] {
        let test = test(severity)?;
        let names = if wanted.is_empty() {
            routed_to(config, severity)?
        } else {
            wanted.to_vec()
        };
        let mut targets = known.clone();
        targets.retain(|(name, _)| names.iter().any(|one| one == name));

        if targets.is_empty() {
            let word = severity.as_str();
            print(&format!("the routes send the {word} test to nobody\n"));
            // Infos and warnings may be dropped on purpose.
            failed += usize::from(severity == Severity::Critical);
        }
        for (name, section) in targets {
            let sent = section.send_test(name, &test, &credentials).await;
            failed += say(name, severity, sent);
            untested.retain(|(other, _)| *other != name);
        }

        if severity != Severity::Critical {
            tokio::time::sleep(PAUSE).await;
        }
    }

    if wanted.is_empty() {
        for (name, _) in untested {
            let command = COMMANDS.replace("sudo gjallarhorn-router send-test");
            print(&format!(
                "{name}: the routes send it no test. To try it by itself: {command} {name}\n"
            ));
        }
    }
    Ok(failed)
}

/// The targets that get a test alert at once. A fallback gets it only if those fail.
fn routed_to(config: &Config, severity: Severity) -> Result<Vec<String>> {
    let policy = for_engine(config, time::zone(machine_time()))?;
    let routes = policy.matching_routes(&labels(severity));
    let targets = routes.into_iter().flat_map(|route| route.targets);
    Ok(targets.map(|target| target.0).collect())
}

fn labels(severity: Severity) -> Labels {
    Labels::from([
        ("alertname".into(), "GjallarhornTest".into()),
        ("severity".into(), severity.as_str().into()),
    ])
}

fn say(name: &str, severity: Severity, sent: Result<()>) -> usize {
    match sent {
        Ok(()) => print(&format!("{name}: {} test sent\n", severity.as_str())),
        Err(error) => {
            print(&format!(
                "{name}: {} test not delivered: {error:#}\n",
                severity.as_str()
            ));
            return 1;
        }
    }
    0
}

/// A webhook like any other, rendered like any other, and marked.
fn test(severity: Severity) -> Result<TestMessage> {
    let word = severity.as_str();
    let summary = format!("test alert ({word}) from gjallarhorn-router. Nothing is wrong");
    let labels = labels(severity);
    let action = "Nothing. Ask yourself whether it rang.";
    let now = machine_time();
    let began = time::rfc3339(now.0);
    let body = json!({
        "version": "4", "groupKey": format!("test-{word}"), "receiver": "test", "status": "firing",
        "groupLabels": labels, "commonLabels": labels, "alerts": [{
            "status": "firing", "labels": labels, "annotations": { "summary": summary, "action": action },
            "startsAt": began, "fingerprint": format!("test{word}"),
        }],
    });
    let webhook = parse(body.to_string().as_bytes(), &Limits::default())?;
    let mut message = preview(&webhook, "send-test", now).context("the test does not render")?;
    message.discord.content = format!("🧪 {}", message.discord.content);
    message.mail.subject = format!("🧪 {}", message.mail.subject);
    message.mail.message_id_seed = format!("{}-{}", message.mail.message_id_seed, now.0);
    Ok(TestMessage { severity, message })
}
