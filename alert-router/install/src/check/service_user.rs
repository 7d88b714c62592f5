//! Reads files as the router's service would. `check` often runs as root, who can read all of them.

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result};
use nix::unistd::{
    Gid, Group, Uid, User, getegid, geteuid, getgrouplist, getgroups, setegid, seteuid, setgroups,
};

/// The unit of the package.
const UNIT: &str = "gjallarhorn-router.service";

/// The user of the service.
#[derive(Clone, Debug)]
pub(super) struct ServiceUser {
    pub(super) name: String,
    pub(super) group: String,
    uid: Uid,
    gid: Gid,
    groups: Vec<Gid>,
    /// The folders that systemd hides from it.
    hidden: Vec<&'static str>,
}

impl ServiceUser {
    /// The user of the unit, if that reads this configuration. Otherwise the one who owns the
    /// state, unless root has only made the folder.
    pub(super) fn find(is_default_file: bool, state_dir: &Path) -> Option<ServiceUser> {
        let owner = || {
            let journal = state_dir.join("journal.db").metadata().ok();
            let state =
                journal.or_else(|| state_dir.metadata().ok().filter(|folder| folder.uid() != 0))?;
            Some(ServiceUser::new(state.uid().into(), state.gid().into()))
        };
        is_default_file
            .then(ServiceUser::of_unit)
            .flatten()
            .or_else(owner)
    }

    fn new(uid: Uid, gid: Gid) -> ServiceUser {
        let user = User::from_uid(uid).ok().flatten().map(|user| user.name);
        let groups = user
            .as_ref()
            .and_then(|name| getgrouplist(&std::ffi::CString::new(name.as_str()).ok()?, gid).ok());
        ServiceUser {
            name: user.unwrap_or_else(|| uid.to_string()),
            group: Group::from_gid(gid)
                .ok()
                .flatten()
                .map_or_else(|| gid.to_string(), |group| group.name),
            uid,
            gid,
            groups: groups.unwrap_or_default(),
            hidden: Vec::new(),
        }
    }

    fn of_unit() -> Option<ServiceUser> {
        let properties = "--property=User,Group,SupplementaryGroups,ProtectHome,PrivateTmp";
        // systemctl has a timeout of its own.
        let shown = Command::new("systemctl")
            .args(["show", properties, UNIT])
            .stderr(Stdio::null())
            .output()
            .ok()?;
        let shown = String::from_utf8_lossy(&shown.stdout);
        let value = |key: &str| {
            shown
                .lines()
                .find_map(|line| line.strip_prefix(key)?.strip_prefix('='))
                .unwrap_or_default()
        };
        let group = |name: &str| {
            name.parse()
                .ok()
                .map(Gid::from_raw)
                .or_else(|| Some(Group::from_name(name).ok()??.gid))
        };
        let user = User::from_name(value("User")).ok()??;
        let mut service = ServiceUser::new(user.uid, group(value("Group")).unwrap_or(user.gid));
        service.groups.extend(
            value("SupplementaryGroups")
                .split_whitespace()
                .filter_map(group),
        );
        if matches!(value("ProtectHome"), "yes" | "tmpfs") {
            service.hidden.extend(["/home", "/root", "/run/user"]);
        }
        if matches!(value("PrivateTmp"), "yes" | "disconnected") {
            service.hidden.extend(["/tmp", "/var/tmp"]);
        }
        Some(service)
    }

    /// The folder above a file that the service cannot see.
    pub(super) fn hides(&self, file: &Path) -> Option<&'static str> {
        let real = file.canonicalize().unwrap_or_default();
        self.hidden
            .iter()
            .copied()
            .find(|folder| file.starts_with(folder) || real.starts_with(folder))
    }

    /// Runs `look` with the rights of this user. They apply to the whole process meanwhile.
    ///
    /// # Errors
    /// This process is another user's, and not root's.
    pub(super) fn run<T>(&self, look: impl FnOnce() -> T) -> Result<T> {
        let (uid, gid, groups) = (geteuid(), getegid(), getgroups()?);
        if uid == self.uid {
            return Ok(look());
        }
        setgroups(&self.groups).context("only root can check as another user")?;
        let seen = setegid(self.gid)
            .and_then(|()| seteuid(self.uid))
            .map(|()| look());
        seteuid(uid)
            .and_then(|()| setegid(gid))
            .and_then(|()| setgroups(&groups))?;
        Ok(seen?)
    }
}
