//! `explain`: why an alert rang or did not, and what went wrong lately.

use std::process::ExitCode;

use anyhow::{Context as _, Result};
use gjallarhorn_client::Method;
use gjallarhorn_daemon::clock::machine_time;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::control::present::{PATH, Present};
use gjallarhorn_daemon::explain::{Explanation, about_words, lately};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::local;
use gjallarhorn_install::outcome::{FAILED, WRONG, exit_code, read_config, report};
use gjallarhorn_service::runtime;
use url::form_urlencoded::Serializer;

/// Explains the alerts that the words name. Without words, it says what is held, and what went
/// wrong lately.
#[must_use]
pub(crate) fn run(options: &Options, words: &[String]) -> ExitCode {
    let Some(config) = read_config(&options.source()) else {
        return WRONG.into();
    };
    if words.is_empty() {
        return report(lately(&config.state_dir).map_err(Into::into));
    }

    match runtime::block_on(explain(options, &config, &words.join(" "))) {
        Ok(Explanation { text, is_found }) => {
            print(&text);
            if is_found {
                ExitCode::SUCCESS
            } else {
                FAILED.into()
            }
        }
        Err(error) => exit_code(Err(error)),
    }
}

async fn explain(options: &Options, config: &Config, what: &str) -> Result<Explanation> {
    let ask = async |ids: &[&str]| {
        let answer = present(options, config, what, ids).await;
        answer.map_err(|error| format!("{error:#}"))
    };
    Ok(about_words(config, what, ask, machine_time()).await?)
}

/// Asks the running router.
async fn present(options: &Options, config: &Config, what: &str, ids: &[&str]) -> Result<Present> {
    let query = Serializer::new(String::new())
        .extend_pairs([("what", what), ("ids", &ids.join(" "))])
        .finish();
    let path = format!("{PATH}?{query}");

    let body = local::answer(options.web_config.as_deref(), config, Method::GET, &path).await?;
    serde_json::from_str(&body).context("another program answers at the router's address")
}
