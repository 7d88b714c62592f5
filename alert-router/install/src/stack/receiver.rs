//! Where Alertmanager reaches this router, and the lines that tell it so. `setup` and `check` print
//! them.

use std::net::{IpAddr, Ipv4Addr, UdpSocket};

use gjallarhorn_daemon::config::Config;

/// Where Alertmanager finds its copy of the token.
pub(crate) const TOKEN_FILE: &str = "/etc/alertmanager/gjallarhorn-token";

/// Route and receiver for this router, as in `deploy/alertmanager/alertmanager.yml`.
pub(crate) fn route_and_receiver(config: &Config) -> String {
    let url = url(config);
    format!(
        "route:
  receiver: gjallarhorn
  group_by: [alertname, instance, cluster]
  group_wait: 1s
  group_interval: 1m
  repeat_interval: 4h
  routes: [{{matchers: [alertname=\"Watchdog\"], repeat_interval: 1m}}]
receivers:
  - name: gjallarhorn
    webhook_configs:
      - url: {url}/v1/alertmanager
        http_config: {{authorization: {{credentials_file: {TOKEN_FILE}}}}}
"
    )
}

/// The URL at which other machines reach the router, or this one if it listens only here.
pub(crate) fn url(config: &Config) -> String {
    let local = format!("http://{}", config.local_address());
    if !config.is_open() {
        return local;
    }
    match outgoing_address() {
        Some(address) => local.replace("//127.0.0.1:", &format!("//{address}:")),
        None => local,
    }
}

/// This machine's address in its network: the one from which it would reach the internet. Nothing
/// is sent.
pub(crate) fn outgoing_address() -> Option<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    // An address for documentation (RFC 5737).
    socket.connect((Ipv4Addr::new(192, 0, 2, 1), 9)).ok()?;
    Some(socket.local_addr().ok()?.ip())
}
