//! A store in an S3 bucket: on Amazon S3, MinIO, Garage, versitygw and other servers.
//!
//! Requests use path-style addresses (`https://HOST/BUCKET/KEY`), because many self-hosted servers
//! support no others.

use std::time::Duration;

use gjallarhorn_client::Response;
use gjallarhorn_service::address::{encoded, encoded_path};
use gjallarhorn_service::secret::Secret;
use gjallarhorn_service::text::span;
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use self::parse::Page;
use super::access::{Access, Credentials};
use super::address::S3Address;
use super::http::Http;
use super::{Entry, Store, range, ranged, within};
use crate::model::utc;

mod advice;
pub(crate) mod parse;
mod sign;

use advice::advice;
use sign::{GetRequest, Keys, sign};

/// The maximum number of pages of one list. Pages may be empty, so the number of objects alone is
/// no limit.
const MOST_PAGES: usize = 100;
/// The same for a list that is not kept in memory: a million objects, or packs of some 16 TB.
const MOST_PASSING_PAGES: usize = 1000;
/// Such a list ends before the deadline of a reading, after which a source counts as blocked.
const LIST_TIME: Duration = Duration::from_secs(240);

/// Which objects are listed, by their whole keys. Lists are sorted by key.
#[derive(Clone, Copy, Default)]
struct Selection<'a> {
    prefix: &'a str,
    delimiter: &'a str,
    start_after: &'a str,
    /// No page is read after the objects whose keys begin with this.
    last: &'a str,
}

/// A bucket, or the part of it below a prefix.
#[derive(Debug)]
pub(crate) struct S3 {
    address: S3Address,
    access: Access,
    http: Http,
    list_time: Duration,
}

impl S3 {
    /// A store at this address. No request is sent yet.
    #[must_use]
    pub(crate) fn new(address: S3Address, access: Access) -> S3 {
        let http = Http::new(access.ca_file.clone());
        S3 {
            address,
            access,
            http,
            list_time: LIST_TIME,
        }
    }

    /// Hands over the objects whose keys begin with `prefix`, below the prefix of the address. The
    /// names are whole keys.
    ///
    /// # Errors
    /// The list cannot be read, or is `oversized`.
    pub(crate) fn each_object(
        &mut self,
        prefix: &str,
        each: &mut dyn FnMut(Entry),
    ) -> Result<(), Failure> {
        let prefix = format!("{}{prefix}", self.address.prefix);
        let selection = Selection {
            prefix: &prefix,
            ..Selection::default()
        };
        let (began, mut next) = (Timestamp::now(), None);
        let mut why = format!("there are more than {MOST_PASSING_PAGES} pages");
        for _ in 0..MOST_PASSING_PAGES {
            let page = self.page(selection, next.as_deref())?;
            page.objects.into_iter().for_each(&mut *each);
            next = page.next;
            if next.is_none() {
                return Ok(());
            }
            if began.elapsed() >= self.list_time {
                why = format!("the list takes more than {}", span(self.list_time));
                break;
            }
        }
        let failure = Failure::new(FailureKind::Oversized, "list", self.location(&prefix));
        Err(failure.because(why))
    }

    fn select(&mut self, selection: Selection, limit: usize) -> Result<Vec<Entry>, Failure> {
        let is_beyond = |object: &Entry| {
            *object.name > *selection.last && !object.name.starts_with(selection.last)
        };
        let mut objects = Vec::new();
        let mut next = None;
        for _ in 0..MOST_PAGES {
            let page = self.page(selection, next.as_deref())?;
            next = page
                .next
                .filter(|_| !page.objects.last().is_some_and(is_beyond));
            objects.extend(page.objects);
            if objects.len() > limit || next.is_none() {
                break;
            }
        }
        if objects.len() > limit || next.is_some() {
            let failure = Failure::new(
                FailureKind::Oversized,
                "list",
                self.location(selection.prefix),
            );
            return Err(failure.because(format!(
                "there are more than {limit} objects, or {MOST_PAGES} pages"
            )));
        }
        Ok(objects)
    }

    fn page(&mut self, selection: Selection, next: Option<&str>) -> Result<Page, Failure> {
        let parameters = [
            ("continuation-token", next.unwrap_or("")),
            ("delimiter", selection.delimiter),
            ("list-type", "2"),
            ("prefix", selection.prefix),
            ("start-after", selection.start_after),
        ];
        let given = parameters.iter().filter(|(_, value)| !value.is_empty());
        let query: Vec<String> = given
            .map(|(name, value)| format!("{name}={}", encoded(value)))
            .collect();
        let what = self.location(selection.prefix);
        let response = self.request("list", &what, "", &query.join("&"), None)?;
        let page = parse::page(std::str::from_utf8(&response.body).unwrap_or_default());
        page.map_err(|error| Failure::new(FailureKind::Malformed, "list", what).because(error))
    }

