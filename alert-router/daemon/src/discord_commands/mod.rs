//! The commands in Discord, without their answers. Those come from the crate of the pages.
//!
//! `connection` is the task: it has `application` register the commands of `definitions`, opens a
//! session at the `gateway`, and after a `trouble` waits as long as `retries` says. `frame` reads
//! what the gateway sends. `interactions` decides who gets an answer, and sends the `reply`.
//!
//! No alert passes through here, so a failure delays no message.

mod application;
mod connection;
mod definitions;
pub mod frame;
mod gateway;
mod interactions;
mod reply;
mod retries;
mod trouble;

pub use application::{Application, Discord};
pub use connection::start;
pub use frame::{Completion, Order, User};
pub use interactions::Answers;
pub use reply::{Button, Choice, Reply, Row, Upload};
pub use trouble::Trouble;
