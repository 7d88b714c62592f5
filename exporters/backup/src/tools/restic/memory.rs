//! Whether there is memory for testing a password. Past the limit of its cgroup, the kernel would
//! end the whole exporter.

use std::path::Path;

use gjallarhorn_service::bounded;

/// What restic chooses today. The shipped limits have room for it.
const USUAL: u64 = 32 << 20;
/// What the rest of the exporter may need meanwhile.
const REST: u64 = 32 << 20;

/// Whether this process may take so many bytes more, on the machine below `root`. If not, the error
/// says what helps.
pub(super) fn check(bytes: u64, root: &Path) -> Result<(), String> {
    if bytes <= USUAL || limit(root).is_none_or(|limit| bytes + REST <= limit) {
        return Ok(());
    }
    Err(format!(
        "it takes {} MiB, more than the exporter's memory limit allows; add a smaller key with the same password (`restic key add`), \
         or raise the limit to {} MiB (MemoryMax= of the unit, backup.resources of the chart)",
        bytes >> 20,
        (bytes + REST) >> 20
    ))
}

/// The lowest limit of this process's cgroup and of those above it, in version 1 or 2.
fn limit(root: &Path) -> Option<u64> {
    let own = bounded::read_text(&root.join("proc/self/cgroup"), 65_536).ok()?;
    let of_line = |line: &str| {
        let (folder, file, group) = match line.splitn(3, ':').collect::<Vec<_>>()[..] {
            [_, "", group] => ("sys/fs/cgroup", "memory.max", group),
            [_, "memory", group] => ("sys/fs/cgroup/memory", "memory.limit_in_bytes", group),
            _ => return None,
        };
        let read =
            |group: &Path| bounded::read_text(&root.join(folder).join(group).join(file), 64).ok();
        Path::new(group.trim_start_matches('/'))
            .ancestors()
            .filter_map(|group| read(group)?.trim().parse().ok())
            .min()
    };
    own.lines().filter_map(of_line).min()
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn a_large_key_is_tried_only_if_the_limit_has_room_for_it() {
        let root = tempfile::tempdir().unwrap();
        let write = |file: &str, text: &str| {
            fs::create_dir_all(root.path().join(file).parent().unwrap()).unwrap();
            fs::write(root.path().join(file), text).unwrap();
        };
        let fits = || [32, 64, 128].map(|mebibytes| check(mebibytes << 20, root.path()).is_ok());
        write("proc/self/cgroup", "0::/system.slice/a.service\n");
        write("sys/fs/cgroup/system.slice/a.service/memory.max", "max\n");
        assert_eq!(fits(), [true; 3]);
        write("sys/fs/cgroup/system.slice/memory.max", "134217728\n");
        assert_eq!(fits(), [true, true, false]);
        write(
            "sys/fs/cgroup/system.slice/a.service/memory.max",
            "67108864\n",
        );
        assert_eq!(fits(), [true, false, false]);
        assert!(
            check(64 << 20, root.path())
                .unwrap_err()
                .contains("raise the limit to 96 MiB")
        );
    }
}
