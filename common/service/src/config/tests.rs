use schemars::JsonSchema;
use serde::Deserialize;

use super::*;
use crate::failure::chain;

#[derive(Debug, Deserialize, JsonSchema, PartialEq)]
#[serde(deny_unknown_fields, default)]
struct Config {
    listen: Vec<String>,
    zfs: Zfs,
    level: Level,
}

#[derive(Debug, Deserialize, JsonSchema, PartialEq)]
#[serde(deny_unknown_fields, default)]
struct Zfs {
    interval: Span<1, 3600>,
    stale_after: Span<1, 86_400>,
    answer: Size<1024, 1_048_576>,
    pools: Vec<Pool>,
}

#[derive(Debug, Deserialize, JsonSchema, PartialEq)]
#[serde(deny_unknown_fields)]
struct Pool {
    name: String,
}

#[derive(Debug, Default, Deserialize, JsonSchema, PartialEq)]
#[serde(rename_all = "lowercase")]
enum Level {
    #[default]
    Info,
    Debug,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            listen: vec![":9134".into()],
            zfs: Zfs::default(),
            level: Level::Info,
        }
    }
}

impl Default for Zfs {
    fn default() -> Zfs {
        Zfs {
            interval: Span::seconds(60),
            stale_after: Span::seconds(300),
            answer: Size::bytes(65_536),
            pools: Vec::new(),
        }
    }
}

fn refused(text: &str) -> String {
    parse::<Config>("c.yaml", text).unwrap_err().to_string()
}

#[test]
fn an_empty_file_gives_the_defaults() {
    for text in [
        "",
        "\n",
        "---\n",
        "# nothing\n\n   # yet\n",
        "{}",
        "zfs: {}\n",
    ] {
        assert_eq!(
            parse::<Config>("c.yaml", text).unwrap(),
            Config::default(),
            "{text:?}"
        );
    }
}

#[test]
fn every_kind_of_value_is_read() {
    let text = "listen: ['[::1]:9134']\nlevel: debug\n\
                zfs:\n  interval: 90s\n  stale_after: 1h30m\n  answer: 64KiB\n  pools:\n  - name: tank\n";
    let config: Config = parse("c.yaml", text).unwrap();
    assert_eq!(
        (
            config.zfs.interval.get().as_secs(),
            config.zfs.stale_after.get().as_secs()
        ),
        (90, 5400)
    );
    assert_eq!(config.zfs.answer.get(), 65_536);
    assert_eq!((config.level, config.zfs.pools.len()), (Level::Debug, 1));
}

#[test]
fn every_mistake_has_its_message() {
    let cases = [
        (
            "lisen: []\n",
            "c.yaml:1: unknown key `lisen`; did you mean `listen`? (known here: `listen`, `zfs`, `level`)",
        ),
        (
            "listen: []\nzfs:\n  intreval: 5s\n",
            "c.yaml:3: unknown key `intreval` in `zfs`; did you mean `interval`? \
          (known here: `interval`, `stale_after`, `answer`, `pools`)",
        ),
        (
            "zfs:\n  pools:\n  - name: a\n  - nome: b\n",
            "c.yaml:4: unknown key `nome` in `zfs.pools[1]`; did you mean `name`? (known here: `name`)",
        ),
        (
            "zfs.interval: 5s\n",
            "c.yaml:1: unknown key `zfs.interval`; write `interval:` on an indented line below `zfs:`",
        ),
        (
            "zzz: 1\n",
            "c.yaml:1: unknown key `zzz` (known here: `listen`, `zfs`, `level`)",
        ),
        (
            "zfs:\n  pools:\n  - {}\n",
            "c.yaml:3: missing key `name` in `zfs.pools[0]`",
        ),
        (
            "level: debgu\n",
            "c.yaml:1: unknown value `debgu` in `level`; did you mean `debug`? (known here: `info`, `debug`)",
        ),
        (
            "zfs:\n  interval: 30\n",
            "c.yaml:2: `30` has no unit; write `interval: 30s`, `30m`, `30h` or `30d` in `zfs.interval`",
        ),
        (
            "zfs:\n  interval: soon\n",
            "c.yaml:2: `soon` is not a time such as `90s`, `5m` or `1h30m` in `zfs.interval`",
        ),
        (
            "zfs:\n  interval: 2h\n",
            "c.yaml:2: `2h` is outside 1s to 1h in `zfs.interval`",
        ),
        (
            "zfs:\n  answer: 2GiB\n",
            "c.yaml:2: `2GiB` is outside 1KiB to 1MiB in `zfs.answer`",
        ),
        (
            "zfs:\n  interval:\n",
            "c.yaml:2: an empty value is not a time such as `90s`, `5m` or `1h30m` in `zfs.interval`",
        ),
        (
            "zfs: 5\n",
            "c.yaml:1: invalid type: a single value, expected keys with values, such as `interval: …` in `zfs`",
        ),
        (
            "- a\n",
            "c.yaml:1: invalid type: list, expected keys with values, such as `listen: …`",
        ),
        (
            "level: info\nlevel: debug\n",
            "c.yaml:2: key given twice: `level`",
        ),
    ];
    for (text, expected) in cases {
        assert_eq!(refused(text), expected, "{text}");
    }
}

