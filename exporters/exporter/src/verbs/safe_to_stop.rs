//! `safe-to-stop NODE`: prints one sentence, and returns an exit code for scripts.
//!
//! The running service is asked first, because it has been observing the cluster for longer.
//! Without one, the members are checked once.

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context as _;
use gjallarhorn_service::address::encoded;
use gjallarhorn_service::http::{Bytes, Head, HeaderMap, Method, Request};
use gjallarhorn_service::roles::Roles;
use gjallarhorn_service::text::span;
use gjallarhorn_service::{Failure, Timestamp, runtime};
use serde::Deserialize;

use super::{print, running};
use crate::assembly::{self, Assembly};
use crate::cli::Options;
use crate::paths::Paths;
use crate::registry;

/// The exit code if the node may be stopped.
const YES: u8 = 0;
/// The exit code if that is unknown.
const CANNOT_TELL: u8 = 3;
/// The role that answers the request.
const ROLE: &str = "quorum";

/// The JSON answer of the role.
#[derive(Debug, Deserialize)]
struct Reply {
    exit_code: u8,
    sentence: String,
}

/// The time between two requests with `--wait`.
const WAIT_INTERVAL: Duration = Duration::from_secs(5);

/// `wait` is the longest time to wait for a yes.
pub(super) fn run(
    options: &Options,
    paths: &Paths,
    node: &str,
    wait: Option<Duration>,
) -> anyhow::Result<ExitCode> {
    let path = format!("/v1/safe-to-stop?node={}", encoded(node));
    let began = Timestamp::now();
    let mut logged = false;
    let reply = until_yes(
        || ask(options, paths, &path),
        |reply| {
            let Some(timeout) = wait.filter(|timeout| began.elapsed() < *timeout) else {
                return Ok(false);
            };
            if !std::mem::replace(&mut logged, true) {
                tracing::warn!(
                    answer = reply.sentence,
                    timeout = span(timeout),
                    "waiting until the node can be stopped"
                );
            }
            pause()
        },
    )?;
    print(&format!("{}\n", reply.sentence))?;
    Ok(ExitCode::from(reply.exit_code))
}

/// Asks until the answer is yes. Before each further request it calls `pause`, which returns false
/// to give up.
fn until_yes(
    mut ask: impl FnMut() -> anyhow::Result<Reply>,
    mut pause: impl FnMut(&Reply) -> anyhow::Result<bool>,
) -> anyhow::Result<Reply> {
    loop {
        let reply = ask()?;
        if reply.exit_code == YES || !pause(&reply)? {
            return Ok(reply);
        }
    }
}

fn pause() -> anyhow::Result<bool> {
    runtime::block_on(async {
        tokio::time::sleep(WAIT_INTERVAL).await;
        Ok(true)
    })
}

fn ask(options: &Options, paths: &Paths, path: &str) -> anyhow::Result<Reply> {
    let mut refusal = None;
    let running = if paths.root == std::path::Path::new("/") {
        ask_running(options, path, &mut refusal)
    } else {
        None
    };
    if let Some(reply) = running.or_else(|| ask_as_member(options, paths, path)) {
        return Ok(reply);
    }
    refusal.iter().for_each(running::tell);
    check_once(options, paths, path)
}

fn ask_running(
    options: &Options,
    path: &str,
    refusal: &mut Option<anyhow::Error>,
) -> Option<Reply> {
    let answers = running::addresses(options)
        .into_iter()
        .filter_map(|address| running::try_ask(options, &address, path));
    let answers = answers.filter_map(|answer| answer.map_err(|error| *refusal = Some(error)).ok());
    answers
        .filter(|reply| reply.status != 404)
        .find_map(|reply| serde_json::from_str(&reply.body).ok())
}

/// Asks a service that has TLS or users. It must be asked, or the other nodes would not learn of a
/// yes.
fn ask_as_member(options: &Options, paths: &Paths, path: &str) -> Option<Reply> {
    let is_this_machine = paths.root == std::path::Path::new("/") || !options.listen.is_empty();
    // The service of this machine says nothing about the files below another root.
    if !is_this_machine {
        return None;
    }
    let (_, query) = path.split_once('?')?;
    let config = assembly::settings(options).ok()?.quorum;
    let mut addresses = running::addresses(options)
        .into_iter()
        .filter_map(|one| running::with_host(&one).to_socket_addrs().ok()?.next());
    addresses.find_map(|address| {
        let body = gjallarhorn_role_quorum::ask_as_member(&config, &paths.root, address, query)?;
        serde_json::from_slice(&body).ok()
    })
}

/// Checks the members of the cluster once.
fn check_once(options: &Options, paths: &Paths, path: &str) -> anyhow::Result<Reply> {
    let Some(kind) = registry::by_name(ROLE) else {
        return Ok(cannot("this program was built without the role quorum"));
    };
    if (kind.look)(&assembly::settings(options)?, &paths.root)
        .is_err_and(|failure| failure.is_absent())
    {
        return Ok(cannot(
            "this machine has no MicroK8s and no etcd that this user may read, run this on a node of the cluster",
        ));
    }
    let options = Options {
        roles: vec![ROLE.to_owned()],
        ..options.clone()
    };
    let Assembly { health, roles, .. } = assembly::assemble(&options, paths)?;
    let asked = Request {
        head: head(path)?,
        body: Bytes::new(),
    };
    let answer = runtime::block_on(async move {
        let running = Roles::start(roles.clone(), &health)?;
        running.settled().await;
        let reply = roles
            .iter()
            .find_map(|role| role.answer(&asked, Timestamp::now()));
        Ok::<_, Failure>(match reply {
            Some(reply) => Some(reply.await),
            None => None,
        })
    })?;
    match answer {
        Some(answer) => serde_json::from_slice(&answer.body).context("read the role's answer"),
        None => Ok(cannot("the role quorum did not answer")),
    }
}

fn cannot(why: &str) -> Reply {
    Reply {
        exit_code: CANNOT_TELL,
        sentence: format!("Cannot tell: {why}."),
    }
}

/// The request that a client of the service would send.
fn head(path: &str) -> anyhow::Result<Head> {
    let uri = path.parse().context("ask about such a name")?;
    Ok(Head {
        method: Method::GET,
        uri,
        headers: HeaderMap::new(),
        peer: SocketAddr::from(([127, 0, 0, 1], 0)),
        port: 0,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The answer becomes yes when the node that was stopped before is back.
    #[test]
    fn with_wait_it_asks_until_the_answer_is_yes() {
        let answers = |max_pauses: usize| {
            let (mut codes, mut pauses) = ([3, 1, 0, 3].into_iter(), 0);
            let ask = || {
                Ok(Reply {
                    exit_code: codes.next().unwrap(),
                    sentence: String::new(),
                })
            };
            let pause = |_: &Reply| {
                pauses += 1;
                Ok(pauses <= max_pauses)
            };
            until_yes(ask, pause).unwrap().exit_code
        };
        assert_eq!([0, 1, 9].map(answers), [3, 1, 0]);
    }

    #[test]
    fn any_node_name_can_be_sent() {
        for name in ["pi-2", "10.0.0.2:19001", "a b&c=%", "[fe80::1]:1", "ä"] {
            let asked = head(&format!("/v1/safe-to-stop?node={}", encoded(name))).unwrap();
            assert_eq!(asked.query_decoded("node").as_deref(), Some(name));
        }
    }
}
