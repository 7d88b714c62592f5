//! Restic repositories in the directories of this machine.

use std::collections::VecDeque;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};

use super::{Shared, unread};
use crate::tools::{Paths, time_limit};

/// Folders without backups, or with copies of what is elsewhere. Paths below the root.
const LEFT_OUT: &[&str] = &[
    "bin",
    "boot",
    "dev",
    "etc",
    "lib",
    "lib64",
    "nix",
    "proc",
    "run",
    "sbin",
    "snap",
    "sys",
    "tmp",
    "usr",
    "lost+found",
    "var/cache",
    "var/lib/containerd",
    "var/lib/docker",
    "var/lib/kubelet",
    "var/snap/microk8s/common/run",
    "var/snap/microk8s/common/var",
];
/// So deep below the root: `/srv/backups/odin/restic/photos`.
const DEEPEST: usize = 5;
/// More folders are not looked at.
const MOST_FOLDERS: usize = 50_000;
/// How long the search may take. It ends before the deadline of all searches, and can say where.
const LONGEST: Duration = time_limit(20);

/// Looks through the folders near the root first. Links are not followed.
pub(super) fn search(paths: &Paths, findings: &Shared) {
    let began = Timestamp::now();
    let mut folders = VecDeque::from([(PathBuf::new(), 0)]);
    let (mut seen, mut denied) = (0, Vec::new());
    while let Some((folder, depth)) = folders.pop_front() {
        seen += 1;
        if seen > MOST_FOLDERS || began.elapsed() >= LONGEST {
            let message = format!(
                "directories: stopped at /{} after {} s",
                folder.display(),
                began.elapsed().as_secs()
            );
            lock(findings).unread.push(message);
            break;
        }
        match Content::read(&paths.root.join(&folder)) {
            Ok(content) if content.is_repository() => {
                lock(findings)
                    .repositories
                    .push(format!("/{}", folder.display()));
            }
            Ok(content) if depth < DEEPEST => {
                let below = content.folders.into_iter().map(|name| folder.join(name));
                folders.extend(
                    below
                        .filter(|path| !is_left_out(path))
                        .map(|path| (path, depth + 1)),
                );
            }
            Err(failure) if failure.kind == FailureKind::Denied => denied.push(folder),
            Err(failure) if !failure.is_absent() => unread(findings, &failure),
            _ => {}
        }
    }
    if let Some(first) = denied.first() {
        let message = format!(
            "{} directories, such as /{}: permission denied",
            denied.len(),
            first.display()
        );
        let mut findings = lock(findings);
        findings.unread.push(message);
        findings.is_denied = true;
    }
}

fn is_left_out(path: &Path) -> bool {
    LEFT_OUT.iter().any(|left_out| path == Path::new(left_out))
}

/// What is in a folder, as far as it matters here.
#[derive(Default)]
struct Content {
    folders: Vec<String>,
    has_config: bool,
}

impl Content {
    fn read(folder: &Path) -> Result<Content, Failure> {
        let failed = |error| Failure::io("list", folder, error);
        let mut content = Content::default();
        for entry in fs::read_dir(folder).map_err(failed)? {
            let entry = entry.map_err(failed)?;
            let Ok(name) = entry.file_name().into_string() else {
                continue;
            };
            content.has_config |= name == "config";
            if entry.file_type().map_err(failed)?.is_dir() {
                content.folders.push(name);
            }
        }
        Ok(content)
    }

    /// restic, "Repository Layout".
    fn is_repository(&self) -> bool {
        self.has_config
            && ["data", "keys", "snapshots"]
                .iter()
                .all(|name| self.folders.iter().any(|found| found == name))
    }
}
