//! Runs a command in the place of this process: the same terminal, the same signals, the same exit
//! code.

use std::ffi::{CString, OsStr, OsString};
use std::io::{self, IsTerminal as _, PipeWriter};
use std::os::fd::AsRawFd as _;
use std::os::unix::ffi::OsStrExt as _;
use std::thread;

use nix::libc;
use nix::spawn::{PosixSpawnAttr, PosixSpawnFileActions, PosixSpawnFlags, posix_spawnp};
use nix::sys::signal::{SigSet, Signal, kill};
use nix::sys::signalfd::{SfdFlags, SignalFd};
use nix::sys::wait::{WaitStatus, waitpid};
use nix::unistd::Pid;

use super::stderr::Relay;

/// The signals that ask a process to do something. The terminal's keys for stopping and continuing
/// a job work by themselves.
const PASSED_ON: [Signal; 6] = [
    Signal::SIGHUP,
    Signal::SIGINT,
    Signal::SIGQUIT,
    Signal::SIGTERM,
    Signal::SIGUSR1,
    Signal::SIGUSR2,
];

/// Runs a command and waits for its end, however long it takes. Returns its exit code, or 128
/// and the number of the signal that killed it, and the end of its standard error.
///
/// # Errors
/// The command cannot be started.
pub(super) fn run(command: &[OsString]) -> io::Result<(u8, Vec<u8>)> {
    let signals: SigSet = PASSED_ON.into_iter().collect();
    let before = SigSet::thread_get_mask()?;
    // From here on they wait until somebody reads them: none is lost, and none ends this process
    // before the command.
    signals.thread_block()?;
    let received = SignalFd::with_flags(&signals, SfdFlags::SFD_CLOEXEC)?;

    // A person reads a terminal, and programs show their progress only on one.
    let relay = (!io::stderr().is_terminal()).then(Relay::start);
    let (relay, stderr) = relay.and_then(Result::ok).unzip();
    let child = spawn(command, &before, stderr.as_ref())?;
    drop(stderr);
    thread::Builder::new()
        .name("signals".to_owned())
        .spawn(move || pass_on(&received, child))?;

    let exit_code = wait(child)?;
    Ok((exit_code, relay.map(Relay::end).unwrap_or_default()))
}

fn wait(child: Pid) -> io::Result<u8> {
    match waitpid(child, None)? {
        WaitStatus::Exited(_, code) => Ok(u8::try_from(code).unwrap_or(u8::MAX)),
        WaitStatus::Signaled(_, signal, _) => {
            Ok(128 + u8::try_from(signal as i32).unwrap_or_default())
        }
        other => Err(io::Error::other(format!(
            "unexpected end of the command: {other:?}"
        ))),
    }
}

/// Starts the command with the signals as this process found them. `mask` are those that were
/// blocked.
fn spawn(command: &[OsString], mask: &SigSet, stderr: Option<&PipeWriter>) -> io::Result<Pid> {
    let mut files = PosixSpawnFileActions::init()?;
    if let Some(pipe) = stderr {
        files.add_dup2(pipe.as_raw_fd(), libc::STDERR_FILENO)?;
    }

    let mut attributes = PosixSpawnAttr::init()?;
    attributes.set_sigmask(mask)?;
    // Rust ignores it in each program, and an ignored signal stays ignored in the command:
    // `… | head` would never end.
    attributes.set_sigdefault(&[Signal::SIGPIPE].into_iter().collect())?;
    attributes.set_flags(
        PosixSpawnFlags::POSIX_SPAWN_SETSIGMASK | PosixSpawnFlags::POSIX_SPAWN_SETSIGDEF,
    )?;
    let arguments = command
        .iter()
        .map(|word| text(word))
        .collect::<io::Result<Vec<CString>>>()?;
    let environment = std::env::vars_os().map(|(name, value)| {
        let mut pair = name;
        pair.push("=");
        pair.push(value);
        text(&pair)
    });
    let environment = environment.collect::<io::Result<Vec<CString>>>()?;
    let program = arguments.first().ok_or(io::ErrorKind::InvalidInput)?;
    Ok(posix_spawnp(
        program,
        &files,
        &attributes,
        &arguments,
        &environment,
    )?)
}

fn text(word: &OsStr) -> io::Result<CString> {
    Ok(CString::new(word.as_bytes())?)
}

/// Passes signals on to the command, until this process ends. What the terminal sends (Ctrl-C) has
/// reached the command already.
fn pass_on(received: &SignalFd, child: Pid) {
    while let Ok(Some(signal)) = received.read_signal() {
        let number = i32::try_from(signal.ssi_signo).unwrap_or_default();
        if signal.ssi_code != libc::SI_KERNEL
            && let Ok(signal) = Signal::try_from(number)
        {
            let _ = kill(child, signal);
        }
    }
}
