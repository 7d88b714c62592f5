use proptest::prelude::*;

use super::*;

const ITEM: &str = "name: ours\nlist:\n  - url: \"a: #b\"";

fn edit(action: Action, path: &str) -> Edit {
    Edit::new(action, path, ITEM, "why").known_by("name")
}

/// Files in which `a.r` is a list with items.
const WITH_ITEMS: [&str; 12] = [
    "a:\n  r:\n  - one\n  - two\n",
    "# é\na:\n    r:\n        # first\n        -   k: 'q'  # c\n            # l: off\n\n    # about x\n    x: 1\n",
    "a:\n  r: &list\n  - &one\n    k: 1\n  - <<: *one\n    l: 2\nb: *one\n",
    "a:\n  r:\n  - k: |\n      text\n      # more\n\nb: 1\n",
    "a:\n  r:\n  - k: |+\n      text\n\n\nb: 1\n",
    "a:\n  r:\n  - k:\n",
    "a:\n  r:\n  -\n    k: [\n      1\n    ]\n",
    "---\n\"a\":\n  'r':\n  - one\n...\n",
    "a: {r: [one, {k: \"v\"}]} # c\n",
    "a:\n  r: [\n    one, # c\n    'two' # d\n    ]\n",
    "a:\n  r: [\n    one,\n    two,\n    ]\n",
    "{\n  \"a\": {\n    \"r\": [\n      \"one\"\n    ]\n  }\n}\n",
];

/// Files in which it is missing or empty.
const WITHOUT: [&str; 14] = [
    "",
    "# nothing\n",
    "---\n",
    "{}\n",
    "b: 1\n# the end\n",
    "a:\n",
    "a: {}\nb: 1\n",
    "a: {x: 1}\n",
    "a: {r: null, x: 1}\n",
    "a: {r: []}\n",
    "a:\n  r: ~ # c\n",
    "a:\n  r: [ ] # c\n  x: 1\n",
    "a:\n  r:\n    # - example\n\n# about b\nb: 1\n",
    "base: &base\n  x: 1\na:\n  <<: *base\n",
];

/// A text as editors save it.
fn saved(text: &str) -> [String; 4] {
    let windows = text.replace('\n', "\r\n");
    [
        text.to_owned(),
        text.trim_end().to_owned(),
        format!("\u{feff}{}", windows.trim_end()),
        windows,
    ]
}

fn comments(text: &str) -> Vec<&str> {
    text.lines()
        .filter_map(|line| Some(line.split_once("# ")?.1))
        .filter(|text| !text.ends_with("why"))
        .collect()
}

#[test]
fn an_item_is_added_to_every_shape_and_removed_again() {
    for text in WITH_ITEMS
        .iter()
        .chain(&WITHOUT)
        .flat_map(|text| saved(text))
    {
        for action in [Action::Prepend, Action::Append] {
            let edit = edit(action, "a.r");
            let new = edit
                .apply(&text)
                .unwrap_or_else(|error| panic!("{text:?}: {error:#}"));
            let mut wanted = items(&tree(&text).unwrap()["a"]["r"]).to_vec();
            wanted.insert(
                if action == Action::Prepend {
                    0
                } else {
                    wanted.len()
                },
                tree(ITEM).unwrap(),
            );
            assert_eq!(items(&tree(&new).unwrap()["a"]["r"]), wanted, "{new}");
            assert_eq!(comments(&new), comments(&text));
            assert!(
                !text.contains("\r\n") || !new.replace("\r\n", "").contains('\n'),
                "{new:?}"
            );
            let back = edit
                .revert(&new)
                .unwrap_or_else(|error| panic!("{new:?}: {error:#}"));
            assert_eq!(
                items(&tree(&back).unwrap()["a"]["r"]),
                items(&tree(&text).unwrap()["a"]["r"])
            );
            assert!(!back.contains("why"), "{back}");
        }
    }
}

#[test]
fn comments_stay_with_what_they_describe() {
    let ours =
        "  # gjallarhorn-router setup: why\n  - name: ours\n    list:\n      - url: \"a: #b\"\n";
    let (head, body, tail) = (
        "r:\n",
        "  # first\n  - k: 1\n    # l: off\n",
        "\n# about x\nx: 1\n",
    );
    let text = [head, body, tail].concat();
    for (action, wanted) in [
        (Action::Prepend, [head, ours, body, tail]),
        (Action::Append, [head, body, ours, tail]),
    ] {
        assert_eq!(edit(action, "r").apply(&text).unwrap(), wanted.concat());
        assert_eq!(edit(action, "r").revert(&wanted.concat()).unwrap(), text);
    }
}

#[test]
fn a_key_with_only_examples_is_as_before_after_a_revert() {
    let (edit, text) = (edit(Action::Append, "r"), "r: # c\n  # - example\nx: 1\n");
    assert_eq!(edit.revert(&edit.apply(text).unwrap()).unwrap(), text);
}

