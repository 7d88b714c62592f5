//! The YAML files that `setup` changes.

#![no_main]

use gjallarhorn_setup::yaml::{Action, Edit, items, section, tree, with_keys};

const ITEM: &str = "job_name: planted\nstatic_configs: [{targets: ['odin:9134']}]";

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Some(new) = with_keys(text, &["a"], "planted: 1\n") {
        assert!(
            tree(&new).is_ok_and(|tree| tree["a"]["planted"] == 1),
            "the key is added"
        );
    }
    assert!(
        section(text, "a").is_none_or(|lines| text.get(lines).is_some()),
        "a section is a part of the text"
    );
    let count = |text: &str| tree(text).map_or(0, |tree| items(&tree["a"]["r"]).len());
    for action in [Action::Prepend, Action::Append] {
        let edit = Edit::new(action, "a.r", ITEM, "why");
        let Ok(new) = edit.apply(text) else { continue };
        assert_eq!(count(&new), count(text) + 1, "an edit adds one item");
        if let Ok(old) = edit.revert(&new) {
            assert_eq!(count(&old), count(text), "its undo removes one");
        }
    }
});
