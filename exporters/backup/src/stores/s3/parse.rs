//! Responses of an S3 server: a page of `ListObjectsV2`, or an error.
//!
//! The form is that of the Amazon S3 API Reference (`API_ListObjectsV2`, `ErrorResponses`). Servers
//! differ in the order of the elements, in white space between them and in what they leave out.

use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};

use crate::stores::entry::Entry;

/// The maximum length of an error code or a region. Longer ones are not shown.
const IDENTIFIER_LENGTH: usize = 64;

/// One page of a list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// The objects, with their whole keys as names.
    pub objects: Vec<Entry>,
    /// The continuation token of the next page; `None` on the last one.
    pub next: Option<String>,
}

/// The body of an error response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ErrorResponse {
    /// The code, such as `AccessDenied`; empty if there is none.
    pub code: String,
    /// What the server says to people; empty if there is nothing.
    pub(crate) message: String,
    /// The region that the server expects in signatures.
    pub(crate) region: Option<String>,
}

/// A response that is not a page of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Malformed {
    /// Not well-formed, or truncated.
    #[error("the response is truncated or not XML; is this the address of an S3 server?")]
    Xml,
    /// The root element has another name.
    #[error("the response is not a list of objects; is this the address of an S3 server?")]
    Root,
    /// An element is missing, or its value has another form.
    #[error("an object in the list has no valid `{0}`")]
    Object(&'static str),
    /// There is a next page, but no continuation token.
    #[error("the list is truncated, and the response has no continuation token")]
    Token,
}

/// Parses one page of a list.
///
/// # Errors
/// [`Malformed`]. One malformed object is enough, because it may be the newest backup.
pub fn page(xml: &str) -> Result<Page, Malformed> {
    let mut reader = open(xml, "ListBucketResult").ok_or(Malformed::Root)?;
    let mut page = Page::default();
    let (mut key, mut size, mut modified, mut is_truncated) = (None, None, None, false);
    loop {
        match reader.read_event().map_err(|_| Malformed::Xml)? {
            Event::Start(tag) => match tag.local_name().into_inner() {
                "Key" => key = Some(text(&mut reader, &tag)?),
                "Size" => size = text(&mut reader, &tag)?.parse().ok(),
                "LastModified" => modified = text(&mut reader, &tag)?.parse().ok(),
                "IsTruncated" => is_truncated = text(&mut reader, &tag)? == "true",
                "NextContinuationToken" => page.next = Some(text(&mut reader, &tag)?),
                _ => {}
            },
            Event::End(tag) => match tag.local_name().into_inner() {
                "Contents" => page.objects.push(Entry {
                    name: key.take().ok_or(Malformed::Object("Key"))?,
                    size: size.take().ok_or(Malformed::Object("Size"))?,
                    modified: Some(modified.take().ok_or(Malformed::Object("LastModified"))?),
                }),
                "ListBucketResult" => break,
                _ => {}
            },
            Event::Eof => return Err(Malformed::Xml),
            _ => {}
        }
    }
    // Some servers send a token with the last page too.
    page.next = page.next.filter(|token| is_truncated && !token.is_empty());
    if is_truncated && page.next.is_none() {
        Err(Malformed::Token)
    } else {
        Ok(page)
    }
}

/// Parses an error response. What cannot be parsed stays empty: proxies send error pages of their
/// own.
#[must_use]
pub fn error_response(xml: &str) -> ErrorResponse {
    let mut error = ErrorResponse::default();
    let Some(mut reader) = open(xml, "Error") else {
        return error;
    };
    while let Ok(event) = reader.read_event() {
        match event {
            Event::Start(tag) => match tag.local_name().into_inner() {
                "Code" => error.code = identifier(&mut reader, &tag).unwrap_or_default(),
                "Message" => error.message = text(&mut reader, &tag).unwrap_or_default(),
                "Region" => error.region = identifier(&mut reader, &tag),
                _ => {}
            },
            Event::Eof => break,
            _ => {}
        }
    }
    error
}

/// A reader that has read the start tag of the root element, if the element has the name `root`.
fn open<'a>(xml: &'a str, root: &str) -> Option<Reader<&'a [u8]>> {
    let mut reader = Reader::from_str(xml);
    loop {
        match reader.read_event().ok()? {
            Event::Start(tag) => return (tag.local_name().into_inner() == root).then_some(reader),
            Event::Eof | Event::Empty(_) => return None,
            _ => {}
        }
    }
}

/// The text of the element whose start tag was just read.
fn text(reader: &mut Reader<&[u8]>, tag: &BytesStart<'_>) -> Result<String, Malformed> {
    let text = reader
        .read_text(tag.name())
        .map_err(|_| Malformed::Xml)?
        .into_inner();
    match unescape(&text) {
        Ok(plain) if !text.contains('<') => Ok(plain.into_owned()),
        _ => Err(Malformed::Xml),
    }
}

