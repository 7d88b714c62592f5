//! The commands that let the service read a backup on this machine. `setup` gives the service the
//! group that they use.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

/// Debian and Ubuntu have this group, without members.
pub(crate) const GROUP: &str = "backup";

/// For a restic repository. Restic gives the group the same rights on new files as `config` has.
pub(super) fn for_repository(folder: &Path) -> String {
    let name = quoted(folder);
    let command = format!(
        "chgrp -R {GROUP} {name} && chmod -R g+rX {name} && find {name} -type d -exec chmod g+s {{}} +"
    );
    advice(folder, &command)
}

/// For a folder whose files are only listed.
pub(super) fn for_listing(folder: &Path) -> String {
    // A job may write to the folder through its group, and `setup` gives the service that group.
    let has_group = |top: fs::Metadata| top.mode() & 0o050 == 0o050 && top.gid() != 0;
    let depth = if fs::metadata(folder).is_ok_and(has_group) {
        " -mindepth 1"
    } else {
        ""
    };
    let command = format!(
        "find {}{depth} -type d ! -perm -o=rx -exec chgrp {GROUP} {{}} + -exec chmod g+rx {{}} +",
        quoted(folder)
    );
    advice(folder, &command)
        + ". If a job such as rsync writes these directories, add the first command to its end"
}

pub(super) fn for_file(file: &Path) -> String {
    let name = quoted(file);
    advice(file, &format!("chgrp {GROUP} {name} && chmod g+r {name}"))
}

fn advice(path: &Path, command: &str) -> String {
    // The last folder on the way that can be seen is the one that is closed.
    let closed = path.ancestors().find(|part| fs::metadata(part).is_ok());
    let way = match closed {
        Some(parent) if parent != path => {
            let name = quoted(parent);
            format!("chgrp {GROUP} {name} && chmod g+x {name} && ")
        }
        _ => String::new(),
    };
    format!("run as root `{way}{command}`, and then `gjallarhorn-exporter setup`")
}

/// As one word of the shell.
fn quoted(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "/._-".contains(letter);
    if text.chars().all(is_plain) {
        return text;
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_stays_one_word_of_the_command() {
        let folder = tempfile::tempdir().unwrap();
        let copy = folder.path().join("Anna's photos");
        fs::create_dir(&copy).unwrap();
        let word = format!(r"`find '{}/Anna'\''s photos' ", folder.path().display());
        assert!(for_listing(&copy).contains(&word), "{}", for_listing(&copy));
    }
}
