//! When the changed rules fire and clear, by promtool.

use gjallarhorn_rig::place::program;

use super::*;

fn with(settings: &str, input: &[(String, &str)], wanted: &[(&str, &str, &[&str])]) -> Result<()> {
    let folder = temporary()?;
    let rules = of_router(settings)?;
    let file = folder.path().join("rules.yaml");
    write(&rules, &file)?;
    expect(&[&file], input, wanted)
}

#[test]
#[ignore = "needs promtool"]
fn the_value_at_which_an_alert_clears_moves_with_its_threshold() -> Result<()> {
    // 94.5 %, 95.5 %, 93.5 % and 92.5 % full.
    let input = pool("odin", "tank", "55x19 45x19 65x9 75x9");
    let query = "group(ALERTS{alertname=\"ZfsPoolCapacity\"})";
    let wanted: [(_, _, &[&str]); 4] = [
        ("34m", query, &[]),
        ("35m", query, &["{}"]),
        ("49m", query, &["{}"]),
        ("50m", query, &[]),
    ];
    with(TANK_AND_PI, &input, &wanted)
}

#[test]
#[ignore = "needs promtool"]
fn a_host_is_found_with_its_domain_and_port_and_no_other_one() -> Result<()> {
    let hosts = [
        "pi-3",
        "pi-3:19134",
        "PI-3.lan:19134",
        "pi-30",
        "api-3",
        "10.0.0.1:19134",
        "10.0.0.14:19134",
        "10x0.0.1",
    ];
    let firing = ["pi-30", "api-3", "10.0.0.14:19134", "10x0.0.1"]
        .map(|host| format!("{{instance=\"{host}\"}}"));
    let wanted = (
        "5m",
        "group by (instance) (ALERTS{alertname=\"PiThrottled\"})",
        &firing.each_ref().map(String::as_str)[..],
    );
    with(
        "alerts: {PiThrottled: {hosts: {pi-3: off, 10.0.0.1: off}}}",
        &hosts.map(throttled),
        &[wanted],
    )
}

#[test]
#[ignore = "needs promtool"]
fn the_settings_of_a_host_and_of_a_pool_add_up() -> Result<()> {
    let settings = "alerts: {ZfsPoolCapacity: {threshold: 80, pools: {tank: 95, 'a.b (c)': off}, \
                    hosts: {odin: {for: 2m, severity: critical, pools: {usb: 50}}}}}";
    let pools = [
        ("odin", "tank", "75"),
        ("odin", "usb", "400"),
        ("odin", "media", "150"),
        ("odin", "a.b (c)", "75"),
    ];
    let more = [
        ("loki", "tank", "45"),
        ("loki", "usb", "400"),
        ("loki", "axb c", "150"),
    ];
    let free: Vec<String> = pools
        .iter()
        .chain(&more)
        .map(|(.., free)| format!("{free}x20"))
        .collect();
    let input = pools
        .iter()
        .chain(&more)
        .zip(&free)
        .flat_map(|((host, name, _), free)| pool(host, name, free));
    let query = "group by (instance, pool, severity) (ALERTS{alertname=\"ZfsPoolCapacity\"})";
    let all = [
        ("odin", "usb", "critical"),
        ("odin", "media", "critical"),
        ("loki", "tank", "warning"),
        ("loki", "axb c", "warning"),
    ]
    .map(|(host, pool, severity)| {
        format!("{{instance=\"{host}\",pool=\"{pool}\",severity=\"{severity}\"}}")
    });
    let all = all.each_ref().map(String::as_str);
    let wanted = [
        ("1m", query, &[][..]),
        ("14m", query, &all[..2]),
        ("15m", query, &all),
    ];
    with(settings, &Vec::from_iter(input), &wanted)
}

#[test]
#[ignore = "needs promtool"]
fn the_critical_rule_still_takes_over_from_its_warning_if_both_have_one_severity() -> Result<()> {
    let series =
        |name: &str| format!("{name}{{job=\"j\",instance=\"odin\",target=\"nas\",item=\"home\"}}");
    let input = [
        (series("backup_lost_total"), "0 1x30"),
        (
            series("backup_last_success_timestamp_seconds"),
            "100 1x8 0x20",
        ),
    ];
    let query = "group by (severity, default_severity) (ALERTS{alertname=\"BackupLost\"})";
    let wanted: [(_, _, &[&str]); 3] = [
        ("9m", query, &["{severity=\"warning\"}"]),
        ("14m", query, &["{severity=\"warning\"}"]),
        (
            "18m",
            query,
            &["{severity=\"warning\",default_severity=\"critical\"}"],
        ),
    ];
    with(
        "alerts: {BackupLost: {backups: {nas: {severity: warning}}}}",
        &input,
        &wanted,
    )
}

#[test]
#[ignore = "needs promtool"]
fn the_plain_rules_do_what_the_settings_say() -> Result<()> {
    let folder = temporary()?;
    fs::write(folder.path().join("alerts.yaml"), TANK_AND_PI)?;
    fs::write(folder.path().join("router.yaml"), "")?;
    Program::new("router", program("gjallarhorn-router")?)
        .args(["rules", "--plain", "--config", "router.yaml", "plain"])
        .within(folder.path())
        .run(TIMEOUT)?;
    has_tank_and_pi(&[&folder.path().join("plain/*.yaml")])
}
