//! The receiver with which Alertmanager itself says that the router is down.
//!
//! Alertmanager 0.25 reads no URL of Discord from a file. It does read that of Slack, and Discord
//! accepts Slack's format at another path of the same webhook.

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr};
use std::path::Path;

use anyhow::Result;
use gjallarhorn_daemon::config::{self, Config};
use gjallarhorn_daemon::names::is_this_machine;
use gjallarhorn_daemon::targets::discord::webhook_url::WebhookUrl;
use gjallarhorn_daemon::targets::mail::{Mail, Tls};
use gjallarhorn_daemon::targets::setup::Setup;
use gjallarhorn_engine::{Labels, Zone};
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use gjallarhorn_setup::yaml::quoted;

use super::daemon::Daemon;
use super::{File, Reader};
use crate::stack::receiver::outgoing_address;

/// Not `gjallarhorn…`, by which the router and `check` know the receivers that lead to the router.
pub(super) const RECEIVER: &str = "without-router";
/// The copies of the secrets, beside Alertmanager's configuration.
const URL_FILE: &str = "gjallarhorn-webhook-url";
const PASSWORD_FILE: &str = "gjallarhorn-mail-password";
/// Templates of Alertmanager. It also resolves an alert that has expired, so the end has no ✅.
const LINE: &str = r#"{{ if eq .Status "firing" }}🔴 {{ (index .Alerts 0).Annotations.summary }}{{ else }}⚪ {{ (index .Alerts 0).Annotations.over }}{{ end }}"#;
/// Of a message without text, Discord shows only this name on a lock screen. It has no host,
/// because Discord refuses names with certain words.
const SENDER: &str = r#"{{ if eq .Status "firing" }}🔴 Alert router does not deliver, alerts may be missing{{ else }}⚪ Router down alert has ended{{ end }}"#;
/// Those of the router's own messages. Discord's schema allows no name of a colour, such as
/// Alertmanager's `danger`.
const COLOR: &str = r#"{{ if eq .Status "firing" }}#d32f2f{{ else }}#757575{{ end }}"#;
const ACTION: &str =
    r#"{{ if eq .Status "firing" }}{{ (index .Alerts 0).Annotations.action }}{{ end }}"#;

/// What Alertmanager needs to reach the targets.
#[derive(Debug, Default)]
pub(super) struct Direct {
    /// The keys of the receiver, besides its name.
    integrations: String,
    /// The names of the copies, and their secrets.
    copies: Vec<(&'static str, Secret)>,
}

impl Direct {
    /// One webhook and the mail recipients, of those targets to which the router would send the
    /// alert. `setup` has the secrets that are not written yet.
    pub(super) fn of(config: &Config, setup: Option<&Setup>, daemon: &Daemon) -> Result<Direct> {
        let mut direct = Direct::default();
        // The partner reports a router that is down.
        if config.partner.is_some() {
            return Ok(direct);
        }
        let read = |file: &SecretFile| {
            let mut planned = setup.iter().flat_map(|setup| &setup.secrets);
            match planned.rfind(|(path, _)| path == Path::new(&file.to_string())) {
                Some((_, secret)) => Some(secret.clone()),
                None => file.read(&environment).ok(),
            }
        };
        let path = |name| quoted(&daemon.beside(name).display().to_string());
        let targets = routed(config)?;
        if let Some(url) = targets.iter().find_map(|name| webhook(config, name, read)) {
            let lines = [
                format!("api_url_file: {}", path(URL_FILE)),
                "send_resolved: true".to_owned(),
                format!("username: {}", quoted(SENDER)),
                // What Slack shows on a lock screen.
                format!("fallback: {}", quoted(LINE)),
                format!("title: {}", quoted(LINE)),
                "title_link: ''".to_owned(),
                format!("color: {}", quoted(COLOR)),
                format!("text: {}", quoted(ACTION)),
            ];
            direct.integrations += &format!("\nslack_configs:\n  - {}", lines.join("\n    "));
            direct.copies.push((URL_FILE, url));
        }
        if let Some(mail) = &config.mail
            && let Some(mails) = email_configs(mail, &targets, &path(PASSWORD_FILE))
        {
            direct.integrations += &mails;
            if let Some(password) = mail.server.password_file.as_ref().and_then(read) {
                direct.copies.push((PASSWORD_FILE, password));
            }
        }
        Ok(direct)
    }

    /// The item of `receivers`; `None` if Alertmanager can reach no target.
    pub(super) fn receiver(&self) -> Option<String> {
        if self.integrations.is_empty() {
            return None;
        }
        Some(format!("name: {RECEIVER}{}", self.integrations))
    }

