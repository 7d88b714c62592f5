//! A name in a command of an alert reaches the program unchanged.
//!
//! Each text is made with an ordinary name in every label, and again with difficult names. In a
//! real shell, the arguments of a command may then differ only by that name. `messages` does this
//! for the texts of the rules, with each of their `branches`, and `runbooks` for the router's
//! pages.

mod branches;
mod messages;
mod runbooks;
mod shell;

use gjallarhorn_engine::Labels;

/// A name that needs no quotes, and is in no text. Each of the other names begins with it.
const ORDINARY: &str = "zq";
/// Names that must reach the program.
const DIFFICULT: [&str; 2] = [r#"zq a\x2d'b"$c"#, "zq$(x);*!#&~ü"];
/// Names that no message can carry. A command has a placeholder for them.
const UNPRINTABLE: [&str; 3] = ["zq`x`y", "zq`x", "zq\nx"];

/// The labels that need no quotes, with the reason.
const NEED_NO_QUOTES: [(&str, &str); 4] = [
    (
        "namespace exported_namespace pod persistentvolumeclaim velero_backup object label",
        "Kubernetes allows only letters, digits and `-._/` in the names of these",
    ),
    (
        "role source kind state step",
        "Our exporters take the value from a fixed list of words",
    ),
    ("guid", "ZFS gives a device a number"),
    (
        "action replace smartctl steps",
        "The exporter writes commands into these, and has quoted the names in them",
    ),
];

/// Gives each label this name, except those that need no quotes.
fn named<'a>(labels: impl IntoIterator<Item = &'a str>, name: &str) -> Labels {
    let value = |label: &str| {
        let mut plain = NEED_NO_QUOTES.iter().flat_map(|(all, _)| all.split(' '));
        if plain.any(|one| one == label) {
            "7"
        } else {
            name
        }
    };
    let labels = labels.into_iter();
    labels
        .map(|label| (label.to_owned(), value(label).to_owned()))
        .collect()
}
