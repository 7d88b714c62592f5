//! The API of all Alertmanagers that send to this router.

mod answer;
mod receivers;
mod silences;

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail};
use gjallarhorn_client::{Response, Settings};
use gjallarhorn_engine::{Identity, Labels, Timestamp};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::{Api, Asked};
use crate::config::{Access, Config};
use crate::secrets::Credentials;
pub use answer::{About, Alert, Receiver, Routed, Status};
pub use answer::{Answer, Group, ROUTER_DOWN, Silence, USUAL_RECEIVER};
pub use receivers::Receivers;
pub(crate) use receivers::WITHOUT_ROUTER;
pub use silences::Listed;
pub use silences::Standing;

/// The largest answer.
const LIMIT_BYTES: usize = 4 << 20;
/// The most alerts in it. Each takes 3 KiB while it is compared, however short it is.
const MOST_ALERTS: usize = 5_000;
/// How long a person waits for the second Alertmanager of a pair, once the first has answered.
const WAIT_FOR_COPY: Duration = Duration::from_millis(500);
/// The same for an Alertmanager that may have other alerts.
const WAIT_FOR_OTHER: Duration = Duration::from_secs(5);
const GROUPS: &str = "/api/v2/alerts/groups";
/// The path of all silences.
pub const SILENCES: &str = "/api/v2/silences";
/// The path of [`About`].
pub const STATUS: &str = "/api/v2/status";

/// The path of the alerts with this name, which needs no escaping.
pub fn named(name: &str) -> String {
    format!("/api/v2/alerts?filter=alertname%3D%22{name}%22")
}

/// The Alertmanagers of the configuration.
#[derive(Clone, Debug)]
pub struct Alertmanagers {
    servers: Vec<Api>,
    /// They are the cluster of two routers. Each gets all alerts, and one may be down for days.
    one_is_enough: bool,
}

/// The id of a new silence.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Created {
    #[serde(rename = "silenceID")]
    id: String,
}

impl Alertmanagers {
    /// The Alertmanagers of a configuration; `None` if there is none.
    ///
    /// # Errors
    /// A URL or the certificate is invalid.
    pub fn from_config(
        config: &Config,
        credentials: &Credentials,
    ) -> Result<Option<Alertmanagers>> {
        let one_is_enough = config.pair().is_some();
        let all = Alertmanagers::with_access(
            &config.alertmanagers,
            &config.alertmanager_access,
            credentials,
        )?;
        Ok(all.map(|all| Alertmanagers {
            one_is_enough,
            ..all
        }))
    }

    fn with_access(
        urls: &[String],
        access: &Access,
        credentials: &Credentials,
    ) -> Result<Option<Alertmanagers>> {
        let limits = Settings {
            body_limit: LIMIT_BYTES,
            ..Settings::default()
        };
        let servers = urls
            .iter()
            .map(|url| Api::new(url, access, credentials, limits.clone()));
        let servers: Vec<Api> = servers.collect::<Result<_, _>>().context("alertmanagers")?;
        Ok((!servers.is_empty()).then_some(Alertmanagers {
            servers,
            one_is_enough: false,
        }))
    }

    /// The alerts of all Alertmanagers.
    ///
    /// # Errors
    /// One does not answer. Each may have alerts that the others lack. With a partner: none
    /// answers.
    pub async fn ask(&self) -> Result<Answer> {
        let (mut all, mut answering) = (Answer::default(), Vec::new());
        for (index, server) in self.servers.iter().enumerate() {
            let is_last_chance = answering.is_empty() && index + 1 == self.servers.len();
            match get::<Vec<Group>>(server, GROUPS).await {
                Ok(groups) => all.groups.extend(groups),
                Err(_) if self.one_is_enough && !is_last_chance => continue,
                Err(error) => return Err(error),
            }
            answering.push(server);
        }
        if all.has_silenced() {
            for server in &answering {
                all.silences
                    .extend(get::<Vec<Silence>>(server, SILENCES).await?);
            }
        }
        if all.hides_muting() {
            for server in &answering {
                let about: About = get(server, STATUS).await?;
                all.configurations.push(about.config.original);
            }
        }
        Ok(all)
    }

