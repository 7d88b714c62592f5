//! Escapes text for Discord. Attackers may control it, for example the name of a pod or device.
//!
//! Everything is escaped that would mention, link or format, with as few characters as possible,
//! because a push notification shows them. Harmless text such as `snake_case` and `a < b` is not
//! changed.

/// Escapes text for Discord, so that it contains no mention, link, emoji, time stamp or formatting.
pub(super) fn discord(text: &str) -> String {
    let chars: Vec<char> = without_schemes(text).chars().collect();
    let mut safe = String::with_capacity(text.len() + 8);
    for (at, char) in chars.iter().enumerate() {
        push(&mut safe, &chars, at, *char);
    }
    // Discord refuses an empty field.
    if safe.trim().is_empty() && !text.trim().is_empty() {
        "…".to_owned()
    } else {
        safe
    }
}

/// Removes what a chat service turns into a link or a mention without any markup: the schemes of
/// URLs, and the `@` before a name.
pub(super) fn chat(text: &str) -> String {
    let chars: Vec<char> = without_schemes(text).chars().collect();
    let is_word = |at: Option<usize>| {
        at.and_then(|at| chars.get(at))
            .is_some_and(char::is_ascii_alphanumeric)
    };
    let safe = |(at, char): (usize, &char)| {
        if *char == '@' && !is_word(at.checked_sub(1)) {
            '＠'
        } else {
            *char
        }
    };
    chars.iter().enumerate().map(safe).collect()
}

/// Removes the schemes of URLs (`https://`), so that Discord does not turn them into links.
fn without_schemes(text: &str) -> String {
    let mut kept = String::with_capacity(text.len());
    for char in text.chars() {
        kept.push(char);
        // Checked after every character, because removing one scheme may complete another.
        if let Some(before) = kept.strip_suffix("://") {
            let scheme = |char: char| char.is_ascii_alphanumeric() || "+-.".contains(char);
            kept.truncate(before.trim_end_matches(scheme).len());
        }
    }
    kept
}

fn push(safe: &mut String, chars: &[char], at: usize, char: char) {
    let next = chars.get(at + 1).copied();
    let before = at.checked_sub(1).and_then(|at| chars.get(at)).copied();
    let inside_word =
        before.is_some_and(char::is_alphanumeric) && next.is_some_and(char::is_alphanumeric);
    match char {
        '\\' | '*' | '`' => safe.extend(['\\', char]),
        '_' if !inside_word => safe.extend(['\\', '_']),
        '~' | '|' if before == Some(char) || next == Some(char) => safe.extend(['\\', char]),
        '#' | '-' | '>' | '+' if at == 0 => safe.extend(['\\', char]),
        ']' if next == Some('(') => safe.push_str("\\]"),
        '<' if next
            .is_some_and(|next| !next.is_whitespace() && !next.is_ascii_digit() && next != '=') =>
        {
            safe.push('‹')
        }
        '@' if mentions_all(&chars[at + 1..]) => safe.push('＠'),
        ':' if is_emoji(&chars[at + 1..]) => safe.push_str("\\:"),
        '.' if is_invitation(&chars[..at], &chars[at + 1..]) => safe.push_str("[.]"),
        _ => safe.push(char),
    }
}

/// Whether `everyone` or `here` follows.
fn mentions_all(rest: &[char]) -> bool {
    starts_with(rest, "everyone") || starts_with(rest, "here")
}

/// Whether the characters begin with a word that is in lower case, whatever their own case.
fn starts_with(chars: &[char], word: &str) -> bool {
    word.chars().enumerate().all(|(at, wanted)| {
        chars
            .get(at)
            .is_some_and(|char| char.to_ascii_lowercase() == wanted)
    })
}

/// Whether a name such as `smile:` follows, but not the minutes of `14:02:05`.
fn is_emoji(rest: &[char]) -> bool {
    let name: Vec<char> = rest
        .iter()
        .copied()
        .take_while(|char| char.is_ascii_alphanumeric() || "_+-~".contains(*char))
        .collect();
    let named = name.len() > 2 || name.iter().any(|char| !char.is_ascii_digit());
    !name.is_empty() && named && rest.get(name.len()) == Some(&':')
}

