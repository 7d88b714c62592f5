//! The chart's pods that run one role on a port of their node, beside the node's exporter.

use gjallarhorn_daemon::names::without_port;

/// One kind of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pod {
    pub(crate) role: &'static str,
    /// The label `job`, as the chart has it.
    pub(crate) job: &'static str,
    port: u16,
}

pub(crate) const QUORUM: Pod = Pod {
    role: "quorum",
    job: "gjallarhorn-exporter-quorum",
    port: 19137,
};
pub(crate) const BACKUP: Pod = Pod {
    role: "backup",
    job: "gjallarhorn-exporter-backup",
    port: 19138,
};
pub(crate) const PODS: [Pod; 2] = [QUORUM, BACKUP];

/// How many seconds one may take to answer. A firewall may drop the request.
pub(crate) const DEADLINE_SECONDS: u64 = 5;

impl Pod {
    /// The kind that is scraped with this label `job`.
    pub(crate) fn of_job(job: &str) -> Option<Pod> {
        PODS.into_iter().find(|pod| pod.job == job)
    }

    /// Its `HOST:PORT` on the host of another `HOST:PORT`.
    pub(crate) fn beside(self, address: &str) -> String {
        format!("{}:{}", without_port(address), self.port)
    }

    /// Whether its role has found what it watches, by a page of metrics. `None` if that page is not
    /// of an exporter with its role.
    pub(crate) fn is_active_on(self, page: &str) -> Option<bool> {
        let start = format!("gjallarhorn_role_active{{role=\"{}\"}} ", self.role);
        let value = page.lines().find_map(|line| line.strip_prefix(&start))?;
        Some(value == "1")
    }
}

#[cfg(test)]
impl Pod {
    /// Answers on its port of a loopback address, as an exporter with this role.
    pub(crate) fn answer_at(self, ip: &str, role: &str, is_active: bool) {
        let value = u8::from(is_active);
        let page = format!("# A page\ngjallarhorn_role_active{{role=\"{role}\"}} {value}\n");
        answer(&self.beside(ip), page);
    }
}

/// Answers with a page at `HOST:PORT`. Returns that with the port that it has got.
#[cfg(test)]
pub(crate) fn answer(address: &str, page: String) -> String {
    use std::io::{BufRead as _, BufReader, Write as _};

    let listener = std::net::TcpListener::bind(address).unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            let mut head = BufReader::new(&stream).lines().map_while(Result::ok);
            head.find(String::is_empty);
            let length = page.len();
            let _ = write!(
                stream,
                "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: {length}\r\n\r\n{page}"
            );
        }
    });
    address
}
