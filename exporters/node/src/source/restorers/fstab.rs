//! Swap in `/etc/fstab`, such as Ubuntu's `/swap.img`.

use gjallarhorn_host::root::{Root, absent_is};
use gjallarhorn_service::Failure;

use super::{Context, SETTINGS_LIMIT};
use crate::labels::{Kind, Restorer};
use crate::parse::fstab;
use crate::swap_causes::{Activates, Cause};

const PATH: &str = "etc/fstab";
/// The folder of udev's links by UUID, label and so on.
const LINKS: &str = "/dev/disk/";

pub(super) fn find(context: &Context<'_>) -> Result<Vec<Cause>, Failure> {
    context.root.is_of_host()?;
    if context.switches.fstab == Some(false) || context.switches.swap == Some(false) {
        return Ok(Vec::new());
    }
    let bytes = absent_is(Vec::new(), context.root.read(PATH, SETTINGS_LIMIT))?;
    let mut causes = Vec::new();
    for entry in fstab::swap_entries(&bytes) {
        let path = fstab::device(&entry.what);
        if context.can_start(&path)? {
            let file = format!("/{PATH}:{}", entry.line);
            causes.push(Cause {
                by: Restorer::Fstab,
                activates: activates(context.root, path),
                file,
            });
        }
    }
    Ok(causes)
}

/// The target of a link of udev; an unknown partition if the links are not available, as in a
/// container.
pub(super) fn activates(root: &Root, path: String) -> Activates {
    if !path.starts_with(LINKS) {
        return Activates::Device(path);
    }
    match root.end_of(path.trim_start_matches('/')) {
        Ok(end) if end != path => Activates::Device(end),
        _ => Activates::Some(Kind::Partition),
    }
}
