//! Notifications to systemd: ready, reloading, stopping, alive. Without systemd these calls do
//! nothing.

use std::time::Duration;

use sd_notify::NotifyState;

/// The program is serving.
pub(crate) fn ready() {
    let _ = sd_notify::notify(&[NotifyState::Ready]);
}

/// The program is reading its configuration again. Must be followed by [`ready`].
pub(crate) fn reloading() {
    if let Ok(now) = NotifyState::monotonic_usec_now() {
        let _ = sd_notify::notify(&[NotifyState::Reloading, now]);
    }
}

/// The program is ending.
pub(crate) fn stopping() {
    let _ = sd_notify::notify(&[NotifyState::Stopping]);
}

/// The event loop is running: resets the watchdog.
pub(crate) fn alive() {
    let _ = sd_notify::notify(&[NotifyState::Watchdog]);
}

/// How often to call [`alive`]: half of the timeout that systemd has set. `None` if the watchdog is
/// off.
#[must_use]
pub(crate) fn watchdog_interval() -> Option<Duration> {
    sd_notify::watchdog_enabled().map(|allowed| allowed / 2)
}
