//! The reply of the kernel to POOL_STATS: two error numbers and the packed list, which is not
//! parsed here.
//!
//! Also the formats in which a reply is stored (a recording on disk) and sent (the answer of the
//! child process).

/// A reply of the kernel. A pool that failed to open is answered with `errno` 0, the reason in
/// `cookie`, and the list (`zfs_ioc_pool_stats` in OpenZFS `module/zfs/zfs_ioctl.c`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reply {
    /// Error number of the call itself, 0 if it succeeded.
    pub errno: i32,
    /// `zc_cookie` after the call: an error number of the pool, 0 if it is open.
    pub cookie: u64,
    /// The packed list as the kernel wrote it; empty if it wrote none.
    pub packed: Vec<u8>,
}

/// A recording or an answer in an invalid format.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadForm {
    /// A recording whose first line is not `errno=N cookie=N`.
    #[error("expected `errno=N cookie=N` in the first line, found `{0}`")]
    Head(String),
    /// A truncated answer.
    #[error("an answer of {0} bytes is shorter than its numbers")]
    Short(usize),
    /// An answer of a kind that this version does not know.
    #[error("unknown kind of answer: {0}")]
    Kind(u8),
}

impl Reply {
    /// Reads a recording: one line `errno=N cookie=N`, then the packed list.
    ///
    /// # Errors
    /// [`BadForm::Head`].
    pub fn from_recording(bytes: &[u8]) -> Result<Reply, BadForm> {
        let end = bytes
            .iter()
            .position(|byte| *byte == b'\n')
            .unwrap_or(bytes.len());
        let (head, rest) = bytes.split_at(end);
        let head = String::from_utf8_lossy(head);
        let numbers =
            head_numbers(&head).ok_or_else(|| BadForm::Head(head.chars().take(60).collect()))?;
        Ok(Reply {
            errno: numbers.0,
            cookie: numbers.1,
            packed: rest.get(1..).unwrap_or_default().to_vec(),
        })
    }
}

fn head_numbers(head: &str) -> Option<(i32, u64)> {
    let (errno, cookie) = head.trim_end().split_once(' ')?;
    Some((
        errno.strip_prefix("errno=")?.parse().ok()?,
        cookie.strip_prefix("cookie=")?.parse().ok()?,
    ))
}

/// The answer of the child process: the reply of the kernel, or why the kernel could not be asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The kernel answered.
    Kernel(Reply),
    /// The device could not be opened.
    Unasked {
        /// Index of the kind in `FailureKind::ALL`.
        kind: u8,
        /// The reason.
        why: String,
    },
}

const KERNEL: u8 = 0;
const UNASKED: u8 = 1;

impl Answer {
    /// Encodes the answer for the pipe: either the list, errno and cookie (little endian), or the
    /// reason and its kind. The last byte says which of the two. The list comes first, so that it
    /// does not have to be copied.
    #[must_use]
    pub(crate) fn packed(self) -> Vec<u8> {
        match self {
            Answer::Kernel(Reply {
                errno,
                cookie,
                mut packed,
            }) => {
                packed.extend(errno.to_le_bytes());
                packed.extend(cookie.to_le_bytes());
                packed.push(KERNEL);
                packed
            }
            Answer::Unasked { kind, why } => [why.as_bytes(), &[kind, UNASKED]].concat(),
        }
    }

    /// Decodes an answer from the pipe.
    ///
    /// # Errors
    /// [`BadForm`]; only a child of another version would cause it.
    pub(crate) fn unpacked(mut bytes: Vec<u8>) -> Result<Answer, BadForm> {
        let short = BadForm::Short(bytes.len());
        match bytes.pop() {
            None => Err(short),
            Some(KERNEL) => kernel(bytes).ok_or(short).map(Answer::Kernel),
            Some(UNASKED) => {
                let kind = bytes.pop().ok_or(short)?;
                Ok(Answer::Unasked {
                    kind,
                    why: String::from_utf8_lossy(&bytes).into_owned(),
                })
            }
            Some(other) => Err(BadForm::Kind(other)),
        }
    }
}

fn kernel(mut bytes: Vec<u8>) -> Option<Reply> {
    let (rest, cookie) = bytes.split_last_chunk::<8>()?;
    let (rest, errno) = rest.split_last_chunk::<4>()?;
    let (errno, cookie, length) = (
        i32::from_le_bytes(*errno),
        u64::from_le_bytes(*cookie),
        rest.len(),
    );
    bytes.truncate(length);
    Some(Reply {
        errno,
        cookie,
        packed: bytes,
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_recording_is_a_line_and_the_bytes_of_the_kernel() {
        let reply = Reply::from_recording(b"errno=0 cookie=2\n\0\x01\n\n").unwrap();
        assert_eq!(
            reply,
            Reply {
                errno: 0,
                cookie: 2,
                packed: b"\0\x01\n\n".to_vec()
            }
        );
        let empty = Reply::from_recording(b"errno=13 cookie=0\n").unwrap();
        assert_eq!(
            empty,
            Reply {
                errno: 13,
                ..Reply::default()
            }
        );
        for bad in ["", "errno=0", "errno=x cookie=1\n", "cookie=0 errno=0\n"] {
            assert!(
                matches!(Reply::from_recording(bad.as_bytes()), Err(BadForm::Head(_))),
                "{bad}"
            );
        }
    }

    #[test]
    fn a_truncated_answer_is_refused() {
        assert_eq!(Answer::unpacked(vec![]), Err(BadForm::Short(0)));
        assert_eq!(Answer::unpacked(vec![1, 2, 0]), Err(BadForm::Short(3)));
        assert_eq!(Answer::unpacked(vec![1]), Err(BadForm::Short(1)));
        assert_eq!(Answer::unpacked(vec![9]), Err(BadForm::Kind(9)));
    }

    proptest! {
        #[test]
        fn an_answer_is_decoded_as_it_was_encoded(
            errno: i32, cookie: u64, packed in prop::collection::vec(any::<u8>(), 0..200), kind: u8, why in ".{0,40}",
        ) {
            for answer in [Answer::Kernel(Reply { errno, cookie, packed: packed.clone() }), Answer::Unasked { kind, why }] {
                prop_assert_eq!(Answer::unpacked(answer.clone().packed()), Ok(answer));
            }
        }

        #[test]
        fn no_bytes_make_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..80)) {
            let _ = (Reply::from_recording(&bytes), Answer::unpacked(bytes));
        }
    }
}
