//! Whether a Prometheus can load the rules, and an Alertmanager what `setup` writes.

use gjallarhorn_daemon::api::prometheus_pages::{Build, FORMAT_QUERY};
use gjallarhorn_daemon::api::{Api, WrongStatus};

/// 2.38 is the first release with the template function `toTime`. An older one refuses a rule file
/// that uses it.
const OLDEST_MINOR: u32 = 38;
const SYSTEMS: &str = "Debian 12, Ubuntu 24.04 and Raspberry Pi OS 12 have such a version. An older system can still run the exporter";

/// [`too_old`] for a running server; `None` also if its age is not known.
pub(crate) async fn too_old_server(server: &Api) -> Option<String> {
    let build: Build = server.ask().await.ok()?;
    // Another server with this API only imitates a version.
    if build.go_version.is_empty() {
        return None;
    }
    if !build.version.is_empty() {
        return too_old(&build.version);
    }
    // It was built without a version, so only its API tells its age.
    match WrongStatus::of(&server.page(FORMAT_QUERY).await.err()?) {
        Some(404 | 405) => Some(advice("This Prometheus")),
        _ => None,
    }
}

/// What to tell a person about a version such as `2.31.2+ds1-1ubuntu1`; `None` if it is new enough,
/// or is not one of Prometheus 2.
pub(crate) fn too_old(version: &str) -> Option<String> {
    let minor: u32 = version
        .strip_prefix("2.")?
        .split('.')
        .next()?
        .parse()
        .ok()?;
    (minor < OLDEST_MINOR).then(|| advice(&format!("Prometheus 2.{minor}")))
}

fn advice(which: &str) -> String {
    format!(
        "{which} is too old: the alert rules need 2.{OLDEST_MINOR} or newer, and are tested with 2.42 and newer. {SYSTEMS}"
    )
}

/// [`too_old`] for Alertmanager. 0.25 is the first release that reads a mail password from a file.
pub(crate) fn too_old_alertmanager(version: &str) -> Option<String> {
    let minor = version.strip_prefix("0.")?.split('.').next()?;
    if minor.parse::<u32>().ok()? >= 25 {
        return None;
    }
    Some(format!(
        "Alertmanager 0.{minor} is too old: `setup` needs 0.25 or newer. {SYSTEMS}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_known_old_version_is_refused() {
        for old in ["2.31.2+ds1-1ubuntu1", "2.37.9", "2.7.1"] {
            assert!(
                too_old(old).is_some_and(|text| text.contains("need 2.38")),
                "{old}"
            );
        }
        for other in ["2.38.0", "2.42.0+ds", "3.0.0-rc.1", "0.37.2", "", "(none)"] {
            assert_eq!(too_old(other), None);
        }
        for (version, is_old) in [("0.23.0-4ubuntu0.2", true), ("0.25.0", false), ("", false)] {
            assert_eq!(too_old_alertmanager(version).is_some(), is_old);
        }
    }
}
