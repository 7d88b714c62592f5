//! Changes the text of a configuration file for `setup`, and keeps what a person wrote.
//!
//! The text is changed in whole sections (top-level keys). A section that is missing is appended.
//! One that still has the text that [`section`] writes is replaced or removed. Any other was edited
//! by a person, so it stays, and the caller shows the person what to write there.

use gjallarhorn_service::config::parse;
use gjallarhorn_setup::yaml;

use crate::config::{Config, DiscordCommands};
use crate::names::DEFAULT_SENDER;
use crate::targets::setup::scalar;

/// The sections that can be changed, in the order in which they are appended.
fn sections() -> impl Iterator<Item = &'static str> {
    let servers = [
        "prometheus",
        "alertmanagers",
        "alertmanager_access",
        "partner",
    ];
    let before = ["listen", "external_url", "login"]
        .into_iter()
        .chain(servers)
        .chain(["state_dir", "endpoint"]);
    before
        .chain(Config::KINDS.iter().copied())
        .chain(["heartbeat"])
        .chain(SHARED)
        .chain(["reactions", "discord_commands", "weekly_report"])
}

/// The sections of which `setup` writes one key, and a person the others.
const SHARED: [&str; 2] = ["senders", "timing"];

/// A changed configuration file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Edited {
    /// The new text.
    pub text: String,
    /// The sections that were edited by a person and should be changed.
    pub left: Vec<Left>,
}

/// A section that only a person can change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Left {
    /// Its line, from 1; `None` if it is not found as a line of its own.
    pub line: Option<usize>,
    /// What should be there; empty if `setup` does not need the section any more.
    pub wanted: String,
}

/// Changes `text`, which contains the configuration `old`, so that it contains `new`.
pub fn change(text: &str, old: &Config, new: &Config) -> Edited {
    let mut edited = Edited {
        text: text.to_owned(),
        left: Vec::new(),
    };
    let mut reached = old.clone();
    for name in sections() {
        let (before, wanted) = (section(old, name), section(new, name));
        if before == wanted {
            continue;
        }
        let text = &edited.text;
        let place = yaml::section(text, name);
        let changed = match place.clone() {
            None => yaml::with_keys(text, &[], &wanted),
            Some(_) if SHARED.contains(&name) && before.is_empty() => wanted
                .split_once('\n')
                .and_then(|(_, key)| yaml::with_keys(text, &[name], key)),
            Some(place) => {
                is_own(&text[place.clone()], &before).then(|| yaml::put(text, place, &wanted))
            }
        };
        copy(new, &mut reached, name);
        // The last word has the parser: unusual YAML is left to the person.
        match changed.filter(|text| parse::<Config>("", text).is_ok_and(|config| config == reached))
        {
            Some(text) => edited.text = text,
            None => {
                copy(old, &mut reached, name);
                let line = place.map(|place| edited.text[..place.start].matches('\n').count() + 1);
                edited.left.push(Left { line, wanted });
            }
        }
    }
    edited
}

/// `old` without the sections whose text in `text` is still the one that [`section`] writes.
pub fn without_sections_of_setup(text: &str, old: &Config) -> Config {
    let mut config = old.clone();
    for name in sections() {
        if yaml::section(text, name).is_some_and(|place| is_own(&text[place], &section(old, name)))
        {
            copy(&Config::default(), &mut config, name);
        }
    }
    config
}

/// Whether these lines are the ones that `setup` has written, with whatever line breaks.
fn is_own(lines: &str, written: &str) -> bool {
    lines.lines().eq(written.lines())
}

fn copy(from: &Config, to: &mut Config, name: &str) {
    match name {
        "listen" => to.listen.clone_from(&from.listen),
        "external_url" => to.external_url.clone_from(&from.external_url),
        "login" => to.login = from.login,
        "prometheus" => to.prometheus.clone_from(&from.prometheus),
        "alertmanagers" => to.alertmanagers.clone_from(&from.alertmanagers),
        "alertmanager_access" => to.alertmanager_access.clone_from(&from.alertmanager_access),
        "timing" => to.timing.watchdog_after = from.timing.watchdog_after,
        "senders" => match from.senders.get(DEFAULT_SENDER) {
            Some(sender) => drop(to.senders.insert(DEFAULT_SENDER.into(), sender.clone())),
            None => drop(to.senders.remove(DEFAULT_SENDER)),
        },
        "partner" => to.partner.clone_from(&from.partner),
        "state_dir" => to.state_dir.clone_from(&from.state_dir),
        "endpoint" => to.endpoint.clone_from(&from.endpoint),
        "heartbeat" => to.heartbeat.clone_from(&from.heartbeat),
        "reactions" => to.reactions = from.reactions,
        "discord_commands" => to.discord_commands.clone_from(&from.discord_commands),
        "weekly_report" => to.weekly_report.clone_from(&from.weekly_report),
        _ => to.copy_kind(from, name),
    }
}