    /// Those Alertmanagers that answer, and their alerts. Further requests to them do not wait for
    /// one that hangs.
    ///
    /// # Errors
    /// None does.
    pub async fn answering(&self) -> Result<(Alertmanagers, Answer)> {
        let (servers, groups) = self.list(GROUPS).await?;
        Ok((
            Alertmanagers { servers, ..*self },
            Answer {
                groups,
                ..Answer::default()
            },
        ))
    }

    /// The alerts of those that answer, with all silences, and those that hold.
    ///
    /// # Errors
    /// None answers.
    pub async fn with_silences(&self) -> Result<(Answer, Vec<Standing>)> {
        let (answering, mut answer) = self.answering().await?;
        let mut all = answering.silences().await?;
        // Each Alertmanager of a cluster has all of them.
        all.sort_by(|one, other| one.id.cmp(&other.id));
        all.dedup_by(|one, other| one.id == other.id);
        answer.silences = all.iter().map(Listed::silence).collect();
        let standing = all.iter().filter_map(Listed::standing).collect();
        Ok((answer, standing))
    }

    /// Asks all for a list at once. Returns those that answer soon after the first one, in their
    /// order, and the items of their lists.
    async fn list<T: DeserializeOwned + Send + 'static>(
        &self,
        path: &'static str,
    ) -> Result<(Vec<Api>, Vec<T>)> {
        let mut asking = JoinSet::new();
        for (index, server) in self.servers.iter().cloned().enumerate() {
            asking.spawn(async move {
                get::<Vec<T>>(&server, path)
                    .await
                    .map(|items| (index, items))
            });
        }
        let (mut lists, mut failure, mut wait) = (
            BTreeMap::new(),
            anyhow!("there is no Alertmanager"),
            Duration::MAX,
        );
        while let Ok(Some(asked)) = timeout(wait, asking.join_next()).await {
            match asked? {
                Ok((index, items)) => {
                    lists.insert(index, items);
                    wait = if self.one_is_enough {
                        WAIT_FOR_COPY
                    } else {
                        WAIT_FOR_OTHER
                    };
                }
                Err(error) => failure = error,
            }
        }
        if lists.is_empty() {
            return Err(failure);
        }
        Ok((
            lists
                .keys()
                .map(|index| self.servers[*index].clone())
                .collect(),
            lists.into_values().flatten().collect(),
        ))
    }

    /// The receivers of the first Alertmanager that answers.
    pub async fn receivers(&self) -> Option<Receivers> {
        for server in &self.servers {
            if let Ok(about) = get::<About>(server, STATUS).await {
                return Some(Receivers::of(&about.config.original));
            }
        }
        None
    }

    /// The Watchdog alerts of those Alertmanagers that answer, also silenced ones.
    pub(crate) async fn watchdogs(&self) -> Asked<Vec<gjallarhorn_engine::Alert>> {
        let mut asking = JoinSet::new();
        for server in self.servers.clone() {
            asking.spawn(
                async move { Asked::<Vec<Alert>>::of(server.get(&named("Watchdog")).await) },
            );
        }
        let (mut all, mut is_dead) = (None::<Vec<_>>, true);
        while let Some(asked) = asking.join_next().await {
            is_dead &= matches!(asked, Ok(Asked::Dead));
            if let Ok(Asked::Answered(alerts)) = asked {
                all.get_or_insert_default().extend(
                    alerts
                        .iter()
                        .filter(|one| one.is_watchdog())
                        .map(Alert::with_texts),
                );
            }
        }
        all.map_or(
            if is_dead { Asked::Dead } else { Asked::Refused },
            Asked::Answered,
        )
    }

    /// The ids and ends of the silences that [`Alertmanagers::silence`] has made for these alerts,
    /// and that still hold.
    ///
    /// # Errors
    /// No Alertmanager answers.
    pub async fn own_silences(&self, alerts: &[Labels]) -> Result<BTreeMap<String, Timestamp>> {
        let alerts: Vec<Identity> = alerts.iter().map(Identity::of).collect();
        let own = self
            .silences()
            .await?
            .into_iter()
            .filter(|silence| silence.is_own(&alerts));
        Ok(own
            .map(|silence| (silence.id.clone(), silence.end()))
            .collect())
    }

    /// For each of these alerts, until when such a silence holds it.
    ///
    /// # Errors
    /// No Alertmanager answers.
    pub async fn silenced_until(&self, alerts: &[Labels]) -> Result<Vec<Option<Timestamp>>> {
        let silences = self.silences().await?;
        let until = |labels: &Labels| {
            let alert = [Identity::of(labels)];
            let own = silences.iter().filter(|silence| silence.is_own(&alert));
            own.map(Listed::end).max()
        };
        Ok(alerts.iter().map(until).collect())
    }

    /// The silences of those Alertmanagers that answer.
    async fn silences(&self) -> Result<Vec<Listed>> {
        Ok(self.list(SILENCES).await?.1)
    }

    /// Ends a silence at each Alertmanager, so that none sends the old state back to the person
    /// before it hears from the others.
    ///
    /// # Errors
    /// None ends it.
    pub async fn expire(&self, id: &str) -> Result<()> {
        let mut result = Err(anyhow!("there is no Alertmanager"));
        for server in &self.servers {
            let ended = server
                .delete(&format!("/api/v2/silence/{id}"))
                .await
                .map_err(Into::into)
                .and_then(accepted);
            result = result.or(ended.map(drop));
        }
        result
    }

    /// Silences all alerts that have these labels until then, whichever pod reports them, and
    /// returns the id of the silence. One Alertmanager is enough, because it tells the others.
    ///
    /// # Errors
    /// None accepts the silence.
    #[expect(
        clippy::disallowed_methods,
        reason = "Alertmanager compares the time with its own clock"
    )]
    pub async fn silence(&self, labels: &Labels, until: Timestamp) -> Result<String> {
        let identity = Identity::of(labels);
        let matcher = |(name, operator, value)| json!({"name": name, "value": value, "isRegex": operator == "=~", "isEqual": true});
        let silence = json!({
            "matchers": identity.matchers().map(matcher).collect::<Vec<Value>>(),
            "startsAt": jiff::Timestamp::now().to_string(),
            "endsAt": jiff::Timestamp::from_millisecond(until.0)?.to_string(),
            "createdBy": silences::AUTHOR,
            "comment": if identity.labels == *labels { silences::EXACT } else { silences::LASTING },
        });
        let mut failure = None;
        for server in &self.servers {
            match server
                .post(SILENCES, silence.to_string())
                .await
                .map_err(Into::into)
                .and_then(accepted)
            {
                Ok(response) => return Ok(serde_json::from_slice::<Created>(&response.body)?.id),
                Err(error) => failure = Some(error),
            }
        }
        Err(failure.context("there is no Alertmanager")?)
    }
}

async fn get<T: DeserializeOwned>(server: &Api, path: &str) -> Result<T> {
    #[derive(Deserialize)]
    struct Counted {
        alerts: Vec<IgnoredAny>,
    }

    let response = accepted(server.get(path).await?)?;
    if path == GROUPS
        && let Ok(groups) = serde_json::from_slice::<Vec<Counted>>(&response.body)
        && groups.iter().map(|group| group.alerts.len()).sum::<usize>() > MOST_ALERTS
    {
        bail!("Alertmanager has more than {MOST_ALERTS} alerts");
    }

    serde_json::from_slice(&response.body)
        .with_context(|| format!("read the answer of {}{path}", server.url()))
}

fn accepted(response: Response) -> Result<Response> {
    match response.status {
        200 => Ok(response),
        status @ (401 | 403) => {
            bail!("Alertmanager answered with status {status}; see `alertmanager_access`")
        }
        status => bail!("Alertmanager answered with status {status}"),
    }
}
