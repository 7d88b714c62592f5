//! The router in ordinary networks: private authorities, proxies, mail servers with TLS, and a
//! heartbeat in the local network.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::sync::mpsc;
use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::place::{free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::smtp::{Postfix, Scripted};
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::tree::read;

/// The exit code and the output of a verb, with these variables.
fn run(router: &Router, verb: &str, variables: &[(&str, &str)]) -> Result<(Option<i32>, String)> {
    let set = |program: Program, (name, value): &(&str, &str)| program.env(name, value);
    let mut running = [("NO_PROXY", ""), ("no_proxy", "")]
        .iter()
        .chain(variables)
        .fold(router.program(verb)?, set)
        .start()?;
    Ok((running.ended(DEFAULT_TIMEOUT)?.code(), running.log()))
}

fn change(router: &Router, from: &str, to: &str) -> Result<()> {
    let text = read(&router.config())?;
    assert!(text.contains(from), "{from} in\n{text}");
    Ok(std::fs::write(router.config(), text.replace(from, to))?)
}

#[test]
fn an_authority_of_the_system_is_trusted() -> Result<()> {
    let (peer, folder) = (Peer::start(Limits::documented())?, temporary()?);
    let router = Router::prepare(&Wiring {
        webhook: Some(peer.tls_url()),
        ..Wiring::default()
    })?;
    let file = folder.path().join("house.pem").display().to_string();
    let (code, output) = run(&router, "check", &[("SSL_CERT_FILE", &file)])?;
    assert!(
        code == Some(1) && output.contains("from an unknown authority") && output.contains(&file),
        "{output}"
    );
    std::fs::write(&file, peer.ca_pem())?;
    for variable in [
        ("SSL_CERT_FILE", file.as_str()),
        ("SSL_CERT_DIR", &folder.path().display().to_string()),
    ] {
        let (code, output) = run(&router, "check", &[variable])?;
        assert_eq!(code, Some(0), "{variable:?}: {output}");
    }
    Ok(())
}

/// The proxy refuses everything, so nothing goes to these addresses of RFC 5737.
#[test]
fn targets_and_heartbeat_on_the_internet_are_asked_through_the_proxy() -> Result<()> {
    let (listener, folder) = (TcpListener::bind("127.0.0.1:0")?, temporary()?);
    let proxy = format!("http://me:planted@{}", listener.local_addr()?);
    let (asked, requests) = mpsc::channel();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            let mut head = BufReader::new(&stream)
                .lines()
                .map_while(Result::ok)
                .take_while(|line| !line.is_empty());
            drop(asked.send(head.next().unwrap_or_default()));
            head.for_each(drop);
            drop(stream.write_all(b"HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n"));
        }
    });
    let [topic, beat] = ["topic", "beat"].map(|name| folder.path().join(name));
    std::fs::write(&topic, "https://203.0.113.2/planted")?;
    std::fs::write(&beat, "https://203.0.113.3/planted")?;
    let further =
        format!("ntfy: {{a: {{topic_url_file: {topic:?}}}}}\nheartbeat: {{url_file: {beat:?}}}\n");
    let webhook = Some("https://203.0.113.1/api/webhooks/1/planted".to_owned());
    let router = Router::prepare(&Wiring {
        webhook,
        further,
        ..Wiring::default()
    })?;
    let (code, output) = run(
        &router,
        "check",
        &[("HTTPS_PROXY", &proxy), ("HTTP_PROXY", &proxy)],
    )?;
    assert_eq!(
        (code, output.matches("refuses the connection").count()),
        (Some(1), 3),
        "{output}"
    );
    assert!(!output.contains("planted"), "{output}");
    let wanted = [1, 2, 3].map(|host| format!("CONNECT 203.0.113.{host}:443 HTTP/1.1"));
    assert_eq!(requests.try_iter().collect::<Vec<_>>(), wanted);
    Ok(())
}

