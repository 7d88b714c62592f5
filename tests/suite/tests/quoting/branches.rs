//! Makes templates without conditions from a Go template, so that a test reaches each part of a
//! text without knowing which series lead there.

use anyhow::{Context, Result, ensure};
use regex_lite::Regex;

/// The series that each query of such a template finds.
pub(super) const LOOKED_UP: &str = "looked_up";

/// Text, or an action with its braces. A string in an action can have braces too.
const TOKEN: &str = r#"\{\{(?:"(?:[^"\\]|\\.)*"|`[^`]*`|[^"`])*?\}\}|[^{]+|\{"#;

/// Templates that together take each branch of `template`.
pub(super) fn all(template: &str) -> Result<Vec<String>> {
    // The spaces must go before the actions that trim them.
    let template = Regex::new(r"\s*(\{\{)-\s+|\s+-(\}\})\s*")?.replace_all(template, "$1$2");

    // `or` gives its first argument, and takes the query as its second, also from a pipe.
    let stand_in = format!(r#"$1 or (query "{LOOKED_UP}")"#);
    let (query, token) = (Regex::new(r"([\s({|=])query\b")?, Regex::new(TOKEN)?);
    let mut tokens = token
        .find_iter(&template)
        .map(|found| match found.as_str() {
            action if action.starts_with("{{") => query.replace_all(action, &stand_in).into_owned(),
            text => text.to_owned(),
        });

    let (variants, end) = sequence(&mut tokens)?;
    ensure!(end.is_none(), "{end:?} ends nothing in {template}");
    Ok(variants)
}

/// The first word of an action.
fn keyword(token: &str) -> Option<&str> {
    let action = token.strip_prefix("{{")?.trim_start();
    action.split([' ', '\n', '}']).next()
}

/// The variants of the tokens before the next `else` or `end`, and that token.
fn sequence(tokens: &mut impl Iterator<Item = String>) -> Result<(Vec<String>, Option<String>)> {
    let mut variants = vec![String::new()];
    while let Some(token) = tokens.next() {
        let parts = match keyword(&token) {
            Some("else" | "end") => return Ok((variants, Some(token))),
            Some("if" | "with" | "range" | "define") => block(token, tokens)?,
            _ => vec![token],
        };

        // One block varies at a time, and the others take their first branch.
        let further = parts[1..].iter().map(|part| variants[0].clone() + part);
        let further = Vec::from_iter(further);
        for variant in &mut variants {
            variant.push_str(&parts[0]);
        }
        variants.extend(further);
    }
    Ok((variants, None))
}

/// The variants of each branch of the block that `start` begins.
fn block(mut start: String, tokens: &mut impl Iterator<Item = String>) -> Result<Vec<String>> {
    let mut variants = Vec::new();
    loop {
        let (bodies, end) = sequence(tokens)?;
        let end = end.with_context(|| format!("{start} has no end"))?;

        // The others set the dot or a variable, and their queries find something.
        if matches!(keyword(&start), Some("if" | "else")) {
            "{{if true}}".clone_into(&mut start);
        }
        variants.extend(bodies.iter().map(|body| [&start, body, "{{end}}"].concat()));

        if keyword(&end) == Some("end") {
            return Ok(variants);
        }
        start = end;
    }
}

#[test]
fn each_branch_is_taken_and_each_query_finds_something() -> Result<()> {
    let template = "{{ if $a }}1{{ else if $b -}} 2{{ else }}3{{ end }}\
                    {{ with query `x{a={}}` }}4{{ else }}5{{ end }}";
    let found = r#"{{ with  or (query "looked_up") `x{a={}}` }}4{{end}}"#;
    assert_eq!(
        all(template)?,
        [
            ["{{if true}}1{{end}}", found].concat(),
            ["{{if true}}2{{end}}", found].concat(),
            ["{{if true}}3{{end}}", found].concat(),
            "{{if true}}1{{end}}{{if true}}5{{end}}".to_owned(),
        ]
    );
    Ok(())
}
