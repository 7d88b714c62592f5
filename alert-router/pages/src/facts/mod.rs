//! What several pages and the weekly report say, so that they agree.
//!
//! `problems` puts each cause with its consequences, and `muted` lists what does not ring.
//! `read_back` and `without_backup` ask Prometheus about the backups.

pub(crate) mod muted;
pub(crate) mod problems;
pub(crate) mod read_back;
pub(crate) mod without_backup;
