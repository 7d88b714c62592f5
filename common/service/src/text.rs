//! Times, sizes and lists as text for people, used by `explain`.

use std::time::Duration;

/// `3 s ago`, `2 h ago`, `41 days ago`.
#[must_use]
pub fn ago(time: Duration) -> String {
    format!("{} ago", span(time))
}

/// `3 s`, `12 min`, `2 h`, `41 days`: one unit, rounded down.
#[must_use]
pub fn span(time: Duration) -> String {
    gjallarhorn_text::duration::rounded(time.as_secs())
}

/// `5.5 GiB`: one decimal place.
#[must_use]
pub fn bytes(count: u64) -> String {
    const UNITS: [&str; 6] = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
    let mut tenths = u128::from(count) * 10;
    let mut units = UNITS.iter();
    let mut unit = units.next();
    while tenths >= 10_240
        && let Some(larger) = units.next()
    {
        unit = Some(larger);
        tenths /= 1024;
    }
    format!("{}.{} {}", tenths / 10, tenths % 10, unit.unwrap_or(&"B"))
}

/// `a, b, c`, or `none`.
#[must_use]
pub fn listed<'a>(items: impl Iterator<Item = &'a str>) -> String {
    let items: Vec<_> = items.collect();
    if items.is_empty() {
        "none".to_owned()
    } else {
        items.join(", ")
    }
}

/// One line for each row, after `indent`, with aligned columns. A cell with more than `max_width`
/// characters stays whole, and moves only the rest of its own row.
#[must_use]
pub fn columns<const N: usize>(rows: &[[String; N]], indent: &str, max_width: usize) -> String {
    let mut widths = [0; N];
    for row in rows {
        for (cell, width) in row.iter().zip(&mut widths) {
            *width = cell.chars().count().clamp(*width, max_width);
        }
    }
    let mut text = String::new();
    for row in rows {
        let line: String = row
            .iter()
            .zip(widths)
            .map(|(cell, width)| format!("{cell:width$}  "))
            .collect();
        text += &format!("{indent}{}\n", line.trim_end());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_has_one_unit() {
        for (seconds, text) in [
            (0, "0 s"),
            (119, "119 s"),
            (120, "2 min"),
            (7199, "119 min"),
            (7200, "2 h"),
            (172_800, "2 days"),
        ] {
            assert_eq!(span(Duration::from_secs(seconds)), text);
        }
    }

    #[test]
    fn a_size_has_one_digit() {
        for (count, text) in [
            (0, "0.0 B"),
            (1023, "1023.0 B"),
            (5_905_580_032, "5.5 GiB"),
            (u64::MAX, "16383.9 PiB"),
        ] {
            assert_eq!(bytes(count), text);
        }
    }

    #[test]
    fn a_long_cell_moves_only_its_own_row() {
        let rows = [["ä", "1"], ["long name", "2"], ["b", ""]].map(|row| row.map(String::from));
        assert_eq!(columns(&rows, " ", 3), " ä    1\n long name  2\n b\n");
        assert_eq!(
            columns(&rows, "", usize::MAX),
            "ä          1\nlong name  2\nb\n"
        );
    }

    #[test]
    fn an_empty_list_is_none() {
        assert_eq!(listed([].into_iter()), "none");
        assert_eq!(listed(["a", "b"].into_iter()), "a, b");
    }
}