    /// Sends a GET request for an object, or for the bucket if `key` is empty. `query` must be
    /// sorted by name.
    fn request(
        &mut self,
        doing: &'static str,
        what: &str,
        key: &str,
        query: &str,
        range: Option<&str>,
    ) -> Result<Response, Failure> {
        let credentials = self.access.credentials()?;
        let default = credentials
            .as_ref()
            .and_then(|credentials| credentials.find("AWS_DEFAULT_REGION"));
        let default = default
            .as_ref()
            .map(Secret::reveal)
            .filter(|region| parse::is_identifier(region));
        let (server, region) = self
            .address
            .endpoint(self.access.region.as_deref(), default);
        let path = format!("/{}/{}", encoded(&self.address.bucket), encoded_path(key));
        let host = server.split_once("://").map_or("", |(_, host)| host);
        let now = utc(Timestamp::now());
        let get = GetRequest {
            host,
            path: &path,
            query,
            region: &region,
        };
        let headers = credentials
            .as_ref()
            .map(keys)
            .transpose()?
            .map(|keys| sign(get, &keys, now))
            .unwrap_or_default();
        let mut headers: Vec<(&str, &str)> = headers
            .iter()
            .map(|(name, value)| (*name, value.as_str()))
            .collect();
        headers.extend(range.map(|range| ("range", range)));
        let failed = |kind| Failure::new(kind, doing, what);
        let response = self
            .http
            .get(&format!("{server}{path}?{query}"), &headers, failed)?;
        if response.status == 200 || (range.is_some() && [206, 416].contains(&response.status)) {
            return Ok(response);
        }
        let (kind, advice) = advice(&response, &self.address, credentials.as_ref());
        // Only an object can be absent.
        let kind = match kind {
            FailureKind::Absent if key.is_empty() => FailureKind::Refused,
            kind => kind,
        };
        Err(failed(kind).because(advice))
    }

    /// The address of an object or a prefix, for error messages.
    fn location(&self, key: &str) -> String {
        format!("s3:{}/{}/{key}", self.address.server, self.address.bucket)
    }
}

impl Store for S3 {
    fn list(&mut self, folder: &str, limit: usize) -> Result<Vec<Entry>, Failure> {
        let prefix = format!("{}{folder}/", self.address.prefix);
        let selection = Selection {
            prefix: &prefix,
            delimiter: "/",
            ..Selection::default()
        };
        Ok(inside(&prefix, self.select(selection, limit)?))
    }

    /// Both folders are in one list, as they are the last ones of a repository.
    fn snapshots_and_locks(
        &mut self,
        limit: usize,
    ) -> Result<(Vec<Entry>, Option<Vec<Entry>>), Failure> {
        let prefix = self.address.prefix.clone();
        let [locks, snapshots] = ["locks", "snapshots"].map(|folder| format!("{prefix}{folder}/"));
        let selection = Selection {
            prefix: &prefix,
            delimiter: "",
            start_after: &locks,
            last: &snapshots,
        };
        let objects = self.select(selection, limit)?.into_iter();
        let (in_snapshots, others) =
            objects.partition(|object| object.name.starts_with(&snapshots));
        Ok((
            inside(&snapshots, in_snapshots),
            Some(inside(&locks, others)),
        ))
    }

    fn get(&mut self, name: &str, limit: usize) -> Result<Vec<u8>, Failure> {
        let key = format!("{}{name}", self.address.prefix);
        let what = self.location(&key);
        let response = self.request("read", &what, &key, "", None)?;
        within(response, limit, &what)
    }

    fn get_range(&mut self, name: &str, offset: u64, length: usize) -> Result<Vec<u8>, Failure> {
        let key = format!("{}{name}", self.address.prefix);
        let what = self.location(&key);
        let response = self.request("read", &what, &key, "", Some(&range(offset, length)))?;
        ranged(response, offset, length, &what)
    }

    /// One list for all folders takes fewer requests.
    fn each_pack(&mut self, each: &mut dyn FnMut(Entry)) -> Result<(), Failure> {
        self.each_object("data/", &mut |mut pack| {
            pack.name
                .drain(..pack.name.rfind('/').map_or(0, |slash| slash + 1));
            each(pack);
        })
    }
}

fn keys(credentials: &Credentials) -> Result<Keys, Failure> {
    Ok(Keys {
        id: credentials.get("AWS_ACCESS_KEY_ID")?,
        secret: credentials.get("AWS_SECRET_ACCESS_KEY")?,
        token: credentials.find("AWS_SESSION_TOKEN"),
    })
}

/// The objects in a folder, with their names there.
fn inside(folder: &str, objects: Vec<Entry>) -> Vec<Entry> {
    // Some tools make an object for the folder itself.
    let name = |object: &Entry| {
        object
            .name
            .strip_prefix(folder)
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
    };
    objects
        .into_iter()
        .filter_map(|object| {
            Some(Entry {
                name: name(&object)?,
                ..object
            })
        })
        .collect()
}

#[cfg(test)]
mod tests;
