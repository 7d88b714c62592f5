//! A dataset and all below it, with their properties.

use std::collections::BTreeMap;

use gjallarhorn_service::{Failure, FailureKind};
use gjallarhorn_zfs::parse::properties::Properties;
use gjallarhorn_zfs::source::datasets::{Datasets, List};

/// More datasets of one target or pool are not read.
const MOST_DATASETS: usize = 10_000;

/// Datasets by their whole names.
pub(crate) type Tree = BTreeMap<String, Properties>;

/// Reads `root`, and the children of each dataset that `is_entered` accepts. Empty if `root` does
/// not exist.
pub(crate) fn read(
    datasets: &mut Datasets,
    root: &str,
    is_entered: impl Fn(&str) -> bool,
) -> Result<Tree, Failure> {
    let (mut tree, mut open) = (Tree::new(), vec![root.to_owned()]);
    while let Some(name) = open.pop() {
        let Some(properties) = datasets.properties(&name)? else {
            continue;
        };
        if properties.used_by_children != Some(0) && is_entered(&name) {
            datasets.list(List::Datasets, &name, |entry| {
                open.push(format!("{name}/{}", entry.name))
            })?;
        }
        tree.insert(name, properties);
        if tree.len() + open.len() > MOST_DATASETS {
            let why = format!("it has more than {MOST_DATASETS} datasets");
            return Err(Failure::new(FailureKind::Oversized, "list", root).because(why));
        }
    }
    Ok(tree)
}

/// Checks that the pool of a dataset can be asked. Needed after a reading too: a pool that is
/// exported meanwhile seems to be empty.
pub(crate) fn check_pool(datasets: &Datasets, dataset: &str) -> Result<(), Failure> {
    datasets
        .machine()
        .check_answers(pool(dataset), gjallarhorn_service::Timestamp::now())
}

/// The pool of a dataset.
pub(crate) fn pool(dataset: &str) -> &str {
    dataset.split('/').next().unwrap_or_default()
}

/// The path of `name` below `above`: empty for `above` itself, `None` if it is not below it.
pub(crate) fn path_below<'a>(name: &'a str, above: &str) -> Option<&'a str> {
    let rest = name.strip_prefix(above)?;
    if rest.is_empty() {
        Some(rest)
    } else {
        rest.strip_prefix('/')
    }
}