/// Whether this is the dot of an address such as `discord.gg/…`, which becomes an invitation even
/// without a scheme.
fn is_invitation(before: &[char], after: &[char]) -> bool {
    let host: String = before
        .iter()
        .rev()
        .take(7)
        .rev()
        .map(char::to_ascii_lowercase)
        .collect();
    (host == "discord" || host.ends_with("cordapp"))
        && ["gg/", "com/", "gift/", "new/", "me/"]
            .iter()
            .any(|end| starts_with(after, end))
}

/// The same for sentences with commands in backticks, which stay code spans, so that they can be
/// copied.
pub(super) fn discord_with_code(text: &str) -> String {
    let mut parts = text.split('`').peekable();
    let mut safe = discord(parts.next().unwrap_or_default());
    while let Some(part) = parts.next() {
        match parts.next() {
            Some(after) if !part.trim().is_empty() => {
                safe.push_str(&format!("`{}`{}", code(part), middle(after)));
            }
            Some(after) => safe.push_str(&format!("\\`{}\\`{}", middle(part), middle(after))),
            None => safe.push_str(&format!("\\`{}", middle(part))),
        }
    }
    safe
}

/// Escapes text that does not begin a line. Characters that are special only there are not escaped.
fn middle(text: &str) -> String {
    let escaped = discord(text);
    let special = text.starts_with(['#', '-', '>', '+']);
    if special && let Some(unescaped) = escaped.strip_prefix('\\') {
        return unescaped.to_owned();
    }
    escaped
}

/// The text of a code span. Discord formats nothing in it, but could mention somebody. Two single
/// quotes prevent that, and a shell drops them, also within single quotes.
fn code(text: &str) -> String {
    let chars: Vec<char> = text.chars().collect();
    let mut safe = String::with_capacity(text.len());
    for (at, char) in chars.iter().enumerate() {
        let rest = &chars[at + 1..];
        safe.push(*char);
        if *char == '@' && mentions_all(rest) || *char == '<' && matches!(rest, ['@' | '#', ..]) {
            safe.push_str("''");
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hostile_text_has_no_effect_on_discord() {
        for (hostile, harmless) in [
            ("@everyone and @HERE", "＠everyone and ＠HERE"),
            (
                "<@123> <@&45> <#6> <:x:7> <a:x:8> <t:9:R> </run:1>",
                "‹@123> ‹@&45> ‹#6> ‹\\:x:7> ‹a\\:x:8> ‹t:9:R> ‹/run:1>",
            ),
            ("[click](https://evil.example)", "[click\\](evil.example)"),
            (
                "see https://a.example/x?y=1, ssh://odin:22",
                "see a.example/x?y=1, odin:22",
            ),
            ("http://", "…"),
            (
                "hthttps://tps://a.example @x://everyone a:b:////c",
                "a.example ＠everyone c",
            ),
            (
                "**b** _i_ __u__ ~~s~~ `c` ||p||",
                r"\*\*b\*\* \_i\_ \_\_u\_\_ \~\~s\~\~ \`c\` \|\|p\|\|",
            ),
            ("# big", "\\# big"),
            (":smile: :100:", "\\:smile: \\:100:"),
            (
                "discord.gg/abc Discord.com/invite/x discordapp.com/invite/y",
                "discord[.]gg/abc Discord[.]com/invite/x discordapp[.]com/invite/y",
            ),
            ("\\<@1>", "\\\\‹@1>"),
        ] {
            assert_eq!(discord(hostile), harmless);
        }
    }

    #[test]
    fn harmless_text_is_not_changed() {
        for text in [
            "odin: pool tank_0 at 14:02:05, 3 < 5 <= 7, ~5 min, a|b, x#1, user@example.com, [sda]",
            "größe 鯨",
        ] {
            assert_eq!(discord(text), text);
        }
    }

    #[test]
    fn commands_can_be_copied() {
        assert_eq!(
            discord_with_code("Run `zpool replace tank <old> *` *now*, not `@everyone <@1>`"),
            r"Run `zpool replace tank <old> *` \*now\*, not `@''everyone <''@1>`"
        );
        assert_eq!(discord_with_code("open `quote"), "open \\`quote");
        assert_eq!(discord_with_code("``x``"), "\\`\\`x\\`\\`");
    }
}
