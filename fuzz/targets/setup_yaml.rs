//! The files of Prometheus and Alertmanager, which `setup` changes.

#![no_main]

use gjallarhorn_router::verbs::setup::yaml::{Action, Edit, items, tree};

const ITEM: &str = "job_name: planted\nstatic_configs: [{targets: ['odin:9134']}]";

libfuzzer_sys::fuzz_target!(|text: &str| {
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