#[test]
fn values_keep_the_text_that_was_typed() {
    let config: Config = parse(
        "c.yaml",
        "listen: [1.10, 0x1f, 007, no, 1e3]\nzfs: {pools: {name: 1.50}}\nlevel: DEBUG",
    )
    .unwrap();
    assert_eq!(config.listen, ["1.10", "0x1f", "007", "no", "1e3"]);
    assert_eq!(
        (config.zfs.pools, config.level),
        (
            vec![Pool {
                name: "1.50".into()
            }],
            Level::Debug
        )
    );
}

#[test]
fn own_keys_win_over_merged_ones() {
    let text = "a: &a {interval: 5s, stale-after: 1m}\nb: {<<: *a, stale_after: 2m}\n";
    let all: std::collections::BTreeMap<String, Zfs> = parse("c.yaml", text).unwrap();
    assert_eq!(
        (
            all["b"].interval.get().as_secs(),
            all["b"].stale_after.get().as_secs()
        ),
        (5, 120)
    );
    let twice = parse::<std::collections::BTreeMap<String, Zfs>>("c.yaml", "a: {}\nb: {}\na: {}\n");
    assert_eq!(
        twice.unwrap_err().to_string(),
        "c.yaml:3: key given twice: `a`"
    );
}

#[test]
fn what_could_be_misread_gets_its_cause() {
    for (text, line, cause) in [
        (
            "listen: a, b",
            1,
            "write `listen: [a, b]` or `listen: [\"a, b\"]`",
        ),
        ("listen:\n  -a\n  -b", 2, "needs a space after its `-`"),
        ("listen: [“a”]", 1, "typographic quotes"),
        ("zfs:\n  interval:5s", 2, "as in `interval: …`"),
        (
            "zfs:\n  stale_after: 1m\n  stale-after: 2m",
            3,
            "key given twice: `stale_after`",
        ),
        ("zfs:\n  answer: 1M", 2, "write `answer: 1MiB` or `1MB`"),
    ] {
        let message = refused(text);
        assert!(
            message.starts_with(&format!("c.yaml:{line}: ")) && message.contains(cause),
            "{message}"
        );
    }
}

#[test]
fn no_message_repeats_a_url_that_may_be_a_secret() {
    for text in [
        "zfs: URL",
        "level: URL",
        "listen: URL, URL",
        "listen: *URL",
        "zfs: {interval: URL}",
        "URL: 1",
        "level: !!int URL",
        "URL: !tag 1",
        "level: 'URL",
    ] {
        let message = refused(&text.replace("URL", "https://example.org/hook/planted"));
        assert!(!message.contains("planted"), "{message}");
    }
}

#[test]
fn the_schema_has_every_key_and_its_other_forms() {
    let schema: serde_json::Value = serde_json::from_str(&schema::<Config>("test")).unwrap();
    let zfs = &schema["properties"]["zfs"];
    assert_eq!(zfs["additionalProperties"], false);
    assert_eq!(
        zfs["properties"]["interval"]["title"],
        "a time from 1s to 1h"
    );
    assert_eq!(zfs["patternProperties"]["^(stale-after)$"], true);
    assert_eq!(
        zfs["properties"]["pools"]["anyOf"][1]["required"][0],
        "name"
    );
}

#[test]
fn what_is_not_yaml_gets_its_place_and_the_hint() {
    for (text, line, column) in [
        ("zfs:\n\tinterval: 5s\n", 2, 1),
        ("level: info\nlisten: */30 * * * *", 2, 10),
        ("listen:\n  - !important", 2, 5),
        ("zfs:\n  interval:5s\n  stale_after: 1m", 3, 14),
        ("```yaml\nlevel: info\n```\n", 1, 1),
        ("level: info\n---\nzfs: {}", 3, 1),
        ("# zfs:\n  interval: 5s\nlevel: info", 3, 1),
        ("# mine\n{}\nlevel: info", 3, 1),
    ] {
        let wanted = format!("c.yaml:{line}: YAML cannot be read at column {column}. {HINT}");
        assert_eq!(refused(text), wanted, "{text:?}");
    }
}

#[test]
fn a_non_breaking_space_is_named_if_it_is_the_cause() {
    for (text, line) in [
        ("level:\u{a0}info\nlisten: []", 1),
        ("level: info\nzfs:\n\u{a0}\u{a0}interval: 5s", 3),
        ("# a\u{a0}comment\nzfs:\n  interval:\u{a0}5s", 3),
    ] {
        let wanted = format!("c.yaml:{line}: this line has a non-breaking space");
        assert!(refused(text).starts_with(&wanted), "{}", refused(text));
    }

    let other = refused("zfs:\n  interval: 5\u{a0}s\nlevl: info");
    assert!(other.starts_with("c.yaml:3: unknown key `levl`"), "{other}");
}

