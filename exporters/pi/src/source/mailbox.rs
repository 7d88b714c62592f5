//! The system call for property messages on `/dev/vcio` and `/dev/vcio_gencmd`.
//!
//! The request is `_IOWR(100, 0, char *)` (the kernel's `drivers/char/broadcom/vcio.c`). Its number
//! contains the size of a pointer, so a 32-bit process uses another number, which the driver
//! accepts too. The device may be open for reading only.

#![expect(
    unsafe_code,
    reason = "a system call whose argument is a buffer has no safe form"
)]

use std::fs::File;
use std::os::fd::AsRawFd;

use nix::errno::Errno;
use nix::libc::{c_char, ioctl};

/// Sends the request in `message`, which then contains the response.
///
/// # Errors
/// The system's error number.
pub(super) fn exchange(device: &File, message: &mut [u8]) -> Result<(), i32> {
    let request = nix::request_code_readwrite!(100, 0, size_of::<*mut c_char>());
    let length = message.first_chunk().map(|word| u32::from_le_bytes(*word));
    if length.and_then(|length| usize::try_from(length).ok()) != Some(message.len()) {
        return Err(Errno::EINVAL as i32);
    }
    // SAFETY: the driver reads and writes as many bytes as the first word says. The buffer has
    // exactly that length, as checked above, and outlives the call.
    let result = unsafe { ioctl(device.as_raw_fd(), request as _, message.as_mut_ptr()) };
    if result == -1 {
        Err(Errno::last_raw())
    } else {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::message;
    use crate::parse::question::ALL;

    #[test]
    fn another_device_gives_an_error() {
        #[expect(
            clippy::disallowed_methods,
            reason = "a device that exists on every machine"
        )]
        let device = File::open("/dev/null").unwrap();
        let mut message = message::request(ALL[0]);
        assert_eq!(exchange(&device, &mut message), Err(Errno::ENOTTY as i32));
        assert_eq!(
            exchange(&device, &mut [0; 8]),
            Err(Errno::EINVAL as i32),
            "the length in the message is wrong"
        );
    }
}
