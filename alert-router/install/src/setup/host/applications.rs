//! The applications that a person names with `--scrape`, and whether they have metrics.

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::address::host_and_port;

use super::network;

/// The jobs that `setup` writes by itself, and those that the rules take for a part of Kubernetes.
const RESERVED: [&str; 6] = [
    "alertmanager",
    "apiserver",
    "ipmi",
    "kubelet",
    "node",
    "prometheus",
];
pub(super) const USUAL_PATH: &str = "/metrics";

/// A program with metrics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Application {
    /// The label `job`.
    pub(super) name: String,
    /// `HOST:PORT`.
    pub(super) address: String,
    pub(super) path: String,
    /// Whether it has answered.
    pub(super) answers: bool,
}

/// Whether a job is one that a person has named.
pub(super) fn is_application(job: &str) -> bool {
    !job.is_empty() && !job.contains("gjallarhorn") && !RESERVED.contains(&job)
}

/// Asks each application for its metrics, with one line for each.
///
/// # Errors
/// One is written wrongly, or without `skip_check` has no metrics.
pub(super) fn check(texts: &[String], skip_check: bool) -> Result<Vec<Application>> {
    let mut all: Vec<Application> = texts.iter().map(|text| read(text)).collect::<Result<_>>()?;
    for one in &mut all {
        let Application {
            name,
            address,
            path,
            ..
        } = &*one;
        let page = network::get_plain(address, path, 15);
        let why = match &page {
            Ok(page) if has_samples(page) => None,
            Ok(_) => Some("its page has no metrics".to_owned()),
            Err(error) => Some(format!("{error:#}")),
        };

        match &why {
            None => print(&format!("{name}: it has metrics at {address}{path}\n")),
            Some(why) if skip_check => {
                print(&format!("{name}: no metrics at {address}{path}: {why}\n"))
            }
            Some(why) => bail!(
                "nothing was changed, because {name} has no metrics at {address}{path}: {why}\n\
                 - If they have another path, write it too: {name}={address}/PATH\n\
                 - If it has none, watch whether it answers. List it under `house: websites:` in the exporter.yaml of one host\n\
                 - --skip-check adds an application that does not run now"
            ),
        }
        one.answers = why.is_none();
    }
    Ok(all)
}

fn has_samples(page: &str) -> bool {
    let mut lines = page
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.next().is_some_and(|line| {
        let value = line.rsplit(' ').next().unwrap_or_default();
        line.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_')
            && value.parse::<f64>().is_ok()
    })
}

/// An error does not repeat the text, because a URL may have a secret.
fn read(text: &str) -> Result<Application> {
    const FORM: &str = "write --scrape NAME=HOST:PORT, such as loki=odin:3100. A path may follow, but no query or password";
    let (name, place) = text.trim().split_once('=').context(FORM)?;
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
    ensure!(!name.is_empty() && name.chars().all(is_letter), FORM);
    ensure!(
        is_application(name),
        "the rules know a job `{name}` already. Give the application another name"
    );
    ensure!(
        !place.starts_with("https://"),
        "--scrape does not know TLS. Add a job for {name} to prometheus.yml"
    );

    let place = place.trim_start_matches("http://").trim_end_matches('/');
    let (address, path) = place.split_at(place.find('/').unwrap_or(place.len()));
    let has_port =
        host_and_port(address).is_some_and(|(_, port)| port.is_some_and(|port| port > 0));
    let is_plain = place
        .chars()
        .all(|letter| is_letter(letter) || ":/[]".contains(letter));
    ensure!(has_port && is_plain, FORM);

    Ok(Application {
        name: name.to_owned(),
        address: address.to_owned(),
        path: if path.is_empty() { USUAL_PATH } else { path }.to_owned(),
        answers: false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_application_has_a_name_a_port_and_perhaps_a_path() {
        for (text, place) in [
            ("loki=odin:3100", "odin:3100/metrics"),
            ("loki=http://odin:3100/", "odin:3100/metrics"),
            (
                "loki=[fd00::1]:9000/minio/v2/metrics",
                "[fd00::1]:9000/minio/v2/metrics",
            ),
        ] {
            let one = read(text).unwrap();
            assert_eq!(one.address + &one.path, place);
        }
        for bad in [
            "odin:3100",
            "loki=odin",
            "=odin:1",
            "a b=odin:1",
            "node=odin:1",
            "a=u:secret@odin:1",
            "a=odin:1/?secret",
            "a=https://odin:1",
        ] {
            assert!(
                !read(bad).unwrap_err().to_string().contains("secret"),
                "{bad}"
            );
        }
    }

    #[test]
    fn a_web_page_has_no_metrics() {
        assert!(has_samples("# TYPE a counter\n\na{b=\"c d\"} 1e3\n"));
        assert!(!has_samples("Ollama is running") && !has_samples("<p> 1") && !has_samples(""));
    }
}