#[test]
fn invalid_yaml_is_reported_with_its_line() {
    let message = refused("listen: []\nzfs: {\n");
    assert!(message.starts_with("c.yaml:3: "), "{message}");
    assert!(
        refused("# settings\rzzz: 1\r").contains("unknown key `zzz`"),
        "a carriage return ends a comment"
    );
    let bomb = "a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nlisten: [*b,*b,*b,*b,*b,*b,*b,*b,*b]\n";
    assert!(parse::<Config>("c.yaml", bomb).is_err());
}

#[test]
fn an_unreadable_file_is_reported_with_its_path() {
    let error = load::<Config>(Path::new("/nowhere/c.yaml")).unwrap_err();
    let expected = "the configuration file cannot be read: read /nowhere/c.yaml: absent: No such file or directory (os error 2)";
    assert_eq!(chain(&error), expected);
}

#[test]
fn the_default_file_is_used_only_if_none_is_named_and_never_ignored() {
    let folder = tempfile::tempdir().unwrap();
    let (usual, named) = (folder.path().join("usual.yaml"), Path::new("named.yaml"));
    assert_eq!(config_file(None, &usual), None);
    std::fs::write(&usual, "listen: []\n").unwrap();
    assert_eq!(config_file(None, &usual).as_deref(), Some(usual.as_path()));
    assert_eq!(config_file(Some(named), &usual).as_deref(), Some(named));
    // A dangling link and a folder exist and cannot be read.
    std::fs::remove_file(&usual).unwrap();
    std::os::unix::fs::symlink("nowhere.yaml", &usual).unwrap();
    assert!(load::<Config>(&config_file(None, &usual).unwrap()).is_err());
    assert!(load::<Config>(&config_file(None, folder.path()).unwrap()).is_err());
}

proptest::proptest! {
    #[test]
    fn any_text_is_taken_or_refused_with_a_line(text in "[ -~\n\t]{0,200}") {
        match parse::<Config>("c.yaml", &text) {
            Ok(_) => {}
            Err(error) => assert!(error.to_string().starts_with("c.yaml:"), "{error}"),
        }
    }

    #[test]
    fn the_text_without_comments_means_the_same(names in proptest::collection::vec("\\PC{0,12}", 0..3), time in "9 ?m|'90s'|90") {
        let pools: Vec<_> = names.iter().map(|name| serde_json::json!({"name": name})).collect();
        let text = format!("# planted\nlisten: []\nzfs:\n  interval: {time} # planted\n  pools: {}\n", serde_json::json!(pools));
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("c.yaml");
        std::fs::write(&path, text).unwrap();
        if let Ok((config, bare)) = load_with_text::<Config>(&path) {
            assert!(!bare.contains("planted"), "{bare}");
            assert_eq!(parse::<Config>("", &bare).unwrap(), config);
        }
    }

    #[test]
    fn any_typing_of_a_file_means_the_same(
        key in "[sS]tale[-_]?[aA]fter",
        time in "90 ?(m|min|minutes|MIN)|1[.,]5 ?(h|H|hours)|1h ?30m",
        quote in "['\"]?",
        (start, end) in ("\u{feff}?(---\n)?", "( +| # note)?(\n|\r\n)"),
    ) {
        let config: Config = parse("c.yaml", &format!("{start}zfs:{end}  {key}: {quote}{time}{quote}{end}")).unwrap();
        assert_eq!(config.zfs.stale_after.get().as_secs(), 5400);
    }
}

#[test]
fn a_file_that_is_nested_too_deeply_or_multiplied_by_aliases_is_refused() {
    let refusal = |text: String| parse::<Config>("f", &text).unwrap_err().to_string();

    for opening in ["[", "{a: ", "[\"]\", "] {
        assert_eq!(
            refusal(format!("level: info\nlisten: {}", opening.repeat(200_000))),
            "f:2: lists and maps are nested 128 deep"
        );
    }

    let long = "x".repeat(400_000);
    assert_eq!(
        refusal(format!("listen: [&a {long}{}]", ",*a".repeat(50_000))),
        "f:1: aliases make the file larger than 4 MiB"
    );
}

#[test]
fn many_brackets_and_an_alias_are_no_mistake() {
    let pools = "{name: '[['},".repeat(3_000);
    let text = format!("listen: [&a x, *a]\nzfs: {{pools: [{pools}]}}");
    let config: Config = parse("f", &text).unwrap();
    assert_eq!((config.listen.len(), config.zfs.pools.len()), (2, 3_000));
}
