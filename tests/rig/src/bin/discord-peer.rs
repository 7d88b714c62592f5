//! The Discord peer by itself, for scripts: prints the webhook's address, then one line of JSON for
//! each new state of a message. Ends with its standard input.
//!
//! `discord-peer [PORT]`
//!
//! Each line of its input is something that the owner of its application does, and the answer is
//! printed as text:
//!
//! ```text
//! token                             prints the token of the application
//! /maintenance host=odin;time=1h    sends a command
//! complete alert tan                types into the option that has a completion
//! press Runbook                     presses a button, or an entry of a menu, of the last answer
//! user 5                            is this user from now on; `user owner` goes back
//! ```

use std::collections::HashMap;
use std::io::Write;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_rig::discord::application::{Application, OWNER, Person, Shown};
use gjallarhorn_rig::discord::{Limits, Peer};
use serde_json::json;

const LOOK_EVERY: Duration = Duration::from_millis(100);

fn main() -> Result<()> {
    let port = std::env::args()
        .nth(1)
        .map_or(Ok(0), |port| port.parse())
        .context("read the port")?;
    let peer = Peer::start_on(port, Limits::documented())?;
    let mut out = std::io::stdout();
    writeln!(out, "{}", peer.url())?;
    let (ended, end) = channel::<()>();
    let app = peer.app.clone();
    std::thread::spawn(move || {
        let (mut person, mut last) = (app.person(OWNER), None);
        for line in std::io::stdin().lines().map_while(Result::ok) {
            let said = act(&app, &line, &mut person, &mut last);
            let said = said.unwrap_or_else(|error| format!("{error:#}"));
            drop(writeln!(std::io::stdout(), "{said}"));
        }
        drop(ended);
    });
    let mut shown = HashMap::new();
    while end.recv_timeout(LOOK_EVERY) == Err(RecvTimeoutError::Timeout) {
        for message in peer.messages() {
            let seen = shown.entry(message.id.clone()).or_insert(0);
            for (number, version) in message.versions.iter().enumerate().skip(*seen) {
                writeln!(
                    out,
                    "{}",
                    json!({ "message": message.id, "edit": number, "body": version.body })
                )?;
            }
            *seen = message.versions.len();
        }
    }
    Ok(())
}

/// Does what a line says, and returns what the person then sees.
fn act(
    app: &Application,
    line: &str,
    person: &mut Person,
    last: &mut Option<Shown>,
) -> Result<String> {
    let (verb, rest) = line.split_once(' ').unwrap_or((line, ""));
    let shown = match (verb, verb.strip_prefix('/')) {
        (_, Some(name)) => {
            let options = rest.split(';').filter_map(|option| option.split_once('='));
            person.ask(name, &Vec::from_iter(options))?
        }
        ("press", _) => person.press(last.as_ref().context("no answer yet")?, rest)?,
        ("complete", _) => {
            let (name, typed) = rest.split_once(' ').unwrap_or((rest, ""));
            return Ok(format!("{:#?}", person.begin(name, typed)?.choices()?));
        }
        ("token", _) => return Ok(app.change(|state| state.token.clone())),
        ("user", _) => {
            *person = app.person(rest.parse().unwrap_or(OWNER));
            return Ok(String::new());
        }
        _ => bail!("expected /COMMAND, press, complete, token or user"),
    };
    Ok(last.insert(shown).to_string())
}
