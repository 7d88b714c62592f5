//! Parsers for files of the host and for what servers answer. Pure functions without files, clocks
//! or sockets, so that tests and fuzzers can call them.

pub mod dmi;
pub mod dns;
pub mod nut;
pub mod resolvers;
pub mod routes;
pub mod website;
