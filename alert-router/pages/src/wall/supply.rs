//! Power and internet: what each UPS says, and what the probes find.

use std::collections::BTreeSet;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_engine::Labels;

use super::named;
use super::numbers::KNOWN_FOR;
use super::tile::{Alert, State, label};
use super::words::{self, counted, seconds, share};

/// The alerts about the network. They name no host.
const NETWORK_ALERTS: [&str; 6] = [
    "GatewayDown",
    "InternetDown",
    "DnsDown",
    "WebsiteDown",
    "WebsiteCertExpiring",
    "PortDown",
];
/// The layers of the network from the inside out, and what a person calls them.
pub(super) const LAYERS: [(&str, &str); 5] = [
    ("gateway", "gateway"),
    ("internet", "internet"),
    ("dns", "DNS"),
    ("web", "website"),
    ("tcp", "port"),
];
/// The value of "answers" for a website that shows only a login.
pub(super) const LOGIN_ONLY: f64 = -1.0;

/// As the rules, it also takes the metrics of blackbox_exporter, and of two exporters for NUT.
pub(super) fn query() -> String {
    let status = "house_ups_status or network_ups_tools_ups_status or nut_ups_status";
    let on_battery = format!(
        "{} or 0 * group by (ups) ({status}) \
         or NaN * group by (ups) (last_over_time(house_ups_up[{KNOWN_FOR}s]))",
        ups_has("OB")
    );
    let as_web = r#""layer", "web", "", """#;
    // A layer is missed, and not a target: the gateway may get another address.
    let answers = format!(
        "max by (layer, target) (house_probe_success \
         or {LOGIN_ONLY} * label_replace(house_website_login_only, {as_web}) or label_replace(\
         probe_success{{layer=~\"gateway|internet|dns|web\"}}, \"target\", \"$1\", \"instance\", \"(?:https?://)?(.+)\")) \
         or on (layer) NaN * group by (layer) (last_over_time(house_probe_success[{KNOWN_FOR}s]) \
         or label_replace(last_over_time(house_website_login_only[{KNOWN_FOR}s]), {as_web}))"
    );
    named::query([
        ("on battery", on_battery.as_str()),
        (
            "calibrates",
            "max by (ups) (house_ups_status{status=\"CAL\"})",
        ),
        ("is off", &ups_has("OFF")),
        ("is bypassed", &ups_has("BYPASS")),
        ("is overloaded", &ups_has("OVER")),
        ("charge", "min by (ups) (house_ups_battery_charge_ratio)"),
        ("lasts", "min by (ups) (house_ups_battery_runtime_seconds)"),
        ("ups load", "max by (ups) (house_ups_load_ratio)"),
        ("answers", &answers),
        (
            "took",
            "min by (layer, target) (house_probe_duration_seconds)",
        ),
        (
            "expires",
            "max by (target) (house_certificate_expiry_timestamp_seconds) - time()",
        ),
    ])
}

/// The query for whether a status of each UPS is set.
fn ups_has(status: &str) -> String {
    format!(
        "max by (ups) (house_ups_status{{status=\"{status}\"}} or network_ups_tools_ups_status{{flag=\"{status}\"}} \
         or nut_ups_status{{status=\"{status}\"}})"
    )
}

/// The response to [`query`].
#[derive(Clone, Debug, Default)]
pub(super) struct Supply(pub(super) Vec<Series>);

/// A UPS, or the network.
#[derive(Clone, Debug)]
pub(super) struct Service {
    pub(super) name: &'static str,
    /// The name of the UPS; `None` for the network.
    pub(super) ups: Option<String>,
    pub(super) state: State,
    pub(super) value: String,
    /// What its numbers show to be wrong or unknown.
    pub(super) trouble: Option<String>,
    pub(super) alerts: Vec<Alert>,
}

impl Supply {
    /// The same services when their numbers are not known.
    pub(super) fn unknown(&self) -> Supply {
        let mut unknown = self.clone();
        for series in &mut unknown.0 {
            "NaN".clone_into(&mut series.value.1);
        }
        unknown
    }

    pub(super) fn services(&self, alerts: &[Alert], has_rules: bool) -> Vec<Service> {
        let names = named::all(&self.0, "on battery").map(|one| one.label("ups"));
        let names: BTreeSet<&str> = names.collect();
        let mut services: Vec<Service> = names.into_iter().map(|ups| self.power(ups)).collect();
        if named::all(&self.0, "answers").next().is_some() {
            services.push(self.network());
        }
        for service in &mut services {
            let best = if has_rules { State::Ok } else { State::Unknown };
            let own = alerts.iter().filter(|one| service.is_named_by(&one.labels));
            service.alerts = own.cloned().collect();
            let states = service.alerts.iter().map(|alert| alert.state);
            service.state = states.fold(service.state.max(best), State::max);
            service.alerts.retain(|alert| alert.state > State::Unknown);
        }
        services
    }