/// The text of a section with the keys that `setup` knows; empty if everything in it is the
/// default.
fn section(config: &Config, name: &str) -> String {
    let defaults = Config::default();
    match name {
        "listen" if config.listen != defaults.listen => {
            format!("listen: [{}]\n", list(&config.listen))
        }
        "external_url" => url(name, config.external_url.as_ref()),
        "login" => config
            .login
            .map(|login| format!("login: {login}\n"))
            .unwrap_or_default(),
        "prometheus" => url(name, config.prometheus.as_ref()),
        "alertmanagers" if !config.alertmanagers.is_empty() => {
            format!("alertmanagers: [{}]\n", list(&config.alertmanagers))
        }
        "alertmanager_access" => {
            config
                .alertmanager_access
                .basic_auth
                .as_ref()
                .map_or_else(String::new, |user| {
                    let (username, file) = (
                        scalar(&user.username),
                        scalar(&user.password_file.to_string()),
                    );
                    format!(
                        "{name}:\n  basic_auth: {{username: {username}, password_file: {file}}}\n"
                    )
                })
        }
        "timing" => config
            .timing
            .watchdog_after
            .map(|span| format!("timing:\n  watchdog_after: {span}\n"))
            .unwrap_or_default(),
        "senders"
            if config
                .senders
                .get(DEFAULT_SENDER)
                .is_some_and(|sender| sender.expect_rules) =>
        {
            format!("senders:\n  {DEFAULT_SENDER}: {{expect_rules: true}}\n")
        }
        "partner" => config.partner.as_ref().map_or_else(String::new, |partner| {
            format!(
                "partner: {{url: {}, role: {}}}\n",
                scalar(&partner.url),
                format!("{:?}", partner.role).to_lowercase()
            )
        }),
        "state_dir" if config.state_dir != defaults.state_dir => {
            format!(
                "state_dir: {}\n",
                scalar(&config.state_dir.display().to_string())
            )
        }
        "endpoint" if config.endpoint != defaults.endpoint => {
            format!(
                "endpoint:\n  bearer_token_files: [{}]\n",
                list(&config.endpoint.bearer_token_files)
            )
        }
        "heartbeat" => config
            .heartbeat
            .as_ref()
            .map_or_else(String::new, |heartbeat| {
                format!(
                    "heartbeat:\n  url_file: {}\n",
                    scalar(&heartbeat.url_file.to_string())
                )
            }),
        "reactions" if config.reactions => "reactions: true\n".to_owned(),
        "discord_commands" => config.discord_commands.iter().map(commands).collect(),
        "weekly_report" if !config.weekly_report.is_empty() => {
            format!("weekly_report: [{}]\n", list(&config.weekly_report))
        }
        _ => config
            .kind_text(name)
            .map(|text| format!("{name}:\n{text}"))
            .unwrap_or_default(),
    }
}

fn commands(section: &DiscordCommands) -> String {
    let file = scalar(&section.token_file().to_string());
    let mut text = format!("discord_commands:\n  token_file: {file}\n");
    if let Some(url) = section
        .api_url
        .as_ref()
        .filter(|_| section.allow_http_loopback)
    {
        text += &format!("  api_url: {}\n  allow_http_loopback: true\n", scalar(url));
    }
    text
}

fn url(name: &str, url: Option<&String>) -> String {
    url.map(|url| format!("{name}: {}\n", scalar(url)))
        .unwrap_or_default()
}

