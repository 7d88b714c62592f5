//! `/maintenance`: what the command line does, but a name that nothing has is refused.

use gjallarhorn_daemon::discord_commands::{Choice, Reply, Row, User};
use gjallarhorn_daemon::text::natural_order;
use gjallarhorn_engine::{GroupId, WHOLE_HOUSE};
use gjallarhorn_text::host::is_same;
use tokio::time::timeout;

use super::Commands;
use super::choices::{DEADLINE, MAX_CHOICES};
use super::press::Press;
use crate::mute::hosts::Hosts;
use crate::mute::maintenance_command::{Wish, carry_out};

/// The longest name that fits the value of a button.
const MAX_NAME: usize = 90;

impl Commands {
    pub(super) async fn maintenance(&self, host: &str, time: &str, user: &User) -> Reply {
        let controls = &self.status.controls;
        let wish = match Wish::parse(host, time) {
            Ok(wish) => wish,
            Err(why) => return self.refusal(&format!("{why}.")),
        };
        let (host, is_end) = (&wish.host, wish.time.is_zero());

        // On a phone, a typing error is more likely than a host that Prometheus does not scrape.
        if !is_end {
            let hosts = controls.hosts().await;
            if hosts.lacks(host) {
                return self.refusal(&hosts.warning(host).unwrap_or_default());
            }
        }

        // The story is that of its notice, which exists only while the maintenance stands.
        if is_end {
            for (name, notice) in self.standing(host) {
                let what = format!("ended the maintenance of {name}");
                self.record(user, &what, notice).await;
            }
        }
        let text = match carry_out(controls, &wish).await {
            Ok(text) => text,
            Err(error) => return self.refusal(&format!("{error}.")),
        };
        if !is_end {
            let what = format!("started a maintenance of {host} for {}", wish.written);
            let notice = controls.shared.engine().maintenance_notice(host);
            self.record(user, &what, notice).await;
        }

        let mut card = self.card(&format!("🔧 Maintenance of {host}"));
        text.lines().for_each(|line| card.paragraph(line));
        let mut buttons = Vec::new();
        if !is_end && self.is_value(host) {
            buttons.push(Press::End(host.clone()).button("End the maintenance"));
        }
        buttons.push(Press::House.button("House"));
        card.finish(vec![Row::Buttons(buttons)], None)
    }

    /// The maintenances of a host in any spelling, each with the group of its notice.
    fn standing(&self, host: &str) -> Vec<(String, Option<GroupId>)> {
        let shared = &self.status.controls.shared;
        let engine = shared.engine();
        let names = engine.maintenance(shared.clock.now()).map(|(name, _)| name);
        names
            .filter(|name| is_same(name, host))
            .map(|name| (name.to_owned(), engine.maintenance_notice(name)))
            .collect()
    }

    fn refusal(&self, why: &str) -> Reply {
        let mut card = self.card("No maintenance was started or ended");
        card.paragraph(why);
        card.finish(Vec::new(), None)
    }

    /// The names with this text: first those under maintenance, then the hosts, then other things.
    pub(super) async fn hosts_named(&self, typed: &str) -> Vec<Choice> {
        let controls = &self.status.controls;
        let known = match timeout(DEADLINE, controls.hosts()).await {
            Ok(known) => known,
            Err(_) => Hosts::known(&controls.shared, None).await,
        };
        let mut hosts = Vec::from_iter(known.names);
        hosts.sort_by_cached_key(|host| natural_order(host));

        let now = controls.shared.clock.now();
        let engine = controls.shared.engine();
        let standing = engine
            .maintenance(now)
            .map(|(name, _)| (name.to_owned(), " (under maintenance)"));
        let all = standing
            .chain(hosts.into_iter().map(|host| (host, "")))
            .chain([(WHOLE_HOUSE.to_owned(), " (the whole house)")])
            .chain(known.others.into_iter().map(|name| (name, "")));

        let typed = typed.trim().to_lowercase();
        let mut choices: Vec<Choice> = Vec::new();
        for (value, remark) in all.filter(|(name, _)| name.to_lowercase().contains(&typed)) {
            let is_new = choices.iter().all(|known| known.value != value);
            if choices.len() < MAX_CHOICES && is_new && self.is_value(&value) {
                let label = super::card::label(&format!("{value}{remark}"), &self.status.secrets);
                choices.push(Choice { label, value });
            }
        }
        choices
    }

    /// Whether Discord may keep a name for us.
    fn is_value(&self, name: &str) -> bool {
        name.len() <= MAX_NAME && self.status.secrets.scrub(name) == name
    }
}
