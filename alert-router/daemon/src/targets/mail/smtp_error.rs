//! What an SMTP error means: whether the mail, the account or a temporary problem caused it.
//!
//! Source: RFC 5321 (reply codes), RFC 4954 (530, 534, 535: authentication), and what lettre 0.11
//! reports when a server misbehaves: a refused connection, an end of file after DATA and a timeout
//! carry no code at all.

use lettre::transport::smtp::Error;

/// The step of the SMTP session that failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// Connecting, the greeting, EHLO.
    Greeting,
    /// STARTTLS or the TLS handshake.
    Tls,
    /// AUTH.
    Login,
    /// MAIL FROM.
    Sender,
    /// RCPT TO.
    Recipient,
    /// DATA and the mail itself.
    Message,
}

impl Step {
    fn word(self) -> &'static str {
        match self {
            Step::Greeting => "greeting",
            Step::Tls => "TLS",
            Step::Login => "login",
            Step::Sender => "sender",
            Step::Recipient => "recipient",
            Step::Message => "message",
        }
    }
}

/// What caused the error, which decides what to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The server refuses this mail (5xx), and perhaps every other one.
    Message,
    /// The server accepts no mail of ours for this recipient, because of the account, the password,
    /// an address or missing TLS. A person must correct it.
    Target,
    /// A temporary problem. The mail was not delivered and is sent again later.
    Temporary,
    /// The connection broke while the mail was sent, so it may have been delivered.
    Unknown,
}

/// Why a mail was not delivered. The text contains no secret.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}: {text}", step.word())]
pub(crate) struct SmtpError {
    /// The step that failed.
    pub step: Step,
    /// What caused it.
    pub cause: Cause,
    /// The reply code, if there was a reply.
    pub code: Option<u16>,
    /// The text of the server or of the system; one line of at most 200 characters.
    pub text: String,
}

impl SmtpError {
    /// From lettre's error.
    #[must_use]
    pub(super) fn new(step: Step, error: &Error) -> Self {
        let code = error
            .status()
            .and_then(|code| code.to_string().parse().ok());
        let text =
            std::error::Error::source(error).map_or_else(|| error.to_string(), ToString::to_string);
        let text = match code {
            Some(code) => format!("{code} {text}"),
            None => text,
        };
        SmtpError {
            step,
            cause: cause(step, code, error.is_client()),
            code,
            text: one_line(&text),
        }
    }

    /// The connection or its encryption could not be set up.
    #[must_use]
    pub(super) fn connection(step: Step, error: &dyn std::error::Error) -> Self {
        SmtpError {
            step,
            cause: Cause::Temporary,
            code: None,
            text: one_line(&error.to_string()),
        }
    }

    /// The timeout passed.
    #[must_use]
    pub(super) fn timeout(step: Step, seconds: u64) -> Self {
        let text = format!("no answer within {seconds} s");
        SmtpError {
            step,
            cause: cause(step, None, false),
            code: None,
            text,
        }
    }

    /// Our own settings do not allow the mail to be sent.
    #[must_use]
    pub(super) fn settings(step: Step, text: impl Into<String>) -> Self {
        SmtpError {
            step,
            cause: Cause::Target,
            code: None,
            text: one_line(&text.into()),
        }
    }
}

/// Only a 5xx after the mail itself may be about this mail. A 5xx before it (a greeting 554, a
/// failed login, no TLS, an unknown recipient) would affect every mail to this target.
fn cause(step: Step, code: Option<u16>, ours: bool) -> Cause {
    match (step, code) {
        (_, Some(530 | 534 | 535 | 538)) => Cause::Target,
        (Step::Message, Some(500..=599)) => Cause::Message,
        (_, Some(500..=599)) => Cause::Target,
        (_, Some(_)) => Cause::Temporary,
        (Step::Message, None) if ours => Cause::Message,
        (Step::Tls | Step::Login, None) if ours => Cause::Target,
        (Step::Message, None) => Cause::Unknown,
        (_, None) => Cause::Temporary,
    }
}

fn one_line(text: &str) -> String {
    text.split(|letter: char| letter.is_control() || letter.is_whitespace())
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
        .chars()
        .take(200)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_5xx_to_the_mail_itself_may_be_about_that_mail() {
        assert_eq!(cause(Step::Message, Some(550), false), Cause::Message);
        assert_eq!(cause(Step::Message, Some(554), false), Cause::Message);
        assert_eq!(cause(Step::Greeting, Some(554), false), Cause::Target);
        assert_eq!(cause(Step::Message, Some(451), false), Cause::Temporary);
        assert_eq!(cause(Step::Greeting, Some(421), false), Cause::Temporary);
    }

    #[test]
    fn a_refused_address_stops_the_target_and_greylisting_does_not() {
        for step in [Step::Sender, Step::Recipient] {
            assert_eq!(cause(step, Some(550), false), Cause::Target, "{step:?}");
            assert_eq!(
                cause(step, Some(450), false),
                Cause::Temporary,
                "{step:?}: greylisting"
            );
            assert_eq!(
                cause(step, None, false),
                Cause::Temporary,
                "{step:?}: no mail was sent yet"
            );
        }
    }

    #[test]
    fn a_failed_login_stops_the_target_at_any_step() {
        for step in [Step::Login, Step::Message] {
            for code in [530, 534, 535] {
                assert_eq!(
                    cause(step, Some(code), false),
                    Cause::Target,
                    "{step:?} {code}"
                );
            }
        }
        assert_eq!(
            cause(Step::Login, Some(454), false),
            Cause::Temporary,
            "temporary authentication failure"
        );
    }

    #[test]
    fn the_meaning_of_a_timeout_depends_on_the_step() {
        assert_eq!(
            SmtpError::timeout(Step::Greeting, 30).cause,
            Cause::Temporary
        );
        assert_eq!(SmtpError::timeout(Step::Message, 30).cause, Cause::Unknown);
        assert_eq!(
            cause(Step::Tls, None, true),
            Cause::Target,
            "the server has no STARTTLS"
        );
    }

    #[test]
    fn the_text_is_one_short_line() {
        let error = SmtpError::settings(Step::Tls, format!("a\r\nb\t{}", "x".repeat(500)));
        assert!(error.text.starts_with("a b x"));
        assert_eq!(error.text.chars().count(), 200);
        assert_eq!(
            SmtpError::timeout(Step::Greeting, 30).to_string(),
            "greeting: no answer within 30 s"
        );
    }
}
