//! `/proc/self/mountinfo`: what is mounted where. Format: proc_pid_mountinfo(5).

use super::octal;

/// A mounted file system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    /// The folder of the file system that is mounted: `/`, unless it is a bind mount.
    pub root: String,
    /// Where it is mounted.
    pub point: String,
    /// Its type, such as `ext4`.
    pub kind: String,
    /// Its device, dataset or share.
    pub source: String,
}

/// Every mount, in the order of the file. A line of another form is left out.
#[must_use]
pub fn parse(mountinfo: &[u8]) -> Vec<Mount> {
    let mount = |line: &[u8]| {
        let mut fields = line.split(|byte| *byte == b' ').skip(3);
        let (root, point) = (
            octal::unescape(fields.next()?),
            octal::unescape(fields.next()?),
        );
        let mut rest = fields
            .skip_while(|field| *field != b"-")
            .skip(1)
            .map(octal::unescape);
        Some(Mount {
            root,
            point,
            kind: rest.next()?,
            source: rest.next()?,
        })
    };
    mountinfo
        .split(|byte| *byte == b'\n')
        .filter_map(mount)
        .collect()
}

/// A mount, and what the kernel says about its file system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The mount.
    pub mount: Mount,
    /// The major and minor number of its device.
    pub device: (u32, u32),
    options: String,
}

impl Entry {
    /// Whether the file system has this option. The options of the mount do not count: a sandbox
    /// makes every mount `ro`.
    #[must_use]
    pub fn has_option(&self, option: &str) -> bool {
        self.options.split(',').any(|found| found == option)
    }
}

/// As [`parse`], with device numbers and options.
#[must_use]
pub fn entries(mountinfo: &[u8]) -> Vec<Entry> {
    let entry = |line: &[u8]| {
        let mut fields = line.split(|byte| *byte == b' ');
        let (major, minor) = std::str::from_utf8(fields.nth(2)?).ok()?.split_once(':')?;
        let options = String::from_utf8_lossy(fields.next_back()?).into_owned();
        Some(Entry {
            mount: parse(line).pop()?,
            device: (major.parse().ok()?, minor.parse().ok()?),
            options,
        })
    };
    mountinfo
        .split(|byte| *byte == b'\n')
        .filter_map(entry)
        .collect()
}

/// Where the whole file system with this device number, such as `8:2`, is mounted. Of several mount
/// points, the shortest.
#[must_use]
pub fn point_of(mountinfo: &[u8], number: &[u8]) -> Option<String> {
    let has_number = |line: &&[u8]| line.split(|byte| *byte == b' ').nth(2) == Some(number);
    let mounts = mountinfo
        .split(|byte| *byte == b'\n')
        .filter(has_number)
        .flat_map(parse);
    mounts
        .filter(|mount| mount.root == "/")
        .map(|mount| mount.point)
        .min_by_key(String::len)
}

/// Whether something is mounted exactly at `point`.
#[must_use]
pub fn is_mount_point(mountinfo: &[u8], point: &str) -> bool {
    let points = mountinfo
        .split(|byte| *byte == b'\n')
        .filter_map(|line| line.split(|byte| *byte == b' ').nth(4));
    points.map(octal::unescape).any(|mounted| mounted == point)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_fifth_field_counts() {
        let text = b"22 28 0:21 / /proc rw,nosuid - proc proc rw\n\
                     611 590 8:2 /var/lib/x/hostname /etc/hostname rw,relatime - ext4 /dev/sda2 rw\n\
                     7 1 0:1 /etc/hosts /a\\040b rw - tmpfs tmpfs rw\n";
        assert!(is_mount_point(text, "/etc/hostname"));
        let mounts = parse(
            &[
                text,
                &b"9 1 0:5 / /tank rw shared:7 master:1 - zfs tank/my\\040data rw\n1 2 3 4 /cut -"
                    [..],
            ]
            .concat(),
        );
        let last = Mount {
            root: "/".to_owned(),
            point: "/tank".to_owned(),
            kind: "zfs".to_owned(),
            source: "tank/my data".to_owned(),
        };
        assert_eq!((mounts.len(), mounts.last()), (4, Some(&last)));
        assert!(is_mount_point(text, "/a b"));
        assert!(!is_mount_point(text, "/etc/hosts"));
        assert!(!is_mount_point(b"\xff\n\n ", "/etc/hostname"));
    }
}
