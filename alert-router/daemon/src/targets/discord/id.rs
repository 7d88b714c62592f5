//! Ids of Discord in the configuration, with or without quotes. Helm and JSON tools round a number
//! with so many digits.

use serde::{Deserialize, Deserializer};

/// The YAML parser gives the text of a number, too.
#[derive(Deserialize)]
#[serde(try_from = "String")]
struct Id(u64);

impl TryFrom<String> for Id {
    type Error = String;

    fn try_from(text: String) -> Result<Id, String> {
        text.parse().map(Id).map_err(|_| {
            format!("expected the digits of a Discord id, such as \"123456789012345678\": `{text}`")
        })
    }
}

pub(super) fn list<'de, D: Deserializer<'de>>(input: D) -> Result<Vec<u64>, D::Error> {
    Ok(Vec::deserialize(input)?
        .into_iter()
        .map(|Id(id)| id)
        .collect())
}

pub(crate) fn optional_list<'de, D: Deserializer<'de>>(
    input: D,
) -> Result<Option<Vec<u64>>, D::Error> {
    list(input).map(Some)
}

pub(super) fn optional<'de, D: Deserializer<'de>>(input: D) -> Result<Option<u64>, D::Error> {
    Ok(Option::deserialize(input)?.map(|Id(id)| id))
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use crate::targets::discord::Discord;

    #[test]
    fn an_id_keeps_every_digit() {
        let read = |id| {
            parse::<Discord>(
                "",
                &format!(
                    "{{webhook_url_file: /a, thread_id: {id}, mentions: {{critical: {{roles: [{id}]}}}}}}"
                ),
            )
        };
        for id in ["1234567890123456789", "'1234567890123456789'"] {
            let (discord, id) = (read(id).unwrap(), 1_234_567_890_123_456_789);
            assert_eq!(
                (discord.thread_id, discord.mentions.critical.roles),
                (Some(id), vec![id])
            );
        }
        assert!(
            read("1.2345678901234568e+18")
                .unwrap_err()
                .to_string()
                .contains("digits of a Discord id")
        );
    }
}
