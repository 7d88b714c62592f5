//! The trend of a file system, which needs more days of data than the situations of `shown` have.

use std::time::Duration;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::peer;
use gjallarhorn_rig::place::temporary;
use gjallarhorn_suite::dashboards::queries;
use serde_json::json;

/// Each mount point, and its free bytes at each hour of eight days. The disk of `/renamed` has
/// another device after a reboot.
const FREE: [(&str, &str, &str); 5] = [
    ("/filling", "sda", "4320-10x192"),
    ("/shrinking", "sdb", "1000+10x192"),
    ("/new", "sdc", "_x144 1200-10x48"),
    ("/renamed", "sdd", "5000x179"),
    ("/renamed", "sde", "_x180 4300x12"),
];
/// Each mount point, with "In a day", "In a week" and "Full in".
const SHOWN: [(&str, [Option<i32>; 3]); 4] = [
    ("/filling", [Some(240), Some(1680), Some(10)]),
    ("/shrinking", [Some(-240), Some(-1680), Some(365)]),
    ("/new", [Some(240), None, Some(3)]),
    ("/renamed", [Some(700), Some(700), Some(43)]),
];

#[test]
#[ignore = "needs Prometheus"]
fn a_file_system_shows_its_growth_and_when_it_will_be_full() -> Result<()> {
    let dashboard = super::generated()?
        .into_iter()
        .find(|one| one["uid"] == "gjallarhorn-hosts")
        .context("find the dashboard")?;
    let mut columns = queries::panels(&dashboard);
    columns.retain(|query| query.place == "File systems" && query.raw.contains(" offset "));
    assert_eq!(columns.len(), 3);
    let input = FREE.map(|(point, device, values)| {
        let labels = format!("instance='odin',mountpoint='{point}',device='{device}'");
        json!({"series": format!("host_filesystem_avail_bytes{{{labels}}}"), "values": values})
    });
    let column = |(at, query): (usize, &queries::PanelQuery)| {
        let samples = SHOWN.iter().filter_map(|(point, values)| {
            let labels = format!("{{instance='odin',mountpoint='{point}'}}");
            Some(json!({"labels": labels, "value": values[at]?}))
        });
        json!({"expr": query.expr, "eval_time": "8d", "exp_samples": samples.collect::<Vec<_>>()})
    };
    let columns: Vec<_> = columns.iter().enumerate().map(column).collect();
    let test = json!({"interval": "1h", "input_series": input, "promql_expr_test": columns});
    let folder = temporary()?;
    let file = folder.path().join("trend.yaml");
    let tests = json!({"evaluation_interval": "1h", "tests": [test]});
    std::fs::write(&file, tests.to_string())?;
    let promtool = peer("promtool").args(["test", "rules"]).arg(file);
    promtool.run(Duration::from_secs(300)).map(drop)
}
