//! How the router logs in to the Alertmanagers of a pair.

use gjallarhorn_daemon::config::{Access, BasicAuth, Config};

/// The user of Alertmanager's API. Its password is the token.
pub(super) const USER: &str = "gjallarhorn-pair";

/// What the router needs to ask both Alertmanagers.
pub(super) fn access(config: &Config) -> Access {
    let token = config.endpoint.bearer_token_files.first().cloned();
    let basic_auth = token.map(|password_file| BasicAuth {
        username: USER.into(),
        password_file,
    });
    Access {
        basic_auth,
        ..Access::default()
    }
}

/// Whether this is the result of [`access`].
pub(super) fn is_used(access: &Access) -> bool {
    access
        .basic_auth
        .as_ref()
        .is_some_and(|user| user.username == USER)
}
