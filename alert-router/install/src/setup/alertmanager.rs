//! What Alertmanager needs to send its alerts to this router.

use gjallarhorn_daemon::config::Config;
use gjallarhorn_text::shell;

use crate::stack::receiver::{TOKEN_FILE, route_and_receiver, url};

/// The commands and the text for `alertmanager.yml`.
#[must_use]
pub(super) fn instructions(config: &Config) -> String {
    let token = config
        .endpoint
        .bearer_token_files
        .first()
        .map(shell::argument)
        .unwrap_or_default();
    let install = "sudo install -D -m 640 -g prometheus";
    let give = if config.is_open() {
        format!(
            "1. On its machine, run this, paste what `sudo cat {token}` prints here, then press Enter and Ctrl-D:\n\n   \
             {install} /dev/stdin {TOKEN_FILE}"
        )
    } else {
        format!("1. Give it the token:\n\n   {install} {token} {TOKEN_FILE}")
    };
    let servers = if config.prometheus.is_some() && !config.alertmanagers.is_empty() {
        ""
    } else {
        " --prometheus http://HOST:9090 --alertmanager http://HOST:9093"
    };
    format!(
        "\nIf Prometheus and Alertmanager belong on this machine, `sudo gjallarhorn-router setup HOST...` does the rest. Otherwise \
         connect them:\n\n{give}\n\n   \
         `prometheus` is the group that Alertmanager runs as on Debian and Ubuntu.\n\n\
         2. Put this into alertmanager.yml (Debian: /etc/prometheus/alertmanager.yml), and reload Alertmanager:\n\n{}\n\
         3. Add this job to `scrape_configs` in prometheus.yml, and reload Prometheus:\n\n{}\n\
         4. See whether every alert will arrive:\n\n   \
         sudo gjallarhorn-router check{servers}\n",
        route_and_receiver(config),
        scrape_job(config)
    )
}

/// The job with which Prometheus watches the router. Messages name the host by the label
/// `instance`.
fn scrape_job(config: &Config) -> String {
    let address = url(config).replace("http://", "");
    let host = nix::unistd::gethostname()
        .ok()
        .and_then(|name| name.into_string().ok())
        .unwrap_or_else(|| "router".into());
    format!(
        "  - job_name: gjallarhorn-router\n    static_configs:\n      - targets: ['{address}']\n        labels: {{instance: '{host}'}}\n"
    )
}