#[test]
fn empty_brackets_become_a_block() {
    let edit = Edit::new(Action::Append, "r", "ours", "why");
    let wanted = "r:\n  # gjallarhorn-router setup: why\n  - ours\nx: 1\n";
    assert_eq!(edit.apply("r: []\nx: 1\n").unwrap(), wanted);
}

#[test]
fn a_list_that_is_used_in_two_places_is_left_to_the_person() {
    for text in [
        "b: &x [one]\na:\n  r: *x\n",
        "a:\n  r: &x [one]\nb: *x\n",
        "b: &x {r: [one]}\na:\n  <<: *x\n",
        "a: 1\n",
    ] {
        let error = edit(Action::Append, "a.r")
            .apply(text)
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("`a.r`") && error.contains("  - name: ours\n    list:\n"),
            "{error}"
        );
    }
}

#[test]
fn later_edits_of_other_items_outlast_a_revert() {
    let edit = edit(Action::Append, "a.0.r");
    let new = edit.apply("a:\n- k: 1\n").unwrap();
    let later = format!(
        "{}    - theirs\n",
        new.replace("a:\n-", "a:\n- k: 0\n-")
            .replace("a: #b", "changed")
    );
    assert_eq!(
        edit.revert(&later).unwrap(),
        "a:\n- k: 0\n- k: 1\n  r:\n    - theirs\n"
    );
}

#[test]
fn a_removed_item_comes_back_once() {
    let edit = Edit::new(Action::Remove, "r", "old", "as it was");
    assert_eq!(edit.apply("r: [old, other]\n").unwrap(), "r: [other]\n");
    let back = edit.revert("r: [other]\n").unwrap();
    assert_eq!(
        (&*back, edit.revert(&back).unwrap()),
        ("r: [other, \"old\"]\n", back.clone())
    );
}

#[test]
fn a_key_is_added_to_every_shape_and_marked_lines_are_removed_again() {
    for text in WITH_ITEMS
        .iter()
        .chain(&WITHOUT)
        .filter(|text| **text != "{}\n")
        .flat_map(|text| saved(text))
    {
        let new = with_keys(&text, &["a"], "    new: 1\n").unwrap_or_else(|| panic!("{text:?}"));
        assert_eq!(
            (&tree(&new).unwrap()["a"]["new"], comments(&new)),
            (&1.into(), comments(&text))
        );
        assert_eq!(with_keys(&new, &["a"], "new: 2\n"), None, "{new}");
        match with_marked_keys(&text, &["a", "b"], "new: 1\n") {
            Some(marked) => {
                let (rest, _) = gjallarhorn_service::setup::without_additions(&marked).unwrap();
                assert_eq!(rest.trim_end(), text.trim_end());
            }
            None => assert!(
                text.contains('{'),
                "only brackets have no room for marks: {text:?}"
            ),
        }
    }
    assert_eq!(
        with_keys("a: &both\n  x: 1\nb: *both\n", &["a"], "new: 1\n"),
        None
    );
}

#[test]
fn a_section_ends_before_the_comments_about_the_next() {
    for text in saved("a:\n- é\n# off\n- two\n\n# about b\n'b':\n  a: [1]\n") {
        let lines =
            |name| section(&text, name).map(|lines| text[lines].trim_end().replace('\r', ""));
        assert_eq!(
            ["a", "b", "c"].map(lines),
            [
                Some("a:\n- é\n# off\n- two".into()),
                Some("'b':\n  a: [1]".into()),
                None
            ]
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(32), cases: 2000, ..ProptestConfig::default() })]

    /// A damaged file is refused or changed rightly, without a panic.
    #[test]
    fn any_text_is_refused_or_gets_the_item(
        shape in 0..WITH_ITEMS.len() + WITHOUT.len(),
        changes in prop::collection::vec((0..200_usize, "[ \n\r\t#:,é'\"&*!|>?{}\\[\\]-]"), 0..3),
    ) {
        let mut letters: Vec<char> = WITH_ITEMS.iter().chain(&WITHOUT).nth(shape).unwrap().chars().collect();
        for (at, letter) in changes {
            letters.insert(at % (letters.len() + 1), letter.chars().next().unwrap());
        }
        let (text, edit) = (String::from_iter(letters), edit(Action::Append, "a.r"));
        prop_assert!(section(&text, "a").is_none_or(|lines| text.get(lines).is_some()));
        prop_assert!(with_keys(&text, &["a"], "new: 1\n").is_none_or(|new| tree(&new).unwrap()["a"]["new"] == 1));
        if let Ok(new) = edit.apply(&text) {
            let (new_tree, own) = (tree(&new).unwrap(), tree(ITEM).unwrap());
            prop_assert_eq!(items(&new_tree["a"]["r"]).last(), Some(&own));
            drop(edit.revert(&new));
        }
    }
}
