//! Which of a program's common flags the help of each command shows.

use clap::{Arg, Command};

/// Hides the global flags that do nothing for a command. They are still accepted, on either side of
/// it. `used_by` takes a command, such as `alerts apply`, and names its flags, divided by spaces.
#[must_use]
pub fn hide_unused_flags(program: Command, used_by: fn(&str) -> &'static str) -> Command {
    hide_below(program, "", used_by)
}

fn hide_below(parent: Command, path: &str, used_by: fn(&str) -> &'static str) -> Command {
    let globals = parent.get_arguments().filter(|flag| flag.is_global_set());
    let globals: Vec<Arg> = globals.cloned().collect();

    parent.mut_subcommands(|command| {
        let path = format!("{path} {}", command.get_name());
        let used = used_by(path.trim_start());
        // clap hands a global flag down only to a command that does not have it yet.
        let copies = globals.iter().map(|flag| {
            let is_used = used.split(' ').any(|name| flag.get_long() == Some(name));
            flag.clone().hide(!is_used)
        });
        hide_below(command.args(copies), &path, used_by)
    })
}
