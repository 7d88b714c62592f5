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
