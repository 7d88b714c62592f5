//! The sources of the house role with a real kernel and real servers. Needs root: for a mounted
//! file system, and for namespaces.

mod ext4;
mod memory;
mod network;
mod ups;
