//! `OnCalendar=` of systemd timers as a cron expression: systemd.time(7), "Calendar Events".
//!
//! Converted is what cron can say too: words such as `daily`; weekdays; days, months, hours and
//! minutes with `*`, lists, ranges and steps; a time zone. Years, the last days of a month (`~`),
//! several runs in a minute, and weekdays together with days of the month (for cron one of them is
//! enough) are not.

/// The words that stand for a whole calendar event.
const WORDS: &[(&str, &str)] = &[
    ("minutely", "* * * * *"),
    ("hourly", "0 * * * *"),
    ("daily", "0 0 * * *"),
    ("weekly", "0 0 * * 1"),
    ("monthly", "0 0 1 * *"),
    ("quarterly", "0 0 1 1,4,7,10 *"),
    ("semiannually", "0 0 1 1,7 *"),
    ("yearly", "0 0 1 1 *"),
    ("annually", "0 0 1 1 *"),
];
/// Monday is 1 and Sunday 7, so that a range can end with it.
const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// The cron expression of a calendar event, and its time zone if it names one. `None` if cron
/// cannot say it.
#[must_use]
pub fn cron(event: &str) -> Option<(String, Option<&str>)> {
    let mut parts = event.split_whitespace().peekable();
    let word = parts.peek().and_then(|first| {
        WORDS
            .iter()
            .find(|(word, _)| word.eq_ignore_ascii_case(first))
    });
    let cron = if let Some((_, cron)) = word {
        parts.next();
        (*cron).to_owned()
    } else {
        let weekdays = parts.next_if(|part| weekday(part).is_some());
        let date = parts.next_if(|part| part.contains('-'));
        let time = parts.next_if(|part| part.contains(':'));
        if (weekdays, date, time) == (None, None, None) {
            return None;
        }
        let weekdays = weekdays.map_or(Some("*".to_owned()), |list| field(list, 7, weekday))?;
        let (month, day) = date.map_or(Some(("*".to_owned(), "*".to_owned())), month_and_day)?;
        let (hour, minute) =
            time.map_or(Some(("0".to_owned(), "0".to_owned())), hour_and_minute)?;
        if weekdays != "*" && day != "*" {
            return None;
        }
        format!("{minute} {hour} {day} {month} {weekdays}")
    };
    let zone = parts.next();
    parts.next().is_none().then_some((cron, zone))
}

fn month_and_day(date: &str) -> Option<(String, String)> {
    let (month, day) = date
        .strip_prefix("*-")
        .filter(|rest| rest.contains('-'))
        .unwrap_or(date)
        .split_once('-')?;
    Some((field(month, 12, number)?, field(day, 31, number)?))
}

fn hour_and_minute(time: &str) -> Option<(String, String)> {
    let (hour, rest) = time.split_once(':')?;
    let (minute, second) = rest.split_once(':').unwrap_or((rest, "0"));
    // Within the minute it does not matter when.
    second.parse::<f32>().ok()?;
    Some((field(hour, 23, number)?, field(minute, 59, number)?))
}

/// A list of values, ranges (`1..5`) and steps (`0/15`) in the syntax of cron.
fn field(list: &str, most: u8, value: fn(&str) -> Option<u8>) -> Option<String> {
    let one = |part: &str| {
        let (range, step) = part
            .split_once('/')
            .map_or((part, None), |(range, step)| (range, Some(step)));
        let range = match (range.split_once(".."), step) {
            _ if range == "*" => "*".to_owned(),
            (Some((from, to)), _) => format!("{}-{}", value(from)?, value(to)?),
            (None, Some(_)) => format!("{}-{most}", value(range)?),
            (None, None) => value(range)?.to_string(),
        };
        Some(match step {
            Some(step) => format!("{range}/{}", number(step)?),
            None => range,
        })
    };
    let parts: Option<Vec<String>> = list.trim_end_matches(',').split(',').map(one).collect();
    parts.map(|parts| parts.join(","))
}

fn number(text: &str) -> Option<u8> {
    text.parse().ok()
}

/// `Mon` and `monday`; of a list or a range the first.
fn weekday(text: &str) -> Option<u8> {
    let name = text.split([',', '.']).next()?.to_ascii_lowercase();
    let place = WEEKDAYS.iter().position(|day| name.starts_with(day))?;
    u8::try_from(place + 1).ok()
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;
    use proptest::prelude::*;

    use super::*;
    use crate::model::Schedule;

    #[test]
    fn what_cron_can_say_is_converted() {
        for (event, expected) in [
            ("daily", "0 0 * * *"),
            ("Weekly", "0 0 * * 1"),
            ("*-*-* 02:30:00", "30 2 * * *"),
            ("*-*-* 02:30", "30 2 * * *"),
            ("02:30", "30 2 * * *"),
            ("*:0/15", "0-59/15 * * * *"),
            ("*-*-* 0/6:00:00", "0 0-23/6 * * *"),
            ("Mon..Fri 22:00", "0 22 * * 1-5"),
            ("Sat,Sun *-*-* 04:05:30", "5 4 * * 6,7"),
            ("Fri..Sun 1:00", "0 1 * * 5-7"),
            ("Sunday", "0 0 * * 7"),
            ("*-*-01 03:00:00", "0 3 1 * *"),
            ("*-1,7-1..5 03:00", "0 3 1-5 1,7 *"),
            ("12-24 08:00", "0 8 24 12 *"),
        ] {
            assert_eq!(cron(event), Some((expected.to_owned(), None)), "{event}");
            assert!(
                Schedule::parse(expected, &TimeZone::UTC).is_ok(),
                "{expected}"
            );
        }
        assert_eq!(
            cron("*-*-* 02:30:00 Europe/Berlin"),
            Some(("30 2 * * *".to_owned(), Some("Europe/Berlin")))
        );
        assert_eq!(
            cron("daily UTC"),
            Some(("0 0 * * *".to_owned(), Some("UTC")))
        );
    }

    #[test]
    fn anything_else_is_not_guessed() {
        for event in [
            "",
            "2026-12-24 08:00",
            "*-*~01 03:00",
            "Mon *-*-1..7 03:00",
            "*:*:0/10",
            "*-*-* 02:30:00 Europe/Berlin x",
            "@1797595200",
            "soon",
            "Mon..Foo 1:00",
            "300:00",
        ] {
            assert_eq!(cron(event), None, "{event}");
        }
    }

    proptest! {
        #[test]
        fn any_text_is_read_without_a_panic(text in "\\PC{0,40}|[-0-9*/,.:~ MonFri]{0,40}") {
            let _ = cron(&text);
        }
    }
}
