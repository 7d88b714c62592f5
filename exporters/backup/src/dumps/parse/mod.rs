//! Pure: what a name says. [`file_name`]: whether it is a backup. [`series_name`]: which job made
//! it. [`dated_name`] and [`name_pattern`]: the patterns of the configuration. [`content`]
//! says whether the bytes of a dump are whole.

pub(crate) mod content;
pub(crate) mod dated_name;
pub(crate) mod file_name;
pub(crate) mod name_pattern;
pub(crate) mod series_name;
