//! A site below a path of a reverse proxy, such as `/alerts`. It works whether the proxy removes
//! that path or not, and without the proxy.

use hyper::Uri;
use hyper::header::{self, HeaderValue};

use super::builtin::escape;
use super::request::Answer;

/// How a page begins a link to a path of its own site. The last is for a refresh:
/// `content="300;url='/wall'"`. Escaped text has no quotes, so it contains none of them.
const LINKS: [&str; 3] = [" href=\"", " action=\"", ";url='"];

/// The URI without the prefix; `None` if it is not below it.
pub(super) fn strip(prefix: &str, uri: &Uri) -> Option<Uri> {
    let rest = uri
        .path()
        .strip_prefix(prefix)
        .filter(|rest| rest.is_empty() || rest.starts_with('/'))?;
    let query = uri
        .query()
        .map(|query| format!("?{query}"))
        .unwrap_or_default();
    format!("{}{query}", if rest.is_empty() { "/" } else { rest })
        .parse()
        .ok()
}

/// Puts the prefix before the paths in a redirect, and in the links, forms and refreshes of a page.
pub(super) fn add(prefix: &str, mut answer: Answer) -> Answer {
    if prefix.is_empty() {
        return answer;
    }
    for (_, value) in answer
        .headers
        .iter_mut()
        .filter(|(name, _)| name == header::LOCATION)
    {
        let path = value
            .to_str()
            .ok()
            .filter(|location| location.starts_with('/'));
        if let Some(moved) =
            path.and_then(|path| HeaderValue::try_from(format!("{prefix}{path}")).ok())
        {
            *value = moved;
        }
    }
    if answer.content_type.starts_with("text/html") {
        let (page, prefix) = (
            String::from_utf8_lossy(&answer.body).into_owned(),
            escape(prefix),
        );
        let moved = |page: String, link: &&str| {
            page.replace(&format!("{link}/"), &format!("{link}{prefix}/"))
        };
        answer.body = LINKS.iter().fold(page, moved).into();
    }
    answer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_part_of_a_path_is_the_prefix() {
        let strip =
            |uri: &'static str| strip("/alerts", &Uri::from_static(uri)).map(|uri| uri.to_string());
        assert_eq!(strip("/alerts").as_deref(), Some("/"));
        assert_eq!(
            strip("/alerts/wall?part=1").as_deref(),
            Some("/wall?part=1")
        );
        assert_eq!((strip("/alertsx"), strip("/wall")), (None, None));
    }

    #[test]
    fn links_move_and_text_stays() {
        let text = escape("<a href=\"/x\">");
        let page = format!(
            "<a href=\"/\"><a href=\"https://a/\"><use href=\"#ok\"/><form action=\"/b\">{text}"
        );
        assert_eq!(
            add("/p", Answer::html(200, page)).body,
            format!(
                "<a href=\"/p/\"><a href=\"https://a/\"><use href=\"#ok\"/><form action=\"/p/b\">{text}"
            )
        );
    }
}
