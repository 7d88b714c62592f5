//! The protocol between the kernel and a character device in user space (CUSE), as far as one ioctl
//! needs it.
//!
//! The format is documented in `linux/fuse.h` (protocol 7.31).

/// Bytes of a request's header.
const REQUEST: usize = 40;
/// Bytes of a reply's header.
const REPLY: usize = 16;
/// The protocol version. The kernel accepts older versions than its own.
const MAJOR: u32 = 7;
const MINOR: u32 = 31;
/// The device may read and write any memory of the caller (`CUSE_UNRESTRICTED_IOCTL`).
const UNRESTRICTED: u32 = 1;
/// The maximum size of a read or write.
const MAX_BYTES: u32 = 65536;
/// Requests another call with the given memory (`FUSE_IOCTL_RETRY`).
const RETRY: u32 = 4;
/// `ENOSYS`.
const ENOSYS: i32 = 38;

/// The size of the largest request.
pub(crate) const MAX_REQUEST: usize = MAX_BYTES as usize + 4096;

/// A request from the kernel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Request {
    /// The id of the request, which its reply must have.
    pub(crate) id: u64,
    pub(crate) call: Call,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Call {
    /// The first request, which asks for the device's name.
    Init,
    Open,
    /// Flush or release.
    Close,
    /// The caller got a signal. It has no reply, and the interrupted call continues, as with the
    /// real mailbox.
    Interrupt,
    Ioctl(Ioctl),
    Other,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Ioctl {
    pub(crate) command: u32,
    /// The caller's pointer.
    pub(crate) argument: u64,
    /// The caller's memory that the last reply requested.
    pub(crate) input: Vec<u8>,
}

/// A word in the byte order of this machine.
pub(crate) fn word(bytes: &[u8], at: usize) -> Option<u32> {
    bytes
        .get(at..at + 4)?
        .try_into()
        .ok()
        .map(u32::from_ne_bytes)
}

fn long(bytes: &[u8], at: usize) -> Option<u64> {
    bytes
        .get(at..at + 8)?
        .try_into()
        .ok()
        .map(u64::from_ne_bytes)
}

impl Request {
    /// Parses a request; `None` if it is incomplete.
    pub(crate) fn parse(bytes: &[u8]) -> Option<Self> {
        let id = long(bytes, 8)?;
        let body = bytes.get(REQUEST..)?;
        let call = match word(bytes, 4)? {
            4096 => Call::Init,
            14 => Call::Open,
            18 | 25 => Call::Close,
            36 => Call::Interrupt,
            39 => Call::Ioctl(Ioctl::parse(body)?),
            _ => Call::Other,
        };
        Some(Self { id, call })
    }
}

impl Ioctl {
    fn parse(body: &[u8]) -> Option<Self> {
        let size = word(body, 24)? as usize;
        let input = body.get(32..32 + size)?.to_vec();
        Some(Self {
            command: word(body, 12)?,
            argument: long(body, 16)?,
            input,
        })
    }
}

/// A reply to the request `id`.
fn reply(id: u64, error: i32, body: &[u8]) -> Vec<u8> {
    let length = u32::try_from(REPLY + body.len()).unwrap_or(u32::MAX);
    let mut out = length.to_ne_bytes().to_vec();
    out.extend(error.to_ne_bytes());
    out.extend(id.to_ne_bytes());
    out.extend(body);
    out
}

fn words(words: &[u32]) -> Vec<u8> {
    words.iter().flat_map(|word| word.to_ne_bytes()).collect()
}

/// The reply to [`Call::Init`] with the device's name.
pub(crate) fn init(id: u64, name: &str) -> Vec<u8> {
    let mut body = words(&[MAJOR, MINOR, 0, UNRESTRICTED, MAX_BYTES, MAX_BYTES, 0, 0]);
    body.extend([0; 40]);
    body.extend(format!("DEVNAME={name}\0").bytes());
    reply(id, 0, &body)
}

/// The reply to [`Call::Open`].
pub(crate) fn opened(id: u64) -> Vec<u8> {
    reply(id, 0, &[0; 16])
}

/// A successful reply without content.
pub(crate) fn success(id: u64) -> Vec<u8> {
    reply(id, 0, &[])
}

/// The reply to a call that fails with `errno`.
pub(crate) fn failed(id: u64, errno: i32) -> Vec<u8> {
    reply(id, -errno, &[])
}

/// The reply to an unknown call.
pub(crate) fn unknown(id: u64) -> Vec<u8> {
    failed(id, ENOSYS)
}

/// Requests another call with `read` bytes of the caller's memory, after which `write` bytes will
/// be written back.
pub(crate) fn retry(id: u64, argument: u64, read: u32, write: u32) -> Vec<u8> {
    let parts = u32::from(write > 0);
    let mut body = words(&[0, RETRY, 1, parts]);
    for length in [read, write].into_iter().filter(|length| *length > 0) {
        body.extend(argument.to_ne_bytes());
        body.extend(u64::from(length).to_ne_bytes());
    }
    reply(id, 0, &body)
}

/// The final reply to an ioctl, with the bytes for the caller's memory.
pub(crate) fn response(id: u64, bytes: &[u8]) -> Vec<u8> {
    let mut body = words(&[0, 0, 0, 0]);
    body.extend(bytes);
    reply(id, 0, &body)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A request in the kernel's format.
    fn request(operation: u32, body: &[u8]) -> Vec<u8> {
        let mut bytes = words(&[u32::try_from(REQUEST + body.len()).unwrap(), operation]);
        bytes.extend(77u64.to_ne_bytes());
        bytes.extend([0; 24]);
        bytes.extend(body);
        bytes
    }

    fn ioctl(input: &[u8]) -> Vec<u8> {
        let mut body = words(&[0, 0, 0, 0xc008_6400]);
        body.extend(0x7fff_0000_1234_u64.to_ne_bytes());
        body.extend(words(&[u32::try_from(input.len()).unwrap(), 0]));
        body.extend(input);
        request(39, &body)
    }

    #[test]
    fn an_ioctl_is_parsed_with_its_memory() {
        let expected = Ioctl {
            command: 0xc008_6400,
            argument: 0x7fff_0000_1234,
            input: vec![1, 2, 3, 4],
        };
        let read = Request::parse(&ioctl(&[1, 2, 3, 4])).unwrap();
        assert_eq!(
            read,
            Request {
                id: 77,
                call: Call::Ioctl(expected)
            }
        );
    }

    #[test]
    fn an_incomplete_request_is_not_parsed() {
        let whole = ioctl(&[1, 2, 3, 4]);
        assert!((0..whole.len()).all(|length| Request::parse(&whole[..length]).is_none()));
    }

    #[test]
    fn a_retry_has_both_lengths() {
        let out = retry(77, 0x10, 28, 28);
        assert_eq!(
            (
                word(&out, 0),
                word(&out, 20),
                word(&out, 24),
                word(&out, 28)
            ),
            (Some(64), Some(RETRY), Some(1), Some(1))
        );
        assert_eq!(
            (long(&out, 32), long(&out, 40), long(&out, 56)),
            (Some(0x10), Some(28), Some(28))
        );
        assert_eq!(
            word(&retry(77, 0x10, 4, 0), 28),
            Some(0),
            "nothing is written while the size is unknown"
        );
    }

    #[test]
    fn an_error_is_negative() {
        assert_eq!(failed(77, 110)[4..8], (-110i32).to_ne_bytes());
    }
}
