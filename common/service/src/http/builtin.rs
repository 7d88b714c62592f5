//! The paths that every program serves: the page at `/`, `/metrics` with the scrape timeout,
//! health, readiness and reload.

use std::fmt::Write as _;
use std::time::Duration;

use super::gzip;
use super::request::{Answer, Head};
use super::site::{Readiness, Reload, Route, Scrape, Site};

/// Prometheus sends its scrape timeout in this header.
const SCRAPE_HEADER: &str = "x-prometheus-scrape-timeout-seconds";
/// The part of the scrape timeout that is left for sending the page.
const SCRAPE_MARGIN: Duration = Duration::from_millis(500);

/// The site's own routes first, so that a program can replace a page, then those that every program
/// has.
pub(super) fn routes(site: Site, scrape_budget: Duration) -> Vec<Route> {
    let page = landing_page(&site);
    let mut routes = site.routes;
    routes.push(Route::get("/", move |_| {
        ready(Answer::html(200, page.clone()))
    }));
    routes.push(for_probes(Route::get("/-/healthy", |_| {
        ready(Answer::text(200, "healthy\n"))
    })));
    routes.push(readiness(site.readiness));
    routes.extend(site.scrape.map(|scrape| metrics(scrape, scrape_budget)));
    routes.extend(site.reload.map(|work| Route {
        guard: site.reload_guard,
        ..reload(work)
    }));
    routes
}

fn ready(answer: Answer) -> std::future::Ready<Answer> {
    std::future::ready(answer)
}

fn readiness(readiness: Option<Readiness>) -> Route {
    for_probes(Route::get("/-/ready", move |_| {
        let outcome = readiness.as_ref().map_or(Ok(()), |readiness| readiness());
        ready(match outcome {
            Ok(()) => Answer::text(200, "ready\n"),
            Err(why) => Answer::text(503, format!("not ready: {why}\n")),
        })
    }))
}

/// Needs no user, because the probes of Kubernetes cannot read a password from a Secret.
fn for_probes(route: Route) -> Route {
    route.guard(|_| Ok(()))
}

fn reload(reload: Reload) -> Route {
    Route::post("/-/reload", move |_| {
        let outcome = reload();
        async move {
            match outcome.await {
                Ok(line) => Answer::text(200, format!("{line}\n")),
                Err(why) => Answer::text(500, format!("not reloaded: {why}\n")),
            }
        }
    })
}

fn metrics(scrape: Scrape, most: Duration) -> Route {
    Route::get("/metrics", move |request| {
        let page = scrape(budget(&request.head, most));
        async move {
            gzip::answer(
                gjallarhorn_metrics::encode::CONTENT_TYPE,
                page.await,
                &request.head,
            )
        }
    })
}

/// How long the page may wait for its sources: the scrape timeout of the client minus the margin,
/// and at most `most`.
fn budget(head: &Head, most: Duration) -> Duration {
    let timeout = head
        .header(SCRAPE_HEADER)
        .and_then(|text| text.parse::<f64>().ok());
    let timeout = timeout.and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
    timeout.map_or(most, |timeout| {
        timeout
            .saturating_sub(SCRAPE_MARGIN)
            .max(SCRAPE_MARGIN)
            .min(most)
    })
}

const STYLE: &str = ":root{color-scheme:light dark}\
body{font:1.05rem/1.5 system-ui,sans-serif;max-width:40rem;margin:0 auto;padding:1.5rem 1rem}\
h1{font-size:1.4rem;margin:0}small{opacity:.7}ul{list-style:none;padding:0;margin:1.5rem 0}\
li{border-top:1px solid #8884}a{display:block;padding:.8rem 0;color:inherit;text-decoration:none}\
a b{display:block;color:light-dark(#0645ad,#8ab4f8);overflow-wrap:anywhere}";

/// The finished page.
fn landing_page(site: &Site) -> String {
    let about = site.about;
    let mut page = format!(
        "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\
         <title>{name}</title><style>{STYLE}</style></head>\n<body><h1>{name}</h1>\n\
         <small>{version}</small><p>{about}</p>\n<ul>\n",
        name = escape(about.name),
        version = escape(about.version),
        about = escape(about.about),
    );
    for (path, what) in links(site) {
        let (path, what) = (escape(&path), escape(&what));
        let _ = writeln!(page, "<li><a href=\"{path}\"><b>{path}</b>{what}</a></li>");
    }
    page.push_str("</ul></body></html>\n");
    page
}

fn links(site: &Site) -> Vec<(String, String)> {
    let mut links = site.links.clone();
    if site.scrape.is_some() {
        links.push(("/metrics".into(), "Metrics for Prometheus".into()));
    }
    links.push(("/-/healthy".into(), "Whether the program runs".into()));
    links.push(("/-/ready".into(), "Whether it is ready to serve".into()));
    links
}

/// Escapes text for HTML, for element content and for quoted attributes.
#[must_use]
pub(crate) fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            other => out.push(other),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn special_characters_are_escaped() {
        assert_eq!(escape("<b a='\"'>&"), "&lt;b a=&#39;&quot;&#39;&gt;&amp;");
    }
}
