//! The links of a message: the alert's page, runbook, acknowledge, silence, graph, dashboard. The
//! router never requests them.

use std::time::Duration;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use url::Url;

use super::cluster_name::is_inside_cluster;
use super::message::Link;
use crate::labels::identity::Identity;
use crate::labels::packed::to_labels;
use crate::names::GroupId;
use crate::policy::{Action, ActionLinks, Policy};
use crate::runbook::{RUNBOOKS, runbook_name};
use crate::state::{Group, TrackedAlert};
use crate::time::Timestamp;

/// The longest URL, in bytes. This is the limit of a Discord button.
const MAX_URL: usize = 512;
/// All but the unreserved characters of RFC 3986.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// The links of a group, from the annotations of its main alert.
pub(super) fn for_alert(
    id: &GroupId,
    group: &Group,
    alert: &TrackedAlert,
    policy: &Policy,
    at: Timestamp,
) -> Vec<Link> {
    let actions = action_links(id, group, policy, at);
    let silence = match &*alert.silence_url {
        // A resolved alert needs no silence.
        _ if !group.episode.open
            || actions
                .iter()
                .any(|link| link.label == Action::Silence.label()) =>
        {
            String::new()
        }
        "" => silence_url(group, alert),
        given => given.to_owned(),
    };
    let page = match &policy.action_links {
        // The notice of a maintenance is no alert, and has no page.
        Some(links) if !group.is_notice() => link(
            ActionLinks::PAGE_LABEL,
            &links.link(
                ActionLinks::PAGE_WORD,
                id,
                group.episode.number,
                at.after(VALID),
            ),
        ),
        _ => None,
    };
    // The page has the runbooks of this project with the values of the alert in their commands.
    let on_page = match &page {
        Some(page) if own_runbook(alert).is_some() => {
            link("Runbook", &format!("{}#runbook", page.url))
        }
        _ => None,
    };
    let runbook = on_page.or(runbook(alert, policy));
    let others = to_other_programs(alert).chain(sent_link("Silence", &silence, alert));
    page.into_iter()
        .chain(runbook)
        .chain(actions)
        .chain(others)
        .collect()
}

/// The links to the query and to the dashboard of an alert.
pub(super) fn to_other_programs(alert: &TrackedAlert) -> impl Iterator<Item = Link> {
    let dashboard =
        annotated(alert, ["dashboard_url", "dashboard"]).unwrap_or(&alert.dashboard_url);
    // The Prometheus that `setup` installs has this address, which no phone reaches.
    let graph = sent_link("Graph", &alert.generator_url, alert)
        .filter(|link| !link.url.starts_with("http://127.0.0.1:"));
    graph
        .into_iter()
        .chain(sent_link("Dashboard", dashboard, alert))
}

/// How long a link to an action is valid after its message was sent or edited.
const VALID: Duration = Duration::from_secs(14 * 24 * 3600);

/// The links with which a person acts on a group that fires.
fn action_links(id: &GroupId, group: &Group, policy: &Policy, at: Timestamp) -> Vec<Link> {
    let links = match &policy.action_links {
        Some(links) if group.episode.open && !group.is_notice() => links,
        _ => return Vec::new(),
    };
    let possible = Action::ALL.into_iter().filter(|action| match action {
        Action::Acknowledge => true,
        Action::Silence => links.can_silence && !group.is_own(),
        Action::Close => group.unknown().next().is_some(),
    });
    let url = |action: Action| links.link(action.word(), id, group.episode.number, at.after(VALID));
    possible
        .filter_map(|action| link(action.label(), &url(action)))
        .collect()
}

/// The link to the runbook of an alert.
fn runbook(alert: &TrackedAlert, policy: &Policy) -> Option<Link> {
    link("Runbook", &runbook_url(alert, policy)?)
}

