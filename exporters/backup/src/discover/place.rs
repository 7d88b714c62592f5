//! Pure: which words of a command name a place, and so are no secret.

/// The backends of restic that the exporter cannot read.
pub(super) const UNREADABLE: [&str; 6] = ["azure:", "b2:", "gs:", "rclone:", "sftp:", "swift:"];

/// Whether a word is a path, a dataset, or an address without a password.
pub(super) fn is_place(word: &str) -> bool {
    let is_plain = word
        .chars()
        .all(|letter| letter.is_alphanumeric() || "/._-~*$({}):@".contains(letter));
    let backend = UNREADABLE
        .iter()
        .find_map(|backend| word.strip_prefix(backend));
    let has_password = backend
        .unwrap_or(word)
        .rsplit_once('@')
        .is_some_and(|(user, _)| user.contains(':'));
    let is_path = word.starts_with('/') || word.starts_with("~/") || word.starts_with("./");
    // Random keys have capital letters.
    let is_relative = word.contains('/') && !word.contains(char::is_uppercase);
    is_plain
        && !has_password
        && !word.contains("://")
        && (is_path || is_relative || backend.is_some())
}
