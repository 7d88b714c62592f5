//! dqlite's Raft log on disk: metadata, segments and snapshots.
//!
//! The wire protocol has neither term nor index. The data folder has both, even while dqlite is
//! dead or frozen. The formats are those of dqlite `src/raft/uv_metadata.c`, `uv_segment.c`,
//! `uv_encoding.c`, `uv_snapshot.c`: disk format 1, the same from 1.11 to 1.18.
//!
//! - [`log`]: the kind of a file by its name, and where the log ends.
//! - [`segment`]: the entries of one segment. [`snapshot`]: the size of the database in a snapshot.
//! - [`integrity`]: whether dqlite can load a file.

pub mod integrity;
pub mod log;
pub mod segment;
pub mod snapshot;

/// The size of a metadata file.
pub const METADATA_BYTES: usize = 32;

/// The only disk format.
const FORMAT: u64 = 1;

/// The Raft term and vote of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Metadata {
    /// Grows with each write. Of the two files, the one with the higher version is valid.
    pub version: u64,
    /// The current term. It grows with each election.
    pub term: u64,
    /// The id that the node voted for in this term; `None` if it did not vote.
    pub voted_for: Option<u64>,
}

/// A file that is not in the documented format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Malformed {
    /// Another disk format.
    #[error("disk format {0} instead of 1")]
    Format(u64),
    /// Too long.
    #[error("{0} bytes instead of 32")]
    Size(usize),
    /// The version is zero, which dqlite refuses too.
    #[error("its version is zero")]
    NoVersion,
}

/// Reads `metadata1` or `metadata2`; `None` if the file is truncated, which dqlite ignores too.
///
/// # Errors
/// [`Malformed`].
pub fn metadata(bytes: &[u8]) -> Result<Option<Metadata>, Malformed> {
    let (numbers, rest) = bytes.as_chunks::<8>();
    let [format, version, term, vote] = match numbers {
        [format, version, term, vote] if rest.is_empty() => {
            [format, version, term, vote].map(|number| u64::from_le_bytes(*number))
        }
        _ if bytes.len() < METADATA_BYTES => return Ok(None),
        _ => return Err(Malformed::Size(bytes.len())),
    };
    match (format, version) {
        (FORMAT, 0) => Err(Malformed::NoVersion),
        (FORMAT, _) => Ok(Some(Metadata {
            version,
            term,
            voted_for: (vote != 0).then_some(vote),
        })),
        (format, _) => Err(Malformed::Format(format)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(numbers: [u64; 4]) -> Vec<u8> {
        numbers
            .iter()
            .flat_map(|number| number.to_le_bytes())
            .collect()
    }

    #[test]
    fn metadata_has_term_and_vote() {
        let voted = Metadata {
            version: 5,
            term: 3,
            voted_for: Some(u64::MAX),
        };
        assert_eq!(metadata(&file([1, 5, 3, u64::MAX])), Ok(Some(voted)));
        assert_eq!(
            metadata(&file([1, 5, 3, 0])),
            Ok(Some(Metadata {
                voted_for: None,
                ..voted
            }))
        );
    }

    #[test]
    fn a_truncated_file_is_ignored_and_an_invalid_one_is_an_error() {
        let whole = file([1, 5, 3, 9]);
        assert!((0..32).all(|length| metadata(&whole[..length]) == Ok(None)));
        assert_eq!(
            metadata(&[whole.clone(), vec![0]].concat()),
            Err(Malformed::Size(33))
        );
        assert_eq!(metadata(&file([2, 5, 3, 9])), Err(Malformed::Format(2)));
        assert_eq!(metadata(&file([1, 0, 3, 9])), Err(Malformed::NoVersion));
        assert_eq!(metadata(&[0; 40]), Err(Malformed::Size(40)));
    }
}
