//! An API server that answers as a test says.

use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex};
use std::{fs, thread};

use gjallarhorn_service::lock;
use gjallarhorn_service::secret::SecretFile;
use serde_json::{Value, json};

/// Listens on a free port of this machine until the test ends.
pub(crate) struct ApiServer {
    address: SocketAddr,
    /// The heads of the requests so far.
    requests: Arc<Mutex<Vec<String>>>,
}

impl ApiServer {
    /// A server that gives `answer` (a whole HTTP response) to the path and query of each request.
    pub(crate) fn start(answer: impl Fn(&str) -> String + Send + Sync + 'static) -> ApiServer {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let (address, requests) = (listener.local_addr().unwrap(), Arc::default());
        let (answer, seen) = (Arc::new(answer), Arc::clone(&requests));
        thread::spawn(move || {
            for stream in listener.incoming().map_while(Result::ok) {
                let (answer, seen) = (Arc::clone(&answer), Arc::clone(&seen));
                thread::spawn(move || serve(stream, answer.as_ref(), &seen));
            }
        });
        ApiServer { address, requests }
    }

    /// A server that has these lists, each named by the end of its path, and no others.
    pub(crate) fn with(lists: &[(&'static str, &str)]) -> ApiServer {
        let lists: Vec<(&str, Vec<Value>)> = lists
            .iter()
            .map(|(name, list)| (*name, objects(list)))
            .collect();
        ApiServer::start(move |target| {
            let path = target.split('?').next().unwrap_or_default();
            match lists.iter().find(|(name, _)| path.ends_with(name)) {
                Some((_, objects)) => {
                    let chosen = objects.iter().filter(|one| has_label(one, target));
                    response(
                        200,
                        &page(&Vec::from_iter(chosen.cloned()), target).to_string(),
                    )
                }
                None => response(404, "404 page not found"),
            }
        })
    }

    /// A kubeconfig that names it, written into a folder.
    pub(crate) fn kubeconfig(&self, folder: &Path) -> SecretFile {
        let path = folder.join("kubeconfig");
        let config = json!({
            "current-context": "test",
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
            "clusters": [{"name": "test", "cluster": {"server": format!("http://{}", self.address)}}],
            "users": [{"name": "test", "user": {"token": "planted-token-8391"}}],
        });
        fs::write(&path, config.to_string()).unwrap();
        SecretFile::new(path.display().to_string())
    }

    /// The heads of the requests so far.
    pub(crate) fn requests(&self) -> Vec<String> {
        lock(&self.requests).clone()
    }
}

/// The objects of a recorded list.
pub(crate) fn objects(list: &str) -> Vec<Value> {
    serde_json::from_str::<Value>(list).unwrap()["items"]
        .as_array()
        .unwrap()
        .clone()
}

/// The page of a list that a request asks for, as the real API server cuts it.
pub(crate) fn page(objects: &[Value], target: &str) -> Value {
    let number = |key: &str| {
        let value = target
            .split(['?', '&'])
            .find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='));
        value.and_then(|value| value.parse::<usize>().ok())
    };
    let from = number("continue").unwrap_or(0);
    let to = objects.len().min(from + number("limit").unwrap());
    let next = if to < objects.len() {
        to.to_string()
    } else {
        String::new()
    };
    json!({"kind": "List", "metadata": {"resourceVersion": "7", "continue": next}, "items": objects[from..to]})
}

/// Whether an object has the label that a selector without a value asks for.
fn has_label(object: &Value, target: &str) -> bool {
    match target.split_once("labelSelector=") {
        Some((_, label)) if !label.contains("%3D") => {
            object["metadata"]["labels"][label.replace("%2F", "/")].is_string()
        }
        _ => true,
    }
}

/// A whole HTTP response.
pub(crate) fn response(status: u16, body: &str) -> String {
    format!(
        "HTTP/1.1 {status} Answer\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
        body.len()
    )
}

/// Answers the requests of one connection. A response that is shorter than it says ends the
/// connection.
fn serve(mut stream: TcpStream, answer: &dyn Fn(&str) -> String, seen: &Mutex<Vec<String>>) {
    let mut head = Vec::new();
    let mut byte = [0];
    while stream.read_exact(&mut byte).is_ok() {
        head.push(byte[0]);
        if !head.ends_with(b"\r\n\r\n") {
            continue;
        }
        let text = String::from_utf8(std::mem::take(&mut head)).unwrap();
        let response = answer(text.split(' ').nth(1).unwrap());
        lock(seen).push(text);
        let (_, body) = response.split_once("\r\n\r\n").unwrap();
        let is_whole = response.contains(&format!("content-length: {}\r\n", body.len()));
        if stream.write_all(response.as_bytes()).is_err() || !is_whole {
            return;
        }
    }
}