    /// The copies that the text of Alertmanager's configuration names.
    pub(super) fn files(&self, configuration: &str, daemon: &Daemon) -> Result<Vec<File>> {
        let mut files = Vec::new();
        for (name, secret) in &self.copies {
            if configuration.contains(name) {
                let about = "with this copy, Alertmanager tells you when the router is down";
                let path = daemon.beside(name);
                let file = File::secret(
                    &path,
                    Reader::Alertmanager,
                    about,
                    secret.reveal(),
                    daemon.group,
                )?;
                // Alertmanager 0.25 takes a line break as a part of the password.
                files.push(file.with_text(secret.reveal().to_owned()));
            }
        }
        Ok(files)
    }
}

/// The names of the targets to which the router sends the alert.
fn routed(config: &Config) -> Result<Vec<String>> {
    let labels = [("alertname", "RouterDown"), ("severity", "critical")];
    let labels = Labels::from(labels.map(|(name, value)| (name.to_owned(), value.to_owned())));
    let routes = config::for_engine(config, Zone::default())?.matching_routes(&labels);
    let targets = routes.into_iter().flat_map(|route| route.targets);
    Ok(targets.map(|target| target.0).collect())
}

/// The URL at which a target takes a message in Slack's format.
fn webhook(
    config: &Config,
    name: &str,
    read: impl Fn(&SecretFile) -> Option<Secret>,
) -> Option<Secret> {
    let Some(discord) = config.discord.get(name) else {
        return read(config.slack.get(name)?.webhook_url_file.as_ref()?);
    };
    let url = WebhookUrl::parse(&read(&discord.webhook_url_file)?, discord.thread_id);
    Some(url.ok()?.for_slack_format())
}

/// The key `email_configs`. Each recipient gets a mail of its own, as from the router, because
/// Alertmanager gives a mail up if the server refuses one of its recipients.
fn email_configs(mail: &Mail, targets: &[String], password_file: &str) -> Option<String> {
    let server = &mail.server;
    let recipients = targets.iter().filter_map(|name| mail.to.get(name));
    let recipients: BTreeSet<&str> = recipients.map(String::as_str).collect();
    // Alertmanager begins with TLS on port 465, and on no other.
    if recipients.is_empty() || (server.tls == Tls::Tls) != (server.port() == 465) {
        return None;
    }
    let host = server.host.trim_matches(['[', ']']);
    let address = if host.contains(':') {
        format!("[{host}]:{}", server.port())
    } else {
        format!("{host}:{}", server.port())
    };
    let mut lines = vec![
        format!("from: {}", quoted(sender(&mail.from))),
        // Without it, Alertmanager greets with `localhost`, which many servers refuse.
        format!("hello: {}", quoted(&server.greeting(own_address(host)))),
        format!("smarthost: {}", quoted(&address)),
        format!("require_tls: {}", server.tls == Tls::Starttls),
        "send_resolved: true".to_owned(),
        format!("headers: {{Subject: {}}}", quoted(LINE)),
        format!("text: {}", quoted(&format!("{LINE}\n\n{ACTION}"))),
        "html: ''".to_owned(),
    ];
    if let Some(username) = &server.username {
        lines.push(format!("auth_username: {}", quoted(username)));
        lines.push(format!("auth_password_file: {password_file}"));
    }
    if let Some(root) = &server.extra_root_file {
        let root = quoted(&root.display().to_string());
        lines.push(format!("tls_config: {{ca_file: {root}}}"));
    }
    let lines = lines.join("\n    ");
    let item = |to| format!("\n  - to: {}\n    {lines}", quoted(to));
    let items: String = recipients.into_iter().map(item).collect();
    Some(format!("\nemail_configs:{items}"))
}

/// The sender, without a name that is more than plain words. Alertmanager would encode the address
/// together with an umlaut, and the header would then have none.
fn sender(from: &str) -> &str {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || " -_".contains(letter);
    match from.rsplit_once('<') {
        Some((name, address)) if !name.chars().all(is_plain) => {
            address.trim_end_matches([' ', '>'])
        }
        _ => from,
    }
}

/// The address from which this machine reaches a mail server.
fn own_address(server: &str) -> IpAddr {
    let outgoing = (!is_this_machine(server)).then(outgoing_address).flatten();
    outgoing.unwrap_or(Ipv4Addr::LOCALHOST.into())
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;
    use gjallarhorn_setup::yaml::{items, tree};

    use super::*;

    /// `to`, `from` and `hello` of each mail.
    fn mails(server: &str, from: &str) -> Vec<[String; 3]> {
        let text = format!("{{server: {server}, from: '{from}', to: {{a: a@x.org, b: b@x.org}}}}");
        let targets = ["a", "b", "a"].map(str::to_owned);
        let written = email_configs(&parse("mail", &text).unwrap(), &targets, "").unwrap();
        let written = tree(&written).unwrap();
        let mails = items(&written["email_configs"]).iter();
        let keys = ["to", "from", "hello"];
        Vec::from_iter(mails.map(|mail| keys.map(|key| mail[key].as_str().unwrap().to_owned())))
    }

    #[test]
    fn each_recipient_gets_a_mail_with_the_greeting_and_the_sender_of_the_router() {
        assert_eq!(
            mails("{host: localhost, hello: pi.x.org}", "Home <pi@x.org>"),
            [
                ["a@x.org", "Home <pi@x.org>", "pi.x.org"],
                ["b@x.org", "Home <pi@x.org>", "pi.x.org"]
            ]
        );
        let [_, from, hello] = &mails("{host: localhost}", "Küche <pi@x.org>")[0];
        assert_eq!(from, "pi@x.org");
        // The name of this machine if it has a domain, or else its address.
        assert!(hello.contains('.'), "{hello}");
    }
}
