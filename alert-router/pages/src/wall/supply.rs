//! Power and internet: what each UPS says, and what the probes find.

use std::sync::Arc;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_engine::Labels;

use super::named::{self, Named, fresh};
use super::tile::{Alert, State, label};
use super::words::{self, counted, seconds, share};
use crate::verdicts::judged::Judged;
use crate::verdicts::judged::Queried as _;
use crate::verdicts::{Kind, Verdict};

/// The layers of the network from the inside out, and what a person calls them.
pub(super) const LAYERS: [(&str, &str); 5] = [
    ("gateway", "gateway"),
    ("internet", "internet"),
    ("dns", "DNS"),
    ("web", "website"),
    ("tcp", "port"),
];
/// The value of "answers" for a website that shows only a login.
const LOGIN_ONLY: f64 = -1.0;

/// The queries with their names. As the rules, they also take the metrics of blackbox_exporter, and
/// of two exporters for NUT.
pub(super) fn queries() -> impl Iterator<Item = (String, String)> {
    let on_battery = r#"house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}"#;
    let answers = format!(
        "house_probe_success or {LOGIN_ONLY} * label_replace(house_website_login_only, \"layer\", \"web\", \"\", \"\") \
         or label_replace(probe_success{{layer=~\"gateway|internet|dns|web\"}}, \"target\", \"$1\", \"instance\", \"(?:https?://)?(.+)\")"
    );
    let (of_ups, of_probe) = ("min by (ups)", "min by (layer, target)");
    let queries = [
        ("on battery", "max by (ups)", on_battery),
        ("charge", of_ups, "house_ups_battery_charge_ratio"),
        ("lasts", of_ups, "house_ups_battery_runtime_seconds"),
        ("ups load", "max by (ups)", "house_ups_load_ratio"),
        ("answers", "max by (layer, target)", &answers),
        ("took", of_probe, "house_probe_duration_seconds"),
        (
            "expires",
            "max by (target)",
            "house_certificate_expiry_timestamp_seconds - time()",
        ),
    ];
    let query = |(name, by, value): (&str, &str, &str)| {
        (name.to_owned(), format!("{by} ({})", fresh(value)))
    };
    queries.map(query).into_iter()
}

/// The verdicts on power and internet, and their numbers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Supply {
    /// Each UPS, layer of the network from the inside out, and website, with its name.
    pub(crate) subjects: Vec<(Kind, String, Judged)>,
    answer: Arc<Named>,
}

/// A UPS, or the network.
#[derive(Clone, Debug)]
pub(super) struct Service {
    pub(super) name: &'static str,
    /// The name of the UPS; `None` for the network.
    pub(super) ups: Option<String>,
    pub(super) state: State,
    pub(super) value: String,
    /// The reason of its verdict, unless it is healthy.
    pub(super) trouble: Option<String>,
    pub(super) alerts: Vec<Alert>,
}

impl Supply {
    pub(super) fn of(answer: Arc<Named>) -> Supply {
        let mut subjects = Vec::new();
        for (kind, key) in [
            (Kind::Ups, "ups"),
            (Kind::Network, "layer"),
            (Kind::Website, "target"),
        ] {
            let subject =
                |(series, judged): (&Series, _)| (kind, series.label(key).to_owned(), judged);
            subjects.extend(kind.all(&answer).map(subject));
        }
        let place = |name: &str| LAYERS.iter().position(|(layer, _)| *layer == name);
        subjects.sort_by_key(|(kind, name, _)| (*kind == Kind::Website, place(name), name.clone()));
        Supply { subjects, answer }
    }

    /// The same services when their numbers are not known.
    pub(super) fn unknown(&self) -> Supply {
        let unknown = |(kind, name, _): &(Kind, String, _)| (*kind, name.clone(), Judged::NO_DATA);
        Supply {
            subjects: self.subjects.iter().map(unknown).collect(),
            answer: Arc::default(),
        }
    }

    pub(super) fn services(&self, alerts: &[Alert]) -> Vec<Service> {
        let power = self
            .of_kind(Kind::Ups)
            .map(|(ups, judged)| self.power(ups, judged));
        let mut services: Vec<Service> = power.chain(self.network()).collect();
        for service in &mut services {
            let is_its =
                |one: &&Alert| one.state > State::Unknown && service.is_named_by(&one.labels);
            service.alerts = alerts.iter().filter(is_its).cloned().collect();
        }
        services
    }

    /// The verdict on a probe: that of its website or port, or of its layer.
    pub(super) fn judged(&self, layer: &str, target: &str) -> Judged {
        let of_layer = self.of_kind(Kind::Network).find(|(name, _)| *name == layer);
        let found = of_layer.or(self
            .of_kind(Kind::Website)
            .find(|(name, _)| *name == target));
        found.map_or(Judged::NO_DATA, |(_, judged)| judged)
    }

