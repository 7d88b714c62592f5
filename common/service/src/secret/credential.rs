//! A secret in a file that only root may read. systemd reads the file when it starts the service,
//! and gives the service a copy. The configuration keeps the file's own path.

use std::fmt::Write as _;
use std::path::Path;

use nix::errno::Errno;
use nix::unistd::{AccessFlags, access};

use super::{Environment, LIMIT_BYTES, SecretFile};
use crate::bounded;
use crate::setup::Right;

pub(super) const VARIABLE: &str = "CREDENTIALS_DIRECTORY";
/// What the copy has if the file was missing at the start.
const MISSING: &str = "the-file-was-missing";
const LONGEST_NAME: usize = 255;

impl SecretFile {
    /// The settings of the unit that give the service a copy. None unless it is a file on the host
    /// below `root`. Blocks.
    #[must_use]
    pub fn rights(&self, root: &Path) -> Vec<Right> {
        let Some(name) = self.credential_name() else {
            return Vec::new();
        };
        if !root.join(self.0.trim_start_matches('/')).is_file() {
            return Vec::new();
        }
        let file = self.0.replace('%', "%%");
        vec![
            Right::new(
                format!("LoadCredential={name}:{file}"),
                "a secret that the configuration names",
            ),
            Right::new(
                format!("SetCredential={name}:{MISSING}"),
                "the service also starts without that file",
            ),
        ]
    }

    /// The path of the copy, if only that can be read. The file itself may be newer.
    pub(super) fn copy(&self, environment: Environment<'_>) -> Option<String> {
        let copy = format!("{}/{}", environment(VARIABLE)?, self.credential_name()?);
        if access(self.0.as_str(), AccessFlags::R_OK) != Err(Errno::EACCES) {
            return None;
        }
        if bounded::read_text(Path::new(&copy), LIMIT_BYTES).ok()? == MISSING {
            return None;
        }
        Some(copy)
    }

    /// Another name for each absolute path; `None` if a unit cannot name the path.
    fn credential_name(&self) -> Option<String> {
        let is_special = |letter: char| letter.is_control() || letter == '\\';
        if !self.0.starts_with('/') || self.0.ends_with(' ') || self.0.contains(is_special) {
            return None;
        }
        let mut name = String::new();
        for byte in self.0.bytes() {
            match byte {
                b'/' => name.push('_'),
                b'.' | b'-' | b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z' => name.push(byte.into()),
                _ => _ = write!(name, "+{byte:02x}"),
            }
        }
        if name.len() > LONGEST_NAME {
            return None;
        }
        Some(name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_file_of_the_host_gets_a_credential_of_its_own() {
        let host = tempfile::tempdir().unwrap();
        std::fs::create_dir(host.path().join("a")).unwrap();
        for file in ["a/.pw", "a_.pw", "a/100% a:b", "a/x\nUser=root"] {
            std::fs::write(host.path().join(file), "").unwrap();
        }
        let first = |place: &str| {
            let rights = SecretFile::new(place).rights(host.path());
            rights.into_iter().next().map(|right| right.setting)
        };
        for (place, setting) in [
            ("/a/.pw", "_a_.pw:/a/.pw"),
            ("/a_.pw", "_a+5f.pw:/a_.pw"),
            ("/a/100% a:b", "_a_100+25+20a+3ab:/a/100%% a:b"),
        ] {
            assert_eq!(first(place), Some(format!("LoadCredential={setting}")));
        }
        for other in ["/a", "/gone", "a/.pw", "env:PW", "/a/x\nUser=root"] {
            assert_eq!(first(other), None, "{other}");
        }
    }
}