/// The URL of the runbook of an alert. If the policy has no URL for the runbooks of this project,
/// it is a path on the router.
pub(super) fn runbook_url(alert: &TrackedAlert, policy: &Policy) -> Option<String> {
    let Some(file) = own_runbook(alert) else {
        return sent_link(
            "Runbook",
            annotated(alert, ["runbook_url", "runbook"])?,
            alert,
        )
        .map(|link| link.url);
    };
    let name = file.trim_end_matches(".md");
    // The name becomes part of a URL, and an annotation may contain anything.
    if !name.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return None;
    }
    Some(match &policy.runbooks_url {
        Some(pattern) if pattern.contains("{}") => pattern.replace("{}", name),
        Some(folder) => format!("{folder}/{name}"),
        None => format!("{RUNBOOKS}{name}"),
    })
}

/// The file of the runbook, if it is one of this project.
pub(super) fn own_runbook(alert: &TrackedAlert) -> Option<&str> {
    runbook_name(annotated(alert, ["runbook_url", "runbook"])?)
}

fn annotated<'a>(alert: &'a TrackedAlert, names: [&str; 2]) -> Option<&'a str> {
    names.iter().find_map(|name| alert.annotations.get(name))
}

/// A link to a URL that came with an alert; `None` also if only pods can open it.
fn sent_link(label: &'static str, url: &str, alert: &TrackedAlert) -> Option<Link> {
    let link = link(label, url)?;
    let parsed = Url::parse(&link.url).ok()?;
    if is_inside_cluster(parsed.host_str()?, parsed.port().is_some(), &alert.labels) {
        return None;
    }
    Some(link)
}