    fn of_kind(&self, kind: Kind) -> impl Iterator<Item = (&str, Judged)> {
        let own = self.subjects.iter().filter(move |one| one.0 == kind);
        own.map(|(_, name, judged)| (name.as_str(), *judged))
    }

    /// A number of the UPS or target that `key` and `value` name.
    pub(super) fn number(&self, name: &str, key: &str, value: &str) -> Option<f64> {
        let mut all = self.answer.all(name).iter();
        named::value(all.find(|one| one.label(key) == value)?)
    }

    pub(super) fn probes<'a>(&'a self, layer: &'a str) -> impl Iterator<Item = &'a Series> {
        let all = self.answer.all("answers").iter();
        all.filter(move |one| one.label("layer") == layer)
    }

    fn power(&self, ups: &str, judged: Judged) -> Service {
        let number = |name| self.number(name, "ups", ups);
        let charge = number("charge").map(|charge| format!("battery {}", share(charge)));
        let lasts = number("lasts").map(|lasts| format!("{:.0}\u{a0}min", lasts / 60.0));
        Service {
            name: "power",
            ups: Some(ups.to_owned()),
            state: judged.verdict.into(),
            value: Vec::from_iter(charge.into_iter().chain(lasts)).join(", "),
            trouble: (judged.verdict > Verdict::Healthy).then(|| judged.word.to_owned()),
            alerts: Vec::new(),
        }
    }

    /// One tile for the network and all websites and ports.
    fn network(&self) -> Option<Service> {
        // Of several that fail, the innermost is the cause.
        let all = self.subjects.iter().filter(|one| one.0 != Kind::Ups);
        let (kind, worst, judged) = all.rev().max_by_key(|(.., judged)| judged.verdict)?;

        // Websites of the house show nothing about the internet.
        let sites = self.of_kind(Kind::Website).count() as f64;
        let has_internet = self
            .of_kind(Kind::Network)
            .any(|(name, _)| name == "internet");
        let (name, count) = match (has_internet, self.probes("tcp").next().is_some()) {
            (true, true) => ("internet", counted(sites, "service")),
            (true, false) => ("internet", counted(sites, "website")),
            (false, true) => ("services", sites.to_string()),
            (false, false) if sites > 0.0 => ("websites", sites.to_string()),
            (false, false) => ("network", String::new()),
        };

        let probed: Vec<&Series> = self.probes("web").chain(self.probes("tcp")).collect();
        let up = probed.iter().filter(|one| named::value(one) > Some(0.0));
        let value = (!probed.is_empty()).then(|| format!("{} of {count} up", up.count()));
        let alike = self
            .of_kind(*kind)
            .filter(|(_, one)| one.word == judged.word);
        let trouble = match alike.count() {
            count @ 2.. if *kind == Kind::Website => {
                format!(
                    "{} and {} more: {}",
                    words::name(worst),
                    count - 1,
                    judged.word
                )
            }
            _ => format!("{}: {}", words::name(worst), judged.word),
        };
        Some(Service {
            name,
            ups: None,
            state: judged.verdict.into(),
            value: value.unwrap_or_default(),
            trouble: (judged.verdict > Verdict::Healthy).then_some(trouble),
            alerts: Vec::new(),
        })
    }

    /// The seconds that an answer took. One address can be the gateway and the DNS server.
    pub(super) fn took(&self, layer: &str, target: &str) -> Option<f64> {
        let is_it = |one: &&Series| (one.label("layer"), one.label("target")) == (layer, target);
        named::value(self.answer.all("took").iter().find(is_it)?)
    }

    /// `certificate ends in 60 days`.
    pub(super) fn certificate(&self, target: &str) -> Option<String> {
        Some(match self.number("expires", "target", target)? {
            ..=0.0 => "certificate has expired".to_owned(),
            left => format!("certificate ends in {}", seconds(left)),
        })
    }
}

impl Service {
    pub(super) fn is_named_by(&self, alert: &Labels) -> bool {
        match &self.ups {
            Some(ups) => is_about(alert, Kind::Ups, ups),
            None => {
                let target = label(alert, "target");
                is_about(alert, Kind::Network, "") || is_about(alert, Kind::Website, target)
            }
        }
    }
}

/// Whether an alert is about this UPS or website, or about any layer of the network.
pub(crate) fn is_about(alert: &Labels, kind: Kind, name: &str) -> bool {
    let is_listed = kind.has_alert(label(alert, "alertname"));
    match kind {
        // An exporter for NUT may give its only UPS no name.
        Kind::Ups => label(alert, "ups") == name && (is_listed || !name.is_empty()),
        // Backups and the router have targets too, but on a host.
        Kind::Website => {
            alert.get("target").is_some_and(|target| target == name)
                && !alert.contains_key("instance")
        }
        _ => is_listed,
    }
}
