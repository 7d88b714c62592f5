//! `/etc/fstab`: the lines that turn swap on at boot, and which file systems should be mounted and
//! writable. Format: fstab(5).

use std::path::{Path, PathBuf};

use gjallarhorn_host::fstab::lines;

/// A line that turns swap on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The first field without escapes: `/swap.img`, `/dev/sda2`, `UUID=…`.
    pub what: String,
    /// The number of the line, from 1.
    pub line: usize,
}

/// The lines of type `swap` without the option `noauto`. Lines with fewer than three fields are
/// ignored, as by systemd and swapon.
#[must_use]
pub fn swap_entries(bytes: &[u8]) -> Vec<Entry> {
    lines(bytes)
        .filter(|line| line.kind == "swap" && !line.has_option("noauto"))
        .map(|line| Entry {
            what: line.source,
            line: line.number,
        })
        .collect()
}

/// Whether the file system at a mount point should be writable; `None` if no line has it.
#[must_use]
pub fn is_writable(bytes: &[u8], point: &str) -> Option<bool> {
    let line = lines(bytes).find(|line| Path::new(&line.point) == Path::new(point))?;
    Some(!line.has_option("ro"))
}

/// The mount point and the type of each file system that is mounted at boot and stays mounted.
pub(crate) fn permanent_mounts(bytes: &[u8]) -> Vec<(String, String)> {
    const NOT_PERMANENT: [&str; 3] = ["noauto", "x-systemd.automount", "comment=systemd.automount"];
    let mut mounts = Vec::new();
    for line in lines(bytes) {
        if !line.point.starts_with('/')
            || NOT_PERMANENT.iter().any(|option| line.has_option(option))
        {
            continue;
        }
        // Without a slash at its end, as in the kernel's list.
        let point: PathBuf = Path::new(&line.point).components().collect();
        mounts.push((point.to_string_lossy().into_owned(), line.kind));
    }
    mounts
}

/// The device in the first field. A tag such as `UUID=…` becomes the path of the link that udev
/// creates for it.
#[must_use]
pub(crate) fn device(what: &str) -> String {
    const TAGS: [(&str, &str); 4] = [
        ("UUID=", "/dev/disk/by-uuid/"),
        ("LABEL=", "/dev/disk/by-label/"),
        ("PARTUUID=", "/dev/disk/by-partuuid/"),
        ("PARTLABEL=", "/dev/disk/by-partlabel/"),
    ];
    let tag = TAGS
        .iter()
        .find_map(|(tag, folder)| Some((what.strip_prefix(tag)?, folder)));
    tag.map_or_else(
        || what.to_owned(),
        |(value, folder)| format!("{folder}{}", value.trim_matches('"')),
    )
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn of(text: &str) -> Vec<String> {
        swap_entries(text.as_bytes())
            .into_iter()
            .map(|entry| entry.what)
            .collect()
    }

    #[test]
    fn only_swap_that_is_turned_on_at_boot_counts() {
        let text = "# /etc/fstab\n\
                    UUID=1-2 / ext4 defaults 0 1\n\
                    /swap.img\tnone\tswap\tsw\t0\t0\n\
                    #/old none swap sw 0 0\n  \
                    /indented none swap\n\
                    /later none swap sw,noauto 0 0\n\
                    /swap\\040file none swap defaults,nofail,pri=5 0 0\n\
                    swap swap\n\
                    tmpfs /swap tmpfs swap 0 0\n";
        assert_eq!(of(text), ["/swap.img", "/indented", "/swap file"]);
        assert_eq!(swap_entries(text.as_bytes())[0].line, 3);
    }

    #[test]
    fn a_tag_becomes_the_path_of_a_link() {
        for (what, path) in [
            ("UUID=ab-cd", "/dev/disk/by-uuid/ab-cd"),
            ("PARTUUID=\"1\"", "/dev/disk/by-partuuid/1"),
            ("LABEL=swap", "/dev/disk/by-label/swap"),
            ("/dev/sda2", "/dev/sda2"),
        ] {
            assert_eq!(device(what), path);
        }
    }

    proptest! {
        #[test]
        fn anything_is_read_without_a_panic(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
            swap_entries(&bytes).iter().for_each(|entry| drop(device(&entry.what)));
            prop_assert!(permanent_mounts(&bytes).iter().all(|(point, _)| point.starts_with('/')));
        }

        #[test]
        fn a_comment_never_counts(text in "[^\n]{0,60}") {
            prop_assert_eq!(of(&format!("#{text}")), Vec::<String>::new());
        }

        #[test]
        fn a_line_counts_anywhere_in_the_file(before in "([a-z# ]{0,20}\n){0,5}", option in "[a-m,]{0,12}") {
            let found = of(&format!("{before}/swap.img none swap {option}"));
            prop_assert!(found.contains(&"/swap.img".to_owned()));
        }
    }
}