/// A link; `None` if the URL is missing, too long or not safe. A safe one is http or https and
/// contains only ASCII characters that are safe in an HTML attribute.
fn link(label: &'static str, url: &str) -> Option<Link> {
    let url = url.trim();
    let safe = url
        .bytes()
        .all(|byte| byte.is_ascii_graphic() && !br#""'<>`\^{}|"#.contains(&byte));
    // The parser mends `https:a.b` and `https:///a.b`, and the link is the text as it was.
    let has_host = url
        .split_once(':')?
        .1
        .strip_prefix("//")
        .is_some_and(|rest| !rest.starts_with('/'));
    if !safe || !has_host || url.len() > MAX_URL {
        return None;
    }
    let parsed = Url::parse(url).ok()?;
    // Another scheme may start a program, and a user name may pass for the host.
    if !matches!(parsed.scheme(), "http" | "https") || parsed.authority().contains('@') {
        return None;
    }
    Some(Link {
        label: label.to_owned(),
        url: url.to_owned(),
    })
}

/// Whether the host of a link contains a dot.
pub(super) fn host_has_dot(link: &Link) -> bool {
    let has_dot = |host: &str| host.trim_matches('.').contains('.');
    Url::parse(&link.url).is_ok_and(|url| url.host_str().is_some_and(has_dot))
}

/// The URL of Alertmanager's form for a new silence, with matchers for the group's labels.
fn silence_url(group: &Group, alert: &TrackedAlert) -> String {
    if group.origin.external_url.is_empty() {
        return String::new();
    }
    let label = |name| Some((name, alert.labels.get(name)?));
    let alert_labels = to_labels(
        ["alertname", "node", "instance"]
            .into_iter()
            .filter_map(label),
    );
    let labels = if group.origin.labels.is_empty() {
        &alert_labels
    } else {
        &group.origin.labels
    };
    let mut identity = Identity {
        labels: labels.clone(),
        pods: None,
    };
    // With a label of the exporter's pod the silence would end when that moves. What the alerts
    // share takes its place.
    if let Some(lasting) = Identity::if_movable(&alert.labels)
        && labels.keys().any(|name| !lasting.labels.contains_key(name))
    {
        identity = lasting;
        group.retain_shared(&mut identity.labels);
        // The URL of a button has no room for all.
        identity.labels.retain(|name, _| {
            !["container", "endpoint", "prometheus", "metrics_path"].contains(&name.as_str())
        });
    }
    let matchers: Vec<String> = identity
        .matchers()
        .map(|(name, operator, value)| format!("{name}{operator}{value:?}"))
        .collect();
    let filter = format!("{{{}}}", matchers.join(","));
    let filter = utf8_percent_encode(&filter, RESERVED);
    format!(
        "{}/#/silences/new?filter={filter}",
        group.origin.external_url.trim_end_matches('/')
    )
}

/// The links of a digest: to the router's list of all alerts, and those of the alert that its line
/// names as the first.
pub(super) fn for_digest(
    id: &GroupId,
    first: &Group,
    alert: &TrackedAlert,
    policy: &Policy,
    at: Timestamp,
) -> Vec<Link> {
    let home = policy
        .action_links
        .as_ref()
        .and_then(|links| links.url.rfind('/').map(|end| &links.url[..=end]));
    let of_first = |link: Link| Link {
        label: format!("First: {}", link.label),
        ..link
    };
    let all = home.and_then(|url| link("All alerts", url));
    all.into_iter()
        .chain(
            for_alert(id, first, alert, policy, at)
                .into_iter()
                .map(of_first),
        )
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runbook::OLD_RUNBOOKS;
    use crate::webhook::Labels;

    #[test]
    fn a_runbook_of_this_project_is_linked_only_where_it_is_known_to_be() {
        let linked = |url: &str, runbooks_url: Option<&str>| {
            let annotations = Labels::from([("runbook_url".to_owned(), url.to_owned())]);
            let alert = TrackedAlert::new(
                &crate::Alert {
                    annotations,
                    ..Default::default()
                },
                Default::default(),
                1,
            );
            runbook(
                &alert,
                &Policy {
                    runbooks_url: runbooks_url.map(str::to_owned),
                    ..Policy::default()
                },
            )
            .map(|link| link.url)
        };
        for url in ["/runbooks/A", &format!("{OLD_RUNBOOKS}A.md")] {
            assert_eq!(linked(url, None), None);
            assert_eq!(
                linked(url, Some("http://pi.lan/runbooks")).unwrap(),
                "http://pi.lan/runbooks/A"
            );
            assert_eq!(
                linked(url, Some("https://git.example/{}.md")).unwrap(),
                "https://git.example/A.md"
            );
        }
        assert_eq!(
            linked("/runbooks/../act", Some("http://pi.lan/runbooks")),
            None
        );
        assert_eq!(
            linked("https://wiki.home/runbooks/A.md", None).unwrap(),
            "https://wiki.home/runbooks/A.md"
        );
    }

    #[test]
    fn a_prometheus_on_loopback_gets_no_link() {
        for (url, links) in [
            ("http://127.0.0.1:9090/graph", 0),
            ("http://pi.lan:9090/graph", 1),
        ] {
            let alert = crate::Alert {
                generator_url: url.into(),
                ..Default::default()
            };
            assert_eq!(
                to_other_programs(&TrackedAlert::new(&alert, Default::default(), 1)).count(),
                links,
                "{url}"
            );
        }
    }

    #[test]
    fn only_safe_http_urls_become_links() {
        for good in ["https://a.example/x?y=%22#z", "HTTP://10.0.0.1:9090/graph"] {
            assert!(
                link("Graph", good).is_some_and(|link| host_has_dot(&link)),
                "{good}"
            );
        }
        assert_eq!(
            link("Graph", "http://odin:9090/").map(|link| host_has_dot(&link)),
            Some(false)
        );
        for bad in [
            "javascript:alert(1)",
            "https://",
            "ftp://a.b",
            "https://a.b/\"onclick",
            "https://u:p@a.b/",
            "//a.b",
            "https:a.b",
            "https:///a.b",
            "https://a.b:port/",
            "https://a.b/ö",
            "",
        ] {
            assert_eq!(link("Graph", bad), None, "{bad}");
        }
        assert_eq!(
            link("Graph", &format!("https://a.b/{}", "x".repeat(512))),
            None
        );
    }
}
