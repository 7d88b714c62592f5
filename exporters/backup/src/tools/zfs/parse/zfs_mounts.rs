//! Where ZFS datasets are mounted. Formats: proc_pid_mountinfo(5) and fstab(5).

use gjallarhorn_host::fstab::lines;
use gjallarhorn_host::mounts::{self, Mount};

/// Each dataset that is mounted as a whole, with its mount point, in the order of mounting.
/// Snapshots, and folders that are mounted a second time, are left out.
pub fn mounted(mountinfo: &[u8]) -> impl Iterator<Item = (String, String)> {
    let is_whole =
        |mount: &Mount| mount.kind == "zfs" && mount.root == "/" && !mount.source.contains('@');
    mounts::parse(mountinfo)
        .into_iter()
        .filter(is_whole)
        .map(|mount| (mount.source, mount.point))
}

/// The datasets in `/etc/fstab`, with their mount points.
pub fn in_fstab(fstab: &[u8]) -> impl Iterator<Item = (String, String)> {
    lines(fstab)
        .filter(|line| line.kind == "zfs")
        .map(|line| (line.source, line.point))
}

#[cfg(test)]
mod tests {
    use proptest::test_runner::{Config, RngSeed};

    use super::*;

    #[test]
    fn only_whole_datasets_are_found() {
        let text = b"35 26 0:31 / /tank rw,relatime - zfs tank rw,xattr,noacl\n\
            36 35 0:32 / /srv/my\\040photos rw shared:7 master:1 - zfs tank/my\\040photos rw\n\
            37 35 0:32 /2026 /var/lib/kubelet/pods/a rw - zfs tank/my\\040photos rw\n\
            38 35 0:33 / /tank/.zfs/snapshot/a ro - zfs tank@a ro\n\
            39 26 8:2 / /boot rw - ext4 /dev/sda2 rw\n\
            40 26 0:34 / /cut rw - zfs";
        let expected = [("tank", "/tank"), ("tank/my photos", "/srv/my photos")];
        assert_eq!(
            Vec::from_iter(mounted(text)),
            expected.map(|(name, point)| (name.into(), point.into()))
        );
        let fstab = b"#tank/old /old zfs\ntank/home\t/home  zfs defaults 0 0\n/dev/sda2 /boot ext4 defaults\n";
        assert_eq!(
            Vec::from_iter(in_fstab(fstab)),
            [("tank/home".into(), "/home".into())]
        );
    }

    proptest::proptest! {
        #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), ..Config::default() })]
        #[test]
        fn no_line_gives_more_than_one_mount(text in "((zfs|-|/|a|\\\\04|@|#)[ \n]?){0,40}") {
            let found = mounted(text.as_bytes()).count().max(in_fstab(text.as_bytes()).count());
            proptest::prop_assert!(found <= text.lines().count());
        }
    }
}
