//! The verdict on each pool, disk, backup, host, cluster, UPS and website. [`mod@house`] has them
//! all, and [`overall`] makes one of them and of the alerts.
//!
//! No Rust code judges a thing. `dashboards/source/verdicts.yml` does, for the router and for
//! Grafana, and [`judged`] has its queries.

pub(crate) mod house;
pub(crate) mod judged;
pub(crate) mod overall;

pub(crate) use gjallarhorn_daemon::control::house::{Kind, Verdict};
