//! The queries in the JSON of a dashboard. Its variables are filled in as if "All" was selected for
//! each.

use serde_json::Value;

/// A query.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PanelQuery {
    /// The title of its panel, or the name of its variable.
    pub place: String,
    /// The expression in the file.
    pub raw: String,
    /// The expression with Grafana's variables filled in.
    pub expr: String,
    /// The legend of its series.
    pub legend: String,
}

/// The queries of all panels.
#[must_use]
pub fn panels(dashboard: &Value) -> Vec<PanelQuery> {
    list(dashboard, "panels")
        .iter()
        .flat_map(in_panel)
        .collect()
}

/// The queries of one panel.
#[must_use]
pub fn in_panel(panel: &Value) -> Vec<PanelQuery> {
    let step = text(panel, "interval")
        .strip_suffix('m')
        .and_then(|minutes| minutes.parse::<u64>().ok())
        .map_or(15, |minutes| minutes * 60);
    let query = |target: &Value| {
        let raw = text(target, "expr");
        PanelQuery {
            place: text(panel, "title"),
            expr: filled(&raw, step),
            raw,
            legend: text(target, "legendFormat"),
        }
    };
    list(panel, "targets").iter().map(query).collect()
}

/// The queries of all variables, as expressions with one series for each value.
#[must_use]
pub fn variables(dashboard: &Value) -> Vec<PanelQuery> {
    let query = |variable: &Value| {
        let raw = text(variable, "definition");
        let (selector, label) = raw
            .strip_prefix("label_values(")?
            .strip_suffix(')')?
            .rsplit_once(", ")?;
        let expr = filled(&format!("group by ({label}) ({selector})"), 15);
        Some(PanelQuery {
            place: text(variable, "name"),
            raw: raw.clone(),
            expr,
            legend: String::new(),
        })
    };
    list(&dashboard["templating"], "list")
        .iter()
        .filter_map(query)
        .collect()
}

pub(super) fn list(value: &Value, key: &str) -> Vec<Value> {
    value[key].as_array().cloned().unwrap_or_default()
}

pub(super) fn text(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_default().to_owned()
}

/// Fills in Grafana's variables: for the last six hours with a point every `step` seconds, with
/// "All" selected, and with the default scrape interval of a data source.
fn filled(raw: &str, step: u64) -> String {
    let times = [
        ("$__rate_interval", (step + 15).max(60)),
        ("$__interval", step),
        ("$__range", 6 * 3600),
    ];
    let mut text = times.iter().fold(raw.to_owned(), |text, (name, seconds)| {
        text.replace(name, &format!("{seconds}s"))
    });
    while let Some(at) = text.find("~\"$") {
        let end = text[at + 2..]
            .find('"')
            .map_or(text.len(), |length| at + 2 + length);
        text.replace_range(at + 2..end, ".*");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn queries_of_panels_and_variables_are_found() {
        let dashboard = json!({
            "panels": [{"title": "row"}, {"title": "Errors", "interval": "5m", "targets": [
                {"expr": "rate(a_total{job=~\"$job\",b=\"c\"}[$__rate_interval])", "legendFormat": "{{b}}"}]}],
            "templating": {"list": [{"name": "datasource"}, {"name": "pool", "definition": "label_values(a{job=~\"$job\"}, pool)"}]},
        });
        let found = panels(&dashboard);
        assert_eq!((found.len(), found[0].place.as_str()), (1, "Errors"));
        assert_eq!(found[0].expr, "rate(a_total{job=~\".*\",b=\"c\"}[315s])");
        let found = variables(&dashboard);
        assert_eq!(
            (found.len(), found[0].expr.as_str()),
            (1, "group by (pool) (a{job=~\".*\"})")
        );
    }
}
