//! Every way of installing has the same alerts by default, and none of them twice.

use std::path::PathBuf;

use gjallarhorn_rig::place::program;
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

/// The alerts of the files in these directories.
fn of_folders(folders: &[&Path]) -> Result<Vec<String>> {
    let mut rules = Vec::new();
    for folder in folders {
        // `*.yaml` in `rule_files` takes no subdirectory.
        let is_at_top = |name: &&PathBuf| name.components().count() == 1;
        for name in tree::files(folder, ".yaml")?.iter().filter(is_at_top) {
            let file: Value = yaml_serde::from_str(&tree::read(&folder.join(name))?)?;
            rules.extend(groups([&file].into_iter()).into_values().flatten());
        }
    }
    Ok(alerts(rules.iter()))
}

/// What a Prometheus gets from the exporter's package, with the lines of docs/rules.md.
fn of_package() -> Result<Vec<String>> {
    let rules = checkout().join("rules");
    let alerts = of_folders(&[&rules.join("essential"), &rules.join("house")])?;
    assert!(alerts.iter().any(|name| name.contains("HostMemoryLow")));
    Ok(alerts)
}

#[test]
fn the_programs_write_the_same_default_alerts_as_the_package_has() -> Result<()> {
    let (default, read) = (of_package()?, |file| tree::read(&checkout().join(file)));
    for settings in [
        // `setup` and the demo take this file as it is.
        read("deploy/debian/alerts.yaml")?.as_str(),
        read("deploy/compose/alerts.yaml")?.as_str(),
        // `setup` of earlier releases wrote these.
        "house: [hosts]",
        "other_exporters: [hosts]",
        "other_exporters: all",
    ] {
        assert_eq!(of_groups(&of_router(settings)?), default, "{settings}");
    }
    for flags in [&[][..], &["--plain"]] {
        let folder = temporary()?;
        let rules = Program::new("rules", program("gjallarhorn-exporter")?).arg("rules");
        rules.arg(folder.path()).args(flags).run(TIMEOUT)?;
        // Prometheus does not start without a file that `rule_files` names.
        let house = folder.path().join("house");
        assert!(house.join("hosts.yaml").exists());
        assert_eq!(of_folders(&[folder.path(), &house])?, default, "{flags:?}");
    }
    Ok(())
}

#[test]
#[ignore = "needs Helm"]
fn the_chart_and_kustomize_have_the_same_default_alerts_as_the_package() -> Result<()> {
    // kube-prometheus-stack has its own rules for what these two files are about.
    let mut default = of_package()?;
    for (name, alert) in &gjallarhorn_daemon::catalogue::catalogue()?.alerts {
        if ["kubernetes", "watchers"].contains(&alert.file.as_str()) {
            default.retain(|loaded| !loaded.starts_with(&format!("\"{name}\"")));
        }
    }
    for values in ["alerts: {}", "other_exporters: [hosts]"] {
        let chart = of_chart(&helm()?, values)?;
        assert_eq!(of_groups(&chart), default, "the chart with {values}");
    }
    for overlay in ["microk8s", "microk8s-addon"] {
        assert_eq!(of_kustomize(&[overlay])?, default, "{overlay}");
    }
    let all = of_groups(&of_router("other_exporters: all")?);
    assert_eq!(of_kustomize(&["microk8s", "house"])?, all);
    Ok(())
}

#[test]
#[ignore = "needs Helm"]
fn beside_a_monitoring_host_the_cluster_reports_no_host_a_second_time() -> Result<()> {
    let (helm, values) = (
        helm()?,
        checkout().join("deploy/monitoring-host/chart-values.yaml"),
    );
    let rules_with = |value: &str| -> Result<usize> {
        let chart = checkout().join("deploy/helm/gjallarhorn");
        let template = Program::new("helm", &helm).arg("template").arg(chart);
        let template = template.arg("--values").arg(&values);
        let set = format!("--set=monitoring.rules.{value}");
        let objects = template.arg(set).run(TIMEOUT)?;
        Ok(objects.matches("- alert: HostMemoryLow\n").count())
    };
    assert_eq!(rules_with("enabled=true")?, 0);
    assert_eq!(rules_with("other_exporters={hosts}")?, 1);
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
