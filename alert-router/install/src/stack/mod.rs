//! What both `setup` and `check` know of the programs around the router.
//!
//! `system` reads the services of this machine, and `pods` lists the exporters beside the usual one
//! of a host. `prometheus_version` says which versions are too old, and `receiver` what
//! Alertmanager needs to send here.

pub(crate) mod network;
pub(crate) mod pods;
pub(crate) mod prometheus_version;
pub(crate) mod receiver;
pub(crate) mod system;
