//! snapd's response to the request for a snap (REST API, `GET /v2/snaps/[name]`).

use serde::Deserialize;

/// The longest channel; it has the form `track/risk/branch`.
const MAX_CHANNEL: usize = 256;

/// Why the response has no channel.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ResponseError {
    /// Another HTTP status than 200.
    #[error("snapd answers with status {0}")]
    Status(u16),
    /// The response is invalid, and why.
    #[error("invalid response from snapd: {0}")]
    Malformed(String),
}

#[derive(Deserialize)]
struct Body {
    result: Snap,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Snap {
    /// Empty or missing for a snap that was installed from a file.
    #[serde(default)]
    tracking_channel: String,
}

/// The channel that the snap follows; empty if it follows none.
///
/// # Errors
/// [`ResponseError`].
pub fn channel(response: &[u8]) -> Result<String, ResponseError> {
    let malformed = |why: &str| ResponseError::Malformed(why.to_owned());
    let response = str::from_utf8(response).map_err(|error| malformed(&error.to_string()))?;
    let (head, body) = response
        .split_once("\r\n\r\n")
        .ok_or_else(|| malformed("the headers do not end"))?;
    let status = head
        .strip_prefix("HTTP/1.")
        .and_then(|rest| rest.get(2..5)?.parse().ok());
    match status.ok_or_else(|| malformed("there is no status"))? {
        200 => {}
        other => return Err(ResponseError::Status(other)),
    }
    let body: Body = serde_json::from_str(body).map_err(|error| malformed(&error.to_string()))?;
    let channel = body.result.tracking_channel;
    if channel.len() > MAX_CHANNEL || channel.chars().any(char::is_control) {
        return Err(malformed("the channel is not valid"));
    }
    Ok(channel)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn response(status: &str, body: &str) -> Result<String, ResponseError> {
        channel(
            format!("HTTP/1.0 {status}\r\nContent-Type: application/json\r\n\r\n{body}").as_bytes(),
        )
    }

    #[test]
    fn the_channel_is_read() {
        let body = r#"{"type":"sync","status-code":200,"result":{"name":"microk8s","channel":"1.31/stable","tracking-channel":"1.32/stable"}}"#;
        assert_eq!(response("200 OK", body).unwrap(), "1.32/stable");
        assert_eq!(
            response("200 OK", r#"{"result":{"name":"microk8s"}}"#).unwrap(),
            ""
        );
    }

    #[test]
    fn an_invalid_response_is_an_error() {
        assert_eq!(
            response("404 Not Found", "{}"),
            Err(ResponseError::Status(404))
        );
        let long = format!(
            r#"{{"result":{{"tracking-channel":"{}"}}}}"#,
            "x".repeat(300)
        );
        for body in [
            "",
            "{}",
            "[]",
            r#"{"result":7}"#,
            r#"{"result":{"tracking-channel":"a\nb"}}"#,
            long.as_str(),
        ] {
            assert!(
                matches!(response("200 OK", body), Err(ResponseError::Malformed(_))),
                "{body}"
            );
        }
        for answer in [
            "",
            "HTTP/1.1",
            "HTTP/1.1 200 OK\r\n",
            "HTTP/1.1 x\r\n\r\n{}",
            "SSH-2.0\r\n\r\n",
        ] {
            assert!(
                matches!(channel(answer.as_bytes()), Err(ResponseError::Malformed(_))),
                "{answer}"
            );
        }
        assert!(matches!(
            channel(b"HTTP/1.1 200\r\n\r\n\xff"),
            Err(ResponseError::Malformed(_))
        ));
    }
}
