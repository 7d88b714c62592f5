//! `/proc/stat`: when the kernel started. Format: proc_stat(5).

use super::Malformed;

/// The time at which the kernel started, in seconds since 1970 by the current clock.
///
/// # Errors
/// There is no line `btime`, or it has no number.
pub fn boot_time(text: &str) -> Result<u64, Malformed> {
    let line = text
        .lines()
        .find_map(|line| line.strip_prefix("btime "))
        .unwrap_or_default();
    line.trim()
        .parse()
        .map_err(|_| Malformed::new("`btime` and seconds", line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_is_in_the_line_btime() {
        assert_eq!(
            boot_time("cpu  1 2\nbtime 1790000000\nprocesses 5\n"),
            Ok(1_790_000_000)
        );
        for text in [
            "",
            "cpu 1\n",
            "btime\n",
            "btime x\n",
            "btime -1\n",
            "xbtime 1\n",
        ] {
            assert!(boot_time(text).is_err(), "{text}");
        }
    }
}
