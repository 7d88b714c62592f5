//! Numbers with units, as people type them: `1h30m`, `1.5 days`, `10GB`, `512Mi`.

use gjallarhorn_text::duration::{NAMED, UNITS};

use super::mistake::KEY;

/// The seconds of a time, or the message why it is none. Each unit stands at most once, larger ones
/// first.
pub(super) fn seconds(written: &str) -> Result<u64, String> {
    read_seconds(written, true)
}

/// The seconds of a time whose parts may have any order, such as `30m1h`.
#[must_use]
pub fn seconds_in_any_order(written: &str) -> Option<u64> {
    // Only the order shows that a capital M does not mean months.
    read_seconds(
        written,
        written
            .split(|letter: char| !letter.is_alphabetic())
            .any(|unit| unit == "M"),
    )
    .ok()
}

fn read_seconds(written: &str, is_ordered: bool) -> Result<u64, String> {
    let text = written.trim().to_lowercase();
    let text = NAMED
        .iter()
        .find(|(name, _)| *name == text)
        .map_or(text.as_str(), |(_, meaning)| meaning);
    let wrong = || {
        format!(
            "`{}` is not a time such as `90s`, `5m` or `1h30m`",
            written.trim()
        )
        .replace("`` is", "an empty value is")
    };
    let (first, unit, rest) = split(text).ok_or_else(wrong)?;
    match (unit, rest) {
        ("", "") => {
            return Err(format!(
                "`{first}` has no unit; write `{KEY}: {first}s`, `{first}m`, `{first}h` or `{first}d`"
            ));
        }
        ("m", "") if written.contains('M') => {
            return Err(format!(
                "`{first}M` may be minutes or months; write `{KEY}: {first}m`, or the months in days"
            ));
        }
        ("mo" | "month" | "months", _) => {
            return Err(format!(
                "months differ in length; write days, as in `{KEY}: 31d`"
            ));
        }
        _ => {}
    }
    let milliseconds = sum(text, is_ordered).ok_or_else(wrong)?;
    if !milliseconds.is_multiple_of(1000) {
        return Err(format!(
            "`{text}` is not a whole number of seconds; write `{KEY}: {}s`",
            milliseconds.div_ceil(1000)
        ));
    }
    Ok(milliseconds / 1000)
}

/// The milliseconds of `1h 30m`.
fn sum(mut text: &str, is_ordered: bool) -> Option<u64> {
    let (mut smaller, mut total) = (UNITS.iter(), 0_u64);
    while !text.is_empty() {
        let (number, unit, rest) = split(text)?;
        let units = if is_ordered {
            &mut smaller
        } else {
            &mut UNITS.iter()
        };
        let (_, worth) = units.find(|(names, _)| names.contains(&unit))?;
        total = total.checked_add(times(number, *worth)?)?;
        text = rest
            .trim_start_matches([',', ' '])
            .trim_start_matches("and ");
    }
    Some(total)
}

/// The bytes of a size, or the message why it is none. `GB` is 1000³, `GiB` and `Gi` are 1024³.
pub(super) fn bytes(written: &str) -> Result<u64, String> {
    let text = written.trim().to_lowercase();
    let wrong = || {
        format!(
            "`{}` is not a size such as `512` (bytes), `64KiB` or `10GB`",
            written.trim()
        )
    };
    let Some((number, unit, "")) = split(&text) else {
        return Err(wrong());
    };
    let power = |letter: &str| {
        (1..)
            .zip(["k", "m", "g", "t"])
            .find(|(_, one)| *one == letter)
            .map(|(power, _)| power)
    };
    let worth = match unit
        .split_at_checked(1)
        .and_then(|(letter, rest)| Some((power(letter)?, rest)))
    {
        Some((power, "b")) => 1000_u64.pow(power),
        Some((power, "i" | "ib")) => 1024_u64.pow(power),
        Some((_, "")) => {
            let size = format!("{number}{}", unit.to_uppercase());
            return Err(format!(
                "`{size}` counts by 1024 in ZFS and by 1000 in Kubernetes; write `{KEY}: {size}iB` or `{size}B`"
            ));
        }
        None if ["", "b", "byte", "bytes"].contains(&unit) && !number.contains(['.', ',']) => 1,
        _ => return Err(wrong()),
    };
    times(number, worth).ok_or_else(wrong)
}

/// The number at the start, its unit, and the rest.
fn split(text: &str) -> Option<(&str, &str, &str)> {
    let rest =
        text.trim_start_matches(|letter: char| letter.is_ascii_digit() || ".,".contains(letter));
    let (number, rest) = (text.strip_suffix(rest)?, rest.trim_start());
    let after = rest.trim_start_matches(char::is_alphabetic);
    number
        .ends_with(|letter: char| letter.is_ascii_digit())
        .then_some((number, rest.strip_suffix(after)?, after))
}

/// `number` times `worth`, rounded down. A comma before three digits may separate thousands, so it
/// is refused.
fn times(number: &str, worth: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let scale = 10_u128
        .checked_pow(fraction.len().try_into().ok()?)
        .filter(|_| !number.contains(',') || fraction.len() < 3)?;
    (format!("{whole}{fraction}")
        .parse::<u128>()
        .ok()?
        .checked_mul(worth.into())?
        / scale)
        .try_into()
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_with_one_meaning_is_read() {
        for (seconds_of_all, texts) in [
            (0, &["0", "0s"][..]),
            (
                90,
                &[
                    "90s",
                    "1m30s",
                    "1.5 min",
                    "1 minute and 30 seconds",
                    "90000ms",
                ],
            ),
            (1800, &["30min", "30 m", "0.5h", ".5h", "30 MIN"]),
            (
                5400,
                &[
                    "1h30m",
                    "1.5h",
                    "1,5 h",
                    "1h 30m",
                    "1H30M",
                    "1 hour, 30 minutes",
                ],
            ),
            (
                86_400,
                &[
                    "1d",
                    "1 day",
                    "24H",
                    "24 h",
                    "24\u{a0}h",
                    "daily",
                    "24h0m0s",
                ],
            ),
            (1_468_800, &["2w3d"]),
            (31_536_000, &["1y"]),
        ] {
            for text in texts {
                assert_eq!(seconds(text), Ok(seconds_of_all), "{text}");
            }
        }
        for text in [
            "", "90", "s", "-5m", "30m1h", "5m5m", "5ms", "1h30", "1M", "1 month", "1,500s",
            "1.2.3h", "1:30", "ü",
        ] {
            assert!(seconds(text).is_err(), "{text}");
        }
        assert!(seconds("99999999999999999999s").is_err());
    }

    #[test]
    fn a_size_with_one_meaning_is_read() {
        for (bytes_of_all, texts) in [
            (512, &["512", "512 B", "0.5KiB"][..]),
            (
                512 << 20,
                &["512MiB", "512Mi", "512 MiB", "512mib", "0,5 GiB"],
            ),
            (10_000_000_000, &["10GB", "10 gb", "10000MB", "0.01TB"]),
        ] {
            for text in texts {
                assert_eq!(bytes(text), Ok(bytes_of_all), "{text}");
            }
        }
        for text in [
            "",
            "KiB",
            "10G",
            "+1",
            "1.500",
            "1,500MB",
            "1GB 5MB",
            "5 üb",
            "18446744073709551615GiB",
        ] {
            assert!(bytes(text).is_err(), "{text}");
        }
    }
}
