//! Two failed units, full disks, disks with bad sectors and dead websites. One of each is accepted.

use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};

use anyhow::ensure;
use gjallarhorn_rig::place::program;
use gjallarhorn_rig::wait::until;

use super::phone::{Home, TOLD};
use super::*;

const SETTINGS: &str = "HostUnitFailed: {hosts: {odin: {units: {'nvidia-*': off}}}}, \
    HostDiskFilling: {mountpoints: {/scratch: off, '/mnt/*': 99, /mnt/strict: 70}}, \
    SmartErrorsGrowing: {disks: {OLD8: 8}}, WebsiteDown: {websites: {old.lan: off}}";
/// The alerts that fire, by the names of their things.
const FIRING: &str = r#"group by (thing) (label_join(
    ALERTS{alertname=~"HostUnitFailed|HostDiskFilling|SmartErrorsGrowing|WebsiteDown",alertstate="firing"},
    "thing", " ", "instance", "device", "serial", "target"))"#;

/// The samples of odin. `is_repaired` is about the faults that are not accepted.
fn samples(is_repaired: bool, old_sectors: u64) -> Vec<(String, u64)> {
    let bad = u64::from(!is_repaired);
    let mut all = vec![
        (
            r#"host_unit_state{name="nvidia-persistenced.service",state="failed"}"#.to_owned(),
            1,
        ),
        ("host_units_failed{}".to_owned(), 1 + bad),
        ("gjallarhorn_build_info{}".to_owned(), 1),
        (r#"host_name_info{nodename="odin"}"#.to_owned(), 1),
        match is_repaired {
            true => (
                r#"host_unit_recovered{name="ollama.service"}"#.to_owned(),
                1,
            ),
            false => (
                r#"host_unit_state{name="ollama.service",state="failed"}"#.to_owned(),
                1,
            ),
        },
    ];
    for (device, at, free) in [("sdb", "/scratch", 1), ("sdc", "/data", 60 - 59 * bad)] {
        all.extend(mount(device, at, free));
    }
    for (serial, pending) in [("OLD8", old_sectors), ("NEW1", 3 * bad)] {
        all.extend([
            (
                format!(
                    r#"smart_disk_info{{serial="{serial}",name="{serial}",device="{serial}"}}"#
                ),
                1,
            ),
            (format!(r#"smart_disk_failing{{serial="{serial}"}}"#), 0),
            (
                format!(r#"smart_disk_errors{{serial="{serial}",kind="pending"}}"#),
                pending,
            ),
            (
                format!(r#"smart_disk_errors_new{{serial="{serial}",kind="pending"}}"#),
                0,
            ),
        ]);
    }
    for (target, works) in [("old.lan", 0), ("wiki.lan", 1 - bad)] {
        all.push((
            format!(r#"house_probe_success{{layer="web",target="{target}"}}"#),
            works,
        ));
    }
    all
}

/// A file system of 100 GiB.
fn mount(device: &str, at: &str, free: u64) -> [(String, u64); 2] {
    [("size", 100), ("avail", free)].map(|(what, gibibytes)| {
        let labels = format!(r#"device="{device}",mountpoint="{at}""#);
        (
            format!("host_filesystem_{what}_bytes{{{labels}}}"),
            gibibytes << 30,
        )
    })
}

#[test]
#[ignore = "needs promtool and Helm"]
fn only_the_other_things_ring_with_the_rules_of_the_router_and_the_chart_and_the_plain_ones()
-> Result<()> {
    let folder = temporary()?;
    let (path, settings) = (
        |name| folder.path().join(name),
        format!("alerts: {{{SETTINGS}}}"),
    );
    write(&of_router(&settings)?, &path("own.yml"))?;
    write(&of_chart(&helm()?, &settings)?, &path("chart.yml"))?;
    fs::write(path("alerts.yaml"), settings)?;
    fs::write(path("router.yaml"), "")?;
    Program::new("router", program("gjallarhorn-router")?)
        .args(["rules", "--plain", "--config", "router.yaml", "plain"])
        .within(folder.path())
        .run(TIMEOUT)?;

    // The old disk gets its ninth bad sector after 70 minutes. Only odin's unit is accepted.
    let mut input = Vec::new();
    let more = [
        mount("sdd", "/mnt/loose", 4),
        mount("sde", "/mnt/strict", 25),
    ]
    .concat();
    for ((series, first), (_, last)) in samples(false, 8).into_iter().zip(samples(false, 9)) {
        input.push((series, "odin", format!("{first}x69 {last}x9")));
    }
    input.extend(
        more.into_iter()
            .map(|(series, value)| (series, "odin", format!("{value}x79"))),
    );
    input.push((input[0].0.clone(), "thor", "1x79".to_owned()));
    let input = Vec::from_iter(input.iter().map(|(series, host, values)| {
        let own = format!(r#"{{job="gjallarhorn-exporter",instance="{host}","#);
        (series.replacen('{', &own, 1), values.as_str())
    }));

    let others = [
        "odin   ",
        "thor   ",
        "odin sdc  ",
        "odin sde  ",
        "odin  NEW1 ",
        "   wiki.lan",
    ];
    let all = others.iter().chain(&["odin  OLD8 "]);
    let all = Vec::from_iter(all.map(|thing| format!("{{thing={thing:?}}}")));
    let all = Vec::from_iter(all.iter().map(String::as_str));
    let units = r#"group by (name) (ALERTS{alertname="HostUnitFailed",instance="odin"})"#;
    for rules in ["own.yml", "chart.yml", "plain/*.yaml"] {
        let wanted = [
            ("68m", FIRING, &all[..others.len()]),
            ("68m", units, &[r#"{name="ollama.service"}"#][..]),
            ("74m", FIRING, &all[..]),
        ];
        expect(&[&path(rules)], &input, &wanted).context(rules)?;
    }
    Ok(())
}

/// Deletes the lines of the other things.
fn keep_only(setting: &mut Value, thing: &str) {
    if let Some(keys) = setting.as_object_mut() {
        keys.retain(|name, value| value.is_object() || name == thing);
        keys.values_mut().for_each(|below| keep_only(below, thing));
    }
}

/// Serves the newest samples.
fn serve(samples: Arc<Mutex<Vec<(String, u64)>>>) -> Result<u16> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let port = listener.local_addr()?.port();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let _ = stream.read(&mut [0; 2048]);
            let samples = gjallarhorn_service::lock(&samples).clone().into_iter();
            let page =
                String::from_iter(samples.map(|(series, value)| format!("{series} {value}\n")));
            let _ = write!(
                stream,
                "HTTP/1.0 200 OK\r\ncontent-type: text/plain; version=0.0.4\r\n\r\n{page}"
            );
        }
    });
    Ok(port)
}

#[test]
#[ignore = "needs Prometheus and Alertmanager"]
fn slowly_the_printed_lines_end_four_alerts_and_the_house_is_green_after_the_other_repairs()
-> Result<()> {
    let served = Arc::new(Mutex::new(samples(false, 8)));
    let home = Home::with(serve(served.clone())?, &["odin"])?;
    let quick = json!({"HostUnitFailed": {"for": 0}, "HostDiskFilling": {"for": 0}, "WebsiteDown": {"for": 0}});
    let apply = |alerts: &Value| {
        home.apply(
            alerts
                .to_string()
                .strip_prefix('{')
                .and_then(|text| text.strip_suffix('}'))
                .unwrap_or_default(),
        )
    };
    apply(&quick)?;

    // `explain` has the lines for each alert of a message.
    let mut settings = quick.clone();
    for (alert, thing) in [
        ("HostUnitFailed", "nvidia-persistenced.service"),
        ("HostDiskFilling", "/scratch"),
        ("SmartErrorsGrowing", "OLD8"),
        ("WebsiteDown", "old.lan"),
    ] {
        home.shows("", thing)?;
        let said = home.says(&["explain", alert])?;
        let lines = &said[said.find("\nalerts:").context(said.clone())?..];
        let mut all = yaml_serde::from_str::<Value>(lines)?["alerts"][alert].take();
        keep_only(&mut all, thing);
        settings[alert] = all;
        settings[alert]["for"] = 0.into();
    }
    ensure!(
        settings["SmartErrorsGrowing"]["disks"] == json!({"OLD8": 8}),
        "{settings}"
    );
    let said = apply(&settings)?;
    ensure!(!said.contains("knows no"), "{said}");

    let status =
        || Ok::<Value, anyhow::Error>(serde_json::from_str(&home.says(&["status", "--json"])?)?);
    let becomes = |verdict: &str, accepted: usize| {
        let is_it = |status: &Value| {
            status["verdict"] == verdict
                && status["accepted"].as_array().map(Vec::len) == Some(accepted)
        };
        until(verdict, 3 * TOLD, || status().ok().filter(is_it))
            .with_context(|| home.says(&["status"]).unwrap_or_default())
    };
    becomes("warning", 4)?;
    home.never_shows(&["✅", "❔"])?;
    let history = home.says(&["history"])?;
    ensure!(!history.contains("(over"), "{history}");

    *served.lock().unwrap() = samples(true, 8);
    becomes("healthy", 4)?;
    let said = home.says(&["status"])?;
    ensure!(
        said.contains("disk OLD8 on odin (SmartErrorsGrowing: up to 8 errors)"),
        "{said}"
    );
    home.prints(&said);

    *served.lock().unwrap() = samples(true, 9);
    ensure!(home.shows("🟠", "9 unreadable sectors")?.rang());
    becomes("warning", 3).map(drop)
}
