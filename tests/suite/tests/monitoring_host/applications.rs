//! `docs/applications.md` with stand-ins for Ollama and Loki on odin, before and after a rebuild of
//! the monitoring host.

use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use gjallarhorn_suite::{runbook, tree};

use super::*;

/// The waiting times would only make the test longer.
const AT_ONCE: &str = "alerts: {WebsiteDown: {for: 0s}, ScrapeFailing: {for: 0s}}";
/// Nothing of the monitoring is left, as on a new card.
const NEW_CARD: &str = "apt-get purge -qy gjallarhorn-router 'prometheus*' &&
    rm -rf /etc/gjallarhorn /etc/prometheus /etc/default/prometheus* /var/lib/prometheus /var/lib/gjallarhorn-r*";

/// Answers each request on a port of odin with what `page` makes of its path and its number.
fn serve(
    home: &Home,
    port: u16,
    page: impl Fn(&str, usize) -> (u16, String) + Send + 'static,
) -> Result<()> {
    let listener = home.hosts[1].beside(|| Ok(TcpListener::bind(("0.0.0.0", port))?))?;
    std::thread::spawn(move || {
        for (number, mut stream) in listener.incoming().flatten().enumerate() {
            let mut request = [0; 2048];
            let _ = stream.read(&mut request);
            let request = String::from_utf8_lossy(&request);
            let (status, body) = page(request.split(' ').nth(1).unwrap_or_default(), number);
            let kind = "content-type: text/plain; version=0.0.4";
            let _ = write!(stream, "HTTP/1.0 {status} X\r\n{kind}\r\n\r\n{body}");
        }
    });
    Ok(())
}

fn block(page: &str, words: &str) -> Result<String> {
    let page = tree::read(&checkout().join("docs").join(page))?;
    runbook::block_with(&page, words)
}

/// Waits until both faults have rung so often.
fn both_ring(home: &Home, times: usize) -> Result<()> {
    for start in [
        "🟠 ollama: answers with the error 500. Check its service or pod",
        "🟠 odin: Loki drops logs",
    ] {
        let is_it = |one: &&Message| one.rang() && one.first_content().starts_with(start);
        until(start, Duration::from_secs(420), || {
            (home.messages().iter().filter(is_it).count() >= times).then_some(())
        })?;
    }
    Ok(())
}

#[test]
#[ignore = "needs root and `make package`"]
fn ollama_and_loki_ring_also_after_a_rebuild() -> Result<()> {
    let home = Home::boot("trixie", 2)?;
    let is_broken = Arc::new(AtomicBool::new(false));
    let (of_ollama, of_loki) = (is_broken.clone(), is_broken.clone());
    serve(&home, 11434, move |path, _| match path {
        "/api/tags" if of_ollama.load(Ordering::Relaxed) => (500, String::new()),
        "/api/tags" => (200, r#"{"models":[]}"#.to_owned()),
        _ => (404, "404 page not found".to_owned()),
    })?;
    serve(&home, 3100, move |_, number| {
        let dropped = format!("loki_discarded_samples_total{{reason=\"rate_limited\"}} {number}\n");
        let dropped = of_loki.load(Ordering::Relaxed).then_some(dropped);
        (
            200,
            format!("loki_build_info 1\n{}", dropped.unwrap_or_default()),
        )
    })?;

    let (odin, url) = (&home.hosts[1], home.discord.url());
    odin.shell("dpkg --install dist/gjallarhorn-exporter_*.deb")?;
    home.first().shell(&format!(
        "dpkg --install dist/gjallarhorn-router_*.deb; echo {url} >url; echo '{AT_ONCE}' >/etc/gjallarhorn/alerts.yaml"
    ))?;
    let setup = "gjallarhorn-router setup --yes";
    home.says(
        &format!("{setup} odin --discord-webhook-url-file url"),
        0,
        &["The setup is complete"],
    )?;

    home.first().shell(
        r#"sed -i 's/^timing:/&\n  quiet_hours: "off"/' /etc/gjallarhorn/router.yaml; systemctl reload gjallarhorn-router"#,
    )?;

    // What people try first leads to the right way.
    home.says(
        &format!("{setup} odin:3100"),
        1,
        &["--scrape NAME=HOST:PORT"],
    )?;
    home.says(
        &format!("{setup} https://wiki.example.org"),
        1,
        &["`house: websites:`"],
    )?;
    home.says(
        &format!("{setup} --scrape ollama=odin:11434"),
        1,
        &["`house: websites:`"],
    )?;

    let page = |words| block("applications.md", words);
    let probe = page("contains: models")?.replace("    wiki: https://wiki.example.org\n", "");
    odin.shell(&format!(
        "echo {NETWORK}.3 odin >>/etc/hosts; cat >>/etc/gjallarhorn/exporter.yaml <<'END'\n{probe}END\n{}",
        page("systemctl reload")?
    ))?;
    home.says(
        &format!("{} --yes", page("--scrape loki")?.trim()),
        0,
        &["Prometheus scrapes loki"],
    )?;
    home.first().shell(&format!(
        "mkdir -p /etc/gjallarhorn/rules; cat >/etc/gjallarhorn/rules/loki.yaml <<'END'\n{}END",
        page("LokiDropsLogs")?
    ))?;
    let lacks = "your rule LokiDropsLogs reads loki_discarded_samples_total";
    home.says(&format!("({})", page("alerts apply")?), 0, &[lacks])?;

    is_broken.store(true, Ordering::Relaxed);
    both_ring(&home, 1)?;
    ensure!(!home.tries("gjallarhorn-router check")?.1.contains(lacks));

    home.first().shell(&block("install.md", "tar -cz")?)?;
    home.first().shell(NEW_CARD)?;
    let restore = block("install.md", "tar -xzf")?.replace("DATE", "*");
    home.says(
        &format!("(set -e; {restore})"),
        0,
        &["The setup is complete"],
    )?;
    both_ring(&home, 2)?;

    of_loki_that_is_down(&home)?;
    home.says(
        &format!("{setup} --remove loki"),
        0,
        &["No longer monitored: loki"],
    )?;
    home.says("grep loki /etc/prometheus/gjallarhorn/others.yml", 1, &[])
        .map(drop)
}

fn of_loki_that_is_down(home: &Home) -> Result<()> {
    let moved = "gjallarhorn-router setup --yes --skip-check --scrape loki=odin:3101";
    home.says(moved, 0, &["no metrics at odin:3101"])?;
    home.phone(&[block("applications.md", "does not respond")?.trim()])
}
