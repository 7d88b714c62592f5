//! firmware FOLDER: a fake firmware of a Raspberry Pi behind `/dev/vcio` and `/dev/vcio_gencmd`.
//!
//! Both are real character devices, created through CUSE, with the same ioctl as on a board. The
//! answers and faults are files in FOLDER, which a test can change at any time; [`state`] lists
//! them. Every question is logged in `FOLDER/asked`.
//!
//! As in the kernel, there is one mailbox: each device has a thread for its calls, and a single
//! thread answers them all in order. So a call that hangs delays all others, but a device can still
//! be opened.
//!
//! - [`device`]: a device and its calls. [`cuse`]: the protocol of the kernel for them.
//! - [`message`]: the property message. [`state`]: the answers.

mod cuse;
mod device;
mod message;
mod state;

use std::io;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::mpsc::sync_channel;

use device::{Device, Kind};
use state::State;

/// The maximum number of calls in the queue. Further calls block.
const WAITING: usize = 64;

fn main() -> ExitCode {
    match std::env::args_os().nth(1) {
        Some(folder) => match serve(folder.into()) {
            Ok(()) => ExitCode::SUCCESS,
            Err(error) => fail(&format!("{error}")),
        },
        None => fail("usage: firmware FOLDER"),
    }
}

#[expect(clippy::print_stderr, reason = "its log is the console")]
fn fail(text: &str) -> ExitCode {
    eprintln!("firmware: {text}");
    ExitCode::FAILURE
}

/// Answers calls until the machine is switched off.
fn serve(folder: PathBuf) -> io::Result<()> {
    let state = State::new(folder);
    let (mailbox, calls) = sync_channel(WAITING);
    for kind in [Kind::Property, Kind::Text] {
        let device = Device::open(kind)?;
        let mailbox = mailbox.clone();
        std::thread::spawn(move || device.forward_calls(&mailbox));
    }
    drop(mailbox);
    for call in calls {
        call.answer(&state)?;
    }
    Err(io::Error::other("both devices are closed"))
}
