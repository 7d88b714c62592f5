//! Mistakes between Alertmanager and the router, with a version that shows its URLs and with one
//! that hides them.

use anyhow::Result;
use gjallarhorn_rig::chain::{Alertmanager, Router, Wiring};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::tree::read;

use super::stack::{PROVEN, Stack, Version};

const ROUTES: &str = "  routes:\n";
const RECEIVERS: &str = "\nreceivers:\n";

/// Each mistake follows a time in which Watchdogs arrived, which must not count as proof.
fn webhooks_that_do_not_arrive(version: Version) -> Result<()> {
    let mut stack = Stack::start(version)?;
    let (own, closed) = (
        format!("127.0.0.1:{}", stack.router.port),
        format!("127.0.0.1:{}", free_port()?),
    );
    let right_url = format!("url: http://{own}/v1/alertmanager");
    // The router does not listen on this address of the machine.
    let other_host = own.replace("127.0.0.1", "127.2");
    for (from, to, if_shown, if_hidden) in [
        (
            "/token",
            "/no-token",
            "/no-token? This machine has no such file",
            "/no-token? This machine has no such file",
        ),
        (
            &own,
            &closed,
            &format!("it sends to {closed}, and this router listens on {own}"),
            &right_url,
        ),
        (
            "/v1/alertmanager",
            "",
            "its URL lacks the path /v1/alertmanager",
            &right_url,
        ),
        (
            &own,
            &other_host,
            "listens on the loopback address only",
            "listens on the loopback address only",
        ),
    ] {
        stack.alertmanager.load(&[(from, to)])?;
        let cause = if version == Version::Debian {
            if_shown
        } else {
            if_hidden
        };
        stack.tells(
            1,
            &[
                "its Watchdog does not arrive through the receiver `gjallarhorn`",
                cause,
            ],
        )?;
    }

    let token = stack.folder.path().join("token");
    std::fs::write(&token, "planted-other-token")?;
    stack.alertmanager.load(&[])?;
    stack.tells(
        1,
        &["the router refuses the token of the sender `alertmanager` at 127.0.0.1"],
    )?;
    std::fs::write(&token, stack.router.token())?;
    stack.until_told(0, &[PROVEN])?;

    stack.router.terminate(DEFAULT_TIMEOUT)?;
    stack.tells(
        1,
        &[
            "router: failed: the router does not answer",
            "not checked: whether its webhooks arrive",
        ],
    )?;
    Ok(())
}

#[expect(
    clippy::too_many_lines,
    reason = "one test, from its first step to its last"
)]
fn alerts_that_go_another_way(version: Version) -> Result<()> {
    let stack = Stack::start(version)?;
    let load = |changes: &[(&str, &str)]| stack.alertmanager.load(changes);
    // Another router, which accepts the same token.
    let mut other = Router::prepare(&Wiring::default())?;
    other.start()?;
    let old = format!(
        "{RECEIVERS}  - {{name: old, webhook_configs: [{{url: 'http://127.0.0.1:{}/planted'}}]}}\n",
        free_port()?
    );
    let first = |route: &str| format!("{ROUTES}    - {route}\n");

    load(&[
        (
            ROUTES,
            &first("{match: {severity: critical}, receiver: old}"),
        ),
        (RECEIVERS, &old),
    ])?;
    let output = stack.tells(
        1,
        &[
            "a Watchdog arrived",
            "go only to `old`",
            "ExporterDown",
            "- matchers: ['severity=\"critical\"']\n",
        ],
    )?;
    assert!(
        !output.contains("BackupWatchedTwice"),
        "that is a warning: {output}"
    );
    // As `check` advises.
    let both = "{match: {severity: critical}, receiver: old, continue: true}\n    - {matchers: [severity=critical], receiver: gjallarhorn}";
    load(&[(ROUTES, &first(both)), (RECEIVERS, &old)])?;
    let (code, output) = stack.check()?;
    assert!(code == Some(0) && output.contains(PROVEN), "{output}");
    load(&[
        (
            ROUTES,
            &first("{matchers: [site=home, alertname=ZfsPoolSuspended], receiver: old}"),
        ),
        (RECEIVERS, &old),
    ])?;
    stack.tells(1, &["not to this router: ZfsPoolSuspended. Remove"])?;
    load(&[
        (ROUTES, &first("{matchers: [pool=usb], receiver: old}")),
        (RECEIVERS, &old),
    ])?;
    stack.tells(
        0,
        &[
            "not checked: these alerts may go only to `old`, which depends on pool=\"usb\"",
            "not proven",
        ],
    )?;
    load(&[
        (
            ROUTES,
            &first("{matchers: [alertname=Watchdog], receiver: old}"),
        ),
        (RECEIVERS, &old),
    ])?;
    stack.tells(
        1,
        &[
            "`Watchdog` goes to `old` and not to this router",
            "receiver: gjallarhorn\n",
        ],
    )?;
    let night = format!(
        "\ntime_intervals: [{{name: night, time_intervals: [{{years: ['2001']}}]}}]{RECEIVERS}"
    );
    let held = first("{matchers: [severity=critical], mute_time_intervals: [night]}");
    load(&[(ROUTES, &held), (RECEIVERS, &night)])?;
    stack.until_told(
        0,
        &["warning: Alertmanager holds critical alerts back at some hours, by the time interval `night`"],
    )?;
    load(&[("      repeat_interval: 1s\n", "")])?;
    stack.tells(1, &["`Watchdog` is repeated only every 4 h"])?;
    load(&[(
        "        http_config:",
        "        send_resolved: false\n        max_alerts: 5\n        http_config:",
    )])?;
    stack.tells(
        1,
        &[
            "no message ever turns green",
            "send_resolved: true",
            "max_alerts: 0",
        ],
    )?;
    let discord = format!(
        "{RECEIVERS}  - {{name: d, discord_configs: [{{webhook_url: 'http://127.0.0.1:{}/planted'}}]}}\n",
        free_port()?
    );
    load(&[
        (
            ROUTES,
            &first(
                "{receiver: d, continue: true}\n    - {receiver: gjallarhorn, repeat_interval: 1s}",
            ),
        ),
        (RECEIVERS, &discord),
    ])?;
    stack.tells(1, &["writes alerts to Discord itself", "- name: d\n"])?;

    load(&[(
        &format!(":{}/", stack.router.port),
        &format!(":{}/", other.port),
    )])?;
    stack.tells(1, &["its Watchdog does not arrive"])?;
    load(&[])?;
    stack
        .alertmanager
        .spoil("route: {receiver: gjallarhorn}\n")?;
    let output = stack.tells(1, &["alertmanager: failed: its last reload failed"])?;
    assert!(output.ends_with("1 of these checks failed\n"), "{output}");
    Ok(())
}

