//! One of the two devices: gets calls from the kernel and queues those for the fake firmware.

use std::fs::File;
use std::io::{self, Read, Write};
use std::sync::Arc;
use std::sync::mpsc::SyncSender;

use crate::cuse::{self, Call, Ioctl, Request};
use crate::message::INVALID;
use crate::state::State;

/// `_IOWR('d', 0, char *)` of a 64-bit program, and of a 32-bit one.
const PROPERTY: [u32; 2] = [0xc008_6400, 0xc004_6400];
/// Valid sizes of a message: at least a header and the final zero, at most much more than the
/// longest answer.
const SIZES: std::ops::RangeInclusive<u32> = 12..=8192;

/// The kind of a device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// `/dev/vcio`: all tags.
    Property,
    /// `/dev/vcio_gencmd` of kernels since May 2026: only text commands.
    Text,
}

impl Kind {
    /// The device's name in `/dev` and in the log.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Property => "vcio",
            Self::Text => "vcio_gencmd",
        }
    }
}

/// A character device, implemented here through CUSE.
pub(crate) struct Device {
    kind: Kind,
    kernel: Arc<File>,
}

/// A message that waits for its answer.
pub(crate) struct PendingCall {
    id: u64,
    kind: Kind,
    kernel: Arc<File>,
    message: Vec<u8>,
}

impl Device {
    pub(crate) fn open(kind: Kind) -> io::Result<Self> {
        let kernel = File::options().read(true).write(true).open("/dev/cuse")?;
        Ok(Self {
            kind,
            kernel: Arc::new(kernel),
        })
    }

    /// Handles calls until the device or the mailbox is closed.
    pub(crate) fn forward_calls(&self, mailbox: &SyncSender<PendingCall>) {
        let mut buffer = vec![0; cuse::MAX_REQUEST];
        while let Ok(length) = self.kernel.as_ref().read(&mut buffer) {
            let Some(request) = buffer.get(..length).and_then(Request::parse) else {
                continue;
            };
            if self.handle(request, mailbox).is_err() {
                return;
            }
        }
    }

    fn handle(&self, request: Request, mailbox: &SyncSender<PendingCall>) -> io::Result<()> {
        let id = request.id;
        let reply = match request.call {
            Call::Init => cuse::init(id, self.kind.name()),
            Call::Open => cuse::opened(id),
            Call::Close => cuse::success(id),
            Call::Interrupt => return Ok(()),
            Call::Other => cuse::unknown(id),
            Call::Ioctl(ioctl) => match retry_or_error(id, &ioctl) {
                Some(reply) => reply,
                None => return self.queue(id, ioctl.input, mailbox),
            },
        };
        self.kernel.as_ref().write_all(&reply)
    }

    fn queue(
        &self,
        id: u64,
        message: Vec<u8>,
        mailbox: &SyncSender<PendingCall>,
    ) -> io::Result<()> {
        let asked = PendingCall {
            id,
            kind: self.kind,
            kernel: Arc::clone(&self.kernel),
            message,
        };
        mailbox.send(asked).map_err(io::Error::other)
    }
}

/// The reply to an ioctl without the whole message: the kernel first sends the size, then the
/// message. `None` if it is complete.
fn retry_or_error(id: u64, ioctl: &Ioctl) -> Option<Vec<u8>> {
    if !PROPERTY.contains(&ioctl.command) {
        return Some(cuse::failed(id, INVALID));
    }
    match (ioctl.input.len(), cuse::word(&ioctl.input, 0)) {
        (0, _) => Some(cuse::retry(id, ioctl.argument, 4, 0)),
        (4, Some(size)) if SIZES.contains(&size) => {
            Some(cuse::retry(id, ioctl.argument, size, size))
        }
        (4, _) => Some(cuse::failed(id, INVALID)),
        _ => None,
    }
}

impl PendingCall {
    /// Answers the call. This can take long if the state has a fault.
    pub(crate) fn answer(mut self, state: &State) -> io::Result<()> {
        let reply = match state.answer(self.kind, &mut self.message) {
            Ok(()) => cuse::response(self.id, &self.message),
            Err(errno) => cuse::failed(self.id, errno),
        };
        match self.kernel.as_ref().write_all(&reply) {
            // The caller has ended.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            other => other,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ioctl(command: u32, input: &[u8]) -> Ioctl {
        Ioctl {
            command,
            argument: 0x10,
            input: input.to_vec(),
        }
    }

    #[test]
    fn the_size_is_requested_first_and_then_the_message() {
        assert_eq!(
            retry_or_error(1, &ioctl(PROPERTY[0], &[])),
            Some(cuse::retry(1, 0x10, 4, 0))
        );
        assert_eq!(
            retry_or_error(1, &ioctl(PROPERTY[0], &28u32.to_ne_bytes())),
            Some(cuse::retry(1, 0x10, 28, 28))
        );
        assert_eq!(retry_or_error(1, &ioctl(PROPERTY[1], &[0; 28])), None);
    }

    #[test]
    fn another_ioctl_and_an_impossible_size_are_invalid() {
        assert_eq!(
            retry_or_error(1, &ioctl(0xc008_6401, &[])),
            Some(cuse::failed(1, INVALID))
        );
        assert_eq!(
            retry_or_error(1, &ioctl(PROPERTY[0], &u32::MAX.to_ne_bytes())),
            Some(cuse::failed(1, INVALID))
        );
    }
}