/// The same for text that is shown in an error message.
fn identifier(reader: &mut Reader<&[u8]>, tag: &BytesStart<'_>) -> Option<String> {
    text(reader, tag).ok().filter(|text| is_identifier(text))
}

/// Whether a text can be an error code or a region: letters, digits and hyphens.
#[must_use]
pub(crate) fn is_identifier(text: &str) -> bool {
    let is_known = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (1..=IDENTIFIER_LENGTH).contains(&text.len()) && text.bytes().all(is_known)
}

#[cfg(test)]
mod tests {
    use super::*;

    const VERSITYGW: &str = include_str!("../../../fixtures/s3/versitygw-page.xml");
    const MINIO: &str = include_str!("../../../fixtures/s3/minio-last-page.xml");

    fn names(page: &Page) -> Vec<(&str, u64, String)> {
        let objects = page.objects.iter();
        objects
            .map(|object| {
                (
                    object.name.as_str(),
                    object.size,
                    object.modified.unwrap().to_string(),
                )
            })
            .collect()
    }

    fn list(inside: &str) -> Result<Page, Malformed> {
        page(&format!(
            "<?xml version=\"1.0\"?><ListBucketResult>{inside}</ListBucketResult>"
        ))
    }

    fn object(key: &str, size: &str, modified: &str) -> String {
        format!(
            "<Contents><Key>{key}</Key><Size>{size}</Size><LastModified>{modified}</LastModified></Contents>"
        )
    }

    #[test]
    fn pages_of_real_servers_are_read() {
        let page = super::page(VERSITYGW).unwrap();
        let time = "2026-11-24T06:11:25Z".to_owned();
        assert_eq!(
            names(&page),
            [("daily/f1.txt", 6, time.clone()), ("daily/f2.txt", 6, time)]
        );
        assert_eq!(page.next.as_deref(), Some("daily/f2.txt"));

        let page = super::page(MINIO).unwrap();
        assert_eq!(
            names(&page),
            [("daily/f1.txt", 6, "2026-11-24T07:05:56.45Z".to_owned())]
        );
        assert_eq!(page.next, None);
    }

    #[test]
    fn a_key_may_hold_any_character() {
        let page = list(&object(
            "a &amp; b/&#x1;&#34;ü&lt;",
            "1",
            "2026-11-24T06:11:25Z",
        ))
        .unwrap();
        assert_eq!(page.objects[0].name, "a & b/\u{1}\"ü<");
    }

    #[test]
    fn a_malformed_list_is_an_error() {
        let time = "2026-11-24T06:11:25Z";
        for (parsed, expected) in [
            (page(""), Malformed::Root),
            (page("<html><body>Log in</body></html>"), Malformed::Root),
            (page("<ListBucketResult/>"), Malformed::Root),
            (page(&VERSITYGW[..VERSITYGW.len() - 30]), Malformed::Xml),
            (list("<Contents></Key>"), Malformed::Xml),
            (list(&object("<Key>a</Key>", "1", time)), Malformed::Xml),
            (list(&object("&secret;", "1", time)), Malformed::Xml),
            (list(&object("a", "-1", time)), Malformed::Object("Size")),
            (
                list(&object("a", "1", "yesterday")),
                Malformed::Object("LastModified"),
            ),
            (
                list("<Contents><Size>1</Size></Contents>"),
                Malformed::Object("Key"),
            ),
            (list("<IsTruncated>true</IsTruncated>"), Malformed::Token),
        ] {
            assert_eq!(parsed.unwrap_err(), expected);
        }
        // Entities that the document defines are not expanded.
        let bomb = "<!DOCTYPE x [<!ENTITY a \"aaaaaaaa\">]><ListBucketResult><Contents><Key>&a;</Key></Contents>";
        assert_eq!(page(bomb).unwrap_err(), Malformed::Xml);
    }

    #[test]
    fn an_error_response_has_a_code_and_perhaps_a_region() {
        let xml = "<Error><Code>AuthorizationHeaderMalformed</Code><Message>x</Message><Region>eu-1</Region></Error>";
        assert_eq!(
            error_response(xml),
            ErrorResponse {
                code: "AuthorizationHeaderMalformed".into(),
                message: "x".into(),
                region: Some("eu-1".into())
            }
        );
        for nothing in [
            "",
            "Bad gateway",
            "<Error><Code>two words\n</Code></Error>",
            "<Error><Code>cut",
        ] {
            assert_eq!(
                error_response(nothing),
                ErrorResponse::default(),
                "{nothing}"
            );
        }
    }
}