fn other_receivers_names_and_silences(version: Version) -> Result<()> {
    let stack = Stack::start(version)?;
    let (good, url) = (
        &stack.alertmanager.good,
        format!("http://127.0.0.1:{}", stack.alertmanager.port),
    );
    let route =
        "route: {receiver: chat, group_wait: 0s, group_interval: 1s, repeat_interval: 1s}\n";
    let unrelated = format!(
        "{route}receivers: [{{name: chat, webhook_configs: [{{url: '{url}/planted'}}]}}]\n"
    );
    stack.alertmanager.load(&[(good, &unrelated)])?;
    let cause = if version == Version::Debian {
        "no alert is sent to this router"
    } else {
        "does not arrive through the receiver `chat`"
    };
    stack.tells(
        1,
        &[
            cause,
            &format!("url: {}", stack.router.url("/v1/alertmanager\n")),
        ],
    )?;

    // Neither the name of the receiver nor that of the sender matters.
    stack.alertmanager.load(&[
        (": gjallarhorn\n", ": phone\n"),
        ("/v1/alertmanager", "/v1/alertmanager/home"),
    ])?;
    let (code, output) = stack.check()?;
    assert!(
        code == Some(0) && output.contains(PROVEN) && output.contains("the receiver `phone`"),
        "{output}"
    );
    let config = read(&stack.router.config())?;
    std::fs::write(
        stack.router.config(),
        format!("{config}senders: {{hom: {{silent_after: 10m}}}}\n"),
    )?;
    stack.router.program("reload")?.run(DEFAULT_TIMEOUT)?;
    stack.until_told(
        0,
        &["warning: Alertmanager sends under the name `home`, but `senders` expects `hom`"],
    )?;

    // Alertmanager 0.25 refuses an end that is in the year 10000 once it has added its retention.
    let never = if version == Version::Debian {
        "9999-12-25T00:00:00Z"
    } else {
        "9999-12-31T23:59:59Z"
    };
    let silence = |name: &str, value: &str, end: &str| {
        let silence = serde_json::json!({
            "matchers": [{"name": name, "value": value, "isRegex": false}],
            "startsAt": "2020-01-01T00:00:00Z", "endsAt": end, "createdBy": "a", "comment": "b",
        });
        http::post(
            &format!("{url}/api/v2/silences"),
            &[],
            silence.to_string().as_bytes(),
        )
        .map(|reply| reply.status)
    };
    assert_eq!(
        (
            silence("instance", "odin", never)?,
            silence("alertname", "ZfsPoolSuspended", "2200-01-01T00:00:00Z")?
        ),
        (200, 200)
    );
    let output = stack.until_told(
        0,
        &["mutes on all hosts, until 2200-01-01T00:00:00.000Z: ZfsPoolSuspended\n"],
    )?;
    assert_eq!(output.matches("silence").count(), 1, "{output}");
    assert_eq!(silence("alertname", "Watchdog", never)?, 200);
    stack.until_told(1, &["`Watchdog` is silenced or inhibited"])?;
    Ok(())
}

/// Both have the same Watchdog and the same receiver, so the router cannot tell their webhooks
/// apart.
#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn one_alertmanager_is_no_proof_for_another() -> Result<()> {
    let stack = Stack::start(Version::Debian)?;
    let second = Alertmanager::configured(&stack.alertmanager.good.replace("/token", "/no-token"))?;
    let [first, second] =
        [stack.alertmanager.port, second.port].map(|port| format!("127.0.0.1:{port}"));
    stack
        .prometheus
        .load(&[(&first, &format!("{first}', '{second}"))])?;
    let config =
        read(&stack.router.config())?.replace(&first, &format!("{first}', 'http://{second}"));
    std::fs::write(stack.router.config(), config)?;
    let failed = format!("alertmanager {second}: failed: a Watchdog arrived");
    stack.until_told(
        1,
        &[
            &format!("alertmanager {first}: {PROVEN}"),
            &failed,
            "all webhooks of this one have failed",
        ],
    )?;
    Ok(())
}

with_both_versions!(
    webhooks_that_do_not_arrive,
    alerts_that_go_another_way,
    other_receivers_names_and_silences
);
