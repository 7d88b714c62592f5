//! The text protocol of `upsd`, the server of Network UPS Tools. Format: the chapter "Network
//! protocol information" of NUT's developer guide.

use crate::labels::Flag;

/// What a UPS reports.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ups {
    /// The words of its status that are known here.
    pub status: Vec<Flag>,
    /// The charge of its battery, from 0 to 1.
    pub charge: Option<f64>,
    /// How long its battery lasts, in seconds.
    pub runtime: Option<f64>,
    /// Its load; 1 is the most that it can supply.
    pub load: Option<f64>,
}

/// Why there is no report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The server's error, such as `DRIVER-NOT-CONNECTED`.
    Error(String),
    /// The text is not that of an `upsd`, or the UPS has no status.
    Malformed,
}

/// Whether an answer to a `LIST` command is complete after this line.
#[must_use]
pub(crate) fn is_last(line: &str) -> bool {
    line.starts_with("END LIST ")
        || !["BEGIN LIST ", "VAR ", "UPS "]
            .iter()
            .any(|start| line.starts_with(start))
}

/// The names of the UPSes in the answer to `LIST UPS`.
#[must_use]
pub fn names(text: &str) -> Vec<String> {
    let names = text
        .lines()
        .filter_map(|line| line.strip_prefix("UPS ")?.split(' ').next());
    names.map(str::to_owned).collect()
}

/// The report in the answer to `LIST VAR`.
///
/// # Errors
/// [`Refusal`].
pub fn ups(text: &str) -> Result<Ups, Refusal> {
    if let Some(error) = text.strip_prefix("ERR ") {
        let error = error.lines().next().unwrap_or_default();
        return Err(Refusal::Error(
            error
                .chars()
                .filter(|letter| letter.is_ascii_graphic())
                .take(60)
                .collect(),
        ));
    }
    let value = |name: &str| {
        let values = text.lines().filter_map(|line| {
            line.strip_prefix("VAR ")?
                .split_once(' ')?
                .1
                .split_once(' ')
        });
        values
            .filter(|(key, _)| *key == name)
            .map(|(_, value)| value.trim_matches('"'))
            .next()
    };
    let number = |name: &str| {
        value(name)?
            .parse()
            .ok()
            .filter(|number| (0.0..1e9).contains(number))
    };
    let status = value("ups.status").filter(|_| {
        text.lines()
            .last()
            .is_some_and(|line| line.starts_with("END LIST "))
    });
    Ok(Ups {
        status: status
            .ok_or(Refusal::Malformed)?
            .split(' ')
            .filter_map(Flag::of_word)
            .collect(),
        charge: number("battery.charge").map(|percent: f64| percent / 100.0),
        runtime: number("battery.runtime"),
        load: number("ups.load").map(|percent: f64| percent / 100.0),
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const ANSWER: &str = "BEGIN LIST VAR rack\nVAR rack battery.charge \"90\"\nVAR rack battery.runtime \"1560\"\n\
                          VAR rack device.model \"Smart \\\"UPS\\\" 750\"\nVAR rack ups.load \"12.5\"\n\
                          VAR rack ups.status \"OB DISCHRG ECO\"\nEND LIST VAR rack\n";

    #[test]
    fn a_report_is_read_and_unknown_words_are_left_out() {
        let expected = Ups {
            status: vec![Flag::OnBattery, Flag::Discharging],
            charge: Some(0.9),
            runtime: Some(1560.0),
            load: Some(0.125),
        };
        assert_eq!(ups(ANSWER), Ok(expected));
        assert!(
            ANSWER
                .lines()
                .map(is_last)
                .eq([false, false, false, false, false, false, true])
        );
    }

    #[test]
    fn a_silent_ups_is_no_report() {
        assert_eq!(
            ups("ERR DATA-STALE\n"),
            Err(Refusal::Error("DATA-STALE".into()))
        );
        assert!(is_last("ERR DATA-STALE") && is_last("SSH-2.0-OpenSSH_9.2"));
        let without_end = ANSWER.trim_end_matches("END LIST VAR rack\n");
        for bad in [
            "",
            "SSH-2.0-OpenSSH_9.2\n",
            "BEGIN LIST VAR rack\nEND LIST VAR rack\n",
            without_end,
        ] {
            assert_eq!(ups(bad), Err(Refusal::Malformed), "{bad}");
        }
    }

    #[test]
    fn the_names_of_all_upses_are_read() {
        let text = "BEGIN LIST UPS\nUPS rack \"APC in the rack\"\nUPS desk \"Unavailable\"\nEND LIST UPS\n";
        assert_eq!(names(text), ["rack", "desk"]);
        assert!(names("ERR ACCESS-DENIED\n").is_empty());
    }

    proptest! {
        #[test]
        fn a_ratio_is_a_number(text in "(VAR u (ups.status|battery.charge|ups.load) \"?[-0-9.eOLINFnan ]{0,6}\"?\n){0,9}END LIST VAR u\n") {
            if let Ok(ups) = ups(&text) {
                prop_assert!([ups.charge, ups.load].into_iter().flatten().all(|ratio| ratio.is_finite() && ratio >= 0.0));
            }
        }
    }
}
