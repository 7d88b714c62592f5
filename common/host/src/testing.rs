//! Creates the files of a host for a test.

use std::fs;
use std::io;
use std::os::unix::fs::symlink;
use std::path::Path;

/// Writes a file below `root`, and replaces an existing one. A content that starts with `-> ` makes
/// a link.
///
/// # Errors
/// As the system says.
pub fn put(root: &Path, path: &str, content: &str) -> io::Result<()> {
    let place = root.join(path);
    place.parent().map_or(Ok(()), fs::create_dir_all)?;
    let _ = fs::remove_file(&place);
    match content.strip_prefix("-> ") {
        Some(target) => symlink(target, place),
        None => fs::write(place, content),
    }
}
