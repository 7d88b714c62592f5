//! Waits for a state instead of a fixed time, and always with a timeout.

#![expect(clippy::disallowed_methods, reason = "tests wait for real programs")]

use std::time::{Duration, Instant};

use anyhow::{Result, bail};

/// The default timeout. It is long, because a busy machine can be very slow.
pub const DEFAULT_TIMEOUT: Duration = Duration::from_secs(60);

const PAUSE: Duration = Duration::from_millis(20);

/// Calls `check` until it returns a value.
///
/// # Errors
/// When `timeout` is over; the error names `what`.
pub fn until<T>(what: &str, timeout: Duration, mut check: impl FnMut() -> Option<T>) -> Result<T> {
    let started = Instant::now();
    loop {
        if let Some(found) = check() {
            return Ok(found);
        }
        if started.elapsed() > timeout {
            bail!(
                "timeout after {} s while waiting for {what}",
                timeout.as_secs()
            );
        }
        std::thread::sleep(PAUSE);
    }
}

/// Calls `check` for a time and expects that it never returns a value.
///
/// # Errors
/// When `check` returns a value within `span`; the error names `what`.
pub fn never<T: std::fmt::Debug>(
    what: &str,
    span: Duration,
    mut check: impl FnMut() -> Option<T>,
) -> Result<()> {
    let started = Instant::now();
    while started.elapsed() < span {
        if let Some(found) = check() {
            bail!("{what}: {found:?}");
        }
        std::thread::sleep(PAUSE);
    }
    Ok(())
}

/// Seconds since 1970.
#[must_use]
pub fn unix_now() -> u64 {
    std::time::SystemTime::now()
        .duration_since(std::time::UNIX_EPOCH)
        .map_or(0, |since| since.as_secs())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timeout_names_the_state() {
        let error = until("the first page", Duration::ZERO, || None::<()>).unwrap_err();
        assert!(error.to_string().contains("the first page"), "{error}");
    }

    #[test]
    fn a_later_state_is_found() {
        let mut calls = 0;
        let found = until("the third call", DEFAULT_TIMEOUT, || {
            calls += 1;
            (calls == 3).then_some(calls)
        });
        assert_eq!(found.unwrap(), 3);
    }

    #[test]
    fn an_unexpected_state_is_named() {
        assert!(
            never("a ring", Duration::from_secs(5), || Some(7))
                .unwrap_err()
                .to_string()
                .contains('7')
        );
    }
}
