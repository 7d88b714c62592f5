//! Who may mute alerts, and the pages below the path of a proxy.

use super::*;

/// The texts between `start` and the next of `ends`.
pub(super) fn between<'a>(text: &'a str, start: &str, ends: &[char]) -> Vec<&'a str> {
    text.split(start)
        .skip(1)
        .filter_map(|rest| rest.split(ends).next())
        .collect()
}

/// Logs in with the keys of the page, as on a touch screen. Returns the header with the cookie, and
/// where the page leads.
pub(super) fn log_in(router: &Router, path: &str) -> (String, String) {
    let (status, printed) = router.command(&["login"]);
    assert_eq!(status, Some(0), "{printed}");
    let code = printed.lines().next().expect("a code").replace(' ', "+");
    let (_, head, _) = router.ask_with("POST", path, "", &format!("code={code}"));
    let cookie = between(&head, "set-cookie: ", &[';']).concat();
    (
        format!("Cookie: other=1; {cookie}\r\n"),
        between(&head, "location: ", &['\r']).concat(),
    )
}

/// The body that the button of a page sends.
pub(super) fn form(page: &str) -> String {
    format!(
        "form={}",
        between(page, "name=\"form\" value=\"", &['"']).concat()
    )
}

#[test]
fn only_a_browser_that_has_logged_in_starts_a_maintenance() {
    let mut router = Router::with_token("");
    let path = "/maintenance/odin/30?from=wall";
    let (status, head, _) = router.ask_with("GET", path, "", "");
    assert!(
        status == 303 && head.contains(&format!("location: /login{path}\r\n")),
        "{head}"
    );
    assert_eq!(router.ask("POST", "/login", "code=12345678").0, 403);
    for path in [
        "/v1/login",
        "/v1/maintenance?host=odin&time=1h",
        "/-/reload",
    ] {
        assert_eq!(router.ask("POST", path, "").0, 401, "{path}");
    }
    assert_eq!(router.ask_with("POST", "/-/reload", TOKEN, "").0, 200);

    let (cookie, next) = log_in(&router, &format!("/login{path}"));
    assert_eq!(next, path);
    router.end();
    router.start();
    let form = form(&router.ask_with("GET", path, &cookie, "").2);
    let form_as_cookie = format!("Cookie: gjallarhorn_login={}\r\n", &form[5..]);
    for (headers, body) in [("", form.as_str()), (&cookie, ""), (&form_as_cookie, &form)] {
        assert_eq!(
            router.ask_with("POST", path, headers, body).0,
            403,
            "{headers} {body}"
        );
    }
    assert!(
        !router
            .ask("GET", "/wall", "")
            .1
            .contains("No messages about odin")
    );
    assert_eq!(router.ask_with("POST", path, &cookie, &form).0, 303);
    assert!(
        router
            .ask("GET", "/wall", "")
            .1
            .contains("No messages about odin")
    );
    assert!(
        router
            .ask_with("GET", "/login//example.org", &cookie, "")
            .1
            .contains("location: /example.org\r\n")
    );
}

#[test]
fn without_a_token_only_commands_on_its_machine_change_the_router() {
    let mut router = Router::prepare(AT_ONCE);
    router.start();
    for path in [
        "/v1/login",
        "/v1/maintenance?host=odin&time=1h",
        "/-/reload",
    ] {
        assert_eq!(
            router
                .ask_with("POST", path, "X-Gjallarhorn-Local: 00\r\n", "")
                .0,
            401,
            "{path}"
        );
    }
    assert_eq!(
        router.ask("POST", "/v1/alertmanager", &webhook("Tank")).0,
        200
    );
    let (status, printed) = router.command(&["maintenance", "oddin", "2h"]);
    assert!(
        status == Some(0)
            && printed.starts_with("Warning: Nothing is known as oddin. Did you mean odin?\n"),
        "{printed}"
    );
}

#[test]
fn no_page_shows_a_signed_link_even_if_the_login_is_off() {
    let router = Router::with_token("external_url: http://pi.lan:19193\nlogin: false\n");
    assert_eq!(
        router
            .ask_with("POST", "/v1/alertmanager", TOKEN, &webhook("Tank"))
            .0,
        200
    );
    router.until("/preview", "I&#39;m on it");
    router.until("/v1/ledger", "attempt preview/1:");
    let group = between(&router.ask("GET", "/", "").1, "href=\"/alert/", &['"']).concat();
    let key =
        gjallarhorn_daemon::access::key::Key::read(&router.state()).expect("the key of links");
    let signed = format!("open/{group}/99999999999");
    let (alert, signed) = (
        format!("/alert/{group}"),
        format!("/act/{signed}/{}", key.sign(&signed)),
    );
    for path in [
        "/",
        "/wall",
        "/history",
        "/preview",
        "/maintenance",
        "/v1/ledger",
        &alert,
        &signed,
    ] {
        let (status, page) = router.ask("GET", path, "");
        // The ticket of a form is signed too, and is worth nothing without the right to open the
        // page.
        let page = page.replace(&format!("value=\"{}\"", &form(&page)[5..]), "");
        let longest = page
            .split(|letter: char| !letter.is_ascii_hexdigit())
            .map(str::len)
            .max();
        assert!(status == 200 && longest < Some(64), "{path}: {page}");
    }
    assert_eq!(router.ask("POST", "/-/reload", "").0, 200);
}

/// Follows all links, as a browser behind a proxy that passes on only the paths below `/alerts`.
#[test]
fn every_link_stays_below_the_path_of_a_proxy() {
    let router = Router::with_token("external_url: https://home.example.org/alerts/\n");
    let runbook = "\"runbook_url\": \"/runbooks/ZfsPoolDegraded\", \"summary\"";
    router.ask_with(
        "POST",
        "/alerts/v1/alertmanager",
        TOKEN,
        &webhook("Tank").replace("\"summary\"", runbook),
    );
    let (cookie, next) = log_in(&router, "/alerts/login/maintenance");
    assert_eq!(next, "/alerts/maintenance");
    for kept in ["/alerts", ""] {
        let (mut waiting, mut seen) = (
            vec!["/alerts".to_owned()],
            std::collections::BTreeSet::new(),
        );
        while let Some(link) = waiting.pop() {
            let rest = link.strip_prefix("/alerts").expect(&link);
            if link.contains("/images/") || !seen.insert(link.clone()) {
                continue;
            }
            let path = format!(
                "{kept}{}",
                if rest.is_empty() && kept.is_empty() {
                    "/"
                } else {
                    rest
                }
            );
            let (status, _, page) = router.ask_with("GET", &path, &cookie, "");
            assert!(
                status == 200 && !page.contains("fetch(\"/"),
                "{path}: {page}"
            );
            let links = ["href=\"", "action=\"", "url='", "url="]
                .map(|start| between(&page, start, &['"', '\'', '#']));
            waiting.extend(
                links
                    .concat()
                    .into_iter()
                    .filter(|link| link.starts_with('/'))
                    .map(str::to_owned),
            );
        }
        for end in [
            "/alerts/maintenance/odin/30?from=wall",
            "/alerts/runbooks/ZfsPoolDegraded",
            "/alerts/manual/docs/etcd.md",
            "/1?from=wall",
        ] {
            assert!(
                seen.iter().any(|link| link.ends_with(end)),
                "{end} in {seen:?}"
            );
        }
        let path = format!("{kept}/maintenance/odin/0?from=wall");
        let form = form(&router.ask_with("GET", &path, &cookie, "").2);
        assert!(
            router
                .ask_with("POST", &path, &cookie, &form)
                .1
                .contains("location: /alerts/wall\r\n")
        );
    }
}
