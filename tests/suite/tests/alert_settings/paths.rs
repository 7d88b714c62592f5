//! The packages, the chart, Kustomize and Compose have the same alerts by default.

use gjallarhorn_suite::phone::Phone;
use gjallarhorn_suite::{promtool, tree};

use super::*;

/// The name and severity of each alerting rule, sorted. One that is loaded twice is there twice.
fn alerts<'a>(rules: impl Iterator<Item = &'a Value>) -> Vec<String> {
    let alerting = rules.filter(|rule| rule["alert"].is_string());
    let name = |rule: &Value| format!("{} {}", rule["alert"], rule["labels"]["severity"]);
    let mut names = Vec::from_iter(alerting.map(name));
    names.sort();
    names
}

fn of_groups(groups: &Groups) -> Vec<String> {
    alerts(groups.values().flatten())
}

/// The alerts of overlays that are applied together.
fn of_kustomize(overlays: &[&str]) -> Result<Vec<String>> {
    let mut objects = Vec::new();
    for overlay in overlays {
        let text = Program::new("kubectl", Path::new(&helm()?).with_file_name("kubectl"))
            .arg("kustomize")
            .arg(checkout().join("deploy/kustomize").join(overlay))
            .run(TIMEOUT)?;
        for document in yaml_serde::Deserializer::from_str(&text) {
            objects.push(Value::deserialize(document)?);
        }
    }
    objects.retain(|object| object["kind"] == "PrometheusRule");
    let by_name = |object: &Value| object["metadata"]["name"].to_string();
    let names = std::collections::BTreeSet::from_iter(objects.iter().map(by_name));
    assert_eq!(names.len(), objects.len(), "two objects have one name");
    let files = objects
        .iter()
        .map(|object| groups([&object["spec"]].into_iter()));
    let files = Vec::from_iter(files);
    Ok(alerts(files.iter().flat_map(Groups::values).flatten()))
}

#[test]
#[ignore = "needs Helm"]
fn what_setup_turns_on_is_on_in_every_way_to_install() -> Result<()> {
    let read = |file| tree::read(&checkout().join(file));
    // `setup` takes the comment sign from this line.
    let settings = read("deploy/debian/alerts.yaml")?;
    let settings = settings.replace("\n# other_exporters: ", "\nother_exporters: ");
    let of_setup = of_groups(&of_router(&settings)?);
    assert!(of_setup.iter().any(|name| name.contains("HostMemoryLow")));
    let compose = of_router(&read("deploy/compose/alerts.yaml")?)?;
    assert_eq!(of_groups(&compose), of_setup, "Compose");
    // The others are values of earlier releases.
    for values in ["alerts: {}", "house: [hosts]", "other_exporters: []"] {
        let chart = of_chart(&helm()?, values)?;
        assert_eq!(of_groups(&chart), of_setup, "the chart with {values}");
    }
    for overlay in ["microk8s", "microk8s-addon"] {
        assert_eq!(of_kustomize(&[overlay])?, of_setup, "{overlay}");
    }
    let all = of_groups(&of_router("other_exporters: all")?);
    assert_eq!(of_kustomize(&["microk8s", "house"])?, all);
    Ok(())
}

#[test]
#[ignore = "needs promtool and Helm"]
fn with_the_defaults_of_the_chart_only_the_host_without_memory_rings() -> Result<()> {
    let folder = temporary()?;
    let file = folder.path().join("rules.yaml");
    write(&of_chart(&helm()?, "alerts: {}")?, &file)?;
    let mut input = Vec::new();
    for (host, usable) in [("pi-1", 4e9), ("pi-2", 6e7)] {
        let labels = format!("job=\"gjallarhorn-exporter\",instance=\"{host}\"");
        for (series, value) in [
            (format!("up{{{labels}}}"), 1.0),
            (
                format!("host_name_info{{{labels},nodename=\"{host}\"}}"),
                1.0,
            ),
            (format!("host_memory_size_bytes{{{labels}}}"), 8e9),
            (format!("host_memory_usable_bytes{{{labels}}}"), usable),
        ] {
            input.push(json!({"series": series, "values": format!("{value}x20")}));
        }
    }
    let ask = |minute| json!({"alertname": "HostMemoryLow", "eval_time": format!("{minute}m")});
    let test = json!({"interval": "1m", "input_series": input, "alert_rule_test": Vec::from_iter((0..20).map(ask))});
    let tests = json!({"rule_files": [file], "evaluation_interval": "1m", "tests": [test]});
    let mut phone = Phone::new(9)?;
    for (second, firing) in promtool::alerts(&promtool::differences(&tests.to_string())?)? {
        phone.evaluated(second, &firing)?;
    }
    let rings = phone.wait_until(20 * 60)?.iter().filter(|one| one.rings);
    assert_eq!(
        Vec::from_iter(rings.map(|one| one.line.as_str())),
        ["🟠 pi-2: only 1% of memory left, the kernel kills programs next. Run top -o %MEM"]
    );
    Ok(())
}
