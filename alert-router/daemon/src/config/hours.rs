//! The key `quiet_hours`.

use gjallarhorn_engine::QuietHours;
use gjallarhorn_service::config::KEY;
use schemars::JsonSchema;
use serde::Deserialize;

/// A part of the day by the local clock, `22:00-07:00`, or `off`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String")]
pub struct Hours(pub QuietHours);

impl TryFrom<String> for Hours {
    type Error = String;

    fn try_from(written: String) -> Result<Self, String> {
        let text = written.trim().to_lowercase().replace(" to ", "-");
        match text.as_str() {
            "off" | "false" | "no" | "none" | "never" => return Ok(Hours(QuietHours::default())),
            "on" | "true" | "yes" => {
                return Err(format!(
                    "`{text}` does not say when; write `{KEY}: 22:00-07:00`"
                ));
            }
            _ => {}
        }
        let hours = text
            .split_once(['-', '–'])
            .filter(|(from, until)| from.contains('m') == until.contains('m'));
        match hours.and_then(|(from, until)| Some((seconds(from)?, seconds(until)?))) {
            Some((from, until)) if from != until => Ok(Hours(QuietHours { from, until })),
            _ => Err(format!(
                "neither a part of the day, such as `22:00-07:00`, nor `off`: `{written}`"
            )),
        }
    }
}

/// The seconds since midnight of `22:00`, `22` or `10pm`.
fn seconds(text: &str) -> Option<u32> {
    let clock = text.trim().trim_end_matches(['a', 'p', 'm']);
    let (hour, minute) = clock
        .trim()
        .split_once([':', '.'])
        .unwrap_or((clock.trim(), "0"));
    let (hour, minute): (u32, u32) = (
        hour.parse().ok()?,
        minute.parse().ok().filter(|minute| *minute < 60)?,
    );
    let hour = match (hour, text.trim().strip_prefix(clock)?) {
        (0..24, "") => hour,
        (24, "") if minute == 0 => 0,
        (1..=12, "am") => hour % 12,
        (1..=12, "pm") => hour % 12 + 12,
        _ => return None,
    };
    Some(hour * 3600 + minute * 60)
}
