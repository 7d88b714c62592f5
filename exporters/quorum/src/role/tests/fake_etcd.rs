//! Fake members of etcd on this machine, without TLS.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use gjallarhorn_client::{Bytes, HeaderMap, HeaderValue};
use gjallarhorn_service::lock;
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Builder;
use tokio::sync::oneshot;

use crate::config::{Config, Etcd, Exporters};
use crate::parse::etcd::tests::{encode_members, encode_status};
use crate::parse::etcd::{Endpoint, ListedMember, Request, Status};

/// What the members answer.
#[derive(Default)]
pub(super) struct State {
    pub(super) members: Vec<ListedMember>,
    pub(super) statuses: Vec<Status>,
    /// Members that close every connection.
    pub(super) dead: BTreeSet<usize>,
    /// Members that answer their next request only when the channel is closed.
    pub(super) frozen: BTreeMap<usize, oneshot::Receiver<()>>,
    /// Members that cannot confirm a read with the leader.
    pub(super) cut_off: BTreeSet<usize>,
    /// The gRPC status with which all requests are refused.
    pub(super) refusal: Option<&'static str>,
    /// The paths of all requests.
    pub(super) paths: BTreeSet<String>,
}

impl State {
    /// The gRPC status and the body; `None` if the connection is closed.
    fn response(&mut self, number: usize, path: &str) -> Option<(&'static str, Vec<u8>)> {
        self.paths.insert(path.to_owned());
        let status = self
            .statuses
            .get(number)
            .filter(|_| !self.dead.contains(&number))?;
        Some(match self.refusal {
            Some(code) => (code, Vec::new()),
            None if path == Request::Status.path() => ("0", encode_status(status)),
            None if status.is_learner => ("9", Vec::new()),
            None if path == Request::Read.path() => (
                if self.cut_off.contains(&number) {
                    "14"
                } else {
                    "0"
                },
                vec![0; 5],
            ),
            None => ("0", encode_members(&self.members)),
        })
    }
}

/// Three voters and a learner, named as by k3s. The first is on this machine, and the second leads.
pub(super) struct FakeEtcd(pub(super) Arc<Mutex<State>>);

impl FakeEtcd {
    pub(super) fn new() -> FakeEtcd {
        let state = Arc::new(Mutex::new(State::default()));
        let mut listeners: Vec<_> = (0..4)
            .map(|_| std::net::TcpListener::bind("127.0.0.1:0").unwrap())
            .collect();
        listeners.sort_by_key(|listener| listener.local_addr().unwrap().to_string());
        for (number, listener) in listeners.into_iter().enumerate() {
            let (id, is_learner) = (0xa1 + number as u64, number == 3);
            let client_urls = vec![format!("http://{}", listener.local_addr().unwrap())];
            let name = format!("pi-{}-0a1b2c3d", number + 1);
            lock(&state).members.push(ListedMember {
                id,
                name,
                peer_urls: Vec::new(),
                client_urls,
                is_learner,
            });
            let (version, leader) = ("3.5.16".to_owned(), Some(0xa2));
            let status = Status {
                cluster: 7,
                id,
                version,
                database_bytes: 1 << 24,
                leader,
                index: 500,
                term: 3,
                ..Status::default()
            };
            lock(&state).statuses.push(Status {
                is_learner,
                ..status
            });
            let state = Arc::clone(&state);
            std::thread::spawn(move || {
                Builder::new_current_thread()
                    .enable_io()
                    .build()
                    .unwrap()
                    .block_on(listen(listener, number, state))
            });
        }
        FakeEtcd(state)
    }

    /// A configuration with the endpoint of the first member.
    pub(super) fn config(&self) -> Config {
        let endpoints = vec![Endpoint::parse(&lock(&self.0).members[0].client_urls[0]).unwrap()];
        let etcd = Etcd {
            endpoints,
            ca_file: None,
            cert_file: None,
            key_file: None,
        };
        Config {
            etcd: Some(etcd),
            exporters: Exporters::default(),
            ..Config::default()
        }
    }
}

async fn listen(listener: std::net::TcpListener, number: usize, state: Arc<Mutex<State>>) {
    listener.set_nonblocking(true).unwrap();
    let listener = TcpListener::from_std(listener).unwrap();
    while let Ok((stream, _)) = listener.accept().await {
        tokio::spawn(serve(stream, number, Arc::clone(&state)));
    }
}

async fn serve(stream: TcpStream, number: usize, state: Arc<Mutex<State>>) -> Option<()> {
    stream.set_nodelay(true).ok()?;
    let mut connection = h2::server::handshake(stream).await.ok()?;
    // A request that is dropped before its end would reset its stream.
    let mut requests = Vec::new();
    loop {
        let (request, mut respond) = connection.accept().await?.ok()?;
        let frozen = lock(&state).frozen.remove(&number);
        if let Some(channel) = frozen {
            let _ = channel.await;
        }
        let (code, body) = lock(&state).response(number, request.uri().path())?;
        let mut sending = respond.send_response(http::Response::new(()), false).ok()?;
        sending.send_data(Bytes::from(body), false).ok()?;
        sending
            .send_trailers(HeaderMap::from_iter([(
                "grpc-status".parse().ok()?,
                HeaderValue::from_static(code),
            )]))
            .ok()?;
        requests.push(request);
    }
}
