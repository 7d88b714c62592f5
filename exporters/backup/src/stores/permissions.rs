//! The commands that let the service read a backup on this machine. `setup` gives the service the
//! group that they use.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use gjallarhorn_text::shell::argument;

/// Debian and Ubuntu have this group, without members.
pub(crate) const GROUP: &str = "backup";

/// `rsync -a` gives each copy the group and the mode of its original again.
const AFTER_EACH_COPY: &str =
    ". If a job such as rsync writes there, add the first command to its end";
/// The most links that are followed on the way to a backup.
const MOST_LINKS: usize = 8;

/// Folders with keys and settings, beside the hidden ones. Nobody is asked to open them.
const SETTINGS: [&str; 2] = ["etc", "snap"];

/// Whether a path inside a copy leads through a folder of keys and settings.
pub(crate) fn is_settings(path: &Path) -> bool {
    path.iter().any(|name| {
        name.as_encoded_bytes().starts_with(b".") || SETTINGS.iter().any(|known| name == *known)
    })
}

/// For a restic repository. Restic gives the group the same rights on new files as `config` has.
pub(crate) fn for_repository(folder: &Path) -> String {
    let folder = &without_links(folder);
    let name = argument(folder.display());
    let command = format!(
        "sudo chgrp -R {GROUP} {name} && sudo chmod -R g+rX {name} && sudo find {name} -type d -exec chmod g+s {{}} +"
    );
    advice(folder, &command)
}

/// For a folder whose files are only listed. Keys and settings below it stay closed.
pub(crate) fn for_listing(folder: &Path) -> String {
    let folder = &without_links(folder);
    let names = SETTINGS.map(|name| format!(" -o -name {name}")).concat();
    let not_itself = match folder.file_name().map(Path::new).is_some_and(is_settings) {
        true => format!(" ! -samefile {}", argument(folder.display())),
        false => String::new(),
    };
    let skipped = format!(r"{not_itself} \( -name '.*'{names} \) -prune -o");
    listing(folder, &skipped)
}

/// The same for a folder that shows nothing but closed settings.
pub(crate) fn for_listing_all(folder: &Path) -> String {
    listing(&without_links(folder), "")
}

fn listing(folder: &Path, skipped: &str) -> String {
    // A job may write to the folder through its group, and `setup` gives the service that group.
    let has_group = |top: fs::Metadata| top.mode() & 0o050 == 0o050 && top.gid() != 0;
    let depth = if fs::metadata(folder).is_ok_and(has_group) {
        " -mindepth 1"
    } else {
        ""
    };
    let command = format!(
        "sudo find {}{depth}{skipped} -type d ! -perm -o=rx -exec chgrp {GROUP} {{}} + -exec chmod g+rx {{}} +",
        argument(folder.display())
    );
    advice(folder, &command) + AFTER_EACH_COPY
}

pub(crate) fn for_file(file: &Path) -> String {
    let file = &without_links(file);
    let name = argument(file.display());
    advice(
        file,
        &format!("sudo chgrp {GROUP} {name} && sudo chmod g+r {name}"),
    ) + AFTER_EACH_COPY
}

fn advice(path: &Path, command: &str) -> String {
    // The last folder on the way that can be seen is the one that is closed.
    let closed = path.ancestors().find(|part| fs::metadata(part).is_ok());
    let way = match closed {
        Some(parent) if parent != path => {
            let name = argument(parent.display());
            format!("sudo chgrp {GROUP} {name} && sudo chmod g+x {name} && ")
        }
        _ => String::new(),
    };
    format!("open it with `{way}{command}`, and then run `sudo gjallarhorn-exporter setup`")
}

/// Where a path leads, as far as the service can see. `find` and `chgrp -R` do not follow a link,
/// and the closed folder may be behind one.
fn without_links(path: &Path) -> PathBuf {
    let mut path = path.to_owned();
    for _ in 0..MOST_LINKS {
        let Some(next) = path.ancestors().find_map(|part| through(part, &path)) else {
            break;
        };
        path = next;
    }
    path
}

/// `path` with the target of `link` in place of that part; `None` if it is no link.
fn through(link: &Path, path: &Path) -> Option<PathBuf> {
    let mut next = link.parent()?.join(fs::read_link(link).ok()?);
    next.extend(path.strip_prefix(link).ok()?);
    Some(next)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_commands_name_what_a_link_leads_to() {
        let folder = tempfile::tempdir().unwrap();
        let link = folder.path().join("link");
        std::os::unix::fs::symlink("bob/dumps", &link).unwrap();
        let real = folder.path().join("bob/dumps/daily").display().to_string();
        for advice in [for_repository, for_listing, for_file] {
            let text = advice(&link.join("daily"));
            assert!(text.contains(&real) && !text.contains("link"), "{text}");
        }
    }

    #[test]
    fn a_name_stays_one_word_of_the_command() {
        let folder = tempfile::tempdir().unwrap();
        let copy = folder.path().join("Anna's photos");
        fs::create_dir(&copy).unwrap();
        let word = format!(
            r"`sudo find '{}/Anna'\''s photos' ",
            folder.path().display()
        );
        assert!(for_listing(&copy).contains(&word), "{}", for_listing(&copy));
    }
}