fn list<T: ToString>(values: &[T]) -> String {
    values
        .iter()
        .map(|value| scalar(&value.to_string()))
        .collect::<Vec<_>>()
        .join(", ")
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::secret::SecretFile;

    use super::*;

    const OWN: &str = "discord:\n  phone:\n    webhook_url_file: /etc/gjallarhorn/discord-url\n";

    fn read(text: &str) -> Config {
        parse("test", text).expect("reads")
    }

    /// The configuration of `text`, and the same with a token file.
    fn with_token(text: &str) -> (Config, Config) {
        let old = read(text);
        let mut new = old.clone();
        new.endpoint.bearer_token_files = vec![SecretFile::new("/etc/gjallarhorn/token")];
        (old, new)
    }

    #[test]
    fn every_section_is_read_back_as_it_was_written() {
        let text = "listen: [\":19193\"]\nexternal_url: http://pi:19193\nlogin: true\nprometheus: http://odin:9090\n\
                    alertmanagers: ['http://odin:9093']\nstate_dir: /srv/x\nendpoint:\n  bearer_token_files: [/t]\n\
                    discord:\n  phone:\n    webhook_url_file: /d\n    allow_http_loopback: true\n\
                    mail:\n  server:\n    host: localhost\n    port: 2525\n    tls: none\n    username: \"a: b\"\n    password_file: /p\n  \
                    from: \"A <a@b.org>\"\n  to:\n    mail: c@d.org\n\
                    ntfy:\n  ntfy:\n    topic_url_file: /n\n    allow_http: true\nheartbeat:\n  url_file: /h\n\
                    alertmanager_access: {basic_auth: {username: a, password_file: /t}}\n\
                    timing: {watchdog_after: 90s}\nsenders: {alertmanager: {expect_rules: true}}\n";
        let new = read(text);
        let edited = change("", &Config::default(), &new);
        assert_eq!(read(&edited.text), new, "{}", edited.text);
        assert_eq!(edited.left, []);
        assert_eq!(
            without_sections_of_setup(&edited.text, &new),
            Config::default()
        );
    }

    #[test]
    fn what_a_person_wrote_stays() {
        let text = format!("# mine\npreview: true # yes\n\n{OWN}\n# the end");
        let (old, new) = with_token(&text);
        let edited = change(&text, &old, &new);
        assert_eq!(
            edited.text,
            format!("{text}\nendpoint:\n  bearer_token_files: [/etc/gjallarhorn/token]\n")
        );
        assert_eq!(
            change(&edited.text, &new, &new).text,
            edited.text,
            "a second time changes nothing"
        );
        let undone = change(
            &edited.text,
            &new,
            &without_sections_of_setup(&edited.text, &new),
        );
        assert_eq!(
            (undone.text, undone.left),
            (
                "# mine\npreview: true # yes\n\n\n# the end\n".to_owned(),
                vec![]
            )
        );
    }

    #[test]
    fn an_edited_section_is_left_to_the_person() {
        for text in [
            "endpoint:\n  max_body: 1MiB\n",
            "endpoint: {max_body: 1MiB}\n",
            "{endpoint: {max_body: 1MiB}}",
            "\"endpoint\":\n  max_body: 1MiB\n",
        ] {
            let (old, new) = with_token(text);
            let edited = change(text, &old, &new);
            assert_eq!(edited.text, text);
            assert_eq!(edited.left.len(), 1, "{text}");
            assert_eq!(
                edited.left[0].wanted,
                "endpoint:\n  bearer_token_files: [/etc/gjallarhorn/token]\n"
            );
            assert_eq!(
                edited.left[0].line,
                (!text.starts_with('{')).then_some(1),
                "{text}"
            );
        }
    }

    #[test]
    fn the_time_of_the_watchdog_is_added_to_a_persons_timing() {
        for (text, wanted) in [
            ("", "timing:\n  watchdog_after: 5m\n"),
            (
                "timing: {quiet_hours: off} # mine\n",
                "timing: {watchdog_after: 5m, quiet_hours: off} # mine\n",
            ),
            ("timing: {}\n", "timing: {watchdog_after: 5m, }\n"),
            (
                "timing: # {mine}\r\n\r\n # why\r\n    settle: 0s\r\n",
                "timing: # {mine}\r\n    watchdog_after: 5m\r\n\r\n # why\r\n    settle: 0s\r\n",
            ),
        ] {
            let (old, mut new) = (read(text), read(text));
            new.timing.watchdog_after = read("timing: {watchdog_after: 5m}").timing.watchdog_after;
            assert_eq!(
                change(text, &old, &new),
                Edited {
                    text: wanted.into(),
                    left: Vec::new()
                }
            );
        }
    }

    #[test]
    fn an_own_section_is_replaced_in_its_place() {
        let text = format!("{OWN}preview: false\n");
        let old = read(&text);
        let mut new = old.clone();
        new.discord
            .values_mut()
            .for_each(|one| one.webhook_url_file = SecretFile::new("/other"));
        let edited = change(&text, &old, &new);
        assert_eq!(
            edited.text,
            text.replace("/etc/gjallarhorn/discord-url", "/other")
        );
    }
}
