//! Builds segments in dqlite's format, for tests.

use super::checksum;

/// A batch of entries, each with its term and size.
fn batch(entries: &[(u64, u32)]) -> Vec<u8> {
    let mut head = (entries.len() as u64).to_le_bytes().to_vec();
    for (term, size) in entries {
        head.extend(term.to_le_bytes());
        head.extend([1, 0, 0, 0]);
        head.extend(size.to_le_bytes());
    }
    let mut bytes = checksum(0, &head).to_le_bytes().to_vec();
    let data = vec![0xdd; entries.iter().map(|(_, size)| *size as usize).sum()];
    bytes.extend(checksum(0, &data).to_le_bytes());
    bytes.extend(head);
    bytes.extend(data);
    bytes
}

/// A segment of batches; each entry has a term and a size.
pub(crate) fn segment(batches: &[&[(u64, u32)]]) -> Vec<u8> {
    let mut bytes = 1_u64.to_le_bytes().to_vec();
    bytes.extend(batches.iter().flat_map(|entries| batch(entries)));
    bytes
}
