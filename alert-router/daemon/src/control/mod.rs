//! What commands ask the running router: the paths, and the bodies that both sides know.
//!
//! `overview` is the answer to `status`. `house` is a part of it, which `answers` puts into words.
//! `present` is what `explain` asks, and `running` says which configuration is in force. The crate
//! of the pages serves all routes but that last one, and that about Discord.

pub mod answers;
pub mod house;
pub mod overview;
pub mod present;
pub mod running;

/// Where a command begins and ends the maintenance of a host.
pub const MAINTENANCE_PATH: &str = "/v1/maintenance";
/// Where a command closes unknown alerts. `?what=odin+tank` selects them, and `&all=1` allows it to
/// select several.
pub const CLOSE_PATH: &str = "/v1/close";
/// Where a command gets a code for a login.
pub const CODE_PATH: &str = "/v1/login";
/// Where `setup` and `check` ask whether the commands work in Discord.
pub const DISCORD_COMMANDS_PATH: &str = "/v1/discord-commands";
