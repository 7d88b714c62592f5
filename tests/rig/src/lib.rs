//! Starts real programs for tests, and fakes of services that can fail on demand.
//!
//! Only tests depend on this crate. It starts programs and implements the protocols of others; the
//! expectations of tests are in the suite.
//!
//! - [`process`], [`wait`], [`http`], [`place`]: a child process with its log, waiting for a state
//!   with a timeout, an HTTP request, free ports and folders.
//! - [`namespaces`]: the network and mount namespace of a host. [`port_forward`]: makes a port in
//!   them reachable from the test.
//! - [`home_network`]: a host at home with its router, the internet, DNS servers and websites.
//! - [`peer`]: programs of Debian that are not installed.
//! - [`terminal`]: a program that asks questions, on a terminal of its own.
//! - [`discord`]: a fake Discord server with the limits and errors of the webhook API.
//! - [`chat`]: fake servers of Slack, Telegram and ntfy.
//! - [`smtp`]: a real postfix, and a fake mail server for errors that postfix cannot produce.
//! - [`chain`]: exporter, Prometheus, Alertmanager and router, connected as in production.
//! - [`debian`]: fresh Debian hosts with systemd, as containers.
//! - [`pair`]: two machines with Prometheus, Alertmanager and a router each.
//! - [`guest`]: a virtual machine with a real OpenZFS.
//! - [`pi`]: an emulated Raspberry Pi with a fake firmware.
//! - [`dqlite`]: real dqlite clusters, with a network namespace for each node. [`etcd`]: the same
//!   for etcd.
//! - [`ups`]: a UPS for the server of Network UPS Tools.
//! - [`rclone`]: real S3 and restic REST servers for backups. [`minio`]: an S3 server with users
//!   and policies.
//! - [`kubernetes`]: a real API server of Kubernetes. [`velero`]: a Velero that backs it up.
//! - [`kubernetes_node`]: a real node of Kubernetes that runs pods.

pub mod chain;
pub mod chat;
pub mod debian;
pub mod dice;
pub mod discord;
pub mod dqlite;
pub mod etcd;
pub mod guest;
pub mod home_network;
pub mod http;
pub mod kubernetes;
pub mod kubernetes_node;
pub mod minio;
pub mod namespaces;
pub mod pair;
pub mod peer;
pub mod pi;
pub mod place;
pub mod port_forward;
pub mod process;
pub mod rclone;
pub mod smtp;
pub mod terminal;
pub mod ups;
pub mod velero;
pub mod wait;
