//! Generates the dashboards: from a short YAML source to the JSON that Grafana imports. Also checks the JSON.
//!
//! - [`source`]: the format of the sources, `dashboards/source/*.yaml`. Start here. [`terms`]: what they share.
//! - [`grafana`]: the JSON of a dashboard. [`panel`]: the JSON of a panel, with `table` and [`colours`].
//! - `missing`: what a panel shows when data is missing.
//! - [`queries`]: all queries in the JSON, with its variables filled in.
//! - [`checks`] and [`layout`]: check the JSON, which users import, and the metrics in its queries.
//! - [`reading`]: the texts and colours that a panel shows for the answers of a Prometheus.

pub mod checks;
pub mod colours;
pub mod file;
pub mod grafana;
pub mod layout;
mod missing;
pub mod panel;
pub mod queries;
pub mod reading;
pub mod source;
mod table;
pub mod terms;
