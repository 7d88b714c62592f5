use std::os::unix::fs::{chown, lchown, symlink};
use std::thread;

use super::*;
use crate::bounded;

fn text(path: &Path) -> String {
    bounded::read_text(path, 1 << 20).unwrap()
}

fn mode(path: &Path) -> u32 {
    fs::metadata(path).unwrap().mode() & 0o777
}

fn names(folder: &Path) -> Vec<String> {
    bounded::list(folder, 100).unwrap()
}

/// A folder with the file `a.yaml`.
fn old_file(mode: u32) -> (tempfile::TempDir, PathBuf) {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("a.yaml");
    fs::write(&file, "old").unwrap();
    fs::set_permissions(&file, Permissions::from_mode(mode)).unwrap();
    (folder, file)
}

#[test]
fn a_file_keeps_its_mode_unless_it_is_private() {
    for (access, expected) in [
        (Access::Usual, 0o640),
        (Access::Public, 0o640),
        (Access::Private, 0o600),
    ] {
        let (folder, file) = old_file(0o640);
        replace(&file, "new", access).unwrap();
        assert_eq!(
            (text(&file).as_str(), mode(&file)),
            ("new", expected),
            "{access:?}"
        );
        assert_eq!(names(folder.path()), ["a.yaml"]);
    }
}

#[test]
fn a_file_keeps_its_access_control_list() {
    let (_folder, file) = old_file(0o600);
    // Version 2, then tag, permissions and id: the owner reads and writes, this user reads, the
    // group and others do nothing.
    let entries = [
        (0x01, 6, u32::MAX),
        (0x02, 4, geteuid().as_raw()),
        (0x04, 0, u32::MAX),
        (0x10, 4, u32::MAX),
        (0x20, 0, u32::MAX),
    ];
    let mut list = 2_u32.to_le_bytes().to_vec();
    for (tag, permissions, id) in entries {
        list.extend([tag, 0, permissions, 0].into_iter().chain(id.to_le_bytes()));
    }
    rustix::fs::setxattr(&file, ACL, &list, XattrFlags::empty()).unwrap();
    replace(&file, "new", Access::Public).unwrap();
    let mut kept = [0; 100];
    let length = getxattr(&file, ACL, &mut kept[..]).unwrap();
    assert_eq!(kept[..length], list);
}

#[test]
fn links_stay_also_if_their_file_is_missing() {
    let (folder, file) = old_file(0o644);
    let [first, second] = ["first", "second"].map(|name| folder.path().join(name));
    symlink("second", &first).unwrap();
    symlink(&file, &second).unwrap();
    for content in ["replaced", "created"] {
        replace(&first, content, Access::Usual).unwrap();
        assert!(first.is_symlink() && second.is_symlink());
        assert_eq!(text(&file), content);
        fs::remove_file(&file).unwrap();
    }
    symlink("first", &file).unwrap();
    assert_eq!(
        replace(&first, "", Access::Usual)
            .unwrap_err()
            .raw_os_error(),
        Some(nix::libc::ELOOP)
    );
}

#[test]
#[ignore = "needs root"]
fn root_keeps_the_owner_and_follows_a_link_of_a_user_only_to_a_file_of_that_user() {
    let (folder, file) = old_file(0o640);
    let link = folder.path().join("link");
    symlink(&file, &link).unwrap();
    lchown(&link, Some(1000), None).unwrap();
    let error = replace(&link, "new", Access::Usual)
        .unwrap_err()
        .to_string();
    assert!(
        error.starts_with("it is a link of the user 1000 to ") && text(&file) == "old",
        "{error}"
    );
    chown(&file, Some(1000), Some(1001)).unwrap();
    replace(&link, "new", Access::Usual).unwrap();
    let new = fs::metadata(&file).unwrap();
    assert_eq!(
        (text(&file).as_str(), new.uid(), new.gid(), mode(&file)),
        ("new", 1000, 1001, 0o640)
    );
}

#[test]
fn what_is_no_regular_file_is_not_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let pipe = folder.path().join("pipe");
    nix::unistd::mkfifo(&pipe, nix::sys::stat::Mode::S_IRWXU).unwrap();
    assert_eq!(
        replace(&pipe, "new", Access::Usual)
            .unwrap_err()
            .to_string(),
        "it is not a regular file"
    );
    assert!(!pipe.is_file());
}

#[test]
fn a_draft_is_deleted_when_it_is_dropped_or_its_writer_was_killed() {
    let (folder, file) = old_file(0o644);
    drop(Draft::new(&file, "dropped", Access::Usual).unwrap());
    assert_eq!(
        (text(&file), names(folder.path())),
        ("old".to_owned(), vec!["a.yaml".to_owned()])
    );
    for name in [
        "a.yaml.0123abcd.gjallarhorn-new",
        "a.yaml.gjallarhorn-new",
        "a.yaml.new",
    ] {
        fs::write(folder.path().join(name), "half").unwrap();
    }
    let waiting = Draft::new(&file, "second", Access::Usual).unwrap();
    replace(&file, "first", Access::Usual).unwrap();
    waiting.commit().unwrap();
    assert_eq!(text(&file), "second");
    assert_eq!(names(folder.path()), ["a.yaml", "a.yaml.new"]);
}

#[test]
fn writers_at_the_same_time_never_leave_a_part() {
    let (folder, file) = old_file(0o644);
    let contents = ["a", "b", "c"].map(|letter| letter.repeat(200_000));
    replace(&file, &contents[0], Access::Usual).unwrap();
    thread::scope(|scope| {
        for content in &contents {
            scope.spawn(|| {
                for _ in 0..10 {
                    // In the moment before a draft is locked, another writer can delete it.
                    let written = replace(&file, content.as_str(), Access::Usual);
                    assert!(
                        written
                            .err()
                            .is_none_or(|error| error.kind() == ErrorKind::NotFound)
                    );
                    assert!(contents.contains(&text(&file)));
                }
            });
        }
    });
    assert_eq!(names(folder.path()), ["a.yaml"]);
}
