//! Parsers.

pub mod dated_name;
pub mod file_name;
pub mod name_pattern;
pub mod series_name;
