//! The lines of a crontab: crontab(5).

/// A line that counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line<'t> {
    /// Starts a command.
    Command {
        /// Five fields, or a word such as `@daily`.
        schedule: String,
        /// For the shell.
        command: &'t str,
    },
    /// `NAME=value`, for all lines below it.
    Variable(&'t str, &'t str),
}

/// The lines that count. In the files of the system a user stands before the command: `has_user`.
pub fn lines(text: &str, has_user: bool) -> impl Iterator<Item = Line<'_>> {
    let lines = text
        .lines()
        .map(str::trim)
        .filter(|line| !line.starts_with('#'));
    lines.filter_map(move |line| variable(line).or_else(|| command(line, has_user)))
}

/// The user in a line of the system that starts a command.
#[must_use]
pub(crate) fn user(line: &str) -> Option<&str> {
    let line = line.trim_start();
    line.split_whitespace()
        .nth(if line.starts_with('@') { 1 } else { 5 })
}

fn variable(line: &str) -> Option<Line<'_>> {
    let (name, value) = line.split_once('=')?;
    let name = name.trim_end();
    let is_name = !name.is_empty()
        && name
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || letter == '_');
    is_name.then(|| Line::Variable(name, value.trim_start().trim_matches(['"', '\''])))
}

fn command(line: &str, has_user: bool) -> Option<Line<'_>> {
    let fields = if line.starts_with('@') { 1 } else { 5 };
    let (mut schedule, mut rest) = (Vec::new(), line);
    for field in 0..fields + usize::from(has_user) {
        let (first, after) = rest.split_once(char::is_whitespace)?;
        if field < fields {
            schedule.push(first);
        }
        rest = after.trim_start();
    }
    // What is behind a `%` is the input of the command.
    let end = rest
        .match_indices('%')
        .find(|(place, _)| !rest[..*place].ends_with('\\'));
    let command = end.map_or(rest, |(place, _)| &rest[..place]);
    (!command.is_empty()).then(|| Line::Command {
        schedule: schedule.join(" "),
        command,
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn commands_and_variables_are_found() {
        let text = "# m h dom mon dow user command\nMAILTO = \"anna\"\n\n30 2 * * *\troot  rsync -a /srv /mnt%input\n\
                    @daily root date +\\%F\n0 3 * *\n0 3 * * * root\n";
        let command = |schedule: &str, command| Line::Command {
            schedule: schedule.to_owned(),
            command,
        };
        let expected = [
            Line::Variable("MAILTO", "anna"),
            command("30 2 * * *", "rsync -a /srv /mnt"),
            command("@daily", "date +\\%F"),
        ];
        assert_eq!(lines(text, true).collect::<Vec<_>>(), expected);
        let own = lines("30 2 * * * A=1 rsync", false).collect::<Vec<_>>();
        assert_eq!(own, [command("30 2 * * *", "A=1 rsync")]);
    }

    proptest! {
        #[test]
        fn any_text_is_read_without_a_panic(text in "(\\PC|[\n\t%\\\\=@*]){0,200}", has_user: bool) {
            lines(&text, has_user).for_each(drop);
        }
    }
}
