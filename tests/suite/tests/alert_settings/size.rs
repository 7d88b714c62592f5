//! The size of each object with the chart's rules. `kubectl apply` has the lowest limit: the
//! Prometheus Operator takes 512 KiB for one object, and adds ConfigMaps as it needs them.

use anyhow::ensure;

use super::*;

/// For the annotation in which `kubectl apply` keeps an object as JSON, in bytes.
const APPLY: usize = 256 << 10;

#[test]
#[ignore = "needs Helm"]
fn each_object_fits_kubectl_apply_and_the_operator() -> Result<()> {
    for (name, rules) in of_chart(&helm()?, "other_exporters: all")? {
        let bytes = json!(rules).to_string().len();
        println!("{name}: {bytes} bytes");
        // A quarter is left for the settings of a user.
        ensure!(bytes < APPLY * 3 / 4, "{name} has {bytes} bytes");
    }
    Ok(())
}

#[test]
#[ignore = "needs Helm"]
fn a_hundred_accepted_things_fit_and_a_hundred_thresholds_are_refused_if_they_do_not() -> Result<()>
{
    let settings = |alerts: &[&str], value: Value| {
        let mounts = BTreeMap::from_iter((0..99).map(|at| (format!("/mnt/{at}"), value.clone())));
        let alerts = alerts
            .iter()
            .map(|name| (name, json!({"mountpoints": mounts})));
        format!("alerts: {}", json!(BTreeMap::from_iter(alerts)))
    };
    let (helm, both) = (helm()?, ["HostDiskFilling", "HostDiskFull"]);
    for (name, rules) in of_chart(&helm, &settings(&both, "off".into()))? {
        ensure!(json!(rules).to_string().len() < APPLY * 3 / 4, "{name}");
    }

    let error = of_chart(&helm, &settings(&both, json!({"percent_free": 2})));
    let error = format!("{:#}", error.err().context("it is taken")?);
    ensure!(error.contains("the Prometheus operator refuses"), "{error}");
    Ok(())
}
