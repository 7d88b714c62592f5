//! Checks the JSON of the dashboards, which users import.
//!
//! - [`queries`]: all queries in the JSON, with its variables filled in.
//! - [`checks`] and [`layout`]: check the JSON and the metrics in its queries.
//! - [`reading`]: the texts and colours that a panel shows for the answers of a Prometheus.

pub mod checks;
pub mod layout;
pub mod queries;
pub mod reading;

pub use gjallarhorn_xtask::dashboards::{colours, file, grafana, panel, source, terms};
