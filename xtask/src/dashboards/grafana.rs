//! The JSON model of a dashboard (schema version 39, for Grafana 9.3 and newer), for import by hand
//! and by provisioning.

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::source::{Dashboard, PAGE, Panel};
use super::terms::Common;
use super::{missing, panel, promql};

/// The JSON of a dashboard.
///
/// # Errors
/// When an expression has an unknown term, or a panel does not say what it shows without data.
pub fn render(dashboard: &Dashboard, common: &Common) -> Result<Value> {
    Ok(json!({
        "__requires": requires(),
        "annotations": {"list": []},
        "description": dashboard.about,
        "editable": false,
        "graphTooltip": 1,
        "id": null,
        "links": [{"asDropdown": true, "icon": "external link", "includeVars": true, "keepTime": true,
            "tags": ["gjallarhorn"], "targetBlank": false, "title": "Gjallarhorn", "type": "dashboards", "url": ""}],
        "panels": panels(dashboard, common)?,
        "refresh": "5m",
        "schemaVersion": 39,
        "tags": ["gjallarhorn"],
        "templating": {"list": variables(dashboard, common)?},
        "time": {"from": format!("now-{}", dashboard.span), "to": "now"},
        "timepicker": {},
        "timezone": "browser",
        "title": dashboard.title,
        "uid": dashboard.uid,
        "version": 1,
    }))
}

fn requires() -> Value {
    let panel = |id: &str| json!({"type": "panel", "id": id, "name": id, "version": ""});
    json!([
        {"type": "grafana", "id": "grafana", "name": "Grafana", "version": "9.3.0"},
        {"type": "datasource", "id": "prometheus", "name": "Prometheus", "version": "1.0.0"},
        panel("stat"), panel("state-timeline"), panel("table"), panel("timeseries"),
    ])
}

fn variables(dashboard: &Dashboard, common: &Common) -> Result<Vec<Value>> {
    let source = json!({"current": {}, "hide": 0, "includeAll": false, "label": "Data Source", "multi": false,
        "name": "datasource", "options": [], "query": "prometheus", "refresh": 1, "regex": "", "type": "datasource"});
    let job = dashboard
        .variables
        .first()
        .map(|first| variable("job", &metric(&first.of)));
    let rest = dashboard.variables.iter().enumerate();
    let rest = rest.map(|(at, one)| {
        Ok(variable(
            &one.label,
            &common.expand(&one.of, &dashboard.variables[..at])?,
        ))
    });
    std::iter::once(source)
        .chain(job)
        .map(Ok)
        .chain(rest)
        .collect()
}

/// The metric of a selector. The variable `job` has the jobs with this metric.
fn metric(selector: &str) -> String {
    selector.split('{').next().unwrap_or_default().to_owned()
}

/// "All" also selects series without the label, such as an alert about the whole cluster.
fn variable(label: &str, selector: &str) -> Value {
    let query = format!("label_values({selector}, {label})");
    json!({"allValue": ".*", "current": {"selected": true, "text": ["All"], "value": ["$__all"]},
        "datasource": panel::datasource(), "definition": query, "hide": 0, "includeAll": true, "label": label, "multi": true,
        "name": label, "options": [], "query": {"query": query, "refId": "choices"}, "refresh": 2, "regex": "",
        "sort": 1, "type": "query"})
}

/// All panels with their positions: rows from top to bottom, panels from left to right.
fn panels(dashboard: &Dashboard, common: &Common) -> Result<Vec<Value>> {
    let mut rows = dashboard.rows.clone();
    let first = rows
        .first_mut()
        .filter(|row| row.panels.len() >= dashboard.exporters_after)
        .context("the first row has too few panels")?;
    let mut exporters = common.exporters(dashboard);
    // It is as high as the panel before it, so that it leaves no hole.
    if let Some(before) = first.panels[..dashboard.exporters_after].last() {
        exporters.size = Some((exporters.size().0, before.size().1));
    }
    first.panels.insert(dashboard.exporters_after, exporters);
    let (mut layout, mut all) = (Layout::default(), Vec::new());
    for row in &rows {
        if !row.row.is_empty() {
            all.push(layout.heading(&row.row));
        }
        for panel in &row.panels {
            let expressions =
                expressions(dashboard, panel, common).with_context(|| panel.title.clone())?;
            let (width, height) = panel.size();
            let place = layout.place(width, height);
            all.push(panel::render(panel, layout.id, &place, &expressions));
        }
    }
    Ok(all)
}

fn expressions(dashboard: &Dashboard, panel: &Panel, common: &Common) -> Result<Vec<String>> {
    let complete = missing::expressions(panel, panel.role.as_ref().unwrap_or(&dashboard.role))?;
    let expand = |text: &String| {
        Ok(promql::laid_out(
            &common.expand(text, &dashboard.variables)?,
        ))
    };
    complete.iter().map(expand).collect()
}

/// The position of the next panel.
#[derive(Default)]
struct Layout {
    id: u32,
    x: u8,
    y: u32,
    /// Height of the tallest panel on this line.
    line: u8,
}

impl Layout {
    fn heading(&mut self, title: &str) -> Value {
        let place = self.place(PAGE, 1);
        json!({"collapsed": false, "gridPos": place, "id": self.id, "panels": [], "title": title, "type": "row"})
    }

    fn place(&mut self, width: u8, height: u8) -> Value {
        if self.x + width > PAGE {
            (self.x, self.y, self.line) = (0, self.y + u32::from(self.line), 0);
        }
        let place = json!({"h": height, "w": width, "x": self.x, "y": self.y});
        self.x += width;
        self.line = self.line.max(height);
        self.id += 1;
        place
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panel_that_does_not_fit_is_on_the_next_line() {
        let mut layout = Layout::default();
        assert_eq!(
            layout.place(24, 1),
            json!({"h": 1, "w": 24, "x": 0, "y": 0})
        );
        assert_eq!(
            layout.place(12, 8),
            json!({"h": 8, "w": 12, "x": 0, "y": 1})
        );
        assert_eq!(
            layout.place(12, 4),
            json!({"h": 4, "w": 12, "x": 12, "y": 1})
        );
        assert_eq!(layout.place(6, 4), json!({"h": 4, "w": 6, "x": 0, "y": 9}));
    }
}
