//! The size of the chart's rules. Above its limit, the Prometheus Operator adds a second ConfigMap
//! and replaces the pod of Prometheus.

use anyhow::ensure;

use super::*;

/// For all rule files together, in bytes.
const OPERATOR: usize = 512 << 10;
/// For the annotation in which `kubectl apply` keeps an object as JSON.
const APPLY: usize = 256 << 10;

/// The bytes of the rule files that the operator makes of these groups. Helm writes YAML with the
/// same library.
fn bytes(helm: &str, groups: &Groups) -> Result<usize> {
    let folder = temporary()?;
    let files: Vec<Value> = groups
        .iter()
        .map(|(name, rules)| json!({"groups": [{"name": name, "rules": rules}]}))
        .collect();
    fs::write(
        folder.path().join("Chart.yaml"),
        "{apiVersion: v2, name: size, version: 1.0.0}",
    )?;
    fs::write(
        folder.path().join("values.yaml"),
        json!({ "files": files }).to_string(),
    )?;
    fs::create_dir(folder.path().join("templates"))?;
    let sum = "{{ $sum := 0 }}{{ range .Values.files }}{{ $sum = add $sum (len (toYaml .)) 1 }}{{ end }}bytes: {{ $sum }}";
    fs::write(folder.path().join("templates/size.yaml"), sum)?;
    let said = Program::new("helm", helm)
        .args(["template", "."])
        .within(folder.path())
        .run(TIMEOUT)?;
    Ok(said
        .rsplit_once("bytes: ")
        .context("the size")?
        .1
        .trim()
        .parse()?)
}

#[test]
#[ignore = "needs Helm"]
fn the_rules_fit_beside_those_of_the_addon() -> Result<()> {
    // The rules of kube-prometheus-stack 45.5.0, with all its groups on, rounded up.
    const ADDON: usize = 130_000;
    // The same with the values that the chart has for the addon.
    const ADDON_WITH_VALUES: usize = 100_000;
    let helm = helm()?;
    for (settings, limit) in [
        ("alerts: {}", OPERATOR * 95 / 100 - ADDON),
        ("house: all", OPERATOR - ADDON_WITH_VALUES),
    ] {
        let groups = of_chart(&helm, settings)?;
        let bytes = bytes(&helm, &groups)?;
        println!("{settings}: {bytes} bytes");
        ensure!(
            bytes <= limit,
            "with `{settings}` the rules have {bytes} bytes, and may have {limit}"
        );
        for (name, rules) in groups {
            // A quarter is left for the settings of a user.
            ensure!(
                json!(rules).to_string().len() < APPLY * 3 / 4,
                "{name} is too large for kubectl apply"
            );
        }
    }
    Ok(())
}
