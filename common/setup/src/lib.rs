//! How `setup` of both programs changes a host. Everything here blocks.
//!
//! A run lists its files ([`plan`]), whose new texts [`yaml`] makes. [`show`] prints them and asks,
//! [`record`] notes the old texts, and [`apply`] writes all or none. An undo is a plan too.

pub mod apply;
pub mod disk;
pub mod plan;
pub mod record;
pub mod show;
pub mod system;
pub mod yaml;
