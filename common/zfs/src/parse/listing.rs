//! A page of a list of datasets or snapshots, as the child process sends it.
//!
//! Each entry is the transaction group of its creation and its guid (both little endian, 8 bytes),
//! its name and a zero byte.

use super::reply::BadForm;

/// A dataset or a snapshot in a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry<'a> {
    /// The transaction group in which it was created or received: the order of the snapshots of one
    /// dataset.
    pub createtxg: u64,
    /// Its identity. A replicated snapshot has the guid of the original.
    pub guid: u64,
    /// The last part of its name: what follows the last `/` of a dataset, or the `@` of a snapshot.
    pub name: &'a str,
}

/// Appends an entry to a page.
pub fn push(page: &mut Vec<u8>, createtxg: u64, guid: u64, name: &[u8]) {
    page.extend(createtxg.to_le_bytes());
    page.extend(guid.to_le_bytes());
    page.extend(name);
    page.push(0);
}

/// The entries of a page, in no order. Datasets that only the kernel uses are left out, as
/// `zfs list` does.
///
/// # Errors
/// [`BadForm::Short`]: the page is truncated.
pub fn entries(page: &[u8]) -> Result<Vec<Entry<'_>>, BadForm> {
    let mut entries = Vec::new();
    let mut rest = page;
    while !rest.is_empty() {
        let (entry, after) = entry(rest).ok_or(BadForm::Short(page.len()))?;
        rest = after;
        if !entry.name.contains(['$', '%']) {
            entries.push(entry);
        }
    }
    Ok(entries)
}

fn entry(page: &[u8]) -> Option<(Entry<'_>, &[u8])> {
    let (createtxg, rest) = page.split_first_chunk()?;
    let (guid, rest) = rest.split_first_chunk()?;
    let end = rest.iter().position(|byte| *byte == 0)?;
    let (name, after) = rest.split_at_checked(end)?;
    let (createtxg, guid) = (u64::from_le_bytes(*createtxg), u64::from_le_bytes(*guid));
    Some((
        Entry {
            createtxg,
            guid,
            name: str::from_utf8(name).ok()?,
        },
        after.get(1..)?,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page() -> Vec<u8> {
        let mut page = Vec::new();
        push(
            &mut page,
            7,
            u64::MAX,
            b"autosnap_2026-12-18_10:00:00_hourly",
        );
        push(&mut page, 0, 0, b"$ORIGIN");
        push(&mut page, 8, 1, b"%recv");
        push(&mut page, 9, 2, b"with space");
        page
    }

    #[test]
    fn entries_are_read_back_without_those_of_the_kernel() {
        let page = page();
        let names: Vec<_> = entries(&page)
            .unwrap()
            .iter()
            .map(|one| (one.createtxg, one.guid, one.name))
            .collect();
        assert_eq!(
            names,
            [
                (7, u64::MAX, "autosnap_2026-12-18_10:00:00_hourly"),
                (9, 2, "with space")
            ]
        );
        assert_eq!(entries(b""), Ok(vec![]));
    }

    #[test]
    fn a_truncated_page_is_refused() {
        let page = page();
        let whole: Vec<usize> = (0..page.len())
            .filter(|length| entries(&page[..*length]).is_ok())
            .collect();
        // Only where an entry ends.
        assert_eq!(whole, [0, 52, 76, 98]);
    }

    proptest::proptest! {
        #[test]
        fn any_bytes_are_read_or_refused(bytes: Vec<u8>) {
            let _ = entries(&bytes);
        }
    }
}
