//! Parsers.

pub(crate) mod dated_name;
pub(crate) mod file_name;
pub(crate) mod name_pattern;
pub(crate) mod series_name;
