//! The four commands, as Discord shows them.

use serde::Deserialize;
use serenity::builder::{CreateCommand, CreateCommandOption};
use serenity::model::application::{
    CommandOptionType, CommandType, InstallationContext, InteractionContext,
};

/// The times of a maintenance: what a person reads, and what the command line would get.
const TIMES: [(&str, &str); 7] = [
    ("30 minutes", "30m"),
    ("1 hour", "1h"),
    ("2 hours", "2h"),
    ("4 hours", "4h"),
    ("12 hours", "12h"),
    ("1 day", "1d"),
    ("end it now", "0s"),
];

/// All of them. A user who has installed the application has them in every chat.
pub(super) fn all() -> [CreateCommand; 4] {
    let command = |name, about| {
        CreateCommand::new(name)
            .kind(CommandType::ChatInput)
            .description(about)
            .integration_types(vec![InstallationContext::User])
            .contexts(vec![
                InteractionContext::Guild,
                InteractionContext::BotDm,
                InteractionContext::PrivateChannel,
            ])
    };
    let option = |name, about| CreateCommandOption::new(CommandOptionType::String, name, about);

    let which = option("which", "An alert. Without one, you get the worst").set_autocomplete(true);
    let host = option("host", "A host, backup, website or UPS").set_autocomplete(true);
    let mut time = option("time", "For how long its alerts are held");
    for (name, value) in TIMES {
        time = time.add_string_choice(name, value);
    }
    let words = option("words", "Words of a message, such as odin tank");

    [
        command("house", "Is everything all right?"),
        command("alert", "Read an alert and its runbook, or mute it").add_option(which),
        command("maintenance", "Start or end a maintenance")
            .add_option(host.required(true))
            .add_option(time.required(true)),
        command("explain", "Why has an alert rung, or not?").add_option(words),
    ]
}

/// What is compared of a command. Discord adds ids, and leaves out what has its default.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default)]
pub(super) struct Registered {
    pub(super) name: String,
    #[serde(rename = "type")]
    pub(super) kind: u8,
    description: String,
    integration_types: Option<Vec<u8>>,
    contexts: Option<Vec<u8>>,
    options: Option<Vec<Parameter>>,
}

#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(default)]
struct Parameter {
    name: String,
    description: String,
    required: bool,
    autocomplete: bool,
    choices: Vec<Named>,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
struct Named {
    name: String,
}

/// Reads a list of commands, sorted by their names.
pub(super) fn read(json: &[u8]) -> serde_json::Result<Vec<Registered>> {
    let mut commands: Vec<Registered> = serde_json::from_slice(json)?;
    for command in &mut commands {
        command.options.take_if(|options| options.is_empty());
    }
    commands.sort();
    Ok(commands)
}