/// The certificate of this postfix is self-signed, by `openssl req -x509`.
#[test]
#[ignore = "needs postfix and root"]
fn mail_is_sent_with_starttls_and_with_tls_to_a_server_that_the_system_trusts() -> Result<()> {
    for (postfix, tls) in [
        (Postfix::start(Duration::ZERO)?, "starttls"),
        (Postfix::start_with_tls()?, "tls"),
    ] {
        let router = Router::prepare(&Wiring::default().to_mail(&postfix))?;
        change(&router, "tls: starttls", &format!("tls: {tls}"))?;
        let (code, output) = run(&router, "check", &[])?;
        assert_eq!(code, Some(0), "{output}");

        let certificate = postfix.certificate().display().to_string();
        change(
            &router,
            &format!("    extra_root_file: {certificate}\n"),
            "",
        )?;
        let (code, output) = run(&router, "check", &[])?;
        assert!(
            code == Some(1) && output.contains("a self-signed certificate that is not trusted"),
            "{output}"
        );
        let (code, output) = run(&router, "send-test", &[("SSL_CERT_FILE", &certificate)])?;
        assert_eq!(code, Some(0), "{output}");
        let mail = postfix.wait_for_mail("a test", DEFAULT_TIMEOUT, |_| true)?;
        let received = mail
            .raw
            .lines()
            .find_map(|line| line.strip_prefix("Received: from "))
            .context("no header")?;
        let name = received.split(' ').next().unwrap_or_default();
        assert!(
            name.contains('.') && mail.raw.contains("with ESMTPS"),
            "{}",
            mail.raw
        );

        let (wrong, words) = if tls == "tls" {
            ("starttls", "set `tls: tls`")
        } else {
            ("tls", "does not answer with TLS")
        };
        change(&router, &format!("tls: {tls}"), &format!("tls: {wrong}"))?;
        let (code, output) = run(&router, "check", &[])?;
        assert!(code == Some(1) && output.contains(words), "{output}");
    }
    Ok(())
}

/// In a network of its own, the router sends its heartbeat to itself, at a private or a public
/// address.
#[test]
#[ignore = "needs root"]
fn a_heartbeat_without_tls_is_sent_in_the_local_network_and_elsewhere_if_it_is_allowed()
-> Result<()> {
    const LINE: &str = r#"ip link set lo up; ip address add "$2/32" dev lo; echo "http://$2:19193/-/healthy" >url
        printf 'listen: [":19193"]\nstate_dir: state\nheartbeat: {url_file: url, allow_http: %s}\n' "$3" >router.yaml
        "$1" serve --config router.yaml --allow-unauthenticated 2>/dev/null &
        until curl -s --noproxy '*' 127.0.0.1:19193/metrics | grep '^gjallarhorn_router_heartbeat.* 1$'; do sleep 0.1; done
        "$1" check --config router.yaml --allow-unauthenticated; kill $!"#;
    for (address, allow_http, result, words) in [
        (
            "192.168.7.1",
            "false",
            "\"ok\"",
            "heartbeat: a connection can be opened",
        ),
        (
            "203.0.113.1",
            "false",
            "\"failed\"",
            "set `heartbeat.allow_http: true`",
        ),
        (
            "203.0.113.1",
            "true",
            "\"ok\"",
            "heartbeat: a connection can be opened",
        ),
    ] {
        let folder = temporary()?;
        let shell = Program::new("router", "unshare")
            .args(["--net", "sh", "-c", LINE, "sh"])
            .within(folder.path());
        let output = shell
            .arg(program("gjallarhorn-router")?)
            .args([address, allow_http])
            .run(DEFAULT_TIMEOUT)?;
        assert!(
            output.contains(result) && output.contains(words),
            "{output}"
        );
    }
    Ok(())
}

#[test]
#[ignore = "needs root"]
fn mail_goes_to_a_relay_without_tls_once_that_is_asked_for() -> Result<()> {
    let (relay, folder) = (Scripted::start()?, temporary()?);
    let config = folder.path().join("router.yaml");
    std::fs::write(
        &config,
        format!(
            "listen: ['127.0.0.1:{}']\nstate_dir: {}\n",
            free_port()?,
            folder.path().display()
        ),
    )?;
    let router = |line: &str| {
        Program::new("router", program("gjallarhorn-router")?)
            .args(line.split(' '))
            .arg("--config")
            .arg(&config)
            .run(DEFAULT_TIMEOUT)
    };
    // The router does not know this short form of 127.0.0.1, so it takes the relay for another
    // machine.
    let setup = format!(
        "setup --yes --mail-to me@example.org --mail-server 127.1:{}",
        relay.port()
    );
    let refusal = format!(
        "{:#}",
        router(&setup)
            .err()
            .context("it has turned encryption off by itself")?
    );
    assert!(
        refusal.contains("--mail-no-tls") && relay.mailbox().is_empty(),
        "{refusal}"
    );
    router(&format!("{setup} --mail-no-tls"))?;
    let checked = router("check")?;
    assert!(
        checked.contains("no login configured, not encrypted"),
        "{checked}"
    );
    let before = relay.mailbox().len();
    router("send-test")?;
    assert!(relay.mailbox().len() > before);
    Ok(())
}