    /// A number of the UPS or target that `key` and `value` name.
    pub(super) fn number(&self, name: &str, key: &str, value: &str) -> Option<f64> {
        let series = named::all(&self.0, name).find(|one| one.label(key) == value);
        series.and_then(named::value)
    }

    pub(super) fn probes<'a>(&'a self, layer: &'a str) -> impl Iterator<Item = &'a Series> {
        named::all(&self.0, "answers").filter(move |one| one.label("layer") == layer)
    }

    fn power(&self, ups: &str) -> Service {
        let number = |name| self.number(name, "ups", ups);
        let (state, trouble) = match number("on battery") {
            None => (State::Unknown, Some("no data")),
            // A UPS that measures its battery is on battery on purpose.
            Some(1.0) if number("calibrates") != Some(1.0) => (State::Warning, Some("power cut")),
            Some(_) if number("is off") == Some(1.0) => (State::Warning, Some("switched off")),
            Some(_) if number("is overloaded") == Some(1.0) => (State::Warning, Some("overloaded")),
            Some(_) if number("is bypassed") == Some(1.0) => (State::Warning, Some("on bypass")),
            Some(_) => (State::Ok, None),
        };
        let charge = number("charge").map(|charge| format!("battery {}", share(charge)));
        let lasts = number("lasts").map(|lasts| format!("{:.0}\u{a0}min", lasts / 60.0));
        Service {
            name: "power",
            ups: Some(ups.to_owned()),
            state,
            value: Vec::from_iter(charge.into_iter().chain(lasts)).join(", "),
            trouble: trouble.map(str::to_owned),
            alerts: Vec::new(),
        }
    }

    /// The probes of websites and ports.
    fn sites(&self) -> impl Iterator<Item = &Series> {
        self.probes("web").chain(self.probes("tcp"))
    }

    fn network(&self) -> Service {
        let sites: Vec<f64> = self.sites().filter_map(named::value).collect();
        let up = sites.iter().filter(|answers| **answers > 0.0).count();
        let all = sites.len() as f64;

        // Websites of the house show nothing about the internet.
        let has = |layer| self.probes(layer).next().is_some();
        let (name, count) = match (has("internet"), has("web"), has("tcp")) {
            (true, _, true) => ("internet", counted(all, "service")),
            (true, _, false) => ("internet", counted(all, "website")),
            (false, _, true) => ("services", all.to_string()),
            (false, true, false) => ("websites", all.to_string()),
            (false, false, false) => ("network", String::new()),
        };
        let mut value = String::new();
        if !sites.is_empty() {
            value = format!("{up} of {count} up");
        }
        let (state, trouble) = self.network_trouble().unzip();
        Service {
            name,
            ups: None,
            state: state.unwrap_or(State::Ok),
            value,
            trouble,
            alerts: Vec::new(),
        }
    }

    /// The innermost layer that fails, as in the rules.
    fn network_trouble(&self) -> Option<(State, String)> {
        let best = |layer| self.probes(layer).filter_map(named::value).reduce(f64::max);
        let is_down = |one: &&Series| named::value(one) == Some(0.0);
        // Some gateways ignore pings.
        let words = if best("gateway") == Some(0.0) && best("internet") != Some(1.0) {
            "gateway does not answer".to_owned()
        } else if best("internet") == Some(0.0) {
            "no internet".to_owned()
        } else if best("dns") == Some(0.0) {
            "names are not resolved".to_owned()
        } else if let Some(site) = self.sites().find(is_down) {
            format!("{} is down", words::name(site.label("target")))
        } else if named::all(&self.0, "answers").any(|one| named::value(one).is_none()) {
            return Some((State::Unknown, "no data".to_owned()));
        } else {
            let is_login = |one: &&Series| named::value(one) == Some(LOGIN_ONLY);
            let site = words::name(self.sites().find(is_login)?.label("target"));
            return Some((State::Unknown, format!("{site}: login only")));
        };
        Some((State::Warning, words))
    }

    /// The seconds that an answer took. One address can be the gateway and the DNS server.
    pub(super) fn took(&self, layer: &str, target: &str) -> Option<f64> {
        let is_it = |one: &&Series| (one.label("layer"), one.label("target")) == (layer, target);
        named::value(named::all(&self.0, "took").find(is_it)?)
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
    pub(super) fn has_alert_about(&self, target: &str) -> bool {
        let mut alerts = self.alerts.iter();
        alerts.any(|alert| label(&alert.labels, "target") == target)
    }

    pub(super) fn is_named_by(&self, alert: &Labels) -> bool {
        let name = label(alert, "alertname");
        match &self.ups {
            // An exporter for NUT may give its only UPS no name.
            Some(ups) if ups.is_empty() => {
                matches!(name, "MainsLost" | "UpsNotProtecting") || name.starts_with("UpsBattery")
            }
            Some(ups) => label(alert, "ups") == ups,
            None => NETWORK_ALERTS.contains(&name),
        }
    }
}
