//! `/etc/fstab`: what should be mounted where. Format: fstab(5).

use crate::octal;

/// A line with at least two fields. Their escapes are replaced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The number of the line, from 1.
    pub number: usize,
    /// The device, file, dataset or share: `/dev/sda2`, `/swap.img`, `UUID=…`.
    pub source: String,
    /// The mount point, as it is written.
    pub point: String,
    /// The type, such as `ext4`; `auto` if the line has none.
    pub kind: String,
    options: String,
}

impl Line {
    /// Whether the line has this option.
    #[must_use]
    pub fn has_option(&self, option: &str) -> bool {
        self.options.split(',').any(|found| found == option)
    }
}

/// The lines in the order of the file, without comments.
pub fn lines(fstab: &[u8]) -> impl Iterator<Item = Line> {
    let texts = fstab.split(|byte| *byte == b'\n');
    texts
        .zip(1..)
        .filter_map(|(text, number)| line(text, number))
}

fn line(text: &[u8], number: usize) -> Option<Line> {
    if text.trim_ascii_start().starts_with(b"#") {
        return None;
    }
    let mut fields = text
        .split(u8::is_ascii_whitespace)
        .filter(|field| !field.is_empty())
        .map(octal::unescape);
    Some(Line {
        number,
        source: fields.next()?,
        point: fields.next()?,
        kind: fields.next().unwrap_or_else(|| "auto".into()),
        options: fields.next().unwrap_or_default(),
    })
}
