//! A repository on a restic REST server (restic's `doc/REST_backend.rst`): rest-server, or
//! `rclone serve restic`.

use std::borrow::Cow;

use gjallarhorn_client::Response;
use gjallarhorn_service::address::encoded_path;
use gjallarhorn_service::{Failure, FailureKind};
use serde::Deserialize;

use super::access::{Access, basic};
use super::address::RestAddress;
use super::http::{Http, REDIRECT};
use super::{Entry, Store, range, ranged, within, words};

/// Version 2 of the list format has names and sizes. There is no format with times.
const LIST: &str = "application/vnd.x.restic.rest.v2";

/// The server lists all packs in one response. So many bytes hold 250,000 of them.
const BODY_LIMIT: usize = 24 << 20;

/// A repository on a REST server.
#[derive(Debug)]
pub(crate) struct Rest {
    address: RestAddress,
    access: Access,
    http: Http,
}

#[derive(Deserialize)]
struct Listed<'a> {
    #[serde(borrow)]
    name: Cow<'a, str>,
    size: u64,
}

impl Rest {
    /// A store at this address. No request is sent yet.
    #[must_use]
    pub(crate) fn new(address: RestAddress, access: Access) -> Rest {
        let mut http = Http::new(access.ca_file.clone());
        http.body_limit = BODY_LIMIT;
        Rest {
            address,
            access,
            http,
        }
    }

    fn request(
        &mut self,
        doing: &'static str,
        path: &str,
        range: Option<&str>,
    ) -> Result<Response, Failure> {
        let url = format!("{}{}", self.address.url, encoded_path(path));
        let failed = |kind| Failure::new(kind, doing, format!("rest:{url}"));
        let mut headers = vec![("accept", LIST)];
        let authorization = self.authorization()?;
        headers.extend(
            authorization
                .as_deref()
                .map(|value| ("authorization", value)),
        );
        headers.extend(range.map(|range| ("range", range)));
        let response = self.http.get(&url, &headers, failed)?;
        let (kind, advice) = match response.status {
            200 => return Ok(response),
            206 | 416 if range.is_some() => return Ok(response),
            // rclone 1.60 says the same if the cloud behind it fails.
            404 if path.ends_with('/') => (
                FailureKind::Refused,
                "; there is no repository at this address, or the server cannot reach its storage",
            ),
            404 => (FailureKind::Absent, ""),
            401 | 403 => (
                FailureKind::Denied,
                "; the user or the password is wrong. They are the lines `RESTIC_REST_USERNAME=…` and \
                 `RESTIC_REST_PASSWORD=…` in the file that `credentials-file` names",
            ),
            300..=399 => return Err(failed(FailureKind::Refused).because(REDIRECT)),
            _ => (FailureKind::Refused, ""),
        };
        let words = words::of_response(&response, self.access.credentials()?.as_ref());
        Err(failed(kind).because(words + advice))
    }

    /// Basic authentication, if there is a password.
    fn authorization(&self) -> Result<Option<String>, Failure> {
        let Some(credentials) = self.access.credentials()? else {
            return Ok(None);
        };
        let password = credentials.get("RESTIC_REST_PASSWORD")?;
        let user = match &self.address.user {
            Some(user) => user.clone(),
            None => credentials.get("RESTIC_REST_USERNAME")?.reveal().to_owned(),
        };
        Ok(Some(basic(&user, &password)))
    }

    /// A file is `absent` only if its folder does not list it any more.
    fn unless_listed(&mut self, name: &str, failure: Failure) -> Failure {
        let Some((folder, file)) = name.split_once('/').filter(|_| failure.is_absent()) else {
            return failure;
        };
        let mut is_listed = false;
        match self.each(folder, usize::MAX, &mut |one| is_listed |= one.name == file) {
            Ok(()) if is_listed => Failure {
                kind: FailureKind::Refused,
                ..failure
            },
            Ok(()) => failure,
            Err(failure) => failure,
        }
    }

    fn each(
        &mut self,
        folder: &str,
        limit: usize,
        each: &mut dyn FnMut(Entry),
    ) -> Result<(), Failure> {
        let response = self.request("list", &format!("{folder}/"), None)?;
        let failed =
            |kind| Failure::new(kind, "list", format!("rest:{}{folder}/", self.address.url));
        let listed: Vec<Listed<'_>> = serde_json::from_slice(&response.body).map_err(|_| {
            failed(FailureKind::Malformed)
                .because("the response is not a list; is this the address of a restic REST server?")
        })?;
        if listed.len() > limit {
            return Err(failed(FailureKind::Oversized).because(format!("more than {limit} files")));
        }
        for Listed { name, size } in listed {
            each(Entry {
                name: name.into_owned(),
                size,
                modified: None,
            });
        }
        Ok(())
    }
}

impl Store for Rest {
    fn list(&mut self, folder: &str, limit: usize) -> Result<Vec<Entry>, Failure> {
        let mut files = Vec::new();
        self.each(folder, limit, &mut |file| files.push(file))?;
        Ok(files)
    }

    fn get(&mut self, name: &str, limit: usize) -> Result<Vec<u8>, Failure> {
        let response = self
            .request("read", name, None)
            .map_err(|failure| self.unless_listed(name, failure))?;
        within(response, limit, &format!("rest:{}{name}", self.address.url))
    }

    /// The server hides the folders below `data`.
    fn get_range(&mut self, name: &str, offset: u64, length: usize) -> Result<Vec<u8>, Failure> {
        let pack = name
            .strip_prefix("data/")
            .and_then(|rest| rest.split_once('/'));
        let name = pack.map_or_else(|| name.to_owned(), |(_, pack)| format!("data/{pack}"));
        let response = self.request("read", &name, Some(&range(offset, length)))?;
        ranged(
            response,
            offset,
            length,
            &format!("rest:{}{name}", self.address.url),
        )
    }

    fn each_pack(&mut self, each: &mut dyn FnMut(Entry)) -> Result<(), Failure> {
        self.each("data", usize::MAX, each)
    }
}

#[cfg(test)]
mod tests;
