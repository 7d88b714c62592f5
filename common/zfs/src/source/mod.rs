//! Reads data from the kernel: files below a given root folder, and `/dev/zfs` through a child
//! process.
//!
//! - [`machine`]: kernel files that are read without a lock, so they can be read at each scrape.
//! - [`kernel`]: the status of a pool and its free space. These calls hang when a device hangs, so
//!   only a child process makes them ([`kernel::serve`]), and the exporter asks it over a pipe with
//!   a deadline.
//! - [`datasets`]: datasets and their snapshots, through the same child process.
//! - [`walk`]: all datasets of a pool, one question at a time.
//! - [`device`]: the ioctl calls themselves.
//!
//! # POOL_GET_PROPS is not used
//!
//! Only POOL_STATS, OBJSET_STATS and the calls that list what belongs to a dataset exist in this
//! crate. POOL_GET_PROPS would give a few more values, but it crashes the kernel: for a pool that
//! failed to open at boot, the kernel dereferences a null pointer while it holds the lock of all
//! pools. From then on every `zpool` and `zfs` command hangs until a reboot (tested with 2.3.9,
//! where `zpool list` causes it too). Therefore not even its request number is in the code.

pub mod datasets;
mod device;
pub mod kernel;
pub mod machine;
pub mod walk;
